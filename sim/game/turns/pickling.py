"""Pickle the parts of a game that plain `pickle` refuses.

Tables hold the address of their buffer, so they travel as bytes and are laid out again. The classes of effects are created
at import time and have no importable name, so they are found again through their bodies.
"""

import io
import pickle
import zlib
from typing import Any

import numpy as np

from sim.rules.world.buffer import BufferLayout, StateBuffer, laid, over, plan
from sim.rules.world.layout import Setting
from sim.rules.world.parameters import SETTING
from sim.scenario.models.effects.entry import EffectEntry, entry_of


def pickle_parts(parts: object, layout: BufferLayout) -> bytes:
    """Return a compressed pickle of objects that refer to a scenario, its static data and world states of one `layout`."""
    file = io.BytesIO()
    _GamePickler(file, layout).dump(parts)
    return zlib.compress(file.getvalue(), 1)  # the tables are mostly zeros


def unpickle_parts(content: bytes) -> Any:
    """Return the objects of `pickle_parts`."""
    return pickle.loads(zlib.decompress(content))


class _GamePickler(pickle.Pickler):
    def __init__(self, file: io.BytesIO, layout: BufferLayout) -> None:
        super().__init__(file, pickle.HIGHEST_PROTOCOL)
        self._sizes = dict(layout.sizes)

    def reducer_override(self, obj: Any) -> Any:
        if isinstance(obj, EffectEntry):
            return entry_of, (obj.body(), obj.guard)
        if isinstance(obj, StateBuffer):
            return _restore_world, (obj.content(), obj.drawn)
        if isinstance(obj, Setting):
            return _restore_setting, (b"".join(getattr(obj, table.name).tobytes() for table in SETTING), self._sizes)
        return NotImplemented


def _restore_world(content: bytes, layout: BufferLayout) -> StateBuffer:
    return over(np.frombuffer(content, np.uint8).copy(), layout)


def _restore_setting(content: bytes, sizes: dict[str, int]) -> Setting:
    return laid(Setting, np.frombuffer(content, np.uint8).copy(), plan(SETTING, sizes))
