"""The top of the calendar's screen: the title, the three outcomes, and the timeline up to the announced crisis."""

from datetime import date
from functools import partial

import numpy as np

from sim.game.view.calendar import Outcomes, Step
from sim.game.view.calendar_records import ENOUGH
from sim.game.view.situation import format_indicator, localise
from sim.game.view.wars import Wars
from sim.gui.date_format import format_day, format_with_pattern
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.screens.common import calendar_text as text
from sim.gui.screens.summit.agenda import describe_terms
from sim.gui.screens.summit.board import Board
from sim.gui.screens.summit.canvas import Canvas
from sim.gui.view_state import View

OUTCOME_WIDTH, OUTCOME_GAP, CRISIS_WIDTH = 205.0, 32.0, 290.0
LABEL_WIDTH, INDICATOR_WIDTH = 130.0, 190.0
MOST_INDICATORS = 2
"""The indicators that fit beside the title. The map has them all."""


def title_of(board: Board) -> str:
    """Return the screen's title."""
    ahead = [step for step in board.steps if not step.is_past]
    if board.card is not None:
        return board.card.say(board.card.entry.title)
    if board.kind == "visit":
        visits = [step for step in board.steps if step.kind == "visit"]
        return translate("Visit {n} of {all}", n=sum(step.is_past for step in visits) + 1, all=len(visits))
    if board.kind == "call":
        return translate("A pledge is called")
    if board.kind == "phone":
        return translate("The last night")
    if board.kind == "summit":
        return ahead[0].title
    return translate("Calendar") if ahead else translate("The crisis has begun")


def draw_header(canvas: Canvas, view: View, board: Board, title: str, after: Outcomes | None, box: Box) -> None:
    """Draw the title and the expected outcomes. `after` is what the selected answer would make of them."""
    c = canvas.colours
    canvas.fill(Box(0, 0, canvas.page.w, box.bottom), c.bar)
    canvas.fill(Box(0, box.bottom, canvas.page.w, 1), c.line)
    x = box.x + canvas.flag(view.flag(view.seat), box.x, 18, 30) + 14
    left = box.right - 3 * OUTCOME_WIDTH - 2 * OUTCOME_GAP
    wide = left - x - 20
    if board.calendar.stage == "open":  # afterwards the crisis's title needs the room
        wide -= draw_indicators(canvas, view, Box(left - 20 - INDICATOR_WIDTH, 12, INDICATOR_WIDTH, 44))
    canvas.text(Box(x, 10, wide, 28), title, 22, c.text, "bold")
    canvas.text(Box(x, 37, wide, 20), f"{view.state_name(view.seat)} · {format_day(view.game.today)}", 15, c.second)
    for name, cell in zip(text.OUTCOME_WORDS, Box(left, 6, box.right - left, 56).columns(3, OUTCOME_GAP), strict=True):
        draw_outcome(canvas, board, name, after, cell)


def draw_indicators(canvas: Canvas, view: View, box: Box) -> float:
    """Draw the scenario's first indicators, and return the width that they take."""
    c, names, shown = canvas.colours, view.game.names, view.seen.situation.indicators()[:MOST_INDICATORS]
    for number, indicator in enumerate(shown):
        row = Box(box.x, box.y + number * box.h / MOST_INDICATORS, box.w, box.h / MOST_INDICATORS)
        label, value = localise(names, indicator.entry.label), format_indicator(names, indicator)
        used = canvas.text(row, value, 16, c.bad if indicator.is_low else c.text, "bold", "right")
        canvas.text(row._replace(w=row.w - used - 8), label, 14, c.second, align="right")
        tell = partial(Tip, label, value, note=localise(names, indicator.entry.text))
        canvas.hit(f"summit.indicator.{indicator.name}", row, f"{label} {value}", tell=tell, focusable=False)
    return box.w if shown else 0.0


def draw_outcome(canvas: Canvas, board: Board, name: str, after: Outcomes | None, box: Box) -> None:
    """Draw one outcome with its bar. The part that is pledged is dimmed."""
    c, expected, owed = canvas.colours, board.readings.expected, board.pledged.get(name, 0.0)
    label, shown, hue = translate(text.OUTCOME_WORDS[name]), text.UNKNOWN, getattr(c, text.OUTCOME_HUES[name])
    track, ink = Box(box.x, box.y + 28, box.w, 5), c.text
    canvas.box(track, c.pressed, 2.5)
    if expected is not None:
        value = getattr(expected, name)
        ink = c.bad if min(value, getattr(after or expected, name)) < ENOUGH else c.text
        shown = text.format_points(value, getattr(after or expected, name))
        canvas.box(track._replace(w=box.w * value / 100), mix_colours(c.bar, hue, 0.45), 2.5)
        canvas.box(track._replace(w=box.w * max(0.0, value - owed) / 100), hue, 2.5)
    canvas.fill(Box(box.x + box.w * ENOUGH / 100 - 1, track.y - 3, 2, track.h + 6), c.text)
    used = canvas.text(box._replace(h=26), shown, 22, ink, "bold", "right")
    canvas.text(Box(box.x, box.y + 3, box.w - used - 6, 24), label, 16, c.text)
    note = translate("expected, after the crisis") if board.calendar.stage != "closed" else ""
    if name != "security" and board.calendar.stage == "open":
        note = translate("pledges may cost {n}", n=round(owed)) if owed else translate("none of it is pledged")
        if name == "office" and (stakes := board.readings.stakes) is not None:
            defeat = round(stakes.alone.office_lost)
            note = translate("pledged {n}; without troops −{defeat}", n=round(owed), defeat=defeat)
            note = note if owed else translate("without troops, expect −{n}", n=defeat)
    canvas.text(Box(box.x, box.y + 35, box.w, 18), note, 14, c.second)
    canvas.hit(f"summit.{name}", box, f"{label} {shown}", tell=partial(text.outcome_tip, board.calendar, board.readings, name))


def draw_timeline(canvas: Canvas, view: View, board: Board, box: Box) -> None:
    """Draw the steps at equal distances, the occasions of owed pledges, and the announced crisis."""
    if board.is_night:
        draw_night(canvas, board, box)
        return
    c, today, steps = canvas.colours, view.game.today, [step for step in board.steps if step.kind != "phone"]
    start, end, y = box.x + 36, box.right - CRISIS_WIDTH, box.y + 28
    ordinals = [step.day.toordinal() for step in steps]
    places = [*np.linspace(start, end, len(steps) + 1)[:-2], end - 8]  # most calls fall into the last gap, so it is twice as wide

    def place(day: date) -> float:
        return float(np.interp(day.toordinal(), ordinals, places))

    canvas.fill(Box(start, y - 1, end - start, 2), c.edge)
    canvas.fill(Box(start, y - 1, place(today) - start, 2), c.gold)
    for ask in board.asks:
        for number, day in enumerate(ask.occasions if ask.status == "owed" else ()):
            canvas.disc(place(day), y - 18, 4.5, c.violet, 1.6)
            tell = partial(Tip, translate("May be called"), format_day(day), note=board.calendar.say(ask.entry.title))
            canvas.hit(f"summit.occasion.{ask.id}.{number}", Box(place(day) - 6, y - 24, 12, 12), "", tell=tell, focusable=False)
    if days := [day for ask in board.asks if ask.status == "owed" for day in ask.occasions]:
        x = place(min(days)) - 9
        if x - LABEL_WIDTH > box.x:
            canvas.text(Box(x - LABEL_WIDTH, y - 26, LABEL_WIDTH, 15), translate("may be called"), 12, c.violet, align="right")
    room = min(LABEL_WIDTH, (end - start) / len(steps)) - 3
    for step in steps[:-1]:
        x, is_now = place(step.day), board.kind == step.kind and step == next(one for one in steps if not one.is_past)
        draw_step(canvas, step, is_now, x, y, room)
        tell = partial(step_tip, board, step)
        canvas.hit(f"summit.step.{step.kind}.{step.day}", Box(x - 11, y - 8, 22, 20), "", tell=tell, focusable=False)
    if board.calendar.entry.last_night is not None:
        title, label = translate("The last night"), Box(end - 1.4 * room - 4, y + 13, 1.4 * room, 18)
        note = translate("Each ally's mind then shifts by chance. You make two telephone calls, and so does the rival.")
        canvas.disc(places[-1], y, 5, c.blue)
        canvas.text(label, title, 15, c.blue, align="right")
        canvas.text(label._replace(y=y + 30, h=16), translate("minds may change"), 13, c.third, align="right")
        canvas.hit("summit.night", label, "", tell=partial(Tip, title, note=note), focusable=False)
    if board.kind in ("", "call", "card"):
        canvas.disc(place(today), y, 7, c.violet if board.kind else c.gold)
    draw_crisis(canvas, board, Box(end, box.y + 6, CRISIS_WIDTH, box.h - 12))


def draw_night(canvas: Canvas, board: Board, box: Box) -> None:
    """Draw the scene of the last night in the place of the timeline."""
    canvas.scene("night", Box(0, box.y, canvas.page.w, box.h - 4), 0.45)
    words = Box(box.x, box.y + 12, box.w - CRISIS_WIDTH - 30, box.h - 22)
    story, left = board.calendar.say(board.calendar.entry.last_night), board.steps_left("phone")
    if left == 1:
        story = translate("It is past midnight. There is time for one more telephone call.")
    elif not left:
        story = translate("Dawn is near, and the time for calls is over.")
    canvas.paragraph(words, story, 19, canvas.colours.text, "medium")
    draw_crisis(canvas, board, Box(box.right - CRISIS_WIDTH, box.y + 4, CRISIS_WIDTH, box.h - 12))


def labels_of(step: Step) -> tuple[str, str]:
    """Return the name and the date of a visit or a summit."""
    return translate(text.STEP_WORDS[step.kind]), format_with_pattern(step.day, "LLL y")


def draw_step(canvas: Canvas, step: Step, is_now: bool, x: float, y: float, room: float) -> None:
    """Draw a visit as a dot and a summit as a diamond. The name and day are written below if there is room."""
    c = canvas.colours
    hue = c.gold if is_now else mix_colours(c.panel, c.gold, 0.55) if step.is_past else c.text
    if is_now:
        canvas.disc(x, y, 15, mix_colours(c.panel, c.gold, 0.22))
    canvas.diamond(x, y, 11, hue) if step.kind == "summit" else canvas.disc(x, y, 7.5 if is_now else 5, hue)
    name, when = labels_of(step)
    when = translate("today") if is_now else when
    ink, weight = c.gold if is_now else c.third if step.is_past else c.text, "bold" if step.kind == "summit" else "regular"
    if canvas.width(name, 11, weight) <= room:
        canvas.text(Box(x - room / 2, y + 13, room, 18), name, 15, ink, weight, "middle")
        if canvas.width(when, 11) <= room:
            canvas.text(Box(x - room / 2, y + 30, room, 16), when, 13, c.third, align="middle")


def step_tip(board: Board, step: Step) -> Tip:
    """Return the tooltip of a visit or a summit. That of the next summit has its agenda."""
    is_next = step == next((one for one in board.steps if one.kind == "summit" and not one.is_past), None)
    motions = (f"{board.calendar.say(motion.title)}. {describe_terms(board, motion)}" for motion in board.agenda if is_next)
    return Tip(step.title or labels_of(step)[0], format_day(step.day), note="\n".join(motions))


def draw_crisis(canvas: Canvas, board: Board, box: Box) -> None:
    """Draw the warning of the crisis, with what allied troops would change."""
    c, calendar, stakes, inner = canvas.colours, board.calendar, board.readings.stakes, box.inset(14, 8)
    canvas.box(box, mix_colours(c.panel, c.danger, 0.13), 7, c.danger)
    title, rows = calendar.say(calendar.entry.crisis.title), []
    canvas.text(inner._replace(h=inner.h / 2), title, 18, mix_colours(c.danger, c.text, 0.25), "bold")
    words = text.UNKNOWN if calendar.stage == "open" else translate("The crisis has begun")
    if stakes is not None:
        alone, helped = round(stakes.alone.security), round(stakes.helped.security)
        words = translate("Security {alone} alone, {helped} with allied troops", alone=alone, helped=helped)
        days = (board.steps[-1].day - calendar.game.today).days
        rows.append(TipRow(translate_plural("in {n} day", "in {n} days", days)))
    canvas.text(Box(inner.x, inner.centre[1], inner.w, inner.h / 2), words, 15, c.text)
    note = translate("The game ends with this crisis.")
    if Wars(calendar.game, calendar.seat).voting_rule().spares_abstainers:
        note += " " + translate("If the allies differ, only those that vote yes send troops.")
    note += " " + translate("Both figures rehearse the fight with today's armies and losses, and with the allies who would come.")
    note += " " + translate("They do not count on a call-up of all reserves, which costs office.")
    canvas.hit("summit.crisis", box, title, tell=partial(Tip, title, rows=rows, note=note), focusable=False)
