"""What a scenario's events and cards name, change and depend on, and the thread to which each belongs."""

import re
from collections import Counter
from collections.abc import Iterator
from typing import Any, NamedTuple

from sim.game.article.items import Collector, Item
from sim.game.article.timeline import Timeline
from sim.rules.vocab import kinds
from sim.scenario.models.effects import EffectBody, bodies, choice_in, unconditional

OPEN_CRISIS = re.compile(r"(?<!not )crisis_open\(([\w-]+)\)")
IDENTIFIER = re.compile(r"[\w-]+")


class Links(NamedTuple):
    """The id of an event or card, the ids on which it depends, and the values in the effects that it had."""

    name: str
    reads: set[str]
    writes: set[str]


class ScriptIndex:
    """Answers questions about scripted events by index. An index that the scenario lacks has empty answers."""

    def __init__(self, timeline: Timeline, collector: Collector) -> None:
        """Note which threads use each flag, variable and event."""
        self.timeline, self.collector, self.entry = timeline, collector, collector.narratives.entry
        scenario = timeline.scenario
        self.threads = scenario.threads or collector.narratives.installed.threads
        self._users = {name: Counter[str]() for name in (*scenario.flags, *scenario.variables, *scenario.events)}
        self._links: dict[object, Links] = {}
        for event, name in enumerate(timeline.names.events):
            if (thread := self.listed_thread(name)) and not self.threads[thread].minor:
                for used in self.named_by(event) & self._users.keys():
                    self._users[used][thread] += 1

    def effects(self, event: int) -> frozenset[str]:
        """Return the keys of an event's effects, with those of all its options."""
        return self.collector.effects[event] if 0 <= event < len(self.collector.effects) else frozenset()

    def applied(self, item: Item) -> list[EffectBody]:
        """Return the certain effects of an item's event or, for a choice, of the option that was taken."""
        if (entry := self.entry(item.event)) is None:
            return []
        if item.kind == kinds.E_CHOSEN and (choice := choice_in(entry.do)) is not None:
            return list(bodies(unconditional(list(choice.options.values())[item.first["detail"]].do)))
        return [body for effect in unconditional(entry.do) if (body := effect.body()).key != "choice"]

    def proposals(self, item: Item) -> set[str]:
        """Return the levels of clauses that an item puts to the council, as `clause/index`."""
        clauses = self.timeline.scenario.clauses
        tabled = (body.model_dump() for body in self.applied(item) if body.key == "propose_clause")
        return {f"{one['clause']}/{list(clauses[one['clause']].levels).index(one['level'])}" for one in tabled}

    def named_by(self, event: int) -> set[str]:
        """Return the ids and other values in an event's effects, with the event and the open crises that it depends on."""
        if (entry := self.entry(event)) is None:
            return set()
        values = strings(entry.model_dump(mode="json", include={"do", "crisis", "after", "on"}, exclude_unset=True))
        return {self.timeline.names.events[event], *values, *OPEN_CRISIS.findall(f"{entry.when} {entry.requires}")}

    def states_in(self, named: set[str]) -> set[int]:
        """Return the indices of the states among some ids."""
        return {place for place, state in enumerate(self.timeline.names.states) if state in named}

    def changing_leader(self, event: int) -> list[int]:
        """Return the states whose leader an event may replace."""
        effects = bodies(unconditional(entry.do)) if (entry := self.entry(event)) is not None else ()
        return [self.timeline.names.state(one.model_dump()["state"]) for one in effects if one.key in ("leader", "leader_exit")]

    def links(self, item: Item) -> Links:
        """Return what an item's event or card depends on and changes."""
        key = (item.serial, item.card and (item.card.card, item.card.answer))
        if key not in self._links:
            self._links[key] = self._read_links(item)
        return self._links[key]

    def _read_links(self, item: Item) -> Links:
        if (card := item.card) is not None:
            name = card.card
            causes = card.situation.model_dump(mode="json", include={"when", "trigger", "after", "on"}, exclude_unset=True)
            effects = [card.entry.model_dump(mode="json", include={"works" if card.has_worked else "fails"}, exclude_unset=True)]
        elif (entry := self.entry(item.event)) is not None:
            name = self.timeline.names.events[item.event]
            causes = entry.model_dump(mode="json", include={"when", "requires", "after", "on"}, exclude_unset=True)
            effects = [one.model_dump(mode="json", exclude_unset=True) for one in self.applied(item)]
        else:
            return Links("", set(), set())
        return Links(name, set(IDENTIFIER.findall(" ".join(strings(causes)))), set(strings(effects)))

    def listed_thread(self, name: str) -> str:
        """Return the first thread that includes an id, or ""."""
        return next((key for key, thread in self.threads.items() if name and thread.has(name)), "")

    def is_minor(self, item: Item) -> bool:
        """Return whether the author has put an item's event into a minor thread."""
        thread = self.listed_thread(self.links(item).name)
        return bool(thread) and self.threads[thread].minor

    def thread(self, item: Item) -> str:
        """Return the thread that lists an item, or else the one whose flags, variables and events it uses, or ""."""
        name, reads, writes = self.links(item)
        if listed := self.listed_thread(name):
            return "" if self.threads[listed].minor else listed
        users = (self._users[used] for used in sorted((reads | writes) & self._users.keys()))
        votes = Counter(thread for one in users if len(one) == 1 for thread in one)  # what several threads use says nothing
        return max(votes, key=lambda thread: votes[thread], default="")


def strings(value: Any, skip: str = "") -> Iterator[str]:
    """Yield the strings in nested lists and mappings, except those under the key `skip`."""
    if isinstance(value, str):
        yield value
    elif isinstance(value, dict | list):
        for one in (one for key, one in value.items() if key != skip) if isinstance(value, dict) else value:
            yield from strings(one, skip)
