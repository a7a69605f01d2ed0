"""What a player's commanders plan by themselves is never clearly worse than to stay where they are."""

from datetime import date

import numpy as np
import pytest

from sim.game.battles.battle import LIVES, Battle, fights_of, has_dropped, next_turn, steady
from sim.game.cards.dealing import called
from sim.game.session import Game
from sim.game.storage import saves
from sim.orders.order import Order
from sim.vocab import theatre as words

NOISE = 2.0
"""Points by which two outlooks of 300 lives may differ by luck alone."""


@pytest.mark.parametrize(
    ("world", "bookmark", "state", "days", "seed", "least"),
    [
        ("real-timeline", "forty-four-days", "ARM", 60, 2, 2),
        ("real-timeline", "four-nights-in-june", "KGZ", 12, 1, 1),
        ("ecowas", "telephone-in-conakry", "SLE", 25, 2, 2),
    ],
)
def test_no_plan_is_worse_than_to_stay(world, bookmark, state, days, seed, least):
    game = Game.start(world, seed, {state: "person"}, bookmark=bookmark)
    game.cabinet.deal()
    game.cabinet.close()
    dropped, worse = 0, []
    for _ in range(days):
        for serial in fights_of(game.space, game.cabinet.state_index):
            if next_turn(game, serial) != game.day or not Battle(game, serial, state).is_party:
                continue
            steady(game, serial, state)
            battle = Battle(game, serial, state)
            dropped += has_dropped(game.space, serial)
            stays = battle.gain((Order(state, "command", "stand", serial),), (), LIVES, 1)  # under other luck than the staff's
            worse += [(game.today, stays)] if stays > NOISE else []
        game.pass_time(game.day + 1, answers=False)
    assert dropped >= least, "there were plans to be dropped"
    assert not worse


@pytest.mark.parametrize(("led_by", "seeds"), [("lead", range(1, 9)), ("staff", (2, 5))])
def test_no_place_that_the_enemy_goes_for_is_left_without_a_shot_unless_more_is_ours_in_the_end(led_by, seeds):
    """The war of 2020 in many lives, led by a government that orders nothing, and by its General Staff alone."""
    threatened, left, worse = 0, 0, []
    for seed in seeds:
        game = Game.start("real-timeline", seed, {"ARM": "person"}, bookmark="forty-four-days")
        serial = fights_of(game.space, game.cabinet.state_index)[0]
        assert game.give(Order("ARM", "command", led_by, serial)) is None
        while fights_of(game.space, game.cabinet.state_index) and game.today < date(2020, 12, 1):
            if next_turn(game, serial) == game.day:
                steady(game, serial, "ARM")
                order = Battle(game, serial, "ARM").staff_order() if led_by == "staff" else None
                if order is not None:
                    game.give(order._replace(by="policy"))
                battle = Battle(game, serial, "ARM")
                target = int(battle.space.world.theatre_sides["shown"][battle.slot, words.CHALLENGER])
                there = battle.order("stand", target + 1.0)
                if target >= 0 and not battle.refusal(there):
                    threatened += 1
                    left += battle.abandons()
                    loses = battle.in_the_end((there,)) - battle.in_the_end(())
                    worse += [(seed, game.today, loses)] if battle.abandons() and loses > 0.0 else []
            game.pass_time(game.day + 1, answers=False)
    assert threatened >= 3 * len(seeds) and left < threatened / 2
    assert not worse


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
                steady(game, serial, "ARM")
        name = called(cabinet)
        if name:
            cabinet.put(name)
            assert cabinet.take(name, next(offer.name for offer in cabinet.hand[-1].offers if not offer.refusal)) is None
        game.pass_time(game.day + 1, answers=False)
    orders = [entry.get("option", entry.get("answer")) for entry in game.course.entries]
    assert "stand" in orders and "seven" in orders  # districts, by a timetable
    saves.save(game, tmp_path / "war.article4")
    again = saves.load(tmp_path / "war.article4")
    assert (again.digest(), again.cabinet.ledger) == (game.digest(), cabinet.ledger)


def test_where_neighbours_hunt_neighbours_the_staff_counts_lives():
    """In Osh nobody wants the places: advice to take one would kill those for whom the soldiers came."""
    game = Game.start("real-timeline", 3, {"KGZ": "person"}, bookmark="four-nights-in-june")
    for day in (12, 13):
        game.advance(date(2010, 6, day), answers=False)
        battle = Battle(game, fights_of(game.space, game.cabinet.state_index)[0], "KGZ")
        advice = battle.staff_order()
        assert advice is not None and battle.outlook((advice,)).dead < 0.95 * battle.outlook().dead
        assert not battle.is_for_land
