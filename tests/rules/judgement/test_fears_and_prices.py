"""Prices and fears: who pays for aid, who fears to be drawn in, who foresees that it will be outvoted, and who speaks unasked."""

import numpy as np
import pytest
from rules.dynamics.dynamics_world import FAR, FOE, FRIEND, LEADER, SMALL, VICTIM, small_world
from rules.judgement.test_terms import council, weighed

from sim.rules.charter import appeals, enact
from sim.rules.compiler import call
from sim.rules.judgement import appeal, consent, contribution, membership, request, secretariat
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.pools import open_crisis, open_deployment


def test_help_that_turns_the_scale_is_given_sooner_than_help_that_is_wasted():
    small = council(instrument=kinds.COLLECTIVE_DEFENCE, matter=kinds.USE_OF_FORCE)
    armies = small.world.states["active_military"]
    armies[VICTIM], armies[FOE] = 10_000.0, 60_000.0
    turns = float(weighed(small, FRIEND).term_prospects)
    armies[FOE] = 60_000_000.0
    assert float(weighed(small, FRIEND).term_prospects) < 0.0 < turns
    armies[VICTIM], armies[FOE] = 10_000_000.0, 1_000.0
    assert abs(float(weighed(small, FRIEND).term_prospects)) < 0.1 * turns, "who wins alone needs nobody"


def test_a_strong_enemy_makes_allies_afraid_of_being_drawn_in():
    small = council(instrument=kinds.COLLECTIVE_DEFENCE, matter=kinds.USE_OF_FORCE)
    small.world.states["active_military"][FOE] = 1_000.0
    weak = float(weighed(small, FRIEND).term_entrapment)
    small.world.states["active_military"][FOE] = 1_000_000.0
    assert float(weighed(small, FRIEND).term_entrapment) < weak < 0.0
    assert weighed(small, VICTIM).term_entrapment == 0.0, "the victim is in the war already"


def test_troops_against_a_palace_fear_the_army_that_guards_it():
    small = council(instrument=kinds.PEACEKEEPERS, matter=kinds.USE_OF_FORCE)
    small.world.crises["kind"] = kinds.UNREST
    assert weighed(small, FRIEND).term_entrapment == 0.0, "who comes to the government's help meets no army"
    small.world.crises["against"][0] = 1
    small.world.states["active_military"][VICTIM] = 1_000.0
    few = float(weighed(small, FRIEND).term_entrapment)
    small.world.states["active_military"][VICTIM] = 1_000_000.0
    assert float(weighed(small, FRIEND).term_entrapment) < few < 0.0


def test_who_is_no_friend_of_the_leading_power_may_be_the_next_that_is_punished():
    small = council(instrument=kinds.BAN_ON_TRADE, matter=kinds.SANCTIONS)
    small.setting.parameters["vote_next_in_line"] = 5.0
    small.world.pairs["affinity"][FRIEND, LEADER] = 0.0
    assert weighed(small, FRIEND).term_sovereignty == 0.0, "there is a crisis behind it: it is for what was done"
    small.world.proposals["crisis"][0] = 0
    stranger = float(weighed(small, FRIEND).term_sovereignty)
    small.world.pairs["affinity"][FRIEND, LEADER] = 0.7
    assert stranger < 0.0 == weighed(small, FRIEND).term_sovereignty == weighed(small, LEADER).term_sovereignty


def test_who_fears_an_outsider_fears_to_be_abandoned():
    small = council()
    small.world.pairs["threat"][FRIEND] = 0.0
    safe = float(weighed(small, FRIEND).term_credibility)
    small.world.pairs["threat"][FRIEND, FOE] = 0.9
    assert float(weighed(small, FRIEND).term_credibility) > safe > 0.0


def test_who_cannot_stop_a_motion_goes_where_the_leading_power_leads():
    small = council()
    assert weighed(small, FRIEND, 1.0).term_anticipation == 0.0, "under consensus one no is enough"
    small.world.procedures["rule"] = kinds.SIMPLE_MAJORITY
    small.world.procedures["veto"] = -1
    assert weighed(small, FRIEND, 1.0).term_anticipation > 0.0 > weighed(small, FRIEND, -1.0).term_anticipation
    small.world.procedures["rule"] = kinds.UNANIMITY
    assert weighed(small, FRIEND, -1.0).term_anticipation > 0.0, "an abstention would block"


def test_who_would_pay_the_bill_is_less_keen_on_aid():
    small = council()
    treasury = small.world.states["treasury"]
    treasury[:] = 100.0
    equal = float(weighed(small, FRIEND).term_cost)
    treasury[FRIEND] = 100_000.0
    assert float(weighed(small, FRIEND).term_cost) < equal


@pytest.mark.parametrize(
    ("table", "field", "where", "sign"),
    [("pairs", "affinity", (FRIEND, VICTIM), 1), ("states", "engaged", FRIEND, -1), ("pairs", "threat", (FRIEND, FOE), 1)],
)
def test_friends_and_those_in_the_same_danger_pay(table, field, where, sign):
    small = council()
    getattr(small.world, table)[field][where] = 0.1
    low = float(weighed(small, FRIEND).pays)
    getattr(small.world, table)[field][where] = 0.9
    assert (float(weighed(small, FRIEND).pays) - low) * sign > 0.0


def test_relief_after_a_disaster_is_paid_for_and_missions_into_home_affairs_are_meddling():
    quake, raid = council(kind=kinds.DISASTER, aggressor=-1), council(kind=kinds.INSURGENCY, aggressor=-1)
    assert float(weighed(quake, FRIEND).pays) > float(weighed(raid, FRIEND).pays)
    assert float(weighed(quake, FRIEND).term_sovereignty) == 0.0 > float(weighed(raid, FRIEND).term_sovereignty)


def crisis_of(kind, target, aggressor, **changes):
    """A world with one crisis that the council of organisation 0 has not been asked about."""
    small = small_world()
    call(open_crisis, small.world, kind, target, aggressor, 0.5, 0.2, 0.6, 1, 1, NEVER, 0.1, -1, -1, 7)
    small.world.crises["organisation"][0] = 0
    for name, value in changes.items():
        small.world.crises[name][0] = value
    return small


def voice(small):
    return float(call(secretariat.voice_utility, small.world, small.setting, 0))


def test_an_office_speaks_of_a_quarrel_at_its_table_and_is_silent_about_the_leading_power():
    attack = voice(crisis_of(kinds.AGGRESSION, VICTIM, FOE))
    assert voice(crisis_of(kinds.AGGRESSION, VICTIM, SMALL)) > attack
    assert voice(crisis_of(kinds.AGGRESSION, LEADER, FOE)) < attack
    assert voice(crisis_of(kinds.AGGRESSION, VICTIM, FOE, peak=0.9)) > attack


def asks(small):
    return float(call(appeal.appeal_utility, small.world, small.setting, 0))


@pytest.mark.parametrize(
    ("kind", "changes", "shame"),
    [
        (kinds.UNREST, {"intensity": 0.3, "external": 0.0}, 1.0),
        (kinds.INSURGENCY, {"intensity": 0.3, "external": 0.75}, 0.25),
        (kinds.UNREST, {"intensity": 0.8, "external": 0.0}, 0.0),
        (kinds.DISASTER, {"intensity": 0.3, "external": 0.0}, 0.0),
    ],
)
def test_nobody_confesses_to_trouble_with_his_own_people_for_less_than_troops(kind, changes, shame):
    small = crisis_of(kind, VICTIM, -1, **changes)
    before = asks(small)
    small.setting.parameters["appeal_confession"] += 1.0
    assert before - asks(small) == pytest.approx(shame)


def test_terror_is_condemned_in_the_house_of_the_leading_power_too():
    bombs, rising = (crisis_of(kind, LEADER, -1) for kind in (kinds.TERROR, kinds.INSURGENCY))
    assert [bool(call(secretariat.is_passed_over, one.world, one.world.crises[0])) for one in (bombs, rising)] == [False, True]
    assert voice(bombs) == voice(crisis_of(kinds.TERROR, VICTIM, -1)) > voice(crisis_of(kinds.INSURGENCY, VICTIM, -1))


def test_who_has_a_patrons_garrison_asks_the_patron():
    small = crisis_of(kinds.INSURGENCY, VICTIM, -1)
    small.world.pairs["affinity"][VICTIM, LEADER] = 0.5
    before = asks(small)
    base = small.world.bases[0]
    base.host, base.holder, base.status, base.personnel = VICTIM, LEADER, 1, 7_000.0
    assert asks(small) < before
    small.world.pairs["affinity"][VICTIM, LEADER] = -0.5
    assert asks(small) == pytest.approx(before), "a garrison held against the host's will helps nobody"


@pytest.mark.extended
def test_a_leading_power_at_war_asks_for_words_and_not_for_help():
    sought = lambda small: call(request.sought_by_target, small.world, small.setting, 0)  # noqa: E731
    assert sought(crisis_of(kinds.AGGRESSION, LEADER, FOE, intensity=0.9)) == kinds.STATEMENT
    assert sought(crisis_of(kinds.AGGRESSION, VICTIM, FOE, intensity=0.9)) == kinds.COLLECTIVE_DEFENCE
    assert sought(crisis_of(kinds.UNREST, LEADER, -1, intensity=0.9, external=0.9)) == kinds.PEACEKEEPERS


def test_pride_counts_forces_that_are_busy():
    small = crisis_of(kinds.UNREST, LEADER, -1)
    free = asks(small)
    small.world.states["engaged"][LEADER] = 0.9
    assert asks(small) == free


def test_no_host_lets_in_whom_it_is_at_war_with():
    small = crisis_of(kinds.AGGRESSION, VICTIM, LEADER)
    at_war = call(consent.consent_utility, small.world, small.setting, VICTIM, LEADER, 1.0)
    small.world.crises["stage"][0] = kinds.CRISIS_ENDED
    assert at_war < call(consent.consent_utility, small.world, small.setting, VICTIM, LEADER, 1.0) - 5.0


def test_nobody_serves_beside_an_enemy():
    small = small_world()
    slot = call(open_deployment, small.world, 0, kinds.PEACEKEEPERS, 1, -1, VICTIM, 0, 1000.0, 30.0, 7)
    small.world.contingents["asked"][slot, FAR] = 100.0
    small.world.pairs["affinity"][FRIEND, FAR] = 0.2
    alone = call(contribution.contribution_utility, small.world, small.setting, slot, FRIEND)
    small.world.pairs["affinity"][FRIEND, FAR] = -0.8
    assert call(contribution.contribution_utility, small.world, small.setting, slot, FRIEND) < alone - 2.0


def test_nobody_rearranges_alliances_while_it_is_attacked():
    small = crisis_of(kinds.AGGRESSION, VICTIM, FOE)
    assert call(membership.is_under_attack, small.world, VICTIM)
    assert not call(membership.is_under_attack, small.world, FRIEND)


def test_a_new_leader_is_an_occasion_to_leave():
    small = small_world()
    small.world.states["leader_since"][FRIEND] = small.world.now["day"][0] - 30
    assert call(membership.has_new_leader, small.world, small.setting, FRIEND)
    small.world.states["leader_since"][FRIEND] = small.world.now["day"][0] - 3000
    assert not call(membership.has_new_leader, small.world, small.setting, FRIEND)


def spoken_by(small, **parameters):
    """The decision of an office that is sure to speak in the crisis, and the motions on the table the next morning."""
    for name, value in ({"voice_habit": 3.0, "voice_restraint": 4.0} | parameters).items():
        small.setting.parameters[name] = value
    small.world.crises["unheard"][0] = 1 << kinds.STATEMENT
    small.world.powers["measures"] = 1 << kinds.STATEMENT
    small.world.organisations["chair"][0], small.world.organisations["secretary"][0] = FAR, FRIEND
    small.world.now["seed"] = 3
    call(secretariat.consider_official_actions, small.world, small.setting)
    (row,) = (one.copy() for one in small.world.decisions if one["kind"] == kinds.SPEAK and one["serial"] > 0)
    small.world.now["day"] += 1
    call(enact.take_answers, small.world, small.setting)
    return row, small.world.proposals[small.world.proposals["serial"] > 0]


def test_the_chair_has_the_council_speak_and_the_secretary_general_speaks_for_himself():
    row, motions = spoken_by(crisis_of(kinds.AGGRESSION, VICTIM, SMALL, appeal=kinds.APPEAL_NOT_ASKED), voice_council=1.0)
    assert row["state"] == FAR and list(motions["instrument"]) == [kinds.STATEMENT] and list(motions["proposer"]) == [FAR]
    small = crisis_of(kinds.AGGRESSION, VICTIM, SMALL, appeal=kinds.APPEAL_NOT_ASKED)
    row, motions = spoken_by(small, voice_council=0.0)
    assert row["state"] == FRIEND and not len(motions) and small.world.crises["granted"][0] == kinds.STATEMENT


@pytest.mark.parametrize("changes", [{"target": FAR}, {"aggressor": FAR}, {"sought": kinds.STATEMENT}], ids=str)
def test_no_chair_tables_its_own_quarrel_nor_the_same_thing_twice(changes):
    small = crisis_of(kinds.AGGRESSION, VICTIM, SMALL, appeal=kinds.APPEAL_NOT_ASKED)
    for name, value in changes.items():
        small.world.crises[name][0] = value
    assert spoken_by(small, voice_council=1.0)[0]["state"] == FRIEND


@pytest.mark.parametrize(
    ("kind", "by", "peak", "why"),
    [(kinds.AGGRESSION, SMALL, 0.9, "both are members"), (kinds.AGGRESSION, FOE, 0.9, "a member is attacked"),
     (kinds.UNREST, -1, 0.9, "many die"), (kinds.UNREST, -1, 0.1, "none"), (kinds.TRAFFICKING, FOE, 0.4, "none")],
)  # fmt: skip
def test_who_speaks_unasked_says_why(kind, by, peak, why):
    assert kinds.CONCERNS[call(appeals.unrequested_action_reason, crisis_of(kind, VICTIM, by, peak=peak).world, 0)] == why


@pytest.mark.parametrize(
    ("target", "territory", "speaks"), [(VICTIM, 1, 1), (VICTIM, 0, 0), (LEADER, 1, 0)], ids=["trouble", "abroad", "leading"]
)
def test_what_no_office_speaks_of_unasked(target, territory, speaks):
    """Of troops for Syria and of a mutiny on the road to Moscow the chair of the day asked for "a statement on Russia"."""
    small = crisis_of(kinds.UNREST, target, -1, appeal=kinds.APPEAL_NOT_ASKED, treaty_territory=territory)
    small.setting.parameters["voice_habit"] = 50.0
    small.world.crises["unheard"][0] = 1 << kinds.STATEMENT
    call(secretariat.consider_official_actions, small.world, small.setting)
    assert np.sum((small.world.decisions["kind"] == kinds.SPEAK) & (small.world.decisions["serial"] > 0)) == speaks
