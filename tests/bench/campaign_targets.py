"""Two targets of the alternate worlds: the source's course is the likeliest, and random play seldom scores well.

    python tests/bench/campaign_targets.py [--only source|random-play] [--scale 1]

source       A course is one combination of the source's facts, each true or false. The facts are under `source` in
             `measures/scenario_pages.yaml`. They are read on the morning of its `day`, or at the end.
random-play  Random answers, which include random orders in battle, should reach the best third of the scale in under a fifth of
             a seat's games.
"""

import argparse
import sys
from collections import Counter
from collections.abc import Iterable, Iterator
from itertools import chain
from pathlib import Path
from random import Random
from statistics import fmean
from typing import Any

sys.path[:0] = [str(Path(__file__).resolve().parents[depth]) for depth in (2, 1)]

from bench.bench_endings import MOST_SHARE, Campaign  # noqa: E402
from bench.measures.campaigns import campaigns, title_of  # noqa: E402
from bench.measures.figure import Figure, percent, scaled, table  # noqa: E402

from sim.game.core.bookmarks import EVENING, HOUR  # noqa: E402
from sim.game.turns.table import Table  # noqa: E402
from sim.rules.engine.run import Run  # noqa: E402
from sim.scenario.evaluate import Expression, read_out  # noqa: E402

FIRST_SEED = 7001
BEST_THIRD, MOST_LUCKY = 67, 0.2
"""The rounded score from which a game is in the best third of the scale, and the share of random games that is too many."""

Course = tuple[bool, ...]
"""Whether each of a source's facts holds in a run."""
Scores = list[list[float]]
"""A seat's final scores, in games of an hour and of an evening."""


def verdict(is_met: bool) -> str:
    """Return the word for a target's state."""
    return "met" if is_met else "**missed**"


def run_courses(campaign: Campaign, source: dict[str, Any], seeds: Iterable[int]) -> Iterator[tuple[Course, str | None]]:
    """Yield the course and the ending of each seed without players. Raises RuntimeError if a run fails."""
    start = campaign.start
    facts = [Expression(start.scenario, start.names, text).using(start.setting) for text in source["facts"].values()]
    for seed in seeds:
        run = Run(start, seed)
        for _ in run.live(source["day"].toordinal() if "day" in source else None):
            pass
        course = tuple(bool(fact.value(run.space.world)) for fact in facts)
        for _ in run.live():
            pass
        if run.fault is not None:
            raise RuntimeError(f"seed {seed}: {run.fault}")
        yield course, read_out(start, run.space.world).ending


def measure_source(scale: float) -> dict[str, Figure]:
    """Measure how often runs follow the source, against the likeliest other course, and the share of the commonest ending."""
    runs, figures = scaled(2000, scale), {}
    for name, campaign, page in campaigns("source"):
        labels = list(page["source"]["facts"])
        results = list(run_courses(campaign, page["source"], range(1, runs + 1)))
        courses = Counter(course for course, _ in results)
        rows = [(label, percent(fmean(course[place] for course, _ in results)), "") for place, label in enumerate(labels)]
        followed = courses.pop((True,) * len(labels), 0)
        rows.append(
            ("All of these", percent(followed / runs), f"Likeliest: {verdict(followed > max(courses.values(), default=0))}")
        )
        for course, count in courses.most_common(1):
            lacking = ", ".join(f"“{label}”" for label, holds in zip(labels, course, strict=True) if not holds)
            rows.append((f"The likeliest other course, without {lacking}", percent(count / runs), ""))
        for ending, count in Counter(ending for _, ending in results if ending).most_common(1):
            target = f"At most {percent(MOST_SHARE)}: {verdict(count / runs <= MOST_SHARE)}"
            rows.append((f"The commonest ending, {title_of(campaign, ending)}", percent(count / runs), target))
        figures[f"{name}-source"] = Figure(table(("Runs", "Share", "Target"), rows), f"{runs:,} runs without players.")
    return figures


def random_score(world: str, bookmark: str, seat: str, length: str, seed: int) -> float:
    """Return the final score of a game in which every question gets one of its answers at random, and no initiative is taken."""
    game, dice = Table.start(world, seat, bookmark, seed, length=length), Random(seed)
    while (question := game.question) is not None:
        game.play(dice.choice(question.answers))
    return game.score(seat)


def random_play_cells(seats: Iterable[Scores]) -> tuple[str, ...]:
    """Return the mean scores, the shares in the best third and the verdict for the games of some seats together."""
    samples = [list(chain(*length)) for length in zip(*seats, strict=True)]
    shares = [fmean(round(score) >= BEST_THIRD for score in sample) for sample in samples]
    return (*(f"{fmean(sample):.0f}" for sample in samples), *map(percent, shares), verdict(max(shares) < MOST_LUCKY))


def measure_random_play(scale: float) -> dict[str, Figure]:
    """Measure how often random answers reach the best third of the scale in both usual lengths, by seat and for all together."""
    games, figures = scaled(40, scale), {}
    seeds = range(FIRST_SEED, FIRST_SEED + games)
    played = {
        name: {
            (entry.title["en"], campaign.start.scenario.states[seat].name["en"]): [
                [random_score(name, bookmark, seat, length, seed) for seed in seeds] for length in (HOUR, EVENING)
            ]
            for bookmark, entry in campaign.start.scenario.bookmarks.items()
            for seat in entry.seats
        }
        for name, campaign, _ in campaigns("source")
    }
    overall = random_play_cells(scores for seats in played.values() for scores in seats.values())
    head = ("Start", "Seat", "Mean, an hour", "Mean, an evening", "Best third, an hour", "Best third, an evening", "Target")
    method = (
        f"{games} games of each seat and length; a seat's share of 20 % has a standard error of {40 / games**0.5:.0f} points."
    )
    for name, seats in played.items():
        rows = [(*labels, *random_play_cells([scores])) for labels, scores in seats.items()]
        rows += [("This campaign", "All seats", *random_play_cells(seats.values())), ("All campaigns", "All seats", *overall)]
        figures[f"{name}-random-play"] = Figure(table(head, rows), method)
    return figures


def main() -> None:
    """Print the tables that the command line asks for."""
    measures = {"source": measure_source, "random-play": measure_random_play}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", choices=measures)
    parser.add_argument("--scale", type=float, default=1.0, help="multiply the size of every sample")
    asked = parser.parse_args()
    for part in [asked.only] if asked.only else measures:
        for name, figure in measures[part](asked.scale).items():
            print(f"{name}: {figure.method}\n\n{figure.text}\n")


if __name__ == "__main__":
    main()
