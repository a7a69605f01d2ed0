"""Drive a single run from Python, draining its ring buffers before they overflow."""

from collections.abc import Callable, Iterator
from typing import NamedTuple, Protocol

import numpy as np

from sim.rules.engine.day import OF_NOBODY, TO_BE_DRAINED, begin_if_new, simulate_until
from sim.rules.engine.pool_growth import larger_layout, resized
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.rules.world.uncertainty import PARAMETERS, with_sampled_parameters


class InitialState(Protocol):
    """The initial state of a run; implemented by `sim.scenario.build.Start`."""

    @property
    def setting(self) -> Setting:
        """The scenario's static data."""
        ...

    def world(self, seed: int) -> StateBuffer:
        """Return a new world state with this seed."""
        ...


class Ruling(NamedTuple):
    """A council's ruling and its votes, copied out of their ring buffers."""

    ruling: np.record
    votes: np.ndarray


class Drained(NamedTuple):
    """The events and rulings since the previous drain, in order, and the reason `simulate_until` returned."""

    events: np.ndarray
    rulings: list[Ruling]
    why: int


def undrained_indices(written: int, drained: int, size: int) -> np.ndarray:
    """Return the indices of a ring buffer's undrained rows, oldest first."""
    return np.arange(drained, written) % size


def drain(space: StateBuffer) -> tuple[np.ndarray, list[Ruling]]:
    """Drain a world's ring buffers and return copies of the events and rulings."""
    found, now = undrained(space), space.world.now
    now["chronicle_drained"], now["rulings_drained"] = now["chronicle_written"], now["rulings_written"]
    return found


def undrained(space: StateBuffer) -> tuple[np.ndarray, list[Ruling]]:
    """Return copies of the events and rulings in a world's ring buffers, and leave them there.

    `take` copies whole rows. Fancy indexing copies field by field, which took half as long as the run itself.
    """
    world = space.world
    now = world.now[0]
    told = undrained_indices(int(now["chronicle_written"]), int(now["chronicle_drained"]), world.chronicle.shape[0])
    events = world.chronicle.take(told)
    if now["rulings_written"] == now["rulings_drained"]:
        return events, []
    ruled = undrained_indices(int(now["rulings_written"]), int(now["rulings_drained"]), world.rulings.shape[0])
    return events, [*map(Ruling, world.rulings.take(ruled), world.ruling_votes.take(ruled, axis=0))]


class Driver(Protocol):
    """What advances a run whose states have agents; implemented by `sim.agents.model.AllianceModel`."""

    def live(self, end: int) -> Iterator[Drained]:
        """Simulate up to, but not including, the day `end`, and yield the events and rulings."""
        ...


class Run:
    """A simulation run in progress: a world state and its static data.

    If the initial state has `agents` (`sim.scenario.build.AgentSource`), they take part in `live` and `finish`.
    When a pool runs out, `space` is replaced by a larger one, so keep no views of its tables while the run advances.
    """

    def __init__(self, start: InitialState, seed: int) -> None:
        """Copy the initial state, set the seed (0 to 2**64 - 1), and initialise the world if it is on its first day."""
        self.start = start
        self.seed = seed
        self.on_move: Callable[[], None] | None = None
        """Called when `space` has been replaced."""
        self.move_to(start.world(seed))
        is_drawn = int(self.space.world.now["uncertain"][0]) & PARAMETERS
        self.setting = with_sampled_parameters(start.setting, seed) if is_drawn else start.setting
        begin_if_new(self.space.world, self.setting)
        self._checkpoint: StateBuffer | None = None
        agents = getattr(start, "agents", None)
        self.driver: Driver | None = None if agents is None else agents.attach(self)

    def move_to(self, space: StateBuffer) -> None:
        """Continue in another buffer."""
        self.space, now = space, space.world.now
        self._days, self._faults = now["day"], now["fault"]
        self._rings = [(now[f"{ring}_written"], now[f"{ring}_drained"]) for ring in ("chronicle", "rulings")]
        if self.on_move is not None:
            self.on_move()

    def checkpoint(self) -> None:
        """Keep the present state for `simulate` to go back to. Call it first, and again after every order or edit."""
        if self._checkpoint is None or self._checkpoint.drawn is not self.space.drawn:
            self._checkpoint = self.space.fork()
        else:
            np.copyto(self._checkpoint.buffer, self.space.buffer)

    def simulate(self, end: int, stop_for_answers: int = OF_NOBODY) -> int:
        """Do as `simulate_until`. If a pool runs out, repeat the days since the checkpoint with a larger one."""
        (_, events_read), (_, rulings_read) = self._rings
        today, read = self.day, (events_read.item(0), rulings_read.item(0))
        why = simulate_until(self.space.world, self.setting, end, stop_for_answers)
        while (drawn := larger_layout(self.space)) is not None:
            assert self._checkpoint is not None
            self.move_to(resized(self._checkpoint, drawn))
            world = self.space.world
            while simulate_until(world, self.setting, today, OF_NOBODY) == TO_BE_DRAINED:
                self.drain()
            world.now["chronicle_drained"], world.now["rulings_drained"] = read
            why = simulate_until(world, self.setting, end, stop_for_answers)
        return int(why)

    @property
    def has_news(self) -> bool:
        """Whether a ring buffer holds undrained rows."""
        (events, events_read), (rulings, rulings_read) = self._rings
        return events.item(0) != events_read.item(0) or rulings.item(0) != rulings_read.item(0)

    def drain(self) -> tuple[np.ndarray, list[Ruling]]:
        """Drain the ring buffers; see the function `drain`."""
        return drain(self.space)

    @property
    def day(self) -> int:
        """The ordinal of the next day to be simulated."""
        return self._days.item(0)

    @property
    def last_day(self) -> int:
        """The last day of the scenario's span."""
        return int(self.space.world.now["last_day"][0])

    @property
    def fault(self) -> str | None:
        """The name of the error that stopped the run, or None."""
        number = self._faults.item(0)
        return kinds.FAULTS[number] if number else None

    def live(self, until: int | None = None, stop_for_answers: bool = False) -> Iterator[Drained]:
        """Simulate up to, but not including, `until`, yielding events and rulings at each drain.

        Args:
            until: A day ordinal. Defaults to the end of the scenario.
            stop_for_answers: Stop early when a player-controlled state has an answer due.
        """
        end = self.last_day + 1 if until is None else until
        if self.driver is not None:
            yield from self.driver.live(end)
            return
        self.checkpoint()
        while True:
            why = self.simulate(end, int(stop_for_answers))
            events, rulings = drain(self.space)
            yield Drained(events, rulings, why)
            if why != TO_BE_DRAINED:
                return

    def finish(self) -> tuple[np.ndarray, list[Ruling]]:
        """Simulate to the end of the scenario and return all events and rulings."""
        events, rulings = [], []
        for part in self.live():
            events.append(part.events)
            rulings.extend(part.rulings)
        rows = np.concatenate([part.view(np.int64) for part in events])  # as plain numbers, for the same reason as in `drain`
        return rows.view(events[0].dtype), rulings
