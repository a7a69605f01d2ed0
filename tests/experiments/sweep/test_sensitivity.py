"""Sensitivity estimates agree with known indices and with SALib, and parameters without effect are not named."""

import math

import numpy as np
import polars as pl
import pytest
from SALib.analyze import sobol as salib_sobol
from SALib.sample import sobol as salib_sample
from SALib.test_functions import Ishigami, Sobol_G
from scipy import stats

from sim.experiments.sweep import rank_correlation
from sim.experiments.sweep.designs import DESIGNS, points
from sim.experiments.sweep.factors import INTEGERS, Factor, parse_factors
from sim.experiments.sweep.rank_correlation import noise_floor, partial_rank_correlations
from sim.experiments.sweep.results import findings
from sim.experiments.sweep.sensitivity import box, influences, is_clear, noise_floors
from sim.utils.intervals import paired_shares

pytestmark = pytest.mark.extended

G = np.array([0.0, 1.0, 4.5, 9.0, 99.0])
G_PARTS = 1.0 / (3.0 * (1.0 + G) ** 2)
FUNCTIONS = {
    "ishigami": (Ishigami.evaluate, (-math.pi, math.pi), [0.5576, 0.4424, 0.2437]),
    "g": (
        lambda x: Sobol_G.evaluate(x, G),
        (0.0, 1.0),
        G_PARTS / (1.0 + G_PARTS) * np.prod(1.0 + G_PARTS) / (np.prod(1.0 + G_PARTS) - 1.0),
    ),
    "linear": (lambda x: x @ np.array([3.0, -2.0, 1.0, 0.0]), (0.0, 1.0), np.array([9.0, 4.0, 1.0, 0.0]) / 14.0),
}
"""Each function with its bounds and its analytic total-order indices."""


def factors_of(count, bounds=(0.0, 1.0)):
    return [Factor(f"x{index}", *bounds) for index in range(count)]


def problem_of(factors):
    return {"num_vars": len(factors), "names": [one.name for one in factors], "bounds": [[one.low, one.high] for one in factors]}


def effects(design, factors, x, y):
    by_name = dict(influences(design, factors, x, y))
    return [by_name[factor.name] for factor in factors]


def named(design, factors, x, outcomes):
    floors = noise_floors(design, x, outcomes)
    return [
        {one.factor for one in influences(design, factors, x, y) if is_clear(design, one, floor)}
        for y, floor in zip(outcomes, floors, strict=True)
    ]


@pytest.mark.parametrize("name", FUNCTIONS)
def test_total_indices_match_the_analytic_ones_and_salib(name):
    function, bounds, known = FUNCTIONS[name]
    factors = factors_of(len(known), bounds)
    x = points("sobol", factors, 2048 * (len(known) + 2), seed=1)
    y = function(x)
    ours = effects("sobol", factors, x, y)
    assert [one.value for one in ours] == pytest.approx(known, abs=0.02)
    assert all(one.low <= true <= one.high for one, true in zip(ours, known, strict=True))
    # The same runs in SALib's order, which has the second base point last.
    reordered = y.reshape(-1, len(known) + 2)[:, [0, *range(2, len(known) + 2), 1]].ravel()
    same_runs = salib_sobol.analyze(problem_of(factors), reordered, calc_second_order=False, seed=1)
    assert [one.value for one in ours] == pytest.approx(same_runs["ST"], abs=1e-9)
    assert [(one.high - one.low) / 2 for one in ours] == pytest.approx(same_runs["ST_conf"], rel=0.3)
    theirs = salib_sample.sample(problem_of(factors), 2048, calc_second_order=False, seed=2)
    other_runs = salib_sobol.analyze(problem_of(factors), function(theirs), calc_second_order=False, seed=1)
    assert [one.value for one in ours] == pytest.approx(other_runs["ST"], abs=0.03)


def test_elementary_effects_match_salib_where_the_step_does_not_matter():
    from SALib.analyze import morris
    from SALib.sample.morris import sample

    def function(x):  # linear in each factor, so SALib's trajectories and our radial steps estimate the same means
        return 4 * x[:, 0] - 3 * x[:, 1] * x[:, 2]

    factors = factors_of(4)
    x, theirs = points("morris", factors, 5 * 512, seed=1), sample(problem_of(factors), 512, seed=1)
    ours = [one.value for one in effects("morris", factors, x, function(x))]
    assert ours == pytest.approx([4.0, 1.5, 1.5, 0.0], abs=0.02)
    assert ours == pytest.approx(list(morris.analyze(problem_of(factors), theirs, function(theirs), seed=1)["mu_star"]), abs=0.15)


def test_partial_rank_correlations_are_those_of_the_regression_residuals():
    x = np.random.default_rng(1).random((80, 4))
    x[:, 1] += x[:, 0]
    y = np.round(np.exp(x[:, 0]) - x[:, 1] * x[:, 2], 1)
    ranks, expected = stats.rankdata(np.column_stack([x, y]), axis=0), []
    for column in range(4):
        others = np.column_stack([np.ones(80), np.delete(ranks[:, :4], column, axis=1)])
        pair = ranks[:, [column, 4]]
        expected.append(np.corrcoef((pair - others @ np.linalg.lstsq(others, pair, rcond=None)[0]).T)[0, 1])
    assert [one.value for one in partial_rank_correlations(x, y)] == pytest.approx(expected)


def test_about_one_sweep_in_twenty_names_any_parameter_without_effect(monkeypatch):
    monkeypatch.setattr(rank_correlation, "SHUFFLES", 199)
    factors, wrong, uncorrected, sweeps = factors_of(12), 0, 0, 200
    for seed in range(sweeps):
        x = points("lhs", factors, 60, seed)
        outcomes = [x[:, 0] + np.sin(40 * x[:, 0]) / 3, np.round(x[:, 0] * 3), 1.0 * (x[:, 0] > 0.9), (x[:, 0] - 0.5) ** 2]
        names = named("lhs", factors, x, outcomes)
        assert "x0" in names[0] & names[1]
        wrong += any(one - {"x0"} for one in names)
        uncorrected += any(one.low > 0 or one.high < 0 for y in outcomes for one in effects("lhs", factors, x, y)[1:])
    assert 0 < wrong <= 0.09 * sweeps and uncorrected > 0.6 * sweeps


def test_the_floor_of_large_sweeps_is_the_one_that_dummies_give(monkeypatch):
    generator = np.random.default_rng(1)
    x, outcomes = generator.random((200, 6)), generator.random((200, 3))
    shuffled = noise_floor(x, outcomes)
    monkeypatch.setattr(rank_correlation, "MOST_WORK", 0)
    assert noise_floor(x, outcomes) == pytest.approx(shuffled, rel=0.05)


@pytest.mark.parametrize("design", DESIGNS)
def test_every_design_names_exactly_the_parameters_with_effect(design):
    factors = factors_of(4)
    x = points(design, factors, 400, seed=1)
    outcomes = [2 * x[:, 0] - x[:, 1], x[:, 2] ** 3, np.full(len(x), 0.3)]
    assert named(design, factors, x, outcomes) == [{"x0", "x1"}, {"x2"}, set()]


@pytest.mark.filterwarnings("error")
def test_constant_copied_and_repeated_columns_and_rows_name_nothing_wrongly():
    factors, x = factors_of(4), np.random.default_rng(1).random((40, 4))
    x[:, 1], x[:, 3] = 0.2, x[:, 2]
    y = 3 * x[:, 0] + x[:, 2]
    assert named("file", factors, x, [y, np.where(x[:, 0] > 0.3, y, np.nan)]) == [{"x0"}, {"x0"}]
    assert effects("file", factors, x, y)[2][1:] == (0.0, -1.0, 1.0)  # x2 cannot be told from x3
    repeated = np.repeat(x[:4], 20, axis=0)
    assert named("file", factors, repeated, [repeated[:, 0]]) == [set()]


@pytest.mark.parametrize("design", DESIGNS)
def test_a_count_takes_each_integer_equally_often(design):
    x = points(design, parse_factors(["appeals_most=1..3", "vote_habit"]), 384, seed=1)
    values, counts = np.unique(x[:, 0], return_counts=True)
    assert values.tolist() == [1, 2, 3] and counts.max() <= 1.1 * counts.min()
    assert (x[:, 1] % 1).any() and (design != "grid" or len(np.unique(x, axis=0)) == len(x))


def test_the_range_of_a_count_is_narrowed_to_integers():
    assert {"appeals_most", "review_weeks", "boycott_months", "session_month_day", "appeal_again_days"} <= INTEGERS
    assert parse_factors(["appeals_most=1.5..4.5"]) == [Factor("appeals_most", 2.0, 4.0)]
    with pytest.raises(ValueError, match="takes integers"):
        parse_factors(["appeals_most=1.2..2.8"])


def test_a_box_has_no_side_that_is_noise():
    factors, generator = factors_of(6), np.random.default_rng(1)
    x = points("lhs", factors, 200, seed=1)
    assert [box(factors, x, generator.random(200) < 0.3) for _ in range(10)] == [None] * 10
    holds = generator.random(200) < np.where(x[:, 0] > 0.6, 0.85, 0.05)
    assert [name for name, _, _ in box(factors, x, holds).sides] == ["x0"]


def test_more_points_do_not_hide_that_a_difference_rests_on_one_seed(tmp_path):
    factors = factors_of(1)
    x = points("lhs", factors, 200, seed=1)
    rows = [
        (world, point, seed, seed == 5, 100.0 if seed == 5 else float(world == "b" and seed == 1) * (1 + x[point, 0]))
        for world in "ab"
        for point in range(200)
        for seed in range(1, 6)
    ]
    pl.DataFrame(rows, schema=["world", "point", "seed", "faulted", "y"], orient="row").write_parquet(tmp_path / "runs.parquet")
    (first, second), [between] = findings(tmp_path / "runs.parquet", ["a", "b"], "lhs", factors, x, ["y"])
    assert (first.high, first.varying_seeds, second.varying_seeds) == (0.0, 0, 1)  # the failed runs of seed 5 are left out
    assert between.difference.value == pytest.approx(1.5 / 4, abs=0.01) and between.difference.low < 0 < between.difference.high


def test_a_few_seeds_that_agree_do_not_make_a_share_certain(tmp_path):
    rows = [(world, point, seed, False, world == "b") for world in "ab" for point in range(50) for seed in range(5)]
    pl.DataFrame(rows, schema=["world", "point", "seed", "faulted", "y"], orient="row").write_parquet(tmp_path / "runs.parquet")
    _, [between] = findings(
        tmp_path / "runs.parquet", ["a", "b"], "lhs", factors_of(1), points("lhs", factors_of(1), 50, 1), ["y"]
    )
    paired = paired_shares(np.zeros(5), np.ones(5))
    assert between.difference[1:4] == pytest.approx((1.0, paired.low, 1.0)) and 0 < paired.low < 0.5


@pytest.mark.filterwarnings("error")
def test_an_outcome_that_changes_at_one_point_has_a_finite_index_and_is_not_named():
    factors = factors_of(2)
    x = points("sobol", factors, 64, seed=1)
    y = 1.0 * (np.arange(64) == 2)
    assert effects("sobol", factors, x, y)[0].high < 3.0 and named("sobol", factors, x, [y]) == [set()]
