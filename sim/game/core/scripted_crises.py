"""The crises that a scenario's events open, for the briefing before a game."""

from collections.abc import Iterator
from datetime import date
from typing import NamedTuple

from sim.narration.names import sentence_case, state_in_sentence
from sim.rules.vocab import kinds
from sim.scenario.models.battlefields import attacker_of, is_against_government
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects import unconditional
from sim.scenario.models.effects.crises import War
from sim.scenario.models.effects.operands import listed
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.utils.language.translation import translate


class ScriptedCrisis(NamedTuple):
    """A crisis of an event. `day` is None if the event has no date, and `attackers` are the states behind it."""

    event: str
    day: date | None
    kind: int
    target: str
    attackers: tuple[str, ...]
    is_against_government: bool = False
    """Whether an alliance would help the government's opponents."""


def scripted_crises(scenario: Scenario) -> Iterator[ScriptedCrisis]:
    """Yield the crises that open whenever their event happens. One that follows from a state's choice is not among them."""
    for name, event in scenario.events.items():
        for body in (event.crisis, *(effect.body() for effect in unconditional(event.do))):
            if isinstance(body, War):
                yield ScriptedCrisis(name, event.at, kinds.AGGRESSION, body.on, (*listed(body.sender),))
            elif isinstance(body, CrisisEffect):
                attackers = (*filter(None, [attacker_of(scenario, body)]),)
                kind = kinds.CRISIS_KINDS.index(body.kind)
                yield ScriptedCrisis(name, event.at, kind, body.target, attackers, is_against_government(body))


def wars_begun_by(scenario: Scenario, state: str, first: date, last: date) -> list[ScriptedCrisis]:
    """Return the wars that the script may begin in a state's name between two days, in order of time and undated ones last."""
    wars = (one for one in scripted_crises(scenario) if one.kind == kinds.AGGRESSION and state in one.attackers)
    return sorted((one for one in wars if first <= (one.day or first) <= last), key=lambda one: one.day or date.max)


def plain_title(names: Names, kind: int, target: int, attacker: int) -> str:
    """Return the title of a crisis that has none of its own. The states are indices, and `attacker` may be -1."""
    language, state = names.language, state_in_sentence(names, target, names.language)
    if attacker >= 0 and kind in (kinds.AGGRESSION, kinds.BORDER_CLASH):
        sides = {"attacker": state_in_sentence(names, attacker, language), "target": state}
        if kind == kinds.AGGRESSION:
            return sentence_case(translate("{attacker} attacks {target}", language, **sides))
        return sentence_case(translate("{attacker} and {target} clash", language, **sides))
    label = sentence_case(translate(kinds.CRISIS_KINDS[kind].replace("_", " "), language))
    return translate("{kind} in {state}", language, kind=label, state=state)
