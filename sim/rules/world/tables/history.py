"""The tables of living history. Those sized `f`, `o` or `y` have a single row in a scenario that does not opt in."""

from sim.rules.world.fields import UNIT, Table, day, flag, identity, index, integer, real
from sim.rules.world.tables.polity import CONTINGENTS, CRISES, DEPLOYMENTS, PROPOSALS, VOTES

HEAT = "earlier years with {}, each counting half as much every five years"

GOVERNMENTS = Table(
    "governments",
    ("S",),
    "The government of a state, and its recent past.",
    (
        integer("regime", "0..6", "`history.REGIMES`"),
        integer("regime_set_on", "0..", "last day on which a scripted leader came with a stated regime; 0 for never", "day"),
        day("leader_born", "the leader's date of birth"),
        real("orientation", "index", "-1..1", "alignment with the first patron (-1) or the second (1)"),
        flag("on_record", "whether the state's leader is the one that the record has today"),
        flag("is_ahead", "whether a patron has left its course only by going the record's own way earlier or further"),
        flag("on_course", "whether the state's governments have all been of the recorded kind, whatever their names"),
        day("left_course_on", "day on which that ceased to be so; NEVER before"),
        integer("recorded_regime", "0..6", "the regime that the record has today"),
        real("recorded_turn", "index", "", "the record's lasting shifts of its affinity with the second patron less the first"),
        day("named_until", "day of its last recorded change of leader; the first day if only its ruler is named; else NEVER"),
        flag("is_observed", "whether the next two are set"),
        real("usual_lean", "index", "", "the position between the patrons that others are used to"),
        real("usual_strength", "persons", "0..", "the available strength that others are used to"),
        real("last_democracy", "index", "0..1", "its democracy index at the last new year; 0 before the first"),
        day("next_election", "day on which its next elected term would begin, if it is a democracy"),
        integer("term_years", "1..", "the length of that term", "years"),
        integer("term_limit", "0..", "the most terms that a leader may serve; 0 for a parliamentary system without a limit"),
        integer("term", "1..", "which term the leader is serving"),
        real("fall_heat", "years", "0..", HEAT.format("the fall of a government")),
        real("rising_heat", "years", "0..", HEAT.format("a new armed conflict at home")),
        real("coup_heat", "years", "0..", HEAT.format("a coup attempt")),
        day("last_fall", "day on which a government last fell"),
        day("last_conflict", "last day on which an armed conflict at home began or ended"),
        real("income", "USD of 2010", "0..", "GDP a head on the last 1 January"),
        real("prices", "index", "0..", "the price level at which its GDP is given, with 2010 as 1"),
        real("growth", "per cent", "", "its change over the year before"),
        real("usual_legitimacy", "index", UNIT, "the legitimacy that it would have without events and decisions"),
        real("usual_stability", "index", UNIT, "the same for stability"),
        integer("lost_on", "0..", "day on which a government last lost office against its will; 0 for never", "day"),
        integer("lost_by", "0..4", "how it did (`history.LOSSES`)"),
        integer("character_since", "0..", "day on which it was last given a character; 0 for never", "day"),
        integer("character", "0..4", "how its government is stated to differ from the recorded one (`history.CHARACTERS`)"),
        real("applied_turn", "index", "", "what characters have added to its affinity with the second patron"),
        integer("regime_left", "0..6", "the regime that the record had when it left its course; 0 before"),
        real("hardness", "index", "-1..1", "how much readier than the recorded one its government is to use force and pressure"),
        real(
            "turn", "index", "-2..2", "how much nearer to the second patron it stands than on record; for a patron, to its rival"
        ),
        real("loyalty", "index", "-1..1", "how much more than the recorded one its government wants the organisation in focus"),
        integer(
            "appeals_ended_on", "0..", "last day on which a fall that the record lacks ended its appeals; 0 for never", "day"
        ),
        identity("defected_from", "`number` of the patron that has resented its exit; 0 for none"),
        flag("is_watched", "whether the others have noted where they stand with it, and will answer today's changes"),
        real("noted_hardness", "index", "-1..1", "the hardness of its character, as they noted it"),
        integer("deed", "0..3", "its gravest war or conquest of the day (`history.ALARMS`)"),
        index("victim", "the state that suffered it"),
    ),
)

FEUDS = Table(
    "feuds",
    ("f", "f"),
    "The first state's past attacks on the second, and what it held and feared there before a change that it will answer.",
    (
        real("heat", "years", "0..", HEAT.format("an attack")),
        day("last_attack", "day of the latest"),
        integer("ended_by", "0..3", "whether the latest ended in a defeat or by mediation (`history.SETTLEMENT_REASONS`)"),
        integer("ended_on", "0..", "day on which it did", "day"),
        integer("war_ended_on", "0..", "day on which its latest war ended; 0 for never", "day"),
        real("affinity", "index", "", "their affinity"),
        real("bases", "index", UNIT, "the weight of its bases there"),
        index("alliance", "the alliance in which it led the second"),
        real("menace", "share", UNIT, "the share of the second's troops near its border in the strength of both"),
    ),
)

OPENINGS = Table(
    "openings",
    ("o",),
    "This year's occasions on which a risk is weighed: the first `now.openings_used` rows.",
    (
        day("day", "when it is weighed; the row is then removed"),
        integer("risk", "0..9", "`history.RISKS`"),
        index("first", "the possible attacker, or the state at risk"),
        index("second", "the possible target"),
        real("draw", "", UNIT, "its random number: the event happens if its chance is higher"),
    ),
)

SITUATION = Table(
    "situation",
    ("1",),
    "What the attack that was last weighed depends on.",
    (
        real("land_border", "", UNIT, "whether the two share a land border"),
        real("sea_border", "", UNIT, "whether they are neighbours across water only"),
        real("great_powers", "states", "0..2", "great powers among the two"),
        real("deterrent", "", "0..2", "whether the target is one, plus whether they have no land border"),
        real("friendship", "index", UNIT, "their affinity above 0, as far as they dispute no land"),
        real("rivals", "", UNIT, "whether they are rivals"),
        real("disputed", "", UNIT, "whether they have an open dispute; a minor one counts in part"),
        real("gravity", "share", UNIT, "that dispute's severity s, as s / (1 + s); 0 without one"),
        real("tension", "index", "-1..1", "that dispute's tension above its usual level"),
        real("power_share", "share", UNIT, "the attacker's share of both strengths"),
        real("heat", "years", "0..", HEAT.format("an attack in this direction")),
        real("peace_years", "years", "0..50", "years since either used force against the other"),
        real("democracy", "index", UNIT, "the lower democracy index of the two"),
        real("own_conflict", "", UNIT, "whether the attacker has an armed conflict at home"),
        real("defeat", "index", UNIT, "how much a lost war still weighs on the attacker"),
        real("turmoil", "", UNIT, "whether the target has one, or its government fell within two years"),
        real("estrangement", "index", UNIT, "how much the attacker, if it is a patron, resents the target's turn to its rival"),
        real("hardness", "index", "-3..1", "the hardness of the attacker's character towards this target"),
        real("allies_share", "share", UNIT, "the share of the target's allies in the strength of all involved"),
        real("belief", "probability", UNIT, "the attacker's belief that those allies would send troops"),
    ),
)

HISTORY = Table(
    "history",
    ("1",),
    "How the scenario treats recorded history.",
    (
        integer("mode", "0..2", "scripted, living, or replayed as recorded (`sim.rules.vocab.history`)"),
        index("first_patron", "the patron at orientation -1"),
        index("second_patron", "the patron at orientation 1"),
        day("record_until", "last day that the reference covers; before the first day if there is none"),
        integer("first_year", "0..", "the year of the first row of the reference"),
        integer("version", "0..", "the version of its reference (`history.REFERENCE_VERSION`); later terms are left out"),
    ),
)

INPUTS = integer("inputs", "0..", "its row of `reference_inputs`")

RECORDED = Table(
    "recorded",
    ("E",),
    "The risk that an event with `occurs: conditioned` is an instance of.",
    (
        integer("risk", "0..9", "`history.RISKS`; none for any other event"),
        index("first", "the attacker, or the state at risk"),
        index("second", "the target of an attack"),
        real("chance", "probability", UNIT, "the model's chance of it in the unchanged scenario; 0 if not measured"),
        flag("on_territory", "whether the attack is on land that the target's treaties cover, whatever their dispute is over"),
        real("intensity", "index", UNIT, "the intensity of the attack as the scenario writes it; 0 if it writes none"),
        real("clarity", "index", UNIT, "its clarity, likewise"),
        flag("delimited", "whether it crosses an agreed border, likewise"),
        index("leader_of", "the state whose leader the event replaces, whether it is conditioned or not"),
        flag("is_fall", "whether that leader is overthrown"),
        integer("regime", "0..6", "the regime that the event brings in the record; 0 for no change"),
        flag("in_record", "whether its changes of leader and its lasting shifts are those of the record"),
        flag("is_survived", "whether it is an uprising that the government outlasts"),
        flag("is_added", "whether the scenario that the reference describes lacks the event, which is then an author's change"),
        index("sequel_of", "the recorded war, or sequel of one, with which it moves to another date"),
        flag("has_balance", "whether the reference has measured the balance of forces in its crisis"),
        real("defenders", "persons", "0..", "the median of `events.defenders` in the unchanged scenario"),
        real("attackers", "persons", "0..", "the median of `events.attackers`"),
        real("least_help", "logit", "", "the low end of `events.help`"),
        real("usual_help", "logit", "", "its low end where troops came, if the recorded end rests on them; else 0"),
        real("most_help", "logit", "", "the high end of `events.help`"),
        INPUTS,
    ),
)

PAIR_REFERENCE = Table(
    "pair_reference",
    ("f", "f", "y"),
    "The yearly chances that the first state attacks the second in the unchanged scenario.",
    (real("force", "probability", UNIT, "of any use of force"), real("war", "probability", UNIT, "of a war"), INPUTS),
)

STATE_REFERENCE = Table(
    "state_reference",
    ("f", "y"),
    "A state's yearly chances in the unchanged scenario.",
    (
        real("fall", "probability", UNIT, "that its government falls"),
        real("rising", "probability", UNIT, "that an armed conflict begins at home"),
        real("coup", "probability", UNIT, "of a coup attempt"),
        INPUTS,
    ),
)

REFERENCE_INPUTS = Table(
    "reference_inputs",
    ("reference_inputs",),
    "What the parameters acted on when a reference chance was measured. The first row is empty.",
    (
        real("force", "probability", UNIT, "for a recorded attack, the chance of any use of force"),
        real("turn", "index", "", "how far the target had turned from the attacker, if that is a patron"),
        real("resentment", "index", UNIT, "the attacker's hostility to its rival, times its autocracy"),
        *(field for field in SITUATION.fields if field.name in ("gravity", "tension", "power_share", "heat")),
        *(field for field in SITUATION.fields if field.name in ("allies_share", "belief")),
        real("lost_legitimacy", "index", "", "the state's legitimacy below its usual level"),
        real("lost_stability", "index", "", "its stability, likewise"),
        real("turn_if_slower", "index", "", "what slower habituation adds to the turn"),
        real("turn_if_faster", "index", "", "what faster habituation adds to it"),
    ),
)

CONSEQUENCES = Table(
    "consequences",
    ("x",),
    "A series or dispute that follows the record only if an event happens (`explains`).",
    (
        index("event", "the event; -1 for an unused row"),
        integer("kind", "0..2", "`history.EXPLAINED`"),
        integer("row", "0..", "the index of the state, of the pair's series, or of the dispute"),
        integer("quantity", "0..", "for a state, the index in `TREND_NAMES`"),
    ),
)

SPARE = "spare_"
SPARE_TABLES = tuple(
    Table(
        SPARE + table.name,
        ("2", *table.shape[1:]),
        f"Holds a row of `{table.name}` while a meter is read; else zero.",
        table.fields,
    )
    for table in (SITUATION, CRISES, PROPOSALS, VOTES, DEPLOYMENTS, CONTINGENTS)
)
"""Compiled code cannot allocate, so `sim.rules.living_history.borrowed_rows` saves here the rows that an imagined attack
overwrites."""

WORLD_TABLES = (GOVERNMENTS, FEUDS, OPENINGS, SITUATION, *SPARE_TABLES)
SETTING_TABLES = (HISTORY, RECORDED, PAIR_REFERENCE, STATE_REFERENCE, REFERENCE_INPUTS, CONSEQUENCES)
