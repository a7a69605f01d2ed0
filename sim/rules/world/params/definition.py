"""The definition of a model parameter: unit, range, default and source."""

from typing import NamedTuple

FITTED = "fitted"
"""Prefix of `source` for a weight whose default was found by `article4 calibrate`, because reasoning gives no magnitude."""


class Parameter(NamedTuple):
    """A model parameter."""

    name: str
    default: float
    low: float
    high: float
    unit: str
    meaning: str
    source: str


def assumed(name: str, default: float, low: float, high: float, unit: str, meaning: str, source: str = "judgement") -> Parameter:
    """Define a parameter whose value is an assumption, unless `source` says otherwise."""
    return Parameter(name, default, low, high, unit, meaning, source)
