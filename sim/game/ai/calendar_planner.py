"""A Monte Carlo planner for a calendar's decisions. It sees neither the script nor the game's random numbers."""

from typing import NamedTuple

import numpy as np

from sim.engine import calendar_forecasts as columns
from sim.game.forecasting.crisis_rehearsals import FIRST_SEED, forecast_crisis, rehearse
from sim.game.forecasting.hidden_information import fork_without_script
from sim.world.buffer import StateBuffer
from sim.world.layout import Setting

FUTURES, REHEARSALS = 20, 16
PROBE = 0.3
"""The further share of defenders whose absence is rehearsed, to price a bill in troops."""


class Aim(NamedTuple):
    """The weights of the three outcomes."""

    security: float = 1.0
    office: float = 1.0
    independence: float = 1.0

    @property
    def resolve(self) -> float:
        """The factor on `calendar_resolve`: troops save security and office, and bills cost office and independence."""
        return (self.security + self.office) / max(self.office + self.independence, 0.01)


EVEN = Aim()


class CalendarPlanner:
    """Values the answers to the open decision of one position, in points of score."""

    def __init__(self, space: StateBuffer, setting: Setting, aim: Aim = EVEN, futures: int = FUTURES, sample: int = 0) -> None:
        """Rehearse the crisis in a copy of a world whose calendar is open. `sample` selects the futures."""
        self.masked, self.aim, self.futures = fork_without_script(space, setting), aim, futures
        world = self.masked.space.world
        self.seed = FIRST_SEED + (sample * 4096 + int(world.calendar["next_step"][0])) * 1024
        self.stakes, self.scratch = forecast_crisis(self.masked, REHEARSALS), self.masked.space.fork()
        state = world.calendar["state"][0]
        self.away = float(world.outcomes["troops_away"][state])
        self.scratch.world.outcomes["troops_away"][state] = min(0.9, self.away + PROBE)
        weakened = self.masked._replace(space=self.scratch)
        cases = zip(self.stakes, (False, True), strict=True)
        self.slopes = [
            max(0.0, case.security - rehearse(weakened, helped, REHEARSALS).security) / PROBE for case, helped in cases
        ]

    def value(self, option: int, whom: int = -1) -> float:
        """Return the expected score after an answer, if the rule of thumb plays the rest of the calendar."""
        origin, setting = self.masked
        words, results = (
            (self.scratch.buffer.view(np.int64), origin.buffer.view(np.int64)),
            np.zeros((self.futures, columns.COLUMNS)),
        )
        resolve = self.aim.resolve * float(setting.parameters["calendar_resolve"][0])
        columns.try_futures(self.scratch.world, setting, *words, self.seed, option, whom, resolve, results)
        return self._score(results)

    def _score(self, results: np.ndarray) -> float:
        chance, (alone, helped) = results[:, columns.CHANCE], self.stakes
        slope = self.slopes[0] + chance * (self.slopes[1] - self.slopes[0])
        security = alone.security + chance * (helped.security - alone.security)
        security -= slope * (results[:, columns.TROOPS_AWAY] - self.away)
        office = results[:, columns.OFFICE] - alone.office_lost - chance * (helped.office_lost - alone.office_lost)
        outcomes = (security.mean(), np.maximum(office, 0.0).mean(), results[:, columns.INDEPENDENCE].mean())
        return float(np.average(outcomes, weights=self.aim))
