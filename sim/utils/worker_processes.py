"""Start worker processes that leave Ctrl+C to their parent and never outlive it."""

import os
import signal
import threading
import time
from contextlib import suppress
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from loky import ProcessPoolExecutor

WATCH_SECONDS = 0.5
"""The time between two checks that the parent still exists."""


def worker_pool(workers: int) -> "ProcessPoolExecutor":
    """Return a pool of `workers` processes, which the caller must shut down. A script needs no `__main__` guard for them."""
    from loky import ProcessPoolExecutor  # deferred: most commands start no worker

    _start_tracker()
    return ProcessPoolExecutor(workers, initializer=_prepare_worker, initargs=(os.getpid(),))


def _start_tracker() -> None:
    """Start the process that frees the pool's semaphores, without its warning about those of a command that exits at once."""
    from loky.backend import resource_tracker

    before = os.environ.get("PYTHONWARNINGS")
    os.environ["PYTHONWARNINGS"] = "ignore:resource_tracker"
    try:
        resource_tracker.ensure_running()
    finally:
        del os.environ["PYTHONWARNINGS"]
        os.environ.update({} if before is None else {"PYTHONWARNINGS": before})


def _prepare_worker(parent_id: int) -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the main process decides how to stop
    threading.Thread(target=_exit_with_parent, args=(parent_id,), name="parent watcher", daemon=True).start()


def _exit_with_parent(parent_id: int) -> None:
    """End this process once its parent is gone. A loky worker would block on the pipes of its queues for ever."""
    import psutil

    with suppress(psutil.NoSuchProcess):
        parent = psutil.Process(parent_id)
        while parent.is_running() and parent.status() != psutil.STATUS_ZOMBIE:
            time.sleep(WATCH_SECONDS)
    os._exit(1)
