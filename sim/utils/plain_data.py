"""Convert the program's own objects to plain data and back. Unlike a pickle, the data cannot call a function.

The data is a list of steps, each of which makes one object from plain values and from the objects of earlier steps. Parts that
are plain already take no step, so `marshal` reads most of a scenario at its own speed. Shared objects stay shared.
"""

import dataclasses
import importlib
import marshal
import sys
from collections.abc import Callable, Mapping
from datetime import date
from pathlib import Path
from typing import Any, NamedTuple

ATOMS = frozenset({str, int, float, bool, bytes, type(None)})
COLLECTIONS = (dict, list, tuple, set, frozenset)
FIELDS_SET = "__pydantic_fields_set__"


class Adapter(NamedTuple):
    """How to store a class that is not a collection, a named tuple, a dataclass or a Pydantic model."""

    arguments_of: Callable[[Any], tuple[Any, ...]]
    create: Callable[..., Any]
    """Creates an equal object from those arguments."""


class Step(NamedTuple):
    """The place of a step's object in the list of objects."""

    index: int


ADAPTERS: Mapping[type, Adapter] = {
    date: Adapter(lambda day: (day.toordinal(),), date.fromordinal),
    type(Path()): Adapter(lambda path: (str(path),), Path),
}


def to_plain_data(value: object, adapters: Mapping[type, Adapter]) -> bytes:
    """Return an object without cycles as marshalled plain data.

    Raises:
        TypeError: It contains an object that cannot be stored.
    """
    encoder = _Encoder({**ADAPTERS, **adapters})
    result = encoder.encode([value, Path()])  # the path makes the outermost list a step, and so the last one
    assert isinstance(result, Step)
    return marshal.dumps(([_name_of(kind) for kind in encoder.classes], encoder.steps))


def from_plain_data(content: bytes | memoryview, adapters: Mapping[type, Adapter]) -> Any:
    """Return the object that `to_plain_data` stored with the same adapters.

    Raises:
        TypeError: The data names a class that cannot have been stored.
    """
    names, steps = marshal.loads(content)
    known = {**ADAPTERS, **adapters}
    creators = [_creator_of(_class_named(name, known), known) for name in names]
    objects: list[Any] = []
    for kind, parts, links in steps:
        for key, index in links:
            parts[key] = objects[index]
        objects.append(creators[kind](parts))
    return objects[-1][0]


class _Encoder:
    """Collects the steps of one object."""

    def __init__(self, adapters: Mapping[type, Adapter]) -> None:
        self.adapters = adapters
        self.classes: dict[type, int] = {}
        self.steps: list[tuple[int, Any, tuple[tuple[Any, int], ...]]] = []
        self._encoded: dict[int, tuple[object, Step | None]] = {}
        """By id. The object is held so that its id is not reused."""

    def encode(self, value: Any) -> Step | None:
        """Add the steps that make a value and return the last, or None if the value is plain."""
        if type(value) in COLLECTIONS and ATOMS.issuperset(map(type, value)):
            if type(value) is not dict or ATOMS.issuperset(map(type, value.values())):
                return None
        if id(value) in self._encoded:
            return self._encoded[id(value)][1]
        kind, parts = type(value), self._parts_of(value)
        links = tuple(
            (key, step.index)
            for key, part in (parts.items() if type(parts) is dict else enumerate(parts))
            if type(part) not in ATOMS and (step := self.encode(part)) is not None
        )
        result = None
        if links or kind not in COLLECTIONS:
            parts = dict(parts) if type(parts) is dict else list(parts)
            for key, _ in links:
                parts[key] = None
            self.steps.append((self.classes.setdefault(kind, len(self.classes)), parts, links))
            result = Step(len(self.steps) - 1)
        self._encoded[id(value)] = (value, result)
        return result

    def _parts_of(self, value: Any) -> Any:
        """Return the dictionary or sequence from which `_creator_of` makes a value."""
        kind = type(value)
        if kind is dict and not ATOMS.issuperset(map(type, value)):
            return list(value.items())
        if kind in COLLECTIONS:
            return value
        if kind in self.adapters:
            return self.adapters[kind].arguments_of(value)
        if _is_model(kind) and not (value.__pydantic_private__ or value.__pydantic_extra__):
            return {**vars(value), FIELDS_SET: value.__pydantic_fields_set__}
        if _is_named_tuple(kind):
            return value
        if dataclasses.is_dataclass(kind):
            return vars(value)
        raise TypeError(f"{kind.__qualname__} cannot be stored as plain data")


def _creator_of(kind: Any, adapters: Mapping[type, Adapter]) -> Callable[[Any], Any]:
    """Return the function that makes an object of a class from its parts, without validating them."""

    def create_model(fields: dict[str, Any]) -> Any:
        model = object.__new__(kind)
        given = fields.pop(FIELDS_SET)
        model.__setstate__({"__dict__": fields, FIELDS_SET: given, "__pydantic_extra__": None, "__pydantic_private__": None})
        return model

    def create_dataclass(fields: dict[str, Any]) -> Any:
        instance = object.__new__(kind)
        vars(instance).update(fields)
        return instance

    if kind in COLLECTIONS:
        return kind
    if kind in adapters:
        return lambda arguments: adapters[kind].create(*arguments)
    if _is_model(kind):
        return create_model
    if _is_named_tuple(kind):
        return lambda items: tuple.__new__(kind, items)
    if dataclasses.is_dataclass(kind):
        return create_dataclass
    raise TypeError(f"{kind!r} cannot be stored as plain data")


def _is_model(kind: type) -> bool:
    return hasattr(kind, FIELDS_SET)


def _is_named_tuple(kind: type) -> bool:
    return issubclass(kind, tuple) and hasattr(kind, "_fields")


def _name_of(kind: type) -> tuple[str, str]:
    """Return the module and name of a class. Raises TypeError if they do not lead back to it."""
    if getattr(sys.modules[kind.__module__], kind.__name__, None) is not kind:
        raise TypeError(f"{kind.__qualname__} cannot be stored as plain data: it is not an attribute of {kind.__module__}")
    return kind.__module__, kind.__name__


def _class_named(name: tuple[str, str], adapters: Mapping[type, Adapter]) -> Any:
    """Return a collection type, an adapted class or a class of this program. Raises TypeError for any other name."""
    for kind in (*COLLECTIONS, *adapters):
        if name == (kind.__module__, kind.__name__):
            return kind
    if not name[0].startswith("sim."):
        raise TypeError(f"{'.'.join(name)} cannot be stored as plain data")
    return getattr(importlib.import_module(name[0]), name[1])
