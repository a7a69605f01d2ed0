"""The panel beside a tired ally's question: the chance of a new mandate, and where each member stands."""

from sim.game.briefs.war_reports import rounded
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import bar
from sim.gui.number_format import format_number
from sim.gui.screens.scene.war.panels import MARGIN, MOST_ROWS, draw_banner
from sim.gui.screens.scene.war_records import Renewal, War

ROW, DEAD = 48.0, 52.0
"""The height of a member's row, and the width of the column of the dead."""


def draw_coalition(ui: Ui, war: War, renewal: Renewal, room: Box) -> None:
    """Draw the panel from the top of `room` down. The ally that asks is framed."""
    c, x, wide, rows = ui.colours, room.x + MARGIN, room.w - 2 * MARGIN, renewal.members[:MOST_ROWS]
    ui.panel(box := room._replace(h=84.0 + ROW * len(rows)), 10)
    tone = getattr(c, renewal.odds.tone)
    ui.text(x, box.y + 10.0, renewal.odds.text, ui.fitting(renewal.odds.text, 19, wide, "bold", 14), tone, "bold", most=wide)
    bar(ui, Box(x, box.y + 42.0, wide, 6.0), renewal.chance, tone)
    ui.text(x + wide - DEAD, box.y + 56.0, translate("Troops"), 14, c.second, align="right")
    ui.text(x + wide, box.y + 56.0, translate("Dead"), 14, c.second, align="right")
    for line, (ally, stand) in enumerate(rows):
        (name, flag), y, is_asking = war.states[ally.state], box.y + 80.0 + ROW * line, ally.state == renewal.asking
        if is_asking:
            ui.box(Box(x - 8.0, y - 3.0, wide + 16.0, ROW - 2.0), c.bar, 6, c.gold, 1.2)
        draw_banner(ui, flag, x, y + 20.0, c.text)
        troops, dead = (format_number(rounded(n)) if round(n) else "\N{EN DASH}" for n in (ally.troops, ally.dead))
        most = wide - DEAD - 42.0 - ui.text(x + wide - DEAD, y, troops, 16, c.text, "bold", "right")
        ui.text(x + wide, y, dead, 16, c.danger if is_asking and round(ally.dead) else c.text, "bold", "right")
        ui.text(x + 36.0, y, name, ui.fitting(name, 16, most, "bold", 14), c.text, "bold", most=most)
        ui.icon(stand.icon, x + 44.0, y + 30.0, 15, getattr(c, stand.tone), centre=True)
        ui.text(x + 56.0, y + 20.0, stand.label, 15, getattr(c, stand.tone), most=wide - 56.0)
