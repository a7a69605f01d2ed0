"""The measures of a grid, and their estimates from the runs of its cells."""

import math
from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

import numpy as np
import polars as pl

from sim.experiments.batch.crisis_outcomes import PREFIX
from sim.experiments.grid.parts import SHARE, Figure, Measure, World
from sim.narration.names import sentence_case
from sim.utils import intervals

CHAIN = ("defence_invoked", "defence_adopted", "rapid_force_fought", "days_to_deploy", "fights_lost", "members_end")
HELP, DAYS, LOST, MONEY = "help", "days", "lost", "money_spent"
"""What a design is judged by. The first three are about the scenario's own threat if it has one."""


class Sample(NamedTuple):
    """For each run, an amount and the number of cases that it counts. The estimate is the ratio of their sums."""

    amounts: np.ndarray
    cases: np.ndarray

    @property
    def is_simple(self) -> bool:
        """Whether no run has several cases."""
        return bool((self.cases <= 1.0).all())

    def influences(self) -> np.ndarray:
        """Return values whose mean is the ratio, and whose spread is its error by the delta method."""
        ratio = self.amounts.sum() / self.cases.sum()
        return ratio + (self.amounts - ratio * self.cases) / self.cases.mean()


def article_in(worlds: Collection[World]) -> str:
    """Return the name that some scenarios share for the promise of defence. Not every charter numbers it."""
    articles = {world.article for world in worlds if world.article.startswith("Article")}
    return articles.pop() if len(articles) == 1 else "collective defence"


def measures_of(worlds: Collection[World]) -> dict[str, Measure]:
    """Return the built-in measures, in the words that all the scenarios share."""
    forces = {world.force for world in worlds}
    article = sentence_case(article_in(worlds))
    force = sentence_case(forces.pop() if len(forces) == 1 else "the rapid force")
    threat = "Added threat: " if all(world.threat for world in worlds) else "Any appeal: "
    measures = (
        Measure("defence_invoked", f"{article} is invoked", "% of runs", SHARE),
        Measure("defence_adopted", "The council adopts it", "% of runs", SHARE),
        Measure("rapid_force_fought", f"{force} goes to a fight", "% of runs", SHARE),
        Measure("days_to_deploy", "Half of that force is there", "days after the vote", "days"),
        Measure("fights_lost", "Fights are lost", "% of all with an appeal", SHARE),
        Measure("members_end", "Members at the end", "on average", "states"),
        Measure(MONEY, "Money spent on units and troops", "million USD", "million USD"),
        Measure(HELP, threat + "a council grants troops", "% of cases", SHARE),
        Measure(DAYS, threat + "days until half of them are there", "days", "days"),
        Measure(LOST, threat + "the target loses land or its government", "% of cases", SHARE),
    )
    return {one.name: one for one in measures}


def counts_of(world: World, columns: Collection[str], asked: Mapping[str, str]) -> dict[str, tuple[pl.Expr, pl.Expr]]:
    """Return the amount and the cases of each measure that a table of runs allows. `asked` has further ones' columns."""

    def mean_of(column: str) -> tuple[pl.Expr, pl.Expr]:
        return pl.col(column), pl.col(column).is_not_null()

    counts = {name: (pl.col(name) > 0, pl.lit(1)) for name in CHAIN[:3]}
    counts |= {"days_to_deploy": mean_of("days_to_deploy"), "fights_lost": (pl.col("fights_lost"), pl.col("fights"))}
    counts |= {name: mean_of(name) for name in ("members_end", MONEY)}
    own = {HELP: "troops", DAYS: "days", LOST: "lost"}
    if world.threat:
        counts |= {name: mean_of(f"{PREFIX}{world.threat}.{aspect}") for name, aspect in own.items()}
    else:
        counts |= {
            HELP: (pl.col("granted_force"), pl.col("appeals")),
            DAYS: counts["days_to_deploy"],
            LOST: counts["fights_lost"],
        }
    counts |= {name: mean_of(column) for name, column in asked.items()}
    return {name: pair for name, pair in counts.items() if all({*one.meta.root_names()} <= {*columns} for one in pair)}


def samples_of(runs: pl.DataFrame, counts: Mapping[str, Sequence[pl.Expr]]) -> dict[str, Sample]:
    """Return each measure's sample in a cell's runs. A failed run has no cases."""
    parts = (
        pl.when(~pl.col("faulted")).then(part.cast(pl.Float64)).fill_null(0.0).alias(f"{name}/{side}")
        for name, pair in counts.items()
        for side, part in enumerate(pair)
    )
    values = runs.select(parts).to_numpy(order="fortran")
    return {name: Sample(values[:, 2 * place], values[:, 2 * place + 1]) for place, name in enumerate(counts)}


def figure_of(sample: Sample, reference: Sample | None, unit: str) -> Figure:
    """Return a cell's estimate, and its difference from the reference on the same seeds."""
    counted = sample.cases > 0.0
    if not counted.any():
        return Figure(0, None, None, None)
    if sample.is_simple and unit == SHARE:
        level = intervals.share(int(sample.amounts.sum()), int(counted.sum()))
    else:
        level = intervals.mean(sample.amounts[counted] if sample.is_simple else sample.influences())
    low, high = (max(0.0, level.low), min(1.0, level.high)) if unit == SHARE else (level.low, level.high)
    change = () if reference is None else difference(reference, sample, unit)
    return Figure(int(counted.sum()), *(one if math.isfinite(one) else None for one in (level.value, low, high, *change)))


def difference(first: Sample, second: Sample, unit: str) -> tuple[float, float, float]:
    """Return the second estimate less the first, and its interval. All are NaN without two cases on each side."""
    if min(np.count_nonzero(one.cases) for one in (first, second)) < 2:
        return math.nan, math.nan, math.nan
    if unit == SHARE and first.is_simple and np.array_equal(first.cases, second.cases):
        found = intervals.paired_shares(first.amounts[first.cases > 0.0], second.amounts[first.cases > 0.0])
    else:
        found = intervals.paired_difference(first.influences(), second.influences())
    return found.value, found.low, found.high
