"""Turn what an author writes about the ruler in office into the effect `character`.

That is a `character` under a state's `government`, and a `leader` that gives one and names nobody new.
"""

import re
from collections.abc import Mapping, Sequence
from datetime import date, timedelta
from typing import Any

from sim.rules.world.succession import ONE_UPHEAVAL
from sim.scenario.models.card_logic.card_events import PREFIX
from sim.scenario.models.effects import Choice, EffectEntry, bodies
from sim.scenario.models.effects.diplomacy import Character, Leader, LeaderExit
from sim.scenario.models.effects.entry import entry_of
from sim.scenario.models.schema import EventEntry, Scenario

TELLS_OF_SUCCESSION = re.compile(
    r"\b(coup|putsch|junta|revolution|election|elected|succe(eds|ssor|ssion)|oust(s|ed)?|overthr\w+|toppl\w+|depos(es?|ed)|"
    r"replac(es?|ed)|dies|death|resigns|steps down|(takes?|seizes?|comes? to|wins?) (power|office|over)|"
    r"new (\w+ )?(leader|ruler|president|government))\b",
    re.IGNORECASE,
)


def with_sitting_rulers(scenario: Scenario) -> Scenario:
    """Return the scenario with the effect `character` wherever the ruler in office is meant."""
    events = {}
    for state, entry in scenario.states.items():
        if entry.government.character is not None and (name := f"{state}-character") not in scenario.events:
            effect = {Character.key: {"state": state, "to": entry.government.character}}
            events[name] = EventEntry.model_validate({"at": max(scenario.first_day, entry.appears or date.min), "do": [effect]})
    for name, event in scenario.events.items():
        if any(type(body) is Leader and body.character for body in bodies(event.do)):
            events[name] = event.model_copy(update={"do": _as_meant(scenario, name, event.do, [])})
    return scenario.model_copy(update={"events": scenario.events | events}) if events else scenario


def _as_meant(
    scenario: Scenario, name: str, effects: Sequence[EffectEntry], titles: list[Mapping[Any, str]]
) -> list[EffectEntry]:
    """Return the effects of an event or of an option in it, given the titles of that option and its choice."""
    meant = []
    for effect in effects:
        body = effect.body()
        if isinstance(body, Choice):
            options = {
                id: one.model_copy(update={"do": _as_meant(scenario, name, one.do, [body.title, one.title])})
                for id, one in body.options.items()
            }
            body = body.model_copy(update={"options": options})
        elif isinstance(body, Leader) and body.character and _is_in_office(scenario, name, body, titles):
            body = Character(state=body.state, to=body.character)
        meant.append(effect if body is effect.body() else entry_of(body, effect.guard))
    return meant


def _is_in_office(scenario: Scenario, name: str, leader: Leader, titles: list[Mapping[Any, str]]) -> bool:
    """Return whether the `leader` of an event is the one who rules already: by name, or because nothing speaks of another."""
    event, state = scenario.events[name], leader.state
    if leader.model_fields_set - {"state", "character", "name", "born"} or state not in scenario.states:
        return False
    earlier = [one for one in scenario.events.values() if one is not event and one.at and event.at and one.at <= event.at]
    changes = [body for one in sorted(earlier, key=lambda one: one.at or date.min) for body in _changes(one, state)]
    latest = changes[-1] if changes else None
    if leader.name is not None:
        sitting = latest.name if isinstance(latest, Leader) else None if latest else scenario.states[state].government.leader
        is_namesake = not {*leader.name.values()}.isdisjoint((sitting or {}).values())
        return is_namesake and event.at is not None and _is_as_written(scenario, name)
    if leader.born is not None or (isinstance(latest, LeaderExit) and latest.vacancy is None):
        return False
    near = [event, *([scenario.events[event.after]] if event.after in scenario.events else [])]
    if any(isinstance(body, LeaderExit) for one in near for body in _changes(one, state)):
        return False
    texts = [name, event.after or "", event.when or "", event.requires or "", str(event.on or "")]
    texts += [text for title in (*titles, *(one.title or {} for one in near)) for text in title.values()]
    near += [one for one in earlier if _lasts_until(one) >= (event.at or date.min)]
    is_shaken = any(one.crisis and one.crisis.kind in ("coup", "unrest") and one.crisis.target == state for one in near)
    return not is_shaken and not TELLS_OF_SUCCESSION.search(re.sub(r"[_-]", " ", " ".join(texts)))


def _is_as_written(scenario: Scenario, name: str) -> bool:
    """Return whether no change of ruler before an event is switched off, or added to the record."""
    recorded, day = scenario.reference and scenario.reference.script, scenario.events[name].at or date.max
    return not any(
        str(event.requires).lower() == "false" or (recorded and id not in recorded)
        for id, event in scenario.events.items()
        if id != name and (event.at or date.min) < day and any(isinstance(body, Leader | LeaderExit) for body in bodies(event.do))
        if not id.startswith(PREFIX)
    )


def _changes(event: EventEntry, state: str) -> list[Leader | LeaderExit]:
    return [body for effect in event.do if isinstance(body := effect.body(), Leader | LeaderExit) and body.state == state]


def _lasts_until(event: EventEntry) -> date:
    """Return the last day of a dated event's crisis."""
    return (event.crisis and event.crisis.until) or (event.at or date.min) + timedelta(days=ONE_UPHEAVAL)
