"""Replay a run from its scenario, seed and order log."""

from datetime import date
from typing import Protocol

from sim.rules.engine.run import InitialState, Run
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order_log import Desk, Names, Orders
from sim.rules.world.buffer import StateBuffer


class NamedBeginning(InitialState, Protocol):
    """An initial state that also provides the scenario's ids and digest."""

    @property
    def names(self) -> Names:
        """The ids of the scenario."""
        ...

    @property
    def digest(self) -> str:
        """The digest of the scenario."""
        ...


def replay(start: NamedBeginning, seed: int, orders: Orders, until: int | None = None) -> StateBuffer:
    """Replay a run from its scenario, seed and orders, and return the resulting state buffer.

    Args:
        until: The day ordinal at which to stop, exclusive. Defaults to the end of the scenario.

    Raises:
        ValueError: The log belongs to another scenario, or a logged order is now refused.
    """
    if orders.scenario and orders.scenario != start.digest:
        raise ValueError(f"these orders belong to scenario {orders.scenario[:12]}, not to {start.digest[:12]}")
    run = Run(start, seed)
    for number, entry in enumerate(orders, 1):
        day = date.fromisoformat(entry["day"]).toordinal()
        if until is not None and day > until:
            break
        advance_to(run, day)
        desk = Desk(run.space, run.setting, start.names, Orders(start.digest))
        refusal = desk.give(entry) if run.day == day else Refusal(None, f"it is {desk.today} already")
        if refusal is not None:
            raise ValueError(f"order {number} of {entry['day']} is refused on replay: {refusal.text}")
    advance_to(run, run.last_day + 1 if until is None else until)
    return run.space


def advance_to(run: Run, day: int) -> None:
    """Simulate up to, but not including, `day`, discarding events and rulings."""
    for _ in run.live(until=day):
        pass
