"""Leave out the findings that only follow from another fault, or from what a variant does to its parents."""

from collections.abc import Sequence

from sim.scenario.errors import Diagnostic
from sim.scenario.lint.finding import Finding
from sim.scenario.merging.extends import Layer, is_inherited
from sim.scenario.models.card_logic.card_events import is_in_trigger_event

OF_ITS_AUTHOR = ("flag-never-read", "flag-never-set", "flag-unused")
"""Findings that are suppressed in a parent's files: a child may remove the readers of its flags."""
OF_A_SPAN = ("event-cannot-fire", "condition-always-true", "goal-never-holds", "goal-after-game", "card-never-dealt")
"""Findings on inherited conditions that a narrower span can cause."""


def without_side_effects(found: list[Finding], faults: Sequence[Diagnostic], layers: tuple[Layer, ...]) -> list[Finding]:
    """Return the findings of the passes that stand by themselves, given the `faults` of reading and validating."""
    misread = {fault.place for fault in faults if fault.key == "dotted-thousands"}
    errors = {fault.place[:2] for fault in faults if fault.severity == "error" and fault.place}
    expected = (*OF_ITS_AUTHOR, *(OF_A_SPAN if {"span", "start"} & layers[-1].written.data.keys() else ()))

    def is_side_effect(fault: Diagnostic) -> bool:
        has_cause = fault.place is not None and (fault.place in misread or fault.place[:2] in errors)
        return has_cause or is_in_trigger_event(fault.path) or (fault.key in expected and is_inherited(fault, layers))

    return [finding for finding in found if not is_side_effect(finding.fault)]
