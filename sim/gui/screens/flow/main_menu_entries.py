"""The opening screen's left column: title, main menu and volume."""

from sim.game.storage.saves import SaveInfo
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.widgets import slider
from sim.gui.save_slots import title_of
from sim.gui.screens.common.emblem import emblem
from sim.gui.screens.flow.briefing import Briefing
from sim.gui.screens.flow.featured_starts import tutorial_start
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.page_zoom import zoom_of
from sim.gui.screens.flow.protocols import MenuState
from sim.vocab.number_format import percent

LARGEST = 1.25
"""The most by which the column grows with the page beside it."""


def continued(last: SaveInfo) -> str:
    """Return the country and date of the latest save."""
    day = format_day(last.day) if last.day is not None else ""
    return " · ".join(filter(None, (title_of(last), day)))


def menu(ui: Ui, opening: MenuState, box: Box) -> None:
    """Draw the emblem, title, main menu and volume."""
    c, k = ui.colours, max(1.0, min(LARGEST, zoom_of(ui)))
    emblem(ui, box.x + 34, box.y + 46, 1.9)
    ui.text(box.x + 82, box.y + 14, "Article 4", min(52.0, (box.w - 84) / 4.1), c.text, "bold")
    question = translate("When one member is in danger, who comes?")
    size = ui.fitting(f"{question.partition(',')[0]},", 20, box.w, "medium", 16)  # break the line at the comma
    y = box.y + 102 + ui.paragraph(Box(box.x, box.y + 102, box.w, 60), question, size, c.gold, "medium")
    law = translate("An attack on one is an attack on all, says Article 4 of their treaty.")
    y += 4 + ui.paragraph(Box(box.x, y + 4, box.w, 60), law, 14 * k, c.second) if box.h > 640 else 0.0
    last = opening.last
    entries = (
        ("continue", translate("Continue"), "play", continued(last) if last else translate("there is no saved game")),
        ("tutorial", translate("Learn in 10 minutes"), "graduation-cap", translate("a first crisis")),
        ("load", translate("Load a game"), "folder-open", ""), ("settings", translate("Settings"), "settings", ""),
        ("quit", translate("Back") if opening.is_aside else translate("Quit"), "arrow-left" if opening.is_aside else "log-out",
        ""),
    )  # fmt: skip
    y = max(box.y + 184, y + 16)
    is_tight = box.h < 700
    for id, text, icon, below in entries:
        high = (56.0 if below else 42.0) if is_tight else 64.0 if below else 48.0
        entry(ui, opening, id, Box(box.x, y, box.w, high * k), text, icon, below, k)
        y += high * k + (7 if is_tight else 11)
    volume(ui, opening, Box(box.x, y, box.w, 30))


def volume(ui: Ui, opening: MenuState, box: Box) -> None:
    """Draw the volume slider, or a notice if there is no audio device."""
    c, app = ui.colours, opening.app
    if app.sounds.lacking:
        ui.icon("volume-x", box.x + 18, box.y + 5, 20, c.third)
        ui.text(box.x + 54, box.y + 5, translate("No audio device: sound is off"), 14, c.third, most=box.w - 54)
        return
    level = app.settings.volume
    ui.icon("volume-2" if level else "volume-x", box.x + 18, box.y + 5, 20, c.second)
    shown = percent(level) if level else translate("off")
    new = slider(ui, "opening.sound", Box(box.x + 46, box.y, box.w - 46, 30), level, 0.0, 1.0, 0.05, shown)
    if abs(new - level) > 1e-9:
        app.settings.volume = new
        app.apply()
        ui.sounds.append("ballot")


def entry(ui: Ui, opening: MenuState, id: str, box: Box, text: str, icon: str, below: str, k: float) -> None:
    """Draw a menu entry at the zoom `k`. Continue is highlighted if there is a save, and the tutorial for a newcomer."""
    c, last = ui.colours, opening.last
    live = id != "continue" or last is not None
    lit = id == "continue" if last is not None else id == "tutorial" and not opening.app.settings.tutorial_done
    hit = ui.hit(f"opening.{id}", box, text=text, state="" if live else f"disabled: {below}", group="opening.menu")
    ground = mix_colours(c.panel, c.gold, 0.14) if lit else c.pressed if hit.hovered and live else c.raised
    ui.box(box, ground, 7, c.gold if lit else c.line)
    ui.icon(icon, box.x + 18, box.y + box.h / 2 - 10, 20, c.gold if lit else c.second)
    top, room = (box.h - (46 if below else 24) * k) / 2, box.w - 64
    size = ui.fitting(text, 17 * k, room, "medium")
    ui.text(box.x + 54, box.y + top, text, size, c.text if live else c.third, "medium", most=room)
    ui.text(box.x + 54, box.y + top + 25 * k, below, ui.fitting(below, 14 * k, room), c.second, most=room)
    ui.focus_ring(f"opening.{id}", box)
    if not hit.clicked or not live:
        return
    if id == "continue" and last is not None:
        opening.app.push(Loading.of_save(opening.app, last.path))
    elif id == "tutorial":
        opening.app.push(Briefing(opening.app, tutorial_start()))
    elif id == "quit":
        opening.leave()
    else:
        opening.dialog = id
