"""A family of record arrays that is passed to compiled functions as one pointer.

Numba passes a tuple of thirty arrays as about two hundred scalars, which made the first compilation three times slower and each
call from Python ten times slower. Instead, a family is the address of a small directory holding each table's data address and
shape, and `world.states` in compiled code loads from it. Plain Python sees an ordinary object with one attribute per table.
"""

from collections.abc import Iterator, Mapping
from typing import ClassVar, NamedTuple, NoReturn, Self

import numpy as np

WORDS_PER_TABLE = 6
"""Directory entry size: the data address and up to five dimensions."""
UNUSED = (0,) * (WORDS_PER_TABLE - 1)
WORDS = {"reals": np.dtype("f8"), "wholes": np.dtype("i8")}
"""Views of the whole buffer as floats and as integers, for code that addresses values by offset."""


LAYOUTS: dict[str, dict[str, tuple[np.dtype, int]]] = {}
"""For each family its tables, in the order of the directory: dtype and number of dimensions."""


class TableLocation(NamedTuple):
    """The location of a table in its buffer: byte range, dtype and shape."""

    begin: int
    end: int
    dtype: np.dtype
    shape: tuple[int, ...]


def with_words(places: Mapping[str, TableLocation], length: int) -> dict[str, TableLocation]:
    """Return the table locations plus the `WORDS` views of a buffer of `length` bytes."""
    return {**places, **{name: TableLocation(0, length, dtype, (length // dtype.itemsize,)) for name, dtype in WORDS.items()}}


def directory_of(places: Mapping[str, TableLocation]) -> np.ndarray:
    """Return the directory for these table locations, with addresses relative to the start of the buffer."""
    return np.array([(one.begin, *one.shape, *UNUSED[len(one.shape) :]) for one in places.values()], np.uint64)


class Tables:
    """Record arrays under fixed names. Subclasses define `_fields` and declare their dtypes with `register`."""

    _fields: ClassVar[tuple[str, ...]] = ()
    _buffer: np.ndarray
    _places: Mapping[str, TableLocation]

    def __init__(self, *arrays: np.ndarray) -> None:
        """Take one C-ordered array per field, in the order of `_fields`."""
        if len(arrays) != len(self._fields):
            raise ValueError(f"{type(self).__name__} has {len(self._fields)} tables, not {len(arrays)}")
        directory = []
        for name, array in zip(self._fields, arrays, strict=True):
            if not array.flags.c_contiguous:
                raise ValueError(f"table {name} is not stored row by row")
            setattr(self, name, array)
            directory.append((array.ctypes.data, *array.shape, *UNUSED[array.ndim :]))
        self._directory = np.array(directory, np.uint64)
        self._address = self._directory.ctypes.data

    @classmethod
    def laid(cls, buffer: np.ndarray, places: Mapping[str, TableLocation], directory: np.ndarray) -> Self:
        """Create tables backed by a byte buffer, using a precomputed layout (`directory_of`).

        The NumPy views are created lazily, because a forecast creates thousands of worlds and reads only a few tables of each.
        """
        made = cls.__new__(cls)
        made._buffer, made._places = buffer, places
        made._directory = directory.copy()
        made._directory[:, 0] += np.uint64(buffer.ctypes.data)
        made._address = made._directory.ctypes.data
        return made

    def __getattr__(self, name: str) -> np.ndarray:
        """Create and cache the view of a table on first access."""
        places = self.__dict__.get("_places", {})
        if name not in places:
            raise AttributeError(f"{type(self).__name__} has no table {name!r}")
        begin, _, dtype, shape = places[name]
        table = np.ndarray(shape, dtype, self._buffer, begin)  # much faster than a slice and a view
        setattr(self, name, table)
        return table

    def __reduce__(self) -> NoReturn:
        """Raise TypeError: a copy would keep the buffer's address, and compiled code could write to freed memory."""
        name = type(self).__name__
        raise TypeError(f"a {name} cannot be copied or pickled: keep its bytes (`StateBuffer.content`) and lay tables over them")

    def __iter__(self) -> Iterator[np.ndarray]:
        """Iterate over the arrays in the order of `_fields`."""
        return (getattr(self, name) for name in self._fields)

    def __repr__(self) -> str:
        """Return a listing of each table's name, shape and size in bytes."""
        rows = [
            f"  {name:<16}{'x'.join(map(str, array.shape)):>12}{array.nbytes:>10}"
            for name, array in zip(self._fields, self, strict=True)
        ]
        return "\n".join([f"{type(self).__name__}: table, rows, bytes", *rows])

    @classmethod
    def register(cls, dtypes: Mapping[str, tuple[np.dtype, int]]) -> None:
        """State the dtype and number of dimensions of each table, for the compiler."""
        LAYOUTS[cls.__name__] = {**dtypes, **{name: (dtype, 1) for name, dtype in WORDS.items()}}
