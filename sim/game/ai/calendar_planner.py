"""A Monte Carlo planner for a calendar's decisions. It sees neither the script nor the game's random numbers."""

import numpy as np

from sim.game.forecasting.crisis_rehearsals import FIRST_SEED, forecast_crisis, rehearse
from sim.game.forecasting.hidden_information import fork_without_script
from sim.rules.engine import calendar_forecasts as columns
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting

FUTURES, REHEARSALS = 20, 16
PROBE = 0.3
"""The further share of defenders whose absence is rehearsed, to price a bill in troops."""


class CalendarPlanner:
    """Values the answers to the open decision of one position, in points of score."""

    def __init__(self, space: StateBuffer, setting: Setting) -> None:
        """Rehearse the crisis in a copy of a world whose calendar is open."""
        self.masked = fork_without_script(space, setting)
        world = self.masked.space.world
        self.seed = FIRST_SEED + int(world.calendar["next_step"][0]) * 1024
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
        words = self.scratch.buffer.view(np.int64), origin.buffer.view(np.int64)
        results = np.zeros((FUTURES, columns.COLUMNS))
        resolve = float(setting.parameters["calendar_resolve"][0])
        columns.try_futures(self.scratch.world, setting, *words, self.seed, option, whom, resolve, results)
        return self._score(results)

    def _score(self, results: np.ndarray) -> float:
        chance, (alone, helped) = results[:, columns.CHANCE], self.stakes
        slope = self.slopes[0] + chance * (self.slopes[1] - self.slopes[0])
        security = alone.security + chance * (helped.security - alone.security)
        security -= slope * (results[:, columns.TROOPS_AWAY] - self.away)
        office = results[:, columns.OFFICE] - alone.office_lost - chance * (helped.office_lost - alone.office_lost)
        outcomes = (security.mean(), np.maximum(office, 0.0).mean(), results[:, columns.INDEPENDENCE].mean())
        return float(np.mean(outcomes))
