"""The legal moves of each kind of turn. Listing is cheap; wording and chances wait until someone reads them."""

from collections.abc import Iterable, Iterator
from functools import partial

from sim.game.battles.battle import fight
from sim.game.diplomacy.available_orders import answer_order
from sim.game.session import Game
from sim.game.turns import appeal_descriptions, calendar_descriptions, descriptions, fight_descriptions, war_descriptions
from sim.game.turns.bargains import vote_bargains
from sim.game.turns.council_descriptions import describe_option
from sim.game.turns.questions import FIGHT, VOTE, Move
from sim.game.view import calendar
from sim.game.view.appeals import Appeals, calendar_of, is_position
from sim.game.view.cards import Cards
from sim.game.view.fights import Fights
from sim.game.view.wars import Wars
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.vocab.cards import DECLINES

CATEGORIES = {
    "vote": "vote", "appeal": "appeal", "contribute": "contingent", "membership": "membership", "renew": "membership",
    "amend": "clause", "deal": "offer", "keep": "offer", "consent": "contingent", "sign": "clause", "own_help": "contingent",
    "price": "contingent",
}  # fmt: skip
"""The category of a move by the kind of order that it gives."""


def card_moves(seen: Cards, only: str = "") -> Iterator[Move]:
    """Yield the available answers to the unanswered cards in hand, or to the card `only`."""
    cabinet = seen.game.cabinets[str(seen.seat)]
    log = cabinet.card_log
    for name in (only,) if only else log.hand:
        if name in log.settled or name not in log.hand:
            continue
        orders = (one.order.kind for one in cabinet.cards[name].answers.values() if one.order is not None)
        asked = next((kind for kind in orders if kind in DECLINES), "")  # an answer without an order declines it
        for answer, entry in cabinet.answers(name).items():
            if not cabinet.refusal(name, answer):
                category = CATEGORIES.get(entry.order.kind if entry.order is not None else asked, "card")
                describe = partial(descriptions.answer, seen, name, answer)
                make, option = partial(cabinet.take, name, answer), entry.order.option if entry.order is not None else ""
                numbers = partial(descriptions.answer_numbers, seen, name, answer)
                yield Move(f"{name}:{answer}", category, make, describe, ends_turn=bool(only), option=option, estimate=numbers)


def decision_moves(game: Game, decision: OpenDecision) -> Iterator[Move]:
    """Yield the answers to an open decision."""
    if decision.kind in calendar.DECISIONS or is_position(game, decision):
        yield from calendar_moves(calendar_of(game, str(decision.state)))
        return
    for option in decision.options:
        order = answer_order(decision, option)
        category, describe = CATEGORIES.get(decision.kind, "decision"), partial(describe_option, order, game.names.language)
        yield Move(
            f"{decision.kind}:{option}", category, partial(game.give, order), describe, order, ends_turn=True, option=option
        )


def calendar_moves(seen: calendar.Calendar) -> Iterator[Move]:
    """Yield the answers to a calendar's decision."""
    for id, (order, subject) in seen.orders().items():
        if isinstance(seen, Appeals):
            describe = partial(appeal_descriptions.describe_answer, seen, id)
            numbers = partial(appeal_descriptions.answer_numbers, seen, order, subject)
        else:
            describe = partial(calendar_descriptions.describe_answer, seen, id)
            numbers = partial(calendar_descriptions.answer_numbers, seen, order, subject)
        category, make = CATEGORIES.get(order.kind, "decision"), partial(seen.game.give, order)
        yield Move(id, category, make, describe, order, ends_turn=True, option=order.option, estimate=numbers)


def war_moves(seen: Wars, topic: str, crisis: int) -> Iterator[Move]:
    """Yield the answers to one of a war's questions."""
    for answer in seen.options(topic, crisis):
        order, describe = answer.order, partial(war_descriptions.describe_answer, seen, topic, answer)
        category, option = ("appeal", order.option) if order.kind == "appeal" else (FIGHT, "")
        yield Move(answer.id, category, partial(seen.game.give, order), describe, order, True, option, estimate=dict)


def lawful(game: Game, decision: OpenDecision, moves: Iterable[Move]) -> Iterator[Move]:
    """Drop the answers to a deal that events since the offer have made impossible."""
    for move in moves:
        if decision.kind not in ("deal", "keep") or not move.option or not game.try_order(answer_order(decision, move.option)):
            yield move


def bargaining_moves(game: Game, decision: OpenDecision | None) -> Iterator[Move]:
    """Yield what a seat can do before it answers a decision: influence a motion, or arrange a contingent."""
    if decision is not None and is_position(game, decision):
        return  # a calendar's state wins votes only by its deeds and visits
    if decision is not None and decision.kind == VOTE:
        yield from vote_bargains(game, str(decision.state), decision.subject)
    elif decision is not None and decision.kind == "contribute":
        fights = Fights(game, str(decision.state))
        for order, label, refusal in fights.arrangements(decision.subject):
            if not refusal:
                about = [order.whom] if order.whom else [f"{order.value:g}"] if order.value else []
                describe = partial(fight_descriptions.describe_arrangement, fights, order, label)
                yield Move(":".join((order.kind, order.option, *about)), "contingent", partial(game.give, order), describe, order)


def fight_moves(fights: Fights, crisis: int) -> Iterator[Move]:
    """Yield the orders of a fight that the seat can give and pay for."""
    field = fights.battlefield(crisis)
    for order, price in fights.legal_orders(crisis).items():
        make = partial(fight, fights.game, crisis, order.state, (order,))
        describe = partial(fight_descriptions.describe_command, field, order, price)
        numbers = partial(fight_descriptions.command_facts, order, price)
        yield Move(fight_descriptions.command_id(order), FIGHT, make, describe, order, estimate=numbers)
