"""The options and the life of the window, which `play` and `watch` share."""

import signal
from collections.abc import Callable
from contextlib import suppress
from typing import TYPE_CHECKING, Annotated

import typer

from sim.cli.common import DONE, FAULT, USAGE
from sim.cli.options import parse_size
from sim.cli.output import print_notice
from sim.utils.exit_codes import INTERRUPTED

if TYPE_CHECKING:
    from sim.gui.app import App

FullScreen = Annotated[bool, typer.Option("--full-screen", help="Use full screen for this launch.")]
Size = Annotated[str, typer.Option("--size", help="Size of the window in pixels, WIDTHxHEIGHT.")]


def require_scenario(scenario: str) -> None:
    """Raise ScenarioError for a name that leads nowhere, before a window opens on it. The window shows all other errors."""
    from sim.scenario.reader.discovery import find

    find(scenario)


def run_window(size: str, is_full: bool, open_screens: Callable[["App"], None]) -> int:
    """Open the window, let `open_screens` fill it, and return the exit code once it closes."""
    from sim.gui.app import App, NoDisplayError

    try:
        app = App(parse_size(size), full=is_full)
    except ValueError as error:
        print_notice(f"error: {error}")
        return USAGE
    except NoDisplayError as error:
        print_notice(f"error: {error}")
        return FAULT
    from sim.gui.screens.flow.error_screens import ErrorScreen

    open_screens(app)
    app.run(ErrorScreen)
    if app.save_error:
        with suppress(OSError):  # the terminal may have been closed
            print_notice(f"error: the progress since the last save is lost: {app.save_error}")
    if app.errors or app.save_error:
        return FAULT
    return INTERRUPTED if app.stop_signal == signal.SIGINT else DONE
