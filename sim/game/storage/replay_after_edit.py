"""Replay a game in the current version of its scenario files, for authors who edit a scenario while playing it."""

from datetime import date
from typing import TYPE_CHECKING, Any, NamedTuple

from sim.game.core.setup import GameStart
from sim.rules.orders.edits import Refusal

if TYPE_CHECKING:
    from sim.game.session import Game


class Relived(NamedTuple):
    """The result of a replay."""

    game: "Game"
    wanted: date
    """The day that the original game had reached."""
    lost: int
    """The number of orders that are no longer valid."""


def replay_in_current_scenario(old: "Game") -> Relived:
    """Return a new game with the same setup, advanced to the same day with every order that is still valid.

    It stops earlier if the scenario now ends before that day.

    Raises:
        ScenarioError: The scenario is invalid.
        ValueError: A played state no longer exists.
    """
    game = type(old)(GameStart(old.setup))
    game.govern_by_computer()
    orders = old.branch.entries[: old.branch.orders_before(old.day) + old.given_today]
    lost = sum(not _given_again(game, entry) for entry in orders)
    game.pass_time(old.day, answers=False)
    return Relived(game, old.today, lost)


def _given_again(game: "Game", entry: dict[str, Any]) -> bool:
    """Advance to an order's day and give it. Return False if it is no longer valid."""
    day = date.fromisoformat(entry["day"])
    game.pass_time(day, answers=False)
    if game.today != day:
        return False
    try:
        refusal: Refusal | None = game.give_logged(entry)
    except (KeyError, ValueError):  # it names something that no longer exists
        return False
    return refusal is None
