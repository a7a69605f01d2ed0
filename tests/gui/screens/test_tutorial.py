"""The tutorial: following the advice wins every goal, and no other choice leaves the player without a way to the ending."""

from collections.abc import Callable

import pytest
from gui.stage import Stage

from sim.game.storage import saves
from sim.gui.kit.boxes import Box
from sim.gui.screens.flow.epilogue import Epilogue
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.loading import Loading
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.tutorial import ARROW, Tutorial, arrow_position, begin, resume_tutorial, shared
from sim.gui.screens.flow.tutorial_steps import PIECES, STATE, advice

PRESSES = 80
"""More than the tutorial needs; a control that does nothing would use them up."""
FRAMES = 600
"""Frames of 0.25 s that may pass without advice: more than a month takes."""
NEW_SEED = "if the rules have changed, choose a seed with tests/bench/bench_tutorial.py"


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def guided(**settings) -> Stage:
    """The tutorial's first morning, with its cards on the table."""
    stage = Stage(lambda app: GameScreen(app, begin(), Tutorial()), size=(1000, 620), reduced_motion=True, **settings)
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
    raise AssertionError(f"stuck with {advice(screen)}:\n{stage.ui.dump()}")


def wait_for_advice(stage: Stage, screen: GameScreen) -> None:
    """Draw frames until something is marked or the game has ended."""
    view = screen.view
    for _ in range(FRAMES):
        if stage.app.top is not screen or screen.tutorial.pointing:
            return
        if screen.operations.front is not None:
            screen.operations.front.weighing.wait()
        if view.panel == "council" and view.shown in view.motions():
            stage.until(lambda: not view.awaited(view.shown))
        stage.step(seconds=0.25)
    raise AssertionError(f"nothing is marked for {advice(screen)}:\n{stage.ui.dump()}")


def test_following_the_advice_wins_every_goal_and_the_ending_shows_the_difference():
    stage = guided()
    screen = play(stage)
    game, ending = screen.view.game, stage.app.top
    assert sorted(screen.tutorial.known) == sorted(PIECES), NEW_SEED
    assert [goal.result for goal in game.goals(STATE)] == ["won"] * 3, NEW_SEED
    given = {entry["kind"] for entry in game.course.entries if entry["by"] == "person"}
    assert {"appeal", "vote", "offer", "deal", "contribute"} <= given
    bought = next(deal for deal in game.deals(STATE) if deal.proposer == STATE)
    assert (bought.taker, bought.give, bought.give_status, bought.get_status) == ("COS", "troops", "kept", "kept")
    assert isinstance(ending, Epilogue)
    ending.wait()
    stage.step(count=2)
    assert stage.has("100 of 100 points") and ending.alternatives.ministers.scores[STATE] < 100, NEW_SEED
    assert any(row.difference.is_yours for row in ending.rows) and any(ending.causes.values())
    stage.click("epilogue.real")
    assert isinstance(stage.app.top, OpeningScreen)
    stage.app.close()


@pytest.mark.extended
def test_a_player_who_refuses_everything_reaches_the_ending_with_less():
    stage = guided()

    def refuse(control: str) -> bool:
        if control.startswith("event.") and control != "event.back":
            answers = [target.id for target in stage.ui.targets if target.id.startswith("event.answer.") and target.focusable]
            card = stage.app.top.table.event.card
            stage.click(answers[0] if card == "half-a-town" else answers[-1])
            stage.click("event.give")
        elif control.startswith("council.") and control != "council.call":
            stage.click("council.vote.no")
            stage.click("council.call")
        elif control == "decision.yes":
            stage.click("decision.no")
        else:
            return False
        return True

    game = play(stage, refuse).view.game
    assert game.is_over and isinstance(stage.app.top, Epilogue)
    assert sum(goal.is_won for goal in game.goals(STATE)) < 2
    stage.app.close()


def test_a_player_who_closes_everything_once_is_led_on_to_the_ending():
    stage, closed = guided(), set()

    def close(control: str) -> bool:
        part = control.partition(".")[0]
        moment = (stage.app.top.view.game.day, part)
        if part not in ("event", "council", "operations", "decision") or moment in closed:
            return False
        closed.add(moment)
        stage.now += 1.0  # Esc is ignored just after something has opened
        stage.key("escape")
        return True

    assert play(stage, close).view.game.is_over
    assert {part for _, part in closed} >= {"event", "council", "operations"}
    stage.app.close()


def test_it_can_be_left_at_any_time_and_a_saved_game_is_guided_on(tmp_path):
    stage = guided()
    path = saves.save(stage.app.top.view.game, tmp_path / "amid.article4")
    stage.click("tutorial.leave")
    assert stage.app.top.tutorial.left and not stage.has("Continue without advice") and stage.has("2 matters need you.")
    assert resume_tutorial(stage.app.settings, begin()) is None, "who has left it is not led again"
    stage.app.settings.tutorial_done = False
    stage.app.push(Loading.of_save(stage.app, path))
    stage.until(lambda: isinstance(stage.app.top, GameScreen))
    assert stage.app.top.tutorial is not None
    stage.app.close()


def test_who_takes_up_the_other_card_first_is_advised_from_there():
    stage = guided()
    stage.click("table.open.1")
    assert stage.app.top.tutorial.pointing == "event.give"
    stage.click("event.give")
    assert stage.app.top.tutorial.pointing == "table.open.0"
    stage.app.close()


def test_the_advice_covers_neither_the_marked_control_nor_its_neighbours():
    stage = guided()
    stage.click(stage.app.top.tutorial.pointing)
    marked = stage.ui.place_of(stage.app.top.tutorial.pointing)
    assert shared(stage.ui.place_of("tutorial"), marked) == 0
    _, x, y, _, _ = arrow_position(stage.ui, marked.inset(-4), level=0)
    arrow = Box(x - ARROW, y - ARROW, 2 * ARROW, 2 * ARROW)
    answers = [target for target in stage.ui.targets if target.id.startswith("event.answer.") and target.focusable]
    assert len(answers) > 1 and not [target.id for target in answers if shared(arrow, target.box) > 0]
    stage.app.close()
