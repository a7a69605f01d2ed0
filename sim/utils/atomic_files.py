"""Atomic file writes that also work on file systems with limited features.

Network shares and virtual-machine folders often cannot sync a folder, and some cannot sync a file. That matters only in a power
cut, so it is tolerated. A full or failing disk is always an error.
"""

import errno
import os
import shutil
import stat
import sys
from collections.abc import Generator, Iterable
from contextlib import contextmanager, suppress
from io import FileIO
from pathlib import Path
from typing import BinaryIO

from sim.utils.input_files import require_not_input

TEMPORARY = ".article4-part"
"""The suffix of a file that is being written. Other programs use `.part`."""
NAME_LENGTH = 50
"""How much of its file's name a temporary file has."""
FULL = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG)
"""Error numbers that mean there is no space left."""
KERNEL_ENOTSUPP = 524
"""An error number internal to Linux, which some cluster file systems pass on."""
NOT_OFFERED = (errno.EINVAL, errno.ENOSYS, errno.ENOTSUP, errno.EOPNOTSUPP, errno.ENOLCK, errno.ENOTTY, KERNEL_ENOTSUPP)
"""Error numbers that mean the file system does not support an operation."""


def write_atomically(path: Path, content: bytes) -> None:
    """Write a file atomically: a reader, even after a power cut, sees the old or the new one. Raises OSError naming `path`.

    A file that is replaced keeps its permissions. A link is replaced, not followed; see `rewrite_file`. An input of the running
    command is never replaced; see `sim.utils.input_files`.
    """
    with open_atomically(path) as file:
        file.write(content)


@contextmanager
def open_atomically(path: Path) -> Generator[BinaryIO]:
    """Provide a file that replaces `path` when the block ends without an error. Otherwise as `write_atomically`."""
    if not os.path.isdir(path):  # the write itself reports a folder
        require_not_input(path)
    part = _temporary_beside(path)
    try:
        with open(part, "wb") as file:
            _copy_access(path, part)
            yield file
            file.flush()
            sync(file.fileno())
        os.replace(part, path)
    except BaseException as failure:
        with suppress(OSError):
            part.unlink()
        if isinstance(failure, OSError) and failure.errno and failure.filename in (None, str(part), str(path)):
            raise OSError(failure.errno, failure.strerror, str(path)) from None
        raise
    sync_folder(path.parent)


def _temporary_beside(path: Path) -> Path:
    """Return a hidden name that no other writer uses, and that is short enough for any file system."""
    return path.with_name(f".{path.name[:NAME_LENGTH]}.{os.urandom(4).hex()}{TEMPORARY}")


def remove_temporaries(folder: Path, names: Iterable[str]) -> None:
    """Delete what a killed process has left while it wrote files with these names or patterns. Raises OSError."""
    for name in names:
        for path in folder.glob(f".{name[:NAME_LENGTH]}.*{TEMPORARY}"):
            path.unlink(missing_ok=True)


def copy_atomically(source: Path, target: Path) -> None:
    """Copy a file, or the files below a folder, replacing each atomically. Raises OSError."""
    if source.is_dir():
        target.mkdir(parents=True, exist_ok=True)
        for entry in source.iterdir():
            copy_atomically(entry, target / entry.name)
    else:
        with source.open("rb") as original, open_atomically(target) as copy:
            shutil.copyfileobj(original, copy)


def rewrite_file(path: Path, content: bytes) -> None:
    """Write a file that the user named, keeping its symbolic links, hard links and permissions.

    A file with several hard links cannot be replaced atomically. It is overwritten, with a temporary copy of the old content
    beside it until that has succeeded.

    Raises:
        OSError: The file cannot be written.
    """
    if path.exists() and not path.is_file():
        path.write_bytes(content)  # a pipe or a device such as /dev/null
        return
    require_not_input(path)
    real = Path(os.path.realpath(path)) if path.is_symlink() else path
    if not real.exists() or real.stat().st_nlink < 2:
        write_atomically(real, content)
        return
    backup, old = _temporary_beside(real), real.read_bytes()
    with open(real, "r+b", buffering=0) as file:
        with open(backup, "wb") as copy:
            _copy_access(real, backup)
            copy.write(old)
            copy.flush()
            sync(copy.fileno())
        try:
            _overwrite(file, content)
        except BaseException:
            _overwrite(file, old)
            backup.unlink()
            raise
    backup.unlink()


def _overwrite(file: FileIO, content: bytes) -> None:
    """Replace the content of an open file."""
    file.seek(0)
    while content:
        content = content[file.write(content) :]
    file.truncate()
    sync(file.fileno())


def _copy_access(old: Path, new: Path) -> None:
    """Give a new file the owner, group and permissions of a regular file, as far as the user and the file system allow."""
    try:
        status = old.lstat()
    except OSError:
        return
    if not stat.S_ISREG(status.st_mode) or sys.platform == "win32":
        return
    for owner in (-1, status.st_uid):  # any member may set the group, but only root the owner
        with suppress(OSError):
            os.chown(new, owner, status.st_gid)
    with suppress(OSError):
        shutil.copystat(old, new)  # unlike chmod, this also copies access control lists
        os.utime(new)


def sync(handle: int) -> None:
    """Flush an open file to disk, if the file system supports it. Raises OSError if the disk fails."""
    try:
        os.fsync(handle)
    except OSError as refusal:
        if refusal.errno not in NOT_OFFERED:
            raise


def sync_folder(folder: Path) -> None:
    """Make a folder's new entries durable, if possible. Errors are ignored because the file exists either way."""
    if os.name != "posix":
        return
    with suppress(OSError):
        handle = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(handle)
        finally:
            os.close(handle)
