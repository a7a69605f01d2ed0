"""Layout of the static data: state traits, documented time series, crisis rates and distances."""

from sim.rules.world.fields import UNIT, Table, day, flag, identity, index, integer, real
from sim.rules.world.tables.quantities import REGISTER

TRAITS = Table(
    "traits",
    ("S",),
    "The static attributes of a state.",
    (
        identity("number", "stable hash of the state's id"),
        real("latitude", "degrees", "-90..90", "of the capital"),
        real("longitude", "degrees", "-180..180", "of the capital"),
        flag("is_landless", "whether it is a government without territory"),
    ),
)

TRENDS = Table(
    "trends",
    ("S", "Q", "T"),
    "Dated values of a state's quantities (`TREND_NAMES`), linearly interpolated.",
    (
        day("day", "day of the value; far in the future for an unused knot"),
        real("value", "", "", "the value"),
        real("spread", "", "0..", "half width of the coding range"),
    ),
)

PAIR_COURSES = Table(
    "pair_courses",
    ("S", "S", "2"),
    "Which time series the affinity (0) and dependence (1) of a pair follow.",
    (integer("course", "0..", "its row of `pair_trends`, counted from 1; 0 where none is documented"),),
)

PAIR_TRENDS = Table("pair_trends", ("L", "G"), "Dated values of the historical series of pairs.", TRENDS.fields)

TREND_NAMES = ("population", "gdp", "active_military", "democracy", "stability", "readiness", "opinion")
T_POPULATION, T_GDP, T_ACTIVE_MILITARY, T_DEMOCRACY, T_STABILITY, T_READINESS, T_SUPPORT = range(7)
"""Indices into `TREND_NAMES`. `opinion` (`T_SUPPORT`) is domestic support for the focus organisation."""

PAIR_PLACES = Table(
    "pair_places",
    ("L",),
    "Which pair each historical series belongs to.",
    (
        integer("first", "0..", "the index of the first state"),
        integer("second", "0..", "the index of the second state"),
        integer("quantity", "0..1", "affinity (0, symmetric) or dependence (1, of the first on the second)"),
    ),
)

HAZARDS = Table(
    "hazards",
    ("H",),
    "A kind of crisis that is randomly generated at a yearly rate.",
    (
        identity("number", "stable hash of its id"),
        integer("kind", "0..10", "`kinds.CRISIS_KINDS`"),
        index("state", "the affected state; -1 for every member of the focus"),
        index("aggressor", "the state it comes from"),
        real("rate", "per year", "0..", "rate for a state of average stability"),
        real("low", "per year", "0..", "5th percentile of the rate"),
        real("high", "per year", "0..", "95th percentile of the rate"),
        real("intensity", "index", UNIT, "typical intensity"),
        real("external", "index", UNIT, "typical evidence of foreign involvement"),
        day("since", "first day"),
        day("until", "last day"),
        flag("by_dispute", "whether it is generated for each declared dispute instead of each state"),
    ),
)

ROADS = Table(
    "roads",
    ("S", "S"),
    "The distance between two states.",
    (
        real("distance", "km", "0..20040", "great circle between capitals"),
        flag("neighbours", "whether they share a land border"),
    ),
)

QUANTITIES = Table(
    "quantities",
    (str(len(REGISTER)),),
    "Where each quantity of the register is stored in the world state, and its bounds.",
    (
        integer("word", "0..", "index of the 8-byte word for the first subjects"),
        integer("step_a", "0..", "stride of the first subject, in words"),
        integer("step_b", "0..", "stride of the second subject, in words"),
        flag("is_whole", "whether it is an integer"),
        flag("names_first", "whether it is an index that is compared with the first subject"),
        flag("is_of_pair", "whether it belongs to a pair of states"),
        flag("is_mirrored", "whether it is symmetric"),
        real("low", "", "", "the minimum value that effects can set"),
        real("high", "", "", "the maximum value that effects can set"),
    ),
)
