"""A file means the same at any depth of `extends`, under `--set`, in a comparison and after an edit; and its remedies work."""

import json
import re
from datetime import date
from pathlib import Path

import pytest

from sim.authoring.checks.check import report
from sim.cli import main
from sim.experiments.comparison.changes import scenario_changes
from sim.game import Game
from sim.game.core.setup import Setup
from sim.game.watch.history import History
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.load import examine, load, load_text
from sim.scenario.merging.resolve import resolve
from sim.scenario.own_entries import own_entries
from sim.scenario.record.late_start import build_at_start

pytestmark = pytest.mark.extended

START = "start: 2001-03-01\n"
WAR = "events:\n  war: {at: %s, crisis: {kind: aggression, target: VAL, by: ESK, men: 9000}}\n"
VETO = "  veto: {at: 2001-04-01, do: [{amend: {organisation: COMPACT, set: {votes: {use_of_force: unanimity}}}}]}\n"
STRICT = "organisations: {COMPACT: {charter: {votes: {use_of_force: unanimity}}}}\n"


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def write(name, parent, lines=""):
    Path(name).parent.mkdir(exist_ok=True)
    Path(name).write_text(f"format: 6\nextends: {parent}\n{lines}", encoding="utf-8")
    return name


def digest(name, *overrides):
    return hash(Run(build_at_start(load(name, overrides)), 1).finish()[0].tobytes())


def faults(name, *overrides):
    return [(fault.severity, fault.key) for fault in examine(name, overrides).faults]


def rule_on_troops(name, *overrides):
    game = Game.start(name, 1, {}, overrides=overrides)
    game.advance(date(2001, 4, 20), answers=False)
    return game.space.world.procedures[game.names.organisation("COMPACT"), kinds.USE_OF_FORCE]


def compared(capsys, *arguments):
    assert main(["compare", *arguments, "--runs", "2", "--jobs", "1", "--partings", "0", "--out", "out"]) == 0
    return " ".join("".join(capsys.readouterr()).split())


@pytest.mark.parametrize("start", ["", START])
@pytest.mark.parametrize("voting", ["", "voting: ballot\n", "voting: 2/3\n"])
def test_a_file_its_empty_children_its_flat_copy_and_its_override_are_one_scenario(start, voting):
    events = WAR % "2001-05-01" + VETO
    wanted = digest(write("parent.yaml", "tutorial", start + voting + events))
    write("child.yaml", "parent.yaml")
    Path("flat.yaml").write_text(resolve(write("grandchild.yaml", "child.yaml")).text(), encoding="utf-8")
    overrides = [line.replace(": ", "=") for line in (start + voting).splitlines()]
    assert digest("grandchild.yaml") == digest("flat.yaml") == wanted
    assert digest(write("bare.yaml", "tutorial", events), *overrides) == wanted
    assert own_entries(load("grandchild.yaml")) == own_entries(load("parent.yaml")) == {"events": ["war"]}
    assert rule_on_troops("grandchild.yaml")["rule"] == kinds.UNANIMITY


@pytest.mark.parametrize("start", ["", START])
def test_the_nearer_file_decides_the_voting_rule(start):
    write("ballot.yaml", "tutorial", start + "voting: ballot\n")
    assert rule_on_troops(write("strict.yaml", "ballot.yaml", STRICT))["rule"] == kinds.UNANIMITY
    assert "change-undone" not in {one.fault.key for one in report("strict.yaml").findings}
    assert rule_on_troops("ballot.yaml", "organisations.COMPACT.charter.votes.use_of_force=unanimity")["rule"] == kinds.UNANIMITY
    write("veto.yaml", "tutorial", f"{start}events:\n{VETO}")
    assert rule_on_troops(write("again.yaml", "veto.yaml", "voting: ballot\n"))["rule"] == kinds.SIMPLE_MAJORITY


@pytest.mark.parametrize(
    ("written", "rule"),
    [
        ("2/3", "2/3"),
        ("two thirds", "2/3"),
        ("Two-thirds majority", "2/3"),
        ("majority", "majority"),
        ("unanimous", "unanimity"),
        ("two\xa0thirds", "2/3"),
        ("two\u2011thirds", "2/3"),
    ],
)
def test_a_voting_rule_is_read_as_people_type_it(written, rule):
    assert resolve(write("a.yaml", "tutorial", f"voting: {written}\n")).written.value(
        ("organisations", "COMPACT", "charter", "votes", "use_of_force", "rule")
    ) == rule  # fmt: skip


@pytest.mark.parametrize("written", ["veto", "qualified majority", "1/3", "5/4", "0.66"])
def test_every_rule_that_a_refused_one_suggests_is_accepted(written):
    (fault,) = examine(write("a.yaml", "tutorial", f"voting: {written}\n")).faults
    suggested = re.findall("`(.+?)`", fault.suggestion)
    assert fault.place.line == 3 and len(suggested) >= 2
    assert all(faults(write("a.yaml", "tutorial", f"voting: {rule}\n")) == [] for rule in suggested)


@pytest.mark.parametrize(
    ("parent", "child", "overrides"),
    [(START, WAR % "2001-02-01", ()), (WAR % "2001-02-01", START, ()), ("", WAR % "2001-02-01", ("start=2001-03-01",))],
    ids=["inherited start", "inherited event", "override"],
)
def test_an_event_before_the_start_is_reported_wherever_either_is_written(parent, child, overrides):
    write("parent.yaml", "tutorial", parent)
    (fault,) = examine(write("child.yaml", "parent.yaml", child), overrides).faults
    assert fault.key == "before-start" and "2001-02-01" in fault.source_line
    day = re.search("`start: (.+?)`", fault.suggestion)[1]
    for name in ("parent.yaml", "child.yaml"):
        Path(name).write_text(Path(name).read_text().replace("2001-03-01", day))
    assert faults("child.yaml", *(one.replace("2001-03-01", day) for one in overrides)) == []


def test_a_comparison_keeps_its_baselines_crisis_and_says_that_the_periods_differ(capsys):
    early, late = write("early.yaml", "tutorial", WAR % "2001-02-01"), write("late.yaml", "tutorial", START + WAR % "2001-05-01")
    told = compared(capsys, early, late)
    assert json.loads(Path("out/early/summary.json").read_bytes())["first_day"] == "2000-10-01"
    assert "different periods (early from 2000-10-01 to 2001-12-31; late from 2001-03-01 to 2001-12-31)" in told


@pytest.mark.parametrize(("last_day", "is_aligned"), [("2003-12-31", True), ("2001-09-30", False)])
def test_a_comparison_aligns_the_ends_or_warns(last_day, is_aligned, capsys):
    told = compared(capsys, "tutorial", write("a.yaml", "tutorial", f"{START}span: {{to: {last_day}}}\n"))
    assert ("different periods" not in told) == is_aligned


def test_a_comparison_of_rules_names_the_amendment_that_overrules_both(capsys):
    told = compared(capsys, write("a.yaml", "tutorial", f"{START}events:\n{VETO}"), "--ballot")
    assert "events.veto amends the voting rule, so from 2001-04-01" in told and "rule-amended" in told
    assert faults(write("a.yaml", "tutorial", START), "voting=ballot") == []


def test_only_what_affects_a_run_is_a_change():
    mine = load(write("a.yaml", "tutorial", START + WAR % "2001-05-01" + "states: {ESK: {playable: true, briefing: Hello.}}\n"))
    assert [one.path for one in scenario_changes(load("tutorial", ["start=2001-03-01"]).scenario, mine.scenario)] == [
        "events.war"
    ]


def test_a_new_game_follows_the_files_and_an_open_history_keeps_its_own(monkeypatch):
    write("parent.yaml", "tutorial", "states: {VAL: {active_military: 1000}}\n")
    history = History(Setup(write("mine.yaml", "parent.yaml")))
    write("parent.yaml", "tutorial", "states: {VAL: {active_military: 2000}}\n")
    write("other/mine.yaml", "tutorial", "states: {VAL: {active_military: 3000}}\n")
    games = [history.game_on(history.first_day, "VAL"), Game.start("mine.yaml", 1, {})]
    monkeypatch.chdir("other")
    games.append(Game.start("mine.yaml", 1, {}))
    assert [game.snapshot.state("active_military", "VAL") for game in games] == [1000, 2000, 3000]


@pytest.mark.parametrize(
    ("name", "title"), [("Überfall", "Überfall"), ("вторжение_2023", "Вторжение 2023"), ("Invasio\u0301n", "Invasión")]
)
def test_a_title_keeps_every_letter_of_the_files_name(name, title):
    assert load(write(f"{name}.yaml", "tutorial")).scenario.title["en"] == title


def test_a_name_with_two_meanings_is_refused_with_a_remedy_that_works(capsys):
    write("tutorial.yaml", "tutorial", WAR % "2001-05-01")
    assert faults("tutorial.yaml") == []
    (fault,) = examine(write("second.yaml", "tutorial")).faults
    parent = re.search("`extends: (.+?)`", fault.suggestion)[1]
    assert faults(write("second.yaml", parent)) == [] and "war" in load("second.yaml").scenario.events
    assert main(["check", "tutorial"]) == 1 and "write ./tutorial.yaml" in capsys.readouterr().err
    assert main(["check", "./tutorial.yaml"]) == 0 and "also names" not in capsys.readouterr().err


@pytest.mark.parametrize(("state", "day", "successor"), [("RUS", "1996-08-09", "putin_2000"), ("UKR", "2005-02-01", None)])
def test_a_ruler_without_a_policy_is_reported_and_each_remedy_changes_the_course(state, day, successor):
    text = f"events:\n  new: {{at: {day}, do: [{{leader: {{state: {state}, name: Ivan Novy%s}}}}%s]}}\n"

    def outcome(lines):
        found = [one.fault for one in report(write("a.yaml", "real-timeline", lines)).findings]
        game = Game.start("a.yaml", 1, {})
        game.advance(date(int(day[:4]) + 4, 12, 31), answers=False)
        world = game.space.world
        is_on_course = bool(world.governments["on_course"][game.names.state(state)])
        assert successor is None or bool(world.events["fired"][game.names.event(successor)]) == is_on_course
        return [fault for fault in found if fault.key == "ruler-without-policy"], is_on_course

    (fault,), is_on_course = outcome(text % ("", ""))
    character, regime, effect = re.findall("`(.+?)`", fault.suggestion)
    assert is_on_course and "still follows on" in fault.message
    assert outcome(text % (f", {regime}", "")) == outcome(text % ("", f", {{{effect}}}")) == ([], False)
    assert outcome(text % (f", {character}", "")) == ([], False)


def test_events_of_one_day_happen_in_the_order_of_the_file():
    event = "  %s: {at: 2001-05-01, do: [{set: {variable: last, to: %d}}]}\n"
    text = "format: 6\nextends: tutorial\nvariables: {last: 0}\nevents:\n" + event % ("b", 1) + event % ("a", 2)
    names = load_text(text).names
    assert names.event("b") + 1 == names.event("a")
