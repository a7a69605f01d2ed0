"""Appeal, contribution, consent, escalation, renewal and membership: the sign of each motive and the limits of each option."""

import pytest
from rules.dynamics.dynamics_world import FOE, FRIEND, LEADER, PATRON, SMALL, VICTIM, small_world
from rules.dynamics.scenes import log_vote
from rules.judgement.test_terms import council

from sim.rules.compiler import call
from sim.rules.judgement import appeal, attachment, consent, contribution, escalation, membership, request
from sim.rules.vocab import kinds
from sim.rules.world.pools import open_deployment


def utility_of_appeal(small):
    small.world.crises["organisation"][0] = 0
    return float(call(appeal.appeal_utility, small.world, small.setting, 0))


@pytest.mark.parametrize(
    ("table", "field", "where", "sign"),
    [
        ("crises", "intensity", 0, 1),
        ("organisations", "credibility", 0, 1),
        ("states", "stability", VICTIM, -1),
        ("seats", "grievance", (0, VICTIM), -1),
        ("crises", "self_inflicted", 0, -1),
        ("crises", "treaty_territory", 0, 1),
    ],
)
def test_sign_of_a_motive_to_appeal(table, field, where, sign):
    small = council()
    getattr(small.world, table)[field][where] = 0
    low = utility_of_appeal(small)
    getattr(small.world, table)[field][where] = 1
    assert (utility_of_appeal(small) - low) * sign > 0


def test_a_leading_power_is_too_proud_to_ask_for_help():
    small = council(kind=kinds.UNREST, aggressor=-1)
    victim = utility_of_appeal(small)
    small.world.crises["target"][0] = LEADER
    assert utility_of_appeal(small) < victim - 2


@pytest.mark.parametrize(
    ("kind", "intensity", "rung"),
    [
        (kinds.AGGRESSION, 0.9, kinds.COLLECTIVE_DEFENCE),
        (kinds.AGGRESSION, 0.3, kinds.MATERIAL_AID),
        (kinds.BORDER_CLASH, 0.2, kinds.CONSULTATION),
        (kinds.BORDER_CLASH, 0.6, kinds.MISSION),
        (kinds.UNREST, 0.8, kinds.PEACEKEEPERS),
        (kinds.INSURGENCY, 0.8, kinds.RAPID_REACTION_FORCE),
        (kinds.DISASTER, 0.3, kinds.MATERIAL_AID),
        (kinds.TRAFFICKING, 0.5, kinds.MISSION),
        (kinds.TRAFFICKING, 0.7, kinds.RAPID_REACTION_FORCE),
    ],
)
def test_what_is_asked_for_fits_the_crisis(kind, intensity, rung):
    small = council(kind=kind, intensity=intensity)
    assert call(request.wanted_instrument, small.setting, small.world.crises[0], intensity) == rung


def test_what_is_not_there_is_asked_for_one_rung_lower():
    legal = 1 | (1 << kinds.CONSULTATION) | (1 << kinds.MATERIAL_AID)
    assert call(request.available_instrument, kinds.PEACEKEEPERS, legal) == kinds.MATERIAL_AID
    assert call(request.available_instrument, kinds.PEACEKEEPERS, 1) == kinds.NO_INSTRUMENT


@pytest.mark.parametrize("kind", [kinds.DISASTER, kinds.TRAFFICKING])
def test_nobody_asks_for_peacekeepers_against_a_flood_or_smugglers(kind):
    """An alliance that has peacekeepers and no force of another sort sends goods, or people who look."""
    legal = 1 | (1 << kinds.MISSION) | (1 << kinds.MATERIAL_AID) | (1 << kinds.PEACEKEEPERS)
    small = council(kind=kind, intensity=0.9)
    small.setting.parameters["appeal_habit"] = 50.0
    assert call(appeal.judge_appeal, small.world, small.setting, 0, legal)[0] == kinds.MATERIAL_AID
    small.world.crises["kind"][0] = kinds.UNREST
    assert call(appeal.judge_appeal, small.world, small.setting, 0, legal)[0] == kinds.PEACEKEEPERS


def deployed():
    small = council()
    call(open_deployment, small.world, 0, kinds.PEACEKEEPERS, 1, -1, VICTIM, kinds.GUARD, 2000.0, 30.0, 5)
    small.world.contingents["asked"][0, LEADER] = 1000.0
    return small


@pytest.mark.extended
def test_who_has_a_war_at_home_sends_nobody():
    """Armenia had no battalion for Dushanbe in 1992, nor Tajikistan one for Sukhumi in 1994."""
    small = deployed()
    small.world.crises["stage"][0], small.world.crises["target"][0] = kinds.CRISIS_OPEN, FRIEND
    small.world.crises["kind"][0], small.world.crises["intensity"][0] = kinds.INSURGENCY, 0.3
    small.world.now["crises_used"] = 1
    assert call(contribution.judge_contribution, small.world, small.setting, 0, FRIEND)[1] > 0.0, "a raid binds no army"
    small.world.crises["intensity"][0] = 0.6
    assert call(contribution.judge_contribution, small.world, small.setting, 0, FRIEND) == (0, 0.0)


def test_few_go_where_the_leading_power_does_not():
    small = deployed()
    with_it = call(contribution.contribution_utility, small.world, small.setting, 0, FRIEND)
    small.world.contingents["answer"][0, LEADER] = contribution.REFUSED
    without = call(contribution.contribution_utility, small.world, small.setting, 0, FRIEND)
    small.world.contingents["answer"][0, LEADER], small.world.contingents["asked"][0, LEADER] = 0, 0.0
    assert without == call(contribution.contribution_utility, small.world, small.setting, 0, FRIEND) < with_it - 2.0
    small.world.deployments["host"][0] = LEADER
    assert not call(contribution.is_unled, small.world, 0), "it commands at home"


@pytest.mark.parametrize(
    ("table", "field", "where", "sign"),
    [
        ("pairs", "affinity", (FRIEND, VICTIM), 1),
        ("pairs", "dependence", (FRIEND, LEADER), 1),
        ("states", "engaged", FRIEND, -1),
        ("seats", "opinion", (0, FRIEND), 1),
        ("seats", "case_by_case", (0, FRIEND), -1),
        ("pairs", "grievance", (FRIEND, VICTIM), -1),
    ],
)
def test_sign_of_a_motive_to_contribute(table, field, where, sign):
    def utility(value):
        small = deployed()
        getattr(small.world, table)[field][where] = value
        log_vote(small, 0, FRIEND, leaning=1.0)
        return call(contribution.contribution_utility, small.world, small.setting, 0, FRIEND)

    assert (utility(1) - utility(0)) * sign > 0


@pytest.mark.extended
def test_a_frozen_member_sends_nothing():
    small = deployed()
    small.world.seats["status"][0, FRIEND] = kinds.FROZEN
    assert tuple(call(contribution.judge_contribution, small.world, small.setting, 0, FRIEND)) == (0, 0.0)


def test_a_host_that_needs_help_consents_and_one_that_fears_the_guest_does_not():
    small = small_world()
    calm = call(consent.consent_utility, small.world, small.setting, VICTIM, FOE, 0.0)
    assert call(consent.consent_utility, small.world, small.setting, VICTIM, FOE, 0.9) > calm
    small.world.pairs["threat"][VICTIM, FOE] = 1.0
    assert call(consent.consent_utility, small.world, small.setting, VICTIM, FOE, 0.0) < calm


@pytest.mark.parametrize(
    ("table", "field", "where", "sign"),
    [
        ("states", "boldness", FOE, 1),
        ("pairs", "grievance", (FOE, VICTIM), 1),
        ("organisations", "credibility", 0, -1),
        ("organisations", "air_defence", 0, -1),
        ("pairs", "dependence", (FOE, LEADER), -1),
        ("states", "active_military", VICTIM, -1),
    ],
)
def test_sign_of_a_motive_to_escalate(table, field, where, sign):
    small = council()
    getattr(small.world, table)[field][where] = 0.1 if field != "active_military" else 1000.0
    low = call(escalation.judge_escalation, small.world, small.setting, 0, 0)[1]
    getattr(small.world, table)[field][where] = 0.9 if field != "active_military" else 900000.0
    assert (call(escalation.judge_escalation, small.world, small.setting, 0, 0)[1] - low) * sign > 0


@pytest.mark.parametrize(
    ("table", "field", "where", "sign"),
    [
        ("pairs", "dependence", (FRIEND, LEADER), 1),
        ("pairs", "affinity", (FRIEND, LEADER), 1),
        ("pairs", "threat", (FRIEND, FOE), 1),
        ("pairs", "threat", (FRIEND, SMALL), -1),
        ("seats", "opinion", (0, FRIEND), 1),
        ("organisations", "credibility", 0, 1),
        ("seats", "grievance", (0, FRIEND), -1),
        ("pairs", "grievance", (FRIEND, LEADER), -1),
        ("states", "outside_patron", FRIEND, -1),
    ],
)
def test_what_holds_a_member_in_and_what_drives_it_out(table, field, where, sign):
    small = small_world()
    getattr(small.world, table)[field][where] = 0.1
    low = call(attachment.tie, small.world, small.setting, 0, FRIEND)
    leaving = call(membership.exit_rate, small.world, small.setting, 0, FRIEND)
    getattr(small.world, table)[field][where] = 0.9
    assert (call(attachment.tie, small.world, small.setting, 0, FRIEND) - low) * sign > 0
    assert (call(membership.exit_rate, small.world, small.setting, 0, FRIEND) - leaving) * sign < 0


def test_a_base_binds_where_it_is_welcome_only():
    for affinity, binds in ((0.6, True), (-0.3, False)):
        small = small_world()
        small.world.pairs["affinity"][FRIEND, LEADER] = affinity
        without = call(attachment.tie, small.world, small.setting, 0, FRIEND)
        base = small.world.bases[0]
        base.host, base.holder, base.status = FRIEND, LEADER, 1
        assert (call(attachment.tie, small.world, small.setting, 0, FRIEND) > without) == binds


def test_a_leading_power_that_stands_by_a_member_makes_up_for_its_enemy_within():
    small = small_world()
    small.world.pairs["threat"][FRIEND, SMALL] = 0.8
    feared = call(attachment.enemy_within, small.world, small.setting, 0, FRIEND)
    small.world.pairs["affinity"][LEADER, SMALL] = -0.2
    assert call(attachment.enemy_within, small.world, small.setting, 0, FRIEND) < feared


def test_the_leading_power_renews_its_own_alliance():
    small = small_world()
    assert tuple(call(membership.judge_renewal, small.world, small.setting, 0, LEADER, 1)) == (1, 1.0)


def test_moves_fit_the_status():
    small = small_world()
    rate = lambda state, move: call(membership.rate_of_move, small.world, small.setting, 0, state, move)  # noqa: E731
    assert rate(FRIEND, kinds.APPLY) == 0.0
    assert rate(FRIEND, kinds.UNFREEZE) == 0.0
    assert rate(LEADER, kinds.ASK_SUSPENSION) == 0.0
    small.world.seats["grievance"][0, FRIEND] = 0.9
    assert rate(FRIEND, kinds.FREEZE) == 0.0, "its public still stands by the alliance"
    small.world.seats["opinion"][0, FRIEND] = 0.2
    assert rate(FRIEND, kinds.FREEZE) > 0.0
    assert rate(FRIEND, kinds.ASK_SUSPENSION) == 0.0
    small.world.seats["status"][0, FRIEND] = kinds.FROZEN
    small.world.seats["pays"][0, FRIEND] = 1
    assert rate(FRIEND, kinds.STOP_DUES) > 0.0
    assert rate(FRIEND, kinds.FREEZE) == 0.0


def test_the_tie_decides_which_way_a_frozen_member_goes_and_it_is_in_no_hurry():
    def rates(affinity, status=kinds.FROZEN, grievance=0.0):
        small = small_world()
        small.world.seats["status"][0, FRIEND], small.world.seats["grievance"][0, FRIEND] = status, grievance
        small.setting.parameters["tie_affinity"] = 20.0
        small.world.pairs["affinity"][FRIEND, LEADER] = affinity
        moves = (kinds.GIVE_NOTICE, kinds.UNFREEZE)
        return [call(membership.rate_of_move, small.world, small.setting, 0, FRIEND, move) for move in moves]

    (leaves_cold, returns_cold), (leaves_warm, returns_warm) = rates(-1.0), rates(1.0)
    assert leaves_cold > 10 * returns_cold and returns_warm > 10 * leaves_warm
    assert rates(-1.0, grievance=0.9)[0] < rates(-1.0, kinds.MEMBER, grievance=0.9)[0] / 2


@pytest.mark.parametrize("kind", [kinds.INSURGENCY, kinds.UNREST, kinds.TERROR, kinds.DISASTER])
def test_the_leading_power_asks_for_no_troops_at_home(kind):
    def requests(target, external=0.2):
        small = council()
        crisis = small.world.crises[0]
        crisis.kind, crisis.target, crisis.aggressor, crisis.organisation = kind, target, -1, 0
        crisis.external = external
        return {call(request.request_given, small.world, small.setting, 0, chance) for chance in (0.0, 1.0)}

    assert max(requests(VICTIM)) >= kinds.PEACEKEEPERS > max(requests(LEADER))
    assert max(requests(LEADER, external=0.9)) >= kinds.PEACEKEEPERS


def test_a_neutral_or_unfriendly_state_does_not_apply():
    small = small_world()
    small.world.charters["open_to_others"][0] = 1
    small.world.states["great_power"][PATRON] = 0
    small.world.pairs["affinity"][PATRON, LEADER] = 0.9
    small.world.pairs["dependence"][PATRON, LEADER] = 0.9
    willing = call(membership.apply_rate, small.world, small.setting, 0, PATRON)
    small.world.states["neutral"][PATRON] = 1
    assert willing > 0.0
    assert call(membership.apply_rate, small.world, small.setting, 0, PATRON) == 0.0
    small.world.states["neutral"][PATRON] = 0
    small.world.pairs["affinity"][PATRON, LEADER] = -0.5
    assert call(membership.apply_rate, small.world, small.setting, 0, PATRON) == 0.0


def test_no_great_power_puts_itself_under_the_lead_of_another():
    """China applied to the alliance that Russia leads."""
    small = small_world()
    small.world.charters["open_to_others"][0] = 1
    small.world.organisations["kind"][0] = kinds.ALLIANCE
    small.world.pairs["affinity"][PATRON, LEADER] = 0.9
    for is_great in (0, 1):
        small.world.states["great_power"][PATRON] = is_great
        assert (call(membership.apply_rate, small.world, small.setting, 0, PATRON) > 0.0) == (not is_great)


def test_a_seat_that_would_run_on_by_itself_is_not_lost_by_chance():
    """In one history in fifty Kazakhstan did not ratify the law of 2010, and was out for two years."""
    small = small_world()
    sure = []
    for by_signature in (1, 0):
        small.world.charters["renewed_by_signature"][0] = by_signature
        sure.append(abs(float(call(membership.judge_renewal, small.world, small.setting, 0, FRIEND, 1)[1]) - 0.5))
    assert sure[1] > sure[0] > 0.0
