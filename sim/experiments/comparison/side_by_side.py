"""The finished batches of a comparison as a grid: unrelated worlds side by side, or treaties along the chain."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from sim.experiments.batch.metadata_reader import read_run_metadata, read_summary
from sim.experiments.batch.parquet import scan_table
from sim.experiments.comparison.batches import ComparedBatches
from sim.experiments.grid.answer import build_grid
from sim.experiments.grid.designs import design_name, is_of_treaty
from sim.experiments.grid.parts import Grid, describe_world
from sim.experiments.grid.table import CellRuns
from sim.scenario.merging.levers import LEVER_EVENTS
from sim.scenario.models.schema import Scenario

AMENDS = re.compile(r"\b(propose_)?amend(ment)?\b")


def are_unrelated(batches: ComparedBatches) -> bool:
    """Return whether some scenario shares less than half of its states and events with the first, and the first with it."""

    def parts(scenario: Scenario) -> set[str]:
        return {*scenario.states, *scenario.events}

    first, *others = [parts(start.scenario) for start in batches.scenarios.values()] or [set()]
    has_all = len(batches.scenarios) == len(batches.folders)
    return has_all and any(2 * len(first & other) < min(len(first), len(other)) for other in others)


def worlds_side_by_side(batches: ComparedBatches, runs: int) -> Grid:
    """Return a grid with one row for each batch."""
    worlds = {name: describe_world(name, start, []) for name, start in batches.scenarios.items()}
    groups = [(name, "", [CellRuns("", {}, scan_table(folder / "runs.parquet"))]) for name, folder in batches.folders.items()]
    return build_grid(worlds, groups, runs, {})


def changes_treaty(changes: Sequence[Mapping[str, Any]]) -> bool:
    """Return whether one of a scenario's changes from the baseline is to a treaty's terms or its units."""
    events = {f"events.{event}" for event in LEVER_EVENTS.values()}
    return any(is_of_treaty(one["path"]) or one["path"] in events or AMENDS.search(one["detail"]) for one in changes)


def treaties_along_chain(batches: ComparedBatches, runs: int) -> Grid | None:
    """Return a grid with one row for all batches; None if one has no scenario or is too old to have the chain."""
    tables = {name: scan_table(folder / "runs.parquet") for name, folder in batches.folders.items()}
    if len(batches.scenarios) < len(tables) or not all("fights" in table.collect_schema() for table in tables.values()):
        return None
    first, cells = next(iter(tables)), []
    world = describe_world(first, batches.scenarios[first], [])
    ids = {(read_summary(folder) or {})["scenario"]["id"] for folder in batches.folders.values()}
    for name, table in tables.items():
        overrides = dict(text.partition("=")[::2] for text in (read_run_metadata(batches.folders[name]) or {})["overrides"])
        settings = {path: value for path, value in overrides.items() if is_of_treaty(path)}
        cells.append(CellRuns(design_name(settings, world) if len(ids) == 1 else name, {}, table))
    return build_grid({first: world}, [(first, "", cells)], runs, {})
