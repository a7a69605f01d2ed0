"""The opening screen's right column: the bookmark's story, the playable states and the start button."""

from sim.game.core.players import DIFFICULTIES
from sim.gui.date_format import format_day, format_month
from sim.gui.i18n import chosen, translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.flags import flag_code
from sim.gui.kit.portraits import draw_face
from sim.gui.kit.theme import Colour, mix_colours
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button, explain, toggle
from sim.gui.place_names import localised_name
from sim.gui.portrait_choice import government_of
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.screens.flow.difficulty import HIGH, difficulty_selector
from sim.gui.screens.flow.protocols import MenuState
from sim.gui.settings import save_settings, won_on
from sim.report.phrases import listed
from sim.scenario.models.bookmarks import BookmarkEntry
from sim.scenario.models.flags import svg_of
from sim.scenario.models.schema import Scenario


def details(ui: Ui, opening: MenuState, scenario: Scenario, box: Box) -> None:
    """Draw the bookmark's story, the playable states, their goals and the start button."""
    c, mark = ui.colours, scenario.bookmarks[opening.chosen]
    if opening.seat not in mark.seats:
        opening.seat = next(iter(mark.seats))
    ui.panel(box, 10)
    inner = box.inset(20, 16)
    ui.text(inner.x, inner.y, format_day(mark.day), 16, c.gold, "medium")
    ui.text(inner.x, inner.y + 22, scenario_text(mark.title, ""), 30, c.text, "bold", most=inner.w)
    y = inner.y + 68
    y += ui.paragraph(Box(inner.x, y, inner.w, 120), scenario_text(mark.story, ""), 16, c.text) + 14
    if credit := localised_name(scenario.credit):
        y += ui.paragraph(Box(inner.x, y - 6, inner.w, 80), credit, 13, c.third) + 6
    ui.text(inner.x, y, translate("Choose your country").upper(), 13, c.second, "bold", spacing=1.2)
    wide = 46.0 + ui.text_width(translate("Hot seat"), 14)
    if len(mark.seats) > 1 and inner.w > wide + 180:
        opening.shared = toggle(
            ui, "opening.shared", Box(inner.right - wide, y - 5, wide, 26), translate("Hot seat"), opening.shared
        )
    opening.beside &= {*mark.seats} - {opening.seat} if opening.shared else set()
    y += 24
    aims = mark.seats[opening.seat].aims
    foot = 82.0 + 24 + 28 * len(aims) + 20 + HIGH + 6
    high = min(88.0, max(40.0, (inner.bottom - y - foot) / len(mark.seats) - 9))
    for code in mark.seats:
        office, hue = government_of(scenario, code, opening.chosen)
        seat_box(ui, opening, scenario, mark, code, (office, getattr(c, hue)), Box(inner.x - 6, y, inner.w + 12, high))
        y += high + 9
    y += 6
    lines = int((box.bottom - 90 - y - 32 - HIGH) // 28)  # AI difficulty can only be set here, so the goals yield space
    if lines >= min(2, len(aims)):
        ui.text(inner.x, y, translate("Your goals").upper(), 13, c.second, "bold", spacing=1.2)
        y += 24
        for aim in [*aims.values()][:lines]:
            ui.icon("target", inner.x, y + 3, 15, c.gold)
            when = format_month(aim.day)
            title, room = scenario_text(aim.title, ""), inner.w - 32 - ui.text_width(when, 13)
            ui.text(inner.x + 24, y, title, ui.fitting(title, 16, room, "regular", 13), c.text, most=room)
            ui.text(inner.right, y + 2, when, 13, c.third, align="right")
            y += 28
        y += 8
    level = difficulty_selector(ui, "opening.rivals", Box(inner.x, y, inner.w, box.bottom - 90 - y), opening.rivals)
    if level != opening.rivals:
        opening.rivals, opening.app.settings.rivals = level, [*DIFFICULTIES][level]
        if not opening.app.headless:
            save_settings(opening.app.settings)
    name = listed(
        [localised_name(scenario.states[code].name) for code in (opening.seat, *sorted(opening.beside))], chosen["language"]
    )
    start = Box(box.x + 16, box.bottom - 82, box.w - 32, 66)
    words = translate("Begin as {state}", state=name)
    if button(ui, "opening.begin", start, words, "play", primary=True, default=True, size=20):
        opening.begin()


def stars(ui: Ui, x: float, y: float, reached: int, size: float) -> None:
    """Draw one star for each goal reached."""
    for place in range(reached):
        ui.circle(x + size / 2 + place * (size + 3), y + size / 2, size * 0.62, (10, 16, 24, 190))
        ui.icon("star", x + place * (size + 3) + size * 0.12, y + size * 0.12, size * 0.76, ui.colours.gold)


def seat_box(
    ui: Ui, opening: MenuState, scenario: Scenario, mark: BookmarkEntry, code: str, face: tuple[str, Colour], box: Box
) -> None:
    """Draw the tile of a playable state."""
    c, on, seat = ui.colours, code == opening.seat or code in opening.beside, mark.seats[code]
    name = localised_name(scenario.states[code].name)
    flag = flag_code(code, svg_of(scenario.states[code].flag), mark.day)
    hit = ui.hit(f"opening.seat.{code}", box, text=name, state="on" if on else "", group="opening.seats")
    ui.box(box, mix_colours(c.panel, c.gold, 0.14) if on else c.raised if hit.hovered else mix_colours(c.panel, c.raised, 0.4), 8,
           c.gold if on else c.line, 2.0 if on else 1.0)  # fmt: skip
    size = box.h - 16
    draw_face(ui, *face, box.x + 10, box.y + 8, size, flag)
    x = box.x + size + 26
    said, room = scenario_text(seat.line, ""), box.right - x - 8
    lines = ui.lines_of(said, room, 14)[:2] if box.h > 66 else [said] if box.h >= 46 else []
    y = box.y + (box.h - 24 - 19 * len(lines)) / 2
    ui.text(x, y, name, 18, c.text, "medium", most=box.right - x - 10)
    for place, line in enumerate(lines):
        ui.text(x, y + 25 + 19 * place, line, ui.fitting(line, 14, room, "regular", 12), c.second, most=room + 4)
    reached = opening.app.settings.won.get(won_on(opening.world, opening.chosen, code), 0)
    stars(ui, box.right - 12 - 19 * reached, box.y + 9, reached, 16)
    ui.focus_ring(f"opening.seat.{code}", box, 8)
    if any(ui.text_width(line, ui.fitting(line, 14, room, "regular", 12)) > room + 4 for line in lines):
        explain(ui, f"opening.seat.{code}", box, lambda: Tip(name, note=said, flag=flag))
    if hit.clicked and opening.shared and code != opening.seat:
        opening.beside ^= {code}
    elif hit.clicked:
        opening.seat = code
