"""Fit each other organisation's offsets ("habits") with the weights fixed, for inclusion in scenarios about it.

The weights describe one alliance. A few dozen cases of another organisation can identify only how much more readily its council
consents and its members appeal.
"""

from typing import NamedTuple

import numpy as np
from scipy.optimize import minimize

from sim.experiments.calibration.fit import HABITS, RecordLikelihood
from sim.experiments.calibration.priors import Prior

PARTS = 10
"""Number of cross-validation folds for the offsets."""
STEP = 1e-3
"""Finite-difference step for the curvature of the posterior, in logits."""


class Habit(NamedTuple):
    """The value of a weight for one organisation."""

    belief: Prior
    shift: float
    """Offset from the value for an unknown organisation, in logits."""
    value: float
    spread: float
    """Posterior standard deviation of the offset, in logits."""

    @property
    def is_told(self) -> bool:
        """Whether the offset exceeds its standard deviation. Smaller offsets are noise and are not written to a scenario."""
        return abs(self.shift) > self.spread


class Habits(NamedTuple):
    """The offsets of all organisations except the focus organisation, and their cross-validated scores."""

    of: dict[str, tuple[Habit, ...]]
    surprise: tuple[float, float]
    """Mean negative log-likelihood of response and appeal on held-out cases: with offsets, and without."""


def habits_beside(record: RecordLikelihood, weights: np.ndarray, seen: np.ndarray) -> Habits:
    """Fit the offsets to the other organisations' trials (`seen`), with `weights` (in prior standard deviations) fixed."""
    shifts, names = _fitted(record, weights, seen), [one.name for one in record.beliefs]
    spreads, found = _spreads(record, weights, shifts, seen), {}
    for group, organisation in enumerate(record.organisations):
        if organisation != record.own:
            found[organisation] = tuple(
                _habit(record.beliefs[names.index(name)], weights[names.index(name)], shift, spread)
                for name, shift, spread in zip(HABITS, shifts[group].tolist(), spreads[group].tolist(), strict=True)
                if name in names
            )
    told, parts = np.zeros(record.trials), np.arange(record.trials) % PARTS
    for part in range(PARTS):
        told += record.surprise(weights, seen & (parts == part), _fitted(record, weights, seen & (parts != part)))
    return Habits(found, (float(told[seen].mean()), float(record.surprise(weights, seen)[seen].mean())))


def _habit(belief: Prior, away: float, shift: float, spread: float) -> Habit:
    """Return the weight `away` prior standard deviations from its centre, shifted by `shift` logits and clipped to its range."""
    return Habit(belief, shift, belief.value(away + shift / belief.spread), spread)


def _loss(habits: np.ndarray, record: RecordLikelihood, weights: np.ndarray, seen: np.ndarray) -> tuple[float, np.ndarray]:
    """Return `RecordLikelihood.loss` with its gradient in the offsets only."""
    value, slope = record.loss(np.concatenate([weights, habits.ravel()]), record.parts(seen), record.firmness())
    return value, slope[len(weights) :]


def _fitted(record: RecordLikelihood, weights: np.ndarray, seen: np.ndarray) -> np.ndarray:
    """Return the posterior mode of the offsets in logits: one row per organisation, one column for each of `HABITS`."""
    none = np.zeros(len(record.organisations) * len(HABITS))
    return minimize(_loss, none, (record, weights, seen), jac=True, method="L-BFGS-B").x.reshape(-1, len(HABITS))


def _spreads(record: RecordLikelihood, weights: np.ndarray, habits: np.ndarray, seen: np.ndarray) -> np.ndarray:
    """Return the offsets' standard deviations (Laplace approximation).

    Organisations are independent, so all are varied at once.
    """
    columns = []
    for step in STEP * np.eye(len(HABITS)):
        above, below = (_loss(habits + sign * step, record, weights, seen)[1] for sign in (1.0, -1.0))
        columns.append((above - below).reshape(habits.shape) / (2.0 * STEP))
    return np.sqrt(np.diagonal(np.linalg.inv(np.stack(columns, axis=2)), axis1=1, axis2=2))
