"""The script's op-codes as data: every condition step and effect, with its operands and description.

An op-code's number is its index in `OPCODES`. Numbers appear only in compiled scenarios, never in saves, so the order may change.
The scenario language reference is generated from these rows. Quantities are added from `sim.rules.world.tables.quantities`.

An instruction has the fields `op, a, b, c, x, y`. A condition step reads `a` and `b`, operates on register `c` of
`world.scratch`, and takes constants from `x`. Each effect lists its operands in its definition below.
"""

from typing import NamedTuple

from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.theatre import OUTCOMES
from sim.rules.world.fields import Table
from sim.rules.world.tables.goals import SETBACKS
from sim.rules.world.tables.polity import BASES, SEATS
from sim.rules.world.tables.quantities import (
    A_NUMBER,
    A_TRUTH,
    AN_OUTCOME,
    ANY,
    ASK,
    BASE,
    CASE,
    CHARTER_CLAUSE,
    EVENT,
    FROM_DATES,
    MATTER,
    MOTION,
    ORGANISATION,
    PAIR,
    PLACE,
    REGISTER,
    SEAT,
    STATE,
    UNIT,
)
from sim.rules.world.tables.script import EVENTS


class Operation(NamedTuple):
    """The definition of one op-code.

    Attributes:
        word: The name that authors write.
        takes: The argument types of a function, or the operand descriptions of an effect.
        gives: The result type; "" for an effect.
        low: The minimum result.
        high: The maximum result.
        example: An expression that uses it.
        stored_in: The field that it reads or derives from, if there is exactly one.
        in_chronicle: True if it derives from crises or members, whose changes (including edits) are all logged.
    """

    name: str
    group: str
    word: str
    takes: tuple[str, ...]
    gives: str
    meaning: str
    low: float = -ANY
    high: float = ANY
    example: str = ""
    stored_in: tuple[Table, str] | None = None
    in_chronicle: bool = False


OPCODES: list[Operation] = []


def append(operation: Operation) -> int:
    """Append an op-code and return its number."""
    OPCODES.append(operation)
    return len(OPCODES) - 1


def step(name: str, word: str, gives: str, meaning: str) -> int:
    """Define an arithmetic, comparison or logic step."""
    return append(Operation(name, "step", word, (), gives, meaning))


def question(
    name: str, takes: tuple[str, ...], gives: str, meaning: str, word: str = "", example: str = "",
    high: float = ANY, low: float = 0.0, follows: tuple[Table, str] | None = None, in_chronicle: bool = False,
) -> int:  # fmt: skip
    """Define a condition function that is computed in `sim.rules.script.interpreter`."""
    high = 1.0 if gives == A_TRUTH else high
    return append(Operation(name, "question", word or name, takes, gives, meaning, low, high, example, follows, in_chronicle))


def effect(name: str, takes: tuple[str, ...], meaning: str) -> int:
    """Define an event effect."""
    return append(Operation(name, "effect", name, takes, "", meaning))


END = append(Operation("end", "control", "", (), "", "ends a condition (`a`: the last register used) or the effects of an event"))
MORE = append(Operation("more", "control", "", (), "", "additional operands of the preceding effect; does nothing itself"))
NUMBER = step("number", "0.5", A_NUMBER, "register c becomes x")
ADD = step("add", "+", A_NUMBER, "register c becomes its sum with the next register")
SUBTRACT = step("subtract", "-", A_NUMBER, "register c becomes its difference from the next register")
MULTIPLY = step("multiply", "*", A_NUMBER, "register c becomes its product with the next register")
DIVIDE = step("divide", "/", A_NUMBER, "register c becomes its quotient by the next register; 0 where that is 0")
NEGATE = step("negate", "-", A_NUMBER, "register c changes its sign")
EQUAL = step("equal", "==", A_TRUTH, "whether register c and the next are equal")
UNEQUAL = step("unequal", "!=", A_TRUTH, "whether register c and the next differ")
LESS = step("less", "<", A_TRUTH, "whether register c is less than the next")
AT_MOST = step("at_most", "<=", A_TRUTH, "whether register c is at most the next")
GREATER = step("greater", ">", A_TRUTH, "whether register c is greater than the next")
AT_LEAST = step("at_least", ">=", A_TRUTH, "whether register c is at least the next")
NEGATION = step("negation", "not", A_TRUTH, "register c becomes true where it was false, false where it was true")
SKIP_IF_FALSE = step("skip_if_false", "and", A_TRUTH, "skips the next a steps if register c is false")
SKIP_IF_TRUE = step("skip_if_true", "or", A_TRUTH, "skips the next a steps if register c is true")
GREATER_OF = step("greater_of", "max", A_NUMBER, "register c becomes the greater of itself and the next")
LESSER_OF = step("lesser_of", "min", A_NUMBER, "register c becomes the lesser of itself and the next")

FIRST_QUANTITY = len(OPCODES)
for _row in REGISTER:
    _group = "quantity" if _row.is_written else "question"
    _stored_in = (_row.table, _row.column.name)
    append(
        Operation(_row.name, _group, _row.word or _row.name, _row.takes, _row.gives, _row.meaning, *_row.range, "", _stored_in)
    )
LAST_QUANTITY = len(OPCODES) - 1
LEADER_AGE, TROOPS_AT_HOME, PARTY_ARMY = (
    append(Operation(row.name, "quantity", row.name, row.takes, row.gives, row.meaning, *row.range)) for row in FROM_DATES
)


def named(name: str) -> int:
    """Return the number of the op-code with this name. Raise StopIteration if there is none."""
    return next(number for number, row in enumerate(OPCODES) if row.name == name)


A_VARIABLE, A_FLAG = named("variable"), named("flag")
TREASURY, ENGAGED, STATE_PRESENT, ORGANISATION_PRESENT = map(
    named, ("treasury", "engaged", "state_present", "organisation_present")
)
BALANCE = named("balance")
POPULATION, GDP, ACTIVE_MILITARY, DEMOCRACY = map(named, ("population", "gdp", "active_military", "democracy"))
STABILITY, READINESS, OPINION = map(named, ("stability", "readiness", "opinion"))
REGIME, ORIENTATION, NEXT_ELECTION = map(named, ("regime", "orientation", "next_election"))
STATUS, GRANTED, TODAY = named("status"), named("granted"), named("today")
"""Quantities that other code refers to by name."""

IN_FORCE = question("in_force", (ORGANISATION,), A_TRUTH, "whether the organisation exists and its treaty is in force")
MEMBERS = question("members", (ORGANISATION,), A_NUMBER, "how many members the organisation has", in_chronicle=True)
IS_MEMBER = question(
    "member", SEAT, A_TRUTH, "whether the state is a member (also under notice or frozen)", follows=(SEATS, "status")
)
AT_WAR = question(
    "at_war", PAIR, A_TRUTH, "whether the two states are enemies in an open aggression or border clash", in_chronicle=True
)
ALLIED = question("allied", PAIR, A_TRUTH, "whether both are members of one alliance in force")
FIRED = question("fired", (EVENT,), A_TRUTH, "whether the event has happened", follows=(EVENTS, "fired"))
DAYS_SINCE = question(
    "days_since", (EVENT,), A_NUMBER, f"days since the event last happened; {NEVER:,} if it has not", high=NEVER
)
CRISIS_OPEN = question(
    "crisis_open", (EVENT,), A_TRUTH, "whether a crisis that the event opened is still open", in_chronicle=True
)
YEAR = question("year", (), A_NUMBER, "the present year, written without brackets", example="year >= 2010")
MONTH = question(
    "month", (), A_NUMBER, "the present month, 1 to 12, written without brackets", example="month == 12", high=12.0, low=1.0
)
LEADER_DAYS = question("leader_days", (STATE,), A_NUMBER, "days for which the present leader has been in power")
CRISES = question(
    "crises", (STATE,), A_NUMBER, "how many crises of the state are open", example="crises(KGZ) > 0", in_chronicle=True
)
DEPLOYED = question("deployed", (ORGANISATION,), A_NUMBER, "troops of the organisation deployed or en route, in persons")
CHOSEN = question("chosen", (EVENT,), A_NUMBER, "which option was last chosen in the event's choice, from 1; 0 for none")
BASE_OPEN = question("base_open", (BASE,), A_TRUTH, "whether the base is open", follows=(BASES, "status"))
FORMED = question("formed", (UNIT,), A_TRUTH, "whether the unit exists today")
OUTCOME = question(
    "outcome", (EVENT,), AN_OUTCOME,
    "how the fighting in the event's latest crisis ended: `held`, `settled`, `frozen_line`, `territory_lost` or "
    "`government_fallen`; `none` until then. A recorded end counts from the start of its day",
    example='outcome(osh) == "held"', high=len(OUTCOMES) - 1.0,
)  # fmt: skip
DISPUTED = question("disputed", PAIR, A_TRUTH, "whether the two states have an open dispute")
OWES = question("owes", PAIR, A_TRUTH, "whether the first state owes the second a promise", example="owes(ARM, RUS)")
PROMISES_KEPT = question("promises_kept", (STATE,), A_NUMBER, "how many promises the state has kept since the run or game began")
PROMISES_BROKEN = question("promises_broken", (STATE,), A_NUMBER, "how many promises the state has broken since then")
THREAT_METER = question(
    "threat_meter", (STATE,), A_NUMBER, "the Threat meter, 0 to 100: the risk of an invasion or a rising, and present fighting",
    example="threat_meter(KGZ) > 50", high=100.0,
)  # fmt: skip
HOME_METER = question(
    "home_meter", (STATE,), A_NUMBER, "the Home meter, 0 to 100: the government's hold on power",
    example="home_meter(KGZ) > 50", high=100.0,
)  # fmt: skip
TRUST_METER = question(
    "trust_meter", (STATE,), A_NUMBER, "the meter Chance of help, 0 to 100: the chance that allies send troops against an attack",
    example="trust_meter(KGZ) > 50", high=100.0,
)  # fmt: skip
PLACE_HELD = question(
    "place_held", (PLACE,), A_TRUTH, "whether a town, a capital or a place of a crisis is neither lost nor contested"
)
OVERTHROWN = question(
    "overthrown", (STATE,), A_TRUTH, "whether a government of the state has been overthrown since the run or game began",
    follows=(SETBACKS, "overthrown"),
)  # fmt: skip
LOST_LAND = question(
    "lost_land", (STATE,), A_TRUTH, "whether a war has cost the state land since the run or game began",
    follows=(SETBACKS, "lost_land"),
)  # fmt: skip
SOLDIERS_LOST = question(
    "soldiers_lost", (STATE,), A_NUMBER, "the state's soldiers killed since the run or game began",
    follows=(SETBACKS, "soldiers_lost"),
)  # fmt: skip
INVADERS = question(
    "invaders", PAIR, A_NUMBER,
    "the most troops that the first state has had in the field in a war that it began on the second; 0 if it has begun none",
    example="invaders(RUS, UKR) > 100000",
)  # fmt: skip
INSTALLED = question(
    "installed", PAIR, A_TRUTH, "whether the first state's army or rebels brought the second's government to power"
)
TROOPS_SENT = question(
    "troops_sent", PAIR, A_NUMBER, "troops of the first state in a collective force or an expedition in the second, today"
)
TROOPS_HOSTED = question(
    "troops_hosted", (STATE,), A_NUMBER, "foreign troops of collective forces and friendly expeditions in the state today"
)
GARRISONED = question("garrisoned", PAIR, A_NUMBER, "troops of the garrisons that the first state commands in the second")
DEPARTURES = question(
    "departures", (ORGANISATION,), A_NUMBER,
    "how many states have left, given notice or frozen their membership since the run or game began, and not returned",
)  # fmt: skip
BY_BALLOT = question(
    "by_ballot", (ORGANISATION, MATTER), A_TRUTH, "whether a majority decides the matter", example="by_ballot(CSTO, use_of_force)"
)
TROOPS_ALLOWED = question(
    "troops_allowed", (ORGANISATION, CASE), A_TRUTH, "whether the charter allows troops in the case",
    example="troops_allowed(CSTO, revolt)",
)  # fmt: skip
CLAUSE = question(
    "clause", (ORGANISATION, CHARTER_CLAUSE), A_NUMBER, "the value of a general clause of the charter; a switch is 0 or 1",
    example="clause(CSTO, base_consent) >= 1", low=-1.0,
)  # fmt: skip
PLEDGE_OWED = question("pledge_owed", (ASK,), A_TRUTH, "whether an ask of the calendar is pledged and has not been called")
PLEDGE_KEPT = question("pledge_kept", (ASK,), A_TRUTH, "whether an ask of the calendar was pledged and delivered")
PLEDGE_BROKEN = question("pledge_broken", (ASK,), A_TRUTH, "whether an ask of the calendar was pledged and then refused")
MOTION_PASSED = question("motion_passed", (MOTION,), A_TRUTH, "whether a summit has adopted a motion of the calendar")
TERRITORY = question("territory", (STATE,), A_TRUTH, "false for a government that is declared without land")
LAST_READING = len(OPCODES) - 1
"""Conditions read quantities and questions: the op-codes from `FIRST_QUANTITY` to this one."""

SHIFT = effect("shift", ("a, b: subject", "c: quantity", "x: amount"), "adds an amount to a quantity, within its range")
SCALE = effect("scale", ("a, b: subject", "c: quantity", "x: share"), "adds a share of itself to a quantity, within its range")
SET = effect("set", ("a, b: subject", "c: quantity", "x: value"), "gives a quantity a value, within its range")
CRISIS = effect(
    "crisis",
    (
        "a: kind",
        "b: target",
        "c: aggressor",
        "x: intensity",
        "y: decay",
        "more a: until",
        "more b: 1 treaty territory, 2 delimited, 4 self-inflicted, 8 in another country",
        "more c: which crisis of the event",
        "more x: external",
        "more y: clarity",
        "more x: lowest intensity",
        "more y: highest intensity",
    ),
    "opens a crisis",
)
END_CRISIS = effect("end_crisis", ("a: event",), "ends the open crises of an event")
OPEN_END = effect("open_end", ("a: event",), "cancels the recorded end of an event's open crises")
INTENSIFY = effect("intensify", ("a: event", "x: amount"), "adds to the intensity of the open crises of an event, within 0 to 1")
ENLIST = effect(
    "enlist",
    ("a: event", "b: side", "x: persons"),
    "adds personnel to one side of an event's open crises that have places",
)
MANDATE = effect("mandate", ("a: event", "b: arbiter"), "the arbiter grants a mandate for the open crises of an event")
OFFER_PEACEKEEPERS = effect(
    "offer_peacekeepers",
    ("a: organisation", "b: event"),
    "offers peacekeepers for the open crises of an event: the host, the law and the council decide",
)
ASK_MANDATE = effect(
    "ask_mandate",
    ("a: arbiter", "b: event", "c: organisation that would act", "x: instrument"),
    "puts the mandate for the open crises of an event to the arbiter's vote",
)
CEASEFIRE = effect(
    "ceasefire", ("a: state", "b: state", "c: end"), "ends every open aggression and border clash between two states"
)
GUESTS = effect(
    "guests",
    ("a: host", "x: 1 stay, 0 leave"),
    "allied troops stay in a host state until their mandate ends, or leave now",
)
SIGN = effect("sign", ("a: state", "b: organisation"), "signs the treaty; ratification follows by rule")
JOIN = effect("join", ("a: state", "b: organisation"), "becomes a member as a documented fact")
LEAVE = effect("leave", ("a: state", "b: organisation"), "leaves as a documented fact")
OBSERVE = effect("observer", ("a: state", "b: organisation"), "becomes an observer")
PARTNER_WITH = effect("partner", ("a: state", "b: organisation"), "becomes a partner")
LAPSE = effect("lapse", ("a: state", "b: organisation"), "its status as applicant, observer, partner or signatory lapses")
INVITE = effect("invite", ("a: state", "b: organisation"), "the state has to decide by tomorrow whether to apply")
SIGN_FORCE = effect("sign_force", ("a: state", "b: organisation", "c: case by case"), "contributes to the force by treaty")
SUSPEND = effect("suspend", ("a: state", "b: organisation"), "is suspended as a documented fact")
FREEZE = effect("freeze", ("a: state", "b: organisation"), "freezes its participation as a documented fact")
RESUME = effect("resume", ("a: state", "b: organisation"), "a frozen, suspended or leaving member is a full member again")
ASK_SIGNATURE = effect(
    "ask_signature", ("a: state", "b: organisation", "c: days"), "the state has to decide whether to sign the treaty"
)
RENEWAL = effect("renewal", ("a: organisation",), "every member has to decide by tomorrow whether it renews the treaty")
AMEND = effect("amend", ("a: organisation", "b: clause (`sim.rules.world.law`)", "x: value"), "changes a clause as a dated fact")
PROPOSE_AMENDMENT = effect(
    "propose_amendment",
    ("a: organisation", "b: clause (`sim.rules.world.law`)", "c: proposer", "x: value", "y: further clauses"),
    "puts changes of clauses to the council; each further one is `b` and `x` of a row `more`",
)
CREATE = effect("create", ("a: organisation",), "an organisation that appears later is created")
ENTER_INTO_FORCE = effect("enter_into_force", ("a: organisation",), "the treaty takes effect today")
FORCE = effect("force", ("a: organisation", "b: instrument"), "a force of the organisation exists from today")
EXERCISE = effect(
    "exercise", ("a: organisation", "b: host", "x: troops"), "holds an exercise if the host agrees; members may stay away"
)
SESSION = effect("session", ("a: organisation",), "an extraordinary session tomorrow")
VACANCY = effect("vacancy", ("a: organisation", "b: 0 chair, 1 secretary"), "an office falls vacant before the term ends")
OFFICE = effect(
    "pass_office",
    ("a: organisation", "b: 0 chair, 1 secretary general", "c: state"),
    "an office passes to a state as a documented fact",
)
PROPOSE = effect(
    "propose",
    (
        "a: organisation",
        "b: matter",
        "c: proposer",
        "x: burden",
        "y: how far the text falls short",
        "more a: state it is about",
        "more b: state it names",
        "more c: event of the crisis; -1 for none",
        "more x: instrument",
    ),
    "a member puts a motion to the council",
)
SET_BASE = effect("base", ("a: base", "b: 1 open, 2 closed"), "a base is opened or closed as a documented fact")
ASK_BASE = effect("ask_base", ("a: base",), "the holder asks the host; if a charter requires it, a council votes too")
PRESSURE = effect(
    "pressure",
    ("a: from", "b: on", "c: kind", "x: strength"),
    "one state pressures or rewards another, as a documented decision",
)
LIFT_PRESSURE = effect("lift_pressure", ("a: from", "b: on", "c: kind", "x: strength"), "removes up to that amount of pressure")
LEADER = effect(
    "leader",
    (
        "a: state",
        "b: how the predecessor left (`kinds.EXITS`)",
        "c: regime, 0 as before",
        "more a: term, if it is not the first or the leader has a character",
        "more b: character (`history.CHARACTERS`)",
        "x: shift of stability",
        "y: day of birth",
    ),
    "a new leader comes to power",
)
LEADER_EXIT = effect("leader_exit", ("a: state", "b: how (`kinds.EXITS`)", "x: shift of stability"), "a leader leaves office")
CHARACTER = effect("character", ("a: state", "b: character (`history.CHARACTERS`)"), "the leader in office gets a character")
RECOGNITION = effect("recognition", ("a: organisation", "b: state that asks"), "asks the members to recognise what a state wants")
POLL = effect("poll", ("a: state", "b: organisation"), "reports current public opinion in the chronicle")
MESSAGE = effect("message", ("a: which message of the event",), "writes the author's message to the chronicle")
APPEAR = effect("appear", ("a: state",), "a declared state is created")
SET_UNIT = effect(
    "unit",
    ("a: unit", "b: 0 formed, 1 moved, 2 disbanded", "c: host state", "x: personnel, 0 as declared"),
    "a unit is formed, moved or disbanded",
)
LAND = effect("land", ("a: piece", "b: what (`kinds.CLAIMS`)", "c: state, -1 none"), "a piece of the map changes hands")
DISSOLVE = effect("dissolve", ("a: state", "b: heir", "c: 1 with its seats"), "a state ends")
MERGE = effect("merge", ("a: state", "b: heir", "c: 1 with its seats"), "a state ends, and its heir gains its size")
SPLIT = effect(
    "split",
    (
        "a: state",
        "b: number of further rows",
        "c: heir, -1 if the state continues",
        "x: 1 violent",
        "y: 1 with its seats",
        "more a: successor",
        "more b: a piece that it gets, or -1",
        "more x: its share, in the row without a piece",
    ),
    "new states take shares of a state",
)
RENAME = effect("rename", ("a: state", "b: which rename of the scenario", "c: 1 with a flag"), "a state takes a new name")
CANCEL = effect("cancel", ("a: event",), "cancels another event")
CHOICE = effect(
    "choice",
    ("a: state", "b: days", "c: number of options", "more a: condition", "more b: weight", "more c: effects"),
    "offers a choice to a government: a player chooses, or the computer chooses by weight",
)
END_GAME = effect("end_game", ("a: state, -1 all", "b: outcome (`kinds.OUTCOMES`)"), "ends the game with a verdict")
SETTLE = effect("settle", ("a: state", "b: state"), "two states end their disputes, rivalry and feud")
DEAL = effect(
    "deal",
    ("a: from", "b: state", "c: both terms (`deals.TERM_BASE`)", "x: million USD", "y: months, 0 as usual", "more a: base"),
    "two states make a deal, or one makes a promise",
)
SET_GARRISON = effect(
    "garrison",
    ("a: garrison", "b: state that commands", "c: state that pays", "x: troops, -1 as before", "more a: location"),
    "a garrison gets another commander, payer, location or strength",
)
SEND_TROOPS = effect(
    "send_troops",
    (
        "a: from",
        "b: target of the crisis or host, -1 with an event",
        "c: aggressor that the crisis must have, -1 any",
        "x: troops, negative for that part of what the task needs",
        "y: days, 0 without a limit",
        "more a: event of the crisis, -1 any",
        "more b: side",
        "more c: caveat",
    ),
    "a state sends troops without a council",
)
RECALL_TROOPS = effect("recall_troops", ("a: state", "b: host"), "a state recalls the troops that it has sent on its own")

ONLY_IF = append(Operation("only_if", "control", "", (), "", "unless condition `a` holds, skips `b` rows: effect `c` of a list"))
AMOUNT = append(Operation("amount", "control", "", (), "", "expression `a`, kept between `x` and `y`, is the next row's `x`"))
DEFER = append(Operation("defer", "control", "", (), "", "makes event `a`, which ends a conditional effect, due in `b` days"))

WITHOUT_RESERVE, WITH_RESERVE, AD_HOC = range(3)
"""How a member contributes to the joint force: by treaty, by treaty subject to approval of each use, or only ad hoc."""

STATE_ROLES = ("state", "target", "aggressor", "host", "proposer", "from", "on", "heir")
"""An operand whose description begins with one of these words is the index of a state, or -1."""


def state_operands(operation: Operation) -> int:
    """Return which operands of an effect or a quantity are states, as a bit mask: 1 for `a`, 2 for `b`, 4 for `c`."""
    if operation.group != "effect":
        return sum(1 << place for place, sort in enumerate(operation.takes) if sort == STATE)
    roles = {letter: role.split()[0].rstrip(",") for letter, _, role in (one.partition(": ") for one in operation.takes)}
    return sum(1 << place for place, letter in enumerate("abc") if roles.get(letter) in STATE_ROLES)


STATE_OPERANDS = tuple(0 if number == END_GAME else state_operands(operation) for number, operation in enumerate(OPCODES))
"""`state_operands` by op-code, for skipping effects on ended states. `end_game` may name one, to say how its player fared."""

REGISTERS = 64
"""Number of rows in `world.scratch`, which limits how deeply a condition can nest."""

BY_DATE, BY_CONDITION, BY_HAZARD, BY_HOOK, BY_EVENT = range(5)
"""Trigger types (`setting.script.trigger`). The script is sorted in this order."""

TRIGGERS = (
    "at a date",
    "when a condition turns true",
    "by hazard",
    "on an engine hook",
    "after another event",
)

ON_TERRITORY, DELIMITED, SELF_INFLICTED, ABROAD = 1, 2, 4, 8
"""Flag bits in the second instruction of a `crisis` effect."""

YES_OR_NO = 3
"""Bit mask that makes options 0 (no) and 1 (yes) lawful."""
