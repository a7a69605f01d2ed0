"""The top bar's statistics in a start with a calendar: the three outcomes and the chance of the ruling."""

from collections.abc import Callable
from dataclasses import replace
from functools import partial

from sim.gui.i18n import translate
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.screens.common import calendar_text as text
from sim.gui.screens.common.calendar_readings import read_calendar
from sim.gui.screens.hud.stats import Stat
from sim.gui.view_state import View

ICONS = {"security": "shield", "office": "crown", "independence": "flag"}
METERS = {"security": "threat", "office": "home", "ruling": "trust"}
"""The meter that each statistic's tooltip also shows."""


def calendar_stats(ui: Ui, view: View, usual: list[Stat]) -> list[Stat]:
    """Return the outcomes and the ruling, followed by the resources among the `usual` statistics. A click opens the scene."""
    calendar, readings, by_id = view.seen.calendar, read_calendar(view), {stat.id: stat for stat in usual}

    def stat(id: str, name: str, icon: str, colour: Colour, shown: str, tell: Callable[[], Tip]) -> Stat:
        tell = partial(with_meter, tell, by_id.get(METERS.get(id, "")))
        return Stat(id, name, icon, colour, 0.0, shown, [], 0, True, tell, go=view.open_next_decision)

    row = [
        stat(
            name, translate(words), ICONS[name], getattr(ui.colours, text.OUTCOME_HUES[name]),
            text.format_outcome(readings, name), partial(text.outcome_tip, calendar, readings, name),
        )
        for name, words in text.OUTCOME_WORDS.items()
    ]  # fmt: skip
    name, shown = translate("Ruling"), text.format_ruling(readings)
    tell = partial(Tip, name, shown, note=f"{text.describe_ruling(calendar, readings)}: {shown}.")
    row.append(stat("ruling", name, "gavel", ui.colours.violet, shown, tell))
    return [*row, *(one for one in usual if one.id in ("influence", "treasury"))]


def with_meter(tell: Callable[[], Tip], meter: Stat | None) -> Tip:
    """Return a tooltip with a further row for a meter, which opens that meter's own tooltip."""
    tip = tell()
    return replace(tip, rows=[*tip.rows, TipRow(meter.name, meter.shown, icon=meter.icon, tip=meter.tell)]) if meter else tip
