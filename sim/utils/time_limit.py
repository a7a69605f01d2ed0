"""Interrupt Python code that does not return in time.

One watchdog thread serves all limits, so that setting one costs about a microsecond. The main thread is also woken from a
blocking call, except on Windows. Other threads are interrupted only while they execute Python code.
"""

import ctypes
import os
import signal
import threading
import time
from types import FrameType

TICK = 0.05
"""Seconds between two checks of the watchdog."""
WAKE = getattr(signal, "SIGURG", None)
"""A signal that is ignored by default. SIGALRM is left to test runners and the user's code."""

_deadlines: dict[int, float] = {}
_lock = threading.Lock()
_watched_process = 0


class TimeLimitExceeded(BaseException):
    """Raised inside code that has passed its time limit. `except Exception` in that code does not catch it."""


class time_limit:
    """A context manager that raises `TimeLimitExceeded` in its block after `seconds`. None sets no limit."""

    __slots__ = ("_outer", "_seconds", "_thread")

    def __init__(self, seconds: float | None) -> None:
        self._seconds = float("inf") if seconds is None else seconds

    def __enter__(self) -> None:
        if _watched_process != os.getpid():
            _start_watchdog()
        self._thread = threading.get_ident()
        if self._thread not in _deadlines and WAKE is not None and threading.current_thread() is threading.main_thread():
            signal.signal(WAKE, _raise_if_late)
        self._outer = _deadlines.get(self._thread, float("inf"))
        _deadlines[self._thread] = min(self._outer, time.monotonic() + self._seconds)

    def __exit__(self, *_error: object) -> None:
        _deadlines[self._thread] = self._outer


def _start_watchdog() -> None:
    global _watched_process
    with _lock:
        if _watched_process != os.getpid():
            _watched_process = os.getpid()
            threading.Thread(target=_watch, name="time limit", daemon=True).start()


def _raise_if_late(_signal: int, _frame: FrameType | None) -> None:
    if time.monotonic() > _deadlines.get(threading.get_ident(), float("inf")):
        raise TimeLimitExceeded


def _watch() -> None:
    never = threading.Event()  # not `time.sleep`, which programs replace in their tests
    while not never.wait(TICK):
        for thread, deadline in list(_deadlines.items()):
            if time.monotonic() <= deadline:
                continue
            if WAKE is not None and thread == threading.main_thread().ident and signal.getsignal(WAKE) is _raise_if_late:
                signal.pthread_kill(thread, WAKE)
            elif _deadlines[thread] == deadline:
                ctypes.pythonapi.PyThreadState_SetAsyncExc(ctypes.c_ulong(thread), ctypes.py_object(TimeLimitExceeded))
