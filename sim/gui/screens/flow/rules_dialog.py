"""The handbook's rules of a calendar, in a dialog over the calendar's own screen."""

from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.modal import dialog
from sim.gui.kit.widgets import button
from sim.gui.screens.common.panel import Flow, body
from sim.gui.screens.inspectors.handbook import calendar_rules
from sim.gui.view_state import View


def rules_dialog(ui: Ui, view: View, _about: object) -> None:
    """Draw the rules in two columns. Closing the dialog leaves the screen below as it was."""
    c, rules = ui.colours, calendar_rules(view)
    half, wide = -(-len(rules) // 2), min(1080, ui.screen.w - 16)
    halves, room = (rules[:half], rules[half:]), (wide - 76) / 2
    high = max(sum(ui.paragraph_height(room, text, 16) + 42 for _, text in shown) for shown in halves)
    with dialog(ui, "rules", translate("Rules"), wide, high + 142, "book-open") as opened:
        inner = opened.inner
        back = Box(inner.right - 240, inner.bottom - 42, 240, 42)
        with body(ui, "rules.text", opened.box, inner.y, back.y - 8) as flow:
            for part, shown in zip(flow.take(0).columns(2, 28), halves, strict=True):
                column = Flow(ui, part.x, part.y, part.w)
                for title, text in shown:
                    column.words(title, 18, c.gold)
                    column.words(text, 16, c.text)
                    column.y += 8
                flow.y = max(flow.y, column.y)
        opened.closed = button(ui, "rules.back", back, translate("Back"), "arrow-left", primary=True, default=True, size=17)
    if opened.closed:
        view.dialog = None
