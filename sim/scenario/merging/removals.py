"""Handle inherited content that refers to something an extending scenario has dropped.

Narrowing the span or removing one event should be a single change for the author. Inherited measures, objectives and expectations
that depend on a dropped event are dropped too. Inherited events that merely mention it stay, and for them it is replaced by an
event that never happens.
"""

import re
from collections.abc import Iterable, Iterator
from typing import Any

from sim.scenario.errors import Diagnostic, quote
from sim.scenario.reader.document import KeyPath, mapping_entries
from sim.scenario.reader.merged_source import MergedSource

NEVER = {
    "when": "false",
    "do": [{"message": {"text": "left out"}}],
    "note": "removed here, but referenced by inherited entries",
}
"""A placeholder event that never happens, substituted for a dropped one."""
OF_AN_EVENT = ("of", "crisis", "event", "after")
"""Keys that name an event."""
_ASKED = re.compile(r"\b(?:fired|days_since|crisis_open|granted|outcome|chosen)\s*\(\s*([A-Za-z][A-Za-z0-9_-]*)\s*[,)]")
UNKNOWN_ID = re.compile(r'there is no [a-z ]+ "([^"]+)"')
LEFT_OUT = "left out the inherited "
"""How each note on something that no longer fits begins."""
SHOWN = 4
"""Maximum number of ids in a note."""


def events_outside(base: MergedSource, own: MergedSource) -> set[str]:
    """Return the inherited events that are dated outside the extending file's own span."""
    span, events = own.data.get("span"), base.data.get("events")
    if not isinstance(span, dict) or not isinstance(events, dict):
        return set()
    return {name for name, event in events.items() if isinstance(event, dict) and not _within(event.get("at"), span)}


def with_followers(base: MergedSource, gone: Iterable[str]) -> set[str]:
    """Return the dropped events together with all that follow them through `after`, transitively."""
    events = base.data.get("events")
    found = set(gone)
    while isinstance(events, dict):
        more = {name for name, event in events.items() if isinstance(event, dict) and str(event.get("after")) in found} - found
        if not more:
            break
        found |= more
    return found


def drop_dependents(base: MergedSource, own: MergedSource, gone: Iterable[str]) -> None:
    """Drop inherited entries that depend on dropped events or dates, and add placeholders for events still mentioned."""
    lost = {name for name in gone if base.value(("events", name)) is None}
    span, dropped = own.data.get("span"), []
    for path, body in list(_questions(base)):
        dates = [body.get(key) for key in ("at", "by")]
        is_outside = isinstance(span, dict) and not all(_is_day(day) is False or _within(day, span) for day in dates)
        overridden = {*re.findall(r"(?<=\.)[\w-]+(?=[.=])", str(body.get("set")))} & (lost | removed_ids(own, whole=True))
        if own.value(path) is None and (is_outside or names_in(body) & lost or overridden):
            base.drop(path)
            dropped.append((path, "dated outside the span" if is_outside else "something that it names is gone"))
    measures = base.data.get("measures")
    for path, body in list(_questions(base)):
        if path[0] == "expect" and own.value(path) is None and body.get("measure") not in (None, *(measures or ())):
            base.drop(path)
            dropped.append((path, "the measure is not in this scenario"))
    note_left_out(base, [(kind_of(str(path[-2])), str(path[-1]), reason) for path, reason in dropped])
    spoken_of = set().union(*(names_in(body) for _, body in _inherited_events(base, own))) & lost if lost else set()
    spoken_of |= names_in(base.data.get("clauses")) & lost
    for name in sorted(spoken_of):  # the order of events is part of the digest
        base.data["events"][name] = dict(NEVER)
        base.origins["events", name] = own.origin(())
    base.never |= spoken_of


def removed_ids(own: MergedSource, whole: bool = False) -> set[str]:
    """Return the last part of each path under `remove`; with `whole`, only of those that name an entry of a section."""
    listed = own.data.get("remove")
    paths = [str(text).split(".") for text in listed] if isinstance(listed, list) else []
    return {path[-1] for path in paths if len(path) == 2 or not whole}


def note_left_out(base: MergedSource, dropped: list[tuple[str, str, str]]) -> None:
    """Record what was left out, given as (kind, id, reason), with a note for each kind and reason."""
    groups: dict[tuple[str, str], list[str]] = {}
    for kind, name, reason in dropped:
        groups.setdefault((kind, reason), []).append(name)
    base.left_out += tuple((kind, name) for kind, name, _ in dropped)
    base.notes += tuple(f"{LEFT_OUT}{list_ids(kind, ids)}: {reason}" for (kind, reason), ids in groups.items())


def kind_of(section: str) -> str:
    """Return the word for one entry of a section."""
    return {"expect": "expectation", "supplies": "supply line"}.get(section, section.removesuffix("s").replace("_", " "))


def list_ids(kind: str, ids: list[str]) -> str:
    """Format a kind with some ids, such as `cards a, b, c, d and 3 more`."""
    more = f" and {len(ids) - SHOWN} more" if len(ids) > SHOWN else ""
    return f"{kind}{'s' if len(ids) > 1 else ''} {', '.join(ids[:SHOWN])}{more}"


def drop_endings_about(base: MergedSource, own: MergedSource, gone: Iterable[str]) -> None:
    """Drop the inherited endings whose conditions name a state or an organisation that no longer exists."""
    lost = {name for name in gone if all(own.value((section, name)) is None for section in ("states", "organisations"))}
    for name, body in mapping_entries(base.data.get("endings")):
        if own.value(("endings", name)) is None and lost.intersection(re.findall(r"[\w-]+", str(body.get("if")))):
            base.drop(("endings", name))


def _questions(base: MergedSource) -> Iterator[tuple[KeyPath, dict[str, Any]]]:
    """Yield the measures, expectations, endings, indicators, risks to office and objectives with their paths."""
    for section in ("measures", "expect", "endings", "indicators", "office_risks"):
        for name, body in mapping_entries(base.data.get(section)):
            yield (section, name), body
    for state, entry in mapping_entries(base.data.get("states")):
        for name, body in mapping_entries(entry.get("goals")):
            yield ("states", state, "goals", name), body


def _inherited_events(base: MergedSource, own: MergedSource) -> Iterator[tuple[str, dict[str, Any]]]:
    """Return the inherited events that the extending file does not override."""
    return ((name, body) for name, body in mapping_entries(base.data.get("events")) if own.value(("events", name)) is None)


def names_in(node: Any) -> set[str]:
    """Return the events that the data refers to, in expressions or under keys that name an event."""
    found: set[str] = set()
    waiting = [node]
    while waiting:
        here = waiting.pop()
        if isinstance(here, dict):
            found |= {here[key] for key in OF_AN_EVENT if isinstance(here.get(key), str)}
            waiting += here.values()
        elif isinstance(here, list):
            waiting += here
        elif isinstance(here, str) and "(" in here:
            found |= set(_ASKED.findall(here))
    return found


def _is_day(value: object) -> bool:
    return isinstance(value, str) and re.fullmatch(r"[0-9]{4}-[0-9]{2}-[0-9]{2}", value) is not None


def _within(day: object, span: dict[str, Any]) -> bool:
    """Return whether a value is a date within the span, or is not a string. ISO dates compare correctly as text."""
    return not isinstance(day, str) or str(span.get("from", "")) <= day <= str(span.get("to", "9999"))


def blamed_on_removals(
    faults: Iterable[Diagnostic], own: MergedSource, removed: Iterable[tuple[KeyPath, KeyPath]]
) -> list[Diagnostic]:
    """Replace the errors in inherited files about a removed name with one error at the `remove` entry.

    `removed` holds the path of each removed item and the path of the `remove` entry that removed it.
    """
    by_name = {str(path[-1]): (path, by) for path, by in removed}
    files = {document.place(()).file for document, _ in own.origins.values()}
    kept: list[Diagnostic] = []
    users: dict[str, list[Diagnostic]] = {}
    for fault in faults:
        named = UNKNOWN_ID.search(fault.message)
        if named and named.group(1) in by_name and fault.place is not None and fault.place.file not in files:
            users.setdefault(named.group(1), []).append(fault)
        else:
            kept.append(fault)
    for name, found in users.items():
        path, by = by_name[name]
        first = found[0].place
        assert first is not None
        more = f" and {len(found) - 1} more" if len(found) > 1 else ""
        message = (
            f"{quote('.'.join(map(str, path)))} is removed here and still referenced in {first.file} line {first.line}{more}"
        )
        hint = "remove the references too, or substitute another entry with `replace`"
        kept.append(own.fault("removed-and-used", by, message, hint))
    return kept
