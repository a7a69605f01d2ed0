"""State buffers: lay tables out over one byte buffer, and copy, save or hash it."""

import functools
import hashlib
from collections.abc import Mapping, Sequence
from typing import NamedTuple, TypeVar

import numpy as np

from sim.rules.compiler.tables import TableLocation, Tables, directory_of, with_words
from sim.rules.world.fields import Table
from sim.rules.world.layout import Setting, World
from sim.rules.world.records import record

Family = TypeVar("Family", bound=Tables)


class BufferLayout(NamedTuple):
    """The location of each table in a buffer."""

    tables: tuple[Table, ...]
    sizes: tuple[tuple[str, int], ...]
    parts: tuple[TableLocation, ...]
    """One for each table."""
    places: Mapping[str, TableLocation]
    """The same locations by name, plus views of the whole buffer. Precomputed, as a forecast creates thousands of worlds."""
    directory: np.ndarray
    """The directory that compiled code uses to find the tables (`sim.rules.compiler.tables`), relative to address 0."""

    @property
    def bytes(self) -> int:
        """The length of the buffer."""
        return self.parts[-1].end

    def word(self, name: str, row: tuple[int, ...], field: str) -> int:
        """Return the offset of a row's field, in 8-byte words. Raise KeyError for an unknown table."""
        for table, part in zip(self.tables, self.parts, strict=True):
            if table.name == name:
                column = [entry.name for entry in table.fields].index(field)
                return part.begin // 8 + int(np.ravel_multi_index(row, part.shape)) * len(table.fields) + column
        raise KeyError(name)


def plan(tables: Sequence[Table], sizes: Mapping[str, int]) -> BufferLayout:
    """Lay out tables consecutively. `sizes` maps each dimension letter of the layout to its length, at least 1."""
    return _planned(tuple(tables), tuple(sorted(sizes.items())))


@functools.lru_cache(64)
def _planned(tables: tuple[Table, ...], sizes: tuple[tuple[str, int], ...]) -> BufferLayout:
    lengths, parts, at = dict(sizes), [], 0
    for letter, size in sizes:
        if size < 1:
            raise ValueError(f"dimension {letter} has size {size}; every table needs at least one row")
    for table in tables:
        parts.append(TableLocation(at, at + table.bytes(lengths), record(table), table.lengths(lengths)))
        at = parts[-1].end
    places = with_words(dict(zip((table.name for table in tables), parts, strict=True)), at)
    return BufferLayout(tables, sizes, tuple(parts), places, directory_of(places))


class StateBuffer(NamedTuple):
    """A state buffer, with its table views (`world`) and its layout (`drawn`)."""

    buffer: np.ndarray
    world: World
    drawn: BufferLayout

    def fork(self) -> "StateBuffer":
        """Return an independent copy."""
        return over(self.buffer.copy(), self.drawn)

    def read_only(self) -> "StateBuffer":
        """Return a read-only view of the same buffer, which reflects later changes.

        Only Python is prevented from writing. Compiled code ignores the flag, so never simulate through this view.
        """
        return over(read_only(self.buffer), self.drawn)

    def take(self, content: bytes | np.ndarray) -> None:
        """Overwrite the state with saved bytes, as for load or undo. Raise ValueError if the size differs."""
        kept = np.frombuffer(content, np.uint8) if isinstance(content, bytes) else content
        if kept.nbytes != self.drawn.bytes:
            raise ValueError(f"these {kept.nbytes} bytes are not a world state of this scenario, which has {self.drawn.bytes}")
        self.buffer[:] = kept

    def content(self) -> bytes:
        """Return a copy of the state's bytes, for saving."""
        return self.buffer.tobytes()

    def digest(self) -> str:
        """Return the SHA-256 of the state's bytes. Equal states have equal digests."""
        return hashlib.sha256(self.buffer.data).hexdigest()


def read_only(buffer: np.ndarray) -> np.ndarray:
    """Return a read-only view of a buffer."""
    seen = buffer.view()
    seen.flags.writeable = False
    return seen


def laid(family: type[Family], buffer: np.ndarray, drawn: BufferLayout) -> Family:
    """Return a plan's tables as views of a `uint8` buffer. Raise ValueError for a wrong dtype or size."""
    if buffer.dtype != np.uint8 or buffer.nbytes != drawn.bytes:
        raise ValueError(f"a buffer of {drawn.bytes} bytes is needed, not {buffer.nbytes} of {buffer.dtype}")
    return family.laid(buffer, drawn.places, drawn.directory)


def over(buffer: np.ndarray, drawn: BufferLayout) -> StateBuffer:
    """Return a `StateBuffer` backed by an existing buffer."""
    return StateBuffer(buffer, laid(World, buffer, drawn), drawn)


def empty_world(tables: Sequence[Table], sizes: Mapping[str, int]) -> StateBuffer:
    """Return a zero-filled world state."""
    drawn = plan(tables, sizes)
    return over(np.zeros(drawn.bytes, np.uint8), drawn)


def empty_setting(tables: Sequence[Table], sizes: Mapping[str, int]) -> tuple[np.ndarray, Setting]:
    """Return a zero-filled buffer for static data, and its table views."""
    drawn = plan(tables, sizes)
    buffer = np.zeros(drawn.bytes, np.uint8)
    return buffer, laid(Setting, buffer, drawn)
