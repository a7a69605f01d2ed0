"""`article4 play`: open the game at the start screen, in a scenario or in a saved game."""

import signal
from contextlib import suppress
from pathlib import Path
from typing import Annotated

import typer

from sim.cli.common import DONE, FAULT, USAGE
from sim.cli.options import parse_size, preload_rules
from sim.cli.output import print_notice
from sim.utils.exit_codes import INTERRUPTED


def command(
    what: Annotated[
        str | None,
        typer.Argument(
            metavar="SCENARIO|SAVE", help="A scenario (id, folder or file) or a saved game. Opens the start screen if omitted."
        ),
    ] = None,
    full_screen: Annotated[bool, typer.Option("--full-screen", help="Use full screen for this launch.")] = False,
    watch: Annotated[bool, typer.Option("--watch", help="Reload the scenario whenever its files change.")] = False,
    size: Annotated[str, typer.Option("--size", help="Size of the window in pixels, WIDTHxHEIGHT.")] = "1600x900",
) -> int:
    """Play, watch or replay a scenario in a window."""
    preload_rules()
    from sim.game.storage.saves import ENDING
    from sim.gui.app import App, NoDisplayError

    if watch and (what is None or what.endswith(ENDING)):
        print_notice("error: --watch needs a scenario to watch: article4 play my-world --watch")
        return USAGE

    try:
        app = App(parse_size(size), full=full_screen)
    except ValueError as error:
        print_notice(f"error: {error}")
        return USAGE
    except NoDisplayError as error:
        print_notice(f"error: {error}")
        return FAULT
    from sim.gui.screens.flow.error_screens import ErrorScreen
    from sim.gui.screens.flow.loading import Loading
    from sim.gui.screens.flow.main_menu import OpeningScreen

    if what is None:
        app.push(OpeningScreen(app))
    elif what.endswith(ENDING):
        app.push(OpeningScreen(app))
        app.push(Loading.of_save(app, Path(what)))
    else:
        from sim.scenario.reader.discovery import find

        find(what)  # a name that leads nowhere is told before a window opens on it
        app.push(OpeningScreen(app, world=what))
    if watch and what is not None:
        from sim.gui.live_reload import ScenarioWatcher

        app.above.append(ScenarioWatcher(app, what).draw)
    app.run(ErrorScreen)
    if app.save_error:
        with suppress(OSError):  # the terminal may have been closed
            print_notice(f"error: the progress since the last save is lost: {app.save_error}")
    if app.errors or app.save_error:
        return FAULT
    return INTERRUPTED if app.stop_signal == signal.SIGINT else DONE
