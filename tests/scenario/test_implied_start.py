"""A scenario about the time after the record starts where the record ends, however it is run."""

import json
from datetime import date
from pathlib import Path

import pytest

from sim import lab
from sim.agents.model import AllianceModel
from sim.cli import main
from sim.experiments.drivers.periods import aligning_overrides
from sim.experiments.forecast.runner import first_free_day
from sim.game.session import Game
from sim.scenario.load import load, load_text
from sim.scenario.merging.resolve import resolve

pytestmark = pytest.mark.extended

AFTER = date(2026, 3, 11)
LONGER = "span: {to: 2030-12-31}\n"


def event(day):
    return f"events: {{new: {{at: {day}, do: [{{shift: {{stability: ARM, by: -0.1}}}}]}}}}"


@pytest.fixture
def what_if(tmp_path):
    def write(lines, parent="present"):
        (tmp_path / "mine.yaml").write_text(f"format: 9\nextends: {parent}\n{lines}\n", encoding="utf-8")
        return str(tmp_path / "mine.yaml")

    return write


@pytest.mark.parametrize(("parent", "lines", "start"), [
    ("present", "", AFTER),
    ("present", event("2027-01-01"), AFTER),
    ("present", "voting: ballot", AFTER),
    ("present", "events: {ukraine_2022: {title: The war}}", AFTER),
    ("present", "start: 2020-01-01", date(2020, 1, 1)),
    ("present", event("2024-02-01"), date(2024, 2, 1)),
    ("present", "remove: [events.ukraine_2022]", date(2022, 2, 24)),
    ("present", "events: {ukraine_2022: {if: 'false'}}", date(2022, 2, 24)),
    ("real-timeline", LONGER + event("2027-01-01"), AFTER),
    ("real-timeline", LONGER + event("2024-02-01"), None),
    ("real-timeline", LONGER, None),
])  # fmt: skip
def test_runs_start_where_the_record_ends_or_with_an_earlier_change(parent, lines, start, what_if):
    assert load(what_if(lines, parent)).scenario.start == start


def test_an_override_of_the_past_moves_the_start_but_not_the_forecast():
    loaded = load("present", ("events.ukraine_2022.if=year < 0",))
    assert (loaded.scenario.start, first_free_day(loaded)) == (date(2022, 2, 24), AFTER)


def test_the_parent_of_a_comparison_starts_with_its_variant(what_if):
    for lines in ("start: 2024-02-01", event("2024-02-01")):
        assert aligning_overrides([("present", ()), (what_if(lines), ())]) == [["start=2024-02-01"], []]


def test_python_mesa_a_game_and_the_merged_file_agree():
    assert AllianceModel("present", rng=1).date == Game.start("present").today == AFTER
    assert lab.run("present", until="2027-12-31")["date"].min() >= AFTER
    assert load_text(resolve("present").text()).scenario.start == AFTER


class Later(date):
    @classmethod
    def today(cls):
        return date(2028, 3, 10)


def test_only_the_screen_says_how_old_the_record_is(tmp_path, capsys, monkeypatch):
    monkeypatch.setattr("sim.cli.batch_answers.date", Later)
    assert main(["batch", "present", "--runs", "4", "--jobs", "1", "--out", str(tmp_path / "out")]) == 0
    assert "The record ends on 2026-03-10, 731 days ago." in capsys.readouterr().out
    summary, page = (Path(tmp_path, "out", name).read_text("utf-8") for name in ("summary.json", "report.html"))
    assert json.loads(summary)["first_day"] == "2026-03-11" and "as recorded until 2026-03-10" in page
    assert "days ago" not in summary + page
    assert main(["pack", str(tmp_path / "out"), "--out", str(tmp_path / "out.zip")]) == 0
    monkeypatch.chdir(tmp_path)
    assert main(["unpack", "out.zip", "--verify", "--out", "again"]) == 0


def test_a_forecast_marks_the_horizons_that_have_passed(capsys, monkeypatch):
    monkeypatch.setattr("sim.cli.commands.forecast.date", Later)
    assert main(["forecast", "present", "--until", "2028-12-31", "--runs", "4", "--jobs", "1"]) == 0
    screen = capsys.readouterr().out
    assert "by 2026-12-31 (past)" in screen and "by 2028-12-31 (past)" not in screen and "The record ends on" in screen
