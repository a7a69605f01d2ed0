"""What the author of a scenario can do about each error that fails a run."""

from sim.rules.engine.pool_growth import POOLS
from sim.rules.vocab import kinds

REMEDIES = {
    kinds.SCRIPT_OVERRUN: "break the loop in which the scenario's events trigger each other",
    kinds.FULL_DEALS: "let the scenario's events and cards make fewer deals",
    **{fault: f"let less happen at once in the scenario: a run has room for {pool.most:,}" for fault, pool in POOLS.items()},
}


def remedy_for_fault(fault: str | None) -> str:
    """Return the remedy for one of `kinds.FAULTS`, as a clause."""
    number = kinds.FAULTS.index(fault) if fault in kinds.FAULTS else kinds.NO_FAULT
    return REMEDIES.get(number, "please report this bug, with the scenario and the seed")
