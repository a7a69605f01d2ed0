"""A campaign's one forecast: what its state keeps if the announced crisis comes today, and the council answers as it would."""

from collections.abc import Callable
from typing import NamedTuple

import numpy as np

from sim.game.forecasting.hidden_information import fork_rng_key, fork_without_script
from sim.rules.engine.campaign_forecasts import IS_HELPED, KEPT, rehearse_act
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting, World

REHEARSALS = 96
"""Crises for each forecast. Within an act they have the same seeds, so that a forecast moves only when the position does."""
Change = Callable[[World, Setting], object]
"""Applies a supposed answer to a copy of the world."""


class Prospect(NamedTuple):
    """The points of security to expect, and the chance that the council votes troops."""

    kept: float
    help: float
    usual: tuple[float, float] | None = None
    """The points between which the middle four fifths of the rehearsals end. A mean of two prospects has none."""


class ActRehearsals:
    """Rehearses one position. It holds copies, so any thread may use it."""

    def __init__(self, space: StateBuffer, setting: Setting, seed: int) -> None:
        """Copy a world whose campaign is open. `seed` is the game's, from which only unrelated seeds are derived."""
        self._origin, self._setting = fork_without_script(space, setting)
        self._origin.world.now["crises_mode"] = space.world.now["crises_mode"]
        self._first = fork_rng_key(seed, 0, space.world.calendar["act"].item(0), "campaign") >> 2

    def results(self, change: Change | None = None) -> np.ndarray:
        """Return the rows of `rehearse_act` after a change."""
        return self._rehearse(change, 0, REHEARSALS)

    def either(self, chance: float, change: Change, other: Change) -> np.ndarray:
        """Return `results` after one change in a share of the rehearsals, and after another in the rest."""
        split = round(chance * REHEARSALS)
        return np.concatenate([self._rehearse(change, 0, split), self._rehearse(other, split, REHEARSALS)])

    def _rehearse(self, change: Change | None, first: int, end: int) -> np.ndarray:
        origin, scratch, results = self._origin.fork(), self._origin.fork(), np.zeros((end - first, 2))
        if change is not None:
            change(origin.world, self._setting)
        words = scratch.buffer.view(np.int64), origin.buffer.view(np.int64)
        rehearse_act(scratch.world, self._setting, *words, self._first + first, results)
        return results


def prospect_of(results: np.ndarray) -> Prospect:
    """Return the means and the spread of some rehearsals."""
    low, high = np.quantile(results[:, KEPT], (0.1, 0.9)).tolist()
    return Prospect(float(results[:, KEPT].mean()), float(results[:, IS_HELPED].mean()), (low, high))
