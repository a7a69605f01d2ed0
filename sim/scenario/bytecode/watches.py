"""Find the values that weekly checks read and the thresholds that they compare them with (`sim.rules.script.watch`)."""

import math
from collections.abc import Iterator, Sequence
from datetime import MAXYEAR, MINYEAR, date
from typing import NamedTuple

from sim.rules.script import opcodes
from sim.rules.world.tables.script import CHECKS, LEVELS
from sim.scenario.models.encoder import Instruction

COMPARISONS = range(opcodes.EQUAL, opcodes.AT_LEAST + 1)
READINGS = range(opcodes.FIRST_QUANTITY, opcodes.LAST_READING + 1)
Subject = tuple[int, int, int]
"""A lookup: its opcode and its two operands."""


class CheckRow(NamedTuple):
    """A weekly check (`sim.rules.world.tables.script.CHECKS`)."""

    event: int = -1
    reading: int = -1


class LevelRow(NamedTuple):
    """A threshold with which a check compares a value (`sim.rules.world.tables.script.LEVELS`)."""

    check: int
    below: float
    above: float


for _table, _row in ((CHECKS, CheckRow), (LEVELS, LevelRow)):
    if tuple(field.name for field in _table.fields) != _row._fields:
        raise AssertionError(f"the rows of {_table.name} no longer match the layout")


def levels_of(check: int, rows: Sequence[Instruction]) -> dict[Subject, set[LevelRow]]:
    """Return each lookup in the expression at the start of `rows`, with the thresholds at which its result may change."""
    found: dict[Subject, set[LevelRow]] = {}
    for subject, level in _compared(rows):
        if subject[0] == opcodes.YEAR and level is not None:  # the day is stored, so watch the date on which the year begins
            days = found.setdefault((opcodes.TODAY, 0, 0), set())
            days |= {_level(check, _new_year(math.ceil(level))), _level(check, _new_year(math.floor(level) + 1))}
        elif level is None:
            found.setdefault(subject, set()).add(LevelRow(check, -math.inf, math.inf))
        else:
            found.setdefault(subject, set()).add(_level(check, level))
    return found


def _compared(rows: Sequence[Instruction]) -> Iterator[tuple[Subject, float | None]]:
    """Yield each lookup with the constant that it is compared with, or with None if any change may matter."""
    for index, row in enumerate(rows):
        if row.op == opcodes.END:
            return
        if row.op in READINGS:
            before, after = rows[max(0, index - 1)], rows[index + 1]
            level = None
            if after.op == opcodes.NUMBER and after.c == row.c + 1 and rows[index + 2].op in COMPARISONS:
                level = after.x
            elif after.op in COMPARISONS and before.op == opcodes.NUMBER and before.c == after.c:
                level = before.x
            yield (row.op, row.a, row.b), level


def _level(check: int, level: float) -> LevelRow:
    return LevelRow(check, math.nextafter(level, -math.inf), math.nextafter(level, math.inf))


def _new_year(year: int) -> float:
    """Return the ordinal of 1 January of a year, clamped to the range of Python's dates."""
    return float(date(min(max(year, MINYEAR), MAXYEAR), 1, 1).toordinal())
