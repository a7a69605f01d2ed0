"""The register of quantities that script conditions can read and, in most cases, effects can write.

Each entry names a layout field and inherits its unit, range and description. From one entry follow the condition function,
`shift` and `set` with their JSON Schema, the table in the guide, the range checks in `check`, the weekly condition watch, the
observations of a model, and the text that describes a choice's effects.

Every field is an 8-byte number at a known offset, so quantities are accessed by offset arithmetic (`sim.rules.script.quantities`)
and need code of their own only where a change entails others (`sim.rules.script.state_quantities`).
"""

from datetime import date
from typing import TYPE_CHECKING, NamedTuple, Protocol

from sim.rules.vocab import kinds
from sim.rules.vocab.history import REGIMES
from sim.rules.world.fields import Field, Table
from sim.rules.world.tables.calendars import OUTCOMES
from sim.rules.world.tables.goals import MAIN_FIGHT, SETBACKS
from sim.rules.world.tables.history import GOVERNMENTS
from sim.rules.world.tables.polity import NOW, ORGANISATIONS, PAIRS, PIECES, SEATS, STATES
from sim.rules.world.tables.resources import BUDGET_SHARES, BUDGETS, GARRISONS, RESOURCES, ROUTES, STOCKS, SUPPLIES
from sim.rules.world.tables.script import EVENTS, GRANTS, VARIABLES

if TYPE_CHECKING:  # a scenario is checked without loading NumPy
    import numpy as np

STATE, ORGANISATION, EVENT, VARIABLE, FLAG = "state", "organisation", "event", "variable", "flag"
BASE, UNIT, PIECE = "base", "unit", "piece"
ROUTE, STOCK, SUPPLY, BUDGET, GARRISON = "route", "stock", "supply", "budget", "garrison"
PLACE, MATTER, CASE, CHARTER_CLAUSE = "place", "matter", "case", "clause"
ASK, MOTION = "ask", "motion"
"""Argument types of condition functions."""
RESOURCE_SORTS = {ROUTE: "routes", STOCK: "stocks", SUPPLY: "supplies", BUDGET: "budgets", GARRISON: "garrisons"}
"""The argument types of resources, each with the name of its scenario key, its table and its dimension."""
ROW_OF = {
    STATE: "S", ORGANISATION: "O", EVENT: "E", VARIABLE: "V", FLAG: "V", BASE: "B", UNIT: "U", PIECE: "Z", **RESOURCE_SORTS,
}  # fmt: skip
"""The layout dimension that each argument type indexes."""
PAIR, SEAT = (STATE, STATE), (STATE, ORGANISATION)

A_NUMBER, A_TRUTH, A_STATUS, AN_INSTRUMENT, A_DATE = "number", "truth", "status", "rung", "date"
"""Result types of condition functions."""
AN_OUTCOME = "outcome"
"""The result type of `outcome(event)`."""
A_REGIME = "regime"
"""The result type of `regime(state)`."""


ANY = 1e300
"""A bound that stands for no limit."""


class Quantity(NamedTuple):
    """A registered quantity. Attributes that are omitted are derived from its field.

    Attributes:
        takes: The types of its arguments, in the order in which authors write them.
        told: Display text for a change, where {} is the organisation. A pair of states has four texts: for the first state, for
            the second, for others, and the phrase with which others name the two. Only quantities with `told` are writable.
        word: The name that authors write, where it differs because `name` must be unique.
    """

    name: str
    table: Table
    takes: tuple[str, ...]
    told: tuple[str, ...] = ()
    field: str = ""
    word: str = ""
    gives: str = A_NUMBER
    asked: str = ""  # description that overrides the field's
    bounds: tuple[float, float] | None = None
    is_mirrored: bool = False  # the same for both states
    names_first: bool = False  # the field holds a state; the query is whether it equals the first argument

    @property
    def column(self) -> Field:
        """The field that holds it."""
        return next(field for field in self.table.fields if field.name == (self.field or self.name))

    @property
    def is_written(self) -> bool:
        """Whether effects can change it."""
        return bool(self.told)

    @property
    def range(self) -> tuple[float, float]:
        """The minimum and maximum values."""
        low, high = (0.0, 1.0) if self.gives == A_TRUTH else self.bounds or self.column.range
        return max(low, -ANY), min(high, ANY)

    @property
    def meaning(self) -> str:
        """The description for scenario authors, with unit and range."""
        if self.asked:
            return self.asked
        low, high = self.range
        notes = [] if self.column.unit in ("", "index", "share", "day", "persons") else [self.column.unit]
        if high < ANY and self.gives == A_NUMBER:
            notes.append(f"{low:g} to {high:g}")
        elif self.is_written and low > -ANY and self.gives == A_NUMBER:
            notes.append(f"{low:g} or more")
        return self.column.meaning + (f" ({', '.join(notes)})" if notes else "")


LEAST_SUPPORT, MOST_SUPPORT = 0.02, 0.98
"""Bounds on public support: opinion is never unanimous."""
OWN = ("{}",)
"""Display text for flags and variables, which the author labels."""

OF_GOVERNMENTS = (
    Quantity(
        "regime", GOVERNMENTS, (STATE,), ("regime",), gives=A_REGIME, bounds=(1.0, len(REGIMES) - 1.0),
        asked='the type of regime, compared with its name: `regime(KGZ) == "democracy"`',
    ),
    Quantity("orientation", GOVERNMENTS, (STATE,), ("orientation between the patrons",)),
    Quantity("neutral", STATES, (STATE,), ("neutrality",), gives=A_TRUTH),
    Quantity("great_power", STATES, (STATE,), ("rank of a great power",), gives=A_TRUTH),
    Quantity(
        "term_years", GOVERNMENTS, (STATE,), ("years of a term",), bounds=(1.0, 20.0),
        asked="the length of an elected term, in years (1 to 20)",
    ),
    Quantity("term_limit", GOVERNMENTS, (STATE,), ("term limit",), bounds=(0.0, 20.0)),
    Quantity("term", GOVERNMENTS, (STATE,), ("the leader's term",), bounds=(1.0, 10_000.0)),
    Quantity("next_election", GOVERNMENTS, (STATE,), ("next election",), gives=A_DATE, bounds=(1.0, date.max.toordinal())),
    Quantity("occupied", STATES, (STATE,), gives=A_TRUTH),
)  # fmt: skip
"""The part of the register that says how a state is governed."""
FROM_DATES = (
    Quantity(
        "leader_age", GOVERNMENTS, (STATE,), ("the leader's age",), field="leader_born", bounds=(0.0, ANY),
        asked="the leader's age, in completed years",
    ),
    Quantity(
        "troops_at_home", STATES, (STATE,), ("ban on sending troops abroad",), field="at_home_since", gives=A_TRUTH,
        asked="whether its own law keeps its troops at home",
    ),
    Quantity(
        "party_army", STATES, (STATE,), ("party control of the army",), field="party_army_since", gives=A_TRUTH,
        asked="whether the army belongs to the ruling party or ethnic group",
    ),
)  # fmt: skip
"""Quantities outside the register, which `sim.rules.script.state_quantities` computes from a stored day."""

REGISTER = (
    Quantity("affinity", PAIRS, PAIR, ("ties", "ties", "ties", "{who} and {whom}"), is_mirrored=True),
    Quantity("dependence", PAIRS, PAIR, ("your dependence", "dependence on you", "dependence", "{who} on {whom}")),
    Quantity("grievance", PAIRS, PAIR, ("your resentment", "resentment of you", "resentment", "{who} of {whom}")),
    Quantity("debt", PAIRS, PAIR, ("favours that you owe", "favours owed to you", "favours owed", "{who} to {whom}")),
    Quantity("stability", STATES, (STATE,), ("stability",)),
    Quantity("readiness", STATES, (STATE,), ("forces ready to move",)),
    Quantity("legitimacy", STATES, (STATE,), ("standing with the people",)),
    Quantity("engaged", STATES, (STATE,), ("forces tied down",)),
    Quantity("boldness", STATES, (STATE,), ("readiness to use force",)),
    Quantity("treasury", STATES, (STATE,), ("treasury",)),
    Quantity("opinion", SEATS, SEAT, ("support for {}",), bounds=(LEAST_SUPPORT, MOST_SUPPORT)),
    Quantity("grievance_with", SEATS, SEAT, ("disappointment with {}",), field="grievance"),
    Quantity("arrears", SEATS, SEAT, ("unpaid dues to {}",)),
    Quantity("credibility", ORGANISATIONS, (ORGANISATION,), ("credibility of {}",)),
    Quantity("cohesion", ORGANISATIONS, (ORGANISATION,), ("cohesion of {}",)),
    Quantity("interoperability", ORGANISATIONS, (ORGANISATION,), ("joint training in {}",)),
    Quantity("channel", ORGANISATIONS, (ORGANISATION,), ("joint work against drugs in {}",)),
    Quantity("air_defence", ORGANISATIONS, (ORGANISATION,), ("joint air defence of {}",)),
    Quantity("arms_discount", ORGANISATIONS, (ORGANISATION,), ("discount on arms in {}",)),
    Quantity("lift", RESOURCES, (STATE,), ("transport capacity",)),
    Quantity("supply", SUPPLIES, (SUPPLY,), ("{}: transport assigned",), field="lift"),
    Quantity("route_days", ROUTES, (ROUTE,), ("{}: days of travel",), field="days"),
    Quantity("stock", STOCKS, (STOCK,), ("{}: in store",), field="amount"),
    Quantity("stock_use", STOCKS, (STOCK,), ("{}: monthly use",), field="use"),
    Quantity("stock_capacity", STOCKS, (STOCK,), ("{}: capacity",), field="capacity"),
    Quantity("balance", BUDGETS, (BUDGET,), ("{}: cash",)),
    Quantity("revenue", BUDGETS, (BUDGET,), ("{}: monthly revenue",)),
    Quantity("spending", BUDGETS, (BUDGET,), ("{}: monthly spending",)),
    Quantity("contribution", BUDGET_SHARES, (STATE, BUDGET), ("{}: monthly contribution",)),
    Quantity("withheld", BUDGET_SHARES, (STATE, BUDGET), ("{}: per cent withheld",)),
    Quantity("transfer", BUDGET_SHARES, (STATE, BUDGET), ("{}: monthly transfer",)),
    Quantity("back_pay", GARRISONS, (GARRISON,), ("{}: months of back pay",)),
    Quantity("stance", PAIRS, PAIR, ("your stance", "stance on you", "stance", "{who} on {whom}")),
    Quantity("security", OUTCOMES, (STATE,), ("security",)),
    Quantity("office", OUTCOMES, (STATE,), ("hold on office",)),
    Quantity("independence", OUTCOMES, (STATE,), ("independence",)),
    Quantity("tokens", OUTCOMES, (STATE,), ("tokens at home",)),
    Quantity("variable", VARIABLES, (VARIABLE,), OWN, field="value", asked="a user-defined number"),
    Quantity("flag", VARIABLES, (FLAG,), OWN, field="value", gives=A_TRUTH, asked="a user-defined flag"),
    Quantity("pressed", PAIRS, PAIR, field="pressure", word="pressure"),
    Quantity("threat", PAIRS, PAIR),
    Quantity("recognised", PAIRS, PAIR, field="recognition", gives=A_TRUTH),
    Quantity("democracy", STATES, (STATE,), ("democracy",)),
    Quantity("on_course", GOVERNMENTS, (STATE,), gives=A_TRUTH),
    Quantity("recorded_leader", GOVERNMENTS, (STATE,), field="on_record", gives=A_TRUTH),
    Quantity("population", STATES, (STATE,), ("population",)),
    Quantity("gdp", STATES, (STATE,), ("GDP",)),
    Quantity("active_military", STATES, (STATE,), ("armed forces",)),
    Quantity("reputation", STATES, (STATE,)),
    Quantity("protest", STATES, (STATE,)),
    Quantity("troops_abroad", STATES, (STATE,)),
    Quantity("outside_patron", STATES, (STATE,)),
    Quantity("state_present", STATES, (STATE,), field="present", word="present", gives=A_TRUTH),
    Quantity("state_ended", STATES, (STATE,), field="ended", word="ended", gives=A_TRUTH),
    Quantity("asked", SEATS, SEAT),
    Quantity("helped", SEATS, SEAT),
    Quantity("troops_granted", SEATS, SEAT),
    Quantity(
        "status", SEATS, SEAT, gives=A_STATUS,
        asked='the membership status, compared with its name: `status(UZB, CSTO) == "frozen"`',
    ),
    Quantity("organisation_present", ORGANISATIONS, (ORGANISATION,), field="present", word="present", gives=A_TRUTH),
    Quantity(
        "granted", EVENTS, (EVENT,), gives=AN_INSTRUMENT, bounds=(0.0, len(kinds.HELP) - 1.0),
        asked=("the highest rung granted so far for the event's crises, by any organisation: `granted(osh) >= "
'"mission"`'),
    ),
    Quantity(
        "granted_by", GRANTS, (EVENT, ORGANISATION), field="granted", word="granted", gives=AN_INSTRUMENT,
        bounds=(0.0, len(kinds.HELP) - 1.0),
        asked='the same by one organisation: `granted(osh, CSTO) >= "peacekeepers"`',
    ),
    Quantity("today", NOW, (), field="day", gives=A_DATE, asked="the present day, compared with a date in quotes"),
    Quantity(
        "chairs", ORGANISATIONS, SEAT, field="chair", gives=A_TRUTH, names_first=True,
        asked="whether the state is in the chair of the organisation",
    ),
    Quantity(
        "heads", ORGANISATIONS, SEAT, field="secretary", gives=A_TRUTH, names_first=True,
        asked="whether the secretary general of the organisation is from the state",
    ),
    Quantity(
        "leads", ORGANISATIONS, SEAT, field="leading", gives=A_TRUTH, names_first=True,
        asked="whether the state is the organisation's leading power",
    ),
    Quantity(
        "owns", PIECES, (STATE, PIECE), field="owner", gives=A_TRUTH, names_first=True,
        asked="whether an event of the run has given the piece of the map to the state as legal owner",
    ),
    Quantity(
        "holds", PIECES, (STATE, PIECE), field="control", gives=A_TRUTH, names_first=True,
        asked="whether an event of the run has brought the piece under the state's control",
    ),
    Quantity("lift_used", RESOURCES, (STATE,)),
    Quantity("lift_free", RESOURCES, (STATE,)),
    Quantity("lift_wanted", RESOURCES, (STATE,)),
    Quantity("supplied", SUPPLIES, (SUPPLY,), field="served"),
    Quantity("assigned", SUPPLIES, (SUPPLY,)),
    Quantity("shipped", SUPPLIES, (SUPPLY,)),
    Quantity("route_open", ROUTES, (ROUTE,), field="is_open", gives=A_TRUTH),
    Quantity("income", BUDGETS, (BUDGET,)),
    Quantity("outlays", BUDGETS, (BUDGET,)),
    Quantity("funded", BUDGETS, (BUDGET,)),
    Quantity("garrison_troops", GARRISONS, (GARRISON,), field="troops"),
    Quantity("troops_commanded", RESOURCES, (STATE,)),
    Quantity("most_back_pay", RESOURCES, (STATE,)),
    Quantity(
        "commands", GARRISONS, (STATE, GARRISON), field="commander", gives=A_TRUTH, names_first=True,
        asked="whether the garrison obeys the state",
    ),
    Quantity(
        "pays", GARRISONS, (STATE, GARRISON), field="payer", gives=A_TRUTH, names_first=True,
        asked="whether the state owes the garrison its pay",
    ),
    Quantity(
        "hosts", GARRISONS, (STATE, GARRISON), field="location", gives=A_TRUTH, names_first=True,
        asked="whether the garrison stands in the state",
    ),
    *OF_GOVERNMENTS,
    *(
        Quantity(f"fight_{field}", MAIN_FIGHT, (), field=field)
        for field in ("troops", "ground_lost", "ground_taken", "army_lost", "deaths")
    ),
    Quantity("fight_soldiers_lost", SETBACKS, (STATE,)),
    *(Quantity(name, GOVERNMENTS, (STATE,)) for name in ("hardness", "turn", "loyalty")),
)  # fmt: skip
"""All stored quantities."""


class Location(NamedTuple):
    """The location of a field in 8-byte words: the offset of its first row and the stride for each argument."""

    word: int
    step_a: int
    step_b: int
    is_whole: bool


class StateBuffer(Protocol):
    """A world state (`sim.rules.world.layout.World`): its tables are attributes, and `reals` views all of them as floats."""

    @property
    def reals(self) -> "np.ndarray": ...


def locate(world: StateBuffer, table: Table, field: str, takes: tuple[str, ...]) -> Location:
    """Return the location of a table's field in a world, with strides in the order of `takes`."""
    column = getattr(world, table.name)[field]
    steps, subjects = [0, 0], [ROW_OF[sort] for sort in takes]
    for dimension, stride in zip(table.shape, column.strides, strict=True):
        if dimension in subjects:
            subject = subjects.index(dimension)
            subjects[subject] = ""
            steps[subject] = stride // column.itemsize
    word = (column.ctypes.data - world.reals.ctypes.data) // column.itemsize
    return Location(word, steps[0], steps[1], column.dtype.kind != "f")


def rows_of(world: StateBuffer) -> list[tuple[float, ...]]:
    """Return the rows of `setting.quantities` for a world."""
    rows: list[tuple[float, ...]] = []
    for quantity in REGISTER:
        location = locate(world, quantity.table, quantity.column.name, quantity.takes)
        rows.append((*location, quantity.names_first, quantity.takes == PAIR, quantity.is_mirrored, *quantity.range))
    return rows
