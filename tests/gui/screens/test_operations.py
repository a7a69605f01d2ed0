"""The way from the full map to a fight, and a fight's questions for several players. Time passes only in the council scene."""

from datetime import date

import pytest
from game.forecasting.test_fight_forecast import after_the_vote, request_of
from gui.scene import assert_readable, blank_maps, prompts, seated, to_the_kind, to_the_question  # noqa: F401
from gui.stage import Stage
from led_fights import led_by

from sim.game.core.standing_orders import given, own_commands
from sim.game.diplomacy.available_orders import answer_order
from sim.game.session import Game
from sim.game.turns.questions import PASS, PLAN, Turn
from sim.game.turns.table import Table
from sim.gui.screens.scene.war.marks import TOWN, UNIT
from sim.gui.screenshot import with_question
from sim.rules.orders.troop_orders import packed, theatre_of

pytestmark = pytest.mark.extended


def almaty(seed=1):
    return Game.start("real-timeline", seed, {"KAZ": "person"}, bookmark="bloody-january")


def leading(game, size=(1280, 720), **settings):
    """Ask the player of a game about its first fight. Return the stage, the screen and the turn."""
    stage, seat = Stage(size=size, reduced_motion=True, **settings), game.seats.people[0]
    with_question(stage.app, game, turn := Turn(seat, PLAN, led_by(game, seat)[0]))
    stage.step(count=3)
    assert stage.app.top.round.prompt.question.turn == turn
    return stage, stage.app.top, turn


def open_crisis(stage, serial):
    stage.key("m")
    stage.app.top.view.open("crisis", serial)
    stage.step(count=3)


def test_a_press_on_a_unit_and_on_a_place_gives_that_order():
    stage, screen, turn = leading(almaty())
    plan = next(one for one in screen.round.prompt.plans.unit_moves if stage.ui.place_of(f"{UNIT}{one.unit}"))
    stage.click(f"{UNIT}{plan.unit}")
    stage.click(f"{TOWN}{plan.place}")
    assert [one["value"] for one in own_commands(screen.game, turn.subject, "KAZ")] == [packed(plan.unit, plan.place)]
    stage.app.close()


def test_a_question_opened_from_the_map_leads_back_to_it_unanswered():
    stage, screen = seated(almaty())
    to_the_question(stage, screen)
    before, digest = screen.round.prompt.question.turn, screen.game.space.digest()
    stage.key("m")
    screen.view.open("actions", "forces")
    stage.step(count=2)
    stage.click(f"actions.forces.fight.{led_by(screen.game, 'KAZ')[0]}")
    stage.step(count=4)
    assert stage.app.top is screen and screen.round.prompt.question.kind == PLAN != before.kind
    stage.key("backspace")
    assert stage.app.top is not screen
    stage.key("m")
    stage.step(count=2)
    assert screen.round.prompt.question.turn == before and screen.game.space.digest() == digest
    stage.app.close()


def test_a_unit_is_chosen_released_and_moved_by_keys():
    stage, screen, turn = leading(almaty())
    plan = min(screen.round.prompt.plans.unit_moves, key=lambda one: one.unit)
    stage.key("u")
    stage.key("backspace")
    assert not screen.question.selected and not given(screen.game, turn.subject, "KAZ")
    stage.key("u")
    stage.key("1")
    assert [one["value"] for one in own_commands(screen.game, turn.subject, "KAZ")] == [packed(plan.unit, plan.place)]
    stage.app.close()


def test_who_leaves_it_to_the_staff_is_not_asked_again():
    stage, screen, turn = leading(almaty())
    stage.click("play.pass")
    for prompt in prompts(stage, screen):
        assert prompt.question.kind != PLAN
        if theatre_of(screen.game.space, turn.subject) < 0:
            break
    stage.app.close()


def test_the_map_leads_to_a_fight_even_after_it_was_left_to_the_staff():
    stage, screen, turn = leading(almaty())
    for key, label in (("0", "Take command"), ("1", "Give orders"), ("0", "Take command")):
        stage.key(key)
        assert next(prompts(stage, screen)).question.turn != turn
        open_crisis(stage, turn.subject)
        assert stage.note(f"still.fight.{turn.subject}").text == label
        stage.click(f"still.fight.{turn.subject}")
        assert next(prompts(stage, screen)).question.turn == turn and screen.game.day == screen.game.first_day
    stage.app.close()


def test_an_ally_is_asked_only_once_its_troops_have_arrived():
    game, crisis = after_the_vote("yes", ("RUS",))
    assert game.give(answer_order(request_of(game), "yes")) is None
    table, turn, waited = Table(game, [PLAN]), Turn("RUS", PLAN, crisis), 0
    table.schedule.early = turn
    while table.schedule.next() is None and waited < 30:
        assert not table.schedule.wars.takes_orders(turn)
        table.schedule.pass_time(game.day + 1)
        waited += 1
    assert 0 < waited < 30 and table.question.turn == turn and table.question.briefs[0].ask == "Do your troops stay?"


def test_two_people_lead_their_sides_of_the_same_turn():
    game = Game.start("real-timeline", 1, {"ARM": "person", "AZE": "person"})
    game.advance(date(2020, 9, 29), answers=False)
    day, asked = game.day, []
    stage, screen = seated(game, nightly_orders=True)
    while (prompt := to_the_kind(stage, screen, PLAN)) and game.day == day:
        assert screen.view.seat == prompt.question.seat not in asked
        asked.append(prompt.question.seat)
        stage.key("1")
    assert sorted(asked) == ["ARM", "AZE"]
    stage.app.close()


@pytest.mark.parametrize("size", [(900, 520), (1280, 720), (3840, 2160)])
def test_every_size_has_all_places_and_answers_and_nothing_lies_on_another(size):
    stage, screen, turn = leading(almaty(), size, scale=2.0 if size[0] > 2000 else 1.0)
    assert all(stage.has(place.name) for place in screen.game.theatre(turn.subject).places)
    names = ("unit", "pass", *(f"answer.{tile.id}" for tile in screen.round.prompt.pages[0].tiles))
    assert all(stage.ui.place_of(f"play.{name}") is not None for name in names)
    assert_readable(stage)
    stage.app.close()


def test_a_question_that_is_left_open_waits_in_the_scene():
    stage, screen, turn = leading(almaty())
    day = screen.game.day
    for key in ("]", "m", "]", "escape"):
        stage.key(key)
        stage.step(seconds=5.0)
    assert stage.app.top is screen and (screen.round.prompt.question.turn, screen.game.day) == (turn, day)
    stage.app.close()


def test_the_scene_tells_the_fighting_and_the_vote_before_the_end():
    stage, screen, turn = leading(almaty(seed=3))
    game, told = screen.game, []
    while "outcome" not in told:
        assert game.day < game.first_day + 120
        assert_readable(stage)
        prompt = screen.round.prompt
        screen.answer(prompt.pages[0].tiles[0].id if prompt.plans else PASS)
        to_the_question(stage, screen)
        told += [beat.name for beat in screen.round.beats]
    assert (
        max(told.index("fighting"), told.index("roll call")) < told.index("outcome") and theatre_of(game.space, turn.subject) < 0
    )
    stage.app.close()
