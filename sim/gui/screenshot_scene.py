"""Screenshots of a game in the council scene: a question, a vote, and the tutorial."""

from sim.game.session import Game
from sim.game.turns.questions import PASS, Turn
from sim.game.watch.episodes import has_stands
from sim.game.watch.played import PlayedStory
from sim.gui.app import App
from sim.gui.date_format import format_day
from sim.gui.screens.flow.playing import play_screen
from sim.gui.screens.flow.tutorial import begin
from sim.gui.screens.play.motion import StillScreen
from sim.gui.screens.play.narration import roll_call_of
from sim.gui.screens.play.screen import PlayScreen

LESSONS = {
    "stakes": 1, "answer": 1, "two": 1, "month": 1, "veto": 2, "visit": 3, "deal": 3, "rival": 4, "bill": 5, "promise": 5,
    "word": 5, "summit": 6, "crisis": 7, "call": 7, "fight": 7, "ruling": 8, "council": 8, "contingent": 8, "refusal": 8,
}  # fmt: skip
"""The screen of the tutorial for each lesson of earlier releases."""


def with_question(app: App, game: Game, early: Turn | None = None, card: str = "") -> App:
    """Show a game's next question, or an `early` one, at the page of a `card` if it has one."""
    screen = play_screen(app, game)
    screen.view.schedule.early, screen.view.schedule.routine_until = early, game.day
    app.push(screen)
    app.settle(2)
    if screen.view.handing is not None:
        screen.view.take_seat(screen.view.handing)
    if screen.round is not None and screen.round.prompt is not None:
        cards = [brief.card for brief in screen.round.prompt.question.briefs]
        screen.beat, screen.page = len(screen.round.beats), cards.index(card) if card in cards else 0
    app.settle(4)
    return app


def with_count(app: App, game: Game) -> bool:
    """Show a game's latest roll call. Return whether there has been one."""
    story = PlayedStory(game, game.day)
    if (vote := next(filter(has_stands, reversed(story.rulings)), None)) is None:
        return False
    beat = roll_call_of(story, vote, app.ui.theme.palette_name)
    app.push(StillScreen(app, beat.stage, format_day(beat.day), ""))
    app.settle(4)
    return True


def tutorial_step(app: App, wanted: str) -> App:
    """Show the tutorial's screen with a number from 1, or its last, giving the first answer to each question before it.

    Raises:
        ValueError: `wanted` is neither such a number nor one of `LESSONS`.
    """
    if wanted not in LESSONS and not (wanted.isdecimal() and int(wanted) >= 1):
        raise ValueError(f"the tutorial has no screen {wanted!r}; give a number from 1, as in tutorial:2")
    app.push(screen := play_screen(app, begin()))
    screen.view.schedule.routine_until = 0
    app.settle(2)
    for _ in range((LESSONS.get(wanted) or int(wanted)) - 1):
        if not _go_on(screen):
            break
        app.settle(2)
    app.settle(4)
    return app


def _go_on(screen: PlayScreen) -> bool:
    shown = screen.round
    if shown is None or screen.app.top is not screen:
        return False
    if screen.beat < len(shown.beats):
        screen.beat += 1
    elif shown.prompt is not None:
        screen.answer(next((tile.id for tile in shown.prompt.pages[0].tiles), PASS))
    return True
