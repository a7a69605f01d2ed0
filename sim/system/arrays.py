"""Arrays that NumPy has saved (`.npz`), read without it: for who needs a few of them, and nothing else of NumPy."""

import math
import re
import sys
import zipfile
from array import array
from collections.abc import Sequence
from pathlib import Path
from typing import Any

NUMBERS = {b"i2": "h", b"i4": "i", b"f8": "d"}
"""The kinds of numbers that are read, as NumPy names them and as Python does."""
_HEAD = re.compile(
    rb"\x93NUMPY\x01\x00..\{'descr': '<(i2|i4|f8|U[1-9]\d*)', 'fortran_order': False, 'shape': \(([\d, ]*)\), \} *\n", re.DOTALL
)


def arrays_in(path: Path, *names: str) -> list[Sequence[Any]]:
    """Some arrays of numbers or texts, each flat, row after row. Raises as `zipfile` does, and ValueError for any other array."""
    with zipfile.ZipFile(path) as archive:
        return [_flat(archive.read(f"{name}.npy")) for name in names]


def _flat(saved: bytes) -> Sequence[Any]:
    """The items of one array."""
    head = _HEAD.match(saved)
    if head is None:
        raise ValueError("no array of numbers or texts, row by row")
    kind, content = head[1], saved[head.end() :]
    items: Sequence[Any]
    if kind in NUMBERS:
        items = numbers = array(NUMBERS[kind], content)
        if sys.byteorder == "big":
            numbers.byteswap()
    else:
        letters, width = content.decode("utf-32-le"), int(kind[1:])
        items = [letters[begin : begin + width].rstrip("\0") for begin in range(0, len(letters), width)]
    if len(items) != math.prod(map(int, head[2].replace(b",", b" ").split())):
        raise ValueError("an array is not as long as it says")
    return items
