"""Parsed file data with the source location of every value, for use in diagnostics."""

import marshal
import re
from array import array
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from functools import cached_property
from typing import Any, Literal, NamedTuple

from sim.scenario.errors import Diagnostic, SourceLocation, lines_of

KeyPath = tuple[str | int, ...]
IDENTIFIER = re.compile(r"[A-Za-z][A-Za-z0-9_-]{0,63}")
"""The id of a scenario or of one of its entries."""


class Doubt(NamedTuple):
    """An unquoted value that its author may have meant otherwise: a number such as `40.000`, or any value before ` #word`."""

    path: KeyPath
    line: int
    column: int
    text: str
    """The value as it is written."""
    comment: str
    """The comment, at which `line` and `column` then point. It is empty for a number."""


@dataclass(frozen=True)
class Document:
    """The data of a file (dicts, lists, str, int, float, bool, None) with source locations.

    `places` maps the path of every value, such as `("states", "KGZ", "stability")`, to its location. Values brought in by an
    alias point to their definition, and the alias itself to its use. `lines` are the file's lines without line endings.
    """

    data: Any
    places: Mapping[KeyPath, SourceLocation]
    lines: tuple[str, ...]
    key_places: Mapping[KeyPath, SourceLocation]
    texts: bytes | None = None
    """The marshalled data with all keys as strings (`1992:` as `"1992"`), or None if two keys would collide."""
    doubts: tuple[Doubt, ...] = ()

    def place(self, path: KeyPath) -> SourceLocation:
        """Return the location of the value at a path, or of its nearest existing ancestor."""
        while path not in self.places:
            path = path[:-1]
        return self.places[path]

    def files(self) -> dict[str, tuple[str, ...]]:
        """Return the lines of each source file by name."""
        return {self.place(()).file: self.lines}

    def file_names(self) -> Iterable[str]:
        """Return the names of the source files."""
        return self.files()

    def may_mention(self, word: str) -> bool:
        """Return False only if a word certainly occurs nowhere in the source files, including comments."""
        return True

    def key_place(self, path: KeyPath) -> SourceLocation:
        """Return the location of a value's key, or of the value itself if it is a list item."""
        found = self.key_places.get(path)
        return self.place(path) if found is None else found

    def fault(
        self,
        key: str,
        path: KeyPath,
        message: str,
        suggestion: str | None = None,
        *,
        at_key: bool = False,
        severity: Literal["error", "warning"] = "error",
    ) -> Diagnostic:
        """Create a diagnostic at the value of a path, or at its key, with the source line."""
        place = self.key_place(path) if at_key else self.place(path)
        return Diagnostic(severity, key, place, message, suggestion, self.lines[place.line - 1])


class PackedDocument(NamedTuple):
    """A parsed file as bytes and integers, which can be cached on disk and copied quickly with `marshal`."""

    data: bytes
    """The marshalled data."""
    texts: bytes | None
    """The marshalled data with all keys as strings, or None if two keys would collide."""
    marks: bytes
    """The line and column of every key and value in source order, as an array of type `MARK`."""
    keys: int
    """The number of marks that belong to keys."""
    doubts: tuple[tuple[Any, ...], ...]
    """The fields of each `Doubt`."""


MARK = "I"
"""The array type code of a line or column number."""


class FileDocument(Document):
    """The document of one file, unpacked lazily. A valid file usually needs only `texts`."""

    name: str
    content: bytes
    packed: PackedDocument

    def __init__(self, name: str, content: bytes, packed: PackedDocument):
        """`content` is the UTF-8 source, and `packed` is the result of parsing it."""
        places, key_places = Places(name, packed, of_keys=False), Places(name, packed, of_keys=True)
        vars(self).update(name=name, content=content, packed=packed, places=places, key_places=key_places, texts=packed.texts)
        vars(self).update(doubts=tuple(map(Doubt._make, packed.doubts)))

    @cached_property
    def data(self) -> Any:  # type: ignore[override]
        """The data, with keys of their original types."""
        return marshal.loads(self.packed.data)

    @cached_property
    def lines(self) -> tuple[str, ...]:  # type: ignore[override]
        """The source lines without line endings."""
        return lines_of(self.content.decode())

    def file_names(self) -> Iterable[str]:
        """Return the name of the file."""
        return (self.name,)

    def may_mention(self, word: str) -> bool:
        """Return whether a word occurs anywhere in the file, including comments."""
        return word.encode() in self.content


class Places(Mapping[KeyPath, SourceLocation]):
    """The locations of all values or all keys by path. They are built on first use, as there can be tens of thousands."""

    def __init__(self, name: str, packed: PackedDocument, of_keys: bool):
        self.name, self.packed, self.of_keys = name, packed, of_keys
        self.marks = memoryview(packed.marks).cast(MARK)
        self.root = None if of_keys else SourceLocation(name, self.marks[0], self.marks[1])
        """The location of the root, built eagerly because every document is asked for its file name."""

    @cached_property
    def _made(self) -> dict[KeyPath, SourceLocation]:
        """All locations by path."""
        marked = zip(_paths(marshal.loads(self.packed.data), (), []), self.marks[::2], self.marks[1::2], strict=True)
        return {
            path: SourceLocation(self.name, line, column) for (path, is_key), line, column in marked if is_key == self.of_keys
        }

    def __getitem__(self, path: KeyPath) -> SourceLocation:
        return self.root if path == () and self.root is not None else self._made[path]

    def __contains__(self, path: object) -> bool:
        return (path == () and self.root is not None) or path in self._made

    def __iter__(self) -> Iterator[KeyPath]:
        return iter(self._made)

    def __len__(self) -> int:
        return self.packed.keys if self.of_keys else len(self.marks) // 2 - self.packed.keys


def _paths(node: Any, path: KeyPath, found: list[tuple[KeyPath, bool]]) -> list[tuple[KeyPath, bool]]:
    """Append (path, is key) for a node and every key and value in it, in source order."""
    found.append((path, False))
    if isinstance(node, dict):
        for key, item in node.items():
            here = (*path, key)
            found.append((here, True))
            _paths(item, here, found)
    elif isinstance(node, list):
        for index, item in enumerate(node):
            _paths(item, (*path, index), found)
    return found


def pack(data: Any, marks: list[int], keys: int, has_numbered_keys: bool, doubts: list[tuple[int, Doubt]]) -> PackedDocument:
    """Pack data with the line and column of each of its keys and values. Each doubt gets the path of the node with its number."""
    plain = marshal.dumps(data)
    try:
        texts = marshal.dumps(_with_text_keys(data)) if has_numbered_keys else plain
    except KeyError:
        texts = None
    paths = _paths(data, (), []) if doubts else []
    located = tuple((paths[number][0], *doubt[1:]) for number, doubt in doubts if not paths[number][1])
    return PackedDocument(plain, texts, array(MARK, marks).tobytes(), keys, located)


def _with_text_keys(node: Any) -> Any:
    """Return a copy of the data with all keys as strings. Raises KeyError if two keys collide."""
    if isinstance(node, list):
        return [_with_text_keys(item) for item in node]
    if not isinstance(node, dict):
        return node
    texts = {str(key): _with_text_keys(item) for key, item in node.items()}
    if len(texts) < len(node):
        raise KeyError(node)
    return texts


def as_mapping(node: Any) -> dict[str, Any]:
    """Return the node if it is a mapping, otherwise an empty one. Schema validation reports the wrong type."""
    return node if isinstance(node, dict) else {}


def mapping_entries(section: Any) -> list[tuple[str, dict[str, Any]]]:
    """Return the entries of a section that are mappings."""
    return [(name, body) for name, body in section.items() if isinstance(body, dict)] if isinstance(section, dict) else []
