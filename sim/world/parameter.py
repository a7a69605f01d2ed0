"""What a named number of the rules is: unit, range, default and source."""

from typing import NamedTuple

FITTED = "fitted"
"""How the source begins of a weight whose size no reason gives: its default is what `article4 calibrate` has found."""


class Parameter(NamedTuple):
    """A named number."""

    name: str
    default: float
    low: float
    high: float
    unit: str
    meaning: str
    source: str


def judged(name: str, default: float, low: float, high: float, unit: str, meaning: str, source: str = "judgement") -> Parameter:
    """A parameter whose number rests on reasoning unless a source is named."""
    return Parameter(name, default, low, high, unit, meaning, source)
