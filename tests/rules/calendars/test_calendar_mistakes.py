"""A mistake in a calendar or in an answer to it gets one message, and changes nothing."""

import pytest
from calendar_game import FIVE, WITH_RIVAL, Play

from sim.authoring.checks.passes.calendars import occasions_that_never_arise
from sim.rules.orders.order import Order
from sim.scenario.errors import ScenarioError
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.passes.registry import run_passes
from sim.scenario.load import load

ACT = "calendar.acts=[{{visits: [{}], summit: {{day: {}, title: S}}}}]"
CALL = "calendar.asks.base.occasions=[{{day: {}, text: Now.}}]"
MISTAKES = {
    ACT.format("2000-02-01", "2001-01-01"): "the summit on 2001-01-01 is outside the calendar",
    ACT.format("2000-01-15", "2000-04-03"): "the visit on 2000-01-15 is outside the calendar",
    ACT.format("2000-03-01, 2000-02-01", "2000-04-03"): "the visit on 2000-02-01 is out of order",
    CALL.format("2000-12-20"): "this occasion cannot arise: no pledge is owed on 2000-12-20",
    CALL.format("2000-02-15"): "this ask is never shown",
    "calendar.rival.state=XYZ": 'there is no state "XYZ"',
    "calendar.abroad.to=XYZ": 'there is no state "XYZ"',
    "calendar.allies={XYZ: {lean: 1}}": 'there is no state "XYZ"',
    "calendar.asks.base.holder=XYZ": 'there is no state "XYZ"',
    "calendar.asks.base.offends=XYZ": 'there is no state "XYZ"',
    "calendar.rival.state=CEL": "CEL is the calendar's own state",
    "calendar.abroad.to=BOR": "BOR has a seat in PACT",
    "calendar.asks.base.holder=GAR": "GAR has no seat in PACT",
    "calendar.asks.base.offends=ARD": "ARD would be offended by what it asked for",
    "calendar.asks.base.if=pledge_kept(lease)": 'there is no ask "lease"',
    "calendar.crisis.event=leak": "leak is not a dated crisis of CEL",
    "calendar.crisis.event=peace": 'there is no event "peace"',
    "calendar.crisis.until=2000-11-01": "the calendar must close after its crisis begins",
    "calendar.opens=1999-01-01": "1999-01-01 is outside the time before the crisis",
    "calendar.motions.one-veto.dissent=0": "this motion changes nothing",
    "calendar.motions.observers.acts=[4]": "there is no act 4",
    "calendar.motions.observers.interests={XYZ: 1}": 'there is no state "XYZ"',
    "calendar.motions.observers.plot={title: T, text: T, succeeded: S, targets: [GAR]}": "GAR has no seat in PACT",
    "calendar.motions.observers.strengthens_phone=0.5": "nobody is ever telephoned",
}


@pytest.mark.parametrize("override", MISTAKES)
def test_a_mistake_in_a_calendar_gets_one_message(override):
    with pytest.raises(ScenarioError) as raised:
        load(FIVE, [override])
    (message,) = [fault.message for fault in raised.value.faults if fault.severity == "error"]
    assert MISTAKES[override] in message


def warnings_after(*overrides: str) -> list[str]:
    loaded = load(FIVE, overrides)
    return [one.fault.message for one in run_passes(LintContext(loaded.scenario, loaded.written), [occasions_that_never_arise])]


@pytest.mark.parametrize("when", ["fired(war)", "year > 2000", "flag(is_known) and not flag(is_known)"])
def test_a_condition_that_cannot_hold_in_time_gets_one_message(when):
    (call,) = warnings_after(f"calendar.asks.base.occasions=[{{day: 2000-05-01, if: '{when}', text: Now.}}]")
    assert call == "calendar.asks.base.occasions.0.if: this occasion cannot arise: its condition cannot be true on 2000-04-30"
    (ask,) = warnings_after(f"calendar.asks.base.if={when}")
    assert ask.startswith("calendar.asks.base.if: this ask is never shown")


def test_conditions_that_can_hold_get_no_message():
    assert warnings_after() == []


def refusal_of(play: Play, order: Order) -> str:
    digest = play.game.digest()
    refusal = play.game.give(order)
    assert refusal is not None and play.game.digest() == digest
    return str(refusal.text)


def test_a_pledge_without_a_visit_left_is_refused():
    play = Play().reach("visit")
    first, second = (play.view.orders()[f"visit:pledge:{ally}"][0] for ally in ("ARD", "BOR"))
    assert play.game.give(first) is None
    assert refusal_of(play, second) == "no visit is left today: wait for the next one in the calendar"


def test_an_answer_that_was_not_asked_for_is_refused():
    play = Play().reach("visit")
    assert refusal_of(play, Order("CEL", "call", "keep")) == "no pledge has been called today"
    assert refusal_of(play, Order("CEL", "summit", "motion_1")).startswith("no summit meets today")
    early = Order("CEL", "summit", "motion_3", play.reach("summit").view.decision().subject)
    assert refusal_of(play, early)


def test_a_pledge_must_name_a_member_whose_ask_is_open():
    play = Play(WITH_RIVAL).answer("visit:pledge:ARD").reach("visit")
    (courted,) = [ask.entry.holder for ask in play.view.asks() if ask.status == "taken"]
    for whom in (None, "CEL", "FEN", "ARD", courted):
        order = Order("CEL", "visit", "pledge", play.view.decision().subject, whom=whom)
        assert refusal_of(play, order) == "a pledge must name a member whose ask is still open"
