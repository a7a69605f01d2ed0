"""The reporters of the built-in data collector."""

from collections.abc import Callable
from typing import Any

from sim.agents.access import WorldAccess
from sim.agents.states import State
from sim.rules.vocab import kinds


def credibility(model: WorldAccess) -> float:
    """Return the credibility of the organisation in focus."""
    return model.focus.credibility


def cohesion(model: WorldAccess) -> float:
    """Return the cohesion of the organisation in focus."""
    return model.focus.cohesion


def member_count(model: WorldAccess) -> int:
    """Return the number of members of the organisation in focus."""
    return sum(map(kinds.IS_IN.__getitem__, model.space.world.seats["status"][model.focus.index].tolist()))


def open_crisis_count(model: WorldAccess) -> int:
    """Return the number of open crises."""
    return model.space.world.crises["stage"].tolist().count(kinds.CRISIS_OPEN)


def troops_deployed(model: WorldAccess) -> float:
    """Return the number of troops in collective deployments, in place or in transit."""
    rows = model.space.world.deployments
    if not any(rows["serial"].tolist()):  # on most days; a list is searched faster than so small an array
        return 0.0
    return float(rows["troops"][(rows["serial"] > 0) & (rows["organisation"] >= 0)].sum())


REPORTERS = {
    "credibility": credibility,
    "cohesion": cohesion,
    "members": member_count,
    "open_crises": open_crisis_count,
    "troops_deployed": troops_deployed,
}


class AgentReporter:
    """One of Mesa's agent reporters, an attribute's name or a function, that gives None for an agent that lacks the attribute."""

    def __init__(self, reporter: str | Callable[[Any], Any]) -> None:
        self._reporter = reporter
        self._is_known = False
        self._lacking = ""

    def __call__(self, agent: Any) -> Any:
        """Return an agent's value, or None."""
        try:
            value = getattr(agent, self._reporter) if isinstance(self._reporter, str) else self._reporter(agent)
        except AttributeError as error:
            self._lacking = self._lacking or str(error)
            return None
        # A function may treat organisations apart, so only a state shows that it works.
        self._is_known = self._is_known or isinstance(self._reporter, str) or isinstance(agent, State)
        return value

    def require_known(self) -> None:
        """Raise AttributeError if no agent has ever had the attribute, which is then probably misspelt."""
        if self._lacking and not self._is_known:
            raise AttributeError(f"an agent reporter works for no state: {self._lacking}")
