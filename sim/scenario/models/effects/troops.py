"""Effects by which states send and recall troops without a council."""

from typing import Annotated, Literal, Self

from pydantic import Field, model_validator

from sim.rules.script import opcodes
from sim.rules.vocab.contingents import CAVEATS
from sim.scenario.models.common import Identifier
from sim.scenario.models.effects.base import EffectBody, Encoder
from sim.scenario.models.effects.operands import (
    MOST_TROOPS,
    States,
    TroopsByState,
    listed,
    share_in,
)
from sim.scenario.models.effects.wording import Reader
from sim.scenario.models.encoder import Instruction


class SendTroops(EffectBody):
    """States send troops without a council. These travel, fight, cost upkeep and return like a collective force."""

    key = "send_troops"
    example = "send_troops: {from: RUS, to: KGZ, troops: 2000}"
    op = opcodes.SEND_TROOPS
    sender: States = Field(alias="from", description="the state that sends them, or several")
    to: Identifier | None = Field(
        None, description="the state whose gravest crisis they join; with none they are stationed there"
    )
    of: Identifier | None = Field(None, description="instead of `to`: the event that opened the crisis")
    side: Literal["holder", "challenger"] = Field("holder", description="they fight for the government, or for its challenger")
    troops: TroopsByState | None = Field(
        None, description="from each sender, or by sender; may be a percentage of its forces; by default, as a council would plan"
    )
    caveat: Literal[CAVEATS] = Field("no_caveat", description="what their government forbids them")  # type: ignore[valid-type]
    days: Annotated[int, Field(ge=1, le=100_000)] | None = Field(None, description="days after which they leave at the latest")

    @model_validator(mode="after")
    def _has_a_destination(self) -> Self:
        if (self.to is None) == (self.of is None):
            raise ValueError("name either the state under `to`, or the event of the crisis under `of`")
        if listed(self.sender) == [self.to]:
            raise ValueError(f"{self.to} cannot send troops to itself: name another state, or use `enlist`")
        for state, troops in self.contingents().items():
            if state not in listed(self.sender):
                raise ValueError(f"{state} under `troops` is no sender: add it to `from`, or remove it")
            if troops == 0.0 or ((share := share_in(troops)) is not None and not 0.0 < share <= 1.0):
                raise ValueError("`troops` must be above 0 and at most 100% of the sender's forces: change it, or omit it")
        return self

    def contingents(self) -> dict[str, float | str]:
        """Return the troops of the senders for which they are given."""
        if isinstance(self.troops, dict):
            return self.troops
        return {} if self.troops is None else dict.fromkeys(listed(self.sender), self.troops)

    def encode(self, encoder: Encoder) -> None:
        """Emit two rows for each sender. The host itself, which a group may include, sends nothing."""
        host, event = encoder.state(self.to, "to"), encoder.event(self.of, "of") if self.of else -1
        named = zip(listed(self.sender), encoder.states(self.sender, "from"), strict=True)
        senders = {name: state for name, state in named if state not in (-1, host)}
        for name, sender in senders.items():
            troops = self.contingents().get(name)
            if (share := share_in(troops)) is not None:
                troops = f"{share:.12f} * active_military({name})"
            amount = -1.0 / len(senders) if troops is None else encoder.amount(troops, "troops", 0.0, MOST_TROOPS)
            encoder.add(self.op, sender, host, -1, amount, self.days or 0)
            encoder.add(opcodes.MORE, event, int(self.side == "challenger"), CAVEATS.index(self.caveat))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe who sends how many troops, and where."""
        if more.a >= 0:
            text = reader.say("{what}: {who} joins the attack") if more.b else reader.say("{what}: {who} joins the defence")
        else:
            text = reader.say("{who} sends troops against {whom}") if more.b else reader.say("{who} sends troops to {whom}")
        place = {"what": reader.title(more.a)} if more.a >= 0 else {"whom": reader.state(row.b, "your country")}
        text = text.format(who=reader.state(row.a, "your country"), **place)
        return text if row.x < 0.0 else text + reader.say(" (up to {} troops)").format(reader.say(f"{row.x:,.0f}"))


class RecallTroops(EffectBody):
    """States bring home the troops that they have sent to a country without a council."""

    key = "recall_troops"
    example = "recall_troops: {state: RUS, in: KGZ}"
    op = opcodes.RECALL_TROOPS
    state: States = Field(description="the state that has sent them, or several")
    host: Identifier = Field(alias="in", description="the country to which they were sent")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row for each state."""
        host = encoder.state(self.host, "in")
        for state in encoder.states(self.state, "state"):
            encoder.add(self.op, state, host)

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe a recall."""
        who, whom = (reader.state(state, "your country") for state in (row.a, row.b))
        return reader.say("{who} recalls its troops from {whom}").format(who=who, whom=whom)
