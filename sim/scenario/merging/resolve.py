"""Flatten a scenario after `extends`, `include` and overrides, and trace the origin of each value.

This implements `article4 show scenario FILE [--why path]`.
"""

import os
from collections.abc import Iterable, Iterator
from functools import lru_cache, partial
from typing import Any, NamedTuple

import yaml
from yaml import events

from sim.scenario.errors import Diagnostic, ScenarioError, did_you_mean, quote
from sim.scenario.merging.cuts import path_of
from sim.scenario.merging.extends import Layer, read_with_parents, translate_texts
from sim.scenario.merging.incomplete_crises import incomplete_crises
from sim.scenario.merging.levers import apply_levers
from sim.scenario.merging.reference_owner import mark_free_history, settle_reference
from sim.scenario.merging.templates import expand_shorthand
from sim.scenario.merging.vanished_entries import read_without_vanished
from sim.scenario.merging.what_if import imply_start, start_of
from sim.scenario.migration.retired import RETIRED_PARAMETERS
from sim.scenario.models.event_search import suggest_event
from sim.scenario.reader.catalogues import Translations
from sim.scenario.reader.discovery import find
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import OWN_KEYS, MergedSource
from sim.utils.escaping import for_terminal
from sim.utils.gc_control import gc_paused

MERGED_AWAY = tuple(key for key in OWN_KEYS if key not in ("format", "id", "title", "watch"))
"""Keys that are omitted from a flattened scenario."""


class ProvenanceStep(NamedTuple):
    """One step in a value's history: the source location, the action (`given`, `removed`, `replaced`, `set`) and the value."""

    where: str
    what: str
    value: Any = None
    stands: bool = False
    """Whether this step determined the final value."""


class Resolved(NamedTuple):
    """A scenario merged over its parents, with its layers (lowest first) and its overrides."""

    written: MergedSource
    layers: tuple[Layer, ...]
    overrides: tuple[str, ...]
    applied: tuple[tuple[str, KeyPath], ...] = ()
    """Each override with every path that it has set."""

    @property
    def data(self) -> dict[str, Any]:
        """The flattened scenario as plain data."""
        data = {key: value for key, value in self.written.data.items() if key not in MERGED_AWAY}
        if isinstance(reference := data.get("reference"), dict):  # a flattened what-if must not take its parent's for stale
            data["reference"] = {key: value for key, value in reference.items() if key != "fingerprint"}
        return accepting_later_effects(data)

    @gc_paused()
    def text(self) -> str:
        """Return the flattened scenario as YAML that loads to the same scenario and is safe to print in a terminal."""
        return for_terminal(_as_yaml(self.data))

    def where(self, path: KeyPath) -> str:
        """Return the file and line that define the value at a path."""
        return self.written.where(path)

    def why(self, dotted: str) -> list[ProvenanceStep]:
        """Return the history of a value, marking the decisive step. Raises ScenarioError if the path never had a value.

        A path of an older format stands for the value that now holds its setting.
        """
        from sim.scenario.models.introspection import SCENARIO

        path = self._find_path(dotted)
        if path[0] == "parameters" and path[-1] in RETIRED_PARAMETERS:
            return [ProvenanceStep("nowhere", "this parameter is retired and has no effect")]
        if path in self.written.derived:
            origin = f"derived from {self.written.derived[path]}:"
            return [ProvenanceStep(self.where(path), origin, self.written.value(path), True)]
        steps = self._translation_steps(path) or [step for layer in self.layers for step in _steps(layer, path)]
        overrides = (text for text, set_path in self.applied if set_path[: len(path)] == path[: len(set_path)])
        steps += [ProvenanceStep(f"--set {text}", "set", self.written.value(path)) for text in dict.fromkeys(overrides)]
        if not steps and self.written.value(path[:-1]) is not None and (default := SCENARIO.default_at(path)) is not None:
            return [ProvenanceStep("nowhere", "not set, so the default applies:", default, True)]
        if not steps:
            raise ScenarioError([self._never(path, dotted)])
        gone = [index for index, step in enumerate(steps) if step.what != "removed"]
        if gone and steps[-1].what != "removed":
            steps[-1] = steps[-1]._replace(stands=True)
        return steps

    def _translation_steps(self, path: KeyPath) -> list[ProvenanceStep]:
        """Return the history of one language of a text that is plain or translated in catalogues; for other values, none."""
        english = self.written.english_texts.get(path[:-1])
        if english is not None and path[-1] == "en":
            return [step for layer in self.layers for step in _steps(layer, path[:-1])]
        translations = Translations((one for layer in self.layers for one in layer.catalogues), str(path[-1]))
        key = translations.key_for(path[:-1], english or "")
        sources = translations.sources_of(key)
        steps = [ProvenanceStep(f"{one.file} line {line}", "given", one.content.translations[key]) for one, line in sources]
        return steps if steps and steps[-1].value == self.written.value(path) else []

    def _find_path(self, dotted: str) -> KeyPath:
        """Parse a path, with list indices as numbers."""
        from sim.scenario.merging.state_names import StateNames  # deferred: it imports the schema

        if self.written.value(path_of(dotted)) is None:
            dotted = ".".join(StateNames(self.written, MergedSource({}, self.written.origins)).path(dotted.split("."), ("why",)))
        path: KeyPath = ()
        for part in path_of(dotted):
            path = (*path, int(part) if str(part).isdecimal() and isinstance(self.written.value(path), list) else part)
        return path

    def _never(self, path: KeyPath, dotted: str) -> Diagnostic:
        """Return the error for a path that no layer defines."""
        depth = next(depth for depth in range(len(path)) if self.written.value(path[: depth + 1]) is None)
        holder = self.written.value(path[:depth]) if depth else self.written.data
        suggest = suggest_event if path[:depth] == ("events",) else did_you_mean
        hint = suggest(path[depth], holder) if isinstance(holder, dict) else None
        return Diagnostic("error", "unknown-path", None, f"no file sets {quote(dotted)}", hint)


_RESOLVER, _REPRESENTER = yaml.resolver.Resolver(), yaml.representer.SafeRepresenter()
_TEXT = "tag:yaml.org,2002:str"
_MAPPING, _EMPTY_MAPPING = (events.MappingStartEvent(None, None, True, flow_style=in_line) for in_line in (False, True))
_LIST, _EMPTY_LIST = (events.SequenceStartEvent(None, None, True, flow_style=in_line) for in_line in (False, True))
"""Start events of collections. Empty collections use flow style."""
_MAPPING_END, _LIST_END = events.MappingEndEvent(), events.SequenceEndEvent()


def accepting_later_effects(data: dict[str, Any]) -> dict[str, Any]:
    """Return scenario data with `drop_later` on its endings. Once flattened, inherited events on an ended state are errors."""

    def marked(effect: Any) -> Any:
        if isinstance(effect, dict):
            for key in effect.keys() & {"dissolve", "merge", "split"}:
                if isinstance(effect[key], dict):
                    return effect | {key: effect[key] | {"drop_later": True}}
        return effect

    script = data.get("events")
    if not isinstance(script, dict):
        return data
    lists = {name: event["do"] for name, event in script.items() if isinstance(event, dict) and isinstance(event.get("do"), list)}
    return data | {"events": script | {name: script[name] | {"do": [*map(marked, do)]} for name, do in lists.items()}}


def _as_yaml(data: Any) -> str:
    """Serialise plain data as YAML without anchors, since aliases would be subject to size limits when read back.

    Events are emitted directly, because building a node tree as `yaml.dump` does takes three times as long.
    """
    steps: list[yaml.Event] = [events.StreamStartEvent(), events.DocumentStartEvent(explicit=False)]
    _add_events(data, steps)
    steps += (events.DocumentEndEvent(explicit=False), events.StreamEndEvent())
    return yaml.emit(steps, Dumper=yaml.CSafeDumper, allow_unicode=True, width=120)


def _add_events(node: Any, steps: list[yaml.Event]) -> None:
    """Append the YAML events of a node and its children."""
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
    """Return the YAML event of a number, a Boolean or null."""
    return _scalar_like(repr(value), value)


@lru_cache(maxsize=20_000)
def _scalar_like(_shown: str, value: Any) -> yaml.Event:
    """Return a cached scalar event. `_shown` (the repr) is in the cache key because 1 == 1.0 == True and 0.0 == -0.0."""
    return events.ScalarEvent(None, None, (True, False), _REPRESENTER.represent_data(value).value)


@lru_cache(maxsize=20_000)
def _text(text: str) -> yaml.Event:
    """Return the YAML event of a string.

    It is quoted if it would be read as another type, and double-quoted if it needs escapes, which YAML reads only in that style.
    """
    may_be_other = text[:1] in _RESOLVER.yaml_implicit_resolvers
    is_plain = not may_be_other or _RESOLVER.resolve(yaml.ScalarNode, text, (True, False)) == _TEXT
    return events.ScalarEvent(None, None, (is_plain, True), text, style=None if for_terminal(text) == text else '"')


@gc_paused()
def resolve(name_or_path: str | os.PathLike[str], overrides: Iterable[str] = ()) -> Resolved:
    """Flatten the scenario given by id, folder or file, and apply `path=value` overrides.

    Raises:
        ScenarioError: With every error from reading, merging and overriding.
    """
    file = find(name_or_path)
    written, layers = read_with_parents(file)
    written, layers = read_without_vanished(partial(read_with_parents, file), layers) or (written, layers)
    given = tuple(overrides)
    settle_reference(written, layers)
    translate_texts(written, layers)
    faults = expand_shorthand(written)
    faults += [fault for layer in layers for fault in layer.written.warnings if fault.severity == "error"]
    applied: list[tuple[str, KeyPath]] = []
    if given:
        from sim.scenario.merging.override import overridden  # deferred: the schema takes longer to import than a file to read

        faults += overridden(written, given, applied)
    imply_start(written, [layer.written for layer in layers])
    about_levers = apply_levers(written, [layer.written for layer in layers], start_of(written))
    faults += [fault for fault in about_levers if fault.severity == "error"]
    if faults:
        raise ScenarioError(faults)
    if incomplete_crises(written):
        from sim.scenario.merging.crisis_defaults import derive_crisis_defaults  # deferred, as above

        derive_crisis_defaults(written)
    mark_free_history(written)
    if any(layer.cuts or layer.shipped_parents for layer in layers):
        from sim.scenario.merging.diagnosis import diagnose  # deferred, as above

        diagnose(written, layers[-1].written)  # drops the inherited parts that no longer fit
    return Resolved(written, layers, given, tuple(applied))


def _steps(layer: Layer, path: KeyPath) -> Iterator[ProvenanceStep]:
    """Yield what one layer does to a value: its removals first, then its definition."""
    for cut in layer.cuts:
        if cut.path == path[: len(cut.path)]:
            yield ProvenanceStep(layer.written.where(cut.by), "replaced" if cut.by[0] == "replace" else "removed")
    value = layer.written.value(path)
    if value is not None:
        yield ProvenanceStep(layer.written.where(path), "given", value)
