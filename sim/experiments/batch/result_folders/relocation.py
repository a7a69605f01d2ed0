"""Correct the paths in results that have moved to a subfolder. The old paths would lead to the results that replace them."""

import os
import re
from pathlib import Path

from sim.experiments.batch.layout import REPORT, SCENARIO_COPY
from sim.experiments.batch.request import json_text
from sim.experiments.batch.result_folders.kinds import COMPARISON
from sim.experiments.batch.result_folders.own_page import SEAL, is_own_page, sealed
from sim.utils.atomic_files import write_atomically


def correct_paths(folder: Path, target: Path) -> None:
    """Update the page and the comparison that have moved from `folder` to `target` below it. Raises OSError."""
    comparison = COMPARISON.read_marker(target) or {}
    if isinstance(stored := comparison.get("folders"), dict):
        back = os.path.relpath(folder, target)
        comparison["folders"] = {name: Path(back, str(path)).as_posix() for name, path in stored.items()}
        write_atomically(target / COMPARISON.marker, json_text(comparison).encode())
    for page in (target / REPORT, *target.glob(f"*/{REPORT}")):
        if is_own_page(page):  # any other page is the user's, and stays as it is
            content = page.read_bytes().rpartition(SEAL)[0]
            write_atomically(page, sealed(_with_moved_copies(content, folder, target)))


def _with_moved_copies(page: bytes, folder: Path, target: Path) -> bytes:
    """Return a page whose commands name the scenario copies below `target`."""
    name, below = os.fsencode(folder.name), os.fsencode(target.relative_to(folder).as_posix())
    copy = re.compile(rb"(?<=[ /;])(%s)/((?:[^/\s]+/)?%s/)" % (re.escape(name), SCENARIO_COPY.encode()))

    def corrected(match: re.Match[bytes]) -> bytes:
        has_moved = (target / os.fsdecode(match[2])).is_dir()  # a comparison may move without its batches
        return b"/".join([match[1], below, match[2]]) if has_moved else match[0]

    return copy.sub(corrected, page)
