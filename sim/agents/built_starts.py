"""Keep the initial states of the last few scenarios, so that a further model does not build its world again."""

import weakref
from collections import deque
from typing import NamedTuple

from sim.scenario.load import LoadedScenario
from sim.scenario.portable_start import Opening, opening_of
from sim.scenario.record.late_start import build_at_start
from sim.scenario.result_cache import IN_MEMORY, repeat_warnings
from sim.utils.input_warnings import recording_warnings


class Built(NamedTuple):
    """An initial state with what it was built from, and the arguments of the warnings that building it issued."""

    loaded: weakref.ref[LoadedScenario]
    options: tuple[str, int]
    warnings: list[str]
    opening: Opening


_built: deque[Built] = deque(maxlen=IN_MEMORY)


def built_once(loaded: LoadedScenario, crises: str, uncertain: int) -> Opening:
    """Return a scenario's read-only initial state, and issue the warnings of building it. Raises as `build_at_start` does.

    `load` returns the same object only while the scenario's files are unchanged, so the object's identity is the key.
    """
    for one in tuple(_built):  # a copy, since another thread may append
        if one.loaded() is loaded and one.options == (crises, uncertain):
            repeat_warnings(one.warnings)
            return one.opening
    with recording_warnings() as warnings:
        opening = opening_of(build_at_start(loaded, crises=crises, uncertain=uncertain))
    _built.append(Built(weakref.ref(loaded), (crises, uncertain), warnings, opening))
    return opening
