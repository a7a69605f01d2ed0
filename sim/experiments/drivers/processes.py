"""Local worker processes for runs with agents. Python code holds the interpreter's lock, so threads would not run in parallel."""

from collections.abc import Iterator
from concurrent.futures import BrokenExecutor, Executor
from contextlib import contextmanager

from sim.experiments.batch.errors import BatchError
from sim.rules.engine.compiling import compile_rules
from sim.utils.worker_processes import worker_pool


class LocalProcesses:
    """A pool of processes with the interface of a cluster (`sim.experiments.batch.remote.Workers`)."""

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


@contextmanager
def local_processes(jobs: int) -> Iterator[LocalProcesses]:
    """Provide `jobs` processes, and end them afterwards. A script needs no `if __name__ == "__main__"` for them."""
    compile_rules()  # once, not in every process
    executor = worker_pool(jobs)
    try:
        yield LocalProcesses(executor, jobs)
    finally:
        executor.shutdown(kill_workers=True)
