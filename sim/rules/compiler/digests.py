"""Digests of everything a function's IR depends on: its code, the constants it references and the table layouts."""

import functools
import hashlib
import sys
from collections.abc import Iterator
from types import BuiltinFunctionType, FunctionType, ModuleType

import numpy as np

from sim.rules.compiler.registry import Rule
from sim.rules.compiler.tables import LAYOUTS


def meaning(value: object) -> str:
    """Return a stable description of a global that compiled code references. Raise TypeError if it is not allowed there."""
    if isinstance(value, Rule):
        return f"rule {value.key}"
    if isinstance(value, np.ndarray):
        return f"{value.dtype.descr}{value.shape}{hashlib.sha256(value.tobytes()).hexdigest()}"
    if isinstance(value, tuple):
        return f"({', '.join(map(meaning, value))})"
    if value is None or isinstance(value, bool | int | float | str | np.generic):
        return f"{type(value).__name__} {value!r}"
    if isinstance(value, ModuleType):
        return f"module {value.__name__}"
    if isinstance(value, type | BuiltinFunctionType | FunctionType | np.ufunc):
        return f"{getattr(value, '__module__', '')}.{value.__name__}"
    raise TypeError(f"a rule names {value!r}: only rules, numbers, texts and tuples of them are constant")


def named(rule: Rule) -> Iterator[tuple[str, object]]:
    """Yield (name, value) for each global a function references, including module attributes such as `kinds.MEMBER`."""
    names, scope = rule.function.__code__.co_names, rule.function.__globals__
    for name in names:
        if name in scope:
            value = scope[name]
            yield name, value
            if isinstance(value, ModuleType):
                yield from ((f"{name}.{part}", getattr(value, part)) for part in names if hasattr(value, part))


@functools.cache
def code_digest(rule: Rule) -> str:
    """Return a digest of a function's bytecode and referenced constants. Line numbers and the docstring are ignored."""
    function = rule.function
    code = function.__code__
    constants = [constant for constant in code.co_consts if constant != function.__doc__]
    parts = [*map(repr, (constants, code.co_names, code.co_varnames, function.__defaults__, sys.version_info[:2]))]
    parts += [f"{name}={meaning(value)}" for name, value in named(rule)]
    return hashlib.sha256(code.co_code + "\0".join(parts).encode()).hexdigest()


@functools.cache
def layout_digest(family: str) -> str:
    """Return a digest of the layout of a table family."""
    return hashlib.sha256(repr(LAYOUTS[family]).encode()).hexdigest()
