"""Let a command replace only what it wrote itself and nobody has edited. Any other file is kept in `earlier-results` beside it.

The user's cache holds a digest of each output's kind, name and content. So nothing is added to a shared folder, and an output
stays known when its folder moves. Without that record, as for the output of another machine, a file is kept once too often.
"""

import hashlib
import itertools
import shutil
from collections.abc import Generator
from contextlib import contextmanager, suppress
from pathlib import Path

from sim.utils.atomic_files import copy_atomically, rewrite_file
from sim.utils.cache_dirs import prune_oldest, read_checksummed, usable_folder, write_checksummed
from sim.utils.input_files import require_not_input
from sim.utils.input_warnings import warn_about_input

EARLIER = "earlier-results"
"""The subfolder for whatever a command has displaced."""
REMEMBERED = 10_000
"""The number of outputs that the cache knows."""


def write_output(path: Path, content: bytes, kind: str) -> None:
    """Write a file as `rewrite_file` does, under the protection of `keeping_edits`. Raises OSError."""
    with keeping_edits(path, kind):
        rewrite_file(path, content)
    remember(path, kind)  # even if it had that content before


@contextmanager
def keeping_edits(path: Path, kind: str) -> Generator[None]:
    """Keep a copy of a file that the block changes or deletes, and say so, unless it is an unedited output of this `kind`.

    Raises:
        OSError: The copy cannot be made. The block is then not run.
    """
    before, copy = _record_of(path, kind), None
    if before is not None and read_checksummed(before) is None:
        copy = _copy_aside(path)
    try:
        yield
    finally:
        if (after := _record_of(path, kind)) != before:
            _store(after)
            if copy is not None:
                warn_about_input(f"{path} was edited, or is not known as this command's output. That version is now {copy}.")
        elif copy is not None:
            copy.unlink()
            _remove_if_empty(copy.parent)


def is_own(path: Path, kind: str) -> bool:
    """Return whether a file is an unedited output of this kind. Raises OSError if it cannot be read."""
    record = _record_of(path, kind)
    return record is not None and read_checksummed(record) is not None


def remember(path: Path, kind: str) -> None:
    """Count a file, as it is now, as an output of this kind. Raises OSError if it cannot be read."""
    _store(_record_of(path, kind))


def free_name(path: Path) -> Path:
    """Return a path, or if it is taken, the first free one with a number after its stem."""
    numbered = (path.with_stem(f"{path.stem}-{number}") for number in itertools.count(2))
    return next(one for one in itertools.chain([path], numbered) if not one.exists())


def _record_of(path: Path, kind: str) -> Path | None:
    """Return the cache entry that would vouch for a file, or None if there is nothing to lose."""
    if not path.is_file() or not path.stat().st_size:
        return None
    with path.open("rb") as file:
        digest = hashlib.file_digest(file, lambda: hashlib.sha256(ascii((kind, path.name)).encode()))
    return usable_folder("outputs") / digest.hexdigest()


def _store(record: Path | None) -> None:
    if record is not None and write_checksummed(record, b"") and record.name.startswith("00"):  # listing the cache is slow
        prune_oldest(record.parent, REMEMBERED)


def _copy_aside(path: Path) -> Path:
    """Copy a file under its own name. A subfolder keeps it from patterns such as `*.csv`, and from a scenario's files."""
    require_not_input(path)
    real = path.resolve() if path.is_symlink() else path
    copies = (real.parent / EARLIER / f"files-{number}" / real.name for number in itertools.count(1))
    copy = next(one for one in copies if not one.exists())
    try:
        copy.parent.mkdir(parents=True, exist_ok=True)
        copy_atomically(real, copy)
    except OSError as error:
        _remove_if_empty(copy.parent)
        raise OSError(error.errno, error.strerror, str(path)) from None
    with suppress(OSError):
        shutil.copystat(real, copy)
    return copy


def _remove_if_empty(subfolder: Path) -> None:
    with suppress(OSError):
        subfolder.rmdir()
        subfolder.parent.rmdir()
