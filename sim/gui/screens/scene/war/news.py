"""The dispatches of a fight on the screen, and the pace that they give to its days."""

from collections.abc import Sequence

from sim.game.battles.fight_day import FightDay
from sim.game.briefs.dispatches import Dispatch, recap_of
from sim.game.briefs.war_reports import rounded
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.number_format import format_number
from sim.gui.screens.scene.text import draw_text, size_within
from sim.gui.screens.scene.war.panels import tone_of
from sim.gui.screens.scene.war_records import War

BRIEF = 4
"""The most words of a detail that stays beside the account of a fight's end."""
QUIET, MINOR, MAJOR, SHORTEST = 0.25, 1.8, 3.2, 2.4
"""The seconds for a morning without news, with minor and with major news, and the least for all mornings together."""


def pace_of(days: Sequence[FightDay], news: Sequence[Dispatch]) -> tuple[float, ...]:
    """Return the seconds for which each morning stays."""
    quiet = max(QUIET, SHORTEST / len(days))
    return tuple(max([quiet, *(MAJOR if one.is_major else MINOR for one in news if one.morning == day.day)]) for day in days)


def date_words(dispatch: Dispatch) -> str:
    """Return when some news happened."""
    day = format_day(dispatch.day, year=False)
    return day if dispatch.is_exact else translate("By {day}", day=day)


def toll_words(day: FightDay) -> str:
    """Return the dead so far, on a front for each side; "" without any."""
    if day.dead < 1.0:
        return ""
    if not day.is_front:
        return translate("Dead so far: {n}", n=format_number(rounded(day.dead)))
    holder, challenger = (format_number(rounded(dead)) for dead in day.killed)
    civilians = format_number(rounded(float(day.theatre["civilians"])))
    return translate("Dead so far: {n} defending, {m} attacking, {k} civilian", n=holder, m=challenger, k=civilians)


def draw_dispatches(ui: Ui, war: War, progress: float, cells: Sequence[Box]) -> None:
    """Draw the latest news of a moment, one in each cell. A fight's end recalls only its major news."""
    c, today = ui.colours, war.moment(progress)[0].day
    is_end = progress >= 1.0 and war.is_closing
    known = [one for one in (recap_of(war.dispatches) if is_end else war.dispatches) if one.morning <= today][-len(cells) :]
    for one, cell in zip(known, cells, strict=False):
        tone, box = getattr(c, tone_of(war, one.side)), cell.inset(14.0, 8.0)
        ui.box(cell, c.panel, 10, tone if one.morning == known[-1].morning else c.edge, 1.4)
        ui.text(box.x, box.y, date_words(one), 14, c.second)
        size, y = size_within(ui, one.title, box.w, 1, 20.0, "bold", least=15.0), box.y + 20.0
        y += draw_text(ui, box._replace(y=y), one.title, size, tone, "bold")
        if not is_end or one.is_arrival or len(one.detail.split()) <= BRIEF:
            draw_text(ui, box._replace(y=y, h=cell.bottom - y), one.detail, 14.0, c.text)
