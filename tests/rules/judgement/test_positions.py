"""One position per state and crisis, and the memory of what each member did."""

import pytest
from rules.dynamics.dynamics_world import FRIEND, LEADER, VICTIM
from rules.judgement.test_terms import council, weighed

from sim.rules.charter.powers import unasked_measure
from sim.rules.compiler import call
from sim.rules.judgement import position, vote
from sim.rules.vocab import deeds, kinds
from sim.rules.world.crises import memory


def on_troops(instrument=kinds.COLLECTIVE_DEFENCE, **changes):
    return council(
        instrument=instrument, matter=kinds.USE_OF_FORCE, appeal=kinds.APPEAL_ASKED, organisation=0, sought=instrument, **changes
    )


def test_troops_weigh_by_what_they_face_and_not_by_their_name():
    against_army = {float(weighed(on_troops(troops), FRIEND)["term_habit"]) for troops in kinds.TROOPS}
    against_crowd = float(weighed(on_troops(kind=kinds.UNREST, aggressor=-1), FRIEND)["term_habit"])
    assert len(against_army) == 1 and against_army.pop() < against_crowd


@pytest.mark.parametrize(("choice", "chance"), [(kinds.YES, 1.0), (kinds.ABSTAIN, 0.0), (kinds.NO, 0.0)])
def test_a_vote_binds_whoever_cast_it_and_whatever_the_seed(choice, chance):
    small = on_troops()
    assert 0.01 < weighed(small, FRIEND)["probability"] < 0.99
    call(vote.note_position, small.world, small.setting, 0, FRIEND, choice)
    assert weighed(small, FRIEND)["probability"] == pytest.approx(chance, abs=1e-6)
    for seed in range(1, 20):
        small.world.now["seed"] = seed
        assert call(vote.judge_vote, small.world, small.setting, 0, FRIEND, 0.0) == choice


def test_a_new_fact_moves_a_position():
    small = on_troops()
    weighed(small, FRIEND)
    call(vote.note_position, small.world, small.setting, 0, FRIEND, kinds.ABSTAIN)
    small.world.pairs["debt"][FRIEND, VICTIM] = deeds.MOST_FAVOURS
    assert weighed(small, FRIEND)["probability"] == 1.0
    assert call(position.known_range, small.world, 0, LEADER) == (0.0, 1.0)


def remembered(small, *choices):
    """Return the victim's ledger for its friend after these votes, each of which is settled."""
    for choice in choices:
        small.world.votes["choice"][0, FRIEND] = choice
        call(memory.note_votes, small.world, 0, 0)
        call(memory.remember_answers, small.world, small.setting, 0)
    return float(small.world.pairs["debt"][VICTIM, FRIEND])


def test_a_member_is_judged_once_and_a_later_yes_does_not_undo_its_no():
    no, aside, yes = (remembered(on_troops(), choice) for choice in (kinds.NO, kinds.ABSTAIN, kinds.YES))
    assert no < aside < 0.0 < yes
    assert remembered(on_troops(), kinds.NO, kinds.NO, kinds.YES) == no
    assert remembered(on_troops(), kinds.YES, kinds.YES) == yes


def test_a_vote_on_less_than_was_asked_is_no_deed_and_a_small_request_counts_less():
    lesser = council(appeal=kinds.APPEAL_ASKED, organisation=0, sought=kinds.COLLECTIVE_DEFENCE)
    for_aid = council(appeal=kinds.APPEAL_ASKED, organisation=0, sought=kinds.MATERIAL_AID)
    assert remembered(lesser, kinds.YES) == 0.0 < remembered(for_aid, kinds.YES) < remembered(on_troops(), kinds.YES)


def test_troops_earn_by_their_share_and_lose_it_by_leaving():
    small, debts = on_troops(), []
    small.world.deployments["crisis"][0] = small.world.crises["serial"][0]
    for part in (0.5, 1.0, 1.0):
        call(memory.remember_troops, small.world, small.setting, 0, VICTIM, FRIEND, part)
        debts.append(remembered(small, kinds.YES))
    assert debts == pytest.approx([1.0, 2.0, 2.0]) and small.world.pairs["deed"][VICTIM, FRIEND] == deeds.SENT_TROOPS
    call(memory.remember_leaving, small.world, 0, FRIEND)
    assert small.world.pairs["debt"][VICTIM, FRIEND] == pytest.approx(0.0)


@pytest.mark.parametrize(("against", "has_troops"), [(0, False), (1, True)])
def test_silence_limits_help_for_a_government_and_not_measures_against_it(against, has_troops):
    small = council(organisation=0, against=against, needed=kinds.NO_INSTRUMENT)
    small.world.rungs["rung"][0, :8] = range(8)
    small.world.powers["measures"], small.world.powers["needs"] = 255, 0
    assert call(unasked_measure, small.world, 0, 0) in kinds.TROOPS
    small.world.crises["needed"][0] = kinds.MATERIAL_AID
    assert (call(unasked_measure, small.world, 0, 0) in kinds.TROOPS) == has_troops
