"""Visits, the rival's replies and calls."""

from collections import Counter
from datetime import date

import pytest
from calendar_game import FRIENDS, PLEDGE, RED_LINE, RIVAL, WITH_RIVAL, Play, leans


def test_the_first_morning_shows_one_ask_of_each_member():
    play = Play().reach("visit")
    assert play.game.today == date(2000, 2, 1)
    assert play.statuses() == dict.fromkeys(("base", "side", "river", "hills"), "offered") | {"silence": "unseen"}
    assert play.moves() == ["visit:stay", "visit:abroad", *(f"visit:pledge:{ally}" for ally in ("ARD", "BOR", "DUN", "EST"))]


def test_a_pledge_wins_its_holder_at_once_and_costs_nothing_yet():
    play = Play().reach("visit")
    before, foreseen = play.view.outlook(), next(one for one in play.view.answers() if one.id == "visit:pledge:ARD")
    play.answer("visit:pledge:ARD")
    assert play.stances() == {"ARD": PLEDGE} and play.statuses()["base"] == "owed"
    assert play.view.outcomes() == (100, 70, 60)
    assert play.view.outlook() == foreseen.after and foreseen.after.troops > before.troops
    assert "visit:pledge:ARD" not in play.reach("visit").moves()


def test_a_visit_abroad_wins_independence_and_cools_the_leading_power():
    play = Play().answer("visit:abroad")
    assert play.stances() == {"ARD": -0.8} and play.view.outcomes() == (100, 70, 63)


def test_the_outside_power_receives_one_visit_an_act():
    play = Play().answer("visit:abroad").reach("visit")
    assert "visit:abroad" not in play.moves()
    assert "visit:abroad" in play.answer("visit:stay").reach("visit").moves()


def test_a_new_act_withdraws_the_old_asks_and_keeps_the_pledges():
    play = Play("parameters.calendar_call=0").answer("visit:pledge:ARD", "visit:stay").reach("visit")
    assert play.statuses() == {"base": "owed", "silence": "offered"} | dict.fromkeys(("side", "river", "hills"), "withdrawn")


@pytest.mark.parametrize(("waverer", "ask"), [("BOR", "side"), ("EST", "hills")])
def test_the_rival_takes_the_ask_that_hurts_most_and_tries_harder_against_good_odds(waverer, ask):
    firm = dict.fromkeys(("ARD", "BOR", "DUN", "EST"), 10)
    play = Play(WITH_RIVAL, leans(**firm | {waverer: 1})).reach("visit")
    chance = play.view.outlook().ruling
    assert play.view.courted() == waverer
    play.answer("visit:stay")
    assert [name for name, status in play.statuses().items() if status == "taken"] == [ask]
    assert chance > 0.1 and play.stances() == pytest.approx(firm | {waverer: 1 - RIVAL * (0.65 + 1.4 * chance**2)})
    assert f"visit:pledge:{waverer}" not in play.reach("visit").moves()


def test_the_rival_usually_courts_the_ask_that_would_be_cheap_to_pledge():
    bills = ("calendar.asks.side.bill={office: 90}", "calendar.asks.hills.bill={office: 1}")
    plays = (Play(WITH_RIVAL, leans(ARD=10, BOR=0, DUN=10, EST=0), *bills, seed=seed) for seed in range(30))
    courted = Counter(play.reach("visit").view.courted() for play in plays)
    assert courted["EST"] > 2 * courted["BOR"] > 0


def test_going_to_the_courted_member_stops_the_rival_and_raises_the_bill():
    play = Play(WITH_RIVAL, leans(ARD=10, BOR=-2, DUN=10, EST=10)).reach("visit")
    assert play.view.courted() == "BOR" and {ask.id: ask.bill.office for ask in play.view.asks()}["side"] == 4
    play.answer("visit:pledge:BOR")
    assert "taken" not in play.statuses().values() and play.stances()["BOR"] == pytest.approx(PLEDGE - 2)
    assert play.reach("call").view.call()[0].bill.office == 4
    assert play.answer("call:keep").view.outcomes().office == 66


@pytest.mark.parametrize("move", ["visit:stay", "visit:abroad", "visit:pledge:BOR", "visit:pledge:EST"])
def test_a_preview_includes_the_move_that_the_rival_has_shown(move):
    play = Play(WITH_RIVAL, leans(ARD=3, BOR=-1, DUN=3, EST=1)).reach("visit")
    foreseen = next(one for one in play.view.answers() if one.id == move)
    assert play.answer(move).view.outlook() == foreseen.after


def test_a_kept_pledge_is_paid_and_has_its_effects():
    play = Play().answer("visit:pledge:ARD").reach("call")
    assert (play.game.today, play.view.call()[1]) == (date(2000, 5, 1), "The lease has come.")
    play.answer("call:keep")
    assert play.stances() == {"ARD": PLEDGE} and play.view.outcomes() == (100, 70, 40)
    assert play.flag("is_delivered") and not play.reach("visit").flag("is_known")


def test_a_broken_pledge_loses_what_it_won_and_wakes_its_hook():
    play = Play().answer("visit:pledge:ARD", "call:break")
    assert play.stances() == {} and play.view.outcomes() == (100, 70, 60) and play.statuses()["base"] == "broken"
    assert play.reach("visit").flag("is_known") and not play.flag("is_delivered")


def test_a_member_that_was_won_from_the_rival_returns_to_it_after_a_breach():
    play = Play(WITH_RIVAL, leans(ARD=10, BOR=-2, DUN=10, EST=10)).answer("visit:pledge:BOR", "call:break")
    assert play.stances()["BOR"] == pytest.approx(-2 - RIVAL)


def test_a_red_line_is_crossed_by_keeping_and_not_by_pledging():
    play = Play().answer("visit:pledge:BOR")
    assert play.stances() == {"BOR": PLEDGE}
    assert play.answer("call:keep").stances() == {"BOR": PLEDGE, "DUN": -RED_LINE}


def test_a_thing_pledged_twice_is_delivered_once():
    play = Play().answer("visit:pledge:DUN", "visit:pledge:EST")
    assert play.stances() == {"DUN": PLEDGE, "EST": PLEDGE}
    play.answer("call:keep")
    assert (play.statuses()["river"], play.statuses()["hills"]) == ("kept", "broken") and play.stances() == {"DUN": PLEDGE}
    with pytest.raises(AssertionError, match="without a call"):
        play.reach("call")


def test_a_thing_refused_to_one_holder_can_still_go_to_the_other():
    play = Play().answer("visit:pledge:DUN", "visit:pledge:EST", "call:break", "call:keep")
    assert (play.statuses()["river"], play.statuses()["hills"]) == ("broken", "kept") and play.stances() == {"EST": PLEDGE}


def test_a_pledge_is_called_only_while_the_condition_of_its_occasion_holds():
    unknown = Play().answer("visit:stay", "visit:stay", "visit:pledge:BOR").finish()
    assert unknown.statuses()["silence"] == "owed"
    known = Play().answer("visit:pledge:ARD", "call:break", "visit:pledge:BOR").reach("call")
    assert known.view.call()[0].id == "silence"


def test_ministers_pledge_nothing_and_break_a_costly_pledge_to_a_firm_friend():
    assert set(Play().finish().statuses().values()) == {"withdrawn"}
    assert Play(FRIENDS).answer("visit:pledge:ARD").finish().statuses()["base"] == "broken"


@pytest.mark.parametrize(("bill", "left"), [("{independence: 75}", (55, 0)), ("{office: 80, independence: 5}", (0, 45))])
def test_a_bill_that_one_outcome_cannot_cover_is_taken_from_the_other(bill, left):
    play = Play(f"calendar.asks.side.bill={bill}").answer("visit:pledge:BOR").reach("call").answer("call:keep")
    assert play.view.outcomes()[1:] == left
