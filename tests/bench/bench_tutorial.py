"""Measure the tutorial's advice against other ways to play it: `python tests/bench/bench_tutorial.py [--seeds N]`.

The advice is the answer that the planner values most, and the opposite advice the one that it values least. Every player then
asks for troops and leaves the fight to commanders. An expected score is the mean over the dice of the crisis; a thrown score is
that of the seed's own dice. To beat is to lead by more than a point.
"""

import argparse
from random import Random
from statistics import fmean

from summit_players import idle
from summit_targets import Start, beats, expected, play_to_crisis

from sim.gui.screens.flow.featured_starts import TUTORIAL
from sim.gui.screens.flow.tutorial_steps import FUTURES


def advised(seen):
    values = seen.plan(futures=FUTURES).result()
    return max(values, key=values.get)


def opposite(seen):
    values = seen.plan(futures=FUTURES).result()
    return min(values, key=values.get)


def at_random(seen):
    return Random(f"{seen.game.setup.seed} {seen.game.day}").choice([*seen.orders()])


def scores(start, seed, player):
    """Return the expected and the thrown score of one game."""
    table = play_to_crisis(start.table(seed), player)
    mean = expected(table).score
    return mean, table.play_out(idle).score(start.calendar.state)


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seeds", type=int, default=60)
    parser.add_argument("--first", type=int, default=2000, help="the first seed; the start was tuned on 1 to 10")
    given, start = parser.parse_args(), Start(TUTORIAL)
    seeds = range(given.first, given.first + given.seeds)
    best = [*zip(*(scores(start, seed, advised) for seed in seeds), strict=True)]
    print(f"advice: expected {fmean(best[0]):.1f}, thrown {fmean(best[1]):.1f}", flush=True)
    for name, player in {"opposite": opposite, "idle": idle, "random": at_random}.items():
        others = zip(*(scores(start, seed, player) for seed in seeds), strict=True)
        pairs = zip(("expected", "thrown"), best, others, strict=True)
        print(f"{name}:", ", ".join(f"{kind} {fmean(other):.1f} (beaten in {beats(own, other)} %)" for kind, own, other in pairs))
