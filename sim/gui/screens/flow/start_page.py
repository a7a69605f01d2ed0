"""The first page of the opening screen: three worlds, each with a campaign, a short game and a history to watch."""

from collections.abc import Callable
from functools import cache, cached_property
from typing import NamedTuple

import pygame

from sim.game.core.setup import Setup
from sim.game.storage.saves import SaveInfo
from sim.gui.app import App
from sim.gui.date_format import format_day
from sim.gui.i18n import translate
from sim.gui.kit import shapes
from sim.gui.kit.boxes import Box, centred
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import NIGHT, draw_night
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button, button_colours, explain
from sim.gui.place_names import localised_name
from sim.gui.save_slots import title_of
from sim.gui.screens.common.emblem import emblem
from sim.gui.screens.flow.briefing import Briefing
from sim.gui.screens.flow.featured_starts import CAMPAIGN_SEATS, FeaturedStart, campaign_start, featured_starts, tutorial_start
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.save_dialogs import draw_load, list_saves
from sim.gui.screens.flow.scenario_loader import WORLD
from sim.gui.screens.flow.settings_dialog import draw_settings
from sim.gui.screens.flow.watching import watching
from sim.gui.screens.scene.text import draw_text, size_within
from sim.gui.settings import StartRecord, won_on
from sim.scenario.errors import ScenarioError
from sim.utils.asset_paths import asset
from sim.utils.countries.flags import flag_code
from sim.utils.language.messages import translatable

EDGE, GAP, WORDS = 32.0, 20.0, 370.0
"""The page's margin, the gap between worlds, and the height of a world's card below its map."""
WAY = 62.0
"""The height of the button for one way into a world."""
LARGEST = (1500.0, 860.0)


class World(NamedTuple):
    """A world on the start page. The texts are untranslated."""

    id: str
    tone: str
    era: str
    title: str
    premise: str
    campaign: str
    minutes: int
    """About how long its campaign takes."""


WORLDS = (
    World(WORLD, "blue", *translatable((
        "History · 1992 to 2024", "The real timeline", "Six states promise to defend each other, and any one of them can veto.",
        "Russia leads a new alliance.",
    )), 60),
    World("siberia", "good", *translatable((
        "Alternate history · 2009 to 2020", "Siberia",
        "After a nuclear war, the last Soviet state has allies a month away by sea.", "Siberia founds an alliance overseas.",
    )), 60),
    World("preserved-ussr", "danger", *translatable((
        "Alternate history · 1991 to 2024", "The preserved Union",
        "The republics keep their Union. It has a president, an army and no taxes.", "The president holds the Union together.",
    )), 60),
)  # fmt: skip


SHORT_MINUTES, WATCH_MINUTES = 10, 5


class Way(NamedTuple):
    """A way into a world, with about how long it takes."""

    id: str
    icon: str
    label: str
    minutes: int
    line: str


class StartPage:
    """What the page remembers between frames."""

    def __init__(self, app: App, open_picker: Callable[[], None]) -> None:
        self.app, self.open_picker = app, open_picker
        self.seats: dict[str, str] = {}
        """The id of the featured start that is chosen in each world."""
        self.dialog: Callable[[Ui, App], bool] | None = None
        self.error = ""
        """Why a start could not be read."""

    @cached_property
    def last(self) -> SaveInfo | None:
        """The latest loadable save. It is looked up late, because a game that is left is saved after this page is created."""
        return next((save for save in list_saves() if save.fault is None), None)


def draw_start_page(ui: Ui, opening: StartPage) -> None:
    """Draw the page. Enter opens the first world's history."""
    c, page = ui.colours, centred(ui.screen, *LARGEST).inset(EDGE, 0.0)
    draw_night(ui)
    emblem(ui, page.x + 30.0, page.y + 62.0, 1.7)
    ui.text(page.x + 76.0, page.y + 20.0, "Article 4", 44, c.text, "bold")
    ui.text(page.x + 77.0, page.y + 76.0, translate("An attack on one is an attack on all. Who comes?"), 20, c.gold, "medium")
    _draw_continue(ui, opening, Box(page.right - 400.0, page.y + 42.0, 400.0, 44.0))
    cards = Box(page.x, page.y + 128.0, page.w, page.h - 208.0)
    try:
        starts = featured_starts()
    except (ScenarioError, ValueError, OSError) as error:  # watching, free play and the saves stay within reach
        starts, opening.error = (), str(error)
    if opening.error:
        ui.text(page.x, page.y + 106.0, opening.error.splitlines()[0], 15, c.bad, most=page.w)
    for world, box in zip(WORLDS, cards.columns(len(WORLDS), GAP), strict=True):
        _draw_world(ui, opening, world, [start for start in starts if (start.campaign or WORLD) == world.id], box)
    _draw_foot(ui, opening, Box(page.x, page.bottom - 62.0, page.w, 44.0))
    if opening.dialog is not None and opening.dialog(ui, opening.app):
        opening.dialog = None


def _draw_continue(ui: Ui, opening: StartPage, room: Box) -> None:
    if (last := opening.last) is None:
        return
    label = translate("Continue")
    wide, about = ui.text_width(label, 17, "bold") + 70.0, " · ".join((title_of(last), format_day(last.day) if last.day else ""))
    if button(ui, "opening.continue", room._replace(x=room.right - wide, w=wide), label, "history", size=17):
        opening.app.push(Loading.of_save(opening.app, last.path))
    ui.text(room.right, room.bottom + 4.0, about, 14, ui.colours.second, align="right", most=room.w)


@cache
def _map_of(world: str) -> pygame.Surface:
    return pygame.image.load(str(asset("worlds", f"{world}.jpg")))


def _paint_map(ui: Ui, world: str, surface: pygame.Surface) -> None:
    """Fill a surface with a world's map, cropped, with round corners, and fading into the card."""
    art, (wide, high) = _map_of(world), surface.get_size()
    factor = min(art.width / wide, art.height / high)
    seen = pygame.Rect(0, 0, int(wide * factor), int(high * factor)).move_to(center=art.get_rect().center)
    picture = pygame.transform.smoothscale(art.subsurface(seen), (wide, high))
    for row in range(fade := high // 5):
        shapes.blend_colour(picture, pygame.Rect(0, high - 1 - row, wide, 1), (*ui.colours.panel, round(255 * (1 - row / fade))))
    surface.blit(shapes.rounded((wide, high), ui.px(9), (255, 255, 255)), (0, 0))
    surface.blit(picture, (0, 0), special_flags=pygame.BLEND_RGB_MULT)
    surface.premul_alpha_ip()


def _draw_world(ui: Ui, opening: StartPage, world: World, starts: list[FeaturedStart], box: Box) -> None:
    c, app = ui.colours, opening.app
    ui.box(box, c.panel, 10, c.line)
    scene = Box(box.x + 1.0, box.y + 1.0, box.w - 2.0, box.h - WORDS + 6.0)
    ui.put(
        ui.picture(("world", world.id), (scene.w, scene.h), lambda surface: _paint_map(ui, world.id, surface)), scene.x, scene.y
    )
    line = Box(box.x + 20.0, box.bottom - WORDS, box.w - 40.0, 50.0)
    ui.text(line.x, line.y, translate(world.era).upper(), 14, getattr(c, world.tone), "bold", most=line.w)
    ui.text(line.x, line.y + 18.0, translate(world.title), 30, c.text, "bold", most=line.w)
    premise = translate(world.premise)
    draw_text(ui, line._replace(y=line.y + 62.0), premise, size_within(ui, premise, line.w, 2, 17), c.second)
    row = line._replace(y=line.y + 114.0, h=WAY)
    way = Way(f"campaign.{world.id}", "scroll-text", translate("Campaign"), world.minutes, translate(world.campaign))
    scenario, bookmark, state = CAMPAIGN_SEATS[world.id]
    if _draw_way(ui, way, row, app.settings.records.get(won_on(scenario, bookmark, state))):
        try:
            app.push(Briefing(app, campaign_start(world.id)))
        except (ScenarioError, ValueError, OSError) as error:
            opening.error = str(error)
    way = Way(f"watch.{world.id}", "eye", translate("Watch"), WATCH_MINUTES, translate("See who comes in each crisis."))
    if _draw_way(ui, way, row._replace(y=row.y + WAY + 6.0), is_first=world.id == WORLD):
        app.push(watching(app, Setup(world.id), has_seed=False))
    if starts:
        start = _draw_seats(ui, opening, world, starts, line._replace(y=box.bottom - 46.0, h=34.0))
        record = app.settings.records.get(won_on(start.world.id, start.bookmark, start.state))
        way = Way(f"play.{world.id}", "play", translate("Short game"), SHORT_MINUTES, localised_name(start.mark.line))
        if _draw_way(ui, way, row._replace(y=row.y + 2 * (WAY + 6.0))):
            app.push(Briefing(app, start))
        if record is not None:
            found = sum(name in record.endings for name in start.endings)
            best, endings = (
                translate("Best score: {n}", n=f"{record.best:.0f}"),
                translate("Endings: {n} of {all}", n=found, all=len(start.endings)),
            )
            ui.box(label := scene.inset(10.0)._replace(h=26.0), (*NIGHT, 215), 6)
            ui.middle_text(label, f"{best} · {endings}", 14, c.gold, "medium")


def _draw_way(ui: Ui, way: Way, box: Box, record: StartRecord | None = None, is_first: bool = False) -> bool:
    """Draw a way into a world with its duration, or else its best score, and its line. Return whether it was pressed."""
    c, id = ui.colours, f"opening.{way.id}"
    hit = ui.hit(id, box, text=way.label, default=is_first)
    fill, edge, ink = button_colours(ui, hit, True, is_first, False, False)
    ui.box(box, fill or c.raised, 8, edge)
    line, soft = Box(box.x + 42.0, box.y + 3.0, box.w - 54.0, box.h - 4.0), ink if is_first else c.second
    ui.icon(way.icon, box.x + 12.0, box.y + 6.0, 20, ink)
    about = translate("about {n} min", n=way.minutes) if record is None else translate("Best score: {n}", n=f"{record.best:.0f}")
    taken = ui.text(line.right, line.y + 4.0, about, 14, soft, align="right")
    ui.text(line.x, line.y, way.label, 18, ink, "bold", most=line.w - taken - 8.0)
    below = line._replace(y=line.y + 22.0, h=line.h - 22.0)
    draw_text(ui, below, way.line, size_within(ui, way.line, line.w, 1, 15), soft)
    ui.focus_ring(id, box, 8)
    if hit.clicked:
        ui.sounds.append("press")
    return hit.clicked


def _draw_seats(ui: Ui, opening: StartPage, world: World, starts: list[FeaturedStart], row: Box) -> FeaturedStart:
    """Draw a chip for each start of a world, and return the chosen one."""
    c, chosen = ui.colours, next((start for start in starts if start.world.id == opening.seats.get(world.id)), starts[0])
    labels = [localised_name(start.world.title).partition(":")[0] for start in starts]
    spare, x = (row.w - sum(ui.text_width(label, 15, "medium") + 42.0 for label in labels)) / len(starts), row.x
    for start, label in zip(starts, labels, strict=True):
        id, is_on = f"opening.start.{start.world.id}", start is chosen
        box = row._replace(x=x, w=ui.text_width(label, 15, "medium") + 42.0 + min(16.0, spare) - 6.0)
        hit = ui.hit(id, box, text=label, state="on" if is_on else "", group=f"opening.starts.{world.id}")
        ui.box(
            box,
            mix_colours(c.panel, c.gold, 0.16) if is_on else c.raised if hit.hovered else c.panel,
            17,
            c.gold if is_on else c.line,
        )
        with ui.clip(box._replace(w=32.0)):
            ui.flag(flag_code(start.state, start.flag, start.mark.day), box.x + 11.0, box.y + 10.0, 14)
        ui.text(box.x + 36.0, box.centre[1] - ui.line_height(15) / 2, label, 15, c.text if is_on else c.second, "medium")
        ui.focus_ring(id, box, 17)
        explain(ui, id, box, lambda one=start: Tip(localised_name(one.world.title), note=localised_name(one.world.summary)))
        opening.seats[world.id] = start.world.id if hit.clicked else opening.seats.get(world.id, "")
        x = box.right + 6.0
    return chosen


def _draw_foot(ui: Ui, opening: StartPage, row: Box) -> None:
    app, x = opening.app, row.x
    entries = (
        ("tutorial", translate("Learn to play"), "graduation-cap", lambda: app.push(Briefing(app, tutorial_start()))),
        ("free", translate("Other scenarios"), "globe", opening.open_picker),
        ("load", translate("Load"), "folder-open", lambda: setattr(opening, "dialog", draw_load)),
        ("settings", translate("Settings"), "settings", lambda: setattr(opening, "dialog", draw_settings)),
        ("quit", translate("Quit"), "log-out", app.leave),
    )
    for id, label, icon, act in entries:
        box = row._replace(x=x, w=ui.text_width(label, 17, "bold") + 48.0)
        if button(ui, f"opening.{id}", box, label, icon, quiet=id != "tutorial", size=17):
            act()
        x = box.right + 2.0
    notes = (
        translate("Games depart from the record, and their scenes are invented."),
        translate("Siberia is adapted from 1983: Doomsday (CC BY-SA 3.0)."),
    )
    for index, note in enumerate(notes):
        ui.text(row.right, row.y + 2.0 + 20.0 * index, note, 14, ui.colours.second, align="right", most=row.right - x)
