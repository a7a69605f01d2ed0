"""Sum, over the runs of a batch, the objectors in the organisation in focus and its members' final status."""

from collections import Counter
from typing import Any

import polars as pl

from sim.utils.intervals import estimate_to_dict, share

Data = dict[str, Any]
ESTRANGED = ("frozen", "leaving", "suspended")
"""The statuses of a state that is still named in the treaty but takes no full part."""
MOTIONS = {
    "blocked": pl.col("verdict").is_in(["objection", "vetoed"]) & (pl.col("yes") > pl.col("no")),
    "outvoted": pl.col("verdict").is_in(["adopted", "adopted_limited"]) & (pl.col("no") > 0),
}
"""The motions of the statistics with these names."""


class AllianceTotals:
    """An accumulator that is fed the tables of a batch part by part. No run is split between parts."""

    def __init__(self, focus: str) -> None:
        """Start with empty sums for the organisation `focus`."""
        self._focus = focus
        self._objections: Counter[tuple[str, str]] = Counter()
        self._estranged: Counter[tuple[str, str]] = Counter()

    def take(self, name: str, frame: pl.DataFrame) -> None:
        """Accumulate the next part of the table `name`."""
        if name == "runs":
            self._take_statuses(frame)
        elif name == "decisions":
            self._take_objections(frame.lazy().filter(faulted=False, organisation=self._focus))

    def _take_statuses(self, runs: pl.DataFrame) -> None:
        statuses = runs.select("^status_.*$").unpivot().filter(pl.col("value").is_in(ESTRANGED))
        for column, status, count in statuses.group_by("variable", "value").len().iter_rows():
            self._estranged[column.removeprefix("status_"), status] += count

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

    def summary(self, runs: int) -> Data:
        """Return the keys `objectors` and `estranged` of the summary of some completed runs."""
        keys = [f"{name}{part}" for name in MOTIONS for part in ("", "_force")]
        return {
            "objectors": [
                {"state": state, **{key: self._objections[state, key] for key in keys}}
                for state in sorted({state for state, _ in +self._objections})
            ],
            "estranged": [
                {"state": state, "status": status, **estimate_to_dict(share(count, runs))}
                for (state, status), count in sorted(self._estranged.items(), key=lambda item: (-item[1], item[0]))
            ],
        }
