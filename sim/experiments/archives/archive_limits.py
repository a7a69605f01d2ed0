"""Check the directory of a replication archive before any member is unpacked."""

import zipfile
from collections.abc import Sequence
from pathlib import Path, PurePosixPath

from sim.experiments.batch.errors import BatchError
from sim.experiments.batch.layout import CARD, SWEEP_CARD
from sim.scenario.origin_note import MANIFEST, WORLDS

RESULTS, README = "results", "README.md"
MAX_BYTES = 50_000_000_000
MAX_FILES, MAX_DEPTH = 10_000, 16
LARGE = 64_000_000
"""Bytes above which a member's compression ratio is checked. `pack` stores such members uncompressed."""
MAX_RATIO, MAX_PARQUET_RATIO = 50, 5
"""Parquet is compressed already, so a real table hardly shrinks in an archive."""


def check_totals(archive: Path, files: int, size: int) -> None:
    """Raise BatchError if an archive would hold too many files or bytes."""
    if size > MAX_BYTES or files > MAX_FILES:
        limits = f"{MAX_BYTES // 10**9} GB or {MAX_FILES:,} files"
        raise BatchError(f"{archive} would unpack to more than {limits}: pack the batches separately")


def check_entries(archive: Path, entries: Sequence[zipfile.ZipInfo], size: int) -> None:
    """Refuse an archive that is too large, would write outside its folder, or holds no results.

    Args:
        archive: Its path, for messages.
        entries: Its files.
        size: Its size on disk, in bytes.

    Raises:
        BatchError: With the reason.
    """
    total = sum(entry.file_size for entry in entries)
    check_totals(archive, len(entries), total)
    remedy = "real results do not compress so well, so nothing was unpacked; ask for a new archive"
    for entry in entries:
        if not _is_allowed(entry.filename):
            raise BatchError(f"{archive} holds {entry.filename!r}, which article4 pack does not write")
        ratio = MAX_PARQUET_RATIO if entry.filename.endswith(".parquet") else MAX_RATIO
        if entry.file_size > max(LARGE, ratio * min(entry.compress_size, size)):
            raise BatchError(f"{archive}: {entry.filename!r} would unpack to {entry.file_size // 10**6:,} MB; {remedy}")
    if total > max(4 * LARGE, MAX_RATIO * size):
        raise BatchError(f"{archive} would unpack to {total // 10**6:,} MB; {remedy}")
    paths = [PurePosixPath(entry.filename) for entry in entries]
    if len(set(paths)) < len(paths):
        raise BatchError(f"{archive} holds two files with the same name: ask for a new archive")
    if not any(path.match(f"{RESULTS}/{level}{name}") for path in paths for level in ("", "*/") for name in (CARD, SWEEP_CARD)):
        raise BatchError(f"{archive} holds no results of Article 4")


def _is_allowed(name: str) -> bool:
    parts = PurePosixPath(name).parts
    is_ours = name in (README, MANIFEST) or (parts[:1] in ((RESULTS,), (WORLDS,)) and 1 < len(parts) <= MAX_DEPTH)
    return is_ours and ".." not in parts and "\\" not in name and ":" not in name
