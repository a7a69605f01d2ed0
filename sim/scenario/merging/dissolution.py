"""The remedy for an attempt to dissolve an organisation, which no effect does."""

from dataclasses import replace
from typing import Any

from sim.scenario.errors import Diagnostic
from sim.scenario.merging.assembly import as_mapping
from sim.scenario.merging.state_names import names_of
from sim.scenario.reader.merged_source import MergedSource

VERBS = ("dissolve", "disband", "abolish", "dismantle", "terminate")
"""The first words of the effects that authors try, as in `disband` or `dissolve_organisation`."""
NOUNS = ("organisation", "organization", "alliance")


def with_dissolution_remedy(fault: Diagnostic, written: MergedSource) -> Diagnostic:
    """Return an error in an effect that would dissolve an organisation with the way that works, and any other as it is."""
    if "do" not in fault.path:
        return fault
    end = len(fault.path) - fault.path[::-1].index("do") + 1
    for key, body in as_mapping(written.value(fault.path[:end])).items():
        if key.casefold().startswith(VERBS) and (organisation := _organisation(key, body, written)):
            day = written.value((*fault.path[:2], "at"))
            leave = f"{{leave: {{organisation: {organisation}, state: it}}}}"
            event = f"{{for: members({organisation}), at: {day if isinstance(day, str) else 'DAY'}, do: [{leave}]}}"
            hint = f"no effect dissolves an organisation; let all its members leave, by an event such as `{event}`"
            return replace(fault, suggestion=hint)
    return fault


def _organisation(key: str, body: Any, written: MergedSource) -> str | None:
    """Return the id of the organisation that an effect names, a placeholder for an unknown one, or None if it is about none."""
    states = as_mapping(written.data.get("states"))
    values = [one for name, one in body.items() if name != "heir"] if isinstance(body, dict) else [body]
    words = {one.casefold() for one in values if isinstance(one, str) and one not in states}
    for id, entry in as_mapping(written.data.get("organisations")).items():
        if words & {name.casefold() for name in (id, *names_of(entry))}:
            return id
    return "ORGANISATION" if key.endswith(NOUNS) or not as_mapping(body).keys().isdisjoint(NOUNS) else None
