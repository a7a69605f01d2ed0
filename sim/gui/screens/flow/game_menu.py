"""The in-game menu: resume, save, load, settings, handbook and quit."""

from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.modal import dialog
from sim.gui.kit.widgets import button
from sim.gui.screens.flow.ending import ending_of
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.watch.screen import WatchScreen
from sim.gui.view_state import View


def menu_dialog(ui: Ui, view: View, _about: object) -> None:
    """Draw the menu."""
    entries = (
        ("go", translate("Continue"), "play"), ("save", translate("Save"), "save"), ("load", translate("Load"), "folder-open"),
        ("settings", translate("Settings"), "settings"), ("handbook", translate("Handbook"), "book-open"),
        ("verdict", translate("The history so far"), "trophy"), ("leave", translate("Back to the start screen"), "home"),
        ("quit", translate("Quit the game"), "log-out"),
    )  # fmt: skip
    if any(isinstance(screen, WatchScreen) for screen in view.app.stack):
        entries = (*entries[:-2], ("watch", translate("Back to watching"), "eye"), *entries[-2:])
    with dialog(ui, "menu", translate("Menu"), 380, 84 + 50 * len(entries), "shield") as opened:
        inner = opened.inner
        for place, (id, text, icon) in enumerate(entries):
            if button(ui, f"menu.{id}", Box(inner.x, inner.y + 50 * place, inner.w, 42), text, icon, default=id == "go"):
                choose(view, id)
                return
    if opened.closed:
        view.dialog = None


def choose(view: View, id: str) -> None:
    """Carry out a menu entry."""
    view.dialog = None
    if id in ("save", "load", "settings"):
        view.dialog = (id, "menu")
    elif id == "verdict":
        view.app.push(ending_of(view.app, view.game))
    elif id == "handbook":
        view.open(id)
    elif id == "watch":
        view.app.back_to(next(screen for screen in view.app.stack if isinstance(screen, WatchScreen)))
    elif id == "leave":
        view.app.home(OpeningScreen(view.app))
    elif id == "quit":
        view.app.leave()
