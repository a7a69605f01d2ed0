"""Shared icons, colours and formats for motives, event lanes, crises and votes. Colour is never the only cue."""

from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour, Tint
from sim.gui.number_format import format_number
from sim.narration.positions.motives import label_of

LANE_ICONS = {
    "crises": "triangle-alert", "council": "gavel", "forces": "plane", "membership": "handshake", "offices": "crown",
    "home": "users", "diplomacy": "mail", "other": "message-square",
}  # fmt: skip

CRISIS_ICONS = {
    "aggression": "swords", "border_clash": "crosshair", "unrest": "megaphone", "insurgency": "flame", "terror": "bomb",
    "trafficking": "package", "disaster": "waves", "pressure": "zap",
    "coup": "crown", "atrocities": "siren",
}  # fmt: skip

CHOICE_WORDS = {"yes": "AYE", "no": "NAY", "abstain": "ABSTAIN", "absent": "ABSENT", "barred": "NO VOTE", "none": "OPEN"}


def lane_colour(ui: Ui, lane: str) -> Colour:
    """The colour of a lane of events."""
    c = ui.colours
    return {"crises": c.danger, "council": c.gold, "forces": c.blue, "membership": c.good, "home": c.bad}.get(lane, c.second)


def motive_label(name: str) -> str:
    """Return the translated label of a motive."""
    return translate(label_of(name))


def triangle(ui: Ui, x: float, y: float, radius: float, colour: Tint, mark: str = "!") -> None:
    """A warning triangle around a point."""
    r = radius
    ui.polygon([(x, y - r), (x + r, y + r * 0.72), (x - r, y + r * 0.72)], colour)
    ui.text(x, y - r * 0.72, mark, max(13, r * 1.05), (30, 8, 6), "bold", "middle")


def severity(ui: Ui, share: float) -> Colour:
    """The colour of a danger of 0 to 1."""
    c = ui.colours
    return c.danger if share >= 0.6 else c.gold if share >= 0.3 else c.good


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
