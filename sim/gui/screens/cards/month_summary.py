"""The box next to the month's cards: time left and last month's results."""

from datetime import date
from functools import partial
from typing import TYPE_CHECKING

from sim.game.cards.ledger import CardResult
from sim.game.review.alternatives import play_on_from_deal
from sim.game.view.meters import METER_NAMES, MeterChange
from sim.game.view.situation import describe_result
from sim.gui.date_format import format_day, month_name
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button, explain
from sim.gui.screens.cards.front_line import fronts
from sim.gui.screens.cards.goal_result import fallen_due
from sim.gui.screens.cards.protocols import TableControls
from sim.gui.screens.cards.results import asked_for, changes_colour, result_words, went_well
from sim.gui.screens.common.card_text import format_meter_changes
from sim.gui.screens.common.cause_text import ICONS, change_tip, colour_of, count_cause_rows, fit_causes, grave_meters
from sim.gui.screens.common.icons import signed
from sim.gui.screens.common.meter_tooltips import risk_words
from sim.vocab.cards import LEFT

if TYPE_CHECKING:
    from sim.game.cards.cabinet import Cabinet


WARNING_WORDS = {
    "home": "Your risk of losing office within a year is {risk}.",
    "threat": "Your risk of war or a rising, counting present fighting, is {risk}.",
}


LEVEL_MEANINGS = {
    "threat": "the risk of invasion or a rising: keep it low",
    "home": "your hold on power: keep it high",
    "trust": "the chance that allies defend you: keep it high",
}  # fmt: skip
"""Explanations of the three meters for new players."""
CALENDAR_MEANINGS = {"trust": "help in a surprise attack, not the announced one"}
"""The explanations that differ beside a calendar, whose crisis has a chance of its own."""


def is_first(cabinet: "Cabinet") -> bool:
    """Return whether the game has just begun, so that there are no results to report yet."""
    return len(cabinet.ledger.past) == 1 and not recent(cabinet)


def recent(cabinet: "Cabinet") -> list[CardResult]:
    """Return the results of answers since the start of last month."""
    ledger = cabinet.ledger
    return [one for one in ledger.told if one.day >= ledger.past[-1][0] - 31 and one.part != LEFT]


def lines_in(ui: Ui, words: str, room: float, weight: str = "regular") -> list[str]:
    """Wrap a sentence to at most two lines."""
    return ui.lines_within(2, words, room, 13, weight)  # the caller shrinks a line that is slightly too long


def warnings(cabinet: "Cabinet") -> list[str]:
    """Return a warning for each meter that stands for a grave risk."""
    grave = {} if cabinet.ledger.is_recorded else grave_meters(cabinet.ledger.levels)
    return [translate(WARNING_WORDS[level], risk=risk_words(points)) for level, points in grave.items()]


def shown_changes(table: TableControls) -> list[MeterChange]:
    """Return last month's changes of the meters while the cards are on the table."""
    return table.seen.situation.meter_changes() if table.covers and not table.is_dealing else []


def month_height(table: TableControls, ui: Ui, width: float) -> float:
    """Return the height that the month box needs."""
    cabinet, room = table.cabinet, width - 60.0
    lines = len(fallen_due(cabinet)) + min(2, len(table.seen.situation.debts()))
    result_lines = sum(1 + len(lines_in(ui, result_words(table.view, one), room)) for one in recent(cabinet))
    lines += len(LEVEL_MEANINGS) if is_first(cabinet) else max(1, result_lines)
    lines += sum(len(lines_in(ui, one, room, "medium")) for one in warnings(cabinet))
    lines += sum(len(lines_in(ui, one, room)) for one in fronts(table.view))
    return (188.0 if table.covers else 62.0) + 22 * (lines + sum(map(count_cause_rows, shown_changes(table))))


def month_box(table: TableControls, ui: Ui, box: Box) -> None:
    """Draw the time left for cards, last month's results and the button that starts the month."""
    c, cabinet, today = ui.colours, table.cabinet, table.view.game.today
    ledger, situation, inner = cabinet.ledger, table.seen.situation, box.inset(18, 14)
    ui.panel(box._replace(h=box.h - 62 if table.covers else box.h), 8)
    ui.block("table.month", box)
    ui.icon("calendar-days", inner.x, inner.y + 1, 17, c.gold)
    ui.text(inner.x + 26, inner.y, month_name(today).upper(), 14, c.gold, "bold", spacing=1.4)
    y = inner.y + 28
    if table.covers:
        left = sum(name not in ledger.settled for name in ledger.hand)
        words = (
            (translate("This day is in the past.") if table.view.game.is_past else "")
            or (translate("Your ministers are preparing …") if not ledger.is_dealt else "")
            or (translate_plural("{n} matter needs you.", "{n} matters need you.", left) if left else "")
            or translate("Everything is settled.")
        )
        ui.text(inner.x, y, words, 20, c.text, "bold", most=inner.w)
        if box.h > 150:
            hint = translate("Your ministers settle the rest as shown on the cards.") if left else ""
            ui.text(inner.x, y + 28, hint, 14, c.second, most=inner.w)
        y += 56
    room = int(((box.bottom - 62 if table.covers else box.bottom) - 12 - y) // 22)
    for ended in fallen_due(cabinet)[:room]:
        colour = c.gold if ended.is_won else c.danger
        ui.icon("star" if ended.is_won else "x", inner.x, y + 3, 14, colour)
        ui.text(inner.x + 24, y, describe_result(table.view.game.names, ended), 14, colour, most=inner.w - 24)
        y, room = y + 22, room - 1
    for warning in warnings(cabinet)[: max(0, room)]:
        ui.icon("triangle-alert", inner.x, y + 3, 14, c.danger)
        for line in lines_in(ui, warning, inner.w - 24, "medium"):
            ui.text(
                inner.x + 24, y, line, ui.fitting(line, 14, inner.w - 24, "medium", 12), c.danger, "medium", most=inner.w - 24
            )
            y, room = y + 22, room - 1
    for owed in sorted(situation.debts(), key=lambda deal: deal.due)[: min(2, max(0, room - 1))]:
        ui.icon("signature", inner.x, y + 3, 14, c.gold)
        until = ui.text(inner.right, y, format_day(owed.due, False), 13, c.third, align="right")
        wide = inner.w - 34 - until
        ui.text(inner.x + 24, y, owed.text, ui.fitting(owed.text, 14, wide, least=11), c.second, most=wide)
        y, room = y + 22, room - 1
    for front in fronts(table.view) if room > 1 else ():
        ui.icon("swords", inner.x, y + 3, 14, c.danger)
        for line in lines_in(ui, front, inner.w - 24):
            ui.text(inner.x + 24, y, line, ui.fitting(line, 14, inner.w - 24, least=12), c.text, most=inner.w - 24)
            y, room = y + 22, room - 1
    results = recent(cabinet)
    changes = shown_changes(table)[: max(0, room)]
    needs = {id(one): len(lines_in(ui, result_words(table.view, one), inner.w - 24)) for one in results}
    spare = room - len(changes) - sum(needs.values()) - len(results)  # results of answers take priority over causes
    is_titled = spare >= 0  # omit the answers' titles if space is short
    spare += 0 if is_titled else len(results)
    for moved in changes:
        hue = colour_of(ui, moved)
        ui.icon(ICONS[moved.level], inner.x, y + 3, 14, hue)
        name = f"{translate(METER_NAMES[moved.level])} {signed(moved.by, 0)}"
        used = ui.text(inner.x + 24, y, name, 14, hue, "medium")
        beside = inner.w - 34 - used
        written = fit_causes(ui, moved, beside, 14, min(count_cause_rows(moved), 1 + max(0, spare)))
        for line in written:
            ui.text(inner.x + 32 + used, y, line, ui.fitting(line, 14, beside, least=12), c.second, most=beside)
            y += 22
        row = Box(inner.x, y - 22 * len(written), inner.w, 22.0 * len(written))
        ui.hit(f"table.moved.{moved.level}", row, focusable=False)
        explain(ui, f"table.moved.{moved.level}", row, partial(change_tip, moved, translate("in a month")))
        room, spare = room - len(written), spare - len(written) + 1
    for one in reversed(results):
        rows = needs[id(one)] + is_titled
        if rows > room:
            break  # omit an older result instead of truncating it
        draw_result(table, ui, one, Box(inner.x, y, inner.w, 22.0 * rows), is_titled)
        y, room = y + 22 * rows, room - rows
    if is_first(cabinet) and room >= len(LEVEL_MEANINGS):
        y = meanings(ui, tuple(situation.shown_meters()), Box(inner.x, y, inner.w, 0), table.seen.calendar.exists)
    elif not results and room > 0:
        coming = ledger.due and translate_plural("{n} result is pending.", "{n} results are pending.", len(ledger.due))
        ui.text(inner.x, y, coming or translate("No recent results."), 14, c.third, most=inner.w)
    if table.covers:
        start = Box(box.x, box.bottom - 52, box.w, 50)
        if table.view.game.is_past:
            if button(ui, "table.again", start, translate("Play on from here"), "git-branch", size=16):
                play_on_from_deal(table.view.game, table.view.game.day)
            return
        why = "" if ledger.is_dealt else translate("the cards are being dealt")
        words = translate("Start {month}", month=month_name(today))
        if table.is_asked(ui):
            words = translate("Start {month} without an answer?", month=month_name(today))
        done = ledger.is_dealt and all(name in ledger.settled for name in ledger.hand)  # nothing is left to do
        if button(ui, "table.start", start, words, "play", action="", reason=why, primary=done, size=16):
            table.start_month()
        ui.text(start.right - 10, start.bottom - 19, ui.hint("pause"), 12, c.dark if done else c.third, "medium", "right")


def meanings(ui: Ui, meters: tuple[str, ...], box: Box, has_calendar: bool) -> float:
    """Draw a one-line explanation of each meter. Return the y coordinate below."""
    y, explanations = box.y, LEVEL_MEANINGS | (CALENDAR_MEANINGS if has_calendar else {})
    for level in meters:
        ui.icon(ICONS[level], box.x, y + 3, 14, ui.colours.second)
        used = ui.text(box.x + 24, y, translate(METER_NAMES[level]), 14, ui.colours.text, "medium")
        words, room = translate(explanations[level]), box.w - 34 - used
        ui.text(box.x + 32 + used, y, words, ui.fitting(words, 14, room, least=12), ui.colours.second, most=room)
        y += 22
    return y


def draw_result(table: TableControls, ui: Ui, one: CardResult, box: Box, is_titled: bool) -> None:
    """Draw an answer's result, preceded by its title and meter changes if `is_titled`."""
    c, good, y = ui.colours, went_well(one), box.y
    ui.icon("check" if good else "x", box.x, y + 3, 14, c.good if good else c.bad)
    if is_titled:
        moves = format_meter_changes(one.moves, one.season)
        used = ui.text(box.right, y, moves, 13, changes_colour(ui, one), align="right") if moves else 0
        room, answer = box.w - 34 - used, asked_for(table.cabinet, one)
        ui.text(box.x + 24, y, answer, ui.fitting(answer, 14, room, "medium", 12), c.second, "medium", most=room)
        y += 20
    words = result_words(table.view, one)
    for line in lines_in(ui, words, box.w - 24):
        ui.text(box.x + 24, y, line, ui.fitting(line, 14, box.w - 24, "regular", 12), c.text, most=box.w - 24)
        y += 20
    id = f"table.outcome.{box.y:.0f}"  # a card can have several results on one day, such as two offers
    ui.hit(id, box, focusable=False)
    explain(ui, id, box, partial(result_tip, table.cabinet, one, result_words(table.view, one, one.title), words))


def result_tip(cabinet: "Cabinet", one: CardResult, title: str, words: str) -> Tip:
    """Return a tooltip with a card's result and its meter changes."""
    note = " ".join(filter(None, (words, format_meter_changes(one.moves, one.season))))
    return Tip(title, format_day(date.fromordinal(one.day), False), note=note)
