"""The chances of a state's goals, from rollouts of the world in which ministers decide."""

import math

import numpy as np

from sim.game.core.goals import Goal
from sim.game.forecasting.rollouts import Rollouts
from sim.rules.script.goals import ENOUGH, goal_values
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.rules.vocab.goals import OPEN
from sim.rules.world.buffer import StateBuffer

BRANCHES = 100
"""Rollouts for a state's goals. The standard error of a chance is at most 5 points."""
YEARLY = 12
"""Months between the samples of a rollout, which goals do not use."""


class GoalOdds:
    """A forecast of some goals of one state. Give `ticket` to a `Forecaster`, or call `run`."""

    def __init__(self, rollouts: Rollouts, goals: tuple[Goal, ...], branches: int = BRANCHES, years: float = math.inf) -> None:
        """Prepare rollouts until the last open goal is due, or for `years` if that is sooner."""
        self.goals, self.setting = goals, rollouts.masked.setting
        self.place = rollouts.names.state(goals[0].state) if goals else 0
        today = int(rollouts.masked.space.world.now["day"][0])
        last = max((goal.day.toordinal() for goal in goals if goal.is_open), default=today)
        self.values = np.zeros((branches, len(goals)))
        self.ticket = rollouts.ticket(min(years, (last + 1 - today) / DAYS_IN_YEAR), branches, every=YEARLY, note=self._note)

    def _note(self, space: StateBuffer, branch: int) -> None:
        rows = space.world.goals[self.place]
        present = np.zeros(len(rows))
        goal_values(space.world, self.setting, self.place, present)
        found = np.where(rows["result"] == OPEN, present, rows["value"])
        self.values[branch] = [found[goal.slot] if goal.is_open else goal.value for goal in self.goals]

    def run(self, first: int = 0, scratch: StateBuffer | None = None) -> "GoalOdds":
        """Simulate the rollouts in this thread, and return this object. `Rollouts.run` describes the arguments."""
        self.ticket.done[:first], self.ticket.next = True, first
        self.ticket.live(scratch)
        return self

    @property
    def is_done(self) -> bool:
        """Whether all rollouts have finished or the forecast was cancelled."""
        return self.ticket.is_done

    def chances(self) -> dict[str, float]:
        """Return the probability of winning each goal by name, from the rollouts finished so far; empty before the first."""
        finished = self.values[self.ticket.done]
        return dict(zip(self.names, (finished >= ENOUGH).mean(axis=0).tolist(), strict=True)) if len(finished) else {}

    @property
    def names(self) -> list[str]:
        """The names of the goals."""
        return [goal.name for goal in self.goals]

    def scores(self) -> np.ndarray:
        """Return the score, from 0 to 100, in each rollout finished so far."""
        weights = np.array([goal.weight for goal in self.goals])
        return 100.0 * self.values[self.ticket.done] @ weights / (weights.sum() or 1.0)
