"""Cache a scenario's initial state, so that a repeated command neither validates nor builds it."""

from collections.abc import Iterable
from functools import partial
from typing import NamedTuple

import numpy as np

from sim.rules.world.buffer import empty_setting, empty_world
from sim.rules.world.layout import WORLD
from sim.rules.world.parameters import SETTING
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.discovery import find
from sim.scenario.result_cache import cached_result
from sim.scenario.start import Start


class StoredStart(NamedTuple):
    """A `Start` without array views."""

    sizes: dict[str, int]
    world: bytes
    setting: bytes
    names: Names
    scenario: Scenario
    digest: str


def start_for_runs(name_or_path: str, overrides: Iterable[str], crises: str, uncertain: int) -> Start:
    """Load and build a scenario for runs without players. The result has no cards.

    Args:
        name_or_path: The id of a shipped or installed scenario, or the path of a folder or file.
        overrides: `path=value` texts, as for `--set`.
        crises: As for `sim.scenario.build.build`.
        uncertain: Likewise.

    Raises:
        ScenarioError: The scenario is missing or invalid.
    """
    options = (tuple(overrides), crises, uncertain)
    stored = cached_result(find(name_or_path), ("start", *options), partial(_build, name_or_path, *options))
    space = empty_world(WORLD, stored.sizes)
    space.take(stored.world)
    setting_buffer, setting = empty_setting(SETTING, stored.sizes)
    setting_buffer[:] = np.frombuffer(stored.setting, np.uint8)
    return Start(space, setting, setting_buffer, stored.names, stored.scenario, stored.digest)


def _build(name_or_path: str, overrides: tuple[str, ...], crises: str, uncertain: int) -> StoredStart:
    from sim.scenario.build import build  # deferred: a cached start needs neither
    from sim.scenario.load import load_for_runs

    start = build(load_for_runs(name_or_path, overrides), crises=crises, uncertain=uncertain)
    scenario = start.scenario.model_copy(update={"cards": {}})
    sizes = dict(start.space.drawn.sizes)
    return StoredStart(sizes, start.space.content(), start.setting_buffer.tobytes(), start.names, scenario, start.digest)
