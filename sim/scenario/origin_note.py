"""The comment that ends a flattened what-if and says which of its parts the author wrote.

Flattening merges a what-if with its parents. Without this note, the copy in a result folder would be answered and watched like a
world of its own. The note is a comment because it affects no run, and has a checksum because an edit may make it untrue.
"""

import hashlib
import json
import os
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

FOLDER = "scenario-used"
"""The name of the copy's folder among results."""
WORLDS, MANIFEST = "worlds", "archive.json"
"""The name of that folder in an archive, and of the file beside it."""
MARK = b"# Written by the author, as opposed to inherited: "


def with_origin_note(text: bytes, note: Mapping[str, Any]) -> bytes:
    """Return a flattened scenario that ends with a note."""
    content = json.dumps(note).encode()
    return text + MARK + content + b" " + _checksum(text, content) + b"\n"


def without_origin_note(text: bytes) -> bytes:
    """Return a flattened scenario without its note, if it has one."""
    return text.partition(b"\n" + MARK)[0] + b"\n" if b"\n" + MARK in text else text


def read_origin_note(file: Path | None) -> dict[str, Any] | None:
    """Return the note of a main file; {} if there is none, and None if the file was edited since it was written."""
    with suppress(OSError, ValueError, RecursionError):
        text, mark, line = (file.read_bytes() if file else b"").replace(b"\r\n", b"\n").rpartition(MARK)
        content, _, checksum = line.rstrip().rpartition(b" ")
        if mark and checksum != _checksum(text, content):
            return None
        if mark and isinstance(note := json.loads(content), dict):
            return note
    return {}


def noted(file: Path | None, part: str) -> dict[str, Any]:
    """Return one part of a main file's note; {} if there is none, or if the file was edited since."""
    found = (read_origin_note(file) or {}).get(part)
    return found if isinstance(found, dict) else {}


def is_stored_copy(file: Path | None) -> bool:
    """Return whether a main file is a copy that results hold, and shows no sign of an edit. It runs whatever it holds."""
    if file is None or (note := read_origin_note(file)) is None:
        return False
    folders = file.absolute().parents[:3]  # the copies of sweeps and of earlier releases may have no note
    is_unpacked = any(one.name == WORLDS and os.path.isfile(one.with_name(MANIFEST)) for one in folders)
    return bool(note) or folders[0].name == FOLDER or is_unpacked


def _checksum(text: bytes, content: bytes) -> bytes:
    return hashlib.sha256(text + content).hexdigest()[:16].encode()
