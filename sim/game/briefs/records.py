"""The records of a brief. Their texts are in the game's language, and give odds as words."""

from collections.abc import Mapping
from typing import Literal, NamedTuple

Tone = Literal["good", "bad", "danger", "gold", "blue", "second"]
"""How something bears on the player or on the motion; `second` is neutral."""


class Effect(NamedTuple):
    """One consequence of an answer, and the state that it concerns, if any.

    Attributes:
        exact: The text with its figures, if words or arrows stand for them.
        is_story: Whether it is an author's text or a term of the answer, and not a forecast.
    """

    text: str
    tone: Tone = "second"
    state: str = ""
    exact: str = ""
    is_story: bool = False


class Stand(NamedTuple):
    """Where a member stands, with its one reason the `figures` behind both, and what it wants for its vote."""

    label: str
    icon: str
    tone: Tone
    reason: str = ""
    figures: str = ""
    demand: str = ""


class Reading(NamedTuple):
    """A line on how things stand, such as the chance of help, with a `level` from 0 to 1 and the `stands` behind it.

    One that is a forecast has its `figures`.
    """

    heading: str
    result: str
    tone: Tone = "gold"
    detail: str = ""
    stands: Mapping[str, Stand] = {}
    level: float | None = None
    figures: str = ""


class Way(NamedTuple):
    """Somebody's journey to the state `to`, or to the crisis if that is "". `flag` and `origin` are state ids, or ""."""

    label: str
    icon: str
    tone: Tone
    flag: str
    origin: str
    to: str = ""


class Caption(NamedTuple):
    """An answer at a glance.

    Attributes:
        whom: The member under which it is offered, if it does not stand among the others.
        reading: What the brief's first reading would become.
        way: The journey that it takes.
        figures: The numbers behind its effects, as (label, value), and a `note` that explains them.
    """

    title: str
    icon: str
    effects: tuple[Effect, ...] = ()
    price: str = ""
    whom: str = ""
    reading: Reading | None = None
    way: Way | None = None
    figures: tuple[tuple[str, str], ...] = ()
    note: str = ""


class Brief(NamedTuple):
    """One matter of a question.

    Attributes:
        kicker: A few words on whose matter it is.
        ask: What the player is asked, such as "Do you go?".
        captions: The answers by move id, the weightiest first.
        note: The law or the rule that applies.
        stands: By state id.
        organisation: The id of the council that it is before; None for the alliance in focus.
        crisis: The serial of the crisis that it is about, or 0.
        speaker: The id of the state that raises it, or "".
        card: The id of the card that presents it, or "".
        lines: A list below the text, as (icon, sentence).
        ways: The journeys that are in view whatever the answer.
        picture: The name of its illustration, if not that of its crisis, card or council.
        about: The id of the state that the map shows, if it has no crisis or card; "" for the whole alliance.
        threatened: The name, longitude and latitude of a place in that state which the map marks.
        quote: What the speaker of its card says, which is shown if there is room.
        if_left: What happens to its card if the player passes.
    """

    kicker: str
    title: str
    text: str
    ask: str
    captions: Mapping[str, Caption]
    note: str = ""
    stands: Mapping[str, Stand] = {}
    readings: tuple[Reading, ...] = ()
    organisation: str | None = None
    crisis: int = 0
    speaker: str = ""
    card: str = ""
    lines: tuple[tuple[str, str], ...] = ()
    ways: tuple[Way, ...] = ()
    picture: str = ""
    about: str = ""
    quote: str = ""
    if_left: tuple[Effect, ...] = ()
    threatened: tuple[str, tuple[float, float]] | None = None
