"""Inspect what the schema expects at a key path. Error messages and `--set` use this, so they always match the schema.

Pydantic's own messages, such as "Input should be a valid dictionary or instance of Coded", do not help an author.
"""

import re
import types
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date
from typing import Annotated, Any, Literal, NamedTuple, Union, get_args, get_origin

from pydantic import BaseModel
from pydantic.fields import FieldInfo

from sim.scenario.errors import quote
from sim.scenario.models.common import Coded, Moment
from sim.scenario.models.effects import EffectBody
from sim.scenario.models.effects.operands import EXPRESSION
from sim.scenario.models.schema import Scenario


class AllowedRange(NamedTuple):
    """The allowed range of a number. None means unbounded."""

    least: float | None
    most: float | None

    def words(self) -> str:
        """Return ` from 0 to 1`, ` of at least 1`, ` of at most 9` or ""."""
        if self.least is not None and self.most is not None:
            return f" from {self.least:g} to {self.most:g}"
        if self.least is not None:
            return f" of at least {self.least:g}"
        return "" if self.most is None else f" of at most {self.most:g}"


@dataclass(frozen=True)
class Shape:
    """The type expected at a path: an annotation with its field's metadata."""

    annotation: Any
    metadata: tuple[Any, ...] = ()
    required: bool = True

    def alternatives(self) -> Iterator["Shape"]:
        """Yield the members of a union, except None."""
        origin = get_origin(self.annotation)
        if origin is Annotated:
            core, *metadata = get_args(self.annotation)
            yield from Shape(core, (*self.metadata, *metadata), self.required).alternatives()
        elif origin in (Union, types.UnionType):
            for way in get_args(self.annotation):
                if way is not type(None):
                    yield from Shape(way, self.metadata, self.required).alternatives()
        else:
            yield self

    def child(self, part: str | int) -> "Shape | None":
        """Return the shape under a key or index, or None if nothing is allowed there."""
        for way in self.alternatives():
            found = way._own_child(part)
            if found is not None:
                return found
        return None

    def at(self, path: Iterable[str | int]) -> "Shape | None":
        """Return the shape at a path, or None if nothing is allowed there."""
        here: Shape | None = self
        for part in path:
            here = None if here is None else here.child(part)
        return here

    def default_at(self, path: tuple[str | int, ...]) -> Any:
        """Return the default at a path as a plain value, or None if the key is required or has no such default."""
        holder = self.at(path[:-1])
        for way in holder.alternatives() if holder is not None else ():
            field = fields_of(way.annotation).get(str(path[-1])) if _is_model(way.annotation) else None
            if field is not None and not field.is_required():
                value = field.get_default(call_default_factory=True)
                return value if isinstance(value, bool | int | float | str | list) else None
        return None

    def key_names(self) -> tuple[str, ...]:
        """Return the keys that the schema defines here: a model's fields, or a mapping's literal keys."""
        found: list[str] = []
        for way in self.alternatives():
            if _is_model(way.annotation):
                found += fields_of(way.annotation)
            elif get_origin(way.annotation) is dict:
                found += Shape(get_args(way.annotation)[0]).choices()
        return tuple(found)

    def choices(self) -> tuple[str, ...]:
        """Return the allowed literal values, or an empty tuple if this is not an enumeration."""
        found: list[str] = []
        for way in self.alternatives():
            if get_origin(way.annotation) is Literal:
                found += [str(choice) for choice in get_args(way.annotation)]
        return tuple(found)

    def is_mapping(self) -> bool:
        """Return whether a mapping is allowed here."""
        return any(_is_model(way.annotation) or _origin(way) is dict for way in self.alternatives())

    def is_dated_names(self) -> bool:
        """Return whether this accepts an id or ids by date, as for the owner of a map piece."""
        dated = [get_args(way.annotation) for way in self.alternatives() if _origin(way) is dict]
        return any(key is Moment and Shape(value).needed() == "a text" for key, value in dated)

    def is_list(self) -> bool:
        """Return whether a list is allowed here."""
        return any(_origin(way) in (list, tuple) for way in self.alternatives())

    def example(self) -> str | None:
        """Return an example value (for an effect, without its key), or None."""
        for way in self.alternatives():
            if _is_model(way.annotation) and issubclass(way.annotation, EffectBody):
                return way.annotation.example.partition(": ")[2]
            if _is_model(way.annotation) and (example := getattr(way.annotation, "example", None)):
                return str(example)
        return None

    def noun(self) -> str:
        """Return the noun for this mapping in messages: `a state`, `the scenario`."""
        for way in self.alternatives():
            if _is_model(way.annotation):
                return _noun(way.annotation)
        return "this mapping"

    def needed(self) -> str:
        """Describe the expected value in plain words."""
        ways: list[str] = []
        for way in self.alternatives():
            words = way._own_needed()
            if words not in ways:
                ways.append(words)
        *others, last = ways
        return f"{', '.join(others)} or {last}" if others else last

    def _own_child(self, part: str | int) -> "Shape | None":
        origin = _origin(self)
        if _is_model(self.annotation):
            field = fields_of(self.annotation).get(str(part))
            return None if field is None else Shape(field.annotation, tuple(field.metadata), field.is_required())
        if origin is dict:
            return Shape(get_args(self.annotation)[1], (), False)
        if origin is list and isinstance(part, int):
            return Shape(get_args(self.annotation)[0])
        if origin is tuple and isinstance(part, int) and part < len(get_args(self.annotation)):
            return Shape(get_args(self.annotation)[part])
        return None

    def _own_needed(self) -> str:
        kind, origin = self.annotation, _origin(self)
        if kind is Coded:
            return _noun(kind)
        if any(mark is EXPRESSION for mark in self.metadata):
            return "an expression"
        if _is_model(kind):
            return f"a mapping with the fields of {_noun(kind)}"
        if origin is Literal:
            return f"one of {', '.join(str(choice) for choice in get_args(kind))}"
        if origin is tuple:
            return f"a list of {len(get_args(kind))} items"
        if kind in (float, int):
            return ("an integer" if kind is int else "a number") + self._bounds().words()
        if origin is dict and get_args(kind)[0] is Moment:
            inner = Shape(get_args(kind)[1])
            if inner.needed() == "a text":
                return "an id, or ids by year or date"
            return "lists by year or date" if inner.is_list() else "numbers by year or date"
        if origin is dict and get_args(kind)[1] is str:
            return "a text, or texts by language such as {en: The Pact}"
        if origin is dict or kind is dict:
            return "a mapping"
        words = {bool: "true or false", date: "a date such as 2010-06-11", list: "a list", str: "a text"}
        return words.get(origin or kind, str(kind))

    def _bounds(self) -> AllowedRange:
        least: float | None = None
        most: float | None = None
        for mark in _flat(self.metadata):
            least = getattr(mark, "ge", least)
            most = getattr(mark, "le", most)
        return AllowedRange(least, most)


SCENARIO = Shape(Scenario)
"""The shape of a whole scenario."""


def fields_of(model: type[BaseModel]) -> dict[str, FieldInfo]:
    """Return a model's fields by their key in a scenario file."""
    return {field.alias or name: field for name, field in model.model_fields.items()}


def describe_value(value: object) -> str:
    """Describe a value for a message: `the text "high"`, `the number 5`, `nothing`."""
    if value is None:
        return "nothing"
    if isinstance(value, bool):
        return "true" if value else "false"
    if isinstance(value, int | float):
        return f"the number {value}"
    if isinstance(value, str):
        return f"the text {quote(value)}"
    return "a list" if isinstance(value, list) else "a mapping"


def _flat(metadata: Iterable[Any]) -> Iterator[Any]:
    """Yield a field's metadata, including that nested in a FieldInfo."""
    for mark in metadata:
        if isinstance(mark, FieldInfo):
            yield from mark.metadata
        else:
            yield mark


def _origin(shape: Shape) -> Any:
    return get_origin(shape.annotation)


def _is_model(kind: Any) -> bool:
    return isinstance(kind, type) and issubclass(kind, BaseModel)


def _noun(model: type[BaseModel]) -> str:
    """Return the noun for a model: `StateEntry` gives `a state`."""
    if model is Scenario:
        return "the scenario"
    if issubclass(model, EffectBody):
        return f"the effect `{model.key}`"
    word = re.sub("(Entry|Effect)$", "", model.__name__).lower()
    word = {"aim": "goal", "objective": "goal", "seatstart": "seat", "follows": "follow-up", "words": "wording"}.get(word, word)
    word = "force" if word == "rapidforce" else word
    if model is Coded:
        return "a number with its range and source"
    return f"an {word}" if word[0] in "aeio" else f"a {word}"
