"""The cells of a grid: lists of values for `--vary`, and the initial state that each combination gives a scenario."""

import itertools
from collections.abc import Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

import numpy as np
import yaml

from sim.experiments.batch.limits import MOST_CELLS
from sim.experiments.grid.designs import AS_IT_IS, FORWARD, FOURFOLD, USUAL_DESIGNS
from sim.experiments.sweep.factors import Factor, is_scenario_path, parse_factors
from sim.narration.levers import summarise_force
from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.judgement.ratification import chance_to_accept
from sim.rules.judgement.treaty import worth_of_terms
from sim.rules.vocab import kinds
from sim.scenario.build import Start
from sim.scenario.load import LoadedScenario, load_once
from sim.scenario.record.late_start import build_at_start

Settings = tuple[tuple[str, str], ...]
"""Paths of a scenario, each with the text of its value."""


def is_listed(text: str) -> bool:
    """Return whether a `--vary` gives a list of values, and not a parameter's range."""
    path, _, values = text.partition("=")
    return is_scenario_path(path.strip()) or (bool(values) and ".." not in values)


def crossed(
    wanted: Sequence[str], ranges: Mapping[str, tuple[float, float]], has_threats: bool
) -> tuple[list[Factor], np.ndarray]:
    """Return the factors of some `--vary`, and every combination of their values. A range gives its ends and its middle.

    Raises:
        ValueError: A list is malformed, a value is out of range, or there are too many combinations.
    """
    axes: dict[str, tuple[Factor, Sequence[float]]] = {}
    for text in wanted:
        path, _, values = (part.strip() for part in text.partition("="))
        if is_scenario_path(path):
            usual = (one for one in USUAL_DESIGNS.get(path, ()) if has_threats or one != FORWARD)
            levels = _split(values, text) if values else tuple(usual)
            if not levels:
                raise ValueError(f"{path} needs a list of values, such as {path}=1,2")
            axes[path] = Factor(path, 0.0, len(levels) - 1.0, levels), range(len(levels))
            continue
        for factor in parse_factors([path if is_listed(text) else text], {} if is_listed(text) else ranges):
            middle = round((factor.low + factor.high) / 2.0, 0 if factor.is_integer else 12)
            numbers = _numbers(_split(values, text), factor) if is_listed(text) else sorted({factor.low, middle, factor.high})
            axes[factor.name] = factor, numbers
    require_few_cells(int(np.prod([float(len(values)) for _, values in axes.values()])))
    return [factor for factor, _ in axes.values()], np.array(
        [*itertools.product(*(values for _, values in axes.values()))], float
    )


def require_few_cells(cells: int) -> None:
    """Raise ValueError for a grid that is too large."""
    if cells > MOST_CELLS:
        raise ValueError(f"that makes {cells:,} cells, and a grid may have {MOST_CELLS:,}: give fewer values, or split it")


def _split(values: str, whole: str) -> tuple[str, ...]:
    """Split values at the commas that no bracket encloses, and keep each as it was written."""
    text = f"[{values}]"
    try:
        nodes = yaml.compose(text, yaml.SafeLoader).value
    except yaml.YAMLError:
        raise ValueError(f"{whole}: separate the values by commas, and close every bracket") from None
    return tuple(dict.fromkeys(text[node.start_mark.index : node.end_mark.index].strip() for node in nodes))


def _numbers(texts: Sequence[str], factor: Factor) -> list[float]:
    try:
        numbers = [*dict.fromkeys(map(float, texts))]
    except ValueError:
        raise ValueError(f"{factor.name} takes numbers such as 0.4,0.8, or a range written LOW..HIGH, such as 0.4..0.8") from None
    if not numbers or not all(factor.low <= one <= factor.high for one in numbers):
        raise ValueError(f"the values of {factor.name} must be within {factor.low:g}..{factor.high:g}")
    return numbers


def settings_at(factors: Sequence[Factor], point: Sequence[float]) -> Settings:
    """Return the values that a point gives to paths of a scenario, apart from its parameters."""
    return tuple((one.name, one.levels[int(value)]) for one, value in zip(factors, point, strict=True) if one.levels)


class Source(NamedTuple):
    """How to load a scenario again: its id or path, its overrides, its kind of crises, and the state that its threat hits."""

    world: str
    overrides: Sequence[str]
    crises: str
    target: str

    def loaded_with(self, settings: Settings, unchanged: Start) -> LoadedScenario:
        """Return the scenario with some further values. Raises ScenarioError if one is invalid."""
        overrides = (self._override(path, value, unchanged) for path, value in settings if value != AS_IT_IS)
        return load_once(self.world, [*self.overrides, *overrides])

    def start_with(self, settings: Settings, unchanged: Start) -> Start:
        """Return the initial state of `loaded_with`."""
        if all(value == AS_IT_IS for _, value in settings):
            return unchanged
        return replace(build_at_start(self.loaded_with(settings, unchanged), crises=self.crises), agents=unchanged.agents)

    def _override(self, path: str, value: str, unchanged: Start) -> str:
        if (path, value) == ("force", FOURFOLD):
            world = _after_first_day(unchanged).space.world
            return f"force.men={4.0 * summarise_force(world, int(world.now['focus'][0])).men:.0f}"
        return f"force.station={self.target}" if (path, value) == ("force", FORWARD) and self.target else f"{path}={value}"


def refusal_chances(unchanged: Start, changed: Start) -> dict[str, float]:
    """Return the chance that each member would refuse to ratify the changed terms on the first day, as it would an amendment."""
    before, after = _after_first_day(unchanged), _after_first_day(changed)
    chances = {}
    for place, state in enumerate(changed.names.states):
        focus = changed.names.organisation(changed.scenario.focus)
        if after.space.world.seats["status"][focus, place] in kinds.IN and unchanged.names.knows("states", state):
            seat = unchanged.names.organisation(unchanged.scenario.focus), unchanged.names.state(state)
            gain = call(worth_of_terms, after.space.world, after.setting, focus, place)
            gain -= call(worth_of_terms, before.space.world, before.setting, *seat)
            chances[state] = 1.0 - call(chance_to_accept, after.space.world, after.setting, focus, place, gain, True)
    return chances


def _after_first_day(start: Start) -> Run:
    """Return a run in which the levers have taken effect."""
    run = Run(replace(start, agents=None), 1)
    for _ in run.live(run.day + 1):
        pass
    return run
