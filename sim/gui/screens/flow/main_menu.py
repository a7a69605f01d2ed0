"""The opening screen: its start page and, under other scenarios, any world, start, game length and states."""

import secrets
import threading
import traceback
from contextlib import suppress
from datetime import date
from functools import cached_property, partial
from typing import TYPE_CHECKING

from sim.engine.compiling import is_compiled
from sim.game.core.bookmarks import FIRST_DAY, LENGTHS, begun_at, bookmarks_of, last_day
from sim.game.core.players import DIFFICULTIES, seats_for
from sim.game.core.setup import Setup, start_of
from sim.game.session import Game
from sim.game.storage.saves import SaveInfo
from sim.gui.background import start_background_thread
from sim.gui.date_format import format_day, format_month
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.flags import flag_code
from sim.gui.kit.lists import scroll
from sim.gui.kit.scenes import draw_night, draw_scene
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.widgets import button
from sim.gui.save_slots import cards_seen
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.screens.common.map_preview import Previews
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.main_menu_countries import details, options_dialog, stars
from sim.gui.screens.flow.routes import game_screen
from sim.gui.screens.flow.save_dialogs import draw_load, list_saves
from sim.gui.screens.flow.scenario_loader import ScenarioList, ScenarioSummary, world_of
from sim.gui.screens.flow.scenario_picker import FEATURED, WORLD, all_worlds, featured_worlds, language_choice, world_map
from sim.gui.screens.flow.settings_dialog import draw_settings
from sim.gui.screens.flow.start_page import draw_start_page
from sim.gui.screens.flow.watching import watching
from sim.gui.settings import won_on
from sim.history.recorded_decisions import RecordError
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load
from sim.scenario.models.bookmarks import BookmarkEntry
from sim.scenario.models.flags import svg_of
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.discovery import path_named, shipped
from sim.scenario.reader.installed import installed_paths, own_folder
from sim.vocab.kinds import CRISES_MODES

if TYPE_CHECKING:
    from sim.gui.app import App

FIRST = "bloody-january"
"""The bookmark that is chosen at first in free play."""
EDGE, GAP = 38.0, 32.0
LENGTH_WORDS = {"hour": "An hour", "evening": "An evening", "campaign": "A campaign"}
LENGTH_ICONS = {"hour": "hourglass", "evening": "moon", "campaign": "calendar-days"}


HEAT_WORDS = {1: "uneasy", 2: "dangerous", 3: "war"}
"""Labels for a bookmark's danger rating, shown as flames."""


class OpeningScreen:
    """The first screen."""

    def __init__(self, app: "App", bookmark: str = "", seat: str = "", world: str = "") -> None:
        """Show the featured starts or, given a scenario (an id or a path), free play with a bookmark and a state preselected."""
        self.app = app
        self.is_featuring = not (world or bookmark)
        """Whether the featured starts are shown instead of free play. No scenario is loaded for them."""
        self.seats: dict[str, str] = {}
        """The id of the featured start that is chosen in each world of the start page."""
        world = world or WORLD
        self.read: dict[str, Scenario] = {}
        """The loaded scenarios by id."""
        self.summaries: dict[str, ScenarioSummary] = {}
        self.faults: dict[str, str] = {}
        """Why a scenario could not be loaded."""
        self.world = world
        self.chosen = bookmark
        """The selected bookmark; empty until the scenario is loaded."""
        self.seat = seat
        self.shared = False
        """Whether several people take turns at this screen."""
        self.beside: set[str] = set()
        """The states of the other hot-seat players."""
        self.length = LENGTHS[0]
        kept_rivals = app.settings.rivals
        self.rivals = [*DIFFICULTIES].index(kept_rivals) if kept_rivals in DIFFICULTIES else 0
        self.seed = ""
        """The seed for the next game. If empty, each game gets a random one."""
        self.crises, self.uncertain = 0, False
        """The index of the crisis mode in `CRISES_MODES`, and whether uncertain parameters are sampled."""
        self.dialog = ""
        self.own_folder = own_folder(create=True)
        selected = None
        with suppress(ScenarioError):  # reported when it is loaded
            selected = path_named(world)
        self.own = tuple(world if path == selected else str(path) for path in installed_paths())
        """The paths of the user's own scenarios. The selected one keeps the name that it was given by."""
        self.worlds = (*self.own, *shipped())
        self.is_listing = False
        """Whether the list of all scenarios is shown instead of the selected one's starts."""
        self.listed: ScenarioList | None = None
        self.named = (*self.own, world)
        """The scenarios that head the list."""
        self.previews = Previews()
        self.closed = False
        self.thread: threading.Thread | None = None
        """Loads scenarios. It starts on the first frame of free play, so not while this screen is hidden under another."""

    def _load(self) -> None:
        """Load the selected scenario, then the featured ones."""
        while not self.closed:
            wanted = (self.world, *(id for id in FEATURED if id in self.worlds))
            world = next((id for id in wanted if id not in self.read and id not in self.faults), None)
            if world is None:
                return
            try:
                self._load_one(world)
            except (ScenarioError, RecordError, ValueError, OSError) as error:
                self.faults[world] = str(error).splitlines()[0]
            except Exception as error:
                traceback.print_exc()
                self.faults[world] = translate("Something went wrong: {error}", error=repr(error))

    def _load_one(self, world: str) -> None:
        """Load a scenario and, if it is selected, simulate up to its bookmark so that the game starts at once.

        If that would need compiling, it is left to the loading screen, which shows progress.
        """
        # Building a user's scenario may measure its reference, for which the menu should not wait.
        scenario = (start_of(world, (), "scripted", False) if world in shipped() else load(world)).scenario
        self.summaries[world] = world_of(world, scenario)
        self.read[world] = scenario
        if world == self.world and not self.closed and is_compiled():
            begun_at(start_of(world, (), "scripted", False), world, self._start_in(scenario), self.length)

    def _start_in(self, scenario: Scenario) -> str:
        """Return the selected bookmark if the scenario has it, otherwise its default."""
        marks = bookmarks_of(scenario)
        return next(id for id in (self.chosen, FIRST, *marks) if id in marks)

    @property
    def scenario(self) -> Scenario | None:
        """The selected scenario, or None until it is loaded."""
        return self.read.get(self.world)

    def choose_world(self, world: str) -> None:
        """Select a scenario and show its starts."""
        if world != self.world:
            self.world, self.chosen, self.seat, self.beside = world, "", "", set()
        self.is_listing = self.is_featuring = False

    def choose_start(self, bookmark: str) -> None:
        """Select a bookmark of the selected scenario."""
        if bookmark != self.chosen:
            self.chosen, self.seat, self.beside = bookmark, "", set()

    def close(self) -> None:
        """Stop the loading threads after their current scenario."""
        self.closed = True
        self.previews.close()
        if self.listed is not None:
            self.listed.close()

    # -- a frame ------------------------------------------------------------------------------------------------------
    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        if self.is_featuring:
            draw_start_page(ui, self)
        else:
            draw_night(ui)
            self.free_play(ui, Box(EDGE, 40, ui.screen.w - 2 * EDGE, ui.screen.h - 76))
        if self.dialog == "options" and options_dialog(ui, self):
            self.dialog = ""
        if (self.dialog == "settings" and draw_settings(ui, self.app)) or (self.dialog == "load" and draw_load(ui, self.app)):
            self.dialog = ""
        elif not self.is_featuring and not self.dialog and ui.take("escape"):
            self.is_featuring = True

    @property
    def fills_window(self) -> bool:
        """Whether the start page is shown."""
        return self.is_featuring

    def free_play(self, ui: Ui, page: Box) -> None:
        """Draw the choice of any world, start and state."""
        is_missing = self.world not in self.read and self.world not in self.faults
        if self.thread is None or (is_missing and not self.thread.is_alive()):
            self.thread = start_background_thread(self._load, "opening")
        screen = ui.screen
        right = max(380.0, min(460.0, screen.w * 0.26))
        middle = page._replace(w=page.w - right - GAP, h=screen.h - 64)
        chosen = page._replace(x=page.right - right, w=right)
        row = middle._replace(h=84.0 if screen.h > 900 else 56.0)
        featured_worlds(ui, self, row)
        middle = Box(middle.x, row.bottom + 12, middle.w, middle.bottom - row.bottom - 12)
        scenario = self.scenario
        if scenario is not None:
            self.chosen, self.seat = self._start_in(scenario), self.seat or scenario.play or ""
            details(ui, self, scenario, self.summaries[self.world], chosen)
        if self.is_listing:
            self.listed = self.listed or ScenarioList(self.named)
            all_worlds(ui, self, self.listed, middle, self.own_folder)
        elif scenario is not None and scenario is self.scenario:
            self.bookmarks(ui, scenario, middle)
        else:
            words = self.faults.get(self.world) or translate("Loading …")
            ui.text(middle.centre[0], middle.centre[1], words, 17, ui.colours.second, align="middle", most=middle.w)

    @cached_property
    def last(self) -> SaveInfo | None:
        """The latest loadable save. It is looked up late, because a game that is left is saved after this screen is created."""
        return next((save for save in list_saves() if save.fault is None), None)

    @property
    def is_aside(self) -> bool:
        """Whether this screen is above another one."""
        return len(self.app.stack) > 1

    def leave(self) -> None:
        """Go back to the screen below, or quit if there is none."""
        if self.is_aside:
            self.app.pop()
        else:
            self.app.leave()

    # -- starting date and length --
    def bookmarks(self, ui: Ui, scenario: Scenario, box: Box) -> None:
        """Draw the bookmarks and the game lengths."""
        c = ui.colours
        room = language_choice(ui, self, scenario, box._replace(y=box.y + 4, h=34))
        ui.text(box.x, box.y + 6, translate("Where do you start?"), 25, c.text, "medium", most=room)
        marks = bookmarks_of(scenario)
        tiles = [*scenario.bookmarks.items()] or [*marks.items()]
        has_bar = len(tiles) < len(marks)
        area = Box(box.x, box.y + 46, box.w, box.h - 46 - (150.0 if box.h > 700 else 122.0) - (54.0 if has_bar else 0.0))
        rows, wide = (len(tiles) + 2) // 3, (box.w - 30) / 3
        high = min(342.0, max(130.0, (area.h - 15 * (rows - 1)) / rows))
        with scroll(ui, "opening.starts", area, rows * (high + 15) - 15) as top:
            for place, (id, mark) in enumerate(tiles):
                row, column = divmod(place, 3)
                self.tile(ui, id, mark, Box(box.x + column * (wide + 15), top + row * (high + 15), wide, high))
        beside = Box(box.x + wide + 15, area.y, box.w - wide - 15, area.h)
        free = beside if len(tiles) == 1 else Box(box.x, area.y + high + 15, box.w, area.h - high - 15)
        if rows == 1 and free.h > 140:
            world_map(ui, self.previews, self.summaries[self.world], free)
        y = area.bottom + 12
        if has_bar:
            words = translate("From the first day, {day}", day=format_day(scenario.first_day))
            bar = Box(box.x, y, box.w, 42)
            if button(ui, f"opening.mark.{FIRST_DAY}", bar, words, "calendar", on=self.chosen == FIRST_DAY, size=16):
                self.choose_start(FIRST_DAY)
            y += 54
        if scenario.calendar is not None and scenario.calendar.state in (self.seat, *self.beside):
            self.length = LENGTHS[0]
            ui.text(box.x, y, translate("The game ends with its announced crisis."), 17, c.second, most=box.w)
            return
        ui.text(box.x, y, translate("How long have you got?"), 21, c.text, "medium", most=box.w)
        chosen = marks[self.chosen]
        days: dict[str, date] = {}
        for length in LENGTHS:
            until = last_day(scenario, chosen, length)
            if until not in days.values():  # skip lengths that the scenario's end makes identical
                days[length] = until
        if self.length not in days:
            self.length = [*days][-1]
        parts = Box(box.x, y + 36, box.w, min(104.0, box.bottom - y - 40)).columns(3, 15)
        for part, (length, until) in zip(parts, days.items(), strict=False):
            self.how_long(ui, length, chosen, until, part)

    def tile(self, ui: Ui, id: str, mark: BookmarkEntry, box: Box) -> None:
        """A bookmark with its picture."""
        c, on = ui.colours, id == self.chosen
        title = scenario_text(mark.title, id)
        hit = ui.hit(f"opening.mark.{id}", box, text=title, state="on" if on else "", group="opening.marks")
        edge = c.gold if on else c.edge if hit.hovered else c.line
        ui.box(box, c.panel, 9, edge, 2.4 if on else 1.0)
        words = 112.0 if box.h > 240 else 88.0
        scene = Box(box.x + 2, box.y + 2, box.w - 4, box.h - words)
        draw_scene(ui, mark.scene if mark.seats else self.summaries[self.world].scene, scene, 8, 0.35)
        size = 48 if box.h > 240 else 36
        ui.text(box.x + 19, scene.bottom - size * 1.22, str(mark.day.year), size, (10, 16, 24), "bold")
        ui.text(box.x + 18, scene.bottom - size * 1.25, str(mark.day.year), size, c.gold if on else (250, 250, 244), "bold")
        y = scene.bottom + 6
        ui.text(box.x + 18, y, title, ui.fitting(title, 20, box.w - 30, "bold", 12), c.text, "bold", most=box.w - 26)
        for place, line in enumerate(ui.lines_of(scenario_text(mark.line), box.w - 30, 14)[:2]):
            ui.text(box.x + 18, y + 29 + 18 * place, line, 14, c.second, most=box.w - 26)
        x = box.x + 18
        if box.h > 240 and mark.seats:
            for code in mark.seats:
                flag = flag_code(code, svg_of(self.read[self.world].states[code].flag), mark.day)
                x += ui.flag(flag, x, box.bottom - 30, 12) + 10
            for flame in range(3):
                ui.icon("flame", box.right - 74 + 20 * flame, box.bottom - 32, 16, c.bad if flame < mark.heat else c.edge)
            told = translate(HEAT_WORDS[mark.heat])
            if box.right - 84 - x > ui.text_width(told, 13):
                ui.text(box.right - 82, box.bottom - 34, told, 13, c.bad, align="right")
        reached = max((self.app.settings.won.get(won_on(self.world, id, seat), 0) for seat in mark.seats), default=0)
        stars(ui, box.x + 14, box.y + 14, reached, 20)
        if on:
            ui.circle(box.right - 22, box.y + 23, 13, c.gold)
            ui.icon("check", box.right - 22, box.y + 23, 16, c.dark, centre=True)
        ui.focus_ring(f"opening.mark.{id}", box, 9)
        if hit.clicked:
            self.choose_start(id)
            if hit.double and self.seat:
                self.begin()

    def how_long(self, ui: Ui, length: str, mark: BookmarkEntry, until: date, box: Box) -> None:
        """Draw one game length option."""
        c, on = ui.colours, length == self.length
        words = translate(LENGTH_WORDS[length])
        hit = ui.hit(f"opening.length.{length}", box, text=words, state="on" if on else "", group="opening.lengths")
        ui.box(box, mix_colours(c.panel, c.gold, 0.14) if on else c.raised if hit.hovered else c.panel, 8,
        c.gold if on else c.line,
               2.0 if on else 1.0)  # fmt: skip
        x = box.x + (64 if box.w >= 190 else 16)
        if x > box.x + 16:
            ui.icon(LENGTH_ICONS[length], box.x + 20, box.y + 18, 26, c.gold if on else c.second)
        room = box.right - x - 8
        ui.text(x, box.y + 10, words, ui.fitting(words, 21, room, "medium", 14), c.text, "medium", most=room)
        until_words = translate("until {month}", month=format_month(until, True))
        size = ui.fitting(until_words, 14, room, "medium", 11)
        ui.text(x, box.y + 40, until_words, size, c.gold if on else c.text, "medium", most=room)
        months = (until.year - mark.day.year) * 12 + until.month - mark.day.month + 1
        years = round(months / 12)
        about = (
            translate_plural("{n} month", "{n} months", months)
            if months < 36
            else translate_plural("{n} year", "{n} years", years)
        )
        if box.h > 84:
            ui.text(x, box.y + 62, about, 14, c.second, most=room)
        ui.focus_ring(f"opening.length.{length}", box, 8)
        if hit.clicked:
            self.length = length

    def begin(self) -> None:
        """Begin the chosen game."""
        if self.scenario is None:
            return
        states, people = tuple(self.scenario.states), (self.seat, *sorted(self.beside))
        make = partial(
            Game.start, self.world, int(self.seed) if self.seed else secrets.randbelow(10**9),
            seats_for(states, people, DIFFICULTIES[self.rivals], states).governors, CRISES_MODES[self.crises], self.uncertain,
            bookmark=self.chosen, length=self.length,
        )  # fmt: skip
        mark = bookmarks_of(self.scenario)[self.chosen]
        self.app.push(Loading(self.app, lambda: make(known=cards_seen()), partial(game_screen, self.app), mark))

    def watch(self) -> None:
        """Watch the chosen scenario, from the first crisis of the chosen start on."""
        if self.scenario is not None:
            setup = Setup(self.world, int(self.seed or 0), crises=CRISES_MODES[self.crises], uncertain=self.uncertain)
            self.app.push(watching(self.app, setup, bool(self.seed), bookmarks_of(self.scenario)[self.chosen].day))
