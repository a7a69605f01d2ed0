"""The hot-seat handover screen, which hides the game until the next player is ready."""

from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box, centred
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import draw_night
from sim.gui.kit.widgets import button
from sim.gui.screens.common.emblem import emblem
from sim.gui.view_state import View


def handover(ui: Ui, view: View, state: str) -> None:
    """Cover everything until the person who governs the state takes over."""
    c = ui.colours
    with ui.modal():
        draw_night(ui)
        ui.block("handover.veil", ui.screen)
        box = centred(ui.screen, 520, 330)
        ui.panel(box, 12)
        emblem(ui, box.x + box.w / 2, box.y + 60, 1.7)
        ui.text(box.x + box.w / 2, box.y + 116, translate("Hand over to"), 15, c.second, align="middle")
        name = view.state_name(state)
        wide = ui.text_width(name, 28, "bold") + 48
        left = box.x + (box.w - wide) / 2
        ui.flag(view.flag(state), left, box.y + 152, 24)
        ui.text(left + 44, box.y + 140, name, 28, c.text, "bold")
        if view.seat and view.game.is_out(view.seat):
            words = translate("{state} is out of the game. The others play on.", state=view.state_name(view.seat))
            ui.text(box.x + box.w / 2, box.y + 192, words, 14, c.second, align="middle", most=box.w - 24)
        place = Box(box.x + box.w / 2 - 120, box.bottom - 74, 240, 48)
        if button(ui, "handover.go", place, translate("I am ready"), "user-round", primary=True, default=True, size=17):
            view.take_seat(state)
