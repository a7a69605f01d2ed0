"""Merge the partitions of a batch, a comparison or a sweep that was split over array jobs."""

from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path
from typing import Any

from sim.experiments.batch.array_jobs import SHARE, find_partitions, merge_stored, missing, read_partition_request, same_request
from sim.experiments.batch.earlier_results import is_other_program
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.folder import Folder
from sim.experiments.batch.layout import LABELS, SCENARIO_COPY, SHARDS
from sim.experiments.batch.metadata_reader import damaged, read_json
from sim.experiments.batch.request import installation
from sim.experiments.batch.result_folders.claims import claim_folder
from sim.experiments.batch.result_folders.kinds import BATCH, COMPARISON, SWEEP
from sim.experiments.batch.result_folders.request_differences import plain_differences
from sim.experiments.drivers import comparisons
from sim.experiments.drivers.batches import PlannedBatch, plan_again, run_batch
from sim.experiments.drivers.comparisons import ComparisonResult, finish_comparison
from sim.experiments.drivers.display import Display
from sim.experiments.drivers.options import ExecutionOptions, OptionError, share_of, usable_cores
from sim.experiments.sweep import runner as sweep
from sim.experiments.sweep.findings import SweepFindings, analyse_sweep, read_sweep_metadata
from sim.scenario.reader.discovery import MAIN_FILE
from sim.scenario.start import Start
from sim.utils.atomic_files import copy_atomically


def merge(folder: Path, target: Path, world: str | None, display: Display) -> dict[str, Any] | ComparisonResult | SweepFindings:
    """Merge whatever partitions a folder holds.

    Args:
        folder: The `--out` folder of the partitions.
        target: The folder for the results; it may be `folder`.
        world: The scenario of a single batch, instead of the copy that its partitions hold.
        display: Shows progress and notes.

    Returns:
        The summary of a batch, a comparison, or the findings of a sweep.

    Raises:
        BatchError: Partitions are missing or belong to different requests, or `target` holds other results.
        OptionError: `world` is given for a comparison or a sweep.
    """
    stored = sorted(folder.glob(f"*/shard-*/{comparisons.OPTIONS}"))
    if not stored and not (find_partitions(folder)[0] / sweep.CARD).is_file():
        return _merge_batch(folder, target, world, display)[0]
    if world is not None:
        raise OptionError("the partitions of a comparison or a sweep hold their scenarios: leave this option out", "--world")
    return _merge_comparison(folder, stored, target, display) if stored else _merge_sweep(folder, target, display)


def _merge_batch(
    folder: Path, target: Path, world: str | None, display: Display, command: str = "article4 batch"
) -> tuple[dict[str, Any], Start | None]:
    """Return the summary and, unless the runs needed another version or the user's agents, the initial state.

    If runs are missing, the error tells the user to run `command` again.
    """
    shares = find_partitions(folder)
    asked = read_partition_request(shares[0])
    if is_other_program(asked, installation()):
        merged, wanted = merge_stored(shares, target), asked["seeds"]["runs"]
        if merged["seeds"]["runs"] < wanted:
            display.warn(f"warning: only {merged['seeds']['runs']:,} of {wanted:,} runs were finished; the results hold these")
        display.note(f"{target}: {len(shares)} partitions from another version merged; nothing was simulated")
        return merged, None
    start, request = _planned(shares[0], asked, world, display)
    same_request(shares[0], asked, request.asked())
    results = Folder(target, request)
    if results.finished() is None:
        claim_folder(target, BATCH, None)  # so that no refusal names --fresh
        results.open(replace=False)
        try:
            results.take_over(shares)
            gaps = results.gaps()
        finally:
            results.close()
        if gaps:
            raise BatchError(missing(gaps, request.runs, shares, command))
    summary = run_batch(start, request, target, display, ExecutionOptions(usable_cores()))
    display.note(f"{target}: {len(shares)} partitions merged; the folders shard-* are no longer needed")
    return summary, None if request.agents else start


def _planned(share: Path, asked: dict[str, Any], world: str | None, display: Display) -> PlannedBatch:
    """Rebuild a partition's batch, by default from its own copy of the scenario, in which the overrides are applied."""
    copy = share / SCENARIO_COPY / MAIN_FILE
    if world is not None or not copy.is_file():
        return plan_again(asked, world, display)
    start, request = plan_again(asked | {"overrides": []}, str(copy), display)
    files = {**request.scenario_files, MAIN_FILE: copy.read_bytes()}
    labels = read_json(share / SHARDS / LABELS) or {}  # a flat copy no longer shows what its author has added
    request = replace(request, own=labels.get("own", {}), variant=labels.get("variant", {}), warnings=labels.get("warnings", ()))
    return PlannedBatch(start, replace(request, overrides=tuple(asked["overrides"]), scenario_files=files))


def _common(files: Sequence[Path]) -> dict[str, Any]:
    """Return what the same JSON file holds in every partition. Raises BatchError if they differ."""
    first, *others = (read_json(file) for file in files)
    for file, content in zip(files, (first, *others), strict=True):
        if content is None:
            raise BatchError(f"{file.parent} holds no readable partition: run its command again")
        if lines := plain_differences(content, first or {}):
            heading = f"{file.parent} and {files[0].parent} belong to different requests and cannot be merged:"
            raise BatchError("\n  ".join([heading, *lines]))
    return first or {}


def _merge_comparison(folder: Path, stored: Sequence[Path], target: Path, display: Display) -> ComparisonResult:
    options = _common(stored)
    names, partings = options.get("scenarios"), options.get("partings")
    question = options.get("outcomes", [])
    is_named = isinstance(names, list) and all(isinstance(name, str) and name == Path(name).name != ".." for name in names)
    if not (names and is_named and isinstance(partings, int) and isinstance(question, list)):
        raise damaged(stored[0])
    question = [*map(str, question)]
    claim_folder(target, COMPARISON, None)
    merged = {name: _merge_batch(folder / name, target / name, None, display, "the same command") for name in names}
    starts = {name: start for name, (_, start) in merged.items() if start is not None}
    seeds = merged[names[0]][0]["seeds"]
    searched = range(seeds["first"], seeds["first"] + min(seeds["runs"], partings) * (len(starts) == len(names)))
    folders = {name: target / name for name in names}
    return finish_comparison(target, folders, starts, searched, bool(options.get("factorial")), display, question)


def _merge_sweep(folder: Path, target: Path, display: Display) -> SweepFindings:
    """Join the runs and analyse them. Nothing is simulated, so the partitions may come from another version."""
    shares = find_partitions(folder)
    _common([share / sweep.CARD for share in shares])
    card = read_sweep_metadata(shares[0])
    claim_folder(target, SWEEP, None)
    if read_json(target / sweep.CARD) not in (None, card):
        raise BatchError(f"{target} holds other results: choose another folder (--out)")
    if not (target / sweep.RUNS).exists():
        parts = _parts(shares, len(card["worlds"]), card["points"])
        target.mkdir(parents=True, exist_ok=True)
        for name in (sweep.CARD, SCENARIO_COPY, sweep.OPTIONS, sweep.POINTS):
            copy_atomically(shares[0] / name, target / name)
        sweep.join_runs(parts, target)
    display.note(f"{target}: {len(shares)} partitions merged; the folders shard-* are no longer needed")
    return analyse_sweep(target)


def _parts(shares: Sequence[Path], worlds: int, points: int) -> dict[Path, int]:
    """Return the files in order, each with its first new point. Raises BatchError, naming what to repeat, if some are missing."""
    files = (path for share in shares for path in (share / sweep.PIECES).glob("*.parquet"))
    pieces = {sweep.Piece(*map(int, match.groups())): path for path in files if (match := sweep.PIECE_NAME.fullmatch(path.name))}
    parts, lacking, reached = {}, set(), [0] * worlds
    for piece, path in sorted(pieces.items()):
        if piece.world < worlds and piece.end > reached[piece.world]:
            lacking.update(range(reached[piece.world], piece.first))
            # Partitions of different sizes overlap.
            parts[path] = reached[piece.world]
            reached[piece.world] = piece.end
    lacking.update(range(min(reached), points))
    if not lacking:
        return parts
    total = max(int(match[2]) for path in shares if (match := SHARE.fullmatch(path.name)))
    spans = {f"{number}/{total}": share_of(points, f"{number}/{total}", "point") for number in range(1, total + 1)}
    again = ", ".join(shard for shard, (first, last) in spans.items() if not lacking.isdisjoint(range(first, last + 1)))
    raise BatchError(f"{len(lacking):,} of {points:,} points are missing\nrun article4 sweep again with --shard {again}")
