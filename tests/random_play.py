"""Seeded random play through a table: any legal move, initiatives, rewinds, branches, saving and loading."""

import json
import random
from collections import Counter
from pathlib import Path

from sim.game.core.bookmarks import bookmarks_of
from sim.game.core.setup import start_of
from sim.game.storage import saves
from sim.game.turns.bargains import action_moves
from sim.game.turns.questions import PASS, IllegalMove, Move, Question
from sim.game.turns.table import Table
from sim.seats.session import SeatSession

CHANCES = {"rewind": 0.03, "switch": 0.02, "reload": 0.03, "clone": 0.02, "read": 0.08, "initiative": 0.12, "pass": 0.15}
"""The probability of each deviation from answering a question."""
EAGER = ("yes", "force", "call", "rapid_reaction_force", "peacekeeping")
"""Endings of the ids of moves that bring allied troops into fights, which uniform choices would seldom do."""


def kind_of(move: Move) -> str:
    """Return the kind of order that a move gives, with the option for a command; its category if it gives no single order."""
    if move.order is None:
        return move.category
    return f"command:{move.order.option}" if move.order.kind == "command" else move.order.kind


def random_table(scenario: str, chance: random.Random) -> Table:
    """Start a game at a random bookmark, with up to three of its suggested seats and any other state. Print the choice."""
    loaded = start_of(scenario, (), "scripted", False).scenario
    bookmark, entry = chance.choice([*bookmarks_of(loaded).items()])
    suggested = [*entry.seats] or [*loaded.states]
    seats = dict.fromkeys([*chance.sample(suggested, min(chance.randint(1, 3), len(suggested))), chance.choice([*loaded.states])])
    seed = chance.randrange(2**32)
    print(f"{scenario}, {bookmark}, {', '.join(seats)}, seed {seed}")
    return Table.start(scenario, seats, bookmark, seed)


class RandomPlayer:
    """Plays all seats of a table, and checks on the way that saving, loading and copying preserve the game.

    Attributes:
        done: How often each kind of question, move and deviation has occurred.
    """

    def __init__(self, table: Table, seed: int, folder: Path, done: Counter | None = None) -> None:
        self.table, self.random, self.path = table, random.Random(seed), folder / "random.article4"
        self.done = Counter() if done is None else done

    def play(self, steps: int) -> None:
        """Take some steps. A game that ends is rewound and played on."""
        for _ in range(steps):
            question = self.table.question
            if question is None or self.happens("rewind"):
                self.rewind()
            elif self.happens("switch"):
                self.table.game.switch(self.random.randrange(len(self.table.game.branches)))
                self.table.refresh()
            elif self.happens("reload"):
                self.replace(Table.load(self.table.save(self.path, number=1)))
            elif self.happens("clone"):
                self.replace(self.table.clone())
            else:
                self.move(question)

    def play_until(self, kind: str, most: int) -> None:
        """Take steps until a question of some kind is open, but at most `most`."""
        for _ in range(most):
            if self.table.question is not None and self.table.question.kind == kind:
                return
            self.play(1)

    def verify(self) -> None:
        """Check that the orders of every branch lead to its checkpoints."""
        assert saves.replay(self.table.save(self.path, number=1)).digest == self.table.game.digest()

    def happens(self, deviation: str) -> bool:
        """Draw whether a deviation occurs now, and count it."""
        occurs = self.random.random() < CHANCES[deviation]
        self.done[deviation] += occurs
        return occurs

    def rewind(self) -> None:
        """Go back, usually by a few days, and mostly start a branch there."""
        game = self.table.game
        game.rewind(max(game.first_day, game.day - self.random.choice((0, 1, 3, 10, 45, 400))))
        if self.random.random() < 0.8:
            game.branch_here()
        self.table.refresh()

    def replace(self, other: Table) -> None:
        """Continue with a copy of the table, which must be at the same question."""
        asked = self.table.question
        assert other.game.digest() == self.table.game.digest()
        assert other.question.turn == asked.turn
        assert [move.id for move in other.question.answers] == [move.id for move in asked.answers]
        self.table = other

    def move(self, question: Question) -> None:
        """Play one move, after reading the question now and then."""
        self.done[f"question {question.kind}"] += 1
        if self.happens("read"):
            json.dumps(SeatSession(self.table).view().facts, allow_nan=False)
        move, game = self.choose(question), self.table.game
        assert move.text
        if move not in question.moves and question.move(move.id) is None:  # only the window's panel of orders offers it
            assert move.make() is None, move.id
            self.table.refresh()
        else:
            before = game.digest()
            try:
                self.table.play(move)
            except IllegalMove:  # the rules may refuse a listed move
                assert game.digest() == before, move.id
                self.done["refused"] += 1
                self.table.play(PASS)
                return
        self.done[kind_of(move)] += 1
        self.done[f"category {move.category}"] += 1

    def choose(self, question: Question) -> Move:
        """Return a move. Kinds that have seldom been played are preferred, or the hundreds of offers would crowd them out."""
        game, moves = self.table.game, question.moves
        if self.happens("pass"):
            return moves[0]
        if self.happens("initiative"):
            moves = (*moves, *question.initiatives, *action_moves(game, game.actions(question.seat)))
        elif self.random.random() < 0.4:
            moves = [move for move in question.answers if move.id.rpartition(":")[2] in EAGER] or moves
        kinds = sorted({kind_of(move) for move in moves})
        kind = self.random.choices(kinds, [1 / (1 + self.done[kind]) for kind in kinds])[0]
        return self.random.choice([move for move in moves if kind_of(move) == kind])
