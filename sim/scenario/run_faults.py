"""What the author of a scenario can do about each error that fails a run."""

from sim.rules.vocab import kinds
from sim.scenario.models.schema import Capacity

CAPACITY_KEYS = {
    kinds.FULL_CRISES: "crises",
    kinds.FULL_PROPOSALS: "proposals",
    kinds.FULL_DECISIONS: "decisions",
    kinds.FULL_DEPLOYMENTS: "deployments",
    kinds.FULL_THEATRES: "theatres",
    kinds.CHRONICLE_OVERRUN: "chronicle",
    kinds.RULINGS_OVERRUN: "rulings",
}
"""For each error that a scenario can prevent with `capacity`: the key, which also names the full table."""
OTHER_REMEDIES = {
    kinds.SCRIPT_OVERRUN: "break the loop in which the scenario's events trigger each other",
    kinds.FULL_DEALS: "let the scenario's events and cards make fewer deals",
}


def remedy_for_fault(fault: str | None) -> str:
    """Return the remedy for one of `kinds.FAULTS`, as a clause."""
    number = kinds.FAULTS.index(fault) if fault in kinds.FAULTS else kinds.NO_FAULT
    if key := CAPACITY_KEYS.get(number):
        return f"raise `capacity.{key}` in the scenario ({Capacity.model_fields[key].default} by default)"
    return OTHER_REMEDIES.get(number, "please report this bug, with the scenario and the seed")
