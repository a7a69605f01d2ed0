"""What a session keeps in a save beside the game: messages, counts and how far each seat has read."""

from datetime import date
from typing import Annotated

from pydantic import BaseModel, Field, NonNegativeInt

from sim.seats.news import Cursor

NOTE = "seats"
"""The key in `Game.notes`."""
LONGEST_MESSAGE, MOST_MESSAGES = 2000, 2000
"""Limits in characters and in messages per game, which keep the header of a save below its own limit."""


class Message(BaseModel):
    """Free text from one seat to another, or to all others if `to` is None."""

    day: date
    sender: str
    to: str | None
    text: Annotated[str, Field(max_length=LONGEST_MESSAGE)]


class Counts(BaseModel):
    """What a seat has done and read."""

    moves: NonNegativeInt = 0
    """Legal moves."""
    illegal: NonNegativeInt = 0
    forced_passes: NonNegativeInt = 0
    """Passes after two illegal moves in a row."""
    characters: NonNegativeInt = 0
    """The length of all texts that it was given."""


class SeatRecord(BaseModel):
    """The state of one seat."""

    counts: Counts = Field(default_factory=Counts)
    illegal_in_a_row: NonNegativeInt = 0
    read: Cursor = Field(default_factory=Cursor)
    """Where its news begins."""
    shown: Cursor | None = None
    """Where the news of its latest view ended. Its next move makes that the beginning."""


class SessionRecord(BaseModel):
    """The state of a session."""

    seats: dict[str, SeatRecord] = Field(default_factory=dict)
    messages: list[Message] = Field(default_factory=list)
