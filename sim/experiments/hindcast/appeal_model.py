"""Fit the weights of the decision to appeal, leaving out the organisation being forecast.

The utility of an appeal is linear in its weights, so the fit needs no runs: at each forecast origin the utility function is
evaluated to get its slope in each weight. The prior is centred on the scenario's own weights and bounded by their declared
ranges.
"""

from collections.abc import Sequence

import numpy as np
from scipy.optimize import minimize

from sim.experiments.hindcast import baselines
from sim.experiments.hindcast.conditional_forecasts import ForecastOrigin
from sim.rules.compiler import call
from sim.rules.judgement.appeal import appeal_utility
from sim.rules.world.layout import Setting
from sim.rules.world.params.judgement import JUDGEMENT_PARAMETERS

ASKING = tuple(one for one in JUDGEMENT_PARAMETERS if one.name.startswith("appeal_") and not one.name.startswith("appeal_again"))
"""The weights of a first appeal. Repeated appeals have separate weights."""
PART_OF_RANGE = 4.0
"""A weight's prior standard deviation is its declared range divided by this number."""
LAPSE = 0.05
"""Share of appeals that no weights explain. Without it a single outlier would distort all weights."""


def appeal_utility_slopes(eve: ForecastOrigin, setting: Setting) -> np.ndarray:
    """Return the utility of an appeal (logits) at a forecast origin, followed by its slope in each weight of `ASKING`."""
    crisis = int(np.flatnonzero(eve.space.world.crises["serial"] == eve.crisis)[0])
    told = [float(call(appeal_utility, eve.space.world, setting, crisis))]
    for one in ASKING:
        value = float(setting.parameters[one.name][0])
        setting.parameters[one.name] = value + 1.0
        told.append(float(call(appeal_utility, eve.space.world, setting, crisis)) - told[0])
        setting.parameters[one.name] = value
    return np.array(told)


def fitted(told: np.ndarray, asked: np.ndarray, before: np.ndarray) -> np.ndarray:
    """Return the posterior mode of the weights.

    Args:
        told: Rows from `appeal_utility_slopes`, evaluated at the weights `before`.
        asked: 1 where the target appealed, otherwise 0.
        before: The prior means.
    """
    low, high = np.array([(one.low, one.high) for one in ASKING]).T
    spread = (high - low) / PART_OF_RANGE

    def loss(weights: np.ndarray) -> tuple[float, np.ndarray]:
        away = weights - before
        chance = 1.0 / (1.0 + np.exp(-(told[:, 0] + told[:, 1:] @ away)))
        mixed = (1.0 - LAPSE) * chance + LAPSE / 2.0
        slope = (1.0 - LAPSE) * chance * (1.0 - chance) * np.where(asked == 1, -1.0 / mixed, 1.0 / (1.0 - mixed))
        value = -np.log(np.where(asked == 1, mixed, 1.0 - mixed)).sum() + 0.5 * ((away / spread) ** 2).sum()
        return float(value), told[:, 1:].T @ slope + away / spread**2

    return minimize(loss, before, jac=True, method="L-BFGS-B", bounds=list(zip(low, high, strict=True))).x


def weights_without(
    eves: Sequence[ForecastOrigin],
    settings: Sequence[Setting],
    asked: np.ndarray,
    organisations: Sequence[str],
    crises: Sequence[str],
) -> np.ndarray:
    """Return the `ASKING` weights for each forecast origin, fitted on all other organisations.

    Cases in which the target could not appeal are excluded from the fit.
    """
    before = np.array([float(settings[0].parameters[one.name][0]) for one in ASKING])
    could = np.array([eve.can_ask for eve in eves])
    told = np.zeros((len(eves), len(ASKING) + 1))
    for place in np.flatnonzero(could).tolist():
        told[place] = appeal_utility_slopes(eves[place], settings[place])
    rows = np.tile(before, (len(eves), 1))
    for own, others in baselines.folds(organisations, crises):
        seen = others & could
        rows[own] = fitted(told[seen], asked[seen], before)
    return rows
