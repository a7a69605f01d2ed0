"""The reporters of the built-in data collector."""

from functools import partial
from typing import Any

import numpy as np

from sim.mesa.access import WorldAccess
from sim.mesa.agents import State
from sim.vocab import kinds


def credibility(model: WorldAccess) -> float:
    """Return the credibility of the organisation in focus."""
    return model.focus.credibility


def cohesion(model: WorldAccess) -> float:
    """Return the cohesion of the organisation in focus."""
    return model.focus.cohesion


def member_count(model: WorldAccess) -> int:
    """Return the number of members of the organisation in focus."""
    return int(np.take(kinds.IS_IN, model.space.world.seats["status"][model.focus.index]).sum())


def open_crisis_count(model: WorldAccess) -> int:
    """Return the number of open crises."""
    return int(np.count_nonzero(model.space.world.crises["stage"] == kinds.CRISIS_OPEN))


def troops_deployed(model: WorldAccess) -> float:
    """Return the number of troops in collective deployments, in place or in transit."""
    rows = model.space.world.deployments
    return float(rows["troops"][(rows["serial"] > 0) & (rows["organisation"] >= 0)].sum())


REPORTERS = {
    "credibility": credibility,
    "cohesion": cohesion,
    "members": member_count,
    "open_crises": open_crisis_count,
    "troops_deployed": troops_deployed,
}


def agent_reporter(reporter: Any) -> Any:
    """Return one of Mesa's agent reporters in a form that gives None for an organisation that lacks what a state has."""
    return partial(_report, reporter) if isinstance(reporter, str) or callable(reporter) else reporter


def _report(reporter: Any, agent: Any) -> Any:
    try:
        return getattr(agent, reporter) if isinstance(reporter, str) else reporter(agent)
    except AttributeError:
        if isinstance(agent, State):
            raise
        return None
