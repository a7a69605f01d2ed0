"""A sweep from request to result folder."""

from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np

from sim.experiments.batch.crisis_outcomes import crisis_outcomes
from sim.experiments.batch.earlier_results import moved_notice
from sim.experiments.batch.limits import MOST_POINTS
from sim.experiments.batch.measures import ENDING, QUESTION
from sim.experiments.batch.request import FORMAT, json_text
from sim.experiments.batch.result_folders.claims import RESULTS
from sim.experiments.batch.scenario_copy import flat_scenario
from sim.experiments.batch.statistics import STATISTICS
from sim.experiments.comparison.outcome_names import NamedOutcome, by_name, outcomes_of_scenario, unknown_outcome, unlike
from sim.experiments.drivers.agents import Agents, with_agents
from sim.experiments.drivers.batches import connected
from sim.experiments.drivers.display import Display
from sim.experiments.drivers.options import (
    ExecutionOptions,
    OptionError,
    RunOptions,
    check_choice,
    check_range,
    day_within,
    partition_name,
    share_of,
    with_state_ids,
)
from sim.experiments.drivers.shared_questions import with_shared_questions
from sim.experiments.grid.answer import ASSUMED
from sim.experiments.grid.designs import AS_IT_IS
from sim.experiments.grid.parts import SHARE, describe_world
from sim.experiments.sweep import designs
from sim.experiments.sweep.cells import Source, crossed, is_listed, require_few_cells, settings_at
from sim.experiments.sweep.design_table import read_design
from sim.experiments.sweep.factors import Factor, parse_factors, scenario_ranges
from sim.experiments.sweep.findings import SweepFindings, analyse_sweep
from sim.experiments.sweep.runner import OPTIONS, Sweep, SweepPlan
from sim.rules.world.uncertainty import VALUE
from sim.scenario.build import Start
from sim.scenario.errors import ScenarioError
from sim.scenario.load import LoadedScenario, load_for_runs
from sim.scenario.own_entries import own_entries
from sim.scenario.record.late_start import build_at_start
from sim.scenario.treatment import sentence_of
from sim.utils.own_files import write_output

RUNS_A_POINT, RUNS_A_CELL = 10, 300
TRIED_CELLS = 3
"""If so many cells in a row cannot be built, the fault is taken to be in all of them."""


@dataclass(frozen=True)
class SweepRequest:
    """What to sweep. The fields are the options of `article4 sweep`."""

    worlds: tuple[str, ...]
    vary: tuple[str, ...] = ()
    design: str = "lhs"
    table: Path | None = None
    points: int = 300
    runs: int | None = None
    """By default `RUNS_A_POINT`, or in a grid `RUNS_A_CELL`."""
    seed: int = 1
    until: str | None = None
    outcomes: tuple[str, ...] = ()
    overrides: tuple[str, ...] = ()
    crises: str = "scripted"
    agents: Agents = None

    def __post_init__(self) -> None:
        if not self.worlds:
            raise OptionError("name at least one scenario", "SCENARIO...")
        if bool(self.vary) == (self.table is not None):
            raise OptionError("specify what to vary, or give a table of points", "--vary")
        check_choice(self.design, designs.DESIGNS, "--design")
        check_range(self.points, 1, MOST_POINTS, "--points")
        RunOptions(RUNS_A_POINT if self.runs is None else self.runs, self.seed, self.crises)  # validates them


class PlannedSweep(NamedTuple):
    """A validated sweep."""

    plan: SweepPlan
    starts: Mapping[str, Start]
    options: Mapping[str, Any]
    """The contents of `sweep-options.json`."""
    sources: Mapping[str, Source] | None = None


def plan_sweep(request: SweepRequest, display: Display) -> PlannedSweep:
    """Load the scenarios and choose the points.

    Raises:
        OptionError: A parameter, range, table, date or outcome is invalid, or the design needs more points.
        ScenarioError: A scenario or an override is invalid.
        OSError: The table cannot be read.
    """
    loaded = _loaded(request.worlds, request.overrides)
    factors, values = _design(request, loaded, display)
    is_grid = any(map(is_listed, request.vary)) or any(factor.levels for factor in factors)
    for override in request.overrides:
        if any(override.partition("=")[0].strip() in (factor.name, f"parameters.{factor.name}") for factor in factors):
            raise OptionError(f"{override} would have no effect, because the sweep varies that parameter: leave out one", "--set")
    starts, texts, records = {}, {}, ()
    for one in loaded:
        name = one.scenario.id
        if name in starts:
            raise OptionError(f"two scenarios have the id {name}", "SCENARIO...")
        starts[name], records = with_agents(build_at_start(one, crises=request.crises), request.agents)
        texts[name] = flat_scenario(one)
    last = _last_day([*starts.values()], request.until)
    known = _outcomes([*starts.values()], last)
    if not known.keys() >= {*request.outcomes}:
        request = replace(request, outcomes=with_state_ids(request.outcomes, starts.values()))
    for name in (name for name in request.outcomes if name not in known):
        if name in _outcomes([*starts.values()], None):
            raise OptionError(f"{name} is measured after {request.until}: give a later --until", "--outcome")
        raise OptionError(unknown_outcome(name, known, starts.values(), "sweep"), "--outcome")
    described = [one for one in known.values() if one.is_listed or one.name in request.outcomes]
    titles = {one.name: one.title for one in described}
    design = "file" if request.table else "grid" if is_grid else request.design
    digests = {name: start.digest for name, start in starts.items()}
    files = [Path(world).name or world for world in request.worlds]  # their folders may name the user
    options: dict[str, Any] = {"format": FORMAT, "worlds": files, "table": request.table and request.table.name, "titles": titles}
    options |= {name: getattr(request, name) for name in ("vary", "points", "outcomes", "overrides", "crises")}
    options["given"] = {one.name: one.given for one in described if one.given}
    options |= {"own": sorted({QUESTION + name for one in loaded for name in own_entries(one).get("questions", ())})}
    options |= {"warnings": [*dict.fromkeys(sentence_of(warning) for one in loaded for warning in one.warnings)]}
    stored = {name: [*outcomes_of_scenario(start, last)] for name, start in starts.items()}
    options |= {"unlike": {name: sorted(unlike(next(iter(stored.values())), own)) for name, own in stored.items()}}
    runs = request.runs or (RUNS_A_CELL if is_grid else RUNS_A_POINT)
    plan = SweepPlan(digests, design, tuple(factors), values, runs, request.seed, last, texts, records)
    if not is_grid:
        return PlannedSweep(plan, starts, options)
    worlds, sources = {}, {}
    for (name, start), one, given in zip(starts.items(), loaded, request.worlds, strict=True):
        worlds[name] = describe_world(name, start, own_entries(one).get("events", []) * (request.crises != "drawn"), last)
        sources[name] = Source(given, one.overrides, request.crises, worlds[name].target)
    first = next(iter(starts))
    _require_a_cell(plan, sources[first], starts[first])
    options |= {"grid": {name: asdict(world) for name, world in worlds.items()}}
    units = {one.name: one.unit for one in crisis_outcomes([*starts.values()]).values()}
    units |= {one.name: SHARE if one.sort == SHARE else "" for one in STATISTICS}
    is_truth = {name: name.startswith((QUESTION, f"{ENDING}_", "member_")) for name in request.outcomes}
    options["units"] = {name: units.get(name, SHARE * is_truth[name]) for name in request.outcomes}
    options["sizes"] = {name: float(starts[first].setting.parameters[name][VALUE]) for _, name, _ in ASSUMED.values()}
    return PlannedSweep(plan, starts, options, sources)


def _require_a_cell(plan: SweepPlan, source: Source, start: Start) -> None:
    """Raise ScenarioError if none of the first changed cells can be built, as when a path is misspelt."""
    cells = dict.fromkeys(settings_at(plan.factors, point) for point in plan.points)
    changed, errors = [cell for cell in cells if any(value != AS_IT_IS for _, value in cell)][:TRIED_CELLS], []
    for settings in changed:
        try:
            source.loaded_with(settings, start)
            return
        except ScenarioError as error:
            errors.append(error)
    if errors:
        raise errors[0]


def sweep_outcomes(worlds: Sequence[str], overrides: Sequence[str], until: str | None) -> list[NamedOutcome]:
    """Return the outcomes that a sweep of some scenarios can report. Raises ScenarioError, or OptionError for the date."""
    starts = [*map(build_at_start, _loaded(worlds, overrides))]
    return [*_outcomes(starts, _last_day(starts, until)).values()]


def _loaded(worlds: Sequence[str], overrides: Sequence[str]) -> list[LoadedScenario]:
    asked = with_shared_questions([(world, overrides) for world in worlds])
    return [load_for_runs(world, own) for world, own in zip(worlds, asked, strict=True)]


def _last_day(starts: Sequence[Start], until: str | None) -> int | None:
    """Return `--until` as an ordinal, after checking that every scenario includes that day."""
    return None if until is None else max(day_within(until, "--until", start) for start in starts)


def _outcomes(starts: Sequence[Start], last: int | None) -> dict[str, NamedOutcome]:
    stored = (one for start in starts for one in outcomes_of_scenario(start, last))
    return by_name(stored, crisis_outcomes(starts, last).values())


def _design(request: SweepRequest, loaded: Sequence[LoadedScenario], display: Display) -> tuple[list[Factor], np.ndarray]:
    ranges, is_grid = scenario_ranges(one.scenario for one in loaded), any(map(is_listed, request.vary))
    try:
        if request.table is not None:
            factors, points = read_design(request.table, display.warn)
        elif is_grid:
            factors, points = crossed(request.vary, ranges, all("events" in own_entries(one) for one in loaded))
        else:
            factors = parse_factors(request.vary, ranges)
            points = designs.points(request.design, factors, request.points, request.seed)
        if is_grid or any(factor.levels for factor in factors):
            require_few_cells(len(loaded) * len(points))
        return factors, points
    except ValueError as error:
        raise OptionError(str(error), "--vary" if request.table is None else "--table") from None


def open_sweep(planned: PlannedSweep, folder: Path, display: Display, fresh: bool) -> Sweep:
    """Claim a folder for a sweep and write everything but its runs. Raises BatchError if it holds other results."""
    sweep = Sweep(planned.plan, planned.starts, folder, planned.sources)
    sweep.open(fresh)
    if sweep.earlier is not None:
        display.warn(moved_notice(folder, sweep.earlier))
    write_output(folder / OPTIONS, json_text(planned.options).encode(), RESULTS)
    return sweep


def run_sweep(planned: PlannedSweep, out: Path, display: Display, way: ExecutionOptions) -> SweepFindings | None:
    """Simulate what is missing and analyse the sweep in `out`. Return None if only a partition was asked for.

    Raises:
        OptionError: The partition is invalid.
        BatchError: The folder holds other results or cannot be written, or the cluster failed.
        Interrupted: The user stopped the sweep. Finished runs are saved.
    """
    count = len(planned.plan.points)
    first, last = (0, count - 1) if way.shard is None else share_of(count, way.shard, "point")
    folder = out if way.shard is None else out / partition_name(way.shard)
    with connected(way, bool(planned.plan.agents)) as ready:
        sweep = open_sweep(planned, folder, display, way.fresh)
        if ready.workers is None:
            display.compile()
        with display.stop_requests() as wants_stop:

            def go_on(done: int, wanted: int) -> bool:
                display.count(done, wanted, "runs")
                return not wants_stop()

            if way.shard is not None:
                sweep.simulate(way.jobs, go_on, range(first, last + 1), ready.workers)
                display.partition_saved(folder, f"points {first + 1:,} to {last + 1:,} of {count:,}", out)
                return None
            sweep.perform(way.jobs, go_on, ready.workers)
    return analyse_sweep(out, sweep.start_of)
