"""A world or a setting laid over one buffer of bytes: build, fork, save bytes, digest."""

import functools
import hashlib
from collections.abc import Mapping, Sequence
from typing import NamedTuple, TypeVar

import numpy as np

from sim.compiler.tables import Place, Tables, directory_of, with_words
from sim.world.fields import Table
from sim.world.layout import Setting, World
from sim.world.records import record

Family = TypeVar("Family", bound=Tables)


class Plan(NamedTuple):
    """Where each table of a buffer lies."""

    tables: tuple[Table, ...]
    sizes: tuple[tuple[str, int], ...]
    parts: tuple[Place, ...]
    """One for each table."""
    places: Mapping[str, Place]
    """The same by name, with the whole buffer as numbers. Worked out once: a forecast lays thousands of worlds over buffers."""
    directory: np.ndarray
    """What compiled rules find them by (`sim.compiler.tables`), for a buffer at address 0."""

    @property
    def bytes(self) -> int:
        """The length of the buffer."""
        return self.parts[-1].end

    def word(self, name: str, row: tuple[int, ...], field: str) -> int:
        """Where a field of a row of a table lies, counted in words of 8 bytes. Raises KeyError for a table that is not there."""
        for table, part in zip(self.tables, self.parts, strict=True):
            if table.name == name:
                column = [entry.name for entry in table.fields].index(field)
                return part.begin // 8 + int(np.ravel_multi_index(row, part.shape)) * len(table.fields) + column
        raise KeyError(name)


def plan(tables: Sequence[Table], sizes: Mapping[str, int]) -> Plan:
    """Lay tables one after another; `sizes` gives each dimension letter of `layout` its length (at least 1)."""
    return _planned(tuple(tables), tuple(sorted(sizes.items())))


@functools.lru_cache(64)
def _planned(tables: tuple[Table, ...], sizes: tuple[tuple[str, int], ...]) -> Plan:
    lengths, parts, at = dict(sizes), [], 0
    for letter, size in sizes:
        if size < 1:
            raise ValueError(f"dimension {letter} has size {size}; every table needs at least one row")
    for table in tables:
        parts.append(Place(at, at + table.bytes(lengths), record(table), table.lengths(lengths)))
        at = parts[-1].end
    places = with_words(dict(zip((table.name for table in tables), parts, strict=True)), at)
    return Plan(tables, sizes, tuple(parts), places, directory_of(places))


class Space(NamedTuple):
    """A world together with the buffer that it is a view of."""

    buffer: np.ndarray
    world: World
    drawn: Plan

    def fork(self) -> "Space":
        """An independent copy: what happens in it never touches this one."""
        return over(self.buffer.copy(), self.drawn)

    def read_only(self) -> "Space":
        """The same world through views that Python cannot write: what happens in it is seen, and changes nothing here.

        Compiled rules write wherever they are pointed to, so whoever lives a world keeps his own views.
        """
        return over(read_only(self.buffer), self.drawn)

    def take(self, content: bytes | np.ndarray) -> None:
        """Overwrite the whole world with kept bytes (load, undo)."""
        kept = np.frombuffer(content, np.uint8) if isinstance(content, bytes) else content
        if kept.nbytes != self.drawn.bytes:
            raise ValueError(f"these {kept.nbytes} bytes are not a world of this scenario, which has {self.drawn.bytes}")
        self.buffer[:] = kept

    def content(self) -> bytes:
        """A copy of the bytes: a save."""
        return self.buffer.tobytes()

    def digest(self) -> str:
        """SHA-256 of the bytes: equal worlds have equal digests."""
        return hashlib.sha256(self.buffer.data).hexdigest()


def read_only(buffer: np.ndarray) -> np.ndarray:
    """The same bytes, not to be written."""
    seen = buffer.view()
    seen.flags.writeable = False
    return seen


def laid(family: type[Family], buffer: np.ndarray, drawn: Plan) -> Family:
    """The tables of a plan as views of a buffer of `uint8`."""
    if buffer.dtype != np.uint8 or buffer.nbytes != drawn.bytes:
        raise ValueError(f"a buffer of {drawn.bytes} bytes is needed, not {buffer.nbytes} of {buffer.dtype}")
    return family.laid(buffer, drawn.places, drawn.directory)


def over(buffer: np.ndarray, drawn: Plan) -> Space:
    """The world seen in a buffer."""
    return Space(buffer, laid(World, buffer, drawn), drawn)


def empty_world(tables: Sequence[Table], sizes: Mapping[str, int]) -> Space:
    """A world in which every byte is zero."""
    drawn = plan(tables, sizes)
    return over(np.zeros(drawn.bytes, np.uint8), drawn)


def empty_setting(tables: Sequence[Table], sizes: Mapping[str, int]) -> tuple[np.ndarray, Setting]:
    """A setting in which every byte is zero, with its buffer."""
    drawn = plan(tables, sizes)
    buffer = np.zeros(drawn.bytes, np.uint8)
    return buffer, laid(Setting, buffer, drawn)
