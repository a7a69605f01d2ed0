"""Count from a batch's table of crises how far the attacker gets on a front, and how often each place changes hands."""

from collections.abc import Sequence
from pathlib import Path
from typing import Any

import polars as pl

from sim.experiments.batch.council.crisis_tables import KEY
from sim.experiments.batch.parquet import scan_table

Data = dict[str, Any]
QUANTILES = {"median": 0.5, "ninth_decile": 0.9}


def count_fronts(folder: Path, fronts: Sequence[Data]) -> list[Data]:
    """Return the key `fronts` of a summary: those of `fronts` that any run has fought, with their counts.

    Args:
        folder: A result folder with the tables of format 6 or later.
        fronts: From `sim.experiments.batch.fronts.layout.describe_fronts`.
    """
    counted = []
    for front in fronts:
        rows = scan_table(folder / "crises.parquet").filter(~pl.col("faulted"), **{key: front[key] for key in KEY})
        is_helped = pl.col("troops_arrived") | pl.col("own_help_arrived")
        wars = rows.drop_nulls("advance").select("advance", "places_fallen", "places_retaken", is_helped=is_helped).collect()
        if not wars.is_empty():
            groups = {"all": wars, "with_troops": wars.filter("is_helped"), "without_troops": wars.filter(is_helped=False)}
            counted.append(front | {name: _count(group) for name, group in groups.items()})
    return counted


def _count(wars: pl.DataFrame) -> Data:
    counts: Data = {"wars": len(wars)} | {name: wars["advance"].quantile(level, "lower") for name, level in QUANTILES.items()}
    for name in ("fallen", "retaken"):
        counts[name] = {}
        for places, count in sorted(wars[f"places_{name}"].drop_nulls().value_counts().iter_rows()):
            counts[name] |= {place: counts[name].get(place, 0) + count for place in places.split()}
    return counts
