"""Connect to a Dask cluster, check its workers' versions and use it to simulate a batch."""

import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any

from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.remote import identity, version_mismatch

TO_CONNECT = 15
"""Connection timeout in seconds."""
RECOUNT = 0.5
"""Seconds between counts of the workers' threads."""
RETRIES = 0
"""How often Dask repeats a chunk that raised an exception. Runs are deterministic, so it would only fail again.

Lost workers are counted separately, against the scheduler's `distributed.scheduler.allowed-failures`, which a client cannot set.
"""


class Cluster:
    """The workers of a Dask scheduler."""

    def __init__(self, client: Any, address: str) -> None:
        """Inspect the workers. Raises BatchError if there are none, or if one would give different results."""
        from distributed import KilledWorker

        self._client = client
        self._address = address
        self.still_there()
        theirs = client.run(identity, on_error="return")
        different = [told for worker, found in sorted(theirs.items()) if (told := version_mismatch(worker, found, identity()))]
        if different:
            listed = "\n  ".join(different)
            raise BatchError(
                f"some workers of {address} would give different results:\n  {listed}\ninstall the same version on all workers"
            )
        self.losses: tuple[type[Exception], ...] = (KilledWorker,)
        self.places = sum(client.nthreads().values())
        self.executor = client.get_executor(pure=False, retries=RETRIES)

    def follow_size(self, closed: threading.Event) -> None:
        """Keep `places` at the cluster's present number of threads until `closed` is set. A job queue delivers workers late."""
        while not closed.wait(RECOUNT):
            with suppress(Exception):  # Dask has many errors for a lost scheduler, which `still_there` reports
                self.places = sum(self._client.nthreads().values())

    def still_there(self) -> None:
        """Raise BatchError when the scheduler is gone or has no worker left."""
        try:
            workers = self._client.scheduler_info(n_workers=-1)["workers"] if self._client.status == "running" else None
        except (OSError, RuntimeError):
            workers = None
        if workers is None:
            raise BatchError(
                f"lost the connection to the cluster at {self._address}; finished runs are saved, run the same command "
                "again to resume"
            )
        if not workers:
            raise BatchError(f"the cluster at {self._address} has no worker; start some with dask worker {self._address}")


@contextmanager
def cluster_at(address: str) -> Iterator[Cluster]:
    """Connect to a scheduler address such as tcp://10.0.0.1:8786. Raises BatchError if nothing answers."""
    try:
        from distributed import Client
    except ImportError:
        raise BatchError('a cluster needs the package distributed: pip install ".[cluster]" in a clone') from None
    try:
        client = Client(address, timeout=TO_CONNECT, set_as_default=False)
    except (OSError, ValueError, TimeoutError) as error:
        raise BatchError(
            f"no cluster answers at {address} ({error}); a Dask scheduler prints its address when it starts"
        ) from None
    closed = threading.Event()
    try:
        cluster = Cluster(client, address)
        # In a thread, because a scheduler that does not answer must not delay the progress display or Ctrl-C.
        threading.Thread(target=cluster.follow_size, args=(closed,), daemon=True).start()
        yield cluster
    finally:
        closed.set()
        client.close(timeout=5)
