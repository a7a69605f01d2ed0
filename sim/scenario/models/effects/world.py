"""Effects on the scenario itself: new states, units, territory, other events and the end of the game."""

from typing import ClassVar, Literal

from pydantic import Field, model_validator

from sim.rules.script import opcodes
from sim.rules.vocab import kinds
from sim.scenario.models.common import Identifier
from sim.scenario.models.effects.base import EffectBody, Encoder
from sim.scenario.models.effects.operands import MOST_TROOPS, PositiveAmount
from sim.scenario.models.effects.wording import Reader, of_event
from sim.scenario.models.encoder import Instruction

UNITS = ("is formed", "moves to {}", "is disbanded")


class Appear(EffectBody):
    """Creates a declared state that `appears` after the start."""

    key = "appear"
    example = "appear: {state: KGZ}"
    op = opcodes.APPEAR
    brings = (kinds.E_APPEARED,)
    state: Identifier

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.state(self.state, "state"))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe a state's independence."""
        return reader.say("{} becomes an independent state").format(reader.state(row.a))


class _Unit(EffectBody):
    """Base class of effects on a declared unit."""

    op = opcodes.SET_UNIT
    unit: Identifier

    def place(self, encoder: Encoder) -> int:
        """Return the index of the unit."""
        return encoder.lookup.place("unit", self.unit, (*encoder.path, "unit"))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe a unit being formed, moved or disbanded."""
        return f"{reader.name('units', row.a)} {reader.say(UNITS[row.b]).format(reader.state(row.c, 'your country'))}"


class FormUnit(_Unit):
    """Forms a unit declared with `formed: false`, or re-forms a disbanded one."""

    key = "form_unit"
    example = "form_unit: {unit: alfa-brigade, personnel: 3000}"
    brings = (kinds.E_UNIT_FORMED,)
    personnel: PositiveAmount = Field(0.0, description="number of personnel; 0 for the declared number")
    at: Identifier | None = Field(None, description="the host state; defaults to the owner")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(
            opcodes.SET_UNIT,
            self.place(encoder),
            0,
            encoder.state(self.at, "at"),
            encoder.amount(self.personnel, "personnel", 1.0, MOST_TROOPS),
        )


class MoveUnit(_Unit):
    """Stations a unit in a state's territory."""

    key = "move_unit"
    example = "move_unit: {unit: alfa-brigade, to: KGZ}"
    brings = (kinds.E_UNIT_MOVED,)
    to: Identifier

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(opcodes.SET_UNIT, self.place(encoder), 1, encoder.state(self.to, "to"))


class DisbandUnit(_Unit):
    """Disbands a unit. Troops on a mission return with that mission."""

    key = "disband_unit"
    example = "disband_unit: {unit: alfa-brigade}"
    brings = (kinds.E_UNIT_DISBANDED,)

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(opcodes.SET_UNIT, self.place(encoder), 2, -1)


class _Land(EffectBody):
    """Base class of effects on a piece of the map or a whole country."""

    op = opcodes.LAND
    brings = (kinds.E_LAND, kinds.E_OCCUPIED, kinds.E_LIBERATED)
    claim: ClassVar[int]
    piece: Identifier

    def hand_to(self, state: str | None, key: str, encoder: Encoder) -> None:
        """Emit one row."""
        place = encoder.lookup.place("piece", self.piece, (*encoder.path, "piece"))
        encoder.add(self.op, place, self.claim, encoder.state(state, key))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe a change in the ownership or control of a map piece."""
        text = reader.say("{} belongs to {}") if row.b == kinds.OWNER else reader.say("{} is held by {}")
        return text.format(reader.name("pieces", row.a), reader.state(row.c))


class Cede(_Land):
    """Transfers legal ownership of a piece of the map to another state."""

    key = "cede"
    example = "cede: {piece: hills, to: KGZ}"
    claim = kinds.OWNER
    to: Identifier | None = Field(description="the state; `null` for no state")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        self.hand_to(self.to, "to", encoder)


class Occupy(_Land):
    """Transfers control of a piece of the map to another state, regardless of its owner.

    A state whose whole country is held by another has no army and no vote until it holds it again.
    """

    key = "occupy"
    example = "occupy: {piece: hills, by: KGZ}"
    claim = kinds.CONTROL
    by: Identifier | None = Field(description="the state; `null` for no state")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        self.hand_to(self.by, "by", encoder)


class Cancel(EffectBody):
    """Prevents another event from happening, such as a planned exercise."""

    key = "cancel"
    example = "cancel: {event: osh-2010}"
    op = opcodes.CANCEL
    describe = staticmethod(of_event("{what}: it will not happen"))
    event: Identifier

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.event(self.event, "event"))


class EndGame(EffectBody):
    """Ends the game with a result, described by the event's title. Runs without a player continue to the end of the span."""

    key = "end_game"
    example = "end_game: {outcome: lost, state: KGZ}"
    op = opcodes.END_GAME
    outcome: Literal[kinds.OUTCOMES[1:]]  # type: ignore[valid-type]
    state: Identifier | None = Field(None, description="the state whose game ends; all players if omitted")

    @model_validator(mode="after")
    def _for_whom(self) -> "EndGame":
        if self.state is None and self.outcome == "won":
            raise ValueError("not all players can win: name the `state`, or write drawn or lost")
        return self

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.state(self.state, "state"), kinds.OUTCOMES.index(self.outcome))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe the end of the game."""
        return reader.say("the game ends: {}").format(reader.say(kinds.OUTCOMES[row.b]))
