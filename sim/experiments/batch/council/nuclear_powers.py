"""Count the runs in which two nuclear powers fight each other. The model fights such a war like any other."""

from collections.abc import Sequence
from pathlib import Path

import polars as pl

from sim.experiments.batch.council.crisis_tables import CRISIS
from sim.experiments.batch.parquet import scan_table


def count_nuclear_wars(folder: Path, powers: Sequence[str]) -> int:
    """Return the number of completed runs in which one of `powers` invades another, or invades a state that another defends.

    Args:
        folder: A result folder.
        powers: The ids of the great powers, which the model takes for the nuclear ones.
    """
    if len(powers) < 2:
        return 0
    crises, forces = (scan_table(folder / f"{name}.parquet").filter(~pl.col("faulted")) for name in ("crises", "deployments"))
    wars = crises.filter(pl.col("kind") == "aggression", pl.col("aggressor").is_in(powers))
    wars = wars.select(*CRISIS, "aggressor", "target")
    has_come = pl.any_horizontal((pl.col(f"sent_{state}") > 0.0) & (pl.col("aggressor") != state) for state in powers)
    joined = wars.join(forces.filter(pl.col("instrument").ne_missing("peacekeepers")), on=CRISIS).filter(has_come)
    seeds = pl.concat([wars.filter(pl.col("target").is_in(powers)).select("seed"), joined.select("seed")])
    return seeds.select(pl.col("seed").n_unique()).collect().item()
