"""Shared icons, colours and formats for motives, event lanes, crises and votes. Colour is never the only cue."""

from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour, Tint, mix_colours
from sim.gui.number_format import format_number
from sim.report.positions.motives import label_of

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


def choice_colour(ui: Ui, choice: str) -> Colour:
    """The colour of a choice."""
    c = ui.colours
    return {"yes": c.good, "no": c.bad, "abstain": c.gold}.get(choice, c.third)


def pill(ui: Ui, x: float, y: float, choice: str, wide: float = 92, known: bool = False) -> None:
    """Draw a vote as a labelled pill with a distinct shape for each choice. `known` means that the vote is cast."""
    c = ui.colours
    colour = choice_colour(ui, choice)
    ui.box((x, y, wide, 22), mix_colours(c.panel, colour, 0.42 if known else 0.2), 11, colour)
    if choice == "yes":
        ui.circle(x + 12, y + 11, 7, colour)
        ui.icon("check", x + 12, y + 11, 11, (10, 18, 24), centre=True)
    elif choice == "no":
        ui.box((x + 5, y + 4, 14, 14), colour, 2)
        ui.icon("x", x + 12, y + 11, 11, (10, 18, 24), centre=True)
    elif choice == "abstain":
        ui.polygon([(x + 12, y + 3), (x + 20, y + 11), (x + 12, y + 19), (x + 4, y + 11)], colour)
        ui.icon("minus", x + 12, y + 11, 11, (10, 18, 24), centre=True)
    else:
        ui.circle(x + 12, y + 11, 7, colour, 1.4)
        ui.icon("snowflake" if choice == "barred" else "minus", x + 12, y + 11, 9, c.second, centre=True)
    ui.text(
        x + 25,
        y + 2,
        translate(CHOICE_WORDS.get(choice, choice)),
        13,
        colour if choice in ("yes", "no", "abstain") else c.second,
        "bold",
    )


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
