"""What a player has ordered in a fight so far, as far as it still stands."""

from typing import Any

from sim.game.core.position import GamePosition
from sim.game.core.protocols import Played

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
