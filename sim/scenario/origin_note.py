"""The comment that ends a flattened what-if and says which of its parts the author wrote.

Flattening merges a what-if with its parents. Without this note, the copy in a result folder would be answered and watched like a
world of its own. The note is a comment because it affects no run, and has a checksum because an edit may make it untrue.
"""

import hashlib
import json
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from sim.scenario.load import LoadedScenario

MARK = b"# Written by the author, as opposed to inherited: "


def with_origin_note(text: bytes, note: Mapping[str, Any]) -> bytes:
    """Return a flattened scenario that ends with a note, unless all parts of the note are empty."""
    if not any(note.values()):
        return text
    content = json.dumps(note).encode()
    return text + MARK + content + b" " + _checksum(text, content) + b"\n"


def without_origin_note(text: bytes) -> bytes:
    """Return a flattened scenario without its note, if it has one."""
    return text.partition(b"\n" + MARK)[0] + b"\n" if b"\n" + MARK in text else text


def read_origin_note(loaded: LoadedScenario, part: str) -> dict[str, Any]:
    """Return one part of a scenario's note; {} if there is none, or if the file was edited since."""
    if loaded.file is None or loaded.written.variants:
        return {}
    with suppress(OSError, ValueError, RecursionError):
        text, mark, line = loaded.file.read_bytes().replace(b"\r\n", b"\n").rpartition(MARK)
        content, _, checksum = line.rstrip().rpartition(b" ")
        note = json.loads(content) if mark and checksum == _checksum(text, content) else None
        if isinstance(note, dict) and isinstance(note.get(part), dict):
            return note[part]
    return {}


def _checksum(text: bytes, content: bytes) -> bytes:
    return hashlib.sha256(text + content).hexdigest()[:16].encode()
