"""Distribute runs over threads. The compiled simulation releases the GIL, so two cores give nearly twice the throughput.

A run does not depend on its thread or on other runs, so runs can be simulated and written in chunks of any size. Writing a chunk
has a nearly fixed cost, which is many times higher on a busy machine or a slow disk. Simulation and writing are therefore timed
separately, and chunks grow until writing is a small part of the total.
"""

import math
import threading
import time
from collections import deque
from collections.abc import Callable, Sequence
from typing import Any, NamedTuple, Protocol

import numpy as np

from sim.experiments.batch.shard_encoding import EncodedRuns
from sim.results.raw import RunResults
from sim.utils.user_code import AgentError

PIECE = 0.4
"""Target simulation time of a chunk, in seconds, when writing is fast. This much work is lost if the process is killed."""
WORTH_WRITING = 15
"""Target ratio of a chunk's simulation time to recent write times.

Ten is required; the rest is a margin for noise and for larger chunks taking longer to write.
"""
RECENT = 8
"""The number of recent chunks whose timings are used: enough to smooth noise, few enough to track the machine's load."""


class Cost(NamedTuple):
    """The timing of one chunk."""

    runs: int
    simulating: float
    """Seconds."""
    writing: float
    """Seconds."""


class ChunkQueue:
    """A thread-safe queue of the remaining runs, handed out in chunks."""

    def __init__(self, gaps: Sequence[tuple[int, int]], lanes: int, size: int | None = None) -> None:
        """Queue the inclusive run ranges `gaps` for `lanes` workers. `size` fixes the chunk size, which is otherwise adaptive."""
        self._left = [list(gap) for gap in reversed(gaps)]
        self._runs = sum(last - first + 1 for first, last in gaps)
        self._lanes = lanes
        self._fixed = size
        self._costs: deque[Cost] = deque(maxlen=RECENT)
        self._lock = threading.Lock()

    def take(self, most: int, simulated: int = 0) -> tuple[int, int] | None:
        """Return the next chunk as (first, last), with at most `most` runs, or None if none is left.

        `simulated` counts the runs that all workers have finished, including those of their current chunks.
        """
        with self._lock:
            if not self._left:
                return None
            first, last = self._left[-1]
            end = min(last, first + min(most, self._size(simulated)) - 1)
            if end == last:
                self._left.pop()
            else:
                self._left[-1][0] = end + 1
            return first, end

    def add_lane(self) -> None:
        """Share the remaining runs with one more worker."""
        with self._lock:
            self._lanes += 1

    def note(self, cost: Cost) -> None:
        """Record the timing of a chunk."""
        with self._lock:
            self._costs.append(cost)

    def _size(self, simulated: int) -> int:
        """Return the size of the next chunk: 1 until a timing is known, and smaller towards the end."""
        if self._fixed is not None:
            return self._fixed
        if not self._costs:
            return 1
        seconds_a_run = max(1e-9, sum(cost.simulating for cost in self._costs) / sum(cost.runs for cost in self._costs))
        least = max(1, math.ceil(WORTH_WRITING * max(cost.writing for cost in self._costs) / seconds_a_run))
        left = sum(last - first + 1 for first, last in self._left)
        if left < (self._lanes + 1) * least:
            # Share what the other threads have yet to simulate too, so that all end together.
            # The margin leaves no remainder that takes longer to write than to simulate.
            return math.ceil((self._runs - simulated) / self._lanes) + least // WORTH_WRITING
        return max(least, min(int(PIECE / seconds_a_run), left // (2 * self._lanes)))


class Worker(Protocol):
    """A worker that simulates runs sequentially: a local `LocalWorker` or a remote one (`sim.experiments.batch.remote`)."""

    def most_runs(self) -> int:
        """Return the maximum number of runs per call of `live`."""

    def live(self, seeds: np.ndarray, go_on: Callable[[int], bool]) -> RunResults | EncodedRuns:
        """Simulate one run per seed. `go_on(finished)` returns whether to continue."""


class WorkerPool:
    """A pool with one thread per worker, which simulates chunks and passes on their results."""

    def __init__(
        self, places: Sequence[Worker], work: ChunkQueue, keep: Callable[[int, int, Any], None], seeds: Callable
    ) -> None:
        """Create the threads without starting them.

        Args:
            places: The workers.
            work: The queue of runs.
            keep: Called as `keep(first, last, results)` in the worker's thread to save a chunk.
            seeds: Called as `seeds(first, last)` to get the seeds of a chunk.
        """
        self._work = work
        self._keep = keep
        self._seeds = seeds
        self._stop = threading.Event()
        self._counted = threading.Lock()
        self.kept = 0
        """The number of runs simulated and saved."""
        self._not_yet_kept = [0] * len(places)
        """The number of runs that each thread has simulated in its current chunk."""
        self.failure: BaseException | None = None
        """The first exception raised in any thread."""
        self._threads = [threading.Thread(target=self._live, args=numbered, daemon=True) for numbered in enumerate(places)]

    @property
    def simulated(self) -> int:
        """The number of runs simulated so far, saved or not."""
        with self._counted:
            return self.kept + sum(self._not_yet_kept)

    def begin(self) -> None:
        """Start all threads."""
        for thread in self._threads:
            thread.start()

    def grow(self, size: int, worker: Worker) -> None:
        """Start further threads until there are `size`. They all use `worker`, which must therefore be thread-safe."""
        for number in range(len(self._threads), size):
            with self._counted:
                self._not_yet_kept.append(0)
            self._work.add_lane()
            self._threads.append(threading.Thread(target=self._live, args=(number, worker), daemon=True))
            self._threads[-1].start()

    def stop(self) -> None:
        """Ask every thread to finish its current run, save its results and exit."""
        self._stop.set()

    def is_busy(self) -> bool:
        """Return whether any thread is still running."""
        return any(thread.is_alive() for thread in self._threads)

    def wait(self, seconds: float) -> None:
        """Wait up to `seconds` for all threads to exit."""
        end = time.monotonic() + seconds
        for thread in self._threads:
            thread.join(max(0.0, end - time.monotonic()))

    def _simulate(self, place: Worker, piece: tuple[int, int], go_on: Callable[[int], bool]) -> RunResults | EncodedRuns:
        """Simulate a chunk. If an agent fails, save the runs before it."""
        try:
            return place.live(self._seeds(*piece), go_on)
        except AgentError as error:
            if error.finished is not None:
                self._keep(piece[0], piece[0] + len(error.finished.runs) - 1, error.finished)
                with self._counted:
                    self.kept += len(error.finished.runs)
            raise

    def _live(self, number: int, place: Worker) -> None:
        """Simulate and save chunks until the queue is empty."""

        def go_on(finished: int) -> bool:
            self._not_yet_kept[number] = finished
            return not self._stop.is_set()

        try:
            while not self._stop.is_set():
                piece = self._work.take(place.most_runs(), self.simulated)
                if piece is None:
                    return
                began = time.monotonic()
                lived = self._simulate(place, piece, go_on)
                runs, simulated = len(lived.runs), time.monotonic()
                if runs == 0:
                    return  # stopped before the first run was finished
                self._keep(piece[0], piece[0] + runs - 1, lived)
                self._work.note(Cost(runs, simulated - began, time.monotonic() - simulated))
                with self._counted:
                    self.kept += runs
                    self._not_yet_kept[number] = 0
        except BaseException as failure:
            with self._counted:
                self.failure = self.failure or failure
            self._stop.set()
