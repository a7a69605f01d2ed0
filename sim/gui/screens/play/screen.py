"""The player's screen: the council scene with a seat. It puts each question of a `Table`, and tells what follows."""

from collections.abc import Sequence
from functools import partial
from typing import TYPE_CHECKING, Protocol

from sim.game.session import Game
from sim.game.turns.questions import PASS, IllegalMove
from sim.gui.i18n import text_languages, translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import NIGHT
from sim.gui.kit.widgets import button
from sim.gui.map.worker import Worker
from sim.gui.place_names import translated
from sim.gui.screens.hud.handover import handover
from sim.gui.screens.play.answers import GAP
from sim.gui.screens.play.header import CORNER, TITLE, Gauge, Header, draw_player
from sim.gui.screens.play.narration import NEWS, answer_block
from sim.gui.screens.play.prompts import Offers, Prompt, offers_under
from sim.gui.screens.play.question_view import FOOT, HEADING, MOST_TILES, QuestionView, foot_of, passing_label
from sim.gui.screens.play.rounds import PausingTable, Round, Rounds
from sim.gui.screens.play.summit_view import SummitView
from sim.gui.screens.scene.controls import Control, draw_corner, draw_row
from sim.gui.screens.scene.drawing import EDGE, HEADER, CouncilScene, Drawn, Moment, members_called, motion_seconds
from sim.gui.screens.scene.panels import draw_block
from sim.gui.screens.scene.stage import Block, Stage
from sim.gui.screens.scene.war.news import draw_dispatches
from sim.gui.screens.scene.war.race import draw_race
from sim.gui.screens.scene.war_records import War
from sim.gui.screens.watch.beats import APPEAL, BRIDGE, DEPLOYMENT, OUTCOME, ROLL_CALL, Beat
from sim.gui.screens.watch.timeline import TIMELINE, draw_timeline
from sim.gui.view_state import View

if TYPE_CHECKING:
    from sim.gui.app import App

HASTE = 1.5
"""How much faster than for a spectator a beat plays."""
STARTLED, UNREAD = 0.35, 1.2
"""Seconds for which a new screen ignores input that was meant for the last, and those if answers take the place of answers."""
GAUGE, DATE, ROOMY = 132.0, 140.0, 1200.0
"""The widths of the one gauge and of the date in the header of a fight."""
BEAT_SOUNDS = {APPEAL: "drum", DEPLOYMENT: "engines"}


class Exits(Protocol):
    """The screens and dialogs to which playing leads."""

    def open_map(self, view: View, panel: str = "", shown: object = None) -> None: ...
    def show_fall(self, game: Game) -> bool: ...
    def draw_dialogs(self, ui: Ui, view: View) -> None: ...
    def end(self, game: Game) -> None: ...


def onward_box(ui: Ui) -> Box:
    """Return the box of Continue. A question has its heading there, so one click too many answers nothing."""
    heading, row = foot_of(ui)
    return heading._replace(w=row.columns(MOST_TILES, GAP)[0].w, h=HEADING - 3.0)


class PlayScreen:
    """Shows one game. A thread lets time pass and prepares each `Round`; no frame reads the game meanwhile.

    Attributes:
        round: The present one, or None while it is being prepared.
        beat: The index of the beat that is shown. After the last, the question is.
    """

    fills_window = True

    def __init__(self, app: "App", game: Game, exits: Exits) -> None:
        self.app, self.exits, self.view, self.table = app, exits, View(app, game), PausingTable(game)
        self.table.schedule = self.view.schedule
        self.scene, self._worker = CouncilScene(app.waits_for_queries), Worker("queries: play")
        self.round: Round | None = None
        self.beat, self.question = 0, QuestionView(self)
        self.summit: SummitView | None = None
        self._since, self._is_busy = app.now, False
        self.rounds = Rounds(self.table, self.view)
        self._bargains: dict[str, Offers] = {}
        self._last: tuple[Stage, int, float] | None = None
        self._header = Header("", "", ())
        """The last stage with its day, and the last header, which stay while the next round is prepared."""
        self._before: tuple[Gauge, ...] = ()
        """A campaign's tokens and forecast at the last answer. They stay on screen while votes and outcomes are shown."""
        self._has_map = False
        self._answer = self._order = ""
        """The titles of the last answer, and of the last one in a fight."""
        self._prepared_for: object = None
        self._has_ended = False
        """Whether the ending has been shown for this round."""
        self._heard: Beat | None = None

    @property
    def game(self) -> Game:
        """The game, once no thread changes it."""
        self._collect(is_patient=True)
        return self.table.game

    @property
    def is_at_rest(self) -> bool:
        """Whether the game waits for the player, so that another thread may read it."""
        return self.round is not None and not self._is_busy

    def close(self) -> None:
        """Stop the threads."""
        self._collect(is_patient=True)
        self._worker.close()
        self.scene.close()
        self.view.quit()

    # -- preparing --
    def _position(self, ui: Ui) -> object:
        """Return a key that changes if the round no longer fits the game or the settings."""
        game = self.table.game
        schedule, settings = self.table.schedule, (text_languages(), ui.theme.palette_name, self.app.settings.nightly_orders)
        return game.revision, game.branch.number, game.day, game.is_over, schedule.closings, schedule.early, settings

    def _begin_round(self, ui: Ui) -> None:
        game = self.table.game
        self.view.follow_settings()
        game.speak(translated(game.beginning.names))
        self.round, self._is_busy, self._bargains, self._prepared_for = None, True, {}, None
        self._worker.want(partial(self.rounds.prepare, self._answer, ui.theme.palette_name))

    def _collect(self, is_patient: bool) -> None:
        """Take up what the thread has prepared: a round, or a member's bargains."""
        if not self._is_busy or not (is_patient or self._worker.idle):
            return
        self._is_busy = False
        found = self._worker.finish()
        if isinstance(found, Round):
            self.round, self.beat, self.question, self._since = found, 0, QuestionView(self), self.app.now
            self._before = self._header.gauges if found.header.act and self._answer else ()
            self._header, self._has_ended = found.header, False
            self.summit = SummitView(self, found.prompt.summit) if found.prompt and found.prompt.summit else None
            if not found.header.course:  # its beats have the answer, and the next question may be settled on the map
                self._answer = ""
            asked = self.view.seat if found.prompt is None else found.prompt.question.seat
            self.view.handing = None if asked == self.view.seat else asked
            self.view.autosave_monthly()
        elif found is not None:
            self._bargains |= found

    def offers(self, prompt: Prompt, partner: str) -> Offers | None:
        """Return the bargains under a member or the moves of a unit, or None while the thread describes them."""
        if partner in prompt.partners and partner not in self._bargains and not self._is_busy:
            self._is_busy = True
            self._worker.want(lambda: {partner: offers_under(prompt, partner)})
            self._collect(self.app.waits_for_queries)
        return self._bargains.get(partner) if partner in prompt.partners else ((), {})

    def postpone(self) -> None:
        """Return to the map from a question that was opened there, and leave it unanswered."""
        self._collect(is_patient=True)
        self.view.schedule.early = None
        self.exits.open_map(self.view)

    def answer(self, id: str) -> None:
        """Play a move of the open question. A refusal is shown, and changes nothing."""
        self._collect(is_patient=True)
        try:
            self.table.play(id)
        except IllegalMove as error:
            self.view.tell(error.reason, "refusal")
        else:
            prompt = self.round.prompt if self.round else None
            rows = [page.tiles for page in prompt.pages] if prompt else []
            rows += [tiles for tiles, _ in self._bargains.values() if prompt and prompt.plans]
            titles = (tile.caption.title for tiles in rows for tile in tiles if tile.id == id)
            self.round, self._answer = None, next(titles, passing_label(prompt.question.kind) if prompt and id == PASS else "")
            self._order = self._answer if prompt and prompt.plans else self._order
            self.app.ui.sounds.append("sealed")
            self.app.ui.focus = None  # a member that kept it would take Enter from every Continue that follows

    # -- a frame --
    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        self._collect(self.app.waits_for_queries)
        if not self._is_busy and self.view.dialog is None:
            if self.round is None or self._prepared_for not in (None, self._position(ui)):
                self._begin_round(ui)
                self._collect(self.app.waits_for_queries)
            if self.round is not None and self._prepared_for is None:
                self._prepared_for = self._position(ui)
                ui.ignore_input(STARTLED if self.round.beats or self.round.prompt is None else UNREAD, FOOT)
        beats = self.round.beats if self.round is not None and ui.theme.reduced_motion else ()
        while self.beat < len(beats) and beats[self.beat].is_passing:
            self._go_on()
        if (shown := self.round) is None:
            self._draw_waiting(ui)
        elif not self._is_busy and self.exits.show_fall(self.table.game):
            return
        elif self.view.handing is not None:
            handover(ui, self.view, self.view.handing)
            return
        elif self.beat < len(shown.beats):
            self._draw_beat(ui, shown, shown.beats[self.beat])
        elif shown.prompt is not None and self.summit is not None:
            self.summit.draw(ui, shown.prompt)
        elif shown.prompt is not None:
            self.question.draw(ui, shown.prompt)
        elif shown.pause is not None:
            self._draw_pause(ui, shown.pause)
        elif shown.past is not None:
            self._draw_past(ui, shown.past)
        else:
            self._draw_end(ui)
        if self.is_at_rest and self.app.top is self:
            self.exits.draw_dialogs(ui, self.view)

    def draw_stage(
        self, ui: Ui, stage: Stage, day: int, moment: Moment | None = None, lit: str = "", foot: float = FOOT
    ) -> Drawn:
        """Draw a stage with the header, above a `foot` that the caller fills."""
        shown, self._last = self.round, (stage, day, foot)
        stages = [] if shown is None else [beat.stage for beat in shown.beats[self.beat + 1 :]]
        stages += [page.stage for page in shown.prompt.pages] if shown is not None and shown.prompt is not None else []
        moment = moment or Moment(len(stage.call_order) + 1)
        self._has_map, pressed = self.scene.draw(ui, stage, moment, foot, lit, stages)
        is_early = shown is not None and self.beat < shown.current  # the gauges would give away what is yet to be shown
        if shown is not None and is_early and self.table.game.scenario.calendar is not None:
            is_early = shown.beats[self.beat].name != NEWS and not stage.aftermath
        if stage.war is None:
            draw_player(ui, self._header, day, earlier=self._before if is_early else None)
        else:
            gauges = tuple(one for one in self._header.gauges if self._header.is_scored and one.level is not None)
            gauges = tuple(one for one in gauges if one.id == "office" or ui.screen.w >= ROOMY)
            is_hidden = moment.progress < 1.0 or (is_early and not stage.war.is_closing)
            draw_player(ui, self._header._replace(gauges=() if is_hidden else gauges, course=()), day, widest=GAUGE)
            left = EDGE + 60.0 + min(TITLE - 50.0, max(DATE, ui.text_width(self._header.name, 18, "bold")))
            wide = ui.screen.w - left - CORNER - EDGE - GAUGE * len(gauges)
            draw_race(ui, stage.war, moment.progress, Box(left, 0.0, wide, HEADER))
        if shown is not None:
            is_counting = bool(stage.call_order) and moment.called <= len(stage.call_order)
            open_map, key = partial(self._open_map, shown, is_counting), ui.keymap.key("minimap")
            menu = Control("menu", "", "list", self._escape, "escape", translate("Menu"))
            draw_corner(ui, "play", (Control("map", "", "map", open_map, key, translate("The full map")), menu))
        return Drawn(self._has_map, pressed)

    def _open_map(self, shown: Round, is_counting: bool) -> None:
        self._collect(is_patient=True)
        if any(beat.name in (ROLL_CALL, OUTCOME) for beat in shown.beats[self.beat + 1 :]) or is_counting:
            self.view.tell(translate("The map opens once you have seen what happened."))
        else:
            self.exits.open_map(self.view)

    def _escape(self) -> None:
        if self.question.selected:
            self.question.select()
        else:
            self.view.dialog = ("menu", None)

    def _draw_last(self, ui: Ui) -> None:
        if self._last is None:
            ui.fill(ui.screen, NIGHT)
        else:
            self.draw_stage(ui, self._last[0], self._last[1], foot=self._last[2])

    def _draw_waiting(self, ui: Ui) -> None:
        """Keep the last picture still. Drawing it anew would compete with the thread for the interpreter, and slow both."""
        ui.layers.retain("play.waiting", ui.screen, None, partial(self._draw_last, ui))
        ui.middle_text(foot_of(ui)[1], translate("Time passes …"), 18, ui.colours.second)

    def _draw_onward(self, ui: Ui, control: Control) -> None:
        box = onward_box(ui)
        if button(ui, f"play.{control.id}", box, control.label, control.icon, primary=True, default=True, size=18) or ui.take(
            control.key
        ):
            control.act()

    def _draw_beat(self, ui: Ui, shown: Round, beat: Beat) -> None:
        if beat.stage.war is not None and (beat is not self._heard or not self._has_map) and self._since > 0.0:
            self._since = self.app.now  # the days wait for their map
        speed = 1.0 if shown.prompt is None else HASTE  # the last vote decides the game
        stage, played = beat.stage, 1e9 if ui.theme.reduced_motion else speed * (self.app.now - self._since)
        if beat is not self._heard and beat.name in BEAT_SOUNDS:
            ui.sounds.append(BEAT_SOUNDS[beat.name])
        self._heard = beat
        steps = len(stage.call_order) + 1
        moment = Moment(members_called(stage, played), min(1.0, played / motion_seconds(stage)))
        self.draw_stage(ui, stage, beat.day_at(moment.progress), moment)
        if stage.war is not None:
            self._draw_fighting(ui, stage.war, moment, waits=not beat.is_passing)
            return
        past = [stop for stop in shown.stops if stop.day <= (beat.opened or beat.day)]
        if past and beat.name != NEWS and not shown.header.course and not stage.aftermath:
            line = Box(EDGE, ui.screen.h - 12.0 - TIMELINE, ui.screen.w - 2 * EDGE, TIMELINE)
            draw_timeline(ui, line, past, len(past) - 1, is_decided=beat.name in (DEPLOYMENT, OUTCOME, BRIDGE))
        is_recalled = shown.header.course and self._answer and not (shown.header.act and self.beat > 0)
        blocks = (answer_block(self._answer), *stage.aftermath) if is_recalled else stage.aftermath
        self._draw_aftermath(ui, blocks)
        if stage.call_order and moment.called < steps:
            hurry = partial(setattr, self, "_since", -1e9)
            self._draw_onward(ui, Control("on", translate("Show all ballots"), "fast-forward", hurry, "space"))
        else:
            self._draw_onward(ui, Control("on", translate("Continue"), "arrow-right", self._go_on, "space"))

    def _draw_fighting(self, ui: Ui, war: War, moment: Moment, waits: bool) -> None:
        """Let the days of a fight pass. Only its end `waits` for the player."""
        self._draw_aftermath(ui, (answer_block(self._order),) if self._order else ())
        draw_dispatches(ui, war, moment.progress, foot_of(ui)[1].columns(MOST_TILES, GAP)[bool(self._order) :])
        if moment.progress < 1.0:
            self._draw_onward(
                ui, Control("on", translate("Skip"), "fast-forward", partial(setattr, self, "_since", -1e9), "space")
            )
        elif waits:
            self._draw_onward(ui, Control("on", translate("Continue"), "arrow-right", self._go_on, "space"))
        else:
            self._go_on()

    def _draw_aftermath(self, ui: Ui, blocks: Sequence[Block]) -> None:
        """Draw some blocks where the answers were."""
        cells = foot_of(ui)[1].columns(MOST_TILES, GAP)
        if not self._header.course and any(block.detail for block in blocks):  # causes take all the room that there is
            cells = foot_of(ui)[1].columns(len(blocks), GAP)
        for index, (block, cell) in enumerate(zip(blocks, cells, strict=False)):
            ui.panel(cell, 10)
            draw_block(ui, f"aftermath.{index}", block, cell.inset(16.0, 12.0))

    def _go_on(self) -> None:
        self.beat, self._since = self.beat + 1, self.app.now
        if self.round is not None and self.beat == len(self.round.beats):
            self.app.ui.ignore_input(STARTLED, FOOT)

    def _draw_pause(self, ui: Ui, stage: Stage) -> None:
        self.draw_stage(ui, stage, self.rounds.stop_on)
        orders = Control(
            "orders", translate("Give orders"), "scroll-text", partial(self.exits.open_map, self.view, "actions"), "o"
        )
        onward = Control("run", translate("Stop only for questions"), "fast-forward", partial(self._resume, False), "")
        self._draw_onward(ui, Control("month", translate("Next month"), "step-forward", partial(self._resume, True), "space"))
        draw_row(ui, "play", Box(EDGE, ui.screen.h - 58.0, ui.screen.w - 2 * EDGE, 44.0), [orders], [onward])

    def _resume(self, stops_monthly: bool) -> None:
        self.round, self.rounds.stop_on, self.view.stops_monthly = None, 0, stops_monthly

    def _draw_past(self, ui: Ui, stage: Stage) -> None:
        game = self.table.game
        self.draw_stage(ui, stage, game.day)
        onward = Control("branch", translate("Play on from here"), "git-branch", game.branch_here, "space")
        back = Control("present", translate("Back to the present"), "skip-forward", partial(game.switch, game.branch.number), "")
        self._draw_onward(ui, onward)
        draw_row(ui, "play", Box(EDGE, ui.screen.h - 58.0, ui.screen.w - 2 * EDGE, 44.0), (), [back])

    def _draw_end(self, ui: Ui) -> None:
        self._draw_last(ui)
        if not self._has_ended:
            self._has_ended = True
            self.exits.end(self.game)
            return
        self._draw_onward(ui, Control("end", translate("The ending"), "trophy", lambda: self.exits.end(self.game), "space"))
