"""What keeps bargaining scarce: visits, the limits of cash, votes that are owed, sessions, and a calendar."""

from datetime import date

import pytest
from rules.bargaining.council_table import Council

from sim.game.session import Game
from sim.game.turns.routine import is_grave
from sim.game.turns.table import Table
from sim.rules.engine import quotes
from sim.rules.orders.order import Order
from sim.rules.orders.visits import read_visits
from sim.rules.vocab import calendars, deals, kinds
from sim.rules.world.business import RULE_CLAUSES
from sim.rules.world.calendars import MOST_VISITS, VISIT_DAYS

FORCE_RULE = RULE_CLAUSES[kinds.USE_OF_FORCE]


def polled(council: Council):
    """The votes on the first motion, weighed today."""
    fork = council.space.fork()
    quotes.poll_members(fork.world, council.setting, 0)
    return fork.world.votes[0]


def test_offers_and_lobbying_share_a_few_visits_that_return_slowly():
    council = Council(played=("TJK",), interest_bill=0.0)
    serial, tjk = council.table(), council.at("TJK")
    for whom in ("KAZ", "KGZ", "BLR"):
        assert council.order("TJK", "offer", "money_for_yes", serial, 50.0, whom) is None
    assert council.order("TJK", "lobby", "do", serial, 1.0, "ARM") is None
    before, back = council.space.digest(), date.fromordinal(council.day + VISIT_DAYS)
    for order in (("offer", "money_for_yes", serial, 50.0, "RUS"), ("lobby", "do", serial, 1.0, "RUS")):
        assert council.order("TJK", *order).reason == f"no visit is left until {back}"
    assert council.space.digest() == before
    council.live(VISIT_DAYS - 1)
    assert read_visits(council.world, tjk) == 0
    council.live(1)
    assert read_visits(council.world, tjk) == 1
    council.live(9 * VISIT_DAYS)
    assert read_visits(council.world, tjk) == MOST_VISITS


def test_aid_and_pressure_use_a_visit_only_while_their_target_has_a_vote_pending():
    council = Council(played=("RUS",))
    aid, ban = ("pay", "aid", 0, 0.01, "KGZ"), ("press", "trade_ban", 0, 0.1, "KAZ")
    assert council.order("RUS", *aid) is None and read_visits(council.world, council.at("RUS")) == MOST_VISITS
    council.table("RUS", "exercise")
    assert [council.order("RUS", *order) for order in (aid, ban, aid, ban)] == [None] * MOST_VISITS
    assert all(council.order("RUS", *order).reason.startswith("no visit is left") for order in (aid, ban))
    assert council.order("RUS", "press", "trade_ban", 0, 0.1, "AZE") is None, "it has no vote"


@pytest.mark.parametrize("has_visits", [True, False])
def test_a_computer_state_needs_visits_too(has_visits):
    council = Council(played=("KAZ",), deal_will=5.0)
    council.world.pairs["affinity"][:, council.at("TJK")] = 1.0
    council.world.dealings["visits_full_on"] = 0 if has_visits else council.day + 2 * MOST_VISITS * VISIT_DAYS
    council.table()
    council.live(14)
    assert (council.world.now["deals_proposed"][0] + len(council.events(kinds.E_LOBBIED)) > 0) == has_visits


def test_cash_does_not_move_a_member_who_cares_but_a_promise_can_be_offered():
    council = Council(played=("TJK",), interest_bill=6.0)
    serial = council.table()
    for option in ("money_for_yes", "support_for_yes"):
        assert "only a member that is indifferent" in council.order("TJK", "offer", option, serial, 200.0, "KAZ").reason
    assert council.order("TJK", "offer", "support_for_yes", serial, 0.0, "KAZ") is None
    assert council.order("TJK", "offer", "money_for_no", serial, 200.0, "KGZ") is None, "it is against the motion anyway"


def test_a_vote_that_is_owed_is_not_bought_again():
    council = Council(played=("TJK", "RUS"), deal_will=5.0)
    assert council.order("TJK", "offer", "support_for_yes", council.table(), 0.0, "RUS") is None
    assert council.order("RUS", "deal", "yes", 1) is None
    assert council.order("RUS", "vote", "yes", int(council.world.proposals["serial"].max())) is None
    council.live(15)
    serial = council.table("RUS", "exercise")
    assert council.order("RUS", "offer", "money_for_yes", serial, 5.0, "TJK").reason == "that has already been promised"
    assert council.order("TJK", "demand", "money_for_yes", serial, 5.0, "RUS").reason == "that has already been promised"


def test_a_bought_aye_on_aid_includes_its_share_of_the_bill():
    council = Council(played=("ARM", "KAZ"))
    serial, motion = council.appeal(), council.world.proposals[0]
    motion.matter, motion.instrument = kinds.AID, kinds.MATERIAL_AID
    before = polled(council)["pays"]
    assert council.order("ARM", "offer", "money_for_yes", serial, 50.0, "KAZ") is None
    assert council.order("KAZ", "deal", "yes", 1) is None
    after, kaz, kgz = polled(council)["pays"], council.at("KAZ"), council.at("KGZ")
    assert before[kaz] < 0.9 and after[kaz] == 1.0 and after[kgz] == before[kgz]


def test_an_amendment_waits_for_the_session_and_a_state_has_only_one():
    council = Council(played=("ARM",))
    session = council.world.organisations["next_session"][0] = council.day + 200
    assert council.order("ARM", "amend", "table_amendment", FORCE_RULE, kinds.SIMPLE_MAJORITY) is None
    other, serial = RULE_CLAUSES[kinds.AID], int(council.world.proposals["serial"][0])
    assert "already has an amendment" in council.order("ARM", "amend", "table_amendment", other, kinds.SIMPLE_MAJORITY).reason
    assert "cannot be postponed" in council.order("ARM", "amend", "postpone", serial, 5.0).reason
    council.live(200)
    assert council.world.proposals["serial"][0] == serial
    council.live(1)
    assert council.events(kinds.E_SESSION)["day"].tolist() == [session] and not council.world.proposals["serial"].any()


def test_a_state_with_a_calendar_has_no_other_currency():
    council = Council(played=("ARM", "RUS"))
    serial, calendar = council.table(), council.world.calendar[0]
    calendar.state, calendar.stage = council.at("ARM"), calendars.OPEN
    before = council.space.digest()
    orders = (
        ("offer", "money_for_yes", serial, 5.0, "KAZ"), ("demand", "money_for_yes", serial, 5.0, "TJK"),
        ("lobby", "do", serial, 1.0, "KAZ"), ("pay", "aid", 0, 0.01, "KAZ"), ("press", "trade_ban", 0, 0.1, "KAZ"),
        ("amend", "table_amendment", FORCE_RULE, kinds.SIMPLE_MAJORITY), ("propose", "exercise"),
    )  # fmt: skip
    assert {council.order("ARM", *order).reason for order in orders} == {
        "until the calendar closes, votes are won only at its visits and summits"
    }
    assert "while a calendar runs" in council.order("RUS", "offer", "money_for_no", serial, 5.0, "KAZ").reason
    assert council.space.digest() == before


@pytest.mark.extended
def test_a_featured_start_asks_about_no_deal_or_routine_motion():
    table = Table.start("armenia-2020", "ARM", "ceasefire", seed=1, ask=("decision", "vote"))
    while table.question.day < date(2021, 8, 1):
        assert table.question.facts["decision"] in ("visit", "summit")
        kinds_listed = {move.order.kind for move in (*table.question.moves, *table.question.initiatives) if move.order}
        assert kinds_listed.isdisjoint(("offer", "demand", "lobby", "propose"))
        table.play("pass")
    assert any(one.date.year == 2021 for one in table.game.rulings) and not table.game.deals("ARM")
    assert table.game.space.world.dealings["tabled_on"].max() < date(2020, 11, 16).toordinal()


def test_ministers_vote_on_routine_business_and_listed_promises_need_no_cash():
    game = Game.start("real-timeline", 1, {"KAZ": "person"}, bookmark="bloody-january")
    assert game.give(Order("KGZ", "propose", "exercise")) is None
    assert not is_grave(game, "KAZ", game.motions()[-1])
    assert game.give(Order("KAZ", "propose", "programme")) is None
    promises = [one for one in game.offers(game.motions()[-1], "KAZ") if deals.TERMS.index(one.give) > deals.ARMS]
    assert promises and not any(one.money for one in promises)
