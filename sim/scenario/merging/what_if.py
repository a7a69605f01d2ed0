"""The shorthand of a what-if: the id and title that it may omit, its `start`, and the treaty's levers."""

import re
import unicodedata
from collections.abc import Iterator, Sequence
from datetime import date, timedelta
from pathlib import Path

from sim.scenario.errors import Diagnostic, SourceLocation
from sim.scenario.merging.authorship import OPTION, file_of, files_in
from sim.scenario.merging.inherited_game import GAME, SHOWN_OF_EVENT
from sim.scenario.merging.levers import LEVER_EVENTS, apply_levers
from sim.scenario.reader.discovery import MAIN_FILE, shipped_id
from sim.scenario.reader.document import IDENTIFIER, Document, KeyPath, mapping_entries
from sim.scenario.reader.ignore_comments import without_ignored
from sim.scenario.reader.merged_source import MergedSource

ABOUT_THE_PAST = (*GAME, "summary", "briefing", "measures", "expect")
"""The inherited sections that a scenario with its own `start` does without, since they are about the parent's whole span."""


def name_after_file(own: MergedSource) -> None:
    """Give a scenario that extends another the name of its file or folder as its id and title, unless it has its own."""
    file = Path(own.origins[()][0].place(()).file).absolute()
    name = file.parent.name if file.name == MAIN_FILE else file.stem
    id = re.sub(r"[^\w-]+", "-", name, flags=re.ASCII).strip("-_")
    words = " ".join(re.sub("[-_]", " ", str(own.data.get("id", unicodedata.normalize("NFC", name)))).split()) or "what-if"
    own.data.setdefault("id", id if IDENTIFIER.fullmatch(id) else "what-if")
    own.data.setdefault("title", words[:1].upper() + words[1:])


def keep_the_past(inherited: MergedSource, own: MergedSource) -> None:
    """Read a later `span.from` as `start`, in place. It would bring the members, charters and leaders of the first day along.

    A file that gives its own members or reference, or ignores `past-dropped`, means another first day.
    """
    path = ("span", "from")
    first, day = _valid_day(inherited.value(path)), _valid_day(own.value(path))
    has_members = any("members" in entry for _, entry in mapping_entries(own.data.get("organisations")))
    if first is None or day is None or has_members or "reference" in own.data or "events" in (own.data.get("replace") or ()):
        return
    if not any(first <= str(event.get("at")) < day for _, event in mapping_entries(inherited.data.get("events"))):
        return
    message = f"span.from: the inherited events before {day} are dropped, so members, charters and leaders stay as on {first}"
    warning = own.fault("past-dropped", path, message, "remove it, and write only `start`", severity="warning")
    if own.data.get("start", day) != day or not without_ignored([warning], own.documents()):
        own.warnings += (warning,)
        return
    document, inside = own.inside(path)
    if "start" not in own.data:  # messages about `start` point to the line that stands for it
        places: dict[KeyPath, SourceLocation] = {(): document.place(inside)}
        own.data["start"], own.origins["start",] = day, (Document(day, places, document.lines, places), ("start",))
    own.drop(path)


def drop_the_past(inherited: MergedSource) -> None:
    """Remove what a parent says about its own first day or its whole span, for a scenario with a later `start`."""
    for section in ABOUT_THE_PAST:
        inherited.drop((section,))
    for state, _ in mapping_entries(inherited.data.get("states")):
        inherited.drop(("states", state, "briefing"))


def expand_what_if(written: MergedSource, layers: Sequence[MergedSource]) -> list[Diagnostic]:
    """Write out what `start` and the levers imply, in place. A value of the wrong type is left for validation to report.

    Args:
        written: The merged scenario, with its overrides.
        layers: What each of its main files writes with its includes, base first.

    Returns:
        The diagnostics about an author's events and bookmarks that are dated before `start`, and about the levers.
    """
    imply_start(written, layers)
    start = start_of(written)
    faults = []
    if start is not None:
        written.data.setdefault("diverges", start)
        faults += dated_too_early(written, layers, start)
        is_dropped = "start" in layers[-1].data and "extends" in layers[-1].data  # by `drop_the_past`
        marks = (mark for _, mark in mapping_entries(written.data.get("bookmarks")))
        if not is_dropped and any(str(mark.get("day")) < start for mark in marks):
            for section in GAME:
                written.drop((section,))
    return faults + apply_levers(written, layers, start)


def start_of(written: MergedSource) -> str | None:
    """Return a scenario's `start`, if it has a valid one."""
    return _valid_day(written.data.get("start"))


def _valid_day(value: object) -> str | None:
    """Return a value if it is a day written as YYYY-MM-DD, since only those can be compared as texts."""
    try:
        return value if isinstance(value, str) and date.fromisoformat(value).isoformat() == value else None
    except ValueError:
        return None


def dated_too_early(written: MergedSource, layers: Sequence[MergedSource], start: str) -> Iterator[Diagnostic]:
    """Yield a diagnostic for each event that an author adds to a history, or bookmark of a late start, dated before `start`.

    It is an error if one file has both. Otherwise it is a warning, which the author of a what-if can lift.
    """
    variants = [layer for layer in layers if "extends" in layer.data and not _is_shipped(layer)]
    start_file = file_of(written, ("start",))
    for section, key in (("events", "at"), ("bookmarks", "day")):
        files = files_in(variants if section == "events" else [one for one in variants[-1:] if "start" in one.data]) | {OPTION}
        for name, entry in mapping_entries(written.data.get(section)):
            path, day = (section, name, key), _valid_day(entry.get(key))
            if (
                day is None
                or day >= start
                or name in (*written.never, *LEVER_EVENTS.values())
                or (file := file_of(written, path)) not in files
            ):
                continue
            is_together = any({file, start_file} <= files_in([layer]) for layer in variants[-1:])
            source = "" if is_together else f" ({OPTION if start_file == OPTION else written.where(('start',))})"
            message = f"{section}.{name}.{key}: {day} is before `start`{source}, and history is as recorded until {start}"
            hint = f"write a later day, or `start: {day}`" + ("" if is_together else " there")
            yield written.fault("before-start", path, message, hint, severity="error" if is_together else "warning")


def imply_start(written: MergedSource, layers: Sequence[MergedSource]) -> None:
    """Give a `start` to a variant without one that is about the time after the record, lest each run simulate history again.

    A variant is about that time if it `diverges` only then, or if all of its dated changes are. It starts when the record ends,
    or on the day of an earlier change.
    """
    until, first, last = (_valid_day(written.value(path)) for path in (("reference", "until"), ("span", "from"), ("span", "to")))
    if "start" in written.data or "extends" not in layers[-1].data or not (until and first and last) or last <= until:
        return
    days, after = _days_of_changes(written, layers, first), str(date.fromisoformat(until) + timedelta(days=1))
    diverges = _valid_day(written.data.get("diverges")) or min(days, default=first)
    if diverges >= after and (start := min([after, *days])) > first:
        written.data["start"] = start
        written.derived["start",] = "the end of the record" if start == after else "the first change to the record"


def _days_of_changes(written: MergedSource, layers: Sequence[MergedSource], first: str) -> list[str]:
    """Return the days of the events that authors or overrides add, change or remove, and of the bookmarks of an author's game."""
    variants = [layer for layer in layers if "extends" in layer.data and not _is_shipped(layer)]
    lists = (layer.data.get(key) for layer in variants for key in ("remove", "replace"))
    paths = [tuple(str(text).split(".")) for listed in lists if isinstance(listed, list) for text in listed]
    paths += [root for _, root in written.origins.values() if root]  # only an override has a root path
    for layer in variants:
        events = mapping_entries(layer.data.get("events"))
        paths += [("events", name, key) for name, entry in events for key in entry]
        paths += [("choices", name) for name in choices] if isinstance(choices := layer.data.get("choices"), dict) else []
    if ("events",) in paths:
        return [first]
    changes = (path for path in paths if path[0] in ("events", "choices") and {*path[2:3]}.isdisjoint(SHOWN_OF_EVENT))
    days = [source.value(("events", *path[1:2], "at")) for path in changes for source in (written, *layers)]
    if any(layer.data.keys() & {*GAME} for layer in variants):
        days += [mark.get("day") for _, mark in mapping_entries(written.data.get("bookmarks"))]
    return [day for day in map(_valid_day, days) if day]


def is_start_written(written: MergedSource) -> bool:
    """Return whether a file or an override gives a scenario its `start`."""
    return written.data.get("start") is not None and ("start",) not in written.derived


def _is_shipped(layer: MergedSource) -> bool:
    return shipped_id(Path(file_of(layer, ()))) is not None
