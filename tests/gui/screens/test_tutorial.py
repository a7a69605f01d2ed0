"""The tutorial: its advice wins the ruling and beats the opposite advice, covers nothing, and follows a player who strays."""

import re
from collections.abc import Callable

import pytest
from gui.stage import Stage

from sim.game.storage import saves
from sim.game.turns.table import Table
from sim.game.view.calendar import Calendar
from sim.gui.i18n import choose
from sim.gui.kit.painter import CUT
from sim.gui.map.marker_layout import shared
from sim.gui.screens.flow.briefing import Briefing
from sim.gui.screens.flow.calendar_ending import CalendarEnding
from sim.gui.screens.flow.featured_starts import TUTORIAL, featured_starts, tutorial_start
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.tutorial import STATE, Tutorial, begin, resume_tutorial
from sim.gui.screens.flow.tutorial_steps import FORMER_LESSONS, FUTURES, LESSONS, NEXT

PRESSES = 60
"""More than the tutorial needs; a control that does nothing would use them up."""
FRAMES = 600
"""Frames of 0.25 s that may pass without a control to press: more than the longest wait takes."""
NEW_SEED = "if the rules have changed, run `tests/bench/figures.py tutorial`, and choose a typical `tutorial.SEED`"


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    yield
    choose("en")


def guided(**settings) -> Stage:
    """The tutorial's first visit."""
    settings = {"nightly_orders": False} | settings  # as in a new installation
    stage = Stage(lambda app: GameScreen(app, begin(), Tutorial()), size=(1280, 720), reduced_motion=True, **settings)
    stage.until(lambda: bool(stage.app.top.tutorial.pointing))
    return stage


def play(stage: Stage, deviate: Callable[[str], bool] = lambda control: False) -> GameScreen:
    """Press each marked control until the game ends, unless `deviate` does something else and returns True."""
    screen = stage.app.top
    for _ in range(PRESSES):
        if not deviate(screen.tutorial.pointing):
            stage.click(screen.tutorial.pointing)
        wait_for_advice(stage, screen)
        if stage.app.top is not screen:
            return screen
    raise AssertionError(f"stuck with {screen.tutorial.advice}:\n{stage.ui.dump()}")


def wait_for_advice(stage: Stage, screen: GameScreen) -> None:
    """Draw frames until something is marked or the game has ended."""
    for _ in range(FRAMES):
        if stage.app.top is not screen or screen.tutorial.pointing:
            return
        stage.step(seconds=0.25)
    raise AssertionError(f"nothing is marked for {screen.tutorial.advice}:\n{stage.ui.dump()}")


def check_strip(stage: Stage) -> bool:
    """Check that no text is cut, and that the advice covers no other control and quotes only numbers that the game shows."""
    stage.step(count=8)  # the members' cards are redrawn one in each frame
    strip, notes = stage.ui.place_of("tutorial"), stage.ui.notes
    covered = [one.id for one in stage.ui.targets if shared(one.box, strip) > strip.w and not one.id.startswith("tutorial")]
    page = stage.ui.screen if stage.ui.place_of("top.pause") is None else strip  # the map's bar shortens long names
    assert not covered and not [note.text for note in notes if note.state == CUT and shared(note.box, page) > 0]
    shown = set(re.findall(r"\d+", " ".join(note.text for note in notes if note.box.y < strip.y)))
    assert set(re.findall(r"\d+", stage.app.top.tutorial.advice.words)) <= shown, stage.ui.dump()
    return False


@pytest.mark.parametrize("language", ["en", pytest.param("ru", marks=pytest.mark.release)])
def test_following_the_advice_teaches_every_lesson_and_brings_the_allies(language):
    stage = guided(language=language)
    screen = play(stage, lambda control: check_strip(stage))
    ending = stage.app.top
    assert screen.tutorial.known == [*LESSONS]
    assert isinstance(ending, CalendarEnding) and screen.game.named_ending.name == "they-came", NEW_SEED
    ending.wait()
    assert ending.expected.outcomes.score > ending.ministers.score + 5
    stage.click("account.on")
    stage.key("return")
    assert isinstance(stage.app.top, OpeningScreen)
    stage.app.close()


def expected_score(seed: int, choose_by: Callable) -> float:
    """Return the score to expect after the summit, for a player who takes the `max` or the `min` of the planner's values."""
    table = Table.start(TUTORIAL, STATE, tutorial_start().bookmark, seed, ask=("decision",))
    seen = Calendar(table.game, STATE)
    while table.question is not None and seen.stage == "open":
        values = seen.plan(futures=FUTURES).result()
        move = choose_by(values, key=values.get)
        table.play(move)
    return values[move]


@pytest.mark.extended
def test_the_advice_beats_the_opposite_advice():
    assert all(expected_score(seed, max) > expected_score(seed, min) + 5 for seed in (2000, 2001))


@pytest.mark.extended
def test_a_player_who_chooses_otherwise_and_closes_everything_once_is_led_on_to_the_ending():
    stage, closed = guided(), set()
    screen = stage.app.top

    def stray(control: str) -> bool:
        moment = (screen.game.day, control.partition(".")[0])
        if control.startswith(("summit.member", "summit.answer")) and screen.summit.is_shown:
            other = next(move for move in reversed(screen.summit.moves(screen.summit.board)) if move not in control)
            stage.click(f"summit.answer.{other}")
            assert screen.tutorial.pointing == control
            stage.click("summit.confirm")
        elif control.endswith(".confirm") and moment not in closed:
            closed.add(moment)
            stage.now += 1.0  # Esc is ignored just after something has opened
            stage.key("escape")
        else:
            return False
        return True

    assert play(stage, stray).game.is_over and {part for _, part in closed} == {"summit", "war"}
    stage.app.close()


def test_the_menu_starts_it_and_it_can_be_left_and_resumed(tmp_path):
    assert TUTORIAL not in {start.world.id for start in featured_starts()} and set(FORMER_LESSONS.values()) <= set(LESSONS)
    stage = Stage(OpeningScreen, size=(1280, 720), tutorial_done=True, reduced_motion=True)
    stage.click("opening.tutorial")
    assert isinstance(stage.app.top, Briefing)
    stage.key("return")
    stage.until(lambda: isinstance(stage.app.top, GameScreen) and stage.app.top.tutorial.pointing == NEXT)
    screen = stage.app.top
    stage.key("space")
    assert screen.tutorial.advice.lesson == "veto"
    saved = saves.load(saves.save(screen.game, tmp_path / "amid.article4"))
    assert resume_tutorial(stage.app.settings, saved) is not None
    stage.click("tutorial.leave")
    assert stage.ui.place_of("tutorial") is None and resume_tutorial(stage.app.settings, saved) is None
    stage.app.close()
