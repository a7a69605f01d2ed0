"""The history drawer: one list of a game's events, votes, orders and branches, in which every row can rewind to its day."""

from collections.abc import Callable, Iterator
from datetime import date
from functools import partial
from typing import NamedTuple

from sim.game.review.alternatives import decisions_in
from sim.game.review.branch_comparison import branch_events
from sim.game.review.scoring import changes
from sim.gui.date_format import format_with_pattern, short_day
from sim.gui.i18n import translate, translate_citation, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Hit, Ui
from sim.gui.kit.lists import virtual_list
from sim.gui.kit.textfield import text_field
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button, choice_chip, explain
from sim.gui.screens.common.decision_text import order_words
from sim.gui.screens.common.icons import LANE_ICONS, LANE_TONES, empty
from sim.gui.screens.common.panel import head
from sim.gui.screens.common.vote_count import title_of, verdict_label, verdict_title
from sim.gui.view_state import View
from sim.narration.events import COUNTED, ChronicleEvent
from sim.utils.language.messages import translatable

LINES, LINE, GAP, FOOT = 2, 17.0, 5.0, 46.0
"""The lines of an entry, the height of each, the room between two entries, and that of the controls below the list."""


class Entry(NamedTuple):
    """A row of the history, with what pressing it does. The names of its `states` lead to their panels."""

    day: int
    icon: str
    tone: str
    text: str
    press: Callable[[], None]
    states: tuple[str, ...] = ()


def _events(view: View, lanes: tuple[str, ...] = ()) -> Iterator[Entry]:
    for event in reversed(view.game.events):
        if event.lane in lanes or not (lanes or event.is_quiet):
            icon, tone = LANE_ICONS[event.lane], LANE_TONES.get(event.lane, "second")
            yield Entry(event.day, icon, tone, event.text, partial(_show_subject, view, event), event.states)


def _show_subject(view: View, event: ChronicleEvent) -> None:
    if event.lane == "council" and event.subject in view.motions():
        view.show_motion(event.subject)
    elif event.lane == "crises" and view.outbreak_of(event.subject):
        view.open("crisis", event.subject)
    elif event.kind in COUNTED and any(one.serial == event.subject for one in view.game.rulings):
        view.open("vote", event.subject)
    elif event.states:
        view.open("state", event.states[0])
    view.wish_centre = event.whom or event.who


def _votes(view: View) -> Iterator[Entry]:
    for ruling in reversed(view.game.rulings):
        counts = f"{ruling.yes}–{ruling.no}–{ruling.abstain}" if ruling.votes else translate("without a vote")
        result = verdict_label(ruling) if ruling.claim is None else verdict_title(ruling)
        body = view.council_label(ruling.organisation, ruling.day)
        text = f"{body}: {title_of(ruling)} · {result} · {counts} · {translate_citation(ruling.article)}"
        icon, tone = ("circle-check", "good") if ruling.passed else ("circle-x", "bad")
        yield Entry(ruling.day, icon, tone, text, partial(view.open, "vote", ruling.serial))


def _orders(view: View) -> Iterator[Entry]:
    for point in reversed(decisions_in(view.game)):
        state = point.entry["state"]
        if state == view.seat or not view.seat or view.game.is_over:  # the others' orders include sealed ballots
            text = f"{view.state_name(state)}: {order_words(view, point.entry)}"
            yield Entry(point.day, "scroll-text", "gold", text, partial(view.visit, point.day))


def _branches(view: View) -> Iterator[Entry]:
    """Yield the branches, and then the events that differ between this one and its parent."""
    game = view.game
    for one in game.branches:
        first, tip = short_day(one.forked_on), short_day(one.tip.day)
        span = translate("from {first} to {tip}, orders: {n}", first=first, tip=tip, n=len(one.entries))
        icon, tone = ("circle-dot", "gold") if one is game.branch else ("git-branch", "second")
        yield Entry(one.forked_on, icon, tone, f"{translate_term(one.name)}: {span}", partial(view.go_over, one.number))
    if len(game.branches) > 1:
        other = game.branches[-1 if game.branch.parent is None else game.branch.parent]
        until = min(game.day, other.tip.day)
        for change in changes([one for one in game.events if one.day < until], branch_events(other, game.names, until=until)):
            event, icon, tone = change.event, *(("plus", "good") if change.is_yours else ("minus", "bad"))
            name = translate_term((game.branch if change.is_yours else other).name)
            text = translate("Only in {branch}: {event}", branch=name, event=event.text)
            yield Entry(event.day, icon, tone, text, partial(view.visit, event.day))


TOPICS: dict[str, tuple[str, Callable[[View], Iterator[Entry]]]] = {
    "all": (translatable("All"), _events),
    "votes": (translatable("Votes"), _votes),
    "crises": (translatable("Crises"), partial(_events, lanes=("crises",))),
    "forces": (translatable("Forces"), partial(_events, lanes=("forces",))),
    "members": (translatable("Members"), partial(_events, lanes=("membership", "offices"))),
    "orders": (translatable("Orders"), _orders),
    "branches": (translatable("Branches"), _branches),
}
"""The title and the entries of each filter."""


def history_panel(ui: Ui, view: View, box: Box) -> None:
    """Draw the drawer. `view.shown` may name one of the `TOPICS`."""
    ui.fill(box.inset(3), ui.colours.panel)
    left, topic = box.x + 16, view.shown or "all"
    x, y = left, head(ui, view, box, "history", translate("History"), translate_term(view.game.branch.name))
    for name, (title, _) in TOPICS.items():
        if x + ui.text_width(translate(title), 13, "medium") + 26 > box.right:
            x, y = left, y + 25
        is_pressed, wide = choice_chip(ui, f"history.topic.{name}", x, y, translate(title), name == topic)
        view.shown, x = name if is_pressed else view.shown, x + wide + 4
    field = Box(left, y + 27, box.w - 32, 28)
    words = text_field(ui, "history.search", field, str(ui.memory.get("history.words", "")), translate("search"), "search")
    ui.memory["history.words"] = words
    draw_entries(ui, view, Box(box.x, field.bottom, box.w, max(22.0, box.bottom - FOOT - field.bottom)), topic, words)
    _draw_rewind(ui, view, Box(left, box.bottom - FOOT + 6, box.w - 32, 32))


def draw_entries(ui: Ui, view: View, box: Box, topic: str = "all", words: str = "") -> None:
    """Draw the entries of a topic whose text or ISO date has some `words`, newest first."""
    entries: list[Entry] = view.read(("history", topic, view.game.names.language), lambda: [*TOPICS[topic][1](view)])
    if words:
        entries = [one for one in entries if words.casefold() in f"{date.fromordinal(one.day)} {one.text}".casefold()]
    if not entries:
        empty(ui, box, translate("No matches.") if words else translate("No events of this type yet."))
    high, draw = LINES * (LINE + 2 * ui.growth(13)) + GAP, partial(_draw_entry, ui, view, entries)
    pressed = virtual_list(ui, "history.list", box.inset(7, 6), len(entries), high, draw, text=lambda row: entries[row].text)
    if pressed >= 0:
        entries[pressed].press()


def _draw_entry(ui: Ui, view: View, entries: list[Entry], index: int, box: Box, hit: Hit) -> None:
    """Draw a date, an icon, a text and a button that rewinds. A text that is too long for its lines has a tooltip."""
    c, entry = ui.colours, entries[index]
    if hit.hovered:
        ui.box(box, c.bar, 4)
    when = format_with_pattern(date.fromordinal(entry.day), "d MMM yy")
    step, top = LINE + 2 * ui.growth(13), box.y + 2 + ui.growth(13)
    left = max(70.0, ui.text_width(format_with_pattern(date(1988, 2, 28), "d MMM yy"), 13) + 14)
    ui.text(box.x + 6, top, when, 13, c.third)
    ui.icon(entry.icon, box.x + 6, top + step + 2, 14, getattr(c, entry.tone))
    words = Box(box.x + left, top, box.w - left - 28, LINE)
    lines = ui.lines_within(LINES, entry.text, words.w, 13)
    if lines and ui.text_width(lines[-1], 13) > words.w:
        explain(ui, f"history.list.{index}", box, lambda: Tip(when, note=entry.text))
    for number, line in enumerate(lines):
        ui.text(words.x, top + number * step, line, 13, c.text, most=words.w)
        for state in (one for one in entry.states if view.state_name(one) not in " ".join(lines[:number])):
            _draw_link(ui, view, f"history.state.{index}.{state}", state, line, words._replace(y=top + number * step))
    id, corner, label = f"history.rewind.{index}", Box(box.right - 26, top + 4, 24, 24), translate("Go back to this day")
    rewind = ui.hit(id, corner, text=label, group="history.rewind")
    ui.icon("history", corner.x + 4, corner.y + 4, 16, c.gold if rewind.hovered else c.third)
    ui.focus_ring(id, corner, 4)
    explain(ui, id, corner, lambda: Tip(label, when, note=_rewind_note()))
    if rewind.clicked:
        view.visit(max(view.game.first_day, entry.day))


def _draw_link(ui: Ui, view: View, id: str, state: str, line: str, box: Box) -> None:
    """Underline a state's name if it is visible in a line, as a link to its panel."""
    before, name, _ = line.partition(view.state_name(state))
    word = Box(box.x + ui.text_width(before, 13), box.y, ui.text_width(name, 13), box.h)
    if not name or (word.right > box.right - 14 and ui.text_width(line, 13) > box.w):
        return
    hit = ui.hit(id, word, focusable=False, text=name)
    ui.dotted(word.x, word.y + 16 + ui.growth(13), word.w, ui.colours.text if hit.hovered else ui.colours.third)
    if hit.clicked:
        view.open("state", state)
        view.wish_centre = state


def _rewind_note() -> str:
    return translate("Viewing the past changes nothing. Giving an order there starts a new branch.")


def _draw_rewind(ui: Ui, view: View, row: Box) -> None:
    """Draw the controls for going to any day of this branch."""
    game, (field, go, latest) = view.game, row.columns(3, 6)
    typed = text_field(ui, "history.day", field, str(ui.memory.get("history.date", "")), translate("YYYY-MM-DD"), most=10)
    ui.memory["history.date"] = typed
    try:
        day = date.fromisoformat(typed).toordinal()
        why = "" if game.first_day <= day <= game.branch.tip.day else translate("outside the dates of this branch")
    except ValueError:
        day, why = game.day, translate("not a valid date")
    label = translate("Go there")
    if button(ui, "history.go", go, label, "history", reason=why, size=14, tell=lambda: Tip(label, note=_rewind_note())):
        view.visit(day)
    why = "" if game.is_past else translate("this is the latest day")
    if button(ui, "history.latest", latest, translate("Latest day"), reason=why, size=14):
        view.visit(game.branch.tip.day)
