"""Locate the user's folder of settings, saves and installed scenarios."""

import os
import sys
from pathlib import Path

PLACE = "ARTICLE4_HOME"


def user_folder() -> Path:
    """Return the folder, which may not exist yet. It is SDL's preference path, found without importing pygame.

    Raises:
        OSError: The user has no such folder, as in some services and containers.
    """
    if given := os.environ.get(PLACE):
        return Path(given)
    if sys.platform == "win32":
        from platformdirs import user_data_path

        base = user_data_path(roaming=True)
    elif sys.platform == "darwin":  # unlike platformdirs, SDL ignores XDG_DATA_HOME here
        base = Path.home() / "Library" / "Application Support"
    elif data := os.environ.get("XDG_DATA_HOME"):
        base = Path(data)
    elif home := os.environ.get("HOME"):
        base = Path(home, ".local", "share")
    else:
        raise OSError(f"there is no folder for settings and saves: set {PLACE} to one")
    return base / "article4" / "article4"
