"""Convert raw arrays to readable columns: ordinals to dates, enumeration values to names, missing values to null."""

from collections.abc import Callable, Sequence
from functools import lru_cache

import numpy as np
import polars as pl

from sim.rules.vocab.calendar import NEVER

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
    places = (numbers + 1).astype(np.uint32)  # a negative number wraps around, and so lies beyond the vocabulary too
    np.minimum(places, len(vocabulary) + 1, out=places)
    return _texts(tuple(vocabulary), none)[pl.Series(places)]  # `gather` would plan a query, which takes five times as long


def words_by_column(numbers: np.ndarray, vocabulary: Sequence[str], none: int = -1) -> list[pl.Series]:
    """Apply `words` to each column of a 2-D array."""
    return _by_column(lambda used: words(numbers.T[used].ravel(), vocabulary, none), numbers != none)


@lru_cache
def _texts(vocabulary: tuple[str, ...], none: int) -> pl.Series:
    """Return the vocabulary padded with null at both ends, and with null in place of `none`."""
    texts = [None, *vocabulary, None]
    texts[none + 1] = None
    return pl.Series(texts, dtype=pl.String)


def where(values: np.ndarray, known: np.ndarray) -> pl.Series:
    """Return `values` as a series that is null where `known` is False."""
    return _without(pl.Series(np.ascontiguousarray(values)), ~np.ascontiguousarray(known))


def where_by_column(values: np.ndarray, known: np.ndarray) -> list[pl.Series]:
    """Apply `where` to each column of a 2-D array."""
    return _by_column(lambda used: where(values.T[used].ravel(), known.T[used].ravel()), known)


def _by_column(convert: Callable[[np.ndarray], pl.Series], known: np.ndarray) -> list[pl.Series]:
    """Convert the columns that have a known value in one call, and split the result. Many have none: outsiders never vote."""
    rows, used = len(known), np.asarray(known.any(axis=0))
    whole = convert(used)
    empty = whole.clear(rows)
    parts = (whole.slice(column * rows, rows) for column in range(len(used)))
    return [next(parts) if is_used else empty for is_used in used]


def _without(series: pl.Series, unknown: np.ndarray) -> pl.Series:
    """Return the series with nulls where `unknown` is True."""
    places = np.flatnonzero(unknown)
    return series.scatter(places, None) if len(places) else series
