"""Match the disputes listed in the coding rule to the record, which supplies their dates."""

from datetime import date
from typing import Any, NamedTuple

from assets.recipe.coding.dates import first_day, last_day

Pair = tuple[str, str]


class Dispute(NamedTuple):
    """A dispute listed in the rule, with its dates from the record. `kind` is contested, border or policy."""

    id: str
    between: Pair
    kind: str
    over: str
    since: date
    until: date
    listed: dict[str, Any]


def matched_disputes(rule: dict[str, Any], states: dict[str, Any]) -> list[Dispute]:
    """Return every dispute that the rule lists. Raises ValueError if one is in neither side's record."""
    listed = [(entry, entry["class"]) for entry in rule["listed"]] + [(entry, "policy") for entry in rule["policy"]]
    return [_matched(states, entry, kind) for entry, kind in listed]


def _matched(states: dict[str, Any], entry: dict[str, Any], kind: str) -> Dispute:
    """Return the dispute for an entry, with the dates of the side whose record starts it earlier."""
    first, second = entry["between"]
    found = [line for line in _lines(states, first, second) if entry["over"] in line["over"]]
    if not found:
        raise ValueError(f"states.yaml has no dispute of {first} and {second} over {entry['over']!r}")
    line = min(found, key=lambda line: first_day(line["since"]))
    days = first_day(line["since"]), last_day(line["until"])
    return Dispute(entry.get("id", ""), (first, second), kind, line["over"], *days, entry)


def _lines(states: dict[str, Any], first: str, second: str) -> list[dict[str, Any]]:
    """Return the disputes between two states from both states' records."""
    mine = [line for line in states[first]["disputes"] if second in line["with"]]
    return mine + [line for line in states[second]["disputes"] if first in line["with"]]
