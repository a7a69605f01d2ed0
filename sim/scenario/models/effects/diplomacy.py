"""Effects on bases, pressure, leaders and recognition, and effects that only write to the chronicle."""

from datetime import date
from typing import Annotated, Literal

from pydantic import Field, model_validator

from sim.rules.script import opcodes
from sim.rules.vocab import history, kinds
from sim.scenario.models.common import Identifier, Signed, Text
from sim.scenario.models.effects.base import EffectBody, Encoder
from sim.scenario.models.effects.operands import ShareAmount, SignedAmount, States, listed
from sim.scenario.models.effects.wording import EffectDescription, Reader, amount_of, of_organisation, untold
from sim.scenario.models.encoder import Instruction
from sim.scenario.models.history_entries import CharacterWord, Pair, Regime, Term, Year
from sim.utils.language.messages import translatable

BASES = ("", "open", "closed")
"""The states of a base in an instruction."""
PRESSURES = {
    kinds.PRICE_DISCOUNT: ("lower prices from {}", "lower prices for {}", "lower prices from {} for {}"),
    kinds.GIVE_AID: ("money from {}", "money for {}", "money from {} for {}"),
    kinds.GAS_CUT: ("less gas from {}", "less gas for {}", "less gas from {} for {}"),
    kinds.TRADE_BAN: ("a ban on your trade by {}", "a ban on trade with {}", "a ban by {} on trade with {}"),
}
"""Templates for pressures and rewards, as seen by the recipient, the sender and a third party."""
RULERS = translatable({
    history.LIBERAL: "a liberal", history.LOYALIST: "a loyalist", history.NATIONALIST: "a nationalist", history.HAWK: "a hawk",
})  # fmt: skip
"""What a leader of each character is called."""


def describe_base(reader: Reader, row: Instruction, more: Instruction) -> str:
    """Describe the opening or closing of a base, or a request for one."""
    name = reader.name("bases", row.a)
    if row.op == opcodes.ASK_BASE:
        return reader.say("the host of {} is asked for consent").format(name)
    return (reader.say("{base}: open") if BASES[row.b] == "open" else reader.say("{base}: closed")).format(base=name)


class Base(EffectBody):
    """A base is opened or closed, as a documented arrangement."""

    key = "base"
    example = "base: {base: manas, state: close}"
    op = opcodes.SET_BASE
    describe = staticmethod(describe_base)
    brings = (kinds.E_BASE_OPENED, kinds.E_BASE_CLOSED)
    base: Identifier
    state: Literal["open", "close"]

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        place = encoder.lookup.place("base", self.base, (*encoder.path, "base"))
        encoder.add(self.op, place, 1 if self.state == "open" else 2)


class AskBase(EffectBody):
    """The holder of a base asks the host for it and, if a charter requires it, the council of the host's alliance."""

    key = "ask_base"
    example = "ask_base: {base: manas}"
    op = opcodes.ASK_BASE
    describe = staticmethod(describe_base)
    base: Identifier

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.lookup.place("base", self.base, (*encoder.path, "base")))


def describe_lifted_pressure(reader: Reader, row: Instruction, more: Instruction) -> str:
    """Describe the end of a pressure."""
    return reader.say("{} eases its hold on {}").format(reader.state(row.a), reader.state(row.b))


class Pressure(EffectBody):
    """One state puts pressure on another or rewards it. Any remaining effect ends after `days`."""

    key = "pressure"
    example = "pressure: {kind: gas_cut, from: RUS, on: ARM, strength: 0.5, days: 90}"
    op = opcodes.PRESSURE
    follow_ups = ((opcodes.LIFT_PRESSURE, describe_lifted_pressure),)
    kind: Literal[kinds.PRESSURES[1:]]  # type: ignore[valid-type]
    sender: States = Field(alias="from", description="the state that does so, or several")
    on: Identifier
    strength: ShareAmount
    days: Annotated[int, Field(ge=1, le=100_000)] | None = Field(
        None, description="days until the remaining pressure ends; if omitted, it decays gradually"
    )

    @model_validator(mode="after")
    def _on_another(self) -> "Pressure":
        if self.on in listed(self.sender):
            raise ValueError(f"{self.on} cannot put pressure on itself: name the other state under `on`")
        return self

    def encode(self, encoder: Encoder) -> None:
        """Emit one row for each sender, and a delayed row for the end. The pressure begins on the day after the event."""
        senders, on = encoder.states(self.sender, "from"), encoder.state(self.on, "on")
        kind, lifted = kinds.PRESSURES.index(self.kind), 1.0 if isinstance(self.strength, str) else self.strength
        for sender in senders:
            if sender != on or len(senders) == 1:  # a card that is bound to a state can name it on both sides
                encoder.add(self.op, sender, on, kind, encoder.amount(self.strength, "strength", 0.0, 1.0))
            if self.days is not None:
                encoder.later.append((self.days + 1, Instruction(opcodes.LIFT_PRESSURE, sender, on, kind, lifted)))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction | None = None) -> EffectDescription:
        """Describe a pressure or a reward, with its strength out of 100."""
        suffered, sent, seen = map(reader.say, PRESSURES[row.c])
        sender, on = reader.state(row.a), reader.state(row.b)
        if row.b == reader.you:
            what = suffered.format(sender)
        else:
            what = sent.format(on) if row.a == reader.you else seen.format(sender, on)
        return EffectDescription(what, "", reader.say("({} of 100)").format(f"{100 * row.x:.0f}"))


def describe_leader(reader: Reader, row: Instruction, more: Instruction) -> str:
    """Describe a change of a state's leader."""
    text = reader.say("a new leader in {}") if row.op == opcodes.LEADER else reader.say("the leader of {} leaves office")
    change = reader.say(", stability {}").format(amount_of(reader, row)) if row.x else ""
    character = f" ({reader.say(RULERS[more.b])})" if more.op == opcodes.MORE and more.b in RULERS else ""
    return text.format(reader.state(row.a, "your country")) + character + change


class Leader(EffectBody):
    """A new leader comes to power. With only a `character`, and no sign of a succession, it means the effect `character`."""

    key = "leader"
    example = "leader: {state: KGZ, name: Roza Otunbayeva, stability: -0.1}"
    op = opcodes.LEADER
    describe = staticmethod(describe_leader)
    brings = (kinds.E_LEADER,)
    state: Identifier
    stability: SignedAmount = Field(0.0, description="added to the state's stability")
    how: Literal[kinds.EXITS[1:]] | None = Field(  # type: ignore[valid-type]
        None, description="how the predecessor left; after `ousted` or `deposed` living history makes another fall likelier"
    )
    regime: Regime | None = Field(None, description="the new type of regime, if it changes")
    character: CharacterWord | None = Field(
        None,
        description="how the new government differs from the recorded one; an heir keeps it, and a fall or lost election ends it",
    )
    born: Year | None = Field(None, description="the leader's year of birth; by default the leader is 54")
    name: Text | None = Field(None, description="the leader's name, for the chronicle, the article and the screens")
    term: Term = Field(1, description="which term of the leader begins, for a democracy's term limit")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row, and another for a later term or a character."""
        how, regime = kinds.EXITS.index(self.how or "none"), history.REGIMES.index(self.regime or "none")
        born = date(self.born, 7, 1).toordinal() if self.born else 0
        encoder.add(
            self.op, encoder.state(self.state, "state"), how, regime, encoder.amount(self.stability, "stability", -1.0, 1.0), born
        )
        if self.term > 1 or self.character is not None:
            encoder.add(opcodes.MORE, self.term, history.CHARACTERS.index(self.character or "none"))


class Character(EffectBody):
    """The leader in office stays, and governs with another character from that day."""

    key = "character"
    example = "character: {state: KGZ, to: hawk}"
    op = opcodes.CHARACTER
    brings = (kinds.E_LEADER_TURNED,)
    state: Identifier
    to: CharacterWord = Field(description="the character; an heir keeps it, and a fall or lost election ends it")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.state(self.state, "state"), history.CHARACTERS.index(self.to))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe the change to a player."""
        return reader.say("the leader of {} governs as {}").format(reader.state(row.a, "your country"), reader.say(RULERS[row.b]))


def describe_settle(reader: Reader, row: Instruction, more: Instruction) -> str:
    """Describe the end of a dispute."""
    return reader.say("the dispute between {} and {} is settled").format(reader.state(row.a), reader.state(row.b))


class Settle(EffectBody):
    """Two states settle their disputes, end their rivalry and forget past attacks. A war under way needs a `ceasefire`."""

    key = "settle"
    example = "settle: {between: [KGZ, RUS]}"
    op = opcodes.SETTLE
    describe = staticmethod(describe_settle)
    brings = (kinds.E_DISPUTE_SETTLED,)
    between: Pair = Field(description="the two states")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        first, second = (encoder.state(state, "between", index) for index, state in enumerate(self.between))
        encoder.add(self.op, first, second)


class LeaderExit(EffectBody):
    """A leader dies, resigns, is ousted or comes to the end of the term; after `vacancy` days a successor is in office."""

    key = "leader_exit"
    example = "leader_exit: {state: KGZ, how: died, stability: -0.1, vacancy: 40}"
    op = opcodes.LEADER_EXIT
    describe = staticmethod(describe_leader)
    brings = (kinds.E_LEADER_LEFT,)
    state: Identifier
    how: Literal[kinds.EXITS[1:]]  # type: ignore[valid-type]
    stability: SignedAmount = Field(0.0, description="added to the state's stability at once")
    vacancy: Annotated[int, Field(ge=1, le=3650)] | None = Field(
        None, description="days until a successor is in office; if omitted, write an event with `leader`"
    )
    recovery: Signed = Field(0.0, description="added to the state's stability when the successor takes office")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row, and a delayed row for the successor."""
        state = encoder.state(self.state, "state")
        encoder.add(self.op, state, kinds.EXITS.index(self.how), x=encoder.amount(self.stability, "stability", -1.0, 1.0))
        if self.vacancy is not None:
            encoder.later.append((self.vacancy, Instruction(opcodes.LEADER, state, x=self.recovery)))


class WarEffort(EffectBody):
    """Sets the share of a state's forces and attention that its own wars tie down."""

    key = "war_effort"
    example = "war_effort: {state: RUS, engaged: 0.5}"
    state: Identifier
    engaged: ShareAmount

    def encode(self, encoder: Encoder) -> None:
        """Emit one row that sets the quantity `engaged`."""
        encoder.add(
            opcodes.SET, encoder.state(self.state, "state"), 0, opcodes.ENGAGED, encoder.amount(self.engaged, "engaged", 0.0, 1.0)
        )


class Recognition(EffectBody):
    """A state asks the members to recognise something; it binds those who vote for it."""

    key = "recognition"
    example = "recognition: {by_request_of: RUS, organisation: CSTO, of: Abkhazia and South Ossetia}"
    op = opcodes.RECOGNITION
    describe = staticmethod(of_organisation("the members of {whose} vote on a recognition"))
    by_request_of: Identifier
    organisation: Identifier
    of: Text = Field(description="what is to be recognised, as text")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        organisation = encoder.organisation(self.organisation, "organisation")
        encoder.add(self.op, organisation, encoder.state(self.by_request_of, "by_request_of"))


class Poll(EffectBody):
    """Reports a state's current public opinion in the chronicle."""

    key = "poll"
    example = "poll: {state: ARM, organisation: CSTO}"
    op = opcodes.POLL
    describe = staticmethod(untold)
    names_itself = True
    state: Identifier
    organisation: Identifier

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        organisation = encoder.organisation(self.organisation, "organisation")
        encoder.add(self.op, encoder.state(self.state, "state"), organisation)


class Message(EffectBody):
    """Adds the author's message to the chronicle."""

    key = "message"
    example = "message: {text: The lease of the base is not prolonged.}"
    op = opcodes.MESSAGE
    describe = staticmethod(untold)
    names_itself = True
    text: Text

    def encode(self, encoder: Encoder) -> None:
        """Emit one row, which refers to the text by its index among the event's messages."""
        encoder.add(self.op, encoder.messages)
        encoder.messages += 1
