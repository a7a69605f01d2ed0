"""Forecasts: many rollouts of the current world state with the scripted future hidden, summarised with intervals.

Rollouts run in background threads, since compiled code releases the GIL. A stale forecast is cancelled.
"""

import threading
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.game.core.measures import Measure, places_of
from sim.game.forecasting.hidden_information import MaskedWorld, seeds_of
from sim.rules.engine.branches import simulate_and_record
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.rules.world.buffer import StateBuffer
from sim.scenario.models.name_index import Names
from sim.utils.intervals import Estimate, share

LANES = 2
"""The number of forecast threads."""
LEVELS = (0.05, 0.25, 0.5, 0.75, 0.95)
"""The quantiles of a fan."""
Prepare = Callable[[StateBuffer, int], None]
"""A callback with a rollout's state and number, used to set up a what-if before it runs or to read its result afterwards."""


class Fan(NamedTuple):
    """A quantity over the coming months: `quantiles[level, month]` for the levels of `LEVELS`, over `n` branches."""

    days: np.ndarray
    quantiles: np.ndarray
    n: int


class Forecast(NamedTuple):
    """The results of the rollouts finished so far."""

    day: int
    days: np.ndarray
    values: np.ndarray
    """`values[branch, month, measure]`."""
    told: np.ndarray
    """`told[branch, event kind, state]`: event counts. The last state index is for events without a state."""
    wanted: int
    places: dict[Measure, int]
    states: tuple[str, ...]

    @property
    def branches(self) -> int:
        """The number of finished rollouts."""
        return len(self.values)

    def fan(self, column: str, of: str | None = None) -> Fan:
        """Return the quantiles over time of a state, organisation or world quantity (`sim.game.core.measures`)."""
        values = self.values[:, :, self.places[Measure(column, of)]]
        return Fan(self.days, np.quantile(values, LEVELS, axis=0), len(values))

    def chance(self, kind: str, state: str | None = None) -> Estimate:
        """Return the proportion of rollouts with an event of this kind, optionally for one state, with Wilson's interval."""
        rows = self.told[:, kinds.EVENT_KINDS.index(kind)]
        hits = rows.any(axis=1) if state is None else rows[:, self.states.index(state)] > 0
        return share(int(hits.sum()), self.branches)


class Ticket:
    """A forecast in progress. `so_far` can be called at any time; `result` waits for completion."""

    def __init__(
        self,
        blind: MaskedWorld,
        names: Names,
        key: int,
        years: float,
        branches: int,
        prepare: Prepare | None,
        every: int = 1,
        note: Prepare | None = None,
    ) -> None:
        """Allocate the rollouts, which are sampled on the first of every `every` months.

        `prepare` is called before each rollout, and `note` after it.
        """
        self.blind, self.names, self.prepare, self.note = blind, names, prepare, note
        world = blind.space.world
        self.day, last = int(world.now["day"][0]), int(world.now["last_day"][0])
        self.days = month_starts(self.day, min(last + 1, self.day + round(years * DAYS_IN_YEAR)), every)
        self.seeds = seeds_of(key, branches)
        self.places = places_of(names.states, names.organisations)
        self.values = np.zeros((branches, len(self.days), len(self.places)), np.float32)
        self.told = np.zeros((branches, len(kinds.EVENT_KINDS), len(names.states) + 1), np.int16)
        self.ends = np.zeros((branches, len(blind.setting.asked)))
        self.done = np.zeros(branches, np.bool_)
        self.next = 0
        self.lock = threading.Lock()
        self.cancelled = threading.Event()
        self.lanes: list[Future] = []

    @property
    def progress(self) -> float:
        """The proportion of rollouts finished."""
        return np.count_nonzero(self.done) / len(self.done)

    @property
    def is_done(self) -> bool:
        """Whether all rollouts have finished or the forecast was cancelled."""
        return self.cancelled.is_set() or bool(self.done.all())

    def cancel(self) -> None:
        """Start no further rollouts."""
        self.cancelled.set()

    def so_far(self) -> Forecast:
        """Return the results of the finished rollouts.

        If possible this is a view of the finished prefix, omitting the few beyond a slower thread's gap, because a copy would
        double the memory used.
        """
        done = self.done.copy()
        unbroken = len(done) if done.all() else int(np.argmin(done))
        lived = slice(unbroken) if unbroken and unbroken >= int(done.sum()) - LANES else np.flatnonzero(done)
        return Forecast(self.day, self.days, self.values[lived], self.told[lived], len(self.done), self.places, self.names.states)

    def result(self, timeout: float | None = None) -> Forecast:
        """Wait for all rollouts and return the forecast. Re-raises any exception from a rollout."""
        for lane in self.lanes:
            lane.result(timeout)
        return self.so_far()

    def live(self, space: StateBuffer | None = None, until: int | None = None) -> None:
        """Simulate the remaining rollouts, or those before number `until`, in `space` or a new state buffer."""
        space = space or self.blind.space.fork()
        while not self.cancelled.is_set():
            with self.lock:
                branch = self.next
                if branch >= (until or len(self.seeds)):
                    return
                self.next += 1
            np.copyto(space.buffer, self.blind.space.buffer)
            space.world.now["seed"] = self.seeds[branch]
            if self.prepare is not None:
                self.prepare(space, branch)
            simulate_and_record(
                space.world, self.blind.setting, self.days, self.values[branch], self.told[branch], self.ends[branch]
            )
            if self.note is not None:
                self.note(space, branch)
            self.done[branch] = True


def month_starts(day: int, end: int, every: int = 1) -> np.ndarray:
    """Return today, the first of every `every`th following month, and `end`, as ordinals."""
    today = date.fromordinal(day)
    found, count = [day], today.year * 12 + today.month - 1 + every
    while (start := date(count // 12, count % 12 + 1, 1).toordinal()) < end:
        found.append(start)
        count += every
    return np.array([*found, end] if end > found[-1] else found, np.int64)


class Forecaster:
    """A thread pool that computes forecasts in submission order, skipping cancelled ones."""

    def __init__(self, lanes: int = LANES) -> None:
        """Create the pool. Threads start with the first forecast."""
        self.lanes = lanes
        self.pool = ThreadPoolExecutor(lanes, thread_name_prefix="forecast")
        self.tickets: list[Ticket] = []

    def start(self, ticket: Ticket) -> Ticket:
        """Start a forecast and return its ticket without waiting."""
        ticket.lanes = [self.pool.submit(ticket.live) for _ in range(self.lanes)]
        self.tickets = [old for old in self.tickets if not old.is_done] + [ticket]
        return ticket

    def close(self) -> None:
        """Cancel all forecasts and join the threads."""
        while self.tickets:
            self.tickets.pop().cancel()
        self.pool.shutdown(wait=True, cancel_futures=True)
