"""Battle side panels: locations and allies on the left, the enemy's move and possible outcomes on the right."""

from sim.game.battles.battle_summary import on_the_way
from sim.game.battles.order_impact import is_welcome, keeps_otherwise, moved
from sim.game.battles.outlook import Outlook
from sim.game.view.battlefield import Unit
from sim.game.view.stakes import MEANINGS as END_MEANINGS
from sim.gui.date_format import format_day
from sim.gui.i18n import translate, translate_plural, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.portraits import draw_face
from sim.gui.kit.theme import Colour, mix_colours
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import explain, toggle
from sim.gui.portrait_choice import local_face
from sim.gui.screens.battle.protocols import BattleControls
from sim.gui.screens.battle.state import BattleView
from sim.gui.screens.common.battle_text import (
    PLACE_MEANINGS,
    STATUS_LOOKS,
    format_troops,
    morning_words,
    status_label,
    turn_words,
)
from sim.gui.screens.common.icons import signed
from sim.gui.view_state import View
from sim.gui.vote_stakes import LOOKS
from sim.report.names import sentence_case
from sim.report.theatres import POGROM
from sim.vocab import theatre as words
from sim.vocab.calendar import NEVER
from sim.vocab.number_format import percent

TAKER_MEANINGS = {
    "held": "You give up and go home.", "territory_lost": "They cede territory to end it.",
    "government_fallen": "Their government is replaced.", "land settled": "You sign and return what you took.",
    "land frozen_line": "You keep what you hold. No deal is signed.",
}  # fmt: skip
"""Outcome descriptions from the challenger's point of view."""
STANDOFF_TITLES = {
    "council": "Standoff: the allies are deciding", "reaction": "Standoff: the attacker must decide",
    "troops": "Standoff: troops are on their way",
}  # fmt: skip


def look_of(ui: Ui, status: int) -> tuple[str, Colour]:
    """Return the icon and colour of a location's status for the player."""
    icon, colour = STATUS_LOOKS[status]
    return icon, getattr(ui.colours, colour)


def places_panel(ui: Ui, operations: BattleControls, front: BattleView, box: Box) -> None:
    """Draw the battle's locations and their statuses."""
    c, battle = ui.colours, front.battle
    ui.panel(box)
    ui.block("operations.places", box)
    x, wide, low = box.x + 16, box.w - 32, box.h < 300
    ui.icon("flame", x, box.y + 13, 15, c.danger)
    called = front.theatre.title or translate("The fight")
    lines = ui.lines_within(2 if low else 3, called, wide - 22, 14, "bold")
    for number, line in enumerate(lines):
        ui.text(x + 22, box.y + 11 + 16 * number, line, 14, c.second, "bold", most=wide - 22)
    box = box._replace(y=box.y + 16 * (len(lines) - 1), h=box.h - 16 * (len(lines) - 1))
    ours = sum(front.status(place) == words.HELD for place in battle.places)
    title = translate_plural("{n} place of {all} is yours", "{n} places of {all} are yours", ours, all=len(battle.places))
    ui.text(x, box.y + 34, title, 17 if not low else 15, c.text, "bold", most=wide)
    y = box.y + 62
    if not low:
        aim = (
            translate("Take them, or wear the enemy down.")
            if front.is_challenger
            else translate("Hold them until enemy morale breaks.")
        )
        ui.text(x, y - 4, aim, 14, c.second, most=wide)
        y += 20
    for place, bar in zip(battle.places, Box(x, y, wide, 5).columns(len(battle.places), 5), strict=True):
        ui.box(bar, look_of(ui, front.status(place))[1], 2.5)
    y += 14
    high = min(56.0, (box.bottom - 6 - y) / len(battle.places))
    for place, seen in zip(battle.places, front.theatre.places, strict=True):
        icon, hue = look_of(ui, front.status(place))
        row, id = Box(box.x + 7, y, box.w - 14, high - 3), f"operations.place.{place}"
        on = place == front.place
        hit = ui.hit(id, row, text=sentence_case(seen.name), state="on" if on else "", group="operations.places")
        if on or hit.hovered:
            ui.box(row, mix_colours(c.panel, c.gold, 0.12) if on else c.raised, 6, c.gold if on else None)
        middle = row.y + row.h / 2
        ui.circle(x + 11, middle, 11, mix_colours(c.panel, hue, 0.3))
        ui.circle(x + 11, middle, 11, hue, 1.6)
        ui.icon(icon, x + 11, middle, 12, hue, centre=True)
        two = high >= 44
        state = status_label(front.status(place), front.is_challenger)
        room = row.right - x - 38
        name = sentence_case(seen.name)
        size = ui.fitting(name, 15 if two else 14, room, "medium", 11)
        ui.text(x + 32, middle - (20 if two else 10), name, size, c.text, "medium", most=room)
        if two:
            ui.text(x + 32, middle, f"{state} · {translate(PLACE_MEANINGS[seen.kind])}", 14, c.second, most=room)
        ui.focus_ring(id, row)
        explain(ui, id, row, lambda place=place: place_tip(front, place))  # type: ignore[misc]
        if hit.clicked:
            operations.pick(place)
        y += high


def place_tip(front: BattleView, place: int) -> Tip:
    """What is known of a place."""
    location = front.locations[place]
    mine = sum(unit.men for unit in front.drafted_units() if unit.stood == place and not unit.arrives)
    rows = [
        TipRow(translate("Share of what is at stake"), percent(location.worth)),
        TipRow(translate("Our troops there"), format_troops(mine)),
        TipRow(translate("Enemy, as last seen"), format_troops(front.enemies_at(place))),
    ]
    gate = translate("Their supply route: hold it to cut them off.") if location.is_supply_route else ""
    return Tip(sentence_case(front.location_name(place)), status_label(front.status(place), front.is_challenger), rows, gate)


def allies_panel(ui: Ui, view: View, front: BattleView, box: Box) -> None:
    """Draw the allied contingents with their strength and conditions."""
    c, guests = ui.colours, [unit for unit in front.drafted_units() if unit.is_guest]
    ui.panel(box)
    ui.block("operations.allies", box)
    x, wide = box.x + 16, box.w - 32
    ui.text(x, box.y + 11, translate("Allied troops").upper(), 14, c.second, "bold", spacing=1.2)
    if not guests:
        ui.paragraph(Box(x, box.y + 40, wide, box.h - 50), awaited_words(view, front), 14, c.second)
        return
    if (mandate := front.mandate(guests[0])) is not None and view.game.day <= mandate.until < NEVER:
        until = translate("until {day}", day=format_day(mandate.until, False))
        ui.text(box.right - 16, box.y + 11, until, 14, c.gold, align="right")
    high = min(62.0, (box.h - 44) / len(guests))
    for place, unit in enumerate(guests):
        y = box.y + 38 + place * high
        size = min(46.0, high - 6)
        draw_face(
            ui,
            local_face(view.game.scenario, "commander", unit.state or ""),
            c.blue if unit.obeys else c.good,
            x,
            y,
            size,
            view.flag(unit.state),
        )
        room = wide - size - 14
        men = ui.text(box.right - 16, y, format_troops(unit.men), 15, c.text, "bold", "right")
        name = view.state_name(unit.state) or shared_contingent_name(view, front, unit, [one.state for one in guests])
        if not unit.state and ui.text_width(name, 11, "medium") > room - men - 8:
            name = translate("Several")
        ui.text(x + size + 14, y, name, ui.fitting(name, 15, room - men - 8, "medium", 11), c.text, "medium", most=room - men - 8)
        if high >= 40:
            terms = describe_conditions(front, unit)
            ui.text(x + size + 14, y + 20, terms, ui.fitting(terms, 14, room, least=11), c.second, most=room)


def shared_contingent_name(view: View, front: BattleView, unit: Unit, named: list[str | None]) -> str:
    """Name the states in a shared contingent: the force's contributors without a unit of their own."""
    senders = mandate.senders if (mandate := front.mandate(unit)) is not None else ()
    return ", ".join(view.state_name(state) for state in senders if state not in named) or translate("Several")


def awaited_words(view: View, front: BattleView) -> str:
    """Describe who is on the way and when the first troops arrive, or why no allies have come."""
    coming = on_the_way(view.game, front.serial)
    if coming:
        first = min(day for _, day in coming.values())
        who = ", ".join(f"{view.state_name(state)} {format_troops(men)}" for state, (men, _) in coming.items())
        return translate("On the way: {who}. The first arrive on {day}.", who=who, day=format_day(first, False))
    if front.has_force:
        return translate("The council has agreed. Your allies are deciding on troops.")
    if front.is_ruled_out:
        return translate("Without the ruling, the charter rules out these troops.")
    if front.assumption:
        return translate("The defender has asked for help, and the council is deciding.")
    if front.battle.is_party and front.is_challenger:
        return translate("No treaty obliges allies to join a war you wage abroad.")
    return translate("No allied force is on its way.")


def describe_conditions(front: BattleView, unit: Unit) -> str:
    """Return an allied unit's conditions: what its mandate forbids and the losses at which it withdraws."""
    mandate = front.mandate(unit)
    if mandate is None or mandate.loss_limit is None:
        return translate("“We do what the mandate says.”")
    if mandate.is_peacekeeping and not front.orders:
        return translate("“No attacks. We leave if {n} fall.”", n=format_troops(mandate.loss_limit))
    return translate("“{n} lost, and we go home.”", n=format_troops(mandate.loss_limit))


# -- what is coming ------------------------------------------------------------------------------------------------------------


def coming_panel(ui: Ui, operations: BattleControls, front: BattleView, box: Box) -> None:
    """Draw the enemy's reported move, the selected location's outlook, and the outcomes with their chances."""
    c, seen = ui.colours, front.theatre
    ui.panel(box)
    ui.block("operations.coming", box)
    x, wide, low = box.x + 16, box.w - 32, box.w < 400
    ui.text(x, box.y + 11, turn_words(seen.turn_days).upper(), 14, c.danger, "bold", spacing=1.4)
    target = front.target
    title = translate("They are attacking {place}", place=front.location_name(target)) if target >= 0 else front.waits()
    if seen.standoff is not None:
        title = translate(STANDOFF_TITLES[seen.standoff.awaits])
    elif not front.battle.is_front:
        caveat = translate("two reports in three are right")
        ui.text(box.right - 16, box.y + 11, caveat, 14, c.third, align="right", most=wide - 120)
    ui.text(x, box.y + 32, title, ui.fitting(title, 20 if not low else 16, wide, "bold", 11), c.text, "bold", most=wide)
    y = box.y + (62 if not low else 54)
    if not low:
        y += ui.paragraph(Box(x, y, wide, 70), strength_words(front), 14, c.second) + 10
    plain, ordered = front.plain, front.ordered
    toggle_high = 50.0 if not low else 32.0
    bottom = box.bottom - toggle_high - 8
    y = by_morning(ui, front, Box(x, y, wide, 0), plain, ordered, low)
    price = 56.0 + 24 * (seen.aim == "land") if box.w >= 400 or box.h >= 470 else 0.0
    y = ends(ui, front, Box(x, y, wide, bottom - y - price), plain, ordered)
    if price and plain is not None and ordered is not None:
        lives(ui, front, Box(x, y + 4, wide, price), plain, ordered)
    ui.line(x, bottom, box.right - 16, bottom)
    spot = Box(x, bottom + 6, wide, 26)
    if toggle(ui, "operations.staff", spot, translate("Delegate to the General Staff"), False):
        operations.leave_to_staff()
    if not low and operations.view.commands_fights:
        ui.text(x + 44, bottom + 30, translate("It plans every turn. You will not be asked again."), 14, c.second, most=wide - 44)


def strength_words(front: BattleView) -> str:
    """Say how many are on the other side, and what they face."""
    seen, places = front.theatre, front.battle.places
    if seen.standoff is not None:
        return translate("The attacker holds what it has taken, and nobody fights. An ordered assault ends the standoff.")
    n = format_troops(seen.sides[1 - front.battle.side].men)
    if front.target >= 0:
        here = sum(unit.men for unit in front.drafted_units() if unit.place == front.target and not unit.arrives)
        return translate("About {n} attackers; you have {men} troops there.", n=n, men=format_troops(here))
    if seen.aim == POGROM:
        return translate("About {n} attackers. They are not after territory.", n=n)
    if front.undefended >= 0:
        return translate("About {n} attackers. You have no units there.", n=n)
    if front.camp >= 0:
        occupied = sum(front.enemies_at(place) > 0.0 for place in places)
        return translate("About {n} attackers, in {here} of {all} places.", n=n, here=occupied, all=len(places))
    return translate("About {n} attackers, resting.", n=n)


def by_morning(ui: Ui, front: BattleView, box: Box, plain: Outlook | None, ordered: Outlook | None, low: bool) -> float:
    """Draw the selected location's chances after this turn, with and without the orders. Return the y coordinate below."""
    c, step = ui.colours, 20.0 if low else 25.0
    first, second, wide = box.right - box.w * 0.44, box.right - box.w * 0.2, box.w * 0.18
    y = box.y
    ui.text(
        box.x,
        y,
        morning_words(front.location_name(front.place), front.theatre.turn_days),
        14,
        c.text,
        "medium",
        most=first - box.x - 8,
    )
    ui.text(first, y, translate("current"), 14, c.second, most=wide)
    ui.text(second, y, translate("ordered"), 14, c.gold, most=wide + 8)
    y += 22
    for status in (2, 1, 0):
        icon, hue = look_of(ui, status)
        ui.icon(icon, box.x, y + 3, 13, hue)
        ui.text(box.x + 24, y, status_label(status, front.is_challenger), 14, c.text, most=first - box.x - 30)
        for at, outlook in ((first, plain), (second, ordered)):
            if outlook is None:
                ui.text(at, y, "…", 14, c.third)
                continue
            part = front.chances_at(outlook, front.place)[status]
            bold = at == second and front.orders
            ui.text(at, y - 1, format_frequency(part), 15, c.text if bold else c.second, "bold" if bold else "medium")
            if not low:
                ui.box((at, y + 19, wide, 3), c.pressed, 1.5)
                if part > 0.0:
                    ui.box((at, y + 19, max(3.0, wide * part), 3), hue, 1.5)
        y += step
    return y + 8


def format_frequency(part: float) -> str:
    """Format a simulated frequency, never as 0 or 100 %, because a sample cannot show certainty."""
    return translate("> 99 %") if part > 0.994 else translate("< 1 %") if part < 0.006 else percent(part)


def lives(ui: Ui, front: BattleView, box: Box, plain: Outlook, ordered: Outlook) -> None:
    """Draw the expected deaths and own casualties and, in a war over land, the share held at the end."""
    c, y = ui.colours, box.y
    if front.theatre.aim == "land":
        before, after = (percent(one.kept / 100) for one in (plain, ordered))
        ui.icon("map-pin", box.x, y + 3, 14, c.third)
        same = before == after or not keeps_otherwise(plain, ordered)
        colour = c.text if same else c.good if ordered.kept > plain.kept else c.bad
        used = ui.text(box.right, y, before if same else f"{before} → {after}", 15, colour, "bold", "right")
        ui.text(box.x + 24, y, translate("Share we hold at the end"), 14, c.second, most=box.w - used - 34)
        box = box._replace(y=y + 24)
    costs = (
        (translate("Further deaths expected"), plain.dead, ordered.dead),
        (translate("Our dead and wounded"), plain.lost, ordered.lost),
    )
    for line, (name, before, after) in enumerate(costs):
        y = box.y + 24 * line
        ui.icon(("users", "shield")[line], box.x, y + 3, 14, c.third)
        same = not front.orders or format_troops(before) == format_troops(after)
        troops = format_troops(after) if same else f"{format_troops(before)} → {format_troops(after)}"
        colour = c.text if same else c.good if after < before else c.bad
        used = ui.text(box.right, y, troops, 15, colour, "bold", "right")
        ui.text(box.x + 24, y, name, 14, c.second, most=box.w - used - 34)


def ends(ui: Ui, front: BattleView, box: Box, plain: Outlook | None, ordered: Outlook | None) -> float:
    """Draw the outcomes with their chances and the orders' effect. Return the y coordinate below."""
    c, y = ui.colours, box.y
    ui.line(box.x, y, box.right, y)
    y += 8
    ui.text(box.x, y, translate("Possible outcomes").upper(), 14, c.second, "bold", spacing=1.2)
    if plain is None or ordered is None:
        ui.text(box.x, y + 26, translate("Your staff is estimating the outcomes …"), 14, c.third, most=box.w)
        return y + 50
    n = next(iter(plain.ends.values())).n
    ui.text(box.right, y, translate("{n} simulations", n=n), 14, c.third, align="right", most=box.w * 0.5)
    y += 24
    if front.assumption:
        y += ui.paragraph(Box(box.x, y - 4, box.w, 36), translate_term(front.assumption), 14, c.gold)
    found = front.ends()
    high = min(74.0, (box.bottom - y) / max(1, len(found)))
    fits = max(1, int((box.bottom - y) // max(30.0, high)))
    for end in found[:fits]:
        end_row(ui, front, end, Box(box.x - 4, y, box.w + 8, max(26.0, high - 6)), plain, ordered)
        y += max(30.0, high)
    return y


def end_row(ui: Ui, front: BattleView, end: str, box: Box, plain: Outlook, ordered: Outlook) -> None:
    """Draw one outcome."""
    c, aim = ui.colours, front.theatre.aim
    (icon, colour), meaning = LOOKS[end], END_MEANINGS.get(f"{aim} {end}", END_MEANINGS[end])
    if front.is_challenger and end in TAKER_MEANINGS:
        colour, meaning = "danger" if end == "held" else "good", TAKER_MEANINGS[end]
    hue: Colour = getattr(c, colour)
    meaning = TAKER_MEANINGS.get(f"{aim} {end}", meaning) if front.is_challenger else meaning
    chance, gain = ordered.ends[end], round(100 * moved(plain, ordered, end))
    title, id = front.end_title(plain, end), f"operations.end.{end}"
    ui.hit(id, box, focusable=False, text=f"{title}: {percent(chance.value)} ({100 * chance.low:.0f}–{100 * chance.high:.0f})")
    ui.box(box, c.bar, 5, c.line)
    ui.fill((box.x, box.y + 2, 3, box.h - 4), hue)
    tall = box.h >= 54
    top = box.y + (5 if tall else (box.h - 22) / 2)
    ui.icon(icon, box.x + 12, top + 3, 16, hue)
    right = box.right - 12
    if front.orders:
        ink = c.second if not gain else c.good if (gain > 0) == is_welcome(end, front.battle.side) else c.bad
        ui.text(right, top + 1, signed(gain, 0) if gain else "±0", 14, ink, "medium", "right")
    at = right - (34 if front.orders else 0)
    used = ui.text(at, top - 1, percent(chance.value), 17, c.text, "bold", "right")
    room = at - used - box.x - 44
    ui.text(box.x + 36, top, title, ui.fitting(title, 15, room, "bold", 12), c.text, "bold", most=room)
    if tall:
        ui.text(box.x + 36, top + 20, translate(meaning), 14, c.second, most=box.w - 110)
        ui.text(right, top + 20, f"{100 * chance.low:.0f}–{100 * chance.high:.0f}", 14, c.third, align="right")
        track = Box(box.x + 36, box.bottom - 11, box.w - 48, 5)
        ui.box(track, c.pressed, 2)
        if chance.value > 0.0:
            ui.box(track._replace(w=max(3.0, track.w * chance.value)), hue, 2)

    def tell() -> Tip:
        rows = [
            TipRow(name, f"{percent(one.ends[end].value)} ({100 * one.ends[end].low:.0f}–{100 * one.ends[end].high:.0f})")
            for name, one in ((translate("current"), plain), (translate("with your orders"), ordered))
        ]
        note = translate("From {n} simulations of this fight; the likely range is in brackets.", n=chance.n)
        return Tip(title, translate(meaning), rows, note)

    explain(ui, id, box, tell)
