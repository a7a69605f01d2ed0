"""The one table style of the command line: a head, a rule and rows, without a frame.

A table that is too wide gives way in three steps: its texts wrap, long texts move below their rows, and it is split between
columns. No cell is shortened, and no number is parted from its interval.
"""

from collections.abc import Iterator, Sequence
from itertools import takewhile, zip_longest
from typing import NamedTuple

from sim.cli.layout.wrapping import HANGING, columns, wrap
from sim.experiments.formatting.tables import Block

GAP = 2
NARROWEST_TEXT = 22
"""A column of text is not wrapped to less than this."""
NARROWEST_HEAD = 8
BELOW = 4
"""The indent of a cell that is printed below its row."""


class _Column(NamedTuple):
    head: str
    cells: list[str]
    is_number: bool
    hanging: int
    least: int
    most: int


def table_lines(block: Block, width: int) -> Iterator[str]:
    """Yield a table without its title and note, in lines of at most `width` columns. Its cells must be single lines."""
    shown, below = _set_aside([_column(block, index, width) for index in range(len(block.head))], width)
    for index, part in enumerate(_parts(shown, width)):
        if index:
            yield ""
        yield from _part_lines(part, [] if index else below, width)


def _column(block: Block, index: int, width: int) -> _Column:
    """Measure a column. Only the first has a hanging indent, which shows where each row begins."""
    head, cells, hanging = block.head[index], [row[index] for row in block.rows], 0 if index else HANGING
    least = widest = max(map(columns, cells), default=0)
    if not block.is_number(index):
        words = (columns(word) + hanging * (word != cell) for cell in cells for word in cell.split(" "))
        least = min(widest, max([NARROWEST_TEXT, *words]))
    least = max([1, least, min(columns(head), NARROWEST_HEAD), *map(columns, head.split())])
    return _Column(head, cells, block.is_number(index), hanging, min(least, width), max(1, widest, columns(head)))


def _spare(shown: Sequence[_Column], width: int) -> int:
    """Return the width that is left when every column is at its narrowest; negative if they do not fit."""
    return width - sum(column.least for column in shown) - GAP * (len(shown) - 1)


def _set_aside(every: list[_Column], width: int) -> tuple[list[_Column], list[_Column]]:
    """Return the columns that stay side by side, and the long texts that must go below their rows, taken from the right."""
    shown, below = [*every], []
    for index in reversed(range(1, len(every))):
        if index < len(shown) - 1 and _spare([every[0], *shown[index + 1 :]], width) < 0:
            break  # the table is split anyway, and each part may need this text to name its rows
        if _spare(shown, width) < 0 and not every[index].is_number and every[index].least >= NARROWEST_TEXT:
            below.insert(0, shown.pop(index))
    return shown, below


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


def _widths(shown: Sequence[_Column], width: int) -> list[int]:
    """Share out the spare width: to cells before heads, and to the narrowest column first."""
    widths, spare = [column.least for column in shown], _spare(shown, width)
    for wanted in ([max(map(columns, one.cells), default=0) for one in shown], [one.most for one in shown]):
        while spare > 0 and (tight := [index for index, most in enumerate(wanted) if widths[index] < most]):
            widths[min(tight, key=widths.__getitem__)] += 1
            spare -= 1
    return widths


def _part_lines(shown: Sequence[_Column], below: Sequence[_Column], width: int) -> Iterator[str]:
    """Yield the lines of columns that fit side by side, with the cells of `below` under each row."""
    sized = list(zip(shown, _widths(shown, width), strict=True))

    def joined(cells: Sequence[str]) -> str:
        padded = []
        for cell, (column, room) in zip(cells, sized, strict=True):
            space = " " * (room - columns(cell))
            padded.append(space + cell if column.is_number else cell + space)
        return (" " * GAP).join(padded).rstrip()

    heads = (reversed(wrap(column.head, room)) for column, room in sized)  # aligned at the bottom
    yield from reversed([*map(joined, zip_longest(*heads, fillvalue=""))])
    yield joined(["-" * room for _, room in sized])
    for row in range(len(shown[0].cells)):
        cells = (wrap(column.cells[row], room, column.hanging) for column, room in sized)
        yield from map(joined, zip_longest(*cells, fillvalue=""))
        for column in below:
            if column.cells[row]:
                label = f"{column.head}: " if column.head else ""
                yield from wrap(" " * BELOW + label + column.cells[row], width, BELOW + HANGING)
