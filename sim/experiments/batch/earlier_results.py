"""Keep results that the same command produced under other rules, apart from the new ones.

Runs of different rules are never pooled. A finished result moves to a subfolder of `earlier-results`; the finished runs of an
interrupted batch are assembled there into a complete result. Nothing is simulated, and nothing is read from today's scenario.
"""

import threading
from collections.abc import Iterable, Mapping, Sequence
from functools import reduce
from pathlib import Path
from typing import Any

import numpy as np
import polars as pl

from sim.experiments.batch import shards
from sim.experiments.batch.agent_records import agent_options
from sim.experiments.batch.assembly import sink_table, write_frame, write_run_metadata, write_summary, years_table
from sim.experiments.batch.data_dictionary import DEALS, Column
from sim.experiments.batch.layout import CARD, EARLIER, FILES, LABELS, REQUEST, SCENARIO_COPY, SHARDS, YEARS
from sim.experiments.batch.measures import COLUMN, MeasureSpec
from sim.experiments.batch.metadata_reader import is_request, read_json
from sim.experiments.batch.parquet import column_names
from sim.experiments.batch.request import FORMAT, fingerprint, released_fingerprints, sampled_inputs, without_display_text
from sim.experiments.batch.result_folders.claims import derived_files, move_files, move_to_earlier_results, new_subfolder
from sim.experiments.batch.shards import Shard
from sim.experiments.batch.summary import SummaryAccumulator
from sim.experiments.batch.tables import names_of
from sim.experiments.batch.yearly_totals import Tally
from sim.scenario.reader.discovery import find_shipped
from sim.utils.atomic_files import copy_atomically

Data = Mapping[str, Any]
PROGRAM = ("format", "article4", "versions", "luck", "rules")
"""The fields of a request that describe the installation and not the command."""


def is_outdated(before: Data, now: Data) -> bool:
    """Return whether `before` is the same command as `now`, made by another installation, shipped scenario or agent source.

    An edit of the user's own scenario alone does not count: undoing the edit lets the batch continue.
    """
    if not is_request(before) or _command(before) != _command(now) or without_display_text(before) == without_display_text(now):
        return False
    return is_other_program(before, now) or find_shipped(now["scenario"]["id"]) is not None


def is_other_program(before: Data, now: Data) -> bool:
    """Return whether two requests were made by different installations, or by different versions of the same agents."""
    is_edited = "agents" in before and "agents" in now and before["agents"] != now["agents"]
    return is_edited or any(before.get(key) != now.get(key) for key in PROGRAM)


def _command(request: Data) -> tuple[Any, ...]:
    options = (request.get(key) for key in ("overrides", "crises", "seeds", "series", "as_recorded_until"))
    return request["scenario"]["id"], sampled_inputs(request), agent_options(request), *options


def moved_notice(folder: Path, target: Path) -> str:
    """Return the message for a user whose earlier results were set aside."""
    return (
        f"{folder} held runs of another version of Article 4, its libraries, the scenario or your agents. "
        f"They are kept as separate results in {target}; all runs are simulated again."
    )


def set_aside(folder: Path, before: Data) -> Path | None:
    """Keep the finished runs of the request `before` as a result of their own.

    Args:
        folder: The result folder. Its shards stay; the caller removes them.
        before: The request that is stored there.

    Returns:
        The new result folder, or None if no run was finished.

    Raises:
        OSError: A file cannot be read or written.
    """
    if (folder / CARD).exists():
        files = (name for name in FILES if name != CARD)
        return move_to_earlier_results(folder, [*files, *derived_files(folder), REQUEST, SCENARIO_COPY, CARD])
    finished = valid_shards([folder], before)
    if rest := [shard.path.name for shard in shards.find_shards(folder / SHARDS) if shard not in finished]:
        # Not deleted: the version that wrote them may still read them, and they cannot be simulated again here.
        unreadable = folder / EARLIER / f"unreadable-{fingerprint(before)[:8]}" / SHARDS
        unreadable.mkdir(parents=True, exist_ok=True)
        copy_atomically(folder / SHARDS / REQUEST, unreadable / REQUEST)
        move_files(folder / SHARDS, unreadable, rest)
    if not finished:
        return None
    target = new_subfolder(folder)
    assemble_stored(finished, before, folder, target)
    return target


def stored_tables(request: Data, shard: Shard) -> list[str]:
    """Return the tables in a shard of a stored request. Crises came with format 3, and deals with release 0.2.0."""
    return [name for name in names_of(request["series"]) if name not in ("crises", "deals") or not shard.lacks_table(name)]


def no_deals() -> pl.DataFrame:
    """Return the table `deals` for runs of a version in which states did not bargain."""
    types = {"seed": pl.UInt64, "faulted": pl.Boolean, "accepted": pl.Boolean, "motion": pl.Int64}
    by_unit = {"": pl.String, "date": pl.Date}
    return pl.DataFrame(schema={name: types.get(name) or by_unit.get(one.unit, pl.Float64) for name, one in DEALS.items()})


def valid_shards(folders: Iterable[Path], request: Data) -> list[Shard]:
    """Return the undamaged shards of a stored request in some folders, in run order and without overlaps."""
    first_seed, runs = request["seeds"]["first"], request["seeds"]["runs"]
    marks = released_fingerprints(request)
    valid: list[Shard] = []
    for shard in sorted(shard for folder in folders for shard in shards.find_shards(folder / SHARDS)):
        if (valid[-1].last + 1 if valid else 0) <= shard.first <= shard.last < runs:
            seeds = np.arange(shard.runs, dtype=np.uint64) + np.uint64(first_seed + shard.first)
            tables = stored_tables(request, valid[0] if valid else shard)
            if any(shard.is_whole(mark, tables, seeds) for mark in marks):
                valid.append(shard)
    return valid


def assemble_stored(finished: Sequence[Shard], request: Data, source: Path, target: Path) -> dict[str, Any]:
    """Write a complete result from the shards of another installation.

    Args:
        finished: From `valid_shards`; not empty.
        request: Their stored request.
        source: A folder that they came from, for its labels and scenario copy. Before format 2 it has neither.
        target: An existing folder for the result.

    Returns:
        The summary.

    Raises:
        OSError: A file cannot be read or written.
    """
    seeds = _seeds(finished, request["seeds"]["first"])
    asked = {**request, "format": FORMAT, "uncertain": sampled_inputs(request), "seeds": seeds}
    labels = read_json(source / SHARDS / LABELS) or {}
    measures = [MeasureSpec(**entry) for entry in labels.get("measures", ())] or _unlabelled_measures(finished[0])
    meanings = {measure.column: Column(measure.unit, measure.column_meaning) for measure in measures}
    findings, go_on = SummaryAccumulator(labels), threading.Event()
    go_on.set()
    for name in stored_tables(request, finished[0]):
        sink_table(target, name, finished, meanings, findings.take, go_on)
    runs_file = target / "runs.parquet"
    states = [column.removeprefix("member_") for column in column_names(runs_file) if column.startswith("member_")]
    sums = reduce(Tally.plus, (shard.sums() for shard in finished))
    summary = findings.summary(asked, states, runs_file, sums, measures)
    write_frame(target / YEARS, years_table(summary), meanings)
    write_summary(target, summary)
    if (source / SCENARIO_COPY).is_dir():
        copy_atomically(source / SCENARIO_COPY, target / SCENARIO_COPY)
    write_run_metadata(target, asked | findings.counts(seeds["runs"]))
    return summary


def _seeds(finished: Sequence[Shard], first_seed: int) -> dict[str, Any]:
    """Return the `seeds` field for some shards. Threads finish out of order, so there may be gaps; `ranges` lists the rest."""
    ranges: list[list[int]] = []
    for shard in finished:
        if ranges and ranges[-1][1] + 1 == first_seed + shard.first:
            ranges[-1][1] = first_seed + shard.last
        else:
            ranges.append([first_seed + shard.first, first_seed + shard.last])
    seeds = {"first": ranges[0][0], "runs": sum(shard.runs for shard in finished)}
    return seeds | {"ranges": ranges} if len(ranges) > 1 else seeds


def _unlabelled_measures(shard: Shard) -> list[MeasureSpec]:
    """Return the measures of a shard whose titles and units were not stored. Each is summarised as a mean."""
    names = [column.removeprefix(COLUMN) for column in shard.table("runs").columns if column.startswith(COLUMN)]
    return [MeasureSpec(name, index, "", "mean", name, may_lack=False) for index, name in enumerate(names)]
