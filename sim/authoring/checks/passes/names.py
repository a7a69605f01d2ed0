"""Check references to things that exist but are unsuitable, such as an event without a crisis, and files never included."""

import re
from copy import deepcopy
from pathlib import Path

from sim.authoring.checks.context import LintContext
from sim.authoring.checks.finding import CERTAIN, LIKELY
from sim.scenario.errors import Diagnostic, ScenarioError, quote
from sim.scenario.merging.override import overridden
from sim.scenario.models.encoder import Lookup
from sim.scenario.models.introspection import fields_of
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.cache import read
from sim.scenario.reader.discovery import MAIN_FILE
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.validation.check_resources import check_choices
from sim.scenario.validation.context import ValidationContext
from sim.scenario.validation.references import reference_errors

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
    lookup = Lookup(view.scenario, view.names)
    gone = view.written.never  # inherited events that were dropped on purpose
    open_crises = gone | _with_a_crisis(view)
    put_choices = gone | {name for name in view.scenario.events if lookup.options(name)}
    for path, mapping in view.of_events:
        key = OF_A_CRISIS.get(str(path[-1]))
        name = mapping.get(key) if key else None
        if name in view.scenario.events and name not in open_crises:
            _tell(view, "no-crisis", (*path, str(key)), name)
        if path[-1] == "on" and (name := mapping.get("crisis")) in view.scenario.events:
            of_choice = mapping.get("what") == "option_chosen"
            if name not in (put_choices if of_choice else open_crises):
                _tell(view, "no-choice" if of_choice else "no-crisis", (*path, "crisis"), name)
    for path, text in view.gathered.with_brackets:
        for found in _ASKED.finditer(text):
            function, name = found.groups()
            key, fit = ("no-choice", put_choices) if function == "chosen" else ("no-crisis", open_crises)
            if name in view.scenario.events and name not in fit:
                _tell(view, key, path, name, (text, found.start(2)))


def _tell(view: LintContext, key: str, path: KeyPath, name: str, inside: tuple[str, int] | None = None) -> None:
    what = "offers no choice" if key == "no-choice" else "opens no crisis"
    view.tell(key, path, f"{name} {what}, so this has no effect", confidence=CERTAIN, inside=inside)


def _with_a_crisis(view: LintContext) -> set[str]:
    """Return the events that open a crisis, under `crisis` or through an effect, including those of options."""
    return {name for name, event in view.scenario.events.items() if event.crisis is not None} | {
        str(path[1])
        for path, _ in view.of_events
        if path[-1] in ("crisis", "war") and len(path) > 3 and path[2] == "do" and path[-2] != "on"
    }


def mandates_of_arbiters(view: LintContext) -> None:
    """Report mandates from an organisation that is not an arbiter."""
    for path, mapping in view.of_events:
        key = BY_AN_ARBITER.get(str(path[-1]), "")
        name = str(mapping.get(key))
        organisation = view.scenario.organisations.get(name)
        if organisation is not None and organisation.kind != "arbiter":
            message = f"{name} is of kind {organisation.kind}, and only an arbiter can grant a mandate"
            view.tell("no-arbiter", (*path, key), message, confidence=CERTAIN)


def verdicts_of_players(view: LintContext) -> None:
    """Report `end_game` effects for a state that is not playable."""
    for path, mapping in view.of_events:
        state = view.scenario.states.get(str(mapping.get("state"))) if path[-1] == "end_game" else None
        if state is not None and not state.playable:
            view.tell("not-playable", (*path, "state"), "this state is not playable, so no game ends", confidence=LIKELY)


def overrides_of_expectations(view: LintContext) -> None:
    """Report invalid `set` overrides in expectations."""
    for name, expect in view.scenario.expect.items():
        for index, text in enumerate(expect.set):
            changed = MergedSource(deepcopy(view.written.data), dict(view.written.origins))
            for fault in overridden(changed, [text]) or _forced_choice_errors(view, changed):
                path = ("expect", name, "set", index)
                view.tell(fault.key, path, fault.message, fault.suggestion, confidence=CERTAIN, severity="error")


def _forced_choice_errors(view: LintContext, changed: MergedSource) -> list[Diagnostic]:
    """Return the errors in the choices that an override has forced."""
    forced = changed.data.get("choices")
    written = forced.items() if isinstance(forced, dict) else ()
    added = {event: str(option) for event, option in written if view.scenario.choices.get(event) != option}
    review = ValidationContext(view.scenario.model_copy(update={"choices": added}), changed)
    check_choices(review)
    return review.faults + [fault for fault in reference_errors(changed) if fault.path[:1] == ("choices",)] if added else []


def files_not_included(view: LintContext) -> None:
    """Report scenario fragments in the folder that the main file does not include."""
    main, _ = view.written.origin(())
    path = Path(main.place(()).file)
    if path.name != MAIN_FILE:
        return
    included = main.data.get("include") or []
    for file in sorted(path.parent.glob("*.yaml")):
        if file.name != MAIN_FILE and file.name not in included and not _is_of_neighbours(view, file) and _is_a_part(file):
            message = f"{quote(file.name)} is in the folder but is not included, so it is ignored"
            view.tell("not-included", ("include",), message, f"add it: include: [{', '.join([*included, file.name])}]")


def _is_of_neighbours(view: LintContext, file: Path) -> bool:
    return file.absolute() == Path(view.written.neighbours_file)


def _is_a_part(file: Path) -> bool:
    """Return whether a file has only scenario sections as keys and is not a scenario itself."""
    try:
        data = read(file).data
    except ScenarioError:
        return False
    return isinstance(data, dict) and "format" not in data and set(data) <= set(fields_of(Scenario))
