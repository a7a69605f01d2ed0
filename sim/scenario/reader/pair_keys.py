"""The keys under `pairs`."""

from collections.abc import Container


def split_pair(key: str, states: Container[str]) -> tuple[str, str] | None:
    """Split a pair key `A-B` into two known states, or return None. An id may itself contain a hyphen."""
    parts = key.split("-")
    for cut in range(1, len(parts)):
        first, second = "-".join(parts[:cut]), "-".join(parts[cut:])
        if first in states and second in states:
            return first, second
    return None
