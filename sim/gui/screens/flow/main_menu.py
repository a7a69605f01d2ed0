"""The opening screen, where the player chooses a starting date, a game length and a state."""

import secrets
import threading
import traceback
from datetime import date
from typing import TYPE_CHECKING

from sim.engine.compiling import is_compiled
from sim.game.core.bookmarks import LENGTHS, begun_at, last_day
from sim.game.core.players import DIFFICULTIES, seats_for
from sim.game.core.setup import start_of
from sim.game.session import Game
from sim.game.storage.saves import SaveInfo
from sim.gui.background import start_background_thread
from sim.gui.date_format import format_month
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.flags import flag_code
from sim.gui.kit.scenes import draw_night, draw_scene
from sim.gui.kit.theme import mix_colours
from sim.gui.save_slots import cards_seen
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.main_menu_countries import details, stars
from sim.gui.screens.flow.main_menu_entries import WHAT_IF, WORLD, menu
from sim.gui.screens.flow.routes import game_screen
from sim.gui.screens.flow.save_dialogs import draw_load, list_saves
from sim.gui.screens.flow.settings_dialog import draw_settings
from sim.gui.settings import won_on
from sim.history.recorded_decisions import RecordError
from sim.scenario.errors import ScenarioError
from sim.scenario.models.bookmarks import BookmarkEntry
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.discovery import shipped

if TYPE_CHECKING:
    from sim.gui.app import App

FIRST = "bloody-january"
"""The bookmark that is chosen at first."""
LENGTH_WORDS = {"hour": "An hour", "evening": "An evening", "campaign": "A campaign"}
LENGTH_ICONS = {"hour": "hourglass", "evening": "moon", "campaign": "calendar-days"}


HEAT_WORDS = {1: "uneasy", 2: "dangerous", 3: "war"}
"""Labels for a bookmark's danger rating, shown as flames."""


class OpeningScreen:
    """The first screen."""

    def __init__(self, app: "App", bookmark: str = "", seat: str = "", world: str = WORLD) -> None:
        self.app = app
        self.read: dict[str, Scenario] = {}
        """The loaded scenarios by id."""
        self.home = world
        """The scenario whose bookmarks are shown in the centre."""
        self.world = world
        """The scenario of the selected bookmark."""
        self.fault = ""
        self.chosen = bookmark or FIRST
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
        self.dialog = ""
        self.saves: list[SaveInfo] = list_saves()
        self.worlds = shipped()
        self.closed = False
        self.thread: threading.Thread | None = None
        """Loads the scenarios. It starts on the first frame, so not while this screen is hidden under another."""

    def _load(self) -> None:
        """Load the scenarios, the main one first, and simulate up to the selected bookmark so that the game starts at once.

        If that would need compiling, it is left to the loading screen, which shows progress.
        """
        try:
            start = start_of(self.home, (), "scripted", False)
            if self.chosen not in start.scenario.bookmarks:
                self.chosen = next(iter(start.scenario.bookmarks))
            self.read[self.home] = start.scenario
            if not self.closed and is_compiled():
                begun_at(start, self.home, self.chosen, self.length)
            for world, *_ in WHAT_IF:
                if not self.closed and world in self.worlds:
                    self.read[world] = start_of(world, (), "scripted", False).scenario
        except (ScenarioError, RecordError, ValueError, OSError) as error:
            self.fault = str(error).splitlines()[0]
        except Exception as error:
            traceback.print_exc()
            self.fault = translate("Something went wrong: {error}", error=repr(error))

    @property
    def scenario(self) -> Scenario | None:
        """The scenario of the selected bookmark, or None until it is loaded."""
        return self.read.get(self.world)

    def close(self) -> None:
        """Ask the loading thread to stop after its current scenario."""
        self.closed = True

    # -- a frame ------------------------------------------------------------------------------------------------------
    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        if self.thread is None:
            self.thread = start_background_thread(self._load, "opening")
        screen = ui.screen
        draw_night(ui)
        edge, gap = 38.0, 32.0
        left = max(230.0, min(312.0, screen.w * 0.162))
        right = max(300.0, min(413.0, screen.w * 0.218))
        menu(ui, self, Box(edge, 40, left, screen.h - 64))
        middle = Box(edge + left + gap, 40, screen.w - 2 * edge - left - right - 2 * gap, screen.h - 64)
        chosen = Box(screen.w - edge - right, 40, right, screen.h - 76)
        if self.scenario is None:
            words = self.fault or translate("Loading …")
            ui.text(middle.centre[0], middle.centre[1], words, 17, ui.colours.second, align="middle", most=middle.w)
        else:
            self.bookmarks(ui, self.read[self.home], middle)
            details(ui, self, self.scenario, chosen)
        if (self.dialog == "settings" and draw_settings(ui, self.app)) or (self.dialog == "load" and draw_load(ui, self.app)):
            self.dialog = ""

    @property
    def last(self) -> SaveInfo | None:
        """The latest loadable save."""
        return next((one for one in self.saves if one.fault is None), None)

    @property
    def is_aside(self) -> bool:
        """Whether this is not the root screen: it is above another screen, or shows a non-default scenario."""
        return len(self.app.stack) > 1 or self.home != WORLD

    def leave(self) -> None:
        """Go back to the root screen, or quit if this is it."""
        if len(self.app.stack) > 1:
            self.app.pop()
        elif self.is_aside:
            self.app.replace(OpeningScreen(self.app))
        else:
            self.app.running = False

    # -- starting date and length --
    def bookmarks(self, ui: Ui, scenario: Scenario, box: Box) -> None:
        """Draw the bookmarks and the game lengths."""
        c = ui.colours
        ui.text(box.x, box.y + 6, translate("Where do you start?"), 25, c.text, "medium", most=box.w)
        below = 178.0
        marks = list(scenario.bookmarks.items())
        rows = max(1, (len(marks) + 2) // 3)
        high = min(342.0, (box.h - 52 - below - 15 * (rows - 1)) / rows)
        wide = (box.w - 30) / 3
        for place, (id, mark) in enumerate(marks):
            row, column = divmod(place, 3)
            spot = Box(box.x + column * (wide + 15), box.y + 52 + row * (high + 15), wide, high)
            self.tile(ui, id, mark, spot)
        y = box.y + 52 + rows * (high + 15) + 8
        ui.text(box.x, y, translate("How long have you got?"), 21, c.text, "medium", most=box.w)
        scenario = self.read[self.world]
        chosen = scenario.bookmarks[self.chosen]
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
        c, on = ui.colours, (self.home, id) == (self.world, self.chosen)
        title = scenario_text(mark.title, id)
        hit = ui.hit(f"opening.mark.{id}", box, text=title, state="on" if on else "", group="opening.marks")
        edge = c.gold if on else c.edge if hit.hovered else c.line
        ui.box(box, c.panel, 9, edge, 2.4 if on else 1.0)
        words = 112.0 if box.h > 240 else 88.0
        scene = Box(box.x + 2, box.y + 2, box.w - 4, box.h - words)
        draw_scene(ui, mark.scene, scene, 8, 0.35)
        size = 48 if box.h > 240 else 36
        ui.text(box.x + 19, scene.bottom - size * 1.22, str(mark.day.year), size, (10, 16, 24), "bold")
        ui.text(box.x + 18, scene.bottom - size * 1.25, str(mark.day.year), size, c.gold if on else (250, 250, 244), "bold")
        y = scene.bottom + 6
        ui.text(box.x + 18, y, title, ui.fitting(title, 20, box.w - 30, "bold", 12), c.text, "bold", most=box.w - 26)
        for place, line in enumerate(ui.lines_of(scenario_text(mark.line), box.w - 30, 14)[:2]):
            ui.text(box.x + 18, y + 29 + 18 * place, line, 14, c.second, most=box.w - 26)
        x = box.x + 18
        if box.h > 240:
            for code in mark.seats:
                x += ui.flag(flag_code(code, day=mark.day), x, box.bottom - 30, 12) + 10
            for flame in range(3):
                ui.icon("flame", box.right - 74 + 20 * flame, box.bottom - 32, 16, c.bad if flame < mark.heat else c.edge)
            told = translate(HEAT_WORDS[mark.heat])
            if box.right - 84 - x > ui.text_width(told, 13):
                ui.text(box.right - 82, box.bottom - 34, told, 13, c.bad, align="right")
        reached = max(self.app.settings.won.get(won_on(self.home, id, seat), 0) for seat in mark.seats)
        stars(ui, box.x + 14, box.y + 14, reached, 20)
        if on:
            ui.circle(box.right - 22, box.y + 23, 13, c.gold)
            ui.icon("check", box.right - 22, box.y + 23, 16, c.dark, centre=True)
        ui.focus_ring(f"opening.mark.{id}", box, 9)
        if hit.clicked:
            self.world, self.chosen, self.seat = self.home, id, ""
            if hit.double:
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
        world, seat, mark, length = self.world, self.seat, self.chosen, self.length
        states = tuple(self.scenario.states)
        governors = dict(seats_for(states, (seat, *sorted(self.beside)), DIFFICULTIES[self.rivals], states).governors)
        seed = int(self.seed) if self.seed else secrets.randbelow(10**9)
        self.app.push(
            Loading(
                self.app,
                lambda: Game.start(world, seed, governors, bookmark=mark, length=length, known=cards_seen()),
                lambda game: game_screen(self.app, game),
                self.scenario.bookmarks[mark],
            )
        )
