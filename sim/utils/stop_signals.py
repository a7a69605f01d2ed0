"""The signals that ask a process to end, for programs that have to save their work first."""

import signal
import threading
from collections.abc import Callable
from types import FrameType
from typing import Any

NAMES = ("SIGINT", "SIGTERM", "SIGHUP", "SIGQUIT", "SIGBREAK")
"""No system has all of them."""


def handle_stop_signals(handler: Callable[[int, FrameType | None], None]) -> dict[int, Any]:
    """Install a handler for each such signal, and return the previous handlers by signal.

    Only the main thread can install handlers, so nothing happens in another. Under `nohup`, a hang-up stays ignored.
    """
    if threading.current_thread() is not threading.main_thread():
        return {}
    numbers = {name: getattr(signal, name) for name in NAMES if hasattr(signal, name)}
    if "SIGHUP" in numbers and signal.getsignal(numbers["SIGHUP"]) == signal.SIG_IGN:
        del numbers["SIGHUP"]
    return {number: signal.signal(number, handler) for number in numbers.values()}
