"""A what-if without a crisis is answered against its parent, and a comparison says once what its author changed."""

import json
import re
from pathlib import Path

import polars as pl
import pytest
from experiments.batch.answers.answer_checks import page_text, screen
from scipy.stats import binomtest

from sim import lab
from sim.cli import main
from sim.experiments.batch.metadata_reader import read_summary
from sim.experiments.comparison.batch_answer import answer_of
from sim.experiments.comparison.chain import sign_test
from sim.experiments.comparison.changes import scenario_changes
from sim.experiments.drivers import parents
from sim.experiments.drivers.periods import aligning_overrides
from sim.scenario.load import load

pytestmark = pytest.mark.extended
OUT = Path("out")
LEAVES = {"at": "2000-11-01", "do": [{"leave": {"organisation": "COMPACT", "state": "COS"}}]}


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def write(name="mine.yaml", extends="tutorial", **keys):
    Path(name).write_text(json.dumps({"format": 7, "extends": extends, **keys}), "utf-8")
    return name


def war(**crisis):
    return {"war": {"at": "2001-02-01", "crisis": {"kind": "aggression", "target": "VAL", "by": "ESK", "men": 9000} | crisis}}


def test_the_figures_are_those_of_both_batches_and_the_change_itself_is_no_headline(capsys):
    leaves = {"at": "2021-11-01", "do": [{"leave": {"organisation": "CSTO", "state": "RUS"}}]}
    file = write(extends="real-timeline", start="2021-10-01", events={"x": leaves})
    printed, answer = screen(capsys, "batch", file, "--runs", 24), answer_of(OUT, read_summary(OUT))
    parent = lab.batch("real-timeline", runs=24, jobs=1, change=["start=2021-10-01"]).runs
    before, after = (runs["members_end"].mean() for runs in (parent, pl.read_parquet(OUT / "runs.parquet")))
    shown = re.search(r"ends with ([\d.]+) (?:members )?on average,? instead of (\d(?:\.\d)?)", printed).groups()
    assert [*map(float, shown)] == pytest.approx([after, before], abs=0.051)
    assert "About as before: Russia invades Ukraine" in printed
    assert answer.history and "Russia keeps" not in answer.sentence and "Russia leaves" not in answer.sentence
    assert answer.sentence in printed and answer.sentence in page_text(OUT)
    assert "Two histories" in page_text(OUT) and "Why: " not in page_text(OUT)  # only `compare` finds causes
    assert main(["report", "out"]) == 0 and answer.sentence in page_text(OUT)


def test_a_placebo_changes_nothing(capsys):
    printed = screen(capsys, "batch", write(states={"FOY": {"name": "Other"}}), "--runs", 8)
    assert "Nothing changes clearly in 8 pairs of runs." in printed


def test_no_parent_is_run_unasked_and_the_results_are_the_same(capsys):
    file = write(events={"x": LEAVES})
    assert main(["batch", file, "--runs", "4", "--json", "--out", "plain"]) == 0
    lab.batch(file, runs=4, jobs=1, out="python")
    assert not [*Path().glob("*/against-parent.json")] and "Changed: Costerra leaves" in page_text(Path("plain"))
    assert "against" in screen(capsys, "batch", file, "--runs", 4)
    assert (OUT / "card.json").read_bytes() == Path("plain/card.json").read_bytes()
    screen(capsys, "batch", "tutorial", "--runs", 4, "--fresh")
    assert [*OUT.rglob("against-parent.json")] == [OUT / "earlier-results/1/against-parent.json"]


def test_a_parent_that_fails_costs_no_results(capsys, monkeypatch):
    monkeypatch.setattr(parents, "parent_start", lambda *_, **__: 1 / 0)
    assert main(["batch", write(events={"x": LEAVES}), "--runs", "4", "--out", "out"]) == 0
    printed = capsys.readouterr()
    assert "tutorial could not be run: division by zero" in " ".join(printed.err.split())
    assert "Changed: Costerra leaves" in printed.out and "article4 compare tutorial" in printed.out


def test_the_successor_of_a_dead_leader_has_overthrown_nobody(capsys):
    dies = {"at": "2000-11-01", "do": [{"leader_exit": {"state": "VAL", "how": "died", "vacancy": 30}}]}
    assert "overthrown" not in screen(capsys, "batch", write(events={"x": dies}), "--runs", 16)


@pytest.mark.parametrize("written", [{}, {"intensity": 0.2}])
def test_an_edited_event_is_one_change_with_only_what_was_written(written):
    first, second = (load(write(events=one)).scenario for one in (war(), war(men=90000, **written)))
    (change,) = scenario_changes(first, second)
    assert "90,000 attackers instead of 9,000" in change.text and ("intensity" in change.text) == bool(written)


def test_a_crisis_with_other_parties_is_named_by_both_sides(capsys):
    files = write("a.yaml", events=war()), write("b.yaml", events=war(target="COS"))
    screen(capsys, "compare", *files, "--runs", 12, "--partings", 0)
    titles = [one["meaning"] for one in json.loads((OUT / "comparison.json").read_bytes())["others"][0]["crises"]]
    titles += [one["title"] for one in json.loads((OUT / "consequences.json").read_bytes())["others"]["b"]["chain"]]
    wars = [title for title in titles if re.search("attacks (Valden|Costerra)", title)]
    assert wars and all("Valden" in title and "Costerra" in title for title in wars)


def test_a_neighbour_that_one_side_names_enters_both():
    file = write(extends="real-timeline", states={"Poland": {"active_military": 500000}})
    more, own = aligning_overrides([("real-timeline", ()), (file, ())])
    changes = scenario_changes(load("real-timeline", more).scenario, load(file, own).scenario)
    assert [one.path for one in changes] == ["states.POL.active_military"]


def test_a_war_that_never_comes_leads_and_a_forestalled_move_is_no_news(capsys):
    leaves = {"at": "2021-11-01", "do": [{"leave": {"organisation": "CSTO", "state": "ARM"}}]}
    file = write(extends="real-timeline", start="2021-10-01", events={"leaves": leaves, "ukraine_2022": {"if": "false"}})
    screen(capsys, "batch", file, "--runs", 24)
    labels = json.loads((OUT / "against-parent.json").read_text("utf-8"))["explanation"]["crises"]
    assert labels["ukraine_2022"]["kind"] == labels["kursk_2024"]["kind"] == "aggression"
    titles = [one.title for one in answer_of(OUT, read_summary(OUT)).history[1:]]
    assert any("Kursk" in title for title in titles) and not any("Armenia freezes" in title for title in titles), titles


@pytest.mark.parametrize("signs", [(1, 0), (3, 3), (2, 14), (4900, 5100)])
def test_the_sign_test_is_scipys(signs):
    assert sign_test(*signs) == pytest.approx(binomtest(signs[0], sum(signs)).pvalue)
