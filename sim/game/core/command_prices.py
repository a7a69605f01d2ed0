"""What military commands cost at once. They are obeyed in a copy of the world, so a stated price cannot differ from the rules."""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from sim.game.core.added_crisis import TRUST_OF_FAVOUR
from sim.game.core.forks import fork_with_orders
from sim.rules.compiler import call
from sim.rules.dynamics.own_help import take_answers
from sim.rules.fights.commands import obey
from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab.theatre import HOLDER
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names


class CommandPrice(NamedTuple):
    """The points, out of 100, that a state or its side loses."""

    office: float
    morale: float
    readiness: float
    independence: float
    trust: float


def price_of_commands(space: StateBuffer, setting: Setting, names: Names, orders: Sequence[Order], side: int) -> CommandPrice:
    """Return the price of one state's orders in one fight, beside influence. Raises ValueError if one is refused.

    Independence is the rise in its dependence on others, and trust what the holder no longer feels that it owes the state.
    """
    state, slot, readings = names.state(orders[0].state), theatre_of(space, orders[0].subject), []
    for given in ((), orders):
        world = fork_with_orders(space, setting, names, given).world
        call(obey, world, setting)
        if any(order.kind == "price" for order in given):
            call(take_answers, world, setting)
        shares = (
            world.theatre_sides["will"][slot, side],
            world.states["readiness"][state],
            -world.pairs["dependence"][state].sum(),
        )
        trust = TRUST_OF_FAVOUR * world.pairs["debt"][world.theatre_sides["state"][slot, HOLDER], state]
        readings.append((world.outcomes["office"][state], *(100.0 * share for share in shares), trust))
    return CommandPrice(*np.subtract(*readings).tolist())
