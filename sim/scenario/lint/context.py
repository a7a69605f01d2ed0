"""The input of the passes: the validated scenario, its source data and its compiled conditions.

Reads and writes of flags are found in the source data, where a condition is always a string and an effect always a mapping. New
language features (options, measures, hooks) are therefore covered automatically.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path
from typing import Any, Literal, NamedTuple

from sim.scenario.archive_paths import find_archive
from sim.scenario.bytecode.expressions import compile_condition
from sim.scenario.lint.finding import LIKELY, Finding
from sim.scenario.merging.extends import Layer
from sim.scenario.models.encoder import Instruction, Lookup, ScriptError
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import EventEntry, Scenario
from sim.scenario.models.triggers import RateEntry
from sim.scenario.reader.discovery import MAIN_FILE, scenario_folder
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.validation.pydantic_errors import dotted
from sim.utils.command_lines import command_line

OWN = ("flag", "variable")
"""The types of value that an author defines and that only the scenario reads or writes."""
_READING = re.compile(r"\b(flag|variable)\s*\(\s*([A-Za-z][A-Za-z0-9_-]*)\s*\)")


class Use(NamedTuple):
    """A path where a flag or variable is read or written, and the event that it belongs to, if any."""

    path: KeyPath
    event: str | None


Mappings = list[tuple[KeyPath, dict[str, Any]]]
"""Mappings in the data with their paths, in file order."""


class Gathered(NamedTuple):
    """Values that the passes need, collected in one traversal. A scenario with many cards has about 100,000 values."""

    with_brackets: list[tuple[KeyPath, str]]
    """Every string that contains "(" and so may be an expression."""
    with_braces: list[tuple[KeyPath, str]]
    """Every string that contains "{" and so may have a placeholder."""
    blanks: list[KeyPath]
    """The path of every string that is empty or only whitespace."""
    changes: Mappings
    """The mappings under a `set` or `shift` key."""
    effects: Mappings
    """The items of every `do` list."""

    def add(self, way: list[str | int], entries: Iterable[tuple[Any, Any]]) -> None:
        """Collect recursively from the entries of the mapping or list at the path `way`."""
        for key, child in entries:
            sort = type(child)
            if sort is str:
                if "{" in child:
                    self.with_braces.append(((*way, key), child))
                if "(" in child:
                    self.with_brackets.append(((*way, key), child))
                elif not child or child.isspace():
                    self.blanks.append((*way, key))
            elif sort is dict:
                way.append(key)
                if key in ("set", "shift"):
                    self.changes.append((tuple(way), child))
                elif type(key) is int and way[-2] == "do":
                    self.effects.append((tuple(way), child))
                self.add(way, child.items())
                way.pop()
            elif sort is list:
                self.add([*way, key], enumerate(child))


def _mappings_in(path: KeyPath, node: Any, found: Mappings) -> Mappings:
    """Append the node if it is a mapping, and every mapping nested in it."""
    if type(node) is dict:
        found.append((path, node))
    for key, child in node.items() if type(node) is dict else enumerate(node):
        if type(child) is dict or type(child) is list:
            _mappings_in((*path, key), child, found)
    return found


@dataclass
class LintContext:
    """One scenario being checked. Passes only report, and none may assume that another has passed."""

    scenario: Scenario
    written: MergedSource
    findings: list[Finding] = field(default_factory=list)
    shared: dict[type, Any] = field(default_factory=dict)
    """Cached analyses shared between passes (`Reachability.of`)."""
    overrides: tuple[str, ...] = field(default=(), kw_only=True)
    """The `--set` values that the scenario was loaded with."""
    layers: tuple[Layer, ...] = field(default=(), kw_only=True)
    """The files of the `extends` chain, base first."""
    own: MergedSource | None = field(default=None, kw_only=True)
    """What the scenario itself writes."""
    is_valid: bool = field(default=False, kw_only=True)
    """Whether the scenario can be built."""
    load_unchanged: Callable[[], Scenario] | None = field(default=None, kw_only=True)
    """Loads the scenario whose history is the record, if there is one."""
    is_examined: Callable[[str], bool] | None = field(default=None, kw_only=True)
    """Selects the files whose entries are examined, where findings about the others would be thrown away."""
    _rows: dict[str, tuple[Instruction, ...]] = field(default_factory=dict)

    @cached_property
    def examined(self) -> set[KeyPath] | None:
        """The sections, and the entries with their sections, to which the examined files write. None stands for all."""
        if (is_examined := self.is_examined) is None:
            return None
        written = self.written
        entries = [(section, name) for section, part in written.data.items() if isinstance(part, dict) for name in part]
        paths = {*written.origins, *entries, *((section,) for section in written.data)}
        chosen = {id(document) for document in written.documents() if any(map(is_examined, document.file_names()))}
        return {path[:depth] for path in paths if id(written.origin(path)[0]) in chosen for depth in (1, 2)}

    def examines(self, *path: str) -> bool:
        """Return whether a section, or an entry of it, is examined."""
        return self.examined is None or path in self.examined

    @cached_property
    def events(self) -> dict[str, EventEntry]:
        """The examined events. Any other counts as one that may happen."""
        return {name: event for name, event in self.scenario.events.items() if self.examines("events", name)}

    @property
    def named(self) -> str:
        """The scenario's name in a command: its id if it is shipped, otherwise its archive, folder or file."""
        file = Path(self.written.where(()).rpartition(" line ")[0])
        path = find_archive(file) or (file.parent if file.name == MAIN_FILE else file)
        return path.name if path.resolve().parent == scenario_folder().resolve() else str(path)

    @property
    def is_what_if(self) -> bool:
        """Whether the scenario changes another's history, and has no record of its own."""
        return self.own is not None and "extends" in self.own.data and "reference" not in self.own.data

    def command(self, name: str, event: str, seed: int) -> str:
        """Return the command line of `name` that examines an event in the same run as the check did."""
        overrides = [word for override in self.overrides for word in ("--set", override)]
        return command_line(["article4", name, self.named, event, "--seed", str(seed), *overrides])

    @cached_property
    def names(self) -> Names:
        """The names of the scenario."""
        return Names.of(self.scenario)

    @cached_property
    def conditions(self) -> dict[tuple[str, str], list[Instruction]]:
        """The compiled rows of every valid condition, by event and key."""
        lookup = Lookup(self.scenario, self.names)
        found = {}
        for name, event in self.events.items():
            for key, text in conditions_of(event):
                before = len(lookup.missteps)
                if text is not None:
                    rows = compile_condition(text, lookup, ("events", name, *key.split(".")))
                    if len(lookup.missteps) == before:
                        found[name, key] = rows
        return found

    def rows(self, text: str) -> tuple[Instruction, ...]:
        """Compile a valid condition. Results are cached, since many events share conditions."""
        if text not in self._rows:
            self._rows[text] = tuple(compile_condition(text, Lookup(self.scenario, self.names), ()))
        return self._rows[text]

    @cached_property
    def mappings(self) -> Mappings:
        """Every mapping in the data. There can be tens of thousands, so use this only when there is something to report."""
        return _mappings_in((), self.written.data, [])

    @cached_property
    def of_all_events(self) -> Mappings:
        """Every mapping within the events."""
        return _mappings_in(("events",), self.written.data.get("events", []), [])

    @cached_property
    def of_events(self) -> Mappings:
        """Every mapping within the examined events."""
        if self.examined is None:
            return self.of_all_events
        return _mappings_in(("events",), {name: self.written.value(("events", name)) for name in self.events}, [])

    @cached_property
    def gathered(self) -> Gathered:
        """The values that the passes need from all the data."""
        found = Gathered([], [], [], [], [])
        found.add([], self.written.data.items())
        return found

    @cached_property
    def readings(self) -> dict[tuple[str, str], list[Use]]:
        """The paths where each flag and variable is read, by type and name."""
        found: dict[tuple[str, str], list[Use]] = {}
        for path, text in self.gathered.with_brackets:
            for sort, name in _READING.findall(text):
                found.setdefault((sort, name), []).append(Use(path, _event_of(path)))
        return found

    @cached_property
    def writings(self) -> dict[tuple[str, str], list[Use]]:
        """Where each flag and variable is set or shifted."""
        found: dict[tuple[str, str], list[Use]] = {}
        for path, mapping in self.gathered.changes:
            for sort in OWN:
                if isinstance(mapping.get(sort), str):
                    found.setdefault((sort, mapping[sort]), []).append(Use((*path, sort), _event_of(path)))
        for name in self.scenario.clauses:  # the council sets it
            found.setdefault(("variable", name), []).append(Use(("clauses", name), None))
        return found

    def may_change(self, quantity: str, state: str | None) -> bool:
        """Return whether a `shift` or `set` names a quantity of a state. On a card, a word such as `me` may be any state."""
        named = (str(mapping[quantity]) for _, mapping in self.gathered.changes if quantity in mapping)
        return any(one == state or one not in self.scenario.states for one in named)

    def tell(
        self,
        key: str,
        path: KeyPath,
        message: str,
        hint: str | None = None,
        *,
        confidence: str = LIKELY,
        severity: Literal["error", "warning"] = "warning",
        about: KeyPath = (),
        because: KeyPath | None = None,
        at_key: bool = False,
        inside: tuple[str, int] | None = None,
    ) -> None:
        """Report a finding, prefixed with its path. `inside` is the text at the path and the offset that it refers to."""
        fault = self.written.fault(key, path, f"{dotted(path)}: {message}", hint, at_key=at_key, severity=severity)
        if inside is not None:
            fault = replace(fault, place=ScriptError(key, path, message, None, *inside).fault(self.written).place)
        self.findings.append(Finding(fault, confidence, about, because))


def conditions_of(event: EventEntry) -> Iterator[tuple[str, str | None]]:
    """Yield (key, text) for each condition of an event. The text is None if it is not given."""
    yield "when", event.when
    if isinstance(event.hazard, RateEntry):
        yield "hazard.if", event.hazard.condition
    yield "if", event.requires


def _event_of(path: KeyPath) -> str | None:
    """Return the id of the event that a path belongs to, or None."""
    return str(path[1]) if len(path) > 1 and path[0] == "events" else None
