"""The model's parameters as attributes that can be read, but not changed."""

import numbers
from typing import Any

from sim.rules.engine.run import Run
from sim.rules.world.parameters import PARAMETERS
from sim.rules.world.uncertainty import VALUE

NAMES = frozenset(parameter.name for parameter in PARAMETERS)


class ParameterAttributes:
    """Gives a model an attribute for each parameter, such as `vote_habit`.

    The order log belongs to one set of values, so a run cannot change them. A subclass may store the value that it passed to
    the model, or anything that is not a number, under a parameter's name.
    """

    _run: Run

    def _check_parameter(self, name: str, value: Any) -> None:
        """Raise AttributeError for a number that the run does not use."""
        used = _value_in(self._run, name)
        if not isinstance(value, numbers.Real) or isinstance(value, bool) or value == used:
            return
        message = f"{name} is a parameter, and is {used:g} for the whole of this run: create the model with `{name}={value}`"
        raise AttributeError(f"{message}, or give an attribute of your own another name")

    def _check_stored_parameters(self) -> None:
        """Check the values that a subclass has set in its class body, or before it called the constructor."""
        for owner in (self, *type(self).__mro__[: type(self).__mro__.index(ParameterAttributes)]):
            for name in NAMES.intersection(vars(owner)):
                self._check_parameter(name, getattr(self, name))


def _value_in(run: Run, name: str) -> float:
    return float(run.setting.parameters[name][VALUE])


def _attribute(name: str) -> property:
    def read(model: ParameterAttributes) -> Any:
        return vars(model)[name] if name in vars(model) else _value_in(model._run, name)

    def write(model: ParameterAttributes, value: Any) -> None:
        if "_run" in vars(model):
            model._check_parameter(name, value)
        vars(model)[name] = value

    return property(read, write)


for _name in NAMES:
    setattr(ParameterAttributes, _name, _attribute(_name))
