"""Keep a command from replacing a file that it reads, under any spelling of the path and through any link.

Readers call `note_input`. Whatever replaces, moves or deletes a file calls `require_not_input`, as `sim.utils.atomic_files` does.
"""

import errno
import os
from collections.abc import Generator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from pathlib import Path

Identity = tuple[int, int] | str
_inputs: ContextVar[dict[Identity, str] | None] = ContextVar("inputs", default=None)


class OutputIsInputError(OSError):
    """An output of a command is one of its inputs."""


@contextmanager
def protecting_inputs() -> Generator[None]:
    """Protect the files that this thread reads in the block, until its end. It also serves as a decorator."""
    token = _inputs.set({})
    try:
        yield
    finally:
        _inputs.reset(token)


def note_input(path: str | os.PathLike[str]) -> None:
    """Protect a file, if it exists and a block of `protecting_inputs` is running."""
    inputs = _inputs.get()
    if inputs is not None and (identity := _identity_of(path)) is not None:
        inputs.setdefault(identity, os.fspath(path))


def is_input(path: Path) -> bool:
    """Return whether a file is protected."""
    return _identity_of(path) in (_inputs.get() or ())


def require_not_input(path: Path) -> None:
    """Raise OutputIsInputError if a file, or any file below a folder, is protected."""
    inputs = _inputs.get()
    if not inputs:
        return
    for file in path.rglob("*") if os.path.isdir(path) else [path]:
        if (identity := _identity_of(file)) is not None and identity in inputs:
            other_name = "" if Path(inputs[identity]) == file else f" as {inputs[identity]}"
            cause = f"the command reads this file{other_name}, and will not replace it; choose another output"
            raise OutputIsInputError(errno.EEXIST, cause, str(file))


def _identity_of(path: str | os.PathLike[str]) -> Identity | None:
    """Return what all names of a regular file have in common, or None if there is no such file."""
    with suppress(OSError, ValueError):
        if os.path.isfile(path):
            status = os.stat(path)
            # Some network shares number all files 0.
            return (status.st_dev, status.st_ino) if status.st_ino else os.path.normcase(os.path.realpath(path))
    return None
