"""The battle map takes one turn's orders. Time passes, and what follows is told, only in the council scene."""

from datetime import date

import pytest
from gui.scene import assert_readable, blank_maps, prompts, seated, to_the_kind, to_the_question  # noqa: F401
from gui.stage import Stage

from sim.game.battles.battle import is_left, led_by
from sim.game.core.standing_orders import given
from sim.game.session import Game
from sim.game.turns.questions import FIGHT, PASS
from sim.gui.screens.battle.screen import PANEL
from sim.gui.screens.common.battle_text import ORDERS
from sim.gui.screens.flow.game_screen import GameScreen
from sim.orders.troop_orders import theatre_of

pytestmark = pytest.mark.extended


def leading(bookmark="bloody-january", seat="KAZ", size=(1600, 900), **settings):
    """A game at a bookmark whose month has begun, at the first turn of its fight."""
    game = Game.start("real-timeline", 1, {seat: "person"}, bookmark=bookmark)
    game.cabinet.deal()
    game.cabinet.close()
    stage = Stage(lambda app: GameScreen(app, game), size, **settings)
    view = stage.app.top.view
    view.open(PANEL, led_by(game, seat)[0])
    stage.until(lambda: view.panel == PANEL and stage.ui.place_of("operations.begin") is not None)
    return stage, view


@pytest.fixture(scope="module")
def fight():
    stage, view = leading()
    yield stage, view
    stage.app.close()


def test_no_time_passes_on_the_battle_map(fight):
    stage, view = fight
    day = view.game.day
    stage.key("]")
    stage.step(count=5, seconds=1.0)
    assert view.game.day == day
    assert stage.has("Start the night") and stage.has("Possible outcomes".upper()) and stage.has("Almaty airport")


@pytest.mark.parametrize("widget", ["operations.map.{}", "operations.map.{}.label", "operations.place.{}"])
def test_a_press_on_a_place_completes_a_move(fight, widget):
    stage, _ = fight
    front = stage.app.top.operations.front
    for offer in front.offers("move"):
        stage.click("operations.order.move")
        stage.click(widget.format(offer.place))
        assert front.orders == (offer.order,)
        stage.key("backspace")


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
    stage.key("space")
    assert given(view.game, front.serial, "KAZ") == ["talks"]
    assert view.asked == front.turn and view.game.day == view.game.first_day


def at_the_first_turn(seed=1, **settings):
    game = Game.start("real-timeline", seed, {"KAZ": "person"}, bookmark="bloody-january")
    stage, screen = seated(game, nightly_orders=True, **settings)
    return stage, screen, to_the_kind(stage, screen, FIGHT).question.turn


def test_who_leaves_it_to_the_staff_is_not_asked_again():
    stage, screen, turn = at_the_first_turn()
    stage.key("o")
    stage.click("operations.staff")
    assert stage.app.top is screen and is_left(screen.game, turn.subject, "KAZ")
    for prompt in prompts(stage, screen):
        assert prompt.question.kind != FIGHT
        if theatre_of(screen.game.space, turn.subject) < 0:
            break
    assert given(screen.game, turn.subject, "KAZ") == ["staff"]
    stage.app.close()


def test_two_people_lead_their_sides_of_the_same_turn():
    game = Game.start("real-timeline", 1, {"ARM": "person", "AZE": "person"})
    game.advance(date(2020, 9, 29), answers=False)
    day, asked = game.day, []
    stage, screen = seated(game, nightly_orders=True)
    while to_the_kind(stage, screen, FIGHT) and game.day == day:
        stage.key("o")
        asked.append(stage.app.top.operations.front.state)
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
    names = ("begin", "staff", *(f"order.{kind}" for kind in ORDERS if kind != "plan"))  # unrest has no front
    assert all(stage.ui.place_of(f"operations.{name}") is not None for name in names)
    stage.app.close()


def test_a_turn_that_is_left_open_waits_in_the_scene():
    stage, screen, turn = at_the_first_turn()
    day = screen.game.day
    stage.key("o")
    stage.key("escape")
    assert stage.app.top is screen and (screen.round.prompt.question.turn, screen.game.day) == (turn, day)
    stage.app.close()


def test_the_scene_tells_each_turn_then_the_vote_and_the_end():
    stage, screen, turn = at_the_first_turn(seed=3)
    game, told, dead, compared = screen.game, [], {}, 0
    while "outcome" not in told:
        assert game.day < game.first_day + 120
        if screen.round.prompt.question.kind == FIGHT:
            assert_readable(stage)
            text = screen.round.prompt.pages[0].stage.card.text
            stage.key("o")
            front, view = stage.app.top.operations.front, stage.app.top.view
            dead[game.day] = round(front.dead)
            if game.day - 1 in dead:
                assert f"last turn: {dead[game.day] - dead[game.day - 1]}." in front.report
                assert front.report in text and stage.has(front.report)
                compared += 1
            stage.click("operations.begin")
            assert stage.app.top is screen and not view.messages
        else:
            screen.answer(PASS)
        told += [beat.name for beat in to_the_question(stage, screen)]
    assert compared and told.index("roll call") < told.index("outcome") and theatre_of(game.space, turn.subject) < 0
    stage.app.close()


def test_the_scene_shows_every_place_and_the_battle_map_keeps_its_scale():
    stage, screen, turn = at_the_first_turn()
    words = {"held": "ours", "contested": "contested", "lost": "theirs"}
    texts, scale = stage.ui.texts(), stage.ui.theme.scale
    for place in screen.game.theatre(turn.subject).places:
        assert texts[texts.index(place.name) + 1] == words[place.status]
    stage.key("o")
    assert stage.has("Start the night") and stage.ui.theme.scale == scale
    stage.app.close()
