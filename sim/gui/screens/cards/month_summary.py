"""The box next to the month's cards: time left and last month's results."""

from datetime import date
from functools import partial
from typing import TYPE_CHECKING

from sim.game.cards.collapse import CollapseThreshold, Deadline, deadlines, warnings
from sim.game.cards.ledger import SEASON, CardResult
from sim.gui.date_format import format_day, month_name
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import button, explain
from sim.gui.screens.cards.front_line import fronts
from sim.gui.screens.cards.goal_result import fallen_due
from sim.gui.screens.cards.protocols import TableControls
from sim.gui.screens.cards.results import asked_for, result_words, went_well
from sim.gui.screens.common.card_text import (
    LEVEL_WORDS,
    format_meter_changes,
    is_worn,
    scenario_text,
    worn_words,
)
from sim.gui.screens.common.cause_text import ICONS, MeterChange, colour_of, last_month
from sim.gui.screens.common.icons import signed
from sim.gui.screens.common.objective_text import goal_text
from sim.vocab.cards import LEFT
from sim.vocab.number_format import percent

if TYPE_CHECKING:
    from sim.game.cards.cabinet import Cabinet


BRINK_WORDS = {
    "threat": "If Threat is {line} or more at the start of a month, the army will demand power.",
    "home": "If Home is {line} or less at the start of a month, you face a confidence vote.",
    "trust": "If Trust is {line} or less at the start of a month, your allies meet without you.",
    "money": "You spent all of last month's money. Do so again and wages go unpaid.",
    "alone": "If Trust is {line} or less at the start of a month, other states will shun you.",
}  # fmt: skip
"""Warnings for a meter near its collapse threshold (`sim.game.cards.collapse`). `alone` replaces `trust` after leaving the
alliance."""
DEADLINE_WORDS = {
    "threat": "Get Threat below {line} by {day}, or the army takes power.",
    "home": "Get Home above {line} by {day}, or you are voted out.",
    "trust": "Get Trust above {line} by {day}, or you are replaced.",
}  # fmt: skip
"""Deadline messages for a meter that has crossed its threshold."""


def deadline_words(one: Deadline) -> str:
    """Return the message on when a meter must recover to prevent the government's fall."""
    return translate(DEADLINE_WORDS[one.brink.level], line=f"{one.brink.at:.0f}", day=format_day(one.day, False))


LEVEL_MEANINGS = {
    "threat": "the danger you face: keep it low",
    "home": "your hold on the country: keep it high",
    "trust": "what your allies think of you: keep it high",
}  # fmt: skip
"""Explanations of the three meters for new players."""


def is_first(cabinet: "Cabinet") -> bool:
    """Return whether the game has just begun, so that there are no results to report yet."""
    return len(cabinet.ledger.past) == 1 and not recent(cabinet)


def recent(cabinet: "Cabinet") -> list[CardResult]:
    """Return the results of answers since the start of last month."""
    ledger = cabinet.ledger
    return [one for one in ledger.told if one.day >= ledger.past[-1][0] - 31 and one.part != LEFT]


def season_ends(today: date) -> str:
    """Return the formatted day on which the season's influence expires and is renewed."""
    month = today.year * 12 + today.month - 1 + SEASON - today.month % SEASON
    return format_day(date(month // 12, month % 12 + 1, 1), False)


def lines_in(ui: Ui, words: str, room: float, weight: str = "regular") -> list[str]:
    """Wrap a sentence to at most two lines."""
    return ui.lines_within(2, words, room, 13, weight)  # the caller shrinks a line that is slightly too long


def warning_words(cabinet: "Cabinet", brink: CollapseThreshold) -> str:
    """Return the warning for a meter near its threshold."""
    is_alone = brink.level == "trust" and cabinet.past.left
    return translate(BRINK_WORDS["alone" if is_alone else brink.level], line=f"{brink.at:.0f}")


def month_height(table: TableControls, ui: Ui, width: float) -> float:
    """Return the height that the month box needs."""
    cabinet, room = table.cabinet, width - 60.0
    ledger = cabinet.ledger
    lines = len(fallen_due(cabinet)) + min(2, len(ledger.promises))
    told = sum(1 + len(lines_in(ui, result_words(table.view, one), room)) for one in recent(cabinet))
    lines += len(LEVEL_MEANINGS) if is_first(cabinet) else max(1, told)
    lines += sum(len(lines_in(ui, warning_words(cabinet, one), room, "medium")) for one in warnings(ledger))
    lines += len(deadlines(ledger, table.view.game.today)) + sum(len(lines_in(ui, one, room)) for one in fronts(table.view))
    return 188.0 + 22 * (lines + sum(moved.rows for moved in last_month(cabinet))) if table.covers else 62.0 + 22 * lines


def month_box(table: TableControls, ui: Ui, box: Box) -> None:
    """Draw the time left for cards, last month's results and the button that starts the month."""
    c, cabinet, today = ui.colours, table.cabinet, table.view.game.today
    ledger, inner = cabinet.ledger, box.inset(18, 14)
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
        is_last = any(one.day.toordinal() - today.toordinal() <= 31 for one in deadlines(ledger, today))
        if is_last:
            headline = translate("It may be your last month in office.")
            ui.text(inner.x, y, headline, ui.fitting(headline, 20, inner.w, "bold", 14), c.danger, "bold", most=inner.w)
            ui.text(inner.x, y + 28, words, 14, c.text, "medium", most=inner.w)
        else:
            ui.text(inner.x, y, words, 20, c.text, "bold", most=inner.w)
        if box.h > 150 and not is_last:
            rest = translate("Your ministers settle the rest as shown on the cards.") if left else ""
            ui.text(inner.x, y + 28, rest, 14, c.second, most=inner.w)
        y += 56
    for deadline in deadlines(ledger, today):
        words = deadline_words(deadline)
        ui.fill((inner.x - 6, y - 1, inner.w + 12, 21), mix_colours(c.panel, c.danger, 0.35))
        ui.icon("crown", inner.x, y + 2, 15, c.danger)
        ui.text(inner.x + 24, y, words, ui.fitting(words, 14, inner.w - 24, "bold", 11), c.text, "bold", most=inner.w - 24)
        y += 22
    room = int(((box.bottom - 62 if table.covers else box.bottom) - 12 - y) // 22)
    for ended in fallen_due(cabinet)[:room]:
        title, won = goal_text(table.view.game, ended, ended.title), ended.is_won
        colour = c.gold if won else c.danger
        ui.icon("star" if won else "x", inner.x, y + 3, 14, colour)
        ui.text(
            inner.x + 24,
            y,
            translate("Goal reached: {what}", what=title) if won else translate("Goal missed: {what}", what=title),
            14,
            colour,
            most=inner.w - 24,
        )
        y, room = y + 22, room - 1
    for brink in warnings(ledger)[: max(0, room)]:
        ui.icon("triangle-alert", inner.x, y + 3, 14, c.danger)
        for line in lines_in(ui, warning_words(cabinet, brink), inner.w - 24, "medium"):
            ui.text(
                inner.x + 24, y, line, ui.fitting(line, 14, inner.w - 24, "medium", 12), c.danger, "medium", most=inner.w - 24
            )
            y, room = y + 22, room - 1
    for owed in sorted(ledger.promises, key=lambda one: one.day)[: min(2, max(0, room - 1))]:
        ui.icon("signature", inner.x, y + 3, 14, c.gold)
        until = ui.text(inner.right, y, format_day(date.fromordinal(owed.day), False), 13, c.third, align="right")
        words = translate("{state}: {what}", state=table.view.state_name(owed.to), what=scenario_text(owed.what))
        ui.text(inner.x + 24, y, words, 14, c.second, most=inner.w - 34 - until)
        y, room = y + 22, room - 1
    for front in fronts(table.view) if room > 1 else ():
        ui.icon("swords", inner.x, y + 3, 14, c.danger)
        for line in lines_in(ui, front, inner.w - 24):
            ui.text(inner.x + 24, y, line, ui.fitting(line, 14, inner.w - 24, least=12), c.text, most=inner.w - 24)
            y, room = y + 22, room - 1
    told = recent(cabinet)
    changes = last_month(cabinet)[: max(0, room)] if table.covers else []
    needs = {id(one): len(lines_in(ui, result_words(table.view, one), inner.w - 24)) for one in told}
    spare = room - len(changes) - sum(needs.values()) - len(told)  # results of answers take priority over causes
    is_titled = spare >= 0  # omit the answers' titles if space is short
    spare += 0 if is_titled else len(told)
    for moved in changes:
        hue = colour_of(ui, moved)
        ui.icon(ICONS[moved.level], inner.x, y + 3, 14, hue)
        name = f"{translate(LEVEL_WORDS[moved.level])} {signed(moved.by, 0)}"
        used = ui.text(inner.x + 24, y, name, 14, hue, "medium")
        beside = inner.w - 34 - used
        written = moved.why_in(ui, beside, 14, min(moved.rows, 1 + max(0, spare)))
        for line in written:
            ui.text(inner.x + 32 + used, y, line, ui.fitting(line, 14, beside, least=12), c.second, most=beside)
            y += 22
        row = Box(inner.x, y - 22 * len(written), inner.w, 22.0 * len(written))
        ui.hit(f"table.moved.{moved.level}", row, focusable=False)
        explain(ui, f"table.moved.{moved.level}", row, partial(moved_tip, moved))
        room, spare = room - len(written), spare - len(written) + 1
    for one in reversed(told):
        rows = needs[id(one)] + is_titled
        if rows > room:
            break  # omit an older result instead of truncating it
        told_rows(table, ui, one, Box(inner.x, y, inner.w, 22.0 * rows), is_titled)
        y, room = y + 22 * rows, room - rows
    if is_first(cabinet) and room >= len(LEVEL_MEANINGS):
        y = meanings(ui, Box(inner.x, y, inner.w, 0))
    elif not told and room > 0:
        coming = ledger.due and translate_plural("{n} result is pending.", "{n} results are pending.", len(ledger.due))
        ui.text(inner.x, y, coming or translate("Your answers have no results yet."), 14, c.third, most=inner.w)
    if table.covers:
        start = Box(box.x, box.bottom - 52, box.w, 50)
        if table.view.game.is_past:
            if button(ui, "table.again", start, translate("Play on from here"), "git-branch", size=16):
                cabinet.play_on(table.view.game.day)
            return
        why = "" if ledger.is_dealt else translate("the cards are being dealt")
        words = translate("Start {month}", month=month_name(today))
        if table.is_asked(ui):
            words = translate("Start {month} without an answer?", month=month_name(today))
        done = ledger.is_dealt and all(name in ledger.settled for name in ledger.hand)  # nothing is left to do
        if button(ui, "table.start", start, words, "play", action="", reason=why, primary=done, size=16):
            table.start_month()
        ui.text(start.right - 10, start.bottom - 19, ui.hint("pause"), 12, c.third, "medium", "right")


def meanings(ui: Ui, box: Box) -> float:
    """Draw a one-line explanation of each meter. Return the y coordinate below."""
    y = box.y
    for level, meaning in LEVEL_MEANINGS.items():
        ui.icon(ICONS[level], box.x, y + 3, 14, ui.colours.second)
        used = ui.text(box.x + 24, y, translate(LEVEL_WORDS[level]), 14, ui.colours.text, "medium")
        words, room = translate(meaning), box.w - 34 - used
        ui.text(box.x + 32 + used, y, words, ui.fitting(words, 14, room, least=12), ui.colours.second, most=room)
        y += 22
    return y


def told_rows(table: TableControls, ui: Ui, one: CardResult, box: Box, is_titled: bool) -> None:
    """Draw an answer's result, preceded by its title and meter changes if `is_titled`."""
    c, good, y = ui.colours, went_well(one), box.y
    hue = c.good if good else c.bad
    ui.icon("check" if good else "x", box.x, y + 3, 14, hue)
    if is_titled:
        moves = format_meter_changes(one.moves, one.season) + (f" · {percent(one.worth)}" if is_worn(one) else "")
        used = ui.text(box.right, y, moves, 13, hue, align="right") if moves else 0
        room, answer = box.w - 34 - used, asked_for(table.cabinet, one)
        ui.text(box.x + 24, y, answer, ui.fitting(answer, 14, room, "medium", 12), c.second, "medium", most=room)
        y += 20
    words = result_words(table.view, one)
    for line in lines_in(ui, words, box.w - 24):
        ui.text(box.x + 24, y, line, ui.fitting(line, 14, box.w - 24, "regular", 12), c.text, most=box.w - 24)
        y += 20
    id = f"table.told.{one.card}.{one.day}"
    ui.hit(id, box, focusable=False)
    explain(ui, id, box, partial(told_tip, table.cabinet, one, result_words(table.view, one, one.title), words))


def told_tip(cabinet: "Cabinet", one: CardResult, title: str, words: str) -> Tip:
    """Return a tooltip with a card's result, its meter changes, and any reduction for repeating an answer."""
    why = worn_words(cabinet, one.like, one.worth) if is_worn(one) and one.like else ""
    note = " ".join(filter(None, (words, format_meter_changes(one.moves, one.season), why)))
    return Tip(title, format_day(date.fromordinal(one.day), False), note=note)


def moved_tip(moved: MeterChange) -> Tip:
    """Return a tooltip with all causes of a meter's monthly change."""
    rows = [TipRow(words, signed(by, 0)) for words, by in moved.shares()]
    return Tip(
        translate(LEVEL_WORDS[moved.level]),
        translate("what changed it"),
        rows,
        total=(translate("in a month"), signed(moved.by, 0)),
    )
