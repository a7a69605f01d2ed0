"""Validate source data as a `Scenario`, and translate Pydantic's errors into readable diagnostics.

Each mistake yields one diagnostic: a misspelt required key is not reported as both an unknown key and a missing one.
"""

import re
import unicodedata
from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from pydantic import ValidationError

from sim.scenario.errors import ID_RULE, Diagnostic, did_you_mean, list_briefly, nearest, quote
from sim.scenario.models.common import UNKNOWN_WORD
from sim.scenario.models.event_search import suggest_event
from sim.scenario.models.introspection import SCENARIO, Shape, describe_value
from sim.scenario.models.schema import Scenario
from sim.scenario.models.suggestions import (
    id_called,
    remedy_for_day,
    remedy_for_key,
    remedy_for_length,
    remedy_for_period,
    remedy_for_position,
    remedy_for_range,
    remedy_for_rule,
    remedy_for_value,
)
from sim.scenario.reader.discovery import MAIN_FILE
from sim.scenario.reader.document import IDENTIFIER, KeyPath
from sim.scenario.reader.formats import FORMAT
from sim.scenario.reader.languages import LANGUAGE_CODES
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.reader.renamed_keys import GUARDED, KINDS, follow_path
from sim.scenario.reader.text_files import MAX_FAULTS
from sim.scenario.unmodelled import remedy_for_nuclear
from sim.utils.command_lines import quote_word

KEY_MARK = "[key]"
"""The suffix of a Pydantic error location when the key, not the value, is invalid."""
A_DAY = "a date is written"
"""The start of the message for a malformed date."""
MISSING, EXTRA = "missing", "extra_forbidden"
"""Pydantic error types."""
NAMES_AN_EVENT = ("event", "after", "crisis", "of", "fight")
"""The keys whose value is the id of an event."""
MAX_DESCRIBED = 10 * MAX_FAULTS
"""Further errors are only counted, since finding a remedy for each of many thousands would take minutes."""


class ValidationIssue(NamedTuple):
    """A Pydantic error: its type, its data path, whether it concerns the key, its message and a suggestion."""

    sort: str
    path: KeyPath
    about_key: bool
    words: str
    hint: str | None = None


def validated(written: MergedSource) -> tuple[Scenario | None, list[Diagnostic]]:
    """Return the scenario and no errors, or None and all structural errors."""
    fault = _format_fault(written)
    if fault is not None:
        return None, [fault]
    try:
        return Scenario.model_validate(written.data), []
    except ValidationError as error:
        return None, _faults(written, error)


def invalid_paths(written: MergedSource) -> tuple[Scenario | None, list[KeyPath]]:
    """Return the scenario and no paths, or None and the paths of the values that are invalid or missing."""
    try:
        return Scenario.model_validate(written.data), []
    except ValidationError as error:
        return None, [_complaint(written.data, found).path for found in error.errors(include_url=False, include_input=False)]


def _format_fault(written: MergedSource) -> Diagnostic | None:
    """Return an error if the file has another format version, in which case nothing else can be validated."""
    found = written.data.get("format", FORMAT)
    if type(found) is int and found == FORMAT:
        return None
    if type(found) is int and 0 <= found < FORMAT:
        message = f"format {found} is older than this version, which reads formats 1 to {FORMAT}"
        document, inside = written.inside(("format",))
        file = document.place(inside).file.removesuffix(f"/{MAIN_FILE}")
        hint = f"`article4 upgrade {quote_word(file)}` converts it and preserves comments and layout"
        return written.fault("unknown-format", ("format",), message, hint)
    message = f"format must be from 1 to {FORMAT}, not {describe_value(found)}: this version reads no other"
    newer = isinstance(found, int) and found > FORMAT
    hint = "it was written for a newer Article 4: install a newer one" if newer else f"write {FORMAT}"
    return written.fault("unknown-format", ("format",), message, hint)


def _faults(written: MergedSource, error: ValidationError) -> list[Diagnostic]:
    """Convert Pydantic's errors to diagnostics in source order, up to `MAX_FAULTS`."""
    complaints = [_complaint(written.data, found) for found in error.errors(include_url=False, include_input=False)]
    roots = _roots(complaints)
    faults = _mapping_faults(written, roots)
    others = [one for one in roots if one.sort not in (MISSING, EXTRA)]
    unseen = len(others[MAX_DESCRIBED:])
    faults += [_fault(written, one) for one in others[:MAX_DESCRIBED]]
    faults.sort(key=lambda fault: _order(written, fault))
    if len(faults) > MAX_FAULTS:
        message = f"{len(faults) + unseen - MAX_FAULTS} more errors are not shown"
        faults[MAX_FAULTS:] = [written.fault("too-many-faults", (), message)]
    return faults


def _order(written: MergedSource, fault: Diagnostic) -> tuple[bool, str, int, int]:
    """Return the sort key of a diagnostic: the main file first, then by file, line and column."""
    if fault.place is None:
        return False, "", 0, 0
    return fault.place.file != written.where(()).rpartition(" line ")[0], fault.place.file, fault.place.line, fault.place.column


def _roots(complaints: Iterable[ValidationIssue]) -> list[ValidationIssue]:
    """Return the root causes, dropping duplicates and errors below a value or key that is itself invalid.

    A missing key does not suppress errors in its siblings.
    """
    found = {(one.path, one.about_key, one.sort == MISSING): one for one in complaints}
    at_fault = {one.path for one in found.values() if one.sort != MISSING}
    bad_keys = {one.path for one in found.values() if one.about_key or one.sort == EXTRA}
    if ("include",) in at_fault:  # the missing sections may be in the file that was meant
        found = {key: one for key, one in found.items() if one.sort != MISSING or len(one.path) > 1}
    roots = []
    for one in found.values():
        above = {one.path[:length] for length in range(len(one.path))}
        on_a_bad_key = one.path in bad_keys and not one.about_key and one.sort != EXTRA
        if not above & at_fault and not on_a_bad_key:
            roots.append(one)
    return roots


def _mapping_faults(written: MergedSource, roots: Iterable[ValidationIssue]) -> list[Diagnostic]:
    """Return the errors for missing and unknown keys, pairing a misspelt key with the missing one as a single error."""
    missing: dict[KeyPath, list[str]] = {}
    extra: dict[KeyPath, list[str]] = {}
    for one in roots:
        if one.sort in (MISSING, EXTRA):
            (missing if one.sort == MISSING else extra).setdefault(one.path[:-1], []).append(str(one.path[-1]))
    faults = []
    for path in dict.fromkeys((*missing, *extra)):
        lacking, unknown = missing.get(path, []), extra.get(path, [])
        if unknown and _is_foreign(written, path, lacking):
            shape = SCENARIO.at(path)
            message = f"{dotted(path)} lacks {_quoted(lacking)}: it must be {shape.needed() if shape else 'another mapping'}"
            faults.append(written.fault("wrong-type", path, message, at_key=True))
            continue
        for name in unknown:
            meant = nearest(name, lacking, 1) or (lacking if len(lacking) == len(unknown) == 1 else ())
            lacking = [other for other in lacking if other not in meant]
            faults.append(_unknown_key(written, (*path, name), meant[0] if meant else None))
        if lacking:
            faults.append(_missing(written, path, lacking))
    return faults


def _is_foreign(written: MergedSource, path: KeyPath, lacking: list[str]) -> bool:
    """Return whether a mapping has none of its several required keys, which suggests that it is the wrong kind of value."""
    value, shape = written.value(path), SCENARIO.at(path)
    needed = [name for name in shape.key_names() if (child := shape.child(name)) and child.required] if shape else []
    return len(needed) > 1 and isinstance(value, dict) and not any(name in value for name in needed) and len(lacking) > 1


def _quoted(names: Iterable[str]) -> str:
    """Format key names for a message: `the key "gdp"`, `the keys "name" and "gdp"`."""
    *others, last = (quote(name) for name in names)
    return f"the keys {', '.join(others)} and {last}" if others else f"the key {last}"


def _complaint(data: Mapping[str, Any], found: Mapping[str, Any]) -> ValidationIssue:
    """Convert a Pydantic error to a `ValidationIssue`, dropping the union tags from its location."""
    node: Any = data
    path: list[str | int] = []
    *inner, last = found["loc"] or ("",)
    for part in (*inner, last):
        is_item = isinstance(node, list) and isinstance(part, int) and part < len(node)
        if is_item or (isinstance(node, dict) and part in node):
            node = node[part]
            path.append(part)
    sort = found["type"]
    if sort == MISSING and isinstance(last, int):
        sort = "too_short"  # a missing item of a fixed-length list
    elif sort == MISSING:
        path.append(last)
    context = found.get("ctx", {})
    return ValidationIssue(sort, tuple(path), last == KEY_MARK, str(context.get("error") or found["msg"]), context.get("hint"))


def _fault(written: MergedSource, complaint: ValidationIssue) -> Diagnostic:
    """Return the diagnostic for an invalid key or value."""
    if complaint.about_key:
        return _bad_key(written, complaint, SCENARIO.at(complaint.path[:-1]))
    return _bad_value(written, complaint)


def _unknown_key(written: MergedSource, path: KeyPath, meant: str | None) -> Diagnostic:
    """Return the error for an unknown key. `meant` is the missing key that it probably stands for."""
    name = follow_path(path[:-1])[1]
    shape, kind = SCENARIO.at(path[:-1]), KINDS.get(name)
    if kind is not None and (current := kind.renamed.get(str(path[-1]))) and current in written.value(path[:-1]):
        message = f"{quote(path[-1])} is an older name of {quote(current)}, which is given too"
        return written.fault("duplicate-key", path, message, f"write one `{current}`", at_key=True)
    known = (meant,) if meant else shape.key_names() if shape else ()
    suggestion = remedy_for_key(written, path, shape) or did_you_mean(path[-1], known)
    if kind is not None and path[-1] in kind.renamed:
        suggestion = f"that is an older name of `{kind.renamed[str(path[-1])]}`: run `article4 upgrade`"
    elif kind is not None and (path[-1] in kind.dropped or (path[-1] == "past" and name in GUARDED)):
        suggestion = "that is a key of an older format: run `article4 upgrade`"
    if suggestion is None:
        suggestion = f"{quote(meant)} is missing" if meant else f"it may have {list_briefly(known)}"
    noun = shape.noun() if shape else "this mapping"
    return written.fault("unknown-key", path, f"{noun} has no key {quote(path[-1])}", suggestion, at_key=True)


def _missing(written: MergedSource, path: KeyPath, names: list[str]) -> Diagnostic:
    """Return the error for missing required keys."""
    shape = SCENARIO.at((*path, names[0]))
    needed = f": {shape.needed()}" if shape and len(names) == 1 else ""
    needed = needed.replace(", ".join(shape.choices()), list_briefly(shape.choices())) if shape else needed
    return written.fault(
        "missing-key", path, f"{dotted(path)} lacks {_quoted(names)}{needed}", _in_the_other_list(written, path), at_key=True
    )


def _in_the_other_list(written: MergedSource, path: KeyPath) -> str | None:
    """Suggest where to change a town that the state has in its other list of towns."""
    other = {"towns": "front_towns", "front_towns": "towns"}.get(str(path[2])) if len(path) == 4 else None
    is_there = other is not None and written.value((*path[:2], other, path[3])) is not None
    return f"{path[1]} has {path[3]} under `{other}`: change it there" if is_there else None


def _bad_key(written: MergedSource, complaint: ValidationIssue, shape: Shape | None) -> Diagnostic:
    """Return the error for a key that is not an allowed word, a valid id or a valid date."""
    path, key = complaint.path, complaint.path[-1]
    choices = shape.key_names() if shape else ()
    if complaint.sort == "string_pattern_mismatch":
        return written.fault("bad-id", path, f"{quote(key)} is not a valid id", ID_RULE, at_key=True)
    if complaint.sort == "literal_error" and tuple(choices) == LANGUAGE_CODES:
        suggestion = remedy_for_key(written, path, shape) or "a language is a two-letter code of ISO 639-1, such as en, ru or de"
        return written.fault("unknown-key", path, f"{dotted(path[:-1])} has no key {quote(key)}", suggestion, at_key=True)
    if complaint.sort == "literal_error":
        suggestion = remedy_for_key(written, path, shape) or did_you_mean(key, choices) or f"one of {list_briefly(choices)}"
        return written.fault("unknown-key", path, f"{dotted(path[:-1])} has no key {quote(key)}", suggestion, at_key=True)
    if complaint.sort == UNKNOWN_WORD:
        return written.fault("unknown-name", path, f"{dotted(path[:-1])}: {complaint.words}", complaint.hint, at_key=True)
    hint = remedy_for_day(key) if "by a year or a date" in complaint.words else None
    return written.fault("bad-key", path, f"{quote(key)} is not allowed here: {complaint.words}", hint, at_key=True)


def _bad_value(written: MergedSource, complaint: ValidationIssue) -> Diagnostic:
    """Return the error for a value that has the wrong type, is out of range or fails a validator."""
    path = complaint.path
    value = written.value(path)
    shape = SCENARIO.at(path)
    if isinstance(value, str) and value.startswith("members(") and complaint.sort in ("list_type", "string_pattern_mismatch"):
        message = f"{dotted(path)}: {quote(value)} changes during a run, so only a condition or an event's `for` can use it"
        return written.fault("bad-id", path, message, "name the states, or a group of them")
    if complaint.sort == UNKNOWN_WORD:
        message = f"{dotted(path)}: {complaint.words}"
        return written.fault("unknown-name", path, message, complaint.hint, at_key=isinstance(value, dict))
    if complaint.sort == "value_error":
        inside = (*path, *_named_last(complaint.words, value))
        is_day = complaint.words.startswith(A_DAY) or "day of the Gregorian calendar" in complaint.words
        hint = remedy_for_day(value) if is_day else remedy_for_rule(complaint.words, value)
        hint = hint or _inherited_event(written, path)
        return written.fault("bad-value", inside, f"{dotted(path)}: {complaint.words}", hint, at_key=isinstance(value, dict))
    if complaint.sort == "string_pattern_mismatch":
        called = id_called(written, str(value), ("states", "organisations", "units", "bases"))
        if path[-1] in NAMES_AN_EVENT:
            called = suggest_event(value, written.mapping("events")) or called
        if path[0] == "states" and path[-2:-1] == ("via",):
            state = MergedSource(written.value(path[:2]))
            called = id_called(state, str(value), ("towns", "front_towns")) or called
        if IDENTIFIER.fullmatch(plain := unicodedata.normalize("NFKC", str(value))):
            called = f"it has letters that only look like plain ones: write {plain}"
        return written.fault("bad-id", path, f"{dotted(path)}: {quote(value)} is not a valid id", called or ID_RULE)
    choices = (shape.choices() or (item.choices() if (item := shape.child(0)) else ())) if shape else ()
    if complaint.sort == "literal_error" and isinstance(value, str):
        is_number_too = shape is not None and any(way.annotation is float for way in shape.alternatives())
        other = remedy_for_value(shape, value) or f"write {shape.needed()}" if shape and is_number_too else None
        suggestion = remedy_for_nuclear(value) or did_you_mean(value, choices) or other or f"one of {list_briefly(choices)}"
        return written.fault("unknown-name", path, f"{dotted(path)} cannot be {quote(value)}", suggestion)
    needed = complaint.words if complaint.sort == "wrong_sort" or shape is None else shape.needed()
    needed = needed.replace(", ".join(choices), list_briefly(choices))
    key = "out-of-range" if "than_equal" in complaint.sort else "wrong-type"
    if complaint.sort in ("too_short", "too_long"):
        limit = "".join(re.findall(r"at (?:least|most) [0-9]+", complaint.words))
        if isinstance(value, dict | list) and value and limit and not re.match(r"a list of \d", needed):
            verb, noun = "may have" if "most" in limit else "needs", "entries" if isinstance(value, dict) else "items"
            excess = len(value) - int(limit.split()[-1])
            hint = f"remove {excess}" if excess > 0 else f"add {-excess}"
            return written.fault("wrong-length", path, f"{dotted(path)} {verb} {limit} {noun}, and has {len(value)}", hint)
        key, found = "wrong-length", f"{len(value)} item{'s' * (len(value) > 1)}" if value else "empty"
        hint = remedy_for_length(written, path) if needed == "a list of 2 items" else None
        return written.fault(key, path, f"{dotted(path)} must be {needed}, not {found}", hint)
    hint = remedy_for_range(written, path) if key == "out-of-range" else None
    if shape is not None and key == "wrong-type":
        hint = remedy_for_position(written, path) or remedy_for_period(path, value) or remedy_for_value(shape, value)
    return written.fault(key, path, f"{dotted(path)} must be {needed}, not {describe_value(value)}", hint)


def _inherited_event(written: MergedSource, path: KeyPath) -> str | None:
    """Suggest the inherited event that an entry was meant to change, if it is too incomplete to be a new one."""
    event = written.value(path)
    if len(path) != 2 or path[0] != "events" or "extends" not in written.data or not isinstance(event, dict):
        return None
    if event.keys() & {"at", "after", "on", "when", "hazard"} and event.keys() & {"do", "crisis"}:
        return None
    meant = suggest_event(path[1], {name: one for name, one in written.mapping("events").items() if name != path[1]})
    return meant and f"to change an inherited event, use its id: {meant}"


def _named_last(words: str, value: Any) -> KeyPath:
    """Return the last key of a mapping that its error message mentions, as the most useful place for the caret."""
    named = [word for word in re.findall(r"[a-z_]+", words) if isinstance(value, dict) and word in value]
    return tuple(named[-1:])


def dotted(path: KeyPath) -> str:
    """Format a path as in `--set` (`states.KGZ.stability`), or as `the scenario` if it is empty."""
    text = ".".join(str(part) for part in path)
    if len(text) > 120:
        text = text[:119] + "…"
    return text or "the scenario"
