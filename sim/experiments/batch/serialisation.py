"""Convert study results to JSON-compatible data."""

import math
from typing import Any


def as_data(value: Any) -> Any:
    """Convert named tuples to dicts, sequences to lists, and NaN and infinity to None, recursively."""
    if hasattr(value, "_asdict"):
        return {name: as_data(part) for name, part in value._asdict().items()}
    if isinstance(value, tuple | list):
        return [as_data(part) for part in value]
    if isinstance(value, float):
        return float(value) if math.isfinite(value) else None
    return value
