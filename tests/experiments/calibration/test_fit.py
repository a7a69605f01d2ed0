"""Emulator, fit and profiles on records whose true weights are known, without a world."""

from copy import copy
from types import SimpleNamespace

import numpy as np
import pytest

from sim.experiments.calibration.emulator import chances, fit_emulator
from sim.experiments.calibration.fit import RecordLikelihood, Regularisation
from sim.experiments.calibration.organisation_effects import habits_beside
from sim.experiments.calibration.priors import belief, rows, sample_priors
from sim.experiments.calibration.regularisation import WAYS, Fold, choose_regularisation, held_out_losses
from sim.rules.world.parameters import PARAMETERS
from sim.rules.world.params.definition import FITTED, assumed

NAMES = ("vote_habit", "appeal_habit", "vote_cost")
BELIEFS = [belief(one, one.default) for name in NAMES for one in PARAMETERS if one.name == name]
TRUE = np.array([0.8, -0.6, 0.0])


def emulators(count, generator):
    """Two answers that the first two weights move, and appeals that the second one moves; the third moves nothing."""
    answers, appeals = np.zeros((count, 2, 4)), np.zeros((count, 2, 4))
    answers[:, 1, :2], answers[:, 1, 3] = generator.normal(0, 2, (count, 2)), generator.normal(0, 0.5, count)
    appeals[:, 1, 1], appeals[:, 1, 3] = generator.normal(0, 2, count), generator.normal(0, 0.5, count)
    return answers, appeals


@pytest.fixture(scope="module")
def record():
    generator = np.random.default_rng(1)
    answers, appeals = emulators(200, generator)
    came = generator.random(200) < chances(answers, TRUE[None])[:, 0, 1]
    asked = generator.random(200) < chances(appeals, TRUE[None])[:, 0, 1]
    trials = [
        SimpleNamespace(organisation="AB"[place % 2], answer=int(came[place]), asked=bool(asked[place])) for place in range(200)
    ]
    return RecordLikelihood(BELIEFS, trials, answers, appeals)


@pytest.fixture(scope="module")
def fitted(record):
    return record.fit(np.ones(200, bool))


def test_a_fit_finds_the_weights_behind_a_record(record, fitted):
    assert record.at(fitted, "A") == pytest.approx(TRUE, abs=0.6)


def test_the_slopes_of_the_loss_are_right(record):
    x, seen, firmness = np.random.default_rng(2).normal(0, 0.5, 7), record.parts(np.ones(200, bool), others=0.3), np.arange(7.0)
    _, slopes = record.loss(x, seen, firmness)
    for place in range(7):
        ends = [record.loss(x + sign * 1e-5 * np.eye(7)[place], seen, firmness)[0] for sign in (1, -1)]
        assert slopes[place] == pytest.approx((ends[0] - ends[1]) / 2e-5, rel=1e-3, abs=1e-3)


def test_a_profile_says_what_the_record_cannot_tell(record, fitted):
    first, _, third = (record.profile(fitted, np.ones(200, bool), place) for place in range(3))
    assert first.tells
    assert first.low < TRUE[0] < first.high
    assert not third.tells
    assert (third.low, third.high) == pytest.approx(BELIEFS[2].ends)


def test_what_the_record_tells_is_less_uncertain(record, fitted):
    spreads = record.spreads(fitted, np.ones(200, bool), "A")
    assert spreads[0] < 0.6 < spreads[2]
    assert spreads[2] == pytest.approx(1.0, abs=0.01), "nothing but the belief speaks of it"


def test_a_fit_that_is_held_back_stays_near_what_was_believed(record, fitted):
    everything = np.ones(200, bool)
    near = record.fit(everything, restraint=Regularisation(0.2))
    assert 0.0 < np.abs(near.weights).sum() < 0.7 * np.abs(fitted.weights).sum()
    assert not record.fit(everything, restraint=WAYS[0]).weights.any()


def test_a_weight_whose_size_is_open_is_the_records_whatever_a_world_has_and_however_the_fit_is_held_back(record):
    ranged = BELIEFS[0].parameter._replace(source=f"{FITTED}: nothing gives a size")
    assert belief(ranged, ranged.low) == belief(ranged, ranged.high)
    assert belief(ranged, ranged.low).middle == (ranged.low + ranged.high) / 2.0
    opened = copy(record)
    opened.beliefs = [BELIEFS[0]._replace(parameter=ranged), *BELIEFS[1:]]
    still, near = (opened.fit(np.ones(200, bool), restraint=Regularisation(reach)) for reach in (0.0, 0.01))
    assert not still.weights[1:].any() and not still.habits.any()
    assert still.weights[0] == pytest.approx(TRUE[0], abs=0.3)
    assert near.weights[0] > 0.3


def test_how_far_a_fit_goes_is_chosen_on_what_it_has_not_seen(record):
    """The weights behind this record lie far from what was believed, and both organisations show it."""
    is_own, thirds = np.arange(200) % 2 == 0, np.arange(200) % 3
    told = held_out_losses(record, [Fold(thirds == one, thirds == one) for one in range(3)], is_own)
    way = choose_regularisation(told, np.ones(200, bool), is_own)
    assert way.reach >= 0.5
    assert told[WAYS.index(way)].mean() < told[0].mean()


def test_no_fit_is_taken_that_does_worse_at_home():
    is_own, told = np.arange(4) < 2, np.ones((len(WAYS), 4))
    told[1:, 2:], told[1:, :2] = 0.1, 1.01
    assert choose_regularisation(told, np.ones(4, bool), is_own) == WAYS[0]
    told[3, :2] = 1.0
    assert choose_regularisation(told, np.ones(4, bool), is_own) == WAYS[3]


def test_what_is_clearly_best_at_home_is_not_given_up_for_others():
    is_own, told = np.arange(4) < 2, np.ones((len(WAYS), 4))
    told[2], told[3], told[5] = (0.6, 0.6, 1.0, 1.0), (0.61, 0.61, 0.9, 0.9), (0.95, 0.95, 0.1, 0.1)
    assert choose_regularisation(told, np.ones(4, bool), is_own) == WAYS[3]


def test_who_asks_more_readily_than_the_weights_say_has_a_habit_of_it():
    """With a logit of appeal for each of habit, B asks in 4 of 5 even cases and C in every second: log odds of 1.39 and 0."""
    appeals = np.zeros((400, 2, 4))
    appeals[:, 1, 1] = BELIEFS[1].spread
    asked = [(name, place % 10 < part) for name, part in (("B", 8), ("C", 5)) for place in range(200)]
    trials = [SimpleNamespace(organisation=name, answer=0, asked=has) for name, has in asked]
    found = habits_beside(RecordLikelihood(BELIEFS, trials, np.zeros((400, 2, 4)), appeals), np.zeros(3), np.ones(400, bool))
    (unknown, keen), (_, usual) = found.of["B"], found.of["C"]
    assert (keen.shift, usual.shift) == pytest.approx((1.39, 0.0), abs=0.1)
    assert keen.value == pytest.approx(BELIEFS[1].middle + keen.shift)
    assert usual.spread == pytest.approx(1.0 / np.sqrt(200 * 0.25), rel=0.1), "that of the log odds of 200 throws of a coin"
    assert unknown.spread == pytest.approx(1.0), "nothing tells how readily its council consents"
    assert keen.is_told and not usual.is_told and not unknown.is_told


def test_who_was_left_out_has_no_habit_of_its_own(record):
    seen = np.arange(200) % 2 == 0
    without = record.fit(seen)
    assert without.habits[1] == pytest.approx([0.0, 0.0], abs=1e-6)
    assert record.at(without, None) == pytest.approx(np.clip(without.weights, *np.array([one.ends for one in BELIEFS]).T))


def test_an_emulator_follows_what_runs_show():
    generator = np.random.default_rng(3)
    truth, _ = emulators(5, generator)
    points = generator.normal(0, 1, (200, 3))
    shares = np.array([[generator.multinomial(50, row) / 50 for row in one] for one in chances(truth, points)])
    assert chances(fit_emulator(points, shares, 50), points) == pytest.approx(chances(truth, points), abs=0.12)


def test_points_fill_the_belief_and_stay_in_the_range():
    points = sample_priors(BELIEFS, 64, 1)
    assert points.mean(axis=0) == pytest.approx(np.zeros(3), abs=0.5)
    dtype = [(name, "f8") for name in NAMES]
    made = rows(BELIEFS, 10 * points, np.zeros(1, dtype))
    for one in BELIEFS:
        assert made[one.name].min() >= one.parameter.low
        assert made[one.name].max() <= one.parameter.high


def test_a_number_that_was_read_from_a_record_is_believed_more_firmly():
    reasoned, sourced = assumed("x", 1.0, 0.0, 4.0, "", ""), assumed("x", 1.0, 0.0, 4.0, "", "", "record/hazards.yaml")
    assert belief(sourced, 1.0).spread < belief(reasoned, 1.0).spread
