"""The one table style of the command line: a head, a rule and rows, without a frame.

Rich wraps the texts of a table that is too wide. If that is not enough, the table is split between columns, because Rich would
break or drop cells. No cell is shortened, and no number is parted from its interval.
"""

from collections.abc import Iterator, Sequence
from itertools import takewhile
from typing import NamedTuple

from rich.box import Box
from rich.console import Console
from rich.table import Table
from rich.text import Text

from sim.experiments.formatting.tables import Block
from sim.utils.escaping import columns

GAP = 2
RULED = Box("    \n    \n -- \n    \n    \n    \n    \n    \n", ascii=True)
"""Rich's drawing of a frame that has only a rule below the head."""
NARROWEST_TEXT = 22
"""A column of text is not wrapped to less than this."""
NARROWEST_HEAD = 8


class _Column(NamedTuple):
    head: str
    cells: list[str]
    is_number: bool
    least: int
    most: int


def table_lines(block: Block, width: int) -> Iterator[str]:
    """Yield a table without its title and note, in lines of at most `width` columns. Its cells must be single lines."""
    for index, part in enumerate(_parts([_column(block, index, width) for index in range(len(block.head))], width)):
        if index:
            yield ""
        yield from _part_lines(part, width)


def _column(block: Block, index: int, width: int) -> _Column:
    head, cells = block.head[index], [row[index] for row in block.rows]
    least = widest = max(map(columns, cells), default=0)
    if not block.is_number(index):
        least = min(widest, max([NARROWEST_TEXT, *(columns(word) for cell in cells for word in cell.split(" "))]))
    least = max([1, least, min(columns(head), NARROWEST_HEAD), *map(columns, head.split())])
    return _Column(head, cells, block.is_number(index), min(least, width), max(1, widest, columns(head)))


def _spare(shown: Sequence[_Column], width: int) -> int:
    """Return the width that is left when every column is at its narrowest; negative if they do not fit."""
    return width - sum(column.least for column in shown) - GAP * (len(shown) - 1)


def _parts(shown: list[_Column], width: int) -> list[list[_Column]]:
    """Split the columns into tables that fit. Each repeats as many of the leading texts as leave room for any other column."""
    if _spare(shown, width) >= 0:
        return [shown]
    keys = [shown[0], *takewhile(lambda column: not column.is_number, shown[1:-1])]
    while keys and any(_spare([*keys, column], width) < 0 for column in shown[len(keys) :]):
        keys.pop()
    parts = [[*keys]]
    for column in shown[len(keys) :]:
        if _spare([*parts[-1], column], width) < 0:
            parts.append([*keys])
        parts[-1].append(column)
    return parts


def _part_lines(shown: Sequence[_Column], width: int) -> Iterator[str]:
    """Yield the lines of columns that fit side by side."""
    table = Table(box=RULED, show_edge=False, padding=(0, 1, 0, 0), pad_edge=False)
    is_tight = sum(column.most - column.least for column in shown) > _spare(shown, width)
    for column in shown:
        # Rich narrows every column that has no width of its own, even through a word or an interval.
        is_fixed = is_tight and len(shown) > 1 and (column.is_number or column.least != NARROWEST_TEXT)
        side = "right" if column.is_number else "left"
        table.add_column(Text(column.head), justify=side, overflow="fold", width=column.least if is_fixed else None)
    for row in zip(*(column.cells for column in shown), strict=True):
        table.add_row(*map(Text, row))
    for line in Console(width=width).render_lines(table, pad=False):
        yield "".join(segment.text for segment in line).rstrip()
