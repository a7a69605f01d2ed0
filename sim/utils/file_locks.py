"""Inter-process file locks that never wait on a file system without locking."""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path


@contextmanager
def file_build_lock(path: Path) -> Iterator[None]:
    """Hold an inter-process lock for creating `path`, so that other processes wait and then find the file.

    On a file system without locks, each process does the work itself.
    """
    from filelock import FileLock  # deferred: most commands find everything built

    lock = FileLock(path.with_name(f".{path.name}.lock"), fallback_to_soft=False)
    with suppress(OSError):
        lock.acquire()
    try:
        yield
    finally:
        lock.release()
