"""The values that a user's class depends on besides its source: its attributes, and what its methods read from outside it.

Classes that one function makes, that a notebook redefines or that a script adjusts may differ only in these. They identify the
class in results, and they accompany it to a worker, which would otherwise use the values in the file.
"""

import datetime
import enum
import functools
import hashlib
import inspect
import numbers
import pickle
import sys
from collections.abc import Iterator, Mapping, Sequence
from types import CodeType, FunctionType, ModuleType, SimpleNamespace
from typing import Any, NamedTuple

import cloudpickle
import numpy as np

from sim.utils.user_code import is_users, names_in, source_of

PRINTABLE = (type(None), numbers.Number, str, bytes, range, enum.Enum, datetime.date, datetime.timedelta)
LONGEST = 200
"""Characters of a value that are recorded. A digest stands for the rest."""
MESAS_OWN = "_datasets"
"""An attribute that Mesa gives every class of agents. It is no setting of the user's."""


class Variable(NamedTuple):
    """An attribute of a class or module, and the description of its value."""

    owner: type | ModuleType
    name: str
    text: str


class Settings:
    """Describes values in text that is the same in every process, and notes the variables that it reads on the way."""

    def __init__(self) -> None:
        self.variables: list[Variable] = []
        """Those that a value depends on come before it."""
        self._open: set[int] = set()

    def of_class(self, own: type) -> dict[str, str]:
        """Return the settings of a class by name, without those of its bases."""
        found: dict[str, str] = {}
        is_outermost = id(own) not in self._open
        self._open.add(id(own))
        for name, value in list(vars(own).items()):
            function = _unwrapped(value)
            is_method = inspect.isfunction(function) and function.__qualname__ == f"{own.__qualname__}.{name}"
            if is_method and function.__module__ == own.__module__:
                for outer, text in self._read_by(function):
                    found[outer if found.get(outer, text) == text else f"{name}.{outer}"] = text
            elif not name.startswith(("__", "_abc_")) and name != MESAS_OWN and not inspect.ismemberdescriptor(value):
                found[name if name not in found else f"self.{name}"] = self._variable(own, name)
        if is_outermost:
            self._open.remove(id(own))
        return found

    def describe(self, value: Any) -> str:
        """Return a value as text. An object of a library is known only by its type, unless it converts to an array."""
        if isinstance(value, PRINTABLE):
            text = repr(value)
        elif id(value) in self._open:
            text = "..."
        else:
            self._open.add(id(value))
            text = self._describe_parts(value)
            self._open.remove(id(value))
        return text if len(text) <= LONGEST else f"{text[: LONGEST // 2]}... {_digest(text)}"

    def _describe_parts(self, value: Any) -> str:
        if isinstance(value, Mapping):
            return "{" + ", ".join(f"{self.describe(key)}: {self.describe(item)}" for key, item in value.items()) + "}"
        if isinstance(value, list | tuple):
            return f"[{', '.join(map(self.describe, value))}]"
        if isinstance(value, set | frozenset):
            return "{" + ", ".join(sorted(map(self.describe, value))) + "}"
        if isinstance(value, functools.partial):
            return f"partial{self.describe((value.func, value.args, value.keywords))}"
        if inspect.ismethod(value):
            return self.describe((value.__self__, value.__func__))
        if isinstance(value, type):
            return value.__name__ + (self.describe(self.of_class(value)) if _is_own(value) else "")
        if inspect.isfunction(function := _unwrapped(value)) and _is_own(function):
            return f"{function.__name__} {_fingerprint(function)} {self.describe(dict(self._read_by(function)))}"
        if hasattr(type(value), "__array__"):
            return f"array {_digest(repr((np.asarray(value).tolist(), list(getattr(value, 'columns', ())))))}"
        if _is_own(type(value)) or isinstance(value, SimpleNamespace):
            slots = {name: getattr(value, name, None) for name in getattr(value, "__slots__", ())}
            return self.describe(type(value)) + self.describe(getattr(value, "__dict__", slots))
        return value.__name__ if inspect.isroutine(value) and hasattr(value, "__name__") else type(value).__name__

    def _variable(self, owner: type | ModuleType, name: str) -> str:
        text = self.describe(vars(owner)[name])
        self.variables.append(Variable(owner, name, text))
        return text

    def _read_by(self, function: FunctionType) -> Iterator[tuple[str, str]]:
        """Yield the name and description of each default, enclosed variable and global variable that a function uses."""
        code, module = function.__code__, sys.modules.get(function.__module__)
        if function.__defaults__ or function.__kwdefaults__:
            yield f"{function.__name__} defaults", self.describe((function.__defaults__, function.__kwdefaults__))
        enclosed = {}
        for name, cell in zip(code.co_freevars, function.__closure__ or (), strict=True):
            try:
                enclosed[name] = cell.cell_contents
            except ValueError:  # not assigned yet
                continue
        names = sorted(name for name in names_in(code) if not name.startswith("__"))
        shared = {name: function.__globals__[name] for name in names if name in function.__globals__}
        for name, value in (shared | enclosed).items():
            if isinstance(value, ModuleType):
                used = [one for one in names if one in vars(value)] if _is_own(value) else []
                yield from ((f"{name}.{one}", self._variable(value, one)) for one in used)
            elif name == "__class__" or (not _is_own(value) and getattr(value, "__name__", None) == name):
                continue  # such as `Counter`, which the source names
            elif name not in enclosed and module is not None and vars(module) is function.__globals__:
                yield name, self._variable(module, name)
            else:
                yield name, self.describe(value)


def _unwrapped(value: Any) -> Any:
    """Return the function behind a property, a static or class method or a cache; any other value as it is."""
    if isinstance(value, property):
        return value.fget
    if isinstance(value, functools.cached_property):
        return value.func
    is_wrapper = isinstance(value, staticmethod | classmethod) or hasattr(type(value), "cache_info")
    return _unwrapped(value.__wrapped__) if is_wrapper else value


def _is_own(thing: Any) -> bool:
    """Return whether a module, class or function is the user's, and not part of a library."""
    module = thing if isinstance(thing, ModuleType) else sys.modules.get(getattr(thing, "__module__", None) or "")
    file = getattr(module, "__file__", None)
    return module is not None and (module.__name__ == "__main__" or (file is not None and is_users(file)))


def _digest(text: str) -> str:
    return hashlib.sha256(text.encode(errors="backslashreplace")).hexdigest()[:16]


def _fingerprint(function: FunctionType) -> str:
    """Identify a function by its place in its file if that is enough, since bytecode differs between versions of Python."""
    source, code = source_of(function), function.__code__
    if source is None or code.co_name == "<lambda>":
        return _digest(_compiled(code))
    return _digest(f"{code.co_firstlineno} {source}")


def _compiled(code: CodeType) -> str:
    constants = [_compiled(one) if isinstance(one, CodeType) else Settings().describe(one) for one in code.co_consts]
    return f"{code.co_code.hex()} {code.co_names} {constants}"


class Carried(NamedTuple):
    """A variable on its way to another process."""

    module: str
    owner: str | int
    """The qualified name of its class, its place among the bases, or "" for a variable of the module."""
    name: str
    text: str
    value: bytes | None
    """None if it cannot be pickled."""


def carry(bases: Sequence[type]) -> list[Carried]:
    """Return the current values of the variables of classes that another process would load from a file."""
    settings, carried = Settings(), {}
    for base in bases:
        settings.of_class(base)
    for owner, name, _ in settings.variables:
        module = owner.__name__ if isinstance(owner, ModuleType) else owner.__module__
        place = "" if isinstance(owner, ModuleType) else bases.index(owner) if owner in bases else owner.__qualname__
        if (module, place, name) not in carried and (module != "__main__" and "<locals>" not in str(place)):
            value = vars(owner)[name]
            try:
                packed = cloudpickle.dumps(value)
            except Exception:
                packed = None
            carried[module, place, name] = Carried(module, place, name, Settings().describe(value), packed)
    return list(carried.values())


def restore(bases: Sequence[type], carried: Sequence[Carried]) -> None:
    """Set the variables from `carry` that have other values in this process. Raises ValueError if one could not be pickled."""
    for module, place, name, text, value in carried:
        owner: Any = bases[place] if isinstance(place, int) else sys.modules.get(module)
        for part in place.split(".") if isinstance(place, str) and place else ():
            owner = getattr(owner, part, None)
        if owner is not None and (name not in vars(owner) or Settings().describe(vars(owner)[name]) != text):
            if value is None:
                raise ValueError(f"{name} was changed after its file was imported, and cannot be pickled")
            setattr(owner, name, pickle.loads(value))
