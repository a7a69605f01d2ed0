"""Are the chances of votes true? Of those shown as 90 to 100 % so many come, and so in every band.

    python tests/bench/bench_calibration.py [WORLD [SEEDS [LEVEL [LAST DAY]]]]

Every state is governed by the computer at a level (`judgement`, `objectives`, `look-ahead`). Each motion is read once, on the
first morning on which it is seen, and compared with what became of it. `tests/game/ai/test_vote_prediction.py` does so with few
games.
"""

import sys
from collections.abc import Iterable
from datetime import date
from itertools import pairwise
from pathlib import Path
from typing import NamedTuple

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))

from sim.game.core.players import LEVELS, LOOK_AHEAD
from sim.game.session import Game
from sim.utils.intervals import Estimate, share

BANDS = (0.0, 0.1, 0.3, 0.5, 0.7, 0.9, 1.0)
"""Bounds of the bands of chances."""


class Shown(NamedTuple):
    """A chance that was shown, and whether it came: a vote in favour, or a motion that passed."""

    chance: float
    came: bool
    by: str
    """What settled the vote (`kinds.DECIDERS`); "council" for a motion."""


class Band(NamedTuple):
    """The chances between two bounds: their mean, and the share that came with its 95 % interval (Wilson)."""

    low: float
    high: float
    shown: float
    came: Estimate

    @property
    def is_true(self) -> bool:
        """Whether what came may lie within the band."""
        return self.came.low <= self.high and self.came.high >= self.low


def game_by_computer(world: str, seed: int, level: str) -> Game:
    """A game in which the computer governs every state at a level."""
    states = Game.start(world, seed).names.states
    return Game.start(world, seed, dict.fromkeys(states, level))


def shown_in(world: str, seed: int, level: str, until: date | None = None) -> tuple[list[Shown], list[Shown]]:
    """Every vote and every motion of a game with the chance that was shown for it."""
    game = game_by_computer(world, seed, level)
    last, read = (game.last_day if until is None else until.toordinal()), {}
    votes, motions = [], []
    while game.day <= last and not game.is_over:
        for serial in game.motions():
            if serial not in read:
                read[serial] = game.motion(serial)
        for ruling in game.advance(answers=False).rulings:
            motion = read.get(ruling.serial)
            if motion is None or motion.refusal is not None or ruling.refused is not None:
                continue  # tabled and decided on one day, or never put to the vote
            cast = {vote.state: vote for vote in ruling.votes}
            for voter in motion.voters:
                if voter.barred is None and voter.chosen is None and voter.state in cast:
                    vote = cast[voter.state]
                    votes.append(Shown(voter.yes, vote.choice == "yes", vote.chosen_by))
            motions.append(Shown(motion.chance, ruling.passed, "council"))
    return votes, motions


def bands(shown: Iterable[Shown]) -> list[Band]:
    """The bands in which there are chances."""
    every, found = list(shown), []
    for low, high in pairwise(BANDS):
        inside = [one for one in every if low <= one.chance < high or one.chance == high == 1.0]
        if inside:
            mean = sum(one.chance for one in inside) / len(inside)
            found.append(Band(low, high, mean, share(sum(one.came for one in inside), len(inside))))
    return found


def main(world: str = "tutorial", seeds: str = "20", level: str = LOOK_AHEAD, until: str = "") -> None:
    """Print the bands of votes, of those that aims settled, and of motions."""
    if level not in LEVELS:
        raise SystemExit(f"a level is one of {', '.join(LEVELS)}, not {level!r}")
    last = date.fromisoformat(until) if until else None
    games = [shown_in(world, seed, level, last) for seed in range(1, int(seeds) + 1)]
    votes = [one for found, _ in games for one in found]
    for title, shown in (
        ("votes", votes),
        ("votes that aims settled", [one for one in votes if one.by == "policy"]),
        ("motions", [one for _, found in games for one in found]),
    ):
        print(f"{title}: {len(shown)}")
        for band in bands(shown):
            came = f"{100 * band.came.value:.0f} % came ({100 * band.came.low:.0f} to {100 * band.came.high:.0f})"
            print(f"  shown as {100 * band.low:.0f} to {100 * band.high:.0f} %, {100 * band.shown:.0f} on average: {came}")


if __name__ == "__main__":
    main(*sys.argv[1:])
