"""Read columns of numbers, dates and truth values, and find the quantity and unit that a heading names."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from datetime import date
from typing import NamedTuple

from sim.utils.recognised_words import recognised
from sim.utils.tables.cells import MISSING_CODES, Unclear, day, day_first, decimal_mark, is_nothing, number, truth
from sim.utils.tables.table import Row, Table, TableError, plain, quoted, row_ranges

YEAR = ("year", "yr", "time", *recognised("year"))
UNITS = {
    **dict.fromkeys(("thousands", "thousand", "k", "000", "000s", "1000", "1000s", *recognised("thousand")), 1e3),
    **dict.fromkeys(("millions", "million", "mio", "mn", "mln", "m", *recognised("million")), 1e6),
    **dict.fromkeys(("billions", "billion", "bn", "bln", *recognised("billion")), 1e9),
    **dict.fromkeys(("trillions", "trillion", *recognised("trillion")), 1e12),
}
"""Words of a heading that give a unit, with their factors."""
_FILLERS = re.compile(
    "|".join((r"usd|us|dollars|current|constant|total|persons|people|in|of|percent|pct|(?:19|20)\d\d", *recognised("filler")))
)
OPEN_ENDS = frozenset({"0", "9999", "present", "now", "today", "ongoing", "current"})
"""Cells that stand for no date."""


class NumericColumn(NamedTuple):
    """A numeric column: its possible headings with their units, its valid range and its conversion."""

    headings: Mapping[str, float]
    """The unit factor for each normalised heading, the preferred heading first."""
    low: float
    high: float
    whole: bool = False
    turned: Callable[[float], float] = float


def split_heading(column: str) -> tuple[str, float | None]:
    """Split a normalised heading into its subject and its unit factor: `gdp_in_millions_usd` is `gdp` in millions."""
    words = column.split("_")
    factor = next((UNITS[word] for word in words[1:] if word in UNITS), None)
    return "_".join([words[0], *(word for word in words[1:] if word not in UNITS and not _FILLERS.fullmatch(word))]), factor


def quantity_columns(table: Table, quantities: Mapping[str, NumericColumn]) -> dict[str, tuple[str, float]]:
    """Return the column and unit factor of each quantity that the table has, and mark these columns as used."""
    subjects: dict[str, tuple[str, float | None]] = {}
    for column in table.columns:
        subject, factor = split_heading(column)
        subjects.setdefault(subject, (column, factor))
    subjects |= {column: (column, None) for column in table.columns}
    columns = {}
    for name, quantity in quantities.items():
        for heading in (heading for heading in quantity.headings if heading in subjects):
            column, factor = subjects[heading]
            is_percent = "%" in table.columns[column] or column.endswith(("_percent", "_pct"))
            if is_percent and quantity.high > 1:
                continue  # "Population (% of total)" is not a population
            columns[name] = column, 0.01 if is_percent else factor or quantity.headings[heading]
            table.used.add(column)
            break
    return columns


def read_numbers(
    table: Table, rows: Sequence[Row], column: str, whole: bool = False, is_noted: bool = True
) -> list[float | None]:
    """Return a column's number in each row, or None where it is missing. Raises TableError at an invalid cell."""
    mark = decimal_mark(row.cells[column] for row in table)
    grouped = next((row for row in rows if re.fullmatch(r"[1-9]\d{0,2}[.,]\d{3}", row.cells[column])), None)
    if mark is None and whole and grouped and is_noted:
        cell = grouped.cells[column]
        table.note(f"column {quoted(table.columns[column])}: {cell} was read as {re.sub('[.,]', '', cell)}, being a count")
    values: list[float | None] = []
    for row in rows:
        try:
            values.append(None if is_nothing(row.cells[column]) else number(row.cells[column], mark, whole))
        except Unclear as error:
            raise table.error(row, column, error.message, error.remedy) from None
    return values


def read_quantity(
    table: Table,
    rows: Sequence[Row],
    name: str,
    quantity: NumericColumn,
    column: str,
    factor: float,
    lenient: bool = False,
    is_inferred: bool = False,
) -> list[float | None]:
    """Return a quantity in the scenario's unit for each row, or None where it is missing.

    Args:
        table: The table.
        rows: The rows to read.
        name: The quantity's name, for messages.
        quantity: Its range and conversion.
        column: Its column.
        factor: The column's unit.
        lenient: Treat a few values out of range as missing and report them, as suits a published table.
        is_inferred: The unit was inferred from the cells read as counts, so `3,100` must again be 3100.

    Raises:
        TableError: A cell is invalid or out of range.
    """
    values: list[float | None] = []
    outside = []
    is_count = quantity.whole and (factor == 1 or is_inferred)
    for row, written in zip(rows, read_numbers(table, rows, column, is_count), strict=True):
        cell = row.cells[column]
        value = None if written is None else written * (1 if cell.endswith("%") and factor < 1 else factor)
        if value is not None and not quantity.low <= value <= quantity.high:
            outside += [] if f"{written:g}" in MISSING_CODES else [row]
            value = None
        values.append(None if value is None else round(value) if quantity.whole else round(quantity.turned(value), 4))
    if missing := [row for row, value in zip(rows, values, strict=True) if value is None and row.cells[column]]:
        table.note(f"column {quoted(table.columns[column])} has no value in {rows_text(missing)}")
    if outside and not (lenient and len(outside) * 20 < len(rows)):
        raise _out_of_range(table, outside[0], column, name, quantity)
    if outside:
        table.note(f"column {quoted(table.columns[column])} is out of range, taken as missing: {rows_text(outside)}")
    return values


def rows_text(rows: Iterable[Row]) -> str:
    """Format the numbers of some rows for a note."""
    return row_ranges(row.number for row in rows)


def _out_of_range(table: Table, row: Row, column: str, name: str, quantity: NumericColumn) -> TableError:
    """Return the error for an out-of-range number, which is usually in the wrong unit."""
    cell = row.cells[column]
    remedy = f"it must be from {quantity.low:g} to {quantity.high:g}"
    if quantity.whole:
        remedy = f"check the unit: call the column {name} for units, or {name}_thousands or {name}_millions"
    elif (quantity.low, quantity.high) == (0, 1) and cell.replace(".", "").isdigit():
        remedy = "shares range from 0 to 1: write 0.35 or 35%"
    return table.error(row, column, f"{quoted(cell)} cannot be the {name.replace('_', ' ')}", remedy)


class DateColumns:
    """Reads one date per row, from year, month and day columns or from a single column."""

    def __init__(self, table: Table, parts: Iterable[Sequence[str]], whole: Iterable[str], last: bool = False) -> None:
        """`parts` and `whole` are the possible headings. With `last`, a bare year or month means its last day."""
        self.table, self.last = table, last
        present = next((names for names in parts if names[0] in table.columns), ())
        self.parts = [table.first_of([name]) for name in present]
        self.whole = table.first_of(whole)
        self.exists = bool(self.parts or self.whole)
        self.day_first = None
        if self.whole and any(re.match(r"\d\d?[/-]\d\d?[/-]", row.cells[self.whole]) for row in table):
            self.day_first = day_first(row.cells[self.whole] for row in table)
            if self.day_first is None:
                self.day_first = day_first(cell for row in table for cell in row.cells.values())
            order = "day" if self.day_first else "month"
            table.note(f"column {quoted(table.columns[self.whole])}: dates were read with the {order} first, as others must be")

    def __call__(self, row: Row) -> date | None:
        """Return a row's date, or None if it has none. Raises TableError for an invalid one."""
        for columns in (self.parts, [self.whole]):
            year, *rest = [row.cells[column] if column else "" for column in columns] or [""]
            if is_nothing(year) or year in MISSING_CODES or year.casefold().removesuffix(".0") in OPEN_ENDS:
                continue
            try:
                first = day(year, self.day_first, self.last)
                known = [re.sub(r"[.,]0+$", "", part) for part in rest]
                known = [part if part.isdecimal() and int(part) not in (0, 99) else "" for part in known]
                if not known or not known[0]:
                    return first
                return day(f"{first.year:04}-{known[0]:0>2}" + (f"-{known[1]}" if known[1] else ""), last=self.last)
            except Unclear as error:
                raise self.table.error(row, columns[0], error.message, error.remedy) from None
        return None


def year_of(table: Table, row: Row) -> int | None:
    """Return a row's year, or None if it has none. Raises TableError for an invalid one."""
    column = table.first_of(YEAR)
    if column is None or is_nothing(row.cells[column]):
        return None
    try:
        return day(row.cells[column], True).year  # the order of day and month does not change the year
    except Unclear as error:
        raise table.error(row, column, error.message, "write a year such as 1992") from None


def flag(table: Table, row: Row, column: str) -> bool:
    """Return a cell's yes or no. Raises TableError for anything else."""
    try:
        return truth(row.cells[column])
    except Unclear as error:
        raise table.error(row, column, error.message, error.remedy) from None


def ascii_id(name: str) -> str:
    """Derive an id from a name, transliterating the letters that are recognised. Other scripts give an empty result."""
    letters = {entry[0]: entry[2:] for entry in recognised("letters")}
    bare = ((letter, letters.get(letter.lower(), plain(letter) or "-")) for letter in name)
    text = "".join(text.capitalize() if letter.isupper() else text for letter, text in bare)
    return re.sub(r"[^A-Za-z0-9]+", "-", text).strip("-")[:60]
