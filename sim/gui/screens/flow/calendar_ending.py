"""The ending of a game with a calendar: its name, the score, the three outcomes, the allies, and the next game."""

import secrets
from functools import partial
from typing import TYPE_CHECKING

from sim.game.core.goals import Goal
from sim.game.review.calendar_review import CalendarResult, CalendarReview, Expectation, WithoutYou
from sim.game.review.crisis_account import account_of
from sim.game.session import Game
from sim.game.turns.copies import restarted
from sim.game.view.calendar_records import ENOUGH
from sim.game.view.situation import goal_text
from sim.gui.background import give_way, start_background_thread
from sim.gui.date_format import format_day
from sim.gui.game_reader import GameQueries
from sim.gui.i18n import translate, translate_plural
from sim.gui.illustration_choice import bookmark_scene
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import NIGHT, draw_night, draw_scene
from sim.gui.kit.theme import Colour
from sim.gui.kit.tooltips import Tip
from sim.gui.kit.widgets import bar, button, explain
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.screens.flow.briefing import Briefing
from sim.gui.screens.flow.calendar_ending_allies import allies_height, draw_allies
from sim.gui.screens.flow.calendar_ending_score import chance_words, draw_score, score_steps, skill_words
from sim.gui.screens.flow.epilogue import WAIT, WHITE, Epilogue
from sim.gui.screens.flow.featured_starts import TUTORIAL, tutorial_start
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.page_zoom import zoom_of
from sim.gui.screens.flow.records import record_with
from sim.gui.screens.flow.routes import game_screen
from sim.gui.screens.war.account import AccountPage

if TYPE_CHECKING:
    from sim.gui.app import App

PANELS, BUTTONS, GAP = 192.0, 46.0, 12.0
"""The heights of the row of outcomes and of the buttons, and the gap between all parts."""
LISTED = 8
"""The most lines that the list of endings has room for. If there are more endings, the last line counts the rest."""


def headline_of(game: Game, result: CalendarResult) -> tuple[str, str]:
    """Return the headline and its text: the scenario's named ending, and what a loss of office has cost."""
    if result.is_forfeited:
        return translate("Out of office"), translate("You lost office before the crisis, so nothing counts.")
    ending = game.named_ending
    words = [scenario_text(ending.text)] if ending is not None and ending.text else []
    if result.has_fallen:
        words.append(translate("Your government fell in the crisis: office counts 0. The other two still count."))
    return scenario_text(ending.title) if ending is not None else translate("The history you made"), " ".join(words)


class CalendarEnding:
    """The last screen of a game whose player followed a calendar."""

    def __init__(self, app: "App", game: Game, seat: str) -> None:
        """Show a game that is over, for its `graded_seat`."""
        self.app, self.game, self.seat, self.queries = app, game, seat, GameQueries(app, game)
        self.review = CalendarReview(game, seat)
        self.headline = headline_of(game, self.review.yours)
        self.record = record_with(app.settings, game, seat)
        self.reached = ending.name if (ending := game.named_ending) is not None else ""
        account = account_of(game, seat)
        self.account = AccountPage(game, seat, account, self.review.yours) if account is not None else None
        self.shows_account = False
        self.expected: Expectation | None = None
        self.ministers: WithoutYou | None = None
        """The ministers' games, once all are played, so that no figure changes while it is read."""
        self.error, self.is_closed = "", False
        self.thread = start_background_thread(self._compare, "forecast of the ending")

    def _compare(self) -> None:
        try:
            self.expected = self.review.expectation()
            latest = None
            for tally in self.review.without_you():
                latest = tally
                if self.is_closed:
                    return
                give_way()
            self.ministers = latest
        except (ValueError, RuntimeError) as error:
            self.ministers, self.error = None, str(error)

    def begin_with_account(self) -> None:
        """Show how the fight ended first, if there was one."""
        if self.account is not None:
            self.shows_account = True
            self.app.ui.sounds.append("held" if self.account.outcomes.security >= ENOUGH else "lost")

    def wait(self) -> None:
        """Wait for the comparisons."""
        self.thread.join()

    def close(self) -> None:
        """Stop the comparisons after their current game."""
        self.is_closed = True

    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        k = zoom_of(ui)
        screen, is_comparing = ui.screen, self.thread.is_alive()
        if is_comparing:
            ui.beat(WAIT)
        if self.account is not None and self.shows_account:
            if self.account.draw(ui, self.expected):
                self.turn_page(ui)
            return
        draw_night(ui)
        wide = min(1300 * k, screen.w - 48 * k)
        below = (PANELS + BUTTONS + 20) * k + 2 * GAP + allies_height(ui, self.review, wide)
        head = Box(0, 0, screen.w, max(166 * k, screen.h - below))
        draw_scene(ui, bookmark_scene(self.game.scenario, self.game.setup.bookmark, self.seat), head, 0, 0.62, NIGHT, 0.5)
        row = Box((screen.w - wide) / 2, head.bottom + 4 * k, wide, PANELS * k)
        endings = Box(row.right - 300 * k, row.y - GAP - 156 * k, 300 * k, 156 * k)
        score, goals = row._replace(w=wide * 0.46), self.review.yours.goals
        outcomes = row._replace(x=score.right + GAP, w=wide - score.w - GAP).columns(len(goals), GAP)
        buttons = Box(row.x, screen.h - (BUTTONS + 16) * k, wide, BUTTONS * k)
        allies = Box(row.x, row.bottom + GAP, wide, buttons.y - row.bottom - 2 * GAP)
        parts = [
            partial(self.draw_title, ui, Box(row.x, head.bottom - 150 * k, endings.x - row.x - 2 * GAP, 150 * k)),
            partial(self.draw_endings, ui, endings),
            partial(draw_score, ui, score, score_steps(self.review, self.expected, self.ministers), self.verdict(is_comparing)),
            *(partial(self.draw_outcome, ui, goal, part) for goal, part in zip(goals, outcomes, strict=True)),
            partial(draw_allies, ui, self.queries, self.review, allies),
            partial(self.draw_buttons, ui, buttons),
        ]
        for draw in parts[: ui.unfold("ending", 1 + len(parts)) - 1]:  # the picture has the first frame to itself
            draw()
        if ui.take("escape") and self.account is not None:
            self.turn_page(ui)

    def turn_page(self, ui: Ui) -> None:
        """Go from the account of the fight to the ending, or back."""
        self.shows_account, ui.focus = not self.shows_account, None
        self.app.fresh()

    def draw_title(self, ui: Ui, box: Box) -> None:
        """Draw the seat, the date and the named ending."""
        k = zoom_of(ui)
        c, (headline, words) = ui.colours, self.headline
        who = f"{self.queries.state_name(self.seat)} · {format_day(self.game.today)}"
        ui.text(box.x, box.y + 6 * k, who.upper(), 15 * k, c.gold, "medium", spacing=1.6, most=box.w)
        size = ui.fitting(headline, 54 * k, box.w, "bold", 24 * k)
        ui.text(box.x + 2, box.y + 28 * k, headline, size, NIGHT, "bold", most=box.w)
        ui.text(box.x, box.y + 26 * k, headline, size, WHITE, "bold", most=box.w)
        ui.paragraph(Box(box.x, box.y + 98 * k, box.w, 50 * k), words, 18 * k, c.text)

    def draw_endings(self, ui: Ui, box: Box) -> None:
        """Draw the best score, and the start's named endings: this one, those found before, and those still to be found."""
        k = zoom_of(ui)
        c, inner, endings = ui.colours, box.inset(14 * k, 7 * k), self.game.scenario.endings
        found = [name for name in endings if name in self.record.endings]
        ui.panel(box, 8)
        best = translate("Best score: {n}", n=f"{self.record.best:.0f}")
        is_best = 0 < self.review.yours.score >= self.record.best
        room = inner.w - ui.text(inner.right, inner.y, best, 14 * k, c.gold if is_best else c.second, "medium", "right") - 8 * k
        count = translate("Endings: {n} of {all}", n=len(found), all=len(endings)) if endings else ""
        ui.text(inner.x, inner.y, count, ui.fitting(count, 14 * k, room, "bold"), c.text, "bold", most=room)
        kept = sorted(endings, key=lambda name: (name != self.reached, name in found))
        kept = kept if len(kept) <= LISTED else kept[: LISTED - 1]
        step = min(23 * k, (inner.h - 20 * k) / max(1, min(LISTED, len(endings))))
        if rest := len(endings) - len(kept):
            more = translate_plural("{n} more", "{n} more", rest)
            ui.text(inner.x + 22 * k, inner.y + 19 * k + len(kept) * step, more, 14 * k, c.second)
        for index, name in enumerate(name for name in endings if name in kept):
            line, id = Box(inner.x, inner.y + 19 * k + index * step, inner.w, step), f"ending.named.{name}"
            icon, colour, state = "lock", c.second, translate("Still to be found")
            if name == self.reached:
                icon, colour, state = "star", c.gold, translate("This game's ending")
            elif name in found:
                icon, colour, state = "check", c.good, translate("Found in an earlier game")
            title = scenario_text(endings[name].title)
            ui.hit(id, line, text=f"{title}: {state}", group="ending.named")
            ui.focus_ring(id, line, 4)
            explain(ui, id, line, partial(Tip, title, state, note=scenario_text(endings[name].text) if name in found else ""))
            ui.icon(icon, line.x, line.y + 3 * k, 14 * k, colour)
            room = line.w - 22 * k
            ui.text(line.x + 22 * k, line.y, title, ui.fitting(title, 14 * k, room), colour, most=room)

    def draw_outcome(self, ui: Ui, goal: Goal, box: Box) -> None:
        """Draw one outcome, and below it what the ministers alone reach on average."""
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
            value = getattr(self.ministers.outcomes, goal.name) / 100
            without = translate("Without you: {n}", n=f"{100 * value:.0f}")
            bar(ui, Box(inner.x, inner.y + 54 * k, inner.w, 4 * k), value, c.third)
            ui.text(inner.x, inner.y + 62 * k, without, 15 * k, c.second, most=inner.w)
        if not self.review.yours.is_forfeited and (closing := goal.won if goal.is_won else goal.lost) is not None:
            ui.paragraph(Box(inner.x, inner.y + 88 * k, inner.w, 86 * k), goal_text(names, goal, closing), 16 * k, c.text)

    def verdict(self, is_comparing: bool) -> str:
        """Return the line below the scores."""
        if is_comparing:
            return translate("Replaying with your ministers alone …")
        if self.error or self.expected is None:
            return self.error
        expected = self.expected.outcomes.score
        skill = [skill_words(expected, self.ministers)] if self.ministers is not None else []
        return " ".join([*skill, chance_words(self.review.yours.score, expected)])

    def play_again(self, seed: int) -> None:
        """Begin the same start with a seed."""
        app, game = self.app, self.game
        app.home(OpeningScreen(app))
        mark = game.scenario.bookmarks.get(game.setup.bookmark)
        app.push(Loading(app, partial(restarted, game, seed), partial(game_screen, app), mark))

    def draw_buttons(self, ui: Ui, box: Box) -> None:
        """Draw the ways on: another game, the full comparison of histories, and the main menu."""
        size = 17 * zoom_of(ui)
        first = box._replace(w=box.w * 0.36)
        second, history, menu = box._replace(x=first.right + GAP, w=box.w - first.w - GAP).columns(3, GAP)
        is_tutorial = self.game.setup.scenario == TUTORIAL  # the featured starts come next
        if is_tutorial:
            if button(ui, "ending.again", first, translate("Play again"), "rotate-ccw", size=size):
                self.app.home(OpeningScreen(self.app))
                self.app.push(Briefing(self.app, tutorial_start()))
        else:
            self.draw_next_games(ui, first, second, size)
        if button(ui, "ending.history", history, translate("What else you changed"), "git-branch", size=size):
            self.app.push(Epilogue(self.app, self.game, self.seat, is_over_ending=True))
        words = translate("Choose a full game") if is_tutorial else translate("Main menu")
        if button(ui, "ending.menu", menu, words, "home", primary=is_tutorial, default=is_tutorial, size=size):
            self.app.home(OpeningScreen(self.app))

    def draw_next_games(self, ui: Ui, first: Box, second: Box, size: float) -> None:
        """Draw the buttons for a game with another seed, and for one with the same."""
        words, note = (
            translate("Play a new deal"),
            translate("The same start with a new seed: other moods among the allies, and other chance events."),
        )
        tell = partial(Tip, words, note=note)
        if left := len(self.game.scenario.endings.keys() - set(self.record.endings)):
            words = translate_plural("Play a new deal: {n} ending to find", "Play a new deal: {n} endings to find", left)
        if button(ui, "ending.again", first, words, "shuffle", primary=True, default=True, tell=tell, size=size):
            self.play_again(secrets.randbelow(10**9))
        words, note = (
            translate("Same allies again"),
            translate("The same seed, so the same opening and chance events. Only your choices differ."),
        )
        if button(ui, "ending.same", second, words, "rotate-ccw", tell=partial(Tip, words, note=note), size=size):
            self.play_again(self.game.setup.seed)
