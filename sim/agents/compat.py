"""The only module of the model that imports Mesa, and that uses its private interfaces.

Mesa takes a second to import and its API changes between minor versions, so the project uses only these few classes.
"""

import math
from collections.abc import Sequence
from contextlib import nullcontext
from typing import Any

import numpy as np
from mesa import Agent, DataCollector, Model
from mesa.agent import AgentSet
from mesa.experimental.continuous_space import ContinuousSpace

__all__ = ["Agent", "AgentSet", "DataCollector", "Model", "next_scheduled", "restart_clock", "set_clock"]

FAR = 10**9
"""A time that no run reaches."""


def keywords_in(scenario: object) -> dict[str, Any] | None:
    """Return the values that are set in one of Mesa's own `Scenario` objects, or None for anything else."""
    if not any(base.__name__ == "Scenario" and base.__module__.startswith("mesa.") for base in type(scenario).__mro__):
        return None
    values = vars(scenario) | {"rng": getattr(scenario, "rng", None)}  # Mesa 4 keeps it in a slot
    return {name: value for name, value in values.items() if value is not None}


def drop_mesa_scenario(model: Any) -> None:
    """Leave a model without Mesa's `Scenario`. SolaraViz's Reset would pass an empty one in place of the user's `scenario`."""
    if "_scenario" in vars(model):
        model._scenario = None


def space_with(model: Model, agents: Sequence[Any], points: np.ndarray, margin: float) -> ContinuousSpace:
    """Return a continuous space that holds each agent at its point (x, y), with a margin around them all."""
    bounds = np.column_stack([points.min(axis=0) - margin, points.max(axis=0) + margin])
    space = ContinuousSpace(bounds, random=model.random, n_agents=len(agents))
    for agent, point in zip(agents, points, strict=True):
        row = space._add_agent(agent)
        space.agent_positions[row] = point
        for name in ("pos", "position"):  # where Mesa 3 and Mesa 4 look for it
            if getattr(agent, name, None) is None:
                vars(agent)[name] = tuple(point.tolist())
    return space


def is_clock_observed(model: Any) -> bool:
    """Return whether anything subscribes to Mesa's clock, as a `DataRecorder` does."""
    return model._has_subscribers("time", "changed")


def _next_event(model: Any) -> Any:
    """Return the next event that the user has scheduled, or None."""
    if model._event_list.is_empty():
        return None
    stepping = model._default_schedule
    return next((event for event in model._event_list.peek_ahead(2) if event is not stepping._current_event), None)


def next_scheduled(model: Any) -> int:
    """Return the time of the last step that precedes the user's next scheduled event, or `FAR`."""
    if (event := _next_event(model)) is None:
        return FAR
    step = model._default_schedule._current_event
    # Mesa orders by time, then by priority, then by age. A step that is not scheduled yet will be younger than the event.
    follows_its_step = step < event if event.time == step.time else event.priority > step.priority
    return math.floor(event.time) if follows_its_step else math.ceil(event.time) - 1


def execute_events_before_step(model: Any) -> None:
    """Execute the scheduled events that Mesa would execute before the next step."""
    while (event := _next_event(model)) is not None and event < model._default_schedule._current_event:
        model.time = float(model._event_list.pop_event().time)
        event.execute()


def show_time(model: Any, time: int) -> None:
    """Move Mesa's clock to where it is during a step, so that events scheduled with `after` count from there."""
    model.time = float(time)


def set_clock(model: Any, time: int) -> None:
    """Move Mesa's clock forward without calling `step`. Scheduled events that fall due are executed."""
    try:
        if next_scheduled(model) < time and model.time < time:  # events on the way
            model._default_schedule.pause()
            model._advance_time(float(time))
    finally:
        restart_clock(model, time)
    # After the restart, because Mesa schedules the next step before it executes these. Mesa 4 does not advance to the present.
    while (event := _next_event(model)) is not None and event.time <= time:
        model._event_list.pop_event().execute()


def restart_clock(model: Any, time: int) -> None:
    """Set Mesa's clock, with the next step one unit later. In Mesa, `step` is itself a recurring event."""
    model.steps = time
    # Going back is not announced: a recorder would store a row for a time that has not been reached.
    with model.suppress() if is_clock_observed(model) and time < model.time else nullcontext():
        model.time = float(time)
    model._default_schedule.pause()
    model._default_schedule.resume()
