"""The benchmark of game-playing programs: fixed suites of starts and seeds, with paired scores."""

from typing import TYPE_CHECKING

from sim._public import export_lazily

if TYPE_CHECKING:  # for editors and type checkers
    from sim.benchmark.errors import BenchmarkError
    from sim.benchmark.observation import Observation
    from sim.benchmark.runner import run_benchmark
    from sim.benchmark.suites import SUITES
    from sim.benchmark.summary import Standing, Summary

__getattr__, __dir__, __all__ = export_lazily(__name__)
