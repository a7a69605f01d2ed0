"""A record gives the same rows however it is typed or saved, or a message with the line, the cause and the remedy."""

import json
import re
import warnings
from datetime import date
from pathlib import Path

import pytest

from sim.cli import main
from sim.experiments.batch.errors import BatchError
from sim.experiments.hindcast.cases import read_cases, rule_of
from sim.experiments.hindcast.questions import questions_of, world_with
from sim.scenario.build import build
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load
from sim.scenario.record.record_references import with_state_ids
from sim.scenario.record.recorded_decisions import ANSWER_OF, RecordError, read_occasions
from sim.scenario.record.replay_record import as_recorded, seat_changes
from sim.utils.input_warnings import InputWarning

ROOT = Path(__file__).resolve().parents[3]
SHIPPED = ROOT / "scenarios" / "real-timeline" / "record"
RECORD = """records:
- id: kazakhstan_2022
  date: 2022-01-05
  end_date: 2022-01-19
  type: crisis
  target: KAZ
  requested_by: KAZ
  decision: {outcome: deployment, date: 2022-01-06}
  troops: {total: 2500, contributors: [RUS, BLR]}
  positions:
    KGZ: {position: reluctant, on: peacekeepers, note: said so}
  ended: held
- {id: batken_1999, date: 1999-08, requested_by: KGZ, decision: {outcome: material aid}}
- {id: syunik_2021, date: 2021, requested_by: null}
- {id: return, type: membership, date: 2006-08-16, target: UZB, decision: {outcome: accession}}
"""
pytestmark = pytest.mark.filterwarnings("error::sim.utils.input_warnings.InputWarning")


@pytest.fixture(scope="module")
def start():
    return build(load("real-timeline"))


@pytest.fixture
def rows(tmp_path, start):
    """Read and check the record with one replacement, as a hindcast does."""

    def read(old="", new="", encoding="utf-8"):
        assert old in RECORD
        file = tmp_path / "record.yaml"
        file.write_bytes(RECORD.replace(old, new, 1).encode(encoding))
        occasions = read_occasions(file)
        questions = questions_of(start, occasions, file)
        return [question.occasion for question in questions], seat_changes(with_state_ids(occasions, start.scenario), start.names)

    return read


def test_the_clean_record_is_read_in_full(rows):
    (batken, syunik, almaty), (seat,) = rows()
    assert (batken.first, batken.asked_by, batken.outcome) == (date(1999, 8, 1), ("KGZ",), "material aid")
    assert (syunik.first, syunik.asked_by, syunik.outcome) == (date(2021, 1, 1), (), "none")
    assert (almaty.end, almaty.decided, almaty.troops, almaty.ended) == (date(2022, 1, 19), date(2022, 1, 6), 2500, "held")
    assert (almaty.contributors, almaty.reported, almaty.measures) == (("RUS", "BLR"), {"KGZ"}, {"KGZ": "peacekeepers"})
    assert seat.day == date(2006, 8, 16).toordinal()


SAME = [
    *(("2022-01-05", day) for day in ("2022/01/05", "2022.1.5", "20220105", "2022-01-05 10:00", "2022-01-05 (at night)")),
    *(("by: KAZ", f"by: {state}") for state in ("Kazakhstan", "kaz", "Казахстан", "[KAZ]", "Kazakhstan (KAZ)", "head of KAZ")),
    *(("by: null", f"by: {nobody}") for nobody in ("none", "N/A", "false", "''", "[]", "RUS (offer)", "Bakiyev (ousted)")),
    ("date: 2021", "date: 2021 to 2022"),
    ("date: 2021", "date: !!str 2021"),
    ("2022-01-19", "2022-01-19T00:00:00"),
    ("type: crisis", "type: Crisis"),
    ("material aid", "Material_Aid"),
    ("KGZ: {position: reluctant", "Kyrgyzstan: {position: Reluctant"),
    ("target: UZB", "target: Uzbekistan"),
    ("[RUS, BLR]", "'Russia and BLR'"),
    ("[RUS, BLR]", "{RUS: a brigade, Belarus: a company}"),
    ("2500", "2_500"),
    ("2500", "'2500.0'"),
    ("records:", "%YAML 1.1\n---\ntitle: Mine\nrecords:"),
    ("  ended:", "  notes: one\u2028two\n  x-coder: .nan\n  ended:"),
]


@pytest.mark.parametrize(("old", "new"), SAME)
def test_other_spellings_mean_the_same(rows, old, new):
    assert rows(old, new) == rows()


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
def test_windows_encodings_are_read(rows, encoding):
    assert rows(encoding=encoding) == rows()


ERRORS = [
    ("decision: {outcome: d", "descision: {outcome: d", 8, 'did you mean "decision"'),
    ("outcome: deployment", "outcom: deployment", 8, 'did you mean "outcome"'),
    ("outcome: deployment", "outcome:deployment", 8, "space after the colon"),
    ("decision: {outcome: deployment, date: 2022-01-06}", "outcome: deployment", 8, '"decision.outcome"'),
    ("decision: {outcome: deployment, date: 2022-01-06}", "decision: deployment", 8, "{outcome: deployment}"),
    ("material aid}}", "material aid, ended: held}}", 13, "up one level"),
    ("requested_by: KAZ", "Requested By: KAZ", 7, '"requested_by"'),
    ("requested_by: KAZ", "asked_by: KAZ", 7, '"requested_by"'),
    ("requested_by: KAZ", "requested_by: Kazakstan", 7, 'did you mean "KAZ"'),
    ("requested_by: KAZ", "requested_by: KZA", 7, 'did you mean "KAZ"'),
    ("requested_by: KAZ", "requested_by: true", 7, "write its id"),
    ("requested_by: KAZ", "requested_by: 705", 7, "write its id"),
    ("  date: 2022-01-05", "  dat: 2022-01-05", 3, 'did you mean "date"'),
    ("2022-01-05", "05.01.2022", 3, "write 2022-01-05"),
    *(("2022-01-05", day, 3, "year-month-day") for day in ("05/01/2022", "2022-13-05", "2022 Jan 5", "2022 01 05", "44566")),
    ("2022-01-05", "2022.10", 3, "year-month-day"),
    ("2022-01-19", "2022 to 2023", 4, "year-month-day"),
    ("2022-01-19", "2021-01-19", 4, "correct one of the two"),
    ("type: crisis", "type: crises", 5, 'did you mean "crisis"'),
    ("outcome: deployment", "outcome: accession", 8, "write one of none"),
    ("outcome: accession", "outcome: acession", 15, 'did you mean "accession"'),
    ("2500", "2,500", 9, "write 2500"),
    ("2500", "2.500", 9, "write 2500"),
    ("2500", "2,5", 9, "decimal point"),
    ("2500", "about 2500", 9, "only digits"),
    ("position: reluctant", "position: reluctent", 11, 'did you mean "reluctant"'),
    ("on: peacekeepers", "true: peacekeepers", 11, "quotes"),
    ("ended: held", "ended: won", 12, "write one of held"),
    ("ended: held", "ended: held\n  ended: settled", 13, "remove one of the two"),
    ("id: syunik_2021", "id: batken_1999", 14, "another id"),
    ("id: syunik_2021", "id: syunik_2012", 14, 'did you mean "syunik_2021"'),
]


@pytest.mark.parametrize(("old", "new", "line", "remedy"), ERRORS)
def test_a_mistake_is_one_error_with_its_line_and_remedy(rows, old, new, line, remedy):
    with pytest.raises(RecordError) as refused:
        rows(old, new)
    (fault,) = refused.value.faults
    assert fault.place.line == line and remedy in fault.render()


MISREAD = [
    ("by: null", "by: RUS", 14, "does not name ARM"),
    ("requested_by: KAZ", "requested: KAZ", 7, "counts as no appeal"),
    ("type: membership", "type: entry", 15, "neither scored nor replayed"),
    ("outcome: accession", "outcome: joined", 15, "changes no membership"),
    ("target: UZB", "target: UBZ", 15, "left out"),
    ("position: reluctant", "position: doubtful", 11, "is ignored"),
    ("date: 2022-01-06", "date: 2021-01-06", 8, "before the crisis began"),
    ("id: syunik_2021", "id: again, event: batken_1999", 14, "scored twice"),
]


@pytest.mark.parametrize(("old", "new", "line", "cause"), MISREAD)
def test_a_part_that_would_be_misread_is_refused(rows, old, new, line, cause):
    with pytest.raises(RecordError) as refused:
        rows(old, new)
    (fault,) = refused.value.faults
    assert fault.place.line == line and cause in fault.message and fault.lift


WARNINGS = [
    ("  ended:", "  coder: me\n  ended:", 12, "is ignored"),
    ("by: null", "by: the opposition", 14, "counts as no appeal"),
    ("[RUS, BLR]", "[RUS, BEL]", 9, "left out"),
    ("note: said", "notes: said", 11, 'did you mean "note"'),
]


@pytest.mark.parametrize(("old", "new", "line", "cause"), WARNINGS)
def test_a_doubtful_part_loads_with_a_warning(rows, old, new, line, cause):
    with pytest.warns(InputWarning) as caught:
        rows(old, new)
    (message,) = (str(one.message) for one in caught)
    assert f"record.yaml:{line}:" in message and cause in message


def test_an_unknown_event_is_still_a_batch_error(rows):
    with pytest.raises(BatchError):
        rows("syunik_2021", "nothing")


def test_the_replay_understands_names_too(tmp_path, start):
    digests = []
    for name in ("UZB", "Uzbekistan", "TKM"):
        row = f"{{id: a, type: membership, date: 1992-06-01, target: {name}, decision: {{outcome: accession}}}}"
        (tmp_path / "record.yaml").write_text(f"records: [{row}]", encoding="utf-8")
        digests.append(as_recorded(start, read_occasions(tmp_path / "record.yaml"), date(1992, 6, 3)).digest)
    assert digests[0] == digests[1] != digests[2]


def test_the_shipped_records_load_without_warnings(start):
    files = [*SHIPPED.glob("further-crises/*/record.yaml"), *SHIPPED.glob("other-fights/record/*.yaml")]
    assert len(files) > 10 and all(read_occasions(file) for file in files)
    assert len(questions_of(start, read_occasions(SHIPPED / "decisions.yaml"), SHIPPED)) == 27
    assert len(read_cases(SHIPPED / "alliances" / "alliances.yaml")) == 208


def test_the_example_in_the_manual_is_valid(tmp_path):
    page = (ROOT / "docs" / "reference" / "records.md").read_text(encoding="utf-8")
    (tmp_path / "record.yaml").write_text(re.findall(r"```text\n(.*?)```", page, re.DOTALL)[0], encoding="utf-8")
    assert read_occasions(tmp_path / "record.yaml")[0].troops == 2500


@pytest.mark.parametrize(("kind", "row"), [("record", "Row"), ("alliances", "AllianceRow")])
def test_the_schemas_are_printed(capsys, kind, row):
    with warnings.catch_warnings(action="error"):
        assert main(["show", "schema", "--of", kind]) == 0
    text = capsys.readouterr().out
    assert {"id", "date"} <= set(json.loads(text)["$defs"][row]["required"]) and all(label in text for label in ANSWER_OF)


def test_decision_rules_are_recognised_in_their_usual_spellings():
    assert [rule_of(text) for text in ("Unanimous vote", "2/3", "Two-thirds majority")] == ["unanimity", "2/3", "2/3"]


EVENT = {"title": "A raid", "at": "2000-03-01", "crisis": {"kind": "unrest", "target": "KGZ", "intensity": 0.3}}
EVENTS = f"events:\n  raid: {json.dumps(EVENT)}\n"


@pytest.mark.extended
@pytest.mark.parametrize(
    ("name", "content"),
    [
        ("2024 my events.yaml", EVENTS.encode("utf-8-sig")),
        ("events.yaml", f"---\nformat: 2\ntitle: Mine\n{EVENTS}...\n".encode("utf-16")),
        ("events.json", json.dumps({"events": {"raid": EVENT}}).encode()),
    ],
    ids=["name", "document markers", "JSON"],
)
def test_an_events_file_is_read_like_a_scenario_file(tmp_path, name, content):
    (tmp_path / name).write_bytes(content)
    assert world_with("real-timeline", tmp_path / name, ()).scenario.events["raid"].at == date(2000, 3, 1)


@pytest.mark.extended
@pytest.mark.parametrize("content", [EVENTS.replace("A raid", "Война").encode("cp1251"), EVENTS.replace("KGZ", "KZG").encode()])
def test_errors_in_an_events_file_name_that_file(tmp_path, content):
    (tmp_path / "own").mkdir()
    (tmp_path / "own" / "scenario.yaml").write_text("format: 2\nid: own\ntitle: Own\nextends: real-timeline\n", encoding="utf-8")
    (tmp_path / "events.yaml").write_bytes(content)
    with pytest.raises(ScenarioError) as refused:
        world_with(str(tmp_path / "own"), tmp_path / "events.yaml", ())
    assert refused.value.faults[0].place[:2] == (str(tmp_path / "events.yaml"), 2)
