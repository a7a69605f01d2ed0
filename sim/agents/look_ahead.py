"""Keep a copy of a run's world one stop ahead, to learn what its agents will be asked (`sim.rules.engine.look_ahead`)."""

from collections.abc import Callable, Sequence
from typing import NamedTuple

import numpy as np

from sim.rules.engine.look_ahead import look_ahead
from sim.rules.engine.pool_growth import larger_layout, resized
from sim.rules.engine.run import Run
from sim.rules.vocab import deals, kinds, questions
from sim.rules.world.buffer import StateBuffer


class Page:
    """A copy of the tables of questions. Decoding is left to whoever needs a value, since most are never read."""

    def __init__(self, space: StateBuffer) -> None:
        self._places = space.drawn.places
        self._begin = self._places["questions"].begin
        self._bytes = space.buffer[self._begin : self._places["question_promises"].end].copy()

    def table(self, name: str) -> np.ndarray:
        """Return one of the tables from `questions` to `question_promises`."""
        part = self._places[name]
        return self._bytes[part.begin - self._begin : part.end - self._begin].view(part.dtype).reshape(part.shape)


class Question(NamedTuple):
    """A row of the table `questions`, and where its chances and motives are."""

    kind: int
    state: int
    subject: int
    whom: int
    organisation: int
    serial: int
    legal: int
    value: float
    page: Page
    row: int


class LookAhead:
    """The copy of one run's world."""

    def __init__(self, run: Run, consulted: Sequence[int], watched: int) -> None:
        """Prepare the copy.

        Args:
            run: The real run.
            consulted: For each state, the kinds of decision to record, as bits.
            watched: The kinds of news to stop after, as the bits of `sim.rules.vocab.questions`.
        """
        self._run, self._watched = run, watched
        self._consulted = np.array(consulted, np.int64)
        self._space = run.space.fork()
        self._days = self._space.world.now["day"]
        self._orders = -1
        """The number of orders and edits that the copy has seen."""
        self._count = 0
        """The number of questions on the copy's last day that `settle` has not dismissed."""

    def next_stop(self, end: int, orders: int) -> tuple[int, bool]:
        """Return the next morning that needs the agents, at most `end`, and whether it has questions.

        Args:
            end: A day after the real run's current one.
            orders: The number of orders and edits so far. The copy is renewed when it changes.
        """
        today = self._run.day
        if orders != self._orders or self._days.item(0) < today:
            self._renew()
            self._orders = orders
        day = self._days.item(0)
        if not self._count and (day == today or (day < end and not self._watched)):
            self._count = look_ahead(self._space.world, self._run.setting, end, self._watched, 0)
            if (drawn := larger_layout(self._space)) is not None:  # before any agent is asked about a day that went wrong
                self._run.move_to(resized(self._run.space, drawn))
                self._orders = -1
                return self.next_stop(end, orders)
            day = self._days.item(0)
        return (day - 1, True) if self._count and day <= end else (min(day, end), False)

    def questions(self) -> list[Question]:
        """Return today's questions, in the order in which they arise, once `next_stop` has announced them."""
        count, found = self._count, self._read(self._count)
        for skipped in range(questions.ROWS, count, questions.ROWS):
            self._renew()
            self._count = look_ahead(self._space.world, self._run.setting, self._run.day + 1, self._watched, skipped)
            found += self._read(count - skipped)
        return found

    def accepted_deals(self) -> list[int]:
        """Return the numbers of the deals that have been struck by the end of the day of `questions`."""
        rows = self._space.world.deals
        return rows["number"][np.isin(rows["stage"], (deals.AGREED, deals.CLOSED))].tolist()

    def settle(self) -> None:
        """Dismiss today's questions, all of which were left to the built-in judgement."""
        self._count = 0

    def rehearse(self, act: Callable[[StateBuffer], object]) -> list[Question]:
        """Return the questions that arise at once when `act` is applied to today's world."""
        self._renew()
        self._orders = -1
        act(self._space)
        return self._read(int(self._space.world.inquiry["count"][0]))

    def _renew(self) -> None:
        if self._space.drawn is not self._run.space.drawn:
            self._space = self._run.space.fork()
            self._days = self._space.world.now["day"]
        np.copyto(self._space.buffer, self._run.space.buffer)
        self._space.world.consulted["kinds"] = self._consulted
        self._count = 0
        # The rules skip a decision that is opened on its last day, as too late to ask. One from this morning is not.
        rows, today = self._space.world.decisions, self._run.day
        if (is_new := rows["opened"] == today).any():
            rows["opened"][is_new & (rows["kind"] == kinds.DEAL) & (rows["deadline"] == today)] = today - 1

    def _read(self, count: int) -> list[Question]:
        page = Page(self._space)
        rows = self._space.world.questions[:count].tolist()
        return [Question._make((*values, page, row)) for row, values in enumerate(rows)]
