"""The rows in which a panel shows the quantities of a state or an organisation."""

from collections.abc import Callable

import numpy as np

from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.charts import spark
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import bar, explain
from sim.gui.screens.common.panel import Flow
from sim.gui.screens.common.quantity_labels import quantity_name
from sim.narration.names import sentence_case
from sim.rules.world.tables.polity import ORGANISATIONS, SEATS, STATES

MEANINGS = {field.name: field.meaning for field in (*ORGANISATIONS.fields, *STATES.fields, *SEATS.fields)}
BAD = ("engaged", "protest", "outside_patron", "grievance", "arrears", "boycott")
"""Indicators for which a higher value is bad for the alliance."""


def point(ui: Ui, id: str, row: Box, column: str, shown: str) -> None:
    """Give a row the tooltip of what its number means."""
    ui.hit(id, row, focusable=False)
    note = sentence_case(translate(MEANINGS.get(column, column))) + "."
    explain(ui, id, row, lambda: Tip(quantity_name(column), shown, note=note))


def share_row(flow: Flow, panel: str, column: str, value: float, history: Callable[[str], np.ndarray]) -> None:
    """Draw a 0-to-1 indicator with its name, bar, value and two-year sparkline."""
    ui, c = flow.ui, flow.ui.colours
    row = flow.take(22)
    ui.text(row.x, row.y, quantity_name(column), 13, c.second, most=166)
    colour = c.bad if column in BAD else c.good
    bar(ui, Box(row.x + 170, row.y + 8, row.w - 170 - 110, 5), value, colour)
    ui.text(row.right - 66, row.y, f"{100 * value:.0f}", 13, c.text, "bold", "right")
    try:
        past = [float(v) for v in history(column)[-24:]]
    except KeyError:
        past = []
    if len(past) > 1:
        spark(ui, Box(row.right - 56, row.y + 3, 52, 13), [*past, value], colour)
    point(ui, f"{panel}.share.{column}", row, column, f"{100 * value:.0f}")
