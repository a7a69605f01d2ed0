"""A monthly chart of Threat, Home and Trust, with the largest changes and their causes."""

from datetime import date
from typing import NamedTuple

from sim.game.cards.cabinet import Cabinet
from sim.game.view.meters import METER_NAMES, MeterChange
from sim.game.view.situation import (
    Situation,
)
from sim.gui.date_format import format_month
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.charts import Span, axis, line_chart
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour
from sim.gui.screens.common.cause_text import ICONS, colour_of, fit_causes
from sim.gui.screens.common.icons import empty, signed
from sim.gui.view_state import View
from sim.vocab.cards import LEVELS

STEPS, ROW, APART = 5, 27.0, 2
"""Number of changes listed, their row height, and the minimum months between two changes of the same meter."""
HUES = {"threat": "bad", "home": "blue", "trust": "good"}


class MeterJump(NamedTuple):
    """A large monthly change in a meter."""

    month: int
    moved: MeterChange


def steps(situation: Situation, cabinet: Cabinet) -> list[MeterJump]:
    """The largest steps of the game so far, by month."""
    past, found = cabinet.ledger.past, list[tuple[int, int]]()
    sizes = {
        (month, place): abs(round(past[month][1][place]) - round(past[month - 1][1][place]))
        for month in range(1, len(past)) for place in range(len(LEVELS))
    }  # fmt: skip
    for month, place in sorted(filter(sizes.get, sizes), key=lambda step: -sizes[step]):
        if len(found) < STEPS and not any(level == place and abs(other - month) < APART for other, level in found):
            found.append((month, place))
    # Only these months are explained, because each needs two checkpoints.
    return [
        MeterJump(month, moved) for month, place in sorted(found) for moved in situation.meter_changes(month)
        if moved.level == LEVELS[place]
    ]  # fmt: skip


def levels_over_time(ui: Ui, view: View, cabinet: Cabinet, area: Box) -> None:
    """Draw the three meters, number each large change, and list the causes below."""
    c, ledger = ui.colours, cabinet.ledger
    if len(ledger.past) < 2:
        empty(ui, area, translate("The chart starts in the second month."))
        return
    changes = steps(Situation(view.game, cabinet.state), cabinet)
    chart = Box(area.x + 52, area.y + 6, area.w - 52 - 120, area.h - 44 - ROW * len(changes))
    days = [float(day) for day, _ in ledger.past]
    across, up = Span(days[0], max(days[-1], float(view.game.day))), Span(0.0, 100.0)
    axis(ui, chart, up)
    for place, level in enumerate(LEVELS):
        hue: Colour = getattr(c, HUES[level])
        values = [levels[place] for _, levels in ledger.past]
        line_chart(ui, chart, across, up, [*days, float(view.game.day)], [*values, ledger.levels[place]], hue)
        y = chart.bottom - up.share(ledger.levels[place]) * chart.h - 9
        ui.icon(ICONS[level], chart.right + 8, y + 2, 14, hue)
        ui.text(chart.right + 28, y, f"{translate(METER_NAMES[level])} {ledger.levels[place]:.0f}", 14, hue, "medium")
    for share in (0.0, 0.5, 1.0):
        day = date.fromordinal(round(across.low + share * (across.high - across.low)))
        align = "left" if share == 0.0 else "right" if share == 1.0 else "middle"
        ui.text(chart.x + share * chart.w, chart.bottom + 5, format_month(day), 13, c.third, align=align)
    for number, step in enumerate(changes, 1):
        moved, (first, levels) = step.moved, ledger.past[step.month]
        x = chart.x + across.share(float(first)) * chart.w
        y = chart.bottom - up.share(levels[LEVELS.index(moved.level)]) * chart.h
        hue = getattr(c, HUES[moved.level])
        ui.circle(x, y, 10, hue)
        ui.text(x, y - 9, str(number), 13, c.dark, "bold", "middle")
        y = chart.bottom + 34 + ROW * (number - 1)
        ui.circle(area.x + 12, y + 10, 10, hue)
        ui.text(area.x + 12, y + 1, str(number), 13, c.dark, "bold", "middle")
        when = ui.text(area.x + 32, y, format_month(date.fromordinal(first)), 14, c.third)
        name = f"{translate(METER_NAMES[moved.level])} {signed(moved.by, 0)}"
        used = ui.text(area.x + 44 + when, y, name, 14, colour_of(ui, moved), "medium")
        room = area.w - 60 - when - used
        ui.text(area.x + 56 + when + used, y, fit_causes(ui, moved, room, 14)[0], 14, c.second, most=room)
