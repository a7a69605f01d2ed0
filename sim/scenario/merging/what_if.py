"""The shorthand of a what-if: the id and title that it may omit, and its keys `start` and `voting`."""

import re
from collections.abc import Iterator
from datetime import date
from pathlib import Path
from typing import Any

from sim.scenario.errors import Diagnostic
from sim.scenario.merging.inherited_game import GAME
from sim.scenario.merging.removals import mapping_entries
from sim.scenario.reader.discovery import MAIN_FILE
from sim.scenario.reader.document import IDENTIFIER
from sim.scenario.reader.merged_source import MergedSource

ABOUT_THE_PAST = (*GAME, "summary", "briefing", "measures", "expect")
"""The inherited sections that a scenario with its own `start` does without, since they are about the parent's whole span."""
CRISIS_MATTERS = ("use_of_force", "aid", "statement")
"""The matters on which a council decides in a crisis."""
RULES = {"consensus": "consensus", "ballot": "majority"}
"""The charter's rule for each value of `voting`."""
AMENDMENT = "voting-rule"
"""The id of the event that brings in the rule of `voting` on the day of `start`."""


def name_after_file(own: MergedSource) -> None:
    """Give a scenario that extends another the name of its file or folder as its id and title, unless it has its own."""
    file = Path(own.origins[()][0].place(()).file).absolute()
    name = file.parent.name if file.name == MAIN_FILE else file.stem
    id = re.sub(r"[^\w-]+", "-", name, flags=re.ASCII).strip("-_")
    own.data.setdefault("id", id if IDENTIFIER.fullmatch(id) else "what-if")
    words = str(own.data["id"] if own.data["id"] != "what-if" else name).replace("-", " ").replace("_", " ")
    own.data.setdefault("title", words[:1].upper() + words[1:])


def drop_the_past(inherited: MergedSource) -> None:
    """Remove what a parent says about its own first day or its whole span, for a scenario with a later `start`."""
    for section in ABOUT_THE_PAST:
        inherited.drop((section,))
    for state, _ in mapping_entries(inherited.data.get("states")):
        inherited.drop(("states", state, "briefing"))


def expand_what_if(written: MergedSource, own: MergedSource) -> list[Diagnostic]:
    """Write out what `start` and `voting` imply, in place. A value of the wrong type is left for validation to report.

    Args:
        written: The merged scenario, with its overrides.
        own: What its own files write.

    Returns:
        An error for each of its own events and bookmarks that is dated before its own `start`.
    """
    start = _valid_day(written.data.get("start"))
    faults = []
    if start is not None:
        written.data.setdefault("diverges", start)
        if "start" in own.data and "extends" in own.data:
            faults += _dated_too_early(own, start)
        elif any(str(mark.get("day")) < start for _, mark in mapping_entries(written.data.get("bookmarks"))):
            for section in GAME:
                written.drop((section,))
    if isinstance(voting := written.data.get("voting"), str) and voting in RULES:
        _set_rule(written, own, RULES[voting], start)
        written.drop(("voting",))  # a flat copy has the result, and must not apply it again
    return faults


def _valid_day(value: object) -> str | None:
    """Return a value if it is a day written as YYYY-MM-DD, since only those can be compared as texts."""
    try:
        return value if isinstance(value, str) and date.fromisoformat(value).isoformat() == value else None
    except ValueError:
        return None


def _dated_too_early(own: MergedSource, start: str) -> Iterator[Diagnostic]:
    for section, key in (("events", "at"), ("bookmarks", "day")):
        for name, entry in mapping_entries(own.data.get(section)):
            if (day := _valid_day(entry.get(key))) and day < start:
                message = f"{section}.{name}.{key}: {day} is before `start`, and history is as recorded until {start}"
                yield own.fault("before-start", (section, name, key), message, f"write a later day, or `start: {day}`")


def _set_rule(written: MergedSource, own: MergedSource, rule: str, start: str | None) -> None:
    """Put a rule in force for the crises of the organisation in focus, and make inherited amendments restate it."""
    focus = written.data.get("focus")
    own_events = dict(mapping_entries(own.data.get("events"))) if "extends" in own.data else {}
    for name, event in mapping_entries(written.data.get("events")):
        if name not in own_events and str(event.get("at") or "9") >= (start or ""):
            for votes in _amended_votes(event.get("do"), focus):
                _restate(votes, rule)
    if start is not None:
        amendment = {"amend": {"organisation": focus, "set": {"votes": {matter: {"rule": rule} for matter in CRISIS_MATTERS}}}}
        if isinstance(events := written.data.setdefault("events", {}), dict):
            events[AMENDMENT] = {"at": start, "do": [amendment]}
            written.origins[("events", AMENDMENT)] = written.origin(("voting",))
    elif isinstance(charter := written.value(("organisations", str(focus), "charter")), dict):
        if isinstance(given := charter.get("votes", {}), dict):
            charter["votes"] = {matter: {} for matter in CRISIS_MATTERS} | given
            _restate(charter["votes"], rule, is_forced=True)


def _amended_votes(node: Any, focus: Any) -> Iterator[dict[str, Any]]:
    """Yield the `votes` of every amendment to an organisation among some effects, however deeply they are nested."""
    if isinstance(node, dict) and node.get("organisation") == focus and isinstance(changes := node.get("set"), dict):
        yield from (votes for votes in [changes.get("votes")] if isinstance(votes, dict))
    for child in node.values() if isinstance(node, dict) else node if isinstance(node, list) else ():
        yield from _amended_votes(child, focus)


def _restate(votes: dict[str, Any], rule: str, is_forced: bool = False) -> None:
    """Give the matters of a crisis the `rule` wherever `votes` would give them one, or everywhere if it `is_forced`."""
    for matter in CRISIS_MATTERS:
        given = votes.get(matter)
        terms = given if isinstance(given, dict) else {}
        if is_forced or "default" in votes or "rule" in terms or not isinstance(given, dict | None):
            votes[matter] = {key: value for key, value in terms.items() if key != "majority"} | {"rule": rule}
