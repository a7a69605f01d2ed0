"""The timeline: past and forecast cohesion, event lanes, and a playhead that can be dragged into the past."""

from datetime import date
from functools import partial

import numpy as np

from sim.gui.date_format import short_day
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.charts import Span, fan, line_chart
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import with_alpha
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button, explain
from sim.gui.screens.common.icons import triangle
from sim.gui.screens.hud.missions import draw_missions
from sim.gui.view_state import View
from sim.report.events import CARRIED, COUNTED, ChronicleEvent
from sim.report.names import sentence_case
from sim.vocab.calendar import DAYS_IN_YEAR

LEFT = 108.0
"""Minimum width of the lane names in logical pixels."""
AHEAD = 5.0
"""Years of the future that are shown, at most."""
BEHIND = 7.0
"""Years of the past that are shown at first."""
LANE_TITLES = {"council": "Council", "forces": "Military", "crises": "Crises"}
FUTURE = (26, 40, 56)
PAST_LINE = (96, 164, 232)


class Timeline:
    """The strip at the foot of the map, with the span of time that it shows."""

    def __init__(self) -> None:
        self.years = BEHIND + AHEAD
        self.scrubbed: int | None = None

    def draw(self, ui: Ui, view: View, box: Box) -> None:
        """Draw the strip and act on what is pressed."""
        ui.panel(box)
        ui.block("timeline", box)
        self._zoom(ui, box)
        first, last = self._span(view)
        across = Span(float(first), float(last))
        left = max(LEFT, ui.text_width(translate("likely range"), 13) + 24)
        strip = Box(box.x + left, box.y + 26, box.w - left - 14, box.h - 34)
        self._years(ui, box, strip, across)
        now = strip.x + across.share(view.game.day) * strip.w
        ui.fill((now, strip.y, max(0.0, strip.right - now), strip.h), (*FUTURE, 110))
        curve = Box(strip.x, strip.y + 4, strip.w, strip.h * 0.44)
        self._cohesion(ui, view, box, curve, across)
        high = (strip.bottom - curve.bottom - 6) / len(LANE_TITLES)
        for place, (lane, title) in enumerate(LANE_TITLES.items()):
            row = Box(strip.x, curve.bottom + 4 + place * high, strip.w, high)
            self._lane(ui, view, box, row, lane, title, across)
        self._transport(ui, view, box)
        self._playhead(ui, view, strip, across)
        self._scrub(ui, view, strip, across)

    # -- time ---------------------------------------------------------------------------------------------------------
    def _zoom(self, ui: Ui, box: Box) -> None:
        """The wheel shows more or fewer years."""
        if ui.wheel and box.contains(ui.mouse):
            self.years = min(60.0, max(2.0, self.years * 0.85**ui.wheel))
            ui.wheel = 0.0

    def _span(self, view: View) -> tuple[int, int]:
        """Return the first and last day shown, leaving space for the forecast after today."""
        days = self.years * DAYS_IN_YEAR
        ahead = min(AHEAD * DAYS_IN_YEAR, days * 0.4)
        game = view.game
        last = min(game.day + ahead, game.last_day + 30)
        first = max(game.first_day - 20, last - days)
        return int(first), int(max(last, first + 200))

    def _years(self, ui: Ui, box: Box, strip: Box, across: Span) -> None:
        """Years along the top, with light lines."""
        first, last = date.fromordinal(int(across.low)).year, date.fromordinal(int(across.high)).year
        step = next((step for step in (1, 2, 5, 10, 20, 50) if (last - first) / step * 52 < strip.w), 100)
        for year in range(first, last + 1):
            if year % step:
                continue
            x = strip.x + across.share(date(year, 1, 1).toordinal()) * strip.w
            if strip.x - 1 <= x <= strip.right - 10:
                ui.line(x, box.y + 8, x, strip.bottom, with_alpha(ui.colours.line, 160))
                ui.text(x + 5, box.y + 5, str(year), 13, ui.colours.second, "medium")

    # -- what is shown ------------------------------------------------------------------------------------------------
    def _cohesion(self, ui: Ui, view: View, box: Box, curve: Box, across: Span) -> None:
        """Cohesion of the organisation in focus: the past as a line, the future as a fan."""
        c, history = ui.colours, view.game.history
        place = view.snapshot.focus
        days = [*history.days.tolist(), view.game.day]
        values = [*history.organisation("cohesion", place).tolist(), view.snapshot.organisation("cohesion")]
        inside = [(day, value) for day, value in zip(days, values, strict=True) if day >= across.low]
        forecast = self._forecast(view)
        seen = [value for _, value in inside]
        seen += forecast[1][[0, 4]][:, forecast[0] <= across.high].ravel().tolist() if forecast is not None else []
        up = Span(max(0.0, min(seen) - 0.06), min(1.0, max(seen) + 0.06))
        ui.text(box.x + 14, curve.y + 2, translate("Cohesion"), 13, c.text, "medium")
        ui.text(box.x + 14, curve.y + 18, translate("likely range"), 13, c.third)
        if len(inside) > 1:
            line_chart(ui, curve, across, up, [day for day, _ in inside], [value for _, value in inside], PAST_LINE, area=True)
        if forecast is not None:
            ahead, quantiles = forecast
            keep = ahead <= across.high
            xs = ahead[keep]
            bands = [(quantiles[0, keep], quantiles[4, keep]), (quantiles[1, keep], quantiles[3, keep])]
            if len(xs) > 1:
                fan(ui, curve, across, up, xs, bands, quantiles[2, keep], PAST_LINE)
        x, y = curve.x + across.share(view.game.day) * curve.w, curve.bottom - up.share(values[-1]) * curve.h
        ui.text(x - 6, y - 19, f"{100 * values[-1]:.0f}", 13, c.text, "bold", "right")

    def _forecast(self, view: View):
        """Return the days and quantiles (5, 25, 50, 75, 95 %) of forecast cohesion, or None until enough rollouts finish."""
        if view.game.is_over or view.game.day >= view.game.last_day - 1:
            return None
        ticket = view.seen.council.watch()
        if ticket.progress < 0.08:
            return None

        def read():
            found = ticket.so_far().fan("cohesion", view.focus)
            return np.asarray(found.days, float), np.asarray(found.quantiles)

        return view.foreseen("timeline fan", ticket, read)

    def _lane(self, ui: Ui, view: View, box: Box, row: Box, lane: str, title: str, across: Span) -> None:
        """Draw one lane's events, skipping markers that would overlap."""
        c = ui.colours
        ui.text(box.x + 14, row.y + (row.h - ui.line_height(13)) / 2, translate(title), 13, c.second)
        ui.line(row.x, row.y, row.right, row.y, with_alpha(c.line, 120))
        middle, taken = row.y + row.h / 2, -99.0
        for event in reversed(_notable(view, lane)):
            if event.day < across.low:
                break
            x = row.x + across.share(event.day) * row.w
            if taken > -99 and taken - x < 11:
                continue
            taken = x
            self._event(ui, view, event, x, middle)
        if lane == "forces":
            draw_missions(ui, view, row, across, [event.day for event in _notable(view, lane)])
        if lane == "council":
            self._coming(ui, view, row, across)

    def _coming(self, ui: Ui, view: View, row: Box, across: Span) -> None:
        """Draw upcoming votes, the next session and the treaty's expiry as rings, labelled where there is space."""
        c, middle = ui.colours, row.y + row.h / 2
        found = [(x, day, name) for day, name in coming(view) if row.x <= (x := row.x + across.share(day) * row.w) <= row.right]
        for place, (x, day, name) in enumerate(found):
            id, area = f"timeline.coming.{place}", Box(x - 7, middle - 8, 14, 16)
            hit = ui.hit(id, area, focusable=False, text=f"{name}, {short_day(day)}")
            ui.circle(x, middle, 6 if hit.hovered else 5, c.gold, 1.8)
            room = (found[place + 1][0] if place + 1 < len(found) else row.right) - x - 20
            if ui.text_width(name, 13) <= room:
                ui.text(x + 10, middle - ui.line_height(13) / 2, name, 13, c.second)
            explain(ui, id, area, partial(Tip, name, short_day(day)))

    def _event(self, ui: Ui, view: View, event: ChronicleEvent, x: float, y: float) -> None:
        """Draw an event's marker, with a distinct shape for its kind. A click opens its subject."""
        c = ui.colours
        id, area = f"timeline.{event.serial}", Box(x - 7, y - 8, 14, 16)
        hit = ui.hit(id, area, focusable=False, text=event.text)
        bright = 1.0 if not hit.hovered else 1.25
        if event.lane == "council":
            if event.kind in CARRIED:
                ui.polygon([(x, y - 6), (x + 6, y), (x, y + 6), (x - 6, y)], c.good)
            else:
                ui.box((x - 5, y - 5, 10, 10), c.bad, 1)
                ui.line(x - 3, y - 3, x + 3, y + 3, (40, 14, 6), 1.4)
                ui.line(x - 3, y + 3, x + 3, y - 3, (40, 14, 6), 1.4)
        elif event.lane == "forces":
            ui.box((x - 5, y - 5, 10, 10), c.blue, 2)
        else:
            triangle(ui, x, y, 6 * bright, c.gold if event.value < 0.6 else c.danger, "")
        explain(ui, id, area, lambda: Tip(short_day(event.day), note=event.text))
        if hit.clicked:
            self._open(view, event)

    def _open(self, view: View, event: ChronicleEvent) -> None:
        """Show what an event was about, and where."""
        if event.lane == "crises" and view.crisis_place(event.subject) >= 0:
            view.open("crisis", event.subject)
        elif event.who:
            view.open("state", event.who)
        view.wish_centre = event.who

    # -- moving through time ------------------------------------------------------------------------------------------
    def _transport(self, ui: Ui, view: View, box: Box) -> None:
        """Draw the navigation buttons: first day, a month back, a month forward and latest day."""
        game = view.game
        tip = game.branch.tip.day
        first = translate("this is the first day") if game.day <= game.first_day else ""
        newest = translate("this is the latest day") if game.day >= tip else ""
        steps = (
            ("start", "skip-back", translate("To the first day"), game.first_day, first),
            ("back", "step-back", translate("Back one month"), max(game.first_day, months_later(game.today, -1)), first),
            ("on", "step-forward", translate("Forward one month"), min(tip, months_later(game.today, 1)), newest),
            ("newest", "skip-forward", translate("To the latest day"), tip, newest),
        )
        for place, (name, icon, words, day, reason) in enumerate(steps):
            cell = Box(box.x + 10 + place * 23, box.y + 4, 22, 22)
            if button(ui, f"timeline.{name}", cell, icon=icon, reason=reason, tell=partial(Tip, words), quiet=True):
                view.paused = True
                game.rewind(day)

    def _playhead(self, ui: Ui, view: View, strip: Box, across: Span) -> None:
        """The gold line of today, or of the day that is scrubbed to, with its flag."""
        c = ui.colours
        day = self.scrubbed if self.scrubbed is not None else view.game.day
        x = strip.x + across.share(day) * strip.w
        ui.fill((x - 1, strip.y - 4, 2, strip.h + 4), c.gold)
        words = short_day(int(day))
        wide = ui.text_width(words, 14, "bold") + 16
        # Keep the flag to the right of the buttons, which it would cover in a scenario's first months.
        flag = Box(x - wide / 2, strip.y - 24, wide, 21).within(Box(strip.x - 2, strip.y - 24, strip.w + 14, 21))
        ui.box(flag, c.gold, 4)
        ui.middle_text(flag, words, 14, c.dark, "bold")

    def _scrub(self, ui: Ui, view: View, strip: Box, across: Span) -> None:
        """Handle dragging on the years or the curve. Releasing the button rewinds to that day."""
        area = Box(strip.x, strip.y - 24, strip.w, strip.h * 0.44 + 28)
        hit = ui.hit("timeline.scrub", area, focusable=False)
        if hit.pressed and strip.w > 0:
            share = min(1.0, max(0.0, (ui.mouse[0] - strip.x) / strip.w))
            day = int(across.low + share * (across.high - across.low))
            self.scrubbed = min(view.game.day, max(view.game.first_day, day))
            view.paused = True
        elif self.scrubbed is not None:
            day, self.scrubbed = self.scrubbed, None
            if day < view.game.day:
                view.game.rewind(day)


def months_later(today: date, months: int) -> int:
    """Return the ordinal of the same day in another month, at most the 28th.

    Months played under older rules can be visited only on their first day, which a step of 30 days would miss.
    """
    year, month = divmod(today.year * 12 + today.month - 1 + months, 12)
    return date(year, month + 1, min(today.day, 28)).toordinal()


def coming(view: View) -> list[tuple[int, str]]:
    """Return the upcoming (ordinal day, name) entries of the organisation in focus, soonest first."""
    found = [(one.deadline.toordinal(), sentence_case(one.title)) for one in view.seen.council.pending().values()]
    for column, name in (("next_session", translate("Council session")), ("next_renewal", translate("End of the treaty's term"))):
        day = int(view.snapshot.organisation(column, view.focus))
        if view.game.day <= day <= view.game.last_day:
            found.append((day, name))
    return sorted(found)


NOTABLE = {
    "council": (*COUNTED, "appeal inadmissible"),
    "forces": ("exercise held",),
    "crises": ("crisis opened",),
}
"""The event kinds shown in each lane."""


def _notable(view: View, lane: str) -> list[ChronicleEvent]:
    """Return a lane's notable events that concern the organisation in focus or no organisation."""
    return view.read(
        ("lane", lane),
        lambda: [event for event in view.events() if event.kind in NOTABLE[lane] and event.organisation in (None, view.focus)],
    )
