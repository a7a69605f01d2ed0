"""Find the main files in a downloaded folder, which may wrap its scenario in further folders or name it freely."""

import re
from pathlib import Path

from sim.scenario.errors import ScenarioError
from sim.scenario.reader.text_files import bytes_of, decoded
from sim.utils.archives import is_litter

MAIN_FILE = "scenario.yaml"
"""The main file of a scenario folder, which lists the others."""
NEIGHBOURS_FILE = "neighbours.yaml"
"""Beside a shipped main file: the states that enter only when they are named."""
ENDINGS = (".yaml", ".yml")
WRAPPERS = 3
"""Maximum number of folders around a scenario."""


def visible_entries(folder: Path) -> list[Path]:
    """Return a folder's entries by name, without hidden ones and those of file managers. Raises OSError."""
    entries = (entry for entry in folder.iterdir() if not entry.name.startswith(".") and not is_litter(entry.name))
    return sorted(entries, key=lambda entry: entry.name.casefold())


def main_files(folder: Path, depth: int = WRAPPERS) -> list[Path]:
    """Return a folder's `scenario.yaml`, or else its files with an `id`, or else those of its folders. Raises OSError."""
    if (folder / MAIN_FILE).is_file():
        return [folder / MAIN_FILE]
    entries = visible_entries(folder)
    files = [entry for entry in entries if entry.suffix.lower() in ENDINGS and entry.is_file() and written_id(entry)]
    return files or [main for entry in entries if depth and entry.is_dir() for main in main_files(entry, depth - 1)]


def written_id(file: Path) -> str | None:
    """Return the id on a file's line `id:`, or None. The file is not parsed, so one with a syntax error keeps its id."""
    try:
        text = decoded(bytes_of(file, str(file)), str(file))
    except ScenarioError:
        return None
    match = re.search(r"""^\ufeff?["']?id["']? *:\s+["']?([A-Za-z][\w-]*)""", text, re.MULTILINE)
    return match[1] if match else None
