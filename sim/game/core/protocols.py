"""The protocol through which the AI uses a game: the real one, or a rehearsal in a fork of its world state."""

from typing import Any, Protocol

from sim.game.core.branch import GameBranch
from sim.game.core.setup import GameStart, Setup
from sim.rules.orders.dispatch import OpenDecision
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario


class Played(Protocol):
    """The interface that the AI needs: the world state and orders."""

    beginning: GameStart
    space: StateBuffer
    setting: Setting
    names: Names
    scenario: Scenario
    setup: Setup
    branch: GameBranch

    @property
    def day(self) -> int:
        """Today as an ordinal."""
        ...

    @property
    def past_orders(self) -> list[dict[str, Any]]:
        """The log entries of the orders that have been given so far on this branch, oldest first."""
        ...

    def seen_by(self, state: str | None) -> StateBuffer:
        """Return the world state as a player may see it."""
        ...

    def waiting(self, state: str) -> list[OpenDecision]:
        """Return the open decisions of a state."""
        ...

    def give(self, order: Order) -> Refusal | None:
        """Give an order. Return its refusal, or None if it is accepted."""
        ...

    def reading_place(self, state: str, objective: str) -> int:
        """Return the index of a state's objective among the readings."""
        ...
