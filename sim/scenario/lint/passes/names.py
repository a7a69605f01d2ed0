"""Check references to things that exist but are unsuitable, such as an event without a crisis, and files never included."""

import re
from pathlib import Path
from typing import Any

from sim.scenario.errors import ScenarioError, quote
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN, LIKELY, Finding
from sim.scenario.merging.authorship import file_of, files_in
from sim.scenario.merging.removals import NEVER
from sim.scenario.models.effects import bodies
from sim.scenario.models.encoder import Lookup
from sim.scenario.models.introspection import fields_of
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.cache import read
from sim.scenario.reader.discovery import ENDINGS, MAIN_FILE, shipped
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.main_files import NEIGHBOURS_FILE

OF_A_CRISIS = {
    "end_crisis": "of",
    "open_end": "of",
    "intensify": "of",
    "enlist": "of",
    "send_troops": "of",
    "mandate": "crisis",
    "ask_mandate": "crisis",
    "offer_peacekeepers": "crisis",
    "propose": "crisis",
}
"""Effects on the crisis of an event, and the key that names the event."""
BY_AN_ARBITER = {"mandate": "by", "ask_mandate": "of"}
"""Effects of an arbiter, and the key that names it."""
_ASKED = re.compile(r"\b(crisis_open|granted|chosen)\s*\(\s*([A-Za-z][A-Za-z0-9_-]*)\s*[,)]")


def events_for_what_they_are_not(view: LintContext) -> None:
    """Report effects, hooks and conditions that expect a crisis or a choice from an event that has none."""
    for path, mapping in view.of_events:
        if key := OF_A_CRISIS.get(str(path[-1])):
            _require(view, (*path, key), mapping.get(key), is_choice=False)
        if path[-1] == "on":
            _require(view, (*path, "crisis"), mapping.get("crisis"), mapping.get("what") == "option_chosen")
    for path, text in view.gathered.with_brackets:
        for found in _ASKED.finditer(text):
            _require(view, path, found[2], found[1] == "chosen", (text, found.start(2)))


def _require(view: LintContext, path: KeyPath, name: Any, is_choice: bool, inside: tuple[str, int] | None = None) -> None:
    """Report an event that lacks the choice or the crisis for which it is named, unless it was dropped on purpose."""
    if name not in view.scenario.events or view.scenario.events[name].when == NEVER["when"]:
        return
    if is_choice and not Lookup(view.scenario, view.names).options(name):
        hint = "name the event that offers the choice"
        view.tell("no-choice", path, f"{name} offers no choice, so this has no effect", hint, confidence=CERTAIN, inside=inside)
    elif not is_choice and not _opens_a_crisis(view, name):
        hint = "name the event that opens the crisis"
        view.tell("no-crisis", path, f"{name} opens no crisis, so this has no effect", hint, confidence=CERTAIN, inside=inside)


def _opens_a_crisis(view: LintContext, name: str) -> bool:
    """Return whether an event opens a crisis, under `crisis` or through an effect, including those of options."""
    event = view.scenario.events[name]
    return event.crisis is not None or any(body.key in ("crisis", "war") for body in bodies(event.do))


def mandates_of_arbiters(view: LintContext) -> None:
    """Report mandates from an organisation that is not an arbiter."""
    for path, mapping in view.of_events:
        key = BY_AN_ARBITER.get(str(path[-1]), "")
        name = str(mapping.get(key))
        organisation = view.scenario.organisations.get(name)
        if organisation is not None and organisation.kind != "arbiter":
            message = f"{name} is of kind {organisation.kind}, and only an arbiter can grant a mandate"
            view.tell("no-arbiter", (*path, key), message, "name an organisation of kind arbiter", confidence=CERTAIN)


def verdicts_of_players(view: LintContext) -> None:
    """Report `end_game` effects for a state that is not playable."""
    for path, mapping in view.of_events:
        state = view.scenario.states.get(str(mapping.get("state"))) if path[-1] == "end_game" else None
        if state is not None and not state.playable:
            view.tell("not-playable", (*path, "state"), "this state is not playable, so no game ends", confidence=LIKELY)


def files_not_included(view: LintContext) -> None:
    """Report the parts of a scenario that lie beside its main file, or a parent's, and are neither included nor extended."""
    used = {Path(name).absolute() for name in files_in(layer.written for layer in view.layers)}
    for own in (layer.written for layer in view.layers):
        main = Path(file_of(own, ()))
        if main.name != MAIN_FILE or (view.is_examined is not None and not view.is_examined(str(main))):
            continue
        included = own.data.get("include") or []
        for file in sorted(one for ending in ENDINGS for one in main.parent.glob(f"*{ending}")):
            is_for_variants = file.name == NEIGHBOURS_FILE and own.data.get("id") in shipped()  # also in a copy of that world
            if file.name not in included and file.absolute() not in used and not is_for_variants and _is_a_part(file):
                message = f"include: {quote(file.name)} is in the folder but is not included, so it would be ignored"
                hint = f"add it: include: [{', '.join([*included, file.name])}], or move it elsewhere"
                view.findings.append(Finding(own.fault("not-included", ("include",), message, hint, severity="warning"), LIKELY))


def _is_a_part(file: Path) -> bool:
    """Return whether a file has only scenario sections as keys and is not a scenario itself."""
    try:
        data = read(file).data
    except ScenarioError:
        return False
    return isinstance(data, dict) and bool(data) and "format" not in data and set(data) <= set(fields_of(Scenario))
