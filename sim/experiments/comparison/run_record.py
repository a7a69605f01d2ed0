"""One run of a comparison, kept for questions: its milestones, weighed risks and rulings, and its world state on any day."""

from bisect import bisect_right
from dataclasses import replace

import numpy as np

from sim.experiments.comparison.milestones import EVENT, Milestone, MilestoneReader
from sim.narration.risks import WeighedRisk, weighed_risks
from sim.rules.engine.pool_growth import resized
from sim.rules.engine.run import Ruling, Run
from sim.rules.vocab import history, kinds
from sim.rules.world.buffer import BufferLayout, StateBuffer

CHECKPOINT_DAYS = 365


class RunRecord:
    """Simulates a run once, and keeps a checkpoint of every year."""

    def __init__(self, reader: MilestoneReader, seed: int) -> None:
        self.reader, self.start, self.names, self.seed = reader, reader.start, reader.names, seed
        run, parts = Run(self.start, seed), []
        self.first_day, self.last_day = run.day, run.last_day
        self._changes: dict[int, tuple[BufferLayout, np.ndarray, np.ndarray]] = {}
        """For some days, which words of the world state differ from the start, and their values. Whole copies are too large."""
        self._first, self._latest = self.start.space, (0, run.space)
        self._values: dict[tuple[str, int], float | None] = {}
        for day in range(self.first_day, self.last_day + 1, CHECKPOINT_DAYS):
            self._keep(day, run.space)
            parts += run.live(min(day + CHECKPOINT_DAYS, self.last_day + 1))
        self.checkpoints = [*self._changes]
        self.rows = np.concatenate([part.events.view(np.int64) for part in parts]).view(parts[0].events.dtype)
        self.rulings: list[Ruling] = [ruling for part in parts for ruling in part.rulings]
        self.milestones = [*reader.read(self.rows, with_causes=True)]
        self.events: dict[str, Milestone] = {one.event: one for one in reversed(self.milestones) if one.key[0] == EVENT}
        """The first occurrence of each scripted event."""

    def value(self, text: str, day: int) -> float | None:
        """Return an expression's value at the start of a day, or None if the scenario cannot evaluate it."""
        expression = self.reader.expression(text)
        if (text, day) not in self._values:
            self._values[text, day] = None if expression is None else expression.value(self.space_on(day).world)
        return self._values[text, day]

    def space_on(self, day: int) -> StateBuffer:
        """Return the world state at the start of a day. It must not be changed."""
        day = min(max(day, self.first_day), self.last_day + 1)
        if day not in self._changes:
            run = self._resumed(self.space_on(self.checkpoints[bisect_right(self.checkpoints, day) - 1]))
            for _ in run.live(day):
                pass
            self._keep(day, run.space)
            self._latest = (day, run.space)
        if self._latest[0] != day:
            drawn, indices, values = self._changes[day]
            space = resized(self.start.space, drawn)
            space.buffer.view(np.int64)[indices] = values
            self._latest = (day, space)
        return self._latest[1]

    def _keep(self, day: int, space: StateBuffer) -> None:
        if space.drawn is not self._first.drawn:
            self._first = resized(self.start.space, space.drawn)
        words = space.buffer.view(np.int64)
        indices = np.flatnonzero(words != self._first.buffer.view(np.int64)).astype(np.int32)
        self._changes[day] = (space.drawn, indices, words[indices])

    def opening_of(self, crisis: Milestone) -> np.record | None:
        """Return the row with which a milestone's crisis opened, or None if it has none."""
        if (row := crisis.row) is None:
            return None
        opened = self.rows[(self.rows["kind"] == kinds.E_CRISIS_OPENED) & (self.rows["serial"] >= row.serial)]
        is_its = opened["crisis"] == row.crisis if row.crisis else opened["event"] == row.subject
        return next(iter(opened[is_its]), None)

    def weighing(self, event: str, day: int) -> WeighedRisk | None:
        """Return how a recorded event was weighed on a day, or None if it was not."""
        risks = weighed_risks(self.rows[self.rows["day"] == day], self.start.setting, self.names)
        return next((one for one in risks if one.event == event), None)

    def weigh_war(self, attacker: str, target: str, day: int) -> WeighedRisk | None:
        """Return how one state would weigh a war on another on a day, or None if it has no occasion or no means for one.

        A run logs motives only for the attacks that it makes, so a copy of the run is made to attack.
        """
        if not (self.names.knows("states", attacker) and self.names.knows("states", target)):
            return None
        run = self._resumed(self.space_on(day))
        now, opening = run.space.world.now[0], run.space.world.openings[0]
        opening.first, opening.second = self.names.state(attacker), self.names.state(target)
        opening.day, opening.risk, opening.draw = day, history.FORCE, 0.0
        now.openings_used, now.history_due, now.crises_mode = 1, day, kinds.BOTH
        risks = weighed_risks(np.concatenate([part.events for part in run.live(day + 1)]), run.setting, self.names)
        return next((one for one in risks if (one.event, one.state, one.target) == (None, attacker, target)), None)

    def _resumed(self, space: StateBuffer) -> Run:
        """Continue a copy of a world state. The user's agents cannot be rewound, so the built-in judgement stands in for them."""
        return Run(replace(self.start, space=space, agents=None), self.seed)
