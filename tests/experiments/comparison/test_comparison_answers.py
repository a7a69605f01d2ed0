"""A comparison answers on one screen, with the gravest consequence first and figures that are those of its tables."""

import json
import re
from pathlib import Path

import polars as pl
import pytest
from experiments.batch.answers.answer_checks import assert_share, page_text, screen

from sim.experiments.batch.council.crisis_tables import HELP
from sim.experiments.comparison.answer import comparison_answers, summaries_of
from sim.experiments.formatting.numbers import percentage
from sim.utils.escaping import for_markdown

OUT, RUNS = Path("out"), 24
WAR = (
    "format: 6\nextends: tutorial\nevents:\n  war: {at: 2001-02-01, crisis: {kind: aggression, target: VAL, by: ESK, men: 9000}}"
)


@pytest.fixture(autouse=True)
def in_own_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def compared(capsys, *arguments):
    """Return a comparison's answer and both tables of crises, after checking that all three renderings have the answer."""
    printed = screen(capsys, "compare", *arguments, "--runs", RUNS)
    comparison, explanation = (json.loads((OUT / f"{name}.json").read_bytes()) for name in ("comparison", "consequences"))
    summaries = summaries_of(OUT, comparison)
    [answer] = comparison_answers(comparison, explanation, summaries)
    assert answer.sentence in printed
    # The screen gives causes for one or two events, so only the gravest is sure to have one.
    assert all(one.cause in printed and f"{one.before} {one.after}".strip() in printed for one in answer.history[1:2])
    for text in (one.difference for one in answer.changes):
        assert text in page_text(OUT) and for_markdown(text) in (OUT / "comparison.md").read_text("utf-8")
    events = (text for one in answer.history[1:] for text in (one.sentence, one.cause))
    for text in (answer.sentence, *events, *(one.title for one in answer.changes)):
        assert text in page_text(OUT) and for_markdown(text) in (OUT / "comparison.md").read_text("utf-8")
    assert "log-odds" not in printed and all(re.search(r"\(\S+ to \S+\)", one.difference) for one in answer.changes)
    return answer, [pl.read_parquet(OUT / name / "crises.parquet") for name in summaries]


@pytest.mark.extended
def test_a_war_that_does_not_happen_leads_and_its_defeat_is_not_told_again(capsys):
    answer, crises = compared(capsys, "real-timeline", "no-maidan-2014")
    changes = {one.title: one for one in answer.history}
    for title, event in (("Russia invades Ukraine", "ukraine_2022"), ("Russian troops seize Crimea", "crimea_2014")):
        before, after = (len(table.filter(event=event)) / RUNS for table in crises)
        assert (changes[title].before, changes[title].after) == (f"{percentage(before)} %", f"{percentage(after)} %")
        assert_share(answer.sentence, title, after)
    assert answer.sentence.startswith("Russia") and not any("loses ground" in title for title in changes)
    assert changes["Russia invades Ukraine"].cause == "Why: “Russian troops seize Crimea” does not happen."
    assert any("rests on the assumed" in text for text in answer.closing) and "log-odds" in page_text(OUT)


@pytest.mark.extended
def test_troops_lead_and_the_aid_that_they_replace_has_no_row(capsys):
    answer, crises = compared(capsys, "real-timeline", "ballot-2010")
    shares = [len(one.filter(pl.col("response").is_in(HELP["troops"]), event="kyrgyz_june_2010")) / RUNS for one in crises]
    [osh] = [one for one in answer.history if "Osh" in one.title]
    assert osh is answer.history[1] and [osh.before, osh.after] == [f"{percentage(one)} %" for one in shares] and osh.cause
    assert "approves troops for Kyrgyzstan in" in answer.sentence
    assert_share(answer.sentence, "for Kyrgyzstan", shares[1])


def test_a_placebo_changes_nothing(capsys):
    answer, _ = compared(capsys, "tutorial", "tutorial", "--set", "B:states.FOY.name=Other")
    assert answer.sentence == f"Nothing changes clearly in {RUNS} pairs of runs." and not answer.changes and not answer.history


def test_an_added_crisis_is_the_question(capsys):
    Path("mine.yaml").write_text(WAR, encoding="utf-8")
    assert "sends troops" in compared(capsys, "tutorial", "mine.yaml")[0].sentence
    answer, crises = compared(capsys, "mine.yaml", "--ballot", "--fresh")
    shares = [one.filter(event="war")["best_response"].is_in(HELP["troops"]).mean() for one in crises]
    assert [answer.changes[0].before.share, answer.changes[0].after.share] == pytest.approx(shares)
