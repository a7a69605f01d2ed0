"""The source positions of the nodes, anchors and comments of a YAML text."""

import re
from collections.abc import Iterator
from functools import cached_property
from typing import Any, NamedTuple

import yaml

_COMMENT = re.compile(r"#(?:[^\n]*\S)?")


class Anchor(NamedTuple):
    """The offset of an anchor's `&`, its node, and the node's path, which is None for a key."""

    begin: int
    node: yaml.Node
    path: tuple[Any, ...] | None


class ParsedText:
    """A valid YAML text with Unix line ends.

    The marks of a value span only its content, without its anchor and the line breaks after a block scalar, so that an edit can
    replace the value and leave those in place.
    """

    def __init__(self, text: str) -> None:
        self.text = text
        self.root: Any = yaml.compose(text, Loader=yaml.CSafeLoader)
        self.anchors: dict[str, Anchor] = {}
        """The anchors by name, in source order."""
        if "&" in text:
            self._find_anchors()
        for _, node in nodes(self.root):
            if isinstance(node, yaml.ScalarNode) and node.style in ("|", ">"):
                end = node.start_mark.index + len(text[node.start_mark.index : node.end_mark.index].rstrip())
                node.end_mark = yaml.Mark("", end, 0, 0, None, 0)

    def _find_anchors(self) -> None:
        # A block mapping starts at the anchor of its first key, so keys are entered last.
        owners: dict[int, tuple[yaml.Node, Any]] = {}
        for path, node in nodes(self.root):
            owners.setdefault(node.start_mark.index, (node, path))
            if isinstance(node, yaml.MappingNode):
                owners |= {key.start_mark.index: (key, None) for key, _ in node.value}
        for token, following in zip(self.tokens, self.tokens[1:], strict=False):
            if isinstance(token, yaml.AnchorToken):
                node, path = owners[token.start_mark.index]
                self.anchors[token.value] = Anchor(token.start_mark.index, node, path)
                if path is not None:
                    node.start_mark = min(following.start_mark, node.end_mark, key=lambda mark: mark.index)

    @cached_property
    def tokens(self) -> list[Any]:
        """The scanner's tokens."""
        return list(yaml.scan(self.text, Loader=yaml.CSafeLoader))

    @cached_property
    def comments(self) -> dict[int, str]:
        """Each comment by its offset. The scanner skips comments, so they are what stands between its tokens."""
        comments: dict[int, str] = {}
        position = 0
        for token in self.tokens:
            gap_end = token.start_mark.index
            if getattr(token, "style", None) in ("|", ">"):  # its header may have a comment
                gap_end = line_end(self.text, gap_end)
            comments |= {match.start(): match[0] for match in _COMMENT.finditer(self.text, position, gap_end)}
            position = max(position, token.end_mark.index)
        return comments

    def is_in_comment(self, offset: int) -> bool:
        """Return whether the character at an offset belongs to a comment."""
        return any(begin in self.comments for begin in range(line_start(self.text, offset), offset + 1))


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


def line_start(text: str, offset: int) -> int:
    """Return the offset at which the line of an offset begins."""
    return text.rfind("\n", 0, offset) + 1


def line_end(text: str, offset: int) -> int:
    """Return the offset of the next line break, or of the end of the text."""
    end = text.find("\n", offset)
    return len(text) if end < 0 else end
