"""Label a scripted event that has no title by what it does."""

from collections.abc import Mapping
from typing import Any

from sim.narration.history_phrases import LEADER_EXITS
from sim.narration.names import display_name, sentence_case
from sim.narration.phrases import with_article
from sim.rules.vocab.history import CHARACTERS
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.effects import unconditional
from sim.scenario.models.effects.diplomacy import RULERS, Character, Leader, LeaderExit
from sim.scenario.models.effects.seats import Join, Leave
from sim.scenario.models.effects.states import Split
from sim.scenario.models.schema import Scenario
from sim.utils.language.translation import list_names


def label_untitled_event(scenario: Scenario, name: str) -> str:
    """Return an English label for the event with an id, such as "Moldova: Iurie Leanca takes office".

    It gives the event's crisis, changes of leader or membership, and splits. Any other gets its id and the kinds of its effects.
    """
    event = scenario.events[name]
    effects = [effect.body() for effect in unconditional(event.do)]
    labels = [] if event.crisis is None else [_label_crisis(scenario, event.crisis)]
    labels += filter(None, (_label_effect(scenario, effect) for effect in effects))
    keys = ", ".join(dict.fromkeys(effect.key.replace("_", " ") for effect in effects))
    return "; ".join(labels) or f"Event {name}" + f" ({keys})" * bool(keys)


def describe_change(scenario: Scenario, name: str) -> str:
    """Return a variant's event as a change: its title or label with its year, and whether it has been switched off."""
    event = scenario.events[name]
    title = (_english(event.title) if event.title else label_untitled_event(scenario, name)).removesuffix(".")
    notes = [str(event.at.year)] if event.at and str(event.at.year) not in title else []
    notes += describe_characters(scenario, name)
    title += f" ({'; '.join(notes)})" if notes else ""
    return f"without “{title}”" if str(event.requires).lower() == "false" else title


def describe_characters(scenario: Scenario, name: str) -> list[str]:
    """Return "a hawk leads Russia" for each character that an event with a title gives. A label has them already."""
    event = scenario.events[name]
    given = [effect.body() for effect in event.do if event.title]
    return [
        f"{_ruler(body.character)} leads {with_article(_name(scenario, body.state))}"
        for body in given
        if isinstance(body, Leader) and body.character
    ] + [
        f"the leader of {with_article(_name(scenario, body.state))} stays, as {_ruler(body.to)}"
        for body in given
        if isinstance(body, Character)
    ]


def _ruler(character: str) -> str:
    return str(RULERS[CHARACTERS.index(character)])


def _label_crisis(scenario: Scenario, crisis: CrisisEffect) -> str:
    enemy = attacker_of(scenario, crisis)
    if enemy and crisis.kind == "aggression":
        return sentence_case(f"{with_article(_name(scenario, enemy))} attacks {with_article(_name(scenario, crisis.target))}")
    involving = f" involving {_state(scenario, enemy)}" if enemy else ""
    return f"{_state(scenario, crisis.target)}: {display_name(crisis.kind).lower()}{involving}"


def _label_effect(scenario: Scenario, effect: object) -> str:
    if isinstance(effect, Leader):
        leaving = f"the leader {LEADER_EXITS[effect.how]} and " if effect.how and effect.how != "term_ended" else ""
        successor = _english(effect.name) if effect.name else "a successor" if leaving else "a new leader"
        if effect.character:
            successor = f"{successor}, {_ruler(effect.character)}," if effect.name else _ruler(effect.character)
        return f"{_state(scenario, effect.state)}: {leaving}{successor} takes office"
    if isinstance(effect, Character):
        return f"{_state(scenario, effect.state)}: the leader in office governs as {_ruler(effect.to)}"
    if isinstance(effect, LeaderExit):
        return f"{_state(scenario, effect.state)}: the leader {LEADER_EXITS[effect.how]}"
    if isinstance(effect, Join | Leave):
        return f"{_state(scenario, effect.state)} {effect.key}s {effect.organisation}"
    if isinstance(effect, Split):
        return (
            f"{_state(scenario, effect.state)} splits into {list_names([_state(scenario, one) for one in _parts(effect)], 'en')}"
        )
    return ""


def _parts(split: Split) -> list[str]:
    return [*([] if split.ends_state() else [split.state]), *split.shares()]


def _state(scenario: Scenario, state: str) -> str:
    return sentence_case(_name(scenario, state))


def _name(scenario: Scenario, state: str) -> str:
    return _english(scenario.states[state].name) if state in scenario.states else state


def _english(text: Mapping[Any, str]) -> str:
    return text.get("en") or next(iter(text.values()))
