"""Helpers that the command line's modules exported, with their released signatures. Only `sim/aliases.txt` uses them."""

from pathlib import Path
from typing import NamedTuple

from sim.experiments.batch.request import Request
from sim.experiments.drivers.batches import PlannedBatch, plan, simulate_range, with_record
from sim.experiments.drivers.display import Display
from sim.experiments.drivers.options import ExecutionOptions, OptionError, RunOptions, recorded_until
from sim.scenario.start import Start


class ComparedScenario(NamedTuple):
    """One compared scenario. `name` identifies it in tables and names its folder."""

    name: str
    start: Start
    request: Request


def planned_all(
    scenarios: list[str], overrides: tuple[str, ...], runs: int, seed: int, series: bool, crises: str, uncertain: int
) -> list[PlannedBatch]:
    """Return each scenario's initial state and request. Raises OptionError if two have the same id."""
    planned = [plan(name, overrides, RunOptions(runs, seed, crises, uncertain, series), Display()) for name in scenarios]
    if len({batch.request.scenario for batch in planned}) < len(planned):
        raise OptionError("two scenarios have the same id", "SCENARIOS...")
    return planned


def pinned_request(scenario: str, start: Start, request: Request, since: str | None, as_recorded: bool) -> PlannedBatch:
    """Return the state and request on the `--from` date, after following the historical record until then."""
    return with_record(PlannedBatch(start, request), scenario, recorded_until(since, as_recorded))


def simulate(start: Start, request: Request, path: Path, screen: Display, way: ExecutionOptions, share: tuple[int, int]) -> None:
    """Simulate the runs (first, last) into their own folder, for `article4 merge`."""
    simulate_range(PlannedBatch(start, request), path, share, screen, way)
