"""Scores, their rivals, and whether chances were true."""

import math

import numpy as np
import pytest

from sim.experiments.hindcast import baselines
from sim.experiments.hindcast.scores import FLOOR, bands, factors, ranking, scored

OUTCOMES = np.array([0, 0, 1, 2, 0, 1, 2, 0])
GROUPS = [str(place) for place in range(len(OUTCOMES))]


def test_who_knows_everything_has_the_best_scores():
    scores = scored("oracle", np.eye(3)[OUTCOMES], OUTCOMES, (2,), GROUPS)
    assert scores.log.value == scores.brier.value == 0.0
    assert scores.hit.value == scores.ranking.value == 1.0


def test_who_knows_nothing_pays_for_it():
    scores = scored("equal", np.full((8, 3), 1 / 3), OUTCOMES, (2,), GROUPS)
    assert scores.log.value == pytest.approx(math.log(3))
    assert scores.brier.value == pytest.approx(2 / 3)
    assert scores.ranking.value == 0.5


def test_one_surprise_costs_no_more_than_the_floor():
    assert scored("wrong", np.eye(3)[(OUTCOMES + 1) % 3], OUTCOMES, (2,), GROUPS).log.value == pytest.approx(-math.log(FLOOR))


def test_an_interval_holds_its_number_and_is_wider_where_questions_come_in_groups():
    chances = np.eye(3)[OUTCOMES] * 0.6 + np.eye(3)[np.zeros(8, int)] * 0.4
    alone, together = (scored("", chances, OUTCOMES, (2,), groups).log for groups in (GROUPS, list("aabbccdd")))
    assert alone.low <= alone.value <= alone.high
    assert together.high - together.low > 0.0


def test_ranking_counts_pairs():
    times = np.ones((3, 4))
    assert ranking(np.array([0.9, 0.4, 0.4, 0.1]), np.array([True, True, False, False]), times).value == (2 + 0.5 + 1) / 4
    assert ranking(np.array([0.9]), np.array([True]), times[:, :1]).n == 0


def test_bands_tell_how_many_came():
    (low, high) = bands(np.array([0.1, 0.1, 1.0]), np.array([True, False, True]))
    assert (low.shown, low.came.value, low.came.n) == (pytest.approx(0.1), 0.5, 2)
    assert (high.high, high.came.value) == (1.0, 1.0)


@pytest.mark.parametrize("forecaster", ["base rate", "facts"])
def test_no_rival_sees_its_own_answer(forecaster):
    facts = np.column_stack([OUTCOMES == 1, np.arange(8)]).astype(float)

    def forecast(outcomes):
        if forecaster == "facts":
            return baselines.from_facts(facts, outcomes, 3, GROUPS)
        return baselines.base_rate(outcomes, 3, GROUPS)

    changed = OUTCOMES.copy()
    changed[3] = 0
    before, after = forecast(OUTCOMES), forecast(changed)
    assert before[3] == pytest.approx(after[3])
    assert before[0] != pytest.approx(after[0])
    assert before.sum(axis=1) == pytest.approx(np.ones(8))


def test_facts_that_tell_something_are_used():
    outcomes = np.array([0, 1] * 40)
    shown = baselines.from_facts(outcomes[:, None].astype(float), outcomes, 2, [str(place % 5) for place in range(80)])
    assert (shown.argmax(axis=1) == outcomes).all()


def test_sizes_are_off_by_a_factor_whichever_way_they_miss():
    own, rival = factors(np.array([9.0, 99.0, 999.0]), np.array([19.0, 49.0, 1999.0]))
    assert (own.value, own.low, own.high) == pytest.approx((2.0, 2.0, 2.0))
    assert rival.value == pytest.approx((55 * 5.05 * 1000 / 55) ** (1 / 3)), "the middles of the others are 549, 504 and 54"
