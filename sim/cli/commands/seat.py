"""`article4 seat`: let a program or a language model play, over JSON lines or MCP on standard input and output."""

import os
import sys
import threading
from contextlib import redirect_stdout
from pathlib import Path
from types import FrameType
from typing import TYPE_CHECKING, Annotated

import typer

from sim.cli.common import DONE, FAULT, USAGE
from sim.cli.options import compile_first
from sim.cli.output import print_notice
from sim.utils.exit_codes import INTERRUPTED
from sim.utils.stop_signals import handle_stop_signals

if TYPE_CHECKING:
    from sim.seats.protocol import Options, SeatServer

FOLDER = "program-saves"
"""The default folder of the saves. It is not the window's, so that games of programs do not crowd out the user's own."""


def command(
    world: Annotated[
        str, typer.Argument(metavar="SCENARIO|SAVE", help="A scenario (id, folder or file), or a saved game to resume.")
    ],
    jsonl: Annotated[bool, typer.Option("--jsonl", help="Read one JSON request a line, and answer each with one line.")] = False,
    mcp: Annotated[bool, typer.Option("--mcp", help="Serve the Model Context Protocol, for a language model's client.")] = False,
    seats: Annotated[
        list[str] | None,
        typer.Option("--as", metavar="STATE", help="A state to govern. Repeatable. Default: the client's choice."),
    ] = None,
    bookmark: Annotated[
        str | None,
        typer.Option("--bookmark", metavar="ID", help="Where to begin. Default: the client's choice, or the first day."),
    ] = None,
    seed: Annotated[
        int | None, typer.Option("--seed", min=0, max=2**64 - 1, help="Random seed. Default: the client's choice, or 1.")
    ] = None,
    length: Annotated[str | None, typer.Option("--length", help="hour (the default), evening or campaign.")] = None,
    no_fights: Annotated[bool, typer.Option("--no-fights", help="Leave all fights to the commanders.")] = False,
    no_numbers: Annotated[bool, typer.Option("--no-numbers", help="Hide the printed effects and chances of moves.")] = False,
    masked: Annotated[bool, typer.Option("--masked", help="Replace the names of states, places and people, and years.")] = False,
    language: Annotated[str, typer.Option("--language", help="Language of the game's texts, such as ru.")] = "en",
    saves: Annotated[
        Path | None,
        typer.Option("--saves", metavar="FOLDER", help=f"Where games are saved. Default: {FOLDER} beside the settings."),
    ] = None,
) -> int:
    """Let a program or a language model govern a state, over standard input and output. Every game is saved."""
    if jsonl == mcp:
        print_notice("error: choose one protocol: --jsonl or --mcp")
        return USAGE
    from sim.utils.extras import require_extra

    try:
        require_extra("mcp", "--mcp", *(["mcp"] if mcp else []))
    except ModuleNotFoundError as error:
        print_notice(f"error: {error}")
        return FAULT
    with redirect_stdout(sys.stderr):  # standard output belongs to the protocol
        from sim.game.core.bookmarks import HOUR, LENGTHS
        from sim.game.turns.kinds.listing import KINDS
        from sim.game.turns.questions import PLAN
        from sim.seats.masking import require_maskable
        from sim.seats.protocol import Options, SeatServer
        from sim.utils.language.translation import require_language

        options = Options(
            world, saves or default_folder(), tuple(seats or ()), bookmark, seed, length or HOUR,
            tuple(kind for kind in KINDS if kind != PLAN) if no_fights else None, not no_numbers, "masked" if masked else "real",
            language,
        )  # fmt: skip
        if options.is_save and (seats or bookmark or seed is not None or length):
            print_notice("error: a save has its own seats, bookmark, seed and length: leave those options out")
            return USAGE
        if masked and not seats and not options.is_save:
            print_notice("error: --masked needs --as, because a client that chose its state would know its name")
            return USAGE
        if options.length not in LENGTHS:
            print_notice(f"error: --length is one of {', '.join(LENGTHS)}, not {length!r}")
            return USAGE
        try:
            require_language(language)
            if masked:
                require_maskable(language)
        except ValueError as error:
            print_notice(f"error: --language: {error}")
            return USAGE
        compile_first(quiet=False)
        if problem := problem_with(options):
            print_notice(f"error: {problem}")
            return FAULT
    server = SeatServer(options, print_notice)
    save_on_signals(server)
    try:
        serve(server, mcp)
    finally:
        is_saved = server.close()
    if server.failure is not None:
        print_notice(f"error: {server.failure.text}")
    return DONE if is_saved and server.failure is None else FAULT


def default_folder() -> Path:
    """Return the folder for saves beside the settings. Raises OSError if the user has no such place."""
    from sim.gui.settings import home

    return home() / FOLDER


def problem_with(options: "Options") -> str:
    """Return why no game can start with the options, or "", so that the user hears of it and not the client.

    Raises:
        ScenarioError: The scenario is invalid.
    """
    from sim.scenario.errors import ScenarioError
    from sim.seats.protocol import bookmarks_in

    try:
        if options.is_save or options.seats:
            options.session()
        elif options.bookmark not in (None, *(known := bookmarks_in(options.world))):
            return f"{options.world} has no bookmark {options.bookmark!r}; it has {', '.join(known)}"
    except ScenarioError:
        raise
    except ValueError as error:
        return str(error)
    options.saves.mkdir(parents=True, exist_ok=True)
    return "" if os.access(options.saves, os.W_OK) else f"{options.saves} is not writable; choose another folder with --saves"


def serve(server: "SeatServer", is_mcp: bool) -> None:
    """Answer requests until the input ends."""
    if is_mcp:
        from sim.seats import mcp_server

        mcp_server.serve(server)  # the package diverts stray output by itself
        return
    from sim.seats import json_lines

    sink = sys.stdout.buffer
    with redirect_stdout(sys.stderr):
        json_lines.serve(server, sys.stdin.buffer, sink)


def save_on_signals(server: "SeatServer") -> None:
    """Make a request to terminate finish the move in progress, save the game and exit."""

    def finish() -> None:
        # A thread that waits for input cannot be interrupted, so the interpreter's own shutdown would hang.
        os._exit(INTERRUPTED if server.close() else FAULT)

    def heard(_signal: int, _frame: FrameType | None) -> None:
        threading.Thread(target=finish).start()  # the handler itself may have interrupted a move

    handle_stop_signals(heard)
