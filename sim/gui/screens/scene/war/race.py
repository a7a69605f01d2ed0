"""The race between an attacker and the relief, as a line of days."""

from collections.abc import Iterable, Iterator
from itertools import accumulate

import numpy as np

from sim.game.battles.fight_day import FightDay
from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import explain
from sim.gui.screens.scene.war.panels import ROUTE_ICONS, tone_of
from sim.gui.screens.scene.war_records import Milestone, War
from sim.report.names import sentence_case
from sim.vocab import kinds
from sim.vocab import theatre as words
from sim.vocab.calendar import NEVER

NODE, GAP, CLOCK = 9.0, 10.0, 176.0
"""The radius of a milestone, the room between two labels, and the width of the count of days."""
MOST_LABELS = 5
HALFWAY, FAR_OFF = 14.0, 366
"""The day in the middle of a line without an end, and the days beyond which a game's end is not shown."""


def captures_in(events: Iterable[np.record], serial: int) -> list[np.record]:
    """Return the chronicle's rows on the places of a crisis that have changed hands."""
    return [row for row in events if row["subject"] == serial and row["kind"] in (kinds.E_PLACE_FELL, kinds.E_PLACE_RETAKEN)]


def capture_milestones(war: War, events: Iterable[np.record], serial: int) -> Iterator[Milestone]:
    """Yield each fall and each liberation of a town."""
    names = {int(war.days[0].places["number"][town.index]): town.called for town in war.geography.towns}
    for row in captures_in(events, serial):
        place, has_fallen = names[int(row["detail"])], row["kind"] == kinds.E_PLACE_FELL
        label = translate("{place} falls", place=place) if has_fallen else translate("{place} is retaken", place=place)
        yield Milestone(int(row["day"]), sentence_case(label), "flag", tone_of(war, int(has_fallen)))


def milestones_of(war: War, day: FightDay) -> Iterator[Milestone]:
    """Yield what is known or expected of the race on a morning."""
    is_over = day.outcome != words.RUNNING
    yield Milestone(
        int(day.theatre["opened"]),
        translate("Invasion" if day.is_front and war.sides[1].flag else "Outbreak"),
        "swords",
        "second",
    )
    if day.answered:
        yield Milestone(
            day.answered, translate("Troops granted" if day.answer == "granted" else "Council refuses"), "vote", "second"
        )
    if day.lands < (day.day if is_over else NEVER):
        icon = ROUTE_ICONS[max(one.route for one in day.help if one.arrives == day.lands)]
        yield Milestone(
            day.lands, translate("{force} arrives", force=war.relief), icon, tone_of(war, int(day.theatre["against"]))
        )
    yield from (one for one in war.milestones if one.is_expected or one.day < day.day)


def share_of_line(days: float, span: int) -> float:
    """Return where a day of a fight lies on a line of `span` days. The first days get the most room, and no day ever moves."""
    days = min(max(0.0, days), span)
    return days / (days + HALFWAY) * (span + HALFWAY) / span


def draw_race(ui: Ui, war: War, progress: float, box: Box) -> None:
    """Draw the milestones on a line that is gold up to today. Where labels lack room, the later ones get it."""
    c, (day, following, share) = ui.colours, war.moment(progress)
    opened, y, left, right = int(day.theatre["opened"]), box.centre[1] - 1.0, box.x + 2 * NODE, box.right - CLOCK - GAP
    span, stops = max(1, war.last_day - opened), sorted(milestones_of(war, day), key=lambda one: (one.day, one.is_expected))
    stops = [one for one in stops if one.day <= war.last_day]
    days = (day.day + share * (following.day - day.day), *(one.day for one in stops))
    now, *xs = (left + (right - left) * share_of_line(one - opened, span) for one in days)
    xs = [*accumulate(xs, lambda last, x: min(right, max(x, last + NODE)))]
    ui.line(left, y, right, y, c.edge, 2.0)
    ui.line(left, y, now, y, c.gold, 3.0)
    if span < FAR_OFF:
        ui.line(right, y - NODE, right, y + NODE, c.text, 2.0)
    ui.circle(now, y, 6.0, c.gold)
    labels: list[Box] = []
    for index, (stop, x) in reversed([*enumerate(zip(stops, xs, strict=True))]):
        tone, node, wide = getattr(c, stop.tone), Box(x - NODE, y - NODE, 2 * NODE, 2 * NODE), ui.text_width(stop.label, 14) + GAP
        ui.circle(x, y, NODE, c.bar)
        ui.circle(x, y, NODE, c.gold if stop.day == day.day else tone, 1.5)
        ui.icon(stop.icon, x, y, 11, tone, centre=True)
        is_named = len(stops if stop.tone == "second" else labels) < MOST_LABELS  # towns and arrivals come first
        rows = (y + NODE, box.y)[:: -1 if index % 2 else 1]
        places = (Box(start, top, wide, 18.0) for start in (x - wide / 2, x + NODE - wide) for top in rows if is_named)
        places = (one.within(box._replace(x=box.x - GAP, w=box.w - CLOCK + GAP)) for one in places)
        if label := next((one for one in places if all(one.y != old.y or one.right <= old.x for old in labels)), None):
            labels.append(label)
            ui.text(label.centre[0], label.y, stop.label, 14, tone, align="middle")
        tip = Tip(stop.label, format_day(stop.day), note=translate("The staff's estimate.") if stop.is_expected else "")
        ui.hit(id := f"war.race.{index}", node, focusable=False, state=f"{stop.label}: {tip.badge}")
        explain(ui, id, node, lambda tip=tip: tip)
    _draw_clock(ui, war, day, box.right - CLOCK + GAP / 2, span < FAR_OFF)


def _draw_clock(ui: Ui, war: War, day: FightDay, x: float, has_end: bool) -> None:
    now, left = translate("Today, day {n}", n=day.day - int(day.theatre["opened"]) + 1), war.last_day - day.day
    if day.outcome != words.RUNNING:
        now, has_end = translate("It is over"), False
    elif has_end:
        now = (
            translate_plural("{n} day left", "{n} days left", left)
            if left > 0
            else translate("Time is up" if left else "Last day")
        )
    ui.text(x, 7.0 if has_end else 16.0, now, 16, ui.colours.gold, "bold")
    if has_end:
        ui.text(x, 30.0, translate("Last day: {day}", day=format_day(war.last_day, year=False)), 14, ui.colours.second)
