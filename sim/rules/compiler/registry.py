"""The class of compiled functions, and the registry of all that have been defined."""

import functools
from collections.abc import Callable
from typing import Any, NoReturn

RULES: dict[str, "Rule"] = {}
"""Every compiled function registered in this process, by qualified name."""


class Rule:
    """A compiled function, callable from other compiled functions. From Python, use `call`."""

    is_seldom = False
    """True if the function must not be inlined (see `rarely_called`)."""
    is_inlined = False
    """True if the function must be inlined (see `always_inlined`)."""

    def __init__(self, function: Callable) -> None:
        """Register a function without compiling it."""
        functools.update_wrapper(self, function)
        self.function = function
        self.key = f"{function.__module__}.{function.__qualname__}"
        RULES[self.key] = self

    def __call__(self, *arguments: object) -> Any:
        """Raise TypeError: Python must use `call` to invoke a compiled function."""
        self._refuse()

    def _refuse(self) -> NoReturn:
        name = self.function.__name__
        raise TypeError(
            f"{name} is a compiled rule, which only rules call so: from Python write sim.rules.compiler.call({name}, ...)"
        )

    def __repr__(self) -> str:
        """Return the function's qualified name."""
        return f"<rule {self.key}>"
