"""A local worker: one thread's private world state and result buffers.

Each run starts by copying the initial state into the worker's buffer, so no run can affect the next. Threads share only read-only
data.
"""

from collections.abc import Callable
from typing import NamedTuple

import numpy as np

from sim.engine.batch_loop import Harvest, harvest, simulate_runs
from sim.scenario.build import Start
from sim.scenario.portable_start import Opening
from sim.world.uncertainty import PARAMETERS, draw_of, with_sampled_parameters

MEMORY = 20_000_000
"""The limit in bytes of a worker's result buffers: about 400 runs of the real timeline, or under a second of work."""
FIRST_GUESS = 32
"""The initial capacity for rulings, per run."""
SPARE = 64
"""Extra capacity for rulings beyond the expected number."""


class RunResults(NamedTuple):
    """The raw results of some runs: a trimmed `sim.engine.batch_loop.Harvest`. `kept` marks the filled deployment rows."""

    runs: np.ndarray
    years: np.ndarray
    seats: np.ndarray
    deployments: np.ndarray
    kept: np.ndarray
    rulings: np.ndarray
    ruling_runs: np.ndarray
    votes: np.ndarray
    readings: np.ndarray
    """One row per run: measures and objectives in the order of `sim.scenario.models.readings.readings_of`."""
    focus: int
    """The organisation in focus."""
    deals: np.ndarray
    """One row per run and deal; a row that is not used has the number 0."""
    promises: np.ndarray


class LocalWorker:
    """A worker that simulates runs sequentially in its own copy of the world state."""

    def __init__(self, start: Start | Opening) -> None:
        """Copy the initial state shared by all runs."""
        self._start = start.space.buffer
        self._space = start.space.fork()
        self._given = start.setting
        self._is_drawn = bool(int(start.space.world.now["uncertain"][0]) & PARAMETERS)
        self._setting = with_sampled_parameters(start.setting, 0) if self._is_drawn else start.setting
        self._years = self._space.world.years.shape[0]
        self._states = self._space.world.states.shape[0]
        self._rulings_a_run = float(FIRST_GUESS)

    def most_runs(self) -> int:
        """Return the maximum number of runs whose results fit in `MEMORY`."""
        one = harvest(1, self._years, self._states, max(1, int(self._rulings_a_run)))
        return max(1, MEMORY // sum(array.nbytes for array in (*one, self._room_for_readings(1))))

    def live(self, seeds: np.ndarray, go_on: Callable[[int], bool] = lambda _finished: True) -> RunResults:
        """Simulate one run per seed (`uint64`).

        `go_on` is called after each run, sometimes twice, with the number of runs finished. When it returns False, the runs
        finished so far are returned: the first ones of `seeds`.
        """
        room = int(len(seeds) * self._rulings_a_run * 1.25) + SPARE
        found = harvest(max(1, len(seeds)), self._years, self._states, room)
        readings = self._room_for_readings(len(seeds))
        done = filled = 0
        wanted = True

        def asked(finished: int) -> bool:
            nonlocal wanted
            wanted = go_on(finished)
            return wanted

        while done < len(seeds) and wanted:
            end = self._same_weights(seeds, done)
            done, filled = simulate_runs(
                self._space, self._start, self._setting, seeds[:end], done, filled, found, readings, asked
            )
            if done < end and wanted:
                found = _with_room(found, 2 * found.rulings.shape[0])
        if done > 0:
            self._rulings_a_run = max(1.0, filled / done)
        return _lived(found, done, filled, readings, int(self._space.world.now["focus"][0]))

    def _same_weights(self, seeds: np.ndarray, first: int) -> int:
        """Sample the parameters for `seeds[first]` if required, and return the end index of the runs that share them."""
        if not self._is_drawn:
            return len(seeds)
        draw = draw_of(int(seeds[first]))
        self._setting = with_sampled_parameters(self._given, int(seeds[first]), self._setting)
        return next((place for place in range(first, len(seeds)) if draw_of(int(seeds[place])) != draw), len(seeds))

    def _room_for_readings(self, runs: int) -> np.ndarray:
        """Allocate the readings array with one row per run, and at least one."""
        return np.zeros((max(1, runs), self._setting.asked.shape[0]))


def _with_room(found: Harvest, rulings: int) -> Harvest:
    """Return the result buffers with capacity for `rulings` rulings."""
    more = harvest(1, found.years.shape[1], found.seats.shape[2], rulings)
    filled = found.rulings.shape[0]
    more.rulings[:filled] = found.rulings
    more.ruling_runs[:filled] = found.ruling_runs
    more.votes[:filled] = found.votes
    kept = (found.runs, found.years, found.seats, found.deployments)
    return Harvest(*kept, more.rulings, more.ruling_runs, more.votes, found.deals, found.promises)


def _lived(found: Harvest, runs: int, filled: int, readings: np.ndarray, focus: int) -> RunResults:
    """Trim the result buffers to their filled rows."""
    numbers = np.arange(found.deployments.shape[1])
    kept = numbers[np.newaxis, :] < found.runs["deployments"][:runs, np.newaxis]
    return RunResults(
        found.runs[:runs],
        found.years[:runs],
        found.seats[:runs],
        found.deployments[:runs],
        kept,
        found.rulings[:filled],
        found.ruling_runs[:filled],
        found.votes[:filled],
        readings[:runs],
        focus,
        found.deals[:runs],
        found.promises[:runs],
    )


def load_rules(start: Start) -> None:
    """Load all compiled functions before threads need them, by simulating a run of zero days."""
    space = start.space.fork()
    space.world.now["last_day"] = space.world.now["day"] - 1
    room = harvest(1, space.world.years.shape[0], space.world.states.shape[0], 1)
    readings = np.zeros((1, start.setting.asked.shape[0]))
    simulate_runs(space, space.buffer.copy(), start.setting, np.zeros(1, np.uint64), 0, 0, room, readings)
