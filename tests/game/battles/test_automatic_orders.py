"""One General Staff commands for players and computer states."""

from datetime import date

import numpy as np
import pytest

from sim.game.battles.battle import fights_of, next_turn
from sim.game.cards.dealing import called
from sim.game.session import Game
from sim.game.storage import saves
from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import theatre as words

pytestmark = pytest.mark.extended


def test_a_player_who_orders_nothing_fights_the_war_of_a_computer_state():
    ends = []
    for order in ("lead", "staff"):
        game = Game.start("real-timeline", 2, {"ARM": "person"}, bookmark="forty-four-days")
        serial = fights_of(game.space, game.cabinet.state_index)[0]
        assert game.give(Order("ARM", "command", order, serial)) is None
        game.pass_time(date(2020, 11, 30).toordinal(), answers=False)
        assert not [entry for entry in game.past_orders if entry["kind"] == "command" and entry["by"] == "policy"]
        ends.append(
            [(event.day, event.value) for event in game.events if event.kind == "crisis decided" and event.subject == serial]
        )
    assert ends[0] == ends[1] != []


def test_the_staff_leaves_no_threatened_place_empty_for_an_assault_elsewhere():
    exposed = 0
    for seed in range(1, 9):
        game = Game.start("real-timeline", seed, {"ARM": "person"}, bookmark="forty-four-days")
        serial = fights_of(game.space, game.cabinet.state_index)[0]
        while (slot := theatre_of(game.space, serial)) >= 0:
            world = game.space.world
            threatened, own = world.theatre_sides["shown"][slot, words.CHALLENGER], world.formations[slot, : words.EACH_SIDE]
            if threatened >= 0 and world.theatres["turn"][slot] > words.DAILY:
                exposed += world.theatre_sides["target"][slot, words.HOLDER] not in (-1, threatened)
                assert threatened in own["place"]
            game.pass_time(next_turn(game, serial) + 1, answers=False)
    assert exposed > 0


def test_a_dropped_plan_binds_nobody_to_lead_the_fight():
    game = Game.start("real-timeline", 2, {"ARM": "person"}, bookmark="forty-four-days")
    game.cabinet.deal()
    game.cabinet.close()
    serial = fights_of(game.space, game.cabinet.state_index)[0]
    slot = int(np.flatnonzero(game.space.world.theatres["crisis"] == serial)[0])
    until = int(game.space.world.theatres["until"][slot])
    assert game.give(Order("ARM", "command", "stand", serial, by="policy")) is None
    game.pass_time(game.day + 1, answers=False)
    theatre = game.space.world.theatres[slot]
    assert int(theatre["until"]) == until, "the war still ends as on record"
    mine = game.space.world.formations[slot]
    assert (mine["task"][mine["ordered"] > 0] == words.GUARD).all()


def test_a_war_with_dropped_plans_and_a_signature_is_the_same_when_it_is_loaded(tmp_path):
    game = Game.start("real-timeline", 2, {"ARM": "person"}, bookmark="forty-four-days")
    cabinet = game.cabinet
    while game.today < date(2020, 10, 25):
        for serial in fights_of(game.space, cabinet.state_index):
            if next_turn(game, serial) == game.day:
                game.give(Order("ARM", "command", "stand", serial, by="policy"))
        name = called(cabinet)
        if name:
            cabinet.put(name)
            assert cabinet.take(name, next(offer.name for offer in cabinet.hand[-1].offers if not offer.refusal)) is None
        game.pass_time(game.day + 1, answers=False)
    orders = [entry.get("option", entry.get("answer")) for entry in game.branch.entries]
    assert "stand" in orders and "seven" in orders  # districts, by a timetable
    saves.save(game, tmp_path / "war.article4")
    again = saves.load(tmp_path / "war.article4")
    assert (again.digest(), again.cabinet.ledger) == (game.digest(), cabinet.ledger)
