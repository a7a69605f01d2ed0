"""The header of the player's screen: its state, the date, and the few gauges that its answers move."""

from functools import partial
from typing import NamedTuple

from sim.game.session import Game
from sim.game.view.calendar_cards import OUTCOME_NAMES
from sim.game.view.meters import METER_NAMES
from sim.game.view.seat import SeatView
from sim.game.view.situation import format_money, format_points
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.flags import flag_code
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import explain
from sim.gui.screens.scene.drawing import EDGE, draw_header
from sim.report.names import sentence_case
from sim.utils.messages import translatable

GAUGES = translatable({
    "security": "What you hold of your country. Your own crisis decides it.",
    "office": "Your hold on power. If it runs out, you fall.",
    "independence": "How free your country is of its patrons.",
    "threat": "The danger of an attack or a rising. Lower is better.",
    "home": "Your standing at home.",
    "trust": "How likely your allies are to send you troops.",
    "influence": "What you can spend on answers this season.",
    "money": "What is left in your treasury.",
})  # fmt: skip
"""What each gauge means."""
TONES = {"security": "good", "office": "gold", "independence": "blue", "threat": "danger", "home": "blue", "trust": "good"}
TITLE, CORNER, WIDEST = 300.0, 120.0, 176.0
"""The room of the state's name, that of the buttons, and the most for a gauge."""


class Gauge(NamedTuple):
    """A reading with its label. One from 0 to 100 has a `level` for its bar."""

    id: str
    label: str
    value: str
    level: float | None = None


class Header(NamedTuple):
    """The player's state with its flag, and its gauges."""

    name: str
    flag: str
    gauges: tuple[Gauge, ...]


def header_of(game: Game, seat: str) -> Header:
    """Return a player's header: the outcomes of its calendar, or else the meters and means of a game with cards."""
    seen, names, gauges = SeatView(game, seat), game.names, []
    if seen.calendar.exists:
        levels = seen.calendar.outcomes()._asdict()
        shown = [*levels][seen.calendar.stage == "open" :]  # security is open until the crisis
        gauges = [Gauge(id, translate(OUTCOME_NAMES[id]), f"{levels[id]:.0f}", levels[id]) for id in shown]
    elif seat in game.cabinets:
        means, unit = seen.situation.resources(), game.cabinets[seat].cash_unit
        gauges = [
            Gauge(id, translate(METER_NAMES[id]), f"{level:.0f}", level) for id, level in seen.situation.shown_meters().items()
        ]
        gauges.append(Gauge("influence", translate("Influence"), format_points(means.shown_influence, names.language)))
        gauges.append(Gauge("money", translate("Money"), format_money(means.money, unit, names.language)))
    name = sentence_case(names.text("states", names.state(seat)))
    return Header(name, flag_code(seat, names.words("flags", seat), game.today), tuple(gauges))


def draw_player(ui: Ui, header: Header, day: int) -> None:
    """Draw the header, without its buttons."""
    draw_header(ui, header.name, format_day(day), TITLE - 50.0, header.flag)
    c, wide = ui.colours, min(WIDEST * len(header.gauges), ui.screen.w - 2 * EDGE - TITLE - CORNER)
    row = Box(ui.screen.w - EDGE - CORNER - wide, 8.0, wide, 40.0)
    for gauge, box in zip(header.gauges, row.columns(len(header.gauges), 18.0) if header.gauges else (), strict=True):
        if gauge.level is None:
            ui.text(box.x, box.y - 2.0, gauge.label, 14, c.second, most=box.w)
            ui.text(box.x, box.y + 16.0, gauge.value, 18, c.text, "bold", most=box.w)
        else:
            room = box.w - ui.text(box.right, box.y - 1.0, gauge.value, 20, c.text, "bold", "right") - 4.0
            ui.text(box.x, box.y + 4.0, gauge.label, ui.fitting(gauge.label, 15, room, least=14), c.second, most=room)
            bar = Box(box.x, box.y + 29.0, box.w, 7.0)
            ui.box(bar, c.raised, 3)
            ui.box(bar._replace(w=max(4.0, bar.w * gauge.level / 100.0)), getattr(c, TONES[gauge.id]), 3)
        ui.hit(id := f"play.gauge.{gauge.id}", box, focusable=False)
        explain(ui, id, box, partial(Tip, gauge.label, gauge.value, note=translate(GAUGES[gauge.id])))
