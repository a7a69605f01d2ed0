"""Every screen of a game earns its click, and a click meant for one screen never answers the next."""

import pygame
import pytest
from gui.scene import blank_maps, prompts, seated, skip_background_work, to_the_question  # noqa: F401
from gui.stage import presses

from sim.game.session import Game
from sim.game.storage.saves import load, save
from sim.game.turns.questions import PASS, PLAN
from sim.game.turns.table import Table
from sim.gui.screens.flow.ending import Ending
from sim.gui.screens.flow.tutorial import begin
from sim.gui.screens.play.narration import _in_sequence
from sim.gui.screens.play.screen import onward_box
from sim.gui.screens.scene.stage import Journey
from sim.gui.screens.watch.beats import Beat

pytestmark = pytest.mark.extended


@pytest.fixture(autouse=True)
def quick(monkeypatch):
    skip_background_work(monkeypatch)


def armenia(seed):
    return Game.start("armenia-2021", seed, {"ARM": "person"}, bookmark="one-brigade")


@pytest.mark.parametrize("seed", [3, 4])
def test_armenia_takes_nine_continues_and_only_its_war_is_asked_after_its_appeal(seed):
    stage, screen = seated(armenia(seed))
    answers, beats, last = [], [], []
    while stage.app.top is screen:
        answers.append(screen.round.prompt.pages[0].tiles[0].id)
        screen.answer(answers[-1])
        beats += (told := to_the_question(stage, screen))
        last += told if any(id.startswith("appeal:") for id in answers) else []
    assert {beat.stage.call_order[-1] == "ARM" for beat in beats if beat.stage.call_order} == {False}
    others = [id for id in answers if not id.startswith("plan:")]
    assert 0 < len(answers) - len(others) <= 6
    assert len(others) == 7 and others[-1].startswith("appeal:") and len(beats) <= 9
    assert [beat.name for beat in last] == ["roll call", "fighting"]
    stage.app.close()


@pytest.mark.parametrize("language", ["en", "ru"])
def test_no_answer_lies_under_continue_and_enter_starts_no_new_game(language):
    stage, screen = seated(begin(), language=language)

    def assert_nothing_under_continue():
        stage.step()
        overlaps = {target.id: target.box.common(onward_box(stage.ui)) for target in stage.ui.seen}
        assert not [id for id, box in overlaps.items() if box.w > 0 and box.h > 0]

    def check(stage):
        assert stage.ui.place_of("play.on") == onward_box(stage.ui)

    for _ in prompts(stage, screen, check):
        assert_nothing_under_continue()
    stage.key("return")
    assert isinstance(stage.app.top, Ending)
    assert_nothing_under_continue()
    stage.app.close()


def test_a_second_click_on_a_visit_does_not_answer_the_appeal_that_follows():
    stage, screen = seated(armenia(3))
    screen.answer(PASS)
    to_the_question(stage, screen)
    screen.answer(screen.round.prompt.pages[0].tiles[0].id)
    stage.step()
    shown, place = screen.round, stage.ui.place_of("play.answer.vote:no").centre
    for kind in (pygame.MOUSEBUTTONDOWN, pygame.MOUSEBUTTONUP):
        stage.step([pygame.event.Event(kind, pos=place, button=1)], seconds=0.6)
    assert screen.round is shown and not shown.beats
    stage.click("play.answer.vote:no")
    assert screen.round is not shown
    stage.app.close()


def takes_a_press(stage, target):
    """Press on a widget without waiting, and release elsewhere."""
    place = [side * stage.ui.theme.scale for side in target.box.centre]
    stage.ui.listen(pygame.event.Event(pygame.MOUSEBUTTONDOWN, pos=place, button=1))
    is_held = stage.ui.held is not None
    stage.ui.listen(pygame.event.Event(pygame.MOUSEBUTTONUP, pos=(-1, -1), button=1))
    return is_held


def test_a_new_question_ignores_clicks_on_its_answers_only():
    stage, screen = seated(armenia(3))
    stage.step(presses(pygame.K_SPACE), count=4)
    ignored = {target.id for target in stage.ui.ring() if not takes_a_press(stage, target)}
    assert ignored == {"play.pass", *(f"play.answer.{tile.id}" for tile in screen.round.prompt.pages[0].tiles)}
    assert stage.ui.target("play.menu") in stage.ui.ring()
    stage.app.close()


@pytest.mark.parametrize("key", ["escape", "f12", "h", "m"])
def test_what_a_player_opens_over_a_new_question_takes_clicks_at_once(key):
    stage, _ = seated(armenia(3))
    stage.step()
    guarded_until = stage.ui.deaf_until
    stage.step(presses(pygame.key.key_code(key)), count=4)
    assert stage.ui.instant < guarded_until
    assert {takes_a_press(stage, target) for target in stage.ui.ring() if target.box.h > 0} == {True}
    stage.app.close()


def test_programs_and_earlier_saves_are_still_asked_about_their_war(tmp_path):
    (game := begin()).notes["delegates_wars"] = True  # as 0.5.0 saved a short start
    save(game, file := tmp_path / "earlier.article4")
    stage, screen = seated(load(file), is_loaded=True)
    assert PLAN in (prompt.question.kind for prompt in prompts(stage, screen))
    save(screen.game, new := tmp_path / "new.article4")
    stage.app.close()
    kinds = []
    Table.load(new).play_out(lambda table: kinds.append(table.question.kind) or PASS)
    assert PLAN in kinds


@pytest.mark.parametrize(("next_day", "arrives"), [(105, 2.0), (120, 0.5), (150, 0.5)])
def test_troops_that_need_ten_days_are_still_on_their_way_if_the_next_question_comes_sooner(next_day, arrives):
    stage, screen = seated(begin())
    to_the_question(stage, screen)
    march = screen.round.prompt.pages[0].stage._replace(journeys=(Journey("", "500", "", (), 0.5, None),))
    (beat,) = _in_sequence([Beat("deployment", march, 100, 120)], 100, next_day)
    assert (beat.last_day, beat.stage.journeys[0].arrives) == (min(120, next_day), arrives)
    stage.app.close()


def test_a_ruling_is_announced_even_if_its_refusal_costs_nothing():
    table = Table(
        Game.start("armenia-2021", 3, {"ARM": "person"}, bookmark="one-brigade", overrides=["parameters.calendar_rebuff=0"])
    )
    notes = []
    table.play_out(lambda table: notes.extend(brief.note for brief in table.question.briefs) or PASS)
    assert "The council must first agree that this is a case for troops." in notes
