"""The strip below the top bar that shows a scenario's own indicators, such as convoys or fuel."""

from functools import partial

from sim.game.core.story_readings import Indicator
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import explain
from sim.gui.number_format import format_number
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.view_state import View

STRIP = 30.0
"""The strip's height."""
GAP = 28.0


def indicators_of(view: View) -> tuple[Indicator, ...]:
    """Return the indicators that the player at the screen sees today."""
    return view.read("indicators", lambda: view.game.indicators(view.seat or "")) if view.game.scenario.indicators else ()


def amount_words(value: float) -> str:
    """Format a number, with one decimal if it is small and not whole."""
    return format_number(value, 1 if abs(value) < 100.0 and round(value, 1) != round(value) else 0)


def value_words(one: Indicator) -> str:
    """Format an indicator's value with its total and unit."""
    if one.is_truth:
        return translate("yes") if one.value else translate("no")
    total = "" if one.out_of is None else f" / {amount_words(one.out_of)}"
    return f"{amount_words(one.value)}{total} {scenario_text(one.entry.unit) if one.entry.unit else ''}".strip()


def indicator_tip(one: Indicator) -> Tip:
    """Explain an indicator in the scenario's words."""
    return Tip(scenario_text(one.entry.label), value_words(one), note=scenario_text(one.entry.text) if one.entry.text else "")


def indicator_strip(ui: Ui, view: View, box: Box) -> None:
    """Draw the indicators side by side, centred. Labels are shortened if they do not fit."""
    c = ui.colours
    ui.fill((box.x, box.y, box.w, box.h), c.panel)
    ui.fill((box.x, box.bottom - 1, box.w, 1), c.edge)
    ui.block("indicators", box)
    shown = [(one, scenario_text(one.entry.label), value_words(one)) for one in indicators_of(view)]
    widths = [ui.text_width(label, 13) + 8 + ui.text_width(value, 15, "bold") for _, label, value in shown]
    most = box.w if sum(widths) + GAP * len(shown) <= box.w else box.w / len(shown) - GAP
    widths = [min(most, width) for width in widths]
    x = box.x + (box.w - sum(widths) - GAP * (len(shown) - 1)) / 2
    for (one, label, value), width in zip(shown, widths, strict=True):
        room = min(ui.text_width(value, 15, "bold"), 0.7 * width if width == most else width)
        ui.text(x, box.y + 6, label, 13, c.second, most=width - room - 7)
        ui.text(x + width - room, box.y + 4, value, 15, c.danger if one.is_low else c.text, "bold", most=room + 1)
        cell, id = Box(x - 8, box.y + 2, width + 16, box.h - 5), f"indicator.{one.name}"
        ui.hit(id, cell, text=f"{label} {value}")
        explain(ui, id, cell, partial(indicator_tip, one))
        ui.focus_ring(id, cell)
        x += width + GAP
