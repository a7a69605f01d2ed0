"""Remote workers: any `concurrent.futures`-style executor, usually a Dask cluster.

A chunk is sent as its seeds and returns as the bytes of a shard. Chunking, resuming and final assembly stay on the client, so the
results are byte-identical to those of a local batch. If a worker is lost, another one repeats its chunk.
"""

import os
import pickle
import platform
import sys
import threading
from collections.abc import Callable, Mapping
from concurrent.futures import CancelledError, Executor
from contextlib import suppress
from functools import lru_cache
from typing import Protocol, TypeVar

import numpy as np

from sim import __version__
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.shard_encoding import EncodedRuns, Packing
from sim.experiments.batch.worker import LocalWorker
from sim.rules.compiler.sources import rules_digest
from sim.rules.world.rng import SCHEME
from sim.scenario.build import Start
from sim.scenario.portable_start import Opening, opening_of
from sim.utils.user_code import AgentError

RUNS_AT_ONCE = 400
"""The maximum chunk size: about a second of work, so that losing a worker costs little."""
PATIENCE = 20.0
"""Seconds between checks that the cluster still has workers."""


def identity() -> dict[str, str]:
    """Return the versions that must match on every machine for identical results."""
    return {"Article 4": __version__, "rules": rules_digest()[:12], "RNG scheme": str(SCHEME)}


def version_mismatch(worker: str, theirs: Mapping[str, str] | BaseException, ours: Mapping[str, str]) -> str:
    """Return why a worker is incompatible, or "" if it is compatible."""
    if isinstance(theirs, BaseException):
        return f"{worker} cannot run this version of Article 4 ({theirs})"
    told = [f"{name} {theirs.get(name)} there, {value} here" for name, value in ours.items() if theirs.get(name) != value]
    return f"{worker}: {', '.join(told)}" if told else ""


def require_same_version(asked_by: Mapping[str, str]) -> None:
    """Raise BatchError, on a worker, if its versions differ from the client's. One that joins late was not checked before."""
    if difference := version_mismatch(f"the worker {_worker_name()} would give different results", identity(), asked_by):
        raise BatchError(f"{difference}; stop that worker or install the same version on it, then run the same command again")


def _worker_name() -> str:
    """Return this worker's address in its Dask cluster, or else its process and machine."""
    with suppress(KeyError, ValueError):
        return str(sys.modules["distributed"].get_worker().address)
    return f"with process id {os.getpid()} on {platform.node()}"


class Workers(Protocol):
    """A pool of remote workers."""

    executor: Executor
    places: int
    """The number of runs that can be simulated in parallel. It changes as workers join and leave."""
    losses: tuple[type[Exception], ...]
    """The exceptions raised when a chunk is abandoned after losing its worker too often."""

    def still_there(self) -> None:
        """Raise BatchError if no worker is left."""


Result = TypeVar("Result")


def call_remotely(workers: Workers, task: Callable[..., Result], *arguments: object) -> Result:
    """Run a task on a worker and wait for its result. Raises BatchError if the cluster cannot run it."""
    try:
        waiting = workers.executor.submit(task, *arguments)
        while True:
            try:
                return waiting.result(PATIENCE)
            except TimeoutError:
                workers.still_there()
    except workers.losses as lost:
        workers.still_there()
        raise BatchError(
            f"the cluster abandoned a chunk of runs after losing its worker too often ({lost}); finished runs are saved, "
            "run the same command again to resume. If workers are often pre-empted, start the scheduler with a higher "
            "DASK_DISTRIBUTED__SCHEDULER__ALLOWED_FAILURES; if they run out of memory, use a smaller --chunk"
        ) from lost
    except (CancelledError, ConnectionError, RuntimeError) as lost:
        workers.still_there()
        raise BatchError(f"the cluster abandoned a chunk of runs; finished runs are saved: {lost}") from lost


class RemoteWorker:
    """A remote worker with the interface of a `LocalWorker`."""

    def __init__(self, workers: Workers, start: Start, packing: Packing) -> None:
        """Serialise the initial state. Nothing is sent yet."""
        self._workers = workers
        self._packing = packing
        self._opening = pickle.dumps(opening_of(start))
        self._identity = identity()

    def most_runs(self) -> int:
        """Return the maximum number of runs per call of `live`."""
        return RUNS_AT_ONCE

    def live(self, seeds: np.ndarray, go_on: Callable[[int], bool] = lambda _finished: True) -> EncodedRuns:
        """Like `LocalWorker.live`, but a submitted chunk always runs to completion. Raises BatchError if the cluster cannot
        run it."""
        content = call_remotely(self._workers, simulate, self._opening, seeds, self._packing, self._identity)
        go_on(len(seeds))
        return EncodedRuns(seeds, content)


_own = threading.local()


@lru_cache(maxsize=4)
def _opened(content: bytes) -> Opening:
    """Unpickle an initial state, once per process."""
    return pickle.loads(content)


def simulate(opening: bytes, seeds: np.ndarray, packing: Packing, asked_by: Mapping[str, str]) -> bytes:
    """Return the shard for `seeds` (`uint64`); runs on a worker. Raises BatchError if its versions differ from `asked_by`."""
    require_same_version(asked_by)
    begun = _opened(opening)
    if getattr(_own, "begun", None) is not begun:
        _own.begun, _own.lane = begun, LocalWorker(begun)
    try:
        return packing.pack(_own.lane.live(seeds), begun.names)
    except AgentError as error:
        if error.finished is not None:
            error.finished = EncodedRuns(seeds[: len(error.finished.runs)], packing.pack(error.finished, begun.names))
        raise
