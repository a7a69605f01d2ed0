"""How a rule is marked, and how Python calls one.

Why: one source serves both as compiled code and as plain Python (`NUMBA_DISABLE_JIT=1`), so that a rule can be debugged and its
coverage measured, and both give the same bytes. A marked rule is only a name until somebody calls it; what it is compiled with
is loaded when it is needed, and mostly it is not, since compiled rules come with the package.
"""

import functools
import os
import warnings
from collections.abc import Callable
from typing import Any, NoReturn, TypeVar

Function = TypeVar("Function", bound=Callable)

PLAIN = os.environ.get("NUMBA_DISABLE_JIT", "0") not in ("", "0")
"""True when the rules run as plain Python."""

USUAL = not PLAIN and os.environ.get("ARTICLE4_COMPILER", "") == "numba"
"""True when numba's own compiler does the work (`sim.compiler.usual`)."""

if PLAIN:
    import numpy

    # Keyed luck multiplies modulo 2**64 on purpose; plain NumPy scalars would warn at every draw, in each thread anew.
    numpy.seterr(over="ignore")
    warnings.filterwarnings("ignore", "overflow encountered in scalar (add|multiply)", RuntimeWarning)


RULES: dict[str, "Rule"] = {}
"""Every rule that has been marked in this process, by its name with its module."""


class Rule:
    """A rule that other rules call. Python calls it with `call`."""

    is_seldom = False
    """True for a rule that is kept out of its callers (`seldom`)."""

    def __init__(self, function: Callable) -> None:
        """Mark a function; nothing is compiled yet."""
        functools.update_wrapper(self, function)
        self.function = function
        self.key = f"{function.__module__}.{function.__qualname__}"
        RULES[self.key] = self

    def __call__(self, *arguments: object) -> Any:
        """Refused: a compiled rule has no way in from Python of its own."""
        self._refuse()

    def _refuse(self) -> NoReturn:
        name = self.function.__name__
        raise TypeError(f"{name} is a compiled rule, which only rules call so: from Python write sim.compiler.call({name}, ...)")

    def __repr__(self) -> str:
        """The rule's name."""
        return f"<rule {self.key}>"


class Entry(Rule):
    """A rule that Python calls by name, with arguments of the kinds that its signature states."""

    @functools.cached_property
    def kinds(self) -> tuple[str, ...]:
        """The kind of each argument, from the annotations."""
        from sim.compiler.doors import kind_of_annotation

        code, stated = self.function.__code__, self.function.__annotations__
        return tuple(kind_of_annotation(stated.get(name)) for name in code.co_varnames[: code.co_argcount])

    @functools.cached_property
    def compiled(self) -> Callable[..., Any]:
        """The compiled rule, found or made when it is first called."""
        from sim.compiler.program import door

        return door(self, self.kinds)

    def __call__(self, *arguments: object) -> Any:
        """Run the rule."""
        return self.compiled(*arguments)


def as_is(function: Function) -> Function:
    """A rule that Python may call itself: plain, or compiled by numba alone."""
    if PLAIN:
        return function
    from sim.compiler.usual import compiled

    return compiled(function)  # type: ignore[return-value]


def rule(function: Function) -> Function:
    """Mark a function as a rule: compiled into the program of every entry that reaches it, or left as plain Python.

    Rules are called by rules. `entry` and `call` are the ways in from Python.
    """
    return as_is(function) if PLAIN or USUAL else Rule(function)  # type: ignore[return-value]


def entry(function: Function) -> Function:
    """Mark a rule that Python calls by name. Its arguments are annotated, since they are not looked at again at each call."""
    return as_is(function) if PLAIN or USUAL else Entry(function)  # type: ignore[return-value]


def seldom(a_rule: Function) -> Function:
    """Mark a rule that is passed by far more often than it is reached: it is not written into its callers.

    So a caller stays small enough to be written into its own, where else each use of it would be a call.
    """
    if isinstance(a_rule, Rule):
        a_rule.is_seldom = True
    return a_rule


def call(a_rule: Callable, *arguments: object) -> Any:
    """Call any rule from Python, compiled or plain: for tests and for tools that ask one question.

    A whole number of 2**63 and more (an occasion of luck) goes in without a sign.
    """
    if not isinstance(a_rule, Rule):
        from numpy import uint64  # who only marks rules, or reads the numbers beside them, loads no NumPy

        return a_rule(*(uint64(value) if type(value) is int and value >= 2**63 else value for value in arguments))
    from sim.compiler.doors import kind_of
    from sim.compiler.program import door

    return door(a_rule, tuple(map(kind_of, arguments)))(*arguments)
