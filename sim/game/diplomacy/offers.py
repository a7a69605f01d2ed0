"""The offers that a state can make today, each with its price, its chance of acceptance and its effect on the motion.

Everything is computed in forks by the rules that decide the real offer. The other state's true reservation price stays hidden.
"""

import math
from datetime import date
from typing import NamedTuple

import numpy as np

from sim.game.diplomacy.deal_view import motion_index, motives_of, sides_of
from sim.game.diplomacy.motion_view import Aims, MotionFork
from sim.rules.engine import quotes
from sim.rules.orders import deal_orders
from sim.rules.orders.ask import Ask, check_whom
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.rules.orders.prices import free_money
from sim.rules.orders.visits import check_no_calendar
from sim.rules.vocab import deals, kinds
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message

DRAWS = 1000
"""Vote samples per offer. With common random numbers, gains are more precise than the probabilities themselves."""
ASKING = 0.3
"""How far a demand exceeds the seller's own reservation price, in logits."""


class Offer(NamedTuple):
    """A possible offer or demand.

    Attributes:
        order: The order that makes it. Its `value` may be changed to pay another amount.
        whom: The other state.
        give: The payment (`deals.TERMS`), with `money` in million USD, which is 0 for a promise. `text` describes both.
        get: What is requested.
        influence: The points that a refusal costs.
        acceptance: The probability that a computer state accepts, given what it has already refused.
        gain: The change in the motion's chance of passing if it is accepted; 0 without a motion.
        motives: The other state's motives (`deals.MOTIVES`) in logits, strongest first.
        refusal: Why it cannot be made, or None.
        kept: For an offer on a vote, the probability that the other state votes as promised once it has accepted; else None.
    """

    order: Order
    whom: str
    give: str
    get: str
    money: float
    influence: float
    text: str
    acceptance: float
    gain: float
    motives: tuple[tuple[str, float], ...]
    refusal: Refusal | None
    kept: float | None = None


def rounded(money: float, most: float) -> float:
    """Round million USD up to two significant digits, or down if that would exceed `most`."""
    if min(money, most) <= 0.0:
        return 0.0
    step = 10.0 ** (math.floor(math.log10(min(money, most))) - 1)
    return min(most, round(min(math.ceil(money / step), math.floor(most / step)) * step, 9))


class OfferDesk:
    """Prices one state's offers and demands. The world state is never modified."""

    def __init__(self, space: StateBuffer, setting: Setting, names: Names, state: str) -> None:
        """Prepare offers by the state with this id."""
        self.space, self.setting, self.names, self.index = space, setting, names, names.state(state)
        self.fork = space.fork()
        self.influence = float(setting.parameters["deal_influence"][0])

    def on_motion(self, serial: int, get: int, whom: str | None, aims: Aims | None) -> list[Offer]:
        """Return the offers for a yes or a no (`get`) of one voter or of all, best first."""
        reading = MotionFork(self.space, self.setting, serial, aims)
        voters = [voter for voter in reading.votes() if voter != self.index] if whom is None else [self.names.state(whom)]
        base = reading.chance(draws=DRAWS)
        found = [offer for voter in voters for offer in self.priced(kinds.OFFER, voter, get, serial, reading, base)]
        sign = 1.0 if get == deals.YES else -1.0
        # Rounding lets offers of about the same effect be ordered by price.
        return sorted(found, key=lambda one: (one.refusal is not None, -round(sign * one.gain * one.acceptance * 20), one.money))

    def demands(self, serial: int, aims: Aims | None) -> list[Offer]:
        """Return the prices that the state can ask for its own vote: a yes from the sponsor, a no from the keenest opponent."""
        reading, motion = MotionFork(self.space, self.setting, serial, aims), motion_index(self.space, serial)
        utility = reading.space.world.votes["utility"][motion]
        against = [voter for voter in reading.votes() if voter != self.index and utility[voter] < 0.0]
        buyers = ((int(reading.proposal.proposer), deals.YES), (min(against, key=utility.__getitem__, default=-1), deals.NO))
        base = reading.chance(draws=DRAWS)
        found = [
            offer
            for buyer, get in buyers
            if buyer not in (-1, self.index)
            for offer in self.priced(kinds.DEMAND, buyer, get, serial, reading, base)
        ]
        return sorted(found, key=lambda one: (one.refusal is not None, -one.acceptance))

    def on_membership(self, whom: str) -> list[Offer]:
        """Return the offers for another state to stay in or leave the focus organisation, or to apply to it."""
        other, focus = self.names.state(whom), int(self.space.world.now["focus"][0])
        is_member = int(self.space.world.seats["status"][focus, other]) in kinds.IN
        return [offer for get in ((deals.STAY, deals.LEAVE) if is_member else (deals.JOIN,)) for offer in self.request(whom, get)]

    def request(self, whom: str, get: int, subject: int = 0) -> list[Offer]:
        """Return the offers for any request other than a vote (`deals.REQUESTS`), likeliest first."""
        found = self.priced(kinds.OFFER, self.names.state(whom), get, subject)
        return sorted(found, key=lambda one: (one.refusal is not None, -round(one.acceptance, 1), one.money))

    def priced(
        self, kind: int, other: int, get: int, subject: int, reading: MotionFork | None = None, base: float = 0.0
    ) -> list[Offer]:
        """Return one offer or demand for each possible payment, or a single refused one that says why there is none."""
        ask = Ask(self.index, kind, subject, deals.EXCHANGES.index((deals.MONEY, get)), 0.0, other, -1)
        (buyer, seller), organisation, world = (
            deal_orders.parties(ask),
            deal_orders.organisation_of(self.space, ask),
            self.fork.world,
        )
        self.reset(reading)
        obstacle = int(quotes.read_request(world, self.setting, organisation, buyer, seller, get, subject))
        if obstacle != deals.NO_OBSTACLE or other == self.index or not world.states["present"][other]:
            refusal = check_no_calendar(self.space, self.index) or check_whom(self.space, ask)
            return [self.refused(ask, refusal or Refusal(None, deal_orders.OBSTACLES[obstacle]))]
        margin = float(self.setting.parameters["deal_margin"][0]) if kind == kinds.OFFER else ASKING
        purse, asks = max(0.0, free_money(self.space, self.setting, buyer)), []
        if kind == kinds.DEMAND:  # a poor buyer cannot be asked for a rich seller's price
            purse = min(purse, ASKING * quotes.read_unit_price(world, self.setting, buyer))
        why_none = Message("there is nothing to pay with")
        for give in deals.PAYMENTS:
            price = quotes.read_price(world, self.setting, organisation, buyer, seller, give, get, subject, margin)
            if give == deals.MONEY and price < 0.0:
                why_none = deal_orders.OBSTACLES[deals.CARES_TOO_MUCH]
            money = rounded(price, purse)
            if price >= 0.0 and (money > 0.0 or give > deals.ARMS):
                asks.append(ask._replace(option=deals.EXCHANGES.index((give, get)), value=money))
        found = [self.appraised(one, reading, base) for one in asks]
        return found or [self.refused(ask, Refusal(None, why_none))]

    def reset(self, reading: MotionFork | None) -> None:
        """Make the fork a copy of the world again, with the votes on the motion weighed."""
        np.copyto(self.fork.buffer, self.space.buffer)
        if reading is not None:
            quotes.poll_members(self.fork.world, self.setting, reading.slot)

    def erase_draft(self, index: int) -> None:
        """Take a drafted offer out of the fork, which is much quicker than `reset`."""
        world, real = self.fork.world, self.space.world
        world.deals[index], world.promises[index], world.now[0] = real.deals[index], real.promises[index], real.now[0]

    def order_of(self, ask: Ask) -> Order:
        """Return the order for an offer or a demand."""
        states = self.names.states
        return Order(
            states[ask.state],
            kinds.DECISION_KINDS[ask.kind],
            deals.EXCHANGE_NAMES[ask.option],
            ask.subject,
            ask.value,
            states[ask.whom],
        )

    def refused(self, ask: Ask, refusal: Refusal) -> Offer:
        """Return an offer that cannot be made."""
        get = deals.TERMS[deals.EXCHANGES[ask.option][1]]
        return Offer(self.order_of(ask), self.names.states[ask.whom], "none", get, 0.0, 0.0, "", 0.0, 0.0, (), refusal)

    def acceptance(self, ask: Ask, probability: float) -> float:
        """Return the chance that an offer is accepted, given the refusals of offers that share its reservation price.

        That price is fixed for a motion, and otherwise for a year (`sim.rules.bargaining.offers.accepts`).
        """
        world, get, (buyer, seller) = self.space.world, deals.EXCHANGES[ask.option][1], deal_orders.parties(ask)
        rows, asked = world.deals, world.promises[:, deals.GET]
        same = (rows["stage"] == deals.REFUSED) & (rows["giver"] == buyer) & (rows["taker"] == seller) & (asked["term"] == get)
        if get in (deals.YES, deals.NO):
            same &= asked["subject"] == ask.subject
        else:
            same &= rows["opened"] >= date.fromordinal(int(world.now["day"][0])).replace(month=1, day=1).toordinal()
        refused = float(rows["probability"][same].max(initial=0.0))
        return max(0.0, probability - refused) / (1.0 - refused) if refused < 1.0 else 0.0

    def appraised(self, ask: Ask, reading: MotionFork | None, base: float) -> Offer:
        """Draft an offer in the fork and measure it. Its gain depends on the payment, which limits the promise's weight."""
        give, get = deals.EXCHANGES[ask.option]
        if reading is not None:
            self.reset(None)
        place = deal_orders.drafted(self.fork, self.setting, ask)
        row, gain, kept = self.fork.world.deals[place], 0.0, None
        acceptance, motives = self.acceptance(ask, float(row.probability)), motives_of(row)
        text, _ = sides_of(self.fork, self.setting, self.names, place)
        if reading is not None:
            quotes.suppose_accepted(self.fork.world, self.setting, place)
            after = MotionFork(self.fork, self.setting, ask.subject, reading.aims)
            gain = after.chance(draws=DRAWS) - base
            if ask.kind == kinds.OFFER:
                yes, bearable, there = after.odds()[ask.whom].tolist()
                kept = yes if get == deals.YES else there - bearable
        self.erase_draft(place)
        refusal = deal_orders.check_turn(self.space, ask)
        return Offer(
            self.order_of(ask), self.names.states[ask.whom], deals.TERMS[give], deals.TERMS[get], ask.value, self.influence, text,
            acceptance, gain, motives, refusal, kept,
        )  # fmt: skip


class PriceList(OfferDesk):
    """The possible `offers` and demands on one motion, with only their orders, terms and refusals filled in."""

    def __init__(self, space: StateBuffer, setting: Setting, names: Names, state: str, serial: int) -> None:
        """List a state's offers for the other votes on an open motion, and then its demands for its own."""
        super().__init__(space, setting, names, state)
        self._asks: dict[Order, Ask] = {}
        motion = MotionFork(space, setting, serial)
        super().reset(motion)
        requests = [(voter, get) for get in (deals.YES, deals.NO) for voter in motion.votes() if voter != self.index]
        self.offers = [offer for voter, get in requests for offer in self.priced(kinds.OFFER, voter, get, serial, motion)]
        self.offers += self.demands(serial, None)

    def reset(self, reading: MotionFork | None) -> None:
        """Do nothing: listing drafts nothing in the fork, so its votes stay weighed."""

    def appraised(self, ask: Ask, reading: MotionFork | None, base: float) -> Offer:
        """Return an offer without the costly forecast of its effect."""
        order, (give, get) = self.order_of(ask), deals.EXCHANGES[ask.option]
        self._asks[order], refusal = ask, deal_orders.check_turn(self.space, ask)
        return Offer(order, str(order.whom), deals.TERMS[give], deals.TERMS[get], ask.value, 0.0, "", 0.0, 0.0, (), refusal)

    def with_acceptance(self, offer: Offer) -> Offer:
        """Return a listed offer with its chance of acceptance."""
        ask = self._asks[offer.order]
        index = deal_orders.drafted(self.fork, self.setting, ask)
        probability = float(self.fork.world.deals["probability"][index])
        self.erase_draft(index)
        return offer._replace(acceptance=self.acceptance(ask, probability))
