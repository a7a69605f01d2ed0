"""The location and naming of the interface's saves, and error messages for failed writes."""

import errno
import re
import threading
import unicodedata
from collections.abc import Callable
from pathlib import Path

from sim.game.session import Game
from sim.game.storage import saves
from sim.game.storage.autosaves import TITLES, Moment, autosave, dealt_lately, moment_of
from sim.game.storage.save_file import SaveError
from sim.game.storage.saves import SaveInfo
from sim.gui.background import start_background_thread
from sim.gui.i18n import translate
from sim.gui.kit.graphemes import replace_surrogates
from sim.gui.settings import home

LONGEST_NAME = 160
"""Maximum bytes in a save's name. File systems allow 255, and the extension and temporary file need some of them."""
RECOVERY_TITLE = "Saved after an error"
THREAD_NAME = "autosave"


def save_folder() -> Path:
    """Return the save directory, creating it if needed."""
    folder = home() / "saves"
    try:
        folder.mkdir(parents=True, exist_ok=True)
    except FileExistsError:
        raise OSError(errno.ENOTDIR, "Not a folder, or a link to a folder that is missing", str(folder)) from None
    return folder


def list_saves() -> list[SaveInfo]:
    """Return the saves, newest first, or an empty list if the directory cannot be read."""
    try:
        return saves.listing(save_folder())
    except OSError:
        return []


def cards_seen() -> tuple[str, ...]:
    """Return the cards dealt in the player's recent games, or none if the directory cannot be read."""
    try:
        return dealt_lately(save_folder())
    except OSError, SaveError:
        return ()


def title_of(found: SaveInfo) -> str:
    """Return a save's title, translated if it is an automatic one."""
    titles = {TITLES[0]: translate("Autosave"), TITLES[1]: translate("Quick save")}
    return (titles | {RECOVERY_TITLE: translate("Saved after an error")}).get(found.title, found.title)


def file_name(title: str) -> str:
    """Convert a title to a file name of letters (any script), digits and dashes, within the length limit."""
    plain = re.sub(r"[^\w-]+", "-", unicodedata.normalize("NFC", replace_surrogates(title))).strip("-")[:60]
    return plain.encode()[:LONGEST_NAME].decode(errors="ignore") or "game"


def save_game(game: Game | Moment, name: str, title: str) -> str:
    """Save a game under a name. Return an error message, or an empty string on success. A failure loses no data."""
    try:
        saves.save(game, save_folder() / f"{name}{saves.ENDING}", title)
    except (SaveError, OSError) as error:
        return str(error)
    return ""


class Autosave:
    """A save written in the background, because compressing and writing take longer than a frame."""

    def __init__(self, game: Game, write: Callable[[Moment], str] | None = None, success: str = "") -> None:
        """Start saving the game as it is now.

        Args:
            game: The game. It may go on at once.
            write: Writes the save and returns an error message or an empty string. By default, an autosave.
            success: The message to show once the save is written, if any.
        """
        self.fault, self.success = "", success
        moment = moment_of(game)
        self.thread = start_background_thread(lambda: self._write(write or autosaved, moment), THREAD_NAME)

    def _write(self, write: Callable[[Moment], str], moment: Moment) -> None:
        self.fault = write(moment)

    @property
    def is_done(self) -> bool:
        """Whether writing has finished or failed."""
        return not self.thread.is_alive()


def autosaved(game: Game | Moment, quick: bool = False) -> str:
    """Write an autosave, or a quick save if `quick`. Return an error message, or an empty string on success."""
    try:
        if quick:
            autosave(game, save_folder(), 1, "quick save", TITLES[1])
        else:
            autosave(game, save_folder())
    except (SaveError, OSError) as error:
        return str(error)
    return ""


def save_on_leaving(game: Game) -> str:
    """Write a game's last autosave. Return an error message that names the folder, or an empty string on success."""
    for thread in threading.enumerate():
        if thread.name == THREAD_NAME:
            thread.join()  # an earlier position that was written later would be listed as the latest save
    try:
        folder = save_folder()
    except OSError as error:
        return f"{error.filename}: {error.strerror}" if error.filename else str(error)
    error = autosaved(game)
    return f"{folder}: {error}" if error else ""


def place_of(name: str) -> tuple[bool, str]:
    """Return whether a save with this name exists, and a message on where it will be stored or why it cannot be."""
    try:
        folder = save_folder()
    except OSError as error:
        return False, str(error)
    if (folder / f"{name}{saves.ENDING}").exists():
        return True, translate("A save with this name exists and will be replaced.")
    return False, translate("{file} in {folder}", file=name + saves.ENDING, folder=folder)
