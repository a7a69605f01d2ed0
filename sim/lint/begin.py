"""A new world: a small one that runs, or one that changes another; in a folder of its own, with its schema beside it.

A world that is not shipped is copied into the new one's folder: a scenario reads nothing outside it, and can be passed on whole.
"""

import importlib.resources
import json
import re
import shutil
from datetime import date
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from sim.scenario.faults import ID_RULE, Fault, ScenarioError, quote
from sim.scenario.find import MAIN_FILE, SCHEMA_FILE, find, scenario_folder

if TYPE_CHECKING:
    from sim.scenario.schema import Scenario

_ID = re.compile(r"[A-Za-z][A-Za-z0-9_-]{0,63}")


class Begun(NamedTuple):
    """What was written."""

    folder: Path
    files: tuple[Path, ...]
    notes: tuple[str, ...] = ()
    """What was missing in tables, and what stands in for it."""


def begin(name: str, parent: str | None, folder: Path) -> Begun:
    """Write a new world into `folder/name`; `name` is its id, or a path that ends in that.

    Raises ScenarioError for a bad name, a folder that is there, an unknown parent.
    """
    target = _new_folder(name, folder)
    copies: dict[Path, Path] = {}
    if parent is None:
        text = _alone(target.name)
    else:
        given, copies, scenario = _within_reach(parent)
        text = _extending(target.name, scenario, given)
    files = {target / MAIN_FILE: text, target / SCHEMA_FILE: _schema()}
    target.mkdir(parents=True)
    for path, content in files.items():
        path.write_text(content, encoding="utf-8")
    for place, original in copies.items():
        (target / place).parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(original, target / place)
    return Begun(target, (*files, *(target / place for place in copies)))


def begin_from_tables(
    name: str, tables: tuple[Path, Path | None, Path | None], span: str | None, folder: Path, focus: str | None = None
) -> Begun:
    """Write a world made of tables of states, pairs and alliances. Raises ScenarioError; then nothing is written."""
    from sim.lint.tables.world import Tables, files_of  # polars takes a while, and no other new world needs it

    target = _new_folder(name, folder)
    texts, notes = files_of(target.name, Tables(*tables), span, focus)
    target.mkdir(parents=True)
    for file, text in {**texts, SCHEMA_FILE: _schema()}.items():
        (target / file).write_text(text, encoding="utf-8")
    return Begun(target, tuple(target / file for file in texts), tuple(notes.lines()))


def _schema() -> str:
    """The schema for the author's editor, as it is shipped."""
    return (scenario_folder() / SCHEMA_FILE).read_text(encoding="utf-8")


def _new_folder(name: str, folder: Path) -> Path:
    """Where a new world goes. Raises ScenarioError for a name whose last part is no id, or for one that is there."""
    last = Path(name).name or name
    if not _ID.fullmatch(last):
        raise ScenarioError([Fault("error", "bad-id", None, f"{quote(last)} is no id", ID_RULE)])
    target = folder / name
    if target.exists():
        hint = "choose another name, or another folder by --into"
        raise ScenarioError([Fault("error", "bad-id", None, f"{quote(str(target))} is there already", hint)])
    return target


def _within_reach(parent: str) -> tuple[str, dict[Path, Path], "Scenario"]:
    """What `extends` says of a parent, the files to be copied for it (where to in the new folder, and where from), and itself.

    Raises ScenarioError for a parent that does not load.
    """
    from sim.lint.pack import texts_of
    from sim.scenario.load import examine, without_cards  # the schema takes long to load, and a world of its own needs none

    main, home = find(parent).resolve(), scenario_folder().resolve()
    if main.is_relative_to(home):
        return (main.parent.name if main.name == MAIN_FILE else main.stem), {}, without_cards(parent)
    examined = examine(parent)
    if examined.loaded is None:
        raise ScenarioError(examined.faults)
    folder = Path(examined.loaded.scenario.id)
    copies = {folder / place: path for place, path in texts_of(examined, main).items()}
    return str(folder if main.name == MAIN_FILE else folder / main.name), copies, examined.loaded.scenario


def _template(name: str) -> str:
    """The text of a template."""
    return importlib.resources.files("sim.lint").joinpath("templates", name).read_text(encoding="utf-8")


def _alone(name: str) -> str:
    """A world of its own."""
    return _template("alone.yaml").replace("NAME", name)


def _extending(name: str, scenario: "Scenario", given: str) -> str:
    """A world that changes another in one thing; `given` is what `extends` says of that."""
    focus = scenario.organisations[scenario.focus]
    leading = focus.leading or next(iter(focus.members), next(iter(scenario.states)))
    words = {
        "NAME": name,
        "PARENT": given if re.fullmatch(r"[\w./-]+", given) else json.dumps(given, ensure_ascii=False),
        "TITLE": scenario.title.get("en", scenario.id),
        "FOCUS": scenario.focus,
        "FIRST": str(scenario.span.first),
        "LAST": str(scenario.span.last),
        "LEADING": leading,
        "DAY": str(_middle(scenario)),
    }
    text = _template("extending.yaml")
    for word, value in words.items():
        text = re.sub(rf"\b{word}\b", value.replace("\\", r"\\"), text)
    return text


def _middle(scenario: "Scenario") -> date:
    """A day halfway through."""
    first, last = scenario.span.first.toordinal(), scenario.span.last.toordinal()
    return date.fromordinal((first + last) // 2)
