"""The rollout service for looking ahead in a game: fork the world state, apply orders, run, and collect the results.

Forecasts, the AI, goal odds and previews all start here, so none of them sees the scripted future or the game's random numbers.
"""

from collections.abc import Iterable
from typing import NamedTuple

from sim.game.core.forks import fork_with_orders
from sim.game.core.position import GamePosition
from sim.game.core.protocols import Played
from sim.game.forecasting.forecast import Prepare, Ticket
from sim.game.forecasting.hidden_information import MaskedWorld, fork_rng_key, fork_without_script
from sim.rules.orders.order import Order
from sim.rules.world.buffer import StateBuffer
from sim.scenario.models.name_index import Names


class Rollouts(NamedTuple):
    """The starting point of rollouts. Those with the same `key` use common random numbers, so they can be compared in pairs."""

    masked: MaskedWorld
    names: Names
    key: int

    @classmethod
    def of(
        cls, game: Played | GamePosition, purpose: str = "forecast", space: StateBuffer | None = None, branch: int | None = None
    ) -> "Rollouts":
        """Fork a game with the scripted future hidden.

        Args:
            purpose: Selects the random numbers, together with the game's seed, branch and day.
            space: A modified world state to start from instead of the game's.
            branch: The branch number to use in the key, for results that must be the same on every branch.
        """
        key = fork_rng_key(game.setup.seed, game.branch.number if branch is None else branch, game.day, purpose)
        return cls(fork_without_script(space or game.space, game.setting), game.names, key)

    def with_orders(self, orders: Iterable[Order], into: StateBuffer | None = None) -> "Rollouts":
        """Return the starting point after some orders (see `fork_with_orders`). Raises OrderRefused if one is refused."""
        space, setting = self.masked
        return self._replace(masked=MaskedWorld(fork_with_orders(space, setting, self.names, orders, into), setting))

    def ticket(
        self, years: float, count: int, prepare: Prepare | None = None, every: int = 1, note: Prepare | None = None
    ) -> Ticket:
        """Allocate `count` rollouts for `Forecaster.start` or `Ticket.live` to run. `Ticket` describes the other arguments."""
        return Ticket(self.masked, self.names, self.key, years, count, prepare, every, note)

    def run(self, years: float, count: int, first: int = 0, every: int = 1, scratch: StateBuffer | None = None) -> Ticket:
        """Simulate `count` rollouts in this thread, and return the finished ticket.

        Args:
            first: The number of rollouts to skip because an earlier call ran them. Their rows in the ticket are zero.
            every: Months between samples.
            scratch: A buffer to simulate in, which saves allocating one.
        """
        ticket = self.ticket(years, first + count, every=every)
        ticket.done[:first] = True
        ticket.next = first
        ticket.live(scratch)
        return ticket
