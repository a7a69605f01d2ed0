"""Queries that take too long for a frame, in a form that any thread can compute.

A method of a `Subject` marked `@slow_query` copies what it needs from the game and returns a function that reads only those
copies. Calling the method computes nothing yet; it returns a `SlowQuery`:

    query = view.council.appeal_prospect(decision, "peacekeepers")
    query.result()          # the text seat and the environment wait for the value
    screen.latest(query)    # the window gets the previous value until the new one arrives (`sim.gui.game_reader`)

One slow query builds on another by taking its `job()` while it copies, and calling that job while it computes.
"""

import threading
from collections.abc import Callable, Hashable
from functools import partial, wraps
from typing import Any, Concatenate, Generic, NamedTuple, ParamSpec, TypeVar, cast

from sim.game.session import Game
from sim.game.view.subject import Subject

T = TypeVar("T")
Arguments = ParamSpec("Arguments")
Owner = TypeVar("Owner", bound=Subject)


class Job(Generic[T]):
    """A computation on copies of one position. It runs once, in the first thread that calls it."""

    def __init__(self, compute: Callable[[], T]) -> None:
        """Wrap a function that does not read the game."""
        self._compute: Callable[[], T] | None = compute
        self._value: T | None = None
        self._lock = threading.Lock()

    @property
    def is_done(self) -> bool:
        """Whether a call returns at once."""
        return self._compute is None

    def __call__(self) -> T:
        """Return the value, computing it or waiting for the thread that does. Do not modify it."""
        with self._lock:
            if self._compute is not None:
                self._value = self._compute()
                self._compute = None  # frees the copies
        return cast(T, self._value)


class SlowQuery(NamedTuple, Generic[T]):
    """A question about a game. Its `key` names the question and the seat, and is the same at every position."""

    game: Game
    key: Hashable
    prepare: Callable[[], Callable[[], T]]

    def job(self) -> Job[T]:
        """Return the one job for the present position. Call this in the thread that owns the game."""
        return self.game.cached(self.key, lambda: Job(self.prepare()))

    def result(self) -> T:
        """Return the value for the present position, computing it in this thread if necessary."""
        return self.job()()


def slow_query(
    prepare: Callable[Concatenate[Owner, Arguments], Callable[[], T]],
) -> Callable[Concatenate[Owner, Arguments], SlowQuery[T]]:
    """Turn a method that prepares a computation into one that returns a `SlowQuery`. Its arguments must be hashable."""

    @wraps(prepare)
    def query(subject: Owner, /, *arguments: Any, **keywords: Any) -> SlowQuery[T]:
        key = (prepare, subject.seat, arguments, *keywords.items())
        return SlowQuery(subject.game, key, partial(prepare, subject, *arguments, **keywords))

    return query
