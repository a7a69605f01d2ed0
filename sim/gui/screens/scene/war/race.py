"""The race between an attacker and the relief, as a line of days."""

from collections.abc import Iterable, Iterator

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
from sim.narration.names import sentence_case
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER, WEEK

NODE, GAP, CLOCK = 9.0, 10.0, 140.0
"""The radius of a milestone, the room between two labels, and the width of the count of days."""
LANE, TODAY = 18.0, 32.0
"""How far the milestones stand above and below the line, and the room at its ends for the mark of today."""
LAST_LABEL = 150.0
"""The room after the line for the label of the last milestone that is expected."""
MOST_LABELS = 3
"""The labels beyond which a question names no past milestone but the outbreak."""
AHEAD, FAR_OFF = 3, 60
"""The least days that the line shows after today, and the days beyond which a game's end is not shown."""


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
    if day.renewal < NEVER:
        yield Milestone(day.renewal, translate("Renewal vote"), "vote", "gold")
    if day.wave is not None:
        size = translate("{fewest:,.0f} to {most:,.0f}", fewest=day.wave.fewest, most=day.wave.most)
        yield Milestone(day.wave.due, translate("Wave: {size}", size=size), "users", tone_of(war, words.CHALLENGER))
    yield from (one for one in war.milestones if one.is_expected or one.day < day.day)


def draw_race(ui: Ui, war: War, progress: float, box: Box) -> None:
    """Draw the days to scale, from the outbreak to the last milestone: the attack above the line, and the defence below it."""
    c, (day, following, share) = ui.colours, war.moment(progress)
    opened, today, has_end = (
        int(day.theatre["opened"]),
        day.day + share * (following.day - day.day),
        war.last_day - day.day < FAR_OFF,
    )
    clock = CLOCK if has_end else ui.text_width(translate("It is over"), 15, "bold") + 2 * GAP
    room = box._replace(w=box.w - clock)
    stops = [one for one in milestones_of(war, day) if one.day - one.is_expected <= war.last_day]
    end = max(today, min(war.last_day + 1, max(opened + WEEK, today + AHEAD, war.horizon, *(one.day for one in stops))))
    y, left, right = box.centre[1], room.x + NODE, room.right - (LAST_LABEL if war.horizon else TODAY)
    step = (right - left) / max(1.0, end - opened)
    now = left + step * (today - opened)
    ui.line(left, y, right, y, c.edge, 2.0)
    for x in np.arange(left, right + 1.0, step).tolist() if step >= GAP / 2 else ():
        ui.line(x, y - 3.0, x, y + 4.0, c.gold if x <= now else c.third)
    ui.line(left, y, now, y, c.gold, 3.0)
    _draw_milestones(ui, war, day, [(one, left + step * (one.day - opened)) for one in stops], room)
    text = translate("Today")
    wide = ui.text_width(text, 14, "bold") + GAP
    ui.box(mark := Box(now - wide / 2, y - NODE, wide, 2 * NODE), c.gold, 9)
    ui.middle_text(mark, text, 14, c.dark, "bold")
    _draw_clock(ui, war, day, box._replace(x=room.right, w=clock), has_end)


def _draw_milestones(ui: Ui, war: War, day: FightDay, stops: list[tuple[Milestone, float]], room: Box) -> None:
    """Draw milestones at their x, what is still to come first. One without room for its label is a dot on the line."""
    y, taken = room.centre[1], list[Box]()
    ranks = [(not one.is_expected, one.day < day.day, index > 0, one.tone == "second") for index, (one, _) in enumerate(stops)]
    lanes = [
        y - LANE if not index or one.tone == tone_of(war, words.CHALLENGER) else y + LANE for index, (one, _) in enumerate(stops)
    ]
    for index in sorted(range(len(stops)), key=ranks.__getitem__):
        (stop, x), lane = stops[index], lanes[index]
        tone, weight = getattr(ui.colours, stop.tone), "bold" if stop.day >= day.day else "regular"
        wide, node = ui.text_width(stop.label, 14, weight) + 2 * NODE + GAP, Box(x - 4.0, y - 4.0, 8.0, 8.0)
        is_named = not index or stop.day > day.day or len(war.days) > 1 or len(taken) < MOST_LABELS
        places = [Box(start, lane - NODE, wide, 2 * NODE) for start in (x - NODE, x + NODE - wide) if is_named]
        places = [one for one in places if room.x - 1.0 <= one.x and one.right <= room.right]
        places = [one for one in places if not any(one.y == old.y and one.common(old).w for old in taken)]
        others = [at for (_, at), level in zip(stops, lanes, strict=True) if level == lane]
        ui.circle(x, y, 3.5, tone)
        if places:
            taken.append(label := min(places, key=lambda one: sum(one.x - NODE < at < one.right + NODE for at in others)))
            node, is_right = label._replace(x=x - NODE, w=2 * NODE), label.centre[0] > x
            ui.line(x, y, x, lane, tone, 2.0)
            ui.circle(x, lane, NODE, tone)
            ui.icon(stop.icon, x, lane, 12, ui.colours.dark, centre=True)
            ui.text(node.right + 4.0 if is_right else label.x + GAP - 4.0, label.y, stop.label, 14, tone, weight)
        tip = Tip(stop.label, format_day(stop.day))
        if stop.is_expected:
            note = translate("The staff's estimate.")
            tip = Tip(stop.label, translate("By {day}", day=tip.badge), note=f"{note} {stop.note}".strip())
        ui.hit(id := f"war.race.{index}", node, focusable=False, state=f"{stop.label}: {tip.badge}")
        explain(ui, id, node, lambda tip=tip: tip)


def _draw_clock(ui: Ui, war: War, day: FightDay, box: Box, has_end: bool) -> None:
    text, left = translate("Day {n}", n=day.day - int(day.theatre["opened"]) + 1), war.last_day - day.day
    if day.outcome != words.RUNNING:
        text = translate("It is over")
    elif has_end:
        text = translate("Time is up" if left else "Last day")
        text = translate_plural("{n} day", "{n} days", left) if left > 0 else text
        ui.hit("war.clock", box, focusable=False)
        explain(ui, "war.clock", box, lambda: Tip(translate("Last day: {day}", day=format_day(war.last_day, year=False))))
        if left >= 0:
            box = box._replace(y=box.centre[1] - 20.0, h=20.0)
            until = translate("until the game ends" if left else "of the game")
            until = translate("until the truce" if left else "before the truce") if war.ends_in_truce else until
            ui.middle_text(box._replace(y=box.bottom), until, 14, ui.colours.second)
    ui.middle_text(box, text, 15, ui.colours.text, "bold")
