"""Autosaves and quick saves, which all games write to one folder.

A game overwrites only saves whose whole history it contains. A save holds every order of every branch, so an earlier position can
always be reached from a later save. Ownership is therefore decided by history, not by an id that two games could share. The
current game keeps its latest few saves, and every other game its latest one.
"""

import glob
from contextlib import suppress
from datetime import date
from pathlib import Path
from typing import Any

from sim.game.session import Game
from sim.game.storage.capture import Capture, capture
from sim.game.storage.save_file import SaveError, read_header
from sim.game.storage.save_header import header_from
from sim.game.storage.saves import ENDING, listing, save
from sim.utils.file_locks import file_build_lock

RING = 5
"""How many autosaves of the present game are kept."""
LATELY = 4
"""The number of recent games whose dealt cards count as known."""
TITLES = ("Autosave", "Quick save")
"""The titles of autosaves and quick saves. Screens translate them."""
OF_ONE_GAME = (
    "version",
    "rules",
    "scenario_digest",
    "overrides",
    "crises",
    "uncertain",
    "seed",
    "governors",
    "bookmark",
    "length",
)
"""The header fields shared by all saves of one game."""

Header = dict[str, Any]


Moment = Capture
moment_of = capture


def autosave(game: Game | Capture, folder: str | Path, ring: int = RING, name: str = "autosave", title: str = TITLES[0]) -> Path:
    """Save a game, overwriting its own oldest save once it has `ring` of them, and return the path.

    The file is named `name`, a space and a number. Player-named files never contain a space (`file_name` in the dialogs).

    Raises:
        SaveError: The save cannot be written. Existing saves are untouched.
    """
    folder = Path(folder)
    captured = game if isinstance(game, Capture) else capture(game)
    with suppress(OSError):  # `save` reports it
        folder.mkdir(parents=True, exist_ok=True)
    with file_build_lock(folder / "autosaves"):  # two programs would otherwise choose the same file
        return _save_in_ring(captured, folder, ring, name, title)


def _save_in_ring(captured: Capture, folder: Path, ring: int, name: str, title: str) -> Path:
    there = named(folder, name)
    mine = captured.header
    own = [path for path, header in there if holds(mine, header)]
    path = own[0] if len(own) >= ring else free_place(folder, name)
    save(captured, path, title)
    others = [(other, header) for other, header in there if other not in own]
    for place, (other, header) in enumerate(others):
        if any(holds(later, header) for _, later in others[place + 1 :]):
            with suppress(OSError):
                other.unlink()
    return path


def dealt_lately(folder: str | Path) -> tuple[str, ...]:
    """Return the ids of the cards dealt in the latest `LATELY` games saved in a folder. Damaged saves are ignored."""
    seen: list[Header] = []
    found: set[str] = set()
    for one in listing(folder):
        if one.fault is not None or len(seen) == LATELY:
            break
        header = read_header(one.path)
        if header.get("bookmark") and not any(same_game(header, other) for other in seen):
            seen.append(header)
            orders = (order for branch in header["branches"] for order in branch["orders"])
            found |= {order["card"] for order in orders if order.get("part") == "dealt" and order["card"]}
    return tuple(sorted(found))


def same_game(one: Header, other: Header) -> bool:
    """Return whether two saves have the same initial conditions."""
    return all(one.get(name) == other.get(name) for name in OF_ONE_GAME)


def named(folder: Path, name: str) -> list[tuple[Path, Header]]:
    """Return the readable saves with this name in a folder, oldest first by save number."""
    found = []
    for path in folder.glob(f"{glob.escape(name)} *{ENDING}"):
        with suppress(SaveError):
            header = read_header(path)
            header_from(header, path.name)
            found.append((path, header))
    return sorted(found, key=lambda one: int(one[1]["number"]))


def free_place(folder: Path, name: str) -> Path:
    """Return the path with the lowest unused number for this name."""
    number = 1
    while (path := folder / f"{name} {number}{ENDING}").exists():
        number += 1
    return path


def holds(later: Header, earlier: Header) -> bool:
    """Return whether `later` contains all of `earlier`: the same initial conditions and every branch up to its tip."""
    if not same_game(later, earlier) or len(earlier["branches"]) > len(later["branches"]):
        return False
    return all(continues_branch(one, other) for one, other in zip(later["branches"], earlier["branches"], strict=False))


def continues_branch(later: Header, earlier: Header) -> bool:
    """Return whether a branch continues another: the same orders, with new ones only from its last day onwards."""
    orders = earlier["orders"]
    further = later["orders"][len(orders) :]
    return (
        (later["parent"], later["forked_on"]) == (earlier["parent"], earlier["forked_on"])
        and later["orders"][: len(orders)] == orders
        and later["tip"] >= earlier["tip"]
        and all(date.fromisoformat(order["day"]).toordinal() >= earlier["tip"] for order in further[:1])
    )
