"""Moves per CPU second on a Table: `python tests/bench/bench_table.py [SEEDS]`. The start of each game is included."""

import sys
import time
from pathlib import Path
from random import Random

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))

from sim.game.turns.questions import FIGHT, KINDS
from sim.game.turns.table import Table

STARTS = (("KAZ", "bloody-january"), ("RUS", "bloody-january"), ("ARM", "bloody-january"))
WITHOUT_FIGHTS = tuple(kind for kind in KINDS if kind != FIGHT)


def play(seeds: range, ask: tuple[str, ...], group: str) -> int:
    """Play every start at random, choosing from a question's `answers` or `moves`. Return the number of moves."""
    count = 0
    for seed in seeds:
        for seat, bookmark in STARTS:
            table, dice = Table.start("real-timeline", seat, bookmark, seed, ask), Random(seed)
            while (question := table.question) is not None:
                table.play(dice.choice(getattr(question, group)))
                count += 1
    return count


def main() -> None:
    """Print the speed without offers, with offers, and with fights."""
    seeds = range(1, 1 + int(sys.argv[1]) if len(sys.argv) > 1 else 4)
    play(range(1), WITHOUT_FIGHTS, "moves")  # load and link
    for name, ask, group in (
        ("cards, decisions and votes", WITHOUT_FIGHTS, "answers"),
        ("with offers", WITHOUT_FIGHTS, "moves"),
        ("with offers and fights", KINDS, "moves"),
    ):
        began = time.process_time()
        count = play(seeds, ask, group)
        seconds = time.process_time() - began
        print(f"{name}: {count / seconds:.0f} moves a CPU second, {seconds / (len(seeds) * len(STARTS)):.2f} s a game")


if __name__ == "__main__":
    main()
