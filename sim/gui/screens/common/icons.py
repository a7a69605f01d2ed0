"""Shared icons, colours and formats for motives, event lanes, crises and votes. Colour is never the only cue."""

from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.number_format import format_number
from sim.narration.positions.motives import label_of

LANE_TONES = {"crises": "danger", "council": "gold", "forces": "blue", "membership": "good", "home": "bad"}
LANE_ICONS = {
    "crises": "triangle-alert", "council": "gavel", "forces": "plane", "membership": "handshake", "offices": "crown",
    "home": "users", "diplomacy": "mail", "other": "message-square",
}  # fmt: skip

CHOICE_WORDS = {"yes": "AYE", "no": "NAY", "abstain": "ABSTAIN", "absent": "ABSENT", "barred": "NO VOTE", "none": "OPEN"}


def motive_label(name: str) -> str:
    """Return the translated label of a motive."""
    return translate(label_of(name))


def signed(value: float, digits: int = 1) -> str:
    """Format a signed number with a true minus sign. A negative value that rounds to zero gets no sign."""
    text = f"{value:+.{digits}f}".replace("-", "−")
    return text[1:] if text.startswith("−") and not text.strip("−0.") else text


def points(change: float) -> str:
    """Format a change in probability as percentage points."""
    return translate_plural("{by} point", "{by} points", round(100 * change), by=signed(100 * change, 0))


def money(million: float) -> str:
    """Format million USD, switching to billions from 1,000."""
    return (
        translate("{n} bn $", n=format_number(million / 1000, 1))
        if abs(million) >= 1000
        else translate("{n} m $", n=format_number(million))
    )


def dollars(million: float) -> str:
    """Format million USD as a price."""
    return (
        translate("${n} bn", n=format_number(million / 1000, 1))
        if million >= 1000
        else translate("${n} m", n=format_number(million))
    )


def men(count: float) -> str:
    """Format a head count."""
    return format_number(count)


def empty(ui: Ui, box: Box, text: str) -> None:
    """Draw a muted placeholder message."""
    ui.middle_text(box, text, 13, ui.colours.third)
