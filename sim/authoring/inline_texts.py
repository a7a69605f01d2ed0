"""Take a language out of the texts of a YAML file, keeping its comments and layout."""

import re
from collections.abc import Iterable, Iterator
from itertools import accumulate

import yaml

from sim.scenario.migration.rewriting import Edit, with_edits
from sim.scenario.reader.document import KeyPath

_COMMENTS = re.compile(r".*#[^\n]*", re.DOTALL)
"""Matches the space between two values up to the end of its last comment."""


def remove_language(source: str, language: str, translated: Iterable[KeyPath], texts: Iterable[KeyPath]) -> str:
    """Remove a language from some texts, and write each text that has only English as plain text.

    Args:
        source: YAML with line feeds as line ends.
        language: The code to remove.
        translated: The paths of the texts to remove it from.
        texts: The paths of all texts.

    Returns:
        The edited YAML. A text stays as it is if the edit would delete a comment.
    """
    tree = _SourceTree(source)
    source = with_edits(source, {edit for node in tree.mappings(translated) for edit in tree.remove_key(node, language)})
    tree = _SourceTree(source)
    return with_edits(source, {edit for node in tree.mappings(texts) for edit in tree.make_plain(node)})


class _SourceTree:
    """The nodes of a YAML text with their offsets. An alias is the same node as its anchor."""

    def __init__(self, source: str) -> None:
        self.source = source
        self.root = yaml.compose(source, yaml.CSafeLoader)
        self.line_starts = [0, *accumulate(len(line) + 1 for line in source.split("\n"))]

    def start(self, node: yaml.Node) -> int:
        """Return the offset of a node's first character."""
        return self.line_starts[node.start_mark.line] + node.start_mark.column

    def end(self, node: yaml.Node) -> int:
        """Return the offset after a node, without the line breaks that end a block scalar."""
        start, end = self.start(node), self.line_starts[node.end_mark.line] + node.end_mark.column
        return start + len(self.source[start:end].rstrip())

    def mappings(self, paths: Iterable[KeyPath]) -> Iterator[yaml.MappingNode]:
        """Yield the mappings at some paths, except those that take a value from an anchor elsewhere."""
        for path in paths:
            node = self.root
            for part in path:
                is_list = isinstance(node, yaml.SequenceNode)
                node = node.value[part] if is_list else next(value for key, value in node.value if _is_key(key, part))
            if isinstance(node, yaml.MappingNode) and all(self.start(key) < self.start(value) for key, value in node.value):
                yield node

    def replace(self, start: int, end: int, new: str = "") -> Edit:
        """Return the edit that replaces a range."""
        return Edit(start, self.source[start:end], new)

    def remove_key(self, node: yaml.MappingNode, name: str) -> Iterator[Edit]:
        """Yield the edit that removes a key from a mapping that has others."""
        index = next(index for index, (key, _) in enumerate(node.value) if key.value == name)
        key, value = node.value[index]
        if index == 0:
            end = self.start(node.value[1][0])
            if "#" not in self.source[self.end(value) : end]:
                yield self.replace(self.start(key), end)
            return
        start = self.end(node.value[index - 1][1])
        comments = _COMMENTS.match(self.source, start, self.start(key))
        if comments is None or not node.flow_style:
            yield self.replace(comments.end() if comments else start, self.end(value))

    def make_plain(self, node: yaml.MappingNode) -> Iterator[Edit]:
        """Yield the edits that replace a mapping by its English text, if it has no other."""
        (key, value), *others = node.value
        if others or key.value != "en":
            return
        if node.flow_style:
            start = self.source.rindex("{", 0, self.start(key))
            edits = [self.replace(start, self.start(value)), self.replace(self.end(value), self.end(node))]
        else:
            before = self.source[: self.start(key)].rstrip()
            joins_line = "#" not in before.rpartition("\n")[2]
            edits = [self.replace(len(before) if joins_line else self.start(key), self.start(value), " " * joins_line)]
        if not any("#" in edit.old for edit in edits):
            yield from edits


def _is_key(node: yaml.Node, part: str | int) -> bool:
    """Return whether a node is the key of a path. The year `0480` is the number 480 there."""
    return node.value == str(part) or (isinstance(part, int) and node.value.isdecimal() and int(node.value) == part)
