"""A scenario as it is after all that it extends, includes and sets: flat, and where each value came from.

For `article4 resolve FILE [--why path]`.
"""

import os
from collections.abc import Iterable, Iterator
from functools import lru_cache
from typing import Any, NamedTuple

import yaml
from yaml import events

from sim.scenario.document import KeyPath
from sim.scenario.extends import Layer, path_of, read_with_parents
from sim.scenario.faults import Fault, ScenarioError, did_you_mean, quote
from sim.scenario.find import find
from sim.scenario.templates import spread
from sim.scenario.written import OWN_KEYS, Written
from sim.system.collector import without_collections
from sim.system.fast_yaml import DUMPER
from sim.system.foreign import for_terminal

MERGED_AWAY = tuple(key for key in OWN_KEYS if key not in ("format", "id", "title", "bookmarks", "cards"))
"""Keys that a flat scenario has no use for."""


class Step(NamedTuple):
    """One thing that happened to a value on its way: where, what (`given`, `removed`, `replaced`, `set`), and the value."""

    where: str
    what: str
    value: Any = None
    stands: bool = False
    """True for the step that decided what stands now."""


class Resolved(NamedTuple):
    """A scenario laid over its parents, with the layers from the lowest up and the overrides."""

    written: Written
    layers: tuple[Layer, ...]
    overrides: tuple[str, ...]

    @property
    def data(self) -> dict[str, Any]:
        """The flat scenario as plain data."""
        return {key: value for key, value in self.written.data.items() if key not in MERGED_AWAY}

    @without_collections()
    def text(self) -> str:
        """The flat scenario as YAML that loads to the same scenario, and commands no terminal."""
        return for_terminal(_as_yaml(self.data))

    def where(self, path: KeyPath) -> str:
        """The file and line where what stands at a path is written."""
        return self.written.where(path)

    def why(self, dotted: str) -> list[Step]:
        """What happened to a value, in order, the last standing step marked. Raises ScenarioError for what never was."""
        from sim.scenario.shape import SCENARIO

        path = path_of(dotted)
        steps = [step for layer in self.layers for step in _steps(layer, path)]
        for override in self.overrides:
            set_path = path_of(override.partition("=")[0])
            if set_path == path[: len(set_path)] or path == set_path[: len(path)]:
                steps.append(Step(f"--set {override}", "set", self.written.value(path)))
        if not steps and self.written.value(path[:-1]) is not None and (default := SCENARIO.default_at(path)) is not None:
            return [Step("nowhere", "left out, so its default holds:", default, True)]
        if not steps:
            raise ScenarioError([self._never(path, dotted)])
        gone = [index for index, step in enumerate(steps) if step.what != "removed"]
        if gone and steps[-1].what != "removed":
            steps[-1] = steps[-1]._replace(stands=True)
        return steps

    def _never(self, path: KeyPath, dotted: str) -> Fault:
        """The fault of a path that no layer gives."""
        depth = next(depth for depth in range(len(path)) if self.written.value(path[: depth + 1]) is None)
        holder = self.written.value(path[:depth]) if depth else self.written.data
        hint = did_you_mean(path[depth], holder) if isinstance(holder, dict) else None
        return Fault("error", "unknown-path", None, f"nothing gives {quote(dotted)}", hint)


_RESOLVER, _REPRESENTER = yaml.resolver.Resolver(), yaml.representer.SafeRepresenter()
_TEXT = "tag:yaml.org,2002:str"
_MAPPING, _EMPTY_MAPPING = (events.MappingStartEvent(None, None, True, flow_style=in_line) for in_line in (False, True))
_LIST, _EMPTY_LIST = (events.SequenceStartEvent(None, None, True, flow_style=in_line) for in_line in (False, True))
"""How collections begin: an empty one stands in its line."""
_MAPPING_END, _LIST_END = events.MappingEndEvent(), events.SequenceEndEvent()


def _as_yaml(data: Any) -> str:
    """Plain data as YAML without anchors: an alias would have to be bounded again on reading.

    The writer is given its events one by one: a tree of nodes, as `yaml.dump` makes it, takes three times as long.
    """
    steps: list[yaml.Event] = [events.StreamStartEvent(), events.DocumentStartEvent(explicit=False)]
    _add_events(data, steps)
    steps += (events.DocumentEndEvent(explicit=False), events.StreamEndEvent())
    return yaml.emit(steps, Dumper=DUMPER, allow_unicode=True, width=120)


def _add_events(node: Any, steps: list[yaml.Event]) -> None:
    """Add what the writer is to write for a node and all that lies in it."""
    if isinstance(node, str):
        steps.append(_text(node))
    elif isinstance(node, dict):
        steps.append(_MAPPING if node else _EMPTY_MAPPING)
        for key, value in node.items():
            steps.append(_text(key) if isinstance(key, str) else _scalar(key))
            _add_events(value, steps)
        steps.append(_MAPPING_END)
    elif isinstance(node, list):
        steps.append(_LIST if node else _EMPTY_LIST)
        for item in node:
            _add_events(item, steps)
        steps.append(_LIST_END)
    else:
        steps.append(_scalar(node))


def _scalar(value: Any) -> yaml.Event:
    """The event of a number, truth value or null."""
    return _scalar_like(repr(value), value)


@lru_cache(maxsize=20_000)
def _scalar_like(_shown: str, value: Any) -> yaml.Event:
    """The same, made once for all that are shown alike: to Python 1 is 1.0 and true, and 0.0 is -0.0."""
    return events.ScalarEvent(None, None, (True, False), _REPRESENTER.represent_data(value).value)


@lru_cache(maxsize=20_000)
def _text(text: str) -> yaml.Event:
    """The event of a text; in quotes where it would be read as something else, and in double quotes where it holds what is to
    be written as an escape, for only there YAML reads escapes."""
    may_be_other = text[:1] in _RESOLVER.yaml_implicit_resolvers
    is_plain = not may_be_other or _RESOLVER.resolve(yaml.ScalarNode, text, (True, False)) == _TEXT
    return events.ScalarEvent(None, None, (is_plain, True), text, style=None if for_terminal(text) == text else '"')


@without_collections()
def resolve(name_or_path: str | os.PathLike[str], overrides: Iterable[str] = ()) -> Resolved:
    """The scenario of a name, folder or file, flat. Raises ScenarioError with every fault of reading, merging and setting."""
    written, layers = read_with_parents(find(name_or_path))
    given = tuple(overrides)
    faults = spread(written)
    if given:
        from sim.scenario.override import overridden  # it needs the schema, which takes longer to load than a world to read

        faults += overridden(written, given)
    if faults:
        raise ScenarioError(faults)
    return Resolved(written, layers, given)


def _steps(layer: Layer, path: KeyPath) -> Iterator[Step]:
    """What one layer does to a value: first takes out, then gives."""
    for cut in layer.cuts:
        if cut.path == path[: len(cut.path)]:
            yield Step(layer.written.where(cut.by), "replaced" if cut.by[0] == "replace" else "removed")
    value = layer.written.value(path)
    if value is not None:
        yield Step(layer.written.where(path), "given", value)
