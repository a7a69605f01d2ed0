"""The command table. Each command is the function `command` in `sim.cli.commands.NAME`, imported only when it is called.

Imports are lazy because `--help` and usage errors must be instant, while numba, polars and pydantic take a second to load.
"""

import importlib
import io
from collections.abc import Iterator, Mapping, Sequence
from difflib import get_close_matches
from types import MappingProxyType
from typing import Annotated, Any, NamedTuple

import typer
from typer.core import TyperGroup

from sim import __version__
from sim.cli.common import DONE, report_failure, telling
from sim.cli.output import print_notice, show
from sim.utils.input_files import protecting_inputs

PROGRAM = "article4"


class CommandEntry(NamedTuple):
    """A command's name, its module in `sim.cli`, and its one-line summary for `--help`."""

    name: str
    module: str
    help: str


SHOW = CommandEntry("show", "", "Print rules, voting power, a merged scenario or the schema.")
"""It has no module of its own, only `TOPICS`."""
TOPICS = (
    CommandEntry("show rules", "commands.rules", "An organisation's law, the CSTO's articles, or the parameters."),
    CommandEntry("show power", "commands.power", "Each member's voting power under its council's rules."),
    CommandEntry("show scenario", "commands.scenario", "A scenario merged with its parents, or the origin of a value."),
    CommandEntry("show description", "commands.description", "A scenario described for a paper, following the ODD protocol."),
    CommandEntry("show schema", "commands.schema", "The JSON Schema of scenario files, for editors."),
)
GROUPS: dict[str, tuple[CommandEntry, ...]] = {
    "Play": (
        CommandEntry("play", "commands.play", "Play, watch or replay a scenario in a window."),
        CommandEntry("watch", "commands.watch", "Watch an alliance decide, crisis by crisis, in a window."),
        CommandEntry("scenarios", "commands.scenarios", "List the shipped and installed scenarios."),
        CommandEntry("article", "commands.article", "Write a saved game or a run as an encyclopedia article."),
        CommandEntry("replay", "commands.replay", "Replay a saved game and verify that it reaches the saved state."),
        CommandEntry("seat", "commands.seat", "Let a program or a language model play, over JSON lines or MCP."),
    ),
    "Simulate": (
        CommandEntry("run", "commands.run", "Run one simulation and print its chronicle."),
        CommandEntry("batch", "commands.batch", "Run many simulations and summarise them."),
        CommandEntry("compare", "commands.compare", "Run scenarios with the same seeds: what differs, and why."),
        CommandEntry("explain", "commands.explain", "Explain a council's decision, or why an event did not happen."),
        CommandEntry("report", "commands.report", "Write an HTML report of results, with charts and tables."),
    ),
    "Write": (
        CommandEntry("new", "commands.new", "Create a scenario: an example, a variant, or one from tables."),
        CommandEntry("check", "commands.check", "Find a scenario's errors, or test its expectations."),
        SHOW,
        CommandEntry("pack", "commands.pack", "Pack a scenario, or results for replication, into one file."),
        CommandEntry("translate", "commands.translate", "Write or update the catalogue that translates a scenario."),
        CommandEntry("upgrade", "commands.upgrade", "Rewrite scenario files in the current format."),
        CommandEntry("shot", "commands.shot", "Render a game screen as an image or as text, without a window."),
        CommandEntry("reference", "commands.reference", "Measure the chances on which living history is conditioned."),
    ),
    "Research": (
        CommandEntry("sweep", "commands.sweep", "Vary parameters and report which ones affect the outcomes."),
        CommandEntry("hindcast", "commands.hindcast", "Forecast past crises from the day before, and score the model."),
        CommandEntry("forecast", "commands.forecast", "Give dated probabilities for the years after the record."),
        CommandEntry("calibrate", "commands.calibrate", "Fit the decision weights to the historical record."),
        CommandEntry("unpack", "commands.unpack", "Extract a replication archive, and optionally verify it."),
        CommandEntry("merge", "commands.merge", "Merge the partitions of a batch that was run as an array job."),
        CommandEntry("bench", "commands.bench", "Score a game-playing program on a fixed suite of games."),
    ),
}
"""The commands of `--help` by heading, the main ones first."""
COMMANDS = tuple(entry for group in GROUPS.values() for one in group for entry in (TOPICS if one is SHOW else (one,)))
"""Every command that has a module. The name of a topic of `show` has two words."""
IN_PLACE = ("upgrade", "translate", "play", "seat")
"""The commands that may replace a file that they read: a scenario, a catalogue, or a save at the player's wish."""


class Commands(Mapping[str, Any]):
    """A mapping from names to commands, each built on access. With a `prefix`, only those that have it, named without it."""

    def __init__(self, prefix: str = "") -> None:
        self._entries = {one.name.removeprefix(prefix): one for one in (*COMMANDS, SHOW) if one.name.startswith(prefix)}

    def __getitem__(self, name: str) -> Any:
        entry = self._entries[name]
        if entry is SHOW:
            return ShowGroup(name=name, help=entry.help, no_args_is_help=True, rich_markup_mode=None)
        return _built(entry)

    def __iter__(self) -> Iterator[str]:
        return iter(self._entries)

    def __len__(self) -> int:
        return len(self._entries)


def _built(entry: CommandEntry) -> Any:
    """A command with its options."""
    function = importlib.import_module(f"sim.cli.{entry.module}").command
    alone = typer.Typer(add_completion=False, pretty_exceptions_enable=False, rich_markup_mode=None)
    alone.command(entry.name)(telling(function if entry.name in IN_PLACE else protecting_inputs()(function)))
    return typer.main.get_command(alone)


class LazyGroup(TyperGroup):
    """A group of commands that lists them without importing them."""

    prefix = ""
    groups: Mapping[str, Sequence[CommandEntry]] = GROUPS

    def __init__(self, **settings: Any) -> None:
        super().__init__(**settings)
        self.commands = Commands(self.prefix)  # type: ignore[assignment]

    def format_commands(self, ctx: Any, formatter: Any) -> None:
        """Write the commands under their headings."""
        for heading, entries in self.groups.items():
            with formatter.section(heading):
                formatter.write_dl([(entry.name.removeprefix(self.prefix), entry.help) for entry in entries])

    def resolve_command(self, ctx: Any, args: list[str]) -> Any:
        """Find the command. For an unknown one, suggest the closest, with the topics of `show`."""
        if args[0] not in set(self.commands) and not args[0].startswith("-"):
            names = {one.name.split()[-1]: one.name for one in (*COMMANDS, SHOW) if one.name.startswith(self.prefix)}
            hints = [f" Did you mean '{names[word]}'?" for word in get_close_matches(args[0], names, 1)]
            ctx.fail(f"No such command {args[0]!r}.{''.join(hints)}")
        return super().resolve_command(ctx, args)

    def invoke(self, ctx: Any) -> Any:
        """Run the command. A bad value is reported here, because Typer would not wrap the message."""
        try:
            return super().invoke(ctx)
        except typer.BadParameter as error:
            message = io.StringIO()
            error.show(message)
            print_notice(message.getvalue().rstrip())
            raise typer.Exit(error.exit_code) from None


class ShowGroup(LazyGroup):
    """`article4 show`."""

    prefix = f"{SHOW.name} "
    groups = MappingProxyType({"Commands": TOPICS})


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
    """An agent-based simulation and strategy game about collective security treaties.

    `article4 COMMAND --help` describes a command.
    """


def run_command_line(arguments: Sequence[str] | None) -> int:
    """Run a command line (the process's own if None) and return the exit code (see `sim.cli.common`)."""
    try:
        # Without `args`, Click reads the process's command line itself and expands wildcards on Windows.
        typer.main.get_command(app)(args=None if arguments is None else list(arguments), prog_name=PROGRAM)
    except SystemExit as end:
        return end.code if isinstance(end.code, int) else int(end.code is not None)
    except OSError as error:  # nobody reads what `--help` or the version say, or it has no room
        code = report_failure(error)
        if code is None:
            raise
        return code
    return DONE
