"""The treaty's three levers, `covers`, `voting` and `force`, as keys of a scenario, of an amendment or of a plate's step.

Each is replaced by the charter keys that it stands for, so nothing after loading knows of it.
"""

from collections.abc import Iterator, Sequence
from typing import Any

from sim.scenario.errors import Diagnostic
from sim.scenario.merging.voting import AMENDMENT, CRISIS_MATTERS, apply_voting, rule_for, unknown_rule
from sim.scenario.reader.document import KeyPath, as_mapping, mapping_entries
from sim.scenario.reader.merged_source import MergedSource

LEVER_EVENTS = {"covers": "treaty-covers", "voting": AMENDMENT, "force": "treaty-force"}
"""For each lever, the id of the event that brings it in on the day of `start`."""
AMENDING_EFFECTS = ("amend", "propose_amendment")


def apply_levers(written: MergedSource, layers: Sequence[MergedSource], start: str | None) -> list[Diagnostic]:
    """Replace every lever by charter keys, in place. The arguments are those of `apply_voting`.

    Returns:
        The diagnostics about the levers. A value of the wrong type stays where it is, for validation to report.
    """
    faults = []
    amendments = [found for section in ("events", "cards") for found in _amendments(written.data.get(section), (section,))]
    amendments += _plate_steps(written)
    for path, effect in amendments:
        if isinstance(effect.get("voting"), str):
            faults += _expand_voting(written, path, effect)
    faults += apply_voting(written, layers, start)
    if any(holder.keys() & {"covers", "force"} for holder in (written.data, *(effect for _, effect in amendments))):
        from sim.scenario.merging.cover_and_force import apply_cover_and_force  # deferred: it imports the schema

        faults += apply_cover_and_force(written, layers, start, amendments, LEVER_EVENTS)
    return faults


def _amendments(node: Any, path: KeyPath) -> Iterator[tuple[KeyPath, dict[str, Any]]]:
    """Yield the path and the keys of each amendment that has a lever, however deeply it is nested."""
    for key, child in node.items() if isinstance(node, dict) else enumerate(node) if isinstance(node, list) else ():
        if key in AMENDING_EFFECTS and isinstance(child, dict):
            if child.keys() & LEVER_EVENTS.keys() and isinstance(child.get("set", {}), dict):
                yield (*path, key), child
        elif isinstance(child, dict | list):
            yield from _amendments(child, (*path, key))


def _plate_steps(written: MergedSource) -> Iterator[tuple[KeyPath, dict[str, Any]]]:
    """Yield the path and the keys of each step of a campaign's plates, which is an amendment too."""
    for plate, entry in mapping_entries(written.value(("calendar", "plates"))):
        for name, step in mapping_entries(entry.get("steps")):
            if isinstance(step.get("set", {}), dict):
                yield ("calendar", "plates", plate, "steps", name), step


def _expand_voting(written: MergedSource, path: KeyPath, effect: dict[str, Any]) -> list[Diagnostic]:
    if (rule := rule_for(effect["voting"])) is None:
        return [unknown_rule(written, (*path, "voting"))]
    changes = effect.setdefault("set", {})
    votes = changes["votes"] = {matter: {} for matter in CRISIS_MATTERS} | as_mapping(changes.get("votes"))
    votes |= {matter: {"rule": rule} | votes[matter] for matter in CRISIS_MATTERS if isinstance(votes[matter], dict)}
    del effect["voting"]
    return []
