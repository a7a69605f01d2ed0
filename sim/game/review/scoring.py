"""The verdict: compare a game with the same game on autopilot, with the same seed, by objective and by event.

On autopilot, the human-controlled states use the built-in decision model and the AI states decide afresh. Any difference is the
effect of the players' orders.
"""

from dataclasses import replace
from typing import NamedTuple

from sim.game.core.end_condition import Ending
from sim.game.core.objectives import Scored, scored, total
from sim.game.core.players import PERSON
from sim.game.core.setup import GameStart
from sim.game.session import Game
from sim.report.events import ChronicleEvent

NEAR = 45
"""The maximum days apart at which two events of the same kind and states count as the same."""
WEIGHTY = frozenset(
    {
        "crisis opened", "appeal made", "no appeal made", "appeal inadmissible", "proposal passed", "proposal failed",
        "force mobilised", "joined", "left", "did not renew", "notice of withdrawal", "froze participation",
        "returned to participation", "suspended", "charter amended", "base opened", "base refused", "clash escalated",
        "expelled", "applied to join", "mandate granted", "mandate refused", "vote lost", "aid given", "protest",
        "claim upheld", "claim rejected", "attacker withdrew",
    }
)  # fmt: skip
"""Kinds of events that are compared one by one."""


class Change(NamedTuple):
    """An event that happened only in the game (`is_yours`), or only on autopilot."""

    event: ChronicleEvent
    is_yours: bool


class Against(NamedTuple):
    """An objective of a state in the game and on autopilot."""

    yours: Scored
    autopilot: Scored

    @property
    def difference(self) -> float:
        """The score gained, or lost, over the autopilot."""
        return self.yours.value - self.autopilot.value


class Verdict(NamedTuple):
    """A game's result for one state. `score` and `autopilot` are weighted means of its objectives, from 0 to 1."""

    state: str
    score: float
    autopilot: float
    objectives: tuple[Against, ...]
    changes: tuple[Change, ...]
    ending: Ending | None = None
    """The scenario's own ending, if one was triggered."""

    @property
    def won(self) -> float:
        """The total score gained over the autopilot."""
        return self.score - self.autopilot

    @property
    def word(self) -> str:
        """The verdict's label: the scenario's outcome if it ended the game, otherwise `word_of_gain`."""
        if self.ending is not None:
            return OUTCOME_WORDS[self.ending.outcome_for(self.state)]
        return self.word_of_gain

    @property
    def word_of_gain(self) -> str:
        """The label for the gain over the autopilot."""
        return next(word for least, word in WORDS if self.won >= least)


WORDS = (
    (0.05, "a triumph"), (0.02, "a clear gain"), (0.005, "a gain"), (-0.005, "as the autopilot would have done"),
    (-0.02, "a loss"), (-0.05, "a clear loss"), (-1.0, "a disaster"),
)  # fmt: skip
"""(minimum gain, label), best first."""
OUTCOME_WORDS = {"won": "the game is won", "lost": "the game is lost", "drawn": "a draw"}
"""The label of each scenario outcome (`kinds.OUTCOMES`)."""


def autopilot_of(game: Game) -> Game:
    """Return the same game up to the same day, with the players' states left to the built-in decision model."""
    governors = {state: governor for state, governor in game.setup.governors.items() if governor != PERSON}
    other = Game(GameStart(replace(game.setup, governors=governors), game.beginning.start))
    other.govern_by_computer()
    other.pass_time(game.day, answers=False)
    return other


def verdict(game: Game, state: str, autopilot: Game | None = None) -> Verdict:
    """Return a state's verdict. Pass `autopilot` to reuse that replay for several states."""
    other = autopilot or autopilot_of(game)
    start = game.beginning.start
    yours = scored(start, game.space.world, game.history, state)
    theirs = scored(start, other.space.world, other.history, state)
    against = tuple(Against(mine, its) for mine, its in zip(yours, theirs, strict=True))
    return Verdict(state, total(yours), total(theirs), against, tuple(changes(game.events, other.events)), game.ending)


def changes(yours: list[ChronicleEvent], autopilot: list[ChronicleEvent]) -> list[Change]:
    """Return the major events that have no counterpart in the other game, by day."""
    mine = [event for event in yours if event.kind in WEIGHTY]
    its = [event for event in autopilot if event.kind in WEIGHTY]
    waiting: dict[tuple, list[ChronicleEvent]] = {}
    for event in its:
        waiting.setdefault(likeness(event), []).append(event)
    found = []
    for event in mine:
        alike = waiting.get(likeness(event), [])
        near = min(alike, key=lambda other: abs(other.day - event.day), default=None)
        if near is not None and abs(near.day - event.day) <= NEAR:
            alike.remove(near)
        else:
            found.append(Change(event, True))
    found += [Change(event, False) for left in waiting.values() for event in left]
    return sorted(found, key=lambda change: (change.event.day, not change.is_yours))


def likeness(event: ChronicleEvent) -> tuple:
    """Return the key by which events are matched between two games."""
    return event.kind, event.who, event.whom, event.organisation, event.detail
