"""Layout of the script: the static definitions of events, conditions, hazards and readings, and their mutable state."""

from sim.rules.vocab.events import EVENT_KINDS
from sim.rules.world.fields import Table, day, flag, identity, index, integer, place, real

# Mutable state (World)

EVENTS = Table(
    "events",
    ("E",),
    "The state of each event of the script.",
    (
        integer("fired", "0..", "how often it has fired"),
        day("last_day", "day on which it last fired"),
        flag("was_true", "whether its trigger condition held when last evaluated"),
        flag("fell_away", "whether it was due and its requirement was not met"),
        flag("cancelled", "whether another event has cancelled it"),
        flag("averted", "whether it is conditioned and its chance did not suffice on its date"),
        integer("moved_by", "", "days by which a recorded war or its sequel comes after its date; negative if early", "days"),
        real("waited", "", "0..", "hazard accumulated since it last happened (for a hazard with a waiting time)"),
        integer("crisis", "0..", "serial of the latest crisis that it opened"),
        integer("chosen", "-1..", "option last chosen in its choice; -1 for none"),
        integer("granted", "0..15", "the highest instrument granted so far for the crises it opened"),
        integer("outcome", "0..5", "how the latest crisis that it opened ended (`theatre.OUTCOMES`); 0 until then"),
        real("defenders", "persons", "0..", "the target's ready troops when that crisis began, if the event is no fixed fact"),
        real("attackers", "persons", "0..", "the same for an attacking state"),
        real("help", "logit", "", "the most that foreign troops added to the holder's odds before the recorded end"),
    ),
)

GRANTS = Table(
    "grants",
    ("E", "O"),
    "What each organisation has granted to the crises of each event.",
    (integer("granted", "0..15", "the highest instrument so far (`kinds.INSTRUMENTS`)"),),
)

DUE_DAYS = Table(
    "due_days",
    ("E",),
    "The due day of each scripted event, as a single column that is searched for the next one.",
    (day("day", "day on which it is due, by its date or after another event; far in the future if it is not due"),),
)

VARIABLES = Table(
    "variables", ("V",), "The author's flags and variables.", (real("value", "", "", "a flag (0 or 1) or a number"),)
)

READINGS = Table(
    "readings",
    ("W",),
    "The values accumulated so far for the scenario's measures and objectives.",
    (
        real("value", "", "", "the number, or the sum of a mean"),
        integer("weeks", "0..", "number of evaluations"),
        flag("taken", "whether the value is final"),
    ),
)

DUE_CHECKS = Table(
    "due_checks",
    ("c",),
    "Which of `checks` may have changed since their last evaluation.",
    (flag("flag", "whether it is due on the next Monday"),),
)

BANDS = Table(
    "bands",
    ("J",),
    "The interval within which each `watched` number may move before a check is due.",
    (
        integer("word", "", "its raw 8 bytes when last read"),
        real("seen", "", "", "its value when it last crossed a level"),
        real("low", "", "", "lower bound of the interval in which no check is due"),
        real("high", "", "", "upper bound of the interval in which no check is due"),
    ),
)

COMPUTED = Table(
    "computed",
    ("w",),
    "Watched numbers that are not stored elsewhere in the world state.",
    (real("value", "", "", "its value on the last Monday"),),
)

SCRATCH = Table(
    "scratch",
    ("64",),
    "Registers for conditions of the script; all zero between two conditions.",
    (real("value", "", "", "an intermediate result"),),
)

# Static definitions (Setting)

SCRIPT = Table(
    "script",
    ("E",),
    "An event of the scenario, compiled.",
    (
        identity("number", "stable hash of its id, used as its random key"),
        integer("trigger", "0..4", "its trigger (`sim.rules.script.opcodes.TRIGGERS`); the script is sorted by it"),
        day("at", "date"),
        index("after", "the event it follows"),
        integer("delay", "0..", "days after it", "days"),
        integer("when", "0..", "first instruction of its condition; 0 for none"),
        integer("requires", "0..", "first instruction of its requirement; 0 for none"),
        integer("effects", "0..", "first instruction of its effects; 0 for none"),
        flag("once", "whether it fires once only"),
        integer("cooldown", "0..", "days before it may fire again", "days"),
        real("rate", "per year", "0..", "rate of a hazard"),
        flag("decided", "whether an agent's own decision brings it about (`occurs: decided`)"),
        index("decider", "the state whose decision that is"),
        flag("is_crisis", "whether it opens a crisis (skipped when crises are randomly generated)"),
        integer("times", "0..", "first instruction of what multiplies the rate of a hazard; 0 for nothing"),
        flag("waits", "whether the hazard accumulates towards a waiting time instead of being sampled each week"),
        integer("hook", f"0..{len(EVENT_KINDS) - 1}", "the chronicle event that triggers it (`kinds.EVENT_KINDS`); 0 for none"),
        index("hook_who", "the state it must be about; -1 for any"),
        index("hook_whom", "the other state; -1 for any"),
        index("hook_organisation", "the organisation; -1 for any"),
        index("hook_detail", "the detail it must have; -1 for any"),
        index("hook_matter", "the matter of the motion; -1 for any"),
        index("hook_event", "the scripted event of the crisis; -1 for any"),
        integer("presumes", "0..", "first instruction of the condition that its title takes for granted; 0 for none"),
        flag("followed", "whether another event follows it"),
    ),
)

SCRIPT_PARTS = Table(
    "script_parts",
    ("5",),
    "Where in the script the events of each trigger begin.",
    (integer("first", "0..", "index of the trigger's first event, or of a later trigger's if it has none"),),
)

FOLLOWS = Table(
    "follows",
    ("E",),
    "A copy of `script.after` as a single column, which is searched whenever an event happens.",
    (index("event", "the event that it follows"),),
)

INSTRUCTIONS = Table(
    "instructions",
    ("I",),
    "Conditions and effects of the script as op-codes.",
    (
        integer("op", "0..", "op-code (`sim.rules.script.opcodes`)"),
        integer("a", "", "first operand"),
        integer("b", "", "second operand"),
        integer("c", "", "third operand"),
        real("x", "", "", "a number"),
        real("y", "", "", "a second number"),
    ),
)

ASKED = Table(
    "asked",
    ("W",),
    "The measures and objectives that the scenario evaluates in a run.",
    (
        integer("way", "0..9", "when it is evaluated (`sim.rules.script.readings.WAYS`)"),
        integer("first", "0..", "first instruction of its expression; 0 for none"),
        day("day", "the date, where it has one"),
    ),
)

CHECKS = Table(
    "checks",
    ("c",),
    "What is checked on Mondays: conditions of events, measures and objectives over all weeks.",
    (
        index("event", "the event that waits for its condition; -1 for none"),
        index("reading", "the row of `asked`; -1 for none"),
    ),
)

WATCHED = Table(
    "watched",
    ("J",),
    "A number on which `checks` depend.",
    (
        place("word", "where it is stored: the index of an 8-byte word in the world state"),
        flag("is_whole", "whether it is stored as an integer"),
        integer("first", "0..", "first of its `levels`"),
        integer("last", "0..", "the one after its last"),
    ),
)

COMPUTATIONS = Table(
    "computations",
    ("w",),
    "How each of `computed` is calculated.",
    (
        integer("op", "0..", "op-code of the reading"),
        integer("a", "", "its first subject"),
        integer("b", "", "its second subject"),
        flag("in_chronicle", "whether the chronicle records everything that can change it"),
    ),
)

LEVELS = Table(
    "levels",
    ("j",),
    "A threshold that a check compares a watched number with; crossing it may change the result.",
    (
        index("check", "the row of `checks`"),
        real("below", "", "", "the greatest number less than the level; where every change counts, there is none"),
        real("above", "", "", "the least number more than the level; where every change counts, there is none"),
    ),
)

DRAWS = Table(
    "draws",
    ("h",),
    "The hazards of the script.",
    (
        index("event", "the event"),
        identity("key", "its contribution to the weekly random key"),
        identity("bound", "the highest random draw with which it can occur, whatever multiplies its rate"),
    ),
)

LISTENERS = Table(
    "listeners",
    ("A",),
    "The events on a hook, sorted by what they listen for.",
    (
        integer("kind", f"0..{len(EVENT_KINDS) - 1}", "the chronicle event that triggers it (`kinds.EVENT_KINDS`)"),
        index("event", "the event"),
    ),
)
