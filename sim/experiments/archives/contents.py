"""Choose the files of a result folder that go into its archive, and remove what earlier releases stored of private data."""

import hashlib
from collections.abc import Callable, Container, Iterator, Mapping
from pathlib import Path, PureWindowsPath
from typing import Any

from sim.experiments.batch.agent_privacy import shareable
from sim.experiments.batch.agent_records import as_field, stored_agents
from sim.experiments.batch.commands import without_folders
from sim.experiments.batch.layout import (
    AGAINST_PARENT,
    CARD,
    FILES,
    FINDINGS,
    OWN_POINTS,
    SCENARIO_COPY,
    SWEEP_CARD,
    SWEEP_OPTIONS,
    TIMING,
)
from sim.experiments.batch.metadata_reader import read_json
from sim.experiments.batch.request import json_text
from sim.experiments.batch.result_folders.claims import derived_files
from sim.experiments.batch.result_folders.kinds import COMPARISON, HINDCAST, SWEEP, SWEEP_FINDINGS
from sim.experiments.comparison.batch_answer import stored_comparison
from sim.scenario.reader.discovery import MAIN_FILE
from sim.scenario.record.late_start import RECORD

Card = Mapping[str, Any]
EXPORTED = (".csv", ".tex", ".svg", ".pdf", ".png")
"""The endings of tables and figures. An earlier archive is a recorded export too, and stays out."""
PRIVATE_PAGES = 7
"""The last format whose pages may show paths and what an agent has read."""


def result_files(folder: Path, cards: Mapping[str, Card], sweeps: Mapping[str, Card]) -> list[str]:
    """Return the relative paths of what commands wrote into a folder, given its batches and sweeps by subfolder."""
    results = {**cards, **sweeps}
    has_safe_pages = all(card.get("format", 0) > PRIVATE_PAGES for card in results.values())
    found = set()
    for name in {".", *results}:
        own = [HINDCAST, *(one for one in derived_files(folder / name) if _is_shared_export(one, has_safe_pages))]
        if name in cards:
            own += [*(one for one in FILES if one != TIMING), f"{SCENARIO_COPY}/{MAIN_FILE}", f"{SCENARIO_COPY}/{RECORD}"]
        if name in sweeps:
            copies = [*(f"{world}.yaml" for world in sweeps[name]["worlds"]), OWN_POINTS]
            own += [*SWEEP.names_in(folder / name), *(f"{SCENARIO_COPY}/{Path(copy).name}" for copy in copies)]
        if "folders" not in (COMPARISON.read_marker(folder / name) or {"folders": {}}):
            own += COMPARISON.names_in(folder / name)
        found |= {Path(name, one).as_posix() for one in own if (folder / name / one).is_file()}
    return sorted(name for name in found if not any(part.startswith(".") for part in name.split("/")))


def _is_shared_export(name: str, has_safe_pages: bool) -> bool:
    is_page = name.endswith((".html", ".htm"))
    return has_safe_pages if is_page else name == AGAINST_PARENT or name.endswith(EXPORTED)


def with_shareable_agents(card: Card) -> dict[str, Any]:
    """Return the metadata of a batch or a sweep as this release would record its agents."""
    return {**card, **as_field([shareable(record) for record in stored_agents(card)])}


def cleaned_files(folder: Path, below: str, files: Container[str]) -> dict[str, bytes]:
    """Return the new content of those of a folder's `files` that are in the subfolder `below` and hold private data."""

    def read(file: str) -> dict[str, Any]:
        name = Path(below, file).as_posix()
        return (read_json(folder / name) or {}) if name in files else {}

    cleaned = {file: data for file, data in _cleaned(folder / below, read) if data != read(file)}
    return {Path(below, file).as_posix(): json_text(data).encode() for file, data in cleaned.items()}


def _cleaned(folder: Path, read: Callable[[str], dict[str, Any]]) -> Iterator[tuple[str, Card]]:
    for file in (HINDCAST, SWEEP_FINDINGS):
        if isinstance((data := read(file)).get("command"), str):
            yield file, data | {"command": without_folders(data["command"])}
    if options := read(SWEEP_OPTIONS):
        worlds, table = [PureWindowsPath(world).name for world in options["worlds"]], options["table"]
        yield SWEEP_OPTIONS, options | {"worlds": worlds, "table": table and PureWindowsPath(table).name}
    yield SWEEP_CARD, with_shareable_agents(read(SWEEP_CARD))
    if (card := with_shareable_agents(read(CARD))) != read(CARD):
        # The card holds the checksum of the summary, and the comparison with the parent that of the card.
        if summary := read(FINDINGS):
            summary |= as_field(card["agents"], with_sources=False)
            card["files"] = card["files"] | {FINDINGS: {"bytes": len(json_text(summary).encode()), "sha256": _checksum(summary)}}
            yield FINDINGS, summary
        yield CARD, card
        if against := stored_comparison(folder):
            yield AGAINST_PARENT, against | {"card": _checksum(card)}


def _checksum(data: Card) -> str:
    return hashlib.sha256(json_text(data).encode()).hexdigest()
