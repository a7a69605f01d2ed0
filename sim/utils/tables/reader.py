"""Read a user's table: find its encoding, separator, sheet and header, and set aside the rows that hold no data.

Every guess and every skipped row is recorded in `Table.notes`. What cannot be decided raises `TableError`.
"""

import csv
import io
import re
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from functools import lru_cache
from itertools import chain, islice
from pathlib import Path
from typing import NamedTuple

from sim.utils.input_files import note_input
from sim.utils.recognised_words import recognised
from sim.utils.tables import workbook
from sim.utils.tables.cells import is_error
from sim.utils.tables.decoding import SAVE_AS_UTF8, decode
from sim.utils.tables.table import Row, Table, TableError, TooManyRows, plain, quoted, row_ranges

MAX_BYTES = 300_000_000
"""Two centuries of dyadic trade data take about 100 MB."""
MAX_ROWS = 3_000_000
"""Every directed pair of states in every year since 1816 makes about two million rows."""
HEADER_WITHIN = 30
"""Number of rows searched for the header, which may follow a title and notes."""
ONE_COLUMN = "\x1f"
"""A separator that does not occur, so that the comma of `0,5` in a table of one column stays in its cell."""
SEPARATORS = (ONE_COLUMN, ",", ";", "\t", "|", " ")
INVISIBLE = dict.fromkeys(map(ord, "\u200b\u200e\u200f\u2060\ufeff\u00ad"))
NOT_TABLES = {
    b"<stata_d": "a Stata file",
    b"%PDF": "a PDF",
    b"PAR1": "a Parquet file",
    b"$FL2": "an SPSS file",
    b"\x1f\x8b": "a compressed file or an R data file",
}
_REMARKS = "|".join(("sources?|notes?|data from database|last updated", *recognised("remark")))
_REMARK = re.compile(rf"#|\*|//|```|[-=:]{{3,}}$|(?:{_REMARKS})\s*:|(?:exported|generated) ", re.IGNORECASE)
_SCALES = "|".join(word for scale in ("thousand", "million", "billion") for word in (scale, *recognised(scale)))
_SCALE = re.compile(f"%|{_SCALES}", re.IGNORECASE)
_UNIT = re.compile(rf"[(\[]\D*[)\]]|-|%|(?:in )?(?:{_SCALES}|unit|person|degree|usd)\D{{0,6}}", re.IGNORECASE)
_CONTROLS = re.compile(r"\x1b\[[\d;]*m|[\0-\x08\x0e-\x1b\x7f-\x9f]")
"""Terminal colour codes, and control characters such as the padding of fixed-width exports."""
_TOTALS = frozenset({"total", "totals", "grand total", "sum", *recognised("total")})
_END = "\x1eend"
"""Appended as a last line, which a quotation mark that is never closed swallows."""


class _Header(NamedTuple):
    """A candidate for the header. The greatest one is chosen."""

    known: int
    filled: int
    earliness: int
    """The negated index of the row."""
    width: int


def read_table(
    path: Path,
    known: Iterable[str],
    *,
    example: str,
    max_rows: int = MAX_ROWS,
    max_bytes: int = MAX_BYTES,
    encoding: str | None = None,
    keep: Callable[[str], bool] | None = None,
    headerless: Mapping[str, Sequence[str]] | None = None,
) -> Table:
    """Read delimited text or a workbook (xlsx, xls, ods).

    Args:
        path: The file.
        known: Normalised headings. The row and sheet with most of them is the header; `CountryCode` matches `country_code`.
        example: Headings to suggest if none is recognised.
        max_rows: The limit on rows.
        max_bytes: The limit on the file's size.
        encoding: The encoding of a text file, or None to detect it.
        keep: Selects, by normalised name, the columns whose cells are stored. Saves memory with thousands of columns.
        headerless: Headings for published layouts without a header, by a pattern that matches their first line.

    Returns:
        The table, with its cells as stripped text.

    Raises:
        TableError: The file is not a usable table; `TooManyRows` if it exceeds `max_rows`.
        OSError: The file cannot be read.
    """
    file = str(path)
    content = _content(path, max_bytes)
    names = {name.replace("_", ""): name for name in known}
    table = Table(file, {}, ())
    records: Iterator[list[str]]
    if content.startswith(workbook.SIGNATURES):
        table.separator = ""
        records = iter(_best_sheet(table, content, names, max_bytes))
    else:
        text, guess = decode(content, file, encoding)
        table.notes += [guess] if guess else []
        # Counted before parsing, because a parsed row takes many times the memory of its text.
        if max(text.count("\n"), text.count("\r")) > max_rows + HEADER_WITHIN:
            raise _too_long(file, max_rows)
        text = text.replace("\r\r\n", "\n").rstrip("\x1a")
        lines = [*islice(io.StringIO(text[:5_000_000], newline=None), HEADER_WITHIN + 5)]
        table.separator = max(SEPARATORS, key=lambda separator: _rate_separator(lines, separator, names))
        for pattern, headings in (headerless or {}).items():
            if re.match(pattern, text):
                table.separator = "\t"
                table.note(f"no header; the columns were taken to be {', '.join(headings)}")
                return _fill(table, [*headings], enumerate(_records(text, table), start=1), names, keep, max_rows)
        records = _records(text, table)
    top = [*islice(records, HEADER_WITHIN)]
    header = _find_header(top, names)
    if not header.known:
        first = next(((table.separator or ",").join(record) for record in top if any(record)), "")
        message = f"no column heading is recognised; the first row is {quoted(first)}" if first else "the file is empty"
        raise TableError(file, message, f"the first row names the columns, such as {example}")
    index = -header.earliness
    if above := [number for number, record in enumerate(top[:index], start=1) if any(record)]:
        table.note(f"skipped above the header: {row_ranges(above)}")
    body = enumerate(chain(top[index + 1 :], records), start=index + 2)
    return _fill(table, top[index], body, names, keep, max_rows, index + 1)


def _content(path: Path, max_bytes: int) -> bytes:
    """Return a file's bytes, refusing folders, oversized files and formats that are not read."""
    if path.is_dir():
        raise TableError(str(path), "this is a folder", "name a file, such as table.csv")
    if path.stat().st_size > max_bytes:
        raise TableError(str(path), f"the file is larger than {max_bytes // 10**6} MB", "keep the rows and columns that you need")
    note_input(path)
    content = path.read_bytes()
    for signature, what in NOT_TABLES.items():
        if content.startswith(signature):
            raise TableError(str(path), f"this is {what}, not a text table", f"open it in its program and {SAVE_AS_UTF8}")
    return content


def _too_long(file: str, max_rows: int) -> TooManyRows:
    """Return the error for a table with too many rows."""
    return TooManyRows(file, f"the table has more than {max_rows:,} rows", "keep the rows that you need")


def _best_sheet(table: Table, content: bytes, names: Mapping[str, str], max_bytes: int) -> list[list[str]]:
    """Return the rows of the first sheet with the most known headings."""
    sheets = {name: rows for name, rows in workbook.read_sheets(content, table.file, max_bytes) if rows}
    best = max(sheets, key=lambda name: _find_header(sheets[name][:HEADER_WITHIN], names).known, default="")
    if len(sheets) > 1:
        table.note(f"read the sheet {quoted(best)}; sheets not used: {', '.join(name for name in sheets if name != best)}")
    return sheets.get(best, [])


def _find_header(records: Sequence[Sequence[str]], names: Mapping[str, str]) -> _Header:
    """Return the row with the most known headings. Of equal ones, a title has fewer cells than the header."""
    candidates = (
        _Header(len({plain(cell).replace("_", "") for cell in cells} & names.keys()), sum(map(bool, cells)), -index, len(cells))
        for index, cells in enumerate(records)
    )
    best = max(candidates, default=_Header(0, 0, 0, 0))
    # A row of data that holds one word such as `state` and is merely fuller must not displace the header above it.
    for index, cells in enumerate(records[: -best.earliness]):
        if len(cells) == best.width and sum(map(bool, cells)) > 1 and _find_header([cells], names).known == best.known:
            return best._replace(earliness=-index)
    return best


def _rate_separator(lines: list[str], separator: str, names: Mapping[str, str]) -> tuple[int, int]:
    """Rate a separator by the known headings and the number of columns that it gives."""
    try:
        records = [next(csv.reader([line.strip("\n")], delimiter=separator, skipinitialspace=True), []) for line in lines]
    except csv.Error:
        return -1, 0
    header = _find_header(records[:HEADER_WITHIN], names)
    if separator == " ":
        # Spaces also separate the words of titles and headings, so they count only if all rows agree.
        below = {len(record) for record in records[1 - header.earliness :] if record}
        if below not in ({header.width}, {header.width + 1}) or re.search(r"[,;\t|]", lines[-header.earliness]):
            return -1, 0
    return header.known, header.width


def _records(text: str, table: Table) -> Iterator[list[str]]:
    """Yield the rows of delimited text, refusing quotation marks that swallow the rows below them."""
    lines = chain(io.StringIO(text, newline=None), [_END])
    reader = csv.reader(lines, delimiter=table.separator, skipinitialspace=True)
    number = line = 0
    try:
        for record in reader:
            if record == [_END]:
                return
            if reader.line_num > line + 1 and any(_holds_rows(cell, table.separator, len(record)) for cell in record):
                break
            number, line = number + 1, reader.line_num
            yield record
    except csv.Error:
        pass  # a cell beyond the size limit, which has the same cause and is reported below
    message = f"row {number + 1}: a quotation mark is not closed, or a cell is too long"
    raise TableError(table.file, message, 'close or delete it; a quotation mark within a cell is written ""', number + 1)


def _holds_rows(cell: str, separator: str, width: int) -> bool:
    """Return whether a cell of several lines looks like rows of the table rather than a remark."""
    lines = cell.split("\n")
    return cell.endswith(_END) or (len(lines) > 2 and all(line.count(separator) == width - 1 for line in lines[1:-1]))


@lru_cache(maxsize=16384)  # codes and years repeat, and equal cells then share one string
def _clean(cell: str) -> str:
    """Strip a cell of blanks, invisible characters and the wrapping with which spreadsheets protect text."""
    if not cell.isascii():
        cell = unicodedata.normalize("NFC", cell.translate(INVISIBLE)).replace("\u00a0", " ")
    if not cell.isprintable():
        cell = " ".join(_CONTROLS.sub("", cell).split())
    cell = cell.strip()
    if cell.startswith('="') and cell.endswith('"'):
        return cell[2:-1]
    return cell.strip("'") if cell.startswith("'") else cell


def _fill(
    table: Table,
    header: list[str],
    body: Iterable[tuple[int, list[str]]],
    names: Mapping[str, str],
    keep: Callable[[str], bool] | None,
    max_rows: int,
    header_row: int = 1,
) -> Table:
    """Enter the columns and the rows of data into a table, and return it."""
    header = [_clean(heading) for heading in header]
    body = iter(body)
    first = [*islice(body, 50)]
    if first and _is_units_row(first[0][1], header):
        number, units = first.pop(0)
        header = [f"{name} {unit}" if _SCALE.search(unit) else name for name, unit in zip(header, units, strict=True)]
        table.note(f"row {number} was read as the units of the columns")
    if all(len(cells) == len(header) + 1 and cells[0] == str(n) and cells[-1] for n, (_, cells) in enumerate(first, start=1)):
        header = ["", *header]  # R's write.table gives the row names no heading
    stored = _enter_columns(table, header, header_row, names, keep)
    unnamed = [index for index, heading in enumerate(header) if not plain(heading)]
    skipped: dict[str, list[int]] = {}
    blank: list[int] = []
    for number, record in chain(first, body):
        lead = next((text for cell in record if (text := _clean(cell))), "")
        if not lead:
            blank.append(number)
            continue
        if reason := _reason_to_skip(record, lead, header, bool(blank and table.rows)):
            skipped.setdefault(reason, []).append(number)
            continue
        if blank:
            skipped.setdefault("empty", []).extend(blank)
            blank = []
        if len(record) > len(header) and any(_clean(cell) for cell in record[len(header) :]):
            message = f"row {number} has {len(record)} cells, but the header has {len(header)}"
            remedy = f"put cells that contain {quoted(table.separator)} in quotation marks, or add the missing heading"
            raise TableError(table.file, message, remedy, number, len(header) + 1)
        if len(record) < len(header):
            if len(record) == 1 and any(record[0].count(other) == len(header) - 1 for other in ",;\t"):
                message = f"row {number} is one cell, {quoted(lead)}, but the header has {len(header)}"
                raise TableError(table.file, message, "use the header's separator, and do not quote the whole row", number)
            if any(header[len(record) :]):
                skipped.setdefault("", []).append(number)
            record = record + [""] * (len(header) - len(record))
        for index in [index for index in unnamed if record[index].strip()]:
            table.note(f"column {index + 1} has no heading and is not used")
            unnamed.remove(index)
        table.rows.append(Row(number, {name: _clean(record[index]) for index, name in stored}))
        if len(table.rows) > max_rows:
            raise _too_long(table.file, max_rows)
    for reason, numbers in skipped.items():
        what = f"skipped, {reason}" if reason else "fewer cells than the header, the last ones taken as empty"
        table.note(f"{what}: {row_ranges(numbers)}")
    # Numbers and dates refuse them when they are parsed, but a name or a code would pass unnoticed.
    if failed := [row.number for row in table if "#" in "".join(row.cells.values()) and any(map(is_error, row.cells.values()))]:
        table.note(f"formulas with an error or without a result: {row_ranges(failed)}")
    if not table.rows:
        raise TableError(table.file, "the table has a header and no rows", "add rows below the header", header_row)
    return table


def _is_units_row(record: list[str], header: list[str]) -> bool:
    """Return whether the row below the header holds only units, such as `(thousands)`."""
    filled = [cell.strip() for cell in record if cell.strip()]
    return len(record) == len(header) and bool(filled) and all(_UNIT.fullmatch(cell) for cell in filled)


def _reason_to_skip(record: list[str], lead: str, header: list[str], after_gap: bool) -> str | None:
    """Return why a row that is not empty holds no data, or None. `lead` is its first filled cell."""
    if lead.casefold().rstrip(":") in _TOTALS:
        return "a total"
    if lead in header and [_clean(cell) for cell in record] == header:
        return "the header again"
    if lead.startswith("# ") or (_REMARK.match(lead) and lead.casefold() != "#n/a" and not is_error(lead)):
        is_alone = sum(bool(cell.strip()) for cell in record) == 1
        return "a remark" if is_alone or lead.startswith("# ") or len(record) != len(header) or ":" in lead else None
    if after_gap and len(header) > 1 and len(lead.split()) > 4 and sum(bool(cell.strip()) for cell in record) == 1:
        return "a remark"
    return None


def _enter_columns(
    table: Table, header: list[str], row: int, names: Mapping[str, str], keep: Callable[[str], bool] | None
) -> list[tuple[int, str]]:
    """Enter the headings into a table, and return the index and name of each column to store."""
    stored = []
    for index, heading in enumerate(header):
        name = names.get(plain(heading).replace("_", ""), plain(heading))
        if not name:
            continue
        if keep is None or keep(name):
            if name in table.columns:
                message = f"row {row}: two columns are called {quoted(heading)}"
                raise TableError(table.file, message, "rename or delete one of them", row, index + 1)
            stored.append((index, name))
        table.columns[name], table.positions[name] = heading, index + 1
    return stored
