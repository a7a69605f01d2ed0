"""Sensitivity analysis: the influence of factors on an outcome, and the region in which it reverses."""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
import scipy  # loads `stats`, which takes a second, only when it is used

from sim.experiments.sweep.designs import ONE_AT_A_TIME
from sim.experiments.sweep.factors import Factor
from sim.experiments.sweep.rank_correlation import ALPHA, TINY, noise_floor, partial_rank_correlations
from sim.utils.intervals import Estimate, mean

RESAMPLES = 500
LEAST_SUPPORT = 0.1
"""The minimum proportion of points in a box. A smaller box may be due to chance."""
PEEL = 0.05
"""The proportion of a box's points removed in each peeling step (Friedman and Fisher 1999)."""
CUTS = 40
"""About how many bounds peeling can choose among for one factor. A side of a box is tested with this correction."""
ROUNDING = 1e-12
"""Relative differences below this come from the order of summation, not from the model."""


class Influence(NamedTuple):
    """A factor's influence on an outcome. The meaning of `effect` depends on the design (`MEANINGS`)."""

    factor: str
    effect: Estimate


MEANINGS = {
    "lhs": "partial rank correlation with the outcome (-1 to 1)",
    "morris": "mean absolute change of the outcome over the factor's whole range",
    "sobol": "share of the outcome's variance that involves the factor (total-order index)",
}
MEANINGS["grid"] = MEANINGS["file"] = MEANINGS["lhs"]


def varies(values: np.ndarray) -> bool:
    """Return whether the finite values differ by more than rounding error."""
    known = values[np.isfinite(values)]
    return len(known) > 1 and bool(np.ptp(known) > ROUNDING * np.abs(known).max())


def influences(design: str, factors: Sequence[Factor], points: np.ndarray, outcome: np.ndarray) -> list[Influence]:
    """Return the factors' influences, strongest first.

    Args:
        design: A key of `MEANINGS`.
        factors: The parameters, one per column of `points`. One that has the same value everywhere gets an effect of 0.
        points: The design.
        outcome: The outcome's mean at each point. Rank correlations leave out NaN; the other designs need every value.
    """
    effects = [Estimate(len(outcome), 0.0, 0.0, 0.0)] * len(factors)
    if varies(outcome) and design in ONE_AT_A_TIME:
        low, high = np.array([(factor.low, factor.high) for factor in factors]).T
        effects = (_elementary if design == "morris" else _total_shares)((points - low) / (high - low), outcome)
    elif varies(outcome):
        rows, columns = _usable(design, points, outcome)
        estimates = partial_rank_correlations(points[np.ix_(rows, columns)], outcome[rows]) if len(columns) else []
        for column, estimate in zip(columns, estimates, strict=True):
            effects[column] = estimate
    return sorted(map(Influence, [factor.name for factor in factors], effects), key=lambda one: -abs(one.effect.value))


def noise_floors(design: str, points: np.ndarray, outcomes: Sequence[np.ndarray]) -> list[float]:
    """Return, for each outcome, the effect that a parameter must exceed to be named.

    The floors hold for all outcomes together. In `ONE_AT_A_TIME` designs they are 0: moving a dummy alone repeats the same runs.
    """
    floors = [0.0] * len(outcomes)
    tested = [index for index, outcome in enumerate(outcomes) if design not in ONE_AT_A_TIME and varies(outcome)]
    by_points: dict[bytes, list[int]] = {}
    for index in tested:
        by_points.setdefault(np.isfinite(outcomes[index]).tobytes(), []).append(index)
    for group in by_points.values():
        rows, columns = _usable(design, points, outcomes[group[0]])
        values = np.column_stack([outcomes[index][rows] for index in group])
        alpha = ALPHA * len(group) / len(tested)
        floor = noise_floor(points[np.ix_(rows, columns)], values, alpha) if len(columns) else 1.0
        for index in group:
            floors[index] = floor
    return floors


def is_clear(design: str, influence: Influence, floor: float) -> bool:
    """Return whether an influence stands out from noise, given its outcome's floor from `noise_floors`."""
    effect = influence.effect
    return effect.low > floor if design in ONE_AT_A_TIME else abs(effect.value) > floor + TINY


def _usable(design: str, points: np.ndarray, outcome: np.ndarray) -> tuple[np.ndarray, np.ndarray]:
    """Return the indices of the points that have a value, and of the factors that vary among those."""
    rows = np.flatnonzero(np.isfinite(outcome))
    if design == "file":  # a repeated row repeats the same runs and is no further evidence
        rows = rows[np.sort(np.unique(points[rows], axis=0, return_index=True)[1])]
    return rows, np.flatnonzero(np.ptp(points[rows], axis=0) > 0)


def _elementary(shares: np.ndarray, outcome: np.ndarray) -> list[Estimate]:
    """Return the mean absolute elementary effects, scaled to each factor's whole range."""
    factors = shares.shape[1]
    groups, results = shares.reshape(-1, factors + 1, factors), outcome.reshape(-1, factors + 1)
    found = []
    for factor in range(factors):
        moved = groups[:, 1 + factor, factor] - groups[:, 0, factor]
        changes = results[:, 1 + factor] - results[:, 0]
        known = moved != 0.0
        found.append(mean(np.abs(changes[known] / moved[known])) if known.any() else Estimate(0, 0.0, -np.inf, np.inf))
    return found


def _total_shares(shares: np.ndarray, outcome: np.ndarray) -> list[Estimate]:
    """Total-order indices of Sobol (Jansen 1999), with bootstrapped intervals."""
    factors = shares.shape[1]
    results = outcome.reshape(-1, factors + 2)
    groups = len(results)
    drawn = np.random.default_rng(0).integers(groups, size=(RESAMPLES, groups))

    def totals(chosen: np.ndarray) -> np.ndarray:
        bases, everything = (part.reshape(*chosen.shape[:-2], -1) for part in (chosen[..., :2], chosen))
        # A rare outcome may be the same at all base points; the other points then give its variance.
        variance = np.where(np.ptp(bases, axis=-1) > 0.0, np.var(bases, axis=-1), np.var(everything, axis=-1))
        parts = np.mean((chosen[..., :1] - chosen[..., 2:]) ** 2, axis=-2) / 2.0
        return parts / np.maximum(variance, np.finfo(float).tiny)[..., np.newaxis]

    value = totals(results)
    low, high = np.quantile(totals(results[drawn]), (0.025, 0.975), axis=0)
    return [Estimate(groups, float(value[f]), float(low[f]), float(high[f])) for f in range(factors)]


class Box(NamedTuple):
    """A region of the factor space in which a condition holds more often than elsewhere."""

    sides: tuple[tuple[str, float, float], ...]
    """(factor, low, high) for each factor that the box restricts."""
    inside: float
    """The proportion of points inside the box at which the condition holds."""
    outside: float
    """The same proportion outside the box."""
    points: int
    """The number of points in the box."""


def box(factors: Sequence[Factor], points: np.ndarray, holds: np.ndarray) -> Box | None:
    """Return the box with the highest proportion of `holds`, or None if no box stands out.

    Uses PRIM (Friedman and Fisher 1999), which repeatedly peels off the worst side. Peeling also fits noise, so only the sides
    that pass a significance test are kept.
    """
    chosen = np.ones(len(points), bool)
    sides = {place: (factor.low, factor.high) for place, factor in enumerate(factors)}
    if holds.all() or not holds.any():
        return None
    while True:
        best: tuple[float, int, tuple[float, float], np.ndarray] | None = None
        for place, (low, high) in sides.items():
            column = points[chosen, place]
            for side in ((float(np.quantile(column, PEEL)), high), (low, float(np.quantile(column, 1.0 - PEEL)))):
                kept = chosen & (points[:, place] >= side[0]) & (points[:, place] <= side[1])
                if kept.sum() < max(LEAST_SUPPORT * len(points), 2) or kept.sum() == chosen.sum():
                    continue
                share = float(holds[kept].mean())
                if best is None or share > best[0]:
                    best = share, place, side, kept
        if best is None or best[0] <= holds[chosen].mean():
            break
        _, place, side, chosen = best
        sides[place] = side
    narrowed = {place: side for place, side in sides.items() if side != (factors[place].low, factors[place].high)}
    within = {place: (points[:, place] >= low) & (points[:, place] <= high) for place, (low, high) in narrowed.items()}
    while within:
        chances = {place: _chance_of_side(place, within, holds) for place in within}
        weakest = max(chances, key=chances.__getitem__)
        if chances[weakest] <= ALPHA / (CUTS * len(factors)):
            chosen = np.logical_and.reduce([*within.values()])
            bounds = tuple((factors[place].name, *narrowed[place]) for place in within)
            return Box(bounds, float(holds[chosen].mean()), float(holds[~chosen].mean()), int(chosen.sum()))
        del within[weakest]
    return None


def _chance_of_side(place: int, within: dict[int, np.ndarray], holds: np.ndarray) -> float:
    """Return the p-value (Fisher's exact test) of one factor's bounds, among the points within all other bounds."""
    others = np.logical_and.reduce([np.ones(len(holds), bool), *(mask for other, mask in within.items() if other != place)])
    inside = others & within[place]
    return float(scipy.stats.hypergeom.sf(holds[inside].sum() - 1, others.sum(), holds[others].sum(), inside.sum()))
