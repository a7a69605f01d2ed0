"""Build plain data with source locations from YAML parser events, enforcing all size limits while reading.

Working from events avoids recursively composing a tree from a hostile file. Events are read one at a time, open collections are
held on an explicit stack, and reading stops at the first event that exceeds a limit. An alias is expanded only after its full
size has been counted.
"""

import re
from bisect import bisect_left
from collections.abc import Callable, Iterable
from copy import deepcopy
from dataclasses import dataclass, field
from typing import Any, NoReturn

import yaml

from sim.scenario.errors import Diagnostic, Source, SourceLocation, did_you_mean, quote
from sim.scenario.reader.amount_suggestions import cut_number
from sim.scenario.reader.document import Doubt
from sim.scenario.reader.text_files import FORBIDDEN, MAX_FAULTS
from sim.scenario.reader.yaml_scalars import ScalarRejection, core_value
from sim.scenario.reader.yaml_syntax import MAX_DEPTH, TOO_DEEP, place_of, syntax_diagnostic

MAX_NODES = 400_000
"""Maximum number of keys, values and collections, with aliases expanded."""
MAX_SCALAR = 100_000
"""Maximum characters of one scalar."""
MAX_TEXT = 4_000_000
"""Maximum characters of all scalars, with aliases expanded."""
_DOTTED = re.compile(r"[-+]?[1-9][0-9]{0,2}\.[0-9]{3}")
"""A decimal that is also a number with a dot between its thousands."""
_CUT = re.compile(r"(?: (?=#\w)| *(?:\r\n?|\n)(?P<indent> +)(?=#[0-9]))(?P<comment>[^\r\n]*)")
"""A comment that is spaced like a word of the value before it, or that begins the next line with a number."""


class _Absent:
    """A sentinel for a key that is still expected, or for a rejected node."""


_AWAITED, _REFUSED = _Absent(), _Absent()


@dataclass(slots=True)
class _Node:
    """A collection or an anchored scalar: its value, and the counts of nodes, keys and characters before it."""

    value: Any
    before: tuple[int, int, int]
    size: tuple[int, int, int] | None = None
    """Its own counts, with aliases expanded. None while it is still being read."""
    height: int = 0
    """The nesting depth of the collections in it."""
    key: Any = None
    """For a mapping: the key whose value comes next, or _AWAITED."""
    key_numbers: dict[Any, int] = field(default_factory=dict)
    """For a mapping: the node number of each key."""


class _Stop(Exception):
    """Aborts reading, because the rest of the file cannot be trusted."""


class Composer:
    """Builds the data from parser events and collects errors. An error that aborted reading is listed first.

    Nodes (keys, values, collections) are numbered in source order, and `marks` holds the line and column of each.
    """

    def __init__(self, source: Source):
        self.source = source
        self.faults: list[Diagnostic] = []
        self.file = _Node([], (0, 0, 0))
        self.open = [self.file]
        """The stack of open collections, on top of a list that receives the root."""
        self.anchors: dict[str, _Node] = {}
        self.meanings: dict[str, Any] = {}
        """A cache of resolved unquoted scalars. Most are the same few keys, which then share memory."""
        self.marks: list[int] = []
        self.doubts: list[tuple[int, Doubt]] = []
        """The doubtful values with their node numbers, in order. Their paths are still empty."""
        self.has_numbered_keys = False
        self.documents = 0
        self.nodes = 0
        self.keys = 0
        self.text = 0

    def compose(self, events: Iterable[Any]) -> Any:
        """Return the data, or None if there is none. Errors are left in `faults`."""
        steps = self.steps()
        try:
            for event in events:
                step = steps.get(type(event))
                if step is not None:
                    step(event)
        except _Stop:
            pass
        except yaml.YAMLError as error:
            self.faults.insert(0, syntax_diagnostic(self.source, error))
        return self.file.value[0] if self.file.value else None

    def steps(self) -> dict[type, Callable[[Any], None]]:
        """Return the handler for each event type. The ends of documents and of the stream need none."""
        return {
            yaml.DocumentStartEvent: self.begin_document,
            yaml.ScalarEvent: self.take_scalar,
            yaml.AliasEvent: self.take_alias,
            yaml.SequenceStartEvent: self.begin_sequence,
            yaml.MappingStartEvent: self.begin_mapping,
            yaml.SequenceEndEvent: self.end_collection,
            yaml.MappingEndEvent: self.end_collection,
        }

    def report(self, key: str, place: SourceLocation, message: str, suggestion: str | None = None) -> None:
        """Record an error and continue, unless `MAX_FAULTS` is reached."""
        self.faults.append(self.source.fault(key, place, message, suggestion))
        if len(self.faults) >= MAX_FAULTS:
            message = f"{MAX_FAULTS} errors so far: the rest is not read"
            self.faults.append(self.source.fault("too-many-faults", place, message))
            raise _Stop

    def stop(self, key: str, place: SourceLocation, message: str) -> NoReturn:
        """Record an error at the front of the list and abort reading."""
        self.faults.insert(0, self.source.fault(key, place, message))
        raise _Stop

    def begin_document(self, event: Any) -> None:
        """Reject a second document, and any directive except `%YAML 1.2`."""
        place = place_of(self.source, event.start_mark)
        self.documents += 1
        if self.documents > 1:
            self.stop("second-document", place, "only one document is allowed in a file")
        if event.version not in (None, (1, 2)) or event.tags:
            message = "directives are not allowed: files are read as YAML 1.2"
            self.report("directive", place, message, "remove the lines that begin with %")

    def take_scalar(self, event: Any) -> None:
        """Handle a string, number, Boolean or null."""
        length = len(event.value)
        self.mark(event)
        self.count(1, length, event)
        value = self.scalar_value(event)
        if not event.style and self.open[-1].key is not _AWAITED:
            self.note_doubts(event, value)
        if event.anchor is not None:
            self.name(event, _Node(value, (self.nodes - 1, self.keys, self.text - length), (1, 0, length)))
        self.put(value, self.nodes - 1)

    def note_doubts(self, event: Any, value: Any) -> None:
        """Note an unquoted value that YAML may read otherwise than its author meant. Validation knows where that matters."""
        if type(value) is float and _DOTTED.fullmatch(event.value):
            self.doubts.append((self.nodes - 1, Doubt((), *self.place(event)[1:], event.value, "")))
        end = event.end_mark
        if cut := _CUT.match(self.source.text, end.index):
            line, column = (end.line + 2, len(cut["indent"]) + 1) if cut["indent"] else (end.line + 1, end.column + 2)
            if column > self.marked(self.open[-1].before[0]).column or not cut["indent"]:  # indented like more of the text
                self.doubts.append((self.nodes - 1, Doubt((), line, column, event.value, cut["comment"].rstrip())))

    def scalar_value(self, event: Any) -> Any:
        """Return the value of a scalar event, or _REFUSED after reporting an error."""
        text = event.value
        if event.tag is not None:
            self.refuse_tag(event)
            return _REFUSED
        if len(text) > MAX_SCALAR:
            message = f"a text of {len(text)} characters; at most {MAX_SCALAR} are allowed"
            self.report("text-too-long", self.place(event), message)
            return _REFUSED
        if event.style:
            return self.escaped_text(event) if event.style == '"' and not text.isprintable() else text
        if text == "<<" and self.open[-1].key is _AWAITED:
            message = "merge keys (<<) are not part of YAML 1.2: write the fields out, or let a scenario extend another"
            self.report("merge-key", self.place(event), message)
            return _REFUSED
        value = self.meanings.get(text)
        if value is None:
            value = self.meanings[text] = core_value(text)
        if type(value) is ScalarRejection:
            self.report(value.key, self.place(event), value.message)
            return _REFUSED
        return value

    def escaped_text(self, event: Any) -> Any:
        """Return a double-quoted string, rejecting forbidden characters that were written as escapes."""
        found = FORBIDDEN.search(event.value)
        if found is None:
            return event.value
        message = f"the text contains the character U+{ord(found.group()):04X}, which is not allowed"
        self.report("forbidden-character", self.place(event), message)
        return _REFUSED

    def refuse_tag(self, event: Any) -> None:
        """Report a tag as an error."""
        message = f"the tag {quote(event.tag)} is not allowed: a scenario is plain data"
        self.report("tag", self.place(event), message, "put a text that begins with ! in quotes")

    def take_alias(self, event: Any) -> None:
        """Expand an alias, counting its full size. The node gets the alias's location, and its content that of the anchor."""
        anchored = self.anchors.get(event.anchor)
        if anchored is None:
            message = f"there is no anchor {quote('&' + event.anchor)} above this alias"
            self.report("unknown-anchor", self.place(event), message, did_you_mean(event.anchor, self.anchors))
        elif anchored.size is None:
            self.report(
                "recursive-alias", self.place(event), f"{quote('*' + event.anchor)} is inside the value that it refers to"
            )
        if anchored is None or anchored.size is None:
            self.put(_REFUSED, self.nodes)
            return
        first, (nodes, keys, text) = anchored.before[0], anchored.size
        self.count(nodes, text, event)
        self.check_depth(anchored.height, event)
        self.mark(event)
        self.marks += self.marks[2 * (first + 1) : 2 * (first + nodes)]
        begin, end = (bisect_left(self.doubts, number, key=lambda noted: noted[0]) for number in (first, first + nodes))
        self.doubts += [(self.nodes - nodes + number - first, doubt) for number, doubt in self.doubts[begin:end]]
        self.keys += keys
        self.put_node(deepcopy(anchored.value) if anchored.height else anchored.value, self.nodes - nodes, anchored.height)

    def begin_sequence(self, event: Any) -> None:
        """Open a list."""
        self.begin_collection(event, _Node([], (self.nodes, self.keys, self.text)))

    def begin_mapping(self, event: Any) -> None:
        """Open a mapping."""
        self.begin_collection(event, _Node({}, (self.nodes, self.keys, self.text), key=_AWAITED))

    def begin_collection(self, event: Any, node: _Node) -> None:
        """Open a collection, enforcing the depth limit."""
        self.check_depth(1, event)
        if event.tag is not None:
            self.refuse_tag(event)
        self.mark(event)
        if event.anchor is not None:
            self.name(event, node)
        self.open.append(node)
        self.count(1, 0, event)

    def end_collection(self, _event: Any) -> None:
        """Close a collection and record its size."""
        node = self.open.pop()
        nodes, keys, text = node.before
        node.size = (self.nodes - nodes, self.keys - keys, self.text - text)
        node.height += 1
        self.put_node(node.value, nodes, node.height)

    def place(self, event: Any) -> SourceLocation:
        """Return the location of an event."""
        return place_of(self.source, event.start_mark)

    def mark(self, event: Any) -> None:
        """Record the location of a node. The parser's mark needs correcting only at the very end of the text."""
        mark = event.start_mark
        self.marks += (mark.line + 1, mark.column + 1) if mark.line < len(self.source.lines) else self.place(event)[1:]

    def marked(self, number: int) -> SourceLocation:
        """Return the location of a node by its number."""
        return SourceLocation(self.source.name, self.marks[2 * number], self.marks[2 * number + 1])

    def count(self, nodes: int, text: int, event: Any) -> None:
        """Add to the node and character counts, enforcing their limits."""
        self.nodes += nodes
        self.text += text
        if self.nodes > MAX_NODES:
            self.stop("too-many-nodes", self.place(event), f"more than {MAX_NODES} keys and values, with aliases expanded")
        if self.text > MAX_TEXT:
            self.stop("too-many-nodes", self.place(event), f"more than {MAX_TEXT} characters, with aliases expanded")

    def check_depth(self, further: int, event: Any) -> None:
        """Abort reading if `further` more levels would exceed the depth limit."""
        if len(self.open) - 1 + further > MAX_DEPTH:
            self.stop("too-deep", self.place(event), TOO_DEEP)

    def name(self, event: Any, node: _Node) -> None:
        """Register a node under its anchor. Redefining an anchor is an error, since it is easily overlooked."""
        first = self.anchors.setdefault(event.anchor, node)
        if first is not node:
            where = _line_and_column(self.marked(first.before[0]))
            message = f"the anchor {quote('&' + event.anchor)} is given twice; first at {where}"
            self.report("duplicate-anchor", self.place(event), message)

    def put_node(self, value: Any, number: int, height: int) -> None:
        """Add a node to the open collection and update that collection's height."""
        holder = self.open[-1]
        holder.height = max(holder.height, height)
        self.put(value, number)

    def put(self, value: Any, number: int) -> None:
        """Add a finished node to the open list, or to the open mapping as a key or a value."""
        holder = self.open[-1]
        if holder.key is _AWAITED:
            is_plain = type(value) is str and value not in holder.value
            holder.key = value if is_plain else self.accepted_key(value, number, holder)
            holder.key_numbers[holder.key] = number
            self.keys += 1
        elif type(holder.value) is list:
            holder.value.append(value)
        else:
            if holder.key is not _REFUSED:
                holder.value[holder.key] = value
            holder.key = _AWAITED

    def accepted_key(self, value: Any, number: int, mapping: _Node) -> Any:
        """Return the key, or _REFUSED after reporting that it is invalid or a duplicate."""
        if value is _REFUSED:
            return _REFUSED
        place = self.marked(number)
        problem = _key_problem(value)
        if problem is not None:
            self.report("bad-key", place, problem)
            return _REFUSED
        if value in mapping.value:
            first = self.marked(mapping.key_numbers[value])
            message = f"the key {quote(value)} is given twice; first at {_line_and_column(first)}"
            whole = cut_number(self.source.lines[place.line - 1], place.column - 1)
            if whole is None:
                hint = "merge this entry into the first, or remove one of the two"
            else:
                hint = f"a comma ends a value here: write {whole}"
            self.report("duplicate-key", place, message, hint)
            return _REFUSED
        self.has_numbered_keys = True
        return value


def _key_problem(value: Any) -> str | None:
    """Return why a value cannot be a key, or None for a string or an integer."""
    if isinstance(value, dict | list):
        return "a list or mapping cannot be a key; put a text that contains brackets in quotes"
    if value is None:
        return "a key is missing, or null; put it in quotes if it is a text"
    if isinstance(value, bool | float):
        kind = "boolean" if isinstance(value, bool) else "decimal number"
        return f"a {kind} cannot be a key; put it in quotes if it is a text"
    return None


def _line_and_column(place: SourceLocation) -> str:
    """Format a location without its file name."""
    return f"line {place.line}, column {place.column}"
