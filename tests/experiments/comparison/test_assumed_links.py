"""A result is said to pass through an assumed parameter only if it does."""

import json

import numpy as np
import pytest

from sim import lab
from sim.experiments.comparison.assumptions import LINKS, _with_own_parameters
from sim.rules.engine.run import Run
from sim.rules.world import uncertainty
from sim.rules.world.parameters import PARAMETERS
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


def test_every_assumption_of_living_history_is_checked():
    checked = {name for link in LINKS for name in link.parameters}
    routine = {"named_leader_age", "shortest_tenure"}  # they only time regular exits, which a comparison does not trace
    assert {one.name for one in HISTORY_ASSUMPTIONS} - routine <= checked <= {one.name for one in PARAMETERS}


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


def test_without_a_link_the_baseline_still_repeats_the_record():
    """Otherwise both scenarios would lose the wars that the link favours, and every difference in them would seem to need it."""
    start = _with_own_parameters(build(load("real-timeline")), next(one for one in LINKS if "estrangement_war" in one.parameters))
    runs = [Run(start, seed) for seed in range(4)]
    for run in runs:
        run.finish()
    assert sum(run.space.world.events["fired"][start.names.event("crimea_2014")] for run in runs) >= 3


@pytest.mark.extended
def test_a_deterred_attack_names_deterrence_and_how_to_sweep_it(tmp_path):
    (tmp_path / "majority.yaml").write_text(MAJORITY, encoding="utf-8")
    options = {"runs": 40, "seeds_parted": 3, "as_recorded_until": "2022-01-01", "outcomes": "armenia_sept_2022"}
    change = (*PEACE, "parameters.own_help=0")  # a patron that can come alone deters as much under any rule
    lab.compare("real-timeline", tmp_path / "majority.yaml", change=change, out=tmp_path, jobs=1, **options)
    named = assumptions(tmp_path)
    assert [parameter for name, parameter in named if name == "armenia_sept_2022"] == ["deterrence_weight"]
    assert named["armenia_sept_2022", "deterrence_weight"]["without"] == pytest.approx(0.0, abs=0.03)
    summary = (tmp_path / "comparison.md").read_text(encoding="utf-8")
    assert "--vary deterrence_weight --vary deterrence_usual_belief --outcome armenia_sept_2022" in summary


@pytest.mark.extended
@pytest.mark.filterwarnings("ignore:.*none of 10 runs has a value")
@pytest.mark.parametrize(("variant", "outcome"), [("ballot-2010", "troops_to_osh"), ("karabakh-settled-1997", "karabakh_2020")])
def test_a_vote_or_a_settled_dispute_names_no_assumption(variant, outcome, tmp_path):
    result = lab.compare("real-timeline", variant, runs=10, seeds_parted=2, out=tmp_path, jobs=1, outcomes=outcome)
    answer = result.differences.row(0, named=True)
    assert answer["low"] * answer["high"] > 0.0
    assert outcome not in {name for name, _ in assumptions(tmp_path)}
