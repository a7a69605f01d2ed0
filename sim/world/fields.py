"""What the tables of the layout are made of: fields of 8 bytes, each with its unit, its range and its meaning."""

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
        """The least and the greatest value that it may hold; open ends are infinite."""
        low, _, high = self.span.partition("..")
        return float(low) if low else -math.inf, float(high) if high else math.inf


class Table(NamedTuple):
    """One array of the world: its record (or plain number) and the dimensions it is spread over."""

    name: str
    shape: tuple[str, ...]
    meaning: str
    fields: tuple[Field, ...]

    def lengths(self, sizes: Mapping[str, int]) -> tuple[int, ...]:
        """How long its dimensions are, given the length of each letter."""
        return tuple(int(letter) if letter.isdigit() else sizes[letter] for letter in self.shape)

    def bytes(self, sizes: Mapping[str, int]) -> int:
        """How much of a buffer it takes."""
        return 8 * len(self.fields) * math.prod(self.lengths(sizes))


def real(name: str, unit: str, span: str, meaning: str) -> Field:
    """A field of 64-bit floating point."""
    return Field(name, "f8", unit, span, meaning)


def whole(name: str, span: str, meaning: str, unit: str = "") -> Field:
    """A field of 64-bit whole numbers."""
    return Field(name, "i8", unit, span, meaning)


def day(name: str, meaning: str) -> Field:
    """A field that holds an ordinal day."""
    return Field(name, "i8", "day", "1..4000000", meaning)


def index(name: str, meaning: str) -> Field:
    """A field that holds a place in another table, or -1."""
    return Field(name, "i8", "", "-1..", meaning)


def flag(name: str, meaning: str) -> Field:
    """A field that is 0 or 1."""
    return Field(name, "i8", "", "0..1", meaning)


def identity(name: str, meaning: str) -> Field:
    """A field that holds an unsigned key."""
    return Field(name, "u8", "", "0..2^64-1", meaning)


def place(name: str, meaning: str) -> Field:
    """A field that holds a place that is always there: without a sign, so that a look-up need not ask for one."""
    return Field(name, "u8", "", "0..", meaning)


UNIT = "0..1"
