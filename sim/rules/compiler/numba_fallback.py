"""Fallback to the stock numba compiler, selected by `ARTICLE4_COMPILER=numba`. It starts slowly and has no disk cache.

`sim.rules.compiler.lowering` depends on numba internals. If a new numba version changes them, this mode still runs the whole
model. Any difference in results between the two modes is a bug in this package.
"""

from collections.abc import Callable

import numba

import sim.rules.compiler.pointers  # noqa: F401  # teaches numba the tables


def compiled(function: Callable) -> Callable:
    """Compile a function with `numba.njit`. The result can be called from Python."""
    return numba.njit(nogil=True, error_model="numpy")(function)
