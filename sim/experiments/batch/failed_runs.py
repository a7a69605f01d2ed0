"""Refuse to answer when a run has failed. Runs fail for what happens in them, so the others are no random sample."""

from collections.abc import Mapping
from datetime import date
from typing import Any

from sim.experiments.batch.errors import BatchError
from sim.rules.vocab import kinds
from sim.rules.world.buffer import StateBuffer
from sim.scenario.run_faults import remedy_for_fault


def require_sound(space: StateBuffer) -> None:
    """Raise BatchError, with the seed, day, cause and remedy, if an error has stopped the run in this world state."""
    now = space.world.now
    if number := now["fault"].item(0):
        fault, day = kinds.FAULTS[number], date.fromordinal(now["fault_day"].item(0))
        raise BatchError(f"the run with seed {now['seed'].item(0)} failed on {day}: {fault}; {remedy_for_fault(fault)}")


def failed_runs_text(summary: Mapping[str, Any]) -> str:
    """Return a sentence on the failed runs in the results of a release before 0.8.0, or "" if there are none."""
    failed, runs, causes = summary["counts"]["faulted"], summary["seeds"]["runs"], "; ".join(summary["faults"])
    return f"{failed:,} of {runs:,} runs failed ({causes}), and the rest may mislead: run the batch again." if failed else ""
