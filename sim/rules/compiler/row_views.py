"""Read adjacent fields of a row as an array, so that a rule can loop over them. `sim.rules.compiler.pointers` compiles this."""

from typing import Any

import numpy as np


def reals_at(row: Any, first: int, count: int) -> np.ndarray:
    """Return a writable view of `count` real fields of a table's row, from the field at position `first`."""
    return np.asarray(row).reshape(1).view(np.float64)[first : first + count]
