"""A fight that is led on the map: time stops for a turn that is worth it, orders change it, and the General Staff can take it
over."""

from datetime import date

import pygame
import pytest
from gui.games import leave_questions
from gui.stage import Stage, presses

from sim.game.battles.battle import is_left, led_by
from sim.game.core.standing_orders import given
from sim.game.session import Game
from sim.game.turns.questions import FIGHT
from sim.gui.screens.battle.screen import PANEL
from sim.gui.screens.common.battle_text import ORDERS
from sim.gui.screens.flow.game_screen import GameScreen
from sim.orders.order import Order
from sim.orders.troop_orders import theatre_of


def leading(bookmark="bloody-january", seat="KAZ", size=(1600, 900), **settings):
    """A game at a bookmark whose month has begun, at the first turn of its fight."""
    game = Game.start("real-timeline", 1, {seat: "person"}, bookmark=bookmark)
    game.cabinet.deal()
    game.cabinet.close()
    stage = Stage(lambda app: GameScreen(app, game), size, **settings)
    view = stage.app.top.view
    for turn in [turn for turn in view.schedule.waiting() if turn.kind != FIGHT]:
        view.schedule.close(turn)  # ministers decide on the appeal
    view.paused = False
    stage.until(lambda: view.panel == PANEL and stage.ui.place_of("operations.begin") is not None)
    return stage, view


@pytest.fixture(scope="module")
def fight():
    stage, view = leading()
    yield stage, view
    stage.app.close()


def test_a_turn_opens_by_itself_and_time_waits_for_it(fight):
    stage, view = fight
    day = view.game.day
    view.paused = False
    stage.step(count=5, seconds=1.0)
    assert view.game.day == day and not view.running
    assert stage.has("Start the night") and stage.has("Possible outcomes".upper()) and stage.has("Almaty airport")


def standing(stage, front):
    """Where the places of a fight are on the screen."""
    boxes = {place: stage.ui.place_of(f"operations.map.{place}") for place in front.battle.places}
    return {place: tuple(round(middle) for middle in box.centre) for place, box in boxes.items() if box is not None}


def test_an_order_is_drawn_up_by_keys_struck_out_and_given_with_the_turn(fight):
    stage, view = fight
    front = stage.app.top.operations.front
    stage.key("2")
    assert front.chosen == "move"
    stage.key("1")
    assert len(front.orders) == 1
    stage.key("backspace")
    assert not front.orders
    stage.key("6")
    assert [order.option for order in front.orders] == ["talks"]
    places = standing(stage, front)
    stage.key("space")
    stage.until(lambda: given(view.game, front.serial, "KAZ") == ["talks"], 60)
    view.open(PANEL, front.serial)
    stage.until(lambda: stage.app.top.operations.front is not None and len(standing(stage, stage.app.top.operations.front)) > 1)
    stage.step(count=3, seconds=1.0)
    assert standing(stage, stage.app.top.operations.front) == places, "the places of a fight stand where they stood"


def test_who_leaves_it_to_the_staff_is_not_asked_again(fight):
    stage, view = fight
    (serial,) = led_by(view.game, "KAZ")
    stage.until(lambda: not view.fight_waits or view.panel == PANEL)
    if view.panel != PANEL:
        view.open(PANEL, serial)
        stage.until(lambda: stage.ui.place_of("operations.staff") is not None)
    stage.click("operations.staff")
    stage.step(count=3)
    assert is_left(view.game, serial, "KAZ") and not led_by(view.game, "KAZ")
    seen, day, given = set(), view.game.day, len(view.game.course.entries)
    view.paused = False

    for _ in range(600):
        seen.add(view.panel)
        if view.game.day >= day + 3 or theatre_of(view.game.space, serial) < 0:
            break
        leave_questions(view)
        view.leave()
        view.dialog = None
        view.paused = False
        stage.step(seconds=0.2)
        if stage.app.top.operations.front is not None:
            stage.app.top.operations.front.weighing.wait()
    assert view.game.day > day
    assert PANEL not in seen and is_left(view.game, serial, "KAZ")
    assert not any(entry["by"] == "person" and entry["kind"] == "command" for entry in view.game.course.entries[given:])


@pytest.mark.extended
def test_two_people_lead_their_sides_of_the_same_turn():
    game = Game.start("real-timeline", 1, {"ARM": "person", "AZE": "person"})
    game.advance(date(2020, 9, 29), answers=False)
    stage = Stage(lambda app: GameScreen(app, game), (1280, 720))
    stage.app.top.operations.before_the_council = lambda _front: None
    view, day = stage.app.top.view, game.day
    view.paused = False
    asked = []
    while game.day == day:
        stage.until(lambda: view.panel == PANEL or view.handing is not None or game.day > day)
        if view.handing is not None:
            stage.click("handover.go")
        elif view.panel == PANEL:
            asked.append(view.seat)
            stage.until(lambda: stage.ui.place_of("operations.begin") is not None)
            stage.click("operations.begin")
    assert sorted(asked) == ["ARM", "AZE"]
    stage.app.close()


@pytest.mark.parametrize("size", [(900, 520), (1280, 720), (3840, 2160)])
def test_every_size_has_all_parts_and_nothing_lies_on_another(size):
    stage, _ = leading(size=size, scale=2.0 if size[0] > 2000 else 1.0, reduced_motion=True)
    stage.app.top.operations.front.weighing.wait()
    stage.step(count=4)
    boxes = [stage.ui.place_of(f"operations.{part}") for part in ("places", "coming", "orders")]
    assert all(box is not None and box.w > 150 for box in boxes)
    for one, other in ((0, 1), (0, 2), (1, 2)):
        shared = boxes[one].common(boxes[other])
        assert shared.w <= 0 or shared.h <= 0
    names = ("begin", "staff", *(f"order.{kind}" for kind in ORDERS))
    assert all(stage.ui.place_of(f"operations.{name}") is not None for name in names)
    stage.app.close()


def test_a_key_that_was_on_its_way_when_the_fight_opened_gives_no_order():
    stage, _ = leading(size=(1280, 720))
    front = stage.app.top.operations.front
    stage.step([*presses(pygame.K_5), *presses(pygame.K_SPACE)])
    stage.step()
    assert not front.orders and not front.chosen and stage.app.top.view.panel == PANEL
    stage.step(seconds=0.6)
    stage.key("2")
    assert front.chosen == "move"
    stage.app.close()


def test_a_turn_that_is_left_open_waits_and_space_goes_back_to_it():
    stage, view = leading(size=(1280, 720))
    day = view.game.day
    stage.key("escape")
    stage.step(count=3)
    assert view.panel != PANEL and stage.has("Your troops await orders")
    stage.step(count=5, seconds=1.0)
    assert view.game.day == day
    stage.key("space")
    stage.step(count=2)
    assert view.panel == PANEL
    stage.app.close()


def test_the_council_votes_before_the_night():
    stage, view = leading()
    appeal = next(one for one in view.waiting() if one.kind == "appeal")
    assert view.give(Order("KAZ", "appeal", "peacekeepers", appeal.subject, organisation=str(appeal.organisation)))
    while view.asked is None or view.asked.kind != "vote":
        assert view.game.day < view.game.first_day + 10
        if view.panel == PANEL and stage.ui.place_of("operations.begin") is not None:
            stage.click("operations.begin")
        elif view.asked is not None:
            view.schedule.close(view.asked)
            view.asked = None
        else:
            view.paused = False
            stage.step(seconds=0.1)
    assert any(view.schedule.due_fights()) and view.panel != PANEL
    stage.app.close()


def test_a_fight_ends_in_a_scene_of_its_own_and_can_be_fought_again():
    stage, view = leading(size=(1280, 800), reduced_motion=True)
    assert stage.has("Crowds have turned against you"), "the first turn says what it is about"
    began = view.game.day
    stage.click("operations.staff")
    while view.dialog is None:
        leave_questions(view)
        if view.panel:
            view.leave()
        assert view.game.day < began + 120
        view.go(view.game.day + 1)
        stage.step(count=2)
    assert view.dialog[0] == "aftermath" and stage.has("WHO CAME, AND WHO DID NOT") and stage.has("WHAT IT COST")
    ended, branches = view.game.day, len(view.game.courses)
    stage.step(count=5, seconds=1.0)
    assert view.game.day == ended, "time waits for it"
    stage.click("aftermath.again")
    assert view.dialog is None and view.game.day < ended and len(view.game.courses) == branches + 1
    assert not view.game.cabinet.is_open, "the month's answers stay as they were given"
    stage.app.close()
