"""Schema of a scenario's cards.

A card is a situation with two to four answers. Each answer has a cost, a delay, a chance of success, and outcomes for success and
failure. Three meters ("levels") from 0 to 100 describe a country: `threat` (the danger that it faces), `home` (the government's
hold on the country) and `trust` (its standing with its allies). `sim.game.cards.meters` updates them.
"""

from collections.abc import Sequence
from datetime import date
from itertools import permutations
from operator import ge
from typing import TYPE_CHECKING, Annotated, Literal

from pydantic import Field, ValidationInfo, field_validator, model_validator

from sim.rules.vocab import cards as words
from sim.scenario.models.bookmarks import BookmarkEntry
from sim.scenario.models.card_logic.card_guards import After, FollowsEntry, Guarded
from sim.scenario.models.common import Day, Days, Identifier, Strict, Text
from sim.scenario.models.effects.registry import PlainEffect
from sim.scenario.models.pictures import Illustration
from sim.scenario.models.rungs import lengthen, shorten
from sim.scenario.models.short_text import AnswerTitle, Line, Said, Story, Title
from sim.scenario.models.triggers import Hazard, Hooked, RateEntry
from sim.scenario.reader.document import KeyPath

if TYPE_CHECKING:
    Office = str
    Level = str
    Act = str
    Scene = str
    OrderKind = str
else:
    Office = Literal[words.OFFICES]
    Level = Literal[words.LEVELS]
    Act = Literal[words.ACTS]
    Scene = Literal[words.SCENES]
    OrderKind = Literal[tuple(words.ORDERS)]


Points = Annotated[float, Field(ge=-40, le=40)]
Season = Annotated[int, Field(ge=-3, le=2, description="influence points gained; negative for lost")]


class SpeakerEntry(Strict):
    """The speaker on a card: always an office, never a named person."""

    office: Office
    of: Identifier | None = Field(None, description="the state that the speaker represents, or `whom`; defaults to the player's")
    flag: Annotated[str, Field(pattern=r"^[a-z]{2}$")] | None = Field(
        None, description="two-letter code of the speaker's home country, such as ie, if it differs from the state represented"
    )
    called: Line | None = Field(None, alias="title", description="title of the office, such as `Minister of Energy`")
    line: Line | None = Field(None, description="what the speaker says")


class Price(Strict):
    """The cost of an answer. `{}` means free."""

    influence: Annotated[int, Field(ge=0, le=3)] = Field(0, description="influence points")
    treasury: Annotated[int, Field(ge=-3, le=4)] = Field(0, description="months of discretionary funds; negative for income")


class OutcomeEntry(Strict):
    """One possible outcome of an answer."""

    says: Said
    narrative: Text | None = Field(
        None, description="the answer and its result as a past-tense clause for the article; may use {state}, {leader} and {whom}"
    )
    when: str | None = Field(
        None,
        alias="if",
        description="facts that the outcome assumes; if they do not hold on its day, it is dropped with a notice",
    )
    threat: Points = 0.0
    home: Points = 0.0
    trust: Points = 0.0
    season: Season = Field(0, alias="influence")
    do: list[PlainEffect] = Field(default_factory=list, description="further effects, as in events")

    @property
    def moves(self) -> tuple[float, float, float]:
        """The changes to threat, home and trust."""
        return self.threat, self.home, self.trust


class PromiseEntry(Strict):
    """A promise to another state. It becomes a deal in the world when the answer is given, and can be kept or broken."""

    to: Identifier = Field(description="the state that receives the promise, or `whom`")
    give: Literal["support", "office", "troops", "stay"] = Field(
        "support", description="a yes on the other's next motion, backing for its candidate, a contingent, or staying a member"
    )
    what: Line | None = Field(None, description="a note for the author; the card describes the promise from `give`")
    months: Annotated[int, Field(ge=1, le=24)] = Field(description="how many months it binds")


class OrderEntry(Strict):
    """The order that a card answer gives: the answer to an open decision, or an initiative at the engine's price."""

    kind: OrderKind = Field(description="the kind of decision or initiative")
    option: str = Field("do", description="the option; for `choose`, the id of an option of the choice")
    of: Identifier | None = Field(None, description="the event whose choice or crisis is meant; required for `choose`")
    whom: Identifier | None = Field(
        None, description="for `pay` and `press`, the other state; for `mediate`, a party. Defaults to the card's `whom`"
    )
    organisation: Identifier | None = Field(None, description="for `membership`; defaults to the alliance in focus")
    value: Annotated[float, Field(gt=0, le=12)] | None = Field(
        None,
        description=(
            "for `pay` and `press`, the strength (up to 1; default 0.4, or what two months of funds buy); "
            "for `budget`, months of discretionary funds (default "
            "1); for `contribute`, the share of the troops requested (default 1)"
        ),
    )

    @field_validator("option")
    @classmethod
    def _as_in_the_engine(cls, option: str, info: ValidationInfo) -> str:
        return lengthen(option) if info.data.get("kind") == "appeal" else option

    @model_validator(mode="after")
    def _lawful(self) -> "OrderEntry":
        options = words.ORDERS[self.kind]
        if options and self.option not in options:
            raise ValueError(f"{self.kind} has no option {self.option}; write one of {', '.join(map(shorten, options))}")
        if self.kind == "choose" and self.of is None:
            raise ValueError("name the event that offers the choice under `of`")
        if self.kind != "budget" and self.value is not None and self.value > 1:
            raise ValueError(f"the value of {self.kind} is at most 1, not {self.value:g}")
        return self

    @property
    def declines(self) -> bool:
        """Whether the order turns its decision down."""
        return words.DECLINES.get(self.kind) == self.option

    @property
    def asks_council(self) -> bool:
        """Whether the order appeals to a council, so that its vote decides the outcome."""
        return self.kind == "appeal" and self.option != "none"


class AnswerEntry(Strict, Guarded):
    """An answer on a card. Its cost, delay and effects are shown in advance."""

    title: AnswerTitle
    button: Title | None = Field(None, description="the label of the confirmation button, such as `Make the offer`")
    act: Act = Field("talk", alias="icon", description="the type of action, which selects the icon")
    when: str | None = Field(None, alias="if", description="condition for the answer to be offered")
    costs: Price = Field(default_factory=Price, description="the cost, beside the engine's price for an `order`")
    days: Annotated[int, Field(ge=0, le=120)] = Field(0, description="days until the answer resolves; 0 for immediately")
    chance: Annotated[float, Field(gt=0, le=1)] | Literal["judged"] = Field(
        1.0, description="probability of success; `judged` derives it from the speaker's state's relations with the player's"
    )
    works: OutcomeEntry
    fails: OutcomeEntry | None = Field(None, description="the outcome on failure; required if the answer can fail")
    later: Line | None = Field(None, description="consequences in later months, shown before the answer is chosen")
    promise: PromiseEntry | None = None
    order: OrderEntry | None = Field(
        None, description="an order; the answer is available only while its decision is open or its initiative is lawful"
    )

    @model_validator(mode="after")
    def _both_ways(self) -> "AnswerEntry":
        if (self.chance == 1.0) != (self.fails is None):
            raise ValueError("`fails` is required if the answer can fail, and not allowed otherwise")
        if self.order is not None and self.order.asks_council and self.fails is None:
            raise ValueError("a council may refuse: set `chance: judged` and describe the refusal under `fails`")
        if not (any(self.works.moves) or self.works.season or self.works.do or self.promise or self.order):
            raise ValueError("it changes nothing: give `works` an effect on threat, home or trust, or effects under `do`")
        return self

    @property
    def is_real(self) -> bool:
        """Whether the answer gives an order, makes a promise or has an effect beyond the three meters."""
        return bool(self.order or self.promise or self.works.do)

    @property
    def calls_for_help(self) -> bool:
        """Whether this is an appeal for help, which is always allowed and does not use up the month's time."""
        return self.order is not None and self.order.asks_council

    @property
    def expected(self) -> tuple[float, ...]:
        """The expected change in each resource, signed so that more is better.

        The order is: negated threat, home, trust, influence, treasury, promises and influence gained.
        """
        chance = 0.6 if self.chance == "judged" else float(self.chance)
        ill = self.fails.moves if self.fails is not None else (0.0, 0.0, 0.0)
        threat, home, trust = (chance * good + (1 - chance) * bad for good, bad in zip(self.works.moves, ill, strict=True))
        season = chance * self.works.season + (1 - chance) * (self.fails.season if self.fails is not None else 0)
        kept = -float(self.costs.influence), -float(self.costs.treasury), -float(self.promise is not None)
        return -threat, home, trust, *kept, float(season)


class LeaveEntry(Strict):
    """What happens if the player does not answer a card: nothing, an outcome, or an answer given by the ministers."""

    says: Said
    do: list[PlainEffect] = Field(default_factory=list, description="effects, as in events")
    threat: Points = 0.0
    home: Points = 0.0
    trust: Points = 0.0
    season: Season = Field(0, alias="influence")
    answer: Identifier | None = Field(None, description="an answer that ministers carry out at 60% of its effect")

    @property
    def moves(self) -> tuple[float, float, float]:
        """The changes to threat, home and trust if the ministers give no answer."""
        return self.threat, self.home, self.trust

    @model_validator(mode="after")
    def _one_way(self) -> "LeaveEntry":
        if self.answer is not None and (any(self.moves) or self.do):
            raise ValueError("give either an outcome (`threat`, `home`, `trust`, `do`) or an `answer`, but not both")
        return self


class WordsEntry(Strict):
    """Alternative text for a card. Omitted fields keep the card's own text."""

    title: Title | None = None
    text: Story | None = None
    stake: Line | None = None
    line: Line | None = Field(None, description="what its speaker says")
    left: Line | None = Field(None, description="text shown when the card is left to ministers")


class VariantEntry(WordsEntry, Guarded):
    """Alternative text that a card uses when a condition holds in the current game."""

    when: str | None = Field(None, alias="if", description="condition for using this wording")


class CardEntry(Strict, Guarded):
    """A card: a situation in which a government must choose an answer."""

    bookmark: Identifier = Field(description="the bookmark in whose games it is dealt")
    also: list[Identifier] = Field(default_factory=list, description="further bookmarks in whose games it is dealt")
    seats: Annotated[list[Identifier], Field(min_length=1)] = Field(description="the states whose governments are asked")
    calls: Level = Field("trust", alias="meter", description="the meter that the card is mainly about, which selects its colour")
    whom: Identifier | None = Field(
        None,
        description=(
            f"the state that the card is about: an id, or a role ({', '.join(words.ROLES)}), which binds the first state in "
            "that role for which `if` holds. Defaults to the speaker's state"
        ),
    )
    rate: Annotated[float, Field(gt=0, le=1)] | None = Field(
        None, description="the chance that it is dealt in a month in which its conditions hold; 0.3 by default"
    )
    minor: bool = Field(False, description="a matter that only moves meters; such cards are dealt rarely")
    since: Day | None = None
    until: Day | None = None
    comes: Day | None = Field(
        None,
        alias="at",
        description="instead of being dealt, the card appears on this day, even in mid-month, and pauses the game",
    )
    after: After | None = Field(None, description="the card appears after this event, or after an answer to another card")
    on: Hooked | None = Field(None, description="an engine hook; the card appears on the next day")
    delay: Days = Field(0, description="days after the event given by `after`, or after the hook")
    trigger: str | None = Field(None, alias="when", description="the card appears in the week in which this becomes true")
    hazard: Hazard | None = Field(None, description="the yearly rate at which the card appears")
    when: str | None = Field(None, alias="if", description="condition required for the card to be dealt")
    presumes: str | None = Field(
        None, description="what the texts take for granted; unlike `if`, it must still hold when an answer is given or resolves"
    )
    opens: bool = Field(False, description="always dealt in the first month, or in the month of `since`")
    once: bool = Field(True, description="false allows it to be dealt again")
    cooldown: Days = Field(0, description="days before it may come again")
    calm: bool = Field(
        False,
        alias="peacetime",
        description="a peacetime card: not dealt during fighting in the country or just after a lost war",
    )
    after_fight: bool = Field(
        False,
        description=(
            "instead of being dealt, the card appears when a conflict at home has ended and allied troops are in the "
            "country; with `if: troops_came(me, STATE)`, when the country's own troops return from a mission there"
        ),
    )
    place: str = Field(
        description=(
            "map location: a capital, a town of the scenario or a place of the bookmark; `capital` for the capital of "
            "the government that is asked, `edge` for its border"
        )
    )
    picture: Illustration | None = Field(None, description="its illustration; by default one is chosen by the words of its texts")
    speaker: SpeakerEntry
    title: Title
    text: Story
    stake: Line = Field(description="what is at stake")
    answers: Annotated[dict[Identifier, AnswerEntry], Field(min_length=2, max_length=4)]
    leave: LeaveEntry
    variants: list[VariantEntry] = Field(default_factory=list, description="alternative wordings; the first that applies is used")
    again: list[WordsEntry] = Field(
        default_factory=list,
        description="wordings for repeat appearances; a card never says the same about the same state twice",
    )

    def is_for(self, bookmark: str, state: str) -> bool:
        """Return whether the card applies to a state played from a bookmark."""
        return state in self.seats and bookmark in (self.bookmark, *self.also)

    @property
    def about(self) -> str:
        """The id or role of the state that the card is about, or "" if there is none."""
        speaker = self.speaker.of if self.speaker.of not in (None, words.ME, words.WHOM) else ""
        return self.whom or speaker or ""

    @property
    def follows(self) -> FollowsEntry | None:
        """The answer to another card after which it appears, if any."""
        return None if isinstance(self.after, str) else self.after

    @property
    def is_triggered(self) -> bool:
        """Whether a hidden event brings the card: by a hook, a condition, a hazard or another event."""
        return isinstance(self.after, str) or self.on is not None or self.trigger is not None or self.hazard is not None

    @property
    def trigger_condition(self) -> str | None:
        """The condition of its trigger: `when`, or the `if` of its hazard."""
        return self.trigger or (self.hazard.condition if isinstance(self.hazard, RateEntry) else None)

    @property
    def trigger_event(self) -> str:
        """The event that it comes after, or whose crisis its hook names, or ""."""
        return self.after if isinstance(self.after, str) else (self.on.crisis if self.on else None) or ""

    @property
    def is_called(self) -> bool:
        """Whether the card has a day of its own: a date, or one set by a trigger or by an answer on another card."""
        return self.comes is not None or self.after is not None or self.is_triggered

    def list_guarded(self) -> list[tuple[KeyPath, Guarded]]:
        """Return the card, its variants and its answers, each with its path within the card."""
        parts: list[tuple[KeyPath, Guarded]] = [((), self)]
        parts += [(("variants", index), variant) for index, variant in enumerate(self.variants)]
        parts += [(("answers", name), answer) for name, answer in self.answers.items()]
        return parts

    @property
    def is_by_itself(self) -> bool:
        """Whether the card appears on its day or after a fight instead of being dealt. It does not use up the month's time."""
        return self.after_fight or self.is_called

    @model_validator(mode="after")
    def _sound(self) -> "CardEntry":
        if self.leave.answer is not None and self.leave.answer not in self.answers:
            raise ValueError(f"`leave` names no answer of this card; it has {', '.join(self.answers)}")
        worth = {name: one.expected for name, one in self.answers.items()}
        for (name, one), (other, better) in permutations(self.answers.items(), 2):
            if one.is_real or better.is_real or better.when is not None:
                continue
            if all(map(ge, worth[other], worth[name])):
                raise ValueError(f"answer {name} is dominated: {other} costs no more and is better in every respect")
        threat, home, trust = self.leave.moves
        left = (-threat, home, trust, 0.0, 0.0, 0.0, float(self.leave.season))
        for name, one in self.answers.items():
            free = self.leave.answer is not None or self.leave.do or one.is_real
            if not free and all(map(ge, left, worth[name])):
                raise ValueError(f"answer {name} is dominated: leaving the card is as good in every respect and takes no time")
        return self

    def worded(self, words: str) -> "CardEntry":
        """Return the card with the text selected by `words`, such as `variants 0` or `again 1`; unchanged if there is none."""
        kind, _, place = words.partition(" ")
        known: dict[str, Sequence[WordsEntry]] = {"variants": self.variants, "again": self.again}
        written = known.get(kind, ())
        if not place.isdecimal() or int(place) >= len(written):
            return self
        other = written[int(place)]
        texts = {name: getattr(other, name) for name in ("title", "text", "stake")}
        changed = {name: text for name, text in texts.items() if text is not None}
        if other.line is not None:
            changed["speaker"] = self.speaker.model_copy(update={"line": other.line})
        if other.left is not None:
            changed["leave"] = self.leave.model_copy(update={"says": other.left})
        return self.model_copy(update=changed)


def first_deal(card: CardEntry, bookmark: BookmarkEntry, last: date) -> date | None:
    """Return the first day on which a card can be dealt: the bookmark's day, the first of a month, or a day of its own.

    `last` is the scenario's last day. Returns None if no such day lies between the card's `since` and `until`.
    """
    if card.comes is not None:
        return card.comes if bookmark.day <= card.comes <= last else None
    day = max(card.since or bookmark.day, bookmark.day)
    if day != bookmark.day and day.day > 1 and not card.is_triggered:
        day = date(day.year + day.month // 12, day.month % 12 + 1, 1)
    return day if day <= min(card.until or last, last) else None
