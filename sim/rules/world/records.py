"""NumPy dtypes for the rows of the layout's tables.

This is separate from `fields` so that reading a scenario does not import NumPy.
"""

from typing import Any

import numpy as np

from sim.rules.world.fields import Table


class Row(np.record):
    """A record with attribute access to its fields, five times faster than `np.record`, which supports nested records.

    Field access dominates the run time in plain Python mode.
    """

    __getattribute__ = np.void.__getattribute__
    __getitem__ = np.void.__getitem__  # type: ignore[assignment]  # several fields at once are a plain row in both

    def __getattr__(self, name: str) -> Any:
        """Read a field."""
        try:
            return self[name]
        except (IndexError, ValueError):
            raise AttributeError(f"the row has no field {name!r}") from None

    def __setattr__(self, name: str, value: Any) -> None:
        """Write a field."""
        if name not in (self.dtype.fields or ()):
            raise AttributeError(f"the row has no field {name!r}")
        self[name] = value


def record(table: Table) -> np.dtype:
    """Return a table's dtype: 8-byte fields without padding, whose rows support attribute access."""
    plain = np.dtype([(field.name, field.kind) for field in table.fields])
    if plain.itemsize != 8 * len(table.fields):
        raise AssertionError(f"table {table.name} has padding: equal world states would differ in their bytes")
    return np.dtype((Row, plain))
