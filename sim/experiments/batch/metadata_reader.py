"""Read the JSON files of a result folder, in any released format. Stored files are never rewritten."""

import json
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.layout import CARD, FINDINGS
from sim.experiments.batch.request import FORMAT
from sim.rules.compiler.sources import rules_digest
from sim.rules.world.rng import SCHEME

Data = dict[str, Any]

MAX_CARD_BYTES = 1_000_000
REQUEST_FIELDS = {
    "article4": str, "rules": str, "versions": dict, "scenario": dict, "overrides": list, "crises": str,
    "uncertain": (list, bool), "seeds": dict, "series": bool,
}  # fmt: skip
"""What the run metadata of every release holds."""


def read_json(path: Path) -> Data | None:
    """Return the mapping in a result file, or None if there is no such file.

    Raises:
        BatchError: The file is damaged or has a newer format.
    """
    try:
        data = json.loads(path.read_text(encoding="utf-8"))
    except FileNotFoundError, NotADirectoryError:
        return None
    except ValueError, RecursionError:
        raise damaged(path) from None
    if not isinstance(data, dict):
        raise damaged(path)
    check_format(data, path.parent)
    return data


def damaged(path: Path) -> BatchError:
    """Return the error for a result file that cannot be read."""
    return BatchError(f"{path} is damaged: run its command again")


def check_format(data: Mapping[str, Any], folder: Path) -> None:
    """Raise BatchError if a file of `folder` was written in a newer format."""
    number = data.get("format")
    if isinstance(number, int) and number > FORMAT:
        raise BatchError(
            f"{folder} holds results of format {number}, of a later version of Article 4; this one reads format {FORMAT}\n"
            "upgrade Article 4 to open them"
        )


def is_request(data: Mapping[str, Any]) -> bool:
    """Return whether `data` has the fields of a batch request."""
    if not all(isinstance(data.get(key), kind) for key, kind in REQUEST_FIELDS.items()):
        return False
    texts = [*(data["scenario"].get(key) for key in ("id", "title", "digest")), *data["overrides"]]
    numbers = [data["seeds"].get(key) for key in ("first", "runs")]
    return all(isinstance(text, str) for text in texts) and all(isinstance(number, int) for number in numbers)


def read_run_metadata(folder: Path) -> Data | None:
    """Return the run metadata of a finished batch, or None if there is none. Raises as `read_json` does."""
    path = folder / CARD
    if path.is_file() and path.stat().st_size > MAX_CARD_BYTES:
        raise damaged(path)
    card = read_json(path)
    if card is not None and not (is_request(card) and isinstance(card.get("files"), dict)):
        raise damaged(path)
    return card


def read_summary(folder: Path) -> Data | None:
    """Return the summary of a batch in the current shape, or None if there is none. Raises as `read_json` does.

    The first release stored neither display names nor the organisation in focus. Its ids serve as names and `focus` is None,
    because today's scenario may differ from the one that was simulated.
    """
    read_run_metadata(folder)  # the format number of a batch is in its metadata
    summary = read_json(folder / FINDINGS)
    if summary is None:
        return None
    try:
        if "gravest_appeals" in summary and "crisis_courses" not in summary:
            _add_crises(folder, summary)
        _add_empty_parts(summary)
        return summary | {"focus": summary.get("focus"), "names": display_names(summary, summary.get("names", {}))}
    except KeyError, TypeError:
        raise damaged(folder / FINDINGS) from None


def _add_empty_parts(summary: Data) -> None:
    """Give an earlier summary the lists that came later. A figure that was never counted stays absent."""
    for key in ("measures", "endings", "questions", "reliability"):
        summary.setdefault(key, [])
    summary.setdefault("flags", {})
    for course in summary.get("crisis_courses", ()):
        course.setdefault("absences", {})
    if skipped := summary.get("variant", {}).get("skipped"):  # format 7
        summary.setdefault("warnings", skipped)


def _add_crises(folder: Path, summary: Data) -> None:
    """Give a summary of format 3 or 4 the later keys on crises, from its tables. Without those, its answer shows no crisis."""
    from sim.experiments.batch.council.crisis_counts import TABLES, count_crises  # deferred: imports Polars
    from sim.experiments.batch.council.crisis_entries import crisis_courses, crisis_totals, runs_with

    if not all((folder / f"{name}.parquet").is_file() for name in ("runs", *TABLES)):
        summary["crisis_courses"] = []
        return
    counts = count_crises(folder, summary["focus"])
    if "crisis_totals" not in summary:
        record = {entry["event"]: entry["recorded"] for entry in summary["gravest_appeals"] if entry["recorded"]}
        summary |= {"crisis_totals": crisis_totals(counts, summary["focus"]), "runs_with": runs_with(folder), "record": record}
    summary["crisis_courses"] = crisis_courses(counts, summary)


def display_names(summary: Mapping[str, Any], known: Mapping[str, Mapping[str, str]]) -> dict[str, dict[str, str]]:
    """Return a name for each state and event of a summary: the one in `known`, else its id."""
    appeals = [*summary["appeals"], *summary.get("gravest_appeals", ()), *summary.get("crisis_totals", ())]
    members = [*summary["membership"], *summary.get("objectors", ()), *summary.get("estranged", ())]
    states = {entry["state"] for entry in members} | {entry["target"] for entry in appeals}
    states |= {entry["host"] for entry in summary.get("deployments", ())}
    states |= summary.get("own_crisis", {}).get("votes", {}).keys()
    events = {entry["event"] for entry in appeals} | {*summary.get("own", {}).get("events", ())}
    for course in summary.get("crisis_courses", ()):
        states |= {course["aggressor"], *course["votes"], *course["senders"], *course["opponents"]}
    variant = summary.get("variant", {})
    states, events = states | {*variant.get("states", ())}, events | {*variant.get("wars", ())}
    return {
        kind: {name: known.get(kind, {}).get(name) or name for name in sorted(ids - {None})}
        for kind, ids in (("states", states), ("events", events))
    }


def has_current_rules(card: Mapping[str, Any]) -> bool:
    """Return whether a batch was simulated under the rules and random number scheme of this installation."""
    return (card["rules"], card.get("luck")) == (rules_digest(), SCHEME)


def rules_label(card: Mapping[str, Any]) -> str:
    """Return the version and rules of a result for a message, such as `Article 4 0.1.0, rules 5f107eab`."""
    return f"Article 4 {card['article4']}, rules {card['rules'][:8]}"
