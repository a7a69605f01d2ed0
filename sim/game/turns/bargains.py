"""Offers, demands and initiatives as moves."""

from collections.abc import Iterable, Iterator
from functools import cache, cached_property, partial

from sim.game.diplomacy.available_orders import Action, OrderCatalogue, diplomatic_orders
from sim.game.diplomacy.motion_view import MotionFork
from sim.game.diplomacy.offers import Offer, OfferDesk
from sim.game.session import Game
from sim.game.turns import descriptions
from sim.game.turns.questions import Description, Facts, Move
from sim.orders import deal_orders
from sim.orders.ask import Ask
from sim.orders.order import Order
from sim.vocab import deals, kinds


class PriceList(OfferDesk):
    """Finds the possible offers on one motion and their prices, without the costly forecast of their effect."""

    is_polled = False

    def reset(self, reading: MotionFork | None) -> None:
        """Weigh the votes once. Listing drafts nothing in the fork, so it never needs restoring."""
        if not self.is_polled:
            super().reset(reading)
            self.is_polled = True

    def appraised(self, ask: Ask, reading: MotionFork | None, base: float) -> Offer:
        """Return an offer with only its order and any refusal filled in."""
        refusal, order = deal_orders.check_turn(self.space, ask), self.order_of(ask)
        self.asks[order] = ask
        return Offer(order, self.names.states[ask.whom], "", "", ask.value, 0.0, "", 0.0, 0.0, (), refusal)

    @cached_property
    def asks(self) -> dict[Order, Ask]:
        """The offers and demands found so far."""
        return {}

    def numbers(self, order: Order) -> Facts:
        """Return the terms of a found offer and its chance of acceptance, as `OfferDesk.appraised` would give them."""
        ask, world, real = self.asks[order], self.fork.world, self.space.world
        place = deal_orders.drafted(self.fork, self.setting, ask)
        chance, refused = float(world.deals["probability"][place]), self.best_refused(ask)
        world.deals[place], world.promises[place] = real.deals[place], real.promises[place]
        give, get = (deals.TERMS[term] for term in deals.EXCHANGES[ask.option])
        acceptance = max(0.0, chance - refused) / (1.0 - refused) if refused < 1.0 else 0.0
        return {"whom": order.whom, "give": give, "get": get, "million": order.value, "acceptance": round(acceptance, 3)}


def offer_id(order: Order) -> str:
    """Return the id of an offer or a demand, such as `offer:BLR:gas_for_yes`."""
    return f"{order.kind}:{order.whom}:{order.option}"


def made_today(game: Game, seat: str, serial: int) -> set[tuple[str, str, str]]:
    """Return the kind, the other state and the option of each offer and demand that a seat has made on a motion today."""
    today = (entry for entry in game.course.orders_on(game.day) if entry["kind"] in ("offer", "demand"))
    return {(one["kind"], one["whom"], one["option"]) for one in today if (one["state"], one["subject"]) == (seat, serial)}


def vote_bargains(game: Game, seat: str, serial: int) -> Iterator[Move]:
    """Yield a seat's offers for the other votes on a motion, and its demands for its own. None is listed twice."""
    desk = PriceList(game.seen_by(seat), game.setting, game.names, seat)
    reading = MotionFork(desk.space, desk.setting, serial)
    voters = [voter for voter in reading.votes() if voter != desk.index]
    found = [
        one for get in (deals.YES, deals.NO) for voter in voters for one in desk.priced(kinds.OFFER, voter, get, serial, reading)
    ]

    @cache
    def appraised(whom: str | None, side: str) -> dict[Order, Offer]:
        return {one.order: one for one in (game.offers(serial, seat, whom, side) if side else game.demands(serial, seat))}

    def describe(order: Order) -> Description:
        whom, side = (order.whom, order.option.rpartition("_")[2]) if order.kind == "offer" else (None, "")
        return descriptions.offer(game, appraised(whom, side)[order])

    made = made_today(game, seat, serial)
    for offer in (*found, *desk.demands(serial, None)):
        if offer.refusal is None and (offer.order.kind, offer.whom, offer.order.option) not in made:
            order = offer.order
            make, numbers = partial(game.give, order), partial(desk.numbers, order)
            yield Move(offer_id(order), "offer", make, partial(describe, order), order, estimate=numbers)


def proposals(game: Game, seat: str) -> Iterator[Move]:
    """Yield the motions that a seat can table."""
    return action_moves(game, game.proposals(seat))


def action_moves(game: Game, actions: Iterable[Action]) -> Iterator[Move]:
    """Yield the lawful and affordable ones of some initiatives."""
    for action in actions:
        order = action.order
        if action.refusal is None:
            is_clause = order.kind == "amend"
            about = (order.subject, f"{order.value:g}") if is_clause else (order.whom, order.organisation, order.subject)
            id = ":".join(str(part) for part in (order.kind, order.option, *about) if part or is_clause)
            category = {"amend": "clause", "propose": "vote", "membership": "membership"}.get(order.kind, "decision")
            yield Move(id, category, partial(game.give, order), partial(descriptions.action, game, action), order)


def initiatives(game: Game, seat: str) -> Iterator[Move]:
    """Yield what a seat can do at any time: table a motion, give aid, press, mediate, change its seat or bid for another's."""
    yield from proposals(game, seat)
    yield from action_moves(game, diplomatic_orders(OrderCatalogue(game.space, game.setting, game.names, seat)))
    for whom in game.snapshot.members():
        for offer in game.membership_offers(seat, whom) if whom != seat else ():
            if offer.refusal is None:
                make, describe = partial(game.give, offer.order), partial(descriptions.offer, game, offer)
                yield Move(offer_id(offer.order), "offer", make, describe, offer.order)
