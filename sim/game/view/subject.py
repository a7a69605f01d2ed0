"""The base of every part of a seat's view: who is looking, the world as that seat may see it, and the cache."""

from collections.abc import Callable
from functools import partial, wraps
from typing import Any, TypeVar, cast

from sim.game.session import Game
from sim.rules.world.buffer import StateBuffer

Method = TypeVar("Method", bound=Callable[..., Any])


def cached_until_change(method: Method) -> Method:
    """Compute a method of a `Subject` once for each seat, position and set of arguments, which must be hashable."""

    @wraps(method)
    def cached(subject: "Subject", *arguments: Any, **keywords: Any) -> Any:
        key = (method, subject.seat, arguments, *keywords.items())
        return subject.game.cached(key, partial(method, subject, *arguments, **keywords))

    return cast(Method, cached)


class Subject:
    """One part of what a seat knows. It keeps nothing itself, so all views of a seat share the game's one cache.

    Attributes:
        seat: The id of the viewer's state, or None for a spectator.
    """

    def __init__(self, game: Game, seat: str | None) -> None:
        """Look at a game from a seat."""
        self.game, self.seat = game, seat

    @cached_until_change
    def sealed_world(self) -> StateBuffer:
        """Return the world state without the ballots that other players have cast. Do not modify it."""
        return self.game.seen_by(self.seat)
