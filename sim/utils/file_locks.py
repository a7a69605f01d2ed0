"""Inter-process file locks that never wait on a file system without locking."""

import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

if sys.platform == "win32":
    import msvcrt

    def try_lock(handle: int, _shared: bool = False, /) -> None:
        """Lock an open file without waiting, always exclusively. Raises OSError if it is held or cannot be locked."""
        msvcrt.locking(handle, msvcrt.LK_NBLCK, 1)
else:
    import fcntl

    def try_lock(handle: int, shared: bool = False, /) -> None:
        """Lock an open file without waiting. Raises OSError if it is held or cannot be locked."""
        fcntl.flock(handle, (fcntl.LOCK_SH if shared else fcntl.LOCK_EX) | fcntl.LOCK_NB)


def supports_locks(folder: Path) -> bool:
    """Return whether this machine can create and lock a file in a folder."""
    try:
        with tempfile.TemporaryFile(dir=folder, prefix=".") as probe:
            try_lock(probe.fileno())
    except OSError:
        return False
    return True


@contextmanager
def file_build_lock(path: Path) -> Iterator[None]:
    """Hold an inter-process lock for creating `path`, so that other processes wait and then find the file.

    On a file system without locks, each process does the work itself.
    """
    from filelock import FileLock  # deferred: most commands find everything built

    lock = FileLock(path.with_name(f".{path.name}.lock"))
    # Without flock, filelock waits for the lock file to disappear, and machines that have flock never remove it.
    if supports_locks(path.parent):
        with suppress(OSError, NotImplementedError):
            lock.acquire()
    try:
        yield
    finally:
        lock.release()
