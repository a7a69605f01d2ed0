"""Merge the diagnostics about one unknown name into a single one that lists all its locations."""

import re
from collections.abc import Callable, Iterable
from dataclasses import replace

from sim.scenario.errors import Diagnostic, SourceLocation

_NO_SUCH = re.compile(r'there is no [a-z ]+ (".*")')
MAX_PLACES = 4
"""Maximum number of further locations listed. The rest are counted."""


def group_diagnostics(faults: Iterable[Diagnostic]) -> list[Diagnostic]:
    """Return the diagnostics file by file, with those about the same unknown name merged at the first location."""
    groups: dict[object, list[Diagnostic]] = {}
    for fault in faults:
        phrase = _NO_SUCH.search(fault.message)
        groups.setdefault((fault.severity, phrase.group(1)) if phrase and fault.place else fault, []).append(fault)
    merged = [_as_one(group) for group in groups.values()]
    return sorted(merged, key=file_order(merged))


def file_order(faults: Iterable[Diagnostic]) -> Callable[[Diagnostic], int]:
    """Return a sort key that puts the diagnostics of a file together, with the files in the order of their first one."""
    files = list(dict.fromkeys(fault.place and fault.place.file for fault in faults))
    return lambda fault: files.index(fault.place and fault.place.file)


def _as_one(group: list[Diagnostic]) -> Diagnostic:
    """Return the first diagnostic, with the other locations appended to its message."""
    first, *others = group
    places = list(dict.fromkeys(fault.place for fault in others if fault.place and fault.place != first.place))
    if not places:
        return first
    lines = list(dict.fromkeys(_short(place, first.place) for place in places))
    words = lines[:MAX_PLACES] if len(lines) <= MAX_PLACES else [*lines[:MAX_PLACES], f"{len(lines) - MAX_PLACES} more"]
    listed = " and ".join(filter(None, (", ".join(words[:-1]), words[-1])))
    return replace(first, message=f"{first.message} (also in {listed})")


def _short(place: SourceLocation, first: SourceLocation | None) -> str:
    """Format a further location, omitting the file if it is the same as the first."""
    where = f"line {place.line}"
    return where if first is not None and place.file == first.file else f"{place.file} {where}"
