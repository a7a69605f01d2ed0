"""The files of a large world that is new to the cache, parsed on a second core while a command is busy with other things.

Why so loosely: the second process only fills the cache folder, beginning with the file that is read last, and the first reads as
it always does. Nobody waits and nothing is handed over, so whatever becomes of the second can only cost time.
"""

import os
import signal
import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from sim.scenario import kept
from sim.scenario.extends import files_of
from sim.scenario.faults import ScenarioError
from sim.scenario.find import find

WORTH_A_PROCESS = 500_000
"""Bytes from which a second process saves clearly more than it costs."""


@contextmanager
def read_ahead(name_or_path: str) -> Iterator[None]:
    """Within it, another process reads the files of a scenario, where that can be done and is worth it."""
    helper = None
    if _may_fork():
        with suppress(ScenarioError, OSError):  # what is wrong with the scenario is told by who reads it
            files = _all_new(find(name_or_path))
            helper = _begun(files) if sum(file.stat().st_size for file in files) >= WORTH_A_PROCESS else None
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


def _all_new(main: Path) -> list[Path]:
    """The included files of a scenario; none if one is kept. After an edit both processes would only parse the same file."""
    files = []
    for file in files_of(main):
        if kept.is_on_disk(file):
            return []
        files.append(file)
    return files


def _begun(files: list[Path]) -> int:
    """The id of a new process that keeps some files. Raises OSError where there can be none."""
    heard = signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})  # Ctrl-C is answered once, by the first process
    try:
        helper = os.fork()
        if helper == 0:
            try:
                signal.signal(signal.SIGINT, signal.SIG_DFL)
                signal.pthread_sigmask(signal.SIG_SETMASK, heard)
                for file in reversed(files):
                    kept.read(file)
            finally:
                os._exit(0)
    finally:
        signal.pthread_sigmask(signal.SIG_SETMASK, heard)
    return helper
