"""Choose the regularisation by cross-validation.

A scenario's weights are the prior centres, and they were set with knowledge of its record. A fit to a few dozen of its own crises
and a few hundred cases of other organisations easily does worse. Each setting is therefore tested on held-out years and
organisations. The strictest setting fits only weights with `Prior.is_open`, and no setting is chosen that forecasts the focus
organisation worse than that.
"""

from collections.abc import Sequence
from itertools import product
from typing import NamedTuple

import numpy as np

from sim.experiments.calibration.fit import RecordLikelihood, Regularisation

REACHES, COUNTS = (0.125, 0.25, 0.5, 1.0), (0.05, 0.2, 1.0)
"""Candidate values of `Regularisation.reach` and `Regularisation.others`."""
WAYS = (Regularisation(0.0, 0.0), *(Regularisation(reach, others) for others, reach in product(COUNTS, REACHES)))
"""All candidate settings. The first keeps every weight that has a prior value."""
AS_GOOD = 0.02
"""Difference in log loss within which two settings count as equally good on the focus organisation. Set by judgement."""


class Fold(NamedTuple):
    """A cross-validation fold, as masks over the trials."""

    part: np.ndarray
    """The trials to forecast."""
    hidden: np.ndarray
    """The trials excluded from the fit: `part`, and other organisations' responses to the same crises."""


def held_out_losses(record: RecordLikelihood, folds: Sequence[Fold], is_own: np.ndarray) -> np.ndarray:
    """Return the emulated held-out log loss of each trial, with one row for each of `WAYS`."""
    told = np.zeros((len(WAYS), record.trials))
    for part, hidden in folds:
        fitted = None
        for way, restraint in enumerate(WAYS):
            fitted = record.fit(~hidden, fitted if way > 1 else None, restraint=restraint)
            weights = record.at(fitted, record.own if is_own[part].all() else None)
            told[way, part] = record.surprise(weights, part)[part]
    return told


def choose_regularisation(told: np.ndarray, known: np.ndarray, is_own: np.ndarray) -> Regularisation:
    """Return the best setting for other organisations among those within `AS_GOOD` of the best for the focus organisation.

    A setting that forecasts the focus organisation worse than no fit is never chosen. With only one record, the best setting on
    that record is returned. `told` comes from `held_out_losses`, and `known` masks the trials that may be used.
    """
    own, others = known & is_own, known & ~is_own
    if not own.any() or not others.any():
        return WAYS[int(told[:, known].mean(axis=1).argmin())]
    at_home, abroad = told[:, own].mean(axis=1), told[:, others].mean(axis=1)
    return WAYS[int(np.where(at_home <= min(at_home[0], at_home.min() + AS_GOOD), abroad, np.inf).argmin())]
