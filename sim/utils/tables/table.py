"""A table of text cells that records which columns were used and what was guessed, and the error that points into it."""

import json
import re
import unicodedata
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from typing import NamedTuple

QUOTED_LENGTH = 60


class TableError(ValueError):
    """A table cannot be read. `row` and `column` are one-based, as in a spreadsheet."""

    def __init__(self, file: str, message: str, remedy: str, row: int = 1, column: int = 1) -> None:
        super().__init__(f"{file}: {message}; {remedy}")
        self.file, self.message, self.remedy, self.row, self.column = file, message, remedy, row, column


class TooManyRows(TableError):
    """A table exceeds the caller's row limit."""


class Row(NamedTuple):
    """A row: its spreadsheet row number, and its cells by normalised column name."""

    number: int
    cells: Mapping[str, str]


class Table:
    """The rows below a header.

    Attributes:
        file: The file name, for messages.
        columns: The original headings by normalised column name.
        rows: The rows that hold data.
        notes: Guesses and skipped rows, to be shown to the user.
        used: The columns that the caller has asked for with `first_of` or added itself.
        positions: The one-based position of each column in the file.
        separator: The character between cells, or "" for a workbook.
    """

    def __init__(self, file: str, columns: Mapping[str, str], rows: Iterable[Row]) -> None:
        self.file, self.columns, self.rows = file, dict(columns), [*rows]
        self.notes: list[str] = []
        self.used: set[str] = set()
        self.positions = {name: position for position, name in enumerate(columns, start=1)}
        self.separator = ","

    def __iter__(self) -> Iterator[Row]:
        return iter(self.rows)

    def first_of(self, names: Iterable[str]) -> str | None:
        """Return the first of `names` that is a column, and mark it as used. Return None if there is none."""
        column = next((name for name in names if name in self.columns), None)
        if column is not None:
            self.used.add(column)
        return column

    def note(self, text: str) -> None:
        """Record a guess or an omission, once."""
        if text not in self.notes:
            self.notes.append(text)

    def report(self) -> list[str]:
        """Return the notes and the unused columns as lines that begin with the file name, without its folders."""
        unused = [heading for name, heading in self.columns.items() if name not in self.used]
        lines = [*self.notes, *([f"columns not used: {', '.join(unused)}"] if unused else [])]
        return [f"{Path(self.file).name}: {line}" for line in lines]

    def error(self, row: Row | None, column: str | None, message: str, remedy: str) -> TableError:
        """Return an error at a cell, a row, a column or the whole table. Its message starts with that place."""
        where = [f"row {row.number}"] if row else []
        where += [f"column {quoted(self.columns[column])}"] if column in self.columns else []
        text = f"{', '.join(where)}: {message}" if where else message
        return TableError(self.file, text, remedy, row.number if row else 1, self.positions.get(column or "", 1))


def plain(heading: str) -> str:
    """Normalise a heading or a name in any script: lower case, no accents, and words joined by `_`."""
    if not heading.isascii():
        heading = "".join(letter for letter in unicodedata.normalize("NFKD", heading) if not unicodedata.combining(letter))
    return re.sub(r"[\W_]+", "_", heading.casefold()).strip("_")


def quoted(text: str) -> str:
    """Quote a cell for a message, escaping control characters and truncating long text."""
    return json.dumps(text if len(text) <= QUOTED_LENGTH else text[: QUOTED_LENGTH - 1] + "…", ensure_ascii=False)


def row_ranges(numbers: Iterable[int]) -> str:
    """Format row numbers compactly, as in `rows 2-5, 9`."""
    ordered = sorted(set(numbers))
    runs: list[list[int]] = []
    for number in ordered:
        if runs and runs[-1][1] == number - 1:
            runs[-1][1] = number
        else:
            runs.append([number, number])
    text = ", ".join(str(first) if first == last else f"{first}-{last}" for first, last in runs)
    return f"row {text}" if len(ordered) == 1 else f"rows {text}"
