"""The rows of the layout's tables as NumPy holds them.

Why apart from `fields`: a scenario is checked against the layout without NumPy, which takes a tenth of a check to load.
"""

from typing import Any

import numpy as np

from sim.world.fields import Table


class Row(np.record):
    """A row whose fields answer to attribute names, five times as quickly as those of numpy's own, which expects rows in rows.

    Rules that run as plain Python do little else than read and write them.
    """

    __getattribute__ = np.void.__getattribute__
    __getitem__ = np.void.__getitem__  # type: ignore[assignment]  # several fields at once are a plain row in both

    def __getattr__(self, name: str) -> Any:
        """A field."""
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
    """The dtype of a table: 8-byte fields without padding, whose scalars answer to attribute names."""
    plain = np.dtype([(field.name, field.kind) for field in table.fields])
    if plain.itemsize != 8 * len(table.fields):
        raise AssertionError(f"table {table.name} has padding: equal worlds would differ in their bytes")
    return np.dtype((Row, plain))
