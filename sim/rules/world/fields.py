"""Building blocks of the layout: tables of 8-byte fields, each with a unit, a range and a description."""

import math
from collections.abc import Mapping
from typing import NamedTuple


class Field(NamedTuple):
    """One quantity of a record."""

    name: str
    kind: str  # f8, i8 or u8
    unit: str
    span: str
    meaning: str

    @property
    def range(self) -> tuple[float, float]:
        """The minimum and maximum allowed values; open ends are infinite."""
        low, _, high = self.span.partition("..")
        return float(low) if low else -math.inf, float(high) if high else math.inf


class Table(NamedTuple):
    """One array of the world state: its name, dimensions and fields."""

    name: str
    shape: tuple[str, ...]
    meaning: str
    fields: tuple[Field, ...]

    def lengths(self, sizes: Mapping[str, int]) -> tuple[int, ...]:
        """Return the table's shape, given the length of each dimension letter."""
        return tuple(int(letter) if letter.isdigit() else sizes[letter] for letter in self.shape)

    def bytes(self, sizes: Mapping[str, int]) -> int:
        """Return the table's size in bytes."""
        return 8 * len(self.fields) * math.prod(self.lengths(sizes))


def real(name: str, unit: str, span: str, meaning: str) -> Field:
    """Define a 64-bit floating-point field."""
    return Field(name, "f8", unit, span, meaning)


def integer(name: str, span: str, meaning: str, unit: str = "") -> Field:
    """Define a 64-bit integer field."""
    return Field(name, "i8", unit, span, meaning)


def day(name: str, meaning: str) -> Field:
    """Define a field that holds a day ordinal."""
    return Field(name, "i8", "day", "1..4000000", meaning)


def index(name: str, meaning: str) -> Field:
    """Define a field that holds an index into another table, or -1."""
    return Field(name, "i8", "", "-1..", meaning)


def flag(name: str, meaning: str) -> Field:
    """Define a field that is 0 or 1."""
    return Field(name, "i8", "", "0..1", meaning)


def identity(name: str, meaning: str) -> Field:
    """Define a field that holds an unsigned key."""
    return Field(name, "u8", "", "0..2^64-1", meaning)


def place(name: str, meaning: str) -> Field:
    """Define a field that always holds a valid index. It is unsigned, so lookups need no sign check."""
    return Field(name, "u8", "", "0..", meaning)


UNIT = "0..1"
