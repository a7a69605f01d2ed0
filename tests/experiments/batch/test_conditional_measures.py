"""A measure with `given` has a value only in the runs in which its condition holds."""

import math

import polars as pl
import pytest
from batch_world import MINIMAL, command, table

from sim import lab
from sim.experiments.comparison.differences import compare_folders
from sim.rules.engine.run import Run
from sim.scenario.build import build
from sim.scenario.errors import ScenarioError
from sim.scenario.evaluate import read_out
from sim.scenario.load import load_text

RUNS = 20
COIN = """events:
  toss:
    at: 2000-06-01
    do:
      - choice:
          state: BET
          title: Toss
          options: {heads: {title: Heads, do: [{shift: {treasury: BET, by: 1}}]}, tails: {title: Tails}}
  coin: {at: 2000-07-01, requires: "chosen(toss) == 'heads'", do: [{shift: {treasury: BET, by: 1}}]}
"""
WORLD = (
    MINIMAL.read_text(encoding="utf-8").replace("events:\n", COIN)
    + """
measures:
  tossed: {title: Tossed, unit: share, expression: fired(coin)}
  belief: {title: Belief, unit: index, expression: credibility(PACT)}
  then: {title: Belief then, unit: index, expression: credibility(PACT), given: fired(coin)}
  early: {title: Too early, unit: index, expression: credibility(PACT), when: 2000-03-01, given: fired(coin)}
expect:
  some: {measure: then, at_least: 0, runs: 20}
  none: {measure: early, at_least: 0, runs: 20}
"""
)


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    path = tmp_path_factory.mktemp("given")
    (path / "world.yaml").write_text(WORLD, encoding="utf-8")
    return path


@pytest.fixture(scope="module")
def printed(folder):
    return command("batch", folder / "world.yaml", "--runs", RUNS, "--jobs", 1, "--out", folder / "out")


def test_it_is_null_where_its_condition_does_not_hold(folder, printed):
    runs = table(folder / "out", "runs")
    tossed = runs["measure_tossed"] == 1
    assert 0 < tossed.sum() < RUNS
    assert runs["measure_then"].to_list() == runs.select(pl.when(tossed).then("measure_belief")).to_series().to_list()
    row = next(row for row in lab.Results(folder / "out").summary["measures"] if row["name"] == "then")
    assert (row["n"], row["value"]) == (tossed.sum(), pytest.approx(runs["measure_then"].mean()))
    assert f"{tossed.sum()} of {RUNS} | Belief then, given fired(coin)" in (folder / "out" / "summary.md").read_text()


def test_a_single_run_reads_the_same(folder, printed):
    start = build(load_text(WORLD, "world.yaml"))
    for seed, expected in table(folder / "out", "runs").select("seed", "measure_then").rows()[:6]:
        run = Run(start, seed)
        run.finish()
        value = read_out(start, run.space.world).measures["then"]
        assert (None if math.isnan(value) else value) == expected


def test_a_condition_that_never_holds_gets_one_message_with_the_remedy(printed):
    (message,) = [line for line in printed.stderr.splitlines() if "(given: " in line]
    assert printed.returncode == 0
    assert f"none of {RUNS} runs has a value for early (given: fired(coin)): change the condition" in message


def test_an_expectation_counts_the_runs_that_have_it(folder, printed):
    done = command("check", "--expect", folder / "world.yaml")
    some = next(line for line in done.stdout.splitlines() if "some" in line)
    assert f" {table(folder / 'out', 'runs')['measure_then'].count()} " in some and "holds" in some
    assert "none: no run qualifies: change the `if`" in done.stdout


def test_a_comparison_says_how_many_pairs_have_it(folder, printed):
    compare_folders(folder / "compared", {"one": folder / "out", "other": folder / "out"})
    pairs = table(folder / "out", "runs")["measure_then"].count()
    assert f"then ({pairs} of {RUNS} pairs have it)" in (folder / "compared" / "comparison.md").read_text()


def test_the_condition_must_be_one():
    with pytest.raises(ScenarioError, match=r"a boolean is needed here"):
        load_text(WORLD.replace("credibility(PACT), given: fired(coin)", "credibility(PACT), given: year"), "world.yaml")
