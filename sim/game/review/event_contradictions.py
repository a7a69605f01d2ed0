"""Find where the events and choices of a run said something that was not true in its world.

The audit does not trust the conditions under which a text was shown. It reads the text for the phrases of the scenario's facts,
and evaluates those facts in the world.
"""

from collections.abc import Iterable, Iterator
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.rules.vocab import kinds
from sim.rules.world.layout import World
from sim.scenario.build import Start
from sim.scenario.evaluate import Expression
from sim.scenario.models.card_logic.card_events import PREFIX
from sim.scenario.models.effects import choice_in
from sim.scenario.passages import event_passages
from sim.scenario.presumptions import FactWordings, Presumption

JOINT_ACTS = (kinds.E_FORCE_CREATED, kinds.E_AMENDED, kinds.E_EXERCISE, kinds.E_PASSED, kinds.E_RENEWED, kinds.E_SESSION)
"""The logged acts for which an alliance or a union in force needs two members."""


class Contradiction(NamedTuple):
    """Something untrue that was told on a card or by an event. `card` is the id of either; `state` is who was asked, or ""."""

    day: date
    state: str
    card: str
    problem: str

    def __str__(self) -> str:
        return f"{self.day} {self.state} {self.card}: {self.problem}"


class Statement(NamedTuple):
    """A condition that a logged event takes for granted, and the contradiction that it is if the condition is false."""

    condition: str
    otherwise: Contradiction


class FactChecker:
    """Evaluates what the texts of one scenario presume. It keeps what it has compiled, so use one for many runs."""

    def __init__(self, start: Start) -> None:
        """Prepare to check runs and games of the built scenario `start`."""
        self.start, self.wordings = start, FactWordings(start.scenario.facts)
        self._expressions: dict[tuple[str, str], Expression] = {}
        self._of_events: dict[str, list[Presumption]] = {}

    def holds(self, condition: str, world: World, state: str) -> bool:
        """Return whether a condition holds in a world, with `me` standing for `state`."""
        if (condition, state) not in self._expressions:
            expression = Expression(self.start.scenario, self.start.names, condition, me=state)
            self._expressions[condition, state] = expression.using(self.start.setting)
        return self._expressions[condition, state].holds(world)

    def statements(self, rows: Iterable[np.void]) -> Iterator[Statement]:
        """Yield what the logged events `rows` take for granted."""
        names, organisations = self.start.names, self.start.scenario.organisations
        for row in rows:
            kind, day = int(row["kind"]), date.fromordinal(int(row["day"]))
            if kind in (kinds.E_HAPPENED, kinds.E_CHOSEN) and row["subject"] < len(names.events):
                yield from self._of_event(names.events[row["subject"]], day, kind == kinds.E_CHOSEN, int(row["detail"]))
            elif kind in JOINT_ACTS and organisations[name := names.organisations[row["organisation"]]].kind in (
                "alliance",
                "union",
            ):
                problem = f'"{kinds.EVENT_KINDS[kind]}" with fewer than two members'
                yield Statement(f"members({name}) >= 2 or not in_force({name})", Contradiction(day, "", name, problem))

    def _of_event(self, name: str, day: date, is_chosen: bool, detail: int) -> Iterator[Statement]:
        """Yield the statements of an event that happened or of an option that was chosen. `detail` is that of its row."""
        event = self.start.scenario.events[name]
        choice = choice_in(event.do)
        if name not in self._of_events:
            passages = [] if name.startswith(PREFIX) else list(event_passages(event))
            self._of_events[name] = list(self.wordings.presumptions(passages, is_asked=choice is not None))
        state, shown = choice.state if choice else "", [("happened",), ("plain_title" if detail else "title",)]
        if is_chosen and choice is not None:
            shown = [("chosen", [*choice.options][detail])]
        for one in self._of_events[name]:
            if one.passage.moment in shown:
                yield Statement(f"fact({one.fact})", Contradiction(day, state, name, one.problem))


class EventAudit:
    """Checks the statements of one history while it is replayed.

    A statement is untrue only if it holds neither before nor after its day, because an event may report the change that it makes.

    Attributes:
        days: The days at whose start `visit` must be called, in order.
        found: The contradictions so far.
    """

    def __init__(self, checker: FactChecker, rows: Iterable[np.void]) -> None:
        """Collect the statements of the logged events `rows`."""
        self.checker, self._by_day = checker, dict[int, list[Statement]]()
        for statement in dict.fromkeys(checker.statements(rows)):
            self._by_day.setdefault(statement.otherwise.day.toordinal(), []).append(statement)
        self.days = sorted({*self._by_day, *(day + 1 for day in self._by_day)})
        self.found: list[Contradiction] = []
        self._doubtful: list[Statement] = []

    def visit(self, day: int, world: World) -> None:
        """Check the statements of yesterday and today against the world at the start of a day."""
        self.found += [one.otherwise for one in self._false(self._doubtful, world)]
        self._doubtful = self._false(self._by_day.get(day, []), world)

    def _false(self, statements: list[Statement], world: World) -> list[Statement]:
        return [one for one in statements if not self.checker.holds(one.condition, world, one.otherwise.state)]
