"""What a player has ordered in a fight so far, as far as it still stands."""

from typing import Any

from sim.game.core.position import GamePosition
from sim.game.core.protocols import Played
from sim.rules.orders.troop_orders import theatre_of

HANDED_OVER, TAKEN_OVER = "staff", "lead"
"""The orders that delegate a fight to the General Staff and take back command."""


def own_commands(game: GamePosition | Played, serial: int, state: str) -> list[dict[str, Any]]:
    """Return the log entries of the player's own commands in a fight so far on this branch, oldest first."""
    return [
        entry for entry in game.past_orders
        if entry["kind"] == "command" and entry["state"] == state and entry["subject"] == serial and entry["by"] == "person"
    ]  # fmt: skip


def given(game: GamePosition | Played, serial: int, state: str) -> list[str]:
    """Return the options of `own_commands`."""
    return [entry["option"] for entry in own_commands(game, serial, state)]


def is_commanded(game: GamePosition | Played, serial: int, state: str) -> bool:
    """Return whether a player has taken command of a fight, and has not given it back. Reserves and talks take no command."""
    orders = [option for option in given(game, serial, state) if option not in ("reinforce", "talks")]
    return bool(orders) and orders[-1] != HANDED_OVER


def is_suing(game: GamePosition | Played, serial: int, state: str) -> bool:
    """Return whether the last word of a player who leaves a fight to the General Staff was an offer of talks."""
    return given(game, serial, state)[-1:] == ["talks"] and not is_commanded(game, serial, state)


def standing_offers(game: GamePosition | Played, serial: int) -> int:
    """Return a bit for each side of a fight whose offer of talks stands: 1 for the holder, 2 for the challenger."""
    slot = theatre_of(game.space, serial)
    states = game.space.world.theatre_sides["state"][slot].tolist() if slot >= 0 else []
    return sum(1 << side for side, state in enumerate(states) if state >= 0 and is_suing(game, serial, game.names.states[state]))
