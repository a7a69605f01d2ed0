"""The vocabulary of expressions: functions, quantifiers and bare names, with their signatures."""

from sim.rules.script import opcodes
from sim.rules.script.opcodes import OPCODES, Operation
from sim.rules.vocab import history, kinds, theatre
from sim.rules.world.tables.quantities import A_DATE, A_NUMBER, A_REGIME, A_STATUS, A_TRUTH, AN_INSTRUMENT, AN_OUTCOME
from sim.scenario.models.rungs import HELP

_ASKED = [(number, row) for number, row in enumerate(OPCODES) if row.group in ("quantity", "question") and row.takes]
FUNCTIONS: dict[str, tuple[tuple[int, Operation], ...]] = {
    row.word: tuple((number, other) for number, other in _ASKED if other.word == row.word) for _, row in _ASKED
}
"""The opcodes of each function.

Some are overloaded: `present` for states and organisations, and `granted` with and without an organisation.
"""

WORDS = {row.word: number for number, row in enumerate(OPCODES) if row.group == "question" and not row.takes}
"""Names that are written without parentheses."""

OF_TWO = {"max": opcodes.GREATER_OF, "min": opcodes.LESSER_OF}
"""Functions of two numbers."""

NAMED_VALUES: dict[str, tuple[str, ...]] = {
    A_STATUS: kinds.SEAT_STATUSES,
    AN_INSTRUMENT: HELP,
    AN_OUTCOME: ("none", *theatre.OUTCOMES[1:]),
    A_REGIME: history.REGIMES,
    A_DATE: (),
}
"""Types whose values are written as strings."""
UNORDERED = {A_STATUS: "statuses", AN_OUTCOME: "outcomes", A_REGIME: "regimes"}
"""Those that have no order, with their plurals."""

QUANTIFIERS = {
    "any": A_TRUTH, "all": A_TRUTH, "count": A_NUMBER, "sum": A_NUMBER, "mean": A_NUMBER, "most": A_NUMBER, "least": A_NUMBER,
}  # fmt: skip
"""The result type of each quantifier."""
QUANTIFIER_SIGNATURES = {
    **{name: f"{name}(members(CSTO), stability(it) < 0.3)" for name in ("any", "all", "count")},
    **{name: f"{name}(members(CSTO), stability(it))" for name in ("sum", "mean", "most", "least")},
}
"""An example of each quantifier."""


def signature(function: str) -> str:
    """Return a function's signature for messages, such as `member(state, organisation)` or `present(state or organisation)`."""
    written = []
    for count in dict.fromkeys(len(way.takes) for _, way in FUNCTIONS[function]):
        ways = [way for _, way in FUNCTIONS[function] if len(way.takes) == count]
        operands = [" or ".join(dict.fromkeys(way.takes[index] for way in ways)) for index in range(count)]
        written.append(f"{function}({', '.join(operands)})")
    return " or ".join(written)


def conversion(found: str | None, needed: str, source: str) -> str | None:
    """Return the remedy for the text `source` of the type `found` where another type is needed, or None if there is none."""
    if (found, needed) == (A_TRUTH, A_NUMBER):
        return f"write `(1 if {source} else 0)`"
    return f"compare it, as in `{source} > 0.5`" if (found, needed) == (A_NUMBER, A_TRUTH) else None
