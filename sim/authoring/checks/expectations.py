"""Test a scenario's `expect` entries: simulate each over its seeds and compare the result with its bounds.

An expectation fails if its result is outside the bounds by more than its margin. It is marked `close` if a bound lies within the
result's 95% interval, so that other seeds might give a different verdict.
"""

import math
from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

import numpy as np

from sim.experiments.batch.measures import scenario_measures
from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import Start
from sim.scenario.bytecode.expressions import is_condition
from sim.scenario.evaluate import Expression, read_out
from sim.scenario.load import load
from sim.scenario.models.encoder import Lookup
from sim.scenario.models.objectives import ExpectEntry
from sim.scenario.models.schema import Scenario
from sim.scenario.record.late_start import build_at_start
from sim.utils.intervals import NOTHING, Estimate, mean, share


class ExpectationOptions(NamedTuple):
    """Test options: overrides, a number of runs that replaces each expectation's own, the first seed and a progress callback."""

    overrides: tuple[str, ...] = ()
    runs: int | None = None
    seed: int = 1
    progress: Callable[[int, int], None] = lambda _done, _of: None


class ExpectationResult(NamedTuple):
    """The result of one expectation."""

    name: str
    expectation: ExpectEntry
    result: Estimate
    runs: int
    faults: int

    @property
    def holds(self) -> bool:
        """Whether it passes: no run failed, at least one counts, and the result is finite and within bounds plus margin."""
        if self.faults or self.result.n == 0 or not math.isfinite(self.result.value):
            return False
        low, high = bounds_of(self.expectation)
        return low - self.expectation.margin <= self.result.value <= high + self.expectation.margin

    @property
    def is_close(self) -> bool:
        """Whether other seeds might change the verdict, because a bound plus its margin lies within the interval."""
        low, high = bounds_of(self.expectation)
        edges = (low - self.expectation.margin, high + self.expectation.margin)
        return any(self.result.low < edge < self.result.high for edge in edges)

    def verdict(self) -> str:
        """Return the verdict as a short text."""
        if self.faults:
            return f"fails: {self.faults} runs failed"
        if self.result.n == 0:
            return "fails: no run qualifies"
        if not math.isfinite(self.result.value):
            return "fails: a run produced no number"
        return ("holds" if self.holds else "fails") + (", close" if self.is_close else "")


def bounds_of(expectation: ExpectEntry) -> tuple[float, float]:
    """Return the lowest and highest expected result."""
    low = -math.inf if expectation.at_least is None else expectation.at_least
    high = math.inf if expectation.at_most is None else expectation.at_most
    return low, high


def run_expectations(name_or_path: str, asked: ExpectationOptions) -> Iterator[ExpectationResult]:
    """Simulate a scenario's expectations and yield the outcome of each. Those with the same settings share their runs.

    Raises:
        ScenarioError: The scenario does not load, with or without an expectation's overrides.
    """
    scenario = load(name_or_path, asked.overrides).scenario
    for (crises, overrides), names in _groups(scenario).items():
        loaded = load(name_or_path, (*asked.overrides, *overrides))
        start = build_at_start(loaded, crises=crises)
        yield from _outcomes(start, {name: loaded.scenario.expect[name] for name in names}, asked)


def _groups(scenario: Scenario) -> dict[tuple[str, tuple[str, ...]], list[str]]:
    """Group the expectations by crisis mode and overrides."""
    found: dict[tuple[str, tuple[str, ...]], list[str]] = {}
    for name, one in scenario.expect.items():
        found.setdefault((one.crises or kinds.CRISES_MODES[0], tuple(one.set)), []).append(name)
    return found


def _counts_runs(start: Start, expectation: ExpectEntry) -> bool:
    """Return whether an expectation is about a condition, so that its result is a share of runs, as in a batch's summary."""
    if expectation.measure is not None:
        measures = scenario_measures(start.scenario, start.names)
        return any(one.name == expectation.measure and one.sort == "share" for one in measures)
    return expectation.mean is None or is_condition(expectation.mean, Lookup(start.scenario, start.names))


class _Question:
    """Collects the values of one expectation from finished runs."""

    def __init__(self, start: Start, expectation: ExpectEntry, runs: int) -> None:
        self.start = start
        self.runs = runs
        self.measure = expectation.measure
        entry = None if self.measure is None else start.scenario.measures[self.measure]
        # In any other measure, NaN is the result of bad arithmetic.
        self.may_lack = entry is not None and (entry.when == "first" or entry.given is not None)
        text = expectation.share or expectation.mean
        self.expression = Expression(start.scenario, start.names, text).using(start.setting) if text else None
        given = expectation.given
        self.given = Expression(start.scenario, start.names, given).using(start.setting) if given else None
        self.is_share = _counts_runs(start, expectation)
        self.is_fraction = entry is not None and entry.unit == "share"
        self.values: list[float] = []

    def ask(self, run: Run) -> None:
        """Record a run's value, if the run counts."""
        world = run.space.world
        if self.given is not None and not self.given.holds(world):
            return
        if self.expression is not None:
            self.values.append(self.expression.value(world))
            return
        value = read_out(self.start, world).measures[str(self.measure)]
        if not (math.isnan(value) and self.may_lack):
            self.values.append(value)

    def estimate(self) -> Estimate:
        """Return the result with its interval."""
        if not self.values:
            return NOTHING
        if self.is_share:
            return share(sum(value != 0.0 for value in self.values), len(self.values))
        if not np.isfinite(self.values).all():
            return Estimate(len(self.values), math.nan, math.nan, math.nan)
        result = mean(np.array(self.values))
        if self.is_fraction and 0.0 <= result.value <= 1.0:
            return result._replace(low=max(0.0, result.low), high=min(1.0, result.high))
        return result


def _outcomes(start: Start, expectations: dict[str, ExpectEntry], asked: ExpectationOptions) -> Iterable[ExpectationResult]:
    """Simulate the runs shared by some expectations and evaluate them."""
    questions = {name: _Question(start, one, asked.runs or one.runs) for name, one in expectations.items()}
    most, faults = max(question.runs for question in questions.values()), 0
    for number in range(most):
        run = Run(start, asked.seed + number)
        for _ in run.live():
            pass
        faults += run.fault is not None
        for question in questions.values():
            if number < question.runs and run.fault is None:
                question.ask(run)
        asked.progress(number + 1, most)
    return [ExpectationResult(name, expectations[name], one.estimate(), one.runs, faults) for name, one in questions.items()]
