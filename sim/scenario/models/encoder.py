"""Support for script compilation: instruction rows, errors without a source location yet, and id lookup."""

from collections.abc import Iterable
from dataclasses import dataclass, field, replace
from typing import NamedTuple

from sim.rules.vocab import kinds, law
from sim.rules.world.law import CLAUSE, FIRST_GENERAL
from sim.rules.world.tables.quantities import (
    ASK,
    BASE,
    CASE,
    CHARTER_CLAUSE,
    EVENT,
    FLAG,
    MATTER,
    MOTION,
    ORGANISATION,
    PIECE,
    PLACE,
    RESOURCE_SORTS,
    STATE,
    UNIT,
    VARIABLE,
)
from sim.scenario.errors import Diagnostic, declare_or_use, did_you_mean, quote
from sim.scenario.models.event_search import suggest_event
from sim.scenario.models.places import named_places, place_number
from sim.scenario.models.protocols import NameIndex, ScenarioView
from sim.scenario.reader.document import KeyPath
from sim.scenario.reader.merged_source import MergedSource

VOCABULARIES = {MATTER: kinds.MATTERS, CASE: law.CASES, CHARTER_CLAUSE: tuple(one.name for one in CLAUSE[:FIRST_GENERAL])}
"""The argument types whose values are the same in every scenario."""
SORTS = (STATE, ORGANISATION, EVENT, FLAG, VARIABLE, BASE, UNIT, PIECE, *RESOURCE_SORTS)
"""The types of id that a condition or an effect can refer to."""
ENDING = "ending"
"""The argument type of `ending(...)`, which is expanded when it is compiled."""
FACT = "fact"
"""Likewise for `fact(...)`."""


def plural(sort: str) -> str:
    """Return the name of the list that holds the ids of a type."""
    return RESOURCE_SORTS.get(sort, f"{sort}s")


class Instruction(NamedTuple):
    """One instruction (`sim.rules.world.tables.script.INSTRUCTIONS`)."""

    op: int
    a: int = 0
    b: int = 0
    c: int = 0
    x: float = 0.0
    y: float = 0.0


class ScriptError(NamedTuple):
    """A script error before it has a source location: its code, key path, message and offset in the expression text."""

    key: str
    path: KeyPath
    message: str
    suggestion: str | None = None
    text: str | None = None
    offset: int = 0

    def fault(self, written: MergedSource) -> Diagnostic:
        """Return the located diagnostic. The column points into the expression if that is on a single line of the file."""
        found = written.fault(self.key, self.path, self.message, self.suggestion)
        if self.text is None or found.place is None or found.source_line is None:
            return found
        begin = found.source_line.find(self.text, found.place.column - 1)
        if begin < 0:
            return found
        place = found.place._replace(column=begin + 1 + min(self.offset, len(self.text)))
        return replace(found, place=place)


@dataclass
class Lookup:
    """Resolves a scenario's ids and collects the errors found."""

    scenario: ScenarioView
    names: NameIndex
    missteps: list[ScriptError] = field(default_factory=list)
    aliases: dict[tuple[str, str], str] = field(default_factory=dict)
    """Ids by (type, name that stands for them), such as a card's `me`."""
    history_calls: list[tuple[str, ...]] | None = None
    """The calls of history functions so far, each a name and its arguments; None where they cannot be used."""

    def known(self, sort: str) -> tuple[str, ...]:
        """Return all ids of a type (`state`, `organisation`, `event`, `base`, `unit`, `piece`, `variable`, `flag`)."""
        if sort in VOCABULARIES:
            return VOCABULARIES[sort]
        if sort == PLACE:
            return named_places(self.scenario)
        if sort == FLAG:
            return tuple(self.scenario.flags)
        if sort == VARIABLE:
            return tuple(self.scenario.variables)
        if sort == ENDING:
            return tuple(self.scenario.endings)
        if sort == FACT:
            return tuple(self.scenario.facts)
        if sort in (ASK, MOTION):
            return tuple(getattr(self.scenario.calendar, plural(sort), ()))
        return tuple(getattr(self.names, plural(sort)))

    def neighbours(self, state: str) -> tuple[str, ...]:
        """Return a state's land neighbours in file order. A border declared by either side counts."""
        states, state = self.scenario.states, self.aliases.get((STATE, state), state)
        return tuple(other for other, entry in states.items() if other in states[state].neighbours or state in entry.neighbours)

    def number(self, sort: str, name: str) -> int:
        """Return the index of an id, or -1 if it is unknown."""
        name = self.aliases.get((STATE if sort == PIECE else sort, name), name)
        if sort == PLACE:
            return place_number(self.scenario, name)
        if sort in (ENDING, FACT, ASK, MOTION) or sort in VOCABULARIES:
            known = self.known(sort)
            return known.index(name) if name in known else -1
        if sort in (FLAG, VARIABLE):
            return self.names.variable(name) if name in self.known(sort) else -1
        return self.names.place(plural(sort), name) if self.names.knows(plural(sort), name) else -1

    def place(self, sort: str, name: str | None, path: KeyPath) -> int:
        """Return the index of an id given at a path, or -1 for None. An unknown id is recorded as an error."""
        if name is None:
            return -1
        place = self.number(sort, name)
        if place < 0:
            self.missteps.append(self.unknown((sort,), name, path))
        return place

    def unknown(self, sorts: Iterable[str], name: str, path: KeyPath, text: str | None = None, offset: int = 0) -> ScriptError:
        """Return the error for a name that is not an id of any of the given types."""
        sorts = tuple(sorts)
        candidates = [candidate for sort in sorts for candidate in self.known(sort)]
        message = f"there is no {' or '.join(sorts)} {quote(name)}"
        other = next((sort for sort in SORTS if sort not in sorts and self.number(sort, name) >= 0), None)
        article = "an" if other and other[0] in "aeiou" else "a"
        meant = (suggest_event(name, self.scenario.events) if EVENT in sorts else None) or did_you_mean(name, candidates)
        hint = f"{name} is {article} {other}" if other else self._called(sorts, name) or meant
        if STATE in sorts and name in self.scenario.groups:
            hint = f"{name} is a group: " + (
                f"write any({name}, …) or all({name}, …) about `it`" if text else "name one of its states here"
            )
        elif sorts == (PLACE,):
            hint = hint or "declare it under a state's `towns`, or under the `places` of a crisis"
        if hint is None and all(sort in (*SORTS, ENDING, FACT) for sort in sorts):
            sections = ["map.pieces" if sort == PIECE else plural(sort) for sort in sorts]
            hint = declare_or_use(sections, () if EVENT in sorts else candidates)  # events include hidden ones
        return ScriptError(f"unknown-{sorts[0]}", path, message, hint, text, offset)

    def _called(self, sorts: Iterable[str], name: str) -> str | None:
        """Suggest the id for a display name (`write FER` for Ferrara), or return None."""
        called = {
            "state": {one: entry.name for one, entry in self.scenario.states.items()},
            "organisation": {one: entry.name for one, entry in self.scenario.organisations.items()},
        }
        for sort in sorts:
            for one, texts in called.get(sort, {}).items():
                if name.casefold() in (text.casefold() for text in texts.values()):
                    return f"write {one}"
        return None

    def options(self, event: str) -> tuple[str, ...]:
        """Return the option ids of an event's choice in order, or an empty tuple if it has no choice."""
        entry = self.scenario.events.get(event)
        for effect in entry.do if entry is not None else ():
            found = getattr(effect.body(), "options", None)
            if effect.key() == "choice" and found is not None:
                return tuple(found)
        return ()
