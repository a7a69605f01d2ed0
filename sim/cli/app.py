"""The command table. Each command is the function `command` in `sim.cli.NAME`, imported only when it is called.

Imports are lazy because `--help` and usage errors must be instant, while numba, polars and pydantic take a second to load.
"""

import importlib
import sys
from collections.abc import Iterator, Mapping, Sequence
from typing import Annotated, Any, NamedTuple

import typer
from typer.core import TyperGroup

from sim import __version__
from sim.cli.common import DONE, report_failure, telling
from sim.cli.old_forms import modernise
from sim.cli.output import print_notice, show
from sim.utils.deprecation import report_deprecations

PROGRAM = "article4"


class CommandEntry(NamedTuple):
    """A command's name, its module in `sim.cli`, and its one-line summary for `--help`."""

    name: str
    module: str
    help: str


COMMANDS: tuple[CommandEntry, ...] = (
    CommandEntry("scenarios", "scenarios", "List the shipped and installed scenarios."),
    CommandEntry("run", "run", "Run one simulation and print its chronicle."),
    CommandEntry("batch", "batch", "Run many simulations and summarise them with confidence intervals."),
    CommandEntry("merge", "merge", "Merge the partitions of a batch that was run as an array job."),
    CommandEntry("compare", "compare", "Run scenarios with the same seeds; report differences and first divergence."),
    CommandEntry("sweep", "sweep", "Vary model parameters and report which ones affect the outcomes."),
    CommandEntry("report", "report", "Write an HTML report with charts, tables and the command to reproduce it."),
    CommandEntry("pack", "pack", "Create a replication archive of results and their scenarios."),
    CommandEntry("unpack", "unpack", "Extract a replication archive; with --verify, rerun it and compare."),
    CommandEntry("explain", "explain", "Explain a council decision: votes, motives, article, what would flip it."),
    CommandEntry("play", "play", "Play, watch or replay a scenario in a window."),
    CommandEntry("seat", "programs.seat", "Let a program or a language model play, over JSON lines or MCP."),
    CommandEntry("replay", "replay", "Replay a saved game and verify that it reaches the saved state."),
    CommandEntry("bench", "programs.bench", "Score a game-playing program on a fixed suite of games, against baselines."),
    CommandEntry("article", "article", "Write the history of a saved game or a run as an encyclopedia article."),
    CommandEntry("shot", "shot", "Render a game screen as an image or as text, without a window."),
    CommandEntry("check", "check", "Validate a scenario and report each error with its location."),
    CommandEntry("test", "test", "Test a scenario's expectations over many seeds."),
    CommandEntry("hindcast", "hindcast", "Forecast historical crises from the day before each began, and score them."),
    CommandEntry("forecast", "forecast", "Project the years after the record: dated probabilities with their uncertainty."),
    CommandEntry("calibrate", "calibrate", "Fit the decision weights to the historical record."),
    CommandEntry("reference", "reference", "Measure the chances on which a scenario's living history is conditioned."),
    CommandEntry("why-not", "why_not", "Explain why an event did not happen: which condition was false, and when."),
    CommandEntry("new", "new", "Create a scenario: a small working example, or a variant of another."),
    CommandEntry("pack-world", "pack_world", "Pack a scenario into one file that play, run, check and batch can open."),
    CommandEntry("resolve", "resolve", "Print a fully resolved scenario, or trace where a value came from."),
    CommandEntry("upgrade", "upgrade", "Upgrade scenario files to the current format, preserving comments."),
    CommandEntry("translate", "authoring.translate", "Write or update the catalogue that translates a scenario."),
    CommandEntry("rules", "rules", "Print the rule book: the articles, their sources, and what is not modelled."),
    CommandEntry("describe", "describe", "Describe a scenario for a paper: ODD protocol and data dictionary."),
    CommandEntry("power", "power", "Compute each member's voting power under its council's rules."),
    CommandEntry("schema", "schema", "Print the JSON Schema of scenario files."),
)


class Commands(Mapping[str, Any]):
    """A mapping from names to commands, each built on first access."""

    def __getitem__(self, name: str) -> Any:
        for entry in COMMANDS:
            if entry.name == name:
                return _built(entry)
        raise KeyError(name)

    def __iter__(self) -> Iterator[str]:
        return iter(entry.name for entry in COMMANDS)

    def __len__(self) -> int:
        return len(COMMANDS)


def _built(entry: CommandEntry) -> Any:
    """A command with its options."""
    module = importlib.import_module(f"sim.cli.{entry.module}")
    alone = typer.Typer(add_completion=False, pretty_exceptions_enable=False, rich_markup_mode=None)
    alone.command(entry.name)(telling(module.command))
    return typer.main.get_command(alone)


class LazyGroup(TyperGroup):
    """A group of commands that lists them without importing them."""

    def __init__(self, **settings: Any) -> None:
        super().__init__(**settings)
        self.commands = Commands()  # type: ignore[assignment]

    def format_commands(self, ctx: Any, formatter: Any) -> None:
        """Write the list of commands for `--help`."""
        with formatter.section("Commands"):
            formatter.write_dl([(entry.name, entry.help) for entry in COMMANDS])


app = typer.Typer(
    cls=LazyGroup, add_completion=False, pretty_exceptions_enable=False, rich_markup_mode=None, no_args_is_help=True
)


def _tell_version(asked: bool) -> None:
    """Print the version and exit."""
    if asked:
        show(f"{PROGRAM} {__version__}")
        raise typer.Exit


@app.callback()
def article4(
    _version: Annotated[
        bool, typer.Option("--version", help="Print the version and exit.", is_eager=True, callback=_tell_version)
    ] = False,
) -> None:
    """An agent-based simulation and strategy game about collective security treaties."""


def run_command_line(arguments: Sequence[str] | None) -> int:
    """Run a command line (the process's own if None) and return the exit code (see `sim.cli.common`)."""
    try:
        with report_deprecations(print_notice):
            given = sys.argv[1:] if arguments is None else list(arguments)
            current = modernise(given)
            # Without `args`, Click reads the process's command line itself and expands wildcards on Windows.
            typer.main.get_command(app)(args=None if arguments is None and current == given else current, prog_name=PROGRAM)
    except SystemExit as end:
        return end.code if isinstance(end.code, int) else int(end.code is not None)
    except OSError as error:  # nobody reads what `--help` or the version say, or it has no room
        code = report_failure(error)
        if code is None:
            raise
        return code
    return DONE
