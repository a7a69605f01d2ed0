"""A batch's result folder: ownership, resuming and final assembly.

While a batch runs, `.shards/` holds the request and the shards. Once all runs are finished, the final files are assembled,
`card.json` (the run metadata) is written last, and the shards are deleted. A folder with `card.json` is therefore complete, and
one with `.shards/request.json` can be resumed.
"""

import json
import shutil
import threading
from collections.abc import Callable, Iterable, Mapping
from contextlib import ExitStack, nullcontext
from pathlib import Path
from typing import Any

import numpy as np
import polars as pl

from sim.experiments.batch import shards
from sim.experiments.batch.assembly import sink_table, write_frame, write_run_metadata
from sim.experiments.batch.data_dictionary import Column
from sim.experiments.batch.earlier_results import is_outdated, set_aside
from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.files import file_digest, write_error_message
from sim.experiments.batch.layout import (
    CARD,
    EARLIER,
    FILES,
    FINDINGS,
    LABELS,
    REQUEST,
    SCENARIO_COPY,
    SHARDS,
    SUMMARY,
    TIMING,
    YEARS,
)
from sim.experiments.batch.lock import locked
from sim.experiments.batch.parquet import read_table
from sim.experiments.batch.request import FORMAT, Request, fingerprint, json_text, without_display_text
from sim.experiments.batch.result_folders.claims import RESULTS, claim_folder, set_aside_derived, start_afresh
from sim.experiments.batch.result_folders.kinds import BATCH
from sim.experiments.batch.result_folders.request_differences import plain_differences
from sim.experiments.batch.scenario_copy import write_copy
from sim.experiments.batch.shards import Shard
from sim.experiments.batch.tables import names_of
from sim.utils.atomic_files import remove_temporaries, write_atomically
from sim.utils.input_files import require_not_input
from sim.utils.own_files import keeping_edits


class Folder:
    """The results of one request in a folder. Holds the folder's lock from `open` to `close` at least."""

    def __init__(self, path: Path, request: Request) -> None:
        """Bind a path to a request, without touching the disk."""
        self.path = path
        self.tables = names_of(request.series)
        self.asked = request.asked()
        self._request = request
        self.mark = fingerprint(self.asked)
        """The request fingerprint that each shard carries."""
        self._lock = ExitStack()
        self.is_locked = False
        """Whether `open` has got an effective lock. Some file systems do not support locks."""
        self.shards: list[Shard] = []
        self.damaged: list[Path] = []
        """Shards that were corrupt or did not match their file name. Their runs are simulated again."""
        self.earlier: Path | None = None
        """Where `open` has put the results that the same command produced under other rules."""
        self.measures: dict[str, Column] = {}
        """Descriptions of the columns that hold the scenario's measures."""

    # ------------------------------------------------------------------ ownership

    def finished(self) -> dict[str, Any] | None:
        """Return the summary if the folder holds complete, undamaged results of this request, otherwise None."""
        try:
            card = _read_json(self.path / CARD)
            if card is None or self._is_other(card) or not isinstance(card.get("files"), dict):
                return None
            files, needed = card["files"], {*(f"{name}.parquet" for name in self.tables), YEARS, FINDINGS, SUMMARY}
            if not needed <= files.keys() <= set(FILES) or not all(_is_as_told(self.path / name, files[name]) for name in files):
                return None
            return _read_json(self.path / FINDINGS)
        except OSError as error:
            raise BatchError(f"cannot read {error.filename}: {error.strerror}") from None

    def holds_other_request(self) -> bool:
        """Return whether the folder holds a different request, other than the same command under other rules."""
        try:
            before = self._request_there()
        except OSError as error:
            raise BatchError(f"cannot read {error.filename}: {error.strerror}") from None
        if before is None or without_display_text(before) == without_display_text(self.asked):
            return False
        return not is_outdated(before, self.asked)

    def open(self, replace: bool) -> None:
        """Lock the folder, claim it for this request and find the finished runs.

        Args:
            replace: Set aside the results of a different request. Those of the same command under other rules always are; see
                `earlier`.

        Raises:
            BatchError: The folder is in use, holds other results or cannot be written.
        """
        if self.path.exists() and not self.path.is_dir():
            raise BatchError(f"{self.path} is a file: choose a folder for the results (--out)")
        claim_folder(self.path, BATCH, replace)
        self.is_locked = self._lock.enter_context(locked(self.path)).is_held
        try:
            self._claim(replace)
            write_copy(self.path, self._request.scenario_files)
            self._find_shards()
        except OSError as error:
            self.close()
            raise write_error_message(self.path, error) from None
        except BaseException:
            self.close()
            raise

    def close(self) -> None:
        """Release the lock."""
        self._lock.close()

    @property
    def _shards_folder(self) -> Path:
        return self.path / SHARDS

    @property
    def is_gone(self) -> bool:
        """Whether the folder or its shards were deleted after it was opened."""
        return not self._shards_folder.is_dir()

    def _claim(self, replace: bool) -> None:
        """Write the request to the folder, unless it is already there."""
        before = self._request_there()
        if before is not None and without_display_text(before) == without_display_text(self.asked):
            return
        if before is not None and not _is_newer(before) and is_outdated(before, self.asked):
            self.earlier = set_aside(self.path, before)
            require_not_input(self.path / SCENARIO_COPY)
            set_aside_derived(self.path)
            shutil.rmtree(self.path / SCENARIO_COPY, ignore_errors=True)  # the earlier results have their own
        elif before is not None and not replace:
            raise BatchError(self._refusal(before))
        elif before is not None:
            start_afresh(self.path, BATCH)
        self._remove_files()
        self._shards_folder.mkdir(parents=True, exist_ok=True)
        for shard in shards.find_shards(self._shards_folder):
            shard.path.unlink()
        write_atomically(self._shards_folder / REQUEST, json_text(self.asked).encode())

    def _remove_files(self) -> None:
        """Delete what is left of results. A file that differs from its checksum may be edited and not damaged, and is kept."""
        card = _read_json(self.path / CARD) or {}
        told = files if isinstance(files := card.get("files"), dict) else {}
        for name in (*reversed(FILES), f"{SHARDS}/{LABELS}", f"{SHARDS}/{REQUEST}"):
            path = self.path / name
            is_changed = card and name in FILES and name not in (CARD, TIMING) and not _is_as_told(path, told.get(name))
            with keeping_edits(path, RESULTS) if is_changed else nullcontext():
                path.unlink(missing_ok=True)

    def _request_there(self) -> dict[str, Any] | None:
        """Return the stored request, finished or not; {} if it is damaged; None if there are none."""
        under_way = _read_json(self._shards_folder / REQUEST)
        if under_way is not None:
            return under_way
        card = _read_json(self.path / CARD)
        if card is not None:
            # If this request's own result files are damaged or missing, it may redo them like an unfinished batch.
            return _request_of(card) if self._is_other(card) else None
        return None

    def _is_other(self, card: Mapping[str, Any]) -> bool:
        """Return whether run metadata belongs to a different request. A library upgrade alone does not invalidate results."""
        return without_display_text(_request_of(card) | {"versions": self.asked["versions"]}) != without_display_text(self.asked)

    def _refusal(self, before: Mapping[str, Any]) -> str:
        """Return the error message for a folder that holds other results."""
        if not before:
            told = f"{self.path} holds files of an unknown batch"
        elif _is_newer(before):
            later = f"results of format {before['format']}, of a later version of Article 4"
            told = f"{self.path} holds {later}; this one reads format {FORMAT}"
        else:
            told = "\n  ".join([f"{self.path} holds the results of a different request:", *plain_differences(before, self.asked)])
        return f"{told}\nchoose another folder (--out), or move them to {EARLIER} (--fresh)"

    # ------------------------------------------------------------------ finished runs

    def _find_shards(self) -> None:
        """Collect the valid shards. Delete the invalid ones and any temporary files left by an earlier batch."""
        remove_temporaries(self._shards_folder, ["*"])
        remove_temporaries(self.path, FILES)
        next_run = 0
        for shard in shards.find_shards(self._shards_folder):
            is_in_turn = next_run <= shard.first <= shard.last < self._request.runs
            if is_in_turn and shard.is_whole(self.mark, self.tables, self._request.seeds(shard.first, shard.last)):
                self.shards.append(shard)
                next_run = shard.last + 1
            else:
                self.damaged.append(shard.path)
                shard.path.unlink()

    def gaps(self) -> list[tuple[int, int]]:
        """Return the inclusive ranges of runs still to be simulated."""
        return shards.gaps(self.shards, self._request.runs)

    def done(self) -> int:
        """Return the number of finished runs."""
        return sum(shard.runs for shard in self.shards)

    def keep(self, first: int, last: int, content: bytes) -> None:
        """Save the shard of runs `first` to `last` (`sim.experiments.batch.shard_encoding`). Thread-safe. Raises OSError."""
        shards.write_shard(self._shards_folder, first, last, content)

    def take_over(self, others: Iterable[Path]) -> None:
        """Import the shards of the same request from other folders, such as those of other machines or jobs.

        Raises:
            BatchError: A folder holds something else. Shards already imported are kept.
        """
        for other in others:
            there = _read_json(other / SHARDS / REQUEST)
            if there is None:
                raise BatchError(f"{other} holds no partition of a batch: article4 batch --shard writes one")
            if without_display_text(there) != without_display_text(self.asked):
                lines = plain_differences(there, self.asked)
                raise BatchError("\n  ".join([f"{other} holds runs of a different request:", *lines]))
            for shard in shards.find_shards(other / SHARDS):
                missing = any(first <= shard.first and shard.last <= last for first, last in self.gaps())
                if missing and shard.is_whole(self.mark, self.tables, self._request.seeds(shard.first, shard.last)):
                    shards.write_shard(self._shards_folder, shard.first, shard.last, shard.path.read_bytes())
                    self.shards = shards.find_shards(self._shards_folder)

    # ------------------------------------------------------------------ final files

    def all_shards(self) -> list[Shard]:
        """Return all shards of a finished batch in run order. Raises BatchError if another process has changed them."""
        present = shards.find_shards(self._shards_folder)
        begins = [0, *(shard.last + 1 for shard in present)]
        if begins != [*(shard.first for shard in present), self._request.runs]:
            raise BatchError(f"another process has changed {self._shards_folder}; run the same command again")
        return present

    def assemble(self, take: Callable[[str, pl.DataFrame], None], go_on: threading.Event) -> None:
        """Write every table in run order, passing each part to `take(table, part)`.

        Raises:
            Stopped: `go_on` was cleared.
            OSError: A file cannot be written.
            BatchError: The stored runs are not exactly the requested ones.
        """
        for name in self.tables:
            sink_table(self.path, name, self.all_shards(), self.measures, take, go_on)
        seeds = read_table(self.path / "runs.parquet", columns=["seed"])["seed"].to_numpy()
        if not np.array_equal(seeds, self._request.seeds(0, self._request.runs - 1)):
            raise BatchError(
                f"{self.path} does not hold the requested runs: another process has changed it; run the same command "
                "again to simulate the missing runs"
            )

    def write_frame(self, name: str, frame: pl.DataFrame) -> None:
        """Write a small table. Raises OSError."""
        write_frame(self.path / name, frame, self.measures)

    def write_labels(self, labels: Mapping[str, Any]) -> None:
        """Store the display names and measures beside the shards (`sim.experiments.batch.earlier_results`). Raises OSError."""
        write_atomically(self._shards_folder / LABELS, json_text(labels).encode())

    def seal(self, counts: Mapping[str, Any]) -> None:
        """Write the run metadata, which marks the folder as complete, and delete the shards."""
        write_run_metadata(self.path, {**self.asked, **counts})
        self.remove_shards()

    def remove_shards(self) -> None:
        """Delete the shards, and close the folder."""
        shutil.rmtree(self._shards_folder, ignore_errors=True)
        self.close()


def _request_of(card: Mapping[str, Any]) -> dict[str, Any]:
    """Return the part of the run metadata that was known before the runs."""
    return {key: value for key, value in card.items() if key not in ("counts", "faults", "files")}


def _is_newer(request: Mapping[str, Any]) -> bool:
    return isinstance(request.get("format"), int) and request["format"] > FORMAT


def _read_json(path: Path) -> dict[str, Any] | None:
    """Return the mapping in a JSON file, {} if it holds anything else, or None if the file is missing."""
    try:
        data = json.loads(path.read_text(encoding="utf-8"))
    except (FileNotFoundError, NotADirectoryError):
        return None
    except ValueError:
        return {}
    return data if isinstance(data, dict) else {}


def _is_as_told(path: Path, told: Any) -> bool:
    """Return whether a file exists with the size and checksum given in the run metadata."""
    if not isinstance(told, dict) or not path.is_file():
        return False
    return path.stat().st_size == told.get("bytes") and file_digest(path) == told.get("sha256")
