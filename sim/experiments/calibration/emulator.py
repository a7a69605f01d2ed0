"""A smooth emulator of the simulation: the probability of each outcome of each question as a function of the weights.

A logistic regression per question is fitted to runs at a few hundred points in parameter space. The fit, its profiles and the
cross-validation folds need about a million evaluations, whereas the simulation can supply a few hundred thousand noisy ones.
(Emulation of computer models: Sacks, Welch, Mitchell and Wynn, 1989; Kennedy and O'Hagan, 2001.)
"""

import numpy as np
from scipy.optimize import minimize

STEEPNESS = 1.0
"""Expected scale of a slope, in logits per prior standard deviation. Slopes that the runs do not support shrink to zero."""


def chances(weights: np.ndarray, points: np.ndarray) -> np.ndarray:
    """Return probabilities of shape (questions, points, outcomes). The last coefficient in `weights` is the intercept."""
    logits = np.einsum("qcf,kf->qkc", weights[:, :, :-1], points) + weights[:, None, :, -1]
    scaled = np.exp(logits - logits.max(axis=2, keepdims=True))
    return scaled / scaled.sum(axis=2, keepdims=True)


def fit_emulator(points: np.ndarray, shares: np.ndarray, runs: int) -> np.ndarray:
    """Fit the emulator to `shares` (questions, points, outcomes); return coefficients (questions, outcomes, weights + 1)."""
    questions, _, answers = shares.shape
    stiffness = 1.0 / (runs * STEEPNESS**2)
    shape = (questions, answers, points.shape[1] + 1)
    smoothed = (shares * runs + 0.5 / answers) / (runs + 0.5)
    start = np.zeros(shape)
    start[:, :, -1] = np.log(smoothed.mean(axis=1))

    def loss(flat: np.ndarray) -> tuple[float, np.ndarray]:
        weights = flat.reshape(shape)
        shown = chances(weights, points)
        away = shown - smoothed
        gradient = np.empty(shape)
        gradient[:, :, :-1] = np.einsum("qkc,kf->qcf", away, points) + stiffness * weights[:, :, :-1]
        gradient[:, :, -1] = away.sum(axis=1)
        value = -(smoothed * np.log(np.maximum(shown, 1e-12))).sum()
        return float(value + 0.5 * stiffness * (weights[:, :, :-1] ** 2).sum()), gradient.ravel()

    found = minimize(loss, start.ravel(), jac=True, method="L-BFGS-B", options={"maxiter": 300, "maxfun": 400})
    return found.x.reshape(shape)
