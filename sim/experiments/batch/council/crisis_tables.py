"""What the stored tables say about crises: the classes of help, the grounds on which a motion fails, and their keys."""

from collections.abc import Container, Iterator
from pathlib import Path

import polars as pl

from sim.experiments.batch.parquet import read_table
from sim.narration.refusals import Ground, ground_of
from sim.rules.vocab.kinds import NO_VERDICT, VERDICTS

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
BALLOTS = ("yes", "abstain", "no")
RUNS_AT_ONCE = 20_000
"""Limits the memory that a large batch needs."""
FEWEST_AT_ONCE = 2500
PARTS = 20
"""Smaller parts need less memory, but each reads the index of a whole table again."""


def seed_parts(folder: Path) -> Iterator[pl.Expr]:
    """Yield filters that divide a batch's completed runs into parts small enough to hold in memory, in the order of seeds."""
    seeds = read_table(folder / "runs.parquet", ["seed"])
    for part in seeds.iter_slices(min(RUNS_AT_ONCE, max(FEWEST_AT_ONCE, len(seeds) // PARTS))):
        yield pl.col("seed").is_between(part["seed"][0], part["seed"][-1]) & ~pl.col("faulted")


def strength_of(column: str) -> pl.Expr:
    """Return the position in `HELP` of the measures in a column, or -1 for none."""
    positions = {measure: index for index, measures in enumerate(HELP.values()) for measure in measures}
    return pl.col(column).replace_strict(positions, default=-1, return_dtype=pl.Int64)
