"""The table of a batch's crises."""

from collections.abc import Iterable
from typing import Any

from sim.experiments.batch.council.findings import (
    MOSTLY,
    OFTEN,
    as_told,
    completed_runs,
    has_findings,
    label_of,
    name_on,
    record_label,
    recorded_answer,
)
from sim.experiments.formatting.numbers import humanise, percentage, with_interval
from sim.experiments.formatting.tables import Block
from sim.narration.positions.motives import MOTIVES
from sim.utils.intervals import share

Data = dict[str, Any]
NEARLY_ALL = 0.9
"""The share of arrivals that lets one force stand for all troops."""
MOST_SHARES, MOST_OBJECTORS = 3, 6
HEAD = ("crisis", "state", "happens in runs", "asks for", "blocked by", "what comes", "how it ends", "who or why")
NOTE = (
    "The other shares in a row are of the times that the crisis happens. ~ marks a year that varies. Requests are those to the "
    "organisation in focus. A state blocks if it votes against the usual request, or against the ruling that it needs, and the "
    "motion fails. +N counts others that do so at least half as often."
)


def crises_block(summary: Data) -> Block:
    """Return a row for each of `crisis_totals`; none unless `has_findings`."""
    rows = [_row(summary, entry) for entry in summary["crisis_totals"]] if has_findings(summary) else []
    head = (*HEAD, record_label(summary)) if any(row[-1] for row in rows) else HEAD
    return Block("Who asked, who blocked and what came", NOTE, head, [row[: len(head)] for row in rows], tuple(range(len(head))))


def crisis_title(summary: Data, entry: Data) -> str:
    """Return the year and title of an item of `crisis_totals`."""
    year = "~" * (entry["in_that_year"] < MOSTLY * entry["crises"]) + entry["date"][:4]
    return f"{year} {summary['names']['events'][entry['event']]}" if entry["event"] else f"Generated {humanise(entry['kind'])}"


def _row(summary: Data, entry: Data) -> tuple[str, ...]:
    def shares(counts: Iterable[tuple[str, int]], most: int = MOST_SHARES) -> str:
        return ", ".join(f"{name} {percentage(count / entry['crises'])} %" for name, count in [*counts][:most])

    def labelled(counts: dict[str, int]) -> list[tuple[str, int]]:
        return [(label_of(summary, name), count) for name, count in counts.items()]

    asked = [(request["help"], request["appeals"]) for request in entry["requests"]]
    asked += [("help elsewhere", entry["asked_others"])] * bool(entry["asked_others"])
    blocked = "-"
    for request in entry["requests"][:1]:
        blocked = shares(labelled(request["obstacles"]), 1) or "nobody"
        if next(iter(request["obstacles"]), "") == "noes":
            noes = request["objectors"]
            others = sum(2 * count >= max(noes.values()) for count in noes.values()) - MOST_OBJECTORS
            blocked = shares(noes.items(), MOST_OBJECTORS) + (f" +{others}" if others > 0 else "")
    return (
        crisis_title(summary, entry),
        name_on(summary, entry["target"], entry["date"] if entry["event"] else "9999"),
        with_interval(share(entry["runs"], completed_runs(summary))._asdict()),
        shares(asked) or "no appeal",
        blocked,
        shares(labelled(_answers(entry))),
        shares(as_told(entry, entry["outcomes"]).items()) or "no fighting",
        _detail(summary, entry),
        recorded_answer(summary, entry),
    )


def _detail(summary: Data, entry: Data) -> str:
    """Name the usual senders of troops, or the commonest reason of the usual objector."""
    senders = entry.get("senders", {})
    most = max(senders.values(), default=0)
    if most >= OFTEN * entry["crises"]:
        return f"Troops usually come from {', '.join(state for state, count in senders.items() if 2 * count >= most)}."
    for request in entry["requests"][:1]:
        for state, noes in [*request["objectors"].items()][:1]:
            for motive in [*entry.get("reasons", {}).get(state, ())][: noes >= OFTEN * entry["crises"]]:
                reason = MOTIVES[motive.replace("_", " ")].against.format(patron="the leading power")
                return f"{summary['names']['states'][state]}'s usual reason: {reason}."
    return ""


def _answers(entry: Data) -> dict[str, int]:
    """Return the counts of what came, largest first, but with troops in front unless they are rare."""
    answers = dict(entry["answers"])
    if answers.get("troops", 0) < OFTEN * entry["crises"]:
        return answers
    troops, (force, arrivals) = answers.pop("troops"), next(one for one in entry["forces"].items() if one[0] != "own_help")
    return ({force: arrivals} if arrivals >= NEARLY_ALL * troops else {"troops": troops}) | answers
