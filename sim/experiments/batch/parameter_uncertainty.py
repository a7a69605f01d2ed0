"""Split the variance of a result into parameter uncertainty and run-to-run noise.

Runs that share a parameter sample differ only by noise, so the variance between sample means has both sources. The noise is
estimated from the variance within each sample and subtracted; the remainder is parameter uncertainty.
"""

import numpy as np

from sim.rules.world.uncertainty import draw_of

MIDDLE = (0.05, 0.95)
LEAST = 5
"""The minimum number of parameter samples for an estimate."""


def uncertainty_range(seeds: np.ndarray, values: np.ndarray) -> tuple[float, float] | None:
    """Return the central 90 % range of a result over parameter samples, with noise removed; None for too few samples."""
    which = np.unique([draw_of(int(seed)) for seed in seeds], return_inverse=True)[1]
    runs = np.bincount(which)
    full = runs >= 2
    if np.count_nonzero(full) < LEAST:
        return None
    values = np.asarray(values, np.float64)
    means = np.bincount(which, values) / runs
    within = np.bincount(which, (values - means[which]) ** 2)[full] / (runs[full] - 1)
    means, runs = means[full], runs[full]
    scatter = float(np.var(means, ddof=1))
    ignorance = max(0.0, scatter - float(np.mean(within / runs)))
    centre = float(means.mean())
    shrunk = centre + (means - centre) * (ignorance / scatter if scatter > 0 else 0.0) ** 0.5
    low, high = np.quantile(shrunk, MIDDLE)
    return float(low), float(high)
