"""Compiled queries about deals, for the user interface. They modify the world, so call them on a copy."""

from sim.rules.bargaining import prices
from sim.rules.bargaining.agenda import rival_of
from sim.rules.bargaining.obstacles import payment_obstacle, request_obstacle, takes_cash
from sim.rules.bargaining.offers import motion_of
from sim.rules.bargaining.wants import want
from sim.rules.compiler import entry
from sim.rules.vocab import deals, kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.deals import is_paid_in_money, strike
from sim.rules.world.promises import binds, choice_promised
from sim.rules.world.row_types import SettingRows, WorldRows


@entry
def poll_members(world: WorldRows, setting: SettingRows, motion: int) -> None:
    """Weigh every member's vote on a motion."""
    prices.poll(world, setting, motion)


@entry
def read_want(
    world: WorldRows, setting: SettingRows, organisation: int, state: int, term: int, motion: int, giver: int
) -> tuple[float, float, float]:
    """Return (strength, subject, value) of a want (`sim.rules.bargaining.wants.want`)."""
    strength, subject, value = want(world, setting, organisation, state, term, motion=motion, giver=giver)
    return strength, float(subject), value


@entry
def read_request(
    world: WorldRows, setting: SettingRows, organisation: int, buyer: int, seller: int, get: int, subject: int
) -> int:
    """Return why something cannot be bought from a state (`deals.OBSTACLES`)."""
    return request_obstacle(world, setting, organisation, buyer, seller, term=get, subject=subject)


@entry
def read_price(
    world: WorldRows,
    setting: SettingRows,
    organisation: int,
    buyer: int,
    seller: int,
    give: int,
    get: int,
    subject: int,
    margin: float,
) -> float:
    """Return the million USD with which a payment exceeds the reservation price by `margin` logits; -1 if it has an obstacle.

    A promise is offered without money. The request must have no obstacle. For a vote, this requires `poll_members`.
    """
    motion = motion_of(world, get, subject)
    if payment_obstacle(world, setting, organisation, buyer, seller, term=give, motion=motion) != deals.NO_OBSTACLE:
        return -1.0
    if not is_paid_in_money(give):
        return 0.0
    if not takes_cash(world, setting, motion, seller, get):
        return -1.0
    price = prices.reluctance(world, setting, organisation, seller, term=get, subject=subject) + prices.leverage(
        world, setting, seller, get, subject
    )
    price = max(0.0, price - prices.relations(world, setting, seller, buyer)) + margin
    _, rate = prices.terms_of_payment(world, setting, organisation, buyer, seller, term=give, motion=motion)
    return ratio(min(price, setting.parameters[0].deal_most_worth), rate)


@entry
def read_unit_price(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the million USD that are worth one logit to a state."""
    return prices.unit_price(world, setting, state)


@entry
def suppose_accepted(world: WorldRows, setting: SettingRows, deal: int) -> None:
    """Strike a drafted offer without asking the other state."""
    strike(world, setting, deal)


@entry
def read_promised_vote(world: WorldRows, deal: int, side: int, state: int, motion: int) -> int:
    """Return the vote on a motion to which one side of a deal binds a state, or `kinds.NO_CHOICE`."""
    return choice_promised(world, deal, side, motion) if binds(world, world.promises[deal, side], state) else kinds.NO_CHOICE


@entry
def read_rival(world: WorldRows, organisation: int, state: int) -> int:
    """Return the outside state that a member fears most, or -1."""
    return rival_of(world, organisation, state)
