"""One forecast of a fight, and what the council's answer and a contingent change in it (Almaty, January 2022)."""

from datetime import date

import pytest
from led_fights import Outlook

from sim.game.battles.battle import Battle
from sim.game.session import Game
from sim.game.view.seat import SeatView
from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab import theatre as words


def before_the_vote(people: tuple[str, ...] = ("RUS", "KAZ")) -> tuple[Game, int, int]:
    """Return a game, the serial of the motion for peacekeepers, and that of its crisis."""
    game = Game.start("real-timeline", 1, dict.fromkeys(people, "person"), bookmark="bloody-january")
    appeal = next(one for one in game.waiting("KAZ") if one.kind == "appeal")
    assert game.give(Order("KAZ", "appeal", "peacekeepers", appeal.subject, organisation="CSTO")) is None
    while not game.motions():
        game.advance(answers=False)
    return game, game.motions()[0], appeal.subject


def after_the_vote(choice: str, people: tuple[str, ...] = ("RUS", "KAZ")) -> tuple[Game, int]:
    game, motion, crisis = before_the_vote(people)
    rows = game.space.world.decisions
    votes = (rows["kind"] == kinds.VOTE) & (rows["subject"] == motion)
    rows["option"][votes], rows["chosen_by"][votes] = kinds.CHOICES.index(choice), kinds.BY_POLICY
    while motion in game.motions():
        game.advance(answers=False)
    return game, crisis


def request_of(game: Game):
    return next(one for one in game.waiting("RUS") if one.kind == "contribute")


def test_map_council_and_game_give_the_same_numbers():
    game, motion, crisis = before_the_vote()
    now, on_the_map = game.fight_forecast(crisis, "KAZ"), Outlook(Battle(game, crisis, "KAZ"))
    assert (on_the_map.ends, on_the_map.dead) == (now.ends, now.dead)
    assert game.ends(crisis, "KAZ") == now.likeliest()
    blocked, passed = game.fight_stakes(motion, "KAZ")
    stakes = SeatView(game, "KAZ").council.stakes(motion).result()
    outcomes = [one for one in stakes.consequences if one.id in words.OUTCOMES]
    game.close()
    assert outcomes and all((one.blocked, one.passed) == (blocked.ends[one.id], passed.ends[one.id]) for one in outcomes)
    assert stakes.deaths == (passed.dead, blocked.dead)
    assert blocked.chance("held").value < now.chance("held").value < passed.chance("held").value


def test_after_the_vote_the_map_shows_what_the_council_foresaw():
    game, motion, _ = before_the_vote()
    digest, foreseen = game.digest(), game.fight_stakes(motion, "KAZ")[1].chance("held")
    assert game.digest() == digest, "a forecast leaves the game alone"
    game, crisis = after_the_vote("yes")
    assert game.fight_forecast(crisis, "KAZ").chance("held").value == pytest.approx(foreseen.value, abs=0.1)


def test_a_vote_steadies_the_police_before_a_soldier_arrives_and_a_refusal_shakes_them():
    causes = {}
    for choice in ("yes", "no"):
        game, crisis = after_the_vote(choice)
        while game.motions():
            game.advance(answers=False)
        world, slot = game.space.world, theatre_of(game.space, crisis)
        if choice == "no":
            game.advance(answers=False)
        assert not world.theatre_places["guests"][slot].any()
        causes[choice] = (float(world.theatres["surprise"][slot]), *world.theatre_sides["cause"][slot])
    assert causes["no"][0] < 0.0 < causes["yes"][0]
    assert causes["yes"][1] > causes["no"][1] and causes["yes"][2] < causes["no"][2]


def test_a_caveat_weakens_the_forecast_and_binds_the_troops():
    game, crisis = after_the_vote("yes")
    request = request_of(game)
    assert game.give(Order("RUS", "contribute", "yes", request.subject)) is None
    free = game.fight_forecast(crisis).chance("held").value
    assert game.give(Order("RUS", "contribute", "no_combat", request.subject)) is None
    token = game.fight_forecast(crisis).chance("held").value
    assert game.give(Order("RUS", "contribute", "no", request.subject)) is None
    assert game.fight_forecast(crisis).chance("held").value < token < free
    assert game.give(Order("RUS", "contribute", "yes", request.subject)) is None
    ours = next(one for one in game.contingents(request.subject) if one.state == "RUS")
    game.advance(answers=False)
    force = list(game.space.world.deployments["serial"]).index(request.subject)
    row = game.space.world.contingents[force, game.names.state("RUS")]
    assert row.caveat == contingents.NO_COMBAT and date.fromordinal(int(row.arrives)) == ours.arrives
    game.advance(int(row.arrives) + 1, answers=False)
    formations = game.space.world.formations[theatre_of(game.space, crisis)]
    unit = list(formations["owner"]).index(game.names.state("RUS"))
    assert formations["task"][unit] >= words.EVACUATE
    assert "caveat" in game.try_order(Order("RUS", "command", "guard", crisis, float(words.PACKED * unit))).text


def test_every_listed_arrangement_is_accepted_and_bad_ones_say_why():
    game, _ = after_the_vote("yes")
    force = request_of(game).subject
    moves = [move for move in game.contingent_moves(force, "RUS") if not move.refusal]
    assert {"unit", "guard_only", "withdraw_lift"} <= {move.order.option for move in moves}
    assert all(game.try_order(move.order) is None for move in moves)
    digest = game.digest()
    for order, why in (
        (Order("RUS", "contribute", "unit", force, 999.0), "not one that this state can send"),
        (Order("RUS", "contribute", "offer_lift", force, whom="RUS"), "another state"),
        (Order("KAZ", "contribute", "guard_only", force), "has not been asked"),
        (Order("RUS", "contribute", "guard_only", force + 500), "is being raised"),
    ):
        assert why in game.give(order).text
    assert game.digest() == digest
