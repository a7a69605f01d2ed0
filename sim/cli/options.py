"""Options shared by several commands, and the setup steps that use them."""

import enum
from contextlib import suppress
from pathlib import Path
from threading import Thread
from typing import TYPE_CHECKING, Annotated

import typer

from sim.cli.output import print_notice, show_progress
from sim.experiments.drivers.options import recorded_until, uncertainty
from sim.utils.gc_control import gc_paused

if TYPE_CHECKING:
    from sim.rules.engine.run import Run
    from sim.scenario.build import Start


class Crises(enum.StrEnum):
    """Which crises occur."""

    scripted = "scripted"
    drawn = "drawn"
    both = "both"


ScenarioArgument = Annotated[
    str, typer.Argument(metavar="SCENARIO", help="Id of a shipped or installed scenario, a folder or a file.")
]
SeedOption = Annotated[int, typer.Option("--seed", min=0, max=2**64 - 1, help="Random seed of the run.")]
SetOption = Annotated[
    list[str] | None, typer.Option("--set", metavar="PATH=VALUE", help="Override a scenario value. Repeatable.")
]
CrisesOption = Annotated[
    Crises, typer.Option("--crises", help="Use documented crises, randomly generated ones (drawn), or both.")
]
UncertainOption = Annotated[
    str | None,
    typer.Option("--uncertain", metavar="WHAT", help="Sample uncertain inputs: coding, parameters, or coding,parameters."),
]
MOST_JOBS = 256
JobsOption = Annotated[
    int, typer.Option("--jobs", min=0, max=MOST_JOBS, help="Number of threads; 0 for one per core. Does not affect results.")
]
JsonOption = Annotated[bool, typer.Option("--json", help="Print one JSON object per line.")]
ListOutcomesOption = Annotated[
    bool, typer.Option("--list-outcomes", help="List the names that --outcome accepts for these scenarios, and run nothing.")
]
QuietOption = Annotated[bool, typer.Option("--quiet", help="Print nothing but the result and errors.")]
FromOption = Annotated[
    str | None,
    typer.Option("--from", metavar="DATE", help="With --as-recorded: the date on which randomness starts, YYYY-MM-DD."),
]
AsRecordedOption = Annotated[
    bool, typer.Option("--as-recorded", help="Follow the scenario's historical record until the --from date.")
]
ShardOption = Annotated[
    str | None,
    typer.Option("--shard", metavar="K/N", help="Run only partition K of N, for array jobs; article4 merge joins them."),
]
ClusterOption = Annotated[
    str | None, typer.Option("--cluster", metavar="ADDRESS", help="Simulate on a Dask cluster, such as tcp://10.0.0.1:8786.")
]
AgentsOption = Annotated[
    list[str] | None,
    typer.Option(
        "--agents",
        metavar="[IDS=]FILE.py:CLASS",
        help="Run your own subclass of State for all states, or for those named, as in KAZ,KGZ=rule.py:Rule. Repeatable.",
    ),
]
SeriesOption = Annotated[bool, typer.Option("--series", help="Also write series.parquet, with one row per run and year.")]
LONGEST_SIDE = 16_384
"""Pixels. This is twice the width of an 8K screen; a square picture of this size takes a gigabyte."""


def pinned(start: "Start", scenario: str, since: str | None, as_recorded: bool, record: Path | None = None) -> "Start":
    """Return the initial state or, with `--from`, the state on that date after following the historical record."""
    if (day := recorded_until(since, as_recorded)) is None:
        return start
    from sim.experiments.drivers.batches import follow_record

    return follow_record(start, scenario, day, record)


def with_own_agents(start: "Start", agents: list[str] | None) -> "Start":
    """Return the initial state with the agents of `--agents`, if there are any."""
    from sim.experiments.drivers.agents import with_agents

    return with_agents(start, agents)[0]


@gc_paused()
def beginning(scenario: str, overrides: list[str] | None, crises: Crises, uncertain: str | None) -> "Start":
    """Return a scenario's initial state. Its warnings are part of the result, so `--quiet` does not hide them."""
    preload_rules()
    from sim.scenario.record.late_start import at_start
    from sim.scenario.start_cache import start_for_runs

    return at_start(start_for_runs(scenario, overrides or (), crises.value, uncertainty(uncertain)))


def preload_rules() -> None:
    """Load the compiled model in a thread. At a first start, that takes as long as the imports and the scenario together."""
    from sim.rules.compiler.decorators import PLAIN
    from sim.utils.cache_dirs import CacheError

    if not PLAIN:
        from sim.rules.compiler.program import load_linked_program

        def load() -> None:
            with suppress(CacheError):  # the command meets it too, and reports it
                load_linked_program()

        Thread(target=load, name="preload").start()


def first_day(start: "Start", seed: int, quiet: bool) -> "Run":
    """Return a run on its first day, recompiling the model with a notice if it was edited."""
    compile_first(quiet, whole=False)
    from sim.rules.engine.run import Run

    return Run(start, seed)


def compile_first(quiet: bool, whole: bool = True) -> None:
    """Recompile the model if it was edited, showing progress. Functions are compiled separately if only a few runs will
    follow.
    """
    from sim.rules.engine.compiling import NOTICE, PLAIN_HINT, compile_pieces, compile_rules, has_pieces, is_compiled

    if is_compiled() if whole else has_pieces():
        return
    if not quiet:
        print_notice(NOTICE)
        print_notice(PLAIN_HINT)

    def progress(done: int, of: int) -> None:
        if not quiet:
            show_progress(done, of, "parts")

    (compile_rules if whole else compile_pieces)(progress)


def parse_size(text: str) -> tuple[int, int]:
    """Return the width and height in `WIDTHxHEIGHT`. Raises ValueError if it is malformed or a side is out of range."""
    try:
        width, height = (int(part) for part in text.lower().split("x"))
    except ValueError:
        raise ValueError(f"{text!r} is not a size such as 1600x900") from None
    if not (0 < width <= LONGEST_SIDE and 0 < height <= LONGEST_SIDE):
        raise ValueError(f"{text!r} is not a size of 1 to {LONGEST_SIDE} pixels a side, such as 1600x900")
    return width, height
