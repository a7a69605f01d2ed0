"""Recover a workbook's error values, such as `#DIV/0!`, which python-calamine returns as empty cells."""

import io
import re
import zipfile

from sim.utils.tables.cells import UNCALCULATED

_XLSX_ERROR = re.compile(rb"""(<(?:\w+:)?c\s(?:[^<>]*\s)?t=)["']e["']""")
_XLSX_UNCALCULATED = re.compile(
    rb"<((?:\w+:)?)c((?:\s[^<>]*)?)>\s*<\1f\b[^<>]*(?:/>|>[^<]*</\1f>)\s*(?:<\1v\s*(?:/>|></\1v>)\s*)?</\1c>"
)
_XLSX_TYPE = re.compile(rb"""\st=["'](\w*)["']""")
_ODS_ERROR = re.compile(rb"""<table:table-cell\s(?=[^<>]*:value-type=["']error["'])[^<>]*>""")
_ODS_VALUE = re.compile(rb"""\s(?:office|calcext):(?:value|string-value|value-type)=(?:"[^"]*"|'[^']*')""")


def with_errors_as_text(content: bytes) -> bytes:
    """Return an xlsx or ods file whose errors, and formulas without a saved result, are text cells. Raises as `zipfile` does."""
    with zipfile.ZipFile(io.BytesIO(content)) as archive:
        changed = {}
        for name in archive.namelist():
            if name.startswith("xl/worksheets/") or name == "content.xml":
                xml = archive.read(name)
                if (new := _ODS_ERROR.sub(_ods_text, xml) if name == "content.xml" else _xlsx_texts(xml)) != xml:
                    changed[name] = new
        if not changed:
            return content
        result = io.BytesIO()
        with zipfile.ZipFile(result, "w") as copy:
            for name in dict.fromkeys(archive.namelist()):
                copy.writestr(name, changed.get(name) or archive.read(name))
    return result.getvalue()


def _xlsx_texts(xml: bytes) -> bytes:
    return _XLSX_UNCALCULATED.sub(_uncalculated_text, _XLSX_ERROR.sub(rb'\1"str"', xml))


def _uncalculated_text(cell: re.Match[bytes]) -> bytes:
    prefix, attributes = cell.groups()
    if _XLSX_TYPE.findall(attributes) == [b"str"]:  # its result is the empty text
        return cell[0]
    return b'<%sc%s t="str"><%sv>%s</%sv></%sc>' % (
        prefix, _XLSX_TYPE.sub(b"", attributes), prefix, UNCALCULATED.encode(), prefix, prefix,
    )  # fmt: skip


def _ods_text(tag: re.Match[bytes]) -> bytes:
    """Return a cell's opening tag without its value, so that the text that it shows is read."""
    return _ODS_VALUE.sub(b"", tag[0]).replace(b"<table:table-cell", b'<table:table-cell office:value-type="string"', 1)


def xls_errors(content: bytes) -> dict[str, dict[tuple[int, int], str]]:
    """Return the errors in an xls file, by sheet and by (row, column) from 0. Raises ValueError if it is damaged."""
    import xlrd  # deferred: rarely needed

    try:
        book = xlrd.open_workbook(file_contents=content, logfile=io.StringIO(), ragged_rows=True, ignore_workbook_corruption=True)
    except Exception as error:  # xlrd lets the errors of its parsing escape
        raise ValueError(str(error)) from None
    return {
        sheet.name: {
            (row, column): xlrd.error_text_from_code.get(sheet.cell_value(row, column), "#VALUE!")
            for row in range(sheet.nrows)
            for column, kind in enumerate(sheet.row_types(row))
            if kind == xlrd.XL_CELL_ERROR
        }
        for sheet in book.sheets()
    }
