"""A 2x2 factorial comparison: the main effects of two changes and their interaction."""

from collections.abc import Collection, Mapping, Sequence
from pathlib import Path
from typing import NamedTuple

import numpy as np
import polars as pl

from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.layout import FINDINGS
from sim.experiments.batch.measures import COLUMN, ENDING, QUESTION
from sim.experiments.batch.metadata_reader import damaged, read_summary
from sim.experiments.batch.parquet import column_names, read_table
from sim.experiments.batch.statistics import STATISTICS
from sim.experiments.comparison.differences import DerivedOutcomes
from sim.utils.intervals import Difference, paired_difference

WORLDS = 4
"""Neither change, the first alone, the second alone, both."""


class FactorialEffect(NamedTuple):
    """The effects of two changes on one outcome, paired by seed, with 95 % intervals.

    A main effect is the mean of a change's effect with and without the other. The interaction is the second change's effect with
    the first, minus its effect without it.
    """

    name: str
    unit: str
    first: Difference
    second: Difference
    interaction: Difference


def effects(batches: Mapping[str, Path], derived: DerivedOutcomes, unlike: Collection[str] = ()) -> list[FactorialEffect]:
    """Return the effects on every statistic, measure, ending and question that all four batches have.

    Args:
        batches: The folders, by name, with neither change, the first, the second and both.
        derived: Further outcomes. They are left out unless all four have them.
        unlike: The columns that the four do not define alike.

    Raises:
        BatchError: The batches have different seeds.
    """
    folders = [*batches.values()]
    files = [folder / "runs.parquet" for folder in folders]
    outcomes = [(statistic.name, statistic.name, statistic.unit) for statistic in STATISTICS]
    summary = read_summary(folders[0])
    if summary is None:
        raise damaged(folders[0] / FINDINGS)
    outcomes += [(COLUMN + entry["name"], entry["name"], entry["unit"]) for entry in summary["measures"]]
    outcomes += [(f"{ENDING}_{entry['name']}",) * 2 + ("share",) for entry in summary["endings"]]
    outcomes += [(QUESTION + entry["name"],) * 2 + ("share",) for entry in summary["questions"]]
    known = set.intersection(*(set(column_names(file)) for file in files)).difference(unlike)
    frames = [read_table(file, columns=["seed", *(c for c, _, _ in outcomes if c in known)]) for file in files]
    if any(not frame["seed"].equals(frames[0]["seed"]) for frame in frames[1:]):
        raise BatchError(f"the batches in {', '.join(map(str, folders))} do not hold the same seeds")
    if derived.values.keys() >= batches.keys():
        frames = [frame.with_columns(derived.values[name]) for name, frame in zip(batches, frames, strict=True)]
        outcomes += [(entry["column"], entry["name"], entry["unit"]) for entry in derived.entries]
        known |= {entry["column"] for entry in derived.entries}
    return [_effect(name, unit, [frame[column] for frame in frames]) for column, name, unit in outcomes if column in known]


def _effect(name: str, unit: str, columns: Sequence[pl.Series]) -> FactorialEffect:
    """Return the effects on one outcome, skipping seeds for which any scenario has no value."""
    whole = pl.DataFrame([column.cast(pl.Float64).alias(str(place)) for place, column in enumerate(columns)]).drop_nulls()
    neither, first, second, both = (whole[str(place)].to_numpy().astype(np.float64) for place in range(WORLDS))
    return FactorialEffect(
        name,
        unit,
        paired_difference((neither + second) / 2.0, (first + both) / 2.0),
        paired_difference((neither + first) / 2.0, (second + both) / 2.0),
        paired_difference(first + second, neither + both),
    )
