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
    """One of Mesa's agent reporters that gives None for an agent that lacks an attribute which another agent has."""

    _attributes: frozenset[str] = frozenset()
    """The lacking attributes that some agent was seen to have."""

    def __init__(self, reporter: str | Callable[[Any], Any] | list[Any]) -> None:
        """Take an attribute's name, a function, or a list of a function and its further arguments."""
        self._reporter = reporter
        self._is_known = False
        self._lacking = ""

    def __call__(self, agent: Any) -> Any:
        """Return an agent's value, or None. Raises AttributeError for an attribute that no agent has."""
        try:
            value = self._report(agent)
        except AttributeError as error:
            if not self._is_excused(agent, error):
                raise
            self._lacking = self._lacking or str(error)
            return None
        self._is_known = True
        return value

    def _report(self, agent: Any) -> Any:
        if isinstance(self._reporter, list):
            return self._reporter[0](agent, *self._reporter[1])
        return getattr(agent, self._reporter) if isinstance(self._reporter, str) else self._reporter(agent)

    def _is_excused(self, agent: Any, error: AttributeError) -> bool:
        """Return whether an error only shows that the reporter was written for another kind of agent."""
        if error.obj is not agent or error.name is None:
            return not isinstance(agent, State)
        name = error.name
        if name not in self._attributes and any(name in vars(one) or hasattr(type(one), name) for one in agent.model.agents):
            self._attributes |= {name}
        return name in self._attributes

    def require_known(self) -> None:
        """Raise AttributeError if the reporter has never given a value."""
        if self._lacking and not self._is_known:
            raise AttributeError(f"an agent reporter works for no agent: {self._lacking}")
