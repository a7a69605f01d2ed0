"""The ending: the goals, and the history that the player made beside its alternatives, with the decisions that caused it."""

import webbrowser
from datetime import date
from threading import Thread
from typing import TYPE_CHECKING

import pygame

from sim.game.article.timeline import timeline_of_game
from sim.game.core.bookmarks import FIRST_DAY
from sim.game.core.goals import Goal
from sim.game.review.alternatives import GOAL, Alternatives, DecisionPoint, Outcome, play_on_from
from sim.game.session import Game
from sim.game.view.situation import (
    goal_text,
)
from sim.gui.article_file import write_article
from sim.gui.background import start_background_thread
from sim.gui.date_format import format_month, short_day
from sim.gui.game_reader import GameQueries
from sim.gui.i18n import translate, translate_plural
from sim.gui.illustration_choice import bookmark_scene
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.lists import scroll
from sim.gui.kit.scenes import NIGHT, draw_night, draw_scene
from sim.gui.kit.widgets import button
from sim.gui.map.blocs import united_in
from sim.gui.picture_file import save_picture
from sim.gui.save_slots import save_folder
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.screens.common.emblem import emblem
from sim.gui.screens.common.war_text import headline_words
from sim.gui.screens.flow.epilogue_maps import AllianceMaps
from sim.gui.screens.flow.epilogue_table import Row, columns, draw_cause, draw_rows, histories, rows_of
from sim.report.facts import Key

if TYPE_CHECKING:
    from sim.gui.app import App

RESULT_WORDS = {"won": "won", "lost": "missed", "open": "still open"}
RESULT_ICONS = {"won": "star", "lost": "x", "open": "hourglass"}
WAIT = 0.1
"""Seconds between checks for results of the background thread."""
GOAL_HEIGHT = 172.0
WHITE = (250, 250, 244)


class Epilogue:
    """The last screen of a game. It can also be opened earlier, for the history so far."""

    def __init__(self, app: "App", game: Game, state: str = "", is_over_ending: bool = False) -> None:
        """Show the game as it ended for the player of `state`, by default the one at the screen.

        With `is_over_ending`, the `Ending` lies between this screen and the game's.
        """
        self.is_over_ending = is_over_ending
        self.app, self.game, self.view = app, game, GameQueries(app, game)
        self.state = state or game.at_table or next(iter(game.seats.people), "")
        """The player's state, or "" for a spectator."""
        self.cabinet = game.cabinets.get(self.state)
        self.mark = game.scenario.bookmarks[self.cabinet.bookmark] if self.cabinet is not None else None
        self.goals = game.goals(self.state) if self.state else ()
        self.headline = headline_words(game, self.state)
        self.alternatives = Alternatives(game)
        self.has_calendar = game.scenario.calendar is not None
        """Whether "without you" means the mean of many games in this start, so that the one game here needs another name."""
        self.histories: list[tuple[str, Outcome]] = []
        """The columns of the table. Empty until the background thread has simulated them."""
        self.rows: list[Row] = []
        self.causes: dict[Key, DecisionPoint | None] = {}
        self.maps: AllianceMaps | None = None
        self.told, self.is_closed = "", False
        self.writer: Thread | None = None
        """The thread that writes the article."""
        self.thread = start_background_thread(self._compare, "alternatives")

    def _compare(self) -> None:
        """Simulate the other histories, and then trace each difference to its decision."""
        try:
            found = histories(self.alternatives, bool(self.state), self.has_calendar)
            differences = self.alternatives.differences()
            self.rows = rows_of(self.view, differences, [outcome for _, outcome in found])
            self.histories = found
            keys = [(GOAL, self.state, goal.name) for goal in self.goals] + [one.key for one in differences if one.is_yours]
            for key in keys:
                if not self.is_closed:
                    self.causes[key] = self.alternatives.cause(key)
        except (ValueError, RuntimeError) as error:
            self.told = str(error)

    def wait(self) -> None:
        """Wait for the other histories, the causes and the requested maps."""
        self.thread.join()
        if self.writer is not None:
            self.writer.join()
        if self.maps is not None:
            self.maps.wait()

    def close(self) -> None:
        """Stop the background threads."""
        self.is_closed = True
        if self.maps is not None:
            self.maps.close()

    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        c, screen = ui.colours, ui.screen
        if self.thread.is_alive() or self.is_writing:
            ui.beat(WAIT)
        draw_night(ui)
        edge, buttons = min(60.0, screen.w * 0.025), 54.0
        head = Box(0, 0, screen.w, max(170.0, screen.h * 0.21))
        scene = "square" if self.cabinet is None else bookmark_scene(self.game.scenario, self.cabinet.bookmark, self.state)
        draw_scene(ui, scene, head, 0, 0.62, NIGHT, 0.42)
        self.title(ui, Box(edge, 0, screen.w - 2 * edge, head.h))
        inner = Box(edge, head.h + 4, screen.w - 2 * edge, screen.h - head.h - buttons - 46)
        goals = inner._replace(w=inner.w * 0.235 if self.goals else -14.0)
        if self.goals:
            self.draw_goals(ui, goals)
        table = Box(goals.right + 14, inner.y, inner.right - goals.right - 14, inner.h)
        ui.panel(table, 8)
        self.draw_table(ui, table.inset(20, 14))
        self.buttons(ui, Box(inner.x, inner.bottom + 14, inner.w, buttons))
        if self.told:
            ui.text(inner.right, screen.h - 25, self.told, 13, c.second, align="right", most=inner.w)
        if ui.take("escape"):
            self.app.pop()

    def title(self, ui: Ui, box: Box) -> None:
        """Draw the headline and the score."""
        c, game = ui.colours, self.game
        first, last = (format_month(date.fromordinal(day), True) for day in (game.first_day, max(game.first_day, game.day - 1)))
        emblem(ui, box.x + 16, 40, 1.1)
        title = scenario_text(self.mark.title if self.mark is not None else game.scenario.title, "")
        who = " · ".join(filter(None, (self.view.state_name(self.state), title)))
        ui.text(box.x + 48, 20, who.upper(), 15, c.text, "medium", spacing=1.8, most=box.w * 0.6)
        ui.text(box.x + 48, 42, translate("{first} to {last}", first=first, last=last), 15, c.second)
        headline, words = self.headline
        size = ui.fitting(headline, min(58.0, box.h * 0.24), box.w * 0.7, "bold", 26)
        y = box.h * 0.37
        ui.text(box.x + 2, y + 2, headline, size, (6, 10, 16), "bold", most=box.w * 0.7)
        ui.text(box.x, y, headline, size, WHITE, "bold", most=box.w * 0.7)
        ui.paragraph(Box(box.x, y + size * 1.36, box.w * 0.7, 50), words, 18, c.text)
        if not self.goals:
            return
        points = translate("{n} of 100 points", n=f"{self.alternatives.yours.scores[self.state]:.0f}")
        ui.text(box.right, 34, points, 33, WHITE, "medium", "right")
        told = translate("Replaying with your ministers alone …")
        if self.histories:
            told = self.ministers_words(self.alternatives.ministers.scores[self.state])
        ui.text(box.right, 80, told, 16, c.text, align="right", most=box.w * 0.29)
        if falls := self.cabinet.ledger.falls if self.cabinet is not None else ():
            month = format_month(date.fromordinal(falls[0].day), True)
            lost = translate_plural(
                "You lost office in {month}", "You lost office {n} times, first in {month}", len(falls), month=month
            )
            ui.text(box.right, 104, lost, 15, c.bad, align="right", most=box.w * 0.29)

    def ministers_words(self, points: float) -> str:
        """Say what the ministers reach in this same game."""
        if self.has_calendar:
            return translate("Ministers, with your seed: {n}", n=f"{points:.0f}")
        return translate("Without you: {n}", n=f"{points:.0f}")

    def draw_goals(self, ui: Ui, box: Box) -> None:
        """Draw the goals in a column, which scrolls if they are many."""
        high = max(GOAL_HEIGHT, (box.h + 10) / max(3, len(self.goals)))
        content = high * len(self.goals) - 10.5
        with scroll(ui, "epilogue.goals", box, content) as top:
            for place, goal in enumerate(self.goals):
                self.goal(ui, goal, place, Box(box.x, top + place * high, box.w - 14 * (content > box.h), high - 10))

    def goal(self, ui: Ui, goal: Goal, place: int, box: Box) -> None:
        """Draw a goal's result and, if the ministers would have had another, the decision that settled it."""
        c = ui.colours
        is_graded = goal.entry.score is not None
        colour = c.gold if is_graded else {"won": c.good, "lost": c.danger, "open": c.second}[goal.result]
        result = (
            translate("{n} of 100 points", n=f"{100 * goal.value:.0f}") if is_graded else translate(RESULT_WORDS[goal.result])
        )
        title, key = goal_text(self.game.names, goal, goal.title), (GOAL, self.state, goal.name)
        ui.panel(box, 8)
        ui.fill((box.x, box.y + 10, 4, box.h - 20), colour)
        ui.hit(f"epilogue.goal.{place}", box._replace(h=box.h - 56), text=title, group="epilogue.goals")
        ui.focus_ring(f"epilogue.goal.{place}", box, 8)
        ui.icon("target" if is_graded else RESULT_ICONS[goal.result], box.x + 30, box.y + 27, 22, colour, centre=True)
        y = box.y + 12 + ui.paragraph(Box(box.x + 52, box.y + 12, box.w - 64, 48), title, 17, c.text, "bold")
        used = ui.text(box.x + 52, y, result, 14, colour, "medium")
        ui.text(box.x + 62 + used, y, short_day(goal.decided or goal.day), 14, c.second)
        foot = Box(box.x + 20, box.bottom - 54, box.w - 30, 52)
        if (closing := {"won": goal.won, "lost": goal.lost}.get(goal.result)) is not None:
            ui.paragraph(Box(foot.x, y + 24, foot.w, foot.y - y - 22), goal_text(self.game.names, goal, closing), 14, c.second)
        if not self.histories or goal.is_open:
            return
        if is_graded and (other := self.alternatives.ministers.facts.get(key)) is not None:
            ui.text(foot.x, foot.y + 22, self.ministers_words(100 * other.size), 13, c.third, most=foot.w)
        elif self.alternatives.ministers.value(key) == goal.result:
            ui.text(foot.x, foot.y + 22, translate("The same without you"), 13, c.third, most=foot.w)
        else:
            draw_cause(ui, self.view, f"epilogue.goal.back.{place}", foot, key, self.causes, self.play_on)

    def draw_table(self, ui: Ui, box: Box) -> None:
        """Draw a map of each history, and below them the facts in which they differ."""
        c = ui.colours
        if not self.histories:
            ui.middle_text(box, translate("Replaying with your ministers alone …"), 15, c.second)
            return
        if self.maps is None:
            self.maps = AllianceMaps(self.game, self.state, [outcome.snapshot for _, outcome in self.histories])
        head = box._replace(h=min(250.0, box.h * 0.38))
        topic, cells, cause = columns(head, len(self.histories))
        self.maps.draw(ui, [Box(cell.x, cell.y + 24, cell.w, cell.h - 54) for cell in cells])
        for place, ((title, outcome), cell) in enumerate(zip(self.histories, cells, strict=True)):
            ui.text(cell.x, cell.y, title.upper(), 13, c.second if place else c.gold, "bold", spacing=1.2, most=cell.w)
            united = united_in(outcome.snapshot, self.game.scenario.map.union)  # the map shows a union, where there is one
            count = sum(self.game.scenario.states[state].territory for state in united or outcome.snapshot.members())
            members = translate_plural("{n} member", "{n} members", count)
            ui.text(cell.x, cell.bottom - 26, members, 14, c.text, "medium", most=cell.w)
        changed = sum(row.difference.is_yours for row in self.rows)
        ui.paragraph(Box(topic.x, topic.y + 20, topic.w - 16, topic.h - 24), self.summary(changed), 17, c.text)
        if changed and self.alternatives.is_traceable:
            ui.text(cause.x, cause.bottom - 26, translate("Decided by").upper(), 13, c.second, "bold", spacing=1.2, most=cause.w)
        draw_rows(ui, self.view, Box(box.x, head.bottom, box.w, box.h - head.h), self.rows, self.causes, self.play_on)

    def summary(self, changed: int) -> str:
        """Say how far this history is from the others."""
        parts = []
        if self.state and not self.alternatives.is_traceable:
            parts.append(translate("Part of this game was played under earlier rules, so not every difference is yours."))
        elif self.state and changed:
            parts.append(translate_plural("You changed {n} thing that lasts.", "You changed {n} things that last.", changed))
        elif self.state and self.has_calendar:
            parts.append(translate("Apart from your three outcomes, nothing that lasts has changed."))
        elif self.state:
            parts.append(translate("Your ministers would have made the same history."))
        if self.alternatives.record is not None:
            off = sum(row.difference.leaves_record for row in self.rows)
            differs = translate_plural("{n} result differs from the record.", "{n} results differ from the record.", off)
            parts.append(differs if off else translate("Nothing differs from the record."))
        return " ".join(parts)

    def play_on(self, point: DecisionPoint) -> None:
        """Return to just before a decision, on a new branch with the same random numbers."""
        play_on_from(self.game, point)
        self.return_to_game()

    def return_to_game(self) -> None:
        """Close the screens above the game's."""
        for _ in range(1 + self.is_over_ending):
            self.app.pop()

    def doors(self) -> list[tuple[str, str, str]]:
        """Return the id, label and icon of each navigation button, the most useful first."""
        game, doors = self.game, []
        if not game.is_over:
            doors.append(("back", translate("Back to the game"), "arrow-left"))
        elif self.is_over_ending:
            doors.append(("back", translate("Back to the ending"), "arrow-left"))
        if other := self.next_player():
            doors.append(("other", translate("How it went for {state}", state=self.view.state_name(other)), "users"))
        if seat := self.other_seat():
            doors.append(("seat", translate("Play it as {state}", state=self.view.state_name(seat)), "flag"))
        if following := self.next_start():
            entry = game.scenario.bookmarks[following]
            words = translate("Next: {title} · {year}", title=scenario_text(entry.title, ""), year=entry.day.year)
            doors.append(("next", words, "arrow-right"))
        doors += [("tree", translate("All decisions"), "list"), ("picture", translate("Save a picture"), "download")]
        if self.histories and self.alternatives.record is not None:
            doors.append(("comparison", translate("Documented history"), "history"))
        return doors

    def next_player(self) -> str:
        """Return the next player at this screen, or "" in a game for one."""
        people = self.game.seats.people
        return people[(people.index(self.state) + 1) % len(people)] if len(people) > 1 else ""

    def other_seat(self) -> str:
        """Return another seat of the same start, or ""."""
        return next((code for code in (self.mark.seats if self.mark is not None else ()) if code != self.state), "")

    def next_start(self) -> str:
        """Return the scenario's next bookmark, or ""."""
        marks = [name for name in self.game.scenario.bookmarks if name != FIRST_DAY]
        here = self.cabinet.bookmark if self.cabinet is not None else ""
        return marks[(marks.index(here) + 1) % len(marks)] if here in marks and len(marks) > 1 else ""

    def buttons(self, ui: Ui, box: Box) -> None:
        """Draw as many navigation buttons as fit."""
        x = box.x
        read = translate("Read your history")
        article = Box(0, box.y, ui.text_width(read, 17, "bold") + 66, box.h)
        article = article._replace(x=box.right - 192 - article.w)
        for place, (id, words, icon) in enumerate(self.doors()):
            wide = ui.text_width(words, 17, "bold") + 66
            if x + wide > article.x - 10:
                break
            spot, is_first = Box(x, box.y, wide, box.h), place == 0
            if button(ui, f"epilogue.{id}", spot, words, icon, primary=is_first, default=is_first, size=17):
                self.go(id)
            x += wide + 12
        if button(ui, "epilogue.article", article, read, "book-open", primary=True, size=17):
            self.open_article()
        if button(ui, "epilogue.menu", Box(box.right - 180, box.y, 180, box.h), translate("Main menu"), "home", size=17):
            self.home("", "")

    def go(self, id: str) -> None:
        """Carry out the action of the button `id`."""
        if id == "back":
            self.app.pop()
        elif id == "seat":
            self.home(self.game.setup.bookmark, self.other_seat())
        elif id == "next":
            self.home(self.next_start(), "")
        elif id == "other":
            self.app.replace(Epilogue(self.app, self.game, self.next_player(), self.is_over_ending))
        elif id in ("tree", "comparison"):
            self.return_to_game()
            view = getattr(self.app.top, "view", None)
            if view is not None:
                view.open(id)
        else:
            self.save_screenshot()

    def home(self, bookmark: str, seat: str) -> None:
        """Go to the opening screen with a bookmark and state preselected."""
        from sim.gui.screens.flow.main_menu import OpeningScreen

        world = {"world": self.game.setup.scenario} if bookmark else {}
        self.app.home(OpeningScreen(self.app, bookmark, seat, **world))

    @property
    def is_writing(self) -> bool:
        """Whether the article is being written."""
        return self.writer is not None and self.writer.is_alive()

    def open_article(self) -> None:
        """Write the encyclopedia article beside the saves, and show it in the browser."""
        if self.is_writing:
            return
        # The game is read here, because the player may go on with it while the page is written.
        timeline, setup = timeline_of_game(self.game), self.game.setup
        name = f"article-4-{setup.bookmark or self.game.scenario.id}-{setup.seed}-{self.game.today}.html"

        def write() -> None:
            try:
                path = save_folder() / name
                write_article(timeline, path, self.app.settings.language)
            except OSError as error:
                self.told = translate("The article could not be saved: {reason}", reason=error)
                return
            self.told = translate("Saved as {file}", file=path)
            if not self.app.headless:
                webbrowser.open(path.resolve().as_uri())

        self.told = translate("Writing the article …")
        self.writer = start_background_thread(write, "article")

    def save_screenshot(self) -> None:
        """Save a screenshot in the save folder."""
        path = save_folder() / f"article-4-{self.game.setup.bookmark or self.game.scenario.id}-{self.game.today}.png"
        try:
            save_picture(self.app.surface, path)
            self.told = translate("Saved as {file}", file=path)
        except (pygame.error, OSError) as error:
            self.told = str(error)
