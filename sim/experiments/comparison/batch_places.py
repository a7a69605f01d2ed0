"""Where a comparison of finished batches finds them again, without a path that shows the user's folders."""

import os
from contextlib import suppress
from pathlib import Path

from sim.experiments.batch.files import file_digest
from sim.experiments.batch.layout import CARD
from sim.utils.cache_dirs import ENTRY_NAME, read_checksummed, usable_folder, write_checksummed

CACHE = "batch-places"


def place_of(out: Path, folder: Path) -> str:
    """Return what the comparison in `out` stores of a batch's folder: its relative path, or else a key in the user's cache.

    The way between whole paths may lead through the user's name, so it is stored only if it names no folder but the batch's.
    """
    with suppress(ValueError):  # on another drive
        way = Path(os.path.relpath(folder, out))
        if {*way.parts} <= {"..", folder.name} or not (folder.anchor or out.anchor or ".." in out.parts):
            return way.as_posix()
    key = file_digest(folder / CARD)[:32]
    write_checksummed(usable_folder(CACHE) / key, os.fsencode(folder.absolute()))
    return key


def folder_at(out: Path, place: str) -> Path:
    """Return the folder for a result of `place_of`. It need not exist any more."""
    key = Path(place).name
    path = read_checksummed(usable_folder(CACHE) / key) if ENTRY_NAME.fullmatch(key) else None
    return Path(os.fsdecode(path)) if path else out / place
