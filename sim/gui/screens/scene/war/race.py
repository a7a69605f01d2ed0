"""The race between an attacker and the relief, as a line of days."""

from collections.abc import Iterator
from itertools import accumulate, pairwise

from sim.game.battles.fight_day import FightDay
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import explain
from sim.gui.screens.scene.war.panels import ROUTE_ICONS, tone_of
from sim.gui.screens.scene.war_records import Milestone, War
from sim.vocab import theatre as words
from sim.vocab.calendar import NEVER

GAP = 18.0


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
    now = translate("It is over") if is_over else translate("Today, day {n}", n=day.day - int(day.theatre["opened"]) + 1)
    yield Milestone(day.day, now, "flag" if is_over else "map-pin", "gold")
    yield from (one for one in war.milestones if one.is_expected or one.day < day.day)


def draw_race(ui: Ui, war: War, progress: float, box: Box) -> None:
    """Draw the milestones in order. Their labels need some room, and the rest is divided by the days between them."""
    c, day = ui.colours, war.moment(progress)[0]
    stops = sorted(milestones_of(war, day), key=lambda one: one.day)
    while sum(widths := [ui.text_width(one.label, 14) + GAP for one in stops]) > box.w and len(stops) > 2:
        del stops[0 if stops[0].day < day.day else -1]
    scale = max(0.0, box.w - sum(widths)) / max(1, stops[-1].day - stops[0].day)
    steps = ((a + b) / 2 + scale * (two.day - one.day) for (one, a), (two, b) in pairwise(zip(stops, widths, strict=True)))
    xs, y = [*accumulate(steps, initial=box.x + widths[0] / 2)], box.y + 18.0
    now = next(index for index, one in enumerate(stops) if one.tone == "gold")
    ui.line(xs[0], y, xs[-1], y, c.edge, 2.0)
    ui.line(xs[0], y, xs[now], y, c.gold, 2.0)
    for index, (stop, x) in enumerate(zip(stops, xs, strict=True)):
        tone, node = getattr(c, stop.tone), Box(x - 13.0, y - 13.0, 26.0, 26.0)
        ui.circle(x, y, 13.0, tone if index == now else c.bar)
        ui.circle(x, y, 13.0, tone, 1.5)
        ui.icon(stop.icon, x, y, 15, c.dark if index == now else tone, centre=True)
        ui.text(x, y + 15.0, stop.label, 14, tone, align="middle")
        tip = Tip(stop.label, format_day(stop.day), note=translate("The staff's estimate.") if stop.is_expected else "")
        ui.hit(id := f"war.race.{index}", node, focusable=False, state=f"{stop.label}: {tip.badge}")
        explain(ui, id, node, lambda tip=tip: tip)
