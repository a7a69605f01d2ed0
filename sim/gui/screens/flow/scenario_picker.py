"""The choice of any scenario, starting date and states, to play or to watch."""

import re
import secrets
from collections.abc import Collection, Sequence
from functools import partial
from typing import NamedTuple

from sim.game.core.bookmarks import LENGTHS, bookmarks_of, last_day
from sim.game.core.players import DIFFICULTIES, seats_for
from sim.game.core.setup import Setup
from sim.game.session import Game
from sim.gui.app import App
from sim.gui.date_format import format_month
from sim.gui.game_reader import to_come
from sim.gui.i18n import chosen, language_name, translate
from sim.gui.kit.boxes import Box, centred
from sim.gui.kit.core import Ui
from sim.gui.kit.graphemes import digits
from sim.gui.kit.lists import scroll
from sim.gui.kit.modal import dialog
from sim.gui.kit.scenes import draw_night, draw_scene
from sim.gui.kit.textfield import text_field
from sim.gui.kit.theme import mix_colours
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button, drop_down, explain, toggle
from sim.gui.place_names import localised_name
from sim.gui.save_slots import cards_seen
from sim.gui.screens.flow.briefing import Briefing
from sim.gui.screens.flow.featured_starts import start_in
from sim.gui.screens.flow.scenario_loader import ScenarioList, states_to_play
from sim.gui.screens.flow.start_page import EDGE, GAP, LARGEST
from sim.gui.screens.flow.watching import watching
from sim.gui.screens.scene.text import draw_text, size_within, text_height
from sim.gui.settings import won_on
from sim.rules.vocab.kinds import CRISES_MODES
from sim.scenario.models.bookmarks import ADDED_CRISIS
from sim.scenario.models.flags import svg_of
from sim.scenario.models.schema import Scenario
from sim.scenario.start_dates import day_of_beginning
from sim.utils.countries.flags import flag_code
from sim.utils.language.alphabet import ALPHABET
from sim.utils.language.translation import languages, list_names

USUAL_START = "bloody-january"
YEARS = re.compile(r",? \d{4}\D+\d{4}.*")
"""The span at the end of a title, which the list leaves out."""
LENGTH_WORDS = {"hour": "An hour", "evening": "An evening", "campaign": "A campaign"}
CRISES_WORDS = {"scripted": "as it happened", "drawn": "random crises", "both": "both"}
RIVAL_WORDS = {"calm": "Relaxed", "even": "Normal", "keen": "Competitive"}
RIVAL_MEANINGS = {
    "calm": "Other governments vote and help as their history makes likely.",
    "even": "They pursue their own goals and vote against you when you are in their way.",
    "keen": "They plan ahead, lobby for votes and exploit your mistakes.",
}


class Row(NamedTuple):
    """An entry of a list. Its `note` is its tooltip, and its `icons` stand at the right."""

    id: str
    title: str
    note: str = ""
    icons: Sequence[str] = ()
    flag: str = ""


def draw_rows(ui: Ui, id: str, box: Box, rows: Sequence[Row], selected: Collection[str], high: float = 42.0) -> str:
    """Draw a list, which is scrolled to its selection at first. Return the id of the row that was pressed, or ""."""
    c, pressed = ui.colours, ""
    first = next(index for index, row in enumerate(rows) if row.id in selected)
    area = f"list.{id}.{rows[0].id}"
    ui.memory.setdefault(f"{area}.scroll", high * (first + 1.5) - box.h)
    with scroll(ui, area, box, high * len(rows)) as top:
        for index, row in enumerate(rows):
            key, is_on = f"{id}.{row.id}", row.id in selected
            line = Box(box.x, top + high * index, box.w - 12.0, high - 2.0)
            hit = ui.hit(key, line, text=row.title, state="on" if is_on else "", group=id)
            if line.bottom < box.y or line.y > box.bottom:
                continue
            if is_on or hit.hovered:
                ui.box(line, mix_colours(c.panel, c.gold, 0.16) if is_on else c.raised, 8, c.gold if is_on else None)
            if row.flag:
                ui.flag(row.flag, line.x + 12.0, line.centre[1] - 7.0, 14)
            for number, icon in enumerate(row.icons):
                ui.icon(
                    icon,
                    line.right - 24.0 - 16.0 * number,
                    line.centre[1] - 7.0,
                    14,
                    c.gold if icon in ("star", "target") else c.bad,
                )
            x = line.x + (50.0 if row.flag else 12.0)
            wide = line.right - x - 10.0 - 16.0 * len(row.icons)
            size = size_within(ui, row.title, wide, 1, 17, least=15)
            needed = min(line.h, text_height(ui, row.title, wide, size))
            draw_text(ui, Box(x, line.centre[1] - needed / 2, wide, needed), row.title, size, c.text)
            ui.focus_ring(key, line, 8)
            if row.note:
                explain(ui, key, line, partial(Tip, row.title, note=row.note))
            if hit.clicked:
                pressed = row.id
    return pressed


class ScenarioPicker:
    """The choices for a game, and the page on which they are made."""

    fills_window = True

    def __init__(self, app: App, world: str, bookmark: str, seat: str) -> None:
        self.app, self.worlds = app, ScenarioList(world)
        self.world, self.chosen, self.seat = world, bookmark, seat
        """The selected scenario, bookmark and state. If the scenario lacks one, its default is selected."""
        self.is_shared = False
        self.beside: set[str] = set()
        """The states of the other hot-seat players."""
        self.length, self.crises, self.uncertain = LENGTHS[0], 0, False
        self.seed = ""
        """If empty, each game gets a random one."""
        self.has_options_open = False

    @property
    def scenario(self) -> Scenario | None:
        """The selected scenario, or None until it is loaded."""
        return self.worlds.loaded.get(self.world)

    @property
    def people(self) -> tuple[str, ...]:
        """The states that are played."""
        return (self.seat, *sorted(self.beside))

    @property
    def difficulty(self) -> str:
        """How the other governments play."""
        return self.app.settings.rivals if self.app.settings.rivals in DIFFICULTIES else DIFFICULTIES[0]

    def close(self) -> None:
        """Leave the loading thread to finish its scenario."""

    def draw_picker(self, ui: Ui) -> bool:
        """Draw the page. Return True when the player leaves it."""
        c, page = ui.colours, centred(ui.screen, *LARGEST).inset(EDGE, 20.0)
        self.worlds.load_next(self.world)
        draw_night(ui)
        is_left = button(ui, "opening.featured", Box(page.x, page.y, 120.0, 44.0), translate("Back"), "arrow-left", size=17)
        ui.text(page.x + 140.0, page.y + 2.0, translate("Choose a scenario"), 30, c.text, "bold")
        listing = Box(page.x, page.y + 60.0, 360.0, page.h - 88.0)
        card = listing._replace(x=listing.right + GAP, w=page.w - listing.w - GAP)
        ui.box(listing, c.panel, 10, c.line)
        ui.box(card, c.panel, 10, c.line)
        self._draw_worlds(ui, listing.inset(10.0))
        folder = translate("Your own scenarios are listed first. Put them in {folder}", folder=self.worlds.folder)
        ui.text(page.x, page.bottom - 16.0, folder, 14, c.second, most=page.w)
        if (scenario := self.scenario) is not None:
            self._draw_language(ui, scenario, Box(page.right - 160.0, page.y + 4.0, 160.0, 36.0))
            self._draw_scenario(ui, scenario, card)
        elif self.world in self.worlds.errors:
            draw_text(ui, card.inset(GAP), self.worlds.errors[self.world], 16, c.bad)
        else:
            ui.middle_text(card, translate("Loading …"), 17, c.second)
        if self.has_options_open:
            self._draw_options(ui)
        return is_left or ui.take("escape")

    def _draw_worlds(self, ui: Ui, box: Box) -> None:
        rows = [
            Row(id, YEARS.sub("", self.worlds.title(id)), icons=["triangle-alert"] if id in self.worlds.errors else [])
            for id in self.worlds.ids
        ]
        if (pressed := draw_rows(ui, "opening.world", box, rows, [self.world], 54.0)) and pressed != self.world:
            self.world, self.chosen, self.seat, self.beside = pressed, "", "", set()

    def _draw_language(self, ui: Ui, scenario: Scenario, box: Box) -> None:
        """Offer the further languages of a scenario's title, if it has any."""
        further = [code for code, title in scenario.title.items() if code not in languages() and not ALPHABET.find_missing(title)]
        if not further:
            return
        codes, settings = ["", *further], self.app.settings
        current = codes.index(settings.scenario_language) if settings.scenario_language in codes else 0
        picked = drop_down(ui, "opening.language", box, [language_name(code or chosen["language"]) for code in codes], current)
        if picked != current:
            settings.scenario_language = codes[picked]
            self.app.apply()

    def _draw_scenario(self, ui: Ui, scenario: Scenario, card: Box) -> None:
        c, inner, marks = ui.colours, card.inset(GAP, 16.0), bookmarks_of(scenario)
        self.chosen = next(id for id in (self.chosen, ADDED_CRISIS, USUAL_START, *marks) if id in marks)
        draw_scene(ui, marks[self.chosen].scene, card.inset(1.0)._replace(h=160.0), 9, 0.6, c.panel, 0.74)
        title, summary, credit = map(localised_name, (scenario.title, scenario.summary, scenario.credit))
        ui.text(inner.x, inner.y, title, ui.fitting(title, 30, inner.w, "bold"), c.text, "bold", most=inner.w)
        about = inner._replace(y=inner.y + 50.0, h=90.0)
        draw_text(ui, about, summary, size_within(ui, summary, about.w, 4, 17), c.text)
        foot = inner._replace(y=inner.bottom - 50.0, h=50.0)
        warnings = self.worlds.warnings.get(self.world, "")
        note = "\n".join(filter(None, (warnings, credit)))
        needed = min(90.0, text_height(ui, note, inner.w, 14))
        source = foot._replace(y=foot.y - 10.0 - needed, h=needed)
        draw_text(ui, source, note, 14, c.gold if warnings else c.second)
        dates, states = inner._replace(y=about.bottom + 40.0, h=source.y - about.bottom - 48.0).columns(2, GAP)
        for box, heading in ((dates, translate("Where do you start?")), (states, translate("Choose your country"))):
            ui.text(box.x, box.y - 30.0, heading, 17, c.gold, "bold")
        self._draw_dates(ui, scenario, dates)
        self._draw_states(ui, scenario, states)
        self._draw_foot(ui, scenario, foot)

    def _draw_dates(self, ui: Ui, scenario: Scenario, box: Box) -> None:
        rows = [
            Row(id, f"{mark.day.year} · {localised_name(mark.title)}", localised_name(mark.line), ["flame"] * mark.heat)
            if mark.seats
            else Row(id, translate("From the first day, {day}", day=str(mark.day.year)))
            for id, mark in bookmarks_of(scenario).items()
        ]
        if (pressed := draw_rows(ui, "opening.mark", box, rows, [self.chosen])) and pressed != self.chosen:
            self.chosen, self.seat, self.beside = pressed, "", set()

    def _draw_states(self, ui: Ui, scenario: Scenario, box: Box) -> None:
        mark, codes, rows = bookmarks_of(scenario)[self.chosen], states_to_play(scenario, self.chosen), []
        self.seat = next(code for code in (self.seat, scenario.play or "", *codes) if code in codes)
        wide = 60.0 + ui.text_width(label := translate("Hot seat"), 14)
        self.is_shared = toggle(ui, "opening.shared", Box(box.right - wide, box.y - 32.0, wide, 26.0), label, self.is_shared)
        if not self.is_shared:
            self.beside.clear()
        for code in codes:
            state = scenario.states[code]
            title = localised_name(state.name)
            if state.appears is not None and state.appears > mark.day:
                title = f"{to_come(title, day_of_beginning(scenario, code))}."
            note = localised_name(mark.seats[code].line) if code in mark.seats else ""
            stars = ["star"] * self.app.settings.won.get(won_on(scenario.id, self.chosen, code), 0)
            rows.append(
                Row(code, title, note, stars or (["target"] if note else []), flag_code(code, svg_of(state.flag), mark.day))
            )
        if (pressed := draw_rows(ui, "opening.seat", box, rows, self.people)) and self.is_shared:
            self.beside ^= {pressed} - {self.seat}
        elif pressed:
            self.seat = pressed

    def _draw_foot(self, ui: Ui, scenario: Scenario, row: Box) -> None:
        length = row._replace(w=250.0)
        options = row._replace(x=length.right + 10.0, w=50.0)
        watch = row._replace(x=row.right - 150.0, w=150.0)
        play = row._replace(x=options.right + 10.0, w=watch.x - options.right - 20.0)
        self._draw_length(ui, scenario, length)
        if button(ui, "opening.options", options, icon="settings", tell=lambda: Tip(translate("Difficulty, crises and seed"))):
            self.has_options_open = True
        names = list_names([localised_name(scenario.states[code].name) for code in self.people], chosen["language"])
        label = translate("Begin as {state}", state=re.sub("^The ", "the ", names))
        if button(ui, "opening.begin", play, label, "play", primary=True, default=True, size=19):
            self.play(scenario)
        if button(ui, "opening.watch", watch, translate("Watch"), "eye", size=19):
            setup = Setup(self.world, int(self.seed or 0), crises=CRISES_MODES[self.crises], uncertain=self.uncertain)
            self.app.push(watching(self.app, setup, bool(self.seed), bookmarks_of(scenario)[self.chosen].day))

    def _draw_length(self, ui: Ui, scenario: Scenario, box: Box) -> None:
        if scenario.calendar is not None and scenario.calendar.state in self.people:
            self.length = LENGTHS[0]
            is_campaign = bool(scenario.calendar.plates)
            end = translate("The game ends with its last act." if is_campaign else "The game ends with its announced crisis.")
            draw_text(ui, box.inset(0.0, 6.0), end, 15, ui.colours.second)
            return
        ends = [last_day(scenario, bookmarks_of(scenario)[self.chosen], length) for length in LENGTHS]
        lengths = {end: LENGTHS[ends.index(end)] for end in ends}  # the scenario's end may make some identical
        words = {length: translate(text) for length, text in LENGTH_WORDS.items()}
        if self.chosen == ADDED_CRISIS:
            words[LENGTHS[0]] = translate("This crisis")
        labels = [
            " · ".join((words[length], translate("until {month}", month=format_month(end, True))))
            for end, length in lengths.items()
        ]
        current = [*lengths].index(ends[LENGTHS.index(self.length)])
        self.length = [*lengths.values()][drop_down(ui, "opening.length", box, labels, current)]

    def _draw_options(self, ui: Ui) -> None:
        with dialog(ui, "options", translate("Difficulty, crises and seed"), 520, 380, "settings") as opened:
            levels, meaning, crises, seed, uncertain, done = (
                opened.inner._replace(y=opened.inner.y + 50.0 * index, h=40.0) for index in range(6)
            )
            for level, box in zip(DIFFICULTIES, levels.columns(len(DIFFICULTIES), 8.0), strict=True):
                if button(ui, f"opening.rivals.{level}", box, translate(RIVAL_WORDS[level]), on=level == self.difficulty):
                    self.app.settings.rivals = level
                    self.app.apply()
            draw_text(ui, meaning, translate(RIVAL_MEANINGS[self.difficulty]), 15, ui.colours.second)
            for box, label in ((crises, translate("Crises")), (seed, translate("Seed"))):
                ui.text(box.x, box.y + 10.0, label, 15, ui.colours.text)
            modes = [translate(CRISES_WORDS[mode]) for mode in CRISES_MODES]
            self.crises = drop_down(ui, "opening.crises", crises.columns(2, 0.0)[1], modes, self.crises)
            self.seed = digits(text_field(ui, "opening.seed", seed.columns(2, 0.0)[1], self.seed, translate("random"), most=19))
            self.uncertain = toggle(
                ui, "opening.uncertain", uncertain, translate("Vary the uncertain parameters"), self.uncertain
            )
            is_done = button(ui, "options.done", done, translate("Done"), "check", primary=True)
        self.has_options_open = not (is_done or opened.closed)

    def play(self, scenario: Scenario) -> None:
        """Open the briefing of the chosen game."""
        states, seed = tuple(scenario.states), int(self.seed) if self.seed else secrets.randbelow(10**9)
        governors = seats_for(states, self.people, self.difficulty, states).governors
        setup = partial(Setup, self.world, seed, governors, CRISES_MODES[self.crises], self.uncertain, length=self.length)
        start, *others = (start_in(scenario, self.chosen, state, self.length) for state in self.people)
        self.app.push(Briefing(self.app, start, lambda: Game.of(setup(bookmark=start.bookmark, known=(*cards_seen(),))), others))
