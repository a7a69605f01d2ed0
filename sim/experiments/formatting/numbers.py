"""Format estimates and identifiers for the cells of a table."""

import math
from collections.abc import Mapping
from typing import Any


def with_interval(estimate: Mapping[str, Any]) -> str:
    """Format a proportion with its interval, such as `82 % [79, 85]`, or a dash if it has no value."""
    if estimate["value"] is None:
        return "-"
    return f"{percentage(estimate['value'])} % [{percentage(estimate['low'])}, {percentage(estimate['high'])}]"


def percentage(share: float) -> str:
    """Format a percentage as an integer, but with one decimal near 0 and 100 so that rare events do not read as impossible."""
    percent = 100 * share
    return f"{percent:.1f}" if 0 < percent < 1 or 99 < percent < 100 else f"{percent:.0f}"


def number(estimate: Mapping[str, Any], decimals: int | None = None) -> str:
    """Format a mean with its interval. By default the number of decimals depends on its magnitude."""
    value = estimate["value"]
    if value is None:
        return "-"
    if decimals is None:
        decimals = 0 if abs(value) >= 100 else 1 if abs(value) >= 10 else 2 if abs(value) >= 1 else 3
    if estimate["low"] is None:
        return f"{fixed(value, decimals)} [n = 1]"
    return f"{fixed(value, decimals)} [{fixed(estimate['low'], decimals)}, {fixed(estimate['high'], decimals)}]"


def fixed(value: float, decimals: int) -> str:
    """Format a number with fixed decimals, avoiding negative zero."""
    return f"{round(value, decimals) + 0.0:,.{decimals}f}"


def humanise(word: str) -> str:
    """Return an identifier with spaces in place of underscores."""
    return word.replace("_", " ")


def format_difference(unit: str, value: float, low: float | None, high: float | None, decimals: int) -> str:
    """Format a difference and its interval with signs. Shares are given in percentage points."""
    factor, word = (100.0, " points") if unit == "share" else (1.0, "")
    if unit == "share":
        decimals = 1 if 0 < abs(value) < 0.03 else 0
    if low is None or high is None:
        return f"{_signed(factor * value, decimals)}{word}"
    if low > 0 or high < 0:  # an interval that excludes 0 must not be printed as touching it
        decimals = max(decimals, min(decimals + 2, -math.floor(math.log10(2 * factor * min(abs(low), abs(high))))))
    middle, start, end = (_signed(factor * number, decimals) for number in (value, low, high))
    return f"{middle}{word} [{start}, {end}]"


def _signed(value: float, decimals: int) -> str:
    return f"{'+' if round(value, decimals) > 0 else ''}{fixed(value, decimals)}"
