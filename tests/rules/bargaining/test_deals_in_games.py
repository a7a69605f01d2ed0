"""Bargaining in a shipped scenario: the offers that a game shows, routine business, scripted deals and the record."""

from datetime import date

import pytest
from rules.script.script_world import Play

from sim.game.session import Game
from sim.narration.sentences import sentence
from sim.rules.orders.order import Order
from sim.rules.vocab import deals, kinds


@pytest.fixture
def game():
    return Game.start("real-timeline", 1, {"KAZ": "person"}, bookmark="bloody-january")


@pytest.mark.extended
def test_the_recorded_history_has_no_invented_deals_or_motions():
    overrides = ("parameters.routine_business=2", "parameters.deal_will=5")
    world = Game.start("real-timeline", 1, {"KAZ": "person"}, overrides=overrides, bookmark="bloody-january").space.world
    assert world.now["deals_proposed"][0] == 0
    assert not world.dealings["tabled_on"].any()


def test_an_offer_does_what_the_game_says(game):
    assert game.give(Order("KAZ", "propose", "programme")) is None
    serial, digest = game.motions()[-1], game.digest()
    useful = [one for one in game.offers(serial, "KAZ") if one.gain > 0.06]
    before, offer = game.motion(serial).chance, max(useful, key=lambda one: one.acceptance)
    assert game.digest() == digest and offer.refusal is None and offer.gain > 0.05
    assert game.give(offer.order) is None
    (deal,) = game.deals("KAZ")
    assert game.space.world.deals["probability"][0] == offer.acceptance
    assert deal.stage == "agreed" and deal.motives == offer.motives
    assert game.motion(serial).chance - before == pytest.approx(offer.gain, abs=0.03)
    assert [promise.to for promise in game.promises_on(serial, offer.whom)] == ["KAZ"]
    assert "an aid programme for Kazakhstan" in deal.text


def test_every_listed_offer_and_proposal_can_be_made(game):
    assert game.give(Order("KAZ", "propose", "exercise")) is None
    serial = game.motions()[-1]
    listed = [*game.offers(serial, "KAZ"), *game.membership_offers("KAZ", "UZB"), *game.membership_offers("KAZ", "ARM")]
    listed += [*game.offers(serial, "KAZ", side="no"), *game.proposals("KAZ")]
    assert sum(one.refusal is None for one in listed) > 20
    assert all((game.try_order(one.order) is None) == (one.refusal is None) for one in listed)


def test_every_member_shows_one_or_two_wants(game):
    wants = {state: game.wants(state) for state in ("ARM", "BLR", "KAZ", "KGZ", "RUS", "TJK")}
    assert all(1 <= len(found) <= 2 for found in wants.values())
    assert len({found[0].kind for found in wants.values()}) >= 3


@pytest.mark.extended
@pytest.mark.parametrize(
    ("played", "mode", "is_tabled"), [(True, 1, True), (False, 1, False), (False, 2, True), (True, 0, False)]
)
def test_routine_business_follows_its_parameter(played, mode, is_tabled):
    people = {"BLR": "person"} if played else {}
    game = Game.start("real-timeline", 1, people, overrides=(f"parameters.routine_business={mode}",))
    while game.day < date(1997, 1, 1).toordinal():
        game.advance(date(1997, 1, 1), answers=False)
    assert game.space.world.dealings["tabled_on"].any() == is_tabled


@pytest.mark.extended
def test_a_scripted_promise_binds_and_can_be_read():
    play = Play(
        "  act: {at: 2000-01-02, do: [{deal: {from: ARD, to: BOR, give: money, money: 0.5, get: support, months: 3}}]}\n"
        '  later: {at: 2000-01-04, requires: "owes(BOR, ARD) and not owes(ARD, BOR)", do: [{shift: {variable: count, by: 1}}]}\n'
    )
    play.world.states["treasury"] = 10.0
    for day in (2, 4):
        play.fire(date(2000, 1, day).toordinal())
    assert play.variable("count") == 1
    promise = play.world.promises[0, deals.GET]
    assert (promise.term, promise.due) == (deals.SUPPORT, date(2000, 4, 2).toordinal())
    (event,) = play.world.chronicle[play.world.chronicle["kind"] == kinds.E_DEAL]
    assert sentence(event, play.start.names).endswith("0.5 million USD in return for a later vote")
