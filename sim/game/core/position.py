"""A position in a game: the world state, its place in a branch, and the one cache of what is computed from them.

Orders are given through `sim.game.cards.record`, and time passes in `sim.game.session`.
"""

from collections.abc import Callable, Hashable
from datetime import date
from itertools import islice
from typing import Any, TypeVar, final

import numpy as np

from sim.game.core.branch import GameBranch, Keyframe
from sim.game.core.end_condition import Ending, can_end, end_of_states, ending_of
from sim.game.core.failure import Failure, failure_of
from sim.game.core.setup import GameStart
from sim.game.core.standings import Standing, Standings
from sim.rules.engine.run import Run, drain
from sim.rules.orders.dispatch import OpenDecision, open_decisions
from sim.rules.orders.meter_readings import Meters, read_meters
from sim.rules.vocab import kinds
from sim.rules.vocab.calendars import CLOSED
from sim.rules.world.buffer import StateBuffer
from sim.scenario.models.name_index import Names

T = TypeVar("T")


class GamePosition:
    """A world state, the branches of its game, and how much of the current branch lies before it.

    Attributes:
        revision: Grows whenever the position changes: by an order, a day, a rewind, another branch or another language.
        on_change: Called after each such change.
    """

    def __init__(self, beginning: GameStart) -> None:
        """Stand at the start of a game's first day, in an empty branch."""
        self.beginning = beginning
        self.setup, self.seats = beginning.setup, beginning.seats
        self.names, self.setting, self.scenario = beginning.names, beginning.setting, beginning.scenario
        run = Run(beginning, beginning.setup.seed)
        self.space = run.space
        self._day = run.space.world.now["day"]  # a view, because the day is read hundreds of times per frame
        self.first_day, self.last_day = run.day, run.last_day
        self.can_end = can_end(self.setting)
        self.branch = GameBranch(0, "main", None, run.day)
        self.branches = [self.branch]
        self.seen_events = self.seen_rulings = self.seen_samples = self.given_today = 0
        self.revision = 0
        self.on_change: Callable[[], None] | None = None
        self._cache: dict[Hashable, Any] = {}

    @property
    def past_orders(self) -> list[dict[str, Any]]:
        """The log entries of the orders that have been given so far on this branch, oldest first."""
        return self.branch.entries[: self.branch.orders_before(self.day) + self.given_today]

    def seen_by(self, state: str | None) -> StateBuffer:
        """Return the world state as a player may see it: with the other players' ballots not yet cast. Do not modify it."""
        others = [self.names.state(one) for one in self.seats.people if one != state]
        if state is None or not others:
            return self.space
        rows = self.space.world.decisions
        sealed = (rows["serial"] > 0) & (rows["kind"] == kinds.VOTE) & (rows["option"] >= 0) & np.isin(rows["state"], others)
        if not sealed.any():
            return self.space
        fork = self.space.fork()
        fork.world.decisions["option"][sealed] = -1
        return fork

    @property
    def day(self) -> int:
        """The next day to be simulated, as an ordinal."""
        return self._day.item(0)

    @property
    def today(self) -> date:
        """The next day to be simulated."""
        return date.fromordinal(self.day)

    @property
    def ending(self) -> Ending | None:
        """The scenario ending that finishes the game for the players, or None.

        An observer sees the whole span. With several players, the game continues until an ending applies to all or one has won.
        The end of a player's state ends only that seat.
        """
        people = self.seats.people
        if not people:
            return None
        ending = ending_of(self.space.world, self.names)
        if ending is not None and (ending.state is None or ending.outcome == "won" or people == (ending.state,)):
            return ending
        return end_of_states(self.space.world, self.names, people)

    @property
    def is_calendar_over(self) -> bool:
        """Whether a calendar that a player followed has closed, which ends the game."""
        calendar = self.space.world.calendar
        return calendar["stage"].item(0) == CLOSED and self.names.states[calendar["state"].item(0)] in self.seats.people

    @property
    def is_fight_judged(self) -> bool:
        """Whether the bookmark's goals have been judged early, because its main fight is over."""
        return 0 < self.space.world.main_fight["judged_on"].item(0) < self.day

    @property
    def is_in_story(self) -> bool:
        """Whether the first period of the bookmark's game is still running."""
        mark = self.scenario.bookmarks.get(self.setup.bookmark)
        return mark is not None and self.today <= mark.until and not self.is_fight_judged

    @property
    def failure(self) -> Failure | None:
        """The error that has stopped the simulation, or None. A failed game is over, but has no result."""
        return failure_of(self.space.world)

    @property
    def is_past(self) -> bool:
        """Whether the current position is before the tip of the branch."""
        day, branch = self.day, self.branch
        return day < branch.tip_day or self.given_today < len(branch.orders_on(day))

    @final
    def cached(self, key: Hashable, compute: Callable[[], T]) -> T:
        """Return `compute()`, calling it once for each `key` until the position changes. Do not modify the result."""
        cache = self._cache
        if key not in cache:
            cache[key] = compute()
        return cache[key]

    @final
    def _moved(self) -> None:
        """Drop everything that was computed for the previous position."""
        self.revision += 1
        self._cache = {}
        if self.on_change is not None:
            self.on_change()

    def decisions_of(self, state: str) -> list[OpenDecision]:
        """Return a state's open decisions, in the order of the engine's table. Do not modify the list."""
        return self.cached(("decisions", state), lambda: open_decisions(self.space, self.names, self.names.state(state)))

    def measure_meters(self, state: str) -> Meters:
        """Return a state's meters under the installed rules, whatever a save has recorded for this position."""
        return self.cached(("meters", state), lambda: read_meters(self.space.world, self.setting, self.names.state(state)))

    def bare_checkpoint(self) -> Keyframe:
        """Return a checkpoint of the present position, without ledgers and standings."""
        counts = self.seen_events, self.seen_rulings, self.seen_samples
        return Keyframe(self.day, self.space.content(), *counts, given=self.given_today)

    @property
    def saved_standings(self) -> Standings | None:
        """The standings that a save holds for the present position, or None. They take precedence over the installed rules."""
        frame = self.branch.before(self.day, self.given_today) if self.branch.keyframes else None
        is_here = frame is not None and frame.origin != "live" and frame.position == (self.day, self.given_today)
        return frame.standings if frame is not None and is_here else None

    def _saved_standing(self, state: str) -> Standing | None:
        saved = self.saved_standings
        return saved.players.get(state) if saved is not None else None

    def _next_saved(self) -> Keyframe | None:
        """Return the next checkpoint if the time up to it was loaded from a save."""
        following = self.branch.after(self.day, self.given_today)
        return following if following is not None and following.origin != "live" else None

    def _update_tip(self) -> None:
        """Update the tip of the branch, unless the position is in its past."""
        if not self.is_past:
            self.branch.follow(self.day, self.bare_checkpoint)

    def _drain_events(self) -> None:
        """Drain the ring buffers into the branch. Entries that it already has are only counted."""
        now, branch = self.space.world.now, self.branch
        if now["chronicle_written"][0] == now["chronicle_drained"][0] and now["rulings_written"][0] == now["rulings_drained"][0]:
            return
        events, rulings = drain(self.space)
        fresh = events[max(0, len(branch.events) - self.seen_events) :]
        branch.events.extend(fresh[index].copy() for index in range(len(fresh)))
        self.seen_events += len(events)
        self.names = self.names.with_renames(events)
        branch.rulings.extend(rulings[max(0, len(branch.rulings) - self.seen_rulings) :])
        self.seen_rulings += len(rulings)

    def _restore(self, frame: Keyframe) -> None:
        """Restore the world state and counters from a checkpoint."""
        self.branch.detach()
        self.space.take(frame.unpacked())
        self.seen_events, self.seen_rulings, self.seen_samples = frame.events, frame.rulings, frame.samples
        self._use_names(self.names)
        self.given_today = frame.given
        self._moved()

    def _use_names(self, names: Names) -> None:
        """Use a scenario's names, with the renamings of this branch up to the present position."""
        self.names = names.without_renames().with_renames(islice(self.branch.events, self.seen_events))


def next_month(day: int) -> int:
    """Return the ordinal of the first day of the following month."""
    today = date.fromordinal(day)
    return date(today.year + today.month // 12, today.month % 12 + 1, 1).toordinal()


def chronicle_of(game: GamePosition) -> np.ndarray:
    """Return the rows of a game's chronicle up to its position, as one array."""
    return np.frombuffer(
        b"".join(row.tobytes() for row in game.branch.events[: game.seen_events]), game.space.world.chronicle.dtype
    )
