"""What members remember, and the two telephone calls before the crisis."""

from datetime import date

import pytest
from calendar_game import FIVE, FRIENDS, PHONE_ENTRY, PLEDGE, WITH_NIGHT, WITH_RIVAL, Play

from sim.rules.orders.order import Order
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load

PHONE, WARNING = 1.6, 0.6
CALM = "parameters.calendar_nerves=0"


def test_a_member_names_a_price_that_is_paid_at_once_and_takes_one_call():
    play = Play(*WITH_NIGHT, CALM).reach("phone")
    assert play.game.today == date(2000, 12, 3)
    assert play.moves() == ["phone:wait", "phone:dial:ARD", "phone:dial:BOR"]
    play.answer("phone:dial:ARD")
    assert play.stances() == {"ARD": PHONE} and play.view.outcomes() == (100, 70, 50)
    assert play.reach("phone").moves() == ["phone:wait", "phone:dial:BOR"] and play.game.today == date(2000, 12, 3)
    play.answer("phone:wait")
    with pytest.raises(AssertionError, match="without a phone"):
        play.reach("phone")


def test_a_friend_helps_for_nothing_and_speaks_to_the_member_that_it_sways():
    play = Play(*WITH_NIGHT, CALM).answer("visit:pledge:ARD", "call:keep").reach("phone")
    before = play.view.outcomes()
    assert play.view.allies()["ARD"].relation == "friend"
    assert play.answer("phone:dial:ARD").stances() == {"ARD": PLEDGE + PHONE, "DUN": PHONE} and play.view.outcomes() == before


def test_a_betrayed_member_warns_the_one_that_it_sways_and_does_not_answer():
    play = Play(*WITH_NIGHT, CALM).answer("visit:pledge:ARD", "call:break").reach("phone")
    assert play.stances() == {"DUN": -WARNING} and play.moves() == ["phone:wait", "phone:dial:BOR"]
    before = play.game.digest()
    refusal = play.game.give(Order("CEL", "phone", "dial", play.view.decision().subject, whom="ARD"))
    assert str(refusal.text) == "a telephone call must name a member that still answers" and play.game.digest() == before


def test_a_later_pledge_that_is_kept_mends_a_breach():
    play = Play(*WITH_NIGHT, CALM).answer("visit:pledge:BOR", "call:break")
    assert play.view.allies()["BOR"].relation == "betrayed"
    assert play.answer("visit:pledge:BOR", "call:keep").view.allies()["BOR"].relation == "friend"


def test_members_make_up_their_minds_only_when_the_night_has_come():
    play = Play(*WITH_NIGHT).answer("visit:stay", "visit:stay").reach("summit")
    assert play.stances() == {}
    minds = play.reach("phone").game.space.world.outcomes["change_of_mind"]
    changes = {state: round(minds.item(play.game.names.state(state)), 9) for state in play.view.allies()}
    assert play.stances() == changes and len(set(changes.values())) == 4


def test_the_rival_telephones_the_member_that_it_courts_unless_the_player_does():
    doubter, friend = (f"{{lean: {lean}, {PHONE_ENTRY}}}" for lean in (-3, 10))
    only_doubter = (WITH_NIGHT[0], CALM, WITH_RIVAL, FRIENDS, f"calendar.allies.ARD={doubter}", f"calendar.allies.BOR={friend}")
    play = Play(*only_doubter).reach("phone")
    before = play.stances()
    assert play.view.courted() == "ARD" and play.view.phone_bill("ARD").independence == 20
    blocked = Play(*only_doubter).answer("phone:dial:ARD")
    assert blocked.stances() == pytest.approx(before | {"ARD": before["ARD"] + PHONE})
    assert blocked.view.outcomes().independence == 40
    assert blocked.reach("phone").view.courted() not in ("ARD", ""), "an ally that has been paid stays bought"
    assert play.answer("phone:wait").stances()["ARD"] < before["ARD"]
    assert play.reach("phone").view.courted() not in ("ARD", ""), "the rival rings each ally once"


@pytest.mark.parametrize(("day", "relation"), [("2000-05-08", "friend"), ("2000-05-20", "neutral")])
def test_crossing_a_red_line_cancels_only_an_earlier_favour(day, relation):
    play = Play(f"calendar.asks.side.occasions=[{{day: {day}, text: Now.}}]")
    play.answer("visit:pledge:BOR", "visit:pledge:DUN", "call:keep", "call:keep")
    assert play.view.allies()["DUN"].relation == relation


def test_a_night_that_is_left_to_ministers_does_not_delay_the_crisis():
    play = Play(*WITH_NIGHT, "calendar.asks.base.occasions=[{day: 2000-12-03, text: Now.}]").answer("visit:pledge:ARD")
    play.game.pass_time(date(2000, 12, 5).toordinal(), answers=False)
    assert play.view.stage == "crisis" and play.view.decision() is None and play.view.crisis() > 0


@pytest.mark.parametrize(
    ("overrides", "message"),
    [
        (WITH_NIGHT[:1], "nobody can be telephoned"),
        (WITH_NIGHT[1:], "no night in which to telephone"),
        (("calendar.allies={ARD: {sways: ARD}}",), "cannot sway itself"),
        (("calendar.allies={ARD: {sways: GAR}}",), "GAR has no seat"),
    ],
)
def test_a_mistake_gets_one_message(overrides, message):
    with pytest.raises(ScenarioError, match=message) as caught:
        load(FIVE, overrides)
    assert [fault.severity for fault in caught.value.faults].count("error") == 1
