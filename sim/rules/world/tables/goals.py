"""Layout of goals: the compiled definitions, each state's goals in a game, and the setbacks that conditions can ask about."""

from sim.rules.world.fields import Table, day, flag, identity, index, integer, real

GOALS = Table(
    "goals",
    ("S", "goal_slots"),
    "The goals of each state in a game, in the order in which they were set. Empty in a batch.",
    (
        identity("number", "stable hash of the goal's id"),
        integer("definition", "0..", "where it was in `goal_definitions` when it was set; checked before use"),
        integer("result", "0..3", "`sim.rules.vocab.goals.RESULTS`"),
        day("since", "day on which it was set"),
        day("due", "day on which it is judged at the latest"),
        day("decided", "day on which it was won or lost"),
        index("rival", "the opponent that a generic goal names"),
        real("value", "share", "0..1", "how far it was achieved, once it is decided"),
    ),
)

GOAL_CLOCK = Table(
    "goal_clock",
    ("1",),
    "The periods for which goals are set.",
    (
        day("began", "first day of the game; 0 outside a game"),
        day("round_ends", "end of the present period"),
        day("next_ends", "end of the following period; later ones last until the game ends"),
        index("me", "the state whose generic goal is being evaluated; 0 between evaluations"),
        index("rival", "its opponent; 0 between evaluations"),
    ),
)

SETBACKS = Table(
    "setbacks",
    ("S",),
    "What a state has suffered since the run, or the game, began.",
    (
        flag("overthrown", "whether a government of the state was overthrown"),
        flag("lost_land", "whether a war ended with the attacker holding more of its land than before"),
        real("soldiers_lost", "persons", "0..", "its soldiers killed, at home and abroad"),
        real("ground_lost", "share", "0..1", "the share of the contested ground that its latest fight has cost it"),
        real("fight_soldiers_lost", "persons", "0..", "the state's soldiers killed in the main fight"),
    ),
)

MAIN_FIGHT = Table(
    "main_fight",
    ("1",),
    "What the main fight has cost its holder: in a game the one that its bookmark names, else the first that the record lacks.",
    (
        identity("number", "stable hash of the id of its event, if a bookmark names it"),
        integer("crisis", "0..", "serial of its crisis; 0 until it begins"),
        real("troops", "persons", "0..", "the fighters of both sides on the first day of the main fight"),
        real("army", "persons", "0..", "the holder's troops on that day, with those still to be brought up"),
        real("recalled", "persons", "0..", "the holder's troops that were sent home"),
        real("army_lost", "share", "0..1", "the share of the defender's army killed, wounded or sent home in the main fight"),
        real("ground_lost", "share", "0..1", "the attacker's share of the ground at stake in the main fight, now or at its end"),
        real("ground_taken", "share", "0..1", "the largest share of that ground that the attacker has held on any day"),
        real("deaths", "persons", "0..", "the defender's soldiers and the civilians killed in the main fight"),
        integer("judges_until", "0..", "if the game ends with this fight, the day on which it ends at the latest; else 0"),
        integer("judged_on", "0..", "the day on which the fight's end has made those goals due; 0 before"),
        flag("has_gauges", "whether the game keeps every state's `outcomes`, as a what-if's does"),
    ),
)

PLACES = Table(
    "places",
    ("named_places",),
    "The names of the states' towns and capitals and of the places in scripted crises, as the last fight left each place.",
    (
        identity("number", "stable hash of its id"),
        flag("is_town", "whether it is a state's town, which a theatre knows by its location"),
        real("longitude", "degrees", "-180..180", "the town's location"),
        real("latitude", "degrees", "-90..90", "the town's location"),
        integer("same_as", "0..", "the first row that names the same place; only that row has the fields below"),
        flag("lost", "whether the challenger kept it"),
        flag("fell_with_government", "whether its last fight brought the government down, whose successor then holds it"),
    ),
)

GOAL_DEFINITIONS = Table(
    "goal_definitions",
    ("goal_definitions",),
    "The scenario's goals and the generic ones, compiled.",
    (
        identity("number", "stable hash of the goal's id"),
        integer("way", "0..2", "when it must hold (`sim.rules.vocab.goals`)"),
        integer("first", "0..", "first instruction of its condition or score"),
        real("weight", "", "0..", "its weight in the score"),
        integer("theme", "0..3", "`sim.rules.vocab.goals.THEMES`"),
        integer("when", "0..", "first instruction of the situation for which a generic goal is set; 0 for any"),
        flag("names_rival", "whether it needs an opponent"),
        integer("first_want", "0..", "its first row of `goal_wants`"),
        integer("last_want", "0..", "the row after its last"),
    ),
)

GOAL_WANTS = Table(
    "goal_wants",
    ("goal_wants",),
    "What the conditions of goals depend on, as far as a government can decide it.",
    (
        integer("kind", "0..9", "`sim.rules.vocab.goals.WANTS`"),
        index("subject", "the state, base, matter, case or clause"),
        real("sign", "", "-1..1", "1 if more of it serves the goal, -1 if less does"),
        real("value", "", "", "the value of a general clause that the goal asks for"),
    ),
)

WORLD_TABLES = (GOALS, GOAL_CLOCK, SETBACKS, MAIN_FIGHT, PLACES)
SETTING_TABLES = (GOAL_DEFINITIONS, GOAL_WANTS)
