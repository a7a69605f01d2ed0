"""Experimental designs: the factor values at which scenarios are simulated.

`lhs` spreads the points evenly over all factors at once (a Latin hypercube) and is the one for a first look; `grid` takes every
combination of a few values; `morris` moves one factor at a time and ranks many of them with few points (Morris 1991, in the
radial form of Campolongo 2011); `sobol` splits the variance of an outcome among the factors (Saltelli 2010) and needs the most.
"""

import itertools
from collections.abc import Sequence

import numpy as np
import scipy  # loads `stats`, which takes a second, only when it is used

from sim.experiments.sweep.factors import Factor

DESIGNS = ("lhs", "grid", "morris", "sobol")
ONE_AT_A_TIME = ("morris", "sobol")
"""Designs that compare points which differ in one factor only."""


def points(design: str, factors: Sequence[Factor], most: int, seed: int) -> np.ndarray:
    """Return at most `most` design points, one per row, in the factors' units.

    Every value of an integer factor, both ends included, gets an equal part of the design.

    Raises:
        ValueError: The design needs more than `most` points.
    """
    shares = {"lhs": _latin, "grid": _grid, "morris": _radial, "sobol": _sampled}[design](len(factors), most, seed)
    low, high = (np.array([getattr(factor, side) for factor in factors]) for side in ("low", "high"))
    integers = np.minimum(low + np.floor(shares * (high - low + 1)), high)
    values = np.where([factor.is_integer for factor in factors], integers, low + shares * (high - low))
    # A grid may have more levels than an integer factor has values.
    return np.unique(values, axis=0) if design == "grid" else values


def _latin(factors: int, most: int, seed: int) -> np.ndarray:
    """Return a Latin hypercube: each factor has one point in each of `most` equal parts of its range."""
    return scipy.stats.qmc.LatinHypercube(factors, rng=seed).random(most)


def _grid(factors: int, most: int, _seed: int) -> np.ndarray:
    """Return a full grid with the same number of evenly spaced levels per factor."""
    levels = int(most ** (1.0 / factors) + 1e-9)
    if levels < 2:
        raise ValueError(f"a grid of {factors} factors needs {2**factors:,} points or more; lhs and morris need fewer")
    return np.array(list(itertools.product(np.linspace(0.0, 1.0, levels), repeat=factors)))


def _radial(factors: int, most: int, seed: int) -> np.ndarray:
    """Return Morris groups: a base point, then one copy per factor with that factor changed."""
    groups = most // (factors + 1)
    if groups < 2:
        raise ValueError(f"morris needs {2 * (factors + 1):,} points or more for {factors} factors")
    pairs = scipy.stats.qmc.Sobol(2 * factors, rng=seed).random(_power_of_two(groups))
    return _moved(pairs[:, :factors], pairs[:, factors:], with_second=False)[: groups * (factors + 1)]


def _sampled(factors: int, most: int, seed: int) -> np.ndarray:
    """Return Sobol groups: two base points, then one copy of the first per factor with that factor taken from the second."""
    groups = most // (factors + 2)
    if groups < 2:
        least = 2 * (factors + 2)
        raise ValueError(
            f"sobol needs {least:,} points or more for {factors} factors, and a few hundred times that for useful estimates"
        )
    groups = 2 ** int(np.log2(groups))
    pairs = scipy.stats.qmc.Sobol(2 * factors, rng=seed).random(groups)
    return _moved(pairs[:, :factors], pairs[:, factors:], with_second=True)


def _power_of_two(least: int) -> int:
    """Round up to a power of two, which keeps a Sobol sequence balanced."""
    return 1 << (least - 1).bit_length()


def _moved(first: np.ndarray, second: np.ndarray, *, with_second: bool) -> np.ndarray:
    """Expand each row to the first point, optionally the second, and the first with each factor in turn from the second."""
    groups, factors = first.shape
    width = factors + 1 + with_second
    found = np.repeat(first, width, axis=0).reshape(groups, width, factors)
    if with_second:
        found[:, 1] = second
    for factor in range(factors):
        found[:, 1 + with_second + factor, factor] = second[:, factor]
    return found.reshape(groups * width, factors)
