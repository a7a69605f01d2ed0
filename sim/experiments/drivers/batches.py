"""Plan the batch of one scenario and execute it, whole or as one partition."""

import warnings
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from datetime import date, timedelta
from pathlib import Path
from typing import Any, NamedTuple

from sim.experiments.batch.agent_records import stored_agents
from sim.experiments.batch.cluster import cluster_at
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.folder import Folder
from sim.experiments.batch.lock import hold_folder
from sim.experiments.batch.planning import plan_batch
from sim.experiments.batch.render import unmet_conditions
from sim.experiments.batch.request import Request, sampled_inputs, seed_span
from sim.experiments.batch.runner import Batch
from sim.experiments.drivers.agents import Agents, with_agents
from sim.experiments.drivers.display import Display
from sim.experiments.drivers.options import ExecutionOptions, RunOptions, day_within, partition_name, share_of, uncertainty
from sim.experiments.drivers.processes import local_processes
from sim.experiments.hindcast.questions import RECORD, record_of
from sim.rules.engine.compiling import compile_pieces, has_pieces
from sim.scenario.load import load_for_runs
from sim.scenario.record.late_start import history_with, record_beside
from sim.scenario.record.recorded_decisions import ANSWERS, Occasion, RecordError, crises_of, read_occasions
from sim.scenario.record.replay_record import HistoryReplay, last_recorded_day, recorded_options, replay_until
from sim.scenario.start import Start
from sim.utils.input_warnings import InputWarning, warn_about_input


class PlannedBatch(NamedTuple):
    """A validated batch: the initial state and the runs to simulate from it."""

    start: Start
    request: Request


def follow_record(start: Start, world: str, since: str, record: Path | None = None) -> Start:
    """Return the state on the date `since` after following the scenario's record, merged with the file `record`.

    Raises:
        OptionError: The date is invalid or outside the span.
        BatchError: The scenario has neither a record nor a choice with a `recorded` option.
        RecordError: The record is invalid.
    """
    return replay_record(start, world, since, record)[0]


def replay_record(start: Start, world: str, since: str | None, record: Path | None = None) -> tuple[Start, HistoryReplay]:
    """Do as `follow_record`, and also return the replay with its events. Without `since`, follow the record to its end.

    Raises:
        BatchError: Without `since`, also if the scenario departs from its record on its first day.
    """
    scenario = start.scenario
    day = None if since is None else date.fromordinal(day_within(since, "--from", start))
    has_only_options = record is None and record_beside(world) is None and recorded_options(scenario)
    occasions = () if has_only_options else history_with(world, read_occasions(record or record_of(world)))
    diverges = scenario.diverges if record is None else None
    if day is None:
        day = last_recorded_day(scenario, occasions) + timedelta(1)
        if day <= scenario.first_day:
            raise BatchError(f"{world} has no recorded course: it diverges on its first day; leave out --as-recorded")
    elif diverges is not None and diverges < day:
        warn_about_input(
            f"warning: {world} diverges from its record on {diverges}, so the days from then to {day} are simulated once, "
            f"alike for all seeds; use --from {diverges} to let them vary"
        )
    if not has_pieces():
        compile_pieces(lambda _done, _total: None)
    return replay_until(start, occasions, day, diverges)


def yearly_states(start: Start, world: str) -> Iterator[Start]:
    """Yield the state on each later 1 January, following the scenario's record if it has one. Raises RecordError if invalid."""
    record, span = record_beside(world), start.scenario.span
    occasions = () if record is None else history_with(world, read_occasions(record))
    for year in range(start.scenario.first_day.year + 1, span.last.year + 1):
        yield replay_until(start, occasions, date(year, 1, 1), start.scenario.diverges)[0]


def plan(world: str, overrides: Iterable[str], options: RunOptions, display: Display, agents: Agents = None) -> PlannedBatch:
    """Return the batch of a scenario, given by id or path. Raises ScenarioError, and as `follow_record` and `with_agents` do."""
    loaded = load_for_runs(world, overrides)
    start, request = plan_batch(
        loaded, runs=options.runs, seed=options.seed, crises=options.crises, uncertain=options.uncertain, series=options.series
    )
    start, request = with_record(PlannedBatch(start, request), world, options.since)
    start, records = with_agents(start, agents)
    return PlannedBatch(start, replace(_beside_record(request, world, display), agents=records))


def _beside_record(request: Request, world: str, display: Display) -> Request:
    """Return a request with the responses in the scenario's historical record, if it has one, and with a copy of that file."""
    file = record_beside(world)
    if file is None:
        return request
    try:
        with warnings.catch_warnings(action="ignore", category=InputWarning):  # `hindcast` reports them
            crises = sorted(crises_of(read_occasions(file)), key=lambda one: one.answer)
        files = {**request.scenario_files, RECORD.as_posix(): file.read_bytes()}
    except (RecordError, OSError):
        display.warn(f"warning: {file} cannot be read, so the summary omits what really happened; article4 hindcast says why")
        return request
    record = {
        row.event: {"appealed": bool(row.asked_by), "response": _recorded_response(row), "historical": row.is_historical}
        for row in crises
    }
    return replace(request, record=record, scenario_files=files)


def _recorded_response(occasion: Occasion) -> str:
    """Return a recorded response under the name of its class in a summary."""
    return {"none": "nothing", "consultation": "nothing", "sanctions": "sanctions"}.get(
        occasion.outcome, ANSWERS[occasion.answer]
    )


def with_record(batch: PlannedBatch, world: str, since: str | None) -> PlannedBatch:
    """Return a batch that follows the record until the date `since`, if there is one. Raises as `follow_record` does."""
    if since is None:
        return batch
    start = follow_record(batch.start, world, since)
    record = record_beside(world)
    files = {**batch.request.scenario_files, **({RECORD.as_posix(): record.read_bytes()} if record else {})}
    digests = {"scenario_digest": start.digest, "world_digest": start.space.digest()}
    return PlannedBatch(start, replace(batch.request, **digests, since=since, scenario_files=files))


def plan_again(asked: Mapping[str, Any], world: str | None = None, display: Display | None = None) -> PlannedBatch:
    """Rebuild the batch of existing results from their metadata. `world` locates a scenario that is not shipped.

    The request keeps the record of any agents, but their code is not loaded, so the initial state has none.
    """
    seeds, uncertain = asked["seeds"], uncertainty(sampled_inputs(asked))
    since = asked.get("as_recorded_until")
    options = RunOptions(seed_span(seeds), seeds["first"], asked["crises"], uncertain, asked["series"], since)
    start, request = plan(world or asked["scenario"]["id"], asked["overrides"], options, display or Display())
    return PlannedBatch(start, replace(request, agents=stored_agents(asked)))


@contextmanager
def connected(way: ExecutionOptions, has_agents: bool = False) -> Iterator[ExecutionOptions]:
    """Provide the options with the workers of their cluster, or with local processes for runs with agents.

    Raises:
        BatchError: The cluster does not answer.
    """
    if way.workers is not None or (way.cluster is None and not has_agents):
        yield way
        return
    with local_processes(way.jobs) if way.cluster is None else cluster_at(way.cluster) as workers:
        yield way._replace(workers=workers)


def run_batch(start: Start, request: Request, path: Path, screen: Display, way: ExecutionOptions) -> dict[str, Any]:
    """Simulate what is missing of a batch in the folder `path`, and return its summary.

    Raises:
        BatchError: The folder holds other results, is in use or cannot be written, or the cluster failed.
        Interrupted: The user stopped the batch. Finished runs are saved.
    """
    hold_folder(path)
    folder = Folder(path, request)
    finished = folder.finished()
    if finished is not None:
        folder.remove_shards()
        screen.note(f"{path}: already complete, nothing to do")
        return finished
    workers = connected(way, start.agents is not None)
    with workers as ready, _opened(folder, request.runs, screen, way), screen.batch_listener() as listener:
        summary = Batch(start, request, folder, listener, ready.workers).perform(way.jobs, way.chunk)
    if message := unmet_conditions(summary):
        (screen.note if request.crises == "drawn" else screen.warn)(message)  # drawn crises replace the recorded ones on purpose
    return summary


def run_partition(batch: PlannedBatch, path: Path, out: Path, display: Display, way: ExecutionOptions) -> Path:
    """Simulate the partition `way.shard` into a subfolder of `path`, and return that. Raises as `run_batch` does.

    `out` is the folder to merge: `path` itself, or that of the comparison to which the batch belongs.
    """
    first, last = share_of(batch.request.runs, way.shard or "")
    folder = path / partition_name(way.shard or "")
    simulate_range(batch, folder, (first, last), display, way)
    display.partition_saved(folder, f"runs {first + 1:,} to {last + 1:,} of {batch.request.runs:,}", out)
    return folder


def simulate_range(batch: PlannedBatch, path: Path, share: tuple[int, int], display: Display, way: ExecutionOptions) -> None:
    """Simulate the inclusive range of runs `share` into the folder `path`, without assembling. Raises as `run_batch` does."""
    folder, runs = Folder(path, batch.request), share[1] - share[0] + 1
    workers = connected(way, batch.start.agents is not None)
    with workers as ready, _opened(folder, runs, display, way), display.batch_listener() as listener:
        Batch(*batch, folder, listener, ready.workers).simulate(way.jobs, way.chunk, share)


@contextmanager
def _opened(folder: Folder, runs: int, display: Display, way: ExecutionOptions) -> Iterator[None]:
    folder.open(replace=way.fresh)
    try:
        display.found(folder, runs)
        yield
    finally:
        folder.close()
