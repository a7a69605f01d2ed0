"""What has changed between two decisions without the player's doing."""

from datetime import date
from typing import NamedTuple

from sim.gui.i18n import translate
from sim.gui.screens.common.calendar_readings import Readings
from sim.gui.screens.common.calendar_text import format_shift
from sim.gui.screens.summit.board import Board
from sim.gui.view_state import View

NOTABLE_DRIFT = 0.04


class LastSeen(NamedTuple):
    """The day of the last answer, and the forecasts after it."""

    day: date
    readings: Readings


def describe_meanwhile(view: View, board: Board, last: LastSeen) -> str:
    """Name the pledges that were not called on their occasion, and say how the ruling has drifted; "" if there is no news."""
    asks, before, now, parts = board.calendar.uncalled_since(last.day), last.readings.ruling, board.readings.ruling, []
    if asks:
        states = ", ".join(dict.fromkeys(view.state_name(ask.entry.holder) for ask in asks))
        parts.append(translate("An occasion has passed without a call from: {states}.", states=states))
    if before is not None and now is not None and abs(now - before) >= NOTABLE_DRIFT:
        shift = format_shift(before, now)
        if board.is_night:
            parts.append(translate("Now that the crisis is real, the allies have thought again: {shift}.", shift=shift))
        else:
            parts.append(translate("The allies' own wars and quarrels have moved the ruling: {shift}.", shift=shift))
    return " ".join(parts)
