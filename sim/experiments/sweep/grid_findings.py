"""Read the answer of a sweep over lists of values from its folder."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

import polars as pl

from sim.experiments.batch.commands import sweep_command, without_folders
from sim.experiments.batch.crisis_outcomes import crisis_outcomes
from sim.experiments.batch.metadata_reader import read_json
from sim.experiments.batch.parquet import scan_table
from sim.experiments.grid.answer import Group, build_grid
from sim.experiments.grid.designs import design_name
from sim.experiments.grid.estimates import Sample, counts_of, samples_of
from sim.experiments.grid.parts import Assumption, Grid, Measure, Resized, World, stored_grid
from sim.experiments.grid.sizes import affordable, half_and_twice, measure_sizes
from sim.experiments.grid.table import CellRuns
from sim.experiments.sweep.cells import Settings, settings_at
from sim.experiments.sweep.results import outcomes
from sim.experiments.sweep.runner import RUNS, SWEPT, SweepPlan
from sim.experiments.sweep.worker import PointSimulator
from sim.narration.names import sentence_case
from sim.scenario.build import Start

Data = Mapping[str, Any]
StartOf = Callable[[str, Settings], Start]
"""Returns the initial state of a cell."""


def grid_of_sweep(folder: Path, plan: SweepPlan, card: Data, options: Data, start_of: StartOf | None) -> Grid:
    """Return the grid of a finished sweep. Designs are compared within one scenario and one set of parameter values.

    With `start_of`, and if that adds few runs, the cells that differ most are simulated again at other assumed sizes.
    """
    worlds, runs = {name: World(**options["grid"][name]) for name in plan.worlds}, scan_table(folder / RUNS)
    has_designs, groups = any(factor.levels for factor in plan.factors), dict[tuple[str, str], list[CellRuns]]()
    for number, world in enumerate(worlds.values()):
        for point, values in enumerate(plan.points):
            sizes = {one.name: f"{value:g}" for one, value in zip(plan.factors, values, strict=True) if not one.levels}
            settings = dict(settings_at(plan.factors, values))
            label = ", ".join(f"{name} {value}" for name, value in sizes.items())
            own = runs.slice((number * len(plan.points) + point) * plan.runs, plan.runs)
            cell = CellRuns(design_name(settings, world) if has_designs else label, settings or sizes, own)
            groups.setdefault((world.id, label if has_designs else ""), []).append(cell)
    rows: Sequence[Group] = [(*key, cells) for key, cells in groups.items()]
    named = zip(options["outcomes"], outcomes(folder / RUNS, options["outcomes"]), strict=False)
    asked = {Measure(name, sentence_case(options["titles"][name]), "", options["units"][name]): column for name, column in named}
    grid = build_grid(worlds, rows, plan.runs, asked)
    if (one := grid.assumption) is None or any(factor.name == one.parameter for factor in plan.factors):
        return replace(grid, assumption=None)
    sizes = ",".join(f"{size:g}" for size in half_and_twice(one.parameter, options["sizes"][one.parameter]))
    more = {**options, "vary": [*options["vary"], f"{one.parameter}={sizes}"]}
    command = "" if card["design"] == "file" else without_folders(sweep_command(card, more, options["worlds"], None))
    row, (count, pairs) = grid.rows[one.row], affordable(len(worlds) * len(plan.points) * plan.runs, plan.runs)
    cells = [rows[one.row][2][place] for place in (row.reference, one.cell)]
    resized = _stored(folder, one)
    if resized is None and start_of and count and not row.sizes:
        starts = [start_of(row.world, tuple(cell.settings.items())) for cell in cells]
        derived = [*crisis_outcomes(starts, plan.until).values()]

        def sample(frame: pl.DataFrame) -> Sample:
            return samples_of(frame, counts_of(worlds[row.world], frame.columns, {}))[one.measure]

        def simulate(changed: Sequence[Start]) -> list[Sample]:
            return [sample(PointSimulator.of(start, plan.until, derived).runs(plan.seeds()[:pairs])) for start in changed]

        known = [sample(cell.runs.head(pairs).collect()) for cell in cells]
        resized = measure_sizes(one.parameter, starts, simulate, known, grid.measures[one.measure].unit)
    return replace(grid, assumption=replace(one, command=command, resized=resized))


def _stored(folder: Path, wanted: Assumption) -> Resized | None:
    """Return what an earlier analysis of the same runs has measured."""
    grid = stored_grid(read_json(folder / SWEPT), folder / SWEPT)
    one = grid and grid.assumption
    return one.resized if one and replace(one, command="", resized=None) == wanted else None
