"""`article4 hindcast`: tables, values, further crises, and one clear message for each bad input."""

import json
import re

import pytest

from sim.cli.app import run_command_line
from sim.experiments.pages.hindcast import BEGIN, END
from sim.scenario.record.late_start import history_with
from sim.scenario.record.recorded_decisions import read_occasions

pytestmark = pytest.mark.extended

EVENTS = """
events:
  pamir_2015:
    title: {en: "A valley rises"}
    at: 2015-03-01
    crisis: {kind: insurgency, target: TJK, intensity: 0.4, external: 0.2, clarity: 0.8, decay: 0.1}
  sarpi_2016:
    title: {en: "A raid"}
    at: 2016-03-01
    crisis: {kind: border_clash, target: ARM, aggressor: TUR, intensity: 0.3, external: 1.0, clarity: 0.8, decay: 0.1}
"""
RECORD = """
records:
- {id: pamir_2015, date: '2015-03-01', type: crisis, target: TJK, requested_by: TJK, decision: {outcome: statement}}
- {id: a_raid, event: sarpi_2016, date: 2016-03, type: crisis, target: ARM, requested_by: null, decision: {outcome: none}}
- {id: osh, event: kyrgyz_june_2010, date: 2010-06, target: KGZ, requested_by: KGZ, decision: {outcome: material aid}}
"""


@pytest.fixture
def files(tmp_path):
    (tmp_path / "events.yaml").write_text(EVENTS, encoding="utf-8")
    (tmp_path / "record.yaml").write_text(RECORD, encoding="utf-8")
    return tmp_path


def hindcast(*arguments):
    return run_command_line(["hindcast", "real-timeline", "--runs", "5", "--quiet", *map(str, arguments)])


def test_further_crises_are_forecast_too(files, capsys):
    out = files / "forecasts.json"
    (files / "record.yaml").write_text(RECORD.replace("2016-03, ", "2016-03, positions: {QQQ: for}, "), encoding="utf-8")
    assert hindcast("--events", files / "events.yaml", "--record", files / "record.yaml", "--json", "--out", out) == 0
    printed = capsys.readouterr()
    assert '"QQQ", and the scenario has no such state, so it is left out' in printed.err and "state-left-out" in printed.err
    told = json.loads(printed.out)
    assert [(one["id"], one["asked"], one["answer"]) for one in told["questions"]] == [
        ("osh", True, "aid"), ("pamir_2015", True, "words"), ("a_raid", False, "none"),
    ]  # fmt: skip
    assert told["answers"][0]["log"]["n"] == 3
    forecasts = json.loads(out.read_text(encoding="utf-8"))
    assert set(forecasts) == {"osh", "pamir_2015", "a_raid"}
    assert all(sum(chances) == pytest.approx(1.0) for chances in forecasts.values())


BAD = {
    "an unknown crisis": (RECORD.replace("pamir_2015,", "pamir_2051,"), "no such event"),
    "too few": ("records:\n" + RECORD.splitlines()[-1], "too few crises to score anything: 1"),
    "no record": ("events: {}", 'lacks the key "records"'),
    "an outcome that does not exist": (RECORD.replace("statement", "sermon"), 'outcome cannot be "sermon"'),
    "a stand on nothing known": (
        RECORD.replace("date: 2016-03, ", "date: 2016-03, positions: {KAZ: {position: for, on: a whim, note: said so}}, "),
        'positions.KAZ.on cannot be "a whim"',
    ),
    "a state that asked": (RECORD.replace("requested_by: TJK", "requested_by: TJX"), 'pamir_2015.requested_by names "TJX"'),
    "no date": (RECORD.replace("date: 2016-03, ", ""), 'a_raid lacks the key "date"'),
}


@pytest.mark.parametrize("case", BAD)
def test_a_bad_record_is_told_in_one_message(files, capsys, case):
    text, words = BAD[case]
    (files / "record.yaml").write_text(text, encoding="utf-8")
    assert hindcast("--events", files / "events.yaml", "--record", files / "record.yaml") == 1
    told = capsys.readouterr().err
    assert words in told
    assert told.count("error: ") == 1 and "record.yaml:" in told.splitlines()[0]


def test_further_crises_come_after_the_history_of_the_world(files):
    further = read_occasions(files / "record.yaml")
    known = history_with("real-timeline", further)
    assert {"renewal_1999", "uzb_return_2006", "pamir_2015", "a_raid"} <= {one.id for one in known}
    assert history_with("tutorial", further) == further


def test_a_page_gets_tables_and_picture_between_its_marks(files, capsys):
    page = files / "page.md"
    page.write_text(f"# A world\n{BEGIN}\nyesterday\n{END}\nThe rest.\n", encoding="utf-8")
    assert hindcast("--events", files / "events.yaml", "--record", files / "record.yaml", "--page", page) == 0
    text = page.read_text(encoding="utf-8")
    assert text.startswith("# A world\n")
    assert text.endswith("The rest.\n")
    assert "yesterday" not in text
    assert "| base rate of the other crises" in text
    assert "# Membership\n" in text
    assert "<circle" in (files / "hindcast.svg").read_text(encoding="utf-8")
    page.write_text("# No marks\n", encoding="utf-8")
    assert hindcast("--events", files / "events.yaml", "--record", files / "record.yaml", "--page", page) == 1
    assert "no hindcast markers" in capsys.readouterr().err


def test_missing_files_are_named(files, capsys):
    assert hindcast("--record", files / "none.yaml") == 1
    assert hindcast("--events", files / "nothing.yaml") == 1
    told = capsys.readouterr().err
    assert "none.yaml: No such file" in told
    assert "nothing.yaml: No such file" in told


def test_a_world_without_a_record_says_so(capsys):
    assert run_command_line(["hindcast", "tutorial"]) == 1
    assert "--record FILE" in capsys.readouterr().err


def test_a_hindcast_stands_on_the_page_of_a_folder(files, capsys):
    assert hindcast("--events", files / "events.yaml", "--record", files / "record.yaml", "--report", files / "out") == 0
    assert run_command_line(["report", str(files / "out")]) == 0
    page = (files / "out" / "report.html").read_text(encoding="utf-8")
    assert "Forecast accuracy" in page and '<svg class="bands"' in page
    assert "article4 hindcast real-timeline --runs 5 --seed 1 --record record.yaml" in page
    assert not re.search(r"https?://", page)
