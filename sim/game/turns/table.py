"""A game as a sequence of questions, for programs and for the window."""

from collections.abc import Callable, Collection, Iterable
from functools import partial
from pathlib import Path
from typing import Any

from sim.game.core.bookmarks import FIRST_DAY
from sim.game.core.failure import SimulationError
from sim.game.core.players import PERSON
from sim.game.session import Game
from sim.game.storage import saves
from sim.game.storage.copies import copy_at, copy_of, parts_of
from sim.game.turns.bargains import initiatives
from sim.game.turns.finance_moves import explain_refused_move
from sim.game.turns.kinds.listing import KINDS
from sim.game.turns.memory import Key, Memory
from sim.game.turns.pickling import pickle_parts, unpickle_parts
from sim.game.turns.questions import PASS, Description, ExpiredQuestion, IllegalMove, Move, Question, Turn
from sim.game.turns.saved_schedule import note_schedule, restore_schedule
from sim.game.turns.schedule import Schedule
from sim.game.turns.situation import situation
from sim.game.view.finances import Finances
from sim.utils.language.messages import Message
from sim.utils.language.translation import ENGLISH, names_in, require_language, translate

Player = Callable[["Table"], Move | str]
"""Chooses a move for a table's open question."""


class Table:
    """Puts a game's questions to its players, one at a time, and advances the game in between.

    Attributes:
        game: The game, which can be saved at any question. Call `refresh` after changing it other than through `play`.
    """

    def __init__(self, game: Game, ask: Collection[str] | None = None, language: str | None = None) -> None:
        """Attach to a game. It advances when `question` is first read.

        Args:
            ask: The kinds of question to put, by default all `KINDS`. The others are left to ministers and commanders.
            language: The language of all texts, such as "ru". By default the game's, which begins as English.

        Raises:
            ValueError: A kind or the language is unknown.
        """
        self.game, self.schedule = game, Schedule(game, KINDS if ask is None else ask)
        self._question: Question | None = None
        self._recall: Callable[[], Question] | None = None
        self._is_blind = False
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
        table = cls(saves.load(path), ask, language)
        restore_schedule(table.schedule, None if ask is None else table.schedule.ask)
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
        if self._question is not None and self._recall is not None:
            self._question.detach(self._recall)
        self._question = self._recall = None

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
        self.refresh()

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
        new.schedule.copy_from(self.schedule)
        new._is_blind = blind or self._is_blind
        return new

    def __getstate__(self) -> dict[str, Any]:
        """Return the state for `pickle` and `deepcopy`. The game travels as its parts, and the question is put again."""
        game, memory = self.game, Memory(self.game, self.schedule.ask)
        memory.copy_from(self.schedule)
        del memory.game, memory.wars.game
        parts = pickle_parts((parts_of(game), memory, game.names.language), game.space.drawn)
        return vars(self) | {"game": parts, "schedule": None, "_question": None, "_recall": None}

    def __setstate__(self, state: dict[str, Any]) -> None:
        """Rebuild the game and its schedule."""
        parts, memory, language = unpickle_parts(state["game"])
        game = parts.assemble()
        vars(self).update(state, game=game, schedule=Schedule(game, memory.ask))
        self.schedule.copy_from(memory)
        self.set_language(language)

    def _put(self, turn: Turn) -> Question | None:
        """Return a turn's question. If it leaves nothing to choose, close the turn and return None."""
        game, schedule, language = self.game, self.schedule, self.game.names.language
        game.at_table = turn.seat if game.cabinets else ""
        kind = schedule.kind_of(turn)
        assert kind is not None
        if not (answers := tuple(kind.answers())):
            kind.skip()
            schedule.close(turn)
            return None
        passing = Move(PASS, PASS, kind.leave, lambda: Description(translate(kind.passing, language), {}), ends_turn=True)
        ids = [move.id for move in answers]
        self._recall = partial(self._put_again, schedule.key(turn), game.given_today, schedule.early, ids, language)
        return Question(
            turn, game.today, (passing, *answers), kind.describe, kind.further_moves, partial(initiatives, game, turn.seat),
            partial(situation, game, turn.seat), language, kind.stakes, lambda: kind.briefs, kind.facts,
        )  # fmt: skip

    def _put_again(self, key: Key, orders: int, early: Turn | None, answers: list[str], language: str) -> Question:
        """Return an earlier question in a copy of the game. It followed so many `orders` of its day, with these `answers`."""
        (branch, day, turn), question = key, None
        if not self._is_blind:  # the past of a blind copy has other random numbers
            table = Table(copy_at(self.game, branch, day, orders), self.schedule.ask, language)
            table.schedule.copy_from(self.schedule, before=key)
            table.schedule.early = early
            question = table._put(turn) if table.game.day == day and table.schedule.kind_of(turn) else None
        if question is None or [move.id for move in question.answers[1:]] != answers:
            raise ExpiredQuestion("this question's day cannot be replayed; read a question before you answer it")
        return question
