"""Add a hidden event for each trigger of a card and each outcome whose effects need one (see `card_events`).

An event cannot know who was asked, so there is one for each seat and, if the effects name `whom`, for each state it may be.
"""

import re
from collections.abc import Iterator
from typing import Any

from sim.rules.vocab.cards import ALLIANCE, LEADER, ME, WHOM
from sim.scenario.merging.assembly import Assembled, LayerMerger, TemplateLayer
from sim.scenario.models.card_logic.card_conditions import join_conditions
from sim.scenario.models.card_logic.card_events import TRIGGER_NOTE, hidden_event_id, needs_event, trigger_event_id
from sim.scenario.reader.document import KeyPath, as_mapping
from sim.scenario.reader.merged_source import MergedSource

NAMING = (
    "state",
    "from",
    "on",
    "target",
    "aggressor",
    "by",
    "by_request_of",
    "organisation",
    "unless",
    "in",
    "troops",
    "strength",
    "stability",
)
"""The keys of these effects in which `me`, `whom`, `leader` and `alliance` can occur."""
OPPOSED = (("from", "on"), ("aggressor", "target"))
"""Pairs of keys that must name different states."""
_WORD = re.compile(r"[A-Za-z][A-Za-z0-9_-]*")
_FACT = re.compile(r"\bfact\s*\(\s*([\w-]+)\s*\)")


def add_hidden_events(written: MergedSource) -> None:
    """Add the events in place. Adding them again changes nothing. Malformed cards are skipped, since validation reports them."""
    data = written.data
    if not isinstance(data.get("states"), dict) or not isinstance(data.get("events", {}), dict):
        return
    for name, card in as_mapping(data.get("cards")).items():
        if trigger := _read_trigger(data, as_mapping(card)):
            for state, whom in _bindings(data, card, [{"trigger": {"state": trigger}}]):
                _add_trigger(written, name, trigger_event_id(name, state, whom), _bound(trigger, _aliases(data, state, whom)))
        for answer, way, path in _outcomes(name, as_mapping(card)):
            effects = written.value((*path, "do"))
            chosen = [index for index, effect in enumerate(effects if isinstance(effects, list) else ()) if _needs_event(effect)]
            for state, whom in _bindings(data, card, [effects[index] for index in chosen]) if chosen else ():
                _add(written, hidden_event_id(name, answer, way, state, whom), path, chosen, _aliases(data, state, whom))


def has_hidden_events(written: MergedSource) -> bool:
    """Return whether a card has a trigger or an effect that needs an event. Such cards add rows to the script of every run."""
    cards = as_mapping(written.data.get("cards")).items()
    if any(_read_trigger(written.data, as_mapping(card)) for _, card in cards):
        return True
    lists = (written.value((*path, "do")) for name, card in cards for _, _, path in _outcomes(name, as_mapping(card)))
    return any(_needs_event(effect) for effects in lists if isinstance(effects, list) for effect in effects)


def _outcomes(name: str, card: dict[str, Any]) -> Iterator[tuple[str, str, KeyPath]]:
    """Yield the answer, way and path of each outcome that a card may have."""
    yield "", "works", ("cards", name, "leave")
    for answer in as_mapping(card.get("answers")):
        for way in ("works", "fails"):
            yield answer, way, ("cards", name, "answers", answer, way)


def _needs_event(effect: Any) -> bool:
    return any(needs_event(key, body) for key, body in as_mapping(effect).items() if isinstance(body, dict))


def _bindings(data: dict[str, Any], card: dict[str, Any], effects: list[dict[str, Any]]) -> Iterator[tuple[str, str]]:
    """Yield the states that `me` and `whom` can be. `whom` is "" if the effects do not name it or the card is about no state."""
    states = data["states"]
    values = [str(as_mapping(body).get(key)) for effect in effects for body in effect.values() for key in NAMING]
    values += [str(effect.get("if")) for effect in effects]
    speaker = as_mapping(card.get("speaker")).get("of")
    about = card.get("whom") or (speaker if speaker not in (ME, WHOM) else None)
    is_about = about or card.get("after") or any(as_mapping(one).get("order") for one in as_mapping(card.get("answers")).values())
    for state in card["seats"] if isinstance(card.get("seats"), list) else ():
        if not isinstance(state, str) or state not in states:
            continue
        if not is_about or not any(WHOM in _WORD.findall(value) for value in values):
            yield state, ""
        else:
            yield from ((state, whom) for whom in ([str(about)] if str(about) in states else states) if whom != state)


def _aliases(data: dict[str, Any], state: str, whom: str) -> dict[str, str]:
    """Return the ids that a card's words stand for, as `compile_cards.Deck.bind` does."""
    focus, organisations = str(data.get("focus")), as_mapping(data.get("organisations"))
    leader = as_mapping(organisations.get(focus)).get("leading") or state
    words = {ME: state, WHOM: whom, LEADER: str(leader), ALLIANCE: focus}
    return {word: id for word, id in words.items() if id and word not in (organisations if word == ALLIANCE else data["states"])}


def _add(written: MergedSource, name: str, outcome: KeyPath, chosen: list[int], aliases: dict[str, str]) -> None:
    """Add one event with some effects of an outcome. Their source locations stay those in the card."""
    path: KeyPath = ("events", name)
    merger, effects = LayerMerger(written, {}), []
    for place in (path, (*path, "do")):
        merger.note(place, (*outcome, "do"))
    for index in chosen:
        source = (*outcome, "do", index)
        effect = merger.joined((*path, "do", len(effects)), [TemplateLayer(written.value(source), source)], False)
        if "if" in effect:
            effect["if"] = _bound(effect["if"], aliases)
        if all(_bind(as_mapping(body), aliases) for body in effect.values()):
            effects.append(effect)
    if not effects:
        return
    event = {"when": "false", "do": effects}
    is_ending = any("end_game" in effect for effect in effects)
    title = (*outcome, "says") if is_ending else (*outcome[:2], "title")  # an ending is described by its event's title
    if written.value(title) is not None:
        event["title"] = merger.joined((*path, "title"), [TemplateLayer(written.value(title), title)], True)
    _store(written, name, event, merger, (*outcome, "do"))


def _read_trigger(data: dict[str, Any], card: dict[str, Any]) -> dict[str, Any]:
    """Return a card's trigger as the keys of an event, or nothing if it needs no event."""
    trigger = {key: card[key] for key in ("on", "when", "hazard") if card.get(key) is not None}
    trigger |= {"after": card["after"]} if isinstance(card.get("after"), str) else {}
    if len(trigger) > 1 and (trigger.keys() != {"when", "hazard"} or as_mapping(card["hazard"]).get("if") is not None):
        return {}  # `check_card_triggers` reports it
    if trigger.keys() == {"when"} and isinstance(card["when"], str):
        # A condition that turns true before the card's period or during its cooldown is not lost.
        trigger["when"] = join_conditions(card["when"], f"today >= '{card['since']}'" if card.get("since") else None)
        trigger["cooldown"] = card.get("cooldown", 0)
    return _with_facts(trigger | {"delay": card.get("delay", 0)}, as_mapping(data.get("facts"))) if trigger else {}


def _with_facts(value: Any, facts: dict[str, Any]) -> Any:
    """Write out the facts in a trigger, since one may be about `me`."""
    if isinstance(value, dict):
        return {key: _with_facts(one, facts) for key, one in value.items()}
    if isinstance(value, str):
        return _FACT.sub(lambda fact: f"({as_mapping(facts.get(fact[1])).get('condition', fact[0])})", value)
    return value


def _add_trigger(written: MergedSource, card: str, name: str, trigger: dict[str, Any]) -> None:
    """Add the event for a card's trigger. It repeats, because only the game knows whether the card's guard let it come."""
    merger = LayerMerger(written, {})
    merger.note(("events", name), ("cards", card))
    for key in trigger:
        merger.note(("events", name, key), ("cards", card, key))
    _store(written, name, trigger | {"once": False, "in_article": False, "note": TRIGGER_NOTE}, merger, ("cards", card))


def _store(written: MergedSource, name: str, event: dict[str, Any], merger: LayerMerger, source: KeyPath) -> None:
    path: KeyPath = ("events", name)
    merger.note((), source)
    merger.note(("events",), source)
    written.data.setdefault("events", {})[name] = event
    written.origins[path] = (
        Assembled({"events": {name: event}}, merger.places, (), merger.key_places, sources=merger.sources),
        (),
    )
    written.never.add(name)


def _bind(body: dict[str, Any], aliases: dict[str, str]) -> bool:
    """Replace a card's words by ids in an effect. Return False if that makes a state act against itself."""
    was_sound = not _opposes_itself(body)
    body |= {key: _bound(body[key], aliases) for key in NAMING if key in body}
    if was_sound and isinstance(senders := body.get("from"), list) and senders:
        body["from"] = [one for index, one in enumerate(senders) if one not in (body.get("on"), *senders[:index])]
        return bool(body["from"])
    return not (was_sound and _opposes_itself(body))


def _opposes_itself(body: dict[str, Any]) -> bool:
    sides = ((body.get(first), body[second]) for first, second in OPPOSED if second in body)
    return any(target in (actors if isinstance(actors, list) else [actors]) for actors, target in sides)


def _bound(value: Any, aliases: dict[str, str]) -> Any:
    """Return an id, an expression, or a list or mapping of them, with a card's words replaced by ids."""
    if isinstance(value, list):
        return [_bound(one, aliases) for one in value]
    if isinstance(value, dict):
        return {_bound(key, aliases): _bound(one, aliases) for key, one in value.items()}
    return _WORD.sub(lambda word: aliases.get(word[0], word[0]), value) if isinstance(value, str) else value
