"""Work that is welcome and not needed, done on a second core while the first goes on.

Why so loosely: nobody waits for it and nothing is handed over, so whatever becomes of the second process can only cost time.
"""

import os
import signal
import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress


@contextmanager
def aside(work: Callable[[], None]) -> Iterator[None]:
    """Within it another process does some work, where there can be one; at its end that process is ended, done or not."""
    helper = None
    if _may_fork():
        with suppress(OSError):
            helper = _begun(work)
    try:
        yield
    finally:
        if helper is not None:
            with suppress(OSError):
                os.kill(helper, signal.SIGKILL)
                os.waitpid(helper, 0)


def _may_fork() -> bool:
    """Whether there is a second core, and this process has but one thread. NumPy may have some that Python does not know."""
    if sys.platform != "linux":
        return False
    return len(os.sched_getaffinity(0)) > 1 and threading.active_count() == 1 and "numpy" not in sys.modules


def _begun(work: Callable[[], None]) -> int:
    """The id of a new process that does some work and says nothing. Raises OSError where there can be none."""
    heard = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})  # Ctrl-C is answered once, by the first process
    try:
        helper = os.fork()
        if helper == 0:
            try:
                signal.signal(signal.SIGINT, signal.SIG_DFL)
                signal.pthread_sigmask(signal.SIG_SETMASK, heard)
                work()
            finally:
                os._exit(0)
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, heard)
    return helper
