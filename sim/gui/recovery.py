"""Save the game after an unexpected error in the window, and record the error for a bug report."""

import re
import sys
import threading
import traceback
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path
from typing import NamedTuple

from sim import __version__
from sim.game.session import Game
from sim.game.storage import saves
from sim.game.storage.autosaves import free_place
from sim.gui.save_slots import RECOVERY_TITLE, save_folder
from sim.gui.settings import home
from sim.utils.atomic_files import write_atomically
from sim.utils.escaping import single_line

SAVE_NAME = "recovery"
"""Such saves have a name of their own, because the game may be damaged and must not replace an autosave."""
REPORT_NAME = "last-error.txt"
FOLDERS = re.compile(r"""(?<=["'])(?:[A-Za-z]:)?[/\\][^"'\n]*[/\\]|(?<=\s)(?:[A-Za-z]:)?[/\\]\S*[/\\]""")
"""The folders of a whole path. They may name the user, and the report is meant to be sent."""


class Recovery(NamedTuple):
    """An unexpected error, and what was rescued from it.

    Attributes:
        error: The error on one line.
        report: The file with the traceback, or None if it could not be written.
        save: The save of the game in progress, or None if there is none.
        save_error: Why a game in progress could not be saved, or "".
    """

    error: str
    report: Path | None
    save: Path | None = None
    save_error: str = ""


def recover(error: BaseException, game: Game | None) -> Recovery:
    """Save the game in progress, if any, and report the error and the save on standard error. Never raises."""
    save, save_error = None, ""
    if game is not None:
        try:
            save = write_verified_save(game)
        except Exception as failure:  # the game is in an unknown state, so anything can go wrong
            save_error = single_line(str(failure) or repr(failure))
    details = "".join(traceback.format_exception(error))
    recovery = Recovery(single_line(f"{type(error).__name__}: {error}"), write_report(details), save, save_error)
    if save is not None:
        details += f"The game is saved as {save}\n"
    elif save_error:
        details += f"The game could not be saved: {save_error}. Earlier saves are unchanged.\n"
    with suppress(OSError, AttributeError):  # a program that was started from the desktop may have no standard error
        sys.stderr.write(details)
    return recovery


def write_verified_save(game: Game) -> Path:
    """Save a game to a new file and return its path. If the file does not open again, delete it and raise the error."""
    path = saves.save(game, free_place(save_folder(), SAVE_NAME), RECOVERY_TITLE)
    try:
        saves.load(path)
    except Exception:
        path.unlink()
        raise
    return path


def write_report(details: str) -> Path | None:
    """Write a traceback beside the settings. Return the file, or None if it cannot be written."""
    details = FOLDERS.sub("", details)
    try:
        home().mkdir(parents=True, exist_ok=True)
        write_atomically(home() / REPORT_NAME, f"Article 4 {__version__}\n{details}".encode(errors="replace"))
    except OSError:
        return None
    return home() / REPORT_NAME


@contextmanager
def collecting_thread_errors() -> Iterator[list[BaseException]]:
    """Yield a list that receives each error that ends a thread. A screen would otherwise wait for that thread for ever."""
    errors: list[BaseException] = []

    def collect(ended: threading.ExceptHookArgs) -> None:
        if isinstance(ended.exc_value, Exception):
            errors.append(ended.exc_value)

    usual, threading.excepthook = threading.excepthook, collect
    try:
        yield errors
    finally:
        threading.excepthook = usual
