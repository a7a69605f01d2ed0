"""Offers, initiatives and changes to a contingent, in words and as data. No brief has them."""

from collections.abc import Iterable

from sim.game.briefs import wording
from sim.game.briefs.calendars import MUCH, NOTICED
from sim.game.briefs.goals import describe_bearings, goal_effect
from sim.game.briefs.prices import price_of_deal, price_words
from sim.game.briefs.records import Caption, Effect
from sim.game.briefs.votes import split_measures
from sim.game.cards.ledger import season_price
from sim.game.diplomacy.motion_commitments import describe_cut
from sim.game.session import Game
from sim.game.turns.questions import Description, Facts, Move
from sim.game.view.bargains import Offer
from sim.game.view.council import Action, Council
from sim.game.view.fights import Fights
from sim.game.view.goal_effects import GoalEffects
from sim.narration.deals import term_words
from sim.rules.orders.order import Order, is_clause_motion
from sim.rules.vocab import deals
from sim.utils.language.messages import Message
from sim.utils.language.translation import translate, translate_message

ARRANGEMENTS = {
    "no_caveat": Message("let your troops take any task"), "guard_only": Message("forbid your troops to attack"),
    "no_combat": Message("keep your troops out of combat"), "offer_lift": Message("offer to fly the troops of {whom}"),
    "withdraw_lift": Message("withdraw the offer to fly the troops of {whom}"), "unit": Message("choose what to send: {label}"),
}  # fmt: skip


def action_numbers(game: Game, action: Action) -> Facts:
    """Return an initiative's addressee and price, with influence in the unit that the seat's situation uses."""
    influence = season_price(action.price.influence) if game.cabinets else action.price.influence
    return {"whom": action.order.whom, "influence": influence, "million": action.price.money}


def describe_action(game: Game, action: Action) -> Description:
    """Describe an initiative."""
    numbers, order, label = action_numbers(game, action), action.order, action.label
    influence, cost = numbers["influence"], action.price.text
    if influence:
        sentence = Message("costs {:g} influence, and a favour owed" if order.kind == "lobby" else "costs {:g} influence")
        cost = sentence.fill(float(influence))
    if order.option == "cut_motion":
        cost = describe_cut(game.space, game.setting, game.names, order.subject, order.value) or cost
    if action.price.uses_visit:
        cost = Message("{}; uses a visit", cost)
    if order.kind == "propose" or order.option == "table_amendment":
        is_soon = order.kind == "propose" or is_clause_motion(order)
        label = Message("propose: {}" if is_soon else "propose an amendment for the next session: {}", label)
    label, cost = (translate_message(one, game.names.language) for one in (label, cost))
    return Description(f"{label} ({cost})", {"whom": order.whom, "price": cost, **numbers})


def offer_numbers(council: Council, offer: Offer) -> Facts:
    """Return the terms of an offer or a demand, and its chance of acceptance."""
    terms = {"whom": offer.whom, "give": offer.give, "get": offer.get, "million": offer.money}
    return terms | {"to_player": council.is_player(offer.whom), "acceptance": round(offer.acceptance, 3)}


def describe_offer(council: Council, offer: Offer) -> Description:
    """Describe an offer or a demand. Another player decides for itself, so the text gives no chance that it accepts."""
    names, to_player = council.game.names, council.is_player(offer.whom)
    facts: dict[str, object] = {"gain": round(offer.gain, 3), "kept": offer.kept and round(offer.kept, 3)}
    language, sentence = names.language, Message("offer {state} {payment} for {request}")
    if offer.order.kind != "offer":
        sentence = Message("ask {state} for {payment} in return for {request} from you")
    state, request = names.text("states", names.state(offer.whom)), term_words(deals.TERMS.index(offer.get), language)
    label = translate(sentence, language, state=state, payment=offer.text, request=request)
    odds = [Message("its player decides") if to_player else Message("accepts {:.0%}", offer.acceptance)]
    odds += [Message("keeps it {:.0%}", offer.kept)] if offer.kept is not None and not to_player else []
    odds += [Message("passing {:+.0f}", 100 * offer.gain)] if round(100 * offer.gain) else []
    text = f"{label} ({', '.join(translate_message(one, language) for one in odds)})"
    effects = GoalEffects(council.game, council.seat)
    if council.game.space.world.main_fight["has_gauges"].any():
        fork, deal = effects.drafted(offer)
        facts["bill"] = bill = price_of_deal(fork.world, council.game.setting, deal, names.state(offer.order.state))
        text += f". {price}" if (price := price_words(bill, language)) else ""
    if harms := [(goal, served) for goal, served in effects.of_offer(offer) if not served]:
        text += f". {describe_bearings(harms, names)}"
        facts["harms_goals"] = [goal.name for goal, _ in harms]
    return Description(text, {**offer_numbers(council, offer), **facts}, label)


def describe_visits(council: Council) -> list[Message]:
    """Return the line on a seat's stock of visits. A seat with a calendar has no stock, and gets no line."""
    return [] if council.calendar_refusal() else [Message("Visits left for offers and lobbying: {}.", council.visits())]


def describe_arrangement(fights: Fights, order: Order, label: str) -> Description:
    """Describe a change to a contingent. For a choice of unit, `label` is its name."""
    names = fights.game.names
    whom = names.text("states", names.state(order.whom or order.state))
    change = translate(ARRANGEMENTS[order.option], names.language, whom=whom, label=label)
    return Description(translate("before you answer, {change}", names.language, change=change), {})


def bargain_captions(moves: Iterable[Move], language: str) -> dict[str, Caption]:
    """Return the captions of some bargains by move id, the most useful first."""

    def worth(move: Move) -> float:
        return abs(move.facts.get("gain", 0.0)) * move.facts.get("acceptance", 1.0)

    return {move.id: _caption(move, language) for move in sorted(moves, key=worth, reverse=True)}


def _caption(move: Move, language: str) -> Caption:
    facts = move.facts
    effects = [goal_effect(False, language)] if "harms_goals" in facts else []
    if facts.get("to_player"):
        effects.append(Effect(translate("Its player decides", language)))
    elif "acceptance" in facts:
        effects.append(wording.odds_words(wording.ACCEPTING, facts["acceptance"], language))
    if (gain := facts.get("gain")) is not None:
        if abs(gain) < NOTICED:
            words = translate("It hardly moves the vote", language)
        elif gain > 0.0:
            words = translate("Passing becomes much likelier" if gain >= MUCH else "Passing becomes likelier", language)
        else:
            words = translate("Passing becomes much less likely" if -gain >= MUCH else "Passing becomes less likely", language)
        effects.append(Effect(words))
    title = split_measures(move.description.plain, language)[0]
    return Caption(title, "handshake", tuple(effects), price_words(facts.get("bill", {}), language))
