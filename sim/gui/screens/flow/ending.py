"""The result of any game, in the council scene: a loss of office, the score, what the players changed, and the ways on."""

import secrets
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from threading import Thread
from typing import TYPE_CHECKING, Literal

from sim.game.briefs.records import Caption, Effect
from sim.game.core.bookmarks import CAMPAIGN
from sim.game.core.goals import Goal
from sim.game.review.alternatives import GOAL, Alternatives, DecisionPoint, play_on_from, play_on_from_deal
from sim.game.review.calendar_review import CalendarReview, graded_seat
from sim.game.session import Game
from sim.game.storage.copies import copy_of, restarted
from sim.game.storage.replay_after_edit import replay_in_current_scenario
from sim.game.view.situation import goal_text
from sim.gui.background import start_background_thread
from sim.gui.game_reader import GameQueries
from sim.gui.i18n import translate
from sim.gui.illustration_choice import bookmark_scene
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.widgets import button
from sim.gui.screens.common.card_text import scenario_text
from sim.gui.screens.flow.briefing import Briefing
from sim.gui.screens.flow.charter_ending import CharterEnding, campaign_finished_by
from sim.gui.screens.flow.ending_briefs import calendar_brief, campaign_brief
from sim.gui.screens.flow.ending_changes import ICONS, Change, change_card, changes_of
from sim.gui.screens.flow.ending_fall import fall_stage, turning_points
from sim.gui.screens.flow.ending_files import EndingFiles
from sim.gui.screens.flow.ending_scores import Comparison, compare_calendar, compare_campaign, draw_step, own_step
from sim.gui.screens.flow.error_screens import FailureScreen
from sim.gui.screens.flow.featured_starts import TUTORIAL, tutorial_start
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.routes import game_screen
from sim.gui.screens.play.answers import GAP, Tile, draw_tiles, words_drawn
from sim.gui.screens.play.header import Gauge, Header, draw_player, header_of
from sim.gui.screens.play.prompts import stage_of
from sim.gui.screens.play.question_view import FOOT, MOST_TILES, foot_of
from sim.gui.screens.play.screen import UNREAD
from sim.gui.screens.scene.controls import Control, draw_corner, draw_row, width_of
from sim.gui.screens.scene.drawing import CouncilScene, Moment
from sim.gui.screens.scene.stage import Block, Stage
from sim.gui.screens.scene.text import draw_text, size_within
from sim.narration.facts import Key

if TYPE_CHECKING:
    from sim.gui.app import App


Page = Literal["fall", "score", "changes"]
WAIT = 0.1
"""Seconds between checks for the results of a thread."""
TILES = MOST_TILES - 1
"""The tiles beside the main button."""


class Ending:
    """The last screen of a game. It can also be opened earlier, for the history so far.

    Attributes:
        seat: The player's state, or "" for a spectator.
        review: That of the player's finished calendar, if there is one.
        comparison, changes: The other scores and the other results, or None until a thread has computed them.
        causes: The decision behind each change that has been traced.
        chosen: The index of the change that is shown.
    """

    fills_window = True

    def __init__(self, app: "App", game: Game, seat: str = "", page: Page = "score") -> None:
        """Show a game to the player of `seat`, by default the one at the screen."""
        self.app, self.game, self.scene = app, game, CouncilScene(app.waits_for_queries)
        self.seat = seat = seat or graded_seat(game) or game.at_table or next(iter(game.seats.people), "")
        self.queries, self.files, self.alternatives = GameQueries(app, game), EndingFiles(app, game), Alternatives(game)
        self.review = CalendarReview(game, seat) if seat and seat == graded_seat(game) and game.is_over else None
        self.goals = game.goals(seat) if seat else ()
        self.header, self.stage = self._header(), self._stage()
        cabinet = game.cabinets.get(seat)
        fall = cabinet.ledger.fallen if cabinet and not game.is_calendar_over else None  # nobody takes over a closed calendar
        self.fall = fall_stage(self.stage, cabinet, fall) if cabinet and fall else None
        self.missteps = turning_points(cabinet, fall) if cabinet and fall else []
        self.comparison: Comparison | None = None
        self.changes: list[Change] | None = None
        self.causes: dict[Key, DecisionPoint | None] = {}
        self.chosen, self.fault, self.is_closed = 0, "", False
        self.threads: dict[Callable[[], None], Thread] = {}
        self.turn_to(page)
        if game.is_over or page == "fall":
            app.ui.ignore_input(UNREAD, FOOT)

    def _header(self) -> Header:
        if not self.seat:
            return Header(translate("Spectator"), "", ())
        header = header_of(self.game, self.seat)
        if self.review is None:
            return header._replace(gauges=tuple(gauge for gauge in header.gauges if gauge.marks))
        return header._replace(gauges=tuple(map(self._gauge_of, self.goals)))

    def _gauge_of(self, goal: Goal) -> Gauge:
        """Return an outcome as it counts in the score, which a loss of office changes."""
        names, closing = self.game.names, goal.won if goal.is_won else goal.lost
        note = "" if closing is None or (self.review and self.review.yours.is_forfeited) else goal_text(names, goal, closing)
        return Gauge(goal.name, goal_text(names, goal, goal.title), f"{100 * goal.value:.0f}", 100 * goal.value, note)

    def _stage(self) -> Stage:
        game, seat, setup = self.game, self.seat, self.game.setup
        brief = calendar_brief(game, self.review, self.app.settings) if self.review else campaign_brief(game, seat)
        picture = brief.picture or (bookmark_scene(game.scenario, setup.bookmark, seat) if setup.bookmark and seat else "")
        kicker = f"{brief.kicker} · {translate('Seed')} {setup.seed}"
        return stage_of(game, seat or None, brief._replace(kicker=kicker, picture=picture), self.app.ui.theme.palette_name)

    def turn_to(self, page: Page, chosen: int = 0) -> None:
        """Show a page, and begin the simulations that it needs."""
        self.page, self.chosen, self.files.status = page, chosen, ""
        work = self._compare if page == "score" and self.goals else self._trace
        if page != "fall" and work not in self.threads:
            self.threads[work] = start_background_thread(partial(self._attempt, work), "forecast of the ending")

    def _attempt(self, work: Callable[[], None]) -> None:
        try:
            work()
        except (ValueError, RuntimeError) as error:
            self.fault = str(error)

    def _compare(self) -> None:
        if self.review is None:
            self.comparison = compare_campaign(self.alternatives, self.seat)
        else:
            self.comparison = compare_calendar(self.review, lambda: not self.is_closed)

    def _trace(self) -> None:
        if self.review is None and self._compare in self.threads:  # it is simulating the same alternative
            self.threads[self._compare].join()
        self.changes = [*changes_of(self.queries, self.alternatives, self.seat, self.goals)]
        graded = {(GOAL, self.seat, goal.name) for goal in self.goals if goal.entry.score is not None}
        for change in self.changes:
            if not self.is_closed:  # no single decision settles a number of points
                self.causes[change.key] = None if change.key in graded else self.alternatives.cause(change.key)

    @property
    def is_busy(self) -> bool:
        """Whether a thread is still simulating or writing."""
        return self.files.is_writing or any(thread.is_alive() for thread in self.threads.values())

    def wait(self) -> None:
        """Wait for the simulations and the article."""
        for thread in filter(None, (*self.threads.values(), self.files.writer)):
            thread.join()

    def close(self) -> None:
        """Stop the map's thread, and the comparison after its current game."""
        self.is_closed = True
        self.scene.close()

    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        if self.is_busy:
            ui.beat(WAIT)
        if self.page == "changes":
            self._draw_changes(ui)
        elif self.page == "fall" and self.fall is not None:
            self._draw_fall(ui, self.fall)
        else:
            self._draw_score(ui)
        picture = Control("picture", "", "download", self.files.save_screenshot, "", translate("Save a picture"))
        draw_corner(ui, "ending", [picture, Control("menu", "", "house", self._go_home, "", translate("Main menu"))])
        if self.app.top is self and ui.take("escape"):
            if self.page == "changes":
                self.turn_to("score")
            else:
                self.app.pop()

    def _draw_page(self, ui: Ui, stage: Stage, verdict: str, onward: Control, *controls: Control) -> Box:
        """Draw what all pages share, and return the room for tiles."""
        self.scene.draw(ui, stage, Moment(1), FOOT)
        draw_player(ui, self.header if self.page == "score" else self.header._replace(gauges=(), course=()), self.game.day)
        heading, row = foot_of(ui)
        draw_row(ui, "ending", heading, (), controls, is_quiet=True)
        room = heading._replace(w=heading.w - width_of(ui, *controls), h=row.y - heading.y)
        verdict = self.files.status or self.fault or verdict
        draw_text(ui, room, verdict, size_within(ui, verdict, room.w, 1, 20.0, "bold"), ui.colours.gold, "bold")
        last = row.columns(MOST_TILES, GAP)[-1]
        is_harmless = onward.id in ("result", "back")  # Enter may still be meant for the game's last Continue
        if button(ui, f"ending.{onward.id}", last, onward.label, onward.icon, primary=True, default=is_harmless, size=18):
            onward.act()
        return row._replace(w=row.w - last.w - GAP)

    def _draw_fall(self, ui: Ui, stage: Stage) -> None:
        follow = partial(self._resume, self.game.cabinets[self.seat].follow)
        controls = [
            Control("follow", translate("Continue as your successor"), "crown", follow, ""),
            Control("result", translate("The result"), "trophy", partial(self.turn_to, "score"), ""),
        ]
        if not self.game.is_over:
            controls.append(Control("leave", translate("Let the others play on"), "users", self.app.pop, ""))
        verdict = translate("None of your answers to cards weakened your hold on power.")
        row = self._draw_page(ui, stage, translate("Go back to a turning point?") if self.missteps else verdict, *controls)
        if day := draw_tiles(ui, row, self.missteps, str, words_drawn(ui)):
            self._resume(partial(play_on_from_deal, self.game, int(day)))

    def _draw_score(self, ui: Ui) -> None:
        if not self.goals:
            self._draw_change_tiles(ui, self._draw_page(ui, self.stage, self._summary(), *self._ways_on(), *self._other_pages()))
            return
        others, verdict = self.comparison or Comparison((), translate("Replaying the game without you …"))
        row = self._draw_page(ui, self.stage, verdict, *self._ways_on(), *self._other_pages())
        steps = (*others, own_step(self.alternatives.yours.scores[self.seat], self.review is not None))
        for step, before, cell in zip(steps, (None, *others), row.columns(TILES, GAP)[-len(steps) :], strict=True):
            draw_step(ui, cell, step, before)

    def _draw_changes(self, ui: Ui) -> None:
        stage = self.stage.with_stances({seat.state: (seat.stance, "") for seat in self.stage.seats})
        controls = [Control("result", translate("The result"), "arrow-left", partial(self.turn_to, "score"), ""), self._article()]
        if changes := self.changes:
            change = changes[self.chosen]
            card = change_card(self.queries, change, self.causes, stage.card.picture)
            place = translate("{n} of {all}", n=self.chosen + 1, all=len(changes))
            own, *others = (Block(*result) for result in change.results.items())
            card = card._replace(kicker=" · ".join(filter(None, (place, card.kicker))))
            stage = stage._replace(card=card, tally=(own._replace(tone="gold"), *others))
            if (point := self.causes.get(change.key)) is not None:
                rewind = partial(self._resume, partial(play_on_from, self.game, point))
                controls.insert(1, Control("rewind", translate("Play on from here"), "git-branch", rewind, ""))
            firsts = range(0, len(changes), TILES)
            for side, by, hint in (("left", -1, translate("Back")), ("right", 1, translate("More"))) if len(firsts) > 1 else ():
                turn = partial(self.turn_to, "changes", firsts[(self.chosen // TILES + by) % len(firsts)])
                controls.append(Control(side, "", f"arrow-{side}", turn, "", hint))
        self._draw_change_tiles(ui, self._draw_page(ui, stage, self._summary(), *controls))

    def _draw_change_tiles(self, ui: Ui, row: Box) -> None:
        first, tiles = self.chosen - self.chosen % TILES, []
        for index, change in enumerate((self.changes or [])[first : first + TILES], first):
            icon = "eye" if self.page == "changes" and index == self.chosen else ICONS[change.key[0]]
            own = Effect(next(iter(change.results.values())), "gold" if change.is_yours else "second")
            tiles.append(Tile(str(index), Caption(change.topic, icon, (own,), figures=(*change.results.items(),)), ""))
        if pressed := draw_tiles(ui, row, tiles, str, words_drawn(ui)):
            self.turn_to("changes", int(pressed))

    def _summary(self) -> str:
        """Say how far this history is from the ministers'."""
        if self.changes is None:
            return translate("Comparing the histories …")
        if not self.seat:
            return scenario_text(self.game.scenario.title)
        if not self.alternatives.is_traceable:
            return translate("Part of this game was played under earlier rules, so not every difference is yours.")
        if count := sum(change.is_yours for change in self.changes):
            return translate("Results that you changed: {n} of {all}", n=count, all=len(self.changes))
        return translate("Your ministers would have made the same history.")

    def _article(self) -> Control:
        return Control("article", translate("Read your history"), "book-open", self.files.open_article, "")

    def _other_pages(self) -> list[Control]:
        people, controls = self.game.seats.people, []
        if self.fall is not None:
            controls.append(Control("fall", translate("Your fall"), "crown", partial(self.turn_to, "fall"), ""))
        if len(people) > 1:
            other = people[(people.index(self.seat) + 1) % len(people)]
            label = translate("How it went for {state}", state=self.queries.state_name(other))
            controls.append(Control("other", label, "users", lambda: self.app.replace(Ending(self.app, self.game, other)), ""))
        if not controls and self.review is None:  # otherwise the row is full, and the page of changes offers it
            controls.append(self._article())
        if self.game.setup.scenario != TUTORIAL:
            label = translate("What you changed") if self.seat else translate("What happened")
            controls.append(Control("history", label, "git-branch", partial(self.turn_to, "changes"), ""))
        return controls

    def _ways_on(self) -> list[Control]:
        """Return the ways out of the ending, the likeliest first."""
        if not self.game.is_over:
            return [Control("back", translate("Back to the game"), "arrow-left", self.app.pop, "")]
        if self.game.setup.scenario == TUTORIAL:
            again = Control("again", translate("Play again"), "rotate-ccw", self._repeat_tutorial, "")
            return [Control("onward", translate("Choose a full game"), "arrow-right", self._go_home, ""), again]
        if not self.game.setup.bookmark:  # such as a seat that was taken in a watched history
            return [Control("onward", translate("Main menu"), "house", self._go_home, "")]
        hint = translate("The same seed, so the same opening and chance events. Only your choices differ.")
        same = Control("same", translate("Same allies again"), "rotate-ccw", partial(self._play, self.game.setup.seed), "", hint)
        new = Control("again", translate("Play a new game"), "shuffle", lambda: self._play(secrets.randbelow(10**9)), "")
        return [new, same, *self._longer_game()]

    def _longer_game(self) -> list[Control]:
        """Return the way to play on, if a game with monthly cards has ended before its scenario does."""
        game = self.game
        if (
            game.is_settled
            or self.review is not None
            or game.setup.length == CAMPAIGN
            or game.last_day >= game.scenario.span.last.toordinal()
        ):
            return []
        hint = translate("This result stays on record. Your goals are judged again at the new end, and more may follow.")
        label = translate("Play on to {year}", year=game.scenario.span.last.year)
        return [Control("longer", label, "fast-forward", partial(self._load, partial(prolonged, game)), "", hint)]

    def _resume(self, prepare: Callable[[], object]) -> None:
        prepare()
        self.app.pop()

    def _go_home(self) -> None:
        self.app.home(OpeningScreen(self.app))

    def _repeat_tutorial(self) -> None:
        self._go_home()
        self.app.push(Briefing(self.app, tutorial_start()))

    def _play(self, seed: int) -> None:
        self._load(partial(restarted, self.game, seed))

    def _load(self, make: Callable[[], Game]) -> None:
        self._go_home()
        self.app.push(Loading(self.app, make, partial(game_screen, self.app)))


def prolonged(game: Game) -> Game:
    """Return a finished game as one of the greatest length, on the day after its end. Its orders are given again."""
    longer = copy_of(game)
    longer.setup = replace(game.setup, length=CAMPAIGN)
    return replay_in_current_scenario(longer).game


def ending_of(app: "App", game: Game) -> Ending | CharterEnding | FailureScreen:
    """Return the report of a failed simulation, or else the ending. If no player is in office, it opens on the last fall."""
    if game.failure is not None:
        return FailureScreen(app, game, game.failure)
    if seat := campaign_finished_by(game):
        return CharterEnding(app, game, seat)
    falls = [(fall.day, state) for state, cabinet in game.cabinets.items() if (fall := cabinet.ledger.fallen) is not None]
    if falls and game.is_settled and not game.is_calendar_over:
        return Ending(app, game, max(falls)[1], "fall")
    return Ending(app, game)
