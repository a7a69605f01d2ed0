"""What sets the two runs of a pair apart, and which states, organisations and quantities each such difference can act on."""

import re
from collections.abc import Iterator, Sequence
from typing import Any, NamedTuple

from sim.experiments.comparison.changes import Change, changed_events, scenario_changes
from sim.experiments.comparison.milestones import COURSE, CRISIS, DEFEAT, EVENT, GOVERNMENT, HELP, Milestone, MilestoneReader
from sim.scenario.models.effects import bodies
from sim.scenario.models.schema import EventEntry
from sim.scenario.validation.risks import leader_change

WORD = re.compile(r"[A-Za-z0-9-]+")
AFTERMATH = 366
"""Days for which a crisis, an answer to it or a ceasefire is taken to act. Everything else acts on its own day."""
OPTION_WORDS = {
    "--agents": ("vote", "appeal", "tie", "attack"), "--crises": ("crises",), "--from": ("crises", "vote", "appeal", "tie"),
    "--uncertain": ("vote", "appeal", "tie", "attack", "hold"),
}  # fmt: skip
"""The decisions on which an option of the command acts, named as the parameters of these decisions are."""
EXPLAINED_AS = {"disputes": "disputed"}


class Reach(NamedTuple):
    """What a difference can act on."""

    ids: frozenset[str]
    """The states, organisations, flags and the like that it names."""
    effects: frozenset[str] = frozenset()
    """The keys of its scripted effects."""
    days: int = 1
    series: frozenset[tuple[str, frozenset[str]]] = frozenset()
    """The quantities, each with some of its arguments, that leave their dated series. These drift apart later."""
    subject: str = ""
    """The state whose government it changes."""
    is_fall: bool = False


class Edit(NamedTuple):
    """A change of anything but an event. It holds from the first day."""

    text: str
    words: frozenset[str]
    is_general: bool
    """Whether it applies to every state, as a parameter does."""


class TheChange:
    """The differences between the definitions of two scenarios.

    Args:
        readers: The baseline's and the other scenario's.
        options: The differences between the options of their batches.
    """

    def __init__(self, readers: Sequence[MilestoneReader], options: Sequence[Change] = ()) -> None:
        self.readers = readers
        scenarios = [reader.start.scenario for reader in readers]
        changes = scenario_changes(*scenarios)
        self.events = dict.fromkeys(changed_events(*scenarios), "")
        """The description of each event that was added, removed, cancelled or redefined."""
        shared = (name for name in self.events if all(name in scenario.events for scenario in scenarios))
        effects = {name: [(one.events[name].do, one.events[name].crisis) for one in scenarios] for name in shared}
        self.with_other_effects = {name for name, (before, after) in effects.items() if before != after}
        """The events that do something else when they happen."""
        self.edits = [Edit(one.text, frozenset(OPTION_WORDS.get(one.path, ())), True) for one in options]
        for change in changes:
            section, name, *_ = *change.path.split("."), ""
            if section == "events":
                self.events[name] = self.events.get(name) or change.text
            else:
                words = {
                    change.path,
                    *change.path.split("."),
                    *WORD.findall(change.path if section == "parameters" else change.text),
                }
                if section in ("states", "organisations"):  # it may list others, such as neighbours, but does not change them
                    words -= {one for scenario in scenarios for one in (*scenario.states, *scenario.organisations)} - {name}
                self.edits.append(Edit(change.text, frozenset(words), section in ("parameters", "hazards")))
        self._reaches: dict[str, Reach] = {}

    def describe(self, event: str) -> str:
        """Return the first step of a path that begins with a changed event."""
        return self.events[event] or f"Cancelled: event {event}"

    def edit(self, words: Sequence[str], ids: Sequence[str] = ()) -> str | None:
        """Return the description of an edit that has one of `words`, and concerns one of `ids` or every state."""
        fitting = (one for one in self.edits if one.is_general or not ids or not one.words.isdisjoint(ids))
        return next((one.text for one in fitting if not one.words.isdisjoint(words)), None)

    def reach_of(self, milestone: Milestone, side: int) -> Reach:
        """Return what a milestone of the baseline (0) or of the other scenario (1) can act on."""
        if milestone.key[0] == EVENT:
            return self.reach_of_event(milestone.event)
        reader, row = self.readers[side], milestone.row
        ids = {*milestone.key, *(reader.names.states[one] for one in (row.who, row.whom) if one >= 0)} if row else set()
        if milestone.key[0] in (CRISIS, HELP, DEFEAT):
            return Reach(frozenset({*ids, *reader.names.organisations}), days=AFTERMATH)
        if milestone.key[0] == COURSE:
            own = frozenset(milestone.key[1:2])
            return Reach(own, series=frozenset({("affinity", own), ("democracy", own)}))
        if milestone.key[0] == GOVERNMENT:
            ids |= {*(reader.start.scenario.patrons or ()), *reader.names.organisations}
            return Reach(frozenset(ids), subject=milestone.key[1], is_fall=milestone.key[2] == "fall")
        return Reach(frozenset(ids))

    def reach_of_event(self, name: str) -> Reach:
        """Return what a scripted event can act on, in either scenario."""
        if name not in self._reaches:
            entries = [entry for reader in self.readers if (entry := reader.start.scenario.events.get(name)) is not None]
            effects = [body for entry in entries for body in (*bodies(entry.do), *filter(None, [entry.crisis]))]
            ids = {word for body in effects for word in _words(body.model_dump(mode="json", by_alias=True))}
            keys = frozenset(getattr(type(body), "key", "crisis") for body in effects)
            if "crisis" in keys:
                ids.update(self.readers[0].names.organisations)
            series = frozenset(one for entry in entries for one in self._explained(entry))
            reach = Reach(frozenset(ids), keys, 1 if keys.isdisjoint(("crisis", "ceasefire")) else AFTERMATH, series)
            if leader := next(filter(None, map(leader_change, entries)), None):
                reach = reach._replace(subject=leader.state, is_fall=leader.how in ("ousted", "deposed"))
            self._reaches[name] = reach
        return self._reaches[name]

    def _explained(self, entry: EventEntry) -> Iterator[tuple[str, frozenset[str]]]:
        disputes = {name: one for reader in self.readers for name, one in reader.start.scenario.disputes.items()}
        for key, subjects in entry.explains.model_dump(mode="json").items() if entry.explains is not None else ():
            for subject in subjects or ():
                ids = disputes[subject].between if key == "disputes" and subject in disputes else _words(subject)
                yield EXPLAINED_AS.get(key, key), frozenset(ids)


def _words(data: Any) -> Iterator[str]:
    """Yield the keys and texts in some JSON values."""
    if isinstance(data, str):
        yield data
    elif isinstance(data, (dict, list)):
        for item in [*data, *data.values()] if isinstance(data, dict) else data:
            yield from _words(item)
