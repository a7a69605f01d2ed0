"""The window's background work: slow queries, and threads that are joined before the interpreter shuts down.

A thread still running native code at shutdown aborts the process and loses its exit code. A closing screen asks its thread to
stop, and this module waits until it has.
"""

import atexit
import os
import sys
import threading
import time
from collections.abc import Callable, Hashable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import contextmanager, suppress
from typing import TYPE_CHECKING, Any, TypeVar
from weakref import WeakSet

if TYPE_CHECKING:  # the main menu starts threads before the game is imported
    from sim.game.view.slow_query import SlowQuery

T = TypeVar("T")
REMEMBERED = 256
"""The number of queries whose last value is stored."""
PATIENCE = 60.0
"""Total seconds to wait for all threads at exit. A thread that is compiling the simulation cannot be interrupted."""
_begun: "WeakSet[threading.Thread]" = WeakSet()
TURN = 0.001
"""The interpreter's thread switch interval in seconds, so that rendering and forecast threads yield to the interface.

The default of 5 ms, incurred on each return from compiled code, is a third of a frame.
"""
FRAME_TURN = 0.01
"""The interval during a frame, so that those threads seldom take the interpreter from the drawing thread."""
LONGEST_PAUSE = 0.05
"""Seconds for which a job gives way to a frame at most."""
SIMULATING, NICENESS = ("queries", "forecast"), 10
"""The names of the threads that simulate, and how far they rank below drawing. As equals they take over half of two cores."""
_ranked: "WeakSet[threading.Thread]" = WeakSet()
between_frames = threading.Event()
"""Clear while the window draws. Painting holds the interpreter's lock, so a job that went on would double the frame's time."""
between_frames.set()


@contextmanager
def drawing_frame() -> Iterator[None]:
    """Make background threads give way within this context."""
    between_frames.clear()
    sys.setswitchinterval(FRAME_TURN)
    try:
        yield
    finally:
        sys.setswitchinterval(TURN)
        between_frames.set()


def give_way() -> None:
    """Wait in a background thread until the frame that is being drawn has ended."""
    between_frames.wait(LONGEST_PAUSE)


def rank_below_drawing() -> None:
    """Lower the priority of new `SIMULATING` threads. Only Linux has a niceness for each thread."""
    for thread in threading.enumerate() if sys.platform == "linux" else ():
        if thread.name.startswith(SIMULATING) and thread.native_id and thread not in _ranked:
            _ranked.add(thread)
            with suppress(OSError):  # it has ended, or a sandbox forbids it
                os.setpriority(os.PRIO_PROCESS, thread.native_id, os.nice(0) + NICENESS)


def start_background_thread(work: Callable[[], object], name: str) -> threading.Thread:
    """Start `work` in a background thread and return the thread."""
    thread = threading.Thread(target=work, name=name, daemon=True)
    _begun.add(thread)
    thread.start()
    return thread


@atexit.register
def wait_for_all(seconds: float = PATIENCE) -> None:
    """Wait up to `seconds` in total for all background threads to finish."""
    end = time.monotonic() + seconds
    for thread in [*_begun]:
        thread.join(max(0.0, end - time.monotonic()))


class BackgroundQueries:
    """Computes slow queries in background threads. The last value of each stays until a newer one arrives."""

    def __init__(self) -> None:
        """Create the pool. No thread starts before the first query."""
        self._pool = ThreadPoolExecutor(2, thread_name_prefix="queries")  # quick queries pass a long one
        self._pending: dict[Hashable, Future] = {}
        self._values: dict[Hashable, Any] = {}
        self.arrivals = 0
        """The number of values that the threads have delivered. Screens redraw when it changes."""

    def latest(self, query: "SlowQuery[T]", at_once: bool = False) -> T | None:
        """Return a query's newest value, or None before the first, and start computing that of the present position.

        Args:
            at_once: Compute it in this thread instead.
        """
        if at_once or query.key not in self._pending:  # a running job is not overtaken, or quick steps would let none finish
            job = query.job()
            if at_once or job.is_done:
                self._store(query.key, job())
            else:
                self._pending[query.key] = self._pool.submit(lambda: give_way() or job())
        return self._values.get(query.key)

    def collect(self) -> None:
        """Take over the finished values. Raises the error of a job that has failed."""
        for key in [key for key, future in self._pending.items() if future.done()]:
            self._store(key, self._pending.pop(key).result())
            self.arrivals += 1

    def _store(self, key: Hashable, value: object) -> None:
        self._values.pop(key, None)
        self._values[key] = value
        if len(self._values) > REMEMBERED:
            del self._values[next(iter(self._values))]

    @property
    def is_busy(self) -> bool:
        """Whether any value has yet to be collected."""
        return bool(self._pending)

    def wait(self) -> None:
        """Wait for all values, and collect them."""
        between_frames.set()
        for future in self._pending.values():
            future.result()
        self.collect()

    def close(self) -> None:
        """Cancel the queries that have not started, and join the threads."""
        self._pool.shutdown(wait=True, cancel_futures=True)
        self._pending.clear()
