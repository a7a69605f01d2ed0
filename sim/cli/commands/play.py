"""`article4 play`: open the game at the start screen, in a scenario or in a saved game."""

from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from sim.cli.common import USAGE
from sim.cli.launch import FullScreen, Size, require_scenario, run_window
from sim.cli.options import preload_rules
from sim.cli.output import print_notice

if TYPE_CHECKING:
    from sim.gui.app import App


def command(
    what: Annotated[
        str | None,
        typer.Argument(
            metavar="SCENARIO|SAVE", help="A scenario (id, folder or file) or a saved game. Opens the start screen if omitted."
        ),
    ] = None,
    full_screen: FullScreen = False,
    watch: Annotated[bool, typer.Option("--watch", help="Reload the scenario whenever its files change.")] = False,
    size: Size = "1600x900",
) -> int:
    """Play, watch or replay a scenario in a window."""
    preload_rules()
    from sim.game.storage.saves import ENDING

    if watch and (what is None or what.endswith(ENDING)):
        print_notice("error: --watch needs a scenario to watch: article4 play my-world --watch")
        return USAGE
    if what is not None and not what.endswith(ENDING):
        require_scenario(what)

    def open_screens(app: "App") -> None:
        from sim.gui.screens.flow.loading import Loading
        from sim.gui.screens.flow.main_menu import OpeningScreen

        if what is None:
            app.push(OpeningScreen(app))
        elif what.endswith(ENDING):
            app.push(OpeningScreen(app))
            app.push(Loading.of_save(app, Path(what)))
        else:
            app.push(OpeningScreen(app, world=what))
        if watch and what is not None:
            from sim.gui.live_reload import ScenarioWatcher

            app.above.append(ScenarioWatcher(app, what).draw)

    return run_window(size, full_screen, open_screens)
