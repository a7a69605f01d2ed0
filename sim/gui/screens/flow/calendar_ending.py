"""The ending of a game with a calendar: the three outcomes, the score beside what was to be expected, and the allies."""

from typing import TYPE_CHECKING

from sim.game.core.goals import Goal
from sim.game.review.calendar_review import CalendarResult, CalendarReview, Expectation
from sim.game.session import Game
from sim.game.view.situation import goal_text
from sim.gui.background import start_background_thread
from sim.gui.date_format import format_day
from sim.gui.game_reader import GameQueries
from sim.gui.i18n import translate
from sim.gui.illustration_choice import bookmark_scene
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import NIGHT, draw_night, draw_scene
from sim.gui.kit.theme import Colour
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import bar, button, explain
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.screens.flow.briefing import Briefing
from sim.gui.screens.flow.calendar_ending_allies import draw_allies
from sim.gui.screens.flow.epilogue import WAIT, WHITE, Epilogue
from sim.gui.screens.flow.featured_starts import TUTORIAL, featured_starts, tutorial_start
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.page_zoom import zoom_of
from sim.vocab.number_format import percent

if TYPE_CHECKING:
    from sim.gui.app import App

CHANCE_MARGIN = 2.5
"""The points by which a score may differ from the expected one before the ending attributes it to chance."""
PANELS, BUTTONS, GAP = 164.0, 46.0, 12.0
"""The heights of the row of outcomes and of the buttons, and the gap between all parts."""


def headline_of(game: Game, result: CalendarResult) -> tuple[str, str]:
    """Return the headline and its text: the scenario's named ending, and what a loss of office has cost."""
    if result.is_forfeited:
        return translate("Out of office"), translate("You lost office before the crisis, so nothing counts.")
    ending = game.named_ending
    words = [scenario_text(ending.text)] if ending is not None and ending.text else []
    if result.has_fallen:
        words.append(translate("Your government fell in the crisis: office counts 0, and the other two as they stand."))
    return scenario_text(ending.title) if ending is not None else translate("The history you made"), " ".join(words)


def luck_words(score: float, expected: float) -> str:
    """Say how the crisis went, compared with what was to be expected on its morning."""
    if abs(score - expected) < CHANCE_MARGIN:
        return translate("The crisis went as expected.")
    return translate("The crisis went better than expected." if score > expected else "The crisis went worse than expected.")


class CalendarEnding:
    """The last screen of a game whose player followed a calendar."""

    def __init__(self, app: "App", game: Game, seat: str) -> None:
        """Show a game that is over, for its `graded_seat`."""
        self.app, self.game, self.seat, self.queries = app, game, seat, GameQueries(app, game)
        self.review = CalendarReview(game, seat)
        self.headline = headline_of(game, self.review.yours)
        self.expected: Expectation | None = None
        self.ministers: CalendarResult | None = None
        self.ministers_expected: Expectation | None = None
        self.error = ""
        self.thread = start_background_thread(self._compare, "calendar review")

    def _compare(self) -> None:
        try:
            self.expected = self.review.expectation()
            self.ministers, self.ministers_expected = self.review.without_you() or (None, None)
        except (ValueError, RuntimeError) as error:
            self.error = str(error)

    def wait(self) -> None:
        """Wait for the comparisons."""
        self.thread.join()

    def close(self) -> None:
        """Do nothing: the comparisons work on a copy, and end by themselves."""

    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        k = zoom_of(ui)
        screen, is_comparing = ui.screen, self.thread.is_alive()
        if is_comparing:
            ui.beat(WAIT)
        draw_night(ui)
        wide = min(1300 * k, screen.w - 48 * k)
        head = Box(0, 0, screen.w, max(150 * k, screen.h - 570 * k))
        draw_scene(ui, bookmark_scene(self.game.scenario, self.game.setup.bookmark, self.seat), head, 0, 0.62, NIGHT, 0.5)
        row = Box((screen.w - wide) / 2, head.bottom + 4 * k, wide, PANELS * k)
        self.draw_title(ui, row._replace(y=head.bottom - 142 * k, h=142 * k))
        score = row._replace(x=row.right - wide * 0.34, w=wide * 0.34)
        goals = self.review.yours.goals
        for goal, part in zip(goals, row._replace(w=score.x - GAP - row.x).columns(len(goals), GAP), strict=True):
            self.draw_outcome(ui, goal, part)
        self.draw_score(ui, score, is_comparing)
        buttons = Box(row.x, screen.h - (BUTTONS + 16) * k, wide, BUTTONS * k)
        draw_allies(ui, self.queries, self.review, Box(row.x, row.bottom + GAP, wide, buttons.y - row.bottom - 2 * GAP))
        self.draw_buttons(ui, buttons)
        if ui.take("escape"):
            self.app.pop()

    def draw_title(self, ui: Ui, box: Box) -> None:
        """Draw the seat, the date and the named ending."""
        k = zoom_of(ui)
        c, (headline, words) = ui.colours, self.headline
        who = f"{self.queries.state_name(self.seat)} · {format_day(self.game.today)}"
        ui.text(box.x, box.y + 6 * k, who.upper(), 15 * k, c.gold, "medium", spacing=1.6, most=box.w)
        size = ui.fitting(headline, 46 * k, box.w, "bold", 24 * k)
        ui.text(box.x + 2, box.y + 28 * k, headline, size, NIGHT, "bold", most=box.w)
        ui.text(box.x, box.y + 26 * k, headline, size, WHITE, "bold", most=box.w)
        ui.paragraph(Box(box.x, box.y + 90 * k, box.w, 50 * k), words, 18 * k, c.text)

    def draw_outcome(self, ui: Ui, goal: Goal, box: Box) -> None:
        """Draw one outcome, and below it what the ministers alone would have reached."""
        k = zoom_of(ui)
        c, names, inner = ui.colours, self.game.names, box.inset(16 * k, 12 * k)
        colours: dict[str, Colour] = {"security": c.good, "office": c.gold, "independence": c.blue}
        title, points = goal_text(names, goal, goal.title), f"{100 * goal.value:.0f}"
        ui.panel(box, 8)
        ui.hit(f"ending.{goal.name}", box, text=f"{title}: {points}", group="ending.outcomes")
        ui.focus_ring(f"ending.{goal.name}", box, 8)
        room = inner.w - 8 * k - ui.text(inner.right, inner.y - 6 * k, points, 34 * k, WHITE, "bold", "right")
        ui.text(inner.x, inner.y + 8 * k, title, ui.fitting(title, 19 * k, room, "medium"), c.text, "medium", most=room)
        bar(ui, Box(inner.x, inner.y + 42 * k, inner.w, 8 * k), goal.value, colours[goal.name])
        if self.ministers is not None:
            value = next(one.value for one in self.ministers.goals if one.name == goal.name)
            without = translate("Without you: {n}", n=f"{100 * value:.0f}")
            bar(ui, Box(inner.x, inner.y + 54 * k, inner.w, 4 * k), value, c.third)
            ui.text(inner.x, inner.y + 62 * k, without, 15 * k, c.second, most=inner.w)
        if not self.review.yours.is_forfeited and (closing := goal.won if goal.is_won else goal.lost) is not None:
            ui.paragraph(Box(inner.x, inner.y + 88 * k, inner.w, 56 * k), goal_text(names, goal, closing), 14 * k, c.text)

    def draw_score(self, ui: Ui, box: Box, is_comparing: bool) -> None:
        """Draw the score, the expected score and the chance of troops, with and without the player."""
        k = zoom_of(ui)
        c, inner, yours = ui.colours, box.inset(16 * k, 10 * k), self.review.yours
        ui.panel(box, 8, line=c.gold)
        rows = (translate("Score"), translate("Expected before the last vote"), translate("Chance of allied troops"))
        tops, room = (inner.y + 30 * k, inner.y + 66 * k, inner.y + 90 * k), inner.w - 150 * k
        for label, y, size in zip(rows, tops, (21 * k, 15 * k, 15 * k), strict=True):
            ui.text(inner.x, y, label, ui.fitting(label, size, room, "medium"), c.text, "medium", most=room)
        columns = [(translate("You"), yours, self.expected, inner.right - 100 * k, WHITE)]
        if self.ministers is not None:
            columns.append((translate("Without you"), self.ministers, self.ministers_expected, inner.right, c.second))
        for title, result, expected, x, colour in columns:
            ui.text(x, inner.y, title, 14 * k, c.second, align="right")
            ui.text(x, inner.y + 17 * k, f"{result.score:.0f}", 34 * k, colour, "bold", "right")
            cells = (f"{expected.outcomes.score:.0f}", percent(expected.troops)) if expected is not None else ("–", "–")
            for cell, y in zip(cells, tops[1:], strict=True):
                ui.text(x, y - 1, cell, 17 * k, colour, "medium", "right")
        note = self.note(is_comparing)
        ui.text(inner.x, inner.y + 120 * k, note, ui.fitting(note, 15 * k, inner.w), c.gold, most=inner.w)
        meaning = translate(
            "The score is the mean of the three outcomes. The last vote and the fight are partly chance, so the expected score "
            "says more about your play. Without you, your ministers make no pledges and table nothing."
        )
        explain(ui, "ending.score", box, lambda: Tip(translate("Score"), note=meaning))

    def note(self, is_comparing: bool) -> str:
        """Return the line below the scores."""
        if is_comparing:
            return translate("Replaying with your ministers alone …")
        if self.error or self.expected is None:
            return self.error
        return luck_words(self.review.yours.score, self.expected.outcomes.score)

    def play_again(self) -> None:
        """Go to the briefing of the same start, or to free play if it has none."""
        setup = self.game.setup
        starts = (*featured_starts(), tutorial_start())
        start = next((one for one in starts if (one.world.id, one.bookmark) == (setup.scenario, setup.bookmark)), None)
        if start is None:
            self.app.home(OpeningScreen(self.app, setup.bookmark, self.seat, setup.scenario))
        else:
            self.app.home(OpeningScreen(self.app))
            self.app.push(Briefing(self.app, start))

    def draw_buttons(self, ui: Ui, box: Box) -> None:
        """Draw the ways on: another game, the full comparison of histories, and the main menu."""
        k = zoom_of(ui)
        again, history, _, menu = box.columns(4, GAP)
        leads = self.game.setup.scenario != TUTORIAL  # after the tutorial, the featured starts come next
        if button(ui, "ending.again", again, translate("Play again"), "play", primary=leads, default=leads, size=17 * k):
            self.play_again()
        if button(ui, "ending.history", history, translate("What else you changed"), "git-branch", size=17 * k):
            self.app.replace(Epilogue(self.app, self.game, self.seat))
        words = translate("Main menu") if leads else translate("Choose a full game")
        if button(ui, "ending.menu", menu, words, "home", primary=not leads, default=not leads, size=17 * k):
            self.app.home(OpeningScreen(self.app))
