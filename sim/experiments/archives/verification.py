"""Compare stored results with a new simulation by content. File hashes change with the Polars version."""

import math
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import numpy as np
import polars as pl

from sim.experiments.batch.layout import FILES, FINDINGS, RUN_TABLES, STORIES_DATA
from sim.experiments.batch.metadata_reader import read_json
from sim.experiments.batch.parquet import column_names, scan_table
from sim.experiments.comparison.differences import COMPARISON_DATA, CONSEQUENCES_DATA
from sim.experiments.sweep.runner import POINTS, RUNS, SWEPT

TOLERANCE = 1e-9
"""Relative and absolute: the last digits of a float differ between systems."""
ROWS_AT_ONCE = 200_000
NOT_RESULTS = ("scenario", "overrides", "uncertain", "names", "own", "own_crisis", "focus", "meaning", "unit")
NOT_RESULTS += ("variant", "warnings", "crisis_courses", "councils", "flags")
"""Keys of a summary that describe the request or are display text."""


def compared_files(card: Mapping[str, Any]) -> list[str]:
    """Return the files that verification compares: every table and the summary.

    If the stored seeds have gaps, only tables of single runs are comparable.
    """
    names = [f"{name}.parquet" for name in RUN_TABLES] if "ranges" in card["seeds"] else FILES
    required = [name for name in names if name in card["files"] or name == "runs.parquet"]
    return [name for name in required if name.endswith(".parquet") or name == FINDINGS]


def differing_files(card: Mapping[str, Any], stored: Path, again: Path) -> list[str]:
    """Return the names of the stored files whose content the new simulation does not reproduce.

    Columns and summary keys that only the new results have are ignored.

    Raises:
        BatchError: A stored file is damaged.
    """

    def is_same(name: str) -> bool:
        if not ((stored / name).is_file() and (again / name).is_file()):
            return False
        if name == FINDINGS:
            return _is_contained(read_json(stored / name), read_json(again / name))
        return _is_same_table(stored / name, again / name, card["seeds"].get("ranges"))

    return [name for name in compared_files(card) if not is_same(name)]


def differing_sweep_files(stored: Path, again: Path) -> list[str]:
    """Like `differing_files`, for a sweep: its runs, its points and the numbers of its findings."""
    tables = [
        name for name in (RUNS, POINTS) if not (stored / name).is_file() or not _is_same_table(stored / name, again / name, None)
    ]
    return tables + _differing_data(stored, again, {SWEPT: ("moved", "between", "curves")})


def differing_comparison_files(stored: Path, again: Path) -> list[str]:
    """Like `differing_files`, for what a comparison adds to its batches."""
    keys = {COMPARISON_DATA: ("others",), STORIES_DATA: ("others", "effects"), CONSEQUENCES_DATA: ("others",)}
    return _differing_data(stored, again, keys)


def _differing_data(stored: Path, again: Path, keys: Mapping[str, tuple[str, ...]]) -> list[str]:
    """Return the names of the stored JSON files that differ under their `keys`."""

    def is_same(name: str) -> bool:
        before = read_json(stored / name) or {}
        return _is_contained({key: before[key] for key in keys[name] if key in before}, read_json(again / name) or {})

    return [name for name in keys if not is_same(name)]


def _is_same_table(stored: Path, again: Path, ranges: list[list[int]] | None) -> bool:
    columns = column_names(stored)
    if not set(columns) <= set(column_names(again)):
        return False
    old, new = scan_table(stored), scan_table(again)
    if ranges:
        new = new.filter(pl.any_horizontal(pl.col("seed").is_between(first, last) for first, last in ranges))
    new = new.select(columns)
    try:
        rows = old.select(pl.len()).collect().item()
        if rows != new.select(pl.len()).collect().item():
            return False
        for start in range(0, rows, ROWS_AT_ONCE):
            before, after = (frame.slice(start, ROWS_AT_ONCE).collect() for frame in (old, new))
            if not all(_is_same_column(before[name], after[name]) for name in columns):
                return False
    except pl.exceptions.PolarsError:  # damaged data pages
        return False
    return True


def _is_same_column(before: pl.Series, after: pl.Series) -> bool:
    if not (before.dtype.is_float() and after.dtype.is_float()):
        return before.equals(after)
    values = before.to_numpy(), after.to_numpy()
    return before.is_null().equals(after.is_null()) and np.allclose(*values, rtol=TOLERANCE, atol=TOLERANCE, equal_nan=True)


def _is_contained(before: Any, after: Any) -> bool:
    if isinstance(before, dict) and isinstance(after, dict):
        return all(key in after and _is_contained(value, after[key]) for key, value in before.items() if key not in NOT_RESULTS)
    if isinstance(before, list) and isinstance(after, list):
        return len(before) == len(after) and all(map(_is_contained, before, after))
    if isinstance(before, float) and isinstance(after, float):
        return math.isclose(before, after, rel_tol=TOLERANCE, abs_tol=TOLERANCE)
    return before == after
