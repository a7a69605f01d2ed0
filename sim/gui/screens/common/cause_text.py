"""Explanations of changes in the Threat, Home and Trust meters, for the monthly summary, the top bar and the chart."""

from collections.abc import Iterable

from sim.game.view.meters import METER_NAMES, MeterChange
from sim.gui.i18n import translate, translate_term
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.screens.common.icons import signed
from sim.orders.meter_readings import Meters

ICONS = {"threat": "flame", "home": "house", "trust": "handshake"}
GRAVE = 75.0
"""Threat, or 100 less Home, from which the player is warned. It is a yearly risk of one in four."""


def grave_meters(levels: Meters) -> dict[str, float]:
    """Return the points of risk of Threat and Home, by meter, where they call for a warning."""
    return {level: points for level, points in (("home", 100.0 - levels.home), ("threat", levels.threat)) if points >= GRAVE}


def fit_causes(ui: Ui, change: MeterChange, room: float, size: float, most: int = 1) -> list[str]:
    """Return as many causes of a change as fit in `most` lines of width `room`, with the remainder."""
    for count in range(len(change.causes), 1, -1):
        lines = ui.lines_of(format_causes(change.shares(count)), room, size)
        if len(lines) <= most:
            return lines
    return ui.lines_within(most, format_causes(change.shares(1)), room, size)


def change_tip(change: MeterChange, period: str) -> Tip:
    """Return a tooltip with all causes of a change. `period` labels their total."""
    rows = [TipRow(translate_term(label), signed(by, 0)) for label, by in change.shares()]
    return Tip(translate(METER_NAMES[change.level]), translate("what changed it"), rows, total=(period, signed(change.by, 0)))


def format_causes(shares: Iterable[tuple[str, int]]) -> str:
    """Format causes and their contributions as one line."""
    return ", ".join(f"{translate_term(label)} {signed(by, 0)}" for label, by in shares)


def colour_of(ui: Ui, moved: MeterChange) -> Colour:
    """The colour of a change."""
    return ui.colours.good if moved.is_good else ui.colours.bad
