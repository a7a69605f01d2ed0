"""The outliner: collapsible lists of forces, crises, motions, units, forecasts, members and bases."""

from collections.abc import Callable

import numpy as np

from sim.game.view.situation import FORECAST_YEARS
from sim.gui.i18n import translate, translate_plural, translate_term
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Hit, Ui
from sim.gui.kit.lists import scroll
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip, TipRow
from sim.gui.kit.widgets import bar, explain
from sim.gui.screens.common.decision_text import motion_title
from sim.gui.screens.common.icons import CRISIS_ICONS, men, severity, triangle
from sim.gui.screens.common.quantity_labels import quantity_name
from sim.gui.view_state import View
from sim.report.names import sentence_case
from sim.vocab import kinds
from sim.vocab.calendar import NEVER
from sim.vocab.number_format import percent

Row = tuple[str, float, Callable[[Ui, Box, Hit], None], Callable[[], None], str]
"""A row's id, height, draw function, click handler and text."""

SECTIONS = ("forces", "crises", "motions", "units", "forecasts", "members", "bases")
UNITS_SHOWN = 6
"""Maximum units listed. The rest are counted, with a link to the organisation panel."""


def outliner(ui: Ui, view: View, box: Box) -> None:
    """Draw the outliner."""
    c = ui.colours
    ui.panel(box)
    ui.block("outliner", box)
    ui.text(box.x + 14, box.y + 8, translate("OUTLINER"), 13, c.second, "bold", spacing=1.2)
    sections = [part for name in SECTIONS if (part := section(ui, view, name, box.w))]
    content = sum(30 + (sum(row[1] for row in rows) + 6 if not folded(ui, name) else 2) for name, _, _, rows in sections)
    with scroll(ui, "outliner.list", Box(box.x, box.y + 32, box.w, box.h - 40), content) as top:
        y = top
        for name, icon, title, rows in sections:
            y = draw_section(ui, box, y, name, icon, title, rows)


def folded(ui: Ui, name: str) -> bool:
    """Whether a section is folded."""
    return bool(ui.memory.get(f"folded.{name}", name == "bases"))


def draw_section(ui: Ui, box: Box, y: float, name: str, icon: str, title: str, rows: list[Row]) -> float:
    """One section with its rows. Returns the y below it."""
    c = ui.colours
    head = Box(box.x + 6, y, box.w - 16, 24)
    hit = ui.hit(f"outliner.{name}", head, text=title, state="folded" if folded(ui, name) else "")
    ui.box(head, mix_colours(c.bar, c.raised, 0.6 if hit.hovered else 0.15), 4)
    ui.icon("chevron-right" if folded(ui, name) else "chevron-down", head.x + 7, y + 6, 12, c.third)
    ui.icon(icon, head.x + 24, y + 4, 15, c.gold)
    ui.text(head.x + 46, y + 3, title, 14, c.text, "bold", most=head.w - 80)
    count = sum(1 for row in rows if row[0] != MORE) + sum(int(row[4]) for row in rows if row[0] == MORE)
    ui.text(head.right - 9, y + 3, str(count), 14, c.second, align="right")
    ui.focus_ring(f"outliner.{name}", head)
    if hit.clicked:
        ui.memory[f"folded.{name}"] = not folded(ui, name)
    y += 28
    if folded(ui, name):
        return y + 4
    for id, high, draw, go, words in rows:
        row = Box(box.x + 6, y, box.w - 16, high)
        hit = ui.hit(f"outliner.{name}.{id}", row, text=words, group=f"outliner.{name}")
        if hit.hovered:
            ui.box(row, c.bar, 4)
        draw(ui, row, hit)
        ui.focus_ring(f"outliner.{name}.{id}", row, 4)
        if hit.clicked:
            go()
        y += high
    return y + 8


def section(ui: Ui, view: View, name: str, wide: float) -> tuple[str, str, str, list[Row]] | None:
    """Return a section's (name, icon, title, rows) for an outliner of width `wide`, or None if it is empty."""
    icons = {
        "forces": "plane",
        "units": "shield-check",
        "crises": "flame",
        "motions": "gavel",
        "members": "shield",
        "bases": "radio-tower",
        "forecasts": "chart-line",
    }
    titles = {
        "forces": translate("Troops abroad"), "crises": translate("Crises"), "motions": translate("Council agenda"),
        "units": translate("Assigned units · {name}", name=translate_term(view.focus)),
        "members": translate("Members · {name}", name=translate_term(view.focus)), "bases": translate("Foreign bases"),
        "forecasts": (
            translate_plural("Odds for the next {n} year", "Odds for the next {n} years", FORECAST_YEARS, n=f"{FORECAST_YEARS:g}")
            if view.game.day + 365 * FORECAST_YEARS <= view.game.last_day
            else translate("Odds until the end")
        ),
    }  # fmt: skip
    rows = units(view, lambda text: ui.lines_of(text, wide - 56, 13, "medium")) if name == "units" else ROWS[name](view)
    return (name, icons[name], titles[name], rows) if rows else None


STAGE_WORDS = ("", "mobilising", "on the way", "in place", "going home", "gone")
STAGE_ICONS = ("", "hourglass", "plane", "shield-check", "plane-landing", "check")


def forces(view: View) -> list[Row]:
    """Deployments that are not gone."""
    rows, found = view.snapshot.world.deployments, []
    for place in view.snapshot.open_rows("deployments"):
        stage = int(rows["stage"][place])
        if stage in (kinds.DEPLOYMENT_FREE, kinds.GONE):
            continue
        found.append(force_row(view, int(place), stage))
    return found


def force_row(view: View, place: int, stage: int) -> Row:
    """One deployment."""
    row = view.snapshot.world.deployments[place]
    host = view.code(int(row["host"]))
    if row["organisation"] >= 0:
        organisation = translate_term(view.snapshot.sender_label(place))
    else:
        organisation = view.snapshot.sender_label(place) if row["troops"] >= 1.0 else translate("Expedition")
    status = translate("arriving") if view.snapshot.is_arriving(place) else translate(STAGE_WORDS[stage])
    title = translate("{organisation} in {state}", organisation=organisation, state=view.state_name(host))
    share = float(row["troops"]) / max(1.0, float(row["planned"]))
    days = (
        int(row["arrives"]) - view.game.day
        if stage in (kinds.MOBILISING, kinds.MOVING)
        else int(row["mandate_until"]) - view.game.day
    )
    known = int(row["arrives"]) < NEVER
    coming = translate("D−{n}", n=days) if known else ""
    staying = translate("{n} d", n=max(0, days)) if row["mandate_until"] < NEVER else ""
    tag = coming if stage in (kinds.MOBILISING, kinds.MOVING) else staying
    serial = int(row["serial"])
    strength = men(float(row["troops"] if row["troops"] > 0 else row["planned"]))  # before departure, show the planned strength

    def draw(ui: Ui, box: Box, hit: Hit) -> None:
        c = ui.colours
        ui.flag(view.flag(host), box.x + 8, box.y + 4, 11)
        ui.text(box.x + 32, box.y + 1, title, 14, c.text, "medium", most=box.w - 82)
        ui.text(
            box.right - 8, box.y + 1, tag, 13, c.gold if stage in (kinds.MOBILISING, kinds.MOVING) else c.good, "bold", "right"
        )
        ui.icon(STAGE_ICONS[stage], box.x + 32, box.y + 21, 12, c.gold if stage == kinds.MOVING else c.good)
        ui.text(box.x + 48, box.y + 18, f"{status} · {strength}", 13, c.second, most=box.w - 110)
        bar(ui, Box(box.right - 58, box.y + 26, 50, 4), share, c.good if share > 0.6 else c.gold)

    return str(serial), 40.0, draw, lambda: view.open("force", serial), title


def crises(view: View) -> list[Row]:
    """Open crises, those of members first, then by intensity."""
    rows, members = view.snapshot.world.crises, set(view.snapshot.members())
    places = [int(place) for place in view.snapshot.open_rows("crises")]
    places.sort(key=lambda p: (view.code(int(rows["target"][p])) not in members, -float(rows["intensity"][p])))
    return [crisis_row(view, place) for place in places]


def crisis_row(view: View, place: int) -> Row:
    """One crisis."""
    row = view.snapshot.world.crises[place]
    title, intensity, serial = view.crisis_title(place), float(row["intensity"]), int(row["serial"])
    kind = kinds.CRISIS_KINDS[int(row["kind"])]
    country = view.read("crisis countries", lambda: view.snapshot.crisis_countries(view.game.setting))[serial]

    def draw(ui: Ui, box: Box, hit: Hit) -> None:
        c, colour = ui.colours, severity(ui, intensity)
        triangle(ui, box.x + 16, box.y + 15, 9, colour)
        ui.text(box.x + 32, box.y + 1, title, 14, c.text, "medium", most=box.w - 70)
        ui.icon(CRISIS_ICONS.get(kind, "flame"), box.x + 32, box.y + 21, 12, c.third)
        ui.text(box.x + 48, box.y + 18, f"{translate_term(kind)} · {view.state_name(country)}", 13, c.second, most=box.w - 112)
        ui.text(box.right - 8, box.y + 1, f"{100 * intensity:.0f}", 14, colour, "bold", "right")
        bar(ui, Box(box.right - 58, box.y + 26, 50, 4), intensity, colour)

    return str(serial), 40.0, draw, lambda: view.open("crisis", serial), f"{title} {100 * intensity:.0f}"


def motions(view: View) -> list[Row]:
    """Pending motions with the days to their vote."""
    rows = view.snapshot.world.proposals
    return [
        motion_row(view, int(p), int(rows["serial"][p]), int(rows["deadline"][p]) - view.game.day)
        for p in view.snapshot.open_rows("proposals")
    ]


def motion_row(view: View, place: int, serial: int, days: int) -> Row:
    """One motion."""
    title = motion_title(view, place)

    def draw(ui: Ui, box: Box, hit: Hit) -> None:
        c = ui.colours
        soon = days <= 7
        ui.circle(box.x + 16, box.y + 10, 3, c.gold if soon else c.third)
        ui.text(box.x + 32, box.y + 1, title, 13, c.text if soon else c.second, most=box.w - 96)
        ui.text(
            box.right - 8,
            box.y + 1,
            translate("in {n} d", n=days) if days > 0 else translate("today"),
            13,
            c.gold if soon else c.third,
            "medium",
            "right",
        )

    return str(serial), 22.0, draw, lambda: view.show_motion(serial), title


def members(view: View) -> list[Row]:
    """The members of the organisation in focus, with what their people think of it."""
    return [member_row(view, code) for code in view.snapshot.members()]


def member_row(view: View, code: str) -> Row:
    """One member."""
    status = kinds.SEAT_STATUSES[int(view.snapshot.seat("status", code))]
    opinion, grievance = view.snapshot.seat("opinion", code), view.snapshot.seat("grievance", code)
    name = view.state_name(code)

    def draw(ui: Ui, box: Box, hit: Hit) -> None:
        c = ui.colours
        mine = code == view.seat
        ui.flag(view.flag(code), box.x + 8, box.y + 6, 11)
        label, tint = (f"{100 * opinion:.0f}", c.second) if status == "member" else (translate_term(status), c.gold)
        room = box.w - 104 - ui.text_width(label, 13)
        ui.text(box.x + 32, box.y + 3, name, 13, c.gold if mine else c.text, "medium" if mine else "regular", most=room)
        ui.text(box.right - 66, box.y + 3, label, 13, tint, align="right")
        bar(ui, Box(box.right - 58, box.y + 7, 50, 4), opinion, c.blue)
        bar(ui, Box(box.right - 58, box.y + 13, 50, 4), grievance, c.bad)
        explain(ui, f"outliner.members.{code}", box, told)

    def told() -> Tip:
        rows = [
            TipRow(quantity_name("opinion"), percent(opinion)),
            TipRow(quantity_name("grievance"), f"{100 * grievance:.0f}"),
        ]
        return Tip(
            name,
            translate_term(status),
            rows,
            translate("Upper bar: public opinion of the alliance. Lower bar: resentment."),
            view.flag(code),
        )

    return code, 23.0, draw, lambda: view.open("state", code), name


def units(view: View, lines_of: Callable[[str], list[str]]) -> list[Row]:
    """Return rows for the units assigned to the organisation: the player's first, then deployed ones, then by readiness.

    `lines_of` wraps a name to the available width.
    """
    rows, here = view.snapshot.world.units, view.snapshot.assigned_units()
    places, away = [int(place) for place in np.flatnonzero(here)], units_away(view)
    places.sort(key=lambda p: (view.code(int(rows["owner"][p])) != view.seat, p not in away, -float(rows["readiness"][p])))
    found = [unit_row(view, place, lines_of) for place in places[:UNITS_SHOWN]]
    return found + ([more_units(view, len(places) - UNITS_SHOWN)] if len(places) > UNITS_SHOWN else [])


def units_away(view: View) -> dict[int, int]:
    """Map each deployed unit to its deployment row."""
    return view.read("units away", view.snapshot.units_away)


def unit_state(view: View, place: int) -> tuple[str, str]:
    """Return the icon and text for a unit's activity."""
    force = units_away(view).get(place)
    if force is not None:
        row = view.snapshot.world.deployments[force]
        stage, host = int(row["stage"]), view.code(int(row["host"]))
        arrives = view.snapshot.world.contingents["arrives"][force, view.snapshot.world.units["owner"][place]]
        if stage == kinds.IN_PLACE and arrives > view.game.day:  # other contingents came sooner
            stage = kinds.MOVING
        return STAGE_ICONS[stage], f"{translate(STAGE_WORDS[stage])} · {view.state_name(host)}"
    if view.snapshot.is_disarmed(int(view.snapshot.world.units["owner"][place])):
        return "x", translate("disarmed")
    ready = float(view.snapshot.world.units["readiness"][place])
    return ("circle-check", translate("ready")) if ready >= READY else ("wrench", translate("refitting"))


MORE = "more"
"""The id of the row that counts unlisted items; its text is the count."""
NAME_LINE = 16.0
"""Height of a line of a unit's name."""
READY = 0.4
"""Readiness from which a unit counts as ready."""


def unit_row(view: View, place: int, lines_of: Callable[[str], list[str]]) -> Row:
    """Return a unit's row: owner, wrapped name, activity and readiness."""
    row = view.snapshot.world.units[place]
    owner, name = view.code(int(row["owner"])), view.game.names.text("units", place)
    name = sentence_case(name)
    ready, lines = 0.0 if view.snapshot.is_disarmed(int(row["owner"])) else float(row["readiness"]), lines_of(name)
    icon, words = unit_state(view, place)
    is_away = place in units_away(view)

    def draw(ui: Ui, box: Box, hit: Hit) -> None:
        c = ui.colours
        colour = c.gold if is_away else c.good if ready >= READY else c.bad
        ui.flag(view.flag(owner), box.x + 8, box.y + 4, 11)
        for number, line in enumerate(lines):
            ui.text(box.x + 32, box.y + 1 + NAME_LINE * number, line, 13, c.text, "medium", most=box.w - 40)
        y = box.y + NAME_LINE * len(lines)
        ui.icon(icon, box.x + 32, y + 4, 12, colour)
        ui.text(box.x + 48, y + 1, f"{words} · {men(float(row['personnel']))}", 13, c.second, most=box.w - 112)
        bar(ui, Box(box.right - 58, y + 9, 50, 4), ready, colour)

    told = f"{name}: {words}, {100 * ready:.0f}"
    return str(place), 21.0 + NAME_LINE * len(lines), draw, lambda: view.open("state", owner), told


def more_units(view: View, count: int) -> Row:
    """How many more there are."""
    words = translate("+ {n} more", n=count)

    def draw(ui: Ui, box: Box, hit: Hit) -> None:
        ui.text(box.x + 32, box.y, words, 13, ui.colours.third)

    return MORE, 20.0, draw, lambda: view.open("organisation", view.focus), str(count)


def bases(view: View) -> list[Row]:
    """Bases that are open."""
    rows = view.snapshot.world.bases
    places = np.flatnonzero(rows["status"] == kinds.BASE_OPEN)
    return [base_row(view, int(place)) for place in places]


def base_row(view: View, place: int) -> Row:
    """One base."""
    row = view.snapshot.world.bases[place]
    name = view.game.names.text("bases", place)
    holder, host = view.code(int(row["holder"])), view.code(int(row["host"]))

    def draw(ui: Ui, box: Box, hit: Hit) -> None:
        c = ui.colours
        ui.flag(view.flag(holder), box.x + 8, box.y + 5, 11)
        ui.text(box.x + 32, box.y + 2, sentence_case(name), 13, c.text, most=box.w - 130)
        ui.text(box.right - 8, box.y + 2, view.state_name(host), 13, c.second, align="right", most=92)

    return str(place), 22.0, draw, lambda: view.open("state", host), name


def forecasts(view: View) -> list[Row]:
    """Watched forecasts, each with its interval."""
    found = [forecast_row(view, number, watched) for number, watched in enumerate(view.watched())]
    return [*found, only_known()] if found and not view.seen.council.has_random_crises else found


def only_known() -> Row:
    """Return a row noting that the forecasts assume no new crises, for scenarios without crisis rates."""
    words = translate("assumes no new crises: no rates known")

    def draw(ui: Ui, box: Box, hit: Hit) -> None:
        ui.text(box.x + 8, box.y + 1, words, 13, ui.colours.third, most=box.w - 16)

    return "known", 21.0, draw, lambda: None, words


def forecast_row(view: View, number: int, watched: tuple[str, float, float, float]) -> Row:
    """One forecast: name, low, middle and high of 0 to 1."""
    name, low, middle, high = watched

    def draw(ui: Ui, box: Box, hit: Hit) -> None:
        c = ui.colours
        ui.text(box.x + 8, box.y + 1, name, 13, c.second, most=box.w - 124)
        ui.text(box.right - 8, box.y + 1, percent(middle), 13, c.text, "bold", "right")
        track = Box(box.right - 108, box.y + 9, 56, 4)
        ui.fill(track, (30, 43, 58))
        ui.fill((track.x + track.w * low, track.y, max(1.0, track.w * (high - low)), 4), mix_colours(c.panel, c.good, 0.6))
        ui.circle(track.x + track.w * middle, track.y + 2, 3.4, c.good)

    words = f"{name} {percent(middle)} ({100 * low:.0f}–{100 * high:.0f})"
    return str(number), 21.0, draw, lambda: view.open("charts"), words


ROWS: dict[str, Callable[[View], list[Row]]] = {
    "forces": forces, "crises": crises, "motions": motions, "members": members, "bases": bases, "forecasts": forecasts,
}  # fmt: skip
"""The row builder of each section except units, whose height depends on the width."""
