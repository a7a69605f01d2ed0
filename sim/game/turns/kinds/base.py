"""What every kind of question provides: when it is due, its moves, its brief and its facts."""

from collections.abc import Callable, Iterable
from functools import cached_property, partial
from typing import ClassVar

from sim.game.briefs.records import Brief
from sim.game.turns.memory import Memory
from sim.game.turns.questions import Description, Facts, Move, Turn
from sim.game.turns.text import describe_briefs, describe_caption
from sim.rules.orders.edits import Refusal
from sim.rules.orders.order import Order
from sim.rules.vocab.calendar import NEVER
from sim.utils.language.messages import Message


class Kind:
    """A kind of question. An instance is one turn of it, and is valid until the game changes.

    Attributes:
        name: What `Question.kind` calls it. Kinds that share a name share their `turns`, and the first that `applies` has each.
        passing: What the move `pass` does.
    """

    name: ClassVar[str]
    passing: ClassVar[Message]

    def __init__(self, memory: Memory, turn: Turn) -> None:
        """Take a turn, without changing the game."""
        self.memory, self.turn, self.game, self.seat = memory, turn, memory.game, turn.seat

    @classmethod
    def turns(cls, memory: Memory) -> Iterable[Turn]:
        """Return the turns of this name that may wait today, in the order in which they are put."""
        raise NotImplementedError

    @classmethod
    def next_day(cls, memory: Memory) -> int:
        """Return the day beyond which time must not pass unasked. It also stops for every decision of the engine."""
        return NEVER

    @classmethod
    def before_time_passes(cls, memory: Memory) -> None:
        """Give the orders that follow from a player's earlier answers."""

    def applies(self) -> bool:
        """Return whether the turn is still open, and of this kind."""
        return True

    def is_due(self) -> bool:
        """Return whether the turn is put to its player today."""
        return not self.memory.is_closed(self.turn)

    def may_come_early(self) -> bool:
        """Return whether the player can call the turn up before it is due."""
        return True

    def answers(self) -> Iterable[Move]:
        """Return the moves that settle the matter. Without any, the turn is left to ministers unasked."""
        raise NotImplementedError

    def further_moves(self) -> Iterable[Move]:
        """Return the moves that are listed only on request, such as offers."""
        return ()

    def brief(self) -> Iterable[Brief]:
        """Return the matter as every medium tells it, with a caption for each answer."""
        raise NotImplementedError

    def facts(self) -> Facts:
        """Return the matter as data."""
        return {}

    def stakes(self) -> str:
        """Return a slow forecast of what each result would lead to, or ""."""
        return ""

    def leave(self) -> None:
        """Leave the rest to ministers, because the player has passed."""

    def skip(self) -> None:
        """Leave the turn to ministers, because it has no answers."""
        self.leave()

    def close(self) -> None:
        """Note what follows once the turn needs no more input."""

    @cached_property
    def briefs(self) -> tuple[Brief, ...]:
        """The result of `brief`."""
        return tuple(self.brief())

    def describe(self) -> Description:
        """Return the matter in words and as data."""
        return describe_briefs(self.briefs, self.game.names)._replace(facts=self.facts())

    def answer(
        self,
        id: str,
        category: str,
        make: Callable[[], Refusal | None],
        facts: Callable[[], Facts] = dict,
        order: Order | None = None,
    ) -> Move:
        """Return a move that ends the turn, and that its caption words. `order` is the one that answers an open decision."""
        option = "" if order is None else order.option
        return Move(id, category, make, partial(self._describe, id, facts), order, ends_turn=True, option=option, measure=facts)

    def _describe(self, id: str, facts: Callable[[], Facts]) -> Description:
        caption = next(brief.captions[id] for brief in self.briefs if id in brief.captions)
        return describe_caption(caption)._replace(facts=facts())
