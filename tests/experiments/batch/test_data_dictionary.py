"""Every column of every table has its meaning, and the files carry it."""

import json

import polars as pl
import pytest
from batch_world import SIX, perform, start_of

from sim.experiments.batch.data_dictionary import KEY, TABLES
from sim.rules.world.uncertainty import PARAMETERS

WRITTEN = ("runs", "crises", "decisions", "deployments", "deals", "series", "years", "draws")


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    """A small batch with all its tables."""
    path = tmp_path_factory.mktemp("batch")
    perform(start_of(SIX, uncertain=PARAMETERS), path, 12, series=True)
    return path


@pytest.mark.parametrize("name", WRITTEN)
def test_a_table_explains_its_columns(folder, name):
    told = json.loads(pl.read_parquet_metadata(folder / f"{name}.parquet")[KEY])
    assert [*told] == pl.read_parquet(folder / f"{name}.parquet").columns
    assert all(column["meaning"] for column in told.values())


@pytest.mark.parametrize("name", WRITTEN)
def test_no_column_is_described_that_does_not_exist(folder, name):
    assert {*TABLES[name]} <= {*pl.read_parquet_schema(folder / f"{name}.parquet")}


@pytest.mark.parametrize("name", WRITTEN)
def test_a_column_of_words_lists_its_values(folder, name):
    ids = "event target aggressor organisation also_asked article holdout opponents stated_reasons host giver taker proposer"
    told = json.loads(pl.read_parquet_metadata(folder / f"{name}.parquet")[KEY])
    for column in pl.read_parquet(folder / f"{name}.parquet").select(pl.col(pl.String)):
        if column.name not in (*ids.split(), "state", "ending", "places_fallen", "places_retaken"):
            assert {*column.drop_nulls()} <= {*told[column.name]["values"]}, column.name
