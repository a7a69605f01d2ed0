"""A player in the council scene: every question is readable, one answer settles an appeal, and the keyboard suffices."""

import random
from functools import cache

import pytest
from gui.scene import assert_readable, blank_maps, prompts, seated, skip_background_work, to_the_kind, to_the_question  # noqa: F401
from gui.stage import Stage

from sim.game.core.setup import Setup
from sim.game.storage import saves
from sim.game.storage.copies import copy_of
from sim.game.turns.questions import DECISION, PASS, VOTE
from sim.gui.screens.flow.watching import WatchExits, load_history
from sim.gui.screens.watch.beats import APPEAL, DEPLOYMENT, OUTCOME, ROLL_CALL
from sim.gui.screens.watch.screen import WatchScreen
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended


@cache
def played_until_kazakhstans_crisis(seat):
    history = load_history(Setup("real-timeline"), has_seed=False)
    episode = next(one for one in history.episodes if history.names.states[one.target] == "KAZ")
    return history.game_on(episode.day, seat), episode


def in_kazakhstans_crisis(seat):
    game, episode = played_until_kazakhstans_crisis(seat)
    return copy_of(game), episode


@pytest.mark.parametrize(("world", "seat", "language"), [("real-timeline", "ARM", "en"), ("siberia", "CUB", "ru")])
def test_every_question_of_a_taken_seat_is_readable_and_its_answers_are_legal(world, seat, language, monkeypatch):
    skip_background_work(monkeypatch)
    history, dice = load_history(Setup(world), has_seed=False), random.Random(1)
    stage, screen = seated(history.game_on(history.episodes[0].day, seat), language=language)
    kinds_asked = set()
    for prompt in prompts(stage, screen):
        assert_readable(stage)
        kinds_asked.add(prompt.question.kind)
        screen.answer(dice.choice([tile.id for tile in prompt.pages[0].tiles[:3]] or [PASS]))
        assert screen.round is None, screen.view.messages
    assert kinds_asked >= {VOTE, DECISION} and screen.game.is_over
    stage.app.close()


@pytest.mark.parametrize(("key", "choice"), [("1", kinds.YES), ("2", kinds.ABSTAIN), ("3", kinds.NO)])
def test_one_answer_is_the_ballot_and_the_contingent(key, choice):
    game, episode = in_kazakhstans_crisis("ARM")
    stage, screen = seated(game)
    to_the_kind(stage, screen, VOTE)
    assert stage.has("Do you go?") and stage.has("Send troops") and stage.has("Stand aside") and stage.has("Veto")
    stage.key(key)
    told = [beat.name for beat in to_the_question(stage, screen)]
    while OUTCOME not in told:
        assert screen.round.prompt.question.kind != "contribute"
        screen.answer(PASS)
        told += [beat.name for beat in to_the_question(stage, screen)]
    (after,) = (one for one in screen.rounds.narration.story.episodes if one.serial == episode.serial)
    armenia = game.names.state("ARM")
    assert after.roll_call.votes["choice"][armenia] == choice
    assert (armenia in [contingent.state for contingent in after.contingents]) == (choice == kinds.YES)
    assert ROLL_CALL in told and (DEPLOYMENT in told) == (choice != kinds.NO)
    stage.app.close()


def test_an_ally_can_be_bargained_with_before_the_answer():
    stage, screen = seated(in_kazakhstans_crisis("RUS")[0])
    question = to_the_kind(stage, screen, VOTE).question
    stage.click("scene.seat.ARM")
    stage.point(640, 1)
    assert stage.has("With Armenia") and stage.has("accept") + stage.has("refuse")
    assert_readable(stage)
    orders = len(screen.game.branch.entries)
    stage.key("1")
    assert len(screen.game.branch.entries) > orders
    assert to_the_kind(stage, screen, VOTE).question.turn == question.turn
    stage.app.close()


def test_going_back_to_watching_saves_the_game(tmp_path):
    history = load_history(Setup("real-timeline"), has_seed=False)
    stage = Stage(lambda app: WatchScreen(app, history, WatchExits(app)), (1280, 720), reduced_motion=True)
    watching = stage.app.top
    watching.go_to(len(history.episodes) - 1, APPEAL)
    stage.step()
    stage.key("t")
    stage.until(lambda: stage.app.top is not watching and hasattr(stage.app.top, "table"), 60)
    to_the_question(stage, stage.app.top)
    stage.app.top.answer("pass")  # a game that has not moved is not saved
    to_the_question(stage, stage.app.top)
    day = stage.app.top.game.day
    stage.key("escape")
    stage.click(next(note.id for note in stage.ui.notes if note.id and note.text == "Back to watching"))
    stage.until(lambda: stage.app.top is watching, 60)
    (path,) = tmp_path.rglob(f"*{saves.ENDING}")
    assert saves.load(path).day == day
    stage.app.close()


def test_a_copy_that_has_not_worded_its_chronicle_names_the_same_leaders():
    worded, plain = (in_kazakhstans_crisis("ARM")[0] for _ in range(2))
    for years in (2, 12, 5, 20):
        for game in (worded, plain):
            game.rewind(game.first_day + 365 * years)
        assert worded.events and not plain._events
        assert [*map(plain.leader_name, plain.names.states)] == [*map(worded.leader_name, plain.names.states)]
    assert [event.text for event in plain.events] == [event.text for event in copy_of(plain).events]
