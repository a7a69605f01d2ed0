"""Say how two requests for a batch or a sweep differ, in terms of the user's command and without digests."""

from collections.abc import Mapping
from typing import Any

from sim.experiments.batch.request import differences

OPTIONS = {
    "scenario.id": "scenario",
    "overrides": "--set",
    "crises": "--crises",
    "uncertain": "--uncertain",
    "seeds.first": "--seed",
    "first_seed": "--seed",
    "seeds.runs": "--runs",
    "runs_a_point": "--runs",
    "series": "--series",
    "as_recorded_until": "--from",
    "design": "--design",
    "points": "points",
}
"""What the user calls each field whose values are worth showing."""
EDITED, OTHER_VERSION = "the scenario has changed", "another version of Article 4 or of its libraries simulated them"
SENTENCES = {
    "scenario": EDITED,
    "worlds": "the scenarios, or their options, have changed",
    "agents": "the agents have changed",
    "factors": "other parameters or ranges are varied",
    "values": "the points have other values",
    "until": "--until has changed",
    **dict.fromkeys(("format", "article4", "versions", "luck", "rules"), OTHER_VERSION),
}
"""For fields whose values mean nothing to a reader, by their first key."""
IN_DIGEST = ("scenario.id", "overrides", "crises", "uncertain", "as_recorded_until", "rules", "article4")
"""The fields that may change a scenario's digest although its file is the same."""
MOST_LINES = 8


def plain_differences(before: Mapping[str, Any], now: Mapping[str, Any]) -> list[str]:
    """Return one line for each way in which a stored request differs from a new one. A scenario's title does not count."""
    old, new = _fields(before), _fields(now)
    changed = [path for path in {**old, **new} if old.get(path) != new.get(path) and path != "scenario.title"]
    lines: list[str] = []
    for path in changed:
        if path in OPTIONS:
            lines.append(f"{OPTIONS[path]}: {_shown(old.get(path))} there, {_shown(new.get(path))} now")
        elif (sentence := SENTENCES.get(path.partition(".")[0])) is None:
            lines += differences(old.get(path), new.get(path), path)
        elif sentence != EDITED or not any(other in IN_DIGEST for other in changed):
            lines.append(sentence)
    return [*dict.fromkeys(lines)][:MOST_LINES]


def _fields(request: Mapping[str, Any]) -> dict[str, Any]:
    """Return a request's values, with those of `scenario` and `seeds` under dotted paths."""
    fields = dict(request)
    for key in ("scenario", "seeds"):
        if isinstance(fields.get(key), dict):
            fields |= {f"{key}.{name}": value for name, value in fields.pop(key).items()}
    return fields


def _shown(value: Any) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    return "none" if value in (None, []) else ", ".join(map(str, value)) if isinstance(value, list) else str(value)
