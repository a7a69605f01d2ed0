"""The vocabulary of play: a turn, the question that it puts to a seat, and the moves that answer it."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date
from functools import cached_property
from typing import Any, NamedTuple

from sim.game.briefs.records import Brief
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.utils.language.translation import ENGLISH, translate, translate_message

HAND, CARD, DECISION, VOTE, FIGHT = "hand", "card", "decision", "vote", "fight"
KINDS = (HAND, CARD, DECISION, VOTE, FIGHT)
"""The kinds of question, in the order of a day: the month's cards, a card due today, a decision, a vote, a turn of a fight."""
WAR_KINDS = RESERVES, TERMS = "reserves", "terms"
"""The questions of a war whose turns are left to the General Staff. Beside them, `FIGHT` is put only to a player in command."""
STAFF_KINDS = (HAND, CARD, DECISION, VOTE, *WAR_KINDS)
"""The kinds of question for a seat that gives no orders to units."""
PLAN = "plan"
"""The window's question at a turning point of a fight, in place of `FIGHT` and `WAR_KINDS`. It is no stable interface."""
WINDOW_KINDS = (HAND, CARD, DECISION, VOTE, PLAN)

PASS = "pass"
"""The id and category of the move that leaves the rest of a question to ministers or commanders."""
ALLIANCE = frozenset(("vote", "offer", "appeal", "contingent", "clause", "membership"))
"""The categories of moves that concern the alliance. The others are `pass`, `card`, `decision` and `fight`."""

Facts = Mapping[str, Any]
"""Plain data that can be written as JSON."""
FORECASTS = frozenset((
    "chance", "works", "fails", "if_left", "effects", "acceptance", "gain", "yes", "ministers_yes", "ends", "advice", "outlook",
    "harms_goals",
))  # fmt: skip
"""The keys of facts that hold printed effects and chances, as opposed to the situation and prices."""


class Description(NamedTuple):
    """Something in words and as data.

    Attributes:
        without_effects: The text without printed effects and chances, if it has any.
    """

    text: str
    facts: Facts
    without_effects: str | None = None

    @property
    def plain(self) -> str:
        """The text without printed effects and chances."""
        return self.text if self.without_effects is None else self.without_effects

    def then(self, other: "Description") -> "Description":
        """Return this description with another on the following lines."""
        return Description(f"{self.text}\n{other.text}", {**self.facts, **other.facts}, f"{self.plain}\n{other.plain}")


class Turn(NamedTuple):
    """Something that waits for a seat today.

    Attributes:
        kind: One of `KINDS` or `WAR_KINDS`.
        subject: The id of a card, or the serial of a decision, motion or crisis; "" for the month's cards.
    """

    seat: str
    kind: str
    subject: int | str = ""


@dataclass(eq=False)
class Move:
    """A legal move. Its text and facts are computed on first use.

    Attributes:
        id: Identifies the move within its question, and is the same whenever the same choice is offered (`vote:yes`).
        category: What the move is about (see `ALLIANCE`).
        order: The order that it gives, if it is a single one.
        option: The option that it chooses in an open decision, directly or on a card.
        ends_turn: Whether the question is closed afterwards. Otherwise it is put again, with the remaining moves.
        estimate: Computes `numbers`, where that is much faster than `describe`.
    """

    id: str
    category: str
    make: Callable[[], Refusal | None] = field(repr=False)
    describe: Callable[[], Description] = field(repr=False)
    order: Order | None = field(default=None, repr=False)
    ends_turn: bool = False
    option: str = ""
    estimate: Callable[[], Facts] | None = field(default=None, repr=False)

    @cached_property
    def description(self) -> Description:
        """The move in words and as data."""
        return self.describe()

    @property
    def text(self) -> str:
        """The move and its price in plain words."""
        return self.description.text

    @property
    def facts(self) -> Facts:
        """The prices, chances and effects that the screen shows for the move."""
        return self.description.facts

    @cached_property
    def numbers(self) -> Facts:
        """The part of `facts` that is quick to compute: no words, and for an offer on a motion no `gain`."""
        return self.facts if self.estimate is None else self.estimate()


@dataclass(eq=False)
class Question:
    """What one seat is asked now. It holds only what that seat's screen shows, and is valid until the next move.

    Attributes:
        answers: The moves that deal with the matter itself. The first is always `PASS`.
    """

    turn: Turn
    day: date
    answers: tuple[Move, ...]
    describe: Callable[[], Description] = field(repr=False)
    list_bargains: Callable[[], Iterable[Move]] = field(repr=False)
    list_initiatives: Callable[[], Iterable[Move]] = field(repr=False)
    describe_seat: Callable[[], Description] = field(repr=False)
    language: str = field(default=ENGLISH, repr=False)
    describe_stakes: Callable[[], str] = field(default=str, repr=False)
    describe_briefly: Callable[[], tuple[Brief, ...]] = field(default=tuple, repr=False)

    @cached_property
    def moves(self) -> tuple[Move, ...]:
        """The answers, followed by the ways to bargain over the matter first."""
        return (*self.answers, *self.list_bargains())

    @cached_property
    def initiatives(self) -> tuple[Move, ...]:
        """The moves that the window's panels offer at any time, such as tabling a motion. They leave the question open."""
        return tuple(self.list_initiatives())

    @property
    def seat(self) -> str:
        """The id of the state that is asked."""
        return self.turn.seat

    @property
    def kind(self) -> str:
        """One of `KINDS` or `WAR_KINDS`."""
        return self.turn.kind

    @cached_property
    def matter(self) -> Description:
        """What the question is about, without the seat's situation and the moves."""
        return self.describe()

    @cached_property
    def briefs(self) -> tuple[Brief, ...]:
        """The matter as the window shows it; for the month's cards, each card. It is no part of the stable interface."""
        return self.describe_briefly()

    @cached_property
    def stakes(self) -> str:
        """For a vote, what follows if the motion passes and if it is blocked; otherwise "". This takes up to a second."""
        return self.describe_stakes()

    @cached_property
    def _description(self) -> Description:
        return self.describe_seat().then(self.matter)

    @property
    def text(self) -> str:
        """The seat's situation, the matter, its stakes and the moves as plain text."""
        stakes, listed = [self.stakes] if self.stakes else [], (f"- {move.id}: {move.text}" for move in self.moves)
        return "\n".join([self._description.text, *stakes, translate("Moves:", self.language), *listed])

    @property
    def facts(self) -> Facts:
        """The content of `text` as data, except the `stakes`."""
        moves = [{"id": move.id, "category": move.category, "text": move.text, **move.facts} for move in self.moves]
        return {"seat": self.seat, "kind": self.kind, "day": self.day.isoformat(), **self._description.facts, "moves": moves}

    def move(self, id: str) -> Move | None:
        """Return the move or initiative with this id, or None."""
        for group in ("answers", "moves", "initiatives"):  # the later ones are costly to list
            for move in getattr(self, group):
                if move.id == id:
                    return move
        return None


class IllegalMove(ValueError):
    """A move that cannot be played now. Nothing has changed, and `legal` holds the ids of the moves that can."""

    def __init__(self, id: str, reason: str, legal: tuple[str, ...], language: str = ENGLISH) -> None:
        """Build the message in a language from the move's id, why it is illegal, and the legal ids."""
        self.reason, self.legal = translate_message(reason, language), legal
        text = translate("{move} cannot be played: {reason}", language, move=repr(id), reason=self.reason)
        super().__init__(f"{text}. {translate('Legal moves: {moves}', language, moves=', '.join(legal))}" if legal else text)
