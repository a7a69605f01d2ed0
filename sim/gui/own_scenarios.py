"""The scenarios in the user's own folder, which the start screen lists beside the shipped ones."""

from pathlib import Path

from sim.gui.settings import home
from sim.scenario.reader.discovery import ENDINGS, MAIN_FILE
from sim.scenario.reader.zip_archive import ENDING

FOLDER = "scenarios"


def own_folder() -> Path | None:
    """Return the user's folder of scenarios, creating it if needed, or None if that is impossible."""
    try:
        folder = home() / FOLDER
        folder.mkdir(exist_ok=True)
    except OSError:
        return None
    return folder


def own_scenarios(folder: Path | None) -> tuple[str, ...]:
    """Return the paths of the scenario folders, single files and packed scenarios in a folder, sorted by name."""
    try:
        entries = sorted(folder.iterdir(), key=lambda entry: entry.name.casefold()) if folder else []
    except OSError:
        return ()
    return tuple(str(entry) for entry in entries if not entry.name.startswith(".") and _is_scenario(entry))


def _is_scenario(entry: Path) -> bool:
    try:
        return (entry / MAIN_FILE).is_file() if entry.is_dir() else entry.suffix.lower() in (*ENDINGS, ENDING)
    except OSError:  # listed, so that its tile tells why it cannot be read
        return True
