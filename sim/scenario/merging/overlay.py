"""Merge one scenario over another. Entries merge by id and key; anything the schema treats as one value is replaced whole."""

from collections.abc import Iterator
from typing import Any, get_args, get_origin

from sim.scenario.models.common import Coded, Moment
from sim.scenario.models.introspection import SCENARIO, Shape
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import OWN_KEYS, MergedSource


def merge_over(base: MergedSource, upper: MergedSource) -> None:
    """Merge `upper` into `base` in place. Merged values keep their source locations from `upper`."""
    taken = set(_laid_over(base, upper, (), SCENARIO))
    _put_new_endings_first(base, taken)
    lengths = sorted({len(path) for path in taken})

    def is_taken(path: KeyPath) -> bool:
        """Return whether a path is, or is below, one that was replaced."""
        return any(path[:length] in taken for length in lengths)

    origins = {path: found for path, found in base.origins.items() if not is_taken(path)}
    origins |= {path: upper.origin(path) for path in taken}
    origins |= {path: found for path, found in upper.origins.items() if is_taken(path)}
    base.origins = origins


def _put_new_endings_first(merged: MergedSource, taken: set[KeyPath]) -> None:
    """Move the endings that a layer adds before the inherited ones, whose last may match every run."""
    endings = merged.data.get("endings")
    if isinstance(endings, dict):
        merged.data["endings"] = {name: one for name, one in endings.items() if ("endings", name) in taken} | endings


def _laid_over(base: MergedSource, upper: MergedSource, path: KeyPath, shape: Shape | None) -> Iterator[KeyPath]:
    """Merge the data below a path, and yield the paths of the values that were replaced whole."""
    target = base.value(path) if path else base.data
    for key, value in (upper.value(path) if path else upper.data).items():
        here = (*path, key)
        below = None if shape is None else shape.child(key)
        if isinstance(value, dict) and isinstance(target.get(key), dict) and _merges(below):
            yield from _laid_over(base, upper, here, below)
        else:
            target[key] = _copied(value)
            yield here


def inheritable_copy(parent: MergedSource) -> MergedSource:
    """Return a copy of what a scenario passes on to those that extend it: all but `OWN_KEYS`."""
    data = {key: _copied(value) for key, value in parent.data.items() if key not in OWN_KEYS}
    origins = {path: found for path, found in parent.origins.items() if not path or path[0] not in OWN_KEYS}
    return MergedSource(data, origins, set(parent.never), neighbours_file=parent.neighbours_file, neighbours=parent.neighbours)


def join(base: MergedSource, upper: MergedSource) -> None:
    """Merge a parent over the earlier parents. An event that one drops and another defines is retained in full."""
    for name in base.never ^ upper.never:
        path = ("events", name)
        if base.value(path) is not None and upper.value(path) is not None:
            left_out = base if name in base.never else upper
            left_out.drop(path)
            left_out.never.discard(name)
    merge_over(base, upper)
    base.never |= upper.never
    base.neighbours_file = base.neighbours_file or upper.neighbours_file
    base.neighbours = tuple(dict.fromkeys((*base.neighbours, *upper.neighbours)))


def _copied(node: Any) -> Any:
    """Return a deep copy of plain data, so that the source layers are not modified."""
    if isinstance(node, dict):
        return {key: _copied(value) for key, value in node.items()}
    return [_copied(item) for item in node] if isinstance(node, list) else node


def _merges(shape: Shape | None) -> bool:
    """Return whether a shape is merged key by key. Time series, coded numbers and texts are single values."""
    if shape is None:
        return False
    ways = list(shape.alternatives())
    if any(
        way.annotation is Coded or (get_origin(way.annotation) is dict and get_args(way.annotation)[0] is Moment) for way in ways
    ):
        return False
    return any(not (get_origin(way.annotation) is dict and get_args(way.annotation)[1] is str) for way in ways)
