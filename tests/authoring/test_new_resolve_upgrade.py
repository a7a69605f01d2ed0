"""`new`, `resolve` and `upgrade`: a start that runs, a flat result with its sources, an older format written anew."""

import json
import shutil
from pathlib import Path

import pytest
from project.gate.cases import variants_for_release

from sim.authoring.checks.check import report
from sim.authoring.upgrade import upgraded
from sim.cli import main
from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.migration.upgrade import STEPS
from sim.scenario.reader.discovery import SCHEMA_FILE, scenario_folder, shipped
from sim.scenario.reader.formats import FORMAT

pytestmark = pytest.mark.extended

MINIMAL = (Path(__file__).resolve().parents[1] / "worlds/minimal.yaml").read_text(encoding="utf-8")


def test_a_new_world_is_clean_and_lives_and_tells_its_story(tmp_path, capsys):
    assert main(["new", "my-world", "--into", str(tmp_path)]) == 0
    assert "next: article4 check" in capsys.readouterr().out
    folder = tmp_path / "my-world"
    assert (folder / SCHEMA_FILE).is_file()
    assert [one.render() for one in report(folder).findings] == []
    for crises in ("scripted", "both"):
        run = Run(build(load(folder), crises=crises), 1)
        run.finish()
        assert run.fault is None
    assert main(["check", "--expect", str(folder), "--quiet"]) == 0
    assert load(folder).scenario.id == "my-world"


@variants_for_release
@pytest.mark.parametrize("parent", shipped())
def test_a_new_world_from_any_shipped_one_is_clean(parent, tmp_path, capsys):
    assert main(["new", "mine", "--from", parent, "--into", str(tmp_path)]) == 0
    path = tmp_path / "mine"
    assert [one.render() for one in report(path).findings] == []
    found = load(path).scenario
    assert found.id == "mine" and found.events["mine-attack"].crisis.target == found.play


def test_a_new_world_holds_a_copy_of_the_one_that_it_changes(tmp_path, monkeypatch):
    """With all that it includes and extends; so it can be passed on, and the old one may go."""
    old = tmp_path / "old place"
    (old / "deeper").mkdir(parents=True)
    (old / "deeper" / "scenario.yaml").write_text(MINIMAL, encoding="utf-8")
    (old / "more.yaml").write_text("variables: {here: 1}\n", encoding="utf-8")
    (old / "notes.txt").write_text("not of the world", encoding="utf-8")
    middle = "format: 2\nid: middle\ntitle: M\nextends: deeper\ninclude: [more.yaml]\n"
    for name in ("scenario.yaml", "by itself.yaml"):
        (old / name).write_text(middle, encoding="utf-8")
    before = build(load(old))
    monkeypatch.chdir(tmp_path)
    assert main(["new", "from-folder", "--from", "old place"]) == 0
    assert main(["new", "from-file", "--from", "old place/by itself.yaml", "--into", "worlds"]) == 0
    shutil.rmtree(old)
    for place in (Path("from-folder"), Path("worlds/from-file")):
        moved = place.rename(place.with_name(f"{place.name}-moved"))
        found = load(moved)
        assert (found.scenario.focus, found.scenario.variables) == ("PACT", {"here": 1.0})
        assert build(found).names.states == before.names.states
        assert not list(moved.rglob("notes.txt"))
        assert [one.render() for one in report(moved).findings] == []


def test_a_new_world_from_a_path_to_a_shipped_one_names_it(tmp_path):
    assert main(["new", "mine", "--from", str(scenario_folder() / "tutorial"), "--into", str(tmp_path)]) == 0
    assert "extends: tutorial\n" in (tmp_path / "mine" / "scenario.yaml").read_text(encoding="utf-8")


def test_a_new_world_may_be_named_by_a_path_whose_last_part_is_its_id(tmp_path, monkeypatch, capsys):
    (tmp_path / "here").mkdir()
    monkeypatch.chdir(tmp_path / "here")
    for arguments, folder in (
        ([str(tmp_path / "some where" / "far"), "--from", "tutorial"], "some where/far"),
        (["../up"], "up"),
        (["below/near/", "--into", "worlds"], "here/worlds/below/near"),
    ):
        assert main(["new", *arguments]) == 0
        assert load(tmp_path / folder).scenario.id == Path(folder).name
    assert f"article4 check '{tmp_path / 'some where' / 'far'}'\n" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("arguments", "told"),
    [
        (["no id"], "is not a valid id"),
        (["../no id"], '"no id" is not a valid id'),
        (["up/.."], "is not a valid id"),
        (["/"], "is not a valid id"),
        (["./there/"], "already exists"),
        (["there"], "already exists"),
        (["x", "--from", "reel-timeline"], 'did you mean "real-timeline"'),
    ],
)
def test_what_cannot_be_begun_is_told_and_nothing_is_written(arguments, told, tmp_path, capsys):
    (tmp_path / "there").mkdir()
    assert main(["new", *arguments, "--into", str(tmp_path)]) == 1
    assert told in capsys.readouterr().err
    assert [path.name for path in tmp_path.rglob("*")] == ["there"]


def test_the_flat_result_loads_to_the_same_world(tmp_path, capsys):
    assert main(["new", "one", "--into", str(tmp_path)]) == 0
    assert main(["new", "two", "--from", str(tmp_path / "one"), "--into", str(tmp_path)]) == 0
    capsys.readouterr()
    assert main(["show", "scenario", str(tmp_path / "two")]) == 0
    flat = tmp_path / "flat.yaml"
    flat.write_text(capsys.readouterr().out, encoding="utf-8")
    whole, again = build(load(tmp_path / "two")), build(load(flat))
    assert (whole.space.digest(), whole.setting_buffer.tobytes()) == (again.space.digest(), again.setting_buffer.tobytes())


def test_where_a_value_came_from_is_told_step_by_step(tmp_path, capsys):
    assert main(["new", "one", "--into", str(tmp_path)]) == 0
    assert main(["new", "two", "--from", str(tmp_path / "one"), "--into", str(tmp_path)]) == 0
    with (tmp_path / "two" / "scenario.yaml").open("a", encoding="utf-8") as file:
        file.write("organisations: {PACT: {charter: {votes: {aid: 2/3}}}}\n")
    capsys.readouterr()
    path = "organisations.PACT.charter.votes.aid"
    assert main(["show", "scenario", str(tmp_path / "two"), "--why", path, "--set", f"{path}=unanimity"]) == 0
    lines = capsys.readouterr().out.splitlines()
    assert lines[0] == path
    assert "one/scenario.yaml line" in lines[1] and lines[1].endswith('given "majority"')
    assert "two/scenario.yaml line" in lines[2] and lines[2].endswith('given "2/3"')
    assert lines[3].startswith(" -> --set")
    assert main(["show", "scenario", str(tmp_path / "two"), "--why", path, "--json"]) == 0
    assert [step["stands"] for step in json.loads(capsys.readouterr().out)["steps"]] == [False, True]
    assert main(["show", "scenario", str(tmp_path / "two"), "--why", "states.MID.readiness"]) == 0
    assert capsys.readouterr().out.splitlines()[1] == " -> nowhere: not set, so the default applies: 0.3"
    assert main(["show", "scenario", str(tmp_path / "two"), "--why", "states.MID.stabilty"]) == 1
    assert 'did you mean "stability"' in capsys.readouterr().err


OLD_CHARTER = """    charter:
      instruments: [consultation, statement, mission, material_aid, rapid_reaction_force, collective_defence]
      tasks: [repel_aggression, counter_terror]  # what the force is for
      council:
        use_of_force: {rule: consensus, quorum: 0.66 }
        aid: {rule: simple_majority}

"""
BEFORE, AFTER = MINIMAL[: MINIMAL.index("    charter:")], MINIMAL[MINIMAL.index("units:") :]
FORMAT_1 = f"{BEFORE}{OLD_CHARTER}{AFTER}".replace("format: 2\n", "format: 1\n").replace(
    "pairs:", "map: {longitude: 40.0, latitude: 50.0}  # seen from the river\npairs:"
)  # fmt: skip


def test_format_1_is_upgraded_and_its_comments_stay(tmp_path, capsys):
    path = tmp_path / "world.yaml"
    path.write_text(FORMAT_1, encoding="utf-8")
    assert main(["upgrade", str(path), "--dry-run"]) == 0
    shown = capsys.readouterr().out
    assert path.read_text(encoding="utf-8") == FORMAT_1
    assert "+format: 9" in shown
    assert main(["upgrade", str(path)]) == 0
    assert "13 changes" in capsys.readouterr().out
    text = path.read_text(encoding="utf-8")
    assert text.count("# seen from the river") == 1
    assert load(path).scenario.map.longitude == 40.0
    assert main(["upgrade", str(path)]) == 0
    assert "nothing to do" in capsys.readouterr().out
    assert path.read_text(encoding="utf-8") == text
    assert text.count("# what the force is for") == 1 and "format: 9\n" in text


def test_a_folder_is_upgraded_with_what_it_includes(tmp_path):
    main_text = FORMAT_1[: FORMAT_1.index("states:")].replace("format: 1", "format: 1 # old\ninclude: [rest.yaml]")
    (tmp_path / "scenario.yaml").write_text(main_text, encoding="utf-8")
    (tmp_path / "rest.yaml").write_text(FORMAT_1[FORMAT_1.index("states:") :], encoding="utf-8")
    found = upgraded(str(tmp_path))
    assert [len(one.changes) for one in found] == [2, 11]
    assert main(["upgrade", str(tmp_path)]) == 0
    assert "format: 9 # old" in (tmp_path / "scenario.yaml").read_text(encoding="utf-8")
    assert load(tmp_path).scenario.organisations["PACT"].charter.votes["use_of_force"].quorum == 0.66


@pytest.mark.parametrize("text", ["id: a\n", "format: 0\n", "format: 99\nid: a\n", "format: one\nid: a\n", "- a\n", "a: [\n"])
def test_what_cannot_be_upgraded_is_told_and_left_alone(text, tmp_path, capsys):
    path = tmp_path / "world.yaml"
    path.write_text(text, encoding="utf-8")
    assert main(["upgrade", str(path)]) == 1
    assert "world.yaml:" in capsys.readouterr().err
    assert path.read_text(encoding="utf-8") == text
    assert [one.name for one in tmp_path.iterdir()] == ["world.yaml"]


def test_there_is_a_step_from_each_older_format():
    assert [step.of for step in STEPS] == list(range(1, FORMAT))


def test_the_shipped_worlds_are_of_the_present_format():
    assert [upgraded(name) for name in shipped()] == [[] for _ in shipped()]


OLD_BALLOT = """format: 1
id: earlier-ballot
title: June 2010 under a ballot
extends: real-timeline
remove: [events.amendments_2010]
replace: [expect, organisations.CSTO.charter.council.aid]
organisations:
  CSTO:
    charter:
      notice_months: 12        # a year to think it over
events:
  ballot_2010:
    title: A ballot of two thirds
    at: 2010-05-08
    do:
      - amend:
          organisation: CSTO
          set: {scope: [external, internal], stability_threats: true, consideration_days: 1, session_month: 12}
          council:
            use_of_force: {rule: ballot, majority: 0.667, quorum: 0.667, limited_format: true}
            aid: {rule: ballot, majority: 0.667, quorum: 0.667, limited_format: true}
            statement: {rule: ballot, majority: 0.667, quorum: 0.667, limited_format: true}
expect:
  nobody_comes_under_unanimity:
    share: "in_force(CSTO)"
    at_least: 0.0
    set: ["organisations.CSTO.charter.exclusivity=strict", organisations.CSTO.charter.council.aid.rule=unanimity]  # as some say
  more_are_asked:
    share: "in_force(CSTO)"
    at_least: 0.0
    set:
      - organisations.CSTO.charter.scope=[external, internal]   # riots too
      - parameters.invite_threshold=6
"""


def test_a_world_of_format_1_that_extends_a_shipped_one_says_what_it_said(tmp_path):
    """The ballot of 2010 as format 1 had it gets the law of the one that is shipped; what its expectations set comes along."""
    path = tmp_path / "world.yaml"
    path.write_text(OLD_BALLOT, encoding="utf-8")
    assert main(["upgrade", str(path)]) == 0
    text, found = path.read_text(encoding="utf-8"), load(path).scenario
    shipped_one = load("ballot-2010").scenario
    assert found.events["ballot_2010"].do[0] == shipped_one.events["ballot_2010"].do[0]
    now, before = found.organisations["CSTO"].charter, shipped_one.organisations["CSTO"].charter
    assert now == before.model_copy(update={"exit_months": now.exit_months}) and now.exit_months == 12.0
    assert "replace: [expect]\n" in text, "the world below says nothing of votes on aid that could be taken out"
    for note in ("# a year to think it over", "# as some say", "# riots too"):
        assert text.count(note) == 1
    strict, wide = (load(path, found.expect[name].set).scenario.organisations["CSTO"].charter for name in found.expect)
    assert (strict.other_alliances, strict.votes["aid"].rule) == ("none", "unanimity")
    assert "force" in wide.in_case_of["revolt"].may and wide.in_case_of["trafficking"] == now.in_case_of["trafficking"]


def test_an_amendment_set_for_an_expectation_is_left_to_its_author(tmp_path, capsys):
    path = tmp_path / "world.yaml"
    said = "organisations.CSTO.charter.exclusivity=strict"
    path.write_text(OLD_BALLOT.replace(said, "events.ballot_2010.do.0.amend.set.scope=[external]"), encoding="utf-8")
    assert main(["upgrade", str(path)]) == 1
    assert "change it manually" in capsys.readouterr().err
