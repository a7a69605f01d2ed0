"""An author's questions open every answer, and both sides of a comparison answer the same expression."""

import json
from pathlib import Path

import polars as pl
import pytest
from experiments.batch.answers.answer_checks import page_text, screen

from sim import lab
from sim.cli import main
from sim.cli.layout.answers import answer_lines
from sim.experiments.batch.answers.parts import Answer, OwnQuestion
from sim.experiments.comparison.changes import scenario_changes
from sim.experiments.drivers.options import OptionError
from sim.scenario.load import load

pytestmark = pytest.mark.extended
OUT, START = Path("out"), "2023-03-01"
SMALL = {"runs": 8, "jobs": 1, "seeds_parted": 0}
MESSAGE = {"message": {"text": "Nobody listens."}}
LEAVES = {"leave": {"organisation": "CSTO", "state": "BLR"}}
ALLY = {"title": "Minsk is an ally", "expression": "member(BLR, CSTO)"}
TURNED = {"title": "Crimea stays Ukrainian", "expression": "not fired(crimea_2014)"}
HAPPENS = {"title": "Mine happens", "expression": "fired(mine)"}


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def what_if(effect=MESSAGE, name="mine", **keys):
    events = {"mine": {"title": "My change", "at": "2023-05-05", "do": [effect]}}
    content = {"format": 8, "extends": "real-timeline", "start": START, "events": events} | keys
    Path(f"{name}.yaml").write_text(json.dumps(content), "utf-8")
    return f"{name}.yaml"


def sides(comparison, world="mine"):
    rows = comparison.differences.filter(world=world).select("outcome", "first", "second", "value").rows()
    return {name: tuple(values) for name, *values in rows}


@pytest.mark.parametrize("command", [("batch",), ("compare", "real-timeline")])
def test_the_parent_is_asked_what_it_can_answer_and_the_questions_come_first(capsys, command):
    file = what_if(LEAVES, questions={"crimea": TURNED, "ally": ALLY, "happens": HAPPENS})
    printed = screen(capsys, *command, file, "--runs", 8)
    markdown = (OUT / ("summary.md" if command == ("batch",) else "comparison.md")).read_text("utf-8")
    for text in (printed, page_text(OUT)):
        assert "Crimea stays Ukrainian: in no run, about as before." in text
        assert "Minsk is an ally: in no run instead of all." in text
        assert "Mine happens: in every run; the baseline does not answer this question." in text
    for text in (printed, page_text(OUT), markdown):
        assert text.index("Mine happens") < text.lower().index("the csto lasts") and "questions.ally=" not in text[:500]
    assert main(["report", "out", "--tables", "tables"]) == 0
    assert "Minsk is an ally" in next(Path("tables").glob("*questions.csv")).read_text("utf-8")


def test_a_war_leaves_room_for_the_question(capsys):
    war = {"war": {"at": "2023-05-01", "crisis": {"kind": "aggression", "target": "TJK", "by": "AFG", "men": 40000}}}
    printed = screen(capsys, "batch", what_if(events=war, questions={"ally": ALLY}), "--runs", 8)
    assert "Minsk is an ally: in every run." in printed and "its usual reason" in printed
    assert "Minsk is an ally: in every run." in repr(lab.Results(OUT))


@pytest.mark.parametrize("count", [1, 12, 200])
def test_own_questions_give_way_last_and_are_counted(count):
    own = [OwnQuestion(f"Statement {number} of a very curious author holds", "in no run") for number in range(count)]
    lines = answer_lines(Answer("Question", "Answer", questions="Inherited. " * 30, own_questions=own), height=14)
    text = " ".join(line.text for line in lines)
    shown = text.count("Statement")
    assert len(lines) <= 14 and shown >= min(count, 12) and ("Inherited" in text) == (count == 1)
    assert shown == count or f"{count - shown} more questions" in text


def test_any_question_is_an_outcome_in_either_direction():
    file = what_if(LEAVES, questions={"ally": ALLY, "happens": HAPPENS})
    found = sides(lab.compare("real-timeline", file, outcomes=["question_happens", "question_alliance"], **SMALL))
    assert [*found][:3] == ["question_happens", "question_alliance", "question_ally"]
    assert found["question_ally"] == (1.0, 0.0, -1.0) and found["question_happens"] == (None, 1.0, None)
    backwards = lab.compare(file, "real-timeline", **SMALL)
    assert sides(backwards, "real-timeline")["question_ally"] == (0.0, 1.0, 1.0)
    assert "Mine happens: in every run of the baseline; the other" in repr(backwards)


@pytest.mark.parametrize("name", ["ally", "aly", "question_alyl"])
def test_a_misspelt_question_gets_a_suggestion(name):
    with pytest.raises(OptionError, match='did you mean "question_ally"'):
        lab.compare("real-timeline", what_if(questions={"ally": ALLY}), outcomes=[name], **SMALL)


def test_two_variants_may_write_different_questions_under_one_id():
    other = what_if(name="other", questions={"ally": ALLY | {"expression": "not member(BLR, CSTO)"}})
    comparison = lab.compare("real-timeline", what_if(questions={"ally": ALLY}), other, **SMALL)
    for found in (sides(comparison), sides(comparison, "other")):
        assert (found["question_ally"], found["question_ally-3"]) == ((1.0, 1.0, 0.0), (0.0, 0.0, 0.0))


def test_finished_batches_with_different_expressions_are_not_paired():
    for name, word in (("first", ""), ("second", "not ")):
        asked = ALLY | {"expression": f"{word}member(BLR, CSTO)"}
        file = what_if(name=name, questions={"ally": asked}, measures={"ally": asked | {"unit": "share"}})
        lab.batch(file, runs=4, jobs=1, out=f"{name}-runs")
    assert main(["compare", "first-runs", "second-runs", "--out", "out"]) == 0
    (other,) = json.loads((OUT / "comparison.json").read_text("utf-8"))["others"]
    questions = {one["name"]: (one["first"], one["second"], one["value"]) for one in other["questions"]}
    assert questions["ally"] == (None, 0.0, None) and questions["crimea"] == (1.0, 1.0, 0.0)
    assert not other["measures"] and [one["name"] for one in other["unpaired"]] == ["ally", "ally"]


def test_a_redefined_fact_is_another_question_and_a_sweep_asks_both_sides():
    files = [
        what_if(
            name=name,
            facts={"inner": {"condition": f"{word}member(BLR, CSTO)"}},
            questions={"named": {"title": "It holds", "expression": "fact(inner)"}} | more,
        )
        for name, word, more in (("first", "", {}), ("mine", "not ", {"crimea": TURNED}))
    ]
    assert sides(lab.compare(*files, **SMALL))["question_named"] == (None, 0.0, None)
    swept = lab.sweep(files, vary=["vote_habit"], points=2, runs=2, jobs=1)
    assert swept.findings["outcome"].unique(maintain_order=True).to_list()[:2] == ["question_crimea", "question_named"]
    assert swept.differences.filter(pl.col("outcome").is_in(["question_crimea", "question_named"]))["value"].to_list() == [0.0]


@pytest.mark.parametrize("effect", [MESSAGE, {"leader": {"state": "TKM", "how": "ousted", "regime": "military"}}])
def test_a_choice_is_no_effect_of_its_own(capsys, effect):
    options = {name: {"title": name, "do": [effect]} for name in ("red", "blue")}
    file = what_if({"choice": {"state": "TKM", "title": "Which colour", "options": options}})
    assert "The model cannot tell" in screen(capsys, "batch", file, "--runs", 8)
    comparison = lab.compare("real-timeline", file, runs=8, jobs=1, seeds_parted=8)
    assert comparison.events["is_change"].all()
    assert effect != MESSAGE or comparison.partings["date"].is_null().all()


def test_an_edited_effect_is_named_in_words():
    file = what_if({"leader": {"state": "BLR", "character": "hawk", "stability": -0.1}})
    edited = load(file, ["events.mine.do.0.leader.character=liberal", "events.mine.do.0.leader.stability=-0.2"])
    (change,) = scenario_changes(load(file).scenario, edited.scenario)
    assert change.text == "Changed: My change (a liberal instead of a hawk, leader stability from -0.1 to -0.2)"


def test_a_sweep_lists_the_questions_that_its_runs_reach(capsys):
    assert main(["sweep", "real-timeline", "--list-outcomes", "--json", "--until", "2015-01-01"]) == 0
    names = {one["name"] for one in json.loads(capsys.readouterr().out)}
    assert {"question_crimea", "question_alliance"} <= names and "question_invasion" not in names
