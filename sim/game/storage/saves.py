"""Save, load, list and verify games.

A save stores the past (chronicle, votes, charts, ledgers and a checkpoint of every month of every branch), its scenario and its
goals. It opens under later rules with the same past and results, and depends on no other file.
See `docs/reference/formats.md#saved-games`.
"""

import math
import zlib
from datetime import date
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

from sim import __version__
from sim.game.core.players import PERSON
from sim.game.session import Game
from sim.game.storage.capture import Capture, capture
from sim.game.storage.migration import format1
from sim.game.storage.restore import restore
from sim.game.storage.save_file import SaveError, parse, peek_number, read_bytes, read_header, write_save
from sim.game.storage.save_header import LAST_NUMBER, Header, header_from, is_newer
from sim.scenario.errors import ScenarioError, quote
from sim.utils.escaping import single_line

ENDING = ".article4"


class SaveInfo(NamedTuple):
    """What a list of saves shows. If the file cannot be loaded, `fault` says why and the other fields are empty."""

    path: Path
    title: str
    scenario: str
    """The scenario's title."""
    day: date | None
    people: tuple[str, ...]
    saved: str
    number: int
    fault: str | None


def save(game: Game | Capture, path: str | Path, title: str = "", number: int | None = None) -> Path:
    """Write a game to a file.

    Args:
        game: The game with all its branches, or a capture of it.
        path: The file. Its folder is created if necessary.
        title: The name shown in lists of saves.
        number: Orders the saves of a folder independently of the clock. By default, the next free one.

    Returns:
        The path of the file.

    Raises:
        SaveError: If writing fails, or the file would not open again. An older save of that name is then unchanged.
    """
    path = Path(path)
    captured = game if isinstance(game, Capture) else capture(game)
    number = next_number(path.parent) if number is None else number
    header = captured.header | {"title": title, "number": number}
    try:
        for branch in header_from(header, path.name, "was not saved").branches:
            branch.order_days()
        write_save(path, header, captured.content())
    except SaveError:
        raise
    except (ValueError, TypeError, RecursionError) as error:
        raise SaveError(f"{path.name} was not saved: {error}; orders, notes and names must be JSON data") from None
    return path


def load(path: str | Path) -> Game:
    """Open a saved game of any released version. The file is never changed.

    Args:
        path: The file. One of format 1 is converted on first use, which takes a few seconds.

    Returns:
        The game on its saved day, with all its branches.

    Raises:
        SaveError: If the file is not a save, is damaged, too large, or needs a newer version.
    """
    path = Path(path)
    data = read_bytes(path)
    file = parse(data, path.name)
    header = header_from(file.header, path.name)
    if file.format == 1:
        file = parse(format1.converted(file, data, path.parent), path.name)
        header = header_from(file.header, path.name)
    content = file.content()
    try:
        return restore(header, content)
    except ScenarioError as error:
        raise SaveError(f"the scenario in {path.name} does not load; {_remedy(header)}\n{error}") from None
    except (ValueError, LookupError, TypeError, AttributeError, OverflowError, RecursionError, zlib.error) as error:
        raise SaveError(f"{path.name} cannot be opened: {single_line(str(error))}; {_remedy(header)}") from None


def _remedy(header: Header) -> str:
    if is_newer(header.version):
        newer = f"it was saved by version {quote(header.version)}, which is newer than this one ({__version__})"
        return f"{newer}: load it with that version"
    return "it is damaged or was edited: load an earlier save"


def info(path: Path) -> SaveInfo:
    """Return what a list of saves shows of a file. Never raises."""
    try:
        header = header_from(read_header(path), path.name)
    except SaveError as error:
        return SaveInfo(path, path.stem, "", None, (), "", 0, str(error))
    people = tuple(state for state, governor in header.governors.items() if governor == PERSON)
    title, day = header.title or header.scenario_title, date.fromordinal(header.day)
    return SaveInfo(path, title, header.scenario_title, day, people, header.saved, header.number, None)


def listing(folder: str | Path) -> list[SaveInfo]:
    """Return the saves in a folder, latest first by number and then by time. Unreadable files come last."""
    return sorted(map(info, _list_files(Path(folder))), key=lambda one: (one.fault is None, one.number, one.saved), reverse=True)


def _list_files(folder: Path) -> list[Path]:
    return sorted(path for path in folder.glob(f"*{ENDING}") if not path.name.startswith("._")) if folder.is_dir() else []


def next_number(folder: Path) -> int:
    """Return the number for the next save in a folder: one above the highest, up to `LAST_NUMBER`."""
    claimed = {path: peek_number(path) or math.inf for path in _list_files(folder)}
    highest = 0
    for path in sorted(claimed, key=claimed.__getitem__, reverse=True):
        if claimed[path] > highest:  # only such a file is read whole, because a damaged one must not count
            highest = max(highest, info(path).number)
    return min(LAST_NUMBER, highest + 1)


class Replayed(NamedTuple):
    """A verified save: the game on its saved day, the digest of its world state, and the orders of its branch."""

    game: Game
    digest: str
    orders: int

    @property
    def differing_days(self) -> int:
        """Days of the branch that were played under other rules and that the installed rules do not reproduce."""
        frames = self.game.branch.keyframes
        stretches = pairwise(frames)
        return sum(end.day - start.day for start, end in stretches if not self.game.can_replay(self.game.branch, end))


def replay(path: str | Path) -> Replayed:
    """Load a save and verify that its orders lead from each checkpoint to the next, where the rules are unchanged.

    Args:
        path: The file.

    Raises:
        SaveError: If it cannot be loaded, or if a month played under the installed rules comes out differently.
    """
    game = load(path)
    for course in game.branches:
        for frame in course.keyframes[1:]:
            if frame.origin == "saved" and not game.can_replay(course, frame):
                raise SaveError(
                    f"the orders in {Path(path).name} do not lead to the state saved for {date.fromordinal(frame.day)} in branch "
                    f"{course.number}: the file or this installation was modified; `article4 play` still opens it as saved"
                )
    return Replayed(game, game.digest(), len(game.branch.entries))
