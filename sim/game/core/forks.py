"""Give orders in a copy of the world state, to see what they would do without changing the game."""

from collections.abc import Iterable

import numpy as np

from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.rules.orders.order_log import Desk, OrderRefused, Orders
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names


def give_order(desk: Desk, order: Order) -> Refusal | None:
    """Give an order in the desk's world. Return its refusal, or None if it is accepted."""
    return desk.order(**order._asdict())


def fork_with_orders(
    space: StateBuffer, setting: Setting, names: Names, orders: Iterable[Order], into: StateBuffer | None = None
) -> StateBuffer:
    """Return a copy of the world state in which the orders have been given, in sequence.

    Args:
        into: A buffer of the same layout to overwrite, which saves allocating one.

    Raises:
        OrderRefused: An order is refused.
    """
    if into is None:
        into = space.fork()
    else:
        np.copyto(into.buffer, space.buffer)
    desk = Desk(into, setting, names, Orders())
    for order in orders:
        if (refusal := give_order(desk, order)) is not None:
            raise OrderRefused(refusal)
    return into
