"""Effects that bind states: a deal, and a one-sided promise."""

from typing import Annotated, Literal, Self

from pydantic import Field, model_validator

from sim.rules.script import opcodes
from sim.rules.vocab import deals
from sim.scenario.models.common import Identifier
from sim.scenario.models.effects.base import EffectBody, Encoder
from sim.scenario.models.effects.operands import MOST_MONEY, MoneyAmount
from sim.scenario.models.effects.wording import Reader
from sim.scenario.models.encoder import Instruction

Promised = Literal["support", "office", "troops", "stay", "base_open", "base_closed"]
PAID = ("money", "debt_relief", "gas", "arms")
BASES = ("base_open", "base_closed")
GIVEN = {
    deals.MONEY: "{} pays {}",
    deals.DEBT_RELIEF: "{} pays the arrears of {}",
    deals.GAS: "{} sells cheap gas to {}",
    deals.ARMS: "{} sends arms to {}",
    deals.SUPPORT: "{} promises {} a later vote",
    deals.OFFICE: "{} promises to back the candidate of {}",
    deals.TROOPS: "{} promises {} troops",
    deals.STAY: "{} promises {} to stay in the alliance",
    deals.BASE_OPEN: "{} promises {} a base",
    deals.BASE_CLOSED: "{} promises {} to close a base",
}
"""Templates for one side of a deal, with the debtor and the creditor."""


class Agreement(EffectBody):
    """The keys that a deal and a promise share."""

    giver: Identifier = Field(alias="from", description="the state that gives or promises")
    to: Identifier = Field(description="the state that receives")
    give: Literal["money", "debt_relief", "gas", "arms"] | Promised = Field(
        description="what is handed over at once for `money`, or promised; `support` is a yes on the other's next motion"
    )
    money: MoneyAmount = Field(0.0, description="million USD that the giver spends at once, as far as its treasury allows")
    base: Identifier | None = Field(None, description="the base that is to be opened or closed")
    months: Annotated[int, Field(ge=1, le=1200)] | None = Field(
        None, description="how long promises bind; if omitted, 24 months, or 60 days for a base"
    )

    @property
    def terms(self) -> tuple[str, str]:
        """What the giver gives, and what it gets."""
        return self.give, "none"

    @model_validator(mode="after")
    def _sound(self) -> Self:
        if self.giver == self.to:
            raise ValueError(f"{self.to} cannot make a deal with itself: name the other state under `to`")
        if self.give in PAID and self.money == 0.0:
            raise ValueError(f"`give: {self.give}` needs `money`, in million USD")
        if sum(term in BASES for term in self.terms) != (self.base is not None):
            raise ValueError("`base` goes with exactly one term `base_open` or `base_closed`: add or remove one of them")
        return self

    def encode(self, encoder: Encoder) -> None:
        """Emit two rows."""
        give, get = (deals.TERMS.index(term) for term in self.terms)
        parties = encoder.state(self.giver, "from"), encoder.state(self.to, "to")
        encoder.add(
            opcodes.DEAL,
            *parties,
            give * deals.TERM_BASE + get,
            encoder.amount(self.money, "money", 0.0, MOST_MONEY),
            self.months or 0,
        )
        encoder.add(opcodes.MORE, encoder.lookup.place("base", self.base, (*encoder.path, "base")) if self.base else 0)


class Deal(Agreement):
    """Two states make a deal. Money moves at once; a promise enters the debtor's later decisions, and can be broken."""

    key = "deal"
    example = "deal: {from: RUS, to: KGZ, give: gas, money: 20, get: support}"
    op = opcodes.DEAL
    get: Promised = Field(description="what the receiving state promises in return")

    @property
    def terms(self) -> tuple[str, str]:
        """What the giver gives, and what it gets."""
        return self.give, self.get

    @staticmethod
    def describe(reader: Reader, row: Instruction, more: Instruction) -> str:
        """Describe each side of a deal or a promise."""
        giver, taker = reader.state(row.a, "your country"), reader.state(row.b, "your country")
        give, get = divmod(row.c, deals.TERM_BASE)
        text = reader.say(GIVEN[give]).format(giver, taker)
        if row.x > 0.0:
            text += reader.say(" ({} million USD)").format(f"{row.x:g}")
        return f"{text}; {reader.say(GIVEN[get]).format(taker, giver)}" if get else text


class Promise(Agreement):
    """One state promises another something, or hands it over, and gets nothing in return."""

    key = "promise"
    example = "promise: {from: ARM, to: KGZ, give: support}"
