"""How far the records may move the weights, chosen on what was left out of the fit.

The weights that a world has are what was believed, and whoever set them knew its record. A fit to a few dozen crises of its own
and some hundred occasions of others is soon worse than they are. So each way of holding it back is tried on years and
organisations that it has not seen; at its strictest only weights move whose size is open, and no way is taken that forecasts the
own organisation worse.
"""

from collections.abc import Sequence
from itertools import product
from typing import NamedTuple

import numpy as np

from sim.calibration.fit import Record, Restraint

REACHES, COUNTS = (0.125, 0.25, 0.5, 1.0), (0.05, 0.2, 1.0)
"""Parts of the beliefs' spreads that a fit may use, and what an occasion of another organisation may count."""
WAYS = (Restraint(0.0, 0.0), *(Restraint(reach, others) for others, reach in product(COUNTS, REACHES)))
"""Every way of holding a fit back; the first keeps all weights that are believed."""
AS_GOOD = 0.02
"""Difference in surprise (-ln of a chance) within which two ways count as equally good at home: a judgement."""


class Fold(NamedTuple):
    """What is left out together, as masks over the trials."""

    part: np.ndarray
    """Those that are forecast."""
    hidden: np.ndarray
    """Those that must not be known for it: the same, and what other organisations did about the same crises."""


def surprises(record: Record, folds: Sequence[Fold], is_own: np.ndarray) -> np.ndarray:
    """How surprising each trial is to a fit without it, by the emulator: a row for each of `WAYS`."""
    told = np.zeros((len(WAYS), record.trials))
    for part, hidden in folds:
        fitted = None
        for way, restraint in enumerate(WAYS):
            fitted = record.fit(~hidden, fitted if way > 1 else None, restraint=restraint)
            weights = record.at(fitted, record.own if is_own[part].all() else None)
            told[way, part] = record.surprise(weights, part)[part]
    return told


def chosen(told: np.ndarray, known: np.ndarray, is_own: np.ndarray) -> Restraint:
    """The way that forecasts other organisations best among those that are as good as any for the own one (`AS_GOOD`).

    None is taken that forecasts it worse than no fit at all.
    Where there is only one record, the best on that. `known` are the trials whose surprises may be looked at.
    """
    own, others = known & is_own, known & ~is_own
    if not own.any() or not others.any():
        return WAYS[int(told[:, known].mean(axis=1).argmin())]
    at_home, abroad = told[:, own].mean(axis=1), told[:, others].mean(axis=1)
    return WAYS[int(np.where(at_home <= min(at_home[0], at_home.min() + AS_GOOD), abroad, np.inf).argmin())]
