"""The effect that changes a garrison."""

from typing import Self

from pydantic import Field, model_validator

from sim.rules.script import opcodes
from sim.scenario.models.common import Identifier
from sim.scenario.models.effects.base import EffectBody, Encoder
from sim.scenario.models.effects.operands import MOST_TROOPS, TroopAmount
from sim.scenario.models.effects.wording import Reader
from sim.scenario.models.encoder import Instruction


class Garrison(EffectBody):
    """Gives a garrison another commander, payer, location or strength."""

    key = "garrison"
    example = "garrison: {id: turkestan, commander: KGZ}"
    op = opcodes.SET_GARRISON
    id: Identifier = Field(description="the garrison")
    commander: Identifier | None = Field(
        None, description="the state that it obeys from now on, and that pays unless `payer` is given"
    )
    payer: Identifier | None = Field(None, description="the state that pays it from now on")
    location: Identifier | None = Field(None, description="the state to which it moves")
    troops: TroopAmount | None = Field(None, description="its new strength, with pay in proportion; 0 disbands it")

    @model_validator(mode="after")
    def _changes_something(self) -> Self:
        if all(one is None for one in (self.commander, self.payer, self.location, self.troops)):
            raise ValueError("nothing about the garrison changes: add `commander`, `payer`, `location` or `troops`")
        return self

    def encode(self, encoder: Encoder) -> None:
        """Emit two rows."""
        garrison = encoder.lookup.place("garrison", self.id, (*encoder.path, "id"))
        commander, payer = encoder.state(self.commander, "commander"), encoder.state(self.payer, "payer")
        encoder.add(
            self.op,
            garrison,
            commander,
            payer,
            -1.0 if self.troops is None else encoder.amount(self.troops, "troops", 0.0, MOST_TROOPS),
        )
        encoder.add(opcodes.MORE, encoder.state(self.location, "location"))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe each change to a garrison."""
        parts = []
        if row.x >= 0.0:
            parts.append(reader.say("{} troops").format(reader.say(f"{row.x:,.0f}")) if row.x else reader.say("is disbanded"))
        if more.a >= 0:
            parts.append(reader.say("moves to {}").format(reader.state(more.a, "your country")))
        if row.b >= 0:
            parts.append(reader.say("commanded by {}").format(reader.state(row.b, "your country")))
        if row.c >= 0:
            parts.append(reader.say("paid by {}").format(reader.state(row.c, "your country")))
        return f"{reader.name('garrisons', row.a)}: {', '.join(parts)}"
