"""The ending of a game with one player, in the council scene: its name, the allies, the score and the next game."""

import secrets
from functools import partial
from typing import TYPE_CHECKING

from sim.game.core.goals import Goal
from sim.game.review.alternatives import Alternatives
from sim.game.review.calendar_review import CalendarReview, graded_seat
from sim.game.session import Game
from sim.game.turns.copies import restarted
from sim.game.view.situation import goal_text
from sim.gui.background import start_background_thread
from sim.gui.i18n import translate
from sim.gui.illustration_choice import bookmark_scene
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import button
from sim.gui.screens.flow.briefing import Briefing
from sim.gui.screens.flow.ending_briefs import calendar_brief, campaign_brief
from sim.gui.screens.flow.ending_scores import Comparison, compare_calendar, compare_campaign, draw_step, own_step
from sim.gui.screens.flow.epilogue import WAIT, Epilogue
from sim.gui.screens.flow.featured_starts import TUTORIAL, tutorial_start
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.routes import game_screen
from sim.gui.screens.play.answers import GAP
from sim.gui.screens.play.header import Gauge, draw_player, header_of
from sim.gui.screens.play.prompts import stage_of
from sim.gui.screens.play.screen import FOOT, MOST_TILES, foot_of
from sim.gui.screens.scene.controls import Control, draw_corner, draw_row, width_of
from sim.gui.screens.scene.drawing import CouncilScene, Moment
from sim.gui.screens.scene.text import LEAST_TEXT, draw_text, size_within

if TYPE_CHECKING:
    from sim.gui.app import App


class Ending:
    """The last screen of a game with one player who had goals.

    Attributes:
        review: That of its calendar, if it had one.
        comparison: The other scores, or None while a thread computes them.
    """

    fills_window = True

    def __init__(self, app: "App", game: Game, seat: str) -> None:
        """Show a game that is over."""
        self.app, self.game, self.seat, self.scene = app, game, seat, CouncilScene(app.waits_for_queries)
        self.review = CalendarReview(game, seat) if graded_seat(game) else None
        self.header, self.is_closed = header_of(game, seat), False
        if self.review is None:
            brief, compare = campaign_brief(game, seat), partial(compare_campaign, Alternatives(game), seat)
        else:
            brief = calendar_brief(game, self.review, app.settings)
            compare = partial(compare_calendar, self.review, lambda: not self.is_closed)
            self.header = self.header._replace(gauges=tuple(map(self._gauge_of, self.review.yours.goals)))
        stage = stage_of(game, seat, brief, app.ui.theme.palette_name)
        picture = bookmark_scene(game.scenario, game.setup.bookmark, seat) if game.setup.bookmark else stage.card.picture
        self.stage = stage._replace(card=stage.card._replace(picture=brief.picture or picture))
        self.own = own_step(game.score(seat), self.review is not None)
        self.comparison: Comparison | None = None
        self.thread = start_background_thread(partial(self._compare, compare), "forecast of the ending")

    def _gauge_of(self, goal: Goal) -> Gauge:
        """Return an outcome as it counts in the score, which a loss of office changes."""
        names, closing = self.game.names, goal.won if goal.is_won else goal.lost
        note = "" if closing is None or (self.review and self.review.yours.is_forfeited) else goal_text(names, goal, closing)
        return Gauge(goal.name, goal_text(names, goal, goal.title), f"{100 * goal.value:.0f}", 100 * goal.value, note)

    def _compare(self, compare: "partial[Comparison]") -> None:
        try:
            self.comparison = compare()
        except (ValueError, RuntimeError) as error:
            self.comparison = Comparison((), str(error))

    def wait(self) -> None:
        """Wait for the comparison."""
        self.thread.join()

    def close(self) -> None:
        """Stop the map's thread, and the comparison after its current game."""
        self.is_closed = True
        self.scene.close()

    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        if self.comparison is None:
            ui.beat(WAIT)
        others, verdict = self.comparison or Comparison((), translate("Replaying the game without you …"))
        self.scene.draw(ui, self.stage, Moment(1), FOOT)
        draw_player(ui, self.header, self.game.day)
        draw_corner(ui, "ending", [Control("menu", "", "house", self._go_home, "", translate("Main menu"))])
        heading, row = foot_of(ui)
        onward, *controls = self._controls()
        draw_row(ui, "ending", heading, (), controls, is_quiet=True)
        room = heading._replace(w=heading.w - width_of(ui, *controls))
        draw_text(ui, room, verdict, size_within(ui, verdict, room.w, 1, 20.0, "bold", least=LEAST_TEXT), ui.colours.gold, "bold")
        *cells, last = row.columns(MOST_TILES, GAP)
        steps = (*others, self.own)
        for step, before, cell in zip(steps, (None, *others), cells[-len(steps) :], strict=True):
            draw_step(ui, cell, step, before)
        if button(ui, f"ending.{onward.id}", last, onward.label, onward.icon, primary=True, default=True, size=18):
            onward.act()
        elif ui.take("escape"):
            self.app.pop()

    def _controls(self) -> list[Control]:
        """Return the ways on, the likeliest first."""
        epilogue = partial(Epilogue, self.app, self.game, self.seat, is_over_ending=True)
        history = Control("history", translate("What you changed"), "git-branch", lambda: self.app.push(epilogue()), "")
        if self.game.setup.scenario == TUTORIAL:
            again = Control("again", translate("Play again"), "rotate-ccw", self._repeat_tutorial, "")
            return [Control("onward", translate("Choose a full game"), "arrow-right", self._go_home, ""), again]
        if not self.game.setup.bookmark:  # such as a seat that was taken in a watched history
            return [Control("onward", translate("Main menu"), "house", self._go_home, ""), history]
        hint = translate("The same seed, so the same opening and chance events. Only your choices differ.")
        same = Control("same", translate("Same allies again"), "rotate-ccw", partial(self._play, self.game.setup.seed), "", hint)
        new = Control("again", translate("Play a new game"), "shuffle", lambda: self._play(secrets.randbelow(10**9)), "")
        return [new, same, history]

    def _go_home(self) -> None:
        self.app.home(OpeningScreen(self.app))

    def _repeat_tutorial(self) -> None:
        self._go_home()
        self.app.push(Briefing(self.app, tutorial_start()))

    def _play(self, seed: int) -> None:
        app, game = self.app, self.game
        self._go_home()
        mark = game.scenario.bookmarks.get(game.setup.bookmark)
        app.push(Loading(app, partial(restarted, game, seed), partial(game_screen, app), mark))
