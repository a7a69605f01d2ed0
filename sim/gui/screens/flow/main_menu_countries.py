"""The opening screen's right column: the bookmark's story, the playable states and the start button."""

import re

from sim.game.core.bookmarks import bookmarks_of, last_day, with_seats
from sim.game.core.players import DIFFICULTIES
from sim.gui.date_format import format_day, format_month
from sim.gui.game_reader import to_come
from sim.gui.i18n import chosen, translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.flags import flag_code
from sim.gui.kit.graphemes import digits
from sim.gui.kit.modal import dialog
from sim.gui.kit.portraits import draw_face
from sim.gui.kit.textfield import text_field
from sim.gui.kit.theme import Colour, mix_colours
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button, drop_down, explain, toggle
from sim.gui.office_holders import scripted_leader_text
from sim.gui.place_names import localised_name
from sim.gui.portrait_choice import government_of
from sim.gui.screens.common.card_text import scenario_text, story_text
from sim.gui.screens.flow.difficulty import HIGH, difficulty_selector
from sim.gui.screens.flow.protocols import MenuState
from sim.gui.screens.flow.scenario_loader import ScenarioSummary
from sim.gui.settings import save_settings, won_on
from sim.scenario.models.bookmarks import BookmarkEntry
from sim.scenario.models.flags import svg_of
from sim.scenario.models.schema import Scenario
from sim.scenario.models.start_dates import day_of_beginning
from sim.utils.translation import list_names
from sim.vocab.kinds import CRISES_MODES

CRISES_WORDS = {"scripted": "as it happened", "drawn": "random crises", "both": "both"}
CREDIT = 34.0
"""The least height of a scenario's credit. The rest of a long one yields to the seats and goals."""
TILE_WITH_LINE = 46.0
"""The height from which a state's tile shows its line."""
SUGGESTED = 4
"""The most states that get a tile when a game starts on the first day. The others are in the list below the tiles."""


def details(ui: Ui, opening: MenuState, written: Scenario, world: ScenarioSummary, box: Box) -> None:
    """Draw the start's story, the playable states, their goals and the start button."""
    c = ui.colours
    suggested = [*bookmarks_of(written)[opening.chosen].seats] or [*world.meant[: SUGGESTED if box.h > 800 else 2]]
    opening.seat = opening.seat if opening.seat in written.states else suggested[0]
    opening.beside = opening.beside - {opening.seat} if opening.shared else set()
    shown = [*dict.fromkeys((*suggested, opening.seat, *sorted(opening.beside)))]
    scenario = with_seats(written, opening.chosen, shown)
    mark = scenario.bookmarks[opening.chosen]
    ui.panel(box, 10)
    inner = box.inset(20, 16)
    ui.text(inner.x, inner.y, format_day(mark.day), 16, c.gold, "medium")
    title = scenario_text(mark.title, "")
    ui.text(inner.x, inner.y + 22, title, ui.fitting(title, 30, inner.w, "bold", 17), c.text, "bold", most=inner.w)
    credit = localised_name(scenario.credit)
    aims = mark.seats[opening.seat].aims
    foot = 82.0 + 24 + 28 * len(aims) + 20 + HIGH + 6 + 44
    below = 24 + 42 * len(shown) + 44 + 48 + 74 + (CREDIT if credit else 0.0)
    y = story(ui, story_text(mark), Box(inner.x, inner.y + 68, inner.w, inner.h - 82 - below)) + 14
    if credit:
        spare = inner.bottom - y - 24 - (TILE_WITH_LINE + 8) * len(shown) - foot
        y += credit_lines(ui, credit, Box(inner.x, y - 6, inner.w, max(CREDIT, spare))) + 6
    wide = 46.0 + ui.text_width(translate("Hot seat"), 14)
    ui.text(inner.x, y, translate("Choose your country").upper(), 13, c.second, "bold", spacing=1.2, most=inner.w - wide - 6)
    opening.shared = toggle(ui, "opening.shared", Box(inner.right - wide, y - 5, wide, 26), translate("Hot seat"), opening.shared)
    y += 24
    high = min(88.0, max(34.0, (inner.bottom - y - foot) / len(shown) - 8))
    for code in shown:
        office, hue = government_of(scenario, code, opening.chosen)
        seat_box(ui, opening, scenario, mark, code, (office, getattr(c, hue)), Box(inner.x - 6, y, inner.w + 12, high))
        y += high + 8
    other_seats(ui, opening, world, Box(inner.x - 6, y, inner.w + 12, 34))
    y += 42
    y += 6
    lines = int((box.bottom - 90 - y - 32 - HIGH) // 28)  # AI difficulty can only be set here, so the goals yield space
    if aims and lines >= min(2, len(aims)):
        ui.text(inner.x, y, translate("Your goals").upper(), 13, c.second, "bold", spacing=1.2)
        y += 24
        for aim in [*aims.values()][:lines]:
            ui.icon("target", inner.x, y + 3, 15, c.gold)
            when = format_month(min(aim.day, last_day(scenario, mark, opening.length)))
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
    name = list_names(
        [localised_name(scenario.states[code].name) for code in (opening.seat, *sorted(opening.beside))], chosen["language"]
    )
    start = Box(box.x + 16, box.bottom - 82, box.w - 86, 66)
    options = translate("Choose crises and seed")
    if button(ui, "opening.options", Box(start.right + 8, start.y, 46, 66), icon="dices", tell=lambda: Tip(options)):
        opening.dialog = "options"
    words = translate("Begin as {state}", state=re.sub("^The ", "the ", name))
    if button(
        ui,
        "opening.begin",
        start,
        words,
        "play",
        primary=True,
        default=True,
        size=ui.fitting(words, 20, start.w - 60, "bold", 13),
    ):
        opening.begin()


def story(ui: Ui, text: str, box: Box) -> float:
    """Draw as much of a story as fits, with the whole of it in a tooltip. Return the y coordinate below it."""
    size = 16 if ui.paragraph_height(box.w, text, 16) <= box.h else 14
    if ui.paragraph_height(box.w, text, size) <= box.h:
        return box.y + ui.paragraph(box, text, size, ui.colours.text)
    lines = ui.lines_within(max(1, int(box.h // 19)), text, box.w, size)
    for place, line in enumerate(lines):
        ui.text(box.x, box.y + 19 * place, line, size, ui.colours.text, most=box.w + 2)
    explain(ui, "opening.story", box, lambda: Tip(translate("The situation"), note=text))
    return box.y + 19 * len(lines)


def credit_lines(ui: Ui, text: str, box: Box) -> float:
    """Draw as much of a credit as fits, with the whole of it in a tooltip. Return the height used."""
    lines = ui.lines_within(max(1, int(box.h // 17)), text, box.w, 12)
    for place, line in enumerate(lines):
        ui.text(box.x, box.y + 17 * place, line, 12, ui.colours.third, most=box.w + 2)
    if " ".join(lines) != text:
        explain(ui, "opening.credit", box._replace(h=17.0 * len(lines)), lambda: Tip(translate("Source"), note=text))
    return 17.0 * len(lines)


def other_seats(ui: Ui, opening: MenuState, world: ScenarioSummary, box: Box) -> None:
    """Draw the list of all the scenario's states, and the button for watching."""
    words = translate("Watch")
    wide = min(box.w * 0.45, 50.0 + ui.text_width(words, 14, "medium"))
    names = [translate("Or any other state"), *(name for _, name in world.states)]
    if picked := drop_down(ui, "opening.others", box._replace(w=box.w - wide - 8), names, 0):
        press_seat(opening, world.states[picked - 1][0])
    if button(ui, "opening.watch", Box(box.right - wide, box.y, wide, box.h), words, "eye", size=14):
        opening.watch()


def press_seat(opening: MenuState, code: str) -> None:
    """Select a state or, in hot-seat mode, add or remove it."""
    if opening.shared and code != opening.seat:
        opening.beside ^= {code}
    else:
        opening.seat = code


def options_dialog(ui: Ui, opening: MenuState) -> bool:
    """Draw the choice of crisis mode, seed and parameter uncertainty. Return True when it is closed."""
    with dialog(ui, "options", translate("Choose crises and seed"), 460, 290, "dices") as opened:
        row = opened.inner._replace(h=36)
        opening.crises = drop_down(
            ui, "opening.crises", row, [translate(CRISES_WORDS[one]) for one in CRISES_MODES], opening.crises
        )
        ui.text(row.x, row.y + 56, translate("Seed"), 14, ui.colours.second, "medium")
        field = Box(row.x + 110, row.y + 48, row.w - 110, 36)
        opening.seed = digits(text_field(ui, "opening.seed", field, opening.seed, translate("random"), most=19))
        text = translate("Vary the uncertain parameters")
        opening.uncertain = toggle(ui, "opening.uncertain", row._replace(y=row.y + 96), text, opening.uncertain)
        is_done = button(ui, "options.done", Box(row.right - 140, row.y + 150, 140, 40), translate("Done"), "check", primary=True)
    return is_done or opened.closed


def stars(ui: Ui, x: float, y: float, reached: int, size: float) -> None:
    """Draw one star for each goal reached."""
    for place in range(reached):
        ui.circle(x + size / 2 + place * (size + 3), y + size / 2, size * 0.62, (10, 16, 24, 190))
        ui.icon("star", x + place * (size + 3) + size * 0.12, y + size * 0.12, size * 0.76, ui.colours.gold)


def seat_box(
    ui: Ui, opening: MenuState, scenario: Scenario, mark: BookmarkEntry, code: str, face: tuple[str, Colour], box: Box
) -> None:
    """Draw the tile of a playable state."""
    c, seat = ui.colours, mark.seats[code]
    on = code == opening.seat or code in opening.beside
    name = localised_name(scenario.states[code].name)
    flag = flag_code(code, svg_of(scenario.states[code].flag), mark.day)
    hit = ui.hit(f"opening.seat.{code}", box, text=name, state="on" if on else "", group="opening.seats")
    ui.box(box, mix_colours(c.panel, c.gold, 0.14) if on else c.raised if hit.hovered else mix_colours(c.panel, c.raised, 0.4), 8,
           c.gold if on else c.line, 2.0 if on else 1.0)  # fmt: skip
    size = box.h - 16
    if box.h >= TILE_WITH_LINE:
        draw_face(ui, *face, box.x + 10, box.y + 8, size, flag)
    else:  # the flag would cover so small a portrait
        ui.flag(flag, box.x + 12, box.centre[1] - 7, 14)
    x = box.x + size + 26
    said, room = scenario_text(seat.line, ""), box.right - x - 8
    appears = scenario.states[code].appears
    if appears is not None and appears > mark.day:
        said = f"{to_come(name, day_of_beginning(scenario, code))}."
    said = "" if said == name else said
    lines = ui.lines_within(2 if box.h > 66 else 1, said, room, 14) if said and box.h >= TILE_WITH_LINE else []
    y = box.y + (box.h - 24 - 19 * len(lines)) / 2
    beside = x + 12 + ui.text(x, y, name, 18, c.text, "medium", most=box.right - x - 10)
    reached = opening.app.settings.won.get(won_on(opening.world, opening.chosen, code), 0)
    leader = scripted_leader_text(scenario, code, mark.day)
    if leader and ui.text_width(leader, 14) <= box.right - 14 - 19 * reached - beside:
        ui.text(beside, y + 4, leader, 14, c.gold if on else c.second)
    for place, line in enumerate(lines):
        ui.text(x, y + 25 + 19 * place, line, ui.fitting(line, 14, room, "regular", 12), c.second, most=room + 4)
    stars(ui, box.right - 12 - 19 * reached, box.y + 9, reached, 16)
    ui.focus_ring(f"opening.seat.{code}", box, 8)
    if " ".join(lines) != said:
        explain(ui, f"opening.seat.{code}", box, lambda: Tip(name, note=said, flag=flag))
    if hit.clicked:
        press_seat(opening, code)
