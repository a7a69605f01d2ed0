"""The decorators for compiled functions, and `call` to invoke one from Python.

The same source runs compiled or as plain Python (`NUMBA_DISABLE_JIT=1`), with byte-identical results. Plain mode allows debugging
and coverage measurement. Decorating a function only registers it. The compiler is imported on demand, which is rare because
compiled code is shipped with the package.
"""

import functools
import os
import warnings
from collections.abc import Callable
from typing import Any, TypeVar, TypeVarTuple

from sim.rules.compiler.registry import Rule

Function = TypeVar("Function", bound=Callable)
Arguments = TypeVarTuple("Arguments")  # not a ParamSpec, which would let the type checker accept keywords that `call` rejects
Result = TypeVar("Result")

PLAIN = os.environ.get("NUMBA_DISABLE_JIT", "0") not in ("", "0")
"""True if compiled functions run as plain Python."""

if PLAIN:
    import numpy

    # The counter-based RNG wraps modulo 2**64 by design. NumPy scalars would warn at every draw, in every thread.
    numpy.seterr(over="ignore")
    warnings.filterwarnings("ignore", "overflow encountered in scalar (add|multiply)", RuntimeWarning)


class Entry(Rule):
    """A compiled function that Python calls directly. Its annotations determine the argument kinds."""

    @functools.cached_property
    def kinds(self) -> tuple[str, ...]:
        """The kind of each argument, from the annotations."""
        from sim.rules.compiler.ffi import declared_kinds

        return declared_kinds(self.function)

    @functools.cached_property
    def compiled(self) -> Callable[..., Any]:
        """The call wrapper, loaded or compiled on first use."""
        from sim.rules.compiler.program import call_wrapper

        return call_wrapper(self, self.kinds)

    def __call__(self, *arguments: object) -> Any:
        """Call the compiled function."""
        return self.compiled(*arguments)


def rule(function: Function) -> Function:
    """Mark a function to be compiled into every entry point that reaches it. In plain mode it is left unchanged.

    Only compiled functions can call it directly. Python uses `entry` or `call`.
    """
    return function if PLAIN else Rule(function)  # type: ignore[return-value]


def entry(function: Function) -> Function:
    """Mark a compiled function as an entry point that Python calls directly.

    Its arguments must be annotated, because their types are not inferred at each call.
    """
    return function if PLAIN else Entry(function)  # type: ignore[return-value]


def rarely_called(a_rule: Function) -> Function:
    """Mark a compiled function as rarely called, so that it is not inlined.

    This keeps its caller small enough to be inlined in turn, which saves a call on the common path.
    """
    if isinstance(a_rule, Rule):
        a_rule.is_seldom = True
    return a_rule


def always_inlined(a_rule: Function) -> Function:
    """Mark a compiled function to be inlined whatever its size. Use it only where a profile shows that the call is dear."""
    if isinstance(a_rule, Rule):
        a_rule.is_inlined = True
    return a_rule


def uncompiled(a_rule: Function) -> Function:
    """Return a rule that calls no other as plain Python, for a caller that should not have to load the compiled program."""
    return a_rule.function if isinstance(a_rule, Rule) else a_rule  # type: ignore[return-value]


def call(a_rule: Callable[[*Arguments], Result], *arguments: *Arguments) -> Result:
    """Call any compiled function from Python, in any mode, and return its result. Intended for tests and one-off queries.

    Integers of 2**63 and above (RNG occasion keys) are passed as unsigned.

    Raises:
        TypeError: An argument or the result has a type that cannot be passed.
    """
    if not isinstance(a_rule, Rule):
        from numpy import uint64  # deferred, so that importing the decorators or model constants does not load NumPy

        passed: Any = (uint64(value) if type(value) is int and value >= 2**63 else value for value in arguments)
        return a_rule(*passed)
    kind_of, call_wrapper = _import_call_machinery()
    return call_wrapper(a_rule, tuple(map(kind_of, arguments)))(*arguments)


@functools.cache
def _import_call_machinery() -> tuple[Callable[[object], str], Callable[[Rule, tuple[str, ...]], Callable[..., Any]]]:
    """Import on first use only. An import statement in `call` would take longer than most calls."""
    from sim.rules.compiler.ffi import kind_of
    from sim.rules.compiler.program import call_wrapper

    return kind_of, call_wrapper
