"""Keep two commands from using one result folder, unless both only read it. A lock is also released when its process exits."""

import errno
import os
import sys
import tempfile
import time
from collections.abc import Generator
from contextlib import contextmanager, suppress
from pathlib import Path

from sim.experiments.batch.errors import BatchError
from sim.utils.input_files import running_command

LOCK = ".article4-lock"
TRIES = 20
"""Attempts to lock a file that was just removed. Limited, because a network share may change inode numbers on every stat."""
PAUSE = 0.01
"""Seconds between attempts. A reader that leaves excludes the others for a moment."""
MOST_HELD = 100
"""Further folders of a command are only checked, because a process may have as few as 256 open files."""
KERNEL_ENOTSUPP = 524
"""An error number internal to Linux, which some cluster file systems pass on."""
NOT_OFFERED = (errno.EINVAL, errno.ENOSYS, errno.ENOTSUP, errno.EOPNOTSUPP, errno.ENOLCK, errno.ENOTTY, KERNEL_ENOTSUPP)
"""Error numbers that mean the file system has no locks."""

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


class Lock:
    """An inter-process lock on a folder. It leaves no file behind, and no folder that it has created and that stays empty."""

    def __init__(self, folder: Path, shared: bool = False) -> None:
        """Acquire the lock, `shared` for reading. Where the folder cannot be written or locked, `is_held` is False.

        Raises:
            BatchError: Another command holds the lock.
        """
        self.shared, self._file = shared, folder.absolute() / LOCK
        self._is_new = not shared and not os.path.lexists(folder)
        self._handle: int | None = None
        self.is_held = False
        """Whether the lock actually excludes other processes."""
        for tries_left in reversed(range(TRIES)):
            if (handle := self._open()) is None:
                return  # whatever is to be written there reports the cause
            try:
                try_lock(handle, shared)
            except OSError as refusal:
                # Shares refuse locks with many error numbers, among them the one for a lock that is held.
                is_taken = isinstance(refusal, BlockingIOError)
                if refusal.errno in NOT_OFFERED or not (is_taken or supports_locks(folder)):
                    self._handle = handle
                    return
                os.close(handle)
                if not tries_left:
                    remedy = "wait until it has finished" + ("" if shared else ", or choose another folder (--out)")
                    raise BatchError(f"another command is currently using {folder}: {remedy}") from None
                time.sleep(PAUSE)
                continue
            if _is_at(handle, self._file):
                self._handle, self.is_held = handle, True
                return
            os.close(handle)  # the previous holder has just finished and removed the file

    def _open(self) -> int | None:
        with suppress(OSError):
            if not self.shared:
                self._file.parent.mkdir(parents=True, exist_ok=True)
            return os.open(self._file, os.O_RDWR | os.O_CREAT, 0o666)
        with suppress(OSError):  # the file of another user
            return os.open(self._file, os.O_RDONLY)
        return None

    def release(self) -> None:
        """Release the lock."""
        if self._handle is None:
            return
        # POSIX must remove the file while it is held. Windows can remove it only when nobody has it open.
        with suppress(OSError):
            if self.is_held:
                try_lock(self._handle)  # fails while another reader remains
            self._file.unlink()
        os.close(self._handle)
        self._handle = None
        with suppress(OSError):
            if os.name == "nt":
                self._file.unlink()
            if self._is_new:
                self._file.parent.rmdir()


def hold_folder(folder: Path, shared: bool = False) -> None:
    """Lock a folder until the running command ends, if there is one; see `protecting_inputs`. Raises as `Lock` does."""
    if (command := running_command()) is None:
        return
    if (held := _held(folder)) is not None:
        if shared or not held.shared:
            return
        held.release()
    lock = Lock(folder, shared)
    if held is not None or len(command.locks) < MOST_HELD:
        command.locks[os.path.realpath(folder)] = lock
    else:
        lock.release()


@contextmanager
def locked(folder: Path) -> Generator[Lock]:
    """Lock a folder for a block, unless the running command holds it already. Raises as `Lock` does."""
    if (held := _held(folder)) is not None and held.shared:
        hold_folder(folder)
    if (held := _held(folder)) is not None:
        yield held
        return
    lock = Lock(folder)
    try:
        yield lock
    finally:
        lock.release()


def _held(folder: Path) -> Lock | None:
    command = running_command()
    return None if command is None else command.locks.get(os.path.realpath(folder))


def _is_at(handle: int, path: Path) -> bool:
    """Return whether `path` still refers to the open file."""
    try:
        there, held = os.stat(path), os.fstat(handle)
    except FileNotFoundError:
        return False
    return (there.st_ino, there.st_dev) == (held.st_ino, held.st_dev)
