"""Effects on crises: opening, ending, changing them, mandates and offers of help."""

from typing import Annotated, Literal

from pydantic import Field, model_validator

from sim.rules.script import opcodes
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.theatre import CHALLENGER, OUTCOMES
from sim.scenario.models.battlefields import attacker_of
from sim.scenario.models.common import Coded, Day, Identifier, Quantity, Share
from sim.scenario.models.crises import Country, CrisisEffect, Outcome
from sim.scenario.models.effects.base import EffectBody, Encoder
from sim.scenario.models.effects.operands import MOST_TROOPS, PositiveAmount, SignedAmount, States, listed
from sim.scenario.models.effects.wording import Reader, amount_of, of_event, of_organisation
from sim.scenario.models.encoder import Instruction
from sim.scenario.models.rungs import TroopRung


class Crisis(CrisisEffect, EffectBody):
    """Opens a crisis; the short form is the key `crisis` of the event itself."""

    key = "crisis"
    example = "crisis: {kind: unrest, target: KGZ, intensity: 0.7, external: 0.15}"
    op = opcodes.CRISIS
    brings = (kinds.E_CRISIS_OPENED,)

    def encode(self, encoder: Encoder) -> None:
        """Emit three rows."""
        encode_crisis(self, encoder)

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe the start of a crisis."""
        if more.b & opcodes.ABROAD:
            return reader.say("an attack by {who} on the troops of {whom} abroad").format(
                who=reader.state(row.c, "your country"), whom=reader.state(row.b, "your country")
            )
        what, where = reader.term(kinds.CRISIS_KINDS[row.a]), reader.state(row.b, "your country")
        if row.c < 0:
            return reader.say("{what} in {where}").format(what=what, where=where)
        return reader.say("{what} in {where}, by {who}").format(what=what, where=where, who=reader.state(row.c))


def encode_crisis(crisis: CrisisEffect, encoder: Encoder) -> None:
    """Emit the three rows of a crisis: its sides, its end and circumstances, and the range of its intensity."""
    low, middle, high = bounds_of(crisis.intensity)
    target = encoder.state(crisis.target, "target")
    encoder.state(crisis.country, "in")
    behind = attacker_of(encoder.lookup.scenario, crisis)
    aggressor = encoder.state(behind, "aggressor" if crisis.aggressor else "by")
    facts = opcodes.ON_TERRITORY * crisis.treaty_territory + opcodes.DELIMITED * crisis.delimited
    facts += opcodes.SELF_INFLICTED * crisis.self_inflicted + opcodes.ABROAD * (crisis.country not in (None, crisis.target))
    until = NEVER if crisis.until is None else crisis.until.toordinal()
    encoder.add(opcodes.CRISIS, kinds.CRISIS_KINDS.index(crisis.kind), target, aggressor, middle, decay_of(crisis))
    encoder.add(opcodes.MORE, until, facts, encoder.crises, crisis.external, crisis.clarity)
    encoder.add(opcodes.MORE, encoder.ground(crisis), x=low, y=high)
    encoder.crises += 1


def decay_of(crisis: CrisisEffect) -> float:
    """Return the weekly decay. It defaults to 0 for a crisis that names its places or its end, which lasts while it is fought."""
    if "decay" not in crisis.model_fields_set and (crisis.places or crisis.ends):
        return 0.0
    return crisis.decay


def bounds_of(quantity: Quantity) -> tuple[float, float, float]:
    """Return the (lowest, stated, highest) values of a quantity."""
    if not isinstance(quantity, Coded):
        return quantity, quantity, quantity
    low, high = quantity.range or (quantity.value, quantity.value)
    return low, quantity.value, high


class War(EffectBody):
    """One state attacks another, alone or with partners: a crisis of the kind `aggression`."""

    key = "war"
    example = "war: {from: RUS, on: KGZ, intensity: 0.8}"
    sender: States = Field(alias="from", description="the aggressor; in a list the first, and the others send troops to join it")
    on: Identifier = Field(description="the state attacked")
    country: Country = Field(None, alias="in")
    troops: dict[Identifier, Annotated[float, Field(ge=1, le=MOST_TROOPS)]] = Field(
        default_factory=dict, description="the troops of any of the states under `from` and `on`; the model sizes the rest"
    )
    intensity: Quantity = 0.7
    clarity: Share = Field(0.9, description="how clear the facts are to the other members")
    treaty_territory: bool = Field(True, description="whether the target's treaties cover the land; by default not with `in`")
    until: Day | None = Field(None, description="day on which external circumstances end it")
    ends: Outcome | None = Field(None, description="the documented outcome on `until`, for the state attacked")
    decay: Share = Field(0.05, description="weekly decay of its intensity, as a share, if no one intervenes")

    @model_validator(mode="after")
    def _two(self) -> "War":
        if self.on in listed(self.sender):
            raise ValueError(f"{self.on} cannot attack itself: open a crisis of the kind unrest or insurgency")
        if stranger := next((state for state in self.troops if state not in (*listed(self.sender), self.on)), None):
            raise ValueError(f"{stranger} under `troops` is no party to this war: add it to `from`, or remove it")
        if self.ends is not None and self.until is None:
            raise ValueError("`ends` gives the outcome on the day `until`, but `until` is missing")
        return self

    def encode(self, encoder: Encoder) -> None:
        """Emit the rows of the equivalent crisis, and those of `send_troops` for each partner."""
        (aggressor, *partners), target = encoder.states(self.sender, "from"), encoder.state(self.on, "on")
        encoder.state(self.country, "in")
        known = len(encoder.lookup.missteps)
        encode_crisis(self.as_crisis(), encoder)
        del encoder.lookup.missteps[known:]
        for name, partner in zip(listed(self.sender)[1:], partners, strict=True):
            encoder.add(opcodes.SEND_TROOPS, partner, target, aggressor, self.troops.get(name, -1.0 / len(partners)))
            encoder.add(opcodes.MORE, -1, CHALLENGER)

    def as_crisis(self) -> CrisisEffect:
        """Return the equivalent `crisis` effect."""
        aggressor = listed(self.sender)[0]
        is_covered = self.treaty_territory and (self.country in (None, self.on) or "treaty_territory" in self.model_fields_set)
        return CrisisEffect.model_validate({
            "kind": "aggression", "target": self.on, "aggressor": aggressor, "in": self.country, "intensity": self.intensity,
            "external": 1.0, "clarity": self.clarity, "treaty_territory": is_covered, "until": self.until, "ends": self.ends,
            "decay": self.decay, "men": self.troops.get(aggressor), "holders": self.troops.get(self.on),
        })  # fmt: skip


class Ceasefire(EffectBody):
    """Ends every open aggression and border clash between two states through an outside agreement."""

    key = "ceasefire"
    example = "ceasefire: {between: [RUS, KGZ]}"
    op = opcodes.CEASEFIRE
    brings = (kinds.E_CEASEFIRE,)
    between: Annotated[tuple[Identifier, Identifier], Field(strict=False)]
    ends: Outcome | None = Field(None, description="the agreement signed; if omitted, the war ends on the current lines")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        first, second = (encoder.state(state, "between", index) for index, state in enumerate(self.between))
        encoder.add(self.op, first, second, OUTCOMES.index(self.ends) if self.ends is not None else 0)

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe a ceasefire."""
        return reader.say("a ceasefire between {} and {}").format(reader.state(row.a), reader.state(row.b))


class EndCrisis(EffectBody):
    """Ends an event's crisis through outside circumstances, such as a ceasefire brokered by others."""

    key = "end_crisis"
    example = "end_crisis: {of: osh-2010}"
    op = opcodes.END_CRISIS
    describe = staticmethod(of_event("{what}: it ends"))
    brings = (kinds.E_CRISIS_ENDED, kinds.E_OUTCOME)
    of: Identifier = Field(description="the event that opened the crisis")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.event(self.of, "of"))


class OpenEnd(EffectBody):
    """Removes the recorded end of a crisis, so that the simulated fighting decides it. A crisis's `unless` does the same."""

    key = "open_end"
    example = "open_end: {of: osh-2010}"
    op = opcodes.OPEN_END
    describe = staticmethod(of_event("{what}: the fighting will decide it"))
    of: Identifier = Field(description="the event that opened the crisis")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.event(self.of, "of"))


class Intensify(EffectBody):
    """Raises or lowers the intensity of an event's crisis."""

    key = "intensify"
    example = "intensify: {of: osh-2010, by: 0.2}"
    op = opcodes.INTENSIFY
    of: Identifier = Field(description="the event that opened the crisis")
    by: SignedAmount = Field(description="added to its intensity")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.event(self.of, "of"), x=encoder.amount(self.by, "by", -1.0, 1.0))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe a change in the intensity of a crisis."""
        return f"{reader.title(row.a)}: {reader.say('intensity')} {amount_of(reader, row)}"


class Enlist(EffectBody):
    """Adds fighters (volunteers, reserves, a militia) to one side of a crisis that is fought over places."""

    key = "enlist"
    example = "enlist: {of: osh-2010, side: holder, men: 2000}"
    op = opcodes.ENLIST
    of: Identifier = Field(description="the event that opened the crisis")
    side: Literal["holder", "challenger"] = Field(
        "holder", description="the side that holds the places, or the side that challenges it"
    )
    men: PositiveAmount = Field(description="number of personnel")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(
            self.op,
            encoder.event(self.of, "of"),
            int(self.side == "challenger"),
            x=encoder.amount(self.men, "men", 0.0, MOST_TROOPS),
        )

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe fighters joining one side of a conflict."""
        text = reader.say("{men} more attackers ({what})") if row.b else reader.say("{men} more defenders ({what})")
        return text.format(what=reader.title(row.a), men=reader.say(f"{row.x:,.0f}"))


class Mandate(EffectBody):
    """An arbiter gives a mandate for the crisis of an event, as a documented fact."""

    key = "mandate"
    example = "mandate: {crisis: osh-2010, by: UN}"
    op = opcodes.MANDATE
    crisis: Identifier = Field(description="the event that opened the crisis")
    by: Identifier = Field(description="the arbiter")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.event(self.crisis, "crisis"), encoder.organisation(self.by, "by"))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe a mandate."""
        return reader.say("a mandate by {}").format(reader.organisation(row.b))


class AskMandate(EffectBody):
    """Puts a mandate for an event's crisis to the arbiter's vote. If it is granted, the organisation offers that help."""

    key = "ask_mandate"
    example = "ask_mandate: {crisis: osh-2010, of: UN, organisation: CSTO}"
    op = opcodes.ASK_MANDATE
    describe = staticmethod(of_organisation("{whose} votes on a mandate"))
    crisis: Identifier = Field(description="the event that opened the crisis")
    of: Identifier = Field(description="the arbiter")
    organisation: Identifier = Field(description="the organisation that would act under the mandate")
    instrument: TroopRung = Field("peacekeepers", alias="measure")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        arbiter, acting = encoder.organisation(self.of, "of"), encoder.organisation(self.organisation, "organisation")
        event = encoder.event(self.crisis, "crisis")
        encoder.add(self.op, arbiter, event, acting, kinds.INSTRUMENTS.index(self.instrument))


class OfferPeacekeepers(EffectBody):
    """An organisation offers peacekeepers for an event's crisis, subject to the host, the charter and the council.

    A member must request help itself, so an offer to a member is subject to the charter's `needs`.
    """

    key = "offer_peacekeepers"
    example = "offer_peacekeepers: {organisation: CSTO, crisis: osh-2010}"
    op = opcodes.OFFER_PEACEKEEPERS
    describe = staticmethod(of_organisation("{whose} may send peacekeepers"))
    organisation: Identifier
    crisis: Identifier = Field(description="the event that opened the crisis")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        organisation = encoder.organisation(self.organisation, "organisation")
        encoder.add(self.op, organisation, encoder.event(self.crisis, "crisis"))


class Guests(EffectBody):
    """A host asks allied troops to leave now, or to stay after their crisis until their mandate ends.

    Troops that stay take part in the host's next fight. Until then, the host's public questions their presence each week.
    """

    key = "guests"
    example = "guests: {in: KAZ, do: stay}"
    op = opcodes.GUESTS
    host: Identifier = Field(alias="in", description="the host state")
    do: Literal["stay", "leave"] = Field(description="whether they stay or leave")

    def encode(self, encoder: Encoder) -> None:
        """Emit one row."""
        encoder.add(self.op, encoder.state(self.host, "in"), x=float(self.do == "stay"))

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe allied troops staying or leaving after a conflict."""
        if row.a == reader.you:
            return reader.say("your allies' soldiers stay") if row.x else reader.say("your allies' soldiers leave")
        text = reader.say("the soldiers of its allies stay in {}") if row.x else reader.say("the soldiers of its allies leave {}")
        return text.format(reader.state(row.a))
