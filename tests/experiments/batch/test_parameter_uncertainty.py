"""Luck and ignorance of the weights, told apart; the same draws whichever way a run is simulated."""

import numpy as np
import polars as pl
import pytest
from batch_world import SIX, perform, start_of

from sim.cli.app import run_command_line
from sim.experiments.batch.parameter_uncertainty import uncertainty_range
from sim.experiments.batch.worker import LocalWorker
from sim.rules.engine.run import Run
from sim.rules.world.uncertainty import PARAMETERS, RUNS_A_DRAW, with_sampled_parameters
from sim.scenario.build import build
from sim.scenario.load import load_text

SEEDS = np.arange(0, 100 * RUNS_A_DRAW)


def test_where_draws_change_nothing_no_ignorance_is_left():
    luck = np.random.default_rng(1)
    low, high = uncertainty_range(SEEDS, luck.random(len(SEEDS)) < 0.5)
    assert high - low < 0.08, "the means of twenty coins each scatter by 0.37"


def test_what_draws_change_is_found_whatever_luck_adds():
    luck = np.random.default_rng(2)
    chances = np.repeat(np.linspace(0.2, 0.8, 100), RUNS_A_DRAW)
    low, high = uncertainty_range(SEEDS, luck.random(len(SEEDS)) < chances)
    assert low == pytest.approx(0.23, abs=0.06) and high == pytest.approx(0.77, abs=0.06)


def test_a_few_runs_say_nothing_of_ignorance():
    assert uncertainty_range(np.arange(40), np.ones(40)) is None


def test_a_run_has_the_same_weights_in_a_batch_and_alone():
    start = start_of(SIX, uncertain=PARAMETERS)
    seeds = np.array([17, 18, 19, 20, 21, 45], np.uint64)
    lived = LocalWorker(start).live(seeds)
    alone = [Run(start, int(seed)) for seed in seeds]
    weights = [float(run.setting.parameters["vote_habit"][0]) for run in alone]
    assert len({*weights}) == 3 and weights[0] == weights[2] != weights[3]
    for run, rulings in zip(alone, lived.runs["rulings"], strict=True):
        assert len(run.finish()[1]) == rulings
    assert float(start.setting.parameters["vote_habit"][0]) not in weights, "the start's own weights are left alone"


def test_a_weight_is_drawn_from_the_range_that_its_world_gives():
    start = build(
        load_text("format: 2\nid: sure\ntitle: Sure\nextends: tutorial\nparameters: {vote_habit: {value: 2, range: [1.9, 2]}}")
    )
    drawn = [float(with_sampled_parameters(start.setting, seed * RUNS_A_DRAW).parameters["vote_habit"][0]) for seed in range(30)]
    assert min(drawn) < 1.95 and min(drawn) >= 1.9 and max(drawn) == 2.0


def test_a_summary_has_both_intervals_and_the_draws_are_written_down(tmp_path):
    summary = perform(start_of(SIX, uncertain=PARAMETERS), tmp_path, 120, seed=10)
    assert all(len(entry["ignorance"]) == 2 for entry in summary["statistics"])
    draws = pl.read_parquet(tmp_path / "draws.parquet")
    assert draws["first_seed"].to_list() == [10, 20, 40, 60, 80, 100, 120] and draws["last_seed"][-1] == 129
    assert "; " in (tmp_path / "summary.md").read_text()


def test_a_wrong_word_is_told(capsys):
    assert run_command_line(["batch", str(SIX), "--uncertain", "weather"]) == 2
    assert "uncertain are coding and parameters" in " ".join(capsys.readouterr().err.replace("│", " ").split())
