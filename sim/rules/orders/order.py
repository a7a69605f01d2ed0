"""A player's order, expressed in scenario ids as in the order log."""

from typing import Any, NamedTuple

from sim.rules.orders.order_log import ORDER_KEYS
from sim.rules.world.law import FIRST_DECLARED


class Order(NamedTuple):
    """An order for a government to carry out today (`sim.rules.orders.order_log.Desk.order`).

    Attributes:
        kind: A name from `sim.rules.vocab.kinds`, such as `vote`.
        option: An option name for that kind, such as `yes`.
        subject: The serial of the motion, crisis or deployment, or the number of a clause.
        value: Troops, influence points, million USD, strength (0 to 1), burden or a clause's new value.
        whom: The other state.
    """

    state: str
    kind: str
    option: str
    subject: int = 0
    value: float = 0.0
    whom: str | None = None
    organisation: str | None = None
    by: str = "person"

    def entry(self, day: str) -> dict[str, Any]:
        """Return the order as a log entry for a day (YYYY-MM-DD)."""
        values = (day, self.by, self.state, self.kind, self.subject, self.option, self.value, self.whom, self.organisation)
        return dict(zip(ORDER_KEYS, values, strict=True))


def is_clause_motion(order: Order) -> bool:
    """Return whether an order tables one of the clauses that the scenario declares."""
    return order.option == "table_amendment" and order.subject >= FIRST_DECLARED
