"""Run a function in a background thread, so that the main thread can respond to Ctrl-C."""

import signal
import threading
from collections.abc import Callable
from typing import Any

STACK = 64 * 1024 * 1024
"""Stack size in bytes. Compilation recurses deeply, and some systems give threads a small stack."""


class Background:
    """A function call running in a daemon thread."""

    def __init__(self, function: Callable[[], Any]) -> None:
        """Start the call."""
        self._function = function
        self._value: Any = None
        self._failure: BaseException | None = None
        before = threading.stack_size(STACK)
        try:
            self._thread = threading.Thread(target=self._call, daemon=True)
            self._thread.start()
        finally:
            threading.stack_size(before)

    def _call(self) -> None:
        if hasattr(signal, "pthread_sigmask"):
            # Child processes inherit the mask, so only the main thread handles Ctrl-C.
            signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})
        try:
            self._value = self._function()
        except BaseException as failure:
            self._failure = failure

    def is_busy(self, seconds: float) -> bool:
        """Wait up to `seconds` and return whether the call is still running."""
        self._thread.join(seconds)
        return self._thread.is_alive()

    def result(self) -> Any:
        """Wait for the call and return its result, or re-raise its exception."""
        self._thread.join()
        if self._failure is not None:
            raise self._failure
        return self._value
