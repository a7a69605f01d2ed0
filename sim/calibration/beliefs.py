"""What is believed of each weight before any record is looked at: its default, and how far the reason for it reaches.

Of some weights reason gives the sign and a range, but no size (`sim.world.parameter.FITTED`). Their defaults come from the
record, so a fit that began there would hear the record twice: it begins in the middle of the range.
"""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np
from scipy.stats import qmc, truncnorm

from sim.world.parameter import FITTED, Parameter

WIDE, NARROW = 4.0, 8.0
"""Spreads in the stated range: of a weight that rests on judgement, and of one that was read from a record."""
REASONED = ("judgement", FITTED)
"""How the source begins of a number that nobody measured."""


class Belief(NamedTuple):
    """A weight with the middle and the spread of what is believed of it; its range is that of the parameter."""

    parameter: Parameter
    middle: float
    spread: float

    @property
    def name(self) -> str:
        """The name of the parameter."""
        return self.parameter.name

    @property
    def is_open(self) -> bool:
        """Whether its size is left to the record."""
        return self.parameter.source.startswith(FITTED)

    @property
    def ends(self) -> tuple[float, float]:
        """The range in spreads from the middle."""
        return (self.parameter.low - self.middle) / self.spread, (self.parameter.high - self.middle) / self.spread

    def value(self, away: float) -> float:
        """The weight so many spreads from the middle, held in its range."""
        return float(min(self.parameter.high, max(self.parameter.low, self.middle + away * self.spread)))

    def around(self, value: float, by: float) -> tuple[float, float]:
        """So much to each side of a value, in the weight's own unit, held in its range."""
        return max(self.parameter.low, value - by), min(self.parameter.high, value + by)


def belief(parameter: Parameter, value: float) -> Belief:
    """What is believed of a parameter that a world has at a value."""
    parts = WIDE if parameter.source.startswith(REASONED) else NARROW
    middle = (parameter.low + parameter.high) / 2.0 if parameter.source.startswith(FITTED) else value
    return Belief(parameter, middle, (parameter.high - parameter.low) / parts)


def drawn(beliefs: Sequence[Belief], points: int, seed: int, around: np.ndarray | None = None, width: float = 1.0) -> np.ndarray:
    """Points (a row each, in spreads from the middles) that fill what is believed evenly: a scrambled Sobol sequence.

    `around` and `width` give another centre and another spread than the belief's own.
    """
    centre = np.zeros(len(beliefs)) if around is None else around
    even = qmc.Sobol(len(beliefs), seed=seed).random(points)
    low, high = np.array([one.ends for one in beliefs]).T
    return truncnorm.ppf(np.clip(even, 1e-6, 1 - 1e-6), (low - centre) / width, (high - centre) / width, centre, width)


def rows(beliefs: Sequence[Belief], points: np.ndarray, parameters: np.ndarray) -> np.ndarray:
    """The whole row of parameters for each point: those of a world, with the believed ones moved."""
    made = np.repeat(parameters, len(points))
    for place, one in enumerate(beliefs):
        made[one.name] = np.clip(one.middle + points[:, place] * one.spread, one.parameter.low, one.parameter.high)
    return made
