"""`article4 watch`: open the window on a history of a scenario."""

from typing import TYPE_CHECKING, Annotated

import typer

from sim.cli.launch import FullScreen, Size, require_scenario, run_window
from sim.cli.options import preload_rules

if TYPE_CHECKING:
    from sim.gui.app import App


def command(
    scenario: Annotated[str, typer.Argument(metavar="SCENARIO", help="A scenario's id, folder or file.")],
    seed: Annotated[
        int | None,
        typer.Option(
            "--seed", min=0, max=2**64 - 1, help="The history of `run` with this seed. By default the scenario's own, or 1."
        ),
    ] = None,
    full_screen: FullScreen = False,
    size: Size = "1600x900",
) -> int:
    """Watch an alliance decide, crisis by crisis: appeal, roll call, deployment and outcome."""
    preload_rules()
    require_scenario(scenario)

    def open_screens(app: "App") -> None:
        from sim.game.core.setup import Setup
        from sim.gui.screens.flow.main_menu import OpeningScreen
        from sim.gui.screens.flow.watching import watching

        app.push(OpeningScreen(app))
        app.push(watching(app, Setup(scenario, seed or 0), has_seed=seed is not None))

    return run_window(size, full_screen, open_screens)
