"""A strict YAML reader that returns plain data with source locations, or reports every error with its location.

It differs from an ordinary YAML reader as follows:

- Only the YAML 1.2 core schema (section 10.3) applies: `NO`, `on`, `1:30` and `2010-06-11` are strings, and `012` is twelve.
- Numbers must be finite and fit in 64 bits.
- Tags, merge keys, duplicate keys and multiple documents are rejected.
- A file is UTF-8, unless a byte-order mark declares UTF-16 or UTF-32.
- File size, depth, text length and the number of nodes (with aliases expanded) are limited.
- JSON is accepted as a subset of YAML 1.2, including surrogate-pair escapes.
"""

import json
import os
import re
from collections.abc import Callable, Iterator
from pathlib import Path
from typing import Any

import yaml

from sim.scenario.errors import ScenarioError, Source, SourceLocation
from sim.scenario.reader.document import FileDocument, PackedDocument, pack
from sim.scenario.reader.text_files import bytes_of, decoded, refuse_forbidden_characters, source_of
from sim.scenario.reader.yaml_tree import Composer


def read(path: str | os.PathLike[str]) -> FileDocument:
    """Parse a file, reading no more than MAX_BYTES. Raises ScenarioError with every error found."""
    name = os.fspath(path)
    return read_text(decoded(bytes_of(Path(path), name), name), name)


def read_text(text: str, name: str) -> FileDocument:
    """Parse a text, using `name` as its file name in locations. Raises ScenarioError with every error found."""
    return _parsed(text, name, _events)


def read_tolerantly(text: str, name: str) -> FileDocument:
    """Like `read_text`, but also accept the harmless parts of YAML 1.1, for files that releases read with a plain YAML reader.

    These are the `%YAML` directive, the standard tags, Unicode line separators, and `.nan` and `.inf`, which become text.
    """
    return _parsed(re.sub("[\x85\u2028\u2029]", " ", text), name, _tolerant_events)


def _parsed(text: str, name: str, events: Callable[[str], Iterator[Any]]) -> FileDocument:
    text = text.removeprefix("\ufeff")
    source = source_of(name, text)
    refuse_forbidden_characters(source)
    return FileDocument(name, text.encode(), _composed(source, events(with_whole_letters(text))))


def _composed(source: Source, events: Iterator[Any]) -> PackedDocument:
    """Build the data from parser events. Raises ScenarioError with every error found."""
    composer = Composer(source)
    data = composer.compose(events)
    if composer.faults:
        raise ScenarioError(composer.faults)
    if data is None:
        raise ScenarioError([source.fault("empty-file", SourceLocation(source.name, 1, 1), "the file contains no data")])
    return pack(data, composer.marks, composer.keys, composer.has_numbered_keys, composer.doubts)


_STRING = re.compile(r'"(?:[^"\\]|\\.)*"')
_ESCAPE = re.compile(r"\\u([dD][89abAB][0-9a-fA-F]{2})\\u([dD][c-fC-F][0-9a-fA-F]{2})|\\.")
"""A JSON escape. The two groups match a surrogate pair, which encodes a character such as a flag or an emoji."""


def with_whole_letters(text: str) -> str:
    """Replace surrogate-pair escapes, which YAML parsers reject, if the text is JSON. Other text is returned unchanged.

    Each string is padded with spaces, so that later source locations do not move.
    """
    if not any(escape[1] for escape in _ESCAPE.finditer(text)):
        return text
    try:
        json.loads(text)
    except (ValueError, RecursionError):
        return text
    return _STRING.sub(lambda string: _ESCAPE.sub(_joined, string[0]).ljust(len(string[0])), text)


def _joined(escape: re.Match[str]) -> str:
    """Decode a surrogate pair, and return any other escape unchanged."""
    return escape[0] if escape[1] is None else json.loads(f'"{escape[0]}"')


def _events(text: str) -> Iterator[Any]:
    """Yield the parser events of a text, like `yaml.parse` but in two thirds of the time."""
    yield from iter(yaml.CSafeLoader(text).get_event, None)


_STANDARD_TAGS = {f"tag:yaml.org,2002:{name}" for name in ("str", "int", "float", "bool", "null", "timestamp", "seq", "map")}


def _tolerant_events(text: str) -> Iterator[Any]:
    """Yield the parser events of a text, rewritten as `read_tolerantly` describes."""
    for event in _events(text):
        tag = getattr(event, "tag", None) or ""
        if isinstance(event, yaml.DocumentStartEvent):
            event.version = None
        elif isinstance(event, yaml.ScalarEvent) and not event.style:
            if tag.endswith(":str") or event.value.lstrip("+-").lower() in (".nan", ".inf"):
                event.style = "'"
        if tag in _STANDARD_TAGS:
            event.tag = None
        yield event
