"""Replication archives: results and the scenarios that produced them, in one file.

An archive holds `results/` (see `contents`), `worlds/` with each scenario as one flat file (and its record, if history was
pinned), `archive.json` and a `README.md` with the commands. Nothing in it is ever executed.
"""

import enum
import json
import shutil
import zipfile
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import suppress
from datetime import date
from pathlib import Path, PurePosixPath
from typing import Any, NamedTuple

from sim.experiments.archives.archive_limits import LARGE, README, RESULTS, check_entries, check_totals
from sim.experiments.archives.contents import cleaned_files, result_files, with_shareable_agents
from sim.experiments.batch.agent_privacy import withheld_parts
from sim.experiments.batch.agent_records import Record, as_unpacked, stored_agents
from sim.experiments.batch.commands import AGAIN, command_of, comparison_commands, sweep_command, without_folders, worlds_in
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.files import write_error_message
from sim.experiments.batch.layout import CARD, OWN_POINTS, SCENARIO_COPY
from sim.experiments.batch.metadata_reader import (
    MAX_CARD_BYTES,
    check_format,
    has_current_rules,
    read_json,
    read_run_metadata,
    rules_label,
)
from sim.experiments.batch.request import FORMAT, json_text, sampled_inputs
from sim.experiments.batch.result_folders.claims import record_exports
from sim.experiments.batch.result_folders.kinds import note_results_as_input
from sim.experiments.comparison.differences import COMPARISON_DATA
from sim.experiments.hindcast.questions import RECORD
from sim.experiments.sweep import runner as sweep
from sim.experiments.sweep.findings import read_sweep_metadata
from sim.rules.world.uncertainty import bits_of
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load_as_written
from sim.scenario.merging.resolve import resolve
from sim.scenario.origin_note import MANIFEST, WORLDS
from sim.scenario.reader.discovery import MAIN_FILE
from sim.scenario.record.late_start import build_at_start
from sim.scenario.record.recorded_decisions import read_occasions
from sim.scenario.record.replay_record import as_recorded
from sim.utils.archives import UNREADABLE, UnsupportedArchive, add, add_file, content_entries, member_chunks
from sim.utils.atomic_files import open_atomically
from sim.utils.input_files import note_input
from sim.utils.own_files import keeping_edits

Card = Mapping[str, Any]
RecordFinder = Callable[[str], Path | None]


class Origin(enum.StrEnum):
    """Where the scenario of an archived batch came from."""

    stored = "stored"
    """The result folder's own copy; the overrides are already applied."""
    matched = "matched"
    """A scenario at hand whose digest is that of the batch."""
    unconfirmed = "unconfirmed"
    """Named with `--world`. Digests are not comparable across rules."""
    missing = "missing"


NOTES = {
    Origin.unconfirmed: "the scenario was named with --world; it cannot be confirmed, because the results come from other rules",
    Origin.missing: (
        "packed without its scenario: the folder holds no copy, and no scenario here is known to be the one that was simulated "
        "(article4 pack --world ID=PATH adds it)"
    ),
}


class ArchivedBatch(NamedTuple):
    """A batch in an unpacked archive."""

    name: str
    """Its folder below `results/`; "." for a single batch."""
    folder: Path
    card: dict[str, Any]
    world: Path
    origin: Origin = Origin.matched


class ArchivedSweep(NamedTuple):
    """A sweep in an unpacked archive. The fields are those of `ArchivedBatch`, with one scenario file per id."""

    name: str
    folder: Path
    card: dict[str, Any]
    worlds: dict[str, Path]
    origin: Origin


class ArchiveContents(NamedTuple):
    """What went into an archive."""

    origins: dict[str, Origin]
    """The origin of the scenarios of each batch and sweep, by its name."""
    files: list[str]
    """Relative to the result folder."""
    agents: list[Record]


def contents_label(origins: Collection[Origin], sweeps: int) -> str:
    """Return what an archive holds, given the origins of all its results and how many of them are sweeps."""
    if not sweeps:
        return batch_count(origins)
    counts = (len(origins) - sweeps, "batch", "batches"), (sweeps, "sweep", "sweeps")
    label = " and ".join(f"one {one}" if count == 1 else f"{count} {many}" for count, one, many in counts if count)
    return label if Origin.missing in origins else f"{label} with the scenarios"


def batch_count(origins: Collection[Origin]) -> str:
    """Return what an archive holds, such as `2 batches with their scenarios`."""
    batches, scenarios = ("one batch", "its scenario") if len(origins) == 1 else (f"{len(origins)} batches", "their scenarios")
    return batches if Origin.missing in origins else f"{batches} with {scenarios}"


def batches_in(folder: Path) -> dict[str, dict[str, Any]]:
    """Return the run metadata of the finished batches in a folder and its subfolders, by name.

    Raises:
        BatchError: There is neither a batch nor a sweep, or one is damaged or has a newer format.
    """
    folders = [path.parent for path in sorted([*folder.glob(CARD), *folder.glob(f"*/{CARD}")])]
    cards = {path.relative_to(folder).as_posix(): card for path in folders if (card := read_run_metadata(path)) is not None}
    if not cards and not sweeps_in(folder):
        if (folder / COMPARISON_DATA).is_file():
            raise BatchError(f"{folder} compares batches that are stored elsewhere: pack those, or compare the scenarios")
        raise BatchError(f"{folder} holds no finished batch, comparison or sweep; article4 batch, compare and sweep write one")
    return cards


def holds_results(folder: Path) -> bool:
    """Return whether a folder or one of its subfolders has the metadata of a batch or a sweep."""
    return any(any(folder.glob(f"{level}{name}")) for level in ("", "*/") for name in (CARD, sweep.CARD))


def sweeps_in(folder: Path) -> dict[str, dict[str, Any]]:
    """Like `batches_in`, for finished sweeps. There may be none."""
    folders = [path.parent for path in sorted([*folder.glob(sweep.CARD), *folder.glob(f"*/{sweep.CARD}")])]
    return {path.relative_to(folder).as_posix(): read_sweep_metadata(path) for path in folders if (path / sweep.RUNS).is_file()}


def pack(folder: Path, archive: Path, worlds: Mapping[str, str], record_of: RecordFinder) -> ArchiveContents:
    """Write the archive of a result folder, atomically.

    Args:
        folder: A batch, a comparison or a sweep. Batches and sweeps in its subfolders are included.
        archive: The file to write.
        worlds: Paths of scenarios by id, for folders that hold no copy of theirs.
        record_of: Finds the historical record of a scenario.

    Raises:
        BatchError: A scenario in `worlds` is not the simulated one, or the archive cannot be written or would exceed the limits.
    """
    cards = {name: with_shareable_agents(card) for name, card in batches_in(folder).items()}
    scenarios = {name: _scenario(folder / name, card, worlds, record_of) for name, card in cards.items()}
    sweeps = {name: with_shareable_agents(card) for name, card in sweeps_in(folder).items()}
    scenarios |= {name: _sweep_scenarios(folder / name, card, worlds) for name, card in sweeps.items()}
    origins = {name: origin for name, (origin, _) in scenarios.items()}
    files = {name: folder / name for name in result_files(folder, cards, sweeps)}
    cleaned = {file: text for name in {".", *origins} for file, text in cleaned_files(folder, name, files).items()}
    note_results_as_input(folder)
    for path in files.values():
        note_input(path)
    check_totals(archive, len(files), sum(path.stat().st_size for path in files.values()))
    try:
        with keeping_edits(archive, "archive"), open_atomically(archive) as content:
            with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED) as target:
                add(target, README, _readme(folder, cards, sweeps, origins).encode())
                add(target, MANIFEST, json_text({"format": FORMAT, "scenarios": origins}).encode())
                for name, (_, texts) in scenarios.items():
                    for file, text in texts.items():
                        add(target, _world(name, file), text)
                for name, path in files.items():
                    if name in cleaned:
                        add(target, f"{RESULTS}/{name}", cleaned[name])
                    else:
                        add_file(target, f"{RESULTS}/{name}", path, compress=path.stat().st_size <= LARGE)
            check_entries(archive, target.infolist(), content.tell())
        record_exports(folder, [archive])
    except OSError as error:
        raise write_error_message(archive, error) from None
    return ArchiveContents(origins, [*files], _agents(cards, sweeps))


def _scenario(folder: Path, card: Card, worlds: Mapping[str, str], record_of: RecordFinder) -> tuple[Origin, dict[str, bytes]]:
    """Return the origin and the files of a batch's scenario."""
    copy = folder / SCENARIO_COPY
    if (copy / MAIN_FILE).is_file():
        names = [name for name in (MAIN_FILE, RECORD.as_posix()) if (copy / name).is_file()]
        return Origin.stored, {name: (copy / name).read_bytes() for name in names}
    is_named = card["scenario"]["id"] in worlds
    world = worlds.get(card["scenario"]["id"], card["scenario"]["id"])
    record = None
    try:
        record = record_of(world) if card.get("as_recorded_until") else None
        is_same = _digest(world, card, record) == card["scenario"]["digest"]
    except ScenarioError:
        if is_named and has_current_rules(card):
            raise
        is_same = False  # the overrides of an earlier release may have paths that no longer exist
    if not is_same and not is_named:
        return Origin.missing, {}
    load_as_written(world)
    if not is_same and has_current_rules(card):
        raise BatchError(
            f"{world} is not the scenario that was simulated: it has changed since, or is a different one (--world ID=PATH)"
        )
    texts = {MAIN_FILE: resolve(world).text().encode()} | ({RECORD.as_posix(): record.read_bytes()} if record else {})
    return Origin.matched if is_same else Origin.unconfirmed, texts


def _sweep_scenarios(folder: Path, card: Card, worlds: Mapping[str, str]) -> tuple[Origin, dict[str, bytes]]:
    """Return the origin and the files of a sweep's scenarios. Format 1 has no copies, and too few options to check a digest."""
    copies = [folder / SCENARIO_COPY / f"{name}.yaml" for name in card["worlds"]]
    if all(copy.is_file() for copy in copies):
        return Origin.stored, {copy.name: copy.read_bytes() for copy in copies}
    if all(name in worlds for name in card["worlds"]):
        return Origin.unconfirmed, {f"{name}.yaml": resolve(worlds[name]).text().encode() for name in card["worlds"]}
    return Origin.missing, {}


def _digest(world: str, card: Card, record: Path | None) -> str:
    """Return the digest that a batch of `world` with the options of `card` has today."""
    start = build_at_start(
        load_as_written(world, card["overrides"]), crises=card["crises"], uncertain=bits_of(sampled_inputs(card))
    )
    if record is not None:
        start = as_recorded(start, read_occasions(record), date.fromisoformat(card["as_recorded_until"]), start.scenario.diverges)
    return start.digest


def _world(name: str, file: str = MAIN_FILE) -> str:
    """Return the path of a batch's scenario file in the archive."""
    return PurePosixPath(WORLDS, name, file).as_posix()


def _agents(cards: Mapping[str, Card], sweeps: Mapping[str, Card]) -> list[Record]:
    """Return the record of each class in some batches and sweeps, once."""
    records = (record for card in (*cards.values(), *sweeps.values()) for record in stored_agents(card))
    return [*{record["sha256"]: record for record in records}.values()]


def rerun_request(card: Card, origin: Origin) -> dict[str, Any]:
    """Return the request that repeats a batch from its archived scenario, in which overrides may already be applied."""
    return {**card, "overrides": []} if origin is Origin.stored else dict(card)


def _readme(folder: Path, cards: Mapping[str, Card], sweeps: Mapping[str, Card], origins: Mapping[str, Origin]) -> str:
    versions = [f"{rules_label(card)}, Python {card['versions'].get('python')}" for card in cards.values()]
    versions = dict.fromkeys(versions or map(rules_label, sweeps.values()))
    lines = ["# Replication archive", "", f"Simulated with {'; '.join(versions)}.", "To run all of it again and compare:"]
    lines += ["", "    article4 unpack ARCHIVE --verify", "", "The commands, with the scenarios in `worlds/`:", ""]
    lines += [f"    {command}" for command in _commands(folder, cards, sweeps, origins)]
    if agents := _agents(cards, sweeps):
        lines += ["", "`article4 unpack` writes the agents' source to `agents/`. It is code: read it before you name it."]
    for record in (record for record in agents if "omitted" in record):
        lines += ["", f"Note on {record['name']}: it needs {withheld_parts(record)}, which this archive does not hold."]
    for name, origin in origins.items():
        if origin in NOTES:
            worlds = [cards[name]["scenario"]["id"]] if name in cards else sweeps[name]["worlds"]
            lines += ["", f"Note on {', '.join(worlds)}: {NOTES[origin]}."]
    return "\n".join([*lines, ""])


def _commands(folder: Path, cards: Mapping[str, Card], sweeps: Mapping[str, Card], origins: Mapping[str, Origin]) -> list[str]:
    """Return the commands that reproduce the results when they are run in the unpacked archive."""
    asked = {name: as_unpacked(rerun_request(card, origins[name])) for name, card in cards.items()}
    worlds = {name: card["scenario"]["id"] if origins[name] is Origin.missing else _world(name) for name, card in cards.items()}
    comparison, commands, compared = read_json(folder / COMPARISON_DATA), [], []
    if comparison is not None and "folders" not in comparison and cards.keys() >= {*worlds_in(comparison)}:
        commands, compared = comparison_commands(folder, comparison, asked, worlds), worlds_in(comparison)
    commands += [command_of(asked[name], str(PurePosixPath(AGAIN, name)), worlds[name]) for name in cards if name not in compared]
    for name, card in sweeps.items():
        options = read_json(folder / name / sweep.OPTIONS)
        if options is not None and origins[name] is Origin.stored:
            files = [_world(name, f"{world}.yaml") for world in card["worlds"]]
            table = str(PurePosixPath(RESULTS, name, SCENARIO_COPY, OWN_POINTS))
            again = str(PurePosixPath(AGAIN, name))
            commands.append(sweep_command(as_unpacked(card), options | {"overrides": []}, files, table, again))
        elif (findings := read_json(folder / name / sweep.SWEPT)) is not None:
            commands.append(without_folders(findings["command"]))
    return commands


def unpack(archive: Path, folder: Path) -> list[ArchivedBatch]:
    """Unpack an archive into a new or empty folder, and return its batches. A failure leaves nothing behind.

    Raises:
        BatchError: The folder is in use, or the archive is damaged, oversized, unsafe or of a newer format.
    """
    existed = folder.exists()
    if existed and (not folder.is_dir() or any(folder.iterdir())):
        raise BatchError(f"{folder} is not empty: choose another folder (--out)")
    try:
        _extract(archive, folder)
        sweeps_in(folder / RESULTS)  # refuses a damaged one while the files can still be removed
        return [*_batches(folder)]
    except BaseException:
        for name in (RESULTS, WORLDS):
            shutil.rmtree(folder / name, ignore_errors=True)
        with suppress(OSError):
            for name in (README, MANIFEST):
                (folder / name).unlink(missing_ok=True)
            if not existed:
                folder.rmdir()
        raise


def _extract(archive: Path, folder: Path) -> None:
    if archive.is_dir():
        raise BatchError(f"{archive} is a folder, not an archive; if your browser unpacked the download, zip the folder again")
    try:
        with zipfile.ZipFile(archive) as source:
            entries = content_entries(source, (README, MANIFEST))
            for entry in entries:
                if entry.filename == MANIFEST:  # first, because a newer format may hold other files
                    _check_manifest(source, entry, archive)
            check_entries(archive, entries, archive.stat().st_size)
            for entry in entries:
                target = folder.joinpath(*PurePosixPath(entry.filename).parts)
                target.parent.mkdir(parents=True, exist_ok=True)
                with target.open("xb") as file:
                    file.writelines(member_chunks(source, entry))
    except UnsupportedArchive as error:
        raise BatchError(f"{archive} {error}") from None
    except UNREADABLE:
        raise BatchError(f"{archive} is not an archive, or is damaged") from None
    except OSError as error:
        raise BatchError(f"cannot unpack {archive}: {error.filename or ''} {error.strerror or error}".strip()) from None


def _check_manifest(source: zipfile.ZipFile, entry: zipfile.ZipInfo, archive: Path) -> None:
    """Raise BatchError for a newer format, and ValueError for a damaged manifest."""
    manifest = json.loads(b"".join(member_chunks(source, entry))) if entry.file_size <= MAX_CARD_BYTES else None
    if not isinstance(manifest, dict):
        raise ValueError(MANIFEST)
    check_format(manifest, archive)
    scenarios = manifest.get("scenarios")
    if not isinstance(scenarios, dict) or any(origin not in [*Origin] for origin in scenarios.values()):
        raise ValueError(MANIFEST)


def _batches(folder: Path) -> Iterator[ArchivedBatch]:
    origins = (read_json(folder / MANIFEST) or {}).get("scenarios", {})  # format 1 has no manifest
    for name, card in batches_in(folder / RESULTS).items():
        world = folder / _world(name)
        origin = Origin(origins.get(name, Origin.matched)) if world.is_file() else Origin.missing
        yield ArchivedBatch(name, folder / RESULTS / name, card, world, origin)


def archived_sweeps(folder: Path) -> list[ArchivedSweep]:
    """Return the sweeps of an unpacked archive. Raises BatchError if one is damaged."""
    origins, sweeps = (read_json(folder / MANIFEST) or {}).get("scenarios", {}), []
    for name, card in sweeps_in(folder / RESULTS).items():
        worlds = {world: folder / _world(name, f"{world}.yaml") for world in card["worlds"]}
        origin = Origin(origins.get(name, Origin.unconfirmed)) if all(map(Path.is_file, worlds.values())) else Origin.missing
        sweeps.append(ArchivedSweep(name, folder / RESULTS / name, card, worlds, origin))
    return sweeps
