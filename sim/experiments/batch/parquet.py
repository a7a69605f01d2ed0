"""Open Parquet files by their literal path.

Polars treats a path as a pattern: it expands `[2]`, `*` and a leading `~`, and reads `key=value` folders as columns.
All result tables are opened here, so that any folder name works.
"""

from collections.abc import Sequence
from pathlib import Path

import polars as pl

from sim.experiments.batch.errors import BatchError


def scan_table(path: Path) -> pl.LazyFrame:
    """Return a lazy frame over one Parquet file. Nothing is read yet."""
    return pl.scan_parquet(path.absolute(), glob=False, hive_partitioning=False)


def read_table(path: Path, columns: Sequence[str] | None = None) -> pl.DataFrame:
    """Read a Parquet file, or only the given columns.

    Raises:
        FileNotFoundError: The file does not exist.
        BatchError: The file is damaged or lacks a column.
    """
    frame = scan_table(path)
    try:
        return (frame if columns is None else frame.select(pl.col(list(columns)))).collect()
    except pl.exceptions.PolarsError as error:
        raise _damaged(path, error) from None


def column_names(path: Path) -> list[str]:
    """Return the column names of a Parquet file. Raises as `read_table` does."""
    try:
        return scan_table(path).collect_schema().names()
    except pl.exceptions.PolarsError as error:
        raise _damaged(path, error) from None


def _damaged(path: Path, error: Exception) -> BatchError:
    reason = str(error).partition("\n")[0]
    return BatchError(f"{path} is damaged ({reason}): restore it from a copy, or run its command again")
