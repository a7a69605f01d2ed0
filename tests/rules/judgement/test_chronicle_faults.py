"""Kinds of line that a specialist would reject do not occur, and a batch stores the reasons that `explain` gives."""

import polars as pl
import pytest

from sim import lab
from sim.narration.positions.reasons import deciding_motive
from sim.narration.rulings import terms_of
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load


@pytest.fixture(scope="module")
def batch(tmp_path_factory):
    folder = tmp_path_factory.mktemp("batch")
    lab.batch("real-timeline", runs=20, seed=1, jobs=1, out=folder)
    return {name: pl.read_parquet(folder / f"{name}.parquet") for name in ("decisions", "deployments")}


@pytest.mark.extended
def test_no_mission_is_moved_without_two_governments_or_trafficking(batch):
    missions = batch["decisions"].filter(instrument="mission")
    assert set(missions["crisis_kind"]) == {"aggression", "border_clash", "trafficking"}


def test_the_senders_of_a_force_add_up_to_it(batch):
    forces = batch["deployments"].filter(event="kazakhstan_2022")
    sent = forces.select(pl.sum_horizontal(pl.selectors.starts_with("sent_"))).to_series()
    assert len(forces) >= 10 and (forces["sent_RUS"] > 0).mean() > 0.8
    assert sent.to_list() == pytest.approx(forces["troops"].to_list(), rel=0.02)


def test_a_batch_stores_the_motive_that_explains_each_vote(batch):
    start, stored, checked = build(load("real-timeline")), batch["decisions"].filter(seed=1), 0
    run = Run(start, 1)
    for ruling in (one for told in run.live() for one in told.rulings):
        row = stored.filter(motion=int(ruling.ruling["serial"])).row(0, named=True)
        for state, vote in zip(start.names.states, ruling.votes, strict=True):
            if row[f"why_{state}"]:
                assert row[f"why_{state}"].replace("_", " ") == deciding_motive(terms_of(vote), vote["choice"] == kinds.YES)
                checked += 1
    assert checked > 50


def test_an_outsider_asks_for_troops_once_in_a_crisis(tmp_path):
    lab.batch("siberia", runs=30, seed=1, jobs=1, out=tmp_path)
    barred = pl.read_parquet(tmp_path / "decisions.parquet").filter(reason="not a member", target="SSD", matter="use_of_force")
    assert len(barred) >= 5 and barred.group_by("seed", "crisis").agg(pl.col("attempt").n_unique())["attempt"].max() == 1
