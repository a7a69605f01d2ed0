"""Name the files of a packed scenario by their archive in messages. They are read from the cache, where an edit would be lost."""

from pathlib import Path

_archives: dict[Path, Path] = {}
"""The archive that was last opened, by its folder in the cache."""


def register_archive(folder: Path, archive: Path) -> None:
    """Record that a folder of the cache holds the content of an archive."""
    _archives[folder] = archive


def find_archive(file: Path) -> Path | None:
    """Return the archive from which a file was unpacked, or None."""
    return next((_archives[folder] for folder in file.parents if folder in _archives), None)


def replace_cache_paths(message: str) -> str:
    """Return a message in which each unpacked file has a path such as `mod.zip/scenario.yaml`."""
    for folder, archive in _archives.copy().items():  # another thread may be loading a scenario
        message = message.replace(str(folder), str(archive))
    return message
