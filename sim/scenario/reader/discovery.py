"""Locate scenarios: shipped and installed ones by id, and any by path.

In an installed wheel the shipped scenarios are package data. In a checkout they are in a top-level folder, where authors look for
them.
"""

import importlib.resources
import os
from pathlib import Path

from sim.scenario.errors import Diagnostic, ScenarioError, did_you_mean, quote
from sim.scenario.reader.installed import installed, installed_as, own_folder
from sim.scenario.reader.main_files import ENDINGS as ENDINGS
from sim.scenario.reader.main_files import MAIN_FILE as MAIN_FILE
from sim.scenario.reader.zip_archive import OTHER_ARCHIVES, is_packed, unpacked
from sim.scenario.reader.zip_archive import SCHEMA_FILE as SCHEMA_FILE

SHIPPED = ("_shipped", "scenarios")
"""The scenario folder inside the installed package."""


def scenario_folder() -> Path:
    """Return the folder of the shipped scenarios. Raises ScenarioError if the installation has none."""
    package = Path(str(importlib.resources.files("sim")))
    for folder in (package.joinpath(*SHIPPED), package.parent / "scenarios"):
        if folder.is_dir():
            return folder
    raise ScenarioError([Diagnostic("error", "no-scenarios", None, "this installation has no scenarios: reinstall article4")])


def is_shipped_file(name: str) -> bool:
    """Return whether a file lies in the folder of the shipped scenarios."""
    return Path(name).resolve().is_relative_to(scenario_folder().resolve())


def shipped() -> tuple[str, ...]:
    """Return the sorted ids of the shipped scenarios, which are folders with a `scenario.yaml` or single files."""
    names = set()
    for entry in scenario_folder().iterdir():
        if (entry / MAIN_FILE).is_file():
            names.add(entry.name)
        elif entry.is_file() and entry.suffix in ENDINGS:
            names.add(entry.stem)
    return tuple(sorted(names))


LONGEST = 240
LONGEST_PATH = 2000
"""Maximum characters of a path. `LONGEST` is the maximum bytes of one component: the usual 255, less room for a suffix."""


def find(name_or_path: str | os.PathLike[str]) -> Path:
    """Return the main file of a scenario, given its id, its folder or a file.

    A shipped id takes precedence over a file of the same name in the current directory; write `./name` for the file. An installed
    id comes last. Paths inside the current directory stay relative, to keep messages short.

    Raises:
        ScenarioError: There is no such scenario (the closest ids are suggested), or it cannot be read.
    """
    text = os.fspath(name_or_path)
    if not can_be_a_name(text):
        raise ScenarioError([unknown(text)])
    try:
        return find_shipped(text) or _given(path_named(text), text)
    except OSError as error:
        message = f"cannot read {quote(text)}: {error.strerror}"
        raise ScenarioError([Diagnostic("error", "unreadable-file", None, message)]) from None


def unambiguous(text: str) -> str:
    """Return what a user gives as a scenario. Raises ScenarioError for an id that is also a file in the current folder."""
    own = next((one for one in (text, *(text + end for end in ENDINGS)) if os.path.isfile(_main_file_of(Path(one)))), None)
    try:
        other = own and find(text)
    except ScenarioError:  # loading reports it
        return text
    if not own or not other or other.resolve() == _given(Path(own), own).resolve():
        return text
    kind = "a shipped" if shipped_id(other) else "an installed"
    message = f"{quote(text)} is the id of {kind} scenario, and also names {own} in this folder"
    hint = f"write ./{own} for yours; for the other, rename or move {own}"
    raise ScenarioError([Diagnostic("error", "ambiguous-name", None, message, hint)])


def _main_file_of(path: Path) -> Path:
    return path / MAIN_FILE if os.path.isdir(path) else path


def path_named(text: str) -> Path:
    """Return the folder, file or archive that an installed id stands for, or else the text as a path.

    Raises:
        ScenarioError: Several installed scenarios have the id.
    """
    path = Path(text)
    if text != path.name or find_shipped(text) or os.path.isfile(path) or os.path.isfile(path / MAIN_FILE):
        return path
    return installed_as(text, installed()) or path


def find_parent(name: str, file: Path | None) -> Path | None:
    """Return the main file that `extends` names in `file`: one beside it, a shipped one or an installed one. None if unknown.

    A scenario without a file, as in a save, can extend only shipped ones.

    Raises:
        ScenarioError: The name leads outside the folder, or the installed scenario is ambiguous or cannot be opened.
    """
    if file is None:
        return find_shipped(name)
    return find_beside(name, file) or find_elsewhere(name, file)


def find_elsewhere(name: str, file: Path) -> Path | None:
    """Return the main file of the shipped or installed scenario `name`, other than `file`. Raises as `find_parent` does."""
    if found := find_shipped(name):
        return found
    itself = {file.resolve(), *([file.resolve().parent] if file.name == MAIN_FILE else [])}
    path = installed_as(name, [one for one in installed() if Path(os.path.realpath(one.path)) not in itself])
    return find(path) if path else None


def can_be_a_name(text: str) -> bool:
    """Return False for text that cannot be a path: blank, containing a null byte, or too long."""
    if not text.strip() or "\0" in text or len(text) > LONGEST_PATH:
        return False
    return all(len(part.encode(errors="surrogatepass")) <= LONGEST for part in Path(text).parts)


def find_shipped(name: str) -> Path | None:
    """Return the main file of the shipped scenario with this id, or None."""
    if not can_be_a_name(name) or name != Path(name).name:
        return None
    folder = scenario_folder()
    candidates = (folder / name / MAIN_FILE, *(folder / f"{name}{ending}" for ending in ENDINGS))
    return next((_short(candidate) for candidate in candidates if candidate.is_file()), None)


def shipped_id(main: Path) -> str | None:
    """Return the id of the shipped scenario with this main file, or None."""
    name = main.parent.name if main.name == MAIN_FILE else main.stem
    found = find_shipped(name)
    return name if found is not None and found.resolve() == main.resolve() else None


def find_beside(name: str, file: Path) -> Path | None:
    """Return the main file of the scenario `name` in the folder of `file`, or None.

    Raises:
        ScenarioError: The name leads outside the folder. A shared scenario must not read its recipient's other files.
    """
    if not can_be_a_name(name):
        return None
    start = file.parent
    for candidate in (start / name, start / name / MAIN_FILE, *(start / f"{name}{ending}" for ending in ENDINGS)):
        if not candidate.resolve().is_relative_to(start.resolve()):
            message = (
                f"{quote(name)} is outside this scenario's folder; only its files and shipped or installed scenarios are read"
            )
            hint = "name an installed scenario by its id alone; `article4 new NAME --from PATH` starts from a copy of any other"
            raise ScenarioError([Diagnostic("error", "unknown-scenario", None, message, hint)])
        if candidate.is_file() and candidate.resolve() != file.resolve():
            return candidate
    return None


def _given(path: Path, text: str) -> Path:
    """Return the main file at a path given by the user."""
    if path.is_dir():
        if (path / MAIN_FILE).is_file():
            return path / MAIN_FILE
        message = f"the folder {quote(text if Path(text) == path else path.name)} has no {MAIN_FILE}, so it is not a scenario"
        raise ScenarioError([Diagnostic("error", "no-main-file", None, message, f"name its main file {MAIN_FILE}")])
    if path.is_file() and path.suffix.lower() in OTHER_ARCHIVES and not is_packed(path):
        message = f"{path} is not a ZIP archive"
        raise ScenarioError([Diagnostic("error", "not-a-world", None, message, "unpack it, and use the folder")])
    if path.is_file() and is_packed(path):
        return unpacked(path)
    if path.exists():
        return path
    raise ScenarioError([unknown(text)])


def unknown(text: str, where: str = "shipped, installed or as a path") -> Diagnostic:
    """Return the error for an unknown scenario. `where` describes where it was searched for."""
    own, folder = list(dict.fromkeys(one.id for one in installed() if one.id != text)), own_folder()
    others = f"; installed in {folder}: {', '.join(own) or 'none'}" if folder else ""
    hint = did_you_mean(text, (*shipped(), *own)) or f"shipped: {', '.join(shipped())}{others}"
    return Diagnostic("error", "unknown-scenario", None, f"there is no scenario {quote(text)}, {where}", hint)


def _short(path: Path) -> Path:
    """Return the path relative to the current directory if that still exists and contains it, otherwise unchanged."""
    try:
        here = Path.cwd()
    except OSError:
        return path
    return path.relative_to(here) if path.is_relative_to(here) else path
