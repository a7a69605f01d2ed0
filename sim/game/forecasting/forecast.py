"""Forecasts: many rollouts of the current world state with the scripted future hidden, summarised with intervals.

Rollouts run in background threads, since compiled code releases the GIL. A stale forecast is cancelled.
"""

import threading
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.batch.intervals import Difference, Estimate, mean, paired_difference, share
from sim.engine.branches import simulate_and_record
from sim.game.core.measures import Measure, places_of
from sim.game.forecasting.hidden_information import MaskedWorld, seeds_of
from sim.scenario.models.name_index import Names
from sim.vocab import kinds
from sim.vocab.calendar import DAYS_IN_YEAR
from sim.world.buffer import StateBuffer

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

    def at_the_end(self, column: str, of: str | None = None) -> Estimate:
        """Return a quantity's mean on the last day, with its 95 % interval."""
        return mean(self.values[:, -1, self.places[Measure(column, of)]].astype(np.float64))

    def chance(self, kind: str, state: str | None = None) -> Estimate:
        """Return the proportion of rollouts with an event of this kind, optionally for one state, with Wilson's interval."""
        rows = self.told[:, kinds.EVENT_KINDS.index(kind)]
        hits = rows.any(axis=1) if state is None else rows[:, self.states.index(state)] > 0
        return share(int(hits.sum()), self.branches)

    def drivers(self, column: str, of: str | None = None, most: int = 8) -> list["Driver"]:
        """Return the events most strongly associated with a quantity's final value, largest first."""
        return drivers(self, self.values[:, -1, self.places[Measure(column, of)]].astype(np.float64), most)


class Driver(NamedTuple):
    """An event, with the quantity's mean in rollouts that have it minus the mean in those that do not."""

    kind: str
    state: str | None
    difference: float
    low: float
    high: float
    share: float


LEAST = 12
"""The minimum number of rollouts both with and without a driver."""
SEEN = (
    kinds.E_CRISIS_OPENED, kinds.E_APPEAL, kinds.E_PASSED, kinds.E_FAILED, kinds.E_MOBILISED, kinds.E_LEFT, kinds.E_NOTICE,
    kinds.E_FROZE, kinds.E_JOINED, kinds.E_SUSPENDED, kinds.E_PRESSURE, kinds.E_ESCALATED, kinds.E_PROTEST, kinds.E_NOT_RENEWED,
    kinds.E_UPHELD, kinds.E_REJECTED, kinds.E_ATTACKER_WITHDREW,
)  # fmt: skip
"""The event kinds considered as drivers."""


def drivers(forecast: Forecast, values: np.ndarray, most: int) -> list[Driver]:
    """Return the events with the largest differences whose 95 % interval (Welch) excludes 0."""
    found = []
    for kind in SEEN:
        for place in np.flatnonzero((forecast.told[:, kind] > 0).any(axis=0)):
            came = forecast.told[:, kind, place] > 0
            with_it, without = values[came], values[~came]
            if min(len(with_it), len(without)) < LEAST:
                continue
            gap = float(with_it.mean() - without.mean())
            error = float(np.sqrt(with_it.var(ddof=1) / len(with_it) + without.var(ddof=1) / len(without)))
            if abs(gap) > 1.96 * error:
                state = forecast.states[place] if place < len(forecast.states) else None
                found.append(
                    Driver(kinds.EVENT_KINDS[kind], state, gap, gap - 1.96 * error, gap + 1.96 * error, float(came.mean()))
                )
    return sorted(found, key=lambda driver: -abs(driver.difference))[:most]


def difference(first: Forecast, second: Forecast, column: str, of: str | None = None) -> Difference:
    """Return the paired difference, second minus first, of a quantity's final value in two forecasts with the same seeds."""
    n = min(first.branches, second.branches)
    place = first.places[Measure(column, of)]
    return paired_difference(first.values[:n, -1, place].astype(np.float64), second.values[:n, -1, place].astype(np.float64))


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
        soon: int | None = None,
        note: Prepare | None = None,
    ) -> None:
        """Allocate the rollouts, which are sampled on the first of every `every` months.

        `soon` adds a sample that many days from today. `prepare` is called before each rollout, and `note` after it.
        """
        self.blind, self.names, self.prepare, self.note = blind, names, prepare, note
        world = blind.space.world
        self.day, last = int(world.now["day"][0]), int(world.now["last_day"][0])
        self.days = month_starts(self.day, min(last + 1, self.day + round(years * DAYS_IN_YEAR)), every)
        if soon is not None and self.day + soon < self.days[-1]:
            self.days = np.union1d(self.days, [self.day + soon])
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

    def live(self, space: StateBuffer | None = None) -> None:
        """Simulate rollouts until none is left, in `space` or a new state buffer. Each thread calls this once."""
        space = space or self.blind.space.fork()
        while not self.cancelled.is_set():
            with self.lock:
                branch = self.next
                self.next += 1
            if branch >= len(self.seeds):
                return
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

    def cancel_all(self) -> None:
        """Cancel all pending forecasts."""
        for ticket in self.tickets:
            ticket.cancel()
        self.tickets = []

    def close(self) -> None:
        """Cancel all forecasts and join the threads."""
        self.cancel_all()
        self.pool.shutdown(wait=True, cancel_futures=True)
