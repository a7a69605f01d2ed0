"""Measure the tutorial's advice against other ways to play it.

The advice is the answer that the planner values most, and the opposite advice the one that it values least. Every player then
asks for troops and leaves the fight to commanders. An expected score is the mean over the dice of the crisis; a thrown score is
that of the seed's own dice. To beat is to lead by more than a point.
"""

from random import Random
from statistics import fmean

from bench.measures.figure import Figure, scaled, table
from bench.summit_players import idle
from bench.summit_targets import Start, beats, expected, play_to_crisis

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
    played = play_to_crisis(start.table(seed), player)
    mean = expected(played).score
    return mean, played.play_out(idle).score(start.calendar.state)


def measure_tutorial(scale: float) -> dict[str, Figure]:
    """Play the tutorial by its advice and in three other ways, on the same seeds."""
    start, seeds = Start(TUTORIAL), range(2000, 2000 + scaled(60, scale))
    best = [*zip(*(scores(start, seed, advised) for seed in seeds), strict=True)]
    rows = [("The advice", f"{fmean(best[0]):.1f}", "", f"{fmean(best[1]):.1f}", "")]
    for name, player in {"The opposite advice": opposite, "Idle": idle, "Random": at_random}.items():
        pairs = zip(best, zip(*(scores(start, seed, player) for seed in seeds), strict=True), strict=True)
        rows.append((name, *(cell for own, other in pairs for cell in (f"{fmean(other):.1f}", f"{beats(own, other)} %"))))
    head = ("Player", "Expected score", "The advice beats it in", "Thrown score", "The advice beats it in")
    return {"kyrgyzstan-2000-advice": Figure(table(head, rows), f"{len(seeds)} seeds that were not used for tuning.")}
