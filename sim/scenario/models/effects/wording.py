"""Building blocks for the descriptions of effects that a player reads before choosing an option.

A description is generated from the encoded instruction, so it cannot differ from what is executed. Shares are shown out of 100,
as on the screens. Text passed to `say`, `of_seat`, `of_organisation` or `of_event` is collected for translation.
"""

from collections.abc import Callable
from typing import NamedTuple, Protocol

from sim.rules.script import opcodes
from sim.scenario.models.encoder import Instruction

MINUS = "\N{MINUS SIGN}"


class EffectDescription(NamedTuple):
    """The description of one change. `whom` and `amount` are empty if `what` is sufficient."""

    what: str
    whom: str = ""
    amount: str = ""


class Reader(Protocol):
    """Names and translations for the player who reads a description. Implemented by `sim.narration.effects.Viewpoint`."""

    @property
    def you(self) -> int:
        """The index of the state addressed as "you", or -1."""

    @property
    def say(self) -> Callable[[str], str]:
        """Translates an English text."""

    def state(self, place: int, you: str = ...) -> str:
        """Return the name of a state, or `you` if it is the reader's."""

    def organisation(self, place: int) -> str:
        """Return the short name of an organisation."""

    def title(self, event: int) -> str:
        """Return the title of an event."""

    def name(self, kind: str, place: int) -> str:
        """Return the name of another entity, such as one of the "bases", "units" or "pieces"."""

    def term(self, word: str) -> str:
        """Return a translated word of a vocabulary, such as `kinds.INSTRUMENTS`."""

    def regime(self, number: int) -> str:
        """Return the translated name of a type of regime."""

    def variable(self, place: int) -> str:
        """Return the label of a flag or variable, or "" if the scenario gives none."""

    def level(self, variable: int, value: float) -> str:
        """Return what the declared clause that a variable holds says at a level, or "" if there is no such clause or level."""

    def clause(self, number: int, value: float) -> str:
        """Describe a charter clause with the given value."""


Sentence = Callable[[Reader, Instruction, Instruction], str | EffectDescription | None]
"""The signature of `EffectBody.describe`."""


def amount_of(reader: Reader, row: Instruction, money: bool = False, unit: str | None = None) -> str:
    """Format the change or the new value: shares out of 100, integers unchanged, money in million USD.

    A known `unit` says whether the value is a share. Without one, any fraction is taken for a share.
    """
    value = row.x
    if row.op == opcodes.SCALE:
        return f"{MINUS if value < 0.0 else '+'}{abs(100.0 * value):g}%"
    is_share = not money and value != int(value) if unit is None else unit == "share"
    scale = 100.0 if is_share else 1.0
    is_small = not is_share and abs(value) < 1.0  # one decimal would turn 0.25 into 0.2, and 0.04 into 0
    size = f"{abs(value):.2g}" if is_small else f"{abs(scale * value):,.1f}".removesuffix(".0")
    size = reader.say("{} million USD").format(size) if money else size
    if row.op == opcodes.SET:
        return reader.say("to {}").format(f"{MINUS}{size}" if value < 0.0 else size)
    return f"{MINUS if value < 0.0 else '+'}{size}"


def of_seat(text: str) -> Sentence:
    """Return a formatter for a membership effect. `text` uses `{state}` and `{whose}`; the form for "you" follows a `|`."""

    def sentence(reader: Reader, row: Instruction, more: Instruction) -> str:
        one, _, many = text.partition("|")
        chosen = many if many and row.a == reader.you else one
        return reader.say(chosen).format(state=reader.state(row.a), whose=reader.organisation(row.b))

    return sentence


def of_organisation(text: str) -> Sentence:
    """Return a formatter for an effect on an organisation. `text` uses `{whose}`."""
    return lambda reader, row, more: reader.say(text).format(whose=reader.organisation(row.a))


def of_event(text: str) -> Sentence:
    """Return a formatter for an effect on another scripted event or its crisis. `text` uses `{what}`."""
    return lambda reader, row, more: reader.say(text).format(what=reader.title(row.a))


def untold(reader: Reader, row: Instruction, more: Instruction) -> str:
    """Return "" for an effect that does not change the world state."""
    return ""
