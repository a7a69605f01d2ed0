"""Sum, over the runs of a batch, the appeals to the organisation in focus, its objectors and its members' final status."""

from collections import Counter, defaultdict
from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

import polars as pl

from sim.rules.vocab import kinds
from sim.utils.intervals import estimate_to_dict, share

Data = dict[str, Any]
MILLION = 1_000_000
"""Intensities are summed in millionths, so that the sum does not depend on how the runs were split into parts."""
ESTRANGED = ("frozen", "leaving", "suspended")
"""The statuses of a state that is still named in the treaty but takes no full part."""
UNARMED = tuple(kinds.CRISIS_KINDS[kind] for kind in (kinds.TRAFFICKING, kinds.DISASTER, kinds.PRESSURE))
"""Kinds of crisis that rank below all others, whatever their intensity."""
MOTIONS = {
    "blocked": pl.col("verdict").is_in(["objection", "vetoed"]) & (pl.col("yes") > pl.col("no")),
    "outvoted": pl.col("verdict").is_in(["adopted", "adopted_limited"]) & (pl.col("no") > 0),
}
"""The motions of the statistics with these names."""


@dataclass
class AppealSums:
    """The sums over the appeals of one state in one scripted crisis, or in one kind of generated crisis."""

    first: str = "9999"
    runs: int = 0
    peaks: int = 0
    troops: int = 0
    alone: int = 0
    """Appeals after which only a patron's own troops arrived."""
    outdone: int = 0
    """Appeals on which another organisation did more than the one in focus."""
    responses: Counter[str] = field(default_factory=Counter)
    days: Counter[str] = field(default_factory=Counter)
    """For a recorded war, the appeals by the day on which it broke out."""


class AllianceTotals:
    """An accumulator that is fed the tables of a batch part by part. No run is split between parts."""

    def __init__(self, focus: str) -> None:
        """Start with empty sums for the organisation `focus`."""
        self._focus = focus
        self._appeals: defaultdict[tuple[str | None, str, str], AppealSums] = defaultdict(AppealSums)
        self._objections: Counter[tuple[str, str]] = Counter()
        self._estranged: Counter[tuple[str, str]] = Counter()

    def take(self, name: str, frame: pl.DataFrame) -> None:
        """Accumulate the next part of the table `name`."""
        if name == "runs":
            self._take_statuses(frame)
        elif name == "crises":
            self._take_appeals(frame.filter("appealed", faulted=False, organisation=self._focus))
        elif name == "decisions":
            self._take_objections(frame.lazy().filter(faulted=False, organisation=self._focus))

    def _take_statuses(self, runs: pl.DataFrame) -> None:
        statuses = runs.select("^status_.*$").unpivot().filter(pl.col("value").is_in(ESTRANGED))
        for column, status, count in statuses.group_by("variable", "value").len().iter_rows():
            self._estranged[column.removeprefix("status_"), status] += count

    def _take_appeals(self, appeals: pl.DataFrame) -> None:
        keys, peaks = ("event", "kind", "target"), (pl.col("peak") * MILLION).round().cast(pl.Int64).sum()
        totals = appeals.group_by(keys).agg(pl.col("date").min(), pl.col("seed").n_unique(), peaks, pl.sum("troops_arrived"))
        for event, kind, target, first, runs, peak, troops in totals.iter_rows():
            sums = self._appeals[event, kind, target]
            sums.first = min(sums.first, str(first))
            sums.runs, sums.peaks, sums.troops = sums.runs + runs, sums.peaks + peak, sums.troops + troops
        for event, kind, target, own, best, count in appeals.group_by(*keys, "response", "best_response").len().iter_rows():
            self._appeals[event, kind, target].responses[best] += count
            self._appeals[event, kind, target].outdone += count * (own != best)
        alone = appeals.filter("own_help_arrived", troops_arrived=False) if "own_help_arrived" in appeals else appeals.clear()
        for event, kind, target, count in alone.group_by(keys).len().iter_rows():
            self._appeals[event, kind, target].alone += count
        wars = appeals.filter(pl.col("event").is_not_null(), risk="war")
        for event, kind, target, day, count in wars.group_by(*keys, "date").len().iter_rows():
            self._appeals[event, kind, target].days[str(day)] += count

    def _take_objections(self, decisions: pl.LazyFrame) -> None:
        """Count the noes. Where an absence alone stopped a motion, the absent members are its objectors."""
        motions = decisions.filter(pl.any_horizontal(*MOTIONS.values()))
        is_force = pl.col("matter") == "use_of_force"
        objection = pl.when(pl.col("no") > 0).then(pl.lit("no")).otherwise(pl.lit("absent"))
        groups = motions.select(pl.col("^vote_.*$") == objection, is_force=is_force, is_blocked=MOTIONS["blocked"])
        for counts in groups.group_by("is_force", "is_blocked").sum().collect().iter_rows(named=True):
            name = "blocked" if counts.pop("is_blocked") else "outvoted"
            for key in (name, f"{name}_force") if counts.pop("is_force") else (name,):
                self._objections.update({(column.removeprefix("vote_"), key): count for column, count in counts.items()})

    def summary(self, runs: int, record: Mapping[str, Data], wars: Mapping[str, str]) -> Data:
        """Return the keys `gravest_appeals`, `objectors` and `estranged` of the summary.

        Args:
            runs: The number of completed runs.
            record: What really happened, by scripted event.
            wars: The date of each recorded war.
        """
        appeals = [
            _appeal_row(key, sums, runs, record) | _moves(sums, wars.get(key[0] or "")) for key, sums in self._appeals.items()
        ]
        appeals.sort(key=lambda row: (row["kind"] in UNARMED, -row["peak"], row["event"] or "", row["kind"], row["target"]))
        keys = [f"{name}{part}" for name in MOTIONS for part in ("", "_force")]
        return {
            "gravest_appeals": appeals,
            "objectors": [
                {"state": state, **{key: self._objections[state, key] for key in keys}}
                for state in sorted({state for state, _ in +self._objections})
            ],
            "estranged": [
                {"state": state, "status": status, **estimate_to_dict(share(count, runs))}
                for (state, status), count in sorted(self._estranged.items(), key=lambda item: (-item[1], item[0]))
            ],
        }


def _moves(sums: AppealSums, recorded: str | None) -> Data:
    """Return a recorded war's date, and the number of appeals in which it broke out on another."""
    return {"date": recorded, "moved": 0 if recorded is None else sums.days.total() - sums.days[recorded]}


def _appeal_row(key: tuple[str | None, str, str], sums: AppealSums, runs: int, record: Mapping[str, Data]) -> Data:
    (event, kind, target), appeals = key, sums.responses.total()
    return {
        "event": event,
        "kind": kind,
        "target": target,
        "first": sums.first,
        "peak": sums.peaks / appeals / MILLION,
        "appeals": appeals,
        "runs": estimate_to_dict(share(sums.runs, runs)),
        "responses": {word: sums.responses[word] for word in kinds.INSTRUMENTS if sums.responses[word]},
        "troops_arrived": sums.troops,
        "own_help_only": sums.alone,
        "outdone": sums.outdone,
        "recorded": record.get(event or ""),
    }
