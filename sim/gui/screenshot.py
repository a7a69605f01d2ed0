"""Render any screen without a window. `SHOTS` has the function that opens each name of `article4 shot --panel`."""

from collections.abc import Callable
from datetime import date
from functools import partial
from pathlib import Path

from sim.game.battles.battle import fights_of
from sim.game.battles.battle_summary import aftermath, ended_fights
from sim.game.cards.generic_cards import generic_cards
from sim.game.core.setup import Setup, start_of
from sim.game.session import Game
from sim.game.turns.questions import CARD, PASS, PLAN, Turn
from sim.game.turns.schedule import Schedule
from sim.game.turns.war_decisions import WarDecisions
from sim.game.view.calendar import Calendar
from sim.game.watch.played import PlayedStory
from sim.gui.app import App
from sim.gui.date_format import format_day
from sim.gui.picture_file import save_picture
from sim.gui.screens.flow.charter_ending import CharterEnding, campaign_finished_by
from sim.gui.screens.flow.ending import Ending, ending_of
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.playing import play_screen
from sim.gui.screens.flow.tutorial import begin
from sim.gui.screens.flow.watching import WatchExits, load_history
from sim.gui.screens.inspectors.registry import PANELS
from sim.gui.screens.play.screen import PlayScreen
from sim.gui.screens.play.still import Still, StillScreen
from sim.gui.screens.watch.beats import APPEAL, DEPLOYMENT, OUTCOME, ROLL_CALL
from sim.gui.screens.watch.episode_beats import EpisodeBeats
from sim.gui.screens.watch.screen import WatchScreen
from sim.gui.screenshot_games import ScreenshotRequest, advance_to, bookmark_in, card_game, date_in, game_of, with_seat_id
from sim.gui.screenshot_subjects import DIALOGS, open_place
from sim.gui.settings import Settings
from sim.gui.view_state import View
from sim.utils.language.translation import require_language

PATIENCE = 900.0
"""Timeout in seconds for a forecast, generous enough for a busy machine."""
BEATS = {"appeal": APPEAL, "vote": ROLL_CALL, "deployment": DEPLOYMENT, "outcome": OUTCOME}
RECENT = 7
"""The days after a beat for which it is the spectator's screen."""


def show_picker(app: App, wanted: ScreenshotRequest, bookmark: str) -> OpeningScreen:
    """Show the picker with the scenario selected."""
    chosen = bookmark_in(start_of(wanted.scenario, (), "scripted", False).scenario, bookmark)
    app.push(screen := OpeningScreen(app, bookmark and chosen, wanted.seat or "", wanted.scenario))
    app.settle(1)
    while screen.worlds.thread is not None:
        screen.worlds.thread.join()
        app.settle(1)
    return screen


def show_briefing(app: App, wanted: ScreenshotRequest, bookmark: str) -> None:
    """Show the briefing to which the picker leads."""
    picker = show_picker(app, wanted, bookmark)
    if picker.scenario is not None:
        picker.play(picker.scenario)


def show_tutorial(app: App, _wanted: ScreenshotRequest, step: str) -> None:
    """Show the tutorial's screen with a number from 1, or its last, giving the first answer to each question before it."""
    if step and not (step.isdecimal() and int(step) >= 1):
        raise ValueError(f"the tutorial has no screen {step!r}; give a number from 1, as in tutorial:2")
    app.push(screen := play_screen(app, begin()))
    for _ in range(int(step or 1) - 1):
        app.settle(2)
        if screen.round is None or app.top is not screen:
            break
        if screen.beat < len(screen.round.beats):
            screen.beat += 1
        elif screen.round.prompt is not None:
            screen.answer(next((tile.id for tile in screen.round.prompt.pages[0].tiles), PASS))


def show_watching(app: App, wanted: ScreenshotRequest, beat: str) -> None:
    """Show the latest beat before the requested day, or the named `beat` of its crisis; before any crisis, the opening.

    If no panel is requested, only a recent beat is shown.

    Raises:
        ValueError: If the day or the beat does not exist.
    """
    if beat and beat not in BEATS:
        raise ValueError(f"there is no beat {beat!r}; there are {', '.join(BEATS)}")
    history = load_history(Setup(wanted.scenario, wanted.seed), has_seed=True)
    day = history.first_day if wanted.day is None else date_in(history, wanted.day).toordinal()
    moments = []
    for act, episode in enumerate(history.episodes):
        moments.append((episode.day, 0, act, APPEAL))
        moments += [(int(episode.ending["day"]), 1, act, OUTCOME)] if episode.ending is not None else []
        moments += [(int(force["day"]) + 1, 2, act, DEPLOYMENT) for force in episode.forces[:1]]
        moments += [(int(episode.roll_call.ruling.day), 3, act, ROLL_CALL)] if episode.roll_call is not None else []
    latest = max((moment for moment in moments if moment[0] < day), default=None)
    if wanted.day is None:  # as `article4 watch` opens
        latest = next((moment for moment in moments if history.episodes[moment[2]].serial in history.added), None)
    if latest is None and beat and moments:
        latest = moments[0]
    if not wanted.panel and (latest is None or day - latest[0] > RECENT):
        return
    screen = WatchScreen(app, history, WatchExits(app))
    screen.is_paused = True
    if latest is not None:
        screen.go_to(latest[2], BEATS.get(beat, latest[3]))
    app.push(screen)


def with_question(app: App, game: Game, early: Turn | None = None, card: str = "") -> None:
    """Show a game's next question, or an `early` one, at the page of a `card` if it has one."""
    screen = play_screen(app, game)
    screen.view.schedule.early = early
    app.push(screen)
    app.settle(2)
    if screen.view.handing is not None:
        screen.view.take_seat(screen.view.handing)
    if screen.round is not None and screen.round.prompt is not None:
        cards = [brief.card for brief in screen.round.prompt.question.briefs]
        screen.beat, screen.question.page = len(screen.round.beats), cards.index(card) if card in cards else 0


def show_question(app: App, wanted: ScreenshotRequest, about: str) -> None:
    """Show the next question of a game from a bookmark. `card:NAME` deals that card first."""
    game, cabinet = card_game(wanted, about)
    early = None
    if wanted.name == "calendar" and not Calendar(game, cabinet.state).exists:
        raise ValueError(f"{cabinet.state} follows no calendar in this start of {game.scenario.id}")
    if wanted.name == "card" and (about in game.scenario.cards or about in generic_cards()):
        cabinet.deal_cards()  # before the first frame, which would start a month that has no cards
        cabinet.put(about)
        if about not in cabinet.ledger.hand:
            raise ValueError(f"{about} has no state to be about for {cabinet.state} on {game.today}; try --day or --as")
        if cabinet.cards[about].is_called or not cabinet.is_open:
            early = Turn(cabinet.state, CARD, about)
    with_question(app, game, early, about)


def show_ending(app: App, wanted: ScreenshotRequest, about: str) -> None:
    """Show a game's result once its alternative histories are ready. `ending` leaves the rest of the game to ministers."""
    if wanted.name == "ending":
        game, _ = card_game(wanted._replace(day=None), about)
        advance_to(game, date.fromordinal(game.last_day + 1))
    else:
        game = game_of(wanted)
    if game.failure is not None:
        raise ValueError(game.failure.text)
    seat = "" if wanted.name == "comparison" else campaign_finished_by(game)
    page = "changes" if wanted.name == "comparison" else "score"
    app.push(ending := CharterEnding(app, game, seat) if seat else Ending(app, game, page=page))
    ending.wait()


def show_downfall(app: App, wanted: ScreenshotRequest, about: str) -> None:
    """Show the loss of office after leaving everything to ministers."""
    game, _ = card_game(wanted._replace(day=None), about)
    while not game.is_over:
        game.pass_time(answers=False)
    app.push(ending_of(app, game))


def show_battle(app: App, wanted: ScreenshotRequest, about: str) -> None:
    """Show the question about the state's plan in the first fight that it leads. Raises ValueError if there is none."""
    game = card_game(wanted, about)[0] if about else game_of(wanted)
    if not game.seats.people:
        raise ValueError("this panel shows a player's battle, but no state is played: name one with --as")
    wars, seats = WarDecisions(game), sorted(game.seats.people, key=lambda seat: seat != game.notes.get("seat"))
    turns = (Turn(seat, PLAN, serial) for seat in seats for serial in fights_of(game.space, game.names.state(seat)))
    if (turn := next(filter(wars.takes_orders, turns), None)) is None:
        raise ValueError(f"{seats[0]} leads no fight on {game.today}")
    with_question(app, game, turn)


def show_aftermath(app: App, wanted: ScreenshotRequest, about: str) -> None:
    """Show the outcome of the first battle that the state leads. Raises ValueError if none ends during the game."""
    game, cabinet = card_game(wanted, about)
    story, state = PlayedStory(game, game.day), cabinet.state
    while game.day <= game.last_day and game.failure is None:
        heard = game.seen_events
        advance_to(game, date.fromordinal(game.day + 1))
        ended = {int(row["subject"]) for row in ended_fights(game, heard) if aftermath(game, row, state) is not None}
        if not ended:
            continue
        story.involved |= ended
        story = story.today()
        for episode in story.episodes:
            if episode.serial in ended and (beat := EpisodeBeats(story, episode, app.ui.theme.palette_name).beat(OUTCOME)):
                app.push(StillScreen(app, partial(Still, beat.stage, format_day(beat.day))))
                return
    raise ValueError(f"no fight of {state} ends before {game.today}")


def show_game(app: App, wanted: ScreenshotRequest, about: str) -> None:
    """Show a place on a game's map, or the scene to which it leads. Without a name, show what a player or spectator sees."""
    if not wanted.name and wanted.seat is None and wanted.save is None and wanted.day is not None:
        show_watching(app, wanted, about)
        if app.top is not None:
            return
    game = game_of(wanted)
    if not wanted.name and Schedule(game).next() is not None:
        day = game.day
        with_question(app, game)
        if game.day == day:
            return
        game = game_of(wanted)  # what was waiting needed no answer, so the first game has run on to a later question
    screen = GameScreen(app, game)
    open_place(screen, wanted.name, about)
    if (turn := screen.view.asked) is not None and turn.seat and screen.view.schedule.decision_of(turn) is not None:
        screen.close()
        with_question(app, game, turn)
        return
    app.replace(screen)
    app.settle(4)
    settle_forecasts(app, screen.view)
    screen.ground.wait()


def settle_forecasts(app: App, view: View) -> None:
    """Wait for the AI votes and forecasts that the screen requested."""
    while view.background.is_busy:
        view.background.wait()
        app.settle(2)
    for ticket in list(view.game.foresight.forecaster.tickets):
        ticket.result(PATIENCE)
    app.settle(2)
    for ticket in list(view.game.foresight.forecaster.tickets):
        ticket.result(PATIENCE)


Shot = Callable[[App, ScreenshotRequest, str], object]
"""Opens a screen for the subject after the colon, as in `state:KGZ`. Raises ValueError if there is nothing to show."""
SCREENS: dict[str, Shot] = {
    "featured": lambda app, _wanted, _about: app.push(OpeningScreen(app)),
    "opening": show_picker,
    "start": show_picker,
    "briefing": show_briefing,
    "tutorial": show_tutorial,
    "watch": show_watching,
}
PLACES: dict[str, Shot] = {
    **SCREENS,
    **dict.fromkeys(("none", *PANELS, *DIALOGS, "council", "crisis", "vote", "count", "decision", "handover"), show_game),
    "verdict": show_ending,
    "comparison": show_ending,
}
CARDS: dict[str, Shot] = {
    **dict.fromkeys(("table", "card", "calendar"), show_question),
    "ending": show_ending,
    "downfall": show_downfall,
    "operations": show_battle,
    "aftermath": show_aftermath,
}
"""The screens whose subject is a bookmark or a card."""
SHOTS = PLACES | CARDS


def render_screen(wanted: ScreenshotRequest) -> App:
    """Return a headless app that shows the requested screen.

    Raises:
        ScenarioError: If the scenario cannot be loaded.
        ValueError: If the day, state, language, panel or the panel's subject does not exist.
    """
    name, _, about = wanted.panel.partition(":")
    if name and name not in SHOTS:
        raise ValueError(f"there is no panel {name!r}; there are {', '.join(SHOTS)}")
    require_language(wanted.language)
    wanted = with_seat_id(wanted)
    settings = Settings(
        palette=wanted.palette, scale=wanted.scale, reduced_motion=True, tooltip_delay=0.0, language=wanted.language,  # type: ignore[arg-type]
    )  # fmt: skip
    app = App(wanted.size, headless=True, settings=settings)
    app.now = 10.0
    SHOTS[name or "none"](app, wanted, about)
    app.settle(6)
    return app


def question_day(app: App) -> date | None:
    """Return the day to which a game has run on for its next question; None on any other screen."""
    return app.top.game.today if isinstance(app.top, PlayScreen) else None


def write(app: App, path: Path) -> None:
    """Save the screenshot, creating its directory. Raises OSError if writing fails."""
    path.parent.mkdir(parents=True, exist_ok=True)
    save_picture(app.surface, path)
