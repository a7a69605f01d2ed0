"""The header of the player's screen: its state, the date, and the few gauges that its answers move."""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from sim.game.briefs.campaigns import act_words, points
from sim.game.core.goals import Goal
from sim.game.core.story_readings import Indicator
from sim.game.session import Game
from sim.game.view.calendar_cards import OUTCOME_NAMES
from sim.game.view.calendar_records import Chapter
from sim.game.view.campaign import Campaign
from sim.game.view.meters import METER_NAMES
from sim.game.view.seat import SeatView
from sim.game.view.situation import (
    describe_condition,
    describe_deadline,
    describe_result,
    format_indicator,
    format_money,
    format_points,
    gauges_of,
    goal_text,
    localise,
)
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import explain
from sim.gui.screens.common.icons import dollars
from sim.gui.screens.common.meter_tooltips import meter_tip
from sim.gui.screens.play.meter_news import Shift
from sim.gui.screens.scene.drawing import EDGE, draw_header
from sim.narration.names import sentence_case
from sim.rules.orders.prices import free_influence, free_money
from sim.utils.countries.flags import flag_code
from sim.utils.language.messages import translatable

GAUGES = translatable({
    "security": "Lost land lowers it, half as much if a front regains it. The dead count by population. A defeat costs office.",
    "office": "Your hold on power. If it runs out, you fall.",
    "independence": "How free your country is of its patrons.",
    "threat": "The danger of an attack or a rising. Lower is better.",
    "home": "Your standing at home.",
    "trust": "How likely your allies are to send you troops.",
    "influence": "What you can spend on answers and bargains.",
    "goals": "Your score depends on them.",
    "tokens": "Any that you lend, or tie to the alliance, is missing on the day.",
    "kept": "The share of your security that you would keep if the crisis came today. The real results make up your score.",
    "money": "What is left in your treasury.",
})  # fmt: skip
"""What each gauge means."""
TONES = {"security": "good", "office": "gold", "independence": "blue", "threat": "danger", "home": "blue", "trust": "good"}
COURSE_ICONS = {"appeal": "flame", "visit": "plane", "summit": "landmark", "crisis": "swords", "result": "check"}
MOST_READINGS = 4
"""The meters and indicators of a campaign that the header shows together."""
MOST_GOALS, COURSE = 5, 440.0
TITLE, CORNER, WIDEST = 300.0, 120.0, 176.0
"""The room of the state's name, that of the buttons, and the most for a gauge."""


class Gauge(NamedTuple):
    """A reading with its label. One from 0 to 100 has a `level` for its bar."""

    id: str
    label: str
    value: str
    level: float | None = None
    note: str = ""
    """More for its tooltip."""
    marks: tuple[tuple[str, str], ...] = ()
    """Icons with their tones, in the place of a value."""
    trend: tuple[str, str] | None = None
    """An arrow with its tone, if it has moved since the last question."""
    causes: Tip | None = None
    """What a meter is made of."""
    is_low: bool = False
    """Whether the value calls for a warning."""


class Header(NamedTuple):
    """The player's state with its flag, its gauges, and the course of its calendar of appeals."""

    name: str
    flag: str
    gauges: tuple[Gauge, ...]
    course: tuple[Chapter, ...] = ()
    is_scored: bool = False
    """Whether its gauges with a level make up the score."""
    act: str = ""
    earlier: tuple[tuple[int, str, tuple[Chapter, ...]], ...] = ()
    """In a campaign, the last day, the name and the course of each act before the present `act`."""


def header_of(game: Game, seat: str, shifts: Sequence[Shift] = ()) -> Header:
    """Return a player's header: the gauges of its calendar or what-if, or else the meters and means of a game with cards."""
    seen, names, gauges = SeatView(game, seat), game.names, []
    name, flag = sentence_case(names.text("states", names.state(seat))), flag_code(seat, names.words("flags", seat), game.today)
    if (campaign := Campaign(game, seat)).exists:
        return _campaign_header(campaign, name, flag)
    course = seen.calendar.chapters() if seen.calendar.exists else ()
    if seen.calendar.exists:
        levels = seen.calendar.outcomes()._asdict()
        shown = [*levels][seen.calendar.stage != "closed" :]  # security is counted at the end
        gauges = [Gauge(id, translate(OUTCOME_NAMES[id]), f"{levels[id]:.0f}", levels[id]) for id in shown]
        gauges += _indicator_gauges(game, seen.situation.indicators(), 1) if seen.calendar.stage == "open" else []
    elif goals := gauges_of(game, seat):
        for goal in goals:
            label, level = goal_text(names, goal, goal.title), 100.0 * goal.value
            gauges.append(Gauge(goal.name, label, f"{level:.0f}", level, causes=Tip(label, note=describe_condition(names, goal))))
    elif seat in game.cabinets:
        means, unit = seen.situation.resources(), game.cabinets[seat].cash_unit
        moved = {shift.level: shift for shift in shifts}
        gauges = [
            _meter_gauge(id, level, moved.get(id), meter_tip(seen.situation, id))
            for id, level in seen.situation.shown_meters().items()
        ]
        if seen.situation.is_appealing():  # the appeal shows its own chance, which is another
            gauges = [one._replace(label=translate("Help next time")) if one.id == "trust" else one for one in gauges]
        gauges += _indicator_gauges(game, seen.situation.indicators(), MOST_READINGS - len(gauges))
        gauges.append(Gauge("influence", translate("Influence"), format_points(means.shown_influence, names.language)))
        gauges.append(Gauge("money", translate("Money"), format_money(means.money, unit, names.language)))
        if goals := seen.situation.goals():
            gauges.append(_goals_gauge(game, goals))
    else:
        influence, money = (free(game.space, game.setting, names.state(seat)) for free in (free_influence, free_money))
        gauges.append(Gauge("influence", translate("Influence"), f"{influence:.0f}"))
        gauges.append(Gauge("money", translate("Money"), dollars(money)))
    return Header(name, flag, tuple(gauges), tuple(course), seen.calendar.exists or bool(gauges_of(game, seat)))


def _campaign_header(seen: Campaign, name: str, flag: str) -> Header:
    """Return the act's course, the tokens and the one forecast."""
    tokens, at_home = seen.tokens, seen.at_home()
    marks = tuple((tokens.icon, "gold" if index < at_home else "edge") for index in range(tokens.count))
    gauges = [Gauge("tokens", seen.say(tokens.title), "", note=f"{at_home} / {tokens.count}", marks=marks)]
    if seen.stage == "open":
        gauges.append(Gauge("kept", translate("You keep"), points(seen.prospect().kept), seen.prospect().kept))
    begins = (seen.course(act + 1)[0].day.toordinal() for act in range(seen.act))
    earlier = tuple((day - 1, act_words(seen, act), seen.course(act)) for act, day in enumerate(begins))
    return Header(name, flag, tuple(gauges), seen.course(seen.act), act=act_words(seen, seen.act), earlier=earlier)


def _meter_gauge(id: str, level: float, shift: Shift | None, causes: Tip) -> Gauge:
    gauge = Gauge(id, translate(METER_NAMES[id]), f"{level:.0f}", level, causes=causes)
    if shift is None:
        return gauge
    trend = "↑" if shift.after > shift.before else "↓", shift.block().tone
    return gauge._replace(note=f"{shift.block().result}. {shift.cause}", trend=trend)


def _indicator_gauges(game: Game, indicators: Sequence[Indicator], most: int) -> Iterator[Gauge]:
    """Yield the first few of a scenario's own indicators, each with all of them in its tooltip."""
    names = game.names
    note = "\n".join(
        f"{localise(names, one.entry.label)}: {format_indicator(names, one)}. {localise(names, one.entry.text)}"
        for one in indicators
    )
    for index, one in enumerate(indicators[:most]):
        label = localise(names, one.entry.label)
        yield Gauge(f"indicator{index or ''}", label, format_indicator(names, one), note=note, is_low=one.is_low)


def _goals_gauge(game: Game, goals: Sequence[Goal]) -> Gauge:
    names, lines = game.names, []
    for goal in goals:
        terms = describe_condition(names, goal), describe_deadline(names, goal, format_day(goal.day))
        lines.append(f"{goal_text(names, goal, goal.title)}: {' '.join(terms)}" if goal.is_open else describe_result(names, goal))
    marks = (
        ("target", "second") if goal.is_open else ("star", "gold") if goal.is_won else ("x", "danger")
        for goal in goals[-MOST_GOALS:]
    )
    return Gauge("goals", translate("Your goals"), "", note="\n".join(lines), marks=tuple(marks))


def _draw_course(ui: Ui, course: Sequence[Chapter], day: int, box: Box) -> None:
    """Draw the appeals, the visits and the player's own crisis along a line, which is gold up to the present one."""
    c, step = ui.colours, (box.w - 80.0) / max(1, len(course) - 1)
    present = max(0, sum(chapter.day.toordinal() <= day for chapter in course) - 1)
    ui.line(box.x + 40.0, 18.0, box.right - 40.0, 18.0, c.edge, 2.0)
    ui.line(box.x + 40.0, 18.0, box.x + 40.0 + step * present, 18.0, c.gold, 2.0)
    for index, chapter in enumerate(course):
        x, tone = box.x + 40.0 + step * index, c.gold if index <= present else c.danger if chapter.kind == "crisis" else c.third
        if chapter.kind == "visit" and index != present:
            ui.circle(x, 18.0, 4.5, tone)
            continue
        ui.circle(x, 18.0, 12.0, tone if index == present else c.bar)
        ui.circle(x, 18.0, 12.0, tone, 1.5)
        ui.icon(
            "check" if index < present else COURSE_ICONS[chapter.kind],
            x,
            18.0,
            14,
            c.dark if index == present else tone,
            centre=True,
        )
        if chapter.kind != "visit":
            ui.text(x, 33.0, chapter.label, 14, tone if index >= present else c.second, align="middle")


def _boxes_of(ui: Ui, gauges: Sequence[Gauge], row: Box) -> Iterator[Box]:
    """Yield the gauges' boxes. Each gets the width of its texts, and an equal share of what is left or lacking."""
    needs = [
        ui.text_width(one.label, 14) + ui.text_width("100", 20, "bold") + 4.0
        if one.level is not None
        else max(ui.text_width(one.label, 14), ui.text_width(one.value, 18, "bold"), 22.0 * len(one.marks))
        for one in gauges
    ]
    x, gaps = row.x, max(1, len(needs) - 1)
    gap = min(18.0, max(6.0, (row.w - sum(needs)) / gaps - 1.0))
    for need in needs:
        wide = need + (row.w - sum(needs) - gap * gaps) / len(needs)
        yield row._replace(x=x, w=wide)
        x += wide + gap


def draw_player(
    ui: Ui, header: Header, day: int, is_focusable: bool = False, widest: float = WIDEST, earlier: tuple[Gauge, ...] | None = None
) -> None:
    """Draw the header, without its buttons. With `is_focusable`, Tab stops at the gauges.

    `earlier` gauges are drawn instead of the header's own, which would give away a result that has yet to be shown.
    """
    for act, course in [(act, course) for last, act, course in header.earlier if day <= last and header.course][:1]:
        header = header._replace(act=act, course=course, gauges=())
    header = header if earlier is None else header._replace(gauges=earlier)
    act = header.act if header.course else ""  # a war's line of days takes the room of both
    draw_header(ui, header.name, " · ".join(filter(None, (format_day(day), act))), TITLE - 50.0, header.flag)
    room = ui.screen.w - 2 * EDGE - TITLE - CORNER - (COURSE - 50.0) * bool(header.course)
    c, wide = ui.colours, min(widest * len(header.gauges), room)
    row = Box(ui.screen.w - EDGE - CORNER - wide, 8.0, wide, 40.0)
    if header.course:
        _draw_course(
            ui,
            header.course,
            day,
            Box(EDGE + TITLE - (20.0 if header.act else 70.0), 0.0, COURSE - 50.0 * bool(header.act), 56.0),
        )
    for gauge, box in zip(header.gauges, _boxes_of(ui, header.gauges, row), strict=True):
        for index, (icon, tone) in enumerate(gauge.marks):
            ui.icon(icon, box.x + 22.0 * index, box.y + 19.0, 18, getattr(c, tone))
        if gauge.level is None:
            ui.text(box.x, box.y - 2.0, gauge.label, 14, c.second, most=box.w)
            ui.text(box.x, box.y + 16.0, gauge.value, 18, c.bad if gauge.is_low else c.text, "bold", most=box.w)
        else:
            room = box.w - ui.text(box.right, box.y - 1.0, gauge.value, 20, c.text, "bold", "right") - 4.0
            ui.text(box.x, box.y + 4.0, gauge.label, ui.fitting(gauge.label, 15, room, least=14), c.second, most=room)
            bar = Box(box.x, box.y + 29.0, box.w, 7.0)
            if gauge.id in METER_NAMES and not header.is_scored:
                bar = bar._replace(w=bar.w - 16.0)
            if gauge.trend is not None:
                ui.text(box.right, box.y + 22.0, gauge.trend[0], 15, getattr(c, gauge.trend[1]), "bold", "right")
            ui.box(bar, c.raised, 3)
            ui.box(bar._replace(w=max(4.0, bar.w * gauge.level / 100.0)), getattr(c, TONES.get(gauge.id, "good")), 3)
        ui.hit(id := f"play.gauge.{gauge.id}", box, focusable=is_focusable, text=f"{gauge.label}: {gauge.value}")
        ui.focus_ring(id, box)
        explain(ui, id, box, partial(_tip_of, gauge))


def _tip_of(gauge: Gauge) -> Tip:
    tip = gauge.causes or Tip(gauge.label, gauge.value, note=translate(GAUGES[gauge.id]) if gauge.id in GAUGES else "")
    return replace(tip, note=f"{tip.note}\n{gauge.note}".strip())
