"""Create a new scenario folder with its JSON Schema: a small standalone scenario, or one that extends another.

A parent that is not shipped is copied into the new folder, because a scenario reads nothing outside its folder and must be
shareable as a whole.
"""

import json
import re
import shutil
from datetime import date, timedelta
from pathlib import Path
from typing import TYPE_CHECKING, NamedTuple

from sim.scenario.errors import ID_RULE, Diagnostic, ScenarioError, quote
from sim.scenario.reader.discovery import MAIN_FILE, SCHEMA_FILE, find, path_named, scenario_folder
from sim.scenario.reader.document import IDENTIFIER
from sim.utils.atomic_files import copy_atomically, write_atomically

if TYPE_CHECKING:
    from sim.scenario.models.schema import Scenario


LEAD = 61
"""The days from the start of a new what-if to its crisis."""


class CreatedScenario(NamedTuple):
    """The folder and the files that were created."""

    folder: Path
    files: tuple[Path, ...]
    notes: tuple[str, ...] = ()
    """Notes on data missing from the tables and the defaults used instead."""


def create_scenario(name: str, parent: str | None, folder: Path) -> CreatedScenario:
    """Create a new scenario in `folder/name`.

    Args:
        name: The scenario's id, or a path that ends in it.
        parent: The scenario to extend, or None for a standalone one.
        folder: The directory in which to create it.

    Raises:
        ScenarioError: The name is not a valid id, the folder already exists, or the parent does not load.
    """
    target = _new_folder(name, folder)
    copies: dict[Path, Path] = {}
    if parent is None:
        text = _alone(target.name)
    else:
        given, copies, scenario = _within_reach(parent)
        text = _extending(target.name, scenario, given)
    files = {target / MAIN_FILE: text, target / SCHEMA_FILE: _schema()}
    _write_folder(target, files, {target / place: original for place, original in copies.items()})
    return CreatedScenario(target, (*files, *(target / place for place in copies)))


def begin_from_tables(
    name: str,
    tables: tuple[Path, Path | None, Path | None],
    span: str | None,
    folder: Path,
    focus: str | None = None,
    encoding: str | None = None,
) -> CreatedScenario:
    """Create a scenario from tables of states, pairs and alliances. On a ScenarioError nothing is written."""
    from sim.authoring.table_import.world import Tables, files_of  # deferred: slow to import and needed only here

    target = _new_folder(name, folder)
    texts, notes = files_of(target.name, Tables(*tables), span, focus, encoding)
    _write_folder(target, {target / file: text for file, text in {**texts, SCHEMA_FILE: _schema()}.items()}, {})
    return CreatedScenario(target, tuple(target / file for file in texts), tuple(notes.lines()))


def _write_folder(folder: Path, texts: dict[Path, str], copies: dict[Path, Path]) -> None:
    """Create a folder with texts and copies of files. On failure it is removed, so that the command can be repeated."""
    folder.mkdir(parents=True)
    try:
        for path, text in texts.items():
            write_atomically(path, text.encode())
        for path, original in copies.items():
            path.parent.mkdir(parents=True, exist_ok=True)
            copy_atomically(original, path)
    except BaseException:
        shutil.rmtree(folder, ignore_errors=True)
        raise


def _schema() -> str:
    """Return the shipped JSON Schema, for the author's editor."""
    return (scenario_folder() / SCHEMA_FILE).read_text(encoding="utf-8")


def _new_folder(name: str, folder: Path) -> Path:
    """Return the path of a new scenario. Raises ScenarioError if its last part is not a valid id or it already exists."""
    last = Path(name).name or name
    if not IDENTIFIER.fullmatch(last):
        raise ScenarioError([Diagnostic("error", "bad-id", None, f"{quote(last)} is not a valid id", ID_RULE)])
    target = folder / name
    if target.exists():
        hint = "choose another name, or another folder with --into"
        raise ScenarioError([Diagnostic("error", "bad-id", None, f"{quote(str(target))} already exists", hint)])
    return target


def _within_reach(parent: str) -> tuple[str, dict[Path, Path], "Scenario"]:
    """Return a parent's `extends` value, the files to copy for it (destination to source), and the parent scenario.

    Raises ScenarioError if the parent does not load.
    """
    from sim.scenario.load import examine, without_cards  # deferred: slow to import, and needed only with a parent

    main, home = find(parent).resolve(), scenario_folder().resolve()
    if main.is_relative_to(home):
        return (main.parent.name if main.name == MAIN_FILE else main.stem), {}, without_cards(parent)
    if path_named(parent) != Path(parent):  # installed, so it needs no copy
        return parent, {}, without_cards(parent)
    from sim.authoring.pack import texts_of  # deferred: it imports NumPy

    examined = examine(parent)
    if examined.loaded is None:
        raise ScenarioError(examined.faults)
    folder = Path(examined.loaded.scenario.id)
    copies = {folder / place: path for place, path in texts_of(examined, main).items()}
    return (folder / main.name).as_posix(), copies, examined.loaded.scenario


def _template(name: str) -> str:
    """Return the text of a template."""
    return (Path(__file__).with_name("templates") / name).read_text(encoding="utf-8")


def _alone(name: str) -> str:
    """Return the text of a standalone scenario."""
    return _template("alone.yaml").replace("NAME", name)


def _extending(name: str, scenario: "Scenario", given: str) -> str:
    """Return the text of a scenario that adds a crisis to its parent. `given` is the `extends` value."""
    last = min(scenario.span.last, scenario.diverges or date.max)
    start = scenario.start or (last - (last - scenario.span.first) / 10).replace(day=1)
    day = min(scenario.span.last, max(start, scenario.span.first) + timedelta(days=LEAD))
    target, enemy = _parties(scenario, day)
    crisis = f"kind: aggression, target: {target}, by: {enemy}" if enemy else f"kind: insurgency, target: {target}"
    words = {
        "NAME": name,
        "PARENT": given if re.fullmatch(r"[\w./-]+", given) else json.dumps(given, ensure_ascii=False),
        "TITLE": " ".join(scenario.title.get("en", scenario.id).split()),
        "START": str(start),
        "TARGET": target,
        "DAY": str(day),
        "CRISIS": crisis,
    }
    text = _template("extending.yaml")
    text = text if start > scenario.span.first else re.sub(r"start: .*\n", "", text)
    # In one pass, because a title such as "THE LAST DAY" contains these words itself.
    return re.sub(rf"\b(?:{'|'.join(words)})\b", lambda match: words[match[0]], text)


def _parties(scenario: "Scenario", day: date) -> tuple[str, str]:
    """Return a small member to attack on a day, and its smallest stronger neighbour that may do so, or ""."""
    from sim.scenario.models.series import knots, value_on  # deferred, as above

    def army(state: str) -> float:
        return value_on(knots(scenario.states[state].active_military, scenario.span.first.toordinal()), day.toordinal())

    seats = scenario.organisations[scenario.focus].members
    present = {id: one for id, one in scenario.states.items() if one.territory and (one.appears or day) <= day}
    members = sorted(present.keys() & seats, key=lambda id: ("dues_share" not in seats[id].model_fields_set, army(id), id))
    attackers = {id for id, one in present.items() if id not in seats and day < (one.troops_at_home or date.max)}
    for member in members:
        neighbours = [id for id, one in present.items() if id in present[member].neighbours or member in one.neighbours]
        if outsiders := [id for id in neighbours if id in attackers and army(id) > army(member)]:
            return member, min(outsiders, key=army)
    return next(iter(members), next(iter(scenario.states))), ""
