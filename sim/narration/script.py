"""Scenario lookups for the chronicle: what event titles already cover, and what territory a crisis is about."""

import numpy as np

from sim.narration.outcomes import ending_of
from sim.rules.vocab import kinds
from sim.rules.world.layout import World
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects import EFFECTS, bodies, unconditional
from sim.scenario.models.effects.crises import War
from sim.scenario.models.effects.diplomacy import Recognition, WarEffort
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import EventEntry, Scenario
from sim.utils.language.alphabet import ALPHABET

BRINGS = {body.key: body.brings for body in EFFECTS if body.brings}
"""For each scripted effect, the event kinds that it emits and that the event's title already covers."""
NAMES_ITSELF = tuple(body.key for body in EFFECTS if body.names_itself)
"""Effects that get their own line, with the event's title serving as a name or heading."""
WITHOUT_FIGHT = (kinds.DISASTER, kinds.TRAFFICKING)
"""Kinds of crisis that set no state against another, even if they come from one."""


def effects_of(scenario: Scenario, names: Names) -> list[frozenset[str]]:
    """Return the effect keys of each event, by event index. One with an `if`, which no title can cover, is `if KEY`."""
    keys = {name: {type(body).key for body in bodies(unconditional(event.do))} for name, event in scenario.events.items()}
    for name, event in scenario.events.items():
        keys[name] |= {f"if {effect.key()}" for effect in event.do if effect.guard is not None}
        if event.crisis is not None or is_fought_abroad(event):
            keys[name].add("crisis")
    return [frozenset(keys.get(name, ())) for name in names.events]


def is_fought_abroad(event: EventEntry) -> bool:
    """Return whether an event opens a war `in` a country other than its target's."""
    crises = (body.as_crisis() if isinstance(body, War) else body for body in (event.crisis, *bodies(event.do)))
    return any(isinstance(one, CrisisEffect) and one.country not in (None, one.target) for one in crises)


def crises_off_land(scenario: Scenario, names: Names) -> dict[int, bool]:
    """Map the index of each event whose crisis is outside treaty territory to whether its border is delimited."""
    crises = {name: event.crisis for name, event in scenario.events.items() if event.crisis is not None}
    abroad = {names.event(name): False for name, event in scenario.events.items() if is_fought_abroad(event)}
    return {names.event(name): crisis.delimited for name, crisis in crises.items() if not crisis.treaty_territory} | abroad


def is_off_map(scenario: Scenario, names: Names, world: World, serial: int) -> bool:
    """Return whether a crisis is an insurgency in a country that the scenario lacks. Its target's towns only stand in for it."""
    event = int(world.crises["event"][world.crises["serial"] == serial].max(initial=-1))
    crisis = scenario.events[names.events[event]].crisis if 0 <= event < len(names.events) else None
    if crisis is None or crisis.kind != "insurgency":
        return False
    return not (crisis.treaty_territory or crisis.aggressor or crisis.country or crisis.places)


def counterattacks(scenario: Scenario, names: Names) -> set[int]:
    """Return the indices of the events whose crisis is part of a war that its target began."""
    return {names.event(name) for name, event in scenario.events.items() if event.crisis and event.crisis.self_inflicted}


def narrated_wars(scenario: Scenario, names: Names, world: World) -> list[frozenset[int]]:
    """Return the parties of the wars that go on without a crisis.

    Two states are in such a war if the scenario has a counterattack between them, an event without a crisis has set the
    `war_effort` of both, and both are still engaged.
    """
    crises = (event.crisis for event in scenario.events.values() if event.crisis and event.crisis.self_inflicted)
    pairs, wars = [{one.target, attacker_of(scenario, one)} for one in crises], []
    for name, event in scenario.events.items() if pairs else ():
        effects = [*bodies(event.do)] if event.crisis is None and world.events["fired"][names.event(name)] else []
        engaged = {one.state for one in effects if isinstance(one, WarEffort)}
        if engaged in pairs and not any(isinstance(one, War | CrisisEffect) for one in effects):
            wars.append(frozenset(map(names.state, engaged)))
    return [parties for parties in wars if world.states["engaged"][[*parties]].all()]


def recognitions(scenario: Scenario, names: Names, language: str) -> dict[tuple[int, int], str]:
    """Return the text of each recognition request, by (organisation index, state index)."""
    found = {}
    for body in (one for event in scenario.events.values() for one in bodies(event.do)):
        if isinstance(body, Recognition):
            texts = {str(key): text for key, text in body.of.items()}
            text = ALPHABET.filter_text(texts, (language,)).get(language) or next(iter(texts.values()))
            found[names.organisation(body.organisation), names.state(body.by_request_of)] = names.known.get(text, text)
    return found


def outcome_to_tell(begun: np.record, ended: np.record, is_open_land: bool) -> np.record:
    """Return a copy of a crisis's `E_OUTCOME` row whose sentence fits its kind. The arguments are those of `ending_of`."""
    row = ended.copy()
    row.detail = ending_of(begun, ended, is_open_land)
    if begun.detail not in (kinds.AGGRESSION, kinds.BORDER_CLASH):
        row.whom = -1  # an internal conflict, even if it had a foreign sponsor
    return row
