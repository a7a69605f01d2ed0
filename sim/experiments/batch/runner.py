"""Run a batch through its phases (compile, simulate, assemble), handling interruptions and write errors."""

import threading
import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from datetime import UTC, date, datetime
from functools import reduce
from pathlib import Path
from typing import Any, Protocol

import polars as pl

from sim.experiments.batch.assembly import Stopped, write_summary, years_table
from sim.experiments.batch.background import Background
from sim.experiments.batch.council.absent_events import absent_events
from sim.experiments.batch.council.recorded_events import charter_labels, common_title, council_labels, recorded_wars, state_names
from sim.experiments.batch.council.voting_rule import voting_sentence
from sim.experiments.batch.data_dictionary import Column
from sim.experiments.batch.errors import BatchError, Interrupted
from sim.experiments.batch.files import write_error_message
from sim.experiments.batch.folder import Folder
from sim.experiments.batch.fronts.layout import describe_fronts
from sim.experiments.batch.layout import DRAWS, TIMING, YEARS
from sim.experiments.batch.measures import MeasureSpec, scenario_endings, scenario_measures, scenario_questions
from sim.experiments.batch.remote import RemoteWorker, Workers
from sim.experiments.batch.request import FORMAT, Request, json_text
from sim.experiments.batch.shard_encoding import EncodedRuns, Packing
from sim.experiments.batch.summary import SummaryAccumulator
from sim.experiments.batch.thread_pool import ChunkQueue, Worker, WorkerPool
from sim.experiments.batch.worker import LocalWorker, load_rules
from sim.experiments.batch.yearly_totals import Tally
from sim.results.raw import RunResults
from sim.rules.engine.compiling import compile_rules, is_compiled
from sim.rules.world.uncertainty import PARAMETERS, RUNS_A_DRAW, draw_of, drawn_parameters, with_sampled_parameters
from sim.scenario.build import Start
from sim.utils.atomic_files import FULL, write_atomically
from sim.utils.user_code import AgentError

TICK = 0.1
"""Seconds between checks for a stop request."""


class ProgressListener(Protocol):
    """A listener that shows progress and can request a stop."""

    def phase(self, name: str) -> None:
        """Report the start of a phase: `compiling`, `loading`, `living` (simulating) or `assembling`."""

    def compiled(self, done: int, of: int) -> None:
        """Report that `done` out of `of` parts are compiled. May be called from any thread."""

    def progress(self, done: int, wanted: int) -> None:
        """Report that `done` out of `wanted` runs are finished."""

    def wants_stop(self) -> int:
        """Return 0 to continue, 1 to stop after saving the current chunks, or 2 or more to stop immediately."""


@dataclass
class Timing:
    """The timings of one execution. This is the only result that is not reproducible."""

    began: str = field(default_factory=lambda: datetime.now(UTC).isoformat(timespec="seconds"))
    jobs: int = 1
    chunk: int | None = None
    runs_found: int = 0
    runs_lived: int = 0
    compile_seconds: float = 0.0
    live_seconds: float = 0.0
    assemble_seconds: float = 0.0
    runs_per_second: float | None = None


class Batch:
    """The execution of one request into its result folder."""

    def __init__(
        self, start: Start, request: Request, folder: Folder, watch: ProgressListener, workers: Workers | None = None
    ) -> None:
        """Prepare the batch. `folder` must be open. With `workers`, the runs are simulated remotely."""
        self._start = start
        self._request = request
        self._folder = folder
        self._watch = watch
        self._workers = workers
        self._measures = scenario_measures(start.scenario, start.names) + scenario_endings(start.scenario, start.names)
        self._measures += scenario_questions(start.scenario)
        self._packing = Packing(tuple(folder.tables), tuple(self._measures), folder.mark)
        folder.measures = {measure.column: Column(measure.unit, measure.column_meaning) for measure in self._measures}
        self._labels = labels_of(start, self._measures) | {"record": dict(request.record), "own": dict(request.own)}
        self._labels |= {"variant": dict(request.variant), "warnings": [*request.warnings]}
        if events := request.variant.get("events"):
            self._labels["variant"]["absent"] = absent_events(start, events, request.first_seed, request.runs)
        self._labels["fronts"] = describe_fronts(start, request.own.get("events", ()))
        self.timing = Timing()

    def perform(self, jobs: int, chunk: int | None = None) -> dict[str, Any]:
        """Simulate the missing runs, assemble the results and return the summary.

        Args:
            jobs: The number of local threads.
            chunk: A fixed number of runs per shard, or None to adapt it.

        Raises:
            Interrupted: The user stopped the batch. Finished runs are saved.
            BatchError: The batch cannot continue. Finished runs are saved.
        """
        self.simulate(jobs, chunk, (0, self._request.runs - 1))
        return self._assemble()

    def simulate(self, jobs: int, chunk: int | None, share: tuple[int, int]) -> None:
        """Simulate the missing runs in the inclusive range `share`. Raises as `perform` does."""
        self.timing.jobs, self.timing.chunk = jobs, chunk
        self.timing.runs_found = self._folder.done()
        gaps = within(self._folder.gaps(), share)
        if gaps and self._request.agents and self._start.agents is None:
            raise BatchError("these runs need their agents: name them with --agents")
        if gaps:
            try:
                self._folder.write_labels(self._labels)
            except OSError as error:
                raise self._explained(error, self._folder.done()) from None
            if self._workers is None:
                self._compile()
            self._live(gaps, jobs, chunk)

    def _compile(self) -> None:
        """Compile the rules once, before any thread needs them."""
        self._watch.phase("loading" if is_compiled() else "compiling")
        began = time.monotonic()
        self._wait_for(Background(self._have_rules), self._folder.done)
        self.timing.compile_seconds = round(time.monotonic() - began, 3)

    def _have_rules(self) -> None:
        """Compile any functions missing from the cache and load them all."""
        compile_rules(self._watch.compiled)
        load_rules(self._start)

    def _places(self, jobs: int) -> Sequence[Worker]:
        """Return the workers. A cluster gets one more than it has threads, so that none idles while a shard is written."""
        if self._workers is None:
            return [LocalWorker(self._start) for _ in range(jobs)]
        return [RemoteWorker(self._workers, self._start, self._packing)] * (self._workers.places + 1)

    def _live(self, gaps: Sequence[tuple[int, int]], jobs: int, chunk: int | None) -> None:
        """Simulate and save the runs in `gaps`."""
        before = self._folder.done()
        wanted = before + sum(last - first + 1 for first, last in gaps)
        places = self._places(jobs)
        crew = WorkerPool(places, ChunkQueue(gaps, len(places), chunk), self._keep, self._request.seeds)
        self._watch.phase("living")
        began = time.monotonic()
        crew.begin()
        while crew.is_busy():
            if self._workers is not None:
                crew.grow(self._workers.places + 1, places[0])
            crew.wait(TICK)
            self._watch.progress(before + crew.simulated, wanted)
            if self._watch.wants_stop():
                crew.stop()
            if self._watch.wants_stop() > 1:
                break
        seconds = time.monotonic() - began
        self.timing.live_seconds, self.timing.runs_lived = round(seconds, 3), crew.kept
        self.timing.runs_per_second = round(crew.kept / seconds, 1) if seconds > 0 else None
        if crew.failure is not None:
            raise self._explained(crew.failure, before + crew.kept)
        if before + crew.kept < wanted:
            raise Interrupted(before + crew.kept, wanted)

    def _keep(self, first: int, last: int, left: RunResults | EncodedRuns) -> None:
        """Save the results of a chunk as a shard."""
        content = left.content if isinstance(left, EncodedRuns) else self._packing.pack(left, self._start.names)
        self._folder.keep(first, last, content)

    def _assemble(self) -> dict[str, Any]:
        """Write the final files in the background and return the summary."""
        self._watch.phase("assembling")
        began = time.monotonic()
        go_on = threading.Event()
        go_on.set()
        work = Background(lambda: self._put_together(go_on))
        done = self._request.runs
        try:
            summary = self._wait_for(work, lambda: done, go_on.clear)
        except Stopped:
            raise Interrupted(done, done) from None
        except OSError as error:
            raise self._explained(error, done) from None
        self.timing.assemble_seconds = round(time.monotonic() - began, 3)
        self._write_timing()
        return summary

    def _put_together(self, go_on: threading.Event) -> dict[str, Any]:
        """Write the tables, yearly values, summary and run metadata, in that order."""
        found = SummaryAccumulator(self._labels)
        sums = reduce(Tally.plus, (shard.sums() for shard in self._folder.all_shards()))
        self._folder.assemble(found.take, go_on)
        runs = self._folder.path / "runs.parquet"
        summary = found.summary(self._folder.asked, self._start.names.states, runs, sums, self._measures)
        self._folder.write_frame(YEARS, years_table(summary))
        if self._request.uncertain & PARAMETERS:
            self._folder.write_frame(DRAWS, draws_table(self._start, self._request))
        write_summary(self._folder.path, summary)
        if not go_on.is_set():
            raise Stopped
        self._folder.seal(found.counts(self._request.runs))
        return summary

    def _write_timing(self) -> None:
        """Write `timing.json`. The batch is already complete."""
        try:
            write_atomically(self._folder.path / TIMING, json_text({"format": FORMAT, **vars(self.timing)}).encode())
        except OSError as error:
            raise write_error_message(self._folder.path / TIMING, error) from None

    def _wait_for(self, work: Background, done: Callable[[], int], ask: Callable[[], None] | None = None) -> Any:
        """Wait for background work. A first stop request calls `ask`; a second, or any without `ask`, raises Interrupted."""
        while work.is_busy(TICK):
            wish = self._watch.wants_stop()
            if wish and ask is not None:
                ask()
            if wish > (1 if ask is not None else 0):
                raise Interrupted(done(), self._request.runs)
        return work.result()

    def _explained(self, failure: BaseException, done: int) -> BaseException:
        """Convert a failure to write, or that of an agent, to a user-facing error. Others are returned unchanged."""
        if self._folder.is_gone:
            return BatchError(
                f"{self._folder.path} was deleted while the batch was writing to it, including all finished runs; run the "
                "same command again to start over"
            )
        if isinstance(failure, AgentError):
            kept = f"{done} of {self._request.runs} runs are saved in {self._folder.path}"
            return AgentError(f"{failure}\n{kept}; once the agent is fixed, the same command keeps them apart and starts again")
        if not isinstance(failure, OSError):
            return failure
        path = Path(failure.filename) if failure.filename else self._folder.path
        room = "free some disk space and " if failure.errno in FULL else ""
        kept = f"{done} of {self._request.runs} runs are saved"
        return BatchError(f"{write_error_message(path, failure)}\n{kept}; {room}run the same command again to resume")


def within(gaps: Sequence[tuple[int, int]], share: tuple[int, int]) -> list[tuple[int, int]]:
    """Intersect inclusive run ranges with the range `share`."""
    first, last = share
    return [(max(begin, first), min(end, last)) for begin, end in gaps if begin <= last and end >= first]


def labels_of(start: Start, measures: Sequence[MeasureSpec]) -> dict[str, Any]:
    """Return what a summary needs from the scenario, so that a later release can assemble the runs without loading it."""
    states, former_names = state_names(start)
    names = {"states": states, "events": {name: common_title(start, name) for name in start.names.events}}
    world, charter = start.space.world, charter_labels(start) | {"voting": voting_sentence(start)}
    described: dict[str, Any] = {"focus": start.scenario.focus, "history": start.scenario.history, "charter": charter}
    described["first_day"] = date.fromordinal(int(world.now["day"][0])).isoformat()
    if (reference := start.scenario.reference) is not None and reference.until.toordinal() + 1 == world.now["day"][0]:
        described["record_until"] = reference.until.isoformat()
    described["wars"] = {name: day.isoformat() for name, day in recorded_wars(start).items()}
    described["great_powers"] = [name for name, state in start.scenario.states.items() if state.great_power]
    described["councils"] = council_labels(start)
    described["flags"] = {name: flag for name in start.names.states if (flag := start.names.words("flags", name))}
    if former_names:
        described["former_names"] = former_names
    return described | {"names": names, "measures": [measure._asdict() for measure in measures]}


def draws_table(start: Start, request: Request) -> pl.DataFrame:
    """Return one row per parameter sample, with its values and the seeds that use it."""
    first, last = request.first_seed, request.first_seed + request.runs - 1
    rows = []
    for draw in range(draw_of(first), draw_of(last) + 1):
        seeds = max(first, draw * RUNS_A_DRAW), min(last, (draw + 1) * RUNS_A_DRAW - 1)
        values = with_sampled_parameters(start.setting, seeds[0]).parameters
        drawn = {parameter.name: float(values[parameter.name][0]) for parameter in drawn_parameters()}
        rows.append({"first_seed": seeds[0], "last_seed": seeds[1], **drawn})
    return pl.DataFrame(rows, schema_overrides={"first_seed": pl.UInt64, "last_seed": pl.UInt64})
