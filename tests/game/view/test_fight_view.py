"""A seat's view of a fight: it knows neither the script nor the enemy's plans."""

import numpy as np
import pytest
from game.forecasting.test_fight_forecast import after_the_vote, before_the_vote, request_of
from led_fights import Outlook, call_up, led_by

from sim.game.battles.battle import Battle, fights_of
from sim.game.battles.fight_day import read_fight
from sim.game.diplomacy.available_orders import answer_order
from sim.game.session import Game
from sim.game.storage.copies import copy_of
from sim.game.turns.table import Table
from sim.game.view.seat import SeatView
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER

FIGHTS = [
    ("real-timeline", "KAZ", "bloody-january", 3),
    pytest.param("real-timeline", "ARM", "forty-four-days", 12, marks=pytest.mark.extended),
    pytest.param("real-timeline", "RUS", "bloody-january", 12, marks=pytest.mark.extended),
    pytest.param("siberia", "SIB", "an-ocean-away", 6, marks=pytest.mark.extended),
]


def read_fights(game: Game, seat: str) -> list[object]:
    fights, records = SeatView(game, seat).fights, []
    for crisis in fights_of(game.space, game.names.state(seat)):
        field = fights.battlefield(crisis)
        records += [field.locations, field.units, field.theatre, field.target]
        records += [field.unit_name(unit.row) for unit in field.units]
        records += [Outlook(field.battle, lives=40), fights.relief(crisis)]
    for request in (one for one in game.waiting(seat) if one.kind == "contribute"):
        records += [read(request.subject) for read in (fights.contingents, fights.contingent_actions, fights.arrangements)]
        records.append(fights.answer_forecast(answer_order(request, "yes")).result())
    return records


def blind_copy(game: Game) -> Game:
    """Return a copy without the script and with other random numbers, whose forecasts are sampled with the same seeds."""
    copy = copy_of(game, blind=True)
    copy.setup = game.setup
    assert copy.space.world.now["seed"] != game.space.world.now["seed"]
    return copy


@pytest.mark.parametrize(("world", "seat", "bookmark", "turns"), FIGHTS)
def test_a_fight_looks_the_same_in_a_blind_copy(world, seat, bookmark, turns):
    table, has_recorded_end = Table.start(world, seat, bookmark, ask=("plan", "decision", "vote")), False
    table.schedule.wars.asks_every_turn = True
    while turns and (question := table.question) is not None:
        if records := read_fights(table.game, seat):
            assert records == read_fights(blind_copy(table.game), seat), f"{question.day}, {question.kind}"
            theatres, turns = table.game.space.world.theatres, turns - 1
            has_recorded_end |= bool((theatres["until"][theatres["crisis"] > 0] < NEVER).any())
        table.schedule.close(question.turn) if question.kind == "plan" else table.play(question.move("vote:yes") or "pass")
        table.refresh()
    assert not turns and (has_recorded_end or world == "siberia")


def test_reading_a_day_of_a_fight_hides_its_recorded_end_and_leaves_it_in_the_game():
    game = Game.start("real-timeline", 1, {"KAZ": "person"}, bookmark="bloody-january")
    (crisis,), world, before = led_by(game, "KAZ"), game.space.world, game.space.buffer.copy()
    slot = Battle(game, crisis, "KAZ").slot
    assert read_fight(world, game.setting, slot, crisis).theatre["until"] == NEVER > world.theatres["until"][slot]
    assert np.array_equal(game.space.buffer, before)


def test_a_request_for_troops_looks_the_same_in_a_blind_copy():
    game, _ = after_the_vote("yes", ("RUS",))
    assert request_of(game) and read_fights(game, "RUS") == read_fights(blind_copy(game), "RUS")


def test_where_the_enemy_means_to_march_changes_nothing():
    game, _, crisis = before_the_vote(("KAZ",))
    other = copy_of(game)
    slot = Battle(game, crisis, "KAZ").slot
    troops, sides = other.space.world.formations[slot], other.space.world.theatre_sides[slot]
    is_enemy = (troops["side"] == words.CHALLENGER) & (troops["garrison"] == 0)
    troops["place"][is_enemy], troops["task"][is_enemy], sides["target"][words.CHALLENGER] = 2, words.ASSAULT, 2
    assert read_fights(other, "KAZ") == read_fights(game, "KAZ")


def test_the_orders_of_a_player_on_the_other_side_are_sealed():
    game = Game.start("real-timeline", 1, {"ARM": "person", "AZE": "person"}, bookmark="forty-four-days")
    game.advance(answers=False)
    (crisis,) = set(led_by(game, "ARM")) & set(led_by(game, "AZE"))
    before, enemy = read_fights(game, "ARM"), Battle(game, crisis, "AZE")
    for order in (enemy.order("stand"), call_up(enemy), enemy.order("talks")):
        assert game.give(order) is None
    assert read_fights(game, "ARM") == before
    assert Outlook(Battle(game, crisis, "AZE"), lives=40) != Outlook(enemy, lives=40), "its own side knows them"


def test_a_seat_sees_its_morale_with_a_cause_and_the_enemys_as_a_band():
    game, _, crisis = before_the_vote(("KAZ",))
    sides = game.space.world.theatre_sides[Battle(game, crisis, "KAZ").slot]
    sides["will"], sides["moved_by_ground"][words.HOLDER] = (0.42, 0.91), -0.3
    morale = str(SeatView(copy_of(game), "KAZ").fights.battlefield(crisis).morale)
    assert morale == "Your morale is 42 of 100, lowered by setbacks in the field. The enemy's is high."
