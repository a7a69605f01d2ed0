"""A theatre from its commander's viewpoint at the start of a turn: the available orders and their expected effects.

The player is asked only if some order clearly beats the plan of the General Staff, which is the same for players and
computer states. Forecasts come from `sim.game.forecasting.crisis_outcomes`.
"""

from datetime import date
from functools import cached_property, partial
from typing import TYPE_CHECKING, cast

import numpy as np

from sim.game.core.forks import fork_with_orders
from sim.game.core.position import GamePosition
from sim.game.core.standing_orders import HANDED_OVER, given, own_commands
from sim.game.diplomacy.available_orders import refusal_of
from sim.game.forecasting.crisis_outcomes import Fight
from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import commands_of, free_orders, packed, side_of, theatre_of
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.buffer import StateBuffer

if TYPE_CHECKING:
    from sim.game.session import Game


def fights_of(space: StateBuffer, state: int) -> list[int]:
    """Return the serials of the crises in whose fights a state (by index) has a part (`has_part`)."""
    found = []
    for row in space.world.theatres[space.world.theatres["crisis"] > 0]:
        serial = int(row["crisis"])
        slot = theatre_of(space, serial)
        if row["kind"] == kinds.COUP and row["event"] < 0 and side_of(space, slot, state) >= 0:
            continue  # the side that this state holds is the junta, against its own government
        if has_part(space, serial, state):
            found.append(serial)
    return found


def has_part(space: StateBuffer, serial: int, state: int) -> bool:
    """Return whether a state (by index) leads a side in a crisis's fight, or commands units that are not being withdrawn.

    A withdrawal takes effect when the turn begins, but it ends the state's part as soon as it is ordered.
    """
    slot = theatre_of(space, serial)
    if slot < 0:
        return False
    if side_of(space, slot, state) >= 0:
        return True
    formations, leaving = space.world.formations[slot], pending_commands(space, serial, words.WITHDRAW)["state"]
    return any(formations["owner"][unit] not in leaving for unit in commands_of(space, slot, state))


def pending_commands(space: StateBuffer, serial: int, option: int) -> np.ndarray:
    """Return the commands of one kind that have been given for the next turn of a fight, as rows of `world.decisions`."""
    rows = space.world.decisions
    return rows[(rows["serial"] > 0) & (rows["kind"] == kinds.COMMAND) & (rows["subject"] == serial) & (rows["option"] == option)]


def days_of_commands(game: GamePosition, serial: int, state: str) -> set[int]:
    """Return the days of `own_commands`."""
    return {date.fromisoformat(entry["day"]).toordinal() for entry in own_commands(game, serial, state)}


def is_left(game: GamePosition, serial: int, state: str) -> bool:
    """Return whether a state has delegated a fight to its General Staff."""
    return given(game, serial, state)[-1:] == [HANDED_OVER]


def next_turn(game: GamePosition, serial: int) -> int:
    """Return the day of a fight's next turn, or `NEVER`."""
    slot = theatre_of(game.space, serial)
    return int(game.space.world.theatres["next_turn"][slot]) if slot >= 0 else NEVER


class Battle:
    """One fight on one day from one state's viewpoint. It copies the world state, so it can be used in a background thread."""

    def __init__(self, game: "Game", serial: int, state: str) -> None:
        """Fork the game. Raises ValueError if the state has no part in the fight (`has_part`)."""
        self.setting, self.names = game.setting, game.names
        self.serial, self.state, self.place = serial, state, game.names.state(state)
        if not has_part(game.space, serial, self.place):
            raise ValueError(f"{state} has no units in crisis {serial}")
        self.fight = cast(Fight, Fight.of(game, serial, state))
        self.space, self.slot = self.fight.space, theatre_of(game.space, serial)
        world = self.space.world
        self.side, self.is_party = self.fight.side, side_of(self.space, self.slot, self.place) >= 0
        self.units = commands_of(self.space, self.slot, self.place)
        self.places = [place for place in range(words.PLACES) if float(world.theatre_places["worth"][self.slot, place]) > 0.0]
        self.is_front = bool(world.theatres["is_front"][self.slot])
        self._drafted: tuple[tuple[Order, ...], StateBuffer] = ((), self.space)
        """The last draft that `refusal` has seen, and the world state after it."""

    def order(self, option: str, value: float = 0.0) -> Order:
        """Return a command of the state in this fight."""
        return Order(self.state, "command", option, self.serial, value)

    def task(self, task: str, unit: int, place: int) -> Order:
        """Return the order that gives a unit a task at a location."""
        return self.order(task, packed(unit, place))

    def with_orders(self, orders: tuple[Order, ...]) -> StateBuffer:
        """Return a fork with some orders given. Raises ValueError if one is refused."""
        return fork_with_orders(self.space, self.setting, self.names, orders)

    def refusal(self, order: Order, before: tuple[Order, ...] = ()) -> str:
        """Return why an order would be refused after the orders `before`, or ""."""
        if before and before != self._drafted[0]:
            self._drafted = (before, self.with_orders(before))
        refusal = refusal_of(self._drafted[1] if before else self.space, self.setting, self.names, order)
        return refusal.text if refusal is not None else ""

    @cached_property
    def _free_orders(self) -> int:
        return max(0, free_orders(self.space, self.slot, self.place))

    def price(self, orders: tuple[Order, ...]) -> int:
        """Return the total influence cost of some orders. A plan is free."""
        brigades = sum(order.option == "assign" for order in orders)
        counted = sum(order.option not in words.PLANS for order in orders)
        return brigades + max(0, counted - self._free_orders - brigades)

    @property
    def threatened(self) -> int:
        """The location that the enemy is reported to target, or -1."""
        return int(self.space.world.theatre_sides["shown"][self.slot, 1 - self.side])


def battle_of(game: "Game", serial: int, state: str) -> Battle:
    """Return the one `Battle` of the game's present position, so that its outlooks are computed once."""
    return game.cached((Battle, serial, state), partial(Battle, game, serial, state))
