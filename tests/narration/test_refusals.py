"""Every medium words every ground of a refusal, and every outcome of a fight."""

from functools import cache

import numpy as np
import polars as pl
import pytest

from sim.cli import main
from sim.experiments.batch.answers import words
from sim.experiments.batch.answers.crisis import CrisisWords
from sim.experiments.batch.council.crisis_tables import GROUNDS, OBSTACLES
from sim.experiments.batch.metadata_reader import read_summary
from sim.game.article.appeals import WITHOUT_NAMES, _defeat
from sim.game.article.phrases import PHRASES
from sim.game.view.stakes import TITLES
from sim.gui.screens.common.vote_count import GROUND_WORDS, verdict_label
from sim.gui.screens.flow.ending_changes import RESULT_WORDS
from sim.gui.screens.watch.results import outcome_words
from sim.narration.appeals import AppealSummary
from sim.narration.chronicle import Chronicler
from sim.narration.outcomes import ENDINGS, outcome_label
from sim.narration.refusals import Ground, Refusal, refusal_of
from sim.narration.ruling_view import decided
from sim.narration.sentences import sentence
from sim.rules.engine.run import Ruling
from sim.rules.vocab import kinds, theatre
from sim.scenario.build import build
from sim.scenario.load import load

MOTIONS = {
    Ground.CHARTER: (kinds.NO_VERDICT, kinds.NO_CHOICE, "ruled out"),
    Ground.TOO_LATE: (kinds.NO_VERDICT, kinds.NO_CHOICE, "too late"),
    Ground.ABSENCE: (kinds.OBJECTION, kinds.ABSENT, "too few members take part"),
    Ground.VETO: (kinds.VETOED, kinds.NO, "{state} objects"),
    Ground.OBJECTION: (kinds.OBJECTION, kinds.NO, "{state} objects"),
    Ground.OUTVOTED: (kinds.NOT_ENOUGH_YES, kinds.NO, "with {state} against"),
    Ground.TOO_FEW_AYES: (kinds.NOT_ENOUGH_YES, kinds.ABSTAIN, "{state} abstains"),
    Ground.UNPAID: (kinds.NOBODY_PAYS, kinds.YES, "nobody pays"),
    Ground.WITHDRAWN: (kinds.WITHDRAWN, kinds.NO_CHOICE, "{state} would object"),
    Ground.WITHDRAWN_UNPAID: (kinds.WITHDRAWN, kinds.NO_CHOICE, "too few would pay"),
}
"""For each ground of a motion: its verdict, the ballot of the second state, and the chronicle's words."""
FORCES = {
    Ground.STAYED_HOME: ((kinds.E_CONTRIBUTION_REFUSED,), "{state} stays at home"),
    Ground.OVERTAKEN: ((kinds.E_CRISIS_ENDED, kinds.E_LEAVING), "the crisis ends first"),
    Ground.CALLED_OFF: ((kinds.E_LEAVING,), "calls its force off"),
}
"""For each ground of a force: the rows between its mobilisation and its end, and the chronicle's words."""


@cache
def tutorial():
    return build(load("tutorial"))


def row_of(kind, who=0):
    row = np.zeros(1, tutorial().space.world.chronicle.dtype).view(np.recarray)[0]
    row.kind, row.day, row.who, row.whom, row.subject = kind, tutorial().scenario.span.first.toordinal(), who, -1, 1
    row.crisis, row.event = 1, -1
    row.detail = kinds.UNREST if kind == kinds.E_CRISIS_OPENED else kinds.MATERIAL_AID
    return row


def failed_appeal(ground, language):
    """Return an appeal for aid whose only motion failed on a ground."""
    world = tutorial().world(1).world
    motion, request = Ruling(world.rulings[0], np.copy(world.ruling_votes[0])), row_of(kinds.E_APPEAL)
    row, (verdict, ballot, _) = motion.ruling, MOTIONS[ground]
    row.day, row.verdict, row.instrument, row.no = request.day, verdict, kinds.MATERIAL_AID, ballot == kinds.NO
    row.reason, row.aggressor, row.event = kinds.NOT_A_MEMBER * (ground is Ground.CHARTER), -1, -1
    motion.votes["choice"][1], motion.votes["utility"][:2], motion.votes["probability"][:2] = ballot, 1.0, (0.9, 0.1)
    motion.votes["pays"][:2] = 0.1 if ground is Ground.WITHDRAWN_UNPAID else 0.9
    appeal = AppealSummary(1, request, tutorial().names, language)
    appeal.rungs[0], appeal.vetoes[0] = motion, [1]
    return appeal, motion


def test_each_medium_knows_each_ground():
    stored = {ground for grounds in GROUNDS.values() for ground in grounds} | {Ground[name.upper()] for name in words.ABSENCES}
    assert {*MOTIONS, *FORCES} == WITHOUT_NAMES.keys() == GROUND_WORDS.keys() == stored == {*Ground}
    assert {*WITHOUT_NAMES.values()} <= PHRASES.keys() and GROUNDS.keys() - words.OBSTACLES.keys() == {"noes", "charter"}


@pytest.mark.parametrize("ground", MOTIONS)
def test_each_medium_words_a_failed_motion(ground):
    appeal, motion = failed_appeal(ground, "en")
    assert appeal.refusal(motion).ground is ground
    assert MOTIONS[ground][2].format(state=appeal.state(1)) in appeal.words()
    assert verdict_label(decided(motion, appeal.names)) == GROUND_WORDS[ground]
    russian, _ = failed_appeal(ground, "ru")
    assert "{" not in _defeat(appeal, motion) + _defeat(russian, motion) + russian.words()
    assert not _defeat(russian, motion).isascii()
    row = motion.ruling
    stored = {"verdict": [kinds.VERDICTS[row.verdict] if row.verdict else None], "reason": ["some" if row.reason else None]}
    applies = pl.DataFrame(stored | {"no": [row.no]}).select(**OBSTACLES).row(0, named=True)
    assert applies == {name: ground in grounds for name, grounds in GROUNDS.items()}


@pytest.mark.parametrize("ground", FORCES)
def test_the_chronicle_says_why_a_force_never_came(ground):
    between, expected = FORCES[ground]
    steps = (kinds.E_CRISIS_OPENED, kinds.E_MOBILISED, *between, kinds.E_GONE)
    chronicler = Chronicler(tutorial().scenario, tutorial().names)
    lines = [*chronicler.tell([row_of(kind, int(kind == kinds.E_CONTRIBUTION_REFUSED)) for kind in steps], ())]
    assert expected.format(state=chronicler.state(1)) in lines[1].text
    assert ("crisis ends first" in lines[1].text) == (ground is Ground.OVERTAKEN)


def test_those_that_stay_at_home_are_named_by_their_share_and_a_force_that_came_is_no_refusal():
    rows = [row_of(kinds.E_CONTRIBUTION_REFUSED, 1), row_of(kinds.E_CONTRIBUTION_REFUSED, 2), row_of(kinds.E_GONE)]
    rows[1].value = 500.0
    assert refusal_of(force=rows) == Refusal(Ground.STAYED_HOME, (2, 1))
    assert refusal_of(force=[row_of(kinds.E_ARRIVED), *rows]) is refusal_of(force=rows[:2]) is None
    assert Refusal(Ground.STAYED_HOME, (0, 1, 2, 3, 0)).state_names(tutorial().names, "en").endswith("and 2 other members")


@pytest.mark.extended
def test_granted_peacekeepers_come_and_a_batch_would_say_why_they_did_not(tmp_path):
    assert main(["batch", "ballot-2010", "--runs", "40", "--jobs", "1", "--out", str(tmp_path / "out"), "--json"]) == 0
    summary = read_summary(tmp_path / "out")
    course = next(one for one in summary["crisis_courses"] if one["event"] == "kyrgyz_june_2010")
    assert not course["absences"]  # Russia votes for the peacekeepers, and they come although the riots are over
    crisis = CrisisWords(summary, course | {"absences": {"overtaken": 30}})
    assert "the crisis ends before any troops arrive" in " ".join(crisis.facts()) and "agrees, but" in crisis.row().vote


def test_a_shortfall_is_not_rounded_up_to_the_whole():
    row = row_of(kinds.E_BUDGET_SHORT)
    row.value, row.subject = 0.998, -1
    assert "only 99 %" in sentence(row, tutorial().names)


@pytest.mark.parametrize("kind", range(len(kinds.CRISIS_KINDS)))
def test_each_medium_names_each_outcome_and_no_two_alike(kind):
    labels = [outcome_label(outcome, kind) for outcome in range(len(theatre.OUTCOMES))]
    assert len({label.title for label in labels}) == len(labels) and all(label.title and label.tone for label in labels)
    assert [outcome_words(outcome, kind) for outcome in range(len(labels))] == [label.title for label in labels]
    briefs = words.outcome_words(kinds.CRISIS_KINDS[kind])
    assert [briefs[name][0] for name in theatre.OUTCOMES] == [label.brief for label in labels]
    assert all(TITLES[name] and RESULT_WORDS[name] for name in theatre.OUTCOMES)


def test_the_chronicle_and_the_article_word_each_ending():
    assert set(ENDINGS) == set(range(len(ENDINGS)))
    assert all(one.templates and f"end {one.id}" in PHRASES for key, one in ENDINGS.items() if key != theatre.RUNNING)
