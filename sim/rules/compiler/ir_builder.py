"""Provide the IR of compiled functions, loading numba only for those that are not cached."""

from collections.abc import Iterator

from sim.rules.compiler.ir_cache import Form, obtain


def form(rule: str, arguments: tuple[str, ...]) -> Form:
    """Return a function's current IR from memory, from the disk cache, or by compiling it."""
    return obtain(rule, arguments, _lower)


def _lower(rule: str, arguments: tuple[str, ...]) -> Form:
    from sim.rules.compiler.lowering import lower  # imports numba, which is slow

    return lower(rule, arguments)


def reached(roots: list[Form]) -> Iterator[Form]:
    """Yield the IR of `roots` and of their transitive callees, each once."""
    waiting, seen = list(roots), set()
    while waiting:
        one = waiting.pop()
        if one.symbol not in seen:
            seen.add(one.symbol)
            yield one
            waiting += [form(callee.rule, callee.arguments) for callee in one.callees]
