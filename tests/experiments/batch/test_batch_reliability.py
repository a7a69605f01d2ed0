"""Promises invoked and kept: counted anew from the table of decisions, with intervals that know that runs are the units."""

import numpy as np
import polars as pl
import pytest
from batch_world import SIX, perform, start_of, table

from sim.experiments.batch.reliability import ReliabilitySums

GIVEN = ("material_aid", "peacekeepers", "rapid_reaction_force", "collective_defence")


def test_every_row_is_what_its_note_says(tmp_path):
    summary = perform(start_of(SIX, crises="both"), tmp_path, 40)
    decisions = table(tmp_path, "decisions").filter(pl.col("crisis") > 0)
    assert summary["reliability"], "this world has crises"
    assert decisions.filter(granted="mission").height, "observers come, and do not count"
    for entry in summary["reliability"]:
        own = decisions.filter(
            (pl.col("organisation") == entry["organisation"]) & (pl.col("crisis_kind") == entry["crisis_kind"])
        )
        answers = [row for row in own.iter_rows(named=True) if row["last"] and row["reason"] is None and row["asked"] != "none"]
        crises = {(row["seed"], row["crisis"]) for row in answers}
        kept = {(row["seed"], row["crisis"]) for row in answers if row["granted"] in GIVEN}
        assert entry["invoked"] == len(crises)
        assert entry["honoured"]["value"] == pytest.approx(len(kept) / len(crises))
        assert 0 <= entry["honoured"]["low"] <= entry["honoured"]["value"] <= entry["honoured"]["high"] <= 1


def test_the_interval_covers_the_truth_as_often_as_it_says():
    """Runs differ: in some every promise is kept, in others none. Counting appeals as if they were independent would fail."""
    luck, hits = np.random.default_rng(1), 0
    for _ in range(400):
        kept = ReliabilitySums()
        mood = luck.choice([0.2, 0.8], 200)
        invoked = luck.integers(1, 12, 200)
        kept.add(invoked, luck.binomial(invoked, mood))
        found = kept.honoured(200)
        hits += found.low <= 0.5 <= found.high
    assert 0.92 <= hits / 400 <= 0.98


def test_never_and_always_have_an_honest_interval():
    always, never = ReliabilitySums(), ReliabilitySums()
    always.add(np.full(50, 2), np.full(50, 2))
    never.add(np.full(50, 2), np.zeros(50, int))
    assert always.honoured(50).value == 1 and 0.9 < always.honoured(50).low < 0.96
    assert never.honoured(50).value == 0 and 0.04 < never.honoured(50).high < 0.1
