"""The kinds of result folder, and the files of each."""

import json
from pathlib import Path
from typing import Any, NamedTuple

from sim.experiments.batch.layout import CARD, FILES, GRID_TABLE, REQUEST, SCENARIO_COPY, SHARDS
from sim.experiments.batch.lock import hold_folder
from sim.utils.input_files import note_input

HINDCAST = "hindcast.json"
"""It may join a batch, a comparison or a sweep, and does not depend on them."""
SWEEP_FINDINGS = "findings.json"
"""The last file that a sweep writes."""


class ResultKind(NamedTuple):
    """The results of one command."""

    label: str
    marker: str
    """The file that identifies them."""
    key: str
    """A key that the marker has in every release. It tells the marker from another program's file of that name."""
    files: tuple[str, ...]
    """Patterns for the other files and subfolders."""

    def read_marker(self, folder: Path) -> dict[str, Any] | None:
        """Return the marker's content if a folder holds such results, finished or not. Otherwise return None."""
        for name in (self.marker, *([f"{SHARDS}/{REQUEST}"] if self.marker == CARD else [])):
            try:
                content = json.loads((folder / name).read_bytes())
            except OSError, ValueError, RecursionError:
                continue
            if isinstance(content, dict) and (self.key in content or isinstance(content.get("format"), int)):
                return content
        return None

    def names_in(self, folder: Path) -> list[str]:
        """Return the entries of a folder that have the names of such results. The marker comes last."""
        return [path.name for pattern in (*self.files, self.marker) for path in sorted(folder.glob(pattern))]


BATCH = ResultKind("a batch", CARD, "seeds", (*(name for name in FILES if name != CARD), SCENARIO_COPY, SHARDS))
COMPARISON = ResultKind(
    "a comparison", "comparison.json", "others", ("consequences.json", "stories.json", "stories.md", "comparison.md", GRID_TABLE)
)
SWEEP = ResultKind(
    "a sweep",
    "sweep.json",
    "factors",
    ("runs.parquet", "points.parquet", SWEEP_FINDINGS, "sweep-options.json", GRID_TABLE, SCENARIO_COPY, ".pieces"),
)
BENCHMARK = ResultKind("a benchmark", "benchmark.json", "suite", ("games.jsonl", "summary.json", "saves"))
CALIBRATION = ResultKind(
    "a calibration",
    "calibration.json",
    "questions",
    ("answers-*.npy", "membership-*.npy", "calibration.md", "weights-????-??-??.yaml", "habits-*-????-??-??.yaml"),
)
KINDS = (BATCH, COMPARISON, SWEEP, BENCHMARK, CALIBRATION)


def compared_batches(folder: Path) -> list[str]:
    """Return the subfolders whose batches a folder's comparison describes. There are none without a comparison."""
    comparison = COMPARISON.read_marker(folder) or {"folders": {}}
    others = comparison.get("others")
    if "folders" in comparison or not isinstance(others, list):  # its batches are stored elsewhere
        return []
    names = [comparison.get("first"), *(other.get("scenario") for other in others if isinstance(other, dict))]
    return [name for name in names if isinstance(name, str) and name == Path(name).name and name not in ("", "..")]


def note_results_as_input(folder: Path) -> None:
    """Keep the running command, and any other while it runs, from replacing the results in a folder and in its subfolders.

    Raises:
        BatchError: Another command is writing there.
    """
    hold_folder(folder, shared=True)
    note_input(folder / HINDCAST)
    for kind in KINDS:
        for marker in (*folder.glob(kind.marker), *folder.glob(f"*/{kind.marker}")):
            hold_folder(marker.parent, shared=True)
            for path in (marker.parent / name for name in kind.names_in(marker.parent)):
                for file in path.rglob("*") if path.is_dir() else [path]:
                    note_input(file)
