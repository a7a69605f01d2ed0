"""A government's ways to influence a motion before the vote, with each one's cost and gain in probability.

Each lever is given as a real order in a fork, on top of today's orders, and the motion is evaluated again with the same random
numbers. A refused lever is shown with the reason.
"""

from typing import NamedTuple

import numpy as np

from sim.game.core.forks import fork_with_orders
from sim.game.diplomacy.available_orders import POSTPONED_BY, SANCTIONS, OrderCatalogue, pressure_cost
from sim.game.diplomacy.motion_view import Aims, MotionFork
from sim.narration.claims import motive_name
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.rules.orders.order_log import OrderRefused
from sim.rules.orders.prices import REWARD_STEP
from sim.rules.vocab import kinds
from sim.rules.vocab.number_format import percent
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message

DRAWS = 1000
"""Vote samples per lever. With common random numbers, gains are more precise than the probabilities themselves."""
LOBBY_STEPS = (1.0, 3.0)
"""The lobbying amounts offered, as multiples of the usual cost of one vote."""
REWARD, PRESSURE = 0.4, 0.4
"""The strength of a reward or of pressure that is offered."""


class LeverCost(NamedTuple):
    """A lever's cost as text, and as an amount of "influence", "money" (million USD) or "ties" (out of 100)."""

    text: str
    amount: float = 0.0
    unit: str = ""


class Lever(NamedTuple):
    """Something to do about a motion. `gain` is the change in the chance of passing, None where the order is refused."""

    order: Order
    label: str
    toll: LeverCost
    gain: float | None
    refusal: Refusal | None

    @property
    def price(self) -> str:
        """The cost as text."""
        return self.toll.text


def levers(space: StateBuffer, setting: Setting, names: Names, serial: int, state: str, aims: Aims | None = None) -> list[Lever]:
    """Return a state's levers on an open motion, largest effect first and refused ones last.

    A state whose `aims` determine its vote does not respond to levers on the decision model.

    Raises:
        ValueError: The motion is not open.
    """
    reading = MotionFork(space, setting, serial, aims)
    base = reading.chance(draws=DRAWS)
    found = [tried(space, setting, names, reading, base, *offer) for offer in offers(reading, setting, names, state)]
    return sorted(found, key=lambda lever: (lever.gain is None, -abs(lever.gain or 0.0)))


def tried(
    space: StateBuffer,
    setting: Setting,
    names: Names,
    reading: MotionFork,
    base: float,
    order: Order,
    label: str,
    toll: LeverCost,
) -> Lever:
    """Apply a lever in a fork and measure its gain over the probability `base`."""
    try:
        fork = fork_with_orders(space, setting, names, [order])
    except OrderRefused as error:
        return Lever(order, label, toll, None, error.refusal)
    after = MotionFork(fork, setting, int(reading.proposal.serial), reading.aims)
    return Lever(order, label, toll, after.chance(draws=DRAWS) - base, None)


def offers(reading: MotionFork, setting: Setting, names: Names, state: str) -> list[tuple[Order, str, LeverCost]]:
    """Return the candidate levers as (order, label, cost), with the amounts that are left after today's orders."""
    serial, catalogue = int(reading.proposal.serial), OrderCatalogue(reading.space, setting, names, state)
    delay = catalogue.postpone(serial)
    label = Message("postpone the vote by {:g} days", POSTPONED_BY)
    found: list[tuple[Order, str, LeverCost]] = [
        (delay.order, label, LeverCost(delay.price.text, delay.price.influence, "influence"))
    ]
    burdens = float(catalogue.parameters.amend_burden), float(catalogue.parameters.lowest_burden)
    for burden in () if reading.proposal.claim else dict.fromkeys(burdens):
        cut = catalogue.cut_motion(serial, burden)
        found.append((cut.order, Message("ask for {}", percent(burden)), LeverCost(cut.price.text)))
    for voter in reading.votes():
        if voter == catalogue.index:
            continue
        for lobby in (catalogue.lobby(serial, voter, step) for step in LOBBY_STEPS):
            found.append((lobby.order, lobby.label, influence(lobby.price.influence, Message(", a favour owed"))))
        for aid in catalogue.affordable_aid(voter, REWARD, otherwise=REWARD_STEP):
            found.append((aid.order, aid.label, LeverCost(aid.price.text, aid.price.money, "money")))
        for press in (catalogue.pressure(voter, option, PRESSURE) for option in SANCTIONS):
            found.append((press.order, press.label, LeverCost(*pressure_cost(setting, PRESSURE), "ties")))
    return found


def influence(points: float, more: str = "") -> LeverCost:
    """Return a cost in influence points, with `more` appended to its text."""
    return LeverCost(Message("{:g} points of influence{}", points, more), points, "influence")


class Mover(NamedTuple):
    """A factor in a motion's probability (one vote or one shared motive), with the probability at both extremes."""

    what: str
    low: float
    high: float

    @property
    def swing(self) -> float:
        """The range of the probability."""
        return abs(self.high - self.low)


def movers(space: StateBuffer, setting: Setting, names: Names, serial: int, aims: Aims | None = None) -> list[Mover]:
    """Return the factors in a motion's probability, largest first: each vote as no or yes, each motive times 0.5 or 1.5."""
    reading = MotionFork(space, setting, serial, aims)
    there = (reading.odds()[:, 2] > 0.0) | (reading.fixed > 0)  # a member certain to be absent has no effect
    found = [
        Mover(names.text("states", place), reading.chance({place: kinds.NO}, DRAWS), reading.chance({place: kinds.YES}, DRAWS))
        for place in reading.votes()
        if there[place]
    ]
    return sorted(found + motives(reading), key=lambda mover: -mover.swing)


def motives(reading: MotionFork) -> list[Mover]:
    """Return the probability of a motion with each motive scaled by 0.5 and by 1.5 for all voters."""
    found: list[Mover] = []
    votes = reading.space.world.votes[reading.slot]
    utility = votes["utility"].copy()
    for term in kinds.VOTE_TERMS:
        ends = []
        for part in (-0.5, 0.5):
            votes["utility"] = utility + part * votes[f"term_{term}"]
            ends.append(reading.chance(draws=DRAWS))
        votes["utility"] = utility
        if np.any(votes[f"term_{term}"] != 0.0):
            found.append(Mover(motive_name(term, bool(reading.proposal.claim)), *ends))
    return found
