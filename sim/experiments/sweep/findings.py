"""Analyse a finished sweep, and write `findings.json`."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import polars as pl

from sim.experiments.batch.agent_records import stored_agents
from sim.experiments.batch.commands import sweep_command, without_folders
from sim.experiments.batch.layout import GRID_TABLE
from sim.experiments.batch.metadata_reader import damaged, read_json
from sim.experiments.batch.parquet import scan_table
from sim.experiments.batch.request import FORMAT, json_text
from sim.experiments.batch.result_folders.claims import replacing_results
from sim.experiments.formatting.tables import Block
from sim.experiments.grid.parts import Grid
from sim.experiments.grid.table import interval_block, tidy_csv
from sim.experiments.sweep.designs import ONE_AT_A_TIME
from sim.experiments.sweep.factors import Factor
from sim.experiments.sweep.grid_findings import StartOf, grid_of_sweep
from sim.experiments.sweep.rank_correlation import points_needed
from sim.experiments.sweep.results import (
    OutcomeInfluences,
    ScenarioDifference,
    as_blocks,
    as_values,
    findings,
    means,
    outcome_name,
    outcomes,
)
from sim.experiments.sweep.runner import CARD, OPTIONS, RUNS, SWEPT, SweepPlan
from sim.utils.atomic_files import write_atomically

FEW_SEEDS = 5
"""An influence that rests on fewer seeds gets a caution: five that agree in sign do so by chance once in sixteen."""
MOST_CURVES, BINS = 3, 8
"""How many factors per outcome get a response curve, and in how many steps."""
MOST_RANGES = 6
METADATA = {
    "article4": str, "rules": str, "worlds": dict, "design": str, "factors": list, "points": int, "runs_a_point": int,
    "first_seed": int, "values": list,
}  # fmt: skip
"""What `sweep.json` holds in every release."""


class SweepFindings(NamedTuple):
    """The analysis of the sweep in `folder`."""

    folder: Path
    title: str
    influences: list[OutcomeInfluences]
    differences: list[ScenarioDifference]
    blocks: list[Block]
    cautions: list[str]
    """What limits the findings."""
    ranges: str
    """A sentence with the range of each parameter."""
    grid: Grid | None = None
    """The answer of a sweep over lists of values, which has no influences."""


def read_sweep_metadata(folder: Path) -> dict[str, Any]:
    """Return the contents of `sweep.json`. Raises BatchError if it is missing, damaged or of a newer format."""
    card = read_json(folder / CARD)
    if card is None or not all(isinstance(card.get(key), kind) for key, kind in METADATA.items()):
        raise damaged(folder / CARD)
    if any(name != Path(name).name for name in card["worlds"]):  # they name files
        raise damaged(folder / CARD)
    return card


def plan_of(card: Mapping[str, Any]) -> SweepPlan:
    """Return the plan that `sweep.json` describes, without the texts of its scenarios."""
    factors = tuple(Factor(one["name"], one["low"], one["high"], tuple(one.get("levels", ()))) for one in card["factors"])
    values = np.array(card["values"], np.float64)
    runs = card["runs_a_point"], card["first_seed"], card["until"]
    return SweepPlan(card["worlds"], card["design"], factors, values, *runs, agents=stored_agents(card))


def analyse_sweep(folder: Path, start_of: StartOf | None = None) -> SweepFindings:
    """Analyse the runs in a sweep's folder and save the findings there. `start_of` is as in `grid_of_sweep`.

    Raises:
        BatchError: A file of the sweep is missing or damaged.
        OSError: The findings cannot be written.
    """
    card, options, table = read_sweep_metadata(folder), read_json(folder / OPTIONS), folder / RUNS
    if options is None:
        raise damaged(folder / OPTIONS)
    if "grid" in options:
        return _analyse_grid(folder, card, options, start_of)
    plan, columns = plan_of(card), outcomes(table, options["outcomes"], options.get("own", ()))
    moved, between = findings(table, [*plan.worlds], plan.design, plan.factors, plan.points, columns)
    between = [one for one in between if one.outcome not in map(outcome_name, options.get("unlike", {}).get(one.world, ()))]
    title = f"Sweep of {', '.join(plan.worlds)}: {len(plan.points):,} points, {plan.runs:,} run{'s' * (plan.runs > 1)} each"
    blocks = as_blocks(plan.design, moved, between)
    cautions = [*options.get("warnings", ()), *_design_cautions(plan), *_outcome_cautions(plan, table, columns, moved)]
    cautions += _condition_cautions(table, columns, options.get("given", {}), between)
    data = {
        "format": FORMAT,
        "title": title,
        "command": without_folders(sweep_command(card, options, options["worlds"], options["table"])),
        "blocks": [block._asdict() for block in blocks],
        "cautions": cautions,
        **as_values(moved, between),
        "curves": [curve for one in moved for curve in _curves(plan, table, one)],
    }
    with replacing_results(folder, [SWEPT]):
        write_atomically(folder / SWEPT, json_text(data).encode())
    return SweepFindings(folder, title, moved, between, blocks, cautions, _ranges_sentence(plan))


def _analyse_grid(folder: Path, card: Mapping[str, Any], options: Mapping[str, Any], start_of: StartOf | None) -> SweepFindings:
    grid = grid_of_sweep(folder, plan_of(card), card, options, start_of)
    blocks, cautions = [interval_block(grid)], [*options["warnings"], *grid.failures()]
    command = without_folders(sweep_command(card, options, options["worlds"], options["table"]))
    data = {"format": FORMAT, "title": grid.question, "command": command, "blocks": [blocks[0]._asdict()], "cautions": cautions}
    with replacing_results(folder, [GRID_TABLE, SWEPT]):
        write_atomically(folder / GRID_TABLE, tidy_csv(grid))
        write_atomically(folder / SWEPT, json_text(data | {"grid": asdict(grid)}).encode())
    return SweepFindings(folder, grid.question, [], [], blocks, cautions, "", grid)


def _ranges_sentence(plan: SweepPlan) -> str:
    """Return the ranges of the first few parameters. A table of points has no ranges of its own."""
    if plan.design == "file":
        return ""
    ranges = ", ".join(f"{one.name} from {one.low:g} to {one.high:g}" for one in plan.factors[:MOST_RANGES])
    more = len(plan.factors) - MOST_RANGES
    return f"Varied: {ranges}{f', and {more} more (see {CARD})' if more > 0 else ''}."


def _condition_cautions(
    table: Path, columns: Sequence[str], conditions: Mapping[str, str], between: Sequence[ScenarioDifference]
) -> list[str]:
    """Return, for each outcome whose condition fails in some runs, in how many it holds."""
    cautions = []
    for column in (column for column in dict.fromkeys(columns) if outcome_name(column) in conditions):
        name, runs = outcome_name(column), scan_table(table).filter(~pl.col("faulted"))
        counts = runs.group_by("world", maintain_order=True).agg(pl.col(column).count(), pl.len()).collect().rows()
        if any(count < total for _, count, total in counts):
            own = ", ".join(f"{count:,} of {total:,} runs of {world}" for world, count, total in counts)
            pairs = " and ".join(f"{one.pairs:,}" for one in between if one.outcome == name)
            both = f" Its change is that in the {pairs} pairs in which both runs count." if pairs else ""
            cautions.append(f"{name} counts only if {conditions[name]}: in {own}.{both}")
    return cautions


def _design_cautions(plan: SweepPlan) -> list[str]:
    """Return what the points cannot show."""
    cautions, varied = [], 0
    for factor, column in zip(plan.factors, plan.points.T, strict=True):
        varied += bool(np.ptp(column))
        if not np.ptp(column):
            cautions.append(f"{factor.name} is {column[0]:g} at every point, so its influence is not tested.")
        if factor.is_integer and (column % 1).any():
            cautions.append(f"{factor.name} is a count, but the table gives it fractions, which the rules may cut off.")
    count = len(np.unique(plan.points, axis=0) if plan.design == "file" else plan.points)
    if plan.design not in ONE_AT_A_TIME and count < points_needed(varied):
        cautions.append(f"No influence can be tested with {count:,} points: this design needs {points_needed(varied):,} or more.")
    return cautions


def _outcome_cautions(plan: SweepPlan, table: Path, columns: Sequence[str], moved: Sequence[OutcomeInfluences]) -> list[str]:
    """Return what was left out, and which findings rest on few seeds."""

    def listed(pairs: Sequence[tuple[str, str]]) -> str:
        return ", ".join(f"{outcome} ({world})" if len(plan.worlds) > 1 else outcome for world, outcome in pairs)

    cautions = []
    if failed := scan_table(table).select(pl.col("faulted").sum()).collect().item():
        cautions.append(f"{failed:,} runs ended with an error and are left out.")
    analysed = {(one.world, one.outcome) for one in moved}
    wanted = [(world, outcome_name(column)) for column in columns for world in plan.worlds]
    if lacking := [pair for pair in wanted if pair not in analysed]:
        cautions.append(f"Not analysed, because points lack a value: {listed(lacking)}.")
    unexplained = [(one.world, one.outcome) for one in moved if one.varying_seeds and not one.clear]
    if unexplained:
        remedy = "" if plan.design in ONE_AT_A_TIME else ", or morris or sobol for effects that are not monotonic"
        cautions.append(f"No parameter stands out for {listed(unexplained)}, although runs change: try more points{remedy}.")
    if thin := [(one.world, one.outcome) for one in moved if one.clear and one.varying_seeds < FEW_SEEDS]:
        cautions.append(
            f"The influences on {listed(thin)} rest on fewer than {FEW_SEEDS} seeds. They change those runs, but other seeds "
            "may give another size or sign: use more runs."
        )
    return cautions


def _curves(plan: SweepPlan, table: Path, outcome: OutcomeInfluences) -> list[dict[str, Any]]:
    """Return the outcome's mean and quartiles along each of its strongest clear factors."""
    if not outcome.clear:
        return []
    [values] = means(table, outcomes(table, [outcome.outcome])[0], [outcome.world])
    known, names, curves = np.isfinite(values), [factor.name for factor in plan.factors], []
    for name in outcome.clear[:MOST_CURVES]:
        x, y = plan.points[known, names.index(name)], values[known]
        steps = []
        for levels in np.array_split(np.unique(x), min(BINS, len(np.unique(x)))):
            chosen = (x >= levels[0]) & (x <= levels[-1])
            steps.append([x[chosen].mean(), y[chosen].mean(), *np.quantile(y[chosen], (0.25, 0.75))])
        curves.append({"world": outcome.world, "outcome": outcome.outcome, "factor": name, "steps": np.array(steps).tolist()})
    return curves
