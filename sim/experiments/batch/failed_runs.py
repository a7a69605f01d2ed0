"""Say how many runs of a batch failed, why, and what to do about it."""

from collections.abc import Mapping
from typing import Any

from sim.scenario.run_faults import remedy_for_fault


def failed_runs_text(summary: Mapping[str, Any]) -> str:
    """Return a sentence with the number of failed runs and each cause and remedy, or "" if none failed."""
    failed, runs, faults = summary["counts"]["faulted"], summary["seeds"]["runs"], summary["faults"]
    if not failed:
        return ""
    causes = (f"{fault}{f' ({count:,})' * (len(faults) > 1)}, so {remedy_for_fault(fault)}" for fault, count in faults.items())
    return f"{failed:,} of {runs:,} runs failed: {'; '.join(causes)}."
