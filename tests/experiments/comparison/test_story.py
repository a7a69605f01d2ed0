"""A what-if is answered with two histories and its world's questions, and the answer admits what it cannot tell."""

import json
import re
from pathlib import Path

import polars as pl
import pytest
from experiments.batch.answers.answer_checks import assert_share, page_text, screen

from sim import lab
from sim.cli import main
from sim.experiments.batch.metadata_reader import read_summary
from sim.experiments.comparison.batch_answer import answer_of
from sim.scenario.load import load

pytestmark = pytest.mark.extended
OUT = Path("out")
INVASION, RECORDED_INVASION = "Russia invades Ukraine on a large scale", "Russia invades Ukraine"


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def write(name="mine.yaml", extends="real-timeline", **keys):
    Path(name).write_text(json.dumps({"format": 8, "extends": extends, **keys}), "utf-8")
    return name


def what_if(day, *effects, title="My change", **keys):
    return write(start=f"{day[:8]}01", events={"mine": {"title": title, "at": day, "do": [*effects]}}, **keys)


def answered(capsys, file, runs=24):
    """Return the screen, which must fit 80 by 24, and the answer."""
    return screen(capsys, "batch", file, "--runs", runs), answer_of(OUT, read_summary(OUT))


def test_a_hawk_moves_a_war_and_adds_one_and_the_page_has_them_in_order(capsys):
    title = '<img src=x onerror="alert(1)"> {0} wins'
    _, answer = answered(capsys, what_if("2000-05-07", {"leader": {"state": "RUS", "character": "hawk"}}, title=title), 40)
    kinds = {(one.kind, one.title) for one in answer.history}
    assert {("sooner", "War of Russia and Georgia over South Ossetia"), ("new", "A further war: Russia attacks Georgia")} <= kinds
    moved = next(one for one in answer.history if one.kind == "sooner" and "Georgia" in one.title)
    wars = pl.read_parquet(OUT / "crises.parquet").filter(
        pl.col("event") == "georgia_war_2008", pl.col("date") < pl.date(2008, 8, 7)
    )
    assert abs(int(moved.after[:-2]) - 100 * len(wars) / 40) <= 0.5 and moved.day[:4] == str(wars["date"].median().year)
    assert INVASION in answer.questions and any("alarmed by its hard new line" in one.text for one in answer.reactions)
    page = (OUT / "report.html").read_text("utf-8")
    spoken = re.findall(r'class="spoken">(?:about |\w{3} )?(\d{4})', page)
    assert len(spoken) == len(answer.history) and spoken == sorted(spoken) and page.count('<li class="origin') + len(spoken) <= 9
    assert "<img" not in page and "&lt;img src=x" in page

    assert main(["report", "out", "--language", "ru", "--out", "ru.html"]) == 0
    russian = Path("ru.html").read_text("utf-8")
    story = re.sub(r"<[^>]*>|&#?\w+;", " ", russian[russian.index("<h1>") : russian.index("<details")])
    assert "Две истории" in story and set(re.findall("[A-Za-z]+", story)) <= set(re.findall("[A-Za-z]+", title))


def test_the_fate_of_the_union_leads_and_its_ending_is_explained(capsys):
    leaves = {"leave": {"organisation": "USS", "state": "RUS"}}
    _, answer = answered(capsys, what_if("1996-03-02", leaves, extends="preserved-ussr"))
    assert answer.sentence.startswith("The Union ends in every run instead of") and "only postponed the break-up" in answer.ending
    assert sum("leaves the Union" in one.title for one in answer.history) == 1 and not answer.limits
    assert pl.read_parquet(OUT / "runs.parquet")["question_union"].min() == 1


def test_the_premise_is_no_headline_and_decided_questions_are_left_out(capsys):
    printed, answer = answered(capsys, what_if("2022-02-15", {"cancel": {"event": "ukraine_2022"}}))
    assert INVASION not in answer.sentence and INVASION in [one.title for one in answer.changes]
    assert "Crimea" not in printed and answer.history[0].was_title == RECORDED_INVASION
    assert "Why: The army of Russia is less tied down" in printed


@pytest.mark.parametrize(
    ("day", "effect", "title", "cause"),
    [
        ("2022-04-15", {"ceasefire": {"between": ["RUS", "UKR"], "ends": "settled"}}, "Azerbaijan attacks Armenia", "tied down"),
        ("2018-09-02", {"join": {"organisation": "CSTO", "state": "AZE"}}, "Armenia freezes", "Another member attacks Armenia"),
        ("2015-01-15", {"shift": {"gdp": "AZE", "by": "-55%"}}, "War over Nagorno-Karabakh", "economy of Azerbaijan is smaller"),
        ("2015-05-02", {"leave": {"organisation": "CSTO", "state": "RUS"}}, "Kyrgyzstan drops out", "another power leads it"),
    ],
)
def test_a_batch_gives_the_cause_of_a_grave_event(capsys, day, effect, title, cause):
    _, answer = answered(capsys, what_if(day, effect), 40)
    assert cause in next(one.cause for one in answer.history if one.title.startswith(title))


def test_the_fate_of_a_state_that_leaves_goes_before_its_patrons_anger(capsys):
    _, answer = answered(capsys, what_if("2021-08-02", {"leave": {"organisation": "CSTO", "state": "ARM"}}), 16)
    assert answer.sentence.startswith("“Azerbaijan attacks Armenia” still happens") and "resents" in answer.reactions[0].text
    assert answer.questions.startswith(f"About as before: {INVASION}")


@pytest.mark.parametrize(
    ("effect", "is_read"),
    [
        ({"shift": {"affinity": ["TKM", "SRB"], "by": 0.3, "lasting": True}}, False),
        ({"shift": {"affinity": ["KAZ", "KGZ"], "by": -0.4, "lasting": True}}, True),
    ],
)
def test_a_change_that_nothing_reads_is_kept_apart_from_one_that_does_little(capsys, effect, is_read):
    printed, answer = answered(capsys, what_if("2019-05-02", effect), 16)
    assert ("not a finding" in printed, "does read this change" in printed, "About as before" in printed) == (
        not is_read,
        is_read,
        is_read,
    )
    assert INVASION in answer.questions and not answer.limits


def test_an_added_ceasefire_is_answered_by_whether_it_lasts(capsys):
    _, answer = answered(capsys, what_if("2022-04-15", {"ceasefire": {"between": ["RUS", "UKR"], "ends": "settled"}}), 16)
    wars = pl.read_parquet(OUT / "crises.parquet").filter(pl.col("date") > pl.date(2022, 4, 15), kind="aggression")
    again = wars.filter(pl.col("target").is_in(["RUS", "UKR"]), pl.col("aggressor").is_in(["RUS", "UKR"]))["seed"].n_unique()
    assert answer.sentence.startswith("Russia and Ukraine begin no further war until 2024")
    assert "Karabakh" not in answer.questions or not any("Karabakh" in one.title and one.size for one in answer.history)
    assert_share(answer.sentence, "until 2024", 1 - again / 16)


def test_a_great_power_deters_and_the_answer_says_that_this_is_assumed(capsys):
    _, answer = answered(capsys, what_if("2021-05-02", {"set": {"great_power": "UKR", "to": True}}), 8)
    assert answer.sentence.startswith(f"{INVASION} in no run") and "by an assumed amount" in answer.limits[0]


@pytest.mark.parametrize(
    ("event", "cause"),
    [
        ({"crisis": {"kind": "border_clash", "target": "KAZ", "by": "UZB", "intensity": 0.9}}, "UZB keeps its troops at home"),
        ({"if": "members(CSTO) > 20", "do": [{"leader": {"state": "KAZ"}}]}, "its `if` (members(CSTO) > 20) does not hold"),
    ],
)
def test_an_event_that_never_happens_is_reported_with_its_cause(capsys, event, cause):
    printed, answer = answered(capsys, write(start="2023-03-01", events={"x": {"title": "Mine", "at": "2023-05-01", **event}}), 4)
    assert answer.sentence.startswith("The change takes place in no run")
    for text in (printed, page_text(OUT)):
        assert f"“Mine” happens in no run: {cause}" in text


@pytest.mark.parametrize("again", ["screen", "json", "python"])
def test_an_edited_parent_ends_its_comparison_but_not_the_stored_report(capsys, again):
    write("parent.yaml", start="2022-08-01", voting="consensus")
    file, stored = write(extends="parent.yaml", voting="ballot"), OUT / "against-parent.json"
    assert "from consensus" in answered(capsys, file, 4)[0]
    written = stored.stat().st_mtime_ns
    answered(capsys, file, 4)
    write("parent.yaml", start="2022-08-01", voting="ballot")
    assert main(["report", "out"]) == 0 and "from consensus" in page_text(OUT) and stored.stat().st_mtime_ns == written
    if again == "python":
        lab.batch(file, runs=4, jobs=1, out=OUT)
    else:
        assert main(["batch", file, "--runs", "4", "--jobs", "1", "--out", "out", *["--json"] * (again == "json")]) == 0
    assert stored.exists() == (again == "screen") and "from consensus" not in answer_of(OUT, read_summary(OUT)).changed


def test_each_figure_says_which_of_several_wars_it_counts(capsys):
    def war(day, target, by):
        return {"at": day, "crisis": {"kind": "aggression", "target": target, "by": by, "men": 20000}}

    events = {"one": war("2023-05-01", "TJK", "AFG"), "two": war("2024-05-01", "KAZ", "CHN")}
    printed, answer = answered(capsys, write(start="2023-03-01", events=events), 4)
    assert "In that war, " in printed and "Counting every crisis of a run: " in answer.figures_text
    assert "Armenia stays an active ally" in answer.questions and INVASION not in answer.questions


@pytest.mark.parametrize(
    ("keys", "gone"),
    [({"remove": ["events.crimea_2014"]}, "crimea"), ({"span": {"from": "1992-05-15", "to": "2010-12-31"}}, "invasion")],
)
def test_a_variant_inherits_the_questions_that_it_can_answer(keys, gone):
    questions = load(write(**keys)).scenario.questions
    assert gone not in questions and {"georgia", "armenia"} <= questions.keys()
