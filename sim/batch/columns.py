"""Convert raw arrays to readable columns: ordinals to dates, enumeration values to names, missing values to null."""

from collections.abc import Sequence

import numpy as np
import polars as pl

from sim.vocab.calendar import NEVER

EPOCH = 719_163
"""The ordinal of 1 January 1970, from which Parquet counts days."""


def plain(values: np.ndarray) -> pl.Series:
    """Convert an array to a series unchanged."""
    return pl.Series(np.ascontiguousarray(values))


def dates(days: np.ndarray) -> pl.Series:
    """Convert day ordinals to dates. Unset days and `NEVER` become null."""
    unknown = (days <= 0) | (days >= NEVER)
    counted = pl.Series(np.where(unknown, 0, days - EPOCH).astype(np.int32)).cast(pl.Date)
    return _without(counted, unknown)


def words(numbers: np.ndarray, vocabulary: Sequence[str], none: int = -1) -> pl.Series:
    """Convert enumeration values to names. `none` and values outside the vocabulary become null."""
    return pl.Series(_texts(vocabulary, none), dtype=pl.String).gather(pl.Series(_places(numbers, vocabulary)))


def words_by_column(numbers: np.ndarray, vocabulary: Sequence[str], none: int = -1) -> list[pl.Series]:
    """Apply `words` to each column of a 2-D array. One combined lookup takes a third of the time of separate ones."""
    return _apart(words(numbers.ravel(order="F"), vocabulary, none), numbers.shape)


def _texts(vocabulary: Sequence[str], none: int) -> list[str | None]:
    """Return the vocabulary padded with None at both ends, and with None in place of `none`."""
    texts = [None, *vocabulary, None]
    texts[none + 1] = None
    return texts


def _places(numbers: np.ndarray, vocabulary: Sequence[str]) -> np.ndarray:
    """Return each value's index into `_texts`."""
    return np.clip(numbers + 1, 0, len(vocabulary) + 1).astype(np.uint32)


def where(values: np.ndarray, known: np.ndarray) -> pl.Series:
    """Return `values` as a series that is null where `known` is False."""
    return _without(pl.Series(np.ascontiguousarray(values)), ~np.ascontiguousarray(known))


def where_by_column(values: np.ndarray, known: np.ndarray) -> list[pl.Series]:
    """Apply `where` to each column of a 2-D array."""
    return _apart(where(values.ravel(order="F"), known.ravel(order="F")), values.shape)


def _apart(whole: pl.Series, shape: tuple[int, ...]) -> list[pl.Series]:
    """Split a column-major series of the given (rows, columns) shape into its columns."""
    rows, count = shape
    return [whole.slice(column * rows, rows) for column in range(count)]


def _without(series: pl.Series, unknown: np.ndarray) -> pl.Series:
    """Return the series with nulls where `unknown` is True."""
    places = np.flatnonzero(unknown)
    return series.scatter(places, None) if len(places) else series
