"""Finding, reading, merging and setting: which file is meant, what its pieces come to, and what `--set` may touch."""

import json
import math
import subprocess
import sys
from pathlib import Path
from typing import get_origin

import pytest

from sim.scenario import build as building
from sim.scenario.build import build
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load, load_text
from sim.scenario.models.schema import Scenario
from sim.scenario.reader import discovery as finding
from sim.scenario.reader.discovery import find, scenario_folder, shipped
from sim.scenario.reader.merged_source import MERGED

pytestmark = pytest.mark.extended

ROOT = Path(__file__).resolve().parents[2]
WORLDS = ROOT / "tests" / "worlds"
SIX = WORLDS / "six.yaml"


def refused(name, *overrides: str) -> tuple:
    """The errors with which a scenario is refused."""
    with pytest.raises(ScenarioError) as caught:
        load(name, overrides)
    return tuple(fault for fault in caught.value.faults if fault.severity == "error")


# ------------------------------------------------------------------------------------------------------------ finding


def test_the_shipped_scenarios_are_found_by_id():
    assert "real-timeline" in shipped()
    assert find("real-timeline").name == "scenario.yaml"
    assert find("real-timeline").parent.name == "real-timeline"


def test_the_shipped_scenarios_are_found_from_anywhere(tmp_path):
    program = "from sim.scenario.reader.discovery import find; print(find('real-timeline').is_file())"
    environment = {"PYTHONPATH": str(ROOT), "PATH": ""}
    done = subprocess.run([sys.executable, "-c", program], cwd=tmp_path, env=environment, capture_output=True, text=True)
    assert done.stdout.strip() == "True", done.stderr


def test_scenarios_inside_the_package_come_before_those_of_a_checkout(tmp_path, monkeypatch):
    package = tmp_path / "sim"
    (tmp_path / "scenarios" / "beside").mkdir(parents=True)
    monkeypatch.setattr(finding.importlib.resources, "files", lambda name: package)
    assert scenario_folder() == tmp_path / "scenarios"
    (package / "_shipped" / "scenarios" / "inside").mkdir(parents=True)
    (package / "_shipped" / "scenarios" / "inside" / "scenario.yaml").touch()
    assert scenario_folder() == package / "_shipped" / "scenarios"
    assert shipped() == ("inside",)


def test_an_installation_without_scenarios_says_so(tmp_path, monkeypatch):
    monkeypatch.setattr(finding.importlib.resources, "files", lambda name: tmp_path / "sim")
    with pytest.raises(ScenarioError, match="no scenarios"):
        scenario_folder()


@pytest.mark.parametrize("name", ["real-timelin", "real_timeline", "REAL-TIMELINE"])
def test_a_misspelt_scenario_is_told_with_the_nearest(name):
    with pytest.raises(ScenarioError) as caught:
        find(name)
    (fault,) = caught.value.faults
    assert fault.key == "unknown-scenario"
    assert fault.suggestion == 'did you mean "real-timeline"?'


@pytest.mark.parametrize("name", ["", " ", "no/such/path", "zzzzzz", "a\0b", "../../etc"])
def test_what_is_no_scenario_is_refused_without_a_traceback(name):
    with pytest.raises(ScenarioError):
        find(name)


def test_a_folder_a_file_and_a_relative_path_are_found(tmp_path, monkeypatch):
    folder = tmp_path / "mine"
    folder.mkdir()
    (folder / "scenario.yaml").write_text("format: 2\n")
    assert find(folder) == folder / "scenario.yaml"
    assert find(folder / "scenario.yaml") == folder / "scenario.yaml"
    monkeypatch.chdir(tmp_path)
    assert find("mine") == Path("mine/scenario.yaml")
    with pytest.raises(ScenarioError, match=r"has no scenario\.yaml"):
        find(tmp_path)


def test_an_id_wins_over_a_folder_of_that_name(tmp_path, monkeypatch):
    (tmp_path / "real-timeline").mkdir()
    (tmp_path / "real-timeline" / "scenario.yaml").write_text("format: 2\n")
    monkeypatch.chdir(tmp_path)
    assert find("real-timeline").is_relative_to(ROOT)
    assert find("./real-timeline") == Path("real-timeline/scenario.yaml")


def test_every_shipped_scenario_loads():
    for name in shipped():
        assert load(name).scenario.id == name


# ------------------------------------------------------------------------------------------------------------ merging


def split_six(folder: Path) -> Path:
    """The world of six states spread over three files."""
    text = SIX.read_text(encoding="utf-8")
    states, pairs, events = (text.index(f"\n{section}:\n") for section in ("states", "pairs", "events"))
    (folder / "lands.yaml").write_text(text[states:pairs], encoding="utf-8")
    (folder / "events.yaml").write_text(text[events:], encoding="utf-8")
    main = text[:states] + text[pairs:events] + "\ninclude: [lands.yaml, events.yaml]\n"
    (folder / "scenario.yaml").write_text(main, encoding="utf-8")
    return folder


def test_a_scenario_in_several_files_is_the_same_scenario(tmp_path):
    whole, parts = load(SIX), load(split_six(tmp_path))
    assert build(whole).digest == build(parts).digest
    assert build(whole).space.digest() == build(parts).space.digest()


def test_every_section_with_entries_of_the_authors_own_may_be_spread_over_files():
    """Bar `map` and the like, whose keys are fixed."""
    sections = {name for name, field in Scenario.model_fields.items() if get_origin(field.annotation) is dict}
    assert sections - {"title"} <= set(MERGED)


def test_entries_of_one_section_may_come_from_several_files(tmp_path):
    folder = split_six(tmp_path)
    more = "more-riots:\n    at: 2006-01-01\n    crisis: {kind: unrest, target: BOR}\n"
    (folder / "more.yaml").write_text(f"events:\n  {more}", encoding="utf-8")
    main = folder / "scenario.yaml"
    main.write_text(main.read_text(encoding="utf-8").replace("events.yaml]", "events.yaml, more.yaml]"), encoding="utf-8")
    assert "more-riots" in load(folder).scenario.events
    (folder / "more.yaml").write_text(f"events:\n  {more.replace('BOR', 'BOW')}", encoding="utf-8")
    (fault,) = refused(folder)
    assert fault.place is not None and fault.place.file.endswith("more.yaml")
    assert (fault.place.line, fault.suggestion) == (4, 'did you mean "BOR"?')


def test_faults_of_all_included_files_are_told_together(tmp_path):
    folder = split_six(tmp_path)
    for name in ("lands.yaml", "events.yaml"):
        (folder / name).write_text("states: [\n", encoding="utf-8")
    assert {Path(fault.place.file).name for fault in refused(folder)} == {"lands.yaml", "events.yaml"}


@pytest.mark.parametrize(
    "include",
    ["[/etc/passwd]", "[../six.yaml]", '["a/b.yaml"]', "['..']", "['']", "[scenario.yaml]", "[lands.yaml, lands.yaml]"],
)
def test_only_files_of_the_same_folder_are_included_and_once(tmp_path, include):
    folder = split_six(tmp_path)
    main = folder / "scenario.yaml"
    text = main.read_text(encoding="utf-8").replace("[lands.yaml, events.yaml]", include)
    main.write_text(text, encoding="utf-8")
    assert {fault.key for fault in refused(folder)} & {"bad-include"}


def test_a_link_out_of_the_folder_is_not_followed(tmp_path):
    folder = tmp_path / "mine"
    folder.mkdir()
    split_six(folder)
    (tmp_path / "elsewhere.yaml").write_text("flags: {a: true}\n", encoding="utf-8")
    (folder / "lands.yaml").unlink()
    (folder / "lands.yaml").symlink_to(tmp_path / "elsewhere.yaml")
    assert [fault.key for fault in refused(folder)] == ["bad-include"]


def test_too_many_files_are_refused(tmp_path):
    folder = split_six(tmp_path)
    names = ", ".join(f"f{number}.yaml" for number in range(41))
    main = folder / "scenario.yaml"
    text = main.read_text(encoding="utf-8").replace("[lands.yaml, events.yaml]", f"[{names}]")
    main.write_text(text, encoding="utf-8")
    assert [fault.key for fault in refused(folder)] == ["bad-include"]


# ------------------------------------------------------------------------------------------------------------ setting


def after(*overrides: str) -> Scenario:
    """The world of six states with overrides."""
    return load(SIX, overrides).scenario


def test_set_replaces_one_value_and_nothing_else():
    plain, changed = load(SIX).scenario, after("states.CEL.stability=0.35")
    assert changed.states["CEL"].stability == 0.35
    rest = changed.model_dump()
    rest["states"]["CEL"]["stability"] = plain.model_dump()["states"]["CEL"]["stability"]
    assert rest == plain.model_dump()
    assert build(load(SIX)).digest != build(load(SIX, ["states.CEL.stability=0.35"])).digest


def test_set_reaches_every_kind_of_value():
    world = after(
        "parameters.vote_solidarity=1.2",
        "organisations.PACT.charter.votes.use_of_force.rule=majority",
        "organisations.PACT.charter.votes.accession={rule: unanimity}",
        "organisations.PACT.charter.in_case_of.revolt=force",
        "organisations.PACT.members.FEN={status: observer}",
        "organisations.PACT.chair=null",
        "organisations.PACT.name.en=The Treaty",
        "states.CEL.stability.2005-03-01=0.1",
        "states.CEL.stability.2008=0.6",
        "states.ARD.neighbours.2=EST",
        "pairs.ARD-BOR.affinity=-0.5",
        "pairs.CEL-FEN.affinity=0.4",
        "events.tulips.crisis.intensity=0.9",
        "span.to=2005-12-31",
        "flags.strait_closed=true",
        "capacity.crises=50",
        "events.embargo.at=2003-06-01",
        "events.gas.at=2003-01-01",
        "events.invasion.at=2003-08-08",
    )
    pact = world.organisations["PACT"]
    assert world.parameters == {"vote_solidarity": 1.2}
    assert pact.charter.votes["use_of_force"].rule == "majority"
    assert pact.charter.votes["use_of_force"].quorum == 0.66
    assert pact.charter.votes["accession"].rule == "unanimity"
    assert pact.charter.in_case_of["revolt"].may == "force"
    assert pact.members["FEN"].status == "observer"
    assert pact.chair is None
    assert pact.name["en"] == "The Treaty"
    assert world.states["CEL"].stability == {"2000": 0.5, "2005-03-01": 0.1, "2006": 0.4, "2008": 0.6}
    assert world.states["ARD"].neighbours == ["BOR", "CEL", "EST"]
    assert (world.pairs["ARD-BOR"].affinity, world.pairs["CEL-FEN"].affinity) == (-0.5, 0.4)
    assert world.events["tulips"].crisis.intensity == 0.9
    assert world.span.last.isoformat() == "2005-12-31"
    assert world.flags["strait_closed"] is True
    assert world.capacity.crises == 50


def test_the_last_of_two_settings_counts():
    assert after("states.CEL.stability=0.35", "states.CEL.stability=0.45").states["CEL"].stability == 0.45


@pytest.mark.parametrize(
    ("override", "key", "column", "suggestion"),
    [
        ("states.CEL.stabilty=0.3", "unknown-path", 12, 'did you mean "stability"?'),
        ("states.CLE.stability=0.3", "unknown-path", 8, 'did you mean "CEL"?'),
        ("stats.CEL.stability=0.3", "unknown-path", 1, 'did you mean "states"?'),
        ("parameters.vote_solidarty=1", "unknown-path", 12, 'did you mean "vote_solidarity"?'),
        ("organisations.PACT.charter.votes.use_of_farce.rule=majority", "unknown-path", 34, 'did you mean "use_of_force"?'),
        ("organisations.PACT.members.FNE={}", "unknown-path", 28, 'did you mean "FEN"?'),
        ("pairs.BOR-ARD.affinity=0", "unknown-path", 7, 'did you mean "ARD-BOR"?'),
        ("states.CEL.stability.value=0.3", "unknown-path", 22, None),
        ("states.DUN.stability.2001=0.3", "unknown-path", 22, None),
        ("states.ARD.neighbours.9=EST", "unknown-path", 23, None),
        ("states.CEL.stability.x.y.z=0.3", "unknown-path", 22, None),
        ("include=[a.yaml]", "unknown-path", 1, None),
        ("format=1", "unknown-path", 1, None),
        ("states.CEL.stability", "bad-override", 1, None),
        ("=3", "bad-override", 1, None),
        ("", "bad-override", 1, None),
        ("states.CEL.stability=", "bad-override", 22, None),
        ("states.CEL.stability=high", "wrong-type", 22, None),
        ("states.CEL.stability=1.5", "out-of-range", 22, None),
        ("states.CEL.stability= [1", "syntax", 23, None),
        ("states.CEL.stability=!!python/object:a.b {}", "tag", 22, None),
        ("states.CEL.stability=.inf", "number-not-finite", 22, None),
        ("states.CEL.stability=[1, x, {}]", "wrong-type", 22, None),
        ("organisations.PACT.chair=FENN", "unknown-state", 26, 'did you mean "FEN"?'),
        ("organisations.PACT.charter.votes.aid=balot", "bad-value", 38, None),
        ("events.batken.at=1899-01-01", "outside-span", 18, None),
        ("states.CEL=5", "wrong-type", 12, None),
        ("span.to=1990-01-01", "bad-value", None, None),
        ("events.new-leader.do.0.leader.state=XXX", "unknown-state", None, None),
    ],
)
def test_a_faulty_setting_is_one_error_that_shows_the_argument(override, key, column, suggestion):
    faults = refused(SIX, override)
    assert [fault.key for fault in faults] == [key], [fault.render() for fault in faults]
    (fault,) = faults
    if column is not None:
        assert (fault.place.file, fault.place.line, fault.place.column) == ("--set", 1, column)
        assert fault.source_line == override
    if suggestion is not None:
        assert fault.suggestion == suggestion


def test_a_faulty_setting_and_a_faulty_file_are_told_together():
    bad = ROOT / "tests" / "scenario" / "bad" / "unknown_key.yaml"
    assert [fault.key for fault in refused(bad, "states.ALF.gpd=5")] == ["unknown-path", "unknown-key"]


def test_a_shipped_scenario_is_found_from_a_folder_that_is_no_more(tmp_path, monkeypatch):
    gone = tmp_path / "gone"
    gone.mkdir()
    monkeypatch.chdir(gone)
    gone.rmdir()
    assert load("tutorial").scenario.id == "tutorial"


# ------------------------------------------------------------------------------------------------------------- digest


def digest_of(text: str) -> str:
    """The digest of the world in a text."""
    return build(load_text(text)).digest


def reworded(node: object, key: str = "") -> object:
    """Data with other words wherever only a reader sees them: texts, sources, notes."""
    if isinstance(node, dict):
        if node and set(node) <= {"en", "ru"}:
            return {language: f"{words}, in other words" for language, words in node.items()} | {"ru": "Иначе"}
        return {name: reworded(value, name) for name, value in node.items()}
    if isinstance(node, list):
        return [reworded(value) for value in node]
    return f"{node}, revised" if key in ("source", "note") and isinstance(node, str) else node


@pytest.mark.parametrize("world", [SIX, "real-timeline", "tutorial", "siberia"])
def test_words_that_a_run_does_not_read_leave_the_digest_as_it_is(world):
    files = {"include", "extends", "remove", "replace", "bookmarks", "cards"}  # no run reads a card, and each has little room
    plain = load(world).scenario.model_dump(mode="json", by_alias=True, exclude_unset=True, exclude=files)
    other = reworded(plain) | {"id": "renamed", "expect": {}}
    for document in (plain, other):  # the conditions of a bookmark's goals are compiled with the script
        document |= load(world).scenario.model_dump(mode="json", by_alias=True, exclude_unset=True, include={"bookmarks"})
    for state in other["states"].values():
        state |= {"playable": True, "difficulty": "hard"}
    for name, state in plain["states"].items():  # conditions and `former_capitals` refer to a capital by its English name
        other["states"][name]["capital"]["name"]["en"] = state["capital"]["name"]["en"]
    other["map"] = plain.get("map", {}) | {"longitude": 12.0, "latitude": 34.0}
    assert other["title"] != plain["title"]
    assert digest_of(json.dumps(other)) == digest_of(json.dumps(plain)) == build(load(world)).digest


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("credibility: 0.8", "credibility: 0.81"),
        ("id: six", "id: six\nparameters: {planned_peacekeepers: 2000}"),
        ("CEL", "CEM"),
    ],
)
def test_what_a_run_reads_changes_the_digest(old, new):
    text = SIX.read_text(encoding="utf-8")
    assert old in text
    assert digest_of(text.replace(old, new)) != digest_of(text)


def test_the_digest_is_that_of_the_content():
    text = SIX.read_text(encoding="utf-8")
    assert digest_of(text) == digest_of("# a comment\n" + text.replace("0.70", "0.7"))
    assert len(digest_of(text)) == 64


def test_the_last_digit_of_the_machines_mathematics_is_not_in_the_digest(monkeypatch):
    before = build(load(SIX)).digest
    circle = building.great_circle
    monkeypatch.setattr(building, "great_circle", lambda *places: math.nextafter(circle(*places), math.inf))
    assert build(load(SIX)).digest == before


def test_the_digest_does_not_change_from_run_to_run():
    program = (
        "from sim.scenario.load import load; from sim.scenario.build import build\n"
        "start = build(load('tests/worlds/six.yaml')); print(start.digest, start.space.digest())"
    )
    found = set()
    for seed in ("1", "2"):
        environment = {"PYTHONPATH": str(ROOT), "PYTHONHASHSEED": seed, "NUMBA_DISABLE_JIT": "1", "PATH": ""}
        done = subprocess.run([sys.executable, "-c", program], cwd=ROOT, env=environment, capture_output=True, text=True)
        assert done.returncode == 0, done.stderr
        found.add(done.stdout)
    assert len(found) == 1


def test_what_is_loaded_validates_again_from_its_own_json():
    scenario = load(SIX).scenario
    again = load_text(json.dumps(scenario.model_dump(mode="json", by_alias=True, exclude_unset=True))).scenario
    assert again == scenario
