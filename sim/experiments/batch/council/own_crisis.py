"""The crisis that a variant's author has added, in full: the request, each state's votes, the force, and the ends."""

from collections import Counter, defaultdict
from pathlib import Path
from typing import Any

import polars as pl

from sim.experiments.batch.council.crisis_totals import CRISIS, IS_ANSWER, TABLES, strength_of, with_own_help
from sim.experiments.batch.parquet import scan_table

Data = dict[str, Any]
BALLOTS = ("yes", "abstain", "no")


def count_own_crisis(folder: Path, focus: str, totals: list[Data], own: list[str]) -> Data:
    """Return the key `own_crisis` of a summary, or nothing if none of the author's crises happens.

    Args:
        folder: A result folder.
        focus: The id of the organisation in focus.
        totals: The summary's `crisis_totals`.
        own: The ids of the author's events. The first in `totals` is counted.
    """
    entry = next((entry for entry in totals if entry["event"] in own), None)
    if entry is None:
        return {}
    crises, decisions, forces = (scan_table(folder / f"{name}.parquet").filter(~pl.col("faulted")) for name in TABLES)
    crises = with_own_help(crises).filter(event=entry["event"], kind=entry["kind"], target=entry["target"])
    crises = crises.with_columns(is_helped=pl.col("troops_arrived") | pl.col("own_help_arrived")).collect().lazy()
    ends = crises.drop_nulls("outcome").group_by("is_helped", "outcome").len().sort("len", "outcome", descending=[True, False])
    dead = crises.drop_nulls("outcome").group_by("is_helped").agg(pl.col("dead").median())
    arrived = forces.filter(pl.col("arrived").is_not_null()).join(crises.select(*CRISIS, "date"), on=CRISIS)
    force = arrived.group_by(CRISIS).agg(pl.col("troops").sum(), days=(pl.col("arrived") - pl.col("date")).dt.total_days().min())
    counted: Data = {"event": entry["event"], "target": entry["target"], "kind": entry["kind"]}
    counted |= force.select(pl.col("troops", "days").median()).collect().row(0, named=True)
    for key, has_help in (("with_troops", True), ("without_troops", False)):
        outcomes = ends.filter(is_helped=has_help).select("outcome", "len").collect()
        deaths = dead.filter(is_helped=has_help).collect()["dead"]
        counted[key] = {"outcomes": dict(outcomes.iter_rows()), "dead": next(iter(deaths), None)}
    return {"own_crisis": counted | {"votes": _votes(crises, decisions.filter(organisation=focus))}}


def _by_state(rows: pl.LazyFrame, prefix: str, *index: str) -> pl.LazyFrame:
    """Return a row with `state` and `value` for each column with this prefix. Tables of format 3 lack some and give no rows."""
    values = rows.with_columns(pl.selectors.starts_with(prefix).cast(pl.String), pl.lit(None, pl.String).alias(prefix))
    values = values.unpivot(pl.selectors.starts_with(prefix), index=[*CRISIS, *index], variable_name="state")
    return values.drop_nulls("value").with_columns(pl.col("state").str.strip_prefix(prefix))


def _votes(crises: pl.LazyFrame, decisions: pl.LazyFrame) -> dict[str, Data]:
    """Count each state's ballots and motives in the last vote on what was asked, or on the ruling that it needs."""
    motions = crises.filter("appealed").join(decisions.filter(IS_ANSWER).drop("event", "target"), on=CRISIS)
    motions = motions.filter(pl.col("claim").is_not_null() | (strength_of("instrument") == strength_of("sought")))
    motions = motions.filter(pl.col("yes") + pl.col("no") + pl.col("abstain") > 0)
    motions = motions.filter(pl.col("motion") == pl.col("motion").max().over(CRISIS)).collect().lazy()
    why = pl.when(pl.col("claim").is_not_null() & (pl.col("value") == "legality")).then(pl.lit("merits")).otherwise("value")
    motives = _by_state(motions, "why_", "claim").select(*CRISIS, "state", why=why)
    ballots = _by_state(motions, "vote_").filter(pl.col("value").is_in(BALLOTS)).join(motives, on=[*CRISIS, "state"], how="left")
    counts: defaultdict[str, defaultdict[str, Counter[str | None]]] = defaultdict(lambda: defaultdict(Counter))
    for state, ballot, motive, count in ballots.group_by("state", "value", "why").len().sort(pl.all()).collect().iter_rows():
        counts[state][ballot][motive] = count
    return {
        state: {ballot: {"count": motives.total(), "motive": motives.most_common(1)[0][0]} for ballot, motives in own.items()}
        for state, own in counts.items()
    }
