"""Read the answer of a sweep over lists of values from its folder."""

from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

from sim.experiments.batch.commands import sweep_command, without_folders
from sim.experiments.batch.parquet import scan_table
from sim.experiments.grid.answer import Group, build_grid
from sim.experiments.grid.designs import design_name
from sim.experiments.grid.parts import Grid, Measure, World
from sim.experiments.grid.table import CellRuns
from sim.experiments.sweep.cells import settings_at
from sim.experiments.sweep.results import outcomes
from sim.experiments.sweep.runner import RUNS, SweepPlan
from sim.narration.names import sentence_case
from sim.rules.world.parameters import PARAMETERS

Data = Mapping[str, Any]


def grid_of_sweep(folder: Path, plan: SweepPlan, card: Data, options: Data) -> Grid:
    """Return the grid of a finished sweep. Designs are compared within one scenario and one set of parameter values."""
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

    def command_for(name: str) -> str:
        if card["design"] == "file" or any(factor.name == name for factor in plan.factors):
            return ""
        parameter = next(one for one in PARAMETERS if one.name == name)
        sizes = (min(parameter.high, factor * options["sizes"][name]) for factor in (0.5, 1.0, 2.0))
        more = {**options, "vary": [*options["vary"], f"{name}={','.join(f'{size:g}' for size in sizes)}"]}
        return without_folders(sweep_command(card, more, options["worlds"], None))

    return build_grid(worlds, rows, plan.runs, asked, command_for)
