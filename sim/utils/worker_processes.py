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
SAFE_PATH = {"PYTHONSAFEPATH": "1"}
"""loky starts Python with `-m` and `-c`, which would import a file such as `queue.py` from the current folder."""


def worker_pool(workers: int) -> "ProcessPoolExecutor":
    """Return a pool of `workers` processes, which the caller must shut down. A script needs no `__main__` guard for them."""
    from loky import ProcessPoolExecutor  # deferred: most commands start no worker

    _start_trackers()
    unset = [name for name in SAFE_PATH if not os.environ.get(name)]
    return ProcessPoolExecutor(workers, initializer=_prepare_worker, initargs=(os.getpid(), unset), env=SAFE_PATH)


def _start_trackers() -> None:
    """Start the processes that free the pool's semaphores, without their warning about those of a command that exits at once."""
    from loky.backend import spawn

    wanted = SAFE_PATH | {"PYTHONWARNINGS": "ignore:resource_tracker"}
    before = {name: os.environ[name] for name in wanted if name in os.environ}
    os.environ.update(wanted)
    try:
        spawn.get_preparation_data("trackers", init_main_module=False)  # starts loky's own, and that of `multiprocessing`
    finally:
        for name in wanted:
            del os.environ[name]
        os.environ.update(before)


def _prepare_worker(parent_id: int, unset: list[str]) -> None:
    for name in unset:  # a script that an agent starts must find its neighbours as usual
        del os.environ[name]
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
