"""Write the changes of `upgrade_keys` into a file's text, together with the values that format 4 spells differently."""

import json
import re
from collections import defaultdict
from collections.abc import Iterator
from typing import Any

import yaml

from sim.scenario.migration.parsed_text import ParsedText, end_of
from sim.scenario.migration.rewriting import Edit, delete_pairs, insert_pair
from sim.scenario.migration.upgrade_keys import Inherited, KeyChange, find_changes, find_guard_changes, find_old_paths
from sim.scenario.models.rungs import WRITTEN
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.renamed_keys import KINDS, walk

COMPARED_RUNG = re.compile(rf"""granted\([^()]*\)\s*[<>=!]+\s*\\?['"]+({"|".join(WRITTEN)})""")


def rewrite_keys(text: str, data: Any, kind: str, is_old: bool, inherited: Inherited) -> Iterator[Edit]:
    """Yield the edits that bring a file's `text` to the current format. The other arguments are those of `find_changes`."""
    parsed = ParsedText(text)
    root = parsed.root
    guards = list(find_guard_changes(data, kind, is_old, inherited))
    done = {(change.path, change.old) for change in guards}
    changes = [*find_changes(data, kind, is_old, inherited), *_find_old_rungs(data, kind)]
    changes = [one for one in changes if (one.path, one.old) not in done]
    rewritten = [_edit_guard(text, _node_at(root, change.path), change) for change in guards if change.new]
    deleted = defaultdict(set)
    for change in (*guards, *changes):
        if change.new is None:
            deleted[change.path].add(change.old)
    for path, keys in deleted.items():
        mapping: Any = _node_at(root, path)
        rewritten += delete_pairs(text, mapping, {_index_of(mapping, str(key)) for key in keys})
    yield from rewritten
    for change in changes:
        if change.new is not None:
            yield from _edit_mapping(text, _node_at(root, change.path), change)
    for path, old, new in find_old_paths(data, is_old) if isinstance(data, dict) else ():
        yield from _replace_in(text, _node_at(root, path), old, new)
    for found in COMPARED_RUNG.finditer(text):
        is_rewritten = any(0 <= found.start() - edit.begin < len(edit.old) for edit in rewritten)
        if not is_rewritten and not parsed.is_in_comment(found.start(1)):
            yield Edit(found.start(1), found[1], WRITTEN[found[1]])


def _edit_guard(text: str, mapping: Any, change: KeyChange) -> Edit:
    """Replace a condition or `past` by the whole guard."""
    key, value = mapping.value[_index_of(mapping, str(change.old))]
    begin = key.start_mark.index
    guard = COMPARED_RUNG.sub(lambda found: found[0].removesuffix(found[1]) + WRITTEN[found[1]], " ".join(change.value.split()))
    is_plain = not mapping.flow_style and "(" in guard and re.fullmatch(r"[\w(][^:#]*", guard)
    return Edit(begin, text[begin : end_of(value)], f"if: {guard if is_plain else json.dumps(guard)}")


def _find_old_rungs(data: Any, kind: str) -> Iterator[KeyChange]:
    """Yield a change for each long name of a rung, which the schema reads too, because results have those."""
    for path, name, entry in walk(data, kind):
        for key, value in entry.items():
            current = KINDS[name].renamed.get(key, key)
            if current == KINDS[name].rung and str(value) in WRITTEN and entry.get("kind") != "choose":
                yield KeyChange(path, entry, key, key, WRITTEN[value])


def _node_at(node: yaml.Node, path: KeyPath) -> yaml.Node:
    for part in path:
        node = node.value[part] if isinstance(node, yaml.SequenceNode) else node.value[_index_of(node, part)][1]
    return node


def _index_of(mapping: yaml.Node, key: str | int) -> int:
    return next(index for index, (name, _) in enumerate(mapping.value) if name.value == str(key))


def _replace_in(text: str, node: yaml.Node, old: str, new: str) -> Iterator[Edit]:
    """Replace a word in a scalar, keeping its quotes."""
    if (begin := text.rfind(old, node.start_mark.index, node.end_mark.index)) >= 0:
        yield Edit(begin, old, new)


def _edit_mapping(text: str, mapping: Any, change: KeyChange) -> Iterator[Edit]:
    if change.old is None:  # among the first keys, which say when a card is dealt
        key = [key for key, _ in mapping.value if key.value not in ("past", "when")][:3][-1]  # those are rewritten
        yield insert_pair(mapping, key, f"{change.new}: {json.dumps(change.value)}")
        return
    key, value = mapping.value[_index_of(mapping, change.old)]
    begin, end = key.start_mark.index, end_of(value)
    if isinstance(change.value, str | None):
        yield from _replace_in(text, key, change.old, str(change.new))
        if change.value is not None:
            yield from _replace_in(text, value, value.value, change.value)
    else:
        yield Edit(begin, text[begin:end], f"{change.new}: {json.dumps(change.value)}")
