"""The panels beside a fight: who is coming, both sides' will, and the legend of other front lines."""

from collections.abc import Sequence

from sim.charter.contributions import ANSWER_NO
from sim.game.battles.fight_day import FightDay, Help
from sim.game.briefs.war_reports import rounded
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import bar, explain
from sim.gui.number_format import format_number
from sim.gui.screens.scene.text import draw_text, text_height
from sim.gui.screens.scene.war_records import Advance, War
from sim.theatre.prospects import SPENT
from sim.utils.messages import translatable
from sim.vocab import theatre as words
from sim.vocab.calendar import NEVER

MARGIN, ROW, MOST_ROWS = 16.0, 44.0, 5
ROUTE_ICONS = ("hourglass", "tent", "truck", "plane", "ship")
"""By `contingents.ROUTES`."""
CAVEATS = ("", *translatable(("only guards", "will not fight")))
NOBODY = translatable({
    "unasked": "Nobody has been asked for troops.", "open": "The council has yet to vote.",
    "refused": "The council sends no troops.", "granted": "Troops are voted, but none have set out.",
})  # fmt: skip
CAUSES = translatable({"moved_by_ground": "Ground won and lost", "moved_by_losses": "Losses", "moved_by_allies": "Allies"})


def tone_of(war: War, side: int) -> str:
    """Return the name of a side's colour."""
    return "blue" if side == words.BETWEEN else "good" if side == war.side else "danger"


def draw_banner(ui: Ui, flag: str, x: float, middle: float, tone: Colour) -> None:
    """Draw a small flag, or a sign for those who have none."""
    with ui.clip(Box(x, middle - 10.0, 26.0, 20.0)):
        if flag:
            ui.flag(flag, x, middle - 8.0, 16)
        else:
            ui.icon("users", x + 12.0, middle, 17, tone, centre=True)


def help_words(war: War, day: FightDay, help: Help) -> tuple[str, str]:
    """Return how a state's help stands, and the name of its colour."""
    if help.answer == ANSWER_NO:
        reason = war.refusals.get(help.state)
        return translate("Stays home: {reason}", reason=reason) if reason else translate("Stays home"), "danger"
    if help.arrives == NEVER:
        return translate("Waits for transport"), "gold"
    if help.troops < 1.0:
        return translate("Has left the fight"), "second"
    if any(one.owner == help.state for one in day.waiting):
        return translate("Here, in reserve"), "gold"
    if help.arrives > day.day:
        if day.outcome != words.RUNNING:
            return translate("Too late"), "second"
        text = translate("From {day}", day=format_day(help.arrives, year=False))
    elif rounded(help.there) < rounded(help.troops):
        is_dated = day.day < help.complete < NEVER and not help.caveat and day.outcome == words.RUNNING
        text = translate("All here by {day}", day=format_day(help.complete, year=False)) if is_dated else translate("Arriving")
    else:
        text = translate("Here")
    return (f"{text}, {translate(CAVEATS[help.caveat])}", "gold") if help.caveat else (text, "good")


def draw_panels(ui: Ui, war: War, progress: float, room: Box) -> None:
    """Draw who is coming and both sides' will, from the top of `room` down."""
    day = war.moment(progress)[0]
    _draw_will(ui, war, day, room._replace(y=_draw_help(ui, war, day, room) + 12.0, h=92.0))


def _draw_help(ui: Ui, war: War, day: FightDay, room: Box) -> float:
    """Draw the senders, and return the bottom of their panel."""
    c, x, wide = ui.colours, room.x + MARGIN, room.w - 2 * MARGIN
    more = translate("And {n} more", n=len(day.help) - MOST_ROWS) if len(day.help) > MOST_ROWS else ""
    note = more if day.help else translate(NOBODY[day.answer] if day.outcome == words.RUNNING else "Nobody came.")
    ui.panel(box := room._replace(h=50.0 + ROW * len(day.help[:MOST_ROWS]) + text_height(ui, note, wide, 15.0)), 10)
    heading = translate("Who is coming" if war.side == day.theatre["against"] else "Who is coming for them")
    ui.text(x, box.y + 10.0, heading if day.outcome == words.RUNNING else translate("Allies"), 19, c.gold, "bold", most=wide)
    y = box.y + 40.0
    for help in day.help[:MOST_ROWS]:
        (name, flag), (status, tone) = war.states[help.state], help_words(war, day, help)
        draw_banner(ui, flag, x, y + 20.0, c.text)
        count = ui.text(x + wide, y, format_number(rounded(help.troops)) if help.troops else "", 16, c.text, "bold", "right")
        most = wide - 42.0 - count
        ui.text(x + 36.0, y, name, ui.fitting(name, 16, most, "bold", 14), c.text, "bold", most=most)
        ui.text(x + 36.0, y + 20.0, status, ui.fitting(status, 15, wide - 28.0, least=14), getattr(c, tone), most=wide - 28.0)
        y += ROW
    draw_text(ui, Box(x, y, wide, room.h), note, 15.0, c.second)
    return box.bottom


def _draw_will(ui: Ui, war: War, day: FightDay, box: Box) -> None:
    c, x = ui.colours, box.x + MARGIN
    ui.panel(box, 10)
    ui.text(x, box.y + 9.0, translate("Will to fight"), 15, c.second)
    note = translate("An army without will fights badly. Below the mark, it gives up its attack or breaks.")
    for line, side in enumerate((war.side, 1 - war.side)):
        record, tone, y = day.sides[side], getattr(c, tone_of(war, side)), box.y + 45.0 + 26.0 * line
        level, value = Box(x + 36.0, y - 4.5, box.w - 2 * MARGIN - 68.0, 9.0), f"{100.0 * record['will']:.0f}"
        draw_banner(ui, war.sides[side].flag, x, y, tone)
        bar(ui, level, float(record["will"]), tone)
        ui.text(box.right - MARGIN, y - 10.0, value, 15, c.bad if record["will"] < SPENT else c.text, "bold", "right")
        ui.line(level.x + SPENT * level.w, y - 8.0, level.x + SPENT * level.w, y + 8.0, c.text)
        rows = [TipRow(translate(label), f"{round(100.0 * record[field]):+d}") for field, label in CAUSES.items()]
        tip = Tip(war.sides[side].name, value, rows=rows, note=note)
        ui.hit(id := f"war.will.{side}", level.inset(-8.0), focusable=False, state=f"{tip.title}: {value}")
        explain(ui, id, level, lambda tip=tip: tip)


def draw_legend(ui: Ui, advances: Sequence[Advance], x: float, bottom: float) -> None:
    """Name the other front lines, from `bottom` up."""
    for line, advance in enumerate(reversed([one for one in advances if any(one.gained)]), 1):
        box = Box(x, bottom - 30.0 * line, ui.text_width(advance.label, 15) + 52.0, 26.0)
        ui.box(box, ui.colours.panel, 6)
        for left in (10.0, 19.0, 28.0):
            ui.line(box.x + left, box.centre[1], box.x + left + 6.0, box.centre[1], getattr(ui.colours, advance.tone), 2.5)
        ui.text(box.x + 42.0, box.y + 3.0, advance.label, 15, ui.colours.text)
