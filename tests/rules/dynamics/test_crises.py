"""The week of a crisis: how it fades and is felt, escalation, asking again, the end."""

import pytest
from rules.dynamics.dynamics_world import FOE, LEADER, MONDAY, VICTIM
from rules.dynamics.scenes import told, with_crisis, with_force

from sim.rules.compiler import call
from sim.rules.dynamics import crises, escalation
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import is_week_start

pytestmark = pytest.mark.extended  # with an empty cache, these rules take long to compile


def after(small, weeks=1):
    for _ in range(weeks):
        call(crises.unfold, small.world, small.setting)
        small.world.now["day"] += 7
    return small.world.crises[0]


def test_monday_is_monday():
    assert call(is_week_start, MONDAY)


def test_an_attack_leaves_grievance_and_costs_affinity():
    small = with_crisis(kinds.BORDER_CLASH)
    after(small, 4)
    assert small.world.pairs["grievance"][VICTIM, FOE] > 0.0
    assert small.world.pairs["affinity"][VICTIM, FOE] < -0.8


def test_unrest_fills_the_streets_and_any_crisis_shakes_the_state():
    small = with_crisis(kinds.UNREST, aggressor=-1)
    after(small)
    assert small.world.states["protest"][VICTIM] > 0.5
    assert small.world.states["stability"][VICTIM] < 0.5


@pytest.mark.parametrize("kind", range(1, 9))
def test_every_kind_fades_by_its_decay_and_ends(kind):
    small = with_crisis(kind, 0.6, aggressor=-1, decay=0.5, event=0)
    assert after(small).intensity == pytest.approx(0.3)
    after(small, 5)
    assert small.world.crises["stage"][0] == kinds.CRISIS_ENDED
    assert told(small)[-1] == kinds.E_CRISIS_ENDED


def test_aid_shortens_a_flood_and_observers_do_nothing_for_it():
    left = {}
    for granted in (kinds.STATEMENT, kinds.MISSION, kinds.MATERIAL_AID):
        small = with_crisis(kinds.DISASTER, aggressor=-1)
        small.world.crises["granted"] = granted
        left[granted] = float(after(small).intensity)
    assert left[kinds.MATERIAL_AID] < left[kinds.MISSION] == left[kinds.STATEMENT]


def asked(small, kind):
    return [decision for decision in small.world.decisions if decision.serial > 0 and decision.kind == kind]


def test_an_attacker_is_asked_every_few_weeks_and_a_fixed_fact_never():
    small = with_crisis(kinds.AGGRESSION)
    after(small, 1)
    assert asked(small, kinds.ESCALATE) == []
    after(small, 2)
    (decision,) = asked(small, kinds.ESCALATE)
    assert decision.state == FOE and decision.subject == small.world.crises["serial"][0]
    assert decision.deadline == small.world.now["day"][0]
    assert call(is_week_start, int(decision.deadline))
    fixed = with_crisis(kinds.AGGRESSION, event=0)
    after(fixed, 10)
    assert asked(fixed, kinds.ESCALATE) == []
    fixed.setting.script["decided"][0] = 1
    after(fixed, 1)
    assert len(asked(fixed, kinds.ESCALATE)) == 1


def chosen(option, kind=kinds.BORDER_CLASH, intensity=0.6):
    small = with_crisis(kind, intensity)
    after(small, 3)
    before = small.world.crises["intensity"][0]
    (decision,) = asked(small, kinds.ESCALATE)
    decision.option = option
    call(crises.carry_out_escalations, small.world, small.setting)
    assert asked(small, kinds.ESCALATE) == []
    return small, before


def test_escalation_makes_a_clash_a_war():
    small, before = chosen(kinds.DO_ESCALATE)
    crisis = small.world.crises[0]
    assert crisis.intensity == crisis.peak == pytest.approx(before + 0.25)
    assert crisis.kind == kinds.AGGRESSION
    assert told(small)[-1] == kinds.E_ESCALATED


def test_a_small_clash_that_widens_stays_a_clash():
    assert chosen(kinds.DO_ESCALATE, intensity=0.3)[0].world.crises["kind"][0] == kinds.BORDER_CLASH


@pytest.mark.parametrize(("intensity", "widens"), [(0.3, True), (0.6, False)])
def test_who_keeps_his_troops_at_home_makes_no_war_of_a_clash(intensity, widens):
    small = with_crisis(kinds.BORDER_CLASH, intensity)
    small.world.states["at_home_since"][FOE] = MONDAY
    call(escalation.change_course, small.world, small.setting, 0, kinds.DO_ESCALATE, -1)
    assert small.world.crises["kind"][0] == kinds.BORDER_CLASH and (kinds.E_ESCALATED in told(small)) == widens


def test_a_state_that_may_not_wage_war_is_not_offered_escalation():
    small = with_crisis(kinds.AGGRESSION)
    small.world.states["at_home_since"][FOE] = MONDAY
    after(small, 3)
    (decision,) = asked(small, kinds.ESCALATE)
    assert decision.legal == (1 << kinds.STAND_DOWN) | (1 << kinds.HOLD)


def test_standing_down_ends_it_soon():
    small, before = chosen(kinds.STAND_DOWN)
    assert small.world.crises["intensity"][0] < 0.5 * before
    assert small.world.crises["until"][0] == small.world.now["day"][0] + 14
    assert told(small)[-1] == kinds.E_CEASEFIRE


def test_holding_changes_nothing():
    small, before = chosen(kinds.HOLD)
    assert small.world.crises["intensity"][0] == before
    assert not {kinds.E_ESCALATED, kinds.E_CEASEFIRE} & set(told(small))


def asks_again(days=180, **changes):
    small = with_crisis(kinds.INSURGENCY, aggressor=-1, event=0)
    crisis = small.world.crises[0]
    crisis.appeal, crisis.appeals, crisis.granted = kinds.APPEAL_ANSWERED, 1, kinds.STATEMENT
    for name, value in changes.items():
        setattr(crisis, name, value)
    small.world.now["day"] = int(crisis.opened) + days
    call(crises.ask_target, small.world, small.setting, 0)
    return len(asked(small, kinds.APPEAL)) == 1


def test_who_asks_again():
    assert asks_again()
    assert not asks_again(days=179)
    assert not asks_again(appeals=2, days=2_000)
    assert not asks_again(granted=kinds.PEACEKEEPERS)
    assert not asks_again(settled=0)
    assert not asks_again(intensity=0.3, peak=0.3)
    assert not asks_again(intensity=0.6, peak=1.0)


def faded_rising(will, rebels_will=0.8, appeals=2):
    """A rising that has gone on for 600 days, in which the government has had troops once and used up its usual appeals."""
    small = with_crisis(kinds.INSURGENCY, aggressor=-1)
    crisis = small.world.crises[0]
    crisis.appeal, crisis.appeals, crisis.granted = kinds.APPEAL_ANSWERED, appeals, kinds.PEACEKEEPERS
    crisis.theatre, crisis.intensity = 0, 0.3
    small.world.theatre_sides["will"][0] = will, rebels_will
    small.world.now["day"] = int(crisis.opened) + 600
    return small


def test_a_government_that_is_losing_asks_again_unless_a_force_is_there():
    def asks(small):
        call(crises.ask_target, small.world, small.setting, 0)
        return len(asked(small, kinds.APPEAL)) == 1

    assert asks(faded_rising(0.2))
    assert not asks(faded_rising(0.5))
    assert not asks(faded_rising(0.2, rebels_will=0.15))
    assert not asks(faded_rising(0.2, appeals=5))
    assert not asks(with_force(faded_rising(0.2), kinds.GUARD))


def test_a_crisis_of_today_does_not_run_yet():
    small = with_crisis(kinds.TERROR, decay=0.5, aggressor=LEADER)
    small.world.crises["opened"] = small.world.now["day"][0]
    assert after(small).intensity == 0.8
