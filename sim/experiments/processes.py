"""Local worker processes for runs with agents. Python code holds the interpreter's lock, so threads would not run in parallel."""

import os
import signal
from collections.abc import Iterator
from concurrent.futures import BrokenExecutor, Executor
from contextlib import contextmanager

from sim.batch.errors import BatchError
from sim.engine.compiling import compile_rules


class LocalProcesses:
    """A pool of processes with the interface of a cluster (`sim.batch.remote.Workers`)."""

    def __init__(self, executor: Executor, places: int) -> None:
        """Wrap an executor with `places` processes."""
        self.executor, self.places = executor, places
        self.losses: tuple[type[Exception], ...] = (BrokenExecutor,)

    def still_there(self) -> None:
        """Raise BatchError if a process has died."""
        try:
            self.executor.submit(int)
        except BrokenExecutor:
            raise BatchError(
                "a worker process died while it ran your agents, probably from a crash in a library or a lack of memory; "
                "finished runs are saved. `article4 run --agents` runs one seed without workers"
            ) from None


def _ignore_interrupts() -> None:
    signal.signal(signal.SIGINT, signal.SIG_IGN)  # the main process decides how to stop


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


@contextmanager
def local_processes(jobs: int) -> Iterator[LocalProcesses]:
    """Provide `jobs` processes, and end them afterwards. A script needs no `if __name__ == "__main__"` for them."""
    from loky import ProcessPoolExecutor

    compile_rules()  # once, not in every process
    _start_tracker()
    executor = ProcessPoolExecutor(jobs, initializer=_ignore_interrupts)
    try:
        yield LocalProcesses(executor, jobs)
    finally:
        executor.shutdown(kill_workers=True)
