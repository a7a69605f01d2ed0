"""Who would fight, over generated wars: the price, the stake, the reach of help, and supplies."""

import numpy as np
import pytest
from rules.fights.generated_wars import focus_of, leader_of, members_of, own_table, vote_on_troops, wars

from sim.rules.compiler import call
from sim.rules.judgement import war_terms
from sim.rules.judgement.headcount import chance_of_adoption, chance_of_money
from sim.rules.judgement.vote import leaning_of, weigh
from sim.rules.living_history.deterrence import belief_in_help, chance_of_own_help, chance_of_troops
from sim.rules.vocab import kinds
from sim.rules.world.crises.patrons import most_own_help
from sim.rules.world.pools import open_proposal
from sim.rules.world.queries import strength

CASES = 120
TINY = 1e-9


def motives_to_fight(war, change=lambda run: None):
    """Return what the stake and the price come to for each member that could be asked, after a change of the world."""
    run = war.run()
    change(run)
    world, crisis = run.space.world, war.imagine(run)
    fighters = [state for state in members_of(run) if state != war.target]
    record, focus = world.crises[crisis], focus_of(run)
    return np.array([sum(call(war_terms.stake_and_price, world, run.setting, focus, state, record, 1.0)) for state in fighters])


def leaders_utility(war, change=lambda run: None):
    run = war.run()
    change(run)
    return float(vote_on_troops(run, war.imagine(run), leader_of(run))["utility"])


def invaders(war, change):
    run = war.run()
    change(run)
    return call(war_terms.invaders_in, run.space.world, run.setting, run.space.world.crises[war.imagine(run)])


def with_army(state, men):
    return lambda run: run.space.world.states["active_military"].__setitem__(state, men)


def test_fighting_never_gets_cheaper_as_the_enemy_grows():
    for war in wars(CASES):
        sizes = [motives_to_fight(war, with_army(war.attacker, men)) for men in (3e3, 3e4, 1e5, 5e5, 2e6)]
        assert (np.diff(sizes, axis=0) <= TINY).all(), war


@pytest.mark.extended
def test_a_leader_is_never_more_willing_against_a_larger_enemy_once_its_ally_needs_it():
    """Against an enemy that the ally can hold alone, help is needless, and so gains support as the enemy grows."""
    for war in wars(CASES):
        army = max(float(war.run().space.world.states["active_military"][war.target]), 1e5)
        changes = [with_army(war.attacker, factor * army) for factor in (3, 6, 20)]
        utilities = [leaders_utility(war, change) for change in changes]
        is_growing = np.diff([invaders(war, change) for change in changes]) > 0  # lift may limit an attack from overseas
        assert (np.diff(utilities)[is_growing] <= TINY).all() and utilities[-1] <= utilities[0] + TINY, war


def test_an_enemys_rank_and_allies_raise_the_price():
    raised = 0
    for war in wars(CASES):

        def as_power(is_great, war=war):
            return lambda run: run.space.world.states["great_power"].__setitem__(war.attacker, is_great)

        def alone(run, war=war):
            run.space.world.seats["status"][:, war.attacker] = kinds.LEFT

        assert (motives_to_fight(war, as_power(1)) <= motives_to_fight(war, as_power(0)) + TINY).all(), war
        saved = motives_to_fight(war, alone) - motives_to_fight(war)
        assert (saved >= -TINY).all(), war
        raised += saved.max() > 0.1
    assert raised > 0


@pytest.mark.extended
def test_a_closer_tie_is_a_reason_to_come_and_never_brings_less_help():
    for war in wars(CASES):
        utilities, troops = [], []
        for tie in (0.0, 0.3, 0.6, 0.95):
            run = war.run()
            world, leader = run.space.world, leader_of(run)
            world.pairs["dependence"][war.target, leader] = tie
            crisis = war.imagine(run)
            vote = vote_on_troops(run, crisis, leader)
            utilities.append(float(vote["utility"]))
            troops.append(call(most_own_help, world, run.setting, world.crises[crisis], leader))
        assert (np.diff(utilities) >= -TINY).all() and (np.diff(troops) >= -TINY).all(), war
        fear = call(war_terms.entrapment, world, run.setting, leader, world.crises[crisis], kinds.COLLECTIVE_DEFENCE, 1.0)
        assert (
            call(war_terms.stake_and_price, world, run.setting, focus_of(run), leader, world.crises[crisis], 1.0)[0] > 0.0 > fear
        )


@pytest.mark.extended
def test_a_leader_seldom_fights_a_serious_enemy_for_a_distant_newcomer():
    chances = []
    for war in wars(CASES):
        run = war.run()
        world, leader = run.space.world, leader_of(run)
        if run.setting.roads["distance"][leader, war.target] > 1500 and not run.setting.roads["neighbours"][leader, war.target]:
            world.states["active_military"][war.attacker], world.states["great_power"][war.attacker] = 300_000, 0
            world.pairs["dependence"][war.target, leader] = world.pairs["dependence"][leader, war.target] = 0.05
            world.pairs["affinity"][leader, war.target], world.pairs["debt"][leader, war.target] = 0.2, 0.0
            world.seats["joined"][focus_of(run), war.target] = run.day - 180
            world.bases["status"] = kinds.BASE_CLOSED  # a newcomer has no garrison
            chances.append(vote_on_troops(run, war.imagine(run), leader)["probability"])
    assert len(chances) > 30 and np.mean(chances) < 1 / 3


def test_a_weak_enemy_costs_no_more_than_the_fear_of_a_voter_and_a_crowd_has_no_price():
    for war in wars(CASES):
        run = war.run()
        world, leader = run.space.world, leader_of(run)
        world.states["active_military"][war.attacker] = 500
        world.seats["status"][:, war.attacker] = kinds.LEFT
        record = world.crises[war.imagine(run)]
        _, price = call(war_terms.stake_and_price, world, run.setting, focus_of(run), leader, record, 1.0)
        fear = call(war_terms.entrapment, world, run.setting, leader, record, kinds.COLLECTIVE_DEFENCE, 1.0)
        assert price == pytest.approx(fear, abs=0.01), war
        record["kind"], record["aggressor"] = kinds.UNREST, -1
        assert not any(call(war_terms.would_fight, world, record, kinds.PEACEKEEPERS, state) for state in members_of(run))


def test_troops_that_cannot_get_there_are_no_help():
    lowered = 0
    for war in wars(CASES):
        run = war.run()
        world = run.space.world
        arguments = (focus_of(run), leader_of(run), world.crises[war.imagine(run)], kinds.COLLECTIVE_DEFENCE, 1.0)
        usual = call(war_terms.prospects, world, run.setting, *arguments)
        own_table(run, "parameters")["relief_days"] = 0.0
        stranded = call(war_terms.prospects, world, run.setting, *arguments)
        assert stranded <= usual + TINY, war
        lowered += stranded < usual - 0.1
    assert lowered > CASES / 4


@pytest.mark.extended
def test_an_attacker_expects_a_patron_whatever_the_other_members_think():
    expected = 0
    for war in wars(CASES):
        run = war.run()
        world, leader = run.space.world, leader_of(run)
        others = [state for state in members_of(run) if state not in (leader, war.target)]
        world.pairs["grievance"][others, war.target], world.pairs["debt"][others, war.target] = 1.0, -3.0
        belief = call(belief_in_help, world, run.setting, war.attacker, war.target, war.intensity, 0.8, 1, 1)
        alone = call(chance_of_own_help, world, run.setting, war.imagine(run))
        assert belief >= alone - TINY, war
        expected += alone > 0.5
    assert expected > CASES / 3


def test_a_council_that_would_probably_send_troops_would_probably_send_supplies():
    probable = 0
    for war, engaged in zip(wars(CASES), np.linspace(0.0, 0.7, CASES), strict=True):
        run = war.run()
        world, setting, focus = run.space.world, run.setting, focus_of(run)
        world.states["engaged"][leader_of(run)] = engaged
        crisis = war.imagine(run)
        if call(chance_of_troops, world, setting, crisis, focus) > 2 / 3 and call(strength, world, war.attacker) > 0.0:
            serial, aid = int(world.crises["serial"][crisis]), kinds.MATERIAL_AID
            motion = call(open_proposal, world, focus, kinds.AID, aid, aid, serial, *[war.target] * 2, -1, 0.0, run.day + 1, 1, 0)
            for state in members_of(run):
                call(weigh, world, setting, motion, state, call(leaning_of, world, setting, motion, state))
            assert call(chance_of_adoption, world, setting, motion) * call(chance_of_money, world, setting, motion) > 0.4, war
            probable += 1
    assert probable > CASES / 10
