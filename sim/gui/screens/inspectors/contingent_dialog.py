"""The way from a force to the orders for its contingents."""

from sim.gui.kit.core import Ui
from sim.gui.view_state import View


def contingent_dialog(ui: Ui, view: View, serial: int) -> None:
    """Open the orders panel at the forces."""
    view.dialog = None
    view.open("actions", "forces")
