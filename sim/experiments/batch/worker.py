"""A local worker: one thread's private world state and result buffers.

Each run starts by copying the initial state into the worker's buffer, so no run can affect the next. Threads share only read-only
data. A run that lacks rows, in a pool or in the result buffers, is repeated with more.
"""

from collections.abc import Callable

import numpy as np

from sim.experiments.batch.agent_runs import CollectedRun, check_reproducible
from sim.experiments.batch.failed_runs import require_sound
from sim.results.raw import PER_DEAL, PER_DEPLOYMENT, RunResults, doubled, trimmed
from sim.rules.engine.batch_loop import simulate_runs
from sim.rules.engine.harvest import PER_CRISIS, PER_RULING, Harvest, crises_through, harvest, with_room
from sim.rules.engine.pool_growth import with_enough_rows
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.uncertainty import PARAMETERS, draw_of, with_sampled_parameters
from sim.scenario.build import Start
from sim.scenario.portable_start import Opening
from sim.utils.user_code import AgentError

MEMORY = 20_000_000
"""The limit in bytes of a worker's result buffers: about 400 runs of the real timeline, or under a second of work."""
FIRST_GUESS = 32
"""The initial capacity for rulings, and for crises, per run."""
SPARE = 64
"""Extra capacity for rulings, and for crises, beyond the expected number."""


class LocalWorker:
    """A worker that simulates runs sequentially in its own copy of the world state."""

    def __init__(self, start: Start | Opening) -> None:
        """Copy the initial state shared by all runs."""
        self._initial, self._is_checked = start, False
        self._space = start.space.fork()
        self._given = start.setting
        self._is_drawn = bool(int(start.space.world.now["uncertain"][0]) & PARAMETERS)
        self._setting = with_sampled_parameters(start.setting, 0) if self._is_drawn else start.setting
        self._draw: int | None = None
        self._rulings_a_run = self._crises_a_run = float(FIRST_GUESS)

    def most_runs(self) -> int:
        """Return the maximum number of runs whose results fit in `MEMORY`."""
        one = harvest(self._space.world, 1, int(self._rulings_a_run), int(self._crises_a_run))
        return max(1, MEMORY // sum(array.nbytes for array in (*one, self._room_for_readings(1))))

    def live(self, seeds: np.ndarray, go_on: Callable[[int], bool] = lambda _finished: True) -> RunResults:
        """Simulate one run per seed (`uint64`).

        `go_on` is called after each run with the number of runs finished. When it returns False, the runs finished so far are
        returned: the first ones of `seeds`.

        Raises:
            AgentError: An agent failed. Its `finished` holds the results of the earlier seeds, if there are any.
            BatchError: A run failed.
        """
        room = (int(len(seeds) * usual * 1.25) + SPARE for usual in (self._rulings_a_run, self._crises_a_run))
        self._found = harvest(self._space.world, max(1, len(seeds)), *room)
        readings, focus = self._room_for_readings(len(seeds)), int(self._space.world.now["focus"][0])
        simulate = self._compiled if self._initial.agents is None else self._with_agents
        done = filled = 0
        self._draw = None  # a sweep changes the parameters between calls
        try:
            while done < len(seeds):
                space, rows = simulate(seeds, done, filled, readings)
                if (wider := _widened(self._found, done)) is not None:
                    self._found = wider
                    _forget(wider, done)
                    continue
                require_sound(space)
                done, filled = done + 1, rows
                if not go_on(done):
                    break
        except AgentError as error:
            error.finished = trimmed(self._found, done, filled, readings, focus) if done else None
            raise
        if done > 0:
            self._rulings_a_run = max(1.0, filled / done)
            self._crises_a_run = max(1.0, crises_through(self._found, done) / done)
        return trimmed(self._found, done, filled, readings, focus)

    def _compiled(self, seeds: np.ndarray, number: int, filled: int, readings: np.ndarray) -> tuple[StateBuffer, int]:
        """Simulate the run `number`. Return its last state, and the number of ruling rows that are then filled."""
        if self._is_drawn and self._draw != draw_of(seed := int(seeds[number])):
            self._draw, self._setting = draw_of(seed), with_sampled_parameters(self._given, seed, self._setting)

        def attempt(space: StateBuffer) -> int:
            first = self._initial.space.buffer
            if space is not self._space:
                first = space.buffer.copy()
                _forget(self._found, number)
            while True:
                done, rows = simulate_runs(
                    space, first, self._setting, seeds[: number + 1], number, filled, self._found, readings
                )
                if done > number:
                    return rows
                self._found = _enlarged(self._found, number)

        return with_enough_rows(self._initial.space, self._space, attempt)

    def _with_agents(self, seeds: np.ndarray, number: int, filled: int, readings: np.ndarray) -> tuple[StateBuffer, int]:
        """Do as `_compiled`, with the user's agents."""
        agents, run = self._initial.agents, CollectedRun(self._initial, int(seeds[number]), self._found, number, filled)
        assert agents is not None
        run.complete(readings[number])
        if agents.is_reproducible and not self._is_checked:
            check_reproducible(self._initial, run.seed, run.space.digest(), agents.label)
            self._is_checked = True
        self._found = run.into
        return run.space, run.filled

    def _room_for_readings(self, runs: int) -> np.ndarray:
        """Allocate the readings array with one row per run, and at least one."""
        return np.zeros((max(1, runs), self._setting.asked.shape[0]))


def _enlarged(found: Harvest, number: int) -> Harvest:
    """Return the result buffers with more of the rows that the run `number` lacked."""
    needed = crises_through(found, number + 1)
    if needed > len(found.crises):
        return with_room(found, PER_CRISIS, needed)
    return with_room(found, PER_RULING, len(found.rulings) + 1)


def _widened(found: Harvest, number: int) -> Harvest | None:
    """Return the result buffers with twice the rows for each run's forces or deals, or None if the run `number` had enough."""
    lacks_deals = found.runs["offers"].item(number) > found.deals.shape[1]
    if not (lacks_deals or found.runs["lost_deployments"].item(number)):
        return None
    return doubled(found, PER_DEAL if lacks_deals else PER_DEPLOYMENT)


def _forget(found: Harvest, number: int) -> None:
    """Clear the rows that an attempt at the run `number` has left, since the next attempt may write fewer."""
    for name in (*PER_DEPLOYMENT, *PER_DEAL):
        getattr(found, name)[number] = 0
    for name in PER_CRISIS:
        getattr(found, name)[crises_through(found, number) :] = 0


def load_rules(start: Start) -> None:
    """Load all compiled functions before threads need them, by simulating a run of zero days."""
    space = start.space.fork()
    space.world.now["last_day"] = space.world.now["day"] - 1
    room = harvest(space.world, 1, 1, 1)
    readings = np.zeros((1, start.setting.asked.shape[0]))
    simulate_runs(space, space.buffer.copy(), start.setting, np.zeros(1, np.uint64), 0, 0, room, readings)
