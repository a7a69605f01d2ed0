"""The scenarios in the user's own folder: folders, single files and ZIP archives, each known by its id."""

from collections.abc import Sequence
from contextlib import suppress
from functools import lru_cache
from pathlib import Path
from typing import Any, NamedTuple

from sim.scenario.errors import Diagnostic, ScenarioError, quote
from sim.scenario.reader.main_files import ENDINGS, MAIN_FILE, main_files, visible_entries, written_id
from sim.scenario.reader.zip_archive import OTHER_ARCHIVES, is_packed, unpacked
from sim.utils.user_folder import user_folder

FOLDER = "scenarios"


class Installed(NamedTuple):
    """An installed scenario, which may be invalid. If its id cannot be read, the name of its file stands for it."""

    id: str
    path: Path


def own_folder(create: bool = False) -> Path | None:
    """Return the user's folder of scenarios, or None if there can be none."""
    try:
        folder = user_folder() / FOLDER
        if create:
            folder.mkdir(parents=True, exist_ok=True)
    except OSError:
        return None
    return folder


def installed_paths() -> list[Path]:
    """Return everything in the user's folder that seems meant as a scenario, by name. No archive is unpacked."""
    folder = own_folder()
    try:
        entries = visible_entries(folder) if folder else []
    except OSError:
        return []
    files = [entry for entry in entries if entry.suffix.lower() in ENDINGS]
    lists = [] if all(map(written_id, files)) else [_value(file, "include") for file in files]
    included = [name for names in lists if isinstance(names, list) for name in names]
    return [path for entry in entries if entry.name not in included for path in _scenarios_at(entry)]


def _scenarios_at(entry: Path) -> list[Path]:
    """Return the scenarios in an entry, or the entry itself if loading it will tell what is wrong."""
    try:
        if not entry.is_dir():
            return [entry] if _is_candidate(entry) else []
        if mains := main_files(entry):
            return [main.parent if main.name == MAIN_FILE else main for main in mains]
        files = [file for file in visible_entries(entry) if entry.name != "fonts" and _is_candidate(file)]
        return [file for file in files if is_packed(file)] or ([entry] if files else [])
    except OSError:
        return [entry]


def _is_candidate(file: Path) -> bool:
    name = file.name.lower().removesuffix(".txt")  # which browsers and Notepad append
    return name.endswith((*ENDINGS, *OTHER_ARCHIVES)) or (file.is_file() and is_packed(file)) or not file.exists()


def installed() -> list[Installed]:
    """Return the scenarios of `installed_paths` with their ids."""
    found = []
    for path in installed_paths():
        id = None
        with suppress(OSError, ScenarioError):
            file = path / MAIN_FILE if path.is_dir() else path
            status = file.stat()
            id = _id_of(file.absolute(), (status.st_mtime_ns, status.st_ctime_ns, status.st_size))
        found.append(Installed(id or path.stem, path))
    return found


@lru_cache(maxsize=512)
def _id_of(file: Path, _version: tuple[int, int, int]) -> str | None:
    main = unpacked(file, register=False) if is_packed(file) else file
    id = written_id(main) or _value(main, "id")
    return id if isinstance(id, str) else None


def _value(file: Path, key: str) -> Any:
    """Return a top-level value of a file, or None. Errors are left to whoever loads it."""
    from sim.scenario.reader.cache import read  # deferred: finding a scenario rarely needs the YAML parser

    with suppress(ScenarioError):
        if isinstance(data := read(file).data, dict):
            return data.get(key)
    return None


def installed_as(name: str, scenarios: Sequence[Installed]) -> Path | None:
    """Return the path of the scenario with an id, or else with that file name, or None.

    An unpacked scenario takes precedence over an archive, which is usually its download.

    Raises:
        ScenarioError: Several scenarios have the id.
    """
    paths = [one.path for one in scenarios if one.id == name]
    paths = paths or [one.path for one in scenarios if name in (one.path.name, one.path.stem)]
    paths = [path for path in paths if not is_packed(path)] or paths
    if len(paths) > 1:
        message = f"{len(paths)} installed scenarios are called {quote(name)}: {', '.join(map(str, paths))}"
        raise ScenarioError([Diagnostic("error", "ambiguous-scenario", None, message, "keep one, or give each its own `id`")])
    return paths[0] if paths else None
