"""A game as a sequence of questions, for benchmarks and programs. The window asks the same ones (`schedule`)."""

from collections.abc import Callable, Collection, Iterable
from copy import copy
from functools import partial
from pathlib import Path
from typing import Any

from sim.game.core.bookmarks import FIRST_DAY
from sim.game.core.failure import SimulationError
from sim.game.core.players import PERSON
from sim.game.session import Game
from sim.game.storage import saves
from sim.game.storage.copies import copy_of, parts_of
from sim.game.turns import descriptions, fight_descriptions, moves, war_descriptions
from sim.game.turns.bargains import initiatives
from sim.game.turns.briefing import briefs_of
from sim.game.turns.council_descriptions import describe_appeal_vote, describe_decision, describe_motion, describe_stakes
from sim.game.turns.finance_moves import explain_refused_move
from sim.game.turns.pickling import pickle_parts, unpickle_parts
from sim.game.turns.questions import (
    CARD,
    DECISION,
    FIGHT,
    HAND,
    KINDS,
    PASS,
    PLAN,
    STAFF_KINDS,
    VOTE,
    WAR_KINDS,
    Description,
    IllegalMove,
    Move,
    Question,
    Turn,
)
from sim.game.turns.relief import relief_moves
from sim.game.turns.saved_schedule import note_schedule, restore_schedule
from sim.game.turns.schedule import Schedule
from sim.game.turns.war_decisions import plan_moves
from sim.game.view.appeals import is_position
from sim.game.view.cards import Cards
from sim.game.view.council import Council
from sim.game.view.fights import Fights
from sim.game.view.finances import Finances
from sim.game.view.wars import Wars
from sim.utils.language.messages import Message
from sim.utils.language.translation import ENGLISH, names_in, require_language, translate

Player = Callable[["Table"], Move | str]
"""Chooses a move for a table's open question."""
Listing = tuple[Iterable[Move], Callable[[], Description]]
PASSING = {
    HAND: Message("leave all unanswered cards to your ministers"), CARD: Message("leave the card to your ministers"),
    DECISION: Message("leave the decision to your ministers"), VOTE: Message("leave the vote to your ministers"),
    FIGHT: Message("end the turn; units without new orders follow their commanders' plan"),
    **dict.fromkeys(WAR_KINDS, Message("give no new order")), PLAN: Message("leave the whole fight to the General Staff"),
}  # fmt: skip
"""What passing does, by kind of question."""


class Table:
    """Puts a game's questions to its players, one at a time, and advances the game in between.

    Attributes:
        game: The game, which can be saved at any question. Call `refresh` after changing it other than through `play`.
    """

    def __init__(self, game: Game, ask: Collection[str] | None = None, language: str | None = None) -> None:
        """Attach to a game. It advances when `question` is first read.

        Args:
            ask: The kinds of question to put (`KINDS`, "reserves" and "terms"). The others are left to ministers and commanders.
                By default `KINDS`; if a seat follows a calendar, "reserves" and "terms" take the place of "fight".
            language: The language of all texts, such as "ru". By default the game's, which begins as English.

        Raises:
            ValueError: A kind or the language is unknown.
        """
        if ask is None:
            calendar = game.scenario.calendar
            ask = STAFF_KINDS if calendar is not None and calendar.state in game.seats.people else KINDS
        self.game, self.schedule = game, Schedule(game, ask)
        self._question: Question | None = None
        if language is not None:
            self.set_language(language)

    @classmethod
    def start(
        cls,
        world: str,
        seats: str | Iterable[str],
        bookmark: str = FIRST_DAY,
        seed: int = 1,
        ask: Collection[str] | None = None,
        *,
        language: str = ENGLISH,
        **options: Any,
    ) -> "Table":
        """Start a game with cards for one seat or several. `options` and the errors are those of `Game.start`."""
        people = dict.fromkeys([seats] if isinstance(seats, str) else seats, PERSON)
        return cls(Game.start(world, seed, people, bookmark=bookmark, **options), ask, language)

    @classmethod
    def load(cls, path: str | Path, ask: Collection[str] | None = None, language: str = ENGLISH) -> "Table":
        """Open a saved game at the question at which it was saved.

        Args:
            path: A save, written by `save` or by the window.
            ask: The kinds of question to put. By default those of the table that saved it, or else those of a new table.
            language: The language of all texts. A save does not keep one.

        Raises:
            SaveError: The file cannot be opened.
        """
        table = cls(saves.load(path), language=language)
        restore_schedule(table.schedule)
        if ask is not None:
            table.schedule.ask = Schedule(table.game, ask).ask
        return table

    def save(self, path: str | Path, title: str = "", number: int | None = None) -> Path:
        """Write an ordinary save that also records which turns are over. The arguments and errors are those of `saves.save`."""
        note_schedule(self.schedule)
        return saves.save(self.game, path, title, number)

    def set_language(self, language: str) -> None:
        """Show all texts in a language from now on. Ids and numbers stay. Raises ValueError if it has no catalogue."""
        if language != self.game.names.language:
            require_language(language)
            self.game.speak(self.game.beginning.names.in_language(language, names_in(language)))
            self.refresh()

    @property
    def seats(self) -> tuple[str, ...]:
        """The players who are still in office."""
        return self.schedule.seats

    @property
    def question(self) -> Question | None:
        """The open question, or None when the game is over. Time passes until there is one.

        Raises:
            SimulationError: The simulation has failed. The game can still be saved and rewound.
        """
        question = self.advance()
        if question is None:
            self._raise_if_failed()
        return question

    def advance(self) -> Question | None:
        """Like `question`, but return None after a failure too. The caller must then look at `game.failure`."""
        game, schedule = self.game, self.schedule
        while self._question is None and not game.is_over:
            turn = schedule.next()
            if turn is None:
                if game.is_past:
                    game.give_again()
                    if not game.is_past and schedule.next() is not None:
                        continue
                schedule.pass_time(game.last_day + 1)
            else:
                self._question = self._put(turn)
        return self._question if game.failure is None else None

    def _raise_if_failed(self) -> None:
        if (failure := self.game.failure) is not None:
            raise SimulationError(failure)

    def refresh(self) -> None:
        """Forget the open question, after the game was changed, rewound or switched to another branch."""
        self._question = None

    def play(self, move: Move | str) -> None:
        """Play a move of the open question, given as itself or by its id.

        Raises:
            IllegalMove: The move is not legal now. Nothing has changed, and the message names the legal moves.
            SimulationError: The simulation has failed.
        """
        id, question = move.id if isinstance(move, Move) else move, self.question
        language = self.game.names.language
        if question is None:
            raise IllegalMove(id, Message("the game is over"), (), language)
        chosen = question.move(id)
        if chosen is None:
            refused = explain_refused_move(Finances(self.game, question.seat), id)
            reason = refused or Message("{} has no such move now", question.seat)
            raise IllegalMove(id, reason, tuple(one.id for one in question.moves), language)
        refusal = chosen.make()
        if refusal is not None:
            raise IllegalMove(id, refusal.text, tuple(one.id for one in question.moves if one is not chosen), language)
        if chosen.ends_turn:
            self.schedule.close(question.turn)
        self._question = None

    def play_out(self, player: Player) -> "Table":
        """Let a function choose every remaining move, and return the table."""
        while self.question is not None:
            self.play(player(self))
        return self

    def score(self, seat: str) -> float:
        """Return a seat's score so far, from 0 to 100. Raises SimulationError if the simulation has failed."""
        self._raise_if_failed()
        return self.game.score(seat)

    def clone(self, blind: bool = False, sample: int = 0) -> "Table":
        """Return an independent table at the same question. See `copy_of` for `blind` and `sample`."""
        new = Table(copy_of(self.game, blind, sample), self.schedule.ask, self.game.names.language)
        new._set_memory(self._copy_memory())
        return new

    def __getstate__(self) -> dict[str, Any]:
        """Return the state for `pickle` and `deepcopy`. The game travels as its parts, and the question is put again."""
        game = self.game
        parts = pickle_parts((parts_of(game), self.schedule.ask, self._copy_memory(), game.names.language), game.space.drawn)
        return vars(self) | {"game": parts, "schedule": None, "_question": None}

    def __setstate__(self, state: dict[str, Any]) -> None:
        """Rebuild the game and its schedule."""
        parts, ask, memory, language = unpickle_parts(state["game"])
        game = parts.assemble()
        vars(self).update(state, game=game, schedule=Schedule(game, ask))
        self._set_memory(memory)
        self.set_language(language)

    def _copy_memory(self) -> list[dict[str, Any]]:
        """Return what the schedule and its fights remember."""
        return [
            {name: copy(value) for name, value in vars(part).items() if isinstance(value, set | dict | str)}
            for part in (self.schedule, self.schedule.fights, self.schedule.wars)
        ]

    def _set_memory(self, memory: list[dict[str, Any]]) -> None:
        for part, values in zip((self.schedule, self.schedule.fights, self.schedule.wars), memory, strict=False):
            vars(part).update(values)

    def _put(self, turn: Turn) -> Question | None:
        """Return a turn's question. If it leaves nothing to choose, close the turn and return None."""
        self.game.at_table = turn.seat if self.game.cabinets else ""
        card = self.schedule.card_of(turn)
        listed, describe = self._listing(turn, card)
        leave = partial(self._leave, turn, card)
        legal = tuple(listed)
        if not legal:
            leave()
            self.schedule.close(turn)
            return None
        game, language = self.game, self.game.names.language
        passing = Move(PASS, PASS, leave, lambda: Description(translate(PASSING[turn.kind], language), {}), ends_turn=True)
        bargains = partial(
            moves.bargaining_moves, game, self.schedule.decision_of(turn) if turn.kind in (VOTE, DECISION) else None
        )
        if turn.kind == PLAN:
            bargains = partial(plan_moves, self.schedule.wars.plans(turn), of_units=True)
            passing.make = partial(self.schedule.wars.leave_to_staff, turn)
        others, situation = partial(initiatives, game, turn.seat), partial(descriptions.situation, game, turn.seat)
        stakes = partial(describe_stakes, Council(game, turn.seat), int(turn.subject)) if turn.kind == VOTE else str
        briefs = partial(briefs_of, self.schedule, turn, card)
        return Question(turn, game.today, (passing, *legal), describe, bargains, others, situation, language, stakes, briefs)

    def _listing(self, turn: Turn, card: str) -> Listing:
        """Return a turn's moves, and the function that describes its matter."""
        game, cards = self.game, Cards(self.game, turn.seat)
        if card and turn.kind == DECISION and (decision := self.schedule.decision_of(turn)) is not None:
            listed = moves.lawful(game, decision, moves.card_moves(cards, card))
            return listed, partial(descriptions.decision_on_card, game, decision, card)
        if card or turn.kind == HAND:
            cabinet = game.cabinets[turn.seat]
            if turn.kind == HAND and not cabinet.card_log.is_dealt:
                cabinet.deal_cards()
            return moves.card_moves(cards, card), partial(descriptions.cards, cards, card)
        serial = int(turn.subject)
        if turn.kind == PLAN:
            war, field = self.schedule.wars.plans(turn), Fights(game, turn.seat).battlefield(serial)
            has_choice = len(war.plans) > 1 or turn == self.schedule.early or self.schedule.wars.asks_every_turn
            return plan_moves(war) if has_choice else (), partial(fight_descriptions.describe_fight, field)
        if turn.kind == FIGHT:
            fights = Fights(game, turn.seat)
            field = fights.battlefield(serial)
            listed = moves.fight_moves(fights, serial) if self.schedule.fights.needs_player(turn, field.battle) else ()
            return listed, partial(fight_descriptions.describe_fight, field)
        decision, wars = self.schedule.decision_of(turn), Wars(game, turn.seat)
        if decision is None or decision == wars.appeal():
            topic, crisis = (turn.kind, serial) if decision is None else (decision.kind, decision.subject)
            return moves.war_moves(wars, topic, crisis), partial(war_descriptions.describe_question, wars, topic, crisis)
        if self.schedule.asks_relief(decision):
            return relief_moves(game, decision), partial(describe_decision, game, decision)
        if turn.kind == VOTE:
            describe = describe_appeal_vote if is_position(game, decision) else describe_motion
            return moves.decision_moves(game, decision), partial(describe, Council(game, turn.seat), serial)
        return moves.lawful(game, decision, moves.decision_moves(game, decision)), partial(describe_decision, game, decision)

    def _leave(self, turn: Turn, card: str) -> None:
        """Leave the rest of a turn to ministers."""
        cabinet = self.game.cabinets.get(turn.seat)
        if turn.kind == PLAN:
            self.schedule.wars.take_only_answer(turn)
        elif cabinet is not None and turn.kind == HAND:
            cabinet.close()
        elif cabinet is not None and card and cabinet.cards[card].is_by_itself and card not in cabinet.card_log.settled:
            cabinet.leave(card)
