"""Deprecated alias of `sim.mesa.agents`."""

from sim.mesa.agents import VOCABULARY, Charter, Named, Organisation, Procedure, Relation, Seat, State, View, is_flag, quantity
from sim.utils.deprecation import warn_deprecated
from sim.vocab import kinds

__all__ = [
    "MEMBER_STATUSES", "VOCABULARY", "Charter", "Named", "Organisation", "Procedure", "Relation", "Seat", "State", "View",
    "is_flag", "quantity",
]  # fmt: skip

MEMBER_STATUSES = tuple(kinds.SEAT_STATUSES[status] for status in kinds.IN)

warn_deprecated("`sim.agents`", "use `sim.model`")
