"""Collective forces on the timeline: a bar from mobilisation to return, plus the remaining mandate."""

from typing import NamedTuple

from sim.gui.date_format import short_day
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.charts import Span
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import mix_colours, with_alpha
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import explain
from sim.gui.view_state import View
from sim.utils.translation import list_names

HIGH = 11.0
SHORTEST = 6.0
"""Minimum bar length in logical pixels."""


class MissionSpan(NamedTuple):
    """A force's first and last day (ordinals), host and mandate end. `is_open` means that it is still deployed."""

    serial: int
    first: int
    last: int
    title: str
    host: str | None
    mandate: int
    is_open: bool


def missions(view: View) -> list[MissionSpan]:
    """All forces of the organisation in focus that were mobilised so far, oldest first."""
    return view.read("missions", lambda: build_missions(view))


def build_missions(view: View) -> list[MissionSpan]:
    """Build the list of missions from the event log, taking the mandates of active ones from the world state."""
    rows = view.snapshot.world.deployments
    mandates = {int(rows["serial"][place]): int(rows["mandate_until"][place]) for place in view.snapshot.open_rows("deployments")}
    ended = {event.subject: event.day for event in view.events() if event.kind == "force gone"}
    begun = [event for event in view.events() if event.kind == "force mobilised" and event.organisation == view.focus]
    made = []
    for event in begun:
        last = ended.get(event.subject)
        title = translate("Force in {state}", state=view.state_name(event.who))
        today = view.game.day
        mandate = mandates.get(event.subject, today) if last is None else last
        made.append(
            MissionSpan(event.subject, event.day, today if last is None else last, title, event.who, mandate, last is None)
        )
    return made


class Bar(NamedTuple):
    """A mission's bar: start, end and mandate positions, and its track among overlapping missions."""

    one: MissionSpan
    left: float
    right: float
    far: float
    track: int = 0
    tracks: int = 1


def draw_missions(ui: Ui, view: View, row: Box, across: Span, taken: list[int]) -> None:
    """Draw a lane's bars, stacking concurrent forces under one label.

    The label goes inside the bar, or after it if no marker (on a day in `taken`) is in the way.
    """
    shown = [one for one in missions(view) if max(one.last, one.mandate) >= across.low]
    groups = grouped([placed(one, row, across) for one in shown])
    signs = [row.x + across.share(day) * row.w - 8 for day in taken]
    for place, group in enumerate(groups):
        far = max(bar.far for bar in group)
        following = groups[place + 1][0].left if place + 1 < len(groups) else row.right
        limit = min([following, *(x for x in signs if x > group[0].right)])
        for bar in group:
            draw_mission(ui, view, bar, row)
        hosts = list_names(dict.fromkeys(view.state_name(bar.one.host) for bar in group), view.game.names.language)
        title = group[0].one.title if len(group) == 1 else translate("Forces in {states}", states=hosts)
        wide, y = ui.text_width(title, 13, "medium"), row.y + (row.h - ui.line_height(13)) / 2
        if len(group) == 1 and wide + 8 <= min(group[0].right, limit) - group[0].left:
            ui.text(group[0].left + 5, y, title, 13, (8, 20, 36), "medium")
        elif far + 6 + wide <= limit - 8:
            ui.text(far + 6, y, title, 13, ui.colours.second)


def placed(one: MissionSpan, row: Box, across: Span) -> Bar:
    """Return the bar of a mission within its lane."""
    left = row.x + max(0.0, across.share(one.first)) * row.w
    right = max(left + SHORTEST, row.x + min(1.0, across.share(one.last)) * row.w)
    is_longer = one.is_open and one.mandate > one.last
    far = max(right, row.x + min(1.0, across.share(one.mandate)) * row.w) if is_longer else right
    return Bar(one, left, right, far)


def grouped(bars: list[Bar]) -> list[list[Bar]]:
    """Group bars, sorted by start, into overlapping sets and assign each bar a track."""
    groups: list[list[Bar]] = []
    for bar in bars:
        if not groups or bar.left >= max(one.far for one in groups[-1]):
            groups.append([])
        group = groups[-1]
        ends = [max((one.far for one in group if one.track == track), default=0.0) for track in range(len(group) + 1)]
        group.append(bar._replace(track=next(track for track, end in enumerate(ends) if end <= bar.left)))
    return [[bar._replace(tracks=1 + max(one.track for one in group)) for bar in group] for group in groups]


def draw_mission(ui: Ui, view: View, bar: Bar, row: Box) -> None:
    """Draw one bar, with the remaining mandate as an outline."""
    c, one = ui.colours, bar.one
    id = f"timeline.force.{one.serial}"
    room = HIGH if bar.tracks == 1 else row.h - 2
    step = room / bar.tracks
    y, high = row.y + (row.h - room) / 2 + bar.track * step, step if bar.tracks == 1 else max(1.0, step - 1)
    if bar.far > bar.right:
        ui.box((bar.left, y, bar.far - bar.left, high), with_alpha(c.gold, 40), 2, c.gold)
    area = (
        Box(bar.left - 2, row.y, bar.far - bar.left + 4, row.h) if bar.tracks == 1 else Box(bar.left, y, bar.far - bar.left, step)
    )
    hit = ui.hit(id, area, focusable=False, text=one.title, state="out" if one.is_open else "home")
    ui.box((bar.left, y, bar.right - bar.left, high), mix_colours(c.blue, (255, 255, 255), 0.2) if hit.hovered else c.blue, 2)
    explain(ui, id, area, lambda: tip(view, one))
    if hit.clicked:
        view.open("force", one.serial) if one.is_open else view.open("state", one.host)
        view.wish_centre = one.host


def tip(view: View, one: MissionSpan) -> Tip:
    """Return a tooltip with a force's dates and host."""
    rows = [
        TipRow(translate("mobilised"), short_day(one.first)),
        TipRow(translate("mandate until") if one.is_open else translate("back home"), short_day(one.mandate)),
    ]
    return Tip(one.title, translate("out") if one.is_open else translate("home"), rows, flag=view.flag(one.host))
