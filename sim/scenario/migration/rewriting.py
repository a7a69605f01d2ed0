"""In-place text edits that preserve the rest of a file byte for byte, and the comments in what they replace."""

import re
from collections.abc import Iterable, Mapping, Sequence, Set
from dataclasses import dataclass
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from sim.scenario.errors import ScenarioError, Source
from sim.scenario.migration.parsed_text import ParsedText, end_of, line_end, line_start
from sim.scenario.reader.document import Document

_DASH = re.compile(r"^ *-", re.MULTILINE)
_BLANKS = re.compile(r"[ \t]*")


class Edit(NamedTuple):
    """A text replacement: its offset, the old text and the new text."""

    begin: int
    old: str
    new: str


@dataclass(frozen=True)
class Files:
    """The files of a scenario at one migration step. Their texts have no aliases, so an edit changes only one place."""

    main: Path
    documents: Mapping[Path, Document]
    texts: Mapping[Path, str]
    parents: Sequence[Mapping[str, Any]] = ()
    """The resolved data of the scenarios that this one extends."""

    def edit(self, file: Path, node: yaml.Node, old: str, new: str) -> Edit:
        """Return an edit that replaces the word of a scalar. Raises ScenarioError if it is spelt differently."""
        begin = end_of(node) - len(old)
        if self.texts[file][begin : end_of(node)] != old:
            source = Source(str(file), self.texts[file])
            message = f"cannot convert {old} here: it is written in an unusual form"
            place = source.place_at(node.start_mark.index)
            raise ScenarioError([source.fault("unknown-format", place, message, "change it manually")])
        return Edit(begin, old, new)


def with_edits(text: str, edits: Iterable[Edit]) -> str:
    """Apply edits to a text, last first, so that the remaining offsets stay valid."""
    for begin, old, new in sorted(edits, reverse=True):
        text = text[:begin] + new + text[begin + len(old) :]
    return text


def apply_keeping_comments(text: str, edits: Sequence[Edit]) -> str:
    """Apply edits to YAML. A comment that an edit would delete moves to a line of its own above that edit."""
    if not any("#" in edit.old for edit in edits):
        return with_edits(text, edits)
    parsed = ParsedText(text)
    spans = [(token.start_mark.index, token.end_mark.index) for token in parsed.tokens]
    spans += [(edit.begin, edit.begin + len(edit.old)) for edit in edits]
    moved: dict[int, str] = {}
    for edit in sorted(edits):
        for comment in _deleted_comments(parsed, edit):
            start = line_start(text, edit.begin)
            # A comment cannot stand inside a text of several lines, or inside another edit.
            while enclosing := [begin for begin, end in spans if begin < start < end]:
                start = line_start(text, min(enclosing))
            moved[start] = f"{moved.get(start, '')}{text[start : _skip_blanks(text, start)]}{comment}\n"
    # Each insertion is moved by the edits before it, and stays ahead of any that begin at its own offset.
    shifts = {start: sum(len(edit.new) - len(edit.old) for edit in edits if edit.begin < start) for start in moved}
    text = with_edits(text, edits)
    for start in sorted(moved, reverse=True):
        text = with_edits(text, [Edit(start + shifts[start], "", moved[start])])
    return text


def insert_pair(mapping: yaml.MappingNode, key: yaml.Node, pair: str, comment: str = "") -> Edit:
    """Return the edit that writes `pair` before a key of a mapping. Only a block mapping gets the comment."""
    separator = ", " if mapping.flow_style else f"{comment}\n{' ' * key.start_mark.column}"
    return Edit(key.start_mark.index, "", pair + separator)


def delete_pair(text: str, mapping: yaml.MappingNode, index: int) -> Edit:
    """Return the edit that deletes a key and its value, with their comma or their line, from a mapping that has others."""
    key, value = mapping.value[index]
    begin, end = key.start_mark.index, end_of(value)
    if mapping.flow_style and index:
        begin = end_of(mapping.value[index - 1][1])
    elif mapping.flow_style:
        end = mapping.value[1][0].start_mark.index
    else:
        end = _skip_blanks(text, end)
        if not text[line_start(text, begin) : begin].strip() and end == line_end(text, end):
            begin, end = line_start(text, begin), end + 1
    return Edit(begin, text[begin:end], "")


def delete_pairs(text: str, mapping: yaml.MappingNode, indices: Set[int]) -> list[Edit]:
    """Return edits that delete several pairs of a mapping, and do not overlap. A mapping without others becomes `{}`."""
    begin = mapping.value[0][0].start_mark.index
    first_kept = min(set(range(len(mapping.value))) - indices, default=None)
    if first_kept is None:
        return [Edit(begin, text[begin : end_of(mapping.value[-1][1])], "" if mapping.flow_style else "{}")]
    if mapping.flow_style and first_kept:
        leading = Edit(begin, text[begin : mapping.value[first_kept][0].start_mark.index], "")
        return [leading, *(delete_pair(text, mapping, index) for index in indices if index > first_kept)]
    return [delete_pair(text, mapping, index) for index in indices]


def delete_item(text: str, sequence: yaml.SequenceNode, index: int) -> Edit:
    """Return the edit that deletes the lines of an item from a block sequence."""
    after = end_of(sequence.value[index - 1]) if index else line_start(text, sequence.start_mark.index)
    begin = next(_DASH.finditer(text, after)).start()
    return Edit(begin, text[begin : line_end(text, end_of(sequence.value[index])) + 1], "")


def _deleted_comments(parsed: ParsedText, edit: Edit) -> list[str]:
    """Return the comments in an edit's old text that its new text lacks."""
    comments = [comment for begin, comment in parsed.comments.items() if 0 <= begin - edit.begin < len(edit.old)]
    lines = [line.rstrip() for line in edit.new.split("\n")]
    for comment in sorted(comments, key=len, reverse=True):  # one comment may end with the words of another
        if line := next((line for line in lines if line.endswith(comment)), None):
            lines.remove(line)
            comments.remove(comment)
    return comments


def _skip_blanks(text: str, offset: int) -> int:
    return next(_BLANKS.finditer(text, offset)).end()
