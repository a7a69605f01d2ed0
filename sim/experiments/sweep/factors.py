"""The factors of an experiment: model parameters and their ranges."""

import difflib
import math
from collections.abc import Iterable, Mapping
from fnmatch import fnmatchcase
from typing import NamedTuple

from sim.rules.world.parameters import PARAMETERS
from sim.rules.world.params.definition import Parameter
from sim.scenario.migration.retired import RETIRED_PARAMETERS
from sim.scenario.models.common import Coded
from sim.scenario.models.schema import Scenario

INTEGER_UNITS = ("count", "persons", "days", "weeks", "months", "day of the month")
INTEGERS = frozenset(
    parameter.name
    for parameter in PARAMETERS
    if parameter.unit in INTEGER_UNITS
    and all(float(value).is_integer() for value in (parameter.default, parameter.low, parameter.high))
)
"""The parameters that count something. The rules cut a fraction off most of them, so the top of a range would never be tried."""


class Factor(NamedTuple):
    """A parameter and its range; or another path of a scenario, whose values are the indices of its `levels`."""

    name: str
    low: float
    high: float
    levels: tuple[str, ...] = ()

    @property
    def is_integer(self) -> bool:
        """Whether designs give the parameter integer values only."""
        return self.name in INTEGERS


def is_scenario_path(name: str) -> bool:
    """Return whether a name is a path that `--set` takes, and not that of a parameter."""
    return name.partition(".")[0] in {one.alias or key for key, one in Scenario.model_fields.items()} - {"parameters"}


def scenario_ranges(scenarios: Iterable[Scenario]) -> dict[str, tuple[float, float]]:
    """Return, for each parameter to which a scenario gives a `range`, the narrowest range that includes those of all."""
    ranges: dict[str, tuple[float, float]] = {}
    for scenario in scenarios:
        for name, entry in scenario.parameters.items():
            if isinstance(entry, Coded) and entry.range is not None:
                low, high = ranges.get(name, entry.range)
                ranges[name] = min(low, entry.range[0]), max(high, entry.range[1])
    return ranges


def parse_factors(wanted: Iterable[str], ranges: Mapping[str, tuple[float, float]] | None = None) -> list[Factor]:
    """Parse factor specifications of the form `NAME`, `PATTERN` or `PATTERN=LOW..HIGH`.

    `*` matches any characters. The default range is that of `ranges`, or else the limits in `article4 show rules --numbers`.
    If a parameter is named twice, the later range applies. The range of an integer parameter is narrowed to the integers in it.
    A name may be written as a path (`parameters.NAME`).

    Raises:
        ValueError: No parameter matches, or a range is malformed or exceeds the listed one.
    """
    found: dict[str, Factor] = {}
    for text in wanted:
        pattern, _, span = text.removeprefix("parameters.").partition("=")
        if pattern in RETIRED_PARAMETERS:
            raise ValueError(
                f"the parameter {pattern} is retired and has no effect; article4 show rules --numbers lists the others"
            )
        named = [parameter for parameter in PARAMETERS if fnmatchcase(parameter.name, pattern)]
        if not named:
            near = difflib.get_close_matches(pattern, [parameter.name for parameter in PARAMETERS], 3)
            hint = f"did you mean {' or '.join(near)}?" if near else "article4 show rules --numbers lists them all"
            raise ValueError(f"no parameter is called {pattern}; {hint}")
        for parameter in named:
            low, high = _span(span, text) if span else _default_span(parameter, ranges or {})
            if not parameter.low <= low < high <= parameter.high:
                allowed = f"{parameter.low:g}..{parameter.high:g}"
                raise ValueError(f"{low:g}..{high:g} is not a valid range for {parameter.name}: it must be within {allowed}")
            if parameter.name in INTEGERS:
                low, high = float(math.ceil(low)), float(math.floor(high))
                if low >= high:
                    raise ValueError(f"{parameter.name} takes integers: {span} must include at least two")
            found[parameter.name] = Factor(parameter.name, low, high)
    return list(found.values())


def _default_span(parameter: Parameter, ranges: Mapping[str, tuple[float, float]]) -> tuple[float, float]:
    """Return a parameter's range within its limits, or the limits if that leaves nothing to vary."""
    low, high = ranges.get(parameter.name, (parameter.low, parameter.high))
    low, high = max(low, parameter.low), min(high, parameter.high)
    has_room = math.ceil(low) < math.floor(high) if parameter.name in INTEGERS else low < high
    return (low, high) if has_room else (parameter.low, parameter.high)


def _span(text: str, whole: str) -> tuple[float, float]:
    """Parse `LOW..HIGH`."""
    low, dots, high = text.partition("..")
    try:
        if dots:
            return float(low), float(high)
    except ValueError:
        pass
    raise ValueError(f"{whole}: a range is written LOW..HIGH, such as 0.4..0.8")
