"""A rendering thread that runs one job at a time.

A new request replaces the pending one.

Long jobs call `raise_if_cancelled()` periodically, so that obsolete work stops and the window can close promptly.
"""

import threading
import time
from collections.abc import Callable
from typing import Any

# pygame imports this submodule lazily, and a second thread would see it half loaded, so import it before any thread starts.
from pygame.surfarray import pixels2d  # noqa: F401

from sim.gui.background import between_frames, give_way

PATIENCE = 0.3
"""Seconds that `close` waits for the thread. Only jobs that never call `raise_if_cancelled` take longer."""
mine = threading.local()
"""Thread-local reference to the current thread's worker."""
STINT = 0.004
"""Seconds for which a job works before it gives way again, so that it advances even if frames follow without a gap."""


class JobCancelled(Exception):
    """Raised in a job that has been cancelled."""


def raise_if_cancelled() -> None:
    """Raise `JobCancelled` if the current job has been cancelled, and give way to a frame. Does nothing outside a worker."""
    worker = getattr(mine, "worker", None)
    if worker is not None and time.perf_counter() > worker.works_until:
        give_way()
        worker.works_until = time.perf_counter() + STINT
    if worker is not None and worker.is_given_up:
        raise JobCancelled


class Worker:
    """Carries out the latest job in a thread of its own."""

    def __init__(self, name: str) -> None:
        self._name = name
        self._lock = threading.Condition()
        self._waiting: Callable[[], Any] | None = None
        self._busy = False
        self._closed = False
        self.is_given_up = False
        """Whether the running job has been cancelled."""
        self.works_until = 0.0
        self._found: Any = None
        self._error: BaseException | None = None
        self._thread: threading.Thread | None = None

    @property
    def idle(self) -> bool:
        """True when nothing is being drawn and nothing waits."""
        with self._lock:
            return not self._busy and self._waiting is None

    def want(self, job: Callable[[], Any], instead: bool = False) -> None:
        """Submit a job, replacing any pending one. With `instead`, also cancel the running job."""
        with self._lock:
            if self._closed:
                return
            self._waiting = job
            self.is_given_up = self.is_given_up or (instead and self._busy)
            if self._thread is None:
                self._thread = threading.Thread(target=self._run, name=self._name, daemon=True)
                self._thread.start()
            self._lock.notify_all()

    def offer(self, found: Any) -> None:
        """Publish an intermediate result from within a job."""
        with self._lock:
            self._found = found

    def take(self) -> Any:
        """Return the latest result since the last call, or None. Re-raises the job's exception."""
        with self._lock:
            error, self._error = self._error, None
            found, self._found = self._found, None
        if error is not None:
            raise error
        return found

    def finish(self) -> Any:
        """Wait for all jobs and return the latest result."""
        between_frames.set()
        with self._lock:
            self._lock.wait_for(lambda: not self._busy and self._waiting is None)
        return self.take()

    def close(self) -> None:
        """Drop the pending job, cancel the running one and stop the thread."""
        between_frames.set()
        with self._lock:
            self._closed, self._waiting, self.is_given_up = True, None, True
            self._lock.notify_all()
        if self._thread is not None:
            self._thread.join(PATIENCE)

    def _run(self) -> None:
        """Run jobs until the worker is closed."""
        mine.worker = self
        while True:
            with self._lock:
                self._lock.wait_for(lambda: self._closed or self._waiting is not None)
                if self._closed:
                    return
                job, self._waiting, self._busy, self.is_given_up = self._waiting, None, True, False
            found: Any = None
            error: BaseException | None = None
            try:
                raise_if_cancelled()
                found = job() if job is not None else None
            except JobCancelled:
                found = None
            except Exception as caught:  # re-raised by `take`
                error = caught
            with self._lock:
                self._busy, self._error = False, error
                self._found = found if found is not None else self._found
                self._lock.notify_all()
