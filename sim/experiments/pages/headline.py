"""Name the crisis and the state of an appeal. Results of every release have the data for this."""

from typing import Any

from sim.experiments.batch.council.findings import target_name
from sim.experiments.formatting.numbers import humanise


def crisis_label(summary: dict[str, Any], entry: dict[str, Any]) -> str:
    """Return the title of the event behind an appeal, or the kind of a randomly generated crisis."""
    if entry["event"]:
        return summary["names"]["events"][entry["event"]]
    return f"random: {humanise(entry['crisis_kind'] or 'crisis')}"


def target_label(summary: dict[str, Any], entry: dict[str, Any]) -> str:
    """Return the name of the state that an appeal concerns."""
    return target_name(summary, entry) if entry["target"] else ""
