"""How the runs of a batch differ from what its author wrote: absent events, the scenario's warnings and failed runs."""

from collections.abc import Iterator
from typing import Any

from sim.experiments.batch.answers.words import short_title
from sim.experiments.batch.council.findings import completed_runs
from sim.experiments.batch.failed_runs import failed_runs_text

Data = dict[str, Any]
VOID = "The change takes place in no run, so these runs say nothing about it."
LONGEST_TITLE = 50


def warnings_of(summary: Data) -> Iterator[str]:
    """Yield a sentence with the cause and the remedy for each such difference."""
    for one in _absent(summary):
        is_exact = one["event"] in summary.get("own", {}).get("events", ()) or one["runs"] >= completed_runs(summary)
        where = "no run" if is_exact else f"none of the first {one['runs']} runs"
        yield f"“{short_title(one['title'], LONGEST_TITLE)}” happens in {where}: {one['cause']}."
    explained = tuple(f"events.{one['event']}{end}" for one in _absent(summary) for end in ".:")
    yield from (text for text in summary.get("warnings", ()) if not text.startswith(explained))
    yield from filter(None, [failed_runs_text(summary)])


def is_void(summary: Data) -> bool:
    """Return whether a variant changes only events, and none of them happens."""
    absent = _absent(summary)
    return bool(absent) and len(absent) == len(summary.get("variant", {}).get("changes", ()))


def _absent(summary: Data) -> list[Data]:
    """Return the author's events that never happen. Earlier releases store no cause, and only their crises are known."""
    happened = {entry["event"] for entry in summary.get("crisis_totals", ())}
    found = {one["event"]: one for one in summary.get("variant", {}).get("absent", ())}
    for event in summary.get("own", {}).get("events", ()) if "crisis_totals" in summary else ():
        cause = "it does not open its crisis. article4 check says why"
        found.setdefault(event, {"event": event, "title": summary["names"]["events"][event], "runs": 0, "cause": cause})
    return [one for event, one in found.items() if event not in happened]
