"""Derive what a government wants from a goal's compiled condition: which lookups it needs to be higher, and which lower."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from sim.rules.script import opcodes
from sim.rules.vocab import goals, kinds
from sim.rules.world.law import CLAUSE
from sim.rules.world.tables.quantities import ORGANISATION, STATE
from sim.scenario.models.encoder import Instruction, Lookup

GRANTED_BY, HEADS, ARREARS, TROOPS_ABROAD = map(opcodes.named, ("granted_by", "heads", "arrears", "troops_abroad"))
RISING, FALLING = (opcodes.GREATER, opcodes.AT_LEAST), (opcodes.LESS, opcodes.AT_MOST)
OF_FIRST = {
    opcodes.TROOPS_HOSTED: (goals.TROOPS_FOR, 1.0), opcodes.OVERTHROWN: (goals.TROOPS_FOR, -1.0),
    opcodes.LOST_LAND: (goals.TROOPS_FOR, -1.0), opcodes.IS_MEMBER: (goals.MEMBER, 1.0), opcodes.STATUS: (goals.MEMBER, 1.0),
    opcodes.BASE_OPEN: (goals.BASE, 1.0),
}  # fmt: skip
"""Lookups whose first argument is the subject of a want, with the want's kind and direction."""
OF_SECOND = {opcodes.BY_BALLOT: goals.BALLOT, opcodes.TROOPS_ALLOWED: goals.TROOPS_IN_CASE}
"""Lookups whose second argument is the subject."""
OF_ITSELF = {
    opcodes.SOLDIERS_LOST: (goals.OWN_TROOPS, 1.0), TROOPS_ABROAD: (goals.OWN_TROOPS, 1.0), HEADS: (goals.OFFICE, 1.0),
    opcodes.TREASURY: (goals.MONEY, 1.0), ARREARS: (goals.DUES, -1.0),
}  # fmt: skip
"""Lookups that make a want only if they are about the state that has the goal."""


class Want(NamedTuple):
    """A row of `sim.rules.world.tables.goals.GOAL_WANTS`."""

    kind: int
    subject: int
    sign: float
    value: float = 0.0


class Pull(NamedTuple):
    """A lookup and the direction in which it serves an expression. `limit` is the constant that it is compared with, if any."""

    row: Instruction
    sign: float = 1.0
    limit: float | None = None
    is_strict: bool = False
    is_exemption: bool = False
    """Whether it is the membership in `... or not member(X)`, which means "while X is a member" and is no wish to lose X."""

    def reversed(self) -> "Pull":
        """Return the pull on the negation of the expression."""
        return self._replace(sign=-self.sign, is_strict=not self.is_strict)


def pulls_on(rows: Sequence[Instruction]) -> list[Pull]:
    """Return the lookups of an expression whose direction is clear. Those in products and most equalities are omitted."""
    held: dict[int, list[Pull]] = {}
    numbers: dict[int, float | None] = {}
    skipped: list[tuple[int, Instruction, list[Pull]]] = []
    for place, row in enumerate(rows):
        while skipped and skipped[-1][0] <= place:  # the operands of `and` and `or` all pull the same way
            _, skip, earlier = skipped.pop()
            later = held[skip.c]
            held[skip.c] = _either(earlier, later) if skip.op == opcodes.SKIP_IF_TRUE else [*earlier, *later]
        left, right = held.get(row.c, []), held.get(row.c + 1, [])
        if row.op == opcodes.END:
            break
        if row.op in (opcodes.SKIP_IF_FALSE, opcodes.SKIP_IF_TRUE):
            skipped.append((place + 1 + row.a, row, left))
            continue
        if row.op == opcodes.NUMBER or row.op >= opcodes.FIRST_QUANTITY:
            held[row.c] = [] if row.op == opcodes.NUMBER else [Pull(row)]
        elif row.op in (opcodes.NEGATE, opcodes.NEGATION):
            held[row.c] = [pull.reversed() for pull in left]
        else:
            held[row.c] = _combined(row.op, left, right, numbers.get(row.c), numbers.get(row.c + 1))
        numbers[row.c] = row.x if row.op == opcodes.NUMBER else None
    return held.get(0, [])


def _either(left: list[Pull], right: list[Pull]) -> list[Pull]:
    """Return the pulls on `left or right`. A side that only says who is no member is an exemption from the other."""
    sides = (left, right)
    is_absence = [bool(side) and all(pull.row.op == opcodes.IS_MEMBER and pull.sign < 0.0 for pull in side) for side in sides]
    if all(is_absence):
        return [*left, *right]
    marked = zip(sides, is_absence, strict=True)
    return [pull._replace(is_exemption=pull.is_exemption or exempts) for side, exempts in marked for pull in side]


def _combined(op: int, left: list[Pull], right: list[Pull], first: float | None, second: float | None) -> list[Pull]:
    """Return the pulls on a binary operation. `first` and `second` are its operands if they are constants."""
    if op in (opcodes.ADD, opcodes.GREATER_OF, opcodes.LESSER_OF):
        return [*left, *right]
    if op == opcodes.SUBTRACT:
        return [*left, *(pull.reversed() for pull in right)]
    if op in (*RISING, *FALLING):
        sign, is_strict = 1.0 if op in RISING else -1.0, op in (opcodes.GREATER, opcodes.LESS)
        sides = ((left, sign, second), (right, -sign, first))
        return [Pull(pull.row, pull.sign * way, limit, is_strict) for pulls, way, limit in sides for pull in pulls]
    if op in (opcodes.EQUAL, opcodes.UNEQUAL) and len(left) == 1 and second is not None:
        is_status = left[0].row.op == opcodes.STATUS
        if is_status or second == 0.0:
            pull = Pull(left[0].row, 1.0 if is_status and second == kinds.MEMBER else -1.0, second)
            return [pull if op == opcodes.EQUAL else pull.reversed()]
    return []


def wants_in(rows: Sequence[Instruction], state: int, lookup: Lookup) -> list[Want]:
    """Return what a state with this goal wants of itself and of the organisation in focus."""
    return list(dict.fromkeys(want for pull in pulls_on(rows) for want in _wants_of(pull, state, lookup)))


def _wants_of(pull: Pull, state: int, lookup: Lookup) -> Iterator[Want]:
    op, a, b, sign = pull.row.op, pull.row.a, pull.row.b, pull.sign
    focus = lookup.number(ORGANISATION, lookup.scenario.focus)
    if any(sort == ORGANISATION and one != focus for sort, one in zip(opcodes.OPCODES[op].takes, (a, b), strict=False)):
        return
    if pull.is_exemption and sign < 0.0:
        return
    if op in (opcodes.GRANTED, GRANTED_BY):
        target = getattr(lookup.scenario.events[lookup.known("event")[a]].crisis, "target", None)
        yield from [Want(goals.TROOPS_FOR, lookup.number(STATE, target), sign)] if target else []
    elif op == opcodes.CLAUSE and pull.limit is not None:
        low, high = CLAUSE[b].field.range
        yield Want(goals.CLAUSE, b, sign, min(high, max(low, pull.limit + sign * pull.is_strict)))
    elif op == opcodes.TROOPS_SENT:
        yield from [Want(goals.OWN_TROOPS, b, sign)] if a == state else []
        yield from [Want(goals.TROOPS_FOR, b, sign)] if sign > 0.0 or a != state else []
    elif op in OF_FIRST:
        yield Want(OF_FIRST[op][0], a, sign * OF_FIRST[op][1])
    elif op in OF_SECOND:
        yield Want(OF_SECOND[op], b, sign)
    elif op in OF_ITSELF and a == state:
        yield Want(OF_ITSELF[op][0], -1, sign * OF_ITSELF[op][1])
