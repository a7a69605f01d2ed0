"""In-place text edits that preserve the rest of a file byte for byte."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from sim.scenario.errors import Diagnostic, ScenarioError, SourceLocation
from sim.scenario.reader.document import Document


class Edit(NamedTuple):
    """A text replacement: its offset, the old text and the new text."""

    begin: int
    old: str
    new: str


@dataclass(frozen=True)
class Files:
    """The files of a scenario at one migration step."""

    main: Path
    documents: Mapping[Path, Document]
    texts: Mapping[Path, str]
    parents: Sequence[Mapping[str, Any]] = ()
    """The resolved data of the scenarios that this one extends."""

    def edit(self, file: Path, place: SourceLocation, old: str, new: str) -> Edit:
        """Return an edit that replaces one word at a source location. Raises ScenarioError if the text there differs."""
        lines = self.texts[file].splitlines(keepends=True)
        begin = sum(map(len, lines[: place.line - 1])) + place.column - 1
        if self.texts[file][begin : begin + len(old)] != old:
            message = f"cannot convert {old} here: it is written in an unusual form"
            line = lines[place.line - 1].rstrip("\r\n")
            raise ScenarioError([Diagnostic("error", "unknown-format", place, message, "change it manually", line)])
        return Edit(begin, old, new)


def with_edits(text: str, edits: Iterable[Edit]) -> str:
    """Apply edits to a text, last first, so that the remaining offsets stay valid."""
    for begin, old, new in sorted(edits, reverse=True):
        text = text[:begin] + new + text[begin + len(old) :]
    return text


def nodes(node: Any, path: tuple[Any, ...] = ()) -> Iterator[tuple[tuple[Any, ...], yaml.Node]]:
    """Yield every node of a file with its path."""
    yield path, node
    if isinstance(node, yaml.MappingNode):
        for key, value in node.value:
            yield from nodes(value, (*path, key.value))
    elif isinstance(node, yaml.SequenceNode):
        for index, value in enumerate(node.value):
            yield from nodes(value, (*path, index))


def end_of(node: yaml.Node) -> int:
    """Return the end offset of a node; a block ends with its last item."""
    if isinstance(node, yaml.CollectionNode) and not node.flow_style and node.value:
        last = node.value[-1]
        return end_of(last[1] if isinstance(last, tuple) else last)
    return int(node.end_mark.index)
