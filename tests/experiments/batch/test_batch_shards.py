"""Shards: whole or noticed."""

import numpy as np
import polars as pl
import pytest
from hypothesis import given
from hypothesis import strategies as st

from sim.experiments.batch import shards
from sim.experiments.batch.yearly_totals import Tally

TABLES = ("runs", "decisions")
MARK = "a mark"
SEEDS = np.arange(21, 31, dtype=np.uint64)
SUMS = Tally(*(np.ones(shape, np.int64) for shape in (3, 3, (3, 4), (3, 4), (3, 2))))


@pytest.fixture
def shard(tmp_path):
    """A shard of ten runs."""
    tables = {
        "runs": pl.DataFrame({"seed": SEEDS}),
        "decisions": pl.DataFrame({"date": ["2000-01-01"] * 30}),
    }
    shards.write_shard(tmp_path, 20, 29, shards.pack_shard(tables, SUMS, MARK))
    (found,) = shards.find_shards(tmp_path)
    return found


def test_what_was_kept_comes_back(shard):
    assert (shard.first, shard.last, shard.runs) == (20, 29, 10)
    assert shard.is_whole(MARK, TABLES, SEEDS)
    assert shard.table("runs")["seed"].to_list() == SEEDS.tolist()
    assert all(np.array_equal(a, b) for a, b in zip(shard.sums(), SUMS, strict=True))


def test_every_way_of_being_cut_short_is_noticed(shard):
    content = shard.path.read_bytes()
    for length in [*range(0, len(content), 97), len(content) - 1]:
        shard.path.write_bytes(content[:length])
        assert not shard.is_whole(MARK, TABLES, SEEDS), length


def test_damage_is_noticed_wherever_it_changes_what_is_read(shard):
    content = shard.path.read_bytes()
    sound = [shard.table(name) for name in TABLES]
    noticed = 0
    for place in range(0, len(content), 23):
        damaged = bytearray(content)
        damaged[place] ^= 0x55
        shard.path.write_bytes(damaged)
        if shard.is_whole(MARK, TABLES, SEEDS):  # a header field that nobody reads
            assert all(shard.table(name).equals(table) for name, table in zip(TABLES, sound, strict=True)), place
        else:
            noticed += 1
    assert noticed > len(content) / 23 * 0.8


def test_foreign_and_incomplete_shards_are_noticed(shard):
    assert not shard.is_whole("another mark", TABLES, SEEDS)
    assert not shard.is_whole(MARK, (*TABLES, "series"), SEEDS)
    assert not shard.is_whole(MARK, TABLES, SEEDS + 10), "these are other runs"
    assert not shard.is_whole(MARK, TABLES, SEEDS[:-1])
    shard.path.write_bytes(b"no archive at all")
    assert not shard.is_whole(MARK, TABLES, SEEDS)


def test_a_shard_that_cannot_be_written_leaves_nothing(tmp_path):
    with pytest.raises(OSError):
        shards.write_shard(tmp_path / "nowhere", 0, 0, b"content")
    assert list(tmp_path.iterdir()) == []


@given(st.lists(st.booleans(), min_size=1, max_size=40))
def test_gaps_are_exactly_what_is_missing(done):
    present = [shards.Shard(place, place, None) for place, is_done in enumerate(done) if is_done]
    missing = [run for first, last in shards.gaps(present, len(done)) for run in range(first, last + 1)]
    assert missing == [place for place, is_done in enumerate(done) if not is_done]
