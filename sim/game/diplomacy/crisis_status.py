"""Theatres in a game: who is fighting whom, and the orders available in them."""

from collections.abc import Iterator

import numpy as np

from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import commands_of, packed, side_of
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.buffer import StateBuffer
from sim.scenario.models.name_index import Names
from sim.utils.language.messages import Message


def are_fighting(space: StateBuffer, one: int, other: int) -> bool:
    """Return whether two states (by index) oppose each other in an open crisis, in which case neither may pay the other."""
    rows = space.world.crises
    open_rows = (rows["stage"] == kinds.CRISIS_OPEN).nonzero()[0]
    return any({rows["target"].item(row), rows["aggressor"].item(row)} == {one, other} for row in open_rows)


def commands(space: StateBuffer, names: Names, state: str) -> Iterator[tuple[Order, str]]:
    """Yield every applicable military order of a state, lawful or not, with its label."""
    place = names.state(state)
    for crisis in space.world.crises[space.world.crises["stage"] == kinds.CRISIS_OPEN]:
        serial, slot = int(crisis.serial), int(crisis.theatre)
        if slot < 0:
            continue
        mine = commands_of(space, slot, place)
        for formation in mine:
            yield from tasks(space, state, serial, slot, formation)
        side = side_of(space, slot, place)
        if side >= 0:
            reserve = float(space.world.theatre_sides["reserve"][slot, side])
            yield Order(state, "command", "reinforce", serial, max(1.0, float(int(0.1 * reserve)))), Message("send reserves")
        if side == words.HOLDER:
            yield Order(state, "command", "talks", serial), Message("offer talks")
        if side == words.HOLDER and space.world.theatres["is_front"][slot]:
            yield Order(state, "command", "fight_forward", serial), Message("fight forward")
            yield Order(state, "command", "fall_back", serial), Message("fall back")
        if any(int(space.world.formations["guest"][slot, formation]) for formation in mine):
            yield Order(state, "command", "withdraw", serial), Message("bring our troops home")
            yield Order(state, "command", "extend", serial, 30.0), Message("keep the force for another month")


def tasks(space: StateBuffer, state: str, serial: int, slot: int, formation: int) -> Iterator[tuple[Order, str]]:
    """Yield each task at each location for one formation."""
    for place in np.flatnonzero(space.world.theatre_places["worth"][slot] > 0.0):
        for option in range(words.FIRST_TASK, words.LAST_TASK + 1):
            order = Order(state, "command", words.COMMANDS[option], serial, packed(formation, int(place)))
            yield order, Message("formation {}: {} at location {}", formation + 1, words.COMMANDS[option], int(place) + 1)
