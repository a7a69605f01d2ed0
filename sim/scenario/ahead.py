"""The files of a world that are new to the cache, parsed on a second core while a command is still being loaded.

Why so loosely: the second process only fills the cache folder, beginning with the file that is read last, and the first reads as
it always does. Nobody waits and nothing is handed over, so whatever becomes of the second can only cost time.

Why nothing of ours is imported up here: the second process begins before all else, and loads the reader itself.
"""

import os
import signal
import sys
import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress


@contextmanager
def read_ahead(words: Sequence[str]) -> Iterator[None]:
    """Within it, another process reads the scenarios that some words of a command line name, where a core is there for it."""
    helper = None
    if words and _may_fork():
        with suppress(OSError):
            helper = _begun(words)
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


def _begun(words: Sequence[str]) -> int:
    """The id of a new process that keeps the files of some scenarios. Raises OSError where there can be none."""
    heard = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})  # Ctrl-C is answered once, by the first process
    try:
        helper = os.fork()
        if helper == 0:
            try:
                signal.signal(signal.SIGINT, signal.SIG_DFL)
                signal.pthread_sigmask(signal.SIG_SETMASK, heard)
                _keep(words)
            finally:
                os._exit(0)
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, heard)
    return helper


def _keep(words: Sequence[str]) -> None:
    """Parse and keep each included file that is not kept yet. A packed world is left alone: it would be unpacked twice."""
    from pathlib import Path

    from sim.scenario import kept
    from sim.scenario.extends import files_of
    from sim.scenario.faults import ScenarioError
    from sim.scenario.find import find
    from sim.scenario.packed import is_packed

    for word in words:
        with suppress(ScenarioError):  # an option's value, or a fault that is told by who reads it
            if kept.is_shared() and not (os.path.isfile(word) and is_packed(Path(word))):
                for file in reversed([*files_of(find(word))]):
                    if kept.is_missing(file):
                        kept.read(file)
