"""A what-if is scored by its own fight, orders state their price, and an ally chooses what it sends."""

import pytest

from sim.game import Table
from sim.game.turns.questions import KINDS, PASS, WINDOW_KINDS
from sim.game.view.relief import Relief
from sim.orders.order import Order
from sim.vocab.contingents import CAVEATS

pytestmark = pytest.mark.extended
SEED = 3
"""A game in which the council votes troops."""


@pytest.fixture(scope="module")
def invasion(tmp_path_factory):
    file = tmp_path_factory.mktemp("what-if") / "invasion.yaml"
    event = "{at: 2023-05-01, crisis: {kind: aggression, target: TJK, by: AFG, men: 20000}}"
    file.write_text(f"format: 6\nextends: real-timeline\nstart: 2023-03-01\nevents:\n  invasion: {event}\n", "utf-8")
    return lambda seats, ask: Table.start(str(file), seats, "added-crisis", SEED, ask)


def helpful(table):
    return next((move.id for move in table.question.answers if move.id.endswith((":defence", "vote:yes"))), PASS)


def values(table, seat):
    return {goal.name: goal.value for goal in table.game.goals(seat)}


def test_ground_that_was_won_back_counts_and_other_wars_do_not(invasion):
    table = invasion("TJK", ("decision", "vote")).play_out(helpful)
    world, state = table.game.space.world, table.game.names.state
    assert world.main_fight["ground_lost"][0] == 0.0 and 0.5 < values(table, "TJK")["hold"] < 0.9
    here, anywhere = world.setbacks["fight_soldiers_lost"], world.setbacks["soldiers_lost"]
    assert 0.0 < here[state("RUS")] < anywhere[state("RUS")] and here[state("UKR")] == 0.0 < anywhere[state("UKR")]


def test_the_attacker_gains_what_the_defender_loses_and_flight_saves_no_army(invasion):
    table = invasion(("TJK", "AFG"), ())
    game = table.game
    game.pass_time(game.day + 1, answers=False)
    assert game.give(Order("TJK", "command", "recall", game.space.world.main_fight["crisis"].item(0), 10.0)) is None
    table.play_out(helpful)
    assert values(table, "TJK")["hold"] + values(table, "AFG")["prevail"] == pytest.approx(1.0)
    assert values(table, "TJK")["army"] < 0.7


def test_an_order_costs_the_office_that_it_states():
    table = Table.start("siberia-convoy", "SIB", "one-convoy", 1, ("decision", "vote", "fight"))
    while not (table.question.kind == "fight" and table.question.facts["calendar"]["stage"] == "crisis"):
        table.play(PASS)

    def office_after(id):
        game = (copy := table.clone()).game
        copy.play(id)
        game.pass_time(game.day + 1, answers=False)
        return game.space.world.outcomes["office"][game.names.state("SIB")]

    before, kinds = office_after(PASS), {move.order.option: move for move in table.question.answers[1:]}
    assert "office" in kinds["reinforce"].text and "morale" in kinds["talks"].text
    for move in kinds.values():
        assert before - office_after(move.id) == pytest.approx(move.facts.get("office", 0.0), abs=0.06), move.id


def at_the_request(table):
    while not any(move.category == "contingent" for move in table.question.answers):
        table.play(helpful(table))
    return table


@pytest.mark.parametrize("index", range(3))
def test_an_ally_sends_what_it_chose_by_the_day_that_was_stated(invasion, index):
    table = invasion("KAZ", WINDOW_KINDS)
    table.schedule.routine_until = 0
    question, game = at_the_request(table).question, table.game
    assert [*question.briefs[0].captions] == ["send:all", "send:guard_only", "send:part"]
    relief = Relief(game, table.schedule.decision_of(question.turn))
    offer = relief.offers(False)[index]
    table.play(offer.id)
    table.schedule.pass_time(game.day + 1)
    sent, stated = game.space.world.contingents[relief.force, relief.state], offer.contingent
    assert (sent["troops"], CAVEATS[sent["caveat"]]) == (stated.troops, stated.caveat)
    assert sent["complete"] == stated.complete.toordinal()


def test_a_program_keeps_its_moves(invasion):
    assert at_the_request(invasion("KAZ", KINDS)).question.answers[1].id == "asked-contribute:send"
