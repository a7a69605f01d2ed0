"""The remedy for an attempt to dissolve an organisation, which no effect does."""

from dataclasses import replace
from typing import Any

from sim.scenario.errors import Diagnostic
from sim.scenario.merging.state_names import names_of
from sim.scenario.reader.document import as_mapping
from sim.scenario.reader.merged_source import MergedSource

VERBS = ("dissolve", "disband", "abolish", "dismantle", "terminate")
"""The first words of the effects that authors try, as in `disband` or `dissolve_organisation`."""
END_EFFECTS = ("end", "close", "collapse", "remove", "end_organisation", "end_organization", "end_alliance")
END_KEYS = ("until", "ends", "ended", "disappears")
"""The keys by which authors try to give an organisation a last day."""
EVERYONE = ("all", "everyone", "members")
NOUNS = ("organisation", "organization", "alliance")


def with_dissolution_remedy(fault: Diagnostic, written: MergedSource) -> Diagnostic:
    """Return an error in an attempt to dissolve an organisation with the way that works, and any other as it is."""
    path = fault.path
    if path[:1] == ("organisations",) and len(path) == 3 and str(path[2]).casefold().startswith((*VERBS, *END_KEYS)):
        return _with_remedy(fault, str(path[1]), written.value(path))
    if "do" in path:
        attempts = as_mapping(written.value(path[: len(path) - path[::-1].index("do") + 1]))
    else:
        attempts = {str(path[2]): written.value(path)} if path[:1] == ("events",) and len(path) == 3 else {}
    for key, body in attempts.items():
        is_by_all = key == "leave" and isinstance(body, dict) and str(body.get("state", "all")).casefold() in EVERYONE
        is_attempt = is_by_all or key.casefold().startswith(VERBS) or key in END_EFFECTS
        if is_attempt and (organisation := _organisation(key, body, written)):
            return _with_remedy(fault, organisation, written.value((*path[:2], "at")))
    return fault


def _with_remedy(fault: Diagnostic, organisation: str, day: object) -> Diagnostic:
    leave = f"{{leave: {{organisation: {organisation}, state: it}}}}"
    event = f"{{for: members({organisation}), at: {day if isinstance(day, str) else 'DAY'}, do: [{leave}]}}"
    hint = f"no effect dissolves an organisation; let all its members leave, by an event such as `{event}`"
    return replace(fault, suggestion=hint)


def _organisation(key: str, body: Any, written: MergedSource) -> str | None:
    """Return the id of the organisation that an effect names, a placeholder for an unknown one, or None if it is about none."""
    states = as_mapping(written.data.get("states"))
    values = [one for name, one in body.items() if name != "heir"] if isinstance(body, dict) else [body]
    words = {one.casefold() for one in values if isinstance(one, str) and one not in states}
    for id, entry in as_mapping(written.data.get("organisations")).items():
        if words & {name.casefold() for name in (id, *names_of(entry))}:
            return id
    return "ORGANISATION" if key.endswith(NOUNS) or not as_mapping(body).keys().isdisjoint(NOUNS) else None
