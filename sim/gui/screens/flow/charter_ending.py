"""The ending of a campaign: its last crisis under two charters, side by side, with the score and the price."""

import secrets
from functools import partial
from typing import TYPE_CHECKING

from sim.game.briefs.campaigns import kept_words, points
from sim.game.session import Game
from sim.game.storage.copies import restarted
from sim.game.view.calendar_records import Chapter
from sim.game.view.campaign import Campaign
from sim.gui.background import start_background_thread
from sim.gui.i18n import translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import NIGHT
from sim.gui.kit.widgets import button
from sim.gui.screens.flow.charter_halves import Half, Verdict, headline_of, verdict_of
from sim.gui.screens.flow.ending_files import EndingFiles
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.routes import game_screen
from sim.gui.screens.play.header import draw_player, header_of
from sim.gui.screens.play.plates import chip_boxes, draw_chip
from sim.gui.screens.play.screen import UNREAD
from sim.gui.screens.scene.backdrop import Backdrop
from sim.gui.screens.scene.controls import Control, draw_corner
from sim.gui.screens.scene.drawing import EDGE, HEADER
from sim.gui.screens.scene.panels import draw_flags
from sim.gui.screens.scene.text import draw_text, size_within
from sim.narration.names import sentence_case
from sim.rules.vocab.calendars import FULL

if TYPE_CHECKING:
    from sim.gui.app import App

GAP, TOP, FOOT, BELOW_MAP = 16.0, HEADER + 88.0, 104.0, 148.0
WAIT = 0.1
"""Seconds between checks for the replay."""


class CharterEnding:
    """The last screen of a campaign.

    Attributes:
        verdict: The two courses of the last crisis, or None until a thread has replayed them.
    """

    fills_window = True

    def __init__(self, app: "App", game: Game, seat: str) -> None:
        self.app, self.game, self.seat, self.seen = app, game, seat, Campaign(game, seat)
        self.files, self.maps = EndingFiles(app, game), (Backdrop(), Backdrop())
        results, self.score = self.seen.results(), game.score(seat)
        course = (Chapter(kept_words(self.seen, self.seen.say(one.crisis.label), one.kept), "result", one.day) for one in results)
        self.header = header_of(game, seat)._replace(gauges=(), course=tuple(course), act="", earlier=())
        self.place, self.costs = self.seen.say(results[-1].crisis.label), self._costs()
        self.verdict: Verdict | None = None
        self.thread = start_background_thread(partial(self._replay, app.ui.theme.palette_name), "forecast of the ending")
        app.ui.ignore_input(UNREAD, FOOT)

    def _replay(self, palette: str) -> None:
        self.verdict = verdict_of(self.game, self.seat, palette)

    def _costs(self) -> list[str]:
        """Return the allies that were lost, and the wars into which the player was outvoted."""
        seen, names = self.seen, self.game.names
        price = self.game.setting.parameters["calendar_lost_ally"].item(0)
        lost = (sentence_case(names.text("states", names.state(state))) for state in seen.lost_allies())
        costs = [translate("{state} is no longer a full member: \N{MINUS SIGN}{n:g} points", state=one, n=price) for one in lost]
        if bound := [seen.say(appeal.entry.label) for appeal in seen.bound_to()]:
            costs.append(translate("You had to send troops without voting for them: {places}", places=", ".join(bound)))
        return costs

    @property
    def is_busy(self) -> bool:
        """Whether a thread is still simulating or writing."""
        return self.files.is_writing or self.thread.is_alive()

    def wait(self) -> None:
        """Wait for the replay and the article."""
        for thread in filter(None, (self.thread, self.files.writer)):
            thread.join()

    def close(self) -> None:
        """Stop the maps' threads."""
        self.thread.join()
        for backdrop in self.maps:
            backdrop.close()

    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        if self.app.waits_for_queries:
            self.wait()
        if self.is_busy:
            ui.beat(WAIT)
        c, page = ui.colours, Box(EDGE, TOP, ui.screen.w - 2 * EDGE, ui.screen.h - TOP - FOOT - 2 * GAP)
        ui.fill(ui.screen, NIGHT)
        draw_player(ui, self.header, self.game.day)
        if (verdict := self.verdict) is None:
            ui.middle_text(page, translate("Replaying the last crisis under the old charter …"), 18, c.second)
        else:
            headline = headline_of(verdict, self.place)
            ui.text(EDGE, HEADER + 10.0, headline, ui.fitting(headline, 32, page.w, "bold", 18), c.text, "bold", most=page.w)
            line = self.files.status or translate("The same crisis and the same dice, under two charters.")
            ui.text(EDGE, HEADER + 54.0, line, 17, c.second, most=page.w)
            titles = translate("Your charter"), translate("The charter of {year}", year=self.seen.entry.opens.year)
            for index, box in enumerate(page.columns(2, GAP)):
                self._draw_half(ui, index, titles[index], verdict[:2][index], verdict[:2][1 - index], box)
            self._draw_foot(ui, verdict, page._replace(y=page.bottom + GAP, h=FOOT))
        article = Control("article", "", "book-open", self.files.open_article, "", translate("Read your history"))
        draw_corner(ui, "ending", [article, Control("menu", "", "house", self._go_home, "", translate("Main menu"))])
        if self.app.top is self and verdict is not None and ui.take("escape"):
            self.app.pop()

    def _draw_half(self, ui: Ui, index: int, title: str, half: Half, other: Half, box: Box) -> None:
        c, line = ui.colours, box.inset(16.0, 0.0)
        ui.box(box, c.panel, 10, c.line if index else c.gold, 1.4)
        ui.text(line.x, box.y + 10.0, title, 20, c.text if index else c.gold, "bold")
        tokens = f"{self.seen.say(self.seen.tokens.title)}: {half.at_home} / {self.seen.tokens.count}"
        ui.text(line.right, box.y + 14.0, tokens, 15, c.second, align="right")
        for chip, cell in zip(half.chips, chip_boxes(ui, half.chips, line._replace(y=box.y + 44.0, h=30.0)), strict=True):
            draw_chip(ui, chip._replace(holds=chip not in other.chips and not index), cell)
        area = Box(box.x + 2.0, box.y + 84.0, box.w - 4.0, box.h - 84.0 - BELOW_MAP)
        self.maps[index].draw(ui, lambda _: (area, area.inset(30.0, 14.0)), half.stage, (), 1.0, self.app.waits_for_queries)
        flags, words = line._replace(y=area.bottom + 10.0, h=48.0).columns(2, GAP)
        draw_flags(ui, f"ending.{index}", half.council.flags, flags._replace(y=flags.y + 6.0))
        ui.text(words.x, words.y, half.council.result, 17, c.text, "bold", most=words.w)
        ui.text(
            words.x, words.y + 24.0, half.council.detail, ui.fitting(half.council.detail, 15, words.w), c.second, most=words.w
        )
        ui.line(line.x, y := area.bottom + 66.0, line.right, y)
        tone = c.gold if half.kept == other.kept else c.good if half.kept > other.kept else c.danger
        taken = ui.text(line.right, y + 14.0, translate("You keep {share}", share=points(half.kept)), 23, tone, "bold", "right")
        result = Box(line.x, y + 8.0, line.w - taken - GAP, 46.0)
        draw_text(ui, result, half.ending, size_within(ui, half.ending, result.w, 2, 17), c.text)
        ui.box(bar := Box(line.x, box.bottom - 22.0, line.w, 8.0), c.raised, 4)
        ui.box(bar._replace(w=max(4.0, bar.w * half.kept / FULL)), tone, 4)

    def _draw_foot(self, ui: Ui, verdict: Verdict, row: Box) -> None:
        c, (score, first, second, ways) = ui.colours, row.columns(4, GAP)
        ui.box(score, c.panel, 10, c.line)
        ui.text(score.x + 16.0, score.y + 10.0, translate("Your score"), 15, c.second)
        x = score.x + 28.0 + ui.text(score.x + 16.0, score.y + 36.0, f"{self.score:.0f}", 42, c.gold, "bold")
        against = translate("against {n} if ministers decide everything", n=f"{verdict.ministers:.0f}")
        draw_text(ui, Box(x, score.y + 42.0, score.right - x - 10.0, 58.0), against, 15, c.text)
        ui.box(costs := first._replace(w=second.right - first.x), c.panel, 10, c.line)
        ui.text(costs.x + 16.0, costs.y + 10.0, translate("What your charter cost"), 15, c.second)
        text = "\n".join(self.costs) or translate("No ally has left, and you were never outvoted into a war.")
        room = Box(costs.x + 16.0, costs.y + 36.0, costs.w - 32.0, costs.h - 40.0)
        draw_text(ui, room, text, size_within(ui, text, room.w, 3, 17), c.bad if self.costs else c.text)
        if button(ui, "ending.again", ways._replace(h=56.0), translate("Play a new draw"), "shuffle", primary=True, size=19):
            self._go_home()
            new = partial(restarted, self.game, secrets.randbelow(10**9))
            self.app.push(Loading(self.app, new, partial(game_screen, self.app)))
        back = ways._replace(y=ways.y + 64.0, h=40.0)
        if button(ui, "ending.rewind", back, translate("Back to the last act"), "history", quiet=True, size=16):
            self.game.rewind(min(step.summit.day for step in self.seen.entry.acts[-1].steps if step.summit))
            self.app.pop()

    def _go_home(self) -> None:
        self.app.home(OpeningScreen(self.app))


def campaign_finished_by(game: Game) -> str:
    """Return the player whose campaign is complete, or ""."""
    return next((seat for seat in game.seats.people if (seen := Campaign(game, seat)).exists and seen.is_complete), "")
