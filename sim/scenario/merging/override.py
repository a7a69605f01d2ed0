"""`--set path=value`: replace one value of a scenario before it is checked.

The path consists of keys joined by dots, and the value is parsed as YAML. Overrides are validated like file content, and
errors point into the argument itself.
"""

from collections.abc import Iterable
from copy import deepcopy
from dataclasses import replace
from typing import Any

from sim.rules.world.parameters import PARAMETERS
from sim.scenario.errors import Diagnostic, ScenarioError, SourceLocation, did_you_mean, quote
from sim.scenario.merging.authorship import OPTION
from sim.scenario.merging.state_names import settle_states
from sim.scenario.migration.retired import RETIRED_PARAMETERS
from sim.scenario.migration.upgrade_keys import apply_changes, find_changes
from sim.scenario.models.bookmarks import ADDED_CRISIS
from sim.scenario.models.common import first_day_of
from sim.scenario.models.event_search import suggest_event
from sim.scenario.models.introspection import SCENARIO, Shape, describe_value
from sim.scenario.models.suggestions import remedy_for_unmodelled
from sim.scenario.reader.document import Document, KeyPath
from sim.scenario.reader.languages import LANGUAGE_CODES
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.reader.pair_keys import split_pair
from sim.scenario.reader.renamed_keys import follow_path
from sim.scenario.reader.strict_yaml import read_text
from sim.scenario.validation.pydantic_errors import dotted

FIXED = ("format", "include", "extends", "remove", "replace")
"""Keys that control how files are read. They cannot be overridden, because overrides apply after reading."""
NULLS = ("", "~", "null", "Null", "NULL")


def overridden(
    written: MergedSource, overrides: Iterable[str], applied: list[tuple[str, KeyPath]] | None = None
) -> list[Diagnostic]:
    """Apply `path=value` overrides in order and return their errors. An invalid override changes nothing.

    Each override is appended to `applied` with the path that it sets.
    """
    faults: list[Diagnostic] = []
    for text in overrides:
        try:
            path = _set(written, text)
            if applied is not None:
                applied.append((text, path))
        except ScenarioError as error:
            faults += error.faults
    return faults


def _set(written: MergedSource, text: str) -> KeyPath:
    """Apply one override and return its path. Raises ScenarioError."""
    name, sign, value = text.partition("=")
    if not sign or not name.strip():
        raise ScenarioError([_fault(text, 0, "bad-override", f"write {OPTION} path=value, not {quote(text)}")])
    document = _read_value(text, value)
    parts, data = _with_state_ids(written, name.split("."), document)
    path = _existing_path(written, text, parts)
    holder = _holder(written, text, path)
    apply_changes(find_changes(data, follow_path(path)[1], is_old=False))  # an older file's expectation may have old keys
    holder[int(path[-1]) if isinstance(holder, list) else path[-1]] = data
    _replace_origins(written, path, document)
    return path


def _with_state_ids(written: MergedSource, parts: list[str], document: Document) -> tuple[list[str], Any]:
    """Return an override's path and value with ids for the names of states, and add the neighbours that it names.

    Raises:
        ScenarioError: A name has two meanings.
    """
    data = deepcopy(document.data)
    for part in reversed(parts):
        data = {part: data}
    upper = MergedSource(data, {(): (Document(data, {(): document.place(())}, document.lines, {}), ())})
    settle_states(written, upper)
    if any(fault.severity == "error" for fault in upper.warnings):
        raise ScenarioError(upper.warnings)
    written.warnings += upper.warnings
    for depth in range(len(parts)):
        ((parts[depth], data),) = data.items()
    return parts, data


def _read_value(text: str, value: str) -> Document:
    """Parse the value, with source locations relative to the whole argument."""
    lead = len(text) - len(value)
    if value.strip() in NULLS:
        if not value.strip():
            raise ScenarioError([_fault(text, lead, "bad-override", "a value is missing after =; write null for none")])
        return Document(None, {(): SourceLocation(OPTION, 1, lead + 1)}, (text,), {})
    try:
        document = read_text(" " * lead + value, OPTION)
    except ScenarioError as error:
        raise ScenarioError([replace(fault, source_line=text) for fault in error.faults]) from None
    return Document(
        document.data, document.places, tuple(text.splitlines()), document.key_places, document.texts, document.doubts
    )


def _existing_path(written: MergedSource, text: str, parts: list[str]) -> KeyPath:
    """Resolve the argument's path. Each part must exist in the schema or, for ids, in the scenario."""
    path: KeyPath = ()
    column = 0
    for part in parts:
        shape = SCENARIO.at(path) or Shape(dict)
        key = _key(written, path, shape, part)
        if key is None:
            raise ScenarioError([_unknown(written, text, column, path, shape, part)])
        path = (*path, key)
        column += len(part) + 1
    return path


def _key(written: MergedSource, path: KeyPath, shape: Shape, part: str) -> str | int | None:
    """Return the key that a part of a path refers to, or None."""
    value = written.value(path)
    if isinstance(value, list):
        return int(part) if part.isdecimal() and int(part) < len(value) else None
    if not path and part in FIXED:
        return None
    if part in known_keys(written, path, shape) or (isinstance(value, dict) and part in value):
        return part
    return part if _may_be_new(written, path, shape, part) else None


def known_keys(written: MergedSource, path: KeyPath, shape: Shape) -> tuple[str, ...]:
    """Return the keys that may be set below a path."""
    if path == ("parameters",):
        return tuple(parameter.name for parameter in PARAMETERS)
    if len(path) == 3 and (path[0], path[2]) == ("organisations", "members"):
        return tuple(written.value(("states",)) or ())
    value = written.value(path)
    entries = value if isinstance(value, dict) else {}
    keys = [key for key in shape.key_names() if path or key not in FIXED]
    if entries and "value" in keys and "value" not in entries:
        keys = []  # a time series, whose only keys are dates
    return tuple(dict.fromkeys([*keys, *entries]))


def _may_be_new(written: MergedSource, path: KeyPath, shape: Shape, part: str) -> bool:
    """Return whether a key may be new: a pair of states, a date of a series, a question, a choice or a retired parameter."""
    if path == ("parameters",):
        return part in RETIRED_PARAMETERS
    if path == ("bookmarks",):
        return part == ADDED_CRISIS  # a game writes it
    if path == ("choices",):
        return True  # an unknown event is reported with the other references
    if path == ("questions",):
        return True
    states = written.value(("states",))
    if path == ("pairs",) and isinstance(states, dict):
        two = split_pair(part, states)
        return two is not None and f"{two[1]}-{two[0]}" not in (written.value(path) or {})
    if shape.child(part) is not None and isinstance(written.value(path), dict) and len(path) > 2:
        try:
            return bool(first_day_of(part))
        except ValueError:
            return False
    return False


def _holder(written: MergedSource, text: str, path: KeyPath) -> Any:
    """Return the mapping or list that contains a path's value, creating omitted mappings along the way."""
    node: Any = written.data
    column = 0
    for depth, part in enumerate(path[:-1]):
        if isinstance(node, dict) and node.get(str(part)) is None:
            node[part] = {}
        elif isinstance(node[part], str) and path[depth + 1] in LANGUAGE_CODES:  # type: ignore[bad-index]
            node[part] = {"en": node[part]}  # type: ignore[bad-index]
        node = node[part]  # type: ignore[bad-index]
        column += len(str(part)) + 1
        if not isinstance(node, dict | list):
            above = dotted(path[: depth + 1])
            message = f"{above} is {describe_value(node)}, which has no {quote(path[depth + 1])}: set {above} itself"
            raise ScenarioError([_fault(text, column, "unknown-path", message)])
    return node


def _replace_origins(written: MergedSource, path: KeyPath, document: Document) -> None:
    """Record the argument as the source of everything at and below the path."""
    for other in [other for other in written.origins if other[: len(path)] == path]:
        del written.origins[other]
    written.origins[path] = (document, path)


def _unknown(written: MergedSource, text: str, column: int, path: KeyPath, shape: Shape, part: str) -> Diagnostic:
    """Return the error for an unknown part of a path."""
    known = known_keys(written, path, shape)
    turned = "-".join(reversed(part.split("-")))
    if path in (("events",), ("choices",)) and isinstance(events := written.data.get("events"), dict):
        hint = suggest_event(part, events)
    else:
        hint = remedy_for_unmodelled((*path, part))
    hint = hint or did_you_mean(turned if path == ("pairs",) and turned in known else part, known)
    if hint is None and known:
        shown = ", ".join(known[:12]) + (", …" if len(known) > 12 else "")
        hint = f"there are {shown}"
    return _fault(text, column, "unknown-path", f"there is no {quote(part)} in {dotted(path)}", hint)


def _fault(text: str, column: int, key: str, message: str, suggestion: str | None = None) -> Diagnostic:
    """Return an error at a zero-based column of the argument."""
    return Diagnostic("error", key, SourceLocation(OPTION, 1, column + 1), message, suggestion, text)
