"""Deprecated alias of `sim.orders.order`."""

from sim.orders.order import Order
from sim.utils.deprecation import warn_deprecated

__all__ = ["Order"]

warn_deprecated("`sim.game.order`", "import `Order` from `sim.game`")
