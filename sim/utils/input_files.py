"""Keep a command from replacing a file that it reads, under any spelling of the path and through any link.

Readers call `note_input`. Whatever replaces, moves or deletes a file calls `require_not_input`, as `sim.utils.atomic_files` does.
"""

import errno
import os
from collections.abc import Generator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from pathlib import Path
from typing import Any, NamedTuple

Identity = tuple[int, int] | str


class Command(NamedTuple):
    """What a running command keeps until it ends."""

    inputs: dict[Identity, str]
    locks: dict[str, Any]
    """Its locks on folders, by real path. They are released at the end."""


_command: ContextVar[Command | None] = ContextVar("command", default=None)
running_command = _command.get


class OutputIsInputError(OSError):
    """An output of a command is one of its inputs."""


@contextmanager
def protecting_inputs() -> Generator[None]:
    """Run a block as one command, whose inputs stay protected and whose folders stay locked. It also serves as a decorator."""
    command = Command({}, {})
    token = _command.set(command)
    try:
        yield
    finally:
        _command.reset(token)
        for lock in reversed(command.locks.values()):
            lock.release()


def note_input(path: str | os.PathLike[str]) -> None:
    """Protect a file, if it exists and a block of `protecting_inputs` is running."""
    command = running_command()
    if command is not None and (identity := _identity_of(path)) is not None:
        command.inputs.setdefault(identity, os.fspath(path))


def is_input(path: Path) -> bool:
    """Return whether a file is protected."""
    command = running_command()
    return command is not None and _identity_of(path) in command.inputs


def require_not_input(path: Path) -> None:
    """Raise OutputIsInputError if a file, or any file below a folder, is protected."""
    command = running_command()
    if command is None or not (inputs := command.inputs):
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
