"""No answer comes from the surviving runs: a run that lacks rows is repeated with more, and one that fails ends the batch."""

import json

import numpy as np
import polars as pl
import pytest
from batch_world import OVERFULL, command, digests, perform, start_of, table

from sim import lab
from sim.experiments.batch import tables
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.failed_runs import failed_runs_text
from sim.experiments.batch.worker import LocalWorker

RUNS = 40
ENDLESS = ("events.trouble.hazard=300", "span.to=2009-12-31")
"""More crises at once than the largest pool holds."""
SET_ENDLESS = [word for override in ENDLESS for word in ("--set", override)]


@pytest.fixture(scope="module")
def results(tmp_path_factory):
    """A batch in which some runs outgrow their pool."""
    path = tmp_path_factory.mktemp("overfull")
    return path, perform(start_of(OVERFULL), path, RUNS, series=True, jobs=2)


def test_every_run_completes_as_with_a_large_pool(results, tmp_path):
    path, summary = results
    large = perform(start_of(OVERFULL, overrides=("capacity.crises=512",)), tmp_path, RUNS, series=True)
    assert table(path, "runs")["crises"].min() < 4 < table(path, "runs")["crises"].max()
    assert summary["counts"]["faulted"] == 0 and summary["statistics"] == large["statistics"]
    for name in ("runs", "crises", "decisions", "deployments", "series"):
        assert table(path, name).equals(table(tmp_path, name)), name


def test_the_results_depend_on_neither_threads_nor_chunks(results, tmp_path):
    perform(start_of(OVERFULL), tmp_path, RUNS, series=True, jobs=1, chunk=7)
    assert digests(tmp_path) == digests(results[0])


@pytest.mark.extended
def test_the_lists_of_forces_and_deals_lose_nothing(monkeypatch):
    start, seeds = start_of("siberia"), np.arange(1, 4, dtype=np.uint64)
    whole = LocalWorker(start).live(seeds)
    monkeypatch.setattr("sim.rules.engine.harvest.DEPLOYMENTS_KEPT", 1)
    monkeypatch.setattr("sim.rules.engine.harvest.DEALS_KEPT", 1)
    widened = LocalWorker(start).live(seeds)
    assert whole.runs["deployments"].max() > 1 and whole.runs["offers"].max() > 1
    for name, rows in tables.TABLES:
        assert rows(widened, start.names).equals(rows(whole, start.names)), name


@pytest.mark.extended
@pytest.mark.parametrize(
    "words",
    [
        ("batch", OVERFULL, "--runs", 2, "--json"),
        ("sweep", OVERFULL, "--runs", 2, "--vary", "vote_habit=0.2..0.8", "--points", 2),
        ("run", OVERFULL, "--quiet"),
        ("explain", OVERFULL),
    ],
    ids=lambda words: words[0],
)
def test_a_run_that_still_fails_leaves_no_answer(words, tmp_path):
    told = command(*words, *SET_ENDLESS, *(("--out", tmp_path, "--jobs", 1) if "--runs" in words else ()))
    assert (told.returncode, told.stdout) == (1, "")
    assert "too many crises at once" in told.stderr and "room for 512" in told.stderr
    assert not (tmp_path / "summary.json").exists() and not (tmp_path / "report.html").exists()


@pytest.mark.extended
def test_python_gets_no_chronicle_that_is_cut_short():
    with pytest.raises(BatchError, match="seed 1 failed on 200"):
        lab.run(OVERFULL, seed=1, change=ENDLESS)


def test_results_of_earlier_releases_say_that_they_may_mislead(results):
    summary = json.loads((results[0] / "summary.json").read_text("utf-8"))
    assert failed_runs_text(summary) == "" and not table(results[0], "runs").select(pl.col("faulted").any()).item()
    summary |= {"counts": {"faulted": 3}, "faults": {"too many crises at once": 3}}
    assert failed_runs_text(summary).startswith(f"3 of {RUNS} runs failed (too many crises at once), and the rest may mislead")
