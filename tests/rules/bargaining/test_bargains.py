"""Offers, their prices and their answers; promises kept and broken; and the bids of computer states."""

import numpy as np
import pytest
from rules.bargaining.council_table import Council

from sim.rules.engine import quotes
from sim.rules.orders import deal_orders
from sim.rules.orders.ask import Ask
from sim.rules.vocab import deals, kinds
from sim.rules.world.business import RULE_CLAUSES

PLENTY = 200.0
"""Million USD that no small state refuses for a vote."""
SMALL_BILL = 1.0
"""An objection to a programme's bill that leaves the members indifferent, so that they take cash."""


def quoted(
    council: Council, buyer: str, seller: str, serial: int, option: str = "money_for_yes", money: float = 10.0
) -> np.record:
    """The row that an offer would have."""
    fork = council.space.fork()
    ask = Ask(council.at(buyer), kinds.OFFER, serial, deals.EXCHANGE_NAMES.index(option), money, council.at(seller), -1)
    return fork.world.deals[deal_orders.drafted(fork, council.setting, ask)]


def vote_of(council: Council, state: str) -> np.record:
    """A member's vote on the first motion, weighed today."""
    fork = council.space.fork()
    quotes.poll_members(fork.world, council.setting, 0)
    return fork.world.votes[0, council.at(state)]


def bought(council: Council, seller: str = "KAZ") -> int:
    """Table Tajikistan's programme and buy a yes for it. Return the motion's serial."""
    serial = council.table()
    assert council.order("TJK", "offer", "money_for_yes", serial, PLENTY, seller) is None
    return serial


def test_money_moves_at_once_and_the_promise_enters_the_vote():
    council = Council(played=("TJK",), interest_bill=SMALL_BILL)
    bought(council)
    assert council.world.states["treasury"][[council.at("TJK"), council.at("KAZ")]].tolist() == [300.0, 700.0]
    sold, other = vote_of(council, "KAZ"), vote_of(council, "KGZ")
    assert other.probability < 0.6 < 0.9 < sold.probability
    assert sold.utility - other.utility == pytest.approx(sold.term_promises)


def test_a_bought_no_blocks_a_consensus():
    council = Council(played=("TJK", "RUS"))
    assert council.order("RUS", "offer", "money_for_no", council.table(), PLENTY, "KAZ") is None
    council.live(15)
    assert council.world.ruling_votes["choice"][0, council.at("KAZ")] == kinds.NO
    assert council.world.rulings["verdict"][0] == kinds.OBJECTION


def test_a_veto_costs_more_than_a_vote_in_a_ballot():
    rents = []
    for rule in (kinds.CONSENSUS, kinds.SIMPLE_MAJORITY):
        council = Council()
        council.world.procedures["rule"][0, kinds.AID], council.world.procedures["majority"][0, kinds.AID] = rule, 0.5
        rents.append(-quoted(council, "TJK", "KAZ", council.table()).motive_leverage)
    assert rents[0] == council.setting.parameters["deal_veto_rent"][0] > 1.5 * rents[1] > 0.0


def test_repeating_a_refused_offer_does_not_help_and_ends_the_talks():
    refused = 0
    for seed in range(8):
        council = Council(seed, played=("TJK",), interest_bill=SMALL_BILL)
        serial = council.table()
        council.order("TJK", "offer", "money_for_yes", serial, 15.0, "KAZ")
        if council.world.deals["stage"][0] == deals.REFUSED:
            refused += 1
            assert council.order("TJK", "offer", "money_for_yes", serial, 15.0, "KAZ") is None
            assert "talks on this are over" in council.order("TJK", "offer", "money_for_yes", serial, PLENTY, "KAZ").reason
            assert council.world.dealings["made"].sum() == 0
            assert council.world.states["treasury"][council.at("TJK")] == 500.0
    assert refused > 0


@pytest.mark.parametrize(("vote", "status"), [("yes", deals.KEPT), ("no", deals.BROKEN), ("abstain", deals.BROKEN)])
def test_a_player_accepts_by_a_decision_and_keeps_or_breaks_by_the_vote(vote, status):
    council = Council(played=("TJK", "KAZ"))
    serial = bought(council)
    (offer,) = council.waiting("KAZ", "deal")
    assert council.world.states["treasury"][council.at("KAZ")] == 500.0, "nothing moves before the answer"
    assert council.order("KAZ", "deal", "yes", offer.subject) is None
    assert council.order("KAZ", "vote", vote, serial) is None
    council.live(15)
    world, kaz = council.world, council.at("KAZ")
    assert world.promises["status"][0, deals.GET] == status
    assert (world.pairs["grievance"][council.at("BLR"), kaz] > 0.0) == (status == deals.BROKEN), "every member saw it"
    assert world.pairs["grievance"][council.at("AZE"), kaz] == 0.0
    assert (world.states["reputation"][kaz] < 0.5) == (status == deals.BROKEN)
    assert world.now["deals_open"][0] == 0


def test_a_broken_word_makes_promises_worth_less():
    council = Council(interest_bill=1.0)
    serial = council.table()
    before = quoted(council, "TJK", "KAZ", serial, "support_for_yes", 0.0).probability
    council.world.states["reputation"][council.at("TJK")] -= council.setting.parameters["deal_broken_reputation"][0]
    assert quoted(council, "TJK", "KAZ", serial, "support_for_yes", 0.0).probability < before - 0.05


def test_a_promised_later_vote_binds_the_next_motion_only():
    council = Council(played=("TJK", "KAZ"))
    assert council.order("TJK", "offer", "support_for_yes", council.table(), 0.0, "KAZ") is None
    assert council.order("KAZ", "deal", "yes", 1) is None
    council.live(15)
    assert council.world.promises["status"][0].tolist() == [deals.OWED, deals.KEPT]
    serial = council.table("KAZ", "exercise")
    assert vote_of(council, "TJK").term_promises == council.world.promises["worth"][0, deals.GIVE] > 1.0
    assert council.order("TJK", "vote", "no", serial) is None
    council.live(15)
    assert council.world.promises["status"][0].tolist() == [deals.BROKEN, deals.KEPT]


@pytest.mark.parametrize(("answer", "status"), [("yes", kinds.BASE_CLOSED), ("no", kinds.BASE_OPEN)])
def test_a_promised_base_is_a_decision(answer, status):
    council = Council(played=("RUS", "KGZ"))
    base = council.world.bases[0]
    base.number, base.host, base.holder, base.status, base.until = 5, council.at("KGZ"), council.at("USA"), kinds.BASE_OPEN, 10**6
    assert council.order("RUS", "offer", "money_for_base_closed", 0, PLENTY, "KGZ") is None
    assert council.order("KGZ", "deal", "yes", 1) is None
    assert council.order("KGZ", "keep", answer, council.waiting("KGZ", "keep")[0].subject) is None
    assert base.status == status
    assert council.world.dealings["broken"][council.at("KGZ")] == (answer == "no")


def test_a_frozen_member_can_be_paid_to_return_and_breaks_its_word_by_leaving():
    council = Council(played=("RUS", "ARM"))
    seat = council.world.seats[0, council.at("ARM")]
    seat.status = kinds.FROZEN
    assert council.order("RUS", "offer", "money_for_stay", 0, PLENTY, "ARM") is None
    assert council.order("ARM", "deal", "yes", 1) is None
    council.live(2)
    assert (seat.status, council.world.promises["status"][0, deals.GET]) == (kinds.MEMBER, deals.OWED)
    assert council.order("ARM", "membership", "give_notice") is None
    council.live(2)
    assert council.world.promises["status"][0, deals.GET] == deals.BROKEN


def test_the_promises_of_an_ended_state_lapse():
    council = Council(played=("TJK",), interest_bill=SMALL_BILL)
    bought(council)
    council.world.states["ended"][council.at("KAZ")], council.world.states["present"][council.at("KAZ")] = 1, 0
    council.live(14)
    assert council.world.promises["status"][0, deals.GET] == deals.LAPSED
    assert council.world.dealings["broken"].sum() == 0


def test_some_votes_are_not_for_sale():
    council = Council(played=("ARM", "AZE"))
    council.world.pairs["affinity"][council.at("BLR"), council.at("AZE")] = 0.7
    council.world.pairs["affinity"][council.at("KGZ"), council.at("ARM")] = 0.2
    serial = council.appeal()
    assert "close partner" in council.order("ARM", "offer", "money_for_yes", serial, PLENTY, "BLR").reason
    assert "will not block help for an ally" in council.order("AZE", "offer", "money_for_no", serial, PLENTY, "KGZ").reason
    assert council.order("AZE", "offer", "money_for_no", serial, PLENTY, "BLR") is None
    council = Council(played=("ARM",))
    serial = council.table("ARM", "statement", "BLR")
    assert "aimed at that state itself" in council.order("ARM", "offer", "money_for_yes", serial, PLENTY, "BLR").reason


@pytest.mark.parametrize(
    ("option", "money", "whom", "message"),
    [
        ("money_for_yes", 501.0, "KAZ", "it costs 501.0 million USD; only 500.0 available"),
        ("money_for_yes", -1.0, "KAZ", "a payment needs a positive amount of money"),
        ("money_for_yes", 5.0, "UZB", "the other state no longer exists"),
        ("money_for_yes", 5.0, "USA", "that state has no vote on this"),
        ("money_for_yes", 5.0, "TJK", "a state cannot do this to itself"),
        ("gas_for_yes", 5.0, "KAZ", "the paying state cannot deliver that"),
        ("money_for_base_closed", 5.0, "KAZ", "that state cannot open or close that base"),
    ],
)
def test_a_bad_offer_gets_one_message_and_changes_nothing(option, money, whom, message):
    council = Council(played=("TJK",), interest_bill=SMALL_BILL)
    council.world.states["ended"][council.at("UZB")] = 1
    serial = council.table()
    before = council.space.digest()
    assert message in council.order("TJK", "offer", option, serial, money, whom).reason
    assert council.space.digest() == before


def test_a_buyer_pays_the_going_price_but_not_ten_times_as_much():
    def chance(money: float) -> float:
        council = Council(played=("KAZ",))
        council.world.states["gdp"][council.at("TJK")] *= 100.0
        assert council.order("KAZ", "demand", "money_for_yes", council.table(), money, "TJK") is None
        return council.world.deals["probability"][0]

    assert chance(15.0) > 0.5 > 0.01 > chance(150.0)


def offers_made(rule: int, **parameters: float) -> int:
    """Count, over some seeds, the offers of a computer sponsor that has a majority of friends and two waverers."""
    made = 0
    for seed in range(12):
        council = Council(seed, interest_bill=SMALL_BILL, deal_will=1.0, **parameters)
        council.world.procedures["rule"][0, kinds.AID], council.world.procedures["majority"][0, kinds.AID] = rule, 0.5
        friends = [council.at(state) for state in ("RUS", "BLR", "ARM")]
        council.world.pairs["affinity"][friends, council.at("TJK")] = council.world.pairs["debt"][friends, council.at("TJK")] = (
            1.0
        )
        council.table()
        council.live(15)
        made += council.world.now["deals_proposed"][0]
    return made


def test_a_sponsor_buys_more_votes_under_consensus_than_under_a_ballot():
    assert offers_made(kinds.CONSENSUS) > 2 * offers_made(kinds.SIMPLE_MAJORITY)


def test_the_parameter_switches_bargaining_off():
    assert offers_made(kinds.CONSENSUS, bargaining=0.0) == 0
    council = Council(bargaining=0.0)
    assert "switched off" in council.order("TJK", "offer", "money_for_yes", council.table(), 5.0, "KAZ").reason


def test_a_sponsor_bids_for_a_pivotal_player_before_the_vote():
    council = Council(played=("KAZ",), deal_will=5.0)
    council.world.pairs["affinity"][:, council.at("TJK")] = 1.0
    council.table()
    council.live(14)
    (offer,), (vote,) = council.waiting("KAZ", "deal"), council.waiting("KAZ", "vote")
    assert offer.deadline == vote.deadline


def test_an_adopted_programme_is_paid_for_and_votes_are_remembered():
    members = ("ARM", "BLR", "KAZ", "KGZ", "RUS", "TJK")
    council = Council(played=members)
    council.world.procedures["rule"][0, kinds.AID], council.world.procedures["majority"][0, kinds.AID] = (
        kinds.SIMPLE_MAJORITY,
        0.5,
    )
    serial, world, tjk, kaz = council.table(), council.world, council.at("TJK"), council.at("KAZ")
    for state in members:
        council.order(state, "vote", "no" if state == "KAZ" else "yes", serial)
    council.live(15)
    assert world.states["treasury"][tjk] - 500.0 == pytest.approx(5 * (500.0 - world.states["treasury"][kaz])) != 0.0
    assert min(world.pairs["grievance"][tjk, kaz], world.pairs["grievance"][kaz, tjk], world.seats["grievance"][0, kaz]) > 0.0
    assert world.pairs["debt"][tjk, council.at("RUS")] > 0.0


def test_members_defend_their_veto_unless_it_is_their_goal_to_end_it():
    council, clause = Council(), RULE_CLAUSES[kinds.USE_OF_FORCE]
    interests = council.space.world.interests[council.at("KGZ")]
    interests[:] = (deals.NOTHING, 0, 0.0, 0.0)
    interests[0] = (deals.CLAUSE, clause, kinds.SIMPLE_MAJORITY, 2.0)
    assert council.order("ARM", "amend", "table_amendment", clause, kinds.SIMPLE_MAJORITY) is None
    votes = {state: vote_of(council, state).copy() for state in ("RUS", "KAZ", "KGZ")}
    assert votes["KAZ"].term_treaty < min(0.0, votes["RUS"].term_treaty) and votes["KAZ"].is_obliged
    assert votes["KAZ"].term_interest == pytest.approx(votes["KGZ"].term_interest - 2.0)


def pull_of_payment(money, is_crisis):
    """The term that a played seller's promise of a yes has after a payment, with the payment's worth."""
    council = Council(played=("ARM", "KAZ"))
    serial = council.appeal() if is_crisis else council.table("ARM")
    assert council.order("ARM", "offer", "money_for_yes", serial, money, "KAZ") is None
    assert council.order("KAZ", "deal", "yes", 1) is None
    return vote_of(council, "KAZ").term_promises, council.world.promises["worth"][0, deals.GET]


def test_a_deal_moves_a_vote_by_at_most_twice_what_was_given_and_less_in_a_war():
    (token, _), (routine, worth), (war, _) = (pull_of_payment(*case) for case in ((0.01, False), (PLENTY, False), (PLENTY, True)))
    assert 0.0 < token < 0.1
    assert 3.0 < routine <= 2.0 * worth
    assert 0.0 < war < 0.7 * routine
