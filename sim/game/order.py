"""Deprecated alias of `sim.rules.orders.order`."""

from sim.rules.orders.order import Order
from sim.utils.deprecation import warn_deprecated

__all__ = ["Order"]

warn_deprecated("`sim.game.order`", "import `Order` from `sim.game`")
