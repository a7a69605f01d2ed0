"""What is at stake in a calendar's announced crisis: the fight, rehearsed from today with and without allied troops."""

from typing import NamedTuple

import numpy as np

from sim.game.forecasting.hidden_information import MaskedWorld
from sim.rules.engine.calendar_forecasts import COLUMNS, OFFICE, SECURITY, rehearse_crisis

REHEARSALS = 128
"""Fights for each case. Their seeds are fixed, so that a forecast moves only when the position does."""
FIRST_SEED = 2**40


class Rehearsed(NamedTuple):
    """The mean security after the crisis, and the mean points of office that it costs."""

    security: float
    office_lost: float


class CrisisStakes(NamedTuple):
    """The announced crisis if troops are refused, and if they are voted."""

    alone: Rehearsed
    helped: Rehearsed

    def expected(self, chance: float) -> Rehearsed:
        """Return the mean of the two cases, for a chance of troops."""
        return Rehearsed(*(alone + chance * (helped - alone) for alone, helped in zip(self.alone, self.helped, strict=True)))


def rehearse(masked: MaskedWorld, is_helped: bool, count: int = REHEARSALS) -> Rehearsed:
    """Fight the crisis `count` times in copies of a world whose calendar is open."""
    origin, scratch, results = masked.space, masked.space.fork(), np.zeros((count, COLUMNS))
    words = scratch.buffer.view(np.int64), origin.buffer.view(np.int64)
    rehearse_crisis(scratch.world, masked.setting, *words, FIRST_SEED, int(is_helped), results)
    office = origin.world.outcomes["office"][origin.world.calendar["state"][0]]
    return Rehearsed(float(results[:, SECURITY].mean()), float(office - results[:, OFFICE].mean()))


def forecast_crisis(masked: MaskedWorld, count: int = REHEARSALS) -> CrisisStakes:
    """Rehearse the crisis without and with troops."""
    return CrisisStakes(rehearse(masked, False, count), rehearse(masked, True, count))
