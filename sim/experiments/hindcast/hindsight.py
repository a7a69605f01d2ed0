"""Remove the inputs of fights that a scenario's author can know only afterwards."""

from dataclasses import replace

import numpy as np

from sim.rules.vocab.theatre import BY_KIND, GROUP_CAUSE
from sim.rules.world.layout import Setting
from sim.scenario.build import Start

UNWRITTEN = {"cause": 0.0, "loyalty": 0.0, "fire": BY_KIND, "enough": 1.0}
"""The keys of a crisis that describe how it went, each with its value in `setting.grounds` when it is omitted."""


def has_hindsight(start: Start) -> bool:
    """Return whether a scenario sets any input that `without_hindsight` removes."""
    causes = start.space.world.actors["cause"][: len(start.names.actors)]
    is_written = any((start.setting.grounds[key][_in_use(start)] != value).any() for key, value in UNWRITTEN.items())
    return is_written or bool((causes != GROUP_CAUSE).any())


def without_hindsight(start: Start) -> Start:
    """Return a copy of a built scenario as if it omitted each side's resolve, the level of fire and the attacker's limit.

    The rules then derive them as they do for a generated fight. The copy keeps the original's digest, so it is for forecasts
    only, not for saves or result files.
    """
    space, setting = start.space.fork(), Setting(*(table.copy() for table in start.setting))
    for key, value in UNWRITTEN.items():
        setting.grounds[key] = value
    space.world.actors["cause"][: len(start.names.actors)] = GROUP_CAUSE
    return replace(start, space=space, setting=setting)


def _in_use(start: Start) -> np.ndarray:
    """Return a mask of the rows of `setting.grounds` that have a location. The others are spare capacity."""
    return start.setting.ground_places["number"][:, 0] != 0
