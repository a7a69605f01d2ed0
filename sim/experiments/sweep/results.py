"""Analyse a sweep: which factors influence each outcome, and whether differences between scenarios hold at all points."""

import math
from collections.abc import Collection, Sequence
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import polars as pl

from sim.experiments.batch.crisis_outcomes import PREFIX
from sim.experiments.batch.measures import COLUMN, ENDING, QUESTION
from sim.experiments.batch.parquet import column_names, scan_table
from sim.experiments.batch.serialisation import as_data
from sim.experiments.formatting.numbers import number
from sim.experiments.formatting.tables import Block
from sim.experiments.sweep.designs import ONE_AT_A_TIME
from sim.experiments.sweep.factors import Factor
from sim.experiments.sweep.sensitivity import MEANINGS, Box, Influence, box, influences, is_clear, noise_floors, varies
from sim.utils.intervals import Z95, Difference, paired_difference

ALWAYS = ("members_end", "granted_force")
"""Outcomes reported in addition to the scenario's measures, endings and questions."""
STRONGEST = 5


class OutcomeInfluences(NamedTuple):
    """The influence of the factors on one outcome in one scenario."""

    world: str
    outcome: str
    low: float
    high: float
    """`low` to `high` is the central 90 % of the outcome's means over the points."""
    influences: tuple[Influence, ...]
    noise_floor: float = 0.0
    """The effect that dummy parameters reach by chance."""
    clear: tuple[str, ...] = ()
    """The factors whose influence stands out from noise, strongest first."""
    varying_seeds: int = 0
    """The number of seeds whose outcome is not the same at every point. The influences rest on these alone."""


class ScenarioDifference(NamedTuple):
    """A scenario's difference from the baseline over all points. `box` is the region in which its sign reverses."""

    world: str
    outcome: str
    difference: Difference
    same_sign: float
    """Among the points with a non-zero difference, the proportion that have the sign of the mean."""
    box: Box | None
    points: int
    """The number of points at which both scenarios have a value."""
    differing: int
    """The number of those at which their means differ."""
    pairs: int
    """The number of pairs of runs with a value in both scenarios."""


def outcome_name(column: str) -> str:
    """Return the name of the outcome in a column of the table of runs."""
    return column.removeprefix(COLUMN if column.startswith(COLUMN) else PREFIX)


def outcomes(table: Path, wanted: Sequence[str], own: Collection[str] = ()) -> list[str]:
    """Return the columns to report: `wanted`, or all measures, endings, questions and `ALWAYS`, led by the `own` ones.

    Raises:
        ValueError: A name is unknown.
    """
    columns = column_names(table)
    if not wanted:
        usual = (column for column in columns if column.startswith((COLUMN, f"{ENDING}_", QUESTION)) or column in ALWAYS)
        return sorted(usual, key=lambda column: column not in own)
    found = [next((one for one in (name, COLUMN + name) if one in columns), PREFIX + name) for name in wanted]
    for name, column in zip(wanted, found, strict=True):
        if column not in columns or column in ("world", "point", "seed"):
            raise ValueError(f"{table} has no outcome called {name}: simulate the sweep again with --fresh")
    return found


def means(table: Path, column: str, worlds: Sequence[str]) -> list[np.ndarray]:
    """Return one array per scenario with an outcome's mean at each point; NaN where no run has a value."""
    by_point = _values(table, column).group_by("world", "point").agg(_MEAN).sort("point").collect()
    return [by_point.filter(pl.col("world") == world)["value"].fill_null(np.nan).to_numpy() for world in worlds]


# Rounded so that equal runs give equal means in any order of summation; ranks would magnify the last bit.
_MEAN = pl.col("value").mean().round_sig_figs(12)


def _values(table: Path, column: str) -> pl.LazyFrame:
    """Return `world`, `point`, `seed` and an outcome's `value`, which is null in failed runs."""
    value = pl.when(~pl.col("faulted")).then(pl.col(column).cast(pl.Float64)).alias("value")
    return scan_table(table).select("world", "point", "seed", value)


def findings(
    table: Path, worlds: Sequence[str], design: str, factors: Sequence[Factor], points: np.ndarray, columns: Sequence[str]
) -> tuple[list[OutcomeInfluences], list[ScenarioDifference]]:
    """Return the factor influences per scenario and outcome, and each scenario's differences from the baseline.

    An outcome is left out if no point has a value or, in `ONE_AT_A_TIME` designs, if any point lacks one.
    """
    analysed, between = [], []
    for column in dict.fromkeys(columns):
        by_world = means(table, column, worlds)
        by_seed = _values(table, column).group_by("world", "seed").agg(pl.col("value").n_unique() > 1).collect()
        for world, values in zip(worlds, by_world, strict=True):
            known = np.isfinite(values)
            if known.all() if design in ONE_AT_A_TIME else known.any():
                varying = int(by_seed.filter(pl.col("world") == world)["value"].sum())
                analysed.append((world, outcome_name(column), values, varying))
        for world in worlds[1:]:
            if (difference := _between(table, column, (worlds[0], world), factors, points)) is not None:
                between.append(difference)
    moved = []
    floors = noise_floors(design, points, [values for _, _, values, _ in analysed])
    for (world, name, values, varying), floor in zip(analysed, floors, strict=True):
        low, high = np.nanquantile(values, (0.05, 0.95))
        ranked = tuple(influences(design, factors, points, values))
        clear = tuple(one.factor for one in ranked if is_clear(design, one, floor))
        moved.append(OutcomeInfluences(world, name, low, high, ranked, floor, clear, varying))
    return moved, between


def _between(
    table: Path, column: str, worlds: tuple[str, str], factors: Sequence[Factor], points: np.ndarray
) -> ScenarioDifference | None:
    """Compare one outcome in two scenarios, run by run. Return None if fewer than two points have values in both."""
    first, second = (_values(table, column).filter(pl.col("world") == world).drop("world").drop_nulls() for world in worlds)
    pairs = first.join(second, on=["point", "seed"], suffix="_second")
    sides = _MEAN, pl.col("value_second").mean().round_sig_figs(12)
    by_point, by_seed = (pairs.group_by(key).agg(*sides).sort(key).collect() for key in ("point", "seed"))
    if by_point.height < 2:
        return None
    over_points, over_seeds = (
        paired_difference(frame["value"].to_numpy(), frame["value_second"].to_numpy()) for frame in (by_point, by_seed)
    )
    change = (by_point["value_second"] - by_point["value"]).to_numpy()
    low, high = over_seeds.low - over_seeds.value, over_seeds.high - over_seeds.value
    is_binary = pairs.select(pl.all_horizontal(pl.col("value", "value_second").is_in([0.0, 1.0])).all()).collect().item()
    if is_binary:
        low, high = (end - over_seeds.value for end in _share_interval((by_seed["value_second"] - by_seed["value"]).to_numpy()))
    # All points share their seeds, so more points do not average out the seeds: both sources of error add up.
    half, limit = over_points.high - over_points.value if varies(change) else 0.0, 1.0 if is_binary else math.inf
    difference = over_points._replace(
        low=max(-limit, over_points.value - math.hypot(half, low)), high=min(limit, over_points.value + math.hypot(half, high))
    )
    differs, count = change != 0.0, pairs.select(pl.len()).collect().item()
    other = differs & (np.sign(change) != np.sign(difference.value))
    same = 1.0 - other.sum() / differs.sum() if differs.any() else 1.0
    region = box(factors, points[by_point["point"].to_numpy()], other) if same < 1.0 else None
    return ScenarioDifference(
        worlds[1], outcome_name(column), difference, float(same), region, len(change), int(differs.sum()), count
    )


def _share_interval(changes: np.ndarray) -> tuple[float, float]:
    """Return the interval of a difference of shares from its mean in each seed.

    As in `sim.utils.intervals.paired_shares`, one seed is added in each direction, so a few seeds that agree prove little.
    """
    padded = np.append(changes, (-1.0, 1.0))
    half = Z95 * float(padded.std()) / math.sqrt(len(padded))
    return float(padded.mean()) - half, float(padded.mean()) + half


def as_blocks(design: str, moved: Sequence[OutcomeInfluences], between: Sequence[ScenarioDifference]) -> list[Block]:
    """Return the results as tables."""
    made = []
    for world in dict.fromkeys(one.world for one in moved):
        rows = [(one.outcome, f"{one.low:.3g} to {one.high:.3g}", _strongest(one)) for one in moved if one.world == world]
        note = (
            f"90 % of the points fall within the range. In brackets after each parameter: {MEANINGS[design]}. "
            "Only parameters above the noise floor are named."
        )
        made.append(
            Block(f"What influences the outcomes of {world}", note, ("outcome", "range", "strongest influences"), rows, (0, 2))
        )
    if between:
        lines = [
            (one.world, one.outcome, number(as_data(one.difference)), *_point_counts(one), box_words(one.box)) for one in between
        ]
        note = (
            "The mean difference from the first scenario, with an interval that covers the choice of points and of seeds; "
            "at how many points the scenarios differ at all; and at how many of those the difference has the sign of the mean."
        )
        head = ("world", "outcome", "change", "differs at", "same sign", "sign mostly reverses where")
        made.append(Block("Does the difference between the scenarios hold?", note, head, lines, (0, 1, 5)))
    return made


def _point_counts(one: ScenarioDifference) -> tuple[str, str]:
    """Format at how many points the scenarios differ, and at how many of those with the sign of the mean."""
    same = f"{round(one.same_sign * one.differing):,} of {one.differing:,}" if one.differing else "-"
    return f"{one.differing:,} of {one.points:,} points", same


def _strongest(outcome: OutcomeInfluences) -> str:
    """Format the clear influences on an outcome."""
    if not outcome.varying_seeds:
        return "none: the same at every point"
    return influence_words([one for one in outcome.influences if one.factor in outcome.clear])


def influence_words(found: Sequence[Influence]) -> str:
    """Format the first `STRONGEST` influences, and count the others."""
    clear = [f"{one.factor} ({one.effect.value:.2g})" for one in found]
    rest = f" and {len(clear) - STRONGEST} more" if len(clear) > STRONGEST else ""
    return ", ".join(clear[:STRONGEST]) + rest or "no clear influence"


def box_words(found: Box | None) -> str:
    """Format the bounds of a region and its hit rates."""
    if found is None:
        return ""
    sides = " and ".join(f"{name} in {low:.4g}..{high:.4g}" for name, low, high in found.sides)
    return f"{sides} ({100 * found.inside:.0f} % of those points, {100 * found.outside:.0f} % elsewhere)"


def as_values(moved: Sequence[OutcomeInfluences], between: Sequence[ScenarioDifference]) -> dict[str, Any]:
    """Return the results as JSON-compatible data."""
    return {"moved": as_data(moved), "between": as_data(between)}
