"""Warnings for forms that an earlier release offered. Each is given once and names the replacement."""

import importlib
import sys
import warnings
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from copy import copy
from typing import Any

from sim.utils.input_warnings import record_warning

_warned: set[str] = set()
_reporters: list[Callable[[str], None]] = []


def warn_deprecated(old: str, advice: str) -> None:
    """Warn, once per process, that a form is deprecated.

    Args:
        old: The form as the user wrote it.
        advice: What to do instead, such as "use `Charter.days`".
    """
    record_warning(old, advice)
    if old in _warned:
        return
    message = f"{old} is deprecated: {advice}"
    if _reporters:
        _reporters[-1](f"warning: {message}")
    else:
        warnings.warn(message, DeprecationWarning, stacklevel=_caller_level())
    _warned.add(old)


class Retired:
    """A read-only attribute for a rule that was removed. It warns, and has the value that stands for "no effect"."""

    def __init__(self, value: Any, advice: str) -> None:
        """Store the value, and the advice for `warn_deprecated`."""
        self.value, self.advice = value, advice

    def __get__(self, instance: object, owner: type) -> Any:
        """Return a copy of the value."""
        if instance is None:
            return self
        name = next(name for base in owner.__mro__ for name, member in vars(base).items() if member is self)
        warn_deprecated(f"`{owner.__name__}.{name}`", self.advice)
        return copy(self.value)


def _caller_level() -> int:
    """Return the stack level of the user's code: Python shows a DeprecationWarning only if it is attributed there."""
    frame, level = sys._getframe(1), 1
    while frame.f_back is not None and frame.f_globals.get("__name__", "").partition(".")[0] in ("sim", "importlib"):
        # `warnings` does not count the frames of the import system.
        level += "importlib._bootstrap" not in frame.f_code.co_filename
        frame = frame.f_back
    return level


@contextmanager
def report_deprecations(report: Callable[[str], None]) -> Iterator[None]:
    """Pass each warning to `report` as a line of text for the duration of one command."""
    _warned.clear()
    _reporters.append(report)
    try:
        yield
    finally:
        _reporters.pop()
        _warned.clear()


def moved_attribute(old_module: str, name: str, *new_modules: str) -> Any:
    """Return a public name from the first of `new_modules` that has it, with a warning. For a module's `__getattr__`.

    Raises:
        AttributeError: None of the modules has the name.
    """
    for module in () if name.startswith("_") else map(importlib.import_module, new_modules):
        if hasattr(module, name):
            warn_deprecated(f"`{old_module}.{name}`", f"use `{module.__name__}.{name}`")
            return getattr(module, name)
    raise AttributeError(f"module {old_module!r} has no attribute {name!r}")
