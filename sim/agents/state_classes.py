"""Choose and create the agent of each state."""

import dataclasses
import inspect
import numbers
from collections.abc import Mapping, Sequence
from difflib import get_close_matches
from typing import Any

from sim.agents.consultation import decided_kinds
from sim.agents.states import METHODS, RESERVED, DailyStep, State, defines
from sim.rules.orders.order_log import NameLookup
from sim.rules.vocab import kinds
from sim.utils.time_limit import TimeLimitExceeded, time_limit
from sim.utils.user_code import AgentError, describe_error, names_in

StateClasses = type[State] | Mapping[str, type[State]]
"""One class for all states, or one by state id."""
REST = "*"
"""The key for all states that are not named."""


def check_class(state_class: Any) -> None:
    """Check that a user's class can serve as a state, and that nothing in it would be ignored.

    Raises:
        TypeError: It is not a subclass of `State`, is a dataclass, hides a name of `State` or has a method that would never run.
        ValueError: `decides`, `motive_name` or `time_limit` is invalid.
    """
    if not (isinstance(state_class, type) and issubclass(state_class, State)):
        name = getattr(state_class, "__name__", None) or repr(state_class)
        raise TypeError(f"{name} is not a subclass of sim.model.State; define it as `class MyState(State):`")
    if state_class is State:
        return
    if dataclasses.is_dataclass(state_class) and not _can_be_agent(state_class):
        remedy = "write @dataclass(init=False, eq=False), or keep the dataclass in an attribute"
        raise TypeError(f"{state_class.__name__} is a dataclass, which replaces the constructor or hash of an agent; {remedy}")
    own = {name: value for base in state_class.__mro__[::-1] if base not in State.__mro__ for name, value in vars(base).items()}
    _check_names(state_class, own)
    _check_spelling(state_class, own)
    _check_settings(state_class)


def _can_be_agent(state_class: type) -> bool:
    code = getattr(state_class.__init__, "__code__", None)
    return state_class.__hash__ is not None and not (code and code.co_filename == "<string>")  # a generated constructor


def _check_names(state_class: type[State], own: Mapping[str, Any]) -> None:
    for name, value in own.items():
        where, inherited = f"{state_class.__name__}.{name}", getattr(State, name, None)
        if name in METHODS:
            if not callable(getattr(state_class, name)):
                raise TypeError(f"{where} must be a method; give an attribute of your own another name")
            if inspect.isgeneratorfunction(value) or inspect.iscoroutinefunction(value):
                raise TypeError(f"{where} would never run; write it without `yield` and `async`")
        elif isinstance(inherited, property) and inherited.fset is not None:
            if not isinstance(value, property):
                remedy = f"set `self.{name}` in `__init__` to change it, or give an attribute of your own another name"
                raise TypeError(f"{where} hides a variable of the world without changing it; {remedy}")
        elif name in RESERVED and not (inspect.isfunction(inherited) and inspect.isfunction(value)):
            raise TypeError(f"{where} hides a name that State uses itself; give it another name")


def _check_spelling(state_class: type[State], own: Mapping[str, Any]) -> None:
    """Raise TypeError for a method that nothing in the class calls and that is named almost like one that is missing."""
    missing = [method for method in METHODS if not defines(state_class, method)]
    used = {name for value in own.values() if inspect.isfunction(value) for name in names_in(value.__code__)}
    for name, value in own.items():
        is_unused = inspect.isfunction(value) and not hasattr(State, name) and name not in used and not name.startswith("_")
        if is_unused and (near := get_close_matches(name, missing, 1, 0.8)):
            raise TypeError(f"{state_class.__name__}.{name} would never be called; did you mean {near[0]}?")


def _check_settings(state_class: type[State]) -> None:
    name, motive, limit = state_class.__name__, state_class.motive_name, state_class.time_limit
    decided_kinds(state_class)
    if not isinstance(motive, str) or not motive.strip():
        raise ValueError(f"{name}.motive_name must be a name, such as 'grudge', not {motive!r}")
    if motive.replace(" ", "_") in kinds.VOTE_TERMS:
        raise ValueError(f"{name}.motive_name is {motive!r}, which is the name of a built-in motive; choose another")
    if limit is not None and not (isinstance(limit, numbers.Real) and limit > 0):
        raise ValueError(f"{name}.time_limit must be a positive number of seconds or None, not {limit!r}")


def classes_by_index(state_class: StateClasses, ids: Sequence[str]) -> list[type[State]]:
    """Return the class of each state in `ids`. Raises ValueError for an unknown id, and as `check_class` does."""
    by_id = state_class if isinstance(state_class, Mapping) else {REST: state_class}
    for code, own in by_id.items():
        check_class(own)
        if code != REST:
            NameLookup("states", tuple(ids)).of(code)
    return [by_id.get(code, by_id.get(REST, State)) for code in ids]


def construct_states(model: Any, states: Sequence[State]) -> None:
    """Call the constructors of states from `State.unregistered`, which are in order of index. Raises AgentError if one fails."""
    for index, state in enumerate(states):
        own = type(state)
        where = f"{own.__name__}.__init__ (state {model.names.states[index]}, seed {model.seed_used})"
        try:
            with time_limit(own.time_limit):
                own.__init__(state, model, index)
        except TimeLimitExceeded:
            raise AgentError(f"{where} did not return within {own.time_limit:g} s; fix it, or raise its `time_limit`") from None
        except (Exception, SystemExit) as error:
            raise AgentError(f"{where} raised {describe_error(error)}") from error
        if not hasattr(state, "unique_id"):
            raise AgentError(f"{where} must call super().__init__(model, index)")
        if defines(own, "step"):
            vars(state)["step"] = DailyStep(state)
