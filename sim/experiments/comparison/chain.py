"""Find the milestones whose frequency clearly differs between two scenarios, and a pair of runs that is typical of them."""

import math
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping, Sequence
from datetime import date
from statistics import median_low
from typing import NamedTuple

import numpy as np

from sim.experiments.comparison.milestones import CRISIS, DEFEAT, HELP, OTHER, Key, Milestone
from sim.utils.intervals import paired_difference, paired_shares

FALSE_DISCOVERIES = 0.05
"""The expected proportion of listed differences that are due to chance (Benjamini and Hochberg 1995)."""
SAME_TIME = 45
"""Days. A milestone that is moved by less than this counts as the same in both runs of a pair."""


class Reaction(NamedTuple):
    """A row of a chronicle in which a state answers a deed, with ids in place of indices."""

    kind: str
    whom: str
    subject: str
    organisation: str
    detail: int
    who: str


class Pair(NamedTuple):
    """The milestones of one seed in both scenarios, whether any crisis, vote or force differs, and each run's reactions."""

    seed: int
    first: Sequence[Milestone]
    second: Sequence[Milestone]
    is_touched: bool = True
    reactions: Sequence[Mapping[Reaction, int]] = ({}, {})


class Consequence(NamedTuple):
    """A milestone's frequency in both scenarios, and the paired difference with its 95 % interval."""

    key: Key
    date: str
    """Its median date in the pairs that differ."""
    category: str
    title: str
    event: str
    sort: str
    """`share` of the runs in which it happens, or, if that is more than once in an average run, `mean` count per run."""
    first: float
    second: float
    value: float
    low: float
    high: float
    pairs: int
    """The number of pairs of runs that it was counted in."""
    shares: tuple[float, float] | None = None
    """For a `mean`, the shares of the runs of both scenarios in which it happens at all."""


class Tally(NamedTuple):
    """How often a milestone occurs in each run of two scenarios."""

    key: Key
    example: Milestone | None
    """Its occurrence on the median date among those that only one run of a pair has; None if there is none."""
    seeds: np.ndarray
    counts: np.ndarray
    """One row per scenario and one column per seed."""


def tallies(pairs: Sequence[Pair], stored: Iterable[Tally] | None = None) -> Iterator[Tally]:
    """Yield the tally of each milestone: those that are `stored` for all runs, then the others from the traced `pairs`."""
    known = set()
    for tally in stored or ():
        known.add(tally.key)
        yield tally
    counts: dict[Key, np.ndarray] = defaultdict(lambda: np.zeros((2, len(pairs))))
    differing: dict[Key, list[Milestone]] = defaultdict(list)
    for index, pair in enumerate(pairs):
        for side, milestones in enumerate((pair.first, pair.second)):
            for milestone in milestones:
                is_stored = stored is not None and (milestone.key in known or milestone.key[0] in (CRISIS, HELP, DEFEAT))
                if milestone.category != OTHER and not is_stored:
                    counts[milestone.key][side, index] += 1
        for milestone, _ in unmatched(pair):
            if milestone.key in counts and counts[milestone.key][0, index] != counts[milestone.key][1, index]:
                differing[milestone.key].append(milestone)
    seeds = np.array([pair.seed for pair in pairs], np.uint64)
    for key in sorted(counts):
        day = median_low(one.day for one in differing[key]) if differing[key] else None
        yield Tally(key, next((one for one in differing[key] if one.day == day), None), seeds, counts[key])


def consequences(pairs: Sequence[Pair], stored: Iterable[Tally] | None = None) -> tuple[list[Consequence], int]:
    """Return the milestones whose frequency clearly differs, in date order, and the number of milestones examined.

    Hundreds are examined, so some intervals exclude 0 by chance. A milestone is therefore listed only if it also passes an exact
    sign test on the pairs that differ, at a false discovery rate of `FALSE_DISCOVERIES`. The arguments are those of `tallies`.
    """
    results = [_tested(tally) for tally in tallies(pairs, stored)]
    tested = [result for result in results if result is not None]
    ranked = enumerate(sorted(p_value for _, p_value in tested), start=1)
    limit = max((p_value for rank, p_value in ranked if p_value <= FALSE_DISCOVERIES * rank / len(tested)), default=-1.0)
    clear = [one for one, p_value in tested if p_value <= limit and (one.low > 0 or one.high < 0)]
    return sorted(clear, key=lambda one: (one.date, not one.event, one.key)), len(results)


def _tested(tally: Tally) -> tuple[Consequence, float] | None:
    """Return a milestone's difference and the p-value of its sign test, or None if no pair differs."""
    example = tally.example
    if example is None:
        return None
    is_share = tally.counts.mean(axis=1).max() <= 1.0
    first, second = np.minimum(tally.counts, 1.0) if is_share else tally.counts
    more, fewer = int((second > first).sum()), int((second < first).sum())
    if not more + fewer:
        return None
    difference = (paired_shares if is_share else paired_difference)(first, second)
    label = (example.key, str(date.fromordinal(example.day)), example.category, example.title, example.event)
    numbers = (float(first.mean()), float(second.mean()), difference.value, difference.low, difference.high, len(first))
    shares = None if is_share else (float((first > 0).mean()), float((second > 0).mean()))
    return Consequence(*label, "share" if is_share else "mean", *numbers, shares), sign_test(more, fewer)


def sign_test(more: int, fewer: int) -> float:
    """Return the exact two-sided p-value of so many signs. Importing SciPy would add a twentieth to a batch's time and memory."""
    count, log_ways = more + fewer, math.lgamma(more + fewer + 1)
    logs = (log_ways - math.lgamma(least + 1) - math.lgamma(count - least + 1) for least in range(min(more, fewer) + 1))
    return min(1.0, 2.0 * sum(math.exp(one - count * math.log(2.0)) for one in logs))


def unmatched(pair: Pair) -> Iterator[tuple[Milestone, bool]]:
    """Yield each milestone that only one run of a pair has at about that time, and whether that run is the second."""
    waiting: dict[Key, list[Milestone]] = defaultdict(list)
    for milestone in pair.second:
        waiting[milestone.key].append(milestone)
    matched = set()
    for milestone in pair.first:
        twin = min(waiting[milestone.key], key=lambda other: abs(other.day - milestone.day), default=None)
        if twin is not None and abs(twin.day - milestone.day) < SAME_TIME:
            waiting[milestone.key].remove(twin)
            matched.add(id(twin))
        else:
            yield milestone, False
    yield from ((milestone, True) for milestone in pair.second if id(milestone) not in matched)


def typical_pair(pairs: Sequence[Pair], chain: Sequence[Consequence]) -> Pair | None:
    """Return the pair whose differences are closest to the mean differences of the chain, or None if no pair has any of them.

    Among equally close pairs, the one with the fewest other differences is the easiest to follow.
    """
    best: tuple[float, int, int] | None = None
    for index, pair in enumerate(pairs):
        first, second = (Counter(milestone.key for milestone in side) for side in (pair.first, pair.second))
        own = [
            (second[one.key] > 0) - (first[one.key] > 0) if one.sort == "share" else second[one.key] - first[one.key]
            for one in chain
        ]
        if any(value * one.value > 0 for value, one in zip(own, chain, strict=True)):
            errors = ((value - one.value) / max(1.0, one.first, one.second) for value, one in zip(own, chain, strict=True))
            rank = (round(sum(error**2 for error in errors), 9), sum(1 for _ in unmatched(pair)), index)
            best = rank if best is None else min(best, rank)
    return None if best is None else pairs[best[2]]
