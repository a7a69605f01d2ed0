"""A what-if of six lines: where it starts, whom it offers, its voting rule, and the answers of the commands."""

import json
from datetime import date

import pytest

from sim.cli import main
from sim.game import Table
from sim.game.core.setup import Setup
from sim.game.storage import saves
from sim.game.watch.history import History
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load, load_text, outlines
from sim.scenario.record.late_start import build_at_start

pytestmark = pytest.mark.extended

INVASION = """format: 5
extends: real-timeline
start: 2023-03-01
play: TJK
events:
  invasion: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 20000}}
"""
SMALL = """format: 5
extends: tutorial
start: 2001-03-01
play: VAL
events:
  invasion: {at: 2001-05-01, crisis: {kind: aggression, target: VAL, by: ESK, men: 20000}}
"""
"""The same six lines on a small parent, for mistakes: a refused file is never cached, and reads its parent each time."""


@pytest.fixture(scope="module")
def invasion(tmp_path_factory):
    file = tmp_path_factory.mktemp("what-if") / "panj invasion.yaml"
    file.write_text(INVASION, encoding="utf-8")
    return str(file)


def test_it_is_named_after_its_file_and_begins_in_the_world_of_its_day(invasion):
    start = build_at_start(load(invasion))
    world, scenario = start.space.world, start.scenario
    assert (scenario.id, scenario.title["en"]) == ("panj-invasion", "Panj invasion")
    assert date.fromordinal(Run(start, 1).day) == date(2023, 3, 1)
    members = {
        state for state, status in zip(start.names.states, world.seats["status"][0], strict=True) if status == kinds.MEMBER
    }
    assert members == {"RUS", "ARM", "BLR", "KAZ", "KGZ", "TJK"}
    at_war = {
        start.names.states[one["target"]]
        for one in world.crises
        if one["stage"] == kinds.CRISIS_OPEN and one["kind"] == kinds.AGGRESSION
    }
    assert at_war == {"UKR"}


@pytest.mark.parametrize(
    ("old", "new", "line", "told"),
    [
        ("2001-03-01", "1980-01-01", 3, "write a day from 2000-10-02 to 2001-12-31"),
        ("2001-03-01", "2025-03-01", 3, "or a later `span"),
        ("2001-05-01", "2001-02-01", 6, "write a later day, or `start: 2001-02-01`"),
        ("play: VAL", "play: VAX", 4, 'did you mean "VAL"'),
        ("play: VAL", "voting: balot", 4, "ballot"),
    ],
)
def test_a_mistake_is_told_with_its_line_and_remedy(old, new, line, told):
    with pytest.raises(ScenarioError) as caught:
        load_text(SMALL.replace(old, new), "mine.yaml")
    assert any(fault.place.line == line and told in fault.render() for fault in caught.value.faults), str(caught.value)


@pytest.mark.parametrize(("change", "day"), [("appears: 2001-06-01", "2001-01-01"), ("playable: true", "2001-09-01")])
def test_the_played_state_must_exist_on_the_first_day(change, day):
    state = "{name: Newland, capital: {name: New, at: [40, 40]}, population: 1000000, gdp: 1000000000, active_military: 900, %s}"
    text = f"format: 5\nextends: tutorial\nstart: {day}\nplay: NEW\nstates: {{NEW: {state % change}}}\n"
    parent = "events: {gone: {at: 2001-08-01, do: [{dissolve: {state: NEW}}]}}\n"
    with pytest.raises(ScenarioError, match=f"NEW does not exist on {day}"):
        load_text(text + ("" if "appears" in change else parent))


@pytest.mark.parametrize("start", ["", "start: 2010-03-01\n"])
@pytest.mark.parametrize(("voting", "rule"), [("ballot", kinds.SIMPLE_MAJORITY), ("consensus", kinds.CONSENSUS)])
def test_the_voting_rule_outlasts_the_parents_amendments(start, voting, rule):
    loaded = load_text(f"format: 5\nextends: siberia\n{start}voting: {voting}\n")
    for seed in range(1, 6):
        run = Run(built := build_at_start(loaded), seed)
        run.finish()
        rules = run.space.world.procedures["rule"][built.names.organisation("CSTO")]
        assert rules[[kinds.USE_OF_FORCE, kinds.AID, kinds.DECLARATION]].tolist() == [rule] * 3


def test_it_has_its_own_briefings_but_not_those_of_its_parents_first_day():
    scenario = load_text(INVASION + "states: {KGZ: {briefing: Your neighbour is in danger.}}").scenario
    assert not scenario.summary and not scenario.briefing
    assert [name for name, state in scenario.states.items() if state.briefing] == ["KGZ"]


def test_a_list_of_scenarios_does_not_give_it_the_summary_of_its_parent(invasion):
    assert outlines([invasion])[0].summary is None


def test_a_batch_opens_with_the_added_crisis_and_its_copy_repeats_it(invasion, tmp_path, capsys):
    polars = pytest.importorskip("polars")
    no_patron = ["--set", "parameters.own_help=0"]  # so that some runs have no troops
    assert main(["batch", invasion, "--runs", "40", "--jobs", "1", "--out", str(tmp_path), *no_patron]) == 0
    lines = capsys.readouterr().out.splitlines()
    assert len(lines) <= 24 and max(map(len, lines[:-2])) <= 80
    summary = json.loads((tmp_path / "summary.json").read_text())
    crises = polars.read_parquet(tmp_path / "crises.parquet").filter(event="invasion")
    helped = (crises["troops_arrived"] | crises["own_help_arrived"]).sum()
    assert 0 < helped < 40 and f"With troops ({helped} runs)" in "\n".join(lines)
    assert sum(summary["own_crisis"]["without_troops"]["outcomes"].values()) == 40 - helped
    votes = polars.read_parquet(tmp_path / "decisions.parquet").filter(event="invasion", instrument="collective_defence")
    votes = votes.filter(polars.col("yes") > 0, polars.col("business").is_null()).sort("motion").group_by("seed").last()
    for state in ("RUS", "KGZ"):
        assert summary["own_crisis"]["votes"][state]["yes"]["count"] == (votes[f"vote_{state}"] == "yes").sum()
    assert build_at_start(load(tmp_path / "scenario-used")).digest == summary["scenario"]["digest"]


def test_a_comparison_finds_the_question_and_starts_its_baseline_on_the_same_day(invasion, tmp_path):
    assert main(["compare", "real-timeline", invasion, "--runs", "4", "--partings", "0", "--quiet", "--out", str(tmp_path)]) == 0
    assert json.loads((tmp_path / "comparison.json").read_text())["question"] == ["invasion.troops", "invasion.lost"]
    assert json.loads((tmp_path / "real-timeline" / "summary.json").read_text())["first_day"] == "2023-03-01"


def test_a_comparison_of_the_voting_rules_names_them(invasion, tmp_path, capsys):
    assert main(["compare", invasion, "--ballot", "--runs", "4", "--partings", "0", "--out", str(tmp_path)]) == 0
    told = capsys.readouterr().out
    assert "Voting rule in crises: from consensus to majority" in told and "amend:" not in told
    assert "Afghanistan attacks Tajikistan (2023): troops granted" in told


def test_a_history_tells_the_added_crisis_however_slight(tmp_path):
    file = tmp_path / "slight.yaml"
    file.write_text(INVASION.replace("aggression, target: TJK, by: AFG, men: 20000", "disaster, target: TJK, intensity: 0.1"))
    history = History(Setup(str(file)))
    assert [date.fromordinal(one.day) for one in history.episodes if one.serial in history.added] == [date(2023, 5, 1)]


@pytest.mark.parametrize("bookmark", ["first-day", ""])
def test_a_game_begins_at_the_start_and_its_save_opens_without_the_file(bookmark, tmp_path):
    file = tmp_path / "mine.yaml"
    file.write_text(INVASION)
    table = Table.start(str(file), "TJK", bookmark, 1)
    assert date.fromordinal(table.game.first_day) == date(2023, 3, 1) and table.question is not None
    saved = saves.save(table.game, tmp_path / "game.article4")
    file.unlink()
    assert saves.load(saved).digest() == table.game.digest()


@pytest.mark.parametrize("value", ["5", "majority", "[aid]", "[]", "null"])
@pytest.mark.parametrize("line", ["start: 2001-03-01\nevents: %s", "organisations: {COMPACT: {charter: {votes: %s}}}"])
def test_a_voting_rule_does_not_change_the_message_about_a_section_of_the_wrong_type(line, value):
    messages = []
    for voting in ("", "voting: ballot"):
        with pytest.raises(ScenarioError) as refused:
            load_text(f"format: 5\nextends: tutorial\n{line % value}\n{voting}\n", "a.yaml")
        messages.append(str(refused.value))
    assert messages[0] == messages[1]


@pytest.mark.parametrize(
    ("day", "written", "key"),
    [("2001-03-01", "3/1/2001", "start"), ("2001-03-01", "2001-02-30", "start"), ("2001-05-01", "01.05.2001", "at")],
)
def test_a_miswritten_day_is_reported_once_where_it_stands(day, written, key):
    with pytest.raises(ScenarioError) as refused:
        load_text(SMALL.replace(day, written), "a.yaml")
    assert [(fault.key, fault.path[-1]) for fault in refused.value.faults if fault.severity == "error"] == [("bad-value", key)]
