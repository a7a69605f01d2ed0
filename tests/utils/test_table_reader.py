"""The table reader gives the same cells however a table was saved, and reports or refuses what it cannot be sure of."""

import io
import zipfile
from datetime import date
from pathlib import Path

import pytest

from sim.experiments.sweep.design_table import read_design
from sim.utils.tables.cells import Unclear, day, decimal_mark, number, truth
from sim.utils.tables.reader import read_table
from sim.utils.tables.table import TableError

CLEAN = "iso3,name,population\nRUS,Russia,146\nARM,Armenia,3\n"
CELLS = [{"iso3": "RUS", "name": "Russia", "population": "146"}, {"iso3": "ARM", "name": "Armenia", "population": "3"}]


def xlsx(**sheets):
    """Return a minimal workbook with the given rows."""
    main, links = "http://schemas.openxmlformats.org/spreadsheetml/2006/main", "http://schemas.openxmlformats.org/officeDocument"
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        listed = "".join(f'<sheet name="{name}" sheetId="{n}" r:id="r{n}"/>' for n, name in enumerate(sheets, 1))
        archive.writestr(
            "xl/workbook.xml",
            f'<workbook xmlns="{main}" xmlns:r="{links}/2006/relationships"><sheets>{listed}</sheets></workbook>',
        )
        kind = f"{links}/2006/relationships/worksheet"
        targets = "".join(
            f'<Relationship Id="r{n}" Type="{kind}" Target="worksheets/s{n}.xml"/>' for n in range(1, len(sheets) + 1)
        )
        archive.writestr("xl/_rels/workbook.xml.rels", f"<Relationships>{targets}</Relationships>")
        archive.writestr(
            "_rels/.rels",
            f'<Relationships><Relationship Id="w" Type="{links}/2006/relationships/officeDocument" '
            'Target="xl/workbook.xml"/></Relationships>',
        )
        for n, rows in enumerate(sheets.values(), 1):
            body = "".join(
                f'<row r="{r}">' + "".join(_cell(f"{chr(65 + c)}{r}", value) for c, value in enumerate(row)) + "</row>"
                for r, row in enumerate(rows, 1)
            )
            archive.writestr(f"xl/worksheets/s{n}.xml", f'<worksheet xmlns="{main}"><sheetData>{body}</sheetData></worksheet>')
    return buffer.getvalue()


def ods(cell, rows=1):
    """Return a workbook with the heading `population` above a cell, given as XML, and LibreOffice's empty rest."""
    heading = '<table:table-cell office:value-type="string"><text:p>population</text:p></table:table-cell>'
    empty = '<table:table-cell table:number-columns-repeated="16000"/>'
    body = "".join(
        f'<table:table-row table:number-rows-repeated="{count}">{cells}</table:table-row>'
        for cells, count in ((heading, 1), (cell, rows), (empty, 1_000_000))
    )
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr("mimetype", "application/vnd.oasis.opendocument.spreadsheet")
        archive.writestr("META-INF/manifest.xml", "<manifest:manifest/>")
        archive.writestr(
            "content.xml", f'<office:spreadsheet><table:table table:name="S">{body}</table:table></office:spreadsheet>'
        )
    return buffer.getvalue()


def _cell(address, value):
    if isinstance(value, bytes):  # the rest of the element
        return f'<c r="{address}"{value.decode()}</c>'
    return (
        f'<c r="{address}" t="inlineStr"><is><t>{value}</t></is></c>'
        if isinstance(value, str)
        else f'<c r="{address}"><v>{value}</v></c>'
    )


@pytest.fixture
def read(tmp_path):
    def read(content, **options):
        (tmp_path / "t.csv").write_bytes(content if isinstance(content, bytes) else content.encode())
        return read_table(tmp_path / "t.csv", ("iso3", "name", "population"), example="iso3", **options)

    return read


SAVED = {
    "semicolons": (CLEAN.replace(",", ";"), None),
    "old Mac line ends": (CLEAN.replace("\n", "\r"), None),
    "UTF-16 without a mark": (CLEAN.encode("utf-16-le"), None),
    "blanks and quotes": (CLEAN.replace(",Russia", ', "Russia" ').replace("ARM", "\u200bARM\u00a0"), None),
    "headings in another style": (CLEAN.replace("iso3,name", "ISO-3,Name"), None),
    "trailing separators": (CLEAN.replace("\n", ",,\n"), None),
    "R write.csv": ('"","iso3","name","population"\n"1","RUS","Russia",146\n"2","ARM","Armenia",3\n', "column 1 has no heading"),
    "R write.table": ('"iso3" "name" "population"\n"1" "RUS" "Russia" 146\n"2" "ARM" "Armenia" 3\n', "column 1 has no heading"),
    "title": ("Population\n\n" + CLEAN, "skipped above the header: row 1"),
    "empty row": (CLEAN.replace("ARM", ",,\nARM"), "skipped, empty: row 3"),
    "footer": (CLEAN + "\nSource: a census, 2010\n", "skipped, a remark: row 5"),
    "total": (CLEAN + "Total,,149\n", "skipped, a total: row 4"),
    "code fence": (f"```csv\n{CLEAN}```\n", "skipped, a remark: row 5"),
    "control characters": (CLEAN.replace("RUS,Russia", "\x1b[32mRUS\x1b[0m,Russia\0"), None),
    "header twice": (CLEAN.replace("ARM", "iso3,name,population\nARM"), "skipped, the header again: row 3"),
    "workbook": (
        xlsx(Notes=[["About the population"]], Data=[["Title"], [*CELLS[0]], ["RUS", "Russia", 146], ["ARM", "Armenia", 3.0]]),
        'read the sheet "Data"; sheets not used: Notes',
    ),
}


@pytest.mark.parametrize("form", SAVED)
def test_the_cells_do_not_depend_on_how_the_table_was_saved(form, read):
    content, note = SAVED[form]
    table = read(content)
    assert [row.cells for row in table] == CELLS
    assert any(note in line for line in table.notes) if note else table.notes == []


@pytest.mark.parametrize(
    ("names", "encoding"),
    [
        (["Россия", "Армения"], "cp1251"),
        (["США"], "cp1251"),
        (["Россия", "Армения"], "cp866"),
        (["Россия", "Армения"], "koi8-r"),
        (["Côte d\u2019Ivoire", "São Tomé"], "cp1252"),
        (["Łódź"], "cp1250"),
    ],
)
def test_a_legacy_encoding_is_guessed_and_reported(names, encoding, read):
    table = read("\n".join(["name", *names]).encode(encoding))
    assert [row.cells["name"] for row in table] == names
    assert f"guessed the encoding {encoding}" in table.notes[0]


def test_a_named_encoding_is_not_guessed(read):
    table = read("name\nΕλλάδα\n".encode("cp1253"), encoding="cp1253")
    assert (table.rows[0].cells["name"], table.notes) == ("Ελλάδα", [])


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (CLEAN.replace("146", "146,5"), "row 2 has 4 cells, but the header has 3"),
        (CLEAN.replace("Russia", '"Russia'), "row 2: a quotation mark is not closed"),
        (CLEAN.replace("ARM,Armenia,3", "ARM;Armenia;3"), "row 3 is one cell"),
        ("name\nРоссия\n".encode() + "Армения\n".encode("cp1251"), "row 3 is not in UTF-8"),
        (b"\0\0\0\0\1\2", "binary file"),
        (b"PK\x03\x04rest", "damaged"),
        (xlsx(S=[["iso3"]]).replace(b"x", b"y"), "damaged"),
    ],
)
def test_a_table_that_cannot_be_read_safely_is_refused(content, message, read):
    with pytest.raises(TableError, match=message):
        read(content)


def test_columns_that_nobody_asked_for_are_listed(read):
    table = read(CLEAN)
    table.first_of(["code", "iso3"])
    assert table.report()[0].endswith("t.csv: columns not used: name, population")


def test_a_number_in_a_workbook_is_never_taken_for_thousands(read):
    cell = read(xlsx(S=[["population"], [1.234]])).rows[0].cells["population"]
    assert number(cell, decimal_mark([cell]), whole=True) == 1.234


ODS_ERROR = (
    '<table:table-cell table:formula="of:=1/0" office:value-type="string" office:string-value="" calcext:value-type="error">'
    "<text:p>#DIV/0!</text:p></table:table-cell>"
)
FAILED_FORMULAS = {
    "xlsx": (xlsx(S=[["population"], [b' s="1" t="e"><f>1/0</f><v>#DIV/0!</v>']]), "#DIV/0! is the error of a formula"),
    "never calculated": (xlsx(S=[["population"], [b"><f>1+2</f><v></v>"]]), "this formula has no saved result"),
    "ods": (ods(ODS_ERROR), "#DIV/0! is the error of a formula"),
    "xls": (Path(__file__).with_name("error_cell.xls").read_bytes(), "#DIV/0! is the error of a formula"),
    "Russian CSV": ("population\n#ДЕЛ/0!\n", "is the error of a formula"),
}


@pytest.mark.parametrize("form", FAILED_FORMULAS)
def test_a_failed_formula_is_not_a_missing_value(form, read):
    content, message = FAILED_FORMULAS[form]
    table = read(content)
    assert f"formulas with an error or without a result: row {table.rows[-1].number}" in table.notes
    for parse in (lambda cell: number(cell, "."), day, truth):
        with pytest.raises(Unclear, match=message):
            parse(table.rows[-1].cells["population"])


def test_formulas_that_mean_no_value_stay_missing(read):
    rows = [["RUS", b' t="e"><f>NA()</f><v>#N/A</v>'], ["ARM", b' t="str"><f>""</f><v></v>'], ["KAZ", b"><f>1+2</f><v>3</v>"]]
    table = read(xlsx(S=[["iso3", "population"], *rows]))
    assert [row.cells["population"] for row in table] == ["#N/A", "", "3"] and table.notes == []


@pytest.mark.parametrize("sheet", [b"content.xml", b"xl/worksheets/s1.xml"])
def test_a_sheet_whose_compressed_data_is_damaged_is_refused(sheet, read):
    content = bytearray(ods(ODS_ERROR) if sheet == b"content.xml" else xlsx(S=[["population"], [3]]))
    content[content.index(sheet) + len(sheet)] = 0xFF
    with pytest.raises(TableError, match="damaged"):
        read(bytes(content))


def test_repeated_cells_are_counted_before_they_are_unpacked(read):
    cell = '<table:table-cell table:number-columns-repeated="100" office:value-type="float" office:value="1"/>'
    with pytest.raises(TableError, match="a sheet spans 1,001 rows and 100 columns"):
        read(ods(cell, rows=1000), max_bytes=1_000_000)


def test_truth_values_and_dates():
    assert [truth(cell) for cell in ("TRUE", "yes", "ИСТИНА", "1.0", "FALSE", "0", "NA", "")] == [True] * 4 + [False] * 4
    assert {day(cell) for cell in ("15:05:1992", "15may1992", "May 15th, 1992", "1992-05-15 00:00:00")} == {date(1992, 5, 15)}
    assert (day("199202", last=True), day("1992", last=True)) == (date(1992, 2, 29), date(1992, 12, 31))
    for parse, cell in ((truth, "maybe"), (day, "5/6/92"), (day, "33739"), (day, "05-06-1992")):
        with pytest.raises(Unclear):
            parse(cell)


@pytest.mark.parametrize(
    "text",
    [
        "vote_habit, decay_unrest\n0.5, 0.2\n1.125, 0.3\n\n",
        "My design\nVote habit;decay_unrest\n0,5;0,2\n1,125;0,3\n",
        '"","vote_habit","decay_unrest","note"\n"1",0.5,0.2,"low"\n"2",1.125,0.3,"high"\n',
    ],
)
def test_a_sweep_reads_its_points_with_the_same_reader(text, tmp_path):
    (tmp_path / "p.csv").write_text(text, encoding="utf-8")
    notes = []
    factors, values = read_design(tmp_path / "p.csv", notes.append)
    assert ([factor.name for factor in factors], values.tolist()) == (["vote_habit", "decay_unrest"], [[0.5, 0.2], [1.125, 0.3]])
    assert any("columns not used: note" in line for line in notes) == ("note" in text)
