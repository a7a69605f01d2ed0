"""Detect changes to the files that a scenario depends on, including files that are missing or invalid."""

import marshal
import stat
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from sim.scenario.errors import ScenarioError
from sim.scenario.reader.attachments import attached_files, may_attach
from sim.scenario.reader.cache import read
from sim.scenario.reader.catalogues import catalogue_files
from sim.scenario.reader.discovery import ENDINGS, MAIN_FILE, can_be_a_name, find, find_parent, path_named
from sim.scenario.reader.installed import installed_paths
from sim.utils.language.font_files import font_paths

Stamp = tuple[int, int, int] | None


class WatchedFiles:
    """A snapshot of the files of some scenarios. Take it before loading them, so that a save during the load is not missed."""

    def __init__(self, scenarios: Iterable[str]) -> None:
        """Record every file that the scenarios (ids or paths) read, or would read if it existed."""
        self._stamps: dict[Path, Stamp] = {}
        self._followed: dict[Path, Path] = {}
        """The main files by their real paths."""
        self.parents: list[tuple[str, str]] = []
        """Each name under `extends`, with the main file that has it."""
        for name in filter(can_be_a_name, scenarios):
            self._add(Path(name), Path(name, MAIN_FILE))
            with suppress(ScenarioError):
                self._add(path_named(name))
                self._follow(find(name))

    @classmethod
    def of_main_file(cls, main: Path) -> "WatchedFiles":
        """Return the snapshot of the scenario with this main file."""
        watched = cls(())
        with suppress(ScenarioError):
            watched._follow(main)
        return watched

    @property
    def paths(self) -> list[Path]:
        """All files, whether or not they exist."""
        return list(self._stamps)

    @property
    def mains(self) -> list[Path]:
        """The main files of the scenarios and their parents."""
        return list(self._followed.values())

    @property
    def existing(self) -> list[Path]:
        """The files that existed when the snapshot was taken."""
        return [path for path, stamp in self._stamps.items() if stamp is not None]

    def have_changed(self) -> bool:
        """Return whether a file was changed, created or deleted since the snapshot."""
        is_added = any(file not in self._stamps for main in self._followed.values() for file in files_beside(main))
        return is_added or any(_stamp(path) != stamp for path, stamp in self._stamps.items())

    def _add(self, *paths: Path) -> None:
        for path in paths:
            self._stamps.setdefault(path, _stamp(path))

    def _follow(self, main: Path) -> None:
        """Record a main file, its includes, attachments, catalogues and parents. Raises ScenarioError if it is invalid."""
        self._add(main)
        if main.resolve() in self._followed:
            return
        self._followed[main.resolve()] = main
        self._add(*files_beside(main))
        data = read(main).data
        if not isinstance(data, dict):
            return
        included = [main.parent / name for name in _names(data.get("include"))]
        self._add(*included)
        for file in (main, *filter(self._stamps.get, included)):
            with suppress(ScenarioError):
                # A copy of the data, because the document would hold on to its own.
                if (texts := read(file).texts) and may_attach(texts) and isinstance(part := marshal.loads(texts), dict):
                    self._add(*attached_files(part, main.parent))
        for name in _names(data.get("extends")):
            self.parents.append((name, str(main)))
            self._add(*(main.parent / f"{name}{ending}" for ending in ("", f"/{MAIN_FILE}", *ENDINGS)))
            with suppress(ScenarioError):
                if parent := find_parent(name, main):
                    self._follow(parent)
                    self._add(*({path_named(name)} & {*installed_paths()}))  # an archive, which an update replaces


def files_beside(main: Path) -> list[Path]:
    """Return the files that a scenario uses without naming them."""
    return [*catalogue_files(main), *font_paths(main.parent)]


def _names(value: object) -> list[str]:
    """Return the usable file names in the value of `include` or `extends`."""
    return [name for name in (value if isinstance(value, list) else [value]) if isinstance(name, str) and can_be_a_name(name)]


def _stamp(path: Path) -> Stamp:
    """Return what identifies a version of a regular file, or None if there is none.

    The modification time alone misses a file restored with its old time, and two saves within one tick of a coarse clock.
    """
    try:
        status = path.stat()
    except OSError:
        return None
    return (status.st_mtime_ns, status.st_ctime_ns, status.st_size) if stat.S_ISREG(status.st_mode) else None
