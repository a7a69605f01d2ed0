"""Test whether the installed rules reproduce a stretch of a saved game.

A digest cannot answer this: orders and cards are partly carried out by ordinary Python code, and most rule changes leave most
months as they were. So the stretch between two checkpoints is simulated on a copy and compared.
"""

import numpy as np

from sim.game.core.branch import GameBranch, Keyframe
from sim.rules.engine.day import OF_NOBODY, TO_BE_DRAINED, simulate_until
from sim.rules.engine.run import drain
from sim.rules.orders.card_actions import Cards
from sim.rules.orders.order_log import Desk, Orders
from sim.rules.world.buffer import StateBuffer
from sim.rules.world.layout import Setting
from sim.scenario.models.name_index import Names

DERIVED_TABLES = ("retention", "due_checks", "bands", "computed", "scratch")
"""Caches that follow from the other tables and the rules. They are reset when a save is opened under other rules."""


def replays(
    branch: GameBranch, start: Keyframe, end: Keyframe, space: StateBuffer, setting: Setting, names: Names, cards: Cards | None
) -> bool:
    """Return whether a branch's orders lead from one checkpoint to the next.

    Args:
        branch: The branch that holds the orders.
        start: The earlier checkpoint.
        end: The later checkpoint.
        space: Any world state of the game. It is copied, not changed.
        setting: The game's static data.
        names: The game's ids.
        cards: The compiled cards, in a game that has them.
    """
    copy, expected = space.fork(), space.fork()
    copy.take(start.unpacked())
    expected.take(end.unpacked())
    order_log = Desk(copy, setting, names, Orders(), cards)
    first, last = (branch.orders_before(frame.day) + frame.given for frame in (start, end))
    for entry, day in zip(branch.entries[first:last], branch.order_days[first:last], strict=True):
        _simulate_until(copy, setting, day)
        try:
            if order_log.give(entry) is not None:
                return False
        except KeyError, ValueError:  # the order names something that these rules do not have
            return False
    _simulate_until(copy, setting, end.day)
    for world in (copy.world, expected.world):
        # Draining is bookkeeping of the caller: events of an order stay in the ring buffer until the next day.
        world.now["chronicle_seen"] = world.now["chronicle_drained"] = world.now["rulings_drained"] = 0
        for field in ("crisis", "motion", "event"):  # they only help narrators, and an older save's checkpoints lack them
            world.chronicle[field] = 0
        for name in DERIVED_TABLES:
            getattr(world, name).view(np.uint8)[...] = 0
    return bool(np.array_equal(copy.buffer, expected.buffer))


def _simulate_until(space: StateBuffer, setting: Setting, day: int) -> None:
    while int(space.world.now["day"][0]) < day:
        why = int(simulate_until(space.world, setting, day, OF_NOBODY))
        drain(space)
        if why != TO_BE_DRAINED:
            return
