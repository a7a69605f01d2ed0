"""A state's goals in a game and the score that follows from them. The engine judges them (`sim.rules.script.goals`)."""

from collections.abc import Mapping, Sequence
from datetime import date
from math import fsum
from typing import Any, NamedTuple

import numpy as np

from sim.game.core.bookmarks import EVENING, FIRST_DAY, HOUR, bookmarks_of, last_day
from sim.rules.engine.counts import begin_counts
from sim.rules.script.goals import ENOUGH, SHORTEST_ROUND, begin_goals, goal_values
from sim.rules.vocab import goals
from sim.rules.vocab.calendars import FULL
from sim.rules.world.layout import Setting, World
from sim.scenario.models.bookmarks import ADDED_CRISIS
from sim.scenario.models.goals import GoalSource, goals_of
from sim.scenario.models.name_index import Names
from sim.scenario.models.objectives import GoalEntry
from sim.scenario.models.schema import Scenario

Texts = Mapping[Any, str]
"""A text by language."""
GAUGED = "office"
"""The graded goal that every seat of a what-if's fight has. In a game that 0.6.0 began, none has it."""


class Goal(NamedTuple):
    """A goal of a state as it stands today.

    Attributes:
        name: Its id. A generic goal's ends with the year in which it is due, since it can be set again.
        entry: Its definition as written.
        since: The day on which it was set.
        day: The day on which it is judged at the latest.
        result: "open", "won" or "lost".
        decided: The day on which it was won or lost.
        holds: Whether its condition is true today.
        value: How far it was achieved, from 0 to 1; for an open goal, as if it were judged today.
        state: The state whose goal it is.
        rival: The opponent that a generic goal names, or "".
        slot: Its column in the table `goals`.
    """

    name: str
    entry: GoalEntry
    since: date
    day: date
    result: str
    decided: date | None
    holds: bool
    value: float
    state: str
    rival: str
    slot: int

    @property
    def is_open(self) -> bool:
        """Whether it is still to be decided."""
        return self.result == "open"

    @property
    def is_won(self) -> bool:
        """Whether it has been achieved."""
        return self.result == "won"

    @property
    def weight(self) -> float:
        """Its weight in the score."""
        return self.entry.weight

    @property
    def title(self) -> Texts:
        """Its short title."""
        return self.entry.title

    @property
    def won(self) -> Texts | None:
        """The closing text if it is achieved."""
        return self.entry.won

    @property
    def lost(self) -> Texts | None:
        """The closing text if it is missed."""
        return self.entry.lost

    @property
    def headline(self) -> Texts | None:
        """The title of an ending in which it is achieved."""
        return self.entry.headline

    @property
    def missed(self) -> Texts | None:
        """The title of an ending in which it is missed."""
        return self.entry.missed

    def as_on(self, day: date) -> "Goal":
        """Return the goal as open if it was decided after a day, and otherwise unchanged."""
        return self._replace(result="open", decided=None) if self.decided is not None and self.decided > day else self

    def forfeited(self, day: date) -> "Goal":
        """Return an open goal as lost on a day, and any other unchanged."""
        return self._replace(result="lost", decided=day, value=0.0) if self.is_open else self


def recorded(name: str, entry: GoalEntry, state: str, decided: int, is_won: bool) -> Goal:
    """Return a goal whose result a save of an earlier version holds. It has no slot, and its start is not known."""
    day = date.fromordinal(decided)
    return Goal(name, entry, day, entry.deadline or day, "won" if is_won else "lost", day, is_won, float(is_won), state, "", -1)


class GoalBook:
    """The goals that a scenario defines. It sets them in a world state and reads them from one."""

    def __init__(self, scenario: Scenario, names: Names, setting: Setting) -> None:
        """Index the goals of a built scenario."""
        self.scenario, self.names, self.setting = scenario, names, setting
        self.sources = goals_of(scenario)
        self.by_number = {source.number: source for source in self.sources}

    def begin(self, world: World, bookmark: str = "") -> None:
        """Set every state's first goals in the world state of a game's first day.

        The seats of the bookmark get its aims. On the scenario's first day, other states get those of their objectives that
        fall due within the game. Any state that has none then gets generic goals.
        """
        today, last = int(world.now["day"][0]), int(world.now["last_day"][0])
        marks = bookmarks_of(self.scenario)
        mark = marks[bookmark or FIRST_DAY]
        hour, evening = (min(last, last_day(self.scenario, mark, length).toordinal()) for length in (HOUR, EVENING))
        world.goal_clock[0] = (today, last if last - hour < SHORTEST_ROUND else hour, evening, 0, 0)
        begin_counts(world, self.setting)
        world.goals[...] = 0
        if mark.fight is not None:
            world.main_fight["number"] = self.setting.script["number"][self.names.event(mark.fight)]
            world.main_fight["judges_until"] = hour * mark.ends_with_fight
        graded = {one.name for one in self.sources if one.bookmark == bookmark == ADDED_CRISIS and one.entry.score}
        if GAUGED in graded:
            world.main_fight["has_gauges"], world.outcomes["security"] = 1, FULL
            world.outcomes["office"] = world.outcomes["independence"] = self.setting.parameters["gauge_start"][0]
        is_first = today == int(world.now["first_day"][0])
        for source in self.sources:
            due = source.entry.deadline.toordinal() if source.entry.deadline else last
            is_objective = source.state and not source.bookmark and not (bookmark and source.state in mark.seats)
            if (bookmark and source.bookmark == bookmark) or (is_objective and is_first and due <= last):
                self.add(world, source, source.state, today, min(due, last))
        begin_goals(world, self.setting)

    def add(self, world: World, source: GoalSource, state: str, since: int, due: int) -> int:
        """Give a state an open goal. Return its slot, or -1 if the state has no room for another."""
        row = world.goals[self.names.state(state)]
        slot = np.count_nonzero(row["result"])
        if slot == len(row):
            return -1
        row[slot] = (source.number, self.sources.index(source), goals.OPEN, since, due, 0, -1, 0.0)
        return int(slot)

    def read(self, world: World, state: str) -> tuple[Goal, ...]:
        """Return a state's goals in the order in which they were set. Raises ValueError for an unknown state."""
        if not self.names.knows("states", state):
            raise ValueError(f"there is no state {state!r}; there are {', '.join(self.names.states)}")
        place = self.names.state(state)
        present = np.zeros(world.goals.shape[1])
        goal_values(world, self.setting, place, present)
        found = []
        for slot, (number, _, result, since, due, decided, rival, value) in enumerate(world.goals[place].tolist()):
            source = self.by_number.get(number)
            if result == goals.NO_GOAL or source is None:
                continue
            day, is_open, now = date.fromordinal(due), result == goals.OPEN, float(present[slot])
            found.append(
                Goal(
                    name=source.name if source.state else f"{source.name} {day:%Y-%m}",
                    entry=source.entry,
                    since=date.fromordinal(since),
                    day=day,
                    result=goals.RESULTS[result],
                    decided=None if is_open else date.fromordinal(decided),
                    holds=now >= ENOUGH,
                    value=now if is_open else value,
                    state=state,
                    rival=self.names.states[rival] if rival >= 0 else "",
                    slot=slot,
                )
            )
        return tuple(found)


def score_of(found: Sequence[Goal]) -> float:
    """Return the weighted mean of the goals' values, from 0 to 100; 0 without goals."""
    weight = fsum(goal.weight for goal in found)
    return 100.0 * fsum(goal.weight * goal.value for goal in found) / weight if weight > 0.0 else 0.0
