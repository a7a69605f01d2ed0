"""Describe the crises and appeals of a batch in a few sentences. Results of every release have the data for them."""

from typing import Any

from sim.batch.council.findings import target_name
from sim.presentation.numbers import humanise
from sim.vocab.number_format import percent

ANSWERS = (
    ("granted_force", "troops"),
    ("granted_aid", "material aid"),
    ("granted_mission", "a mission"),
    ("granted_words", "words"),
    ("refused", "nothing"),
)
"""The statistics that count a run's appeals by outcome, strongest first, with their labels. The rest ended in sanctions."""


def sentences(summary: dict[str, Any]) -> list[str]:
    """Return up to three sentences on crises, the outcomes of appeals and final membership."""
    found = {entry["name"]: entry["value"] for entry in summary["statistics"]}
    if found["crises"] is None:
        return ["No run completed."]
    answered, outcomes = found["appeals"], [(found[name], words) for name, words in ANSWERS]
    outcomes.insert(2, (round(answered - sum(count for count, _ in outcomes), 4), "sanctions"))
    told = [
        (
            f"In an average run, members face a crisis {_times(found['crises'])} and the council answers an appeal "
            f"{_times(found['appeals'])}."
        )
    ]
    if answered > 0:
        parts = [f"{percent(count / answered)} result in {words}" for count, words in outcomes if count > 0]
        told.append(
            f"Of these appeals, {', '.join(parts[:-1])} and {parts[-1]}." if len(parts) > 1 else f"Of these appeals, {parts[0]}."
        )
    told.append(f"On average, {found['members_end']:.1f} states are members at the end.")
    return told


def _times(mean: float) -> str:
    """Format a mean count per run, such as `once` or `2.5 times`."""
    return "once" if f"{mean:.1f}" == "1.0" else f"{mean:.1f} times"


def crisis_label(summary: dict[str, Any], entry: dict[str, Any]) -> str:
    """Return the title of the event behind an appeal, or the kind of a randomly generated crisis."""
    if entry["event"]:
        return summary["names"]["events"][entry["event"]]
    return f"random: {humanise(entry['crisis_kind'] or 'crisis')}"


def target_label(summary: dict[str, Any], entry: dict[str, Any]) -> str:
    """Return the name of the state that an appeal concerns."""
    return target_name(summary, entry) if entry["target"] else ""
