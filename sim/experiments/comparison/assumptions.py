"""Name the assumed sizes on the paths to a comparison's main results, and measure the first few if that adds few runs."""

from collections.abc import Iterator, Sequence
from dataclasses import asdict
from typing import Any

import numpy as np
import polars as pl

from sim.experiments.batch.parquet import read_table
from sim.experiments.comparison.batches import ComparedBatches
from sim.experiments.comparison.findings import Findings
from sim.experiments.comparison.outcome_names import NamedOutcome
from sim.experiments.grid.estimates import Sample
from sim.experiments.grid.parts import Resized
from sim.experiments.grid.sizes import affordable, measure_sizes
from sim.experiments.sweep.worker import PointSimulator
from sim.scenario.build import Start

MOST_SIZES = 2
"""For each result."""


def assumptions(findings: Findings, batches: ComparedBatches) -> Iterator[dict[str, Any]]:
    """Yield an entry for each size behind a clear answer or main result. `outcome` is its name for `--outcome`, if it has one."""
    spare, pairs = affordable(2 * findings.runs, findings.runs)
    events = {outcome.name: entry["event"] for entry, outcome in findings.chain()}
    for outcome in (one for one in (*findings.asked, *findings.headlines()) if one.is_clear):
        named = batches.outcomes.get(events.get(outcome.name, outcome.name))
        for parameter in findings.explained["paths"].get(outcome.name, {}).get("sizes", ())[:MOST_SIZES]:
            entry: dict[str, Any] = {"name": outcome.name, "outcome": named and named.name, "parameters": [parameter]}
            if named is not None and (spare := spare - 1) >= 0:
                entry["resized"] = asdict(_resized(parameter, batches, (findings.first, findings.name), named, pairs))
            yield entry


def _resized(parameter: str, batches: ComparedBatches, names: Sequence[str], outcome: NamedOutcome, pairs: int) -> Resized:
    seeds = read_table(batches.folders[names[0]] / "runs.parquet", ["seed"])["seed"].head(pairs).to_numpy().astype(np.uint64)
    derived = [one for one in batches.crisis_outcomes.values() if one.column == outcome.column]

    def simulate(starts: Sequence[Start]) -> list[Sample]:
        tables = (PointSimulator.of(start, None, derived).runs(seeds) for start in starts)
        # No run has an ending that its scenario lacks.
        return _paired([table.get_column(outcome.column, default=pl.zeros(pairs, eager=True)) for table in tables])

    known = _paired([batches.values(name, outcome).head(pairs) for name in names])
    is_share = all(np.isin(one.amounts, (0.0, 1.0)).all() for one in known)
    return measure_sizes(parameter, [batches.starts[name] for name in names], simulate, known, "share" * is_share)


def _paired(columns: Sequence[pl.Series]) -> list[Sample]:
    """Return the values of the seeds that have one on both sides."""
    values = np.array([column.cast(pl.Float64).to_numpy() for column in columns])
    has_both = np.isfinite(values).all(axis=0)
    return [Sample(np.where(has_both, own, 0.0), has_both.astype(float)) for own in values]
