"""Serialise run results as a shard. The worker does this, so that little data crosses the network."""

from typing import NamedTuple

import numpy as np

from sim.experiments.batch import shards, tables
from sim.experiments.batch.measures import MeasureSpec, columns
from sim.experiments.batch.yearly_totals import tally
from sim.results.raw import RunResults
from sim.scenario.models.name_index import Names


class Packing(NamedTuple):
    """The settings shared by all shards of a request."""

    tables: tuple[str, ...]
    measures: tuple[MeasureSpec, ...]
    mark: str
    """The fingerprint of the request."""

    def pack(self, lived: RunResults, names: Names) -> bytes:
        """Return the bytes of the shard for these runs."""
        frames = {name: table(lived, names) for name, table in tables.TABLES if name in self.tables}
        frames["runs"] = frames["runs"].with_columns(columns(lived, self.measures))
        return shards.pack_shard(frames, tally(lived), self.mark)


class EncodedRuns(NamedTuple):
    """Runs returned by a remote worker as the bytes of a shard."""

    runs: np.ndarray
    """Their seeds."""
    content: bytes
