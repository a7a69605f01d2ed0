"""A fast game runner for benchmarks and replays.

It follows the rules of `Game` but stores no checkpoints, event text or chart samples, so a 33-year game takes some tens of
milliseconds. Strategies and the AI see the same interface as in a `Game`. The verdict uses it to measure each order's effect.
"""

from collections.abc import Callable
from datetime import date
from typing import Any, NamedTuple

import numpy as np

from sim.engine.branches import note
from sim.engine.day import OF_ANYBODY, OF_NOBODY, OF_PEOPLE, TO_BE_ANSWERED, TO_BE_DRAINED, simulate_until
from sim.engine.run import Run
from sim.game.ai.planner import Computer
from sim.game.core.clock import next_month
from sim.game.core.forks import give_order
from sim.game.core.measures import Measure, places_of
from sim.game.core.objectives import general, mean_of_general, scores_of, total
from sim.game.core.players import LEVELS
from sim.game.core.setup import GameStart
from sim.orders.dispatch import OpenDecision, open_decisions
from sim.orders.edits import Refusal
from sim.orders.order import Order
from sim.orders.order_log import Desk, Orders
from sim.scenario.models.readings import readings_of
from sim.vocab import kinds


class Branch(NamedTuple):
    """The only branch of a lean game."""

    number: int = 0


Act = Callable[["LeanGame", str], None]


class LeanGame:
    """A game without checkpoints or branches."""

    def __init__(self, beginning: GameStart) -> None:
        """Create a game at the start of its first day."""
        self.beginning, self.setup, self.course = beginning, beginning.setup, Branch()
        self.names, self.setting, self.scenario = beginning.names, beginning.setting, beginning.scenario
        self.run = Run(beginning, beginning.setup.seed)
        self.space = self.run.space
        self.desk = Desk(self.space, self.setting, self.names, Orders())
        self.places = places_of(self.names.states, self.names.organisations)
        months = (self.run.last_day - self.run.day) // 28 + 3
        self.rows = np.zeros((months, len(self.places)))
        self.told = np.zeros((len(kinds.EVENT_KINDS), len(self.names.states) + 1), np.int64)
        self.month = self.noted = 0
        levels = {state: level for state, level in beginning.setup.governors.items() if level in LEVELS[1:]}
        self.computer = Computer(levels) if levels else None

    @property
    def day(self) -> int:
        """Today as an ordinal."""
        return self.run.day

    @property
    def today(self) -> date:
        """Today's date."""
        return date.fromordinal(self.day)

    def waiting(self, state: str) -> list[OpenDecision]:
        """Return the open decisions of a state."""
        return open_decisions(self.space, self.names, self.names.state(state))

    def motions(self) -> list[int]:
        """Return the serials of the open motions."""
        rows = self.space.world.proposals
        return [int(serial) for serial in rows["serial"][(rows["serial"] > 0) & (rows["stage"] == kinds.PROPOSAL_OPEN)]]

    def give(self, order: Order) -> Refusal | None:
        """Give an order. Return its refusal, or None if it is accepted."""
        return give_order(self.desk, order)

    def reading_place(self, state: str, objective: str) -> int:
        """See `Game.reading_place`."""
        for place, reading in enumerate(readings_of(self.scenario)):
            if reading.path[:4] == ("states", state, "objectives", objective):
                return place
        raise ValueError(objective)

    def play(self, daily: Act | None, monthly: Act | None, state: str) -> None:
        """Play to the end; `daily` is called at the start of each deadline day, `monthly` on the first of each month."""
        while self.day <= self.run.last_day and self.run.fault is None:
            self._note_month()
            if monthly is not None:
                monthly(self, state)
            self._live(min(next_month(self.day), self.run.last_day + 1), daily, state)
        self._note_month()

    def replay(self, entries: list[dict[str, Any]], until: int) -> int:
        """Replay logged orders up to a day. Return how many were refused, which can happen if others were left out."""
        refused = 0
        for entry in entries:
            self._pass(date.fromisoformat(entry["day"]).toordinal())
            refused += self.desk.give(entry) is not None
        self._pass(until)
        self._note_month()
        return refused

    def _pass(self, end: int) -> None:
        """Simulate up to a day, sampling on the first of each month."""
        while self.day < end and self.run.fault is None:
            self._note_month()
            self._on(min(next_month(self.day), end), OF_NOBODY)

    def _note_month(self) -> None:
        """Record the inputs of the objectives, once, on the first day of the game and of each month."""
        if (self.month == 0 or self.today.day == 1) and self.noted != self.day:
            note(self.space.world, self.rows[self.month], self.told)
            self.month += 1
            self.noted = self.day

    def _live(self, end: int, daily: Act | None, state: str) -> None:
        """Simulate up to a day, stopping at deadlines if the AI or `daily` answers them."""
        if self.computer is not None:
            self.computer.think(self)
            self._on(min(self.day + 1, end), OF_NOBODY)
        halting = OF_ANYBODY if self.computer is not None else OF_PEOPLE if daily is not None else OF_NOBODY
        while self.day < end:
            if self._on(end, halting) == TO_BE_ANSWERED:
                if self.computer is not None:
                    self.computer.think(self)
                elif daily is not None:
                    daily(self, state)
                self._on(self.day + 1, OF_NOBODY)

    def _on(self, end: int, halting: int) -> int:
        """Simulate up to a day or a halt, draining the ring buffers as they fill."""
        why = TO_BE_DRAINED
        while why == TO_BE_DRAINED:
            why = int(simulate_until(self.space.world, self.setting, end, halting))
            if why == TO_BE_DRAINED:
                note(self.space.world, np.zeros(len(self.places)), self.told)
        return why

    def common(self, state: str) -> dict[str, np.ndarray]:
        """Return a state's general objective scores so far."""
        group = self.names.organisations[int(self.space.world.now["focus"][0])]
        rows = self.rows[: self.month]
        credibility = rows[:, self.places[Measure("credibility", group)]]
        return general(lambda name: rows[:, self.places[Measure(name, state)]], credibility)

    def general_score(self, state: str) -> float:
        """Return the mean of the general objectives, from 0 to 1."""
        return float(mean_of_general(self.common(state)))

    def own_score(self, state: str) -> float:
        """Return the weighted mean of a state's objectives as in the verdict, from 0 to 1."""
        return total(scores_of(self.beginning.start, self.space.world, state, self.common(state)))
