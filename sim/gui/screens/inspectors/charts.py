"""Charts: a quantity over time with its forecast as a fan."""

from datetime import date
from typing import NamedTuple

import numpy as np

from sim.game.core.monthly_samples import STATE_COLUMNS
from sim.game.view.situation import FORECAST_RUNS
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.charts import Span, axis, fan, line_chart, span_of
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour
from sim.gui.kit.widgets import choice_chip, drop_down
from sim.gui.number_format import format_number
from sim.gui.screens.common.icons import empty
from sim.gui.screens.common.quantity_labels import is_shown
from sim.gui.screens.inspectors.ledger import wide_head, widened
from sim.gui.view_state import View

LINES: tuple[Colour, ...] = (
    (96, 164, 232), (236, 190, 84), (72, 186, 172), (240, 132, 72), (190, 150, 214), (226, 233, 240), (150, 200, 110),
    (238, 110, 130),
)  # fmt: skip
"""Line colours. Each line is also labelled at its end."""
MOST = len(LINES)


class ChartQuantity(NamedTuple):
    """Something that is drawn over time."""

    column: str
    title: str
    of: str
    """`world`, `organisation` or `state`."""
    factor: float = 100.0


QUANTITIES: tuple[ChartQuantity, ...] = (
    ChartQuantity("cohesion", "Cohesion", "organisation"),
    ChartQuantity("credibility", "Credibility", "organisation"),
    ChartQuantity("interoperability", "Interoperability", "organisation"),
    ChartQuantity("tension", "Tension", "world"),
    ChartQuantity("members", "Members", "world", 1.0),
    ChartQuantity("crises", "Open crises", "world", 1.0),
    ChartQuantity("stability", "Stability", "state"),
    ChartQuantity("readiness", "Readiness", "state"),
    ChartQuantity("opinion", "Opinion of the alliance", "state"),
    ChartQuantity("grievance", "Resentment", "state"),
    ChartQuantity("reputation", "Reputation", "state"),
    ChartQuantity("legitimacy", "Legitimacy", "state"),
    ChartQuantity("influence", "Influence", "state", 1.0),
    ChartQuantity("treasury", "Treasury, m $", "state", 1.0),
    ChartQuantity("troops_abroad", "Troops abroad", "state", 1.0),
)


def charts_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the charts."""
    box = widened(ui, box)
    y = wide_head(ui, view, box, "chart-line", translate("Charts"))
    quantities = [quantity for quantity in QUANTITIES if quantity.of != "state" or is_shown(view, quantity.column)]
    choice = min(stored_selection(ui, "charts.what"), len(quantities) - 1)
    area = Box(box.x + 16, y + 44, box.w - 32, box.bottom - y - 56)
    over_time(ui, view, area, quantities[choice])
    titles = [translate(quantity.title) for quantity in quantities]
    ui.memory["charts.what"] = drop_down(ui, "charts.what", Box(box.right - 276, y, 260, 30), titles, choice)


def stored_selection(ui: Ui, key: str) -> int:
    """Return a stored selection index, or 0."""
    found = ui.memory.get(key, 0)
    return found if isinstance(found, int) else 0


def over_time(ui: Ui, view: View, area: Box, what: ChartQuantity) -> None:
    """Draw the history so far as lines, and the forecast as a fan."""
    shown = subjects(ui, view, area, what)
    top = 32.0 if what.of == "state" else 6.0
    chart = Box(area.x + 52, area.y + top, area.w - 52 - 150, area.h - top - 28)
    lines = [(name, colour, series(view, what, of)) for of, name, colour in shown]
    ahead = [forecast(view, what, of) for of, _, _ in shown]
    values = [value for _, _, (_, found) in lines for value in found]
    values += [float(value) for found in ahead if found is not None for value in found[1][[0, 4]].ravel()]
    if not values or not any(len(found) > 1 for _, _, (_, found) in lines):
        empty(ui, chart, translate("The chart starts in the second month."))
        return
    up = span_of(values)
    up = Span(max(0.0, up.low), up.high)
    last = max([view.game.day + 30, *(int(found[0][-1]) for found in ahead if found is not None)])
    across = Span(float(view.game.first_day), float(last))
    axis(ui, chart, up)
    years(ui, chart, across)
    now = chart.x + across.share(view.game.day) * chart.w
    ui.fill((now, chart.y, chart.right - now, chart.h), (26, 40, 56, 100))
    ends: list[float] = []
    high = 34.0 if any(found is not None for found in ahead) else 17.0
    if high > 17.0:
        words = translate("likely range, from {n} simulations", n=FORECAST_RUNS)
        ui.text(chart.right, chart.y + 2, words, 13, ui.colours.third, align="right")
    for (name, colour, (days, found)), coming in zip(lines, ahead, strict=True):
        if coming is not None and len(coming[0]) > 1:
            quantiles = coming[1].tolist()
            bands = [(quantiles[0], quantiles[4]), (quantiles[1], quantiles[3])]
            fan(ui, chart, across, up, coming[0].tolist(), bands, quantiles[2], colour)
        line_chart(ui, chart, across, up, days, found, colour)
        end = found[-1] if coming is None else float(coming[1][2][-1])
        y = chart.bottom - min(1.0, max(0.0, up.share(end))) * chart.h - 9
        while any(abs(y - other) < high for other in ends):
            y += high if y < chart.y + chart.h / 2 else -high
        ends.append(y)
        ui.fill((chart.right + 8, y + 8, 10, 2), colour)
        figure = format_number(found[-1])
        ui.text(chart.right + 22, y, f"{name}  {figure}", 13, colour, "medium", most=126)
        if coming is not None:
            low, middle, upper = (format_number(float(coming[1][place][-1])) for place in (0, 2, 4))
            words = translate("then {middle} ({low}–{high})", middle=middle, low=low, high=upper)
            ui.text(chart.right + 22, y + 16, words, 13, ui.colours.second, most=126)
    ui.fill((now - 1, chart.y, 2, chart.h), ui.colours.gold)


def subjects(ui: Ui, view: View, area: Box, what: ChartQuantity) -> list[tuple[str | None, str, Colour]]:
    """Return the series to draw: the organisation, the world, or the states selected with chips."""
    if what.of == "organisation":
        return [(view.focus, translate(what.title), LINES[0])]
    if what.of == "world":
        return [(None, translate(what.title), LINES[0])]
    members = list(view.snapshot.members())
    there = [code for code in view.game.names.states if not view.absent(code)]
    first = [code for code in there if code == view.seat] + [code for code in members if code != view.seat]
    memory = ui.memory.setdefault("charts.states", tuple(first[:4]))
    on = list(memory) if isinstance(memory, tuple) else []
    x = area.x
    for code in [*first, *(code for code in there if code not in first)]:
        if x > area.right - 80:
            break
        pressed, wide = choice_chip(ui, f"charts.{code}", x, area.y, view.state_name(code), code in on)
        if pressed:
            on = [other for other in on if other != code] if code in on else [*on, code][-MOST:]
        x += wide + 6
    ui.memory["charts.states"] = tuple(on)
    return [(code, view.state_name(code), LINES[place % MOST]) for place, code in enumerate(on)]


def series(view: View, what: ChartQuantity, of: str | None) -> tuple[list[float], list[float]]:
    """Days and values up to today."""
    history, names, snapshot = view.game.history, view.game.names, view.snapshot
    days = [float(day) for day in history.days]
    if what.of == "world" or of is None:
        return days, (history.world(what.column) * what.factor).tolist()
    if what.of == "organisation":
        past = history.organisation(what.column, names.organisation(of)) * what.factor
        return [*days, float(view.game.day)], [*past.tolist(), snapshot.organisation(what.column, of) * what.factor]
    past = history.state(what.column, names.state(of)) * what.factor
    today = snapshot.state(what.column, of) if what.column in STATE_COLUMNS else snapshot.seat(what.column, of)
    return [*days, float(view.game.day)], [*past.tolist(), today * what.factor]


def forecast(view: View, what: ChartQuantity, of: str | None) -> tuple[np.ndarray, np.ndarray] | None:
    """Return the forecast's days and quantiles, or None until enough rollouts have finished."""
    if view.game.is_over or view.game.day >= view.game.last_day - 1:
        return None
    ticket = view.seen.council.watch()
    if ticket.progress < 0.08:
        return None

    def read() -> tuple[np.ndarray, np.ndarray]:
        found = ticket.so_far().fan(what.column, of)
        return np.asarray(found.days, float), np.asarray(found.quantiles) * what.factor

    return view.read(("chart", what.column, of, round(ticket.progress, 1)), read)


def years(ui: Ui, chart: Box, across: Span) -> None:
    """Draw the year axis."""
    first, last = date.fromordinal(int(across.low)).year, date.fromordinal(int(across.high)).year
    step = next((step for step in (1, 2, 5, 10, 20, 50) if (last - first) / step * 50 < chart.w), 100)
    for year in range(first - first % step + step, last + 1, step):
        x = chart.x + across.share(date(year, 1, 1).toordinal()) * chart.w
        ui.line(x, chart.y, x, chart.bottom, (30, 43, 57))
        ui.text(x, chart.bottom + 5, str(year), 13, ui.colours.third, align="middle")
