"""Validate and compile a merged scenario, finding as many of its errors as one pass can."""

import copy
from typing import NamedTuple

from sim.scenario.bytecode.compile_cards import compile_cards
from sim.scenario.bytecode.compile_script import Script, compile_script
from sim.scenario.bytecode.question_times import with_question_times
from sim.scenario.errors import Diagnostic, ScenarioError
from sim.scenario.merging.hidden_events import add_hidden_events
from sim.scenario.merging.implied_pieces import implied_pieces, with_pieces
from sim.scenario.merging.misfits import leave_out_misfits
from sim.scenario.merging.removals import NEVER
from sim.scenario.models.card_logic.card_events import PREFIX, is_in_trigger_event
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.reader.text_files import MAX_FAULTS
from sim.scenario.sitting_rulers import with_sitting_rulers
from sim.scenario.start_dates import with_beginnings
from sim.scenario.validation.check_borders import check_borders
from sim.scenario.validation.check_events import check_dates
from sim.scenario.validation.check_meanings import check_questions
from sim.scenario.validation.checks import consistency_errors
from sim.scenario.validation.context import ValidationContext
from sim.scenario.validation.pydantic_errors import invalid_paths, validated
from sim.scenario.validation.references import reference_errors

MAX_REPAIRS = 6
"""How often invalid values are taken out. Taking one out can make the entry that holds it invalid in turn."""


class Diagnosis(NamedTuple):
    """The diagnostics, the scenario and its names if its structure is valid, and its script if that compiles."""

    faults: list[Diagnostic]
    scenario: Scenario | None = None
    names: Names | None = None
    script: Script | None = None


def diagnose(written: MergedSource, own: MergedSource | None) -> Diagnosis:
    """Check a scenario whose shorthand is expanded.

    Args:
        written: The merged data. Hidden events are added to it, and inherited parts that no longer fit are dropped.
        own: What the scenario itself writes, if it extends others.
    """
    while True:
        add_hidden_events(written)
        found = _diagnose(written)
        faults = [fault for fault in found.faults if not is_in_trigger_event(fault.path)]
        if any(fault.severity == "error" for fault in faults):  # an error in a trigger is repeated in its hidden events
            found = found._replace(faults=faults)
        if own is None or not leave_out_misfits(written, own, found.faults):
            return found
        for name in [name for name in written.never if name.startswith(PREFIX)]:
            written.drop(("events", name))
            written.never.discard(name)


def _diagnose(written: MergedSource) -> Diagnosis:
    scenario, faults = validated(written)
    if any(fault.key == "unknown-format" for fault in faults):
        return Diagnosis(faults)
    unknown = reference_errors(written)
    if scenario is None:
        # A card's error is repeated in its hidden events, under a name that the author has never seen.
        faults = [fault for fault in faults if not _is_hidden(fault.path)] or faults
        return Diagnosis(faults + unknown + (_errors_in_the_rest(written) if len(faults) < MAX_FAULTS else []))
    scenario = with_sitting_rulers(with_beginnings(scenario))
    while True:
        names = Names.of(scenario)
        scenario = with_question_times(scenario, names)
        check_questions(review := ValidationContext(scenario, written), names)
        inconsistent = consistency_errors(review)
        script, errors = _compiled(scenario, names, written)
        if not (pieces := implied_pieces(scenario, inconsistent + errors)):
            return Diagnosis(faults + unknown + inconsistent + errors, scenario, names, script)
        scenario = with_pieces(scenario, pieces)


def _is_hidden(path: KeyPath) -> bool:
    return path[:1] == ("events",) and str(path[1:2] and path[1]).startswith(PREFIX)


def _compiled(scenario: Scenario, names: Names, written: MergedSource) -> tuple[Script | None, list[Diagnostic]]:
    """Return the script, or None, and the errors in the script and the cards."""
    script, faults = None, []
    try:
        script = compile_script(scenario, names, written)
    except ScenarioError as error:
        faults += error.faults
    try:
        compile_cards(scenario, names, written)
    except ScenarioError as error:
        faults += error.faults
    return script, faults


def _errors_in_the_rest(written: MergedSource) -> list[Diagnostic]:
    """Return the errors in the conditions, effects, dates and borders of a scenario whose structure is invalid elsewhere.

    The invalid values are taken out of a copy. An error that mentions one of them may be a consequence, and is not reported.
    """
    rest, gone = MergedSource(copy.deepcopy(written.data), dict(written.origins), written.never), set[KeyPath]()
    for _ in range(MAX_REPAIRS):
        scenario, paths = invalid_paths(rest)
        if scenario is not None:
            break
        paths = list(dict.fromkeys(_existing(rest, path) for path in paths))
        gone |= {*paths}
        for path in paths:
            _take_out(rest, path)
        if any(path[:1] in ((), ("span",)) or (path[0] in ("states", "organisations") and len(path) < 3) for path in gone):
            return []
    else:
        return []
    review = ValidationContext(scenario, written)
    check_dates(review)
    check_borders(review)
    faults = review.faults + _compiled(scenario, Names.of(scenario), written)[1]
    faults = [fault for fault in faults if not implied_pieces(scenario, [fault])]
    if any(len(path) == 1 for path in gone):  # a whole section is missing, perhaps under a misspelt name
        faults = [fault for fault in faults if not fault.key.startswith("unknown-")]
    entries, words = {path[:2] for path in gone}, {str(path[-1]) for path in gone} | {str(path[1]) for path in gone if path[1:]}
    return [
        fault
        for fault in faults
        if fault.severity == "error"
        and fault.path[:2] not in entries
        and words.isdisjoint(fault.message.replace('"', " ").split())
        and not (fault.key in ("unknown-place", "unknown-town") and any(path[0] != "cards" for path in gone))
    ]


def _existing(written: MergedSource, path: KeyPath) -> KeyPath:
    """Return the path of the nearest key of a mapping at or above a path."""
    while path and not (isinstance(holder := written.value(path[:-1]), dict) and path[-1] in holder):
        path = path[:-1]
    return path


def _take_out(written: MergedSource, path: KeyPath) -> None:
    """Delete a key. A card is deleted as a whole, and an event is replaced by one that never happens."""
    if not path or _existing(written, path) != path:
        return
    if len(path) >= 2 and path[0] == "events":
        written.data["events"][path[1]] = dict(NEVER)
    elif len(path) >= 2 and path[0] == "cards":
        written.data["cards"].pop(path[1])
    else:
        del written.value(path[:-1])[path[-1]]
