"""A cache of parsed files, keyed by the digest of the file content.

Parsing 5,000 lines of YAML strictly takes longer than all checks together, and a scenario also reads the files of its
parents. The cache stores plain data with source locations, never code. Files with errors are not cached. Each cache file
starts with a checksum and is ignored if it is damaged.
"""

import hashlib
import marshal
import os
import sys
from collections import OrderedDict
from collections.abc import Callable
from pathlib import Path
from threading import Lock

from sim.scenario.reader import document, strict_yaml, text_files, yaml_scalars, yaml_syntax, yaml_tree
from sim.scenario.reader.document import Document, FileDocument, PackedDocument
from sim.scenario.reader.strict_yaml import read_text, read_tolerantly
from sim.scenario.reader.text_files import bytes_of, decoded
from sim.utils.cache_dirs import prune_oldest, read_checksummed, usable_folder, write_checksummed

FOLDER = "documents"
WORTH_KEEPING = 4_000
"""Minimum size in bytes for the disk cache; a smaller file is just as fast to parse."""
KEPT_FILES = 500
"""Maximum number of files in the disk cache (about 30 MB), oldest evicted first. The shipped scenarios need over 100."""
KEPT_NODES = 120_000
"""Maximum number of keys and values cached in memory."""
_READ_BY = (document, strict_yaml, text_files, yaml_scalars, yaml_syntax, yaml_tree)
_SOURCES = b"".join(Path(str(file)).read_bytes() for file in (__file__, *(part.__file__ for part in _READ_BY)))
"""The source code of the parser and cache. It is part of the key, so different versions do not share entries."""
_READER = hashlib.sha256(_SOURCES + f"{sys.version_info[:2]}{marshal.version}{sys.byteorder}".encode()).digest()
_memory: OrderedDict[tuple[str, bytes], Document] = OrderedDict()
_turn = Lock()
"""Guards the in-memory cache, because scenarios are loaded from several threads."""


def read(path: str | os.PathLike[str]) -> Document:
    """Return the document in a file, like `strict_yaml.read`. The result is shared and must not be modified."""
    name = os.fspath(path)
    content = bytes_of(Path(path), name)
    digest = _digest_of(content)
    with _turn:
        kept = _memory.get((name, digest))
        if kept is not None:
            _memory.move_to_end((name, digest))
            return kept
    if len(content) < WORTH_KEEPING:
        document = read_text(decoded(content, name), name)
    else:
        packed = _from_disk(digest, lambda: marshal.dumps(tuple(read_text(decoded(content, name), name).packed)))
        document = FileDocument(name, content, PackedDocument(*marshal.loads(packed)))
    _remember((name, digest), document)
    return document


def parse_record(name: str, content: bytes) -> Document:
    """Return the document in a historical record, which `strict_yaml.read_tolerantly` parses. Raises ScenarioError."""

    def parse() -> bytes:
        parsed = read_tolerantly(decoded(content, name), name)
        return marshal.dumps((parsed.content, tuple(parsed.packed)))

    text, packed = marshal.loads(stored_on_disk(b"record\0" + content, parse))
    return FileDocument(name, text, PackedDocument(*packed))


def _folder() -> Path:
    """Return the folder of the disk cache."""
    return usable_folder(FOLDER)


def _digest_of(content: bytes) -> bytes:
    """Return the cache key for a file's content."""
    digest = hashlib.sha256(_READER)
    digest.update(content)
    return digest.digest()


def _remember(key: tuple[str, bytes], document: Document) -> None:
    """Cache a document in memory and evict the least recently used ones."""
    with _turn:
        _memory[key] = document
        nodes = sum(len(one.places) for one in _memory.values())
        while nodes > KEPT_NODES and len(_memory) > 1:
            _, gone = _memory.popitem(last=False)
            nodes -= len(gone.places)


def forget() -> None:
    """Clear the in-memory cache."""
    with _turn:
        _memory.clear()


def stored_on_disk(source: bytes, parse: Callable[[], bytes]) -> bytes:
    """Return the result of parsing something other than YAML, from the disk cache if it is worth keeping."""
    return parse() if len(source) < WORTH_KEEPING else _from_disk(_digest_of(source), parse)


def _from_disk(digest: bytes, parse: Callable[[], bytes]) -> bytes:
    """Return a cached result, or compute and store it if it is missing or damaged. A full or read-only disk only costs time."""
    path = _folder() / digest.hex()
    parsed = read_checksummed(path)
    if parsed is None:
        parsed = parse()
        if write_checksummed(path, parsed):
            prune_oldest(path.parent, KEPT_FILES)
    return parsed
