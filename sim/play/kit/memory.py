"""What widgets remember from frame to frame, with numbers that tell what of it has changed."""

from collections.abc import Iterable
from typing import Any


class Memory(dict[str, object]):
    """Values by the widget's id. `version` grows with every change; writing what is there already is none."""

    def __init__(self) -> None:
        super().__init__()
        self.version = 0
        self.changed: dict[str, int] = {}
        """The version with which each value last changed."""
        self.used: set[object] = set()
        """The ids that were read or written; a part that stays puts a set of its own here while it is drawn."""

    def has_changed(self, keys: Iterable[Any], since: int) -> bool:
        """Whether any of some values has changed after a version."""
        return since != self.version and any(self.changed.get(key, 0) > since for key in keys)

    def _change(self, *keys: str) -> None:
        """Count one change, of some values."""
        self.version += 1
        self.changed |= dict.fromkeys(keys, self.version)

    def __contains__(self, key: object) -> bool:
        """Whether a value is remembered."""
        self.used.add(key)
        return super().__contains__(key)

    def __getitem__(self, key: str) -> object:
        """A value that is remembered."""
        self.used.add(key)
        return super().__getitem__(key)

    def get(self, key: str, default: Any = None) -> Any:
        """A value, or a default for it."""
        self.used.add(key)
        return super().get(key, default)

    def __setitem__(self, key: str, value: object) -> None:
        """Remember a value."""
        if key not in self or not same(self[key], value):
            self._change(key)
        super().__setitem__(key, value)

    def __delitem__(self, key: str) -> None:
        """Forget a value."""
        self._change(key)
        super().__delitem__(key)

    def pop(self, key: str, *other: Any) -> Any:
        """Take a value out."""
        if key in self:
            self._change(key)
        return super().pop(key, *other)

    def setdefault(self, key: str, default: object = None) -> object:
        """The value, remembered now if it was not."""
        if key not in self:
            self[key] = default
        return self[key]

    def clear(self) -> None:
        """Forget everything."""
        self._change(*self)
        super().clear()


def same(one: object, other: object) -> bool:
    """Whether two remembered values say the same."""
    return one is other or (type(one) is type(other) and isinstance(one, int | float | str | tuple) and one == other)
