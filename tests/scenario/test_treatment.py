"""Each diagnostic has one class, and every way of loading a scenario applies it."""

import ast
import inspect
import json
import shutil
import warnings
from pathlib import Path

import pytest

from sim import lab
from sim.authoring.checks.check import report
from sim.authoring.checks.passes.registry import ADVISING_PASSES
from sim.cli import main
from sim.game import Game, Table
from sim.model import AllianceModel, start_of
from sim.scenario import load as loading
from sim.scenario.diagnostic_codes import ADVISE, ANSWER, CLASS_OF, ENTRIES, REFUSE
from sim.scenario.errors import ScenarioError
from sim.scenario.load import examine, load, load_as_written, load_for_runs
from sim.scenario.reader.discovery import scenario_folder, shipped
from sim.utils.input_warnings import InputWarning

pytestmark = pytest.mark.extended

START = "start: 2023-03-01\n"
WAR = "events:\n  war: {at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 20000}}\n"
FEW = ("--runs", "2", "--jobs", "1", "--quiet")


def event(text):
    return f"events:\n  mine: {{at: 2023-05-01, {text}}}\n"


REFUSED = {
    "GDP in billions": ("wrong-unit", "states: {RUS: {gdp: 2000}}\n"),
    "GDP in trillions": ("wrong-unit", "states: {RUS: {gdp: 2}}\n"),
    "GDP with too many zeros": ("wrong-unit", "states: {TJK: {gdp: 20000000000000}}\n"),
    "a later GDP in billions": ("wrong-unit", "states: {RUS: {gdp: {1992: 460000000000, 2020: 1500}}}\n"),
    "population in millions": ("wrong-unit", "states: {TJK: {population: 10.1}}\n"),
    "dotted thousands": ("dotted-thousands", WAR.replace("20000", "20.000")),
    "more soldiers than people": ("absurd-strength", "states: {TJK: {active_military: 88000000}}\n"),
    "no attacker": ("no-aggressor", WAR.replace("by: AFG, ", "")),
    "a base's date": ("change-overridden", "bases: {manas: {until: 2024-12-31}}\n"),
    "a cut title": ("cut-text", "title: War #2 of the decade\n"),
    "a cooldown that cannot apply": ("conflicting-key", event("cooldown: 30, do: [message: {text: Hello}]")),
    "no such crisis": ("no-crisis", event("if: crisis_open(mine), do: [message: {text: Hello}]")),
    "a state's own land": ("own-land", 'questions:\n  q: {title: Kept, expression: "owns(UKR, UA-CRIMEA)"}\n'),
}
ANSWERED = {
    "attack-not-delivered": ("at most", WAR.replace("AFG", "JPN").replace("TJK", "RUS")),
    "retired-parameter": ("will_halted", WAR + "parameters: {will_halted: 0.01}\n"),
    "change-unread": ("cannot affect a run", event("do: [shift: {lift: TJK, by: 0.5}]")),
}


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def what_if(lines, name="mine.yaml", start=START):
    Path(name).parent.mkdir(exist_ok=True)
    Path(name).write_text(f"format: 9\nextends: real-timeline\n{start}{lines}", "utf-8")
    return name


def refusal_of(load_it):
    with pytest.raises(ScenarioError) as caught:
        load_it()
    return caught.value.faults[0]


def test_each_code_is_declared_once():
    assert len(CLASS_OF) == len(ENTRIES) and set(CLASS_OF.values()) == {REFUSE, ANSWER, ADVISE}


@pytest.mark.parametrize("one", ADVISING_PASSES, ids=lambda one: one.__name__)
def test_a_pass_that_loading_leaves_out_finds_only_advice(one):
    definitions = {node.name: node for node in ast.parse(inspect.getsource(inspect.getmodule(one))).body if hasattr(node, "name")}
    reached, words = [one.__name__], set()
    for name in reached:
        for node in ast.walk(definitions[name]):
            value = one.__globals__.get(node.id) if isinstance(node, ast.Name) else getattr(node, "value", None)
            words |= {value} if isinstance(value, str) else set()
            reached += [node.id] if isinstance(node, ast.Name) and node.id in definitions and node.id not in reached else []
    words.discard("bad-border")  # it is only looked for
    assert {CLASS_OF[word] for word in words & CLASS_OF.keys() if "-" in word} <= {ADVISE}


@pytest.mark.parametrize(("code", "lines"), REFUSED.values(), ids=REFUSED)
def test_a_misread_file_is_refused_until_a_comment_gives_a_reason(code, lines):
    fault = refusal_of(lambda: load_for_runs(what_if(lines)))
    assert (fault.key, fault.place.file, fault.severity) == (code, "mine.yaml", "error") and fault.lift in fault.render()
    assert [one.fault for one in report("mine.yaml").findings if one.fault.severity == "error"] == [fault]
    assert load_as_written("mine.yaml").scenario.id == "mine"
    text = Path("mine.yaml").read_text("utf-8").split("\n")
    for comment, is_lifted in ((f"# article4: ignore[{code}]", False), (f"# article4: ignore[{code}] it is meant", True)):
        Path("mine.yaml").write_text("\n".join([*text[: fault.place.line - 1], comment, *text[fault.place.line - 1 :]]), "utf-8")
        assert (not examine("mine.yaml", is_played=False).refusals) == is_lifted


DOORS = {
    "run": lambda name: lab.run(name, until="2023-03-02"),
    "batch": lambda name: lab.batch(name, runs=1, jobs=1),
    "compare": lambda name: lab.compare(name, "real-timeline", runs=2, jobs=1),
    "sweep": lambda name: lab.sweep(name, vary=["vote_habit"], jobs=1),
    "forecast": lambda name: lab.forecast(name, until="2030-01-01", runs=1, jobs=1),
    "hindcast": lambda name: lab.hindcast(name, runs=1, jobs=1),
    "model": AllianceModel,
    "start_of": start_of,
    "game": Game.start,
    "table": lambda name: Table.start(name, "TJK"),
}


@pytest.mark.parametrize("door", DOORS)
def test_python_refuses_a_misread_number_and_a_name_with_two_meanings(door):
    assert refusal_of(lambda: DOORS[door](what_if(WAR + "states: {RUS: {gdp: 2000}}\n"))).key == "wrong-unit"
    what_if(WAR, "siberia.yaml")
    assert refusal_of(lambda: DOORS[door]("siberia")).key == "ambiguous-name"


@pytest.mark.parametrize(
    "command",
    [
        "run mine.yaml", "batch mine.yaml", "explain mine.yaml war", "compare mine.yaml --ballot", "article mine.yaml",
        "sweep mine.yaml --vary vote_habit", "forecast mine.yaml --until 2030-01-01", "hindcast mine.yaml", "check mine.yaml",
        "check mine.yaml --expect", "reference mine.yaml", "shot mine.yaml --text",
    ],
)  # fmt: skip
def test_each_command_that_simulates_refuses(command, capsys):
    what_if(WAR.replace("20000", "20.000"))
    assert main(command.split()) == 1
    assert "mine.yaml:5:" in (printed := "".join(capsys.readouterr())) and "write 20000" in printed


@pytest.mark.parametrize("command", ["show scenario", "show rules", "show description", "upgrade", "pack"])
def test_a_refused_scenario_still_opens(command):
    assert main([*command.split(), what_if(WAR + "states: {RUS: {gdp: 2000}}\n")]) == 0


def test_a_file_that_is_not_included_is_refused_unless_it_is_extended():
    what_if(WAR, "mine/scenario.yaml")
    load_for_runs("mine")
    Path("mine/states.yml").write_text("states: {TJK: {active_military: 200000}}\n", "utf-8")
    assert refusal_of(lambda: load_for_runs("mine")).key == "not-included"
    Path("child.yaml").write_text("format: 9\nextends: mine\n", "utf-8")
    assert refusal_of(lambda: load_for_runs("child.yaml")).key == "not-included"
    Path("mine/scenario.yaml").write_text(f"format: 9\nextends: [real-timeline, states.yml]\n{START}{WAR}", "utf-8")
    assert load_for_runs("mine").scenario.states["TJK"].active_military == 200000


def test_an_override_is_treated_like_a_line():
    assert refusal_of(lambda: load_for_runs("real-timeline", ["states.RUS.gdp=2000"])).key == "wrong-unit"
    lifted = "states.RUS.gdp=2000 # article4: ignore[wrong-unit] a placebo"
    assert load_for_runs("real-timeline", [lifted]).scenario.states["RUS"].gdp == 2000
    assert refusal_of(lambda: load_for_runs("real-timeline", [lifted, "states.KAZ.gdp=200"])).path[1] == "KAZ"


def test_a_retired_parameter_is_refused_where_it_is_given_anew():
    assert "retired" in refusal_of(lambda: load("tutorial", ["parameters.will_halted=0.01"])).message
    with pytest.raises(TypeError, match="retired"):
        AllianceModel("tutorial", will_halted=0.01)


@pytest.mark.parametrize("code", ANSWERED)
def test_the_answer_the_page_and_python_say_what_runs_otherwise(code, capsys):
    words, lines = ANSWERED[code]
    assert main(["batch", what_if(lines), "--runs", "2", "--jobs", "1", "--out", "study"]) == 0
    assert words in " ".join(capsys.readouterr().out.split()) and words in Path("study/report.html").read_text("utf-8")
    with pytest.warns(InputWarning, match=code):
        AllianceModel("mine.yaml")
    assert main(["batch", "study/scenario-used", *FEW, "--out", "again"]) == 0
    first, second = (json.loads(Path(name, "summary.json").read_text("utf-8"))["warnings"] for name in ("study", "again"))
    assert first == second and len(first) == 1


@pytest.mark.parametrize(
    "lines",
    [
        "flags: {unused: false}\n",
        "events: {ukraine_2022: {if: 'false'}}\n",
        "states: {TJK: {active_military: 100}}\n",
        "states: {RUS: {active_military: 0}}\n",
        "history: scripted\n",
        "remove: [organisations.UN]\n",
    ],
)
def test_advice_and_deliberate_changes_run_without_a_word(lines):
    with warnings.catch_warnings(action="error"):
        load_for_runs(what_if(lines, start=""))


def test_the_figures_of_a_successor_count_only_if_it_may_appear_without_its_split():
    state = "states: {SIB: {name: S, appears: 2023-05-01, capital: {name: N, at: [82.9, 55]}, population: 1, gdp: 1, %s}}\n"
    split = "do: [split: {state: RUS, into: {SIB: 0.2}}]"
    load_for_runs(what_if(state % "active_military: 1" + event(split)))
    unsure = what_if(state % "active_military: 1" + event(f"if: stability(RUS) < 0.2, {split}"))
    assert refusal_of(lambda: load_for_runs(unsure)).key == "wrong-unit"


def test_a_packed_scenario_is_not_taken_for_a_namesake_of_itself():
    assert main(["pack", what_if(WAR), "--out", "mine.article4world"]) == 0
    assert AllianceModel("mine.article4world").steps == 0


def test_a_later_span_is_a_later_start():
    by_span = load_for_runs(what_if("span: {from: 2020-01-01, to: 2024-12-31}\n" + WAR, start="")).scenario
    assert by_span == load_for_runs(what_if("span: {to: 2024-12-31}\n" + WAR, start="start: 2020-01-01\n")).scenario
    assert refusal_of(lambda: load_for_runs(what_if("span: {from: 2020-01-01}\n"))).key == "past-dropped"
    meant = load_for_runs(what_if("span: {from: 2020-01-01}  # article4: ignore[past-dropped] a thought experiment\n", start=""))
    assert (meant.scenario.start, meant.scenario.span.first.year) == (None, 2020)


def test_what_is_stored_goes_on_without_the_comment_that_lifted_its_refusal(capsys):
    what_if(WAR + "states: {RUS: {gdp: 2000}}  # article4: ignore[wrong-unit] a placebo\n")
    Table.load(Table.start("mine.yaml", "TJK").save("game.article4")).play("pass")
    assert main(["batch", "mine.yaml", *FEW, "--out", "study"]) == 0
    assert main(["batch", "study/scenario-used", *FEW, "--out", "again"]) == main(["check", "study/scenario-used"]) == 0
    assert main(["pack", "study", "--out", "study.zip"]) == main(["unpack", "study.zip", "--out", "theirs", "--verify"]) == 0
    capsys.readouterr()
    assert main(["show", "scenario", "mine.yaml"]) == 0
    Path("flat.yaml").write_text(capsys.readouterr().out, "utf-8")
    assert load("flat.yaml").warnings == ()
    copy = Path("study/scenario-used/scenario.yaml")
    copy.write_text(copy.read_text("utf-8").replace("men: 20000", "men: 20.000"), "utf-8")
    assert "dotted-thousands" in {fault.key for fault in examine(copy).refusals}


def test_a_flattened_scenario_is_refused_where_its_original_is(capsys):
    assert main(["show", "scenario", what_if(WAR + "states: {RUS: {gdp: 2000}}\n")]) == 0
    Path("flat.yaml").write_text(capsys.readouterr().out, "utf-8")
    assert refusal_of(lambda: load("flat.yaml")).key == "wrong-unit"


@pytest.mark.parametrize("name", shipped())
def test_a_copy_of_a_shipped_scenario_runs_without_a_word(name):
    shutil.copytree(scenario_folder() / name, "copy")
    with warnings.catch_warnings(action="error"):
        assert loading.load_for_runs("copy").scenario.first_day == load_for_runs(name).scenario.first_day
