"""Write out the aliases of a file before its migration, and restore them and their anchors afterwards.

One value may need different changes in the places that share it, and a step may rewrite the node that has the anchor. Each alias
is therefore replaced by a copy of its value, marked with an anchor of its own. Copies that are still equal after the last step
become aliases again.
"""

import json
import re
from collections.abc import Iterator
from typing import Any

import yaml

from sim.scenario.errors import Diagnostic, Source
from sim.scenario.migration.old_paths import split_charter_path, upgrade_path
from sim.scenario.migration.parsed_text import Anchor, ParsedText, end_of, nodes
from sim.scenario.migration.rewriting import Edit, apply_keeping_comments, with_edits
from sim.scenario.migration.upgrade_law import SAID_ANEW
from sim.scenario.reader.yaml_scalars import core_value

_PLAIN = re.compile(r"\w[\w ./()-]*(?<! )")
"""Matches a text that needs no quotes in either style, unless it would be read as another type."""


class Aliases:
    """The anchors and aliases of one file. `expanded` is its text with the aliases written out, each on its line."""

    def __init__(self, name: str, text: str) -> None:
        self.source = Source(name, text)
        self.expanded = text
        self.names: dict[str, str] = {}
        """For each anchor of the expanded text, the author's anchor that it is or that it copies."""
        if "&" not in text:
            return
        parsed = ParsedText(text)
        self.offsets = {name: anchor.begin for name, anchor in parsed.anchors.items()}
        self.names = {name: name for name in parsed.anchors}
        prefix = max(parsed.anchors, key=len, default="")  # so that no marker is one of the author's names
        edits = []
        for token in parsed.tokens:
            if isinstance(token, yaml.AliasToken):
                marker = f"{prefix}-{len(edits)}"
                self.names[marker] = token.value
                copy = _on_one_line(parsed.anchors[token.value].node)
                edits.append(Edit(token.start_mark.index, f"*{token.value}", f"&{marker} {copy}"))
        self.expanded = with_edits(text, edits)

    def restore(self, upgraded: str) -> tuple[str, list[Diagnostic]]:
        """Return the upgrade of `expanded` with the author's anchors and aliases, and a warning for each that loses a use."""
        if not self.names:
            return upgraded, []
        parsed = ParsedText(with_edits(upgraded, self._reattach(ParsedText(upgraded))))
        uses: dict[str, dict[str, Anchor]] = {name: {} for name in self.offsets}
        for marker, anchor in parsed.anchors.items():
            uses[self.names[marker]][marker] = anchor
        edits: list[Edit] = []
        warnings = []
        for name, anchors in uses.items():
            shared = _sharing_a_value(parsed, name, anchors)
            edits += (_restore_use(parsed.text, name, marker, anchor, shared) for marker, anchor in anchors.items())
            if len(shared) < [*self.names.values()].count(name):
                warnings.append(self._warning(name))
        return apply_keeping_comments(parsed.text, edits), warnings

    def _reattach(self, parsed: ParsedText) -> Iterator[Edit]:
        """Yield the edits that give each anchor that a step has overwritten to the node that now holds its setting."""
        by_path = {tuple(map(str, path)): node for path, node in nodes(parsed.root)}
        taken = {anchor.node for anchor in parsed.anchors.values()}
        for marker, anchor in ParsedText(self.expanded).anchors.items():
            if marker in parsed.anchors or anchor.path is None:
                continue
            candidates = (by_path.get(tuple(path.split("."))) for path in _successors(".".join(map(str, anchor.path))))
            node = next(filter(None, candidates), None)
            if node is None or node in taken:
                continue
            taken.add(node)
            begin = node.start_mark.index
            if not isinstance(node, yaml.CollectionNode) or node.flow_style:
                yield Edit(begin, "", f"&{marker} ")
            else:  # before its first key, the anchor would be that key's
                indicators = (token for token in parsed.tokens if isinstance(token, yaml.ValueToken | yaml.BlockEntryToken))
                yield Edit(max(token.end_mark.index for token in indicators if token.end_mark.index <= begin), "", f" &{marker}")

    def _warning(self, name: str) -> Diagnostic:
        place = self.source.place_at(self.offsets[name])
        message = f"&{name} cannot be kept in all its places, because the new format writes them differently"
        remedy = "the meaning is the same; when you change this value later, change it in each place"
        return Diagnostic("warning", "alias-expanded", place, message, remedy, self.source.lines[place.line - 1])


def _successors(dotted: str) -> Iterator[str]:
    """Yield the paths that may hold the setting of an old path, the most exact first."""
    head, keys = split_charter_path(dotted.split("."))
    if len(keys) == 1 and keys[0] in SAID_ANEW:
        yield ".".join([*head, SAID_ANEW[keys[0]]])
    current = upgrade_path(dotted)
    yield current
    yield current.removesuffix(".rule")  # a vote that is written as one word
    yield re.sub(r"\.past$", ".if", current)


def _sharing_a_value(parsed: ParsedText, name: str, anchors: dict[str, Anchor]) -> list[str]:
    """Return the largest group of markers with equal values, in source order. The author's anchor breaks a tie."""
    groups: dict[str, list[str]] = {}
    for marker, anchor in anchors.items():
        group = groups.setdefault(_on_one_line(anchor.node), [])
        has_anchors = marker == name and any(
            anchor.begin < other.begin < end_of(anchor.node) for other in parsed.anchors.values()
        )
        if not (group and has_anchors):  # an alias in its place would delete them
            group.append(marker)
    return max(groups.values(), key=lambda group: (len(group), name in group), default=[])


def _restore_use(text: str, name: str, marker: str, anchor: Anchor, shared: list[str]) -> Edit:
    """Return the edit that turns a marked value into the anchor `name`, an alias of it, or a plain value."""
    if marker not in shared:
        if text.startswith(f"&{marker} ", anchor.begin):
            return Edit(anchor.begin, f"&{marker} ", "")
        return Edit(anchor.begin - 1, text[anchor.begin - 1] + f"&{marker}", text[anchor.begin - 1].strip(" "))
    if marker == shared[0]:
        return Edit(anchor.begin, f"&{marker}", f"&{name}")
    return Edit(anchor.begin, text[anchor.begin : end_of(anchor.node)], f"*{name}")


def _on_one_line(node: Any) -> str:
    """Format a node in flow style, without anchors. Equal texts are spelt alike, however they were quoted."""
    if isinstance(node, yaml.MappingNode):
        return "{" + ", ".join(f"{_on_one_line(key)}: {_on_one_line(value)}" for key, value in node.value) + "}"
    if isinstance(node, yaml.SequenceNode):
        return "[" + ", ".join(map(_on_one_line, node.value)) + "]"
    if isinstance(core_value(node.value), str):
        return node.value if _PLAIN.fullmatch(node.value) else json.dumps(node.value, ensure_ascii=False)
    return json.dumps(node.value) if node.style else node.value or "null"
