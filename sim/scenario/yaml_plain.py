"""The data of a file in which nothing is unusual, built from the parse events of YAML in one loop.

Why beside `yaml_tree`: that takes six calls for each key or value, to be ready for anchors and to tell every fault, and nearly
every file has neither. Nothing is judged here: at the first thing that is not plainly right this gives up, and `yaml_tree`
reads the file from its beginning.
"""

from collections.abc import Iterable
from itertools import islice
from typing import Any

from yaml import (
    AliasEvent,
    DocumentStartEvent,
    MappingEndEvent,
    MappingStartEvent,
    ScalarEvent,
    SequenceEndEvent,
    SequenceStartEvent,
    YAMLError,
)

from sim.scenario import yaml_tree
from sim.scenario.document import Packed, pack
from sim.scenario.faults import Source
from sim.scenario.text_files import FORBIDDEN
from sim.scenario.yaml_scalars import Refusal, core_value
from sim.scenario.yaml_syntax import MAX_DEPTH

_KEY, _ITEM = object(), object()
"""What comes next where it is not the value of a key: a key of a mapping, an item of a list."""


class _Unusual(Exception):
    """Ends the reading: `yaml_tree` has to look at this."""


class _Meanings(dict[str, Any]):
    """What each scalar without quotes says: most are the same few keys, which so take room only once."""

    def __missing__(self, text: str) -> Any:
        value = self[text] = core_value(text)
        if type(value) is Refusal or text == "<<" or len(text) > yaml_tree.MAX_SCALAR:
            raise _Unusual
        return value


def plainly_read(source: Source, events: Iterable[Any]) -> Packed | None:
    """What `yaml_tree` would make of the events of a text; None where it has an anchor, a fault or no data."""
    marks: list[int] = []
    meanings = _Meanings()  # alive until all is packed: the bytes of `marshal` differ by whether anything else holds a text
    try:
        # A node has two events at most; with those of stream and document, more than this are more nodes than are allowed.
        roots, keys, has_numbered_keys = _built(islice(events, 2 * yaml_tree.MAX_NODES + 5), marks, meanings)
    except (_Unusual, YAMLError):
        return None
    is_bounded = len(marks) // 2 <= yaml_tree.MAX_NODES and len(source.text) <= yaml_tree.MAX_TEXT
    if not is_bounded or len(roots) != 1 or roots[0] is None or max(marks[::2]) > source.breaks + 1:
        return None
    return pack(roots[0], marks, keys, has_numbered_keys)


def _built(events: Iterable[Any], marks: list[int], meanings: _Meanings) -> tuple[list[Any], int, bool]:
    """The data of each document, the number of keys, and whether one is a number; `marks` gets line and column of each node."""
    roots: list[Any] = []
    holder: Any = roots
    awaited: Any = _ITEM
    around: list[tuple[Any, Any]] = []
    longest, keys, has_numbered_keys = yaml_tree.MAX_SCALAR, 0, False
    for event in events:
        sort = type(event)
        if sort is ScalarEvent:
            value = event.value
            if not event.style:
                value = meanings[value]
            elif len(value) > longest or (not value.isprintable() and FORBIDDEN.search(value)):
                raise _Unusual
        elif sort is MappingEndEvent or sort is SequenceEndEvent:
            holder, awaited = around.pop()
            continue
        elif sort is MappingStartEvent or sort is SequenceStartEvent:
            value = {} if sort is MappingStartEvent else []
        elif sort is AliasEvent or (sort is DocumentStartEvent and (event.version or event.tags)):
            raise _Unusual
        else:
            continue
        if event.anchor is not None or event.tag is not None:
            raise _Unusual
        mark = event.start_mark
        marks.append(mark.line + 1)
        marks.append(mark.column + 1)
        if awaited is _KEY:
            if type(value) is not str:
                if type(value) is not int:
                    raise _Unusual
                has_numbered_keys = True
            if value in holder:
                raise _Unusual
            awaited = value
            keys += 1
        elif awaited is _ITEM:
            holder.append(value)
        else:
            holder[awaited] = value
            awaited = _KEY
        if sort is not ScalarEvent:
            around.append((holder, awaited))
            holder, awaited = value, _KEY if sort is MappingStartEvent else _ITEM
            if len(around) > MAX_DEPTH:
                raise _Unusual
    return roots, keys, has_numbered_keys
