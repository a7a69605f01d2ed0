"""95 % confidence intervals for proportions, means and paired differences.

They show how much a batch could differ with other seeds. They cover sampling error only, not errors in the rules or in the coded
quantities.

The formulas are written out, because batches and games start without SciPy, and because its values would change stored results.
"""

import math
from typing import Any, NamedTuple

import numpy as np

Z95 = 1.959963984540054
"""The 97.5 % point of the standard normal distribution."""


class Estimate(NamedTuple):
    """A value with its 95 % interval and sample size. The value and bounds are NaN if `n` is 0."""

    n: int
    value: float
    low: float
    high: float


class Difference(NamedTuple):
    """A paired difference with its 95 % interval and the variance reduction from common random numbers.

    `reduction` is the variance of the difference between two independent batches of this size, divided by the paired variance. It
    is 1 if pairing did not help and infinite if every pair differed by the same amount.
    """

    n: int
    value: float
    low: float
    high: float
    reduction: float


NOTHING = Estimate(0, math.nan, math.nan, math.nan)


def estimate_to_dict(estimate: Estimate | Difference) -> dict[str, Any]:
    """Convert an estimate to a dict, with None for NaN and infinity."""
    return {name: value if math.isfinite(value) else None for name, value in estimate._asdict().items()}


def share(hits: int, n: int) -> Estimate:
    """Return a proportion with Wilson's score interval (1927), which stays within 0..1 and is valid at 0 and `n` hits."""
    if not 0 <= hits <= n:
        raise ValueError(f"{hits} hits out of {n} is not a valid proportion")
    if n == 0:
        return NOTHING
    p = hits / n
    spread = Z95 * Z95 / n
    centre = (p + spread / 2) / (1 + spread)
    half = math.sqrt(p * (1 - p) * spread + spread * spread / 4) / (1 + spread)
    return Estimate(n, p, 0.0 if hits == 0 else max(0.0, centre - half), 1.0 if hits == n else min(1.0, centre + half))


def student(degrees: int) -> float:
    """Return Student's 97.5 % quantile: exact for 1 and 2 degrees of freedom, else within 0.13 % (Fisher's expansion)."""
    if degrees < 1:
        raise ValueError(f"Student's t has at least one degree of freedom, not {degrees}")
    if degrees == 1:
        return math.tan(0.475 * math.pi)
    if degrees == 2:
        return 0.95 * math.sqrt(2.0 / (1.0 - 0.95**2))
    z = Z95
    terms = (
        (z**3 + z) / 4,
        (5 * z**5 + 16 * z**3 + 3 * z) / 96,
        (3 * z**7 + 19 * z**5 + 17 * z**3 - 15 * z) / 384,
        (79 * z**9 + 776 * z**7 + 1482 * z**5 - 1920 * z**3 - 945 * z) / 92160,
    )
    return z + math.fsum(term / degrees**power for power, term in enumerate(terms, start=1))


def mean(values: np.ndarray) -> Estimate:
    """Return a mean with Student's t interval, which is unbounded for a single value."""
    n = len(values)
    if n == 0:
        return NOTHING
    centre = math.fsum(values) / n
    if n == 1:
        return Estimate(1, centre, -math.inf, math.inf)
    half = student(n - 1) * math.sqrt(_variance(values, centre) / n)
    return Estimate(n, centre, centre - half, centre + half)


def mean_of_sums(n: int, total: float, squares: float) -> Estimate:
    """Like `mean`, from the exact sums of the values and of their squares."""
    if n == 0:
        return NOTHING
    centre = total / n
    if n == 1:
        return Estimate(1, centre, -math.inf, math.inf)
    variance = max(0.0, squares - total * centre) / (n - 1)
    half = student(n - 1) * math.sqrt(variance / n)
    return Estimate(n, centre, centre - half, centre + half)


def paired_difference(first: np.ndarray, second: np.ndarray) -> Difference:
    """Return the mean of `second - first` over runs paired by seed.

    If no pair differs, other seeds still might. The interval then allows the proportion given by Wilson's upper bound to differ,
    each by the largest value observed.

    Raises:
        ValueError: The arrays differ in length.
    """
    if len(first) != len(second):
        raise ValueError(f"cannot pair {len(first)} values with {len(second)} values")
    n = len(first)
    differences = np.asarray(second, np.float64) - np.asarray(first, np.float64)
    if n < 2:
        found = mean(differences)
        return Difference(*found, math.nan)
    found = mean(differences)
    paired = _variance(differences, found.value)
    apart = _variance(first, math.fsum(first) / n) + _variance(second, math.fsum(second) / n)
    if found.value == 0.0 and paired == 0.0:
        most = max(float(np.abs(first).max()), float(np.abs(second).max()))
        half = share(0, n).high * (most or 1.0)
        found = Estimate(n, 0.0, -half, half)
    if paired == 0.0:
        return Difference(*found, math.inf if apart > 0.0 else math.nan)
    return Difference(*found, apart / paired)


def paired_shares(first: np.ndarray, second: np.ndarray) -> Difference:
    """Like `paired_difference` for 0/1 outcomes, with the interval of Bonett and Price (2012).

    It adds one to the count of discordant pairs in each direction, so it is valid when few or no pairs differ.
    """
    found = paired_difference(first, second)
    if found.n == 0:
        return found
    differences = np.asarray(second, np.float64) - np.asarray(first, np.float64)
    gained, lost = ((int((differences * sign > 0).sum()) + 1) / (found.n + 2) for sign in (1, -1))
    centre = gained - lost
    half = Z95 * math.sqrt((gained + lost - centre * centre) / (found.n + 2))
    return found._replace(low=max(-1.0, centre - half), high=min(1.0, centre + half))


def _variance(values: np.ndarray, centre: float) -> float:
    """Return the unbiased variance. Exact summation makes it independent of run order."""
    away = np.asarray(values, np.float64) - centre
    return math.fsum(away * away) / (len(values) - 1)
