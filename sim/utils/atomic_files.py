"""Write files atomically: a reader sees the old file or the new one, and a failed write leaves the old one."""

import errno
import os
import shutil
from collections.abc import Generator, Iterable
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import BinaryIO, cast

from boltons.fileutils import atomic_save

from sim.utils.input_files import require_not_input

TEMPORARY = ".article4-part"
"""The suffix of a file that is being written. Other programs use `.part`."""
NAME_LENGTH = 50
"""How much of its file's name a temporary file has."""
FULL = (errno.ENOSPC, errno.EDQUOT, errno.EFBIG)
"""Error numbers that mean there is no space left."""


def write_atomically(path: Path, content: bytes) -> None:
    """Write a file atomically. Raises OSError naming `path`.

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
    # No other writer uses this name, and it is short enough for any file system.
    part = path.with_name(f".{path.name[:NAME_LENGTH]}.{os.urandom(4).hex()}{TEMPORARY}")
    file = None
    try:
        with atomic_save(str(path), part_file=part.name) as file:
            yield cast("BinaryIO", file)
    except BaseException as failure:
        if file is not None:  # on a full disk, `atomic_save` leaves it there, and open
            with suppress(OSError):
                file.close()
        with suppress(OSError):
            part.unlink()
        if isinstance(failure, OSError) and failure.errno and failure.filename in (None, os.path.abspath(part), str(path)):
            raise OSError(failure.errno, failure.strerror, str(path)) from None
        raise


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
    """Write a file that the user named, keeping its permissions and any symbolic link to it. Raises OSError."""
    if path.exists() and not path.is_file():
        path.write_bytes(content)  # a pipe or a device such as /dev/null
        return
    require_not_input(path)
    write_atomically(Path(os.path.realpath(path)) if path.is_symlink() else path, content)
