"""How the next vote on a force's mandate would go, if it were held today after some orders."""

from collections.abc import Sequence
from typing import NamedTuple

import numpy as np

from sim.game.battles.battle import Battle
from sim.game.diplomacy.motion_view import MotionFork
from sim.rules.charter.renewal import table_renewal
from sim.rules.compiler import call
from sim.rules.dynamics.own_help import take_answers
from sim.rules.fights.commands import obey
from sim.rules.orders.order import Order
from sim.rules.vocab import kinds


class Ally(NamedTuple):
    """A member with a vote: its troops in the force, its dead in the war, and its chances of voting yes and no."""

    state: int
    troops: float
    dead: float
    yes: float
    no: float


class Coalition(NamedTuple):
    """The chance of a new mandate, and the members other than the host, the likeliest opponent first."""

    chance: float
    allies: tuple[Ally, ...]


def read_coalition(battle: Battle, orders: Sequence[Order]) -> Coalition | None:
    """Return the vote on the council's force in a seat's fight, or None if there is no such force or no room for a motion."""
    space, setting = battle.with_orders(tuple(orders)), battle.setting
    world = space.world
    call(obey, world, setting)
    if orders:
        call(take_answers, world, setting)
    forces = world.deployments
    is_out = (forces["crisis"] == battle.serial) & (forces["organisation"] >= 0) & (forces["stage"] == kinds.IN_PLACE)
    if not is_out.any() or not call(table_renewal, world, forces[force := int(is_out.argmax())], 1):
        return None
    fork = MotionFork(space, setting, int(world.proposals["serial"].max()))
    troops, odds = world.contingents["troops"][force], fork.odds()
    dead = world.positions["dead"][world.crises["serial"] == battle.serial][0]
    members = np.flatnonzero(world.seats["status"][forces["organisation"][force]] == kinds.MEMBER).tolist()
    allies = (
        Ally(state, float(troops[state]), float(dead[state]), float(odds[state, 0]), float(odds[state, 2] - odds[state, 1]))
        for state in members
        if state != battle.place and state in fork.votes()
    )
    return Coalition(
        fork.chance({battle.place: kinds.YES}), tuple(sorted(allies, key=lambda one: (-round(one.no, 2), -one.troops)))
    )
