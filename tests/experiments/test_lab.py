"""The way in from Python: frames that hold what the commands write."""

import datetime
import sys
from pathlib import Path

import polars as pl
import pytest

sys.path.insert(0, str(Path(__file__).parents[1] / "experiments" / "batch"))

from experiments.batch.batch_world import MINIMAL, perform, start_of

from sim import lab

pytestmark = pytest.mark.extended


def test_a_run_is_its_chronicle():
    found = lab.run(MINIMAL, 3, until=datetime.date(2000, 12, 31))
    assert found["date"].is_sorted() and found["date"].max() <= datetime.date(2000, 12, 31)
    assert {"crisis opened", "appeal made"} <= set(found["kind"])


def test_a_batch_is_that_of_the_command(tmp_path):
    perform(start_of(MINIMAL), tmp_path / "command", 5)
    found = lab.batch(MINIMAL, 5)
    assert found.runs.equals(pl.read_parquet(tmp_path / "command" / "runs.parquet"))
    assert found.summary["seeds"]["runs"] == 5 and "Three states" in repr(found)
    assert found._repr_html_().startswith("<p><b>Three states and an alliance, from 2000: 5 runs")
    changed = lab.batch(MINIMAL, 5, change=["states.BET.stability=0.9"], out=tmp_path / "changed")
    assert lab.batch(MINIMAL, 5, change=["states.BET.stability=0.9"], out=tmp_path / "changed").runs.equals(changed.runs)


def test_worlds_are_compared_and_varied(tmp_path):
    other = tmp_path / "other.yaml"
    text = MINIMAL.read_text(encoding="utf-8").replace("id: minimal", "id: other").replace("at: 2000-10-01", "at: 2000-11-15")
    other.write_text(text, encoding="utf-8")
    found = lab.compare(MINIMAL, other, runs=4)
    assert list(found.results) == ["minimal", "other"]
    assert found.partings["date"].to_list() == [datetime.date(2000, 10, 2)] * 4  # the riots themselves are the change
    assert {"members_end", "granted_force"} <= set(found.differences["outcome"])
    swept = lab.sweep(MINIMAL, ["vote_habit"], points=8, runs=2)
    assert len(swept.runs) == 16 and swept.points.columns == ["point", "vote_habit"]
    assert ("minimal", "members_end") in swept.influences
    with pytest.raises(ValueError, match="design must be one of"):
        lab.sweep(MINIMAL, ["vote_habit"], design="random")


def test_lab_exports_the_exceptions_that_it_raises(tmp_path):
    assert {"ScenarioError", "BatchError", "RecordError", "OrderRefused"} <= set(lab.__all__)
    with pytest.raises(lab.ScenarioError):
        lab.run("tutorial", change=["parameters.no_such_parameter=1"])
    file = tmp_path / "file"
    file.write_text("records: []\n", encoding="utf-8")
    with pytest.raises(lab.BatchError, match="is a file"):
        lab.batch("tutorial", runs=1, out=file)
    with pytest.raises(lab.RecordError):
        lab.hindcast("tutorial", runs=1, record=file)
    with pytest.raises(lab.OrderRefused):
        lab.AllianceModel("tutorial", rng=1).states[0].stability = 7.0
