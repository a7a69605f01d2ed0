"""Parameter sweeps: scenarios simulated at many parameter values, with the same seeds at every point and in every scenario.

Results are written in chunks of a few points of one scenario, so memory does not grow with the number of points and an
interrupted sweep can resume. The finished chunks are merged into `runs.parquet`.
"""

import json
import pickle
import re
import shutil
import threading
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from dataclasses import dataclass, field
from functools import cached_property, lru_cache
from io import BytesIO
from itertools import batched
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
import polars as pl
from polars.io.plugins import register_io_source

from sim import __version__
from sim.experiments.batch.agent_records import Record, agent_options, as_field
from sim.experiments.batch.assembly import CELLS
from sim.experiments.batch.crisis_outcomes import CrisisOutcome, crisis_outcomes
from sim.experiments.batch.earlier_results import is_other_program
from sim.experiments.batch.errors import BatchError, Interrupted
from sim.experiments.batch.files import open_sink, write_error_message
from sim.experiments.batch.layout import EARLIER, GRID_TABLE, OWN_POINTS, SCENARIO_COPY, SWEEP_CARD, SWEEP_OPTIONS
from sim.experiments.batch.metadata_reader import check_format
from sim.experiments.batch.parquet import read_table, scan_table
from sim.experiments.batch.remote import Workers, call_remotely, identity
from sim.experiments.batch.request import FORMAT, json_text
from sim.experiments.batch.result_folders.claims import (
    RESULTS,
    claim_folder,
    derived_files,
    move_to_earlier_results,
    start_afresh,
)
from sim.experiments.batch.result_folders.kinds import SWEEP, SWEEP_FINDINGS
from sim.experiments.batch.result_folders.request_differences import plain_differences
from sim.experiments.batch.scenario_copy import write_copy
from sim.experiments.grid.designs import is_of_treaty
from sim.experiments.grid.sizes import with_values
from sim.experiments.sweep.cells import Settings, Source, refusal_chances, settings_at
from sim.experiments.sweep.factors import Factor
from sim.experiments.sweep.worker import Chunk, PointSimulator, failed_chunk, simulate_remotely
from sim.rules.compiler.sources import rules_digest
from sim.rules.world.rng import SCHEME
from sim.scenario.build import Start
from sim.scenario.errors import ScenarioError
from sim.scenario.treatment import sentence_of
from sim.utils.atomic_files import write_atomically
from sim.utils.own_files import write_output
from sim.utils.user_code import AgentError

PIECE = 64
"""Runs per chunk: a fraction of a second of work, so that an interruption loses little."""
JOINED = 16
"""The chunks that are read at a time for the table of runs."""
KEPT_CELLS = 4
"""The initial states that are kept. Points are simulated in order, so that memory does not grow with a grid."""
CARD, RUNS, POINTS, PIECES = SWEEP_CARD, "runs.parquet", "points.parquet", ".pieces"
SWEPT = SWEEP_FINDINGS
"""The file that holds a sweep's analysis."""
OPTIONS = SWEEP_OPTIONS
PIECE_NAME = re.compile(r"([0-9]+)-([0-9]+)-([0-9]+)\.parquet")


class Piece(NamedTuple):
    """A chunk of work: points `first` up to `end` of the scenario with the index `world`."""

    world: int
    first: int
    end: int

    @property
    def file_name(self) -> str:
        """The name of its file, which matches `PIECE_NAME`."""
        return f"{self.world:02d}-{self.first:07d}-{self.end:07d}.parquet"


@dataclass(frozen=True)
class SweepPlan:
    """The specification of a sweep. `worlds` maps each scenario's name to the digest of its initial state."""

    worlds: dict[str, str]
    design: str
    factors: tuple[Factor, ...]
    points: np.ndarray
    runs: int
    first_seed: int
    until: int | None
    """The last day as an ordinal, or None for the end of each scenario."""
    scenario_texts: Mapping[str, bytes] = field(default_factory=dict, repr=False)
    """Each scenario as one flat file, for the result folder."""
    agents: tuple[Record, ...] = ()
    """The record of the user's agents."""

    def seeds(self) -> np.ndarray:
        """Return the seeds of a point. All points have the same, so a parameter without effect changes no run."""
        return np.arange(self.runs, dtype=np.uint64) + np.uint64(self.first_seed)

    def card(self) -> dict[str, Any]:
        """Return the sweep's metadata. Equal metadata gives equal results."""
        return {
            "format": FORMAT,
            "article4": __version__,
            "luck": SCHEME,
            "rules": rules_digest(),
            "worlds": self.worlds,
            "design": self.design,
            "factors": [{key: part for key, part in one._asdict().items() if part != ()} for one in self.factors],
            "points": len(self.points),
            "runs_a_point": self.runs,
            "first_seed": self.first_seed,
            "common_seeds": True,
            "until": self.until,
            **as_field(self.agents),
            "values": [[float(value) for value in point] for point in self.points],
        }


def _is_outdated(before: Mapping[str, Any], now: Mapping[str, Any]) -> bool:
    """Return whether a stored sweep is the same command as `now` under other rules; compare
    `sim.experiments.batch.earlier_results.is_outdated`."""

    def command(card: Mapping[str, Any]) -> tuple[Any, ...]:
        # Not the number of points: a grid with an integer factor has fewer of them than it had in format 1.
        options = (card[key] for key in ("design", "runs_a_point", "first_seed", "until"))
        return [*card["worlds"]], [factor["name"] for factor in card["factors"]], agent_options(card), *options

    try:
        return before.get("format", 1) <= FORMAT and command(before) == command(now) and is_other_program(before, now)
    except KeyError, TypeError:
        return False


def holds_other_sweep(folder: Path, plan: SweepPlan) -> bool:
    """Return whether a folder holds a different sweep, other than the same command under other rules."""
    before, card = SWEEP.read_marker(folder), json.loads(json_text(plan.card()))
    return before is not None and before != card and not _is_outdated(before, card)


def join_runs(parts: Mapping[Path, int], folder: Path) -> None:
    """Write a sweep's table of runs from some files, each from a point on, atomically. Raises OSError."""
    empty = pl.DataFrame(schema={name: kind for part in parts for name, kind in scan_table(part).collect_schema().items()})

    def frames(*_: Any) -> Iterator[pl.DataFrame]:
        for some in batched(parts, JOINED, strict=False):  # Polars alone would open all at once
            tables = (read_table(part).filter(pl.col("point") >= parts[part]) for part in some)
            yield pl.concat([empty, *tables], how="diagonal", rechunk=True)

    with open_sink(folder / RUNS) as sink:
        register_io_source(frames, schema=empty.schema).sink_parquet(sink, row_group_size=max(1000, CELLS // empty.width))


class Sweep:
    """The execution of a plan into its result folder."""

    def __init__(
        self, plan: SweepPlan, starts: Mapping[str, Start], folder: Path, sources: Mapping[str, Source] | None = None
    ) -> None:
        """Prepare the sweep without touching the disk. `sources` is needed if the plan varies more than parameters."""
        self._plan = plan
        self._starts, self._sources = starts, sources or {}
        self._folder = folder
        self._cell = lru_cache(KEPT_CELLS)(self._new_cell)
        self._building = threading.Lock()
        self.earlier: Path | None = None
        """Where `open` has put the results that the same sweep produced under other rules."""

    def open(self, replace: bool) -> None:
        """Claim the folder. Raises BatchError if it holds other results and `replace` is False, or cannot be written."""
        card = self._plan.card()
        claim_folder(self._folder, SWEEP, replace)
        before = SWEEP.read_marker(self._folder)
        if before is not None and _is_outdated(before, card):
            self._set_aside()
        elif before is not None and before != json.loads(json_text(card)):
            if not replace:
                check_format(before, self._folder)
                lines = "".join(f"\n  {line}" for line in plain_differences(before, json.loads(json_text(card))))
                remedy = f"choose another folder (--out), or move it to {EARLIER} (--fresh)"
                raise BatchError(f"{self._folder} holds another sweep{':' * bool(lines)}{lines}\n{remedy}")
            start_afresh(self._folder, SWEEP)
        try:
            self._folder.mkdir(parents=True, exist_ok=True)
            write_atomically(self._folder / CARD, json_text(card).encode())
            copies = {f"{name}.yaml": text for name, text in self._plan.scenario_texts.items()}
            points = self._points_table()
            content = BytesIO()
            if self._plan.design == "file":
                copies[OWN_POINTS] = points.drop("point").write_csv().encode()
            write_copy(self._folder, copies)
            points.write_parquet(content)
            write_output(self._folder / POINTS, content.getvalue(), RESULTS)
        except OSError as error:
            raise write_error_message(self._folder, error) from None

    def _set_aside(self) -> None:
        """Move the stored sweep to a folder of its own; the pieces of an interrupted one become its table of runs."""
        pieces = sorted((self._folder / PIECES).glob("*.parquet"))
        try:
            if pieces and not (self._folder / RUNS).exists():
                join_runs(dict.fromkeys(pieces, 0), self._folder)
            for piece in pieces:
                piece.unlink()
            names = (RUNS, POINTS, SWEPT, OPTIONS, GRID_TABLE, *derived_files(self._folder), SCENARIO_COPY, CARD)
            self.earlier = move_to_earlier_results(self._folder, names)
        except OSError as error:
            raise write_error_message(self._folder, error) from None

    def perform(self, jobs: int, go_on: Callable[[int, int], bool], workers: Workers | None = None) -> Path:
        """Simulate the missing runs, assemble the runs table and return its path.

        Args:
            jobs: The number of threads.
            go_on: Called as `go_on(done, wanted)` with run counts. Return False to stop after the current chunks.
            workers: A cluster to use instead of local threads.

        Raises:
            Interrupted: `go_on` stopped the sweep.
            BatchError: The cluster failed. Finished runs are saved.
        """
        if not (self._folder / RUNS).exists():
            self._assemble(self.simulate(jobs, go_on, range(len(self._plan.points)), workers))
        return self._folder / RUNS

    def simulate(
        self, jobs: int, go_on: Callable[[int, int], bool], points: range, workers: Workers | None = None
    ) -> list[Piece]:
        """Simulate and save the missing chunks of some points, and return all their chunks. Raises as `perform` does."""
        size = 1 if any(factor.levels for factor in self._plan.factors) else max(1, PIECE // self._plan.runs)
        worlds = range(len(self._starts))
        pieces = [Piece(world, first, min(first + size, points.stop)) for world in worlds for first in points[::size]]
        (self._folder / PIECES).mkdir(exist_ok=True)
        missing = [piece for piece in reversed(pieces) if not self._path(piece).exists()]
        wanted = len(worlds) * len(points) * self._plan.runs
        done = wanted - sum((piece.end - piece.first) * self._plan.runs for piece in missing)
        with ThreadPoolExecutor(max(1, len(missing))) as pool:  # it starts a thread only when none is idle
            under_way: dict[Future[None], Piece] = {}
            while (missing or under_way) and go_on(done, wanted):
                while missing and len(under_way) < (jobs if workers is None else workers.places + 1):
                    piece = missing.pop()
                    under_way[pool.submit(self._simulate, piece, workers)] = piece
                for finished in wait(under_way, timeout=0.2, return_when=FIRST_COMPLETED).done:
                    piece = under_way.pop(finished)
                    finished.result()
                    done += (piece.end - piece.first) * self._plan.runs
            for rest, piece in under_way.items():
                rest.result()
                done += (piece.end - piece.first) * self._plan.runs
        if not all(self._path(piece).exists() for piece in pieces):
            raise Interrupted(done, wanted)
        go_on(wanted, wanted)
        return pieces

    def _assemble(self, pieces: Sequence[Piece]) -> None:
        """Merge the chunks into one table and delete them."""
        join_runs({self._path(piece): piece.first for piece in pieces}, self._folder)
        shutil.rmtree(self._folder / PIECES)

    def _path(self, piece: Piece) -> Path:
        return self._folder / PIECES / piece.file_name

    def _simulate(self, piece: Piece, workers: Workers | None) -> None:
        """Simulate a chunk, here or on the cluster, and save it."""
        world, factors, points = [*self._starts][piece.world], self._plan.factors, self._plan.points[piece.first : piece.end]
        places = [place for place, factor in enumerate(factors) if not factor.levels]
        chunk = Chunk(world, piece.first, tuple(factors[place].name for place in places), points[:, places], self._plan.seeds())
        try:
            with self._building:
                simulator = self._simulator(chunk, settings_at(factors, points[0]))
        except ScenarioError as error:
            write_atomically(self._path(piece), failed_chunk(chunk, sentence_of(error.faults[0])))
            return
        if workers is None:
            content = simulator.simulate(chunk)
        else:
            try:
                content = call_remotely(workers, simulate_remotely, pickle.dumps((simulator, chunk)), identity())
            except AgentError as error:
                raise AgentError(f"{error}\nthe finished points are saved in {self._folder}") from None
        write_atomically(self._path(piece), content)

    @cached_property
    def _derived(self) -> list[CrisisOutcome]:
        """All outcomes, so that another --outcome needs no new runs. A crisis that one scenario lacks does not happen there."""
        return [*crisis_outcomes([*self._starts.values()], self._plan.until).values()]

    def start_of(self, world: str, settings: Settings) -> Start:
        """Return the initial state of a cell. Raises ScenarioError if it cannot be built."""
        return self._sources[world].start_with(settings, self._starts[world]) if settings else self._starts[world]

    def _new_cell(self, world: str, settings: Settings) -> tuple[Start, PointSimulator]:
        start = self.start_of(world, settings)
        return start, PointSimulator.of(start, self._plan.until, self._derived)

    def _simulator(self, chunk: Chunk, settings: Settings) -> PointSimulator:
        """Return the simulator of a chunk. One of a treaty has a single point, at whose parameters the members judge it."""
        start, simulator = self._cell(chunk.world, settings)
        if not any(is_of_treaty(path) for path, _ in settings):
            return simulator
        values = dict(zip(chunk.parameters, chunk.values[0], strict=True))
        chances = refusal_chances(with_values(self._starts[chunk.world], values), with_values(start, values))
        return simulator._replace(refusals=tuple(chances.items()))

    def _points_table(self) -> pl.DataFrame:
        """Return the numbered points, with one column per factor."""
        columns = zip(self._plan.factors, self._plan.points.T, strict=True)
        values = {one.name: np.take(one.levels, column.astype(int)) if one.levels else column for one, column in columns}
        return pl.DataFrame({"point": np.arange(len(self._plan.points)), **values})
