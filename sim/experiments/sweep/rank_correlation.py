"""Partial rank correlations, and the noise floor that dummy parameters set for them.

A dummy is a column of the design shuffled over the points: it is distributed like a real parameter, and no run depends on it.
The floor is the size that the strongest dummy, over all parameters and outcomes, exceeds in `ALPHA` of the shuffles. This is the
single-step maximum test of Westfall and Young (1993), so it also corrects for testing many parameters and outcomes.
"""

import math

import numpy as np
import scipy  # loads `stats`, which takes a second, only when it is used

from sim.utils.intervals import Z95, Estimate

ALPHA = 0.05
"""The probability that a sweep names any parameter without effect."""
SHUFFLES = 1999
MOST_WORK = 1_000_000
"""Multiplications per shuffle above which the floor is its large-sample bound: Student's t with Bonferroni's correction."""
TINY = 1e-7
"""The length below which what remains of a unit vector after a regression is rounding error."""


def points_needed(factors: int) -> int:
    """Return the smallest number of points that gives an interval for each of `factors` parameters."""
    return factors + 3


def partial_rank_correlations(points: np.ndarray, outcome: np.ndarray) -> list[Estimate]:
    """Return each column's rank correlation with the outcome, given the other columns, with the interval of Fisher's z.

    Args:
        points: One row per point and one column per parameter. No column is constant.
        outcome: The outcome at each point.

    Returns:
        One estimate per column. It is 0 within -1..1 if the points are too few or cannot separate the column from the others.
    """
    count, factors = points.shape
    unknown = Estimate(count, 0.0, -1.0, 1.0)
    if count < points_needed(factors):
        return [unknown] * factors
    design, result = _unit_ranks(points), _unit_ranks(outcome[:, np.newaxis])[:, 0]
    inverse = np.linalg.pinv(design, rcond=TINY)
    is_separable = np.abs(np.einsum("ij,ji->i", inverse, design) - 1.0) < TINY
    slopes = inverse @ result
    unexplained = float(np.linalg.norm(result - design @ slopes))
    # The length of the part of the outcome that only this column explains.
    explained = slopes / np.linalg.norm(inverse, axis=1)
    half = Z95 / math.sqrt(count - factors - 2)
    estimates = []
    for own, separable in zip(explained, is_separable, strict=True):
        value = float(own / math.hypot(own, unexplained)) if abs(own) > TINY else 0.0
        centre = math.atanh(min(max(value, -0.999999), 0.999999))
        low, high = min(value, math.tanh(centre - half)), max(value, math.tanh(centre + half))
        estimates.append(Estimate(count, value, low, high) if separable else unknown)
    return estimates


def noise_floor(points: np.ndarray, outcomes: np.ndarray, alpha: float = ALPHA) -> float:
    """Return the partial rank correlation that parameters without effect exceed with probability `alpha`, all taken together.

    Args:
        points: One row per point and one column per parameter. No column is constant.
        outcomes: One row per point and one column per outcome. No column is constant.
        alpha: The permitted probability of naming any parameter without effect.
    """
    count, factors = points.shape
    if count < points_needed(factors):
        return 1.0
    freedom, columns = count - factors - 1, outcomes.shape[1]
    exceeding = int(alpha * (SHUFFLES + 1))
    if count * factors * (factors + columns) > MOST_WORK or not exceeding:
        critical = float(scipy.stats.t.isf(alpha / (2 * factors * columns), freedom))
        return critical / math.sqrt(freedom + critical**2)
    design = _unit_ranks(points)
    basis = np.asarray(scipy.linalg.orth(design, rcond=TINY))
    results = _unit_ranks(outcomes)
    residuals = results - basis @ (basis.T @ results)
    lengths = np.linalg.norm(residuals, axis=0)
    # Where the parameters explain every rank, no residual is left to correlate with, and the ranks themselves are used.
    is_exact = lengths <= TINY
    targets = np.where(is_exact, results, residuals / np.maximum(lengths, TINY))
    generator = np.random.default_rng(0)
    strongest = np.empty(SHUFFLES)
    for shuffle in range(SHUFFLES):
        dummies = design[generator.permutation(count)]
        free = np.sqrt(np.maximum(1.0 - np.sum((basis.T @ dummies) ** 2, axis=0), TINY))
        strongest[shuffle] = np.abs(dummies.T @ targets / np.where(is_exact, 1.0, free[:, np.newaxis])).max()
    return min(1.0, float(np.sort(strongest)[-exceeding]))


def _unit_ranks(values: np.ndarray) -> np.ndarray:
    """Return the ranks of each column, centred and scaled to length 1."""
    ranks = scipy.stats.rankdata(values, axis=0)
    ranks -= ranks.mean(axis=0)
    return ranks / np.linalg.norm(ranks, axis=0)
