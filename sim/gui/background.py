"""The window's background work: slow queries, and threads that are joined before the interpreter shuts down.

A thread still running native code at shutdown aborts the process and loses its exit code. A closing screen asks its thread to
stop, and this module waits until it has.
"""

import atexit
import threading
import time
from collections.abc import Callable, Hashable
from concurrent.futures import Future, ThreadPoolExecutor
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
        if at_once or query.key not in self._pending:  # a running job is not overtaken, or a fast clock would let none finish
            job = query.job()
            if at_once or job.is_done:
                self._store(query.key, job())
            else:
                self._pending[query.key] = self._pool.submit(job)
        return self._values.get(query.key)

    def previous(self, query: "SlowQuery[T]") -> T | None:
        """Like `latest`, but start nothing."""
        return self._values.get(query.key)

    def has_value(self, query: "SlowQuery") -> bool:
        """Return whether a query has a value, possibly of an earlier position."""
        return query.key in self._values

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
        for future in self._pending.values():
            future.result()
        self.collect()

    def close(self) -> None:
        """Cancel the queries that have not started, and join the threads."""
        self._pool.shutdown(wait=True, cancel_futures=True)
        self._pending.clear()
