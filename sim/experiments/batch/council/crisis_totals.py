"""Count from a batch's stored tables, crisis by crisis, who asked for what, who blocked it, what came and how it ended."""

from collections import Counter, defaultdict
from collections.abc import Callable, Container, Iterator
from datetime import date
from itertools import accumulate
from pathlib import Path
from typing import Any

import polars as pl

from sim.experiments.batch.council.alliance_totals import MILLION
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.parquet import column_names, read_table, scan_table
from sim.narration.refusals import Ground, ground_of
from sim.rules.vocab.kinds import NO_VERDICT, VERDICTS

Data = dict[str, Any]
HELP = {
    "talks": ("consultation",),
    "words": ("statement", "mediation", "award"),
    "mission": ("mission",),
    "sanctions": ("envoys_recalled", "travel_ban", "arms_ban", "trade_ban", "suspension", "expulsion"),
    "aid": ("material_aid",),
    "troops": ("peacekeepers", "rapid_reaction_force", "collective_defence"),
}
"""The classes of measures, weakest first."""
GROUNDS = {
    "noes": (Ground.VETO, Ground.OBJECTION, Ground.OUTVOTED),
    "too_few_ayes": (Ground.TOO_FEW_AYES, Ground.ABSENCE),
    "no_payers": (Ground.UNPAID,),
    "withdrawn": (Ground.WITHDRAWN, Ground.WITHDRAWN_UNPAID),
    "charter": (Ground.CHARTER,),
    "delay": (Ground.TOO_LATE,),
}
"""The names under which a summary stores why a motion fails.

A request gets the first that applies to any of its motions: a lost ruling also makes troops unlawful.
"""


def _fails_on(grounds: Container[Ground | None]) -> pl.Expr:
    """Return whether each row of the table `decisions` failed on one of some grounds."""

    def is_among(has_noes: bool) -> pl.Expr:
        verdicts = [name for verdict, name in enumerate(VERDICTS) if ground_of(verdict, has_noes) in grounds]
        return pl.col("verdict").cast(pl.String).fill_null(VERDICTS[NO_VERDICT]).is_in(verdicts)

    by_verdict = pl.when(pl.col("no") > 0).then(is_among(True)).otherwise(is_among(False))
    return pl.when(pl.col("reason").is_not_null()).then(Ground.CHARTER in grounds).otherwise(by_verdict)


OBSTACLES = {name: _fails_on(grounds) for name, grounds in GROUNDS.items()}
IS_ANSWER = pl.col("business").cast(pl.String).ne_missing("renewal")
"""The decisions on a crisis without the renewals of a mandate, which name the requested measure but do not answer the request."""
TABLES = ("crises", "decisions", "deployments")
KEY = ("event", "kind", "target")
CRISIS = ("seed", "crisis")
CRISIS_FACTS = ("date", "peak", "appealed", "organisation", "troops_arrived", "own_help_arrived", "outcome")
COUNTED_RUNS = ("defence_invoked", "defence_adopted", "rapid_force_deployed", "rapid_force_served", "rapid_force_fought")
"""Earlier formats lack the last two."""
RUNS_AT_ONCE = 20_000
"""Limits the memory that a large batch needs."""
FEWEST_AT_ONCE = 2500
PARTS = 20
"""Smaller parts need less memory, but each reads the index of a whole table again."""


def crisis_totals(folder: Path, focus: str) -> Data:
    """Return the keys `crisis_totals` and `runs_with` of a summary.

    Args:
        folder: A result folder with the tables of format 3 or later.
        focus: The id of the organisation in focus.

    Raises:
        BatchError: A table is damaged.
    """
    counted = [name for name in COUNTED_RUNS if name in column_names(folder / "runs.parquet")]
    runs = read_table(folder / "runs.parquet", ["seed", *counted])
    totals: defaultdict[tuple[Any, ...], defaultdict[str, Counter[Any]]] = defaultdict(lambda: defaultdict(Counter))
    for is_read in seed_parts(folder):
        crises, decisions, forces = (scan_table(folder / f"{name}.parquet").filter(is_read) for name in TABLES)
        try:
            counts = _counts(with_own_help(crises), decisions, forces, focus)
            frames = pl.collect_all(counts.values())
        except pl.exceptions.PolarsError as error:
            raise BatchError(f"a table in {folder} is damaged: restore it from a copy, or run its command again") from error
        for name, frame in zip(counts, frames, strict=True):
            for event, kind, target, *value, count in frame.iter_rows():
                totals[event, kind, target][name][tuple(value)] += count
    rows = [_row(key, counts) for key, counts in totals.items() if key[0] or counts["requests"]]
    rows.sort(key=lambda row: (row["event"] is None, row["date"], row["event"] or "", row["kind"], row["target"]))
    return {"crisis_totals": rows, "runs_with": {name: int((runs[name] > 0).sum()) for name in counted}}


def seed_parts(folder: Path) -> Iterator[pl.Expr]:
    """Yield filters that divide a batch's completed runs into parts small enough to hold in memory, in the order of seeds."""
    seeds = read_table(folder / "runs.parquet", ["seed"])
    for part in seeds.iter_slices(min(RUNS_AT_ONCE, max(FEWEST_AT_ONCE, len(seeds) // PARTS))):
        yield pl.col("seed").is_between(part["seed"][0], part["seed"][-1]) & ~pl.col("faulted")


def with_own_help(crises: pl.LazyFrame) -> pl.LazyFrame:
    """Return a table of crises with the columns on own help, which came with format 5, and those that came with format 7."""
    lacking = {"own_help_arrived", "help_bought", "renewals", "mandate_lapsed", "departures"}.difference(crises.collect_schema())
    return crises.with_columns(**dict.fromkeys(sorted(lacking), pl.lit(False)))


def strength_of(column: str) -> pl.Expr:
    """Return the position in `HELP` of the measures in a column, or -1 for none."""
    positions = {measure: index for index, measures in enumerate(HELP.values()) for measure in measures}
    return pl.col(column).replace_strict(positions, default=-1, return_dtype=pl.Int64)


def _named(position: pl.Expr, names: Data) -> pl.Expr:
    return position.replace_strict(dict(enumerate(names)), default="nothing", return_dtype=pl.String)


def _states_where(rows: pl.LazyFrame, prefix: str, test: Callable[[pl.Expr], pl.Expr], *kept: str) -> pl.LazyFrame:
    """Return a row for each `state` whose column with this prefix passes the test, with its motive `why` if there is one.

    Tables of format 3 have neither motives nor senders.
    """
    table, nothing = rows.collect(), pl.lit(None, pl.String)
    parts = [table.clear().lazy().select(*CRISIS, *kept, state=nothing, why=nothing)]
    for passes in table.select(test(pl.selectors.starts_with(prefix).as_expr())):
        if passes.any():
            state = passes.name.removeprefix(prefix)
            why = pl.col(f"why_{state}") if f"why_{state}" in table else nothing
            parts.append(table.lazy().select(*CRISIS, *kept, state=pl.lit(state), why=why).filter(passes))
    return pl.concat(parts)


def _once(rows: pl.LazyFrame) -> pl.LazyFrame:
    """Compute rows that several counts share. Polars would read and join them again for each."""
    return rows.collect().lazy()


def _counts(crises: pl.LazyFrame, decisions: pl.LazyFrame, forces: pl.LazyFrame, focus: str) -> dict[str, pl.LazyFrame]:
    """Return frames with the columns `KEY`, then what is counted, then the count."""
    is_own = pl.col("organisation") == focus
    decisions = decisions.filter(is_own, pl.col("crisis") > 0)
    ballots = decisions.filter(OBSTACLES["noes"]).select(*CRISIS, "claim", "instrument", "^(vote|why)_.*$")
    first = pl.min_horizontal(pl.when(applies).then(index) for index, applies in enumerate(OBSTACLES.values()))
    decisions = _once(decisions.select(*CRISIS, "claim", "instrument", "last", "granted", first=first))
    grants = decisions.filter("last").group_by(CRISIS).agg(own=strength_of("granted").max())
    crises = crises.select(*CRISIS, *KEY, *CRISIS_FACTS, wanted=strength_of("sought"), best=strength_of("best_response"))
    crises = _once(crises.join(grants, on=CRISIS, how="left").with_columns(pl.col("own").fill_null(-1)))
    appeals = crises.filter("appealed", is_own).select(*CRISIS, *KEY, "own", "wanted", request=_named(pl.col("wanted"), HELP))

    unmet = _once(appeals.filter(pl.col("own") < pl.col("wanted")))
    is_on_request = pl.col("claim").is_not_null() | (strength_of("instrument") == pl.col("wanted"))
    motions = unmet.join(decisions, on=CRISIS).filter(is_on_request)
    refused = unmet.join(motions.group_by(CRISIS).agg(pl.col("first").min()).drop_nulls("first"), on=CRISIS)
    noes = _states_where(ballots, "vote_", lambda vote: vote == "no", "claim", "instrument")
    noes = _once(unmet.join(noes, on=CRISIS).filter(is_on_request))
    why = pl.when(pl.col("claim").is_not_null() & (pl.col("why") == "legality")).then(pl.lit("merits")).otherwise("why")
    reasons = noes.drop_nulls("why").with_columns(why=why).unique([*CRISIS, "state", "why"])
    senders = crises.join(_states_where(forces, "sent_", lambda troops: troops > 0.0), on=CRISIS)

    force = pl.when(is_own).then("instrument").when(pl.col("organisation").is_null()).then(pl.lit("own_help"))
    force = force.otherwise(pl.lit("others_troops"))
    arrivals = forces.filter(pl.col("arrived").is_not_null()).select(*CRISIS, force=force).unique()
    granted = _named(pl.col("best"), HELP)
    answer = (
        pl.when("troops_arrived")
        .then(pl.lit("troops"))
        .when("own_help_arrived")
        .then(pl.lit("own_help"))
        .when(granted == "troops")
        .then(pl.lit("troops_promised"))
        .when(pl.col("best") > pl.col("own"))
        .then("others_" + granted)
        .otherwise(granted)
    )
    return {
        "runs": crises.group_by(KEY).agg(pl.col("seed").n_unique()),
        "peaks": crises.group_by(KEY).agg((pl.col("peak") * MILLION).round().cast(pl.Int64).sum()),
        "days": crises.group_by(*KEY, "date").len(),
        "asked_others": crises.filter("appealed", ~is_own).group_by(KEY).len(),
        "requests": appeals.group_by(*KEY, "request").len(),
        "obstacles": refused.group_by(*KEY, "request", obstacle=_named(pl.col("first"), OBSTACLES)).len(),
        "objectors": noes.unique([*CRISIS, "state"]).group_by(*KEY, "request", "state").len(),
        "reasons": reasons.group_by(*KEY, "state", "why").len(),
        "senders": senders.unique([*CRISIS, "state"]).group_by(*KEY, "state").len(),
        "answers": crises.group_by(*KEY, answer=answer).len(),
        "forces": crises.join(arrivals, on=CRISIS).group_by(*KEY, "force").len(),
        "outcomes": crises.drop_nulls("outcome").group_by(*KEY, "outcome").len(),
    }


def _row(key: tuple[Any, ...], counts: defaultdict[str, Counter[Any]]) -> Data:
    def ranked(name: str, *prefix: str) -> dict[str, int]:
        """Return the counts that begin with `prefix`, largest first."""
        items = sorted(counts[name].items(), key=lambda item: (-item[1], item[0]))
        return {value[-1]: count for value, count in items if value[:-1] == prefix}

    days: dict[date, int] = {day: count for (day,), count in sorted(counts["days"].items())}
    crises = sum(days.values())
    median = next(day for day, passed in zip(days, accumulate(days.values()), strict=True) if 2 * passed >= crises)
    return {
        **dict(zip(KEY, key, strict=True)),
        "date": median.isoformat(),
        "in_that_year": sum(count for day, count in days.items() if day.year == median.year),
        "runs": counts["runs"].total(),
        "crises": crises,
        "peak": counts["peaks"].total() / crises / MILLION,
        "requests": [
            {"help": name, "appeals": count, "obstacles": ranked("obstacles", name), "objectors": ranked("objectors", name)}
            for name, count in ranked("requests").items()
        ],
        "asked_others": counts["asked_others"].total(),
        "reasons": {state: ranked("reasons", state) for state in sorted({state for state, _ in counts["reasons"]})},
        **{name: ranked(name) for name in ("answers", "forces", "senders", "outcomes")},
    }
