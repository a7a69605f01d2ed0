"""Read the sheets of an Excel or OpenDocument workbook as text cells."""

import io
import re
import zipfile
from collections.abc import Iterator
from datetime import date, datetime

from sim.utils.archives import UNREADABLE
from sim.utils.tables.error_cells import with_errors_as_text, xls_errors
from sim.utils.tables.table import TableError

SIGNATURES = (b"PK\x03\x04", b"\xd0\xcf\x11\xe0")
MAX_CELLS = 50_000_000
"""Limit on the rectangle that a sheet's cells span. All of it is allocated, even around one stray cell."""
_ADDRESS = re.compile(rb"""\sr=["']([A-Z]{1,3})(\d+)["']""")
CELL_BYTES = 30
"""What a filled cell takes in an unpacked workbook, and so what each repetition of one counts as."""
_ODS_TAG = re.compile(rb"<table:(table|table-row|table-cell|covered-table-cell)(?=[\s/>])([^<>]*)>")
_ODS_REPEATED = re.compile(rb"""-repeated=["'](\d+)""")
Extent = tuple[int, int, int]
"""The rows and columns that filled cells span, and the number of those cells."""


def read_sheets(content: bytes, file: str, max_bytes: int) -> Iterator[tuple[str, list[list[str]]]]:
    """Yield the name and the rows of each visible sheet. Formulas give their saved values, and errors their text.

    Raises:
        TableError: The file is not a readable workbook, or unpacks to more than `max_bytes`.
    """
    from python_calamine import CalamineError, CalamineWorkbook, SheetTypeEnum, SheetVisibleEnum  # deferred: rarely needed

    try:
        is_zipped = content.startswith(SIGNATURES[0])
        if is_zipped:
            _check_size(content, file, max_bytes)
            content = with_errors_as_text(content)
        errors = {} if is_zipped else xls_errors(content)
        workbook = CalamineWorkbook.from_filelike(io.BytesIO(content))
        for sheet in workbook.sheets_metadata:
            if sheet.visible == SheetVisibleEnum.Visible and sheet.typ == SheetTypeEnum.WorkSheet:
                values = workbook.get_sheet_by_name(sheet.name, load_merged_cells=False).to_python(skip_empty_area=False)
                rows = [[_text(value) for value in row] for row in values]
                for (row, column), error in errors.get(sheet.name, {}).items():
                    rows[row][column] = error
                yield sheet.name, rows
    except TableError:
        raise
    except (CalamineError, IndexError, OverflowError, *UNREADABLE):
        message = "this is an archive, or a workbook that is damaged or has a password"
        raise TableError(file, message, "unpack it, or open it and save it as CSV (UTF-8) or xlsx") from None


def _check_size(content: bytes, file: str, max_bytes: int) -> None:
    """Refuse a zipped workbook that would take too much memory."""
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        if sum(member.file_size for member in archive.infolist()) > max_bytes:
            raise TableError(file, f"the workbook unpacks to more than {max_bytes // 10**6} MB", "save the sheet as CSV (UTF-8)")
        for name in archive.namelist():
            if name.startswith("xl/worksheets/") or name == "content.xml":
                for height, width, filled in (_ods_extents if name == "content.xml" else _xlsx_extents)(archive.read(name)):
                    if width * height > MAX_CELLS or filled * CELL_BYTES > max_bytes:
                        message = f"a sheet spans {height:,} rows and {width:,} columns"
                        raise TableError(file, message, "delete the cells outside the table")


def _xlsx_extents(xml: bytes) -> Iterator[Extent]:
    """Yield the extent of a sheet. The size of its file already limits the filled cells."""
    width = height = 0
    for letters, row in (address.groups() for address in _ADDRESS.finditer(xml)):
        width = max(width, sum((letter - 64) * 26**power for power, letter in enumerate(reversed(letters))))
        height = max(height, int(row))
    yield height, width, 0


def _ods_extents(xml: bytes) -> Iterator[Extent]:
    """Yield the extent of each sheet. A few bytes can repeat a row or a cell a million times."""
    height = width = filled = row = column = rows = 0
    for tag in _ODS_TAG.finditer(xml):
        repeated = _ODS_REPEATED.search(tag[2])
        count = int(repeated[1]) if repeated else 1
        if tag[1] == b"table":
            yield height, width, filled
            height = width = row = 0
        elif tag[1] == b"table-row":
            row, rows, column = row + count, count, 0
        else:
            column += count
            if b"office:" in tag[2]:
                height, width, filled = row, max(width, column), filled + rows * count
    yield height, width, filled


def _text(value: object) -> str:
    """Return a cell as text that reads back without ambiguity."""
    if isinstance(value, float):
        if value.is_integer() and abs(value) < 1e16:
            return str(int(value))
        # Three decimals would look like a thousands separator.
        return f"{value!r}0" if re.fullmatch(r"-?[1-9]\d{0,2}\.\d{3}", repr(value)) else repr(value)
    if isinstance(value, date):
        return (value.date() if isinstance(value, datetime) else value).isoformat()
    return str(value)
