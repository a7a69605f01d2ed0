"""The Python API: `run`, `batch`, `compare`, `sweep`, `hindcast` and `forecast`; `merge`, `report`, `pack` and `unpack`.

    from sim import lab

These names, their arguments and the columns of their results are stable across releases. Tables are Polars DataFrames;
`.to_pandas()` converts them. Results are stored in the folder `out`. Without it they go to a temporary folder, which is deleted
when the result objects are garbage-collected. Where several texts are expected, one string will do; a date may be ISO text.

The exceptions are exported here too: `ScenarioError` (invalid scenario or override), `BatchError` (unusable result folder),
`RecordError` (invalid historical record), `OrderRefused` (an `AllianceModel` rejects an order or edit) and `AgentError` (one of
your `agents` failed).
"""

import datetime
import os
import shutil
import tempfile
import weakref
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Any

import polars as pl

from sim.agents.model import AllianceModel
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.failed_runs import require_sound
from sim.experiments.drivers import batches, partitions, replication
from sim.experiments.drivers.agents import Agents, with_agents
from sim.experiments.drivers.comparisons import ComparisonRequest, ComparisonResult, run_comparison, under_both_voting_rules
from sim.experiments.drivers.display import Display
from sim.experiments.drivers.hindcasts import run_hindcast
from sim.experiments.drivers.options import ExecutionOptions, RunOptions, Texts, as_date, as_texts, uncertainty, usable_cores
from sim.experiments.drivers.parents import compare_batch_with_parent
from sim.experiments.drivers.reports import write_report
from sim.experiments.drivers.result_page import write_result_page
from sim.experiments.drivers.results import Comparison, Results, Swept, comparison_of, swept_of
from sim.experiments.drivers.sweeps import SweepRequest, plan_sweep, run_sweep
from sim.experiments.forecast import runner as forecasts
from sim.experiments.hindcast.questions import questions_of, record_of
from sim.experiments.hindcast.runner import Hindcast
from sim.narration.events import event_from_row
from sim.narration.motions import motion_descriptions
from sim.narration.narrator import Narrator
from sim.rules.engine.run import Run
from sim.rules.orders.order_log import OrderRefused
from sim.scenario.build import build
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load
from sim.scenario.reader.discovery import unambiguous
from sim.scenario.record.late_start import build_at_start
from sim.scenario.record.recorded_decisions import RecordError, read_occasions
from sim.utils.input_files import protecting_inputs
from sim.utils.input_warnings import InputWarning
from sim.utils.user_code import AgentError

World = str | os.PathLike[str]
"""A scenario id, or the path of a scenario folder or file."""
Day = datetime.date | str
# `Results | Any` below: the result is None only with `shard`, and other callers should not have to check for it.


def run(
    world: World,
    seed: int = 1,
    *,
    until: Day | None = None,
    change: Texts = (),
    crises: str = "scripted",
    uncertain: Texts = (),
    as_recorded_until: Day | None = None,
    agents: Agents = None,
) -> pl.DataFrame:
    """Simulate a scenario once and return its events.

    Args:
        world: A scenario id or path.
        seed: The random seed. The same scenario and seed always give the same events.
        until: The last day to simulate. Defaults to the end of the scenario.
        change: Overrides as `path=value`, such as `"parameters.vote_habit=0.8"`.
        crises, uncertain, as_recorded_until, agents: As for `batch`.

    Returns:
        One row per event, with the columns `date`, `kind`, `who`, `whom`, `organisation` and `text`.

    Raises:
        ScenarioError: The scenario or an override is invalid.
        ValueError: Another argument is invalid.
    """
    start = build_at_start(load(_name(world), as_texts(change)), crises=crises, uncertain=uncertainty(uncertain))
    if as_recorded_until is not None:
        start = batches.follow_record(start, _name(world), str(as_date(as_recorded_until, "--from")))
    start, _ = with_agents(start, agents)
    rows, names = [], start.names
    narrator = Narrator(start.scenario, names, seed, start.space.world)
    run = Run(start, seed)
    for part in run.live(None if until is None else as_date(until, "--until").toordinal() + 1):
        names = names.with_renames(part.events)
        motions = motion_descriptions(part.rulings, names)
        rows += [event_from_row(row, names, motions, narrator=narrator) for row in part.events]
    require_sound(run.space)
    return pl.DataFrame(
        {
            "date": [row.date for row in rows],
            "kind": [row.kind for row in rows],
            "who": [row.who for row in rows],
            "whom": [row.whom for row in rows],
            "organisation": [row.organisation for row in rows],
            "text": [row.text for row in rows],
        },
        schema={"date": pl.Date, **dict.fromkeys(("kind", "who", "whom", "organisation", "text"), pl.String)},
    )


@protecting_inputs()
def batch(
    world: World,
    runs: int = 1000,
    seed: int = 1,
    *,
    change: Texts = (),
    crises: str = "scripted",
    uncertain: Texts = (),
    series: bool = False,
    out: World | None = None,
    jobs: int | None = None,
    as_recorded_until: Day | None = None,
    fresh: bool = False,
    cluster: str | None = None,
    shard: str | None = None,
    agents: Agents = None,
) -> Results | Any:
    """Simulate a scenario many times with consecutive seeds.

    With `out`, an interrupted batch resumes and a finished one is read back. Results of the same call under other rules are moved
    to `earlier-results` in `out`, with a warning.

    Args:
        world: A scenario id or path.
        runs: The number of runs.
        seed: The seed of the first run.
        change: Overrides as `path=value`.
        crises: `"scripted"`, `"drawn"` (randomly generated) or `"both"`.
        uncertain: Which unmeasured values to sample from their ranges: `"coding"`, `"parameters"` or both.
        series: Also store one row per run and year, which `Results.survival` needs.
        out: The result folder. Defaults to a temporary one.
        jobs: The number of threads. Defaults to the number of CPUs and does not affect the results.
        as_recorded_until: Follow the scenario's historical record until this day.
        fresh: Move other results in `out` to its subfolder `earlier-results`.
        cluster: The address of a Dask scheduler to simulate on.
        shard: Simulate only one partition, such as `"3/16"`, into `out`. `merge` joins them.
        agents: Your subclass of `State` for all states, or a mapping from state ids, with `"*"` for the rest. A class may be
            given as `"file.py:Class"`. They run in worker processes.

    Returns:
        The `Results`, with the tables and summary of the batch; None with `shard`.

    Raises:
        ScenarioError: The scenario or an override is invalid.
        BatchError: `out` holds other results, is in use or cannot be written.
        ValueError: Another argument is invalid.
    """
    options = RunOptions(runs, seed, crises, uncertainty(uncertain), series, _iso(as_recorded_until, "--from"))
    planned = batches.plan(_name(world), as_texts(change), options, Display(), agents)
    (folder, owner), way = _folder(out, shard), _execution(jobs, fresh, cluster, shard)
    if shard is not None:
        batches.run_partition(planned, folder, folder, Display(), way)
        return None
    batches.run_batch(*planned, folder, Display(), way)
    results = Results(folder, owner)
    if out is not None:  # nobody opens the page of a temporary folder
        compare_batch_with_parent(_name(world), planned, folder, results.summary, Display(), agents, may_run=False)
        write_result_page(folder, Display().warn, results.summary, _name(world))
    return results


@protecting_inputs()
def compare(
    first: World,
    *others: World,
    runs: int = 1000,
    seed: int = 1,
    seeds_parted: int = 100,
    out: World | None = None,
    change: Texts = (),
    factorial: bool = False,
    crises: str = "scripted",
    uncertain: Texts = (),
    series: bool = False,
    as_recorded_until: Day | None = None,
    jobs: int | None = None,
    fresh: bool = False,
    cluster: str | None = None,
    shard: str | None = None,
    agents: Agents = None,
    outcomes: Texts = (),
    ballot: bool = False,
) -> Comparison | Any:
    """Run several scenarios with the same seeds and compare each with the first.

    Args:
        first: The baseline scenario, by id or path, or the folder of a finished batch.
        *others: The scenarios or folders to compare with it. A repeated id gets its letter, as in `tutorial-B`.
        runs: The number of runs per scenario.
        seed: The seed of the first run.
        seeds_parted: How many of the seeds are also compared day by day to find the first divergence.
        out: The result folder, with one subfolder per scenario. Defaults to a temporary one.
        change: Overrides as `path=value` for all scenarios, or `B:path=value` for one; A is the first.
        factorial: Separate two effects, given four scenarios: neither change, the first, the second, both.
        agents: As for `batch`. The keys `"B"` and `"B:KAZ"` apply a class to one scenario only.
        outcomes: The question, by the names that `article4 compare --list-outcomes` prints. They lead `differences`.
        ballot: Compare `first` under consensus with itself under a simple majority. It takes no `others`.
        crises, uncertain, series, as_recorded_until, jobs, fresh, cluster, shard: As for `batch`.

    Returns:
        The `Comparison`: each scenario's results, the differences, first divergences and effects; None with `shard`.

    Raises:
        ScenarioError: A scenario or an override is invalid.
        BatchError: `out` holds other results, is in use or cannot be written.
        ValueError: Another argument is invalid.
    """
    options = RunOptions(runs, seed, crises, uncertainty(uncertain), series, _iso(as_recorded_until, "--from"))
    worlds, changes = _names((first, *others)), as_texts(change)
    if ballot:
        worlds, changes = under_both_voting_rules(worlds, changes)
    request = ComparisonRequest(worlds, changes, options, seeds_parted, factorial, agents, as_texts(outcomes))
    folder, owner = _folder(out, shard)
    result = run_comparison(request, folder, Display(), _execution(jobs, fresh, cluster, shard))
    if result is None:
        return None
    if out is not None:
        write_result_page(folder, Display().warn)
    return comparison_of(result, owner)


@protecting_inputs()
def sweep(
    worlds: World | Sequence[World],
    vary: Texts = (),
    *,
    design: str = "lhs",
    points: int = 300,
    runs: int | None = None,
    seed: int = 1,
    until: Day | None = None,
    out: World | None = None,
    jobs: int | None = None,
    table: World | None = None,
    outcomes: Texts = (),
    change: Texts = (),
    crises: str = "scripted",
    fresh: bool = False,
    cluster: str | None = None,
    shard: str | None = None,
    agents: Agents = None,
) -> Swept | Any:
    """Run scenarios at many parameter values, with the same seeds everywhere, and rank the parameters by influence.

    Args:
        worlds: One scenario or several, by id or path.
        vary: As for `article4 sweep --vary`: `NAME`, a pattern with `*`, `PATTERN=LOW..HIGH`, or `PATH=VALUE,VALUE`.
        design: `"lhs"`, `"grid"`, `"morris"` or `"sobol"`.
        points: The maximum number of design points; a design may use fewer.
        runs: The number of runs per point and scenario: 10 by default, and 300 with lists of values.
        seed: The seed of the design and of the first run.
        until: The last day to simulate. Defaults to the end of each scenario.
        out: The result folder, in which an interrupted sweep resumes. Defaults to a temporary one.
        table: A file with your own points, one column per parameter, instead of `vary`.
        outcomes: The names to analyse (see `article4 sweep --list-outcomes`). Defaults to all questions, measures and endings.
        change, crises, jobs, fresh, cluster, shard, agents: As for `batch`.

    Returns:
        `Swept`: the runs, the design points and the influence of each parameter; None with `shard`.

    Raises:
        ScenarioError: A scenario or an override is invalid.
        BatchError: `out` holds other results or cannot be written.
        ValueError: Another argument is invalid, or the design needs more points.
    """
    names = _names([worlds] if isinstance(worlds, str | os.PathLike) else worlds)
    request = SweepRequest(
        names, as_texts(vary), design=design, table=_path(table), points=points, runs=runs, seed=seed,
        until=_iso(until, "--until"), outcomes=as_texts(outcomes), overrides=as_texts(change), crises=crises, agents=agents,
    )  # fmt: skip
    folder, _owner = _folder(out, shard)
    findings = run_sweep(plan_sweep(request, Display()), folder, Display(), _execution(jobs, fresh, cluster, shard))
    return None if findings is None else swept_of(findings)


@protecting_inputs()
def merge(folder: World, *, out: World | None = None, world: World | None = None) -> Results | Comparison | Swept:
    """Merge the partitions in `folder` into `out`, by default the same folder, and return what the whole call would have.

    `world` replaces the scenario copy of a batch. Raises BatchError if partitions are missing or do not belong together.
    """
    target = Path(out or folder)
    merged = partitions.merge(Path(folder), target, None if world is None else _name(world), Display())
    if isinstance(merged, dict | ComparisonResult):
        write_result_page(target, Display().warn, merged if isinstance(merged, dict) else None)
    if isinstance(merged, dict):
        return Results(target)
    return comparison_of(merged) if isinstance(merged, ComparisonResult) else swept_of(merged)


@protecting_inputs()
def report(
    folder: World,
    *,
    out: World | None = None,
    tables: World | None = None,
    figures: World | None = None,
    rows: World | None = None,
) -> Path:
    """Write the HTML report of a result folder to `out`, by default `report.html` in it, and return its path.

    `tables`, `figures` and `rows` are folders for the exports of `article4 report`. Raises BatchError without finished results.
    """
    return write_report(Path(folder), _path(out), Display().note, tables=_path(tables), figures=_path(figures), rows=_path(rows))


@protecting_inputs()
def pack(folder: World, *, out: World | None = None, worlds: Mapping[str, World] | None = None) -> Path:
    """Write the replication archive of a result folder to `out`, by default FOLDER.zip, and return its path.

    `worlds` gives scenario paths by id, for old results without a copy. Raises BatchError without finished results.
    """
    return replication.pack(Path(folder), _path(out), {name: _name(one) for name, one in (worlds or {}).items()}, Display())


def unpack(
    archive: World, *, out: World | None = None, verify: bool = False, cluster: str | None = None, agents: Agents = None
) -> Path:
    """Extract a replication archive into the new folder `out`, by default named after it, and return that folder.

    `agents` names the classes with which results were made, for `verify`; code in an archive is never run.
    Raises BatchError if the archive is damaged or, with `verify`, if simulating it again does not reproduce its results.
    """
    folder, way = Path(out or Path(archive).stem), _execution(None, False, cluster, None)
    if failures := replication.unpack(Path(archive), folder, verify, Display(), way, agents):
        raise BatchError("\n".join(failures))
    return folder


def hindcast(
    world: World,
    runs: int = 1000,
    seed: int = 1,
    *,
    record: World | None = None,
    jobs: int | None = None,
    agents: Agents = None,
    cluster: str | None = None,
) -> Hindcast:
    """Forecast each recorded crisis from just before its start, and score the forecasts against the record.

    Args:
        world: A scenario id or path.
        runs: The number of runs per forecast.
        seed: The seed of the first run.
        record: The record file. Defaults to the record of the scenario, or of one that it extends.
        jobs: The number of threads. Defaults to the number of CPUs.
        agents, cluster: As for `batch`. The agents forecast each crisis too; `agents` in the result compares them.

    Returns:
        The forecasts and their scores, alongside those of the baseline models, and the paired `differences` from them.

    Raises:
        ScenarioError: The scenario is invalid.
        RecordError: The record is invalid.
        BatchError: The scenario has no record and `record` is not given.
        OSError: The record cannot be read.
    """
    start = build(load(_name(world)))
    file = Path(record) if record is not None else record_of(str(world))
    occasions = read_occasions(file)
    questions = questions_of(start, occasions, file)
    seeds, way = range(seed, seed + runs), _execution(jobs, False, cluster, None)
    return run_hindcast(str(world), start, occasions, questions, seeds, way, agents=agents)


def forecast(
    world: World,
    until: Day,
    runs: int = 1000,
    seed: int = 1,
    *,
    change: Texts = (),
    uncertain: Texts = (),
    jobs: int | None = None,
) -> pl.DataFrame:
    """Replay a scenario's record to its last day, then run it freely. The result is a conditional projection, not a prediction.

    Args:
        world: A scenario id or path. It must have `history: living`.
        until: The last day to simulate. The span is extended to it.
        runs: The number of runs.
        seed: The seed of the first run.
        change: Overrides as `path=value`.
        uncertain: Which unmeasured values to sample from their ranges: `"coding"`, `"parameters"` or both.
        jobs: The number of threads. Defaults to the number of CPUs and does not affect the results.

    Returns:
        One row per `question`, `state`, `attacker` and year's end (`by`): the `probability` of the event by then, its 95 % Monte
        Carlo interval (`low`, `high`), and its 90 % range over sampled parameters (`parameter_low`, `parameter_high`) or null.

    Raises:
        ScenarioError: The scenario or an override is invalid.
        RecordError: The record is invalid.
        ValueError: The scenario has no living history, `until` is within its record, an option is invalid, or a run fails.
    """
    options, last = RunOptions(runs, seed, uncertain=uncertainty(uncertain)), as_date(until, "--until")
    name, seeds = _name(world), range(seed, seed + runs)
    loaded = forecasts.load_for_forecast(name, last, as_texts(change))
    result = forecasts.forecast(name, loaded, last, seeds, uncertain=options.uncertain, jobs=jobs or usable_cores())
    types = [pl.String] * 3 + [pl.Date] + [pl.Float64] * 5
    return pl.DataFrame(result.chances, schema=dict(zip(forecasts.Chance._fields, types, strict=True)), orient="row")


def _folder(out: World | None, shard: str | None) -> tuple[Path, Any]:
    """Return the result folder and, for a temporary one, the object that keeps it alive."""
    if out is not None:
        return Path(out), None
    if shard is not None:
        raise ValueError("shard needs out: the folder in which the partitions are merged")
    owner = _TemporaryFolder()
    return owner.path, owner


class _TemporaryFolder:
    """A folder that is deleted with its last reference. `TemporaryDirectory` would issue a ResourceWarning then."""

    def __init__(self) -> None:
        self.path = Path(tempfile.mkdtemp(prefix="article4-"))
        weakref.finalize(self, shutil.rmtree, self.path, ignore_errors=True)


def _execution(jobs: int | None, fresh: bool, cluster: str | None, shard: str | None) -> ExecutionOptions:
    return ExecutionOptions(jobs or usable_cores(), fresh=fresh, cluster=cluster, shard=shard)


def _iso(day: Day | None, option: str) -> str | None:
    return None if day is None else as_date(day, option).isoformat()


def _name(world: World) -> str:
    return unambiguous(os.fspath(world))


def _names(worlds: Sequence[World]) -> tuple[str, ...]:
    return tuple(_name(world) for world in worlds)


def _path(path: World | None) -> Path | None:
    return None if path is None else Path(path)


__all__ = [
    "AgentError", "AllianceModel", "BatchError", "Comparison", "InputWarning", "OrderRefused", "RecordError", "Results",
    "ScenarioError", "Swept", "batch", "compare", "forecast", "hindcast", "merge", "pack", "report", "run", "sweep", "unpack",
]  # fmt: skip
