"""The top bar: the player's state, statistics, alerts, date, speed and reference buttons."""

from collections.abc import Callable
from datetime import date

from sim.game.cards.cabinet import Cabinet
from sim.gui.date_format import format_with_pattern, short_day
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button, explain, key_cap
from sim.gui.map.blocs import united_in
from sim.gui.number_format import format_number
from sim.gui.screens.common.calendar_text import describe_next_step
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.screens.common.emblem import emblem
from sim.gui.screens.hud.alerts import alerts, draw_alert
from sim.gui.screens.hud.calendar_stats import calendar_stats
from sim.gui.screens.hud.stats import draw_stat, draw_tight, month_stats, stats, tight_width
from sim.gui.view_state import View

HEIGHT = 54.0
FLAG_ONLY, SHORT, NAMED = 96, 230, 70.0
"""Minimum x of the statistics after a flag only and after a short title, and the width needed to show a title."""


def top_bar(ui: Ui, view: View) -> None:
    """Draw the bar and carry out what is pressed on it."""
    c, wide = ui.colours, ui.screen.w
    ground(ui, wide)
    emblem(ui, 30, 28)
    compact = wide < 1560
    left = 58 + (150 if wide < 1250 else 210 if compact and view.game.cabinet is not None else 250 if compact else 340)
    right = clock(ui, view, wide)
    shown = stats(ui, view) if view.game.cabinet is None else month_stats(ui, view, view.game.cabinet)
    if view.seen.calendar.exists:
        shown = calendar_stats(ui, view, shown)
    warned = [alert for alert in alerts(view) if view.game.cabinet is None or alert.id in ("crises", "decisions", "motions")]
    alert_room = 46.0 * min(4, len(warned)) + 8
    more = sum(44.0 for stat in shown if stat.capacity)
    whole = 96.0 * len(shown) + more
    if view.game.cabinet is not None:  # statistics take priority over the title
        left = min(left, max(SHORT, round(right - alert_room - whole)))
    room = right - left
    step = max(96.0, min(134.0, (room - alert_room - more) / max(1, len(shown))))
    is_tight = whole > room - alert_room or any(stat.go and ui.text_width(stat.name, 13) > step - 36 for stat in shown)
    needed = sum(tight_width(ui, stat) for stat in shown)
    if is_tight:
        left = max(FLAG_ONLY, min(left, round(right - alert_room - needed)))
    title(ui, view, left - 66)
    x, spare = float(left), (right - left - alert_room - needed) / len(shown)
    for stat in shown:
        if is_tight:
            x += draw_tight(ui, stat, x, max(0.0, spare))
            continue
        own = step + (44.0 if stat.capacity else 0.0)
        if x + own > right - alert_room + 0.5:  # tolerance for rounding errors
            break
        draw_stat(ui, stat, x, own)
        x += own
    x = right - alert_room + 6
    for place, alert in enumerate(warned[:4]):
        draw_alert(ui, view, alert, x + 18 + 46 * place, 27)
    if warned:  # otherwise the last statistic already ends with a separator
        ui.line(right, 12, right, 44, c.line)


def ground(ui: Ui, wide: float) -> None:
    """Draw the bar's background."""
    c = ui.colours
    ui.fill((0, 0, wide, HEIGHT), c.panel)
    ui.fill((0, 0, wide, HEIGHT / 2), c.bar)
    ui.fill((0, HEIGHT, wide, 1), c.edge)
    for step in range(8):
        ui.fill((0, HEIGHT + 1 + step, wide, 1), (0, 0, 0, 88 - 11 * step))
    ui.block("top", Box(0, 0, wide, HEIGHT))


def title(ui: Ui, view: View, room: float) -> None:
    """Draw the game's title and the player's state."""
    c = ui.colours
    scenario = view.game.scenario
    if room < NAMED and view.seat:
        ui.flag(view.flag(view.seat), 58, 18, 17)
        flag = Box(20, 4, 66, 46)
        hit = ui.hit("top.role", flag, text=view.state_name(view.seat))
        explain(ui, "top.role", flag, lambda: Tip(view.state_name(view.seat), translate("you govern")))
        ui.focus_ring("top.role", flag)
        if hit.clicked:
            view.open("state", view.seat)
        return
    shown = str(scenario.map.union) if united_in(view.snapshot, scenario.map.union) else view.focus
    whose = view.organisation_name(shown)
    if ui.text_width(whose, 16, "bold") > room:
        whose = view.game.names.called(view.game.names.organisation(shown), view.game.day).removeprefix("the ")
    ui.text(58, 6, whose, 16, c.text, "bold", most=room)
    who = view.state_name(view.seat) if view.seat else translate("watching")
    x = 58.0
    if view.seat:
        x += ui.flag(view.flag(view.seat), x, 32, 11) + 6
    named = scenario_text(scenario.title, scenario.id)
    if view.game.cabinet is not None:
        bookmark = scenario.bookmarks[view.game.cabinet.bookmark]
        named = f"{scenario_text(bookmark.title)}, {bookmark.day.year}"
    absent = view.absent(view.seat)
    wide = f"{who} · {named}"
    if ui.text_width(wide, 13) > room - (x - 58) and view.seat:  # the flag identifies the state
        wide = str(named)
    ui.text(x, 28, absent or wide, 13, c.gold if absent else c.second, most=room - (x - 58))
    box = Box(20, 4, room + 30, 46)
    hit = ui.hit("top.role", box, text=who)
    explain(ui, "top.role", box, lambda: Tip(who, translate("you govern") if view.seat else "", note=str(named)))
    ui.focus_ring("top.role", box)
    if hit.clicked and view.seat:
        view.open("state", view.seat)


BOOKS = (
    ("ledger", "table-2", "ledger"),
    ("charts", "chart-line", "charts"),
    ("handbook", "book-open", "handbook"),
    ("menu", "settings", "menu"),
)


def clock(ui: Ui, view: View, wide: float) -> float:
    """Draw the date, pause, speed and reference buttons. Return their left edge."""
    c = ui.colours
    narrow = wide < 1250
    x = wide - 8
    for id, icon, action in reversed(BOOKS if not narrow else (BOOKS[0], BOOKS[3])):
        x -= 36
        if button(ui, f"top.{id}", Box(x, 6, 32, 42), tell=book_tip(ui, id, action)):
            view.wish = id
        ui.icon(icon, x + 16, 19, 18, c.text, centre=True)
        ui.text(x + 16, 29, ui.hint(action), 13, c.third, align="middle")
    x -= 10
    speeds = 5 * 19.0
    keys = f"{ui.hint('speed_1')}–{ui.hint('speed_5')}"
    x -= speeds + (0 if narrow else 62 if wide < 1500 else 100)
    if not narrow:
        told = translate("paused") if view.paused else translate("speed {n}", n=view.speed)
        ui.text(x + speeds + 6, 6, told, 13, c.second, most=54 if wide < 1500 else 92)
        used = key_cap(ui, x + speeds + 6, 27, ui.hint("pause"))
        if wide >= 1500:
            key_cap(ui, x + speeds + 10 + used, 27, keys)
    for number in range(1, 6):
        box = Box(x + (number - 1) * 19, 14, 18, 26)
        hit = ui.hit(
            f"top.speed.{number}", box, text=translate("speed {n}", n=number), state="on" if number == view.speed else ""
        )
        colour = c.good if number <= view.speed and not view.paused else c.gold if number <= view.speed else c.line
        if hit.hovered:
            colour = c.text
        ui.polygon([(box.x + 1, 16), (box.x + 16, 27), (box.x + 1, 38)], colour)
        ui.focus_ring(f"top.speed.{number}", box)
        if hit.clicked:
            view.speed, view.paused = number, False
    x -= 42
    if button(
        ui,
        "top.pause",
        Box(x, 10, 34, 34),
        icon="play" if view.paused else "pause",
        on=view.paused,
        tell=lambda: Tip(translate("Paused") if view.paused else translate("Time passes"), ui.hint("pause")),
    ):
        view.paused = not view.paused
    today = view.game.today
    words = format_with_pattern(today, "EEE d MMMM y") if not narrow else short_day(today)
    room = ui.text_width(words, 20, "bold") + 14
    room = max(room, 118 if narrow else 184 if view.game.cabinet is None else 232)
    x -= room
    ui.text(x, 5, words, 20, c.text, "bold")
    left = view.game.last_day - view.game.day
    if view.seen.calendar.exists and not view.game.is_past:
        ui.text(x, 29, describe_next_step(view.seen.calendar), 13, c.third, most=room - 8)
        return x - 12
    if view.game.cabinet is not None and left > 0 and not view.game.is_past:
        ui.text(x, 29, month_of(view, view.game.cabinet, narrow), 13, c.third, most=room - 8)
        return x - 12
    to_come = (
        translate_plural("{n} day to the end", "{n} days to the end", left, n=format_number(left))
        if left > 0
        else translate("the end")
    )
    past = translate("in the past of {name}", name=view.game.branch.name) if view.game.is_past else to_come
    ui.text(x, 29, past, 13, c.gold if view.game.is_past else c.third, most=room - 8)
    return x - 12


def month_of(view: View, cabinet: Cabinet, is_short: bool) -> str:
    """Return the game's month number and, unless `is_short`, when the next goal is due."""
    ledger, first, last = cabinet.ledger, date.fromordinal(view.game.first_day), date.fromordinal(view.game.last_day)
    months = (last.year - first.year) * 12 + last.month - first.month + 1
    words = translate("month {n} of {all}", n=len(ledger.past), all=months)
    aims = [aim for name, aim in ledger.aims.items() if all(one.aim != name for one in ledger.reached)]
    if not aims or is_short:
        return words
    next_aim = min(aim.day for aim in aims)
    away = (next_aim.year - view.game.today.year) * 12 + next_aim.month - view.game.today.month
    if away > 1:
        return f"{words} · {translate('next goal in {n} months', n=away)}"
    return f"{words} · {translate('next goal in a month') if away == 1 else translate('a goal is due')}"


def book_tip(ui: Ui, id: str, action: str) -> Callable[[], Tip]:
    """Return the tooltip builder for a reference button."""
    names = {
        "ledger": translate("Ledger"),
        "charts": translate("Charts"),
        "handbook": translate("Handbook"),
        "menu": translate("Menu"),
    }
    return lambda: Tip(names[id], ui.hint(action))
