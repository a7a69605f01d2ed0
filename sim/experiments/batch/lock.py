"""A folder lock that stops two batches from writing to the same folder. It is released when its process exits."""

import os
from pathlib import Path

from sim.experiments.batch.errors import BatchError
from sim.utils.atomic_files import NOT_OFFERED
from sim.utils.file_locks import supports_locks, try_lock

TRIES = 20
"""Attempts to lock a file that was just removed. Limited, because a network share may change inode numbers on every stat."""


class Lock:
    """An exclusive inter-process file lock."""

    def __init__(self, path: Path) -> None:
        """Acquire the lock. On a file system without locks this succeeds with `is_held` False.

        Raises:
            BatchError: Another process holds the lock.
            OSError: The file cannot be created.
        """
        self.is_held = True
        """Whether the lock actually excludes other processes."""
        for _ in range(TRIES):
            self._handle: int | None = os.open(path, os.O_RDWR | os.O_CREAT, 0o644)
            try:
                try_lock(self._handle)
            except OSError as refusal:
                # Shares refuse locks with many error numbers, among them the one for a lock that is held.
                is_taken = isinstance(refusal, BlockingIOError)
                if refusal.errno in NOT_OFFERED or not (is_taken or supports_locks(path.parent)):
                    self.is_held = False
                    return
                self.release()
                if is_taken or isinstance(refusal, PermissionError):
                    raise BatchError(f"another batch is currently writing to {path.parent.parent}") from None
                raise
            if _is_at(self._handle, path):
                return
            self.release()  # the previous holder has just finished and removed the file
        self.is_held = False

    def release(self) -> None:
        """Release the lock."""
        if self._handle is not None:
            os.close(self._handle)
            self._handle = None


def _is_at(handle: int, path: Path) -> bool:
    """Return whether `path` still refers to the open file."""
    try:
        there, held = os.stat(path), os.fstat(handle)
    except FileNotFoundError:
        return False
    return (there.st_ino, there.st_dev) == (held.st_ino, held.st_dev)
