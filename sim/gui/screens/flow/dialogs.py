"""The game's dialogs by name. `view.dialog` selects the one to draw."""

from collections.abc import Callable
from typing import Any

from sim.gui.kit.core import Ui
from sim.gui.screens.flow.game_menu import menu_dialog
from sim.gui.screens.flow.messages import draw_messages
from sim.gui.screens.flow.rules_dialog import rules_dialog
from sim.gui.screens.flow.save_dialogs import load_dialog, save_dialog
from sim.gui.screens.flow.settings_dialog import settings_dialog
from sim.gui.screens.inspectors.action_dialogs import amend_dialog, confirm_dialog
from sim.gui.view_state import View

DIALOGS: dict[str, Callable[[Ui, View, Any], None]] = {
    "sure": confirm_dialog,
    "amend": amend_dialog,
    "menu": menu_dialog,
    "rules": rules_dialog,
    "save": save_dialog,
    "load": load_dialog,
    "settings": settings_dialog,
}


def draw_dialogs(ui: Ui, view: View) -> None:
    """Draw the open dialog, or else follow the keys that save and load. Then draw the notifications."""
    view.wait_for_autosave(patient=False)
    if view.dialog is not None:
        name, about = view.dialog
        DIALOGS[name](ui, view, about)
    elif ui.action("quick_save"):
        view.quick_save()
    elif ui.action("quick_load"):
        view.dialog = ("load", None)
    draw_messages(ui, view)
