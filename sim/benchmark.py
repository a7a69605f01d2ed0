"""The public import path of the benchmark of game-playing programs. The implementation is in `sim.seats.benchmark`."""

from typing import TYPE_CHECKING

from sim._public import export_lazily

if TYPE_CHECKING:  # for editors and type checkers
    from sim.seats.benchmark.errors import BenchmarkError
    from sim.seats.benchmark.observation import Observation
    from sim.seats.benchmark.runner import run_benchmark
    from sim.seats.benchmark.suites import SUITES
    from sim.seats.benchmark.summary import Standing, Summary

__getattr__, __dir__, __all__ = export_lazily(__name__)
