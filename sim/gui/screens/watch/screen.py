"""The spectator's screen: it plays a history act by act in the council scene, and answers what-ifs on the spot."""

from functools import partial
from typing import TYPE_CHECKING, Protocol

from sim.game.watch.history import History
from sim.gui.date_format import format_day
from sim.gui.i18n import chosen, translate
from sim.gui.kit.boxes import Box
from sim.gui.kit.core import Ui
from sim.gui.kit.scenes import NIGHT
from sim.gui.screens.scene.controls import GAP, Control, draw_corner, draw_row, width_of
from sim.gui.screens.scene.drawing import (
    EDGE,
    HEADER,
    SUSPENSE_SECONDS,
    CouncilScene,
    Moment,
    ballot_seconds,
    draw_header,
    members_called,
    motion_seconds,
)
from sim.gui.screens.scene.stage import Stage
from sim.gui.screens.scene.war.race import draw_race
from sim.gui.screens.watch.beats import APPEAL, BRIDGE, DECISION, DEPLOYMENT, FIGHTING, OUTCOME, RENEWAL, ROLL_CALL, Beat
from sim.gui.screens.watch.comparisons import is_same_war, source_block, with_both_rules, with_fronts, with_same_war, with_samples
from sim.gui.screens.watch.programme import OPENING, Act, Programme, Replay
from sim.gui.screens.watch.timeline import TIMELINE, Stop, draw_beats, draw_timeline
from sim.gui.screens.watch.vote import with_dropped_objections
from sim.narration.appeals import format_delay
from sim.narration.names import sentence_case
from sim.utils.language.messages import translatable

if TYPE_CHECKING:
    from sim.gui.app import App

CONTROLS = 44.0
FOOT = TIMELINE + CONTROLS + GAP + 18.0
SPEEDS = (0.6, 1.0, 2.0)
SPEED_WORDS = translatable(("Slow pace", "Normal pace", "Fast pace"))
WORD_SECONDS, LEAST_SECONDS, VERDICT_SECONDS = 0.2, 3.0, 8.0
"""The time to read a word of a card, the least time for a stage, and that to read the reasons."""
OFFER_SECONDS = 10.0
"""The time for which an outcome waits longer if it offers a replay."""
LONGEST_FRAME = 0.25
"""Seconds that one frame counts at most, so that the time on another screen does not."""


class Exits(Protocol):
    """The screens to which watching leads."""

    def open_map(self, history: History, day: int) -> None: ...
    def take_seat(self, history: History, day: int, state: str) -> None: ...
    def watch_another(self, history: History) -> None: ...
    def watch_variant(self, scenario: str) -> None: ...
    def open_settings(self, ui: Ui) -> bool: ...
    def leave(self) -> None: ...


def seconds_of(beat: Beat) -> float:
    """Return how long a beat plays at normal speed."""
    stage, card = beat.stage, beat.stage.card
    if beat.name in (ROLL_CALL, RENEWAL):
        return ballot_seconds(stage) * (len(stage.call_order) + 2) + SUSPENSE_SECONDS + VERDICT_SECONDS
    texts = [card.kicker, card.title, card.text, card.note, *(line for _, line in card.lines)]
    texts += [text for block in stage.tally for text in (block.heading, block.result, block.detail)]
    reading = max(LEAST_SECONDS, WORD_SECONDS * len(" ".join(texts).split()))
    return {FIGHTING: motion_seconds(stage) + reading, DEPLOYMENT: motion_seconds(stage) + 2.0}.get(beat.name, reading)


def _is_before_vote(act: Act, index: int) -> bool:
    return any(beat.name == ROLL_CALL for beat in act.beats[index + 1 :])


class WatchScreen:
    """Shows one history at a time.

    Attributes:
        act: `OPENING`, the index of an episode, or their number for the ending.
        wanted: The name of the beat to show once the act is prepared; otherwise "" and `beat` is its index.
        played: The seconds, at normal speed, for which the beat has played.
        question: The what-if that is open: "replay", "usual", or "".
        replay: The crisis under the other rule, and the history that it left, while the two are being compared.
        selected: The member whose seat would be taken; "" for the state in crisis.
    """

    fills_window = True

    def __init__(self, app: "App", history: History, exits: Exits) -> None:
        self.app, self.history, self.exits = app, history, exits
        self.programme, self.scene = Programme(app.waits_for_queries), CouncilScene(app.waits_for_queries)
        self.act, self.beat, self.wanted, self.played = OPENING, 0, "", 0.0
        self.is_paused, self.speed, self.is_setting = False, 1, False
        self.question, self.selected = "", ""
        self.replay: tuple[Replay, History, int] | None = None
        self._replayed: set[int] = set()
        self._shown: Beat | None = None
        self._stops: tuple[Stop, ...] = ()
        self._drawn_at = app.now

    def close(self) -> None:
        """Stop the threads."""
        self.programme.close()
        self.scene.close()

    # -- moving through the history --
    @property
    def last_act(self) -> int:
        """The number of the ending."""
        return len(self.history.episodes)

    @property
    def is_crisis(self) -> bool:
        """Whether the present act is a crisis."""
        return OPENING < self.act < self.last_act

    def go_to(self, act: int, beat: str = "") -> None:
        """Begin an act, at its first beat or at the first from the one of this name on."""
        if act != self.act:
            self.selected, self.replay = "", None
        self.act, self.beat, self.wanted, self.played, self.question = max(OPENING, min(self.last_act, act)), 0, beat, 0.0, ""

    def go_back(self) -> None:
        """Return to the appeal of this crisis or, from there, to that of the one before."""
        is_under_way = self._shown is not None and self._shown.name not in (BRIDGE, APPEAL)
        self.go_to(self.act if is_under_way else self.act - 1, APPEAL)

    def _step(self, act: Act, by: int) -> None:
        """Go to the next or the previous beat."""
        if 0 <= self.beat + by < len(act.beats):
            self.beat, self.played, self.question = self.beat + by, 0.0, ""
        elif OPENING <= self.act + by <= self.last_act:
            self.go_to(self.act + by, OUTCOME if by < 0 else "")

    def _play(self, ui: Ui, act: Act, seconds: float) -> None:
        """Let time pass and follow the arrow keys. A pause, a what-if or a comparison lets the beat finish, and then holds it."""
        beat = act.beats[self.beat]
        length = seconds_of(beat) + OFFER_SECONDS * self._offers_replay(act, beat)
        self.played = min(length, self.played + seconds * SPEEDS[self.speed])
        is_held = self.is_paused or self.question or (self.replay is not None and beat.name == OUTCOME)
        if ui.take("right"):
            self._hurry(ui, act)
        elif self.played >= length and not is_held:
            self._step(act, 1)
        elif ui.take("left"):
            self._step(act, -1)

    def _hurry(self, ui: Ui, act: Act | None) -> None:
        """Show the rest of a roll call or of a fight, or else the next beat. An act that is being prepared is not skipped."""
        if act is None:
            return
        beat = act.beats[self.beat]
        if beat.stage.call_order and self._moment(ui, beat).called <= len(beat.stage.call_order):
            self.played = seconds_of(beat) - VERDICT_SECONDS
        elif beat.name == FIGHTING and self._moment(ui, beat).progress < 1.0:
            self.played = motion_seconds(beat.stage)
        else:
            self._step(act, 1)

    def _moment(self, ui: Ui, beat: Beat) -> Moment:
        if ui.theme.reduced_motion or self.question:
            return Moment(len(beat.stage.call_order) + 1)
        called = members_called(beat.stage, self.played - ballot_seconds(beat.stage))
        return Moment(called, min(1.0, self.played / motion_seconds(beat.stage)))

    # -- what-ifs --
    def ask(self, question: str) -> None:
        """Open a what-if, or close it if it is open."""
        self.question = "" if self.question == question else question

    def _offers_replay(self, act: Act | None, beat: Beat) -> bool:
        """Return whether a beat is the outcome of a minority's veto that has not been replayed yet."""
        if act is None or act.is_by_ballot or beat.name != OUTCOME or not self.is_crisis or self.question:
            return False
        return beat.crisis not in self._replayed and self.history.episodes[self.act].is_minority_veto

    def _toggle_replay(self) -> None:
        if self.replay is None:
            self.ask("replay")
            return
        _, self.history, self.act = self.replay
        self.replay = None
        self.go_to(self.act, OUTCOME)
        self.is_paused = True

    def _begin_replay(self) -> None:
        """Change over to the history under the other rule, once it is ready."""
        if (replay := self.programme.replay(self.history, self.act)) is not None:
            self._replayed.add(replay.before.serial)
            self.replay, self.history, self.act = (replay, self.history, self.act), replay.history, replay.act
            self.go_to(self.act, ROLL_CALL if replay.after is not None else OUTCOME)
            self.is_paused = False

    def _present_act(self, palette: str) -> Act | None:
        """Return the act once it is prepared. A replay leaves out a war that goes exactly as it did before."""
        act = self.programme.act(self.history, self.act, palette)
        if act is None or self.replay is None or self.replay[0].after is None:
            return act
        if (original := self.programme.act(*self.replay[1:], palette)) is None:
            return None
        if is_same_war(original, act):
            return act._replace(beats=tuple(beat for beat in act.beats if beat.name not in (FIGHTING, DECISION)), is_repeat=True)
        return act

    def _stage(self, act: Act, palette: str) -> Stage:
        """Return the present beat's stage, with the answer to a what-if or the word on how usual this history is."""
        beat = act.beats[self.beat]
        stage, card = beat.stage, beat.stage.card
        if self.question == "usual":
            return with_samples(stage, self.programme.samples(self.history, self.act))
        if self.replay is not None and beat.name == OUTCOME:
            comparison = with_both_rules(stage, self.replay[0], act.is_by_ballot, bool(self._variant()))
            if act.is_repeat:
                return with_same_war(comparison)
            return with_fronts(comparison, self.programme.act(*self.replay[1:], palette), act)
        if self.replay is not None and beat.name == ROLL_CALL and act.is_by_ballot:
            return with_dropped_objections(stage, self.replay[0].before, self.history.episodes[self.act], self.history.names)
        if self._offers_replay(act, beat):
            note = translate("More were for than against. What if there had been no veto? Replay the vote by majority.")
            return stage._replace(card=card._replace(note=note, note_icon="rotate-ccw"))
        if act.follows_source is not None and beat is act.beats[-1]:
            source = source_block(self.history, act.follows_source, self.programme.share_of_source(self.history))
            return stage._replace(tally=(*stage.tally, source))
        return stage

    def _variant(self) -> str:
        """Return the scenario to which a replay points, if it changes no help and its history has no veto to outvote; else ""."""
        entry = self.history.scenario.watch
        if self.replay is None or entry is None or entry.variant is None:
            return ""
        replay, original, _ = self.replay
        is_same = replay.after is not None and replay.before.granted == replay.after.granted
        return entry.variant if is_same and not original.has_minority_veto else ""

    # -- a frame --
    def draw(self, ui: Ui) -> None:
        """Draw one frame."""
        seconds, self._drawn_at = min(LONGEST_FRAME, self.app.now - self._drawn_at), self.app.now
        if self.question == "replay":
            self._begin_replay()
        palette = ui.theme.palette_name
        act = self._present_act(palette)
        if act is not None:
            self._seek(act)
            self._stops = self.programme.stops(self.history) or self._stops
            following = self.programme.act(self.history, min(self.last_act, self.act + 1), palette, is_urgent=False)
            self._shown = act.beats[self.beat]._replace(stage=self._stage(act, palette))
            coming = [beat.stage for beat in (*act.beats[self.beat + 1 :], *(following.beats[:2] if following else ()))]
        else:
            coming = []
        if (beat := self._shown) is None:
            ui.fill(ui.screen, NIGHT)
            return
        moment = self._moment(ui, beat) if act is not None else Moment(len(beat.stage.call_order) + 1)
        drawn = self.scene.draw(ui, beat.stage, moment, FOOT, self.selected, coming)
        self.selected = drawn.pressed if drawn.pressed and beat.stage.war is None else self.selected
        self._draw_header(ui, act, beat, moment)
        self._draw_foot(ui, act, beat, moment)
        if self.is_setting:
            self.is_setting = not self.exits.open_settings(ui)
        elif act is not None and not self.wanted and self.beat < len(act.beats) and act.beats[self.beat].day == beat.day:
            self._play(ui, act, seconds if drawn.is_ready else 0.0)

    def _seek(self, act: Act) -> None:
        """Go to the `wanted` beat, or to the first after it that the act has."""
        if self.wanted:
            order = (BRIDGE, APPEAL, ROLL_CALL, DEPLOYMENT, FIGHTING, DECISION, RENEWAL, OUTCOME)
            later = (index for index, beat in enumerate(act.beats) if order.index(beat.name) >= order.index(self.wanted))
            later = (index for index in later if act.beats[index].name != FIGHTING or not _is_before_vote(act, index))
            self.beat, self.wanted = next(later, len(act.beats) - 1), ""

    def _draw_header(self, ui: Ui, act: Act | None, beat: Beat, moment: Moment) -> None:
        day = beat.day_at(moment.progress)
        beats = Box(ui.screen.w / 2 - 250.0, 0.0, 500.0, HEADER)
        is_changed = any(change.day <= day for change in self.history.changes)
        subtitle = translate("A simulated history, with your rule") if is_changed else translate("A simulated history")
        title = format_day(day)
        if beat.ahead is not None:
            title = sentence_case(format_delay(beat.ahead + day - beat.day, chosen["language"]))
            subtitle = translate("Looking ahead to {date}", date=format_day(day))
        draw_header(ui, title, subtitle, beats.x - EDGE - 50.0)
        if beat.stage.war is not None:
            draw_race(ui, beat.stage.war, moment.progress, beats._replace(w=ui.screen.w - beats.x - 200.0))
        elif act is not None and self.is_crisis:
            present = [one.name for one in act.beats] + [DEPLOYMENT] * bool(self.history.episodes[self.act].helpers)
            if name := draw_beats(ui, beats, present, beat.name):
                self.go_to(self.act, name)
        if ui.focus_shown and not self.question and ui.take("escape"):  # the arrows step through the history again
            ui.focus_shown = False
        open_map = partial(self.exits.open_map, self.history, day)
        controls = (
            Control("map", "", "map", open_map, ui.keymap.key("minimap"), translate("The full map")),
            Control("settings", "", "settings", lambda: setattr(self, "is_setting", True), "", translate("Settings")),
            Control("leave", "", "home", self._escape, "escape", translate("Back to the start screen")),
        )
        draw_corner(ui, "watch", controls)

    def _escape(self) -> None:
        if self.question:
            self.question = ""
        else:
            self.exits.leave()

    def _draw_foot(self, ui: Ui, act: Act | None, beat: Beat, moment: Moment) -> None:
        row = Box(EDGE, ui.screen.h - 14.0 - CONTROLS, ui.screen.w - 2 * EDGE, CONTROLS)
        is_decided = beat.name in (DEPLOYMENT, FIGHTING, DECISION, RENEWAL, OUTCOME) or (
            beat.name == ROLL_CALL and moment.called > len(beat.stage.call_order)
        )
        line = row._replace(y=row.y - GAP - TIMELINE, h=TIMELINE)
        if self._stops:
            pressed = draw_timeline(
                ui, line, self._stops, self.act, is_decided and act is not None and not _is_before_vote(act, self.beat)
            )
            if pressed is not None:
                self.go_to(pressed, APPEAL)
        self.speed = max(0, min(len(SPEEDS) - 1, self.speed + ui.action("faster") - ui.action("slower")))
        clock, controls = self._clock_controls(ui, act), self._what_ifs(act, beat)
        if width_of(ui, *clock, *controls) > row.w:
            short = translate("Take this seat")
            controls = [one._replace(label=short, hint=one.label) if one.id == "seat" else one for one in controls]
        draw_row(
            ui, "watch", row, clock, controls, primary="replay" if self._offers_replay(act, beat) else "next", on=self.question
        )

    def _clock_controls(self, ui: Ui, act: Act | None) -> list[Control]:
        if self.act == self.last_act and act is not None and self.beat == len(act.beats) - 1:
            onward = Control("next", translate("Another history"), "dices", lambda: self.exits.watch_another(self.history), "")
        else:
            onward = Control("next", translate("Continue"), "arrow-right", partial(self._hurry, ui, act), "")
        pause = ("play", translate("Resume")) if self.is_paused else ("pause", translate("Pause"))
        faster = (self.speed + 1) % len(SPEEDS)
        return [
            Control("back", "", "skip-back", self.go_back, "backspace", translate("Back")),
            Control(
                "pause", "", pause[0], lambda: setattr(self, "is_paused", not self.is_paused), ui.keymap.key("pause"), pause[1]
            ),
            onward,
            Control("skip", "", "skip-forward", lambda: self.go_to(self.act + 1), "n", translate("Next crisis")),
            Control(
                "speed",
                translate(SPEED_WORDS[self.speed]),
                "clock",
                lambda: setattr(self, "speed", faster),
                "",
                translate("Speed"),
            ),
        ]

    def _what_ifs(self, act: Act | None, beat: Beat) -> list[Control]:
        history = self.history
        if self.act == OPENING and history.episodes:
            return [Control("another", translate("Another history"), "dices", lambda: self.exits.watch_another(history), "")]
        if act is None or not self.is_crisis or beat.name == BRIDGE:
            return []
        episode = history.episodes[self.act]
        if self.replay is None:
            replay = translate("Replay by consensus") if act.is_by_ballot else translate("Replay by majority")
        else:
            replay = translate("Undo the replay")
        rules = translate("Under consensus, any member can veto. Under majority vote, it can be outvoted.")
        controls = [
            Control("usual", translate("How usual is this?"), "dices", lambda: self.ask("usual"), "u"),
            Control("replay", replay, "rotate-ccw", self._toggle_replay, "r", rules),
        ]
        if beat.name == OUTCOME and not self.question and (variant := self._variant()):
            controls[0] = Control(
                "variant", translate("Watch the variant"), "git-branch", partial(self.exits.watch_variant, variant), "v"
            )
        seats = {seat.state: seat.name for seat in beat.stage.seats}
        if state := next((one for one in (self.selected, history.names.states[episode.target], *seats) if one in seats), ""):
            label = translate("Take this seat: {state}", state=seats[state])
            hint = translate("Play this state from the outbreak of the crisis on. Press a member to choose another.")
            controls.insert(
                1, Control("seat", label, "user-round", lambda: self.exits.take_seat(history, episode.day, state), "t", hint)
            )
        return controls
