"""Follow who is secretary general of each organisation in a run. The model itself knows only the holder's country."""

from collections import Counter
from collections.abc import Iterator

import numpy as np

from sim.narration.invented_names import Name, NameInventor, spell
from sim.narration.sentences import EventContext
from sim.rules.vocab import kinds
from sim.rules.world.layout import World
from sim.scenario.models.effects import bodies, unconditional
from sim.scenario.models.effects.organisations import Office
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.utils.language.messages import translatable
from sim.utils.language.translation import translate

APPOINTED = translatable((
    "{organisation} appoints {name} of {who} as secretary general",
    "{organisation} appoints {name} of {who} to succeed {former} as secretary general",
), context="chronicle")  # fmt: skip
"""Templates for an appointment without and with a named predecessor."""


class Secretaries:
    """The secretary general of each organisation, named by an `office` effect or from the organisation's `secretaries`."""

    def __init__(self, scenario: Scenario, names: Names, inventor: NameInventor, world: World | None = None) -> None:
        """Begin on the scenario's first day, or with the tables `world` of a later one."""
        self.scenario, self.names, self.inventor = scenario, names, inventor
        self.entries = [scenario.organisations[code] for code in names.organisations]
        first = [names.state(entry.secretary) for entry in self.entries]
        self.holders: list[int] = first if world is None else world.organisations["secretary"][: len(first)].tolist()
        """The state from which each organisation's secretary general comes, or -1."""
        self.served: Counter[tuple[int, int]] = Counter()
        """How many candidates of a state have held the office, by organisation and state."""
        self.announced: dict[tuple[int, int, int], Name | None] = {}
        """The names that events have given, by day, organisation and state."""
        day = scenario.span.first.toordinal()
        self.current = [self._next_candidate(index, state, day) for index, state in enumerate(self.holders)]
        if world is not None:
            fired = np.flatnonzero(world.events["fired"][: len(names.events)]).tolist()
            for event in sorted(fired, key=lambda event: int(world.events["last_day"][event])):
                self._note_event(event, day)

    def follow(self, context: EventContext) -> str:
        """Note a row of the chronicle. Return its sentence if it appoints a named secretary general, or else ""."""
        row = context.row
        if row.kind == kinds.E_HAPPENED and 0 <= row.subject < len(self.names.events):
            self._note_event(int(row.subject), int(row.day))
        if row.kind != kinds.E_SECRETARY:
            return ""
        day, organisation, state = int(row.day), int(row.organisation), int(row.who)
        former, self.holders[organisation] = self.name_of(organisation, context.language), state
        announced = self.announced.pop((day, organisation, state), None)
        self.current[organisation] = announced or self._next_candidate(organisation, state, day)
        if not (name := self.name_of(organisation, context.language)):
            return ""
        called = context.names.called(organisation, day, context.language)
        values = {"organisation": called, "name": name, "who": context.state(state), "former": former}
        return translate(APPOINTED[bool(former)], context.language, **values)

    def name_of(self, organisation: int, language: str) -> str:
        """Return the name of an organisation's present secretary general, or "" if it is not known."""
        return spell(self.current[organisation], language)

    def _note_event(self, event: int, day: int) -> None:
        """Note the names in an event. The engine logs no appointment if the office stays with the same state."""
        for body in self._appointments(event):
            organisation, state = self.names.organisation(body.organisation), self.names.state(body.to)
            is_certain = body in bodies(unconditional(self.scenario.events[self.names.events[event]].do))
            if state == self.holders[organisation] and not is_certain:
                self.current[organisation] = None if body.name else self.current[organisation]
            elif state == self.holders[organisation]:
                self.current[organisation] = body.name or self.current[organisation]
            else:
                self.announced[day, organisation, state] = body.name

    def _appointments(self, event: int) -> Iterator[Office]:
        effects = bodies(self.scenario.events[self.names.events[event]].do)
        return (body for body in effects if isinstance(body, Office) and body.office == "secretary")

    def _next_candidate(self, organisation: int, state: int, day: int) -> Name | None:
        """Return a state's next listed candidate, or an invented one. Without any list the office has no names."""
        lists = self.entries[organisation].secretaries
        if state < 0 or not lists:
            return None
        code, turn = self.names.states[state], self.served[organisation, state]
        self.served[organisation, state] += 1
        return lists[code][turn] if turn < len(lists.get(code, ())) else self.inventor.invent(code, day)
