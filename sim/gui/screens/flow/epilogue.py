"""The epilogue of a card game: the result of each goal, turning points, the alliance then and now, and what to play next."""

import threading
from datetime import date
from typing import TYPE_CHECKING

import pygame

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.ledger import Turn
from sim.game.review.epilogue import GoalResult, came_of, goal_results, hardest, ministers, turning_points
from sim.game.session import Game
from sim.gui.background import start_background_thread
from sim.gui.date_format import format_day, format_month
from sim.gui.i18n import translate, translate_plural
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.flags import flag_code
from sim.gui.kit.portraits import draw_face
from sim.gui.kit.scenes import NIGHT, draw_night, draw_scene
from sim.gui.kit.theme import Colour, mix_colours
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import button, explain
from sim.gui.place_names import localised_name
from sim.gui.portrait_choice import face_of, flag_beside
from sim.gui.save_slots import save_folder
from sim.gui.screens.common.card_text import OFFICE_WORDS, format_meter_changes, past_card_text, scenario_text
from sim.gui.screens.common.emblem import emblem
from sim.gui.screens.common.war_text import headline_words
from sim.gui.screens.flow.epilogue_chart import odds_chart
from sim.gui.screens.flow.epilogue_maps import AllianceMaps
from sim.gui.screens.flow.tutorial import is_first_quarter
from sim.gui.settings import save_settings, won_on

if TYPE_CHECKING:
    from sim.gui.app import App

ICONS = {"threat": "shield", "home": "house", "trust": "handshake"}
OUTCOME_WORDS = {(True, True): "won, barely", (True, False): "won", (False, True): "missed, barely", (False, False): "missed"}


def remember(app: "App", cabinet: Cabinet) -> None:
    """Store the number of goals reached, if it is a new best, for the opening screen."""
    settings = app.settings
    id, reached = (
        won_on(cabinet.game.scenario.id, cabinet.bookmark, cabinet.state),
        sum(one.is_won for one in goal_results(cabinet)),
    )
    if reached > settings.won.get(id, 0):
        settings.won = settings.won | {id: reached}
        if not app.headless:
            save_settings(settings)


class Epilogue:
    """The last screen of a game."""

    def __init__(self, app: "App", game: Game) -> None:
        self.app, self.game = app, game
        if game.cabinet is None:
            raise ValueError("this game had no cards, and ends with a verdict")
        self.cabinet = game.cabinet
        self.mark = game.scenario.bookmarks[self.cabinet.bookmark]
        self.aims = goal_results(self.cabinet)
        self.turns = turning_points(self.cabinet.ledger)
        self.chosen = max(range(len(self.turns)), key=lambda place: self.gain(self.turns[place]), default=0)
        self.other: Game | None = None
        self.told = ""
        self.maps = AllianceMaps(game, self.cabinet.state)
        self.thread: threading.Thread | None = None
        """Runs the ministers-only baseline. It starts after the maps are drawn, because doing both at once is slow."""

    def _live(self) -> None:
        """Simulate the same game with ministers making all decisions."""
        try:
            self.other = ministers(self.game)
        except (ValueError, RuntimeError) as error:
            self.told = str(error)

    def wait(self) -> None:
        """Wait for the baseline game and the requested maps."""
        self.maps.wait()
        self.begin()
        if self.thread is not None:
            self.thread.join()

    def begin(self) -> None:
        """Start the baseline game, unless it has already started."""
        if self.thread is None:
            self.thread = start_background_thread(self._live, "ministers")

    def close(self) -> None:
        """Stop the map thread."""
        self.maps.close()

    @staticmethod
    def gain(turn: Turn) -> float:
        """Return how much an answer improved the chance of the goals."""
        return turn.after - turn.before

    def name(self, code: str) -> str:
        """Return a state's display name."""
        return localised_name(self.game.names.texts["states", code])

    # -- a frame ------------------------------------------------------------------------------------------------------
    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        c, screen = ui.colours, ui.screen
        draw_night(ui)
        edge, gap = 60.0, 10.0
        head = Box(0, 0, screen.w, screen.h * 0.31)
        draw_scene(ui, self.mark.scene, head, 0, 0.62, NIGHT, 0.42)
        self.title(ui, Box(edge, 0, screen.w - 2 * edge, head.h))
        inner = Box(edge, head.h + 4, screen.w - 2 * edge, screen.h - head.h - 4 - 30)
        aims_high = min(170.0, inner.h * 0.235)
        for aim, part in zip(self.aims[-3:], Box(inner.x, inner.y, inner.w, aims_high).columns(3, gap), strict=False):
            self.aim(ui, aim, part)
        buttons, said = 58.0, min(94.0, inner.h * 0.13)
        y = inner.y + aims_high + 14
        middle = Box(inner.x, y, inner.w, inner.bottom - y - buttons - said - 28)
        chart = middle._replace(w=middle.w * 0.665)
        ui.panel(chart, 8)
        self.turned(ui, chart.inset(22, 14))
        maps = Box(chart.right + 14, middle.y, middle.right - chart.right - 14, middle.h)
        ui.panel(maps, 8)
        self.maps.draw(ui, maps.inset(20, 14))
        if self.maps.kept:
            self.begin()
        y = middle.bottom + 14
        for turn, part in zip(self.speakers(), Box(inner.x, y, inner.w, said).columns(3, gap), strict=False):
            self.quote(ui, turn, part)
        self.buttons(ui, Box(inner.x, inner.bottom - buttons, inner.w, buttons))
        if self.told:
            ui.text(inner.right, inner.bottom + 4, self.told, 13, c.third, align="right", most=inner.w)
        if ui.take("escape"):
            self.app.pop()

    def title(self, ui: Ui, box: Box) -> None:
        """Draw the headline and the number of goals reached."""
        c, first, last = ui.colours, date.fromordinal(self.game.first_day), date.fromordinal(self.game.day - 1)
        emblem(ui, box.x + 2, 56, 1.3)
        who = f"{self.name(self.cabinet.state)} · {scenario_text(self.mark.title, '')}"
        ui.text(box.x + 40, 36, who.upper(), 15, c.text, "medium", spacing=1.8, most=box.w * 0.6)
        ui.text(
            box.x + 40,
            60,
            translate("{first} to {last}", first=format_month(first, True), last=format_month(last, True)),
            15,
            c.second,
        )
        named = hardest(self.aims)
        headline, words = headline_words(self.cabinet, named)
        if (ending := self.game.ending) is not None and self.game.snapshot.state("ended", self.cabinet.state):
            headline, words = translate("The end of the state"), f"{ending.words}."
        size = 66.0
        while size > 30 and ui.text_width(headline, size, "bold") > box.w * 0.74:
            size -= 4
        y = box.h * 0.36
        ui.text(box.x + 2, y + 2, headline, size, (6, 10, 16), "bold")
        ui.text(box.x, y, headline, size, (250, 250, 244), "bold")
        ui.paragraph(Box(box.x, y + size * 1.36, min(860.0, box.w * 0.55), 70), words, 19, c.text)
        won = sum(one.is_won for one in self.aims)
        ui.text(box.right, 62, translate("{n} of {all} goals", n=won, all=len(self.aims)), 33, (250, 250, 244), "medium", "right")
        told = translate("Replaying with your ministers alone …")
        if self.other is not None and self.other.cabinet is not None:
            ledger = self.other.cabinet.ledger
            theirs = sum(one.room >= 0.0 for one in ledger.reached)
            told = translate("Your ministers alone: {n} of {all}", n=theirs, all=len(self.aims))
            if ledger.fallen is not None:
                out = format_month(date.fromordinal(ledger.fallen.day), True)
                told = translate(
                    "Your ministers alone: {n} of {all}, and out of office in {month}", n=theirs, all=len(self.aims), month=out
                )
        ui.text(box.right, 108, told, 15, c.second, align="right", most=box.w * 0.5)
        falls = self.cabinet.ledger.falls
        if falls:
            month = format_month(date.fromordinal(falls[0].day), True)
            lost = translate_plural(
                "You lost office in {month}", "You lost office {n} times, first in {month}", len(falls), month=month
            )
            ui.text(box.right, 128, lost, 15, c.bad, align="right", most=box.w * 0.5)
        x = box.right - 38
        for one in reversed(self.aims[-7:]):
            colour = c.gold if one.is_won else c.third
            ui.circle(x, 184, 36, (14, 22, 32, 225))
            ui.circle(x, 184, 36, colour, 2.2)
            ui.icon("star" if one.is_won else "x", x, 184, 30, colour, centre=True)
            x -= 92 if len(self.aims) < 5 else 78

    def aim(self, ui: Ui, aim: GoalResult, box: Box) -> None:
        """Draw a goal's result and what contributed most to it."""
        c = ui.colours
        colour = c.danger if not aim.is_won else c.gold if aim.is_close else c.good
        ui.panel(box, 8)
        ui.fill((box.x, box.y + 10, 4, box.h - 20), colour)
        ui.circle(box.x + 44, box.y + 44, 22, mix_colours(c.panel, colour, 0.3))
        ui.circle(box.x + 44, box.y + 44, 22, colour, 1.8)
        ui.icon(ICONS[aim.entry.level], box.x + 44, box.y + 44, 22, colour, centre=True)
        ui.text(box.x + 82, box.y + 17, scenario_text(aim.entry.title, ""), 20, c.text, "bold", most=box.w - 96)
        word = translate(OUTCOME_WORDS[aim.is_won, aim.is_close])
        used = ui.text(box.x + 82, box.y + 46, word, 15, colour, "medium")
        ui.text(box.x + 96 + used, box.y + 46, format_day(date.fromordinal(aim.reached.day)), 15, c.second)
        words = scenario_text(aim.entry.won if aim.is_won else aim.entry.lost, "")
        if most := "":
            words += f" {most}."
        ui.paragraph(Box(box.x + 24, box.y + 80, box.w - 44, box.h - 84), words, 15, c.second)

    # -- turning points --
    def turned(self, ui: Ui, box: Box) -> None:
        """Draw the monthly chance of the goals for the player and the baseline, with the most influential answers."""
        c = ui.colours
        ui.text(box.x, box.y, translate("Turning points").upper(), 14, c.gold, "bold", spacing=1.4)
        ui.text(box.right, box.y, translate("chance of your goals, month by month"), 14, c.second, align="right")
        cards = 92.0 if self.turns else 0.0
        plot = Box(box.x + 42, box.y + 30, box.w - 42, box.h - 30 - cards - 34)
        if plot.h > 40:
            odds_chart(ui, self, plot)
        row = Box(box.x - 6, box.bottom - cards, box.w + 12, cards)
        for place, (turn, part) in enumerate(zip(self.turns, row.columns(3, 10), strict=False)):
            self.turn(ui, turn, place, self.colour_of(ui, place), part)

    def colour_of(self, ui: Ui, place: int) -> Colour:
        """The colour of a turning point."""
        c = ui.colours
        return c.gold if place == self.chosen else c.good if self.gain(self.turns[place]) > 0 else c.danger

    def turn(self, ui: Ui, turn: Turn, place: int, colour: Colour, box: Box) -> None:
        """Draw a turning point with a button to rewind to its day."""
        c, on = ui.colours, place == self.chosen
        answer = self.cabinet.cards[turn.card].answers[turn.answer]
        title = scenario_text(answer.title, "")
        hit = ui.hit(f"epilogue.turn.{place}", box, text=title, state="on" if on else "", group="epilogue.turns")
        ui.box(box, mix_colours(c.panel, c.gold, 0.12) if on else c.raised if hit.hovered else mix_colours(c.panel, c.raised,
        0.5), 7,
               c.gold if on else c.line)  # fmt: skip
        ui.circle(box.x + 25, box.y + 25, 12, colour)
        ui.text(box.x + 25, box.y + 15, str(place + 1), 15, c.dark, "bold", "middle")
        ui.text(box.x + 48, box.y + 4, format_day(date.fromordinal(turn.day)), 13, c.third)
        gain = round(self.gain(turn))
        ui.text(box.right - 14, box.y + 8, f"{'+' if gain > 0 else '−' if gain < 0 else ''}{abs(gain)}", 19,
                c.good if gain > 0 else c.bad, "bold", "right")  # fmt: skip
        size = ui.fitting(title, 16, box.w - 100, "medium", 13)
        ui.text(box.x + 48, box.y + 23, title, size, c.text, "medium", most=box.w - 100)
        spot = Box(box.x + 48, box.y + 51, 172, 30)
        if button(ui, f"epilogue.back.{place}", spot, translate("Play on from here"), "git-branch", primary=on, size=14):
            self.play_on(turn)
        if hit.clicked:
            self.chosen = place
        told = came_of(self.cabinet.ledger, turn)
        if told is not None:
            words = past_card_text(self.game.names, told.text, told.whom)
            note = f"{words} {format_meter_changes(told.moves, told.season)}"
            explain(ui, f"epilogue.turn.{place}", box, lambda: Tip(title, format_day(date.fromordinal(told.day)), note=note))

    def play_on(self, turn: Turn) -> None:
        """Rewind to the day of an answer, with the same cards and random numbers."""
        self.cabinet.play_on(turn.day)
        self.app.pop()

    # -- quotes and navigation --
    def speakers(self) -> list[tuple[str, str]]:
        """Return up to three (card, result text) pairs to quote, turning points first."""
        seen: dict[str, str] = {}
        for one in reversed(self.cabinet.ledger.told):
            if one.part in ("works", "fails") and one.card not in seen and "{" not in scenario_text(one.text):
                seen[one.card] = scenario_text(one.text)
        wanted = [turn.card for turn in self.turns]
        order = sorted(seen, key=lambda card: card not in wanted)
        return [(card, seen[card]) for card in order[:3]]

    def flag(self, state: str) -> str:
        """The flag of a state."""
        return flag_code(state, self.cabinet.game.names.words("flags", state), self.cabinet.game.today)

    def quote(self, ui: Ui, said: tuple[str, str], box: Box) -> None:
        """Draw a quote with its speaker's portrait."""
        c, card = ui.colours, self.cabinet.cards[said[0]]
        hue = {"threat": c.bad, "home": c.blue, "trust": c.good}[card.calls]
        speaker = card.speaker
        ui.panel(box, 8)
        size = box.h - 18
        state = self.cabinet.ledger.whom.get(said[0]) or self.cabinet.state
        draw_face(ui, face_of(speaker), hue, box.x + 12, box.y + 9, size, flag_beside(speaker, state, self.flag))
        x = box.x + size + 34
        who = scenario_text(speaker.called, "") if speaker.called is not None else translate(OFFICE_WORDS[speaker.office])
        if speaker.called is None and speaker.of is not None:
            who = translate("{office} of {state}", office=who, state=self.name(speaker.of))
        ui.text(x, box.y + 12, who, 14, hue, "medium", most=box.right - x - 12)
        ui.paragraph(Box(x, box.y + 34, box.right - x - 14, box.h - 36), f"“{said[1]}”", 16, c.text)

    def buttons(self, ui: Ui, box: Box) -> None:
        """Draw the navigation buttons."""
        marks = list(self.game.scenario.bookmarks)
        following = marks[(marks.index(self.cabinet.bookmark) + 1) % len(marks)]
        seats = [code for code in self.mark.seats if code != self.cabinet.state]
        doors: list[tuple[str, str, str]] = []
        if self.turns:
            day = date.fromordinal(self.turns[self.chosen].day)
            doors.append(("turn", translate("Play on from {month}", month=format_month(day, True)), "git-branch"))
        if seats:
            doors.append(("seat", translate("Play it as {state}", state=self.name(seats[0])), "flag"))
        if len(marks) > 1:
            entry = self.game.scenario.bookmarks[following]
            words = translate("Next: {title} · {year}", title=scenario_text(entry.title, ""), year=entry.day.year)
            doors.append(("next", words, "arrow-right"))
        if is_first_quarter(self.game):
            doors.insert(0, ("real", translate("Play a real day in history"), "arrow-right"))
        if not self.game.is_over:
            doors.insert(0, ("back", translate("Back to the game"), "arrow-left"))
        for state in [one for one in self.game.cabinets if one != self.cabinet.state][:1]:
            doors.insert(0, ("other", translate("How it went for {state}", state=self.name(state)), "users"))
        doors.append(("decisions", translate("All decisions"), "list"))
        doors.append(("picture", translate("Save a picture"), "download"))
        x = box.x
        for id, words, icon in doors:
            wide = ui.text_width(words, 17, "bold") + 66
            if x + wide > box.right - 190:
                break
            first, spot = id == doors[0][0], Box(x, box.y, wide, box.h)
            if button(ui, f"epilogue.{id}", spot, words, icon, primary=first, default=first, size=17):
                self.go(id, following, seats)
            x += wide + 12
        if button(ui, "epilogue.menu", Box(box.right - 170, box.y, 170, box.h), translate("Main menu"), "home", size=17):
            self.home("", "")

    def go(self, id: str, following: str, seats: list[str]) -> None:
        """Carry out the action of the button `id`."""
        if id == "back":
            self.app.pop()
        elif id == "turn":
            self.play_on(self.turns[self.chosen])
        elif id == "seat":
            self.home(self.cabinet.bookmark, seats[0])
        elif id == "next":
            self.home(following, "")
        elif id == "other":
            people = [*self.game.cabinets]
            self.game.at_table = people[(people.index(self.cabinet.state) + 1) % len(people)]
            self.app.replace(Epilogue(self.app, self.game))
        elif id == "real":
            self.home("", "")
        elif id == "decisions":
            self.app.pop()
            view = getattr(self.app.top, "view", None)
            if view is not None:
                view.open("tree")
        else:
            self.save_screenshot()

    def home(self, bookmark: str, seat: str) -> None:
        """Go to the opening screen with a bookmark and state preselected."""
        from sim.gui.screens.flow.main_menu import OpeningScreen

        world = {"world": self.game.setup.scenario} if bookmark else {}
        self.app.home(OpeningScreen(self.app, bookmark, seat, **world))

    def save_screenshot(self) -> None:
        """Save a screenshot in the save folder."""
        path = save_folder() / f"article-4-{self.cabinet.bookmark}-{self.game.today}.png"
        try:
            pygame.image.save(self.app.surface, str(path))
            self.told = translate("Saved as {file}", file=path)
        except (pygame.error, OSError) as error:
            self.told = str(error)
