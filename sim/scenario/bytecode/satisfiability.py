"""Test whether conditions can hold together, by symbolic execution of every path through their instructions.

The faster `sim.scenario.bytecode.bounds` treats each lookup independently, so it accepts `stability(KGZ) < 0.3 and stability(KGZ)
> 0.5`. Here each path carries its assumptions and their implications (a member cannot have the status "left"). The test is
conservative:
"impossible" is certain, but "possible" is not.
"""

import math
from collections.abc import Iterable, Sequence
from datetime import date

from sim.rules.script import opcodes
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.tables.quantities import REGISTER
from sim.scenario.bytecode.bounds import ARITHMETIC, COMPARISONS, NO, YES, Bounds, Known, nothing_known, range_of
from sim.scenario.bytecode.expression_history import HISTORY
from sim.scenario.models.encoder import Instruction
from sim.scenario.unmodelled import DIRECTIONS

MOST_STEPS = 20_000
"""Maximum number of instructions explored. Beyond it, the conditions count as possible."""

Term = float | tuple[int, "Term", "Term"]
"""A symbolic register value: a number, a lookup (opcode and subjects), or an operation with its operands."""
Facts = dict[Term, Bounds]
"""The bounds that a path assumes for lookups, and for the differences of terms that it has compared."""

SYMMETRIC = (opcodes.AT_WAR, opcodes.ALLIED, opcodes.DISPUTED, *(opcodes.named(row.name) for row in REGISTER if row.is_mirrored))
"""Lookups that are the same for (A, B) and (B, A)."""
OF_ONE = tuple(opcodes.named(row.name) for row in REGISTER if row.names_first)
"""Predicates that hold for at most one state, such as holding an office or a piece of land."""
WHOLE = (
    opcodes.YEAR, opcodes.MONTH, opcodes.DAYS_SINCE, opcodes.MEMBERS, opcodes.CHOSEN, opcodes.CRISES, opcodes.LEADER_DAYS,
    opcodes.OUTCOME, HISTORY, *(opcodes.named(row.name) for row in REGISTER if row.column.kind == "i8"),
)  # fmt: skip
"""Lookups with integer values."""
AFTER_IT_FIRED = (opcodes.CRISIS_OPEN, opcodes.GRANTED, opcodes.CHOSEN, opcodes.OUTCOME)
"""Lookups that can be non-zero only after their event has fired."""
ON_COURSE = opcodes.named("on_course")
ZERO_ON_COURSE = tuple(map(opcodes.named, DIRECTIONS))
"""Lookups that are 0 while a state is on its recorded course."""
OPPOSITE = {
    opcodes.LESS: opcodes.AT_LEAST, opcodes.AT_LEAST: opcodes.LESS, opcodes.GREATER: opcodes.AT_MOST,
    opcodes.AT_MOST: opcodes.GREATER, opcodes.EQUAL: opcodes.UNEQUAL, opcodes.UNEQUAL: opcodes.EQUAL,
}  # fmt: skip
MIRRORED = {
    opcodes.LESS: opcodes.GREATER, opcodes.GREATER: opcodes.LESS, opcodes.AT_MOST: opcodes.AT_LEAST,
    opcodes.AT_LEAST: opcodes.AT_MOST, opcodes.EQUAL: opcodes.EQUAL, opcodes.UNEQUAL: opcodes.UNEQUAL,
}  # fmt: skip


class _Impossible(Exception):
    """The assumptions of a path contradict each other."""


def is_possible(conditions: Sequence[Sequence[Instruction]], known: Known = nothing_known) -> bool:
    """Return False if no world state can satisfy all the conditions on the same day. Each must include its final `end`."""
    rows = [row for condition in conditions for row in condition]
    if len(rows) > MOST_STEPS:
        return True
    waiting: list[tuple[int, dict[int, Term], _Path]] = [(0, {}, _Path(known))]
    steps = 0
    while waiting:
        place, registers, way = waiting.pop()
        try:
            while place < len(rows):
                steps += 1
                if steps > MOST_STEPS:
                    return True
                row, place = rows[place], place + 1
                if row.op == opcodes.END:
                    way.take(registers.get(0, 0.0), True)
                    registers = {}
                elif row.op in (opcodes.SKIP_IF_FALSE, opcodes.SKIP_IF_TRUE):
                    skips = row.op == opcodes.SKIP_IF_TRUE
                    truth = registers.get(row.c, 0.0)
                    other = way.where(truth, skips)
                    if other is not None:
                        waiting.append((place + row.a, {**registers, row.c: float(skips)}, other))
                    way.take(truth, not skips)
                else:
                    registers[row.c] = _term(row, registers)
        except _Impossible:
            continue
        return True
    return False


def negated(condition: Sequence[Instruction]) -> list[Instruction]:
    """Return the instructions of the negation of a condition, which must include its final `end`."""
    return [*condition[:-1], Instruction(opcodes.NEGATION), condition[-1]]


def _term(row: Instruction, registers: dict[int, Term]) -> Term:
    """Return the symbolic value that an instruction writes to its register."""
    if row.op == opcodes.NUMBER:
        return row.x
    if row.op not in ARITHMETIC and row.op not in COMPARISONS:
        first, second = sorted((row.a, row.b)) if row.op in SYMMETRIC else (row.a, row.b)
        return row.op, first, second
    left, right = registers.get(row.c, 0.0), registers.get(row.c + 1, 0.0)
    if row.op in (opcodes.NEGATE, opcodes.NEGATION):
        right = 0.0
    return (row.op, left, right)


class _Path:
    """One execution path and its assumptions."""

    def __init__(self, known: Known, facts: Facts | None = None, unequal: Iterable[tuple[Term, float]] = ()) -> None:
        self.known = known
        self.facts = dict(facts or {})
        self.unequal = set(unequal)

    def where(self, truth: Term, holds: bool) -> "_Path | None":
        """Return a copy of this path that assumes `truth` equals `holds`, or None if that is contradictory."""
        other = _Path(self.known, self.facts, self.unequal)
        try:
            other.take(truth, holds)
        except _Impossible:
            return None
        return other

    def take(self, truth: Term, holds: bool) -> None:
        """Assume that `truth` equals `holds`. Raises _Impossible on a contradiction."""
        if not isinstance(truth, tuple):
            if (truth != 0.0) != holds:
                raise _Impossible
            return
        op, left, right = truth
        if op == opcodes.NEGATION:
            self.take(left, not holds)
        elif op in OPPOSITE:
            self.compare(left, op if holds else OPPOSITE[op], right)
        elif holds:
            self.narrow(truth, opcodes.UNEQUAL, 0.0)
        else:
            self.narrow(truth, opcodes.EQUAL, 0.0)

    def compare(self, left: Term, op: int, right: Term) -> None:
        """Assume a comparison, narrowing each side and their difference."""
        ends, others = self.bounds(left), self.bounds(right)
        if not COMPARISONS[op](ends, others).high:
            raise _Impossible
        for term, way, other in ((left, op, others), (right, MIRRORED[op], ends)):
            if other.low == other.high:
                self.narrow(term, way, other.low)
            elif way in (opcodes.LESS, opcodes.AT_MOST):
                self.narrow(term, way, other.high)
            elif way in (opcodes.GREATER, opcodes.AT_LEAST):
                self.narrow(term, way, other.low)
        if isinstance(left, tuple) and isinstance(right, tuple):
            if repr(right) < repr(left):
                left, op, right = right, MIRRORED[op], left
            self.narrow((opcodes.SUBTRACT, left, right), op, 0.0)

    def bounds(self, term: Term) -> Bounds:
        """Return the bounds of a term under the current assumptions."""
        if not isinstance(term, tuple):
            return Bounds(term, term)
        if term in self.facts:
            return self.facts[term]
        op, left, right = term
        if op in ARITHMETIC or op in COMPARISONS:
            found = (ARITHMETIC | COMPARISONS)[op](self.bounds(left), self.bounds(right))
            return found if found.low <= found.high else Bounds(-math.inf, math.inf)  # NaN from infinity minus infinity
        assert isinstance(left, int) and isinstance(right, int)
        return self.known(op, left, right) or range_of(op)

    def narrow(self, term: Term, op: int, limit: float) -> None:
        """Assume a comparison of a term with a number, and its implications. Raises _Impossible on a contradiction."""
        low, high = self.bounds(term)
        is_whole = isinstance(term, tuple) and (term[0] in WHOLE or opcodes.OPCODES[term[0]].gives == opcodes.A_TRUTH)
        if op in (opcodes.LESS, opcodes.AT_MOST, opcodes.EQUAL):
            least = math.nextafter(limit, -math.inf) if op == opcodes.LESS else limit
            high = min(high, math.floor(least) if is_whole and math.isfinite(least) else least)
        if op in (opcodes.GREATER, opcodes.AT_LEAST, opcodes.EQUAL):
            most = math.nextafter(limit, math.inf) if op == opcodes.GREATER else limit
            low = max(low, math.ceil(most) if is_whole and math.isfinite(most) else most)
        if op == opcodes.UNEQUAL:
            self.unequal.add((term, limit))
            if is_whole:
                low, high = low + (low == limit), high - (high == limit)
        if low > high or (low == high and (term, low) in self.unequal):
            raise _Impossible
        found = Bounds(float(low), float(high))
        if isinstance(term, tuple) and found != self.facts.get(term):
            self.facts[term] = found
            if term[0] not in ARITHMETIC and term[0] not in COMPARISONS:
                self.follow(term, found)

    def follow(self, reading: tuple[int, Term, Term], found: Bounds) -> None:
        """Propagate new bounds on a lookup to related lookups."""
        op, a, b = reading
        if op == opcodes.STATUS and found.low == found.high:
            self.take((opcodes.IS_MEMBER, a, b), int(found.low) in kinds.IN)
        elif op == opcodes.IS_MEMBER and found == YES:
            self.narrow((opcodes.MEMBERS, b, 0), opcodes.AT_LEAST, 1.0)
        elif op == ON_COURSE and found == YES:
            for direction in ZERO_ON_COURSE:
                self.between((direction, a, b), 0.0, 0.0)
        elif op in OF_ONE and found == YES:
            others = [one for one, told in self.facts.items() if isinstance(one, tuple) and one[0] == op and told == YES]
            if any(one[1] != a and one[2] == b for one in others):
                raise _Impossible
        elif op in AFTER_IT_FIRED and found.low > 0.0:
            self.take((opcodes.FIRED, a, 0), True)
        elif op == opcodes.DAYS_SINCE and (found.high < NEVER or found.low >= NEVER):
            self.take((opcodes.FIRED, a, 0), found.high < NEVER)
        elif op == opcodes.FIRED and found in (NO, YES):
            self.narrow((opcodes.DAYS_SINCE, a, 0), opcodes.LESS if found == YES else opcodes.AT_LEAST, NEVER)
        elif op == opcodes.TODAY:
            first, last = (date.fromordinal(int(min(max(day, 1), date.max.toordinal()))) for day in found)
            self.between((opcodes.YEAR, 0, 0), first.year, last.year)
            if first.year == last.year:
                self.between((opcodes.MONTH, 0, 0), first.month, last.month)
        elif op == opcodes.YEAR:
            low, high = (int(min(max(year, date.min.year), date.max.year)) for year in found)
            self.between((opcodes.TODAY, 0, 0), date(low, 1, 1).toordinal(), date(high, 12, 31).toordinal())

    def between(self, reading: Term, low: float, high: float) -> None:
        """Assume that a lookup lies in the closed interval from `low` to `high`."""
        self.narrow(reading, opcodes.AT_LEAST, low)
        self.narrow(reading, opcodes.AT_MOST, high)
