"""Format estimates and identifiers for the cells of a table."""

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
