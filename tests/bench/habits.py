"""Strategies for benchmarks, played on a `Table`: the shipped baselines, and variations of the thinking player."""

from collections.abc import Callable
from functools import partial

from sim.game.cards import dealing
from sim.game.cards.cabinet import Cabinet
from sim.game.session import Game
from sim.game.turns.baselines import RandomPlayer, autopilot, judgement, printed_worth
from sim.game.turns.moves import card_moves
from sim.game.turns.questions import FIGHT, KINDS, VOTE, Move
from sim.game.turns.search import Search
from sim.game.turns.table import Player, Table
from sim.game.view.cards import Cards

WITHOUT_FIGHTS = tuple(kind for kind in KINDS if kind != FIGHT)
ROLLOUTS = Search.rollouts


def always(choice: str, player: Player) -> Player:
    """Cast the same vote every time, and otherwise play like `player`."""

    def choose(table: Table) -> Move | str:
        question = table.question
        return (question.move(f"vote:{choice}") or "pass") if question.kind == VOTE else player(table)

    return choose


HABITS: dict[str, Callable[[int, int], Player]] = {
    "random": lambda seed, _: RandomPlayer(seed),
    "autopilot": lambda *_: autopilot,
    "judgement": lambda *_: judgement,
    "judgement, no bargains": lambda *_: partial(judgement, bargains=False),
    "thinking": lambda _, rollouts: Search(rollouts),
    "thinking, no bargains": lambda _, rollouts: Search(rollouts, bargains=False),
    "always yes": lambda _, rollouts: always("yes", Search(rollouts)),
    "always no": lambda _, rollouts: always("no", Search(rollouts)),
    "worst": lambda _, rollouts: Search(rollouts, sign=-1.0),
    "worst, no bargains": lambda _, rollouts: Search(rollouts, bargains=False, sign=-1.0),
}
"""By name, what makes a player from the game's seed and the rollouts per move."""


def lived(
    bookmark: str,
    state: str,
    habit: str,
    seed: int,
    rollouts: int = ROLLOUTS,
    world: str = "real-timeline",
    log: list | None = None,
) -> Game:
    """Play a game to its end, with fights left to the commanders. `log` receives (question's kind, move) for every move."""
    table, player = Table.start(world, state, bookmark, seed, WITHOUT_FIGHTS), HABITS[habit](seed, rollouts)
    while (question := table.question) is not None:
        move = player(table)
        if log is not None:
            log.append((question.kind, question.move(move) if isinstance(move, str) else move))
        table.play(move)
    return table.game


def score(game: Game) -> float:
    """The first player's score, from 0 to 100."""
    return game.score(game.seats.people[0])


def played(cabinet: Cabinet, _habit: object = None) -> None:
    """Answer the cards in hand as `judgement` would, for tests that run the clock themselves."""
    while moves := [*card_moves(Cards(cabinet.game, cabinet.state))]:
        best = max(moves, key=partial(printed_worth, cabinet.game, cabinet.state))
        assert best.make() is None, best.id


def called_up(cabinet: Cabinet, _habit: object = None) -> None:
    """Like `played`, for the cards that come up by themselves today."""
    while (name := dealing.called(cabinet)) and cabinet.put(name):
        played(cabinet)
