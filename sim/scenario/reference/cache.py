"""Measured references on disk, keyed by everything that a measurement reads. Losing the cache only costs time."""

import hashlib
import sys
from collections import OrderedDict
from datetime import date
from pathlib import Path

from sim.rules.compiler.sources import rules_digest
from sim.scenario import recorded_changes
from sim.scenario.models import history_entries
from sim.scenario.models.history_entries import ReferenceEntry
from sim.scenario.reference import measurement, record_replay
from sim.scenario.reference.protocols import BuiltScenario
from sim.scenario.tables import history as build_history
from sim.utils.cache_dirs import prune_oldest, read_checksummed, usable_folder, write_checksummed
from sim.utils.file_locks import file_build_lock

FOLDER = "references"
RUNS = 30
"""As for most shipped references. An author waits for these runs after each change."""
ON_DISK, IN_MEMORY = 200, 8
"""How many references are cached. Each has 10 to 300 kB."""
MEASURED_BY = (measurement, record_replay, build_history, recorded_changes, history_entries)
"""The modules beside the model's own whose source decides a measurement."""

_memory: OrderedDict[str, ReferenceEntry] = OrderedDict()


def cached_reference(start: BuiltScenario, until: date, runs: int = RUNS) -> ReferenceEntry:
    """Return the reference of a scenario up to a day. Of several processes that lack it, one measures and the others wait.

    Raises:
        ValueError: If a run fails.
    """
    # The scenario's digest leaves out the distances.
    digest = hashlib.sha256(f"{start.digest} {until} {runs} {rules_digest()}".encode() + start.setting.roads.tobytes())
    for module in MEASURED_BY:
        digest.update(Path(str(module.__file__)).read_bytes())
    key = digest.hexdigest()
    reference = _memory.pop(key, None) or _from_disk(usable_folder(FOLDER) / key, start, until, runs)
    _memory[key] = reference
    if len(_memory) > IN_MEMORY:
        _memory.popitem(last=False)
    return reference


def _from_disk(path: Path, start: BuiltScenario, until: date, runs: int) -> ReferenceEntry:
    """Read a reference, or measure and store it if its file is missing or damaged."""
    with file_build_lock(path):
        if (stored := read_checksummed(path)) is None:
            if sys.stderr is not None and sys.stderr.isatty():
                sys.stderr.write(f"measuring the reference of {start.scenario.id}, once after each change\n")
            stored = measurement.measure_reference(start, runs, until).model_dump_json().encode()
            if write_checksummed(path, stored):
                prune_oldest(path.parent, ON_DISK)
    return ReferenceEntry.model_validate_json(stored)
