"""The choice of a world on the opening screen: a row of featured scenarios, the list of all, and a scenario's map."""

import re
from pathlib import Path

from sim.gui.i18n import choose, chosen, language_name, translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.lists import scroll
from sim.gui.kit.scenes import draw_scene
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button, drop_down, explain
from sim.gui.place_names import localised_name
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.screens.common.map_preview import Previews, draw_legend
from sim.gui.screens.flow.protocols import MenuState
from sim.gui.screens.flow.scenario_loader import ScenarioList, ScenarioSummary, scene_of
from sim.gui.settings import save_settings
from sim.report.names import sentence_case
from sim.scenario.models.schema import Scenario
from sim.utils.alphabet import ALPHABET
from sim.utils.translation import languages

WORLD = "real-timeline"
"""The default scenario of free play."""
FEATURED = {
    WORLD: ("pass", "The real timeline"),
    "siberia": ("bay", "An Ocean Away"),
    "preserved-ussr": ("square", "The Union That Stayed"),
    "ukraine-intervention": ("steppe", "Behind the War"),
}
"""The picture and title of the scenarios that are always offered. Another selected scenario takes the last place."""
CARD, PICTURE, GAP, TILE_WIDE = 246.0, 108.0, 14.0, 250.0
"""Height of a scenario tile, height of its picture, the gap between tiles, and their least width."""


def featured_worlds(ui: Ui, opening: MenuState, box: Box) -> None:
    """Draw the way back to the featured starts, the row of main worlds, and the button that lists all of them."""
    ids = [id for id in FEATURED if id in opening.worlds]
    if opening.world not in ids:
        ids = [*ids[: len(FEATURED) - 1], opening.world]
    back = box._replace(w=40)
    if button(ui, "opening.featured", back, icon="arrow-left", tell=lambda: Tip(translate("Back to the start screen"))):
        opening.is_featuring = True
    *parts, last = box._replace(x=back.right + 10, w=box.w - back.w - 10).columns(len(ids) + 1, 10)
    for id, part in zip(ids, parts, strict=True):
        featured_tile(ui, opening, id, part)
    words = translate("All {n}", n=len(opening.worlds))
    if button(ui, "opening.worlds", last, words, "globe", on=opening.is_listing, size=15):
        opening.is_listing = not opening.is_listing


def featured_tile(ui: Ui, opening: MenuState, id: str, box: Box) -> None:
    """Draw one scenario of the row."""
    c, scenario, on = ui.colours, opening.read.get(id), id == opening.world and not opening.is_listing
    if id in FEATURED:
        scene, title = FEATURED[id]
        if id == WORLD:
            title = translate("The real timeline")
        elif scenario is not None and scenario.bookmarks:
            title = scenario_text(next(iter(scenario.bookmarks.values())).title, title)
    else:
        scene, title = (
            (scene_of(id, scenario), localised_name(scenario.title)) if scenario is not None else ("night", Path(id).stem)
        )
    hit = ui.hit(f"opening.world.{id}", box, text=title, state="on" if on else "", group="opening.featured")
    ui.box(box, c.panel, 7, c.gold if on else c.edge if hit.hovered else c.line, 2.4 if on else 1.0)
    draw_scene(ui, scene, box.inset(2), 6, 0.0, c.panel, 0.66 if on or hit.hovered else 0.74)
    size = 18 if box.w > 170 else 14
    lines = ui.lines_within(2, title, box.w - 20, size, "bold")
    for place, line in enumerate(lines):
        y = box.bottom - 8 - (size + 4) * (len(lines) - place)
        ui.text(box.x + 12, y, line, size, c.text, "bold", most=box.w - 18)
    ui.focus_ring(f"opening.world.{id}", box)
    if hit.clicked:
        opening.choose_world(id)


def language_choice(ui: Ui, opening: MenuState, scenario: Scenario, row: Box) -> float:
    """Offer the further languages of a scenario's title at the right of a row, and return the width that is left."""
    codes = [
        "",
        *(code for code, title in scenario.title.items() if code not in languages() and not ALPHABET.find_missing(title)),
    ]
    if len(codes) == 1:
        return row.w
    settings = opening.app.settings
    current = codes.index(settings.scenario_language) if settings.scenario_language in codes else 0
    names = [language_name(code or chosen["language"]) for code in codes]
    picked = drop_down(ui, "opening.language", row._replace(x=row.right - 140, w=140), names, current)
    if picked != current:
        settings.scenario_language = codes[picked]
        choose(settings.language, settings.scenario_language)
        if not opening.app.headless:
            save_settings(settings)
    return row.w - 150


def world_map(ui: Ui, previews: Previews, world: ScenarioSummary, box: Box) -> None:
    """Draw a scenario's map on its first day, with the legend below."""
    previews.draw(ui, box._replace(h=box.h - 46), world.id, world.land)
    draw_legend(ui, Box(box.x, box.bottom - 40, box.w, 40), world.land)


def all_worlds(ui: Ui, opening: MenuState, worlds: ScenarioList, box: Box, folder: Path | None = None) -> None:
    """Draw a scrolling list of every scenario, and below it the folder for the user's own."""
    ui.text(box.x, box.y, translate("Choose a scenario"), 25, ui.colours.text, "medium", most=box.w)
    if folder is not None:
        words = translate("Your own scenarios are listed first. Put them in {folder}", folder=folder)
        ui.text(box.x, box.bottom - 20, words, 14, ui.colours.second, most=box.w)
        explain(ui, "opening.folder", Box(box.x, box.bottom - 22, box.w, 22), lambda: Tip(str(folder)))
    area, columns = Box(box.x, box.y + 42, box.w, box.h - 72), max(1, int(box.w // TILE_WIDE))
    wide = (area.w - 12 - GAP * (columns - 1)) / columns
    high, rows = CARD, -(-len(worlds.ids) // columns)
    with scroll(ui, "opening.all", area, (high + GAP) * rows) as top:
        for place, id in enumerate(worlds.ids):
            row, column = divmod(place, columns)
            spot = Box(area.x + column * (wide + GAP), top + row * (high + GAP), wide, high)
            if spot.bottom > area.y and spot.y < area.bottom:
                world_tile(ui, opening, worlds, id, spot)
            else:  # still reachable by keyboard
                ui.hit(f"opening.all.{id}", spot, group="opening.all")


def world_tile(ui: Ui, opening: MenuState, worlds: ScenarioList, id: str, box: Box) -> None:
    """Draw one scenario tile."""
    c, world = ui.colours, worlds.loaded.get(id)
    on = id == opening.world
    title = world.title if world else worlds.titles.get(id) or sentence_case(Path(id).stem.replace("-", " "))
    hit = ui.hit(f"opening.all.{id}", box, text=title, state="on" if on else "", group="opening.all")
    ui.box(box, c.panel, 9, c.gold if on else c.edge if hit.hovered else c.line, 2.4 if on else 1.0)
    scene = Box(box.x + 2, box.y + 2, box.w - 4, PICTURE)
    y = scene.bottom + 6
    if world is None:
        fault = worlds.faults.get(id)
        ui.text(box.x + 16, y, title, ui.fitting(title, 17, box.w - 28, "bold", 13), c.second, "bold", most=box.w - 28)
        told = fault or translate("loading …")
        told = told.replace(id, Path(id).name, 1)  # the whole path would leave no room for the cause
        for place, line in enumerate(ui.lines_within(5, told, box.w - 28, 13)):
            ui.text(box.x + 16, y + 28 + 18 * place, line, 13, c.bad if fault else c.third, most=box.w - 26)
        return
    draw_scene(ui, world.scene, scene, 8, 0.5)
    years = f"{world.first.year}" if world.first.year == world.last.year else f"{world.first.year}–{world.last.year}"
    size = 30 if box.w >= 240 else 24
    ui.text(box.x + 17, scene.bottom - size * 1.2, years, size, (10, 16, 24), "bold")
    ui.text(box.x + 16, scene.bottom - size * 1.24, years, size, c.gold if on else (250, 250, 244), "bold")
    named = world.title.rsplit(", ", 1)[0] if str(world.last.year) in world.title.rsplit(", ", 1)[-1] else world.title
    for line in ui.lines_within(2, named, box.w - 28, 16, "bold"):
        ui.text(box.x + 16, y, line, 16, c.text, "bold", most=box.w - 26)
        y += 21
    summary_line(ui, world, Box(box.x + 16, y + 2, box.w - 28, box.bottom - y - 30))
    x = box.x + 16
    for code in world.meant:
        if x > box.right - 34:
            break
        x += ui.flag(world.flags[code], x, box.bottom - 23, 12) + 8
    if on:
        ui.circle(box.right - 20, box.y + 21, 12, c.gold)
        ui.icon("check", box.right - 20, box.y + 21, 15, c.dark, centre=True)
    ui.focus_ring(f"opening.all.{id}", box, 9)
    if hit.clicked:
        opening.choose_world(id)


def summary_line(ui: Ui, world: ScenarioSummary, box: Box) -> None:
    """Draw the first sentence of a scenario's summary, as far as it fits."""
    question = world.story.split(". ")[0].rstrip(".") + "." if world.story else lasting(world)
    question = re.split("(?<=[\u3002\u0964])", question)[0]  # the Chinese and Indic full stops
    for place, line in enumerate(ui.lines_within(max(1, int(box.h // 18)), question, box.w, 13)):
        ui.text(box.x, box.y + 18 * place, line, 13, ui.colours.second, most=box.w + 2)


def lasting(world: ScenarioSummary) -> str:
    """Format a scenario's duration."""
    if world.years >= 1.75:
        return translate_plural("{n} year", "{n} years", round(world.years))
    return translate_plural("{n} month", "{n} months", round(12 * world.years))
