"""Interval analysis of compiled conditions: bound the value of an expression over all possible world states.

The instructions are interpreted as in `sim.rules.script.interpreter`, with an interval in each register instead of a number. A
Boolean is an interval within 0 to 1. The result is conservative: values outside the interval are impossible, but those inside may
be too, so only "never" and "always" are certain.
"""

import math
from collections.abc import Callable, Sequence
from typing import NamedTuple

from sim.rules.script import opcodes
from sim.rules.script.opcodes import OPCODES
from sim.scenario.models.encoder import Instruction


class Bounds(NamedTuple):
    """A closed interval."""

    low: float
    high: float

    def joined(self, other: "Bounds") -> "Bounds":
        """Return the smallest interval that contains both."""
        return Bounds(min(self.low, other.low), max(self.high, other.high))

    @property
    def is_never(self) -> bool:
        """Whether the value is always false."""
        return self.low == self.high == 0.0

    @property
    def is_always(self) -> bool:
        """Whether the value is always true."""
        return self.low > 0.0 or self.high < 0.0


ANYTHING = Bounds(-math.inf, math.inf)
EITHER, NO, YES = Bounds(0.0, 1.0), Bounds(0.0, 0.0), Bounds(1.0, 1.0)
Known = Callable[[int, int, int], Bounds | None]
"""Returns tighter bounds than the declared range for a lookup (opcode and its two operands), or None."""


def nothing_known(_op: int, _a: int, _b: int) -> None:
    """Return None: the default `Known`, which adds no information."""


def expression_bounds(rows: Sequence[Instruction], known: Known = nothing_known) -> Bounds:
    """Return the bounds of an expression's value. `rows` must include the final `end`."""
    waiting: dict[int, list[dict[int, Bounds]]] = {}
    registers: dict[int, Bounds] | None = {}
    for index, row in enumerate(rows):
        registers = _met(registers, waiting.pop(index, []))
        if registers is None:
            continue
        if row.op == opcodes.END:
            return registers.get(0, ANYTHING)
        if row.op in (opcodes.SKIP_IF_FALSE, opcodes.SKIP_IF_TRUE):
            registers = _parted(registers, row, waiting.setdefault(index + 1 + row.a, []))
        else:
            registers = {**registers, row.c: _result(row, registers, known)}
    return ANYTHING


def _met(registers: dict[int, Bounds] | None, others: list[dict[int, Bounds]]) -> dict[int, Bounds] | None:
    """Merge the registers of branches that meet at an instruction. Return None if it is unreachable."""
    for other in others:
        if registers is None:
            registers = other
        else:
            both = registers.keys() & other.keys()
            registers = {place: registers[place].joined(other[place]) for place in both}
    return registers


def _parted(registers: dict[int, Bounds], row: Instruction, jumped: list[dict[int, Bounds]]) -> dict[int, Bounds] | None:
    """Return the registers of the fall-through branch, or None if it is impossible. Append those of the jump to `jumped`."""
    truth = registers.get(row.c, EITHER)
    skips_false = row.op == opcodes.SKIP_IF_FALSE
    if not (truth.is_always if skips_false else truth.is_never):
        jumped.append({**registers, row.c: NO if skips_false else YES})
    if truth.is_never if skips_false else truth.is_always:
        return None
    return registers


def _result(row: Instruction, registers: dict[int, Bounds], known: Known) -> Bounds:
    """Return the bounds that an instruction writes to its register."""
    left, right = registers.get(row.c, ANYTHING), registers.get(row.c + 1, ANYTHING)
    if row.op == opcodes.NUMBER:
        return Bounds(row.x, row.x)
    if row.op in ARITHMETIC:
        return ARITHMETIC[row.op](left, right)
    if row.op in COMPARISONS:
        return COMPARISONS[row.op](left, right)
    return known(row.op, row.a, row.b) or range_of(row.op)


def range_of(op: int) -> Bounds:
    """Return the declared range of a condition function."""
    return Bounds(OPCODES[op].low, OPCODES[op].high) if op < len(OPCODES) else ANYTHING


def _multiplied(left: Bounds, right: Bounds) -> Bounds:
    products = [a * b if a and b else 0.0 for a in left for b in right]
    return Bounds(min(products), max(products))


def _divided(left: Bounds, right: Bounds) -> Bounds:
    if right.low <= 0.0 <= right.high:
        return ANYTHING
    return _multiplied(left, Bounds(1.0 / right.high, 1.0 / right.low))


def _negated(left: Bounds, _right: Bounds) -> Bounds:
    return Bounds(-left.high, -left.low)


def _less(left: Bounds, right: Bounds) -> Bounds:
    return Bounds(float(left.high < right.low), float(left.low < right.high))


def _at_most(left: Bounds, right: Bounds) -> Bounds:
    return Bounds(float(left.high <= right.low), float(left.low <= right.high))


def _equal(left: Bounds, right: Bounds) -> Bounds:
    same = left.low == left.high == right.low == right.high
    return Bounds(float(same), float(left.low <= right.high and right.low <= left.high))


def _not(left: Bounds, _right: Bounds | None = None) -> Bounds:
    if left.is_never:
        return YES
    return NO if left.is_always else EITHER


ARITHMETIC: dict[int, Callable[[Bounds, Bounds], Bounds]] = {
    opcodes.ADD: lambda left, right: Bounds(left.low + right.low, left.high + right.high),
    opcodes.SUBTRACT: lambda left, right: Bounds(left.low - right.high, left.high - right.low),
    opcodes.MULTIPLY: _multiplied,
    opcodes.DIVIDE: _divided,
    opcodes.NEGATE: _negated,
    opcodes.GREATER_OF: lambda left, right: Bounds(max(left.low, right.low), max(left.high, right.high)),
    opcodes.LESSER_OF: lambda left, right: Bounds(min(left.low, right.low), min(left.high, right.high)),
}
COMPARISONS: dict[int, Callable[[Bounds, Bounds], Bounds]] = {
    opcodes.EQUAL: _equal,
    opcodes.UNEQUAL: lambda left, right: _not(_equal(left, right)),
    opcodes.LESS: _less,
    opcodes.AT_MOST: _at_most,
    opcodes.GREATER: lambda left, right: _less(right, left),
    opcodes.AT_LEAST: lambda left, right: _at_most(right, left),
    opcodes.NEGATION: _not,
}
