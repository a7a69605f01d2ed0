"""Turn the arguments of a Mesa model into a seed, an initial state and a last day."""

import datetime
import hashlib
import json
import numbers
import os
import re
from collections.abc import Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from difflib import get_close_matches
from typing import Any

import numpy as np

from sim.agents.built_starts import built_once
from sim.rules.engine.run import Run
from sim.rules.world.buffer import laid, plan
from sim.rules.world.layout import Setting
from sim.rules.world.parameters import PARAMETERS, SETTING
from sim.rules.world.uncertainty import VALUE
from sim.scenario.build import Start
from sim.scenario.load import load
from sim.scenario.migration.retired import RETIRED_PARAMETERS
from sim.scenario.portable_start import Opening, opening_from_buffers, opening_of
from sim.scenario.reader.discovery import unambiguous

BY_NAME = {parameter.name: parameter for parameter in PARAMETERS}


def seed_of(rng: Any) -> int:
    """Convert Mesa's `rng` argument to a simulation seed.

    Args:
        rng: An integer is used as is, also if a form's field or slider gives it as text or as a float.
            None takes a seed from the operating system. A NumPy Generator supplies its next 64 bits. A
            SeedSequence, or anything that it accepts (such as a list of integers), supplies its first 64 bits.

    Returns:
        A seed from 0 to 2**64 - 1.

    Raises:
        ValueError: An integer is outside that range, or a text or float is no integer.
    """
    if isinstance(rng, str | float):
        if not re.fullmatch(r"-?\d{1,40}(\.0)?", str(rng).strip(), re.ASCII):
            raise ValueError(f"the seed must be an integer, such as 42, not {rng!r:.60}")
        rng = int(str(rng).strip().removesuffix(".0"))
    if isinstance(rng, (int, np.integer)) and not isinstance(rng, bool):
        if not 0 <= int(rng) < 2**64:
            raise ValueError(f"the seed must be between 0 and 2**64 - 1, not {rng}")
        return int(rng)
    if isinstance(rng, np.random.Generator):
        return int(rng.integers(0, 2**64, dtype=np.uint64))
    sequence = rng if isinstance(rng, np.random.SeedSequence) else np.random.SeedSequence(rng)
    return int(sequence.generate_state(1, np.uint64)[0])


def start_of(
    scenario: "str | os.PathLike[str] | Start",
    crises: str = "scripted",
    uncertain: bool = False,
    overrides: Iterable[str] = (),
) -> Opening:
    """Return a scenario's initial state, for use by many models. It does not follow later edits of the scenario's files.

    Args:
        scenario: A scenario id or path. An already built `Start` is used as is, and the other arguments are ignored.
        crises: `"scripted"`, `"drawn"` (randomly generated) or `"both"`.
        uncertain: Sample coded quantities from their ranges.
        overrides: Overrides as `path=value`.

    Returns:
        The initial state, to pass to `AllianceModel` as `scenario`.

    Raises:
        ScenarioError: The scenario or an override is invalid.
        ValueError: `crises` is invalid.
    """
    if isinstance(scenario, Start):
        return opening_of(scenario)
    return built_once(load(unambiguous(os.fspath(scenario)), overrides), crises, uncertain)


def as_overrides(overrides: str | Iterable[str], levers: Mapping[str, Any]) -> list[str]:
    """Return some overrides, followed by one for each lever that has a value. A text is taken as `--set` would take it."""
    given = {name: value for name, value in levers.items() if value is not None}
    texts = (value if isinstance(value, str) else json.dumps(value, default=float) for value in given.values())
    return [*([overrides] if isinstance(overrides, str) else overrides), *map("{}={}".format, given, texts)]


def opened(
    scenario: "str | os.PathLike[str] | Opening | Start", crises: str, uncertain: bool, overrides: Sequence[str] = ()
) -> Opening:
    """Return the initial state for a model's arguments, building it if needed.

    Raises:
        ValueError: `scenario` is already built, so the other arguments cannot be applied.
    """
    if not isinstance(scenario, (Opening, Start)):
        return start_of(scenario, crises, uncertain, overrides)
    if overrides:
        raise ValueError(f"the initial state is already built: pass overrides={[*overrides]} to `start_of` instead")
    if crises != "scripted" or uncertain:
        raise ValueError("the initial state is already built: pass `crises` and `uncertain` to `start_of` instead")
    opening = scenario if isinstance(scenario, Opening) else opening_of(scenario)
    return opening if opening.agents is None else replace(opening, agents=None)  # the model creates the agents itself


def with_parameters(opening: Opening, values: Mapping[str, Any]) -> Opening:
    """Return an initial state with other values of some model parameters, as a sweep sets them.

    Raises:
        TypeError: A name is not a parameter, or is a retired one.
        ValueError: A value is not a number within the parameter's range.
    """
    if not values:
        return opening
    buffer = opening.setting_buffer.copy()
    table = laid(Setting, buffer, plan(SETTING, dict(opening.space.drawn.sizes))).parameters
    for name, value in values.items():
        if name in RETIRED_PARAMETERS:
            raise TypeError(f"the parameter {name} is retired and would have no effect: leave it out")
        if name not in BY_NAME:
            near = get_close_matches(name, BY_NAME, 1)
            hint = f"did you mean {near[0]!r}?" if near else "`article4 show rules --numbers` lists the parameters"
            raise TypeError(f"{name!r} is neither an argument of the model nor a parameter; {hint}")
        parameter = BY_NAME[name]
        if isinstance(value, str):  # from a text field
            with suppress(ValueError):
                value = float(value)
        if not isinstance(value, numbers.Real) or not parameter.low <= float(value) <= parameter.high:
            raise ValueError(f"{name} must be a number from {parameter.low:g} to {parameter.high:g}, not {value!r}")
        table[name][VALUE] = value
    if np.array_equal(buffer, opening.setting_buffer):
        return opening
    digest = hashlib.sha256(opening.digest.encode() + table.tobytes()).hexdigest()
    return opening_from_buffers(opening.space.buffer, opening.space.drawn, buffer, opening.names, digest)


def last_day_of(until: datetime.date | str | None, run: Run) -> int:
    """Return the ordinal of the last day to simulate. Raises ValueError if `until` is outside the scenario's span."""
    if until is None:
        return run.last_day
    last = datetime.date.fromisoformat(until) if isinstance(until, str) else until
    first, end = datetime.date.fromordinal(run.day), datetime.date.fromordinal(run.last_day)
    if not first <= last <= end:
        raise ValueError(f"`until` must be within the scenario's span, {first} to {end}, not {last}")
    return last.toordinal()
