"""Decide which clear differences are consequences: those with a path from the change in most of the pairs that differ."""

import re
from collections import Counter, defaultdict
from collections.abc import Callable, Collection, Mapping, Sequence
from typing import NamedTuple

from sim.experiments.comparison.causes import cause_in, sizes_in
from sim.experiments.comparison.influences import TheChange
from sim.experiments.comparison.milestones import Key
from sim.experiments.comparison.pair_search import PairSearch, Path
from sim.experiments.comparison.paths import expression_path, search_pair

SAMPLE = 8
"""How many of the pairs that differ are examined for each difference."""
NUMBERS = re.compile(r"[-+]?[0-9][0-9.,e-]*")


class Question(NamedTuple):
    """A difference to be traced."""

    seeds: Sequence[int]
    """The pairs that differ in the direction of the mean difference."""
    ask: Callable[[PairSearch], Path | None]


class Trace(NamedTuple):
    """The answer to a `Question`."""

    steps: Path
    """The commonest path, from the change to the immediate reason; empty unless most of the examined pairs have a path."""
    seed: int | None
    """The pair whose numbers the steps give."""
    examined: int
    found: int
    """The pairs with any path."""
    alike: int
    """The pairs with these steps, apart from their numbers."""
    cause: str = ""
    """The nearest cause among the steps, in plain words."""
    sizes: tuple[str, ...] = ()
    """The assumed parameters on the paths of at least a third of the pairs, the commonest first."""


def about_milestone(key: Key, side: int) -> Callable[[PairSearch], Path | None]:
    """Return the question why the run on `side` has a milestone more often. Its first such occurrence must have a path."""

    def ask(search: PairSearch) -> Path | None:
        milestone = next((one for one, own in search.alone if one.key == key and own == side), None)
        return None if milestone is None else search.path_to(milestone, side)

    return ask


def about_expression(expression: str, day: int) -> Callable[[PairSearch], Path | None]:
    """Return the question why an expression has another value at the end of a day."""
    return lambda search: expression_path(search, expression, min(day, search.runs[0].last_day))


def trace(change: TheChange, questions: Mapping[str, Question]) -> dict[str, Trace]:
    """Answer each question from a sample of its pairs. The sample ends once its majority is certain."""
    paths: dict[str, dict[int, Path | None]] = {name: {} for name in questions}
    for size in (SAMPLE // 2 + 1, SAMPLE):
        undecided = {name: one for name, one in questions.items() if len({*map(bool, paths[name].values())}) != 1}
        for seed, names in sorted(_shared_sample(undecided, paths, size).items()):
            search = search_pair(change, seed)
            for name in names:
                paths[name][seed] = questions[name].ask(search)
            del search  # or two pairs would be in memory at once
    return {name: commonest(own) for name, own in paths.items()}


def _shared_sample(questions: Mapping[str, Question], done: Mapping[str, Collection[int]], size: int) -> dict[int, list[str]]:
    """Return the questions for each pair, so that each has `size` with those `done`. Pairs that serve several come first."""
    asked: dict[int, list[str]] = defaultdict(list)
    uses = Counter(seed for question in questions.values() for seed in question.seeds)
    for name, question in sorted(questions.items(), key=lambda item: len(item[1].seeds)):  # a rare difference has no choice
        seeds = sorted(
            (seed for seed in question.seeds if seed not in done[name]), key=lambda seed: (seed not in asked, -uses[seed])
        )
        for seed in seeds[: size - len(done[name])]:
            asked[seed].append(name)
    return asked


def commonest(paths: Mapping[int, Path | None]) -> Trace:
    """Return the commonest of the paths of some seeds among those with the commonest last step."""
    shapes = {seed: tuple(NUMBERS.sub("", step) for step in path) for seed, path in paths.items() if path}
    passed = Counter(size for path in paths.values() for size in sizes_in(path or ()))
    sizes = tuple(size for size, count in passed.most_common() if 3 * count >= len(paths))
    if 2 * len(shapes) <= len(paths):
        return Trace((), None, len(paths), len(shapes), 0, sizes=sizes)
    whole, last = Counter(shapes.values()), Counter(shape[-1] for shape in shapes.values())
    seed = max(shapes, key=lambda one: (last[shapes[one][-1]], whole[shapes[one]], -len(shapes[one])))
    path = paths[seed] or ()
    return Trace(tuple(map(str, path)), seed, len(paths), len(shapes), whole[shapes[seed]], cause_in(path), sizes)
