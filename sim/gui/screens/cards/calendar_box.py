"""The box that takes the place of the goals in a start with a calendar, whose goals are the outcomes in the top bar."""

from functools import partial

from sim.game.view.meters import METER_NAMES
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import button, explain
from sim.gui.screens.common.calendar_text import describe_next_step
from sim.gui.screens.common.meter_tooltips import meter_tip
from sim.gui.view_state import CALENDAR, View

HEIGHT = 164.0


def calendar_box(ui: Ui, view: View, box: Box) -> None:
    """Draw the next step, the button that opens the calendar, and the three meters, for which the top bar has no room."""
    c, inner, calendar, situation = ui.colours, box.inset(18, 14), view.seen.calendar, view.seen.situation
    ui.panel(box, 8)
    ui.block("table.aims", box)
    warning = calendar.say(calendar.entry.crisis.title)
    ui.text(inner.x, inner.y, warning, ui.fitting(warning, 16, inner.w, "bold"), c.danger, "bold", most=inner.w)
    ui.text(inner.x, inner.y + 23, describe_next_step(calendar), 15, c.text, most=inner.w)
    meters = situation.shown_meters()
    cells = zip(meters.items(), Box(inner.x, inner.y + 52, inner.w, 40).columns(len(meters), 8), strict=True)
    for (level, value), cell in cells if calendar.stage == "open" else ():  # in the crisis, only the outcomes count
        name = translate(METER_NAMES[level])
        ui.text(cell.x, cell.y, name, 13, c.second, most=cell.w)
        ui.text(cell.x, cell.y + 15, f"{value:.0f}", 18, c.text, "bold")
        ui.hit(f"table.meter.{level}", cell, text=f"{name} {value:.0f}")
        explain(ui, f"table.meter.{level}", cell, partial(meter_tip, situation, level))
        ui.focus_ring(f"table.meter.{level}", cell)
    words = f"{translate('Calendar')} ({ui.hint(CALENDAR)})"
    if button(ui, "table.calendar", Box(inner.x, inner.bottom - 36, inner.w, 36), words, "calendar-days", primary=True):
        view.wish = CALENDAR
