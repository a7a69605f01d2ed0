"""The event log, with filters and search. A click opens the event's subject."""

from sim.gui.date_format import format_with_pattern
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Hit, Ui
from sim.gui.kit.lists import virtual_list
from sim.gui.kit.textfield import text_field
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button, choice_chip, explain
from sim.gui.screens.common.icons import LANE_ICONS, empty, lane_colour
from sim.gui.view_state import View
from sim.narration.events import COUNTED, ChronicleEvent

FILTER_TITLES = ("All", "Council", "Crises", "Forces", "Members")
FILTERS: tuple[tuple[str, ...], ...] = ((), ("council",), ("crises",), ("forces",), ("membership", "offices"))
"""The event lanes that each filter shows. The first filter shows all."""
LINES, LINE, GAP = 2, 17.0, 5.0
"""The lines of an event, the height of each, and the room between two events."""


class Log:
    """The log's filter state and cached rows, so that a long list is filtered only when it changes."""

    def __init__(self) -> None:
        self.filter = 0
        self.words = ""
        self.searching = False
        self.everything = False
        self.key: tuple[object, ...] = ()
        self.rows: list[int] = []

    def chosen(self, view: View) -> list[int]:
        """Return the indices of the displayed events, newest first."""
        events = view.events()
        key = (self.filter, self.words, self.everything, len(events), view.game.branch.number, view.game.day)
        if key != self.key:
            lanes, words = FILTERS[self.filter], self.words.casefold()
            self.key = key
            self.rows = [
                place
                for place in range(len(events) - 1, -1, -1)
                if (self.everything or not events[place].is_quiet or lanes)
                and (not lanes or events[place].lane in lanes)
                and (not words or words in events[place].text.casefold())
            ]
        return self.rows


def event_log(ui: Ui, view: View, log: Log, box: Box) -> None:
    """Draw the log."""
    c = ui.colours
    ui.panel(box)
    ui.block("log", box)
    if ui.action("search"):
        log.searching = True
        ui.focus = "log.search"
    x = box.x + 14
    chips = sum(ui.text_width(translate(name), 13, "medium") + 22 for name in FILTER_TITLES)
    head = ui.text_width(translate("EVENTS"), 13, "bold") + 22
    if box.w > chips + head + 60:
        ui.text(x, box.y + 8, translate("EVENTS"), 13, c.second, "bold", spacing=1.2)
        x += head
    for place, name in enumerate(FILTER_TITLES):
        pressed, wide = choice_chip(ui, f"log.filter.{place}", x, box.y + 6, translate(name), place == log.filter)
        if pressed:
            log.filter = place
        x += wide + 4
    if button(ui, "log.find", Box(box.right - 34, box.y + 5, 24, 24), icon="search", on=log.searching, quiet=True):
        log.searching = not log.searching
        log.words = ""
    top = box.y + 34
    if log.searching:
        log.words = text_field(
            ui, "log.search", Box(box.x + 12, top, box.w - 24, 26), log.words, translate("search the events"), "search"
        )
        top += 30
        if ui.focus == "log.search" and ui.take("escape"):
            log.searching, log.words = False, ""
    rows = log.chosen(view)
    area = Box(box.x + 8, top, box.w - 14, box.bottom - top - 6)
    if not rows:
        empty(ui, area, translate("No events of this type yet.") if not log.words else translate("No matches."))
        return
    events, high = view.events(), LINES * (LINE + 2 * ui.growth(13)) + GAP
    clicked = virtual_list(
        ui,
        "log.list",
        area,
        len(rows),
        high,
        lambda p, b, h: row(ui, view, f"log.list.{p}", rows[p], b, h),
        text=lambda p: events[rows[p]].text,
    )
    if clicked >= 0:
        go_to(view, rows[clicked])


def row(ui: Ui, view: View, id: str, place: int, box: Box, hit: Hit) -> None:
    """Draw one event: date, icon and text. A text that is too long for its lines has a tooltip."""
    c, event = ui.colours, view.events()[place]
    if hit.hovered:
        ui.box(box, c.bar, 4)
    when, step, top = format_with_pattern(event.date, "d MMM yy"), LINE + 2 * ui.growth(13), box.y + 2 + ui.growth(13)
    ui.text(box.x + 6, top, when, 13, c.third)
    left = max(70.0, ui.text_width("28 Nov 88", 13) + 12)
    ui.icon(LANE_ICONS[event.lane], box.x + 6, top + step + 2, 14, lane_colour(ui, event.lane))
    words = Box(box.x + left, top, box.w - left - 2, LINE)
    lines = ui.lines_within(LINES, event.text, words.w, 13)
    for index, line in enumerate(lines):
        ui.text(words.x, top + index * step, line, 13, c.text if not event.is_quiet else c.second, most=words.w)
        links(ui, view, event, line, words._replace(y=top + index * step), " ".join(lines[:index]))
    if hit.hovered and lines and ui.text_width(lines[-1], 13) > words.w:
        explain(ui, id, box, lambda: Tip(when, event.text))


def links(ui: Ui, view: View, event: ChronicleEvent, line: str, box: Box, above: str) -> None:
    """Underline the visible state names in a line of an event as links to their panels, unless the text `above` has them."""
    for state in event.states:
        name = view.state_name(state)
        start = line.find(name)
        if start < 0 or name in above:
            continue
        x, wide = ui.text_width(line[:start], 13), ui.text_width(name, 13)
        if x + wide > box.w - 14 and ui.text_width(line, 13) > box.w:
            continue
        word = Box(box.x + x, box.y, wide, box.h)
        hit = ui.hit(f"log.state.{event.serial}.{state}", word, focusable=False, text=name)
        ui.dotted(word.x, word.y + 16 + ui.growth(13), wide, ui.colours.text if hit.hovered else ui.colours.third)
        if hit.clicked:
            view.open("state", state)
            view.wish_centre = state


def go_to(view: View, place: int) -> None:
    """Show what an event is about."""
    event = view.events()[place]
    if event.lane == "council" and event.subject in view.motions():
        view.show_motion(event.subject)
    elif event.lane == "crises" and view.crisis_place(event.subject) >= 0:
        view.open("crisis", event.subject)
    elif event.kind in COUNTED and any(r.serial == event.subject for r in view.game.rulings):
        view.open("vote", event.subject)
    elif event.who or event.whom:
        view.open("state", event.who or event.whom)
    view.wish_centre = event.whom or event.who
