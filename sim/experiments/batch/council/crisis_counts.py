"""The one count of a batch's crises, from its stored tables: who asked for what, who blocked it, what came and how it ended."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from itertools import accumulate
from pathlib import Path
from typing import Any

import polars as pl

from sim.experiments.batch.council.crisis_tables import (
    BALLOTS,
    CRISIS,
    HELP,
    IS_ANSWER,
    KEY,
    OBSTACLES,
    TABLES,
    seed_parts,
    strength_of,
)
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.parquet import scan_table
from sim.narration.refusals import Ground, ground_of_force

Data = dict[str, Any]
Key = tuple[str | None, str, str]
MILLION = 1_000_000
"""Intensities are summed in millionths, so that the sum does not depend on how the runs were split into parts."""
COALITION = ("renewals", "mandate_lapsed", "departures")
NO_TEXT, NO = pl.lit(None, pl.String), pl.lit(False)
LATER_COLUMNS = {
    "crises": dict.fromkeys(("own_help_arrived", "help_bought", *COALITION), NO),
    "decisions": dict.fromkeys(("opponents", "stated_reasons"), NO_TEXT),
    "deployments": {"rapid_force_troops": pl.lit(0.0)},
}
"""What stands for the columns that earlier formats lack."""
APPEAL = ("council", "request", "answer")
FACTS = (
    *APPEAL, "appealed", "sought", "best_response", "is_outdone", "bar", "verdict", "opponents", "is_ruling", "came", "help",
    "absence", "outcome", "aggressor", "help_bought", *COALITION,
)  # fmt: skip
"""The columns of `cases`. `answer` is `granted`, `no_appeal` or what stopped the request."""


class CrisisCount:
    """The occurrences of one crisis: a scripted event, or one kind of generated crisis in one state.

    Each of its `tables` has a row for every combination of some facts, with the number `n` of occurrences that have it.
    """

    def __init__(self) -> None:
        self.tables: defaultdict[str, list[Data]] = defaultdict(list)

    def rows(self, table: str, **facts: Any) -> Iterator[Data]:
        """Yield the rows of a table that have some facts."""
        return (row for row in self.tables[table] if facts.items() <= row.items())

    def total(self, table: str = "cases", column: str = "n", **facts: Any) -> int:
        """Return the sum of a column over `rows`."""
        return sum(row[column] for row in self.rows(table, **facts))

    def by(self, column: str, table: str = "cases", **facts: Any) -> dict[Any, int]:
        """Return how often a column has each value but None in `rows`, the commonest first."""
        return ranked((row[column], row["n"]) for row in self.rows(table, **facts) if row[column] is not None)

    def median(self, column: str, table: str, **facts: Any) -> Any:
        """Return the lower median of a column in `rows`, or None if it has no value."""
        counts = dict(sorted(self.by(column, table, **facts).items()))
        total, passed = sum(counts.values()), accumulate(counts.values())
        return next((value for value, count in zip(counts, passed, strict=True) if 2 * count >= total), None)


def ranked[T](pairs: Iterable[tuple[T, int]]) -> dict[T, int]:
    """Sum counts by their values, largest first, in an order that does not depend on that of the runs."""
    counts: Counter[T] = Counter()
    for value, count in pairs:
        counts[value] += count
    return dict(sorted(counts.items(), key=lambda item: (-item[1], str(item[0]))))


def count_crises(folder: Path, focus: str) -> dict[Key, CrisisCount]:
    """Count the crises of a batch of format 3 or later, whose organisation in focus has the id `focus`.

    Raises:
        BatchError: A table is damaged.
    """
    parts: defaultdict[str, list[pl.DataFrame]] = defaultdict(list)
    for is_read in seed_parts(folder):
        try:
            crises, decisions, forces = (_read(folder, name).filter(is_read) for name in TABLES)
            counted = _counted(crises, decisions, forces, focus)
            frames = pl.collect_all(counted.values())
        except pl.exceptions.PolarsError as error:
            raise BatchError(f"a table in {folder} is damaged: restore it from a copy, or run its command again") from error
        for name, frame in zip(counted, frames, strict=True):
            parts[name] = [_summed(pl.concat([*parts[name], frame])) if parts[name] else frame]
    counts: defaultdict[Key, CrisisCount] = defaultdict(CrisisCount)
    for name, (frame,) in parts.items():
        for key, rows in frame.rows_by_key(KEY, named=True).items():
            counts[key].tables[name] = rows
    return counts


def _read(folder: Path, name: str) -> pl.LazyFrame:
    table = scan_table(folder / f"{name}.parquet")
    columns = table.collect_schema()
    return table.with_columns(**{name: value for name, value in LATER_COLUMNS[name].items() if name not in columns})


def _summed(frame: pl.DataFrame) -> pl.DataFrame:
    """Merge the rows of several parts that have the same facts."""
    sums, seeds = pl.col("^(n|peaks|runs|appeal_runs)$"), pl.col("^seed$")
    facts = [name for name in frame.columns if name not in frame.select(sums, seeds).columns]
    return frame.group_by(facts).agg(sums.sum(), seeds.min()).select(frame.columns)


def _once(rows: pl.LazyFrame) -> pl.LazyFrame:
    """Compute rows that several counts share. Polars would read and join them again for each."""
    return rows.collect().lazy()


def _named(position: pl.Expr, names: Mapping[str, Any], other: str | None) -> pl.Expr:
    return position.replace_strict(dict(enumerate(names)), default=other, return_dtype=pl.String)


def _counted(crises: pl.LazyFrame, decisions: pl.LazyFrame, forces: pl.LazyFrame, focus: str) -> dict[str, pl.LazyFrame]:
    """Return the tables of `CrisisCount` for all crises of some runs."""
    strengths = {"wanted": strength_of("sought"), "given": strength_of("response"), "best": strength_of("best_response")}
    crises = _once(crises.select(pl.exclude("^motive_.*$", "^places_.*$"), **strengths))
    forces, decisions = _once(forces.filter(pl.col("crisis") > 0)), decisions.filter(pl.col("crisis") > 0)
    motions = _once(_motions_on_request(crises, decisions))
    grants = decisions.filter("last", organisation=focus).group_by(CRISIS).agg(own=strength_of("granted").max())
    cases = _with_answers(crises.join(grants, on=CRISIS, how="left"), motions)
    votes = motions.join(cases.select(*CRISIS, *KEY, *APPEAL), on=CRISIS, maintain_order="left")
    deciding = _once(votes.filter(pl.when(answer="noes").then("noes").otherwise("is_held")).unique(CRISIS, keep="last"))
    cases = cases.join(deciding.filter(answer="noes").select(*CRISIS, "verdict"), on=CRISIS, how="left")
    cases = _once(_with_absences(cases, forces))
    stayed = votes.join(cases.filter(absence=Ground.STAYED_HOME.name.lower()), on=CRISIS, how="semi", maintain_order="left")
    ayes = _ballots(stayed.filter("is_held", pl.col("claim").is_null()).unique(CRISIS, keep="last")).filter(ballot="yes")
    arrived = _once(forces.drop_nulls("arrived").drop("event").join(cases.select(*CRISIS, *KEY, "date"), on=CRISIS))

    is_own, n = pl.col("appealed") & (pl.col("council") == focus), pl.len().cast(pl.Int64).alias("n")
    peaks = (pl.col("peak") * MILLION).round().cast(pl.Int64).sum().alias("peaks")
    return {
        "cases": cases.group_by(*KEY, *FACTS).agg(n, peaks, pl.min("seed")),
        "runs": cases.group_by(KEY).agg(runs=pl.col("seed").n_unique(), appeal_runs=pl.col("seed").filter(is_own).n_unique()),
        "dates": cases.group_by(*KEY, "date", is_own=is_own, is_war=pl.col("risk") == "war").agg(n),
        "ballots": _ballots(deciding).group_by(pl.all()).agg(n),
        "absentees": ayes.filter(pl.col("state") != pl.col("target")).group_by(*KEY, *APPEAL, "state").agg(n),
        **{name: rows.group_by(pl.exclude(*CRISIS)).agg(n) for name, rows in _fighting(cases, arrived, focus).items()},
    }


def _motions_on_request(crises: pl.LazyFrame, decisions: pl.LazyFrame) -> pl.LazyFrame:
    """Return the motions on what was asked, or on the ruling that it needs, with a column for each of `OBSTACLES`."""
    appeals = crises.filter("appealed").select(*CRISIS, "organisation", "wanted")
    motions = decisions.filter(IS_ANSWER).join(appeals, on=[*CRISIS, "organisation"], maintain_order="left")
    motions = motions.filter(pl.col("claim").is_not_null() | (strength_of("instrument") == pl.col("wanted")))
    votes = "^(vote_.*|why_.*|opponents|stated_reasons)$"
    return motions.select(*CRISIS, "claim", "reason", "verdict", votes, is_held=pl.sum_horizontal(BALLOTS) > 0, **OBSTACLES)


def _with_answers(crises: pl.LazyFrame, motions: pl.LazyFrame) -> pl.LazyFrame:
    """Add to each crisis what was asked, how that was answered, and what came from anybody."""
    first = pl.min_horizontal(pl.when(pl.col(name).any()).then(place) for place, name in enumerate(OBSTACLES))
    obstacles = motions.group_by(CRISIS).agg(
        pl.col("opponents").filter("withdrawn").first(),
        is_ruling=pl.col("claim").filter("withdrawn").first().is_not_null(),
        bar=pl.col("reason").drop_nulls().first(),
        obstacle=first,
    )
    is_granted, best = pl.col("given") >= pl.col("wanted"), _named(pl.col("best"), HELP, "nothing")
    answer = pl.when(is_granted).then(pl.lit("granted")).otherwise(_named(pl.col("obstacle"), OBSTACLES, "no_vote"))
    help = pl.when("troops_arrived").then(pl.lit("troops")).when("own_help_arrived").then(pl.lit("own_help"))
    is_others = pl.col("best") > pl.col("own").fill_null(-1)
    promised = pl.when(best == "troops").then(pl.lit("troops_promised")).when(is_others).then("others_" + best).otherwise(best)
    cases = crises.join(obstacles, on=CRISIS, how="left").with_columns(
        pl.col(COALITION).cast(pl.Boolean),
        council="organisation",
        request=pl.when("appealed").then(_named(pl.col("wanted").clip(0), HELP, None)),
        answer=pl.when("appealed").then(answer).otherwise(pl.lit("no_appeal")),
        help=help.otherwise(pl.lit("none")),
        came=help.otherwise(promised),
        is_outdone=pl.col("response").ne_missing(pl.col("best_response")),
    )
    return cases.with_columns(pl.when(answer="charter").then("bar"), pl.when(answer="withdrawn").then("opponents"))


def _with_absences(cases: pl.LazyFrame, forces: pl.LazyFrame) -> pl.LazyFrame:
    """Add why a granted force was disbanded before any of it arrived."""
    last = forces.unique([*CRISIS, "organisation"], keep="last").select(*CRISIS, "organisation", "left", "gone")
    absence = pl.coalesce(
        pl.when(
            pl.col("left").is_not_null() == is_recalled, (pl.col("ended") <= pl.col("left")).fill_null(False) == is_over
        ).then(pl.lit(ground_of_force(is_recalled, is_over).name.lower()))
        for is_recalled, is_over in ((False, False), (True, False), (True, True))
    )
    is_absent = pl.when(pl.col("gone").is_not_null(), ~pl.col("troops_arrived"), answer="granted")
    return cases.join(last, on=[*CRISIS, "organisation"], how="left").with_columns(absence=is_absent.then(absence))


def _ballots(motions: pl.LazyFrame) -> pl.LazyFrame:
    """Return a row for each voter, with the `motive` of its ballot and the `reason` that it gives. Format 3 has neither."""

    def of_merits(motive: pl.Expr) -> pl.Expr:
        return pl.when(pl.col("claim").is_not_null(), motive == "legality").then(pl.lit("merits")).otherwise(motive)

    table, texts = motions.collect(), dict.fromkeys(("state", "ballot", "motive", "reason"), NO_TEXT)
    parts = [table.clear().lazy().select(*KEY, *APPEAL, **texts)]
    for state in (one.name.removeprefix("vote_") for one in table.select("^vote_.*$") if one.null_count() < len(table)):
        motive = pl.col(f"why_{state}").cast(pl.String) if f"why_{state}" in table else NO_TEXT
        stated = pl.col("stated_reasons").str.extract(f"(?:^| ){pl.escape_regex(state)}:([^ ]+)").fill_null(motive)
        own = {"state": pl.lit(state), "ballot": pl.col(f"vote_{state}").cast(pl.String)}
        parts.append(table.lazy().select(*KEY, *APPEAL, **own, motive=of_merits(motive), reason=of_merits(stated)))
    return pl.concat(parts).filter(pl.col("ballot").is_in(BALLOTS))


def _fighting(cases: pl.LazyFrame, arrived: pl.LazyFrame, focus: str) -> dict[str, pl.LazyFrame]:
    """Return rows about each occurrence's fight, and about the forces that arrived for it."""
    case, sender = (*CRISIS, *KEY), pl.col("organisation")
    force = pl.when(sender == focus).then("instrument").when(sender.is_null()).then(pl.lit("own_help"))
    is_rapid = (pl.col("instrument") == "rapid_reaction_force") | (pl.col("rapid_force_troops") > 0.0)
    days, fights = (pl.col("arrived") - pl.col("date")).dt.total_days().min(), cases.drop_nulls("outcome")
    sent = arrived.with_columns(sent_=0.0).unpivot(  # format 3 names no senders
        pl.selectors.starts_with("sent_"), index=[*case, "organisation"], variable_name="state", value_name="men"
    )
    sent = sent.filter(pl.col("men") > 0.0).group_by(*case, pl.col("state").str.strip_prefix("sent_"))
    return {
        "lengths": fights.select(*case, days=(pl.col("ended") - pl.col("date")).dt.total_days()),
        "deaths": fights.select(*case, pl.col("dead").fill_null(0.0).round().cast(pl.Int64), is_helped=pl.col("help") != "none"),
        "troops": arrived.group_by(case).agg(men=pl.sum("troops").round().cast(pl.Int64)),
        "arrivals": arrived.group_by(case).agg(days=days),
        "forces": arrived.select(*case, force=force.otherwise(pl.lit("others_troops"))).unique(),
        "alliances": arrived.group_by(*case, "organisation").agg(is_rapid=is_rapid.any()),
        "senders": sent.agg(pl.sum("men").round().cast(pl.Int64), is_patron=sender.is_null().any()),
    }
