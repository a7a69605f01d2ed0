"""Simulate some points of a sweep, in a local thread or on a cluster worker."""

import pickle
from collections.abc import Mapping, Sequence
from dataclasses import replace
from datetime import date
from io import BytesIO
from typing import NamedTuple

import numpy as np
import polars as pl

from sim.experiments.batch import tables
from sim.experiments.batch.crisis_outcomes import CrisisOutcome, per_run
from sim.experiments.batch.measures import MeasureSpec, columns, scenario_endings, scenario_measures, scenario_questions
from sim.experiments.batch.remote import require_same_version
from sim.experiments.batch.worker import LocalWorker
from sim.experiments.grid.table import FAILURE, REFUSES
from sim.results.raw import RunResults
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.layout import Setting
from sim.rules.world.uncertainty import VALUE
from sim.scenario.build import Start
from sim.scenario.models.readings import readings_of
from sim.scenario.portable_start import Opening, opening_from_buffers
from sim.utils.user_code import AgentError

LEFT_OUT = ("fault", "fault_day", "last_day", "lost_deployments", "lost_deals")
"""Batch columns that a sweep omits, in addition to the per-state status columns."""


class Chunk(NamedTuple):
    """Consecutive points of one scenario. `values` has one row per point and one column per parameter."""

    world: str
    first_point: int
    parameters: tuple[str, ...]
    values: np.ndarray
    seeds: np.ndarray


def reached_measures(start: Start, until: int | None) -> list[MeasureSpec]:
    """Return the measures whose date, if they have one, is not after the day `until`. The others would mislead."""

    def is_reached(measure: MeasureSpec) -> bool:
        day = start.scenario.measures[measure.name].when
        return not isinstance(day, date) or until is None or day.toordinal() <= until

    return [*filter(is_reached, scenario_measures(start.scenario, start.names))]


def reached_questions(start: Start, until: int | None) -> list[MeasureSpec]:
    """Return the questions, without those that are read after the day `until`, or are only about later events."""
    questions = scenario_questions(start.scenario)
    if until is None:
        return questions
    late = {place for place, reading in enumerate(readings_of(start.scenario)) if until < reading.day < NEVER}
    return [one for one in questions if one.place not in late and str((one.notes or {})["date"]) <= str(date.fromordinal(until))]


class PointSimulator(NamedTuple):
    """A scenario that is ready to be simulated at any parameter values. It is read-only and can be pickled."""

    opening: Opening
    measures: tuple[MeasureSpec, ...]
    derived: tuple[CrisisOutcome, ...]
    refusals: tuple[tuple[str, float], ...] = ()
    """Each member's chance of refusing this cell's design."""

    @classmethod
    def of(cls, start: Start, until: int | None, derived: Sequence[CrisisOutcome]) -> "PointSimulator":
        """Return the simulator of a scenario that ends on the day `until`, or at its own end. Its runs also get `derived`."""
        space = start.space.fork()
        if until is not None:
            space.world.now["last_day"] = min(until, int(space.world.now["last_day"][0]))
        opening = opening_from_buffers(space.buffer, space.drawn, start.setting_buffer, start.names, start.digest)
        opening = replace(opening, setting=start.setting, agents=start.agents)
        endings = scenario_endings(start.scenario, start.names)
        return cls(opening, (*reached_measures(start, until), *endings, *reached_questions(start, until)), tuple(derived))

    def runs(self, seeds: np.ndarray) -> pl.DataFrame:
        """Return the runs of some seeds at the scenario's own parameter values."""
        return self._table(LocalWorker(self.opening).live(seeds))

    def _table(self, results: RunResults) -> pl.DataFrame:
        frame = tables.runs(results, self.opening.names).with_columns(columns(results, self.measures))
        if not self.derived:
            return frame
        crises = tables.crises(results, self.opening.names).lazy()
        return frame.with_columns(per_run(frame.select("seed", "faulted"), crises, self.derived))

    def simulate(self, chunk: Chunk) -> bytes:
        """Return the runs of a chunk as a Parquet file."""
        shared, parameters = self.opening.setting, self.opening.setting.parameters.copy()
        own = (parameters if name == "parameters" else table for name, table in zip(shared._fields, shared, strict=True))
        worker = LocalWorker(replace(self.opening, setting=Setting(*own)))
        frames, most = [], worker.most_runs()
        for point, values in enumerate(chunk.values, start=chunk.first_point):
            for name, value in zip(chunk.parameters, values, strict=True):
                parameters[name][VALUE] = value
            parts = np.array_split(chunk.seeds, -(-len(chunk.seeds) // most))
            try:
                frame = pl.concat(self._table(worker.live(seeds)) for seeds in parts)
            except AgentError as error:
                raise AgentError(f"{chunk.world}, point {point}: {error}") from error.__cause__
            frame = frame.with_columns(pl.lit(chance).alias(REFUSES + state) for state, chance in self.refusals)
            stored = [name for name in frame.columns if name not in LEFT_OUT and not name.startswith("status_")]
            frames.append(frame.select(pl.lit(chunk.world).alias("world"), pl.lit(point, pl.Int64).alias("point"), *stored))
        return _as_parquet(pl.concat(frames))


def failed_chunk(chunk: Chunk, cause: str) -> bytes:
    """Return the Parquet file of a cell that cannot be built: a failed run for each seed."""
    columns = {"world": chunk.world, "point": np.int64(chunk.first_point), "seed": chunk.seeds, "faulted": True, FAILURE: cause}
    return _as_parquet(pl.DataFrame(columns))


def _as_parquet(frame: pl.DataFrame) -> bytes:
    content = BytesIO()
    frame.write_parquet(content)
    return content.getvalue()


def simulate_remotely(task: bytes, asked_by: Mapping[str, str]) -> bytes:
    """Simulate a pickled (simulator, chunk) on a cluster worker. Raises BatchError if its versions differ from `asked_by`."""
    require_same_version(asked_by)
    simulator, chunk = pickle.loads(task)
    return simulator.simulate(chunk)
