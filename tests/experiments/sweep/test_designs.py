"""Designs have the points that they promise; influences and boxes are found where they are known."""

import math

import numpy as np
import pytest

from sim.experiments.sweep.design_table import read_design
from sim.experiments.sweep.designs import DESIGNS, points
from sim.experiments.sweep.factors import Factor, parse_factors
from sim.experiments.sweep.sensitivity import box, influences
from sim.rules.world.parameters import PARAMETERS

ONE = PARAMETERS[0]
THREE = [Factor("a", 0.0, 1.0), Factor("b", -2.0, 2.0), Factor("c", 10.0, 20.0)]


@pytest.mark.parametrize("design", DESIGNS)
def test_points_lie_within_the_ranges_and_come_again(design):
    found = points(design, THREE, 64, seed=5)
    assert len(found) <= 64 and found.shape[1] == 3
    assert all(factor.low <= value <= factor.high for row in found for factor, value in zip(THREE, row, strict=True))
    assert np.array_equal(found, points(design, THREE, 64, seed=5))


def test_a_latin_hypercube_has_a_point_in_each_part_of_each_range():
    for place, factor in enumerate(THREE):
        parts = (points("lhs", THREE, 20, seed=1)[:, place] - factor.low) / (factor.high - factor.low) * 20
        assert sorted(parts.astype(int)) == list(range(20))


@pytest.mark.parametrize(("design", "most"), [("grid", 7), ("morris", 7), ("sobol", 9)])
def test_too_few_points_are_refused_with_the_number_that_is_needed(design, most):
    with pytest.raises(ValueError, match="needs"):
        points(design, THREE, most, seed=1)


def test_factors_are_chosen_by_name_pattern_and_range():
    middle = (ONE.low + ONE.high) / 2
    assert parse_factors([ONE.name]) == [Factor(ONE.name, ONE.low, ONE.high)]
    assert parse_factors(["weight_*"]) == [Factor(p.name, p.low, p.high) for p in PARAMETERS if p.name.startswith("weight_")]
    assert parse_factors([ONE.name, f"{ONE.name}={ONE.low!r}..{middle!r}"]) == [Factor(ONE.name, ONE.low, middle)]


@pytest.mark.parametrize(
    ("wanted", "said"),
    [("vote_habbit", "vote_habit"), ("vote_habit=2", "LOW..HIGH"), ("vote_habit=3..1", "within"), ("vote_habit=0..9", "within")],
)
def test_a_wrong_factor_is_told_with_its_remedy(wanted, said):
    with pytest.raises(ValueError, match=said.replace(".", r"\.")):
        parse_factors([wanted])


def test_points_of_ones_own_are_read_and_checked(tmp_path):
    file = tmp_path / "points.csv"
    file.write_text(f"{ONE.name}\n{ONE.low!r}\n{ONE.high!r}\n", encoding="utf-8")
    factors, values = read_design(file)
    assert factors == [Factor(ONE.name, ONE.low, ONE.high)] and values.tolist() == [[ONE.low], [ONE.high]]
    for rows, said in (("1e99\n", "within"), ("much\n", "is not a number"), ("", "no rows")):
        file.write_text(f"{ONE.name}\n{rows}", encoding="utf-8")
        with pytest.raises(ValueError, match=said):
            read_design(file)


def test_indices_of_sobol_are_those_of_the_function_of_ishigami():
    # Ishigami and Homma 1990: sin x1 + 7 sin^2 x2 + 0.1 x3^4 sin x1 on -pi..pi; total shares 0.558, 0.442, 0.244.
    factors = [Factor(name, -math.pi, math.pi) for name in "abc"]
    x = points("sobol", factors, 5 * 4096, seed=1)
    found = influences("sobol", factors, x, np.sin(x[:, 0]) + 7 * np.sin(x[:, 1]) ** 2 + 0.1 * x[:, 2] ** 4 * np.sin(x[:, 0]))
    assert [(one.factor, round(one.effect.value, 1)) for one in found] == [("a", 0.6), ("b", 0.4), ("c", 0.2)]
    assert all(one.effect.low < true < one.effect.high for one, true in zip(found, (0.558, 0.442, 0.244), strict=True))


@pytest.mark.parametrize("design", ["lhs", "morris"])
def test_the_strongest_factor_comes_first_and_an_idle_one_last(design):
    x = points(design, THREE, 200, seed=3)
    found = influences(design, THREE, x, 5 * x[:, 0] - 0.5 * x[:, 1])
    assert [one.factor for one in found] == ["a", "b", "c"]
    assert found[0].effect.low > 0 and found[2].effect.low <= 0.0 <= found[2].effect.high
    if design == "morris":
        assert [round(one.effect.value, 9) for one in found] == [5.0, 2.0, 0.0]


def test_an_outcome_that_never_moves_is_moved_by_nothing():
    found = influences("lhs", THREE, points("lhs", THREE, 20, seed=1), np.ones(20))
    assert {one.effect.value for one in found} == {0.0}


def test_the_box_is_found_where_something_holds():
    x = points("lhs", THREE, 1000, seed=2)
    found = box(THREE, x, (x[:, 0] > 0.6) & (x[:, 2] < 14.0))
    assert found is not None and found.inside > 0.95 > 0.2 > found.outside
    sides = {name: (low, high) for name, low, high in found.sides}
    assert sides["a"][0] == pytest.approx(0.6, abs=0.05) and sides["c"][1] == pytest.approx(14.0, abs=0.5)
    assert box(THREE, x, np.zeros(1000, bool)) is None
