"""A card on the table: its speaker, stakes, cost and what ministers do if it is ignored."""

import re
from datetime import date

from sim.game.cards.hand import DealtCard
from sim.game.view.cards import describe_cost_if_left
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.portraits import draw_face
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.widgets import button
from sim.gui.screens.cards.protocols import TableControls
from sim.gui.screens.common.card_text import flag_of, matter_of, price_ranges, speaker_face, speaker_of

LOW = 400.0
"""Height below which a card has a small portrait, to leave space for its text."""
STORY = 2
"""Minimum lines for a card's story. The cost is dropped to make space for them."""


def draw_card(ui: Ui, table: TableControls, card: DealtCard, box: Box, place: int) -> None:
    """Draw one card."""
    c, cabinet = ui.colours, table.cabinet
    up, done = place == table.raised, card.settled is not None
    matter, hue = matter_of(ui, cabinet, card)
    if done:
        hue = mix_colours(hue, c.line, 0.6)
    hit = ui.hit(f"table.card.{place}", box, text=card.say(card.entry.title), state="on" if up else "", group="table.cards")
    ui.panel(box, 10, 255, c.gold if up else mix_colours(c.line, hue, 0.3))
    face = 80 if box.h >= LOW else 52
    beside, head = box.x + face + 28, Box(box.x + 1.5, box.y + 1.5, box.w - 3, 84)
    for step in range(28):
        inset = max(0.0, 8.0 - 3.2 * step)  # the corners are round
        row = (head.x + inset, head.y + step * 3, head.w - 2 * inset, 3)
        ui.fill(row, mix_colours(c.panel, hue, 0.34 * (1 - step / 28)))
    draw_face(ui, speaker_face(table.view, card), hue, box.x + 13, box.y + 12, face, flag_of(table.view, card))
    if ui.text_width(matter.upper(), 13, "bold") + 1.2 * len(matter) > box.right - beside - 14:
        matter = matter.partition(" · ")[0]  # the date is also shown with the goals
    ui.text(beside, box.y + 14, matter.upper(), 13, hue, "bold", spacing=1.2, most=box.right - beside - 14)
    for nth, line in enumerate(ui.lines_of(speaker_of(table.view, card), box.right - beside - 12, 14)[:2]):
        ui.text(beside, box.y + 34 + 18 * nth, line, 14, c.second, most=box.right - beside - 10)
    ui.circle(box.right - 4, box.y + 4, 15, c.gold if up else c.pressed)
    ui.text(box.right - 4, box.y - 6, str(place + 1), 15, c.dark if up else c.text, "bold", "middle")
    inner = Box(box.x + 17, box.y + face + 26, box.w - 34, box.h - face - 26)
    title = card.say(card.entry.title)
    size = ui.fitting(title, 20, inner.w, "bold", 17)
    for line in ui.lines_of(title, inner.w, size, "bold")[:2]:
        ui.text(inner.x, inner.y, line, size, c.text if not done else c.second, "bold", most=inner.w + 4)
        inner = inner._replace(y=inner.y + 24)
    foot = box.bottom - 62
    if done:
        settled(ui, table, card, inner._replace(y=inner.y + 10))
    else:
        open_card(ui, table, card, inner._replace(y=inner.y + 6, h=foot - inner.y - 6))
    words = translate("See the options")
    spot = Box(inner.x, foot + 6, inner.w, 42)
    icon = "message-square" if up else ""
    size = ui.fitting(words, 15, spot.w - (40 if up else 16), "bold", 12)
    if not done and button(ui, f"table.open.{place}", spot, words, icon, primary=up, default=up, size=size):
        table.raised = place
        table.event.open(card)
    ui.focus_ring(f"table.card.{place}", box, 10)
    if hit.clicked and not done:
        if up or hit.double:
            table.event.open(card)
        table.raised = place


def open_card(ui: Ui, table: TableControls, card: DealtCard, box: Box) -> None:
    """Draw an unanswered card's text. If space is short, the cost is dropped first and the story is truncated."""
    c, y = ui.colours, box.y
    step = ui.line_height(15)
    left = ui.lines_of(whole_sentences(ui, left_words(table, card), box.w, 2), box.w, 14)[:2]
    stake = ui.lines_of(card.say(card.entry.stake), box.w - 22, 15, "medium")[:2]
    story, priced = card.say(card.entry.text), True
    room = box.bottom - y - 34.0 - 24 - 20 * len(left) - step * len(stake)
    if room < STORY * step:
        priced, room = False, room + 24
    if room < STORY * step and len(stake) > 1:
        stake, room = [" ".join(stake)], room + step
    if room < step and len(left) > 1:
        left, room = left[:1], room + 20
    for line in fit_story(ui, story, box.w, max(0, int(room // step))):
        ui.text(box.x, y, line, 15, c.second, most=box.w + 2)
        y += step
    y += 8
    ui.icon("target", box.x, y + 2, 16, c.gold)
    for line in stake:
        ui.text(box.x + 22, y, line, 15, c.text, "medium", most=box.w - 20)
        y += step
    y += 4
    if priced:
        x = box.x
        for icon, words in price_ranges(card):
            if x + 22 + ui.text_width(words, 14) <= box.right + 2:
                ui.icon(icon, x, y + 2, 14, c.second)
                x += 40 + ui.text(x + 22, y, words, 14, c.second)
    y = box.bottom - 24 - 20 * len(left)
    ui.line(box.x, y, box.right, y)
    ui.text(box.x, y + 4, translate("If you ignore it"), 13, c.third, most=box.w)
    for line in left:
        y += 20
        ui.text(box.x, y + 3, line, 14, c.second, most=box.w + 6)


def left_words(table: TableControls, card: DealtCard) -> str:
    """Describe the result of ignoring a card, with the numbers first so that they survive truncation."""
    cost = describe_cost_if_left(card, table.view.game.names.language)
    return ". ".join(filter(None, (cost, card.say(card.entry.leave.says))))


def settled(ui: Ui, table: TableControls, card: DealtCard, box: Box) -> None:
    """Draw the answer given to a card, and its result or due date."""
    c, act = ui.colours, card.settled
    if act is None:
        return
    answer = card.entry.answers.get(act.answer)
    said = answer.title if answer is not None else card.entry.leave.says
    ui.icon("check", box.x, box.y + 2, 16, c.good)
    ui.text(box.x + 24, box.y, translate("You chose") if answer is not None else translate("Your ministers"), 13, c.third)
    y = box.y + 20 + ui.paragraph(Box(box.x + 24, box.y + 20, box.w - 24, 60), card.say(said), 16, c.text, "medium")
    due = next((one for one in table.cabinet.ledger.due if one.act.card == card.name), None)
    result = next((one for one in reversed(table.cabinet.ledger.told) if one.card == card.name), None)
    if due is not None:
        words = translate("You will know by {day}.", day=format_day(date.fromordinal(due.day), False))
        ui.text(box.x + 24, y + 8, words, 14, c.second, most=box.w - 24)
    elif result is not None:
        ui.paragraph(Box(box.x + 24, y + 8, box.w - 24, 80), card.say(result.text), 14, c.second)


def fit_story(ui: Ui, story: str, width: float, room: int) -> list[str]:
    """Fit a story into `room` lines: whole sentences if they fill over half of them, otherwise truncated."""
    whole = ui.lines_of(whole_sentences(ui, story, width, room), width, 15)
    lines = ui.lines_of(story, width, 15)
    if len(lines) <= room or 2 * len(whole) > room:
        return whole
    return ui.lines_within(room, story, width, 15) if room else []


def whole_sentences(ui: Ui, text: str, width: float, room: int) -> str:
    """Return the leading whole sentences of a text that fit in `room` lines."""
    sentences = re.split(r"(?<=[.!?…]) ", text)
    fits = [n for n in range(len(sentences) + 1) if len(ui.lines_of(" ".join(sentences[:n]), width, 15)) <= room]
    return " ".join(sentences[: max(fits, default=0)])
