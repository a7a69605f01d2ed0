"""Locate the shipped assets, either in the installed package or next to it in a checkout."""

import importlib.resources
from functools import cache
from pathlib import Path


class MissingAssetsError(RuntimeError):
    """The installation lacks its assets."""


@cache
def asset_folder() -> Path:
    """Return the asset directory.

    Raises:
        MissingAssetsError: If the installation has none.
    """
    package = Path(str(importlib.resources.files("sim")))
    for folder in (package / "_shipped" / "assets", package.parent / "assets"):
        if (folder / "fonts").is_dir():
            return folder
    raise MissingAssetsError("this installation has no fonts and icons: install article4 again")


def asset(kind: str, name: str) -> Path:
    """The path of an asset of a kind (`fonts`, `icons`, `flags`, `map`)."""
    return asset_folder() / kind / name
