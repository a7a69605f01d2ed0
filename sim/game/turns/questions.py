"""The vocabulary of play: a turn, the question that it puts to a seat, and the moves that answer it."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, field
from datetime import date
from functools import cache, cached_property, partial
from typing import Any, NamedTuple

from sim.game.briefs.records import Brief
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.utils.language.translation import ENGLISH, translate, translate_message

HAND, CARD, DECISION, VOTE, PLAN = "hand", "card", "decision", "vote", "plan"
"""The names of the kinds of question (`sim.game.turns.kinds`)."""

PASS = "pass"
"""The id and category of the move that leaves the rest of a question to ministers or commanders."""
FIGHT = "fight"
"""The category of the moves of a plan."""
CATEGORIES = {
    "vote": "vote", "appeal": "appeal", "contribute": "contingent", "membership": "membership", "renew": "membership",
    "amend": "clause", "deal": "offer", "keep": "offer", "consent": "contingent", "sign": "clause", "own_help": "contingent",
}  # fmt: skip
"""The category of a move by the kind of order that it gives."""
ALLIANCE = frozenset(("vote", "offer", "appeal", "contingent", "clause", "membership"))
"""The categories of moves that concern the alliance. The others are `pass`, `card`, `decision` and `fight`."""

Facts = Mapping[str, Any]
"""Plain data that can be written as JSON."""
FORECASTS = frozenset((
    "chance", "works", "fails", "if_left", "effects", "acceptance", "gain", "yes", "ministers_yes", "outlook",
    "harms_goals",
))  # fmt: skip
"""The keys of facts that hold printed effects and chances, as opposed to the situation and prices."""

QUESTION_READINGS = (
    "describe", "list_bargains", "list_initiatives", "describe_seat", "describe_stakes", "describe_briefly", "measure",
)  # fmt: skip
MOVE_READINGS = ("description", "facts", "numbers")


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
        kind: One of `KINDS`.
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
        estimate: Computes `numbers`, where that is much faster than `facts`.
        measure: Computes `facts`, where that is much faster than `describe`.
    """

    id: str
    category: str
    make: Callable[[], Refusal | None] = field(repr=False)
    describe: Callable[[], Description] = field(repr=False)
    order: Order | None = field(default=None, repr=False)
    ends_turn: bool = False
    option: str = ""
    estimate: Callable[[], Facts] | None = field(default=None, repr=False)
    measure: Callable[[], Facts] | None = field(default=None, repr=False)

    @cached_property
    def description(self) -> Description:
        """The move in words and as data."""
        return self.describe()

    @property
    def text(self) -> str:
        """The move and its price in plain words."""
        return self.description.text

    @cached_property
    def facts(self) -> Facts:
        """The prices, chances and effects that the screen shows for the move."""
        return self.description.facts if self.measure is None else self.measure()

    @cached_property
    def numbers(self) -> Facts:
        """The part of `facts` that is quick to compute: no words, and for an offer on a motion no `gain`."""
        return self.facts if self.estimate is None else self.estimate()


@dataclass(eq=False)
class Question:
    """What one seat is asked now. It holds only what that seat's screen shows.

    Texts and facts are computed on first use. Those of a question that is kept after its move are still those of its day, but
    the first reading then replays the game in a copy.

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
    measure: Callable[[], Facts] = field(default=dict, repr=False)

    @cached_property
    def moves(self) -> tuple[Move, ...]:
        """The answers, followed by the ways to bargain first, or by the orders to single units."""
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
        """One of `KINDS`."""
        return self.turn.kind

    @cached_property
    def matter(self) -> Description:
        """What the question is about, without the seat's situation and the moves."""
        return self.describe()

    @cached_property
    def numbers(self) -> Facts:
        """The facts of the `matter`, which are quicker to compute than its words."""
        return self.measure()

    @cached_property
    def _description(self) -> Description:
        return self.describe_seat().then(self.matter)

    @cached_property
    def briefs(self) -> tuple[Brief, ...]:
        """The matter as the window shows it; for the month's cards, each card. It is no part of the stable interface."""
        return self.describe_briefly()

    @cached_property
    def stakes(self) -> str:
        """For a vote, what follows if the motion passes and if it is blocked; otherwise "". This takes up to a second."""
        return self.describe_stakes()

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

    def detach(self, put_again: Callable[[], "Question"]) -> None:
        """Read from now on from the same question in a copy of the game, which `put_again` makes when it is first needed."""
        again = cache(put_again)

        def part(name: str) -> Any:
            return getattr(again(), name)()

        def of_move(id: str, name: str) -> Any:
            return getattr(again().move(id), name)

        for name in QUESTION_READINGS:
            setattr(self, name, partial(part, name))
        for move in (*vars(self).get("moves", self.answers), *vars(self).get("initiatives", ())):
            move.describe, move.measure, move.estimate = (partial(of_move, move.id, name) for name in MOVE_READINGS)


class ExpiredQuestion(ValueError):
    """A kept question that cannot be read any more, because its day cannot be replayed."""


class IllegalMove(ValueError):
    """A move that cannot be played now. Nothing has changed, and `legal` holds the ids of the moves that can."""

    def __init__(self, id: str, reason: str, legal: tuple[str, ...], language: str = ENGLISH) -> None:
        """Build the message in a language from the move's id, why it is illegal, and the legal ids."""
        self.reason, self.legal = translate_message(reason, language), legal
        text = translate("{move} cannot be played: {reason}", language, move=repr(id), reason=self.reason)
        super().__init__(f"{text}. {translate('Legal moves: {moves}', language, moves=', '.join(legal))}" if legal else text)
