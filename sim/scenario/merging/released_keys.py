"""The keys that the shipped scenarios had in any release, by which an id that has vanished is told from a misspelt one.

`packaging/record_released_keys.py` writes the record. It is read only when a scenario names something that does not exist.
"""

import json
import lzma
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import Any

from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.renamed_keys import follow_path

RECORD = Path(__file__).parents[1] / "data" / "released-keys.xz"
"""One line for each scenario: its id, a space, and its `KeyTree` as JSON."""
ITEMS = "[]"
"""The key under which the items of a list are merged."""
GENERATED = "generated events"
"""A section for the ids of the events that shorthand generates."""
KeyTree = dict[str, "KeyTree"]


def add_keys(tree: KeyTree, node: Any) -> KeyTree:
    """Add all keys of some scenario data to a tree, and return the tree. English names count too: cards name towns by them."""
    for item in node if isinstance(node, list) else ():
        if isinstance(item, dict | list):
            add_keys(tree.setdefault(ITEMS, {}), item)
    for key, value in node.items() if isinstance(node, dict) else ():
        below = add_keys(tree.setdefault(str(key), {}), value)
        if key == "name" and isinstance(name := value.get("en") if isinstance(value, dict) else value, str):
            below.setdefault(name, {})
    return tree


def read_record() -> dict[str, str]:
    """Return each recorded scenario's tree as JSON, by id."""
    return dict(line.split(" ", 1) for line in lzma.decompress(RECORD.read_bytes()).decode().split("\n") if line)


@cache
def load_released_keys(scenario: str) -> KeyTree:
    """Return the keys that a shipped scenario had in any release; none if it is not released yet."""
    return _with_current_keys(json.loads(read_record().get(scenario, "{}")), (), {})


def _with_current_keys(tree: KeyTree, above: KeyPath, merged: KeyTree) -> KeyTree:
    """Add a tree to `merged`, under the keys of the current format, and return that."""
    for key, below in tree.items():
        current = str(follow_path((*above, key))[0][len(above)])
        _with_current_keys(below, (*above, current), merged.setdefault(current, {}))
    return merged


def has_path(tree: KeyTree, path: KeyPath) -> bool:
    """Return whether a tree has a path."""
    return not path or (str(path[0]) in tree and has_path(tree[str(path[0])], path[1:]))


def list_missing_paths(before: KeyTree, now: KeyTree, above: KeyPath = ()) -> Iterator[KeyPath]:
    """Yield every path of one tree that another lacks."""
    for key, below in before.items():
        if key not in now:
            yield *above, key
        yield from list_missing_paths(below, now.get(key, {}), (*above, key))
