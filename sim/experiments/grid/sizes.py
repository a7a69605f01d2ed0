"""Measure what a difference rests on: simulate its two sides again with an assumed size at half and at twice its value."""

import math
from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace

from sim.experiments.formatting.numbers import format_difference, humanise
from sim.experiments.grid.estimates import Sample, difference
from sim.experiments.grid.parts import Resized
from sim.rules.world.layout import Setting
from sim.rules.world.parameters import PARAMETERS
from sim.rules.world.uncertainty import ABOVE, BELOW, VALUE
from sim.scenario.build import Start

LEAST_PAIRS, MOST_PAIRS = 100, 300
"""Fewer pairs of runs would say too little, and more would keep a user waiting for a side issue."""
SPARE, RERUNS = 1 / 3, 4
"""The part of an experiment's runs that may be added, and the runs that one size adds for each seed."""
NAMES = {
    "deterrence": "strength of deterrence",
    "estrangement": "reaction of a patron to a client that turns away",
    "tie": "reasons to leave an alliance",
    "hold": "hold of a government on power",
    "course": "limit at which a state leaves its recorded course",
    "treaty": "weight of obligations",
    "standby": "share of an army that can leave at once",
    "amend": "cut for a holdout",
}
"""What an assumed size stands for, by the first word of its name."""


def plain_name(parameter: str) -> str:
    """Return a parameter's name in words."""
    group, _, rest = parameter.partition("_")
    return f"weight of “{humanise(rest)}” in a vote" if group == "vote" else NAMES.get(group, humanise(parameter))


def half_and_twice(parameter: str, value: float) -> list[float]:
    """Return half a value, the value and twice it, within the parameter's range."""
    known = next(one for one in PARAMETERS if one.name == parameter)
    return [min(known.high, max(known.low, factor * value)) for factor in (0.5, 1.0, 2.0)]


def affordable(all_runs: int, seeds: int) -> tuple[int, int]:
    """Return how many sizes an experiment can test, and on how many of its seeds."""
    spare = int(SPARE * all_runs / RERUNS)
    pairs = min(seeds, spare, MOST_PAIRS)
    return (spare // pairs, pairs) if pairs >= LEAST_PAIRS else (0, 0)


def measure_sizes(
    parameter: str,
    starts: Sequence[Start],
    sample: Callable[[Sequence[Start]], Sequence[Sample]],
    known: Sequence[Sample],
    unit: str,
) -> Resized:
    """Return the difference between two scenarios at three values of a parameter.

    Args:
        parameter: Its name. Each scenario's own value is halved and doubled.
        starts: The baseline and the other scenario.
        sample: Simulates two scenarios on the same seeds.
        known: What it would return for `starts`.
        unit: The outcome's unit.
    """
    sizes = [half_and_twice(parameter, float(start.setting.parameters[parameter][VALUE])) for start in starts]
    changes = []
    for values in zip(*sizes, strict=True):
        is_known = values == tuple(own[1] for own in sizes)
        first, second = (
            known
            if is_known
            else sample([with_values(start, {parameter: value}) for start, value in zip(starts, values, strict=True)])
        )
        value, low, high = (one if math.isfinite(one) else None for one in difference(first, second, unit))
        changes.append((value, low, high))
    return Resized(parameter, unit, len(known[0].cases), sizes[0], changes)


def with_values(start: Start, values: Mapping[str, float]) -> Start:
    """Return a scenario in which some parameters have other values, and are not sampled."""
    parameters = start.setting.parameters.copy()
    for name, value in values.items():
        parameters[name][[VALUE, BELOW, ABOVE]] = value, 0.0, 0.0
    tables = zip(start.setting._fields, start.setting, strict=True)
    return replace(start, setting=Setting(*(parameters if name == "parameters" else table for name, table in tables)))


def resized_words(resized: Resized) -> str:
    """Return a difference at three sizes, for the end of a sentence."""
    (least, size, most), changes = resized.sizes, resized.changes
    half, same, twice = ("unknown" if one[0] is None else format_difference(resized.unit, one[0], *one[1:], 2) for one in changes)
    lower, upper = "half the size" if 2.0 * least == size else f"{least:g}", "twice" if most == 2.0 * size else f"{most:g}"
    return f"{half} at {lower}, {same} as assumed ({size:g}) and {twice} at {upper}, in the first {resized.pairs} pairs of runs"
