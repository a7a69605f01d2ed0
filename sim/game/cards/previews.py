"""Present a card: its placeholders, and what each answer would really do, cost and change."""

from collections.abc import Iterator
from datetime import timedelta
from functools import partial

import numpy as np

from sim.game.cards.card_orders import order_of, urgency
from sim.game.cards.catalog import REACTION, WORD
from sim.game.cards.declining import declines_appeal
from sim.game.cards.evaluation import Advisers
from sim.game.cards.hand import DealtCard, Offer
from sim.game.cards.membership_feedback import seat_words
from sim.game.cards.subjects import spot_in, worst_crisis_title
from sim.game.core.finance_effects import after_follow_ups, choice_follow_ups, describe_follow_ups, has_finances
from sim.game.core.forks import give_order
from sim.game.core.objectives import localised_text
from sim.game.diplomacy.deal_view import deal_at
from sim.narration.choices import option_index, scripted_choice
from sim.narration.effects import effects_in_words
from sim.narration.names import sentence_case
from sim.narration.phrases import with_article
from sim.narration.standoffs import REACTION_MEANINGS, read_relief
from sim.rules.compiler import call
from sim.rules.dynamics.diplomacy import apply_due_initiatives
from sim.rules.orders.card_actions import Act, carry
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.meter_readings import read_meters
from sim.rules.orders.order_log import Desk, Orders
from sim.rules.script.effects import apply_effects
from sim.rules.vocab.cards import ASKED, BASE, WHOM, asked_kind
from sim.rules.world.buffer import StateBuffer
from sim.scenario.bytecode.compile_cards import spot_of
from sim.scenario.models.cards import CardEntry, SpeakerEntry
from sim.scenario.models.effects import bodies
from sim.scenario.models.effects.world import Cancel
from sim.utils.language.messages import Message

Moves = tuple[float, float, float]


def presented(cabinet: Advisers, name: str, whom: str) -> DealtCard:
    """Return a card with its answers evaluated in today's world."""
    game, ledger = cabinet.game, cabinet.ledger
    card, settled = cabinet.cards[name].worded(ledger.words.get(name, "")), ledger.settled.get(name)
    card = card.model_copy(update={"speaker": speaker_of(cabinet, name, card, whom)})
    offers = []
    for answer, entry in (cabinet.answers(name, whom) if settled is None else card.answers).items():
        influence, months = cabinet.cost(name, answer, whom)
        works, fails = (shown_changes(cabinet, outcome_act(cabinet, name, answer, way, whom)) for way in ("works", "fails"))
        offers.append(
            Offer(
                answer, entry, influence, months, game.today + timedelta(days=entry.days), cabinet.chance(card, entry, whom),
                works, fails, cabinet.refusal(name, answer, whom), tuple(what_it_does(cabinet, name, answer, whom)),
                effects_of(cabinet, outcome_act(cabinet, name, answer, "fails", whom)), cabinet.cash_unit,
            )
        )  # fmt: skip
    left = cabinet.ministers_act(name, whom)
    spot = spot_of(game.scenario, card) or spot_in(cabinet, whom or cabinet.state, card.place)
    spot = spot._replace(name=localised_text(game.scenario.map.name_on({"en": spot.name}, game.today), spot.name))
    return DealtCard(
        name, card, spot, whom, placeholders(cabinet, name, card, whom), tuple(offers), shown_changes(cabinet, left),
        left.treasury, settled, game.names.text_languages, effects_of(cabinet, left), cabinet.cash_unit,
    )  # fmt: skip


def speaker_of(cabinet: Advisers, name: str, card: CardEntry, whom: str) -> SpeakerEntry:
    """Return a card's speaker with the id of the state represented. An envoy on an engine decision comes from the other state."""
    speaker = card.speaker
    is_foreign = name.startswith(ASKED) and speaker.office in ("envoy", "ambassador")
    state = cabinet.script.state(speaker.of, whom) if speaker.of else whom if is_foreign else ""
    return speaker.model_copy(update={"of": state if state not in ("", WHOM) else cabinet.state})


def outcome_act(cabinet: Advisers, name: str, answer: str, way: str, whom: str) -> Act | None:
    """Return the act for an answer's success (`works`) or failure (`fails`), or None if it cannot fail."""
    outcome = getattr(cabinet.cards[name].answers[answer], way)
    return Act(cabinet.state, name, answer, way, whom, *outcome.moves) if outcome is not None else None


def world_after(cabinet: Advisers, act: Act) -> StateBuffer:
    """Return a copy of the world in which an outcome has happened and its answer's order has been given."""
    game, space = cabinet.game, cabinet.game.space.fork()
    is_answer = act.answer in cabinet.cards[act.card].answers
    order = cabinet.order_for(act.card, act.answer, act.whom).order if is_answer else None
    if order is not None:
        give_order(Desk(space, game.setting, game.names, Orders()), order)
    carry(space, cabinet.script, tuple(game.names.states), act)
    return space


def world_after_answer(cabinet: Advisers, name: str, answer: str | None) -> StateBuffer:
    """Return a copy of the world in which an answer has succeeded or, for None, ministers have settled the card."""
    whom = cabinet.whom_of(name)
    act = outcome_act(cabinet, name, answer, "works", whom) if answer is not None else None
    return world_after(cabinet, act or cabinet.ministers_act(name, whom))


def changes(cabinet: Advisers, act: Act | None) -> Moves:
    """Return the changes of threat, home and trust that an outcome would cause today."""
    game = cabinet.game
    if act is None or not (any(act.moves) or cabinet.script.effects_of(act)[1] or has_initiative(cabinet, act)):
        return 0.0, 0.0, 0.0
    space, before, index = world_after(cabinet, act), game.space, cabinet.state_index
    if has_initiative(cabinet, act):
        before = before.fork()  # today's other orders are not this answer's doing
        for one in (space, before):
            call(apply_due_initiatives, one.world, game.setting)
    return read_meters(space.world, game.setting, index).since(read_meters(before.world, game.setting, index))


def shown_changes(cabinet: Advisers, act: Act | None) -> Moves:
    """Return the `changes` that a card prints. A calendar does not score the meters, so its cards print none."""
    return changes(cabinet, None if cabinet.has_calendar else act)


def has_initiative(cabinet: Advisers, act: Act) -> bool:
    """Return whether an act's answer gives an order with a certain, immediate effect."""
    entry = cabinet.cards[act.card].answers.get(act.answer)
    return entry is not None and entry.order is not None and entry.order.kind in ("pay", "press", "budget")


def replaced_events(cabinet: Advisers, name: str) -> set[int]:
    """Return the events that every answer of a card cancels. The card is then the player's version of those events."""
    answers = cabinet.cards[name].answers.values()
    cancelled = [{body.event for body in bodies(answer.works.do) if isinstance(body, Cancel)} for answer in answers]
    return {cabinet.game.names.event(event) for event in set.intersection(*cancelled)}


def effects_of(cabinet: Advisers, act: Act | None, is_priced: bool = False) -> tuple[str, ...]:
    """Describe an outcome's effects from their compiled instructions. With `is_priced`, omit the sums in its price."""
    if act is None:
        return ()
    setting, first = cabinet.script.effects_of(act)
    event = cabinet.script.event_of(act)
    describe = partial(effects_in_words, names=cabinet.game.names, you=cabinet.state_index, say=cabinet.say)
    own = describe(cabinet.game.space, setting, first=first, is_priced=is_priced, replaced=replaced_events(cabinet, act.card))
    if event < 0:
        return own
    space = cabinet.game.space.fork()  # the effects of the hidden event come after the others
    call(apply_effects, space.world, setting, first, -1)
    return own + describe(space, setting, first=int(setting.script["effects"][event]))


def follow_ups_of(cabinet: Advisers, act: Act | None) -> list[Message]:
    """Describe what follows from an outcome for budgets and garrisons, beyond its own effects."""
    game = cabinet.game
    if act is None or not has_finances(game.setting) or not cabinet.script.effects_of(act)[1]:
        return []
    direct = world_after(cabinet, act)
    final = after_follow_ups(direct, game.setting)
    return describe_follow_ups(game.space, direct, final, game.setting, game.names, cabinet.state_index)


def what_it_does(cabinet: Advisers, name: str, answer: str, whom: str) -> Iterator[str]:
    """Describe an answer's order and its effects on success."""
    game, card = cabinet.game, cabinet.cards[name]
    entry = card.answers[answer].order
    found = order_of(cabinet, entry, whom) if entry is not None else None
    if found is not None and found.order is not None and found.order.kind == "choose":
        choice = scripted_choice(game.space, game.setting, game.names, found.order.subject, cabinet.say)
        number, decision = option_index(found.order.option), cabinet.asked(card.answers[answer])
        if decision is not None:
            first = choice.answers[number].first
            yield from map(cabinet.say, choice_follow_ups(game.space, game.setting, game.names, decision, number, first))
        yield from choice.answers[number].effects
    elif found is not None and found.label:
        yield cabinet.say(found.label)
    elif entry is not None and entry.asks_council:
        yield cabinet.say(Message("the council votes on your appeal"))
    elif name == REACTION and entry is not None and entry.option in REACTION_MEANINGS:
        yield cabinet.say(REACTION_MEANINGS[entry.option])
    if declines_appeal(card, answer):
        yield cabinet.say(Message("you do not appeal to the council"))
    yield from effects_of(cabinet, Act(cabinet.state, name, answer, "taken", whom))
    success = outcome_act(cabinet, name, answer, "works", whom)
    yield from effects_of(cabinet, success, cabinet.is_priced(name, answer))
    yield from map(cabinet.say, follow_ups_of(cabinet, success))


def find_decision(cabinet: Advisers, name: str) -> OpenDecision | None:
    """Return the most urgent decision of the kind that a card presents, or None."""
    return min((one for one in cabinet.waiting() if one.kind == asked_kind(name)), key=urgency, default=None)


def find_alliance(cabinet: Advisers, name: str) -> str:
    """Return the id of the organisation that a card is about: that of its decision, else the one in focus."""
    asked = find_decision(cabinet, name)
    return str(asked.organisation) if asked is not None and asked.organisation else cabinet.game.scenario.focus


def placeholders(cabinet: Advisers, name: str, card: CardEntry, whom: str) -> dict[str, str]:
    """Return the values of the placeholders in a card's texts. `WHO_COMES` takes a forecast, and is left open."""
    game, names = cabinet.game, cabinet.game.names
    text = localised_text(card.text, "", cabinet.language)
    asked = find_decision(cabinet, name)
    whose = find_alliance(cabinet, name)
    words = {"dead": f"{cabinet.past.dead}", "alliance": names.text("organisations", names.organisation(whose))}
    if whom:
        words["whom"] = with_article(names.text("states", names.state(whom)), names.language)
    if "{trouble" in text:
        is_mine = asked_kind(name) in ("appeal", "consent")
        words["trouble"] = worst_crisis_title(cabinet, whom if whom and not is_mine else cabinet.state)
    if name == WORD:
        promised = (one.what for one in sorted(cabinet.ledger.promises, key=lambda one: one.day) if one.to == whom)
        words["what"] = localised_text(next(promised, {}), "", cabinet.language)
    if "{base" in text:
        is_requested = asked is not None and asked.kind == "consent"
        place = asked.subject if asked is not None and is_requested else cabinet.script.number(BASE, BASE, whom)
        words["base"] = names.text("bases", place) if place >= 0 else ""
    if "{deal" in text:
        numbered = np.flatnonzero(game.space.world.deals["number"] == asked.subject) if asked is not None else ()
        texts = (deal_at(game.space, game.setting, names, int(place)).text for place in numbered)
        words["deal"] = "".join(f"{text.rstrip('.')}." for text in texts)
    if "{relief" in text:
        relief = read_relief(game.space.world, asked.subject) if asked is not None else None
        words["relief"] = f"{sentence_case(cabinet.say(relief.text))}." if relief is not None else ""
    if "{who_comes" in text or "{members" in text:
        words |= seat_words(cabinet, whose, forecast=False)
    return words
