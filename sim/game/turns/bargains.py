"""Offers, demands and initiatives as moves."""

from collections.abc import Iterable, Iterator
from functools import partial

from sim.game.session import Game
from sim.game.turns.bargain_wording import action_numbers, describe_action, describe_arrangement, describe_offer, offer_numbers
from sim.game.turns.convoys import convoy_moves
from sim.game.turns.finance_moves import finance_moves
from sim.game.turns.questions import Description, Facts, Move
from sim.game.view.bargains import Offer
from sim.game.view.campaign import Campaign
from sim.game.view.convoys import Convoys
from sim.game.view.council import Action, Council
from sim.game.view.fights import Fights
from sim.game.view.finances import Finances
from sim.rules.orders.order import Order


def offer_id(order: Order) -> str:
    """Return the id of an offer or a demand, such as `offer:BLR:gas_for_yes`."""
    return f"{order.kind}:{order.whom}:{order.option}"


def made_today(game: Game, seat: str, serial: int) -> set[tuple[str, str, str]]:
    """Return the kind, the other state and the option of each offer and demand that a seat has made on a motion today."""
    today = (entry for entry in game.branch.orders_on(game.day) if entry["kind"] in ("offer", "demand"))
    return {(one["kind"], one["whom"], one["option"]) for one in today if (one["state"], one["subject"]) == (seat, serial)}


def vote_bargains(game: Game, seat: str, serial: int) -> Iterator[Move]:
    """Yield a seat's initiatives on a motion, its offers for other votes and its demands for its own, each once a day."""
    council = Council(game, seat)
    for action in council.actions_on(serial):
        if action.refusal is None:
            order, describe = action.order, partial(describe_action, game, action)
            yield Move(f"{order.kind}:{order.whom or order.option}", "offer", partial(game.give, order), describe, order)
    prices, made = council.price_list(serial), made_today(game, seat, serial)

    def describe_listed(listed: Offer) -> Description:
        whom, side = (listed.whom, listed.get) if listed.order.kind == "offer" else (seat, "yes")
        return describe_offer(
            council, next(one for one in council.offers(serial, whom, side).result() if one.order == listed.order)
        )

    def estimate(listed: Offer) -> Facts:
        return offer_numbers(council, prices.with_acceptance(listed))

    for offer in prices.offers:
        order = offer.order
        if offer.refusal is None and (order.kind, offer.whom, order.option) not in made:
            make, describe = partial(game.give, order), partial(describe_listed, offer)
            yield Move(offer_id(order), "offer", make, describe, order, estimate=partial(estimate, offer))


def arrangements(game: Game, seat: str, force: int) -> Iterator[Move]:
    """Yield the changes that a seat can make to its contingent before it answers a request for troops."""
    fights = Fights(game, seat)
    for order, label, refusal in fights.arrangements(force):
        if not refusal:
            about = [order.whom] if order.whom else [f"{order.value:g}"] if order.value else []
            describe = partial(describe_arrangement, fights, order, label)
            yield Move(":".join((order.kind, order.option, *about)), "contingent", partial(game.give, order), describe, order)


def proposals(game: Game, seat: str) -> Iterator[Move]:
    """Yield the motions that a seat can table."""
    return action_moves(game, Council(game, seat).proposals())


def action_moves(game: Game, actions: Iterable[Action]) -> Iterator[Move]:
    """Yield the lawful and affordable ones of some initiatives."""
    for action in actions:
        order = action.order
        if action.refusal is None:
            is_clause = order.kind == "amend"
            about = (order.subject, f"{order.value:g}") if is_clause else (order.whom, order.organisation, order.subject)
            id = ":".join(str(part) for part in (order.kind, order.option, *about) if part or is_clause)
            category = {"amend": "clause", "propose": "vote", "membership": "membership"}.get(order.kind, "decision")
            describe, numbers = partial(describe_action, game, action), partial(action_numbers, game, action)
            yield Move(id, category, partial(game.give, order), describe, order, estimate=numbers)


def initiatives(game: Game, seat: str) -> Iterator[Move]:
    """Yield what a seat can do at any time: table a motion, give aid, press, mediate, change its seat or bid for another's."""
    if Campaign(game, seat).exists:
        return
    council = Council(game, seat)
    yield from action_moves(game, (*council.proposals(), *council.diplomatic_actions()))
    yield from finance_moves(Finances(game, seat))
    for whom in game.snapshot.members():
        for offer in game.membership_offers(seat, whom) if whom != seat else ():
            if offer.refusal is None:
                make, describe = partial(game.give, offer.order), partial(describe_offer, council, offer)
                yield Move(
                    offer_id(offer.order), "offer", make, describe, offer.order, estimate=partial(offer_numbers, council, offer)
                )
    yield from convoy_moves(Convoys(game, seat))
