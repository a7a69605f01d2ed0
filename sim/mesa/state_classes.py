"""Choose and create the agent of each state."""

from collections.abc import Mapping, Sequence
from difflib import get_close_matches
from typing import Any

from sim.mesa.agents import State
from sim.mesa.consultation import METHODS, decided_kinds, defines
from sim.orders.order_log import NameLookup
from sim.utils.time_limit import TimeLimitExceeded, time_limit
from sim.utils.user_code import AgentError, describe_error

StateClasses = type[State] | Mapping[str, type[State]]
"""One class for all states, or one by state id."""
REST = "*"
"""The key for all states that are not named."""


def check_class(state_class: Any) -> None:
    """Raise TypeError unless this is a subclass of `State` without a misspelt method, and ValueError for an invalid `decides`."""
    if not (isinstance(state_class, type) and issubclass(state_class, State)):
        name = getattr(state_class, "__name__", None) or repr(state_class)
        raise TypeError(f"{name} is not a subclass of sim.model.State; define it as `class MyState(State):`")
    decided_kinds(state_class)
    if not any(defines(state_class, method) for method in METHODS):
        for name, value in vars(state_class).items():
            if callable(value) and not hasattr(State, name) and (near := get_close_matches(name, METHODS, 1, 0.8)):
                raise TypeError(f"{state_class.__name__}.{name} would never be called; did you mean {near[0]}?")


def classes_by_index(state_class: StateClasses, ids: Sequence[str]) -> list[type[State]]:
    """Return the class of each state in `ids`. Raises ValueError for an unknown id, and as `check_class` does."""
    by_id = state_class if isinstance(state_class, Mapping) else {REST: state_class}
    for code, own in by_id.items():
        check_class(own)
        if code != REST:
            NameLookup("states", tuple(ids)).of(code)
    return [by_id.get(code, by_id.get(REST, State)) for code in ids]


def create_states(model: Any, state_class: StateClasses) -> list[State]:
    """Create a model's states, in the order of their indices. Raises AgentError if a constructor fails."""
    states = []
    for index, own in enumerate(classes_by_index(state_class, model.names.states)):
        where = f"{own.__name__}.__init__ (state {model.names.states[index]}, seed {model.seed_used})"
        try:
            with time_limit(own.time_limit):
                states.append(own(model, index))
        except TimeLimitExceeded:
            raise AgentError(f"{where} did not return within {own.time_limit:g} s; fix it, or raise its `time_limit`") from None
        except (Exception, SystemExit) as error:
            raise AgentError(f"{where} raised {describe_error(error)}") from error
        if "index" not in vars(states[-1]):
            raise AgentError(f"{where} must call super().__init__(model, index)")
    return states
