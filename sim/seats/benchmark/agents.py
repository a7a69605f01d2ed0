"""The agent under test: a shipped baseline, or the user's function or class."""

import hashlib
from collections.abc import Callable
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

from sim.game.turns.baselines import RandomPlayer, autopilot, judgement, planner
from sim.game.turns.search import Search
from sim.game.turns.table import Player
from sim.seats.benchmark.errors import BenchmarkError
from sim.utils.user_code import UserCodeError, load_object, source_of

SEARCH_ROLLOUTS = 8
"""Futures per move of the `search` baseline. A game then costs about eight times one of `judgement`."""
BASELINES: dict[str, Callable[[int], Player]] = {
    "random": RandomPlayer,
    "autopilot": lambda _seed: autopilot,
    "judgement": lambda _seed: judgement,
    "planner": lambda _seed: planner,
    "search": lambda _seed: Search(SEARCH_ROLLOUTS),
}
"""Creates each baseline's player from a game's seed."""
USUAL_BASELINES = ("random", "autopilot", "judgement")


@dataclass(frozen=True)
class Agent:
    """An agent, in a form that can be sent to a worker process.

    Attributes:
        name: A key of `BASELINES`, `file.py:name` or `module:name`, without any folder; with `given`, only a label.
        digest: The SHA-256 of the file that defines it. It is "" for a baseline, and for code without a file.
        given: The function or class itself, if it was passed from Python.
        spec: The name as the user gave it, with its folder.
    """

    name: str
    digest: str = ""
    given: Callable[..., Any] | None = None
    spec: str = ""

    @classmethod
    def of(cls, agent: str | Callable[..., Any]) -> "Agent":
        """Load an agent and record its source. Raises BenchmarkError if it cannot be loaded or called."""
        if not isinstance(agent, str):
            named = agent if hasattr(agent, "__qualname__") else type(agent)
            found = cls(named.__qualname__, given=agent)
        elif agent in BASELINES:
            return cls(agent)
        elif ":" not in agent:
            raise BenchmarkError(f"there is no baseline {agent!r}; write {', '.join(BASELINES)}, FILE.py:NAME or MODULE:NAME")
        else:
            found = cls(Path(agent).name, spec=agent)
        code = found.load()
        if not callable(code):
            raise BenchmarkError(
                f"{found.name} is a {type(code).__name__}; an agent is a function or class that returns a move id"
            )
        source = source_of(code)
        return replace(found, digest=hashlib.sha256(source.encode()).hexdigest() if source is not None else "")

    @property
    def is_baseline(self) -> bool:
        """Whether it is one of `BASELINES`."""
        return self.given is None and self.name in BASELINES

    def load(self) -> Any:
        """Return the user's function or class. Raises BenchmarkError if it cannot be imported."""
        try:
            return load_object(self.spec) if self.given is None else self.given
        except UserCodeError as error:
            raise BenchmarkError(str(error)) from error
