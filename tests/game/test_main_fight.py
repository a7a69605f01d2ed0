"""A what-if is scored by its own fight, orders state their price, and an ally chooses what it sends."""

import pytest

from sim.game import KINDS, Table
from sim.game.core.standing_orders import HANDED_OVER
from sim.game.turns.kinds.plan import war_facts
from sim.game.turns.questions import PASS
from sim.game.view.relief import Relief
from sim.narration.positions.reasons import DEEDS
from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import commands_of, theatre_of
from sim.rules.vocab import theatre as words
from sim.rules.vocab.contingents import CAVEATS
from sim.rules.vocab.deeds import STOOD_ASIDE

pytestmark = pytest.mark.extended
SEED = 3
"""A game in which the council votes troops."""


@pytest.fixture(scope="module")
def invasion(tmp_path_factory):
    file = tmp_path_factory.mktemp("what-if") / "invasion.yaml"
    event = "{at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 30000}}"
    file.write_text(f"format: 6\nextends: real-timeline\nstart: 2023-03-01\nevents:\n  invasion: {event}\n", "utf-8")
    return lambda seats, ask: Table.start(str(file), seats, "added-crisis", SEED, ask)


def helpful(table):
    return next((move.id for move in table.question.answers if move.id.endswith((":defence", "vote:yes"))), PASS)


def values(table, seat):
    return {goal.name: goal.value for goal in table.game.goals(seat)}


def test_ground_that_was_won_back_counts_and_other_wars_do_not(invasion):
    table = invasion("TJK", ("decision", "vote")).play_out(helpful)
    world, state = table.game.space.world, table.game.names.state
    assert world.main_fight["ground_lost"][0] == 0.0 and 0.5 < values(table, "TJK")["security"] < 0.9
    here, anywhere = world.setbacks["fight_soldiers_lost"], world.setbacks["soldiers_lost"]
    assert 0.0 < here[state("RUS")] < anywhere[state("RUS")] and here[state("UKR")] == 0.0 < anywhere[state("UKR")]


def test_the_attacker_gains_what_the_defender_loses_and_flight_saves_no_army(invasion):
    table = invasion(("TJK", "AFG"), ())
    game = table.game
    game.pass_time(game.day + 1, answers=False)
    assert game.give(Order("TJK", "command", "recall", game.space.world.main_fight["crisis"].item(0), 10.0)) is None
    table.play_out(helpful)
    fight = game.space.world.main_fight[0]
    assert values(table, "AFG")["prevail"] == pytest.approx((fight["ground_lost"] + fight["ground_taken"]) / 2)
    assert values(table, "TJK")["security"] < 1.0 - values(table, "AFG")["prevail"] / 2 and fight["army_lost"] > 0.3
    assert values(table, "TJK")["office"] < 0.7 * (1.0 - fight["recalled"] / fight["army"]) + 1e-6


def test_an_order_costs_the_office_that_it_states():
    table = Table.start("siberia-convoy", "SIB", "one-convoy", 1, ("decision", "vote", "plan"))
    while not table.question.move("plan:reserves"):
        table.play(table.question.answers[table.question.kind == "plan"])

    def office_after(id):
        game = (copy := table.clone()).game
        copy.play(id)
        game.pass_time(game.day + 1, answers=False)
        return game.space.world.outcomes["office"][game.names.state("SIB")]

    before, reserves = office_after(PASS), table.question.move("plan:reserves")
    assert f"Office \N{MINUS SIGN}{reserves.facts['bill']['office']:.0f}" in reserves.text
    for move in table.question.answers[1:]:
        assert before - office_after(move.id) == pytest.approx(move.facts["bill"]["office"], abs=0.06), move.id


def at_the_request(table):
    while not any(move.category == "contingent" for move in table.question.answers):
        table.play(helpful(table))
    return table


@pytest.mark.parametrize("index", range(3))
def test_an_ally_sends_what_it_chose_by_the_day_that_was_stated(invasion, index):
    table = invasion("KAZ", KINDS)
    question, game = at_the_request(table).question, table.game
    assert [*question.briefs[0].captions] == ["send:all", "send:guard_only", "send:part"]
    relief = Relief(game, table.schedule.decision_of(question.turn))
    offer = relief.offers(False)[index]
    table.play(offer.id)
    table.schedule.pass_time(game.day + 1)
    sent, stated = game.space.world.contingents[relief.force, relief.state], offer.contingent
    assert (sent["troops"], CAVEATS[sent["caveat"]]) == (stated.troops, stated.caveat)
    assert sent["complete"] == stated.complete.toordinal()


def after_sending(invasion, seats):
    """Return a game on the morning after its players' troops have set out, with the serial and the row of its fight."""
    game = (table := invasion(seats, ("decision", "vote", "plan"))).game
    pass_day(table)
    serial = game.space.world.main_fight["crisis"].item(0)
    slot = theatre_of(game.space, serial)
    while not (game.is_over or game.space.world.formations["deployment"][slot].any()):
        table.play(table.question.move("send:all") or helpful(table)) if table.schedule.next() else pass_day(table)
    pass_day(table)
    return table, serial, slot


def pass_day(table):
    table.schedule.pass_time(table.game.day + 1)


@pytest.mark.parametrize("seat", ["ARM", "BLR", "KAZ", "KGZ"])
def test_a_played_ally_commands_a_formation_of_its_own(invasion, seat):
    table, serial, slot = after_sending(invasion, [seat])
    (row,) = commands_of(table.game.space, slot, state := table.game.names.state(seat))
    world = table.game.space.world
    (sent,) = world.contingents["troops"][world.deployments["crisis"] == serial, state][:1]
    assert world.formations["men"][slot, row] == pytest.approx(sent)


def test_players_for_whom_no_formation_is_left_can_come_home(invasion):
    table, serial, slot = after_sending(invasion, ["KGZ", "ARM", "BLR", "KAZ"])
    game, state = table.game, table.game.names.state("KGZ")
    assert not commands_of(game.space, slot, state) and game.give(Order("KGZ", "command", "withdraw", serial)) is None
    pass_day(table)
    assert not game.space.world.contingents["troops"][game.space.world.deployments["crisis"] == serial, state].any()


def test_an_ally_guards_the_rear_until_it_gives_another_order(invasion):
    table, serial, slot = after_sending(invasion, ["RUS"])
    game, world = table.game, table.game.space.world
    row, rear = commands_of(game.space, slot, game.names.state("RUS"))[0], world.theatres["objective"][slot]
    assert game.give(Order("RUS", "command", "rest", serial, float(words.PACKED * row + rear))) is None
    game.pass_time(game.day + 4, answers=False)
    assert world.formations[["task", "ordered"]][slot, row].item() == (words.REST, words.ORDERS_STAND)
    assert game.give(Order("RUS", "command", HANDED_OVER, serial)) is None
    pass_day(table)
    assert world.formations["ordered"][slot, row] == 0


def test_a_program_is_told_which_units_are_still_on_their_way(invasion):
    table, serial, _ = after_sending(invasion, ["KAZ"])
    units = war_facts(table.game, "KAZ", serial, "orders")["war"]["units"]
    assert [unit["has_arrived"] for unit in units if unit["owner"] == "KAZ"] == [False]


def test_recalls_in_one_turn_leave_the_last_troops(invasion):
    pass_day(table := invasion("TJK", ()))
    serial = table.game.space.world.main_fight["crisis"].item(0)
    *accepted, last = (table.game.give(Order("TJK", "command", "recall", serial, 10.0 * row)) for row in range(3))
    assert accepted == [None, None] and "last troops" in last.text


@pytest.mark.parametrize("ask", [KINDS, KINDS[:-1]])
def test_a_what_if_ends_with_its_war(invasion, ask):
    table = invasion("RUS", ask)
    while table.question and theatre_of(table.game.space, table.game.space.world.main_fight["crisis"].item(0)) >= 0:
        table.play(helpful(table))
    assert table.game.is_over and table.game.day < table.game.last_day and table.score("RUS") > 0


def test_a_reason_does_not_call_a_yes_without_troops_an_abstention():
    assert "stood aside" not in DEEDS[STOOD_ASIDE]
