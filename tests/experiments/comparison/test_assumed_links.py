"""A result is said to pass through an assumed parameter only if it does."""

import json

import numpy as np
import pytest

from sim import lab
from sim.experiments.grid import sizes
from sim.rules.engine.run import Run
from sim.rules.world import uncertainty
from sim.rules.world.params.history import HISTORY_ASSUMPTIONS
from sim.scenario.build import build
from sim.scenario.load import load

PEACE = ('events.ukraine_2022.if="false"', 'events.moscow_baku_2022.if="false"')
MAJORITY = """
format: 3
id: majority
title: Majority
extends: real-timeline
events:
  majority: {at: 2022-06-01, do: [{amend: {organisation: CSTO, set: {votes: {use_of_force: {rule: majority}}}}}]}
"""


def assumptions(out):
    [other] = json.loads((out / "consequences.json").read_text(encoding="utf-8"))["others"].values()
    return {(one["name"], one["parameters"][0]): one for one in other["assumptions"]}


@pytest.mark.parametrize(
    ("all_runs", "seeds", "expected"),
    [(400, 200, (0, 0)), (2000, 1000, (1, 166)), (1800, 300, (1, 150)), (20_000, 10_000, (5, 300)), (60_000, 10, (0, 0))],
)
def test_other_sizes_add_at_most_a_third_to_the_runs(all_runs, seeds, expected):
    count, pairs = sizes.affordable(all_runs, seeds)
    assert (count, pairs) == expected and 4 * count * pairs <= all_runs / 3


@pytest.fixture(scope="module")
def sampled():
    return build(load("real-timeline"), uncertain=uncertainty.PARAMETERS)


def test_every_assumption_is_sampled_within_its_range(sampled):
    draws = [uncertainty.with_sampled_parameters(sampled.setting, draw * uncertainty.RUNS_A_DRAW) for draw in range(20)]
    for parameter in HISTORY_ASSUMPTIONS:
        values = [float(one.parameters[parameter.name][uncertainty.VALUE]) for one in draws]
        assert len(set(values)) > 5 and parameter.low <= min(values) and max(values) <= parameter.high, parameter.name


@pytest.mark.extended
@pytest.mark.parametrize("bound", ["low", "high"])
def test_a_run_completes_with_every_assumption_at_its_bound(bound):
    overrides = tuple(f"parameters.{one.name}={getattr(one, bound)}" for one in HISTORY_ASSUMPTIONS)
    run = Run(build(load("real-timeline", overrides)), 1)
    assert not np.isnan(run.finish()[0]["value"]).any() and run.fault is None


@pytest.mark.extended
def test_no_sample_of_the_assumptions_breaks_a_run(sampled):
    for draw in range(300):
        run = Run(sampled, draw * uncertainty.RUNS_A_DRAW)
        assert not np.isnan(run.finish()[0]["value"]).any() and run.fault is None


def test_at_half_a_size_the_baseline_still_repeats_the_record():
    """Otherwise both scenarios would lose the wars that the link favours, and every difference in them would seem to need it."""
    start = sizes.with_values(build(load("real-timeline")), {"estrangement_force": 2.0})
    runs = [Run(start, seed) for seed in range(4)]
    for run in runs:
        run.finish()
    assert sum(run.space.world.events["fired"][start.names.event("crimea_2014")] for run in runs) >= 3


@pytest.mark.extended
def test_a_deterred_attack_names_deterrence_and_its_effect_at_other_sizes(tmp_path, monkeypatch):
    monkeypatch.setattr(sizes, "SPARE", 2.0)
    monkeypatch.setattr(sizes, "LEAST_PAIRS", 40)
    (tmp_path / "majority.yaml").write_text(MAJORITY, encoding="utf-8")
    options = {"runs": 40, "seeds_parted": 3, "as_recorded_until": "2022-01-01", "outcomes": "armenia_sept_2022"}
    change = (*PEACE, "parameters.own_help=0")  # a patron that can come alone deters as much under any rule
    lab.compare("real-timeline", tmp_path / "majority.yaml", change=change, out=tmp_path, jobs=1, **options)
    named = assumptions(tmp_path)
    assert [parameter for name, parameter in named if name == "armenia_sept_2022"] == ["deterrence_weight"]
    resized = named["armenia_sept_2022", "deterrence_weight"]["resized"]
    half, same, twice = (change for change, _, _ in resized["changes"])
    assert resized["sizes"] == [0.6, 1.2, 2.4] and max(same, twice) < half <= 0.0
    again = (*change, "parameters.deterrence_weight=0.6")
    direct = lab.compare("real-timeline", tmp_path / "majority.yaml", change=again, jobs=1, **options)
    assert half == pytest.approx(direct.differences.row(0, named=True)["value"], abs=0.03)
    summary = (tmp_path / "comparison.md").read_text(encoding="utf-8")
    assert "--vary deterrence_weight --outcome armenia_sept_2022" in summary


@pytest.mark.extended
@pytest.mark.filterwarnings("ignore:.*none of 10 runs has a value")
@pytest.mark.parametrize(
    ("variant", "outcome", "groups"),
    [("ballot-2010", "troops_to_osh", {"vote"}), ("karabakh-settled-1997", "karabakh_2020", set())],
)
def test_a_vote_names_only_its_own_weights_and_a_settled_dispute_nothing(variant, outcome, groups, tmp_path):
    result = lab.compare("real-timeline", variant, runs=10, seeds_parted=2, out=tmp_path, jobs=1, outcomes=outcome)
    answer = result.differences.row(0, named=True)
    assert answer["low"] * answer["high"] > 0.0
    assert {size.partition("_")[0] for name, size in assumptions(tmp_path) if name == outcome} <= groups
    assert not any("resized" in entry for entry in assumptions(tmp_path).values())
