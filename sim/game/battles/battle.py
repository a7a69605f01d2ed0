"""A theatre from its commander's viewpoint at the start of a turn: the available orders and their expected effects.

The player is asked only if some order clearly beats the plan of the General Staff, which is the same for players and
computer states. Forecasts come from `sim.game.forecasting.crisis_outcomes`.
"""

from datetime import date
from functools import cached_property, partial
from typing import TYPE_CHECKING, cast

import numpy as np

from sim.game.battles.outlook import Outlook
from sim.game.core.forks import fork_with_orders
from sim.game.core.position import GamePosition
from sim.game.core.standing_orders import HANDED_OVER, TAKEN_OVER, given, is_suing, own_commands
from sim.game.diplomacy.available_orders import refusal_of
from sim.game.forecasting.crisis_outcomes import LIVES, Fight
from sim.rules.orders.card_actions import POINT
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import Aimed, check_task, commands_of, free_orders, packed, side_of, theatre_of
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.buffer import StateBuffer

if TYPE_CHECKING:
    from sim.game.session import Game

FEW = 80
"""Rollouts for screening every order."""
MATTERS = 3.0
"""Points by which the best order must beat the commanders' own plans for the player to be asked."""
INFLUENCE = 3.0 / POINT
"""The opportunity cost of the influence that an extra order takes, if a whole card point is worth 3 points (a judgement)."""
TASKS = ("guard", "assault", "evacuate")
"""The tasks that `Battle.choices` tries at each location."""
RESERVES = 0.25
"""The fraction of the reserves called up by one order."""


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


def suing_enemy(game: GamePosition, serial: int, state: str) -> str:
    """Return the enemy of a party to a fight if its offer of terms stands (`is_suing`), else ""."""
    slot = theatre_of(game.space, serial)
    side = side_of(game.space, slot, game.names.state(state)) if slot >= 0 else -1
    enemy = game.space.world.theatre_sides["state"].item(slot, 1 - side) if side >= 0 else -1
    return game.names.states[enemy] if enemy >= 0 and is_suing(game, serial, game.names.states[enemy]) else ""


def is_left(game: GamePosition, serial: int, state: str) -> bool:
    """Return whether a state has delegated a fight to its General Staff."""
    return given(game, serial, state)[-1:] == [HANDED_OVER]


def commands_today(game: GamePosition, serial: int, state: str, by: str) -> list[Order]:
    """Return the commands that a state's player ("person") or staff ("policy") has given in a fight so far today."""
    today = (entry for entry in game.branch.orders_on(game.day)[: game.given_today] if entry["kind"] == "command")
    own = (entry for entry in today if (entry["state"], entry["subject"], entry["by"]) == (state, serial, by))
    return [Order(state, "command", entry["option"], serial, entry["value"]) for entry in own]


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
        self.is_for_land = int(world.theatres["aim"][self.slot]) != words.RAID
        """False if territory is not at stake. The staff then minimises deaths and may abandon locations."""
        self.is_front = bool(world.theatres["is_front"][self.slot])
        self.known: dict[tuple[object, ...], Outlook] = {}
        self._drafted: tuple[tuple[Order, ...], StateBuffer] = ((), self.space)
        """The last draft that `refusal` has seen, and the world state after it."""

    # -- available orders ---------------------------------------------------------------------------------------------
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

    def reserves(self) -> float:
        """Return the troops that one order calls up, or 0 if there are none."""
        if not self.is_party:
            return 0.0
        return float(int(RESERVES * float(self.space.world.theatre_sides["reserve"][self.slot, self.side])))

    @property
    def plans(self) -> list[Order]:
        """The orders that change the plan of a front's defender. Other parties have none."""
        theatre = self.space.world.theatres[self.slot]
        if not self.is_front or not self.is_party or self.side != words.HOLDER:
            return []
        return [self.order(words.PLANS[plan]) for plan in (words.FORWARD, words.FALL_BACK) if plan != theatre["plan"]]

    def choices(self, before: tuple[Order, ...] = ()) -> list[Order]:
        """Return every valid order after the orders `before`: the whole side's, and each unit's tasks at each location."""
        return self.valid_orders(self.with_orders(before)) if before else self._first_choices

    @cached_property
    def _first_choices(self) -> list[Order]:
        return self.valid_orders(self.space)

    def valid_orders(self, space: StateBuffer) -> list[Order]:
        """Return the orders of `choices` that a world state with this fight would accept."""

        def is_valid(order: Order) -> bool:
            return refusal_of(space, self.setting, self.names, order) is None

        offered = [self.order("talks"), self.order("reinforce", self.reserves()), *self.plans]
        valid = [*filter(is_valid, offered + [self.order("assign", float(place)) for place in self.places])]
        for unit in self.units:
            valid += filter(is_valid, [self.home(unit)])
            tasks = [
                self.task(task, unit, place) for place in self.places for task in TASKS
                if check_task(space, self.setting, Aimed(self.slot, words.COMMANDS.index(task), unit, place)) is None
            ]  # fmt: skip
            if tasks and is_valid(tasks[0]):  # the other checks of a task depend only on the unit
                valid += tasks
        return [*dict.fromkeys(valid)]

    def home(self, unit: int) -> Order:
        """Return the order that pulls a unit out. Allied units withdraw as a contingent; others rejoin the reserve."""
        if int(self.space.world.formations["guest"][self.slot, unit]):
            return self.order("withdraw")
        return self.order("recall", packed(unit, 0))

    # -- expected effects ---------------------------------------------------------------------------------------------
    def outlook(self, orders: tuple[Order, ...] = (), lives: int = LIVES, fresh: int = 0) -> Outlook:
        """Return the outlook of some orders. Equal `fresh` gives equal seeds. Raises ValueError for a refusal."""
        key = (orders, lives, fresh)
        if key not in self.known:
            fight = self.fight._replace(space=self.with_orders(orders), is_spare=True) if orders else self.fight
            self.known[key] = Outlook(fight.rollouts(lives, fresh), self.side, self.places)
        return self.known[key]

    def gain(self, orders: tuple[Order, ...], before: tuple[Order, ...] = (), lives: int = LIVES, fresh: int = 0) -> float:
        """Return the gain in points of `orders` over `before` (by default the commanders' plan), net of influence."""
        usual, price = self.outlook((), lives, fresh), INFLUENCE * (self.price(orders) - self.price(before))
        after, now = (self.outlook(one, lives, fresh).points(usual, self.is_for_land, self.is_front) for one in (orders, before))
        return after - now - price

    @cached_property
    def _free_orders(self) -> int:
        return max(0, free_orders(self.space, self.slot, self.place))

    def price(self, orders: tuple[Order, ...]) -> int:
        """Return the total influence cost of some orders. A plan is free."""
        brigades = sum(order.option == "assign" for order in orders)
        counted = sum(order.option not in words.PLANS for order in orders)
        return brigades + max(0, counted - self._free_orders - brigades)

    def best(self, before: tuple[Order, ...] = ()) -> tuple[Order | None, float]:
        """Return the best order and its gain in points over doing nothing.

        All are screened with a few rollouts, and the best three are evaluated again with new seeds to avoid selection bias.
        """
        tried = sorted(self.choices(before), key=lambda order: -self.gain((*before, order), before, FEW))
        return self.surest(tried[:3], before)

    @property
    def threatened(self) -> int:
        """The location that the enemy is reported to target, or -1."""
        return int(self.space.world.theatre_sides["shown"][self.slot, 1 - self.side])

    def surest(self, orders: list[Order], before: tuple[Order, ...]) -> tuple[Order | None, float]:
        """Evaluate orders again with new seeds, and return the best with its gain, or (None, 0) if none gains."""
        again = [(self.gain((*before, order), before, LIVES, 1), -place) for place, order in enumerate(orders)]
        if not again:
            return None, 0.0
        gain, place = max(again)
        return (orders[-place], gain) if gain > 0.0 else (None, 0.0)


def battle_of(game: "Game", serial: int, state: str) -> Battle:
    """Return the one `Battle` of the game's present position, so that its outlooks are computed once."""
    return game.cached((Battle, serial, state), partial(Battle, game, serial, state))


def fight(game: "Game", serial: int, state: str, orders: tuple[Order, ...]) -> Refusal | None:
    """Give a turn's orders. With none, the government still takes command, once."""
    if not orders and TAKEN_OVER not in given(game, serial, state):
        return game.give(Order(state, "command", TAKEN_OVER, serial))
    for order in orders:
        refusal = game.give(order)
        if refusal is not None:
            return refusal
    return None
