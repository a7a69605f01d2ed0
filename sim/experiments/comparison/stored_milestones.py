"""Count crises, moved wars, grants of help and defeats in all runs of two batches, from their tables."""

from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path

import numpy as np
import polars as pl

from sim.experiments.batch.columns import EPOCH
from sim.experiments.batch.parquet import read_table, scan_table
from sim.experiments.comparison.batches import CRISIS_TABLE
from sim.experiments.comparison.chain import Tally
from sim.experiments.comparison.milestones import GRANTS, GROUND_LOST, Key, MilestoneReader, StoredCrisis
from sim.rules.vocab import kinds
from sim.rules.vocab.theatre import OUTCOMES

FIELDS = StoredCrisis._fields


def _valid_seeds(folders: Sequence[Path]) -> np.ndarray:
    """Return the seeds that failed in none of some batches with the same seeds, in ascending order."""
    runs = [read_table(folder / "runs.parquet", ["seed", "faulted"]) for folder in folders]
    return np.sort(runs[0]["seed"].to_numpy()[~np.any([one["faulted"].to_numpy() for one in runs], axis=0)])


class StoredMilestones:
    """The milestones in the tables of a baseline and another batch.

    Args:
        folders: The two batches. Both must have a table of crises.
        readers: The reader of each one's scenario, which names the milestones.

    Raises:
        BatchError: A table is damaged.
    """

    def __init__(self, folders: Sequence[Path], readers: Sequence[MilestoneReader]) -> None:
        self.seeds = _valid_seeds(folders)
        self._groups: dict[Key, list[tuple[int, np.ndarray, np.ndarray]]] = {}
        self._sources: dict[Key, tuple[MilestoneReader, StoredCrisis]] = {}
        for side, (folder, reader) in enumerate(zip(folders, readers, strict=True)):
            rows = _rows(folder, reader.wars).filter(pl.col("seed").is_in(pl.Series(self.seeds).implode()))
            for fields, group in rows.sort(*FIELDS).collect().group_by(*FIELDS, maintain_order=True):
                crisis, days = StoredCrisis(*fields), group["day"].to_numpy()
                key = reader.stored_milestone(crisis, int(days[0])).key
                self._sources.setdefault(key, (reader, crisis))
                self._groups.setdefault(key, []).append((side, np.searchsorted(self.seeds, group["seed"].to_numpy()), days))

    def __iter__(self) -> Iterator[Tally]:
        """Yield each milestone's tally. One at a time, because each has a number for every run."""
        for key, groups in self._groups.items():
            counts = np.zeros((2, len(self.seeds)))
            for side, runs, _ in groups:
                np.add.at(counts[side], runs, 1.0)
            days = np.sort(np.concatenate([days[counts[side, runs] > counts[1 - side, runs]] for side, runs, days in groups]))
            reader, crisis = self._sources[key]
            example = reader.stored_milestone(crisis, int(days[(len(days) - 1) // 2])) if len(days) else None
            yield Tally(key, example, self.seeds, counts)


def _rows(folder: Path, wars: Mapping[str, int]) -> pl.LazyFrame:
    """Return a row for each milestone of a batch: its `seed`, its `day` and the fields of `StoredCrisis`.

    `wars` has the dates of the recorded wars.
    """
    crises, cause = scan_table(folder / CRISIS_TABLE), ("event", "kind", "target", "aggressor")
    is_first = pl.col("event").is_null() | pl.struct("seed", "event", "date").is_first_distinct()  # an event may open several
    grants = (
        scan_table(folder / "decisions.parquet")
        .filter(pl.col("last") & pl.col("granted").is_in([kinds.INSTRUMENTS[measure] for measure in GRANTS]))
        .select("seed", "crisis", "date", "organisation", "granted")
        .join(crises.select("seed", "crisis", *cause), on=["seed", "crisis"])
    )
    defeats = crises.filter(pl.col("outcome").is_in([OUTCOMES[outcome] for outcome in GROUND_LOST]))
    day = pl.col("date").cast(pl.Int64) + EPOCH
    delay = day - pl.col("event").cast(pl.String).replace_strict(dict(wars), default=None, return_dtype=pl.Int64)
    parts = [
        crises.filter(is_first, delay != 0).select("seed", "date", *cause, is_later=delay > 0),
        crises.filter(is_first).select("seed", "date", *cause),
        grants.drop("crisis"),
        defeats.select("seed", pl.col("ended").alias("date"), *cause, is_defeat=True),
    ]
    return pl.concat(parts, how="diagonal").select("seed", *FIELDS, day=day)
