"""Shards: the results of consecutive runs, written atomically to one file.

A shard is an uncompressed ZIP archive, readable by any tool, with one Arrow file per table and the yearly sums. Member CRCs and
the request fingerprint detect truncated or corrupt shards and those of other requests. The file name gives the zero-based run
range and is trusted only if the seeds inside match.

Shards use Arrow rather than Parquet because it is written in half the time (a third for small tables), and its doubled size
matters only until the batch completes. With Arrow's stream format, a small table is written and read in a sixth of the time.
"""

import io
import re
import zipfile
from collections.abc import Collection, Iterable, Mapping
from pathlib import Path
from typing import NamedTuple

import numpy as np
import polars as pl

from sim.experiments.batch.yearly_totals import Tally
from sim.utils.atomic_files import write_atomically

NAME = re.compile(r"([0-9]{9})-([0-9]{9})\.zip")
SUMS = "years.npz"


class Shard(NamedTuple):
    """The file that holds runs `first` to `last`, inclusive."""

    first: int
    last: int
    path: Path

    @property
    def runs(self) -> int:
        """The number of runs in the shard."""
        return self.last - self.first + 1

    def table(self, name: str) -> pl.DataFrame:
        """Read one table."""
        with zipfile.ZipFile(self.path) as archive:
            if f"{name}.parquet" in archive.namelist():  # as the first release wrote them
                return pl.read_parquet(io.BytesIO(archive.read(f"{name}.parquet")))
            return pl.read_ipc_stream(io.BytesIO(archive.read(f"{name}.arrow")))

    def lacks_table(self, name: str) -> bool:
        """Return whether the shard is a readable archive without a table of this name."""
        try:
            with zipfile.ZipFile(self.path) as archive:
                return all(member.partition(".")[0] != name for member in archive.namelist())
        except Exception:  # as in `is_whole`, which rejects the shard
            return False

    def sums(self) -> Tally:
        """Read the yearly sums."""
        with zipfile.ZipFile(self.path) as archive, np.load(io.BytesIO(archive.read(SUMS)), allow_pickle=False) as kept:
            return Tally(*(kept[name] for name in Tally._fields))

    def is_whole(self, mark: str, tables: Collection[str], seeds: np.ndarray) -> bool:
        """Return whether the shard is intact, carries the fingerprint `mark` and holds exactly `seeds`.

        The file name is not enough: a renamed copy would count some runs twice and omit others.
        """
        try:
            with zipfile.ZipFile(self.path) as archive:
                expected = [{SUMS, *(f"{name}.{ending}" for name in tables)} for ending in ("arrow", "parquet")]
                if archive.comment != mark.encode() or set(archive.namelist()) not in expected or archive.testzip() is not None:
                    return False
            return np.array_equal(self.table("runs")["seed"].to_numpy(), seeds)
        except Exception:
            # A corrupt archive can raise many exceptions (BadZipFile, a negative seek, "encrypted", struct.error ...). Catching
            # them all hides nothing: an invalid shard is reported and simulated again.
            return False


def pack_shard(tables: Mapping[str, pl.DataFrame], sums: Tally, mark: str) -> bytes:
    """Return the bytes of a shard."""
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", zipfile.ZIP_STORED) as archive:
        for name, table in tables.items():
            part = io.BytesIO()
            table.write_ipc_stream(part, compression="lz4")
            archive.writestr(f"{name}.arrow", part.getvalue())
        part = io.BytesIO()
        np.savez(part, **sums._asdict())
        archive.writestr(SUMS, part.getvalue())
        archive.comment = mark.encode()
    return content.getvalue()


def write_shard(folder: Path, first: int, last: int, content: bytes) -> None:
    """Write a shard atomically. Raises OSError."""
    write_atomically(folder / f"{first:09d}-{last:09d}.zip", content)


def find_shards(folder: Path) -> list[Shard]:
    """Return the shards in a folder in run order, without validating them."""
    shards = []
    for path in folder.iterdir():
        match = NAME.fullmatch(path.name)
        if match:
            shards.append(Shard(int(match[1]), int(match[2]), path))
    return sorted(shards)


def gaps(shards: Iterable[Shard], runs: int) -> list[tuple[int, int]]:
    """Return the inclusive ranges of runs that no shard holds."""
    missing, next_run = [], 0
    for shard in shards:
        if shard.first > next_run:
            missing.append((next_run, shard.first - 1))
        next_run = shard.last + 1
    if next_run < runs:
        missing.append((next_run, runs - 1))
    return missing
