"""A thread that draws the newest picture that is wanted, one at a time; what is wanted meanwhile replaces what waited.

What takes long calls `go_on()` now and then: a picture that nobody wants any more ends there, and a window closes at once.
"""

import threading
from collections.abc import Callable
from typing import Any

# pygame loads this part when it is first used, and a second thread finds it empty meanwhile: it is loaded before there is one.
from pygame.surfarray import pixels2d  # noqa: F401

PATIENCE = 0.3
"""Seconds for which closing waits for the thread: longer takes only what never asks whether it should go on."""
mine = threading.local()
"""The worker of a thread that has one."""


class GivenUp(Exception):
    """Nobody wants what is being drawn any more."""


def go_on() -> None:
    """Raise GivenUp in the thread of a worker whose picture is not wanted any more; elsewhere it does nothing."""
    worker = getattr(mine, "worker", None)
    if worker is not None and worker.is_given_up:
        raise GivenUp


class Worker:
    """Carries out the latest job in a thread of its own."""

    def __init__(self, name: str) -> None:
        self._name = name
        self._lock = threading.Condition()
        self._waiting: Callable[[], Any] | None = None
        self._busy = False
        self._closed = False
        self.is_given_up = False
        """Whether the job that is carried out is to end."""
        self._found: Any = None
        self._error: BaseException | None = None
        self._thread: threading.Thread | None = None

    @property
    def idle(self) -> bool:
        """True when nothing is being drawn and nothing waits."""
        with self._lock:
            return not self._busy and self._waiting is None

    def want(self, job: Callable[[], Any], instead: bool = False) -> None:
        """Ask for a job; one that has not begun is forgotten, and `instead` gives up the one that is carried out."""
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
        """Hand over a first draft, from within a job."""
        with self._lock:
            self._found = found

    def take(self) -> Any:
        """What has been finished since the last call, None for nothing. Raises what the job raised."""
        with self._lock:
            error, self._error = self._error, None
            found, self._found = self._found, None
        if error is not None:
            raise error
        return found

    def finish(self) -> Any:
        """Wait for everything that is wanted, and take it."""
        with self._lock:
            self._lock.wait_for(lambda: not self._busy and self._waiting is None)
        return self.take()

    def close(self) -> None:
        """Forget what waits, give up what is being drawn, and end the thread."""
        with self._lock:
            self._closed, self._waiting, self.is_given_up = True, None, True
            self._lock.notify_all()
        if self._thread is not None:
            self._thread.join(PATIENCE)

    def _run(self) -> None:
        """The thread."""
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
                found = job() if job is not None else None
            except GivenUp:
                found = None
            except Exception as caught:  # handed to whoever takes the result
                error = caught
            with self._lock:
                self._busy, self._error = False, error
                self._found = found if found is not None else self._found
                self._lock.notify_all()
