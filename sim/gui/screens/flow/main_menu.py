"""The opening screen: the start page, with the scenario picker behind it."""

from sim.gui.app import App
from sim.gui.kit.core import Ui
from sim.gui.screens.flow.scenario_loader import WORLD
from sim.gui.screens.flow.scenario_picker import ScenarioPicker
from sim.gui.screens.flow.start_page import StartPage, draw_start_page


class OpeningScreen(ScenarioPicker):
    """The first screen."""

    def __init__(self, app: App, bookmark: str = "", seat: str = "", world: str = "") -> None:
        """Show the start page or, given a scenario (an id or a path), the picker with a bookmark and a state preselected."""
        super().__init__(app, world or WORLD, bookmark, seat)
        self.is_picking = bool(world or bookmark)
        self.page = StartPage(app, lambda: setattr(self, "is_picking", True))

    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        if not self.is_picking:
            draw_start_page(ui, self.page)
        elif self.draw_picker(ui):
            self.is_picking = False
