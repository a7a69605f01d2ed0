"""What the last turn of a running fight did. The world keeps no record of it, so its morning is simulated again."""

from functools import partial
from typing import NamedTuple

import numpy as np

from sim.compiler import call
from sim.game.battles.battle import pending_commands
from sim.game.session import Game
from sim.game.storage.copies import copy_of
from sim.orders.troop_orders import theatre_of
from sim.theatre.turn import days_of
from sim.vocab.theatre import HOLDER, LAND, TALKS


class LastTurn(NamedTuple):
    """The locations whose status a turn changed, and the dead of both sides, with civilians."""

    changed: tuple[int, ...]
    dead: int
    fled: float
    """The holder's troops that scattered in a rout."""
    suing: frozenset[str]
    """The states that offered talks."""


def last_turn(game: Game, serial: int) -> LastTurn | None:
    """Return the last turn of a crisis's fight, or None if the game has no morning of the fight before that turn."""
    return game.cached((LastTurn, serial), partial(_compare, game, serial))


def _compare(game: Game, serial: int) -> LastTurn | None:
    world, slot = game.space.world, theatre_of(game.space, serial)
    now = world.theatres[slot]
    day = int(now["next_turn"]) - int(call(days_of, int(now["turn"]) - 1))
    if not game.first_day <= day < game.day:
        return None
    earlier = copy_of(game)
    earlier.rewind(day)
    if earlier.day != day or theatre_of(earlier.space, serial) != slot:
        return None
    then = earlier.space.world.theatres[slot]
    if then["turn"] + 1 != now["turn"]:  # a scripted end has cut the turn short
        return None
    changed = np.flatnonzero(earlier.space.world.theatre_places["status"][slot] != world.theatre_places["status"][slot])
    before, after = (round(float(row["dead"] + row["civilians"])) for row in (then, now))
    holder, units = world.theatre_sides[slot, HOLDER], world.formations[slot]
    left = units["men"][(units["side"] == HOLDER) & (units["guest"] == 0) & (units["arrives"] <= day)].sum()
    is_routed = now["aim"] == LAND and holder["flow"] == 0.0
    fled = float(holder["men"] - left) if is_routed else 0.0  # a side is counted after its casualties and before its rout
    earlier.give_again(len(earlier.branch.orders_on(day)))
    suing = frozenset(game.names.states[state] for state in pending_commands(earlier.space, serial, TALKS)["state"])
    return LastTurn(tuple(changed.tolist()), after - before, fled, suing)
