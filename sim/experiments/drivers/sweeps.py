"""A sweep from request to result folder."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np

from sim.experiments.batch.crisis_outcomes import crisis_outcomes
from sim.experiments.batch.earlier_results import moved_notice
from sim.experiments.batch.limits import MOST_POINTS
from sim.experiments.batch.measures import QUESTION
from sim.experiments.batch.request import FORMAT, json_text
from sim.experiments.batch.result_folders.claims import RESULTS
from sim.experiments.batch.scenario_copy import flat_scenario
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
from sim.experiments.sweep import designs
from sim.experiments.sweep.design_table import read_design
from sim.experiments.sweep.factors import Factor, parse_factors, scenario_ranges
from sim.experiments.sweep.findings import SweepFindings, analyse_sweep
from sim.experiments.sweep.runner import OPTIONS, Sweep, SweepPlan
from sim.scenario.build import Start
from sim.scenario.load import LoadedScenario, load_for_runs
from sim.scenario.models.schema import Scenario
from sim.scenario.own_entries import own_entries
from sim.scenario.record.late_start import build_at_start
from sim.scenario.treatment import sentence_of
from sim.utils.own_files import write_output


@dataclass(frozen=True)
class SweepRequest:
    """What to sweep. The fields are the options of `article4 sweep`."""

    worlds: tuple[str, ...]
    vary: tuple[str, ...] = ()
    design: str = "lhs"
    table: Path | None = None
    points: int = 300
    runs: int = 10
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
        RunOptions(self.runs, self.seed, self.crises)  # validates them


class PlannedSweep(NamedTuple):
    """A validated sweep."""

    plan: SweepPlan
    starts: Mapping[str, Start]
    options: Mapping[str, Any]
    """The contents of `sweep-options.json`."""


def plan_sweep(request: SweepRequest, display: Display) -> PlannedSweep:
    """Load the scenarios and choose the points.

    Raises:
        OptionError: A parameter, range, table, date or outcome is invalid, or the design needs more points.
        ScenarioError: A scenario or an override is invalid.
        OSError: The table cannot be read.
    """
    loaded = _loaded(request.worlds, request.overrides)
    factors, values = _design(request, [one.scenario for one in loaded], display)
    for override in request.overrides:
        if any(override.partition("=")[0].strip() == f"parameters.{factor.name}" for factor in factors):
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
    design, digests = "file" if request.table else request.design, {name: start.digest for name, start in starts.items()}
    files = [Path(world).name or world for world in request.worlds]  # their folders may name the user
    options = {"format": FORMAT, "worlds": files, "table": request.table and request.table.name, "titles": titles}
    options |= {name: getattr(request, name) for name in ("vary", "points", "outcomes", "overrides", "crises")}
    options["given"] = {one.name: one.given for one in described if one.given}
    options |= {"own": sorted({QUESTION + name for one in loaded for name in own_entries(one).get("questions", ())})}
    options |= {"warnings": [*dict.fromkeys(sentence_of(warning) for one in loaded for warning in one.warnings)]}
    stored = {name: [*outcomes_of_scenario(start, last)] for name, start in starts.items()}
    options |= {"unlike": {name: sorted(unlike(next(iter(stored.values())), own)) for name, own in stored.items()}}
    return PlannedSweep(
        SweepPlan(digests, design, tuple(factors), values, request.runs, request.seed, last, texts, records), starts, options
    )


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


def _design(request: SweepRequest, scenarios: Sequence[Scenario], display: Display) -> tuple[list[Factor], np.ndarray]:
    try:
        if request.table is not None:
            return read_design(request.table, display.warn)
        factors = parse_factors(request.vary, scenario_ranges(scenarios))
        return factors, designs.points(request.design, factors, request.points, request.seed)
    except ValueError as error:
        raise OptionError(str(error), "--vary" if request.table is None else "--table") from None


def open_sweep(planned: PlannedSweep, folder: Path, display: Display, fresh: bool) -> Sweep:
    """Claim a folder for a sweep and write everything but its runs. Raises BatchError if it holds other results."""
    sweep = Sweep(planned.plan, {name: lambda start=start: start for name, start in planned.starts.items()}, folder)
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
    return analyse_sweep(out)
