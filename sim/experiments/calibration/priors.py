"""Priors of the weights, derived from each parameter's default value, range and source.

For some weights (`sim.rules.world.params.definition.FITTED`) theory gives a sign and a range but no magnitude. Their defaults
come from the record, so centring the prior on them would use the record twice. Their prior is centred on the middle of the range.
"""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
from scipy.stats import qmc, truncnorm

from sim.rules.world.params.definition import FITTED, Parameter

WIDE, NARROW = 4.0, 8.0
"""Prior standard deviations per declared range: for a weight set by judgement, and for one taken from data."""
REASONED = ("judgement", FITTED)
"""Prefixes of the `source` of a parameter that was not measured."""


class Prior(NamedTuple):
    """The prior of a weight: its centre and standard deviation, truncated to the parameter's range."""

    parameter: Parameter
    middle: float
    spread: float

    @property
    def name(self) -> str:
        """The name of the parameter."""
        return self.parameter.name

    @property
    def is_open(self) -> bool:
        """Whether the weight's magnitude is determined by the record alone."""
        return self.parameter.source.startswith(FITTED)

    @property
    def ends(self) -> tuple[float, float]:
        """The parameter's range, in prior standard deviations from the centre."""
        return (self.parameter.low - self.middle) / self.spread, (self.parameter.high - self.middle) / self.spread

    def value(self, away: float) -> float:
        """Return the value `away` prior standard deviations from the centre, clipped to the range."""
        return float(min(self.parameter.high, max(self.parameter.low, self.middle + away * self.spread)))

    def around(self, value: float, by: float) -> tuple[float, float]:
        """Return the interval `value` ± `by` in the weight's own unit, clipped to the range."""
        return max(self.parameter.low, value - by), min(self.parameter.high, value + by)


def belief(parameter: Parameter, value: float) -> Prior:
    """Return the prior of a parameter that has `value` in the scenario."""
    parts = WIDE if parameter.source.startswith(REASONED) else NARROW
    middle = (parameter.low + parameter.high) / 2.0 if parameter.source.startswith(FITTED) else value
    return Prior(parameter, middle, (parameter.high - parameter.low) / parts)


def sample_priors(
    beliefs: Sequence[Prior], points: int, seed: int, around: np.ndarray | None = None, width: float = 1.0
) -> np.ndarray:
    """Sample the priors with a scrambled Sobol sequence. Each row is a point, in prior standard deviations from the centres.

    `around` and `width` override the centre and the standard deviation, in the same units.
    """
    centre = np.zeros(len(beliefs)) if around is None else around
    even = qmc.Sobol(len(beliefs), seed=seed).random(points)
    low, high = np.array([one.ends for one in beliefs]).T
    return truncnorm.ppf(np.clip(even, 1e-6, 1 - 1e-6), (low - centre) / width, (high - centre) / width, centre, width)


def rows(beliefs: Sequence[Prior], points: np.ndarray, parameters: np.ndarray) -> np.ndarray:
    """Return a full parameter row for each point: `parameters` with the weights in `beliefs` replaced."""
    made = np.repeat(parameters, len(points))
    for place, one in enumerate(beliefs):
        made[one.name] = np.clip(one.middle + points[:, place] * one.spread, one.parameter.low, one.parameter.high)
    return made
