"""Does thinking pay? Points of 100 of each habit.

    python tests/bench/bench_habits.py [BOOKMARK:STATE[:WORLD] ...] [--games N] [--first SEED] [--habits "NAME;NAME"]

The autopilot leaves everything to ministers, and the thinking player is to beat every other habit clearly. Games are
lived in the real engine under N seeds from the first on, the same for all, and what is compared is the difference under one seed.
Without any named it is the first seat of every day on which one may come in.
The table is Markdown, as in `docs/explanation/game-balance.md`.
"""

import sys
from itertools import pairwise
from pathlib import Path
from statistics import mean, stdev

sys.path.insert(0, str(Path(__file__).resolve().parents[2]))
sys.path.insert(0, str(Path(__file__).resolve().parents[1]))

from bench.habits import HABITS, lived, score

from sim.game.core.objectives import localised_text
from sim.game.core.setup import start_of
from sim.scenario.reader.discovery import shipped

BASIS = "autopilot"
LEFT_OUT = ("tutorial",)
"""Worlds in which habits are no question: a tutorial is to be won."""


def first_seats() -> list[tuple[str, str, str]]:
    """Every bookmark of the shipped worlds, each once, with its first seat: bookmark, state, world."""
    found: dict[str, tuple[str, str, str]] = {}
    for world in sorted(shipped(), key=lambda name: (name != "real-timeline", name)):
        if world not in LEFT_OUT:
            for bookmark, entry in start_of(world, (), "scripted", False).scenario.bookmarks.items():
                found.setdefault(bookmark, (bookmark, next(iter(entry.seats)), world))
    return list(found.values())


def called(bookmark: str, state: str, world: str) -> str:
    """A day and its seat, as a reader knows them."""
    entry = start_of(world, (), "scripted", False).scenario.bookmarks[bookmark]
    where = "" if world == "real-timeline" else f" (`{world}`)"
    return f"{localised_text(entry.title, bookmark)}{where}, {entry.day.year}, {state}"


def interval(values: list[float]) -> float:
    """Half the 95 % interval of a mean."""
    return 1.96 * stdev(values) / len(values) ** 0.5 if len(values) > 1 else 0.0


def main() -> None:
    """Play, and print a table with a row for each habit and a column for each bookmark."""
    words = sys.argv[1:]
    given = dict(pairwise(words))
    first, games = int(given.get("--first", 1)), int(given.get("--games", 12))
    habits = [name for name in HABITS if name in (BASIS, *given.get("--habits", ";".join(HABITS)).split(";"))]
    named = [tuple((*word.split(":"), "real-timeline")[:3]) for word in words if ":" in word]
    seats = named or first_seats()
    points = {
        (habit, seat): [score(lived(seat[0], seat[1], habit, seed, world=seat[2])) for seed in range(first, first + games)]
        for seat in seats
        for habit in habits
    }
    print("| day, seat | " + " | ".join(habits) + " |")
    print("| --- |" + " --- |" * len(habits))
    better = []
    for seat in seats:
        cells = []
        for habit in habits:
            gains = [mine - its for mine, its in zip(points[habit, seat], points[BASIS, seat], strict=True)]
            cells.append(f"{mean(points[habit, seat]):.0f}")
            if habit != BASIS and mean(gains) - interval(gains) > 0:
                better.append(f"{habit} in {seat[0]} (+{mean(gains):.0f} ± {interval(gains):.0f})")
        print(f"| {called(*seat)} | " + " | ".join(cells) + " |")
    every = {habit: [value for seat in seats for value in points[habit, seat]] for habit in habits}
    print("| all | " + " | ".join(f"{mean(values):.0f} ± {interval(values):.0f}" for values in every.values()) + " |")
    print(f"\nBetter than the {BASIS}, interval above 0: {'; '.join(better) or 'none'}.")


if __name__ == "__main__":
    main()
