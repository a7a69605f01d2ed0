"""The handbook's rules of a calendar, in a dialog over the calendar's own screen."""

from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.modal import dialog
from sim.gui.kit.widgets import button
from sim.gui.screens.common.panel import Flow, body
from sim.gui.screens.flow.page_zoom import zoom_of
from sim.gui.screens.inspectors.handbook import calendar_rules
from sim.gui.view_state import View


def rules_dialog(ui: Ui, view: View, _about: object) -> None:
    """Draw the rules in two columns. Closing the dialog leaves the screen below as it was."""
    c, k, rules = ui.colours, zoom_of(ui), calendar_rules(view)
    half, wide = -(-len(rules) // 2), min(1080 * k, ui.screen.w - 16)
    halves, room = (rules[:half], rules[half:]), (wide - 48 - 28 * k) / 2
    high = max(sum(ui.paragraph_height(room, text, 16 * k) + 34 * k + 8 for _, text in shown) for shown in halves)
    with dialog(ui, "rules", translate("Rules"), wide, high + 42 * k + 100, "book-open") as opened:
        inner = opened.inner
        back = Box(inner.right - 240 * k, inner.bottom - 42 * k, 240 * k, 42 * k)
        with body(ui, "rules.text", opened.box, inner.y, back.y - 8) as flow:
            for part, shown in zip(flow.take(0).columns(2, 28 * k), halves, strict=True):
                column = Flow(ui, part.x, part.y, part.w)
                for title, text in shown:
                    column.words(title, 18 * k, c.gold)
                    column.words(text, 16 * k, c.text)
                    column.y += 8 * k
                flow.y = max(flow.y, column.y)
        opened.closed = button(ui, "rules.back", back, translate("Back"), "arrow-left", primary=True, default=True, size=17 * k)
    if opened.closed:
        view.dialog = None
