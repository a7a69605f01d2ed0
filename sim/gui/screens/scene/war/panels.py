"""The panels beside a fight: who is coming, and both sides' will and strength."""

from collections.abc import Iterator

from sim.game.battles.balance import Balance
from sim.game.battles.fight_day import FightDay, Force, Help
from sim.game.briefs.war_reports import balance_words, is_even, rounded
from sim.gui.date_format import format_day
from sim.gui.i18n import chosen, translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import Colour
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import bar, explain
from sim.gui.number_format import format_number
from sim.gui.screens.scene.text import draw_text, text_height
from sim.gui.screens.scene.war_records import War
from sim.rules.charter.contributions import ANSWER_NO
from sim.rules.fights.prospects import SPENT
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.contingents import GUARD_ONLY
from sim.rules.vocab.number_format import percent
from sim.utils.language.messages import translatable

MARGIN, ROW, MOST_ROWS = 16.0, 40.0, 6
ROUTE_ICONS = ("hourglass", "tent", "truck", "plane", "ship")
"""By `contingents.ROUTES`."""
CAVEATS = ("", *translatable(("only guards", "will not fight")))
NOBODY = translatable({
    "unasked": "Nobody has been asked for troops.", "open": "The council has yet to vote.",
    "refused": "The council sends no troops.", "granted": "Troops are voted, but none have set out.",
})  # fmt: skip
IN_STRENGTH = translatable("The allies are there in strength once half of their troops stand at their posts.")
CAUSES = translatable({"moved_by_ground": "Ground won and lost", "moved_by_losses": "Losses", "moved_by_allies": "Allies"})
FACTORS = translatable({
    "numbers": "Numbers", "skill": "Training and rest", "will": "Will to fight", "terrain": "Terrain",
    "fortification": "Fortifications", "distance": "Distance", "guards": "Troops that do not attack",
})  # fmt: skip


def tone_of(war: War, side: int) -> str:
    """Return the name of a side's colour."""
    return "blue" if side == words.BETWEEN else "good" if side == war.side else "danger"


def draw_banner(ui: Ui, flag: str, x: float, middle: float, tone: Colour) -> None:
    """Draw a small flag, or a sign for those who have none."""
    with ui.clip(Box(x, middle - 10.0, 26.0, 20.0)):
        if flag:
            ui.flag(flag, x, middle - 8.0, 16)
        else:
            ui.icon("users", x + 12.0, middle, 17, tone, centre=True)


def help_words(war: War, day: FightDay, help: Help) -> tuple[str, str]:
    """Return how a state's help stands, and the name of its colour."""
    if help.answer == ANSWER_NO:
        reason = war.refusals.get(help.state)
        return translate("Stays home: {reason}", reason=reason) if reason else translate("Stays home"), "danger"
    if help.arrives == NEVER:
        return translate("Waits for transport"), "gold"
    if help.troops < 1.0:
        return translate("Has left the fight"), "second"
    if rounded(help.there) >= rounded(help.troops) and any(one.owner == help.state for one in day.waiting):
        return translate("Here, in reserve"), "gold"
    deployed, following = troops_landed(day, help)
    if help.arrives > day.day:
        if day.outcome != words.RUNNING:
            return translate("Too late"), "second"
        text = translate("From {day}", day=format_day(help.arrives, year=False))
    elif rounded(help.there) < rounded(help.troops):
        is_counted = deployed >= 1.0 and not help.caveat
        text = translate("{n} deployed so far", n=format_number(rounded(deployed))) if is_counted else translate("Arriving")
    elif help.is_tired and day.outcome == words.RUNNING:
        return translate("Tired of the war"), "danger"
    elif following >= 0.02 * help.troops:
        return translate("{n} still marching up", n=format_number(rounded(following))), "good"
    elif day.is_front and help.caveat == GUARD_ONLY:
        return translate("Defence, fire support"), "gold"
    else:
        text = translate(
            "Fighting" if day.outcome == words.RUNNING and any(one.is_engaged for one in _forces_of(day, help)) else "In country"
        )
    return (f"{text}, {translate(CAVEATS[help.caveat])}", "gold") if help.caveat else (text, "good")


def _forces_of(day: FightDay, help: Help) -> list[Force]:
    return [one for one in day.forces if one.is_guest and one.owner == help.state and not one.is_stationed]


def troops_landed(day: FightDay, help: Help) -> tuple[float, float]:
    """Return a state's troops that the map counts, and those that still march up to them. A shared formation counts in part."""
    forces, share = [*_forces_of(day, help), *(one for one in day.waiting if one.owner == help.state)], 1.0
    if not forces:
        forces = [one for one in day.forces if one.is_guest and one.owner < 0 and not one.is_stationed]
        share = help.there / max(1.0, sum(one.there for one in day.help if not _forces_of(day, one)))
    return share * sum(one.men for one in forces), share * sum(one.following for one in forces)


def ally_rows(war: War, day: FightDay) -> Iterator[tuple[str, str, float, str, str]]:
    """Yield the name, flag, troops, status and colour of each base that fights, and of each state that was asked."""
    for base in (one for one in day.forces if one.is_stationed and one.owner >= 0):
        (name, flag), status = war.states[base.owner], translate("Defence, fire support" if day.is_front else "Here")
        yield translate("{state}'s base", state=name), flag, base.men, status, "gold"
    for help in day.help:
        yield *war.states[help.state], help.troops, *help_words(war, day, help)


def draw_panels(ui: Ui, war: War, progress: float, room: Box) -> None:
    """Draw who is coming, both sides' will and the balance of the main battle, from the top of `room` down."""
    day = war.moment(progress)[0]
    ui.panel(box := room._replace(y=_draw_help(ui, war, day, room) + 8.0, h=146.0 if day.balance else 82.0), 10)
    _draw_will(ui, war, day, box)
    if day.balance:
        _draw_balance(ui, war, day, day.balance, Box(box.x + MARGIN, box.y + 80.0, box.w - 2 * MARGIN, 60.0))


def _draw_help(ui: Ui, war: War, day: FightDay, room: Box) -> float:
    """Draw the senders, and return the bottom of their panel."""
    c, x, wide, rows = ui.colours, room.x + MARGIN, room.w - 2 * MARGIN, [*ally_rows(war, day)]
    meaning = translate("{force}: the rapid reaction force", force=war.relief) if war.relief != translate("Help") else ""
    if len(rows) > MOST_ROWS:
        note = translate("And {n} more", n=len(rows) - MOST_ROWS)
    elif day.help:
        note = meaning if len(war.days) > 1 else ""  # a question has no room for it
    else:
        note = translate(NOBODY[day.answer]) if day.outcome == words.RUNNING else "" if rows else translate("Nobody came.")
    ui.panel(box := room._replace(h=48.0 + ROW * len(rows[:MOST_ROWS]) + text_height(ui, note, wide, 14.0)), 10)
    heading = translate("Who is coming" if war.side == day.theatre["against"] else "Who is coming for them")
    ui.text(x, box.y + 10.0, heading if day.outcome == words.RUNNING else translate("Allies"), 19, c.gold, "bold", most=wide)
    y = box.y + 40.0
    for name, flag, troops, status, tone in rows[:MOST_ROWS]:
        draw_banner(ui, flag, x, y + 20.0, c.text)
        count = ui.text(x + wide, y, format_number(rounded(troops)) if troops else "", 16, c.text, "bold", "right")
        most = wide - 42.0 - count
        ui.text(x + 36.0, y, name, ui.fitting(name, 16, most, "bold", 14), c.text, "bold", most=most)
        ui.text(x + 36.0, y + 18.0, status, ui.fitting(status, 15, wide - 28.0, least=14), getattr(c, tone), most=wide - 28.0)
        y += ROW
    draw_text(ui, Box(x, y, wide, room.h), note, 14.0, c.second)
    if rows and day.is_front:
        ui.hit("war.allies", box, focusable=False)
        explain(ui, "war.allies", box, lambda: _allies_tip(war, day, meaning))
    return box.bottom


def _allies_tip(war: War, day: FightDay, meaning: str) -> Tip:
    rows = [
        TipRow(war.states[one.state].name, translate("All in country by {day}", day=format_day(one.complete, year=False)))
        for one in day.help
        if day.day < one.complete < NEVER and day.outcome == words.RUNNING
    ]
    dates = translate("The dates are for reaching the country. The march to the front follows.")
    dates += " " + translate("The map counts only troops that have caught up with their unit.")
    guards = translate("Troops that only guard, such as those of a base, defend the line and support attacks by fire.")
    return Tip(translate("Allies"), rows=rows, note=f"{meaning}\n{dates} {translate(IN_STRENGTH)}\n{guards}".strip())


def _draw_will(ui: Ui, war: War, day: FightDay, box: Box) -> None:
    c, x = ui.colours, box.x + MARGIN
    ui.text(x, box.y + 8.0, translate("Will to fight"), 15, c.second)
    for line, side in enumerate((war.side, 1 - war.side)):
        record, tone, y = day.sides[side], getattr(c, tone_of(war, side)), box.y + 41.0 + 23.0 * line
        level, value = Box(x + 36.0, y - 4.5, box.w - 2 * MARGIN - 36.0, 9.0), f"{100.0 * record['will']:.0f}"
        draw_banner(ui, war.sides[side].flag, x, y, tone)
        bar(ui, level, float(record["will"]), tone)
        if side == words.CHALLENGER or not day.is_front:
            ui.line(level.x + SPENT * level.w, y - 8.0, level.x + SPENT * level.w, y + 8.0, c.text)
        rows = [TipRow(translate(label), f"{round(100.0 * record[field]):+d}") for field, label in CAUSES.items()]
        tip = Tip(war.sides[side].name, value, rows=rows, note=_will_note(day, side))
        ui.hit(id := f"war.will.{side}", level.inset(-8.0), focusable=False, state=f"{tip.title}: {value}")
        explain(ui, id, level, lambda tip=tip: tip)


def _will_note(day: FightDay, side: int) -> str:
    if not day.is_front:
        return translate("Below the mark, a side gives up its attack or breaks.")
    power = percent(round(day.spirit[side], 2))
    effect = translate("With this will, its own army fights at {share} of its strength.", share=power)
    if side == words.HOLDER:
        return f"{effect} {translate('It defends even without any. Its allies are not weakened.')}"
    return f"{effect} {translate('Below the mark it stops attacking, but need not leave.')}"


def _draw_balance(ui: Ui, war: War, day: FightDay, balance: Balance, box: Box) -> None:
    """Draw both sides' strength as the two parts of one bar, and name the stronger one's main advantage."""
    c, sides, cause = ui.colours, (war.side, 1 - war.side), translate(FACTORS[balance.cause])
    title = translate(
        "Strength near {place}",
        place=next(one.called for one in war.geography.towns if one.index == day.town_near(balance.place)),
    )
    ui.text(box.x, box.y, title if ui.text_width(title, 15) <= box.w else translate("Strength in the main battle"), 15, c.second)
    own, other = map(balance.strength, sides)
    ui.fill(level := Box(box.x + 36.0, box.y + 25.0, box.w - 72.0, 11.0), c.danger)
    for side, x in zip(sides, (box.x, box.right - 24.0), strict=True):
        draw_banner(ui, war.sides[side].flag, x, level.centre[1], getattr(c, tone_of(war, side)))
    ui.fill(level._replace(w=level.w * own / (own + other)), c.good)
    ui.line(level.centre[0], level.y - 3.0, level.centre[0], level.bottom + 3.0, c.text)
    if is_even(balance):
        ui.text(box.centre[0], box.y + 40.0, translate("Evenly matched"), 14, c.second, align="middle", most=box.w)
    else:
        x, tone, align = (box.x, c.good, "left") if own > other else (box.right, c.danger, "right")
        ui.text(x, box.y + 40.0, translate("Edge: {cause}", cause=cause.lower()), 14, tone, align=align, most=box.w)

    def tip() -> Tip:
        rows = [TipRow(translate("Troops"), " : ".join(format_number(rounded(balance.men[side])) for side in sides))]
        for name, pair in balance.factors.items():
            if len({*(shares := [percent(round(pair[side], 2)) for side in sides]), percent(1.0)}) > 1:
                rows.append(TipRow(translate(FACTORS[name]), " : ".join(shares)))
        total = translate("Strength in the main battle"), " : ".join(format_number(rounded(one)) for one in (own, other))
        caution = translate("A slightly weaker attack can still gain ground slowly. An ordered one hits harder than shown.")
        return Tip(title, rows=rows, total=total, note=f"{balance_words(balance, chosen['language'])} {caution}")

    ui.hit("war.balance", box, focusable=False, state=f"{title}: {percent(round(own / (own + other), 2))}")
    explain(ui, "war.balance", box, tip)
