"""Bargaining on the council screen and in the diplomacy panel, by clicks and by keys."""

import pytest
from gui.games import game_on
from gui.stage import Stage

from sim.game.diplomacy.vote_balance import vote_balance
from sim.gui.screens.common.decision_text import order_words
from sim.gui.screens.flow.game_screen import GameScreen
from sim.orders.order import Order
from sim.vocab import deals, kinds

DAY = "2003-03-03"


def staged(seats, **settings):
    """Return a stage on which Russia has tabled a joint exercise, the view, and the motion's serial."""
    game = game_on(DAY, seats)
    game.space.world.procedures["rule"][:] = kinds.CONSENSUS
    game.space.world.deals["stage"][:], game.space.world.deals["number"][:] = deals.FREE, 0
    game.space.world.promises["status"][:] = deals.NOT_OWED
    game.space.world.pairs["debt"][game.names.state("KAZ"), game.names.state("RUS")] = 1.0  # so that it takes the first offer
    assert game.give(Order("RUS", "propose", "exercise")) is None
    stage = Stage(lambda app: GameScreen(app, game), size=(1920, 1080), reduced_motion=True, **settings)
    view = stage.app.top.view
    view.open("council", serial := max(view.motions()))
    stage.until(lambda: not view.awaited(serial))
    return stage, view, serial


@pytest.fixture
def alone():
    made = staged("RUS")
    yield made
    made[0].app.close()


@pytest.fixture
def together():
    made = staged(("KAZ", "RUS"))
    yield made
    made[0].app.close()


def enabled(stage, prefix):
    return [note.id for note in stage.ui.notes if note.id.startswith(prefix) and not note.state]


def select(stage, state):
    if not stage.has(f"Why {stage.app.top.view.state_name(state)}"):
        stage.click(f"council.member.{state}")


def test_a_deal_is_made_by_clicks_and_binds_the_vote(alone):
    stage, view, serial = alone
    select(stage, "KAZ")
    before = next(one.yes for one in view.motion(serial).voters if one.state == "KAZ")
    assert stage.has("Visits left: 4 of 4")
    stage.click(enabled(stage, "council.offer.KAZ.")[0])
    deal = view.game.deals("RUS")[-1]
    assert (deal.taker, deal.get, deal.subject, deal.stage) == ("KAZ", "yes", serial, "agreed")
    assert "accepts" in stage.note("council.answer").text and not enabled(stage, "council.offer.KAZ.")
    assert next(one.yes for one in view.motion(serial).voters if one.state == "KAZ") > before
    assert order_words(view, view.game.course.entries[-1]).startswith("Offer to Kazakhstan: ")
    stage.key("p")
    stage.click("diplomacy.tab.2")
    assert stage.note(f"diplomacy.deal.{deal.number}").state.startswith("due by ")


def test_the_next_player_sees_nothing_of_the_last_ones_ballot_or_side(together):
    stage, view, serial = together
    select(stage, "BLR")
    stage.click("council.side.no")
    assert view.give(Order("KAZ", "vote", "no", serial, organisation="CSTO"))
    view.first_chances.clear()  # as on the next morning
    stage.step(count=3)
    assert stage.note("council.forecast").text.startswith("passes 0 %")
    view.take_seat("RUS")
    view.open("council", serial)
    stage.step(count=3)
    select(stage, "BLR")
    assert not stage.has("to vote nay?") and stage.note("council.member.KAZ").state != "no"
    footer = stage.ui.place_of("council.forecast")
    assert "0 %" not in [note.text for note in stage.ui.notes if footer.contains(note.box.centre)]


def test_a_deal_is_made_by_keys_and_a_second_enter_does_not_call_the_vote(alone):
    stage, view, serial = alone
    select(stage, "KAZ")
    for _ in range(60):
        if not (stage.ui.focus or "").startswith("council.offer."):
            stage.key("tab")
    stage.key("return")
    assert view.game.deals("RUS")[-1].stage == "agreed"
    stage.key("return")
    assert view.count is None and serial in view.motions() and view.game.today.isoformat() == DAY


def test_a_refusal_gives_its_reason_and_only_better_terms_have_a_chance(alone):
    stage, view, serial = alone
    game, stingy = view.game, Order("RUS", "offer", "money_for_no", serial, 1e-6, "KAZ")
    pair = game.space.world.pairs[game.names.state("KAZ"), game.names.state("RUS")]
    pair["debt"], pair["stance"] = 0.0, -4.0  # a member that favours the motion takes no cash for a nay
    select(stage, "KAZ")
    stage.click("council.side.no")
    assert view.give(stingy) and game.deals("RUS")[-1].stage == "refused"
    stage.step(count=2)
    assert " refuses: " in stage.note("council.answer").text
    row = game.space.world.deals["number"] == game.deals("RUS")[-1].number
    fair = next(one for one in game.offers(serial, "RUS", "KAZ", "no") if one.give == "money")
    game.space.world.deals["probability"][row] = 0.9999
    assert next(one for one in game.offers(serial, "RUS", "KAZ", "no") if one.give == "money").acceptance == 0.0 < fair.acceptance


def test_a_bid_is_answered_in_the_council_and_a_breach_asks_first(together):
    stage, view, serial = together
    assert view.seat == "KAZ" and view.game.give(Order("RUS", "offer", "money_for_yes", serial, 5.0, "KAZ")) is None
    stage.step(count=3)
    stage.click("council.bid.RUS.yes")
    assert order_words(view, view.game.course.entries[-1]).startswith("Accept the deal: Russia gives Kazakhstan 5 million USD")
    assert stage.has("Promised to Russia: aye")
    orders = len(view.game.course.entries)
    stage.click("council.vote.no")
    assert stage.has("This breaks a promise")
    stage.click("breach.keep")
    assert len(view.game.course.entries) == orders
    stage.click("council.vote.no")
    stage.click("breach.do")
    assert view.game.course.entries[-1]["option"] == "no"


def test_a_price_is_named_for_the_own_vote_and_the_sponsors_vote_is_not_for_sale(together):
    stage, view, _ = together
    select(stage, "RUS")
    stage.click("council.side.no")
    assert stage.has("Not for sale: it is that state's own motion")
    select(stage, "KAZ")
    stage.click(enabled(stage, "council.demand.RUS.")[0])
    assert stage.note("council.answer").text == "Moscow has not answered yet."
    view.take_seat("RUS")
    view.dialog = ("decision", next(one.serial for one in view.waiting() if one.kind == "deal"))
    stage.step(count=3)
    assert stage.has("Do we take the deal?")
    stage.click("decision.yes")
    assert view.game.deals("RUS")[-1].stage == "agreed"


def test_consensus_gives_every_member_a_veto_and_a_ballot_needs_a_majority(alone):
    stage, view, serial = alone
    game = view.game
    held = vote_balance(game.space, game.setting, game.names, serial)
    assert all(one.has_veto and one.is_needed and one.wants for one in held) and stage.has("veto")
    fork = game.space.fork()
    fork.world.procedures["rule"][:], fork.world.procedures["majority"][:] = kinds.SIMPLE_MAJORITY, 0.5
    held = vote_balance(fork, game.setting, game.names, serial)
    assert not any(one.has_veto for one in held) and sum(one.is_needed for one in held) == len(held) // 2 + 1


def test_a_reform_is_tabled_from_the_diplomacy_panel_with_its_likely_support(together):
    stage, view, _ = together
    stage.key("p")
    first = enabled(stage, "diplomacy.table.")[0]
    assert stage.note(first).text.endswith("%")
    stage.click(first)
    stage.click("sure.do")
    entry = view.game.course.entries[-1]
    assert entry["option"] == "table_amendment" and first.startswith(f"diplomacy.table.{entry['subject']}.")
    assert order_words(view, entry).startswith("Amendment: ")


def test_a_member_is_paid_to_stay(alone):
    stage, view, _ = alone
    for id in ("council.diplomacy", "diplomacy.tab.1", "diplomacy.state.ARM"):
        stage.click(id)
    stage.click(enabled(stage, "diplomacy.offer.ARM.")[0])
    deal = view.game.deals("RUS")[-1]
    assert (deal.taker, deal.get, deal.stage) == ("ARM", "stay", "agreed") and stage.has("Yerevan accepts")


@pytest.mark.parametrize(
    ("kind", "option", "value", "said"),
    [
        ("contribute", "yes", 500.0, "Send 500 troops"),
        ("contribute", "no_combat", 0.0, "Keep our troops out of combat"),
        ("contribute", "offer_lift", 0.0, "Offer to fly the troops of Armenia"),
        ("demand", "gas_for_no", 12.0, "Price named to Armenia: cheap gas (12 million USD) for a no vote"),
        ("propose", "statement", 0.0, "Motion: a statement against Armenia"),
    ],
)
def test_orders_are_worded_plainly(kind, option, value, said):
    stage = Stage(lambda app: GameScreen(app, game_on(DAY, "RUS")))
    entry = Order("RUS", kind, option, 0, value, "ARM").entry(DAY)
    assert order_words(stage.app.top.view, entry) == said
    stage.app.close()
