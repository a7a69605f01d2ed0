"""Generated wars, fought out: the patron, the rapid force, belligerents, distance, and an alliance without its leader."""

from datetime import date

import numpy as np
import pytest
from rules.fights.generated_wars import War, focus_of, leader_of, live, members_of, own_table, start_of, wars

from sim.rules.compiler import call
from sim.rules.dynamics.escalation import is_fixed
from sim.rules.engine.run import Run
from sim.rules.fights.first_day import deliverable
from sim.rules.living_history.attack import means_for
from sim.rules.living_history.new_governments import succeed
from sim.rules.vocab import history, kinds, law
from sim.rules.vocab.theatre import CHALLENGER, HELD_OUT, HOLDER
from sim.rules.world.memberships import set_status
from sim.rules.world.military.belligerents import at_war_with, fighters_sent
from sim.rules.world.queries import power_in
from sim.scenario.build import build
from sim.scenario.load import load_text

CASES = 60
A_COUNCIL = 20
"""Days within which every council here has answered."""


def ask_for_troops(decision):
    return kinds.COLLECTIVE_DEFENCE if decision["kind"] == kinds.APPEAL else None


def stay_silent(decision):
    return kinds.NO_INSTRUMENT if decision["kind"] == kinds.APPEAL else None


def everybody_votes(choice, but=-1):
    """Return the answers of a target that asks for troops, and of all members `but` one."""
    return lambda decision: choice if decision["kind"] == kinds.VOTE and decision["state"] != but else ask_for_troops(decision)


def rows(events, kind, **fields):
    return events[np.all([events["kind"] == kind, *(events[name] == value for name, value in fields.items())], axis=0)]


def fought(war, answers, change=lambda run: None, days=A_COUNCIL):
    """Return a run some days into a war, the war's serial and the events."""
    run = war.run()
    change(run)
    serial = war.begin(run)
    return run, serial, live(run, days, answers)


def crisis_of(run, serial):
    return next(iter(run.space.world.crises[run.space.world.crises["serial"] == serial].view(np.recarray)), None)


def test_neither_a_veto_nor_silence_removes_a_willing_patron():
    came = 0
    for war in wars(CASES):
        leader = leader_of(war.run())
        run, serial, events = fought(war, everybody_votes(kinds.YES, but=leader))
        has_come = len(rows(events, kinds.E_ARRIVED, who=leader, whom=war.target)) > 0
        for answers in (everybody_votes(kinds.NO, but=leader), stay_silent):
            run, serial, events = fought(war, answers)
            weighed = rows(events, kinds.E_OWN_HELP_WEIGHED, subject=serial)
            if has_come and len(weighed) and weighed["value"][0] > 0.9:
                sent = rows(events, kinds.E_TROOPS_SENT, who=leader, organisation=focus_of(run))
                # A willing patron may ask a price, which its ally may refuse.
                assert len(sent) == 1 or len(rows(events, kinds.E_PRICE_ASKED, who=leader)), war
                came += len(sent)
            is_over = len(rows(events, kinds.E_CRISIS_ENDED, subject=serial)) > 0
            assert not has_come or is_over or len(weighed) or len(rows(events, kinds.E_MOBILISED, who=war.target)), war
            assert len(weighed) <= 1 + len(rows(events, kinds.E_PLACE_FELL, subject=serial)), war  # a lost place asks it again
    assert came > CASES / 3


def test_a_patron_that_has_voted_no_is_not_asked_and_one_that_may_not_help_alone_never_does():
    for war in wars(CASES // 3):
        _, serial, events = fought(war, everybody_votes(kinds.NO))
        has_voted = len(rows(events, kinds.E_VOTE, who=leader_of(war.run()), detail=kinds.NO)) > 0
        assert not has_voted or not len(rows(events, kinds.E_TROOPS_SENT, subject=serial)), war

        def switch_off(run):
            own_table(run, "parameters")["own_help"] = 0.0

        assert not len(rows(fought(war, stay_silent, switch_off)[2], kinds.E_OWN_HELP_WEIGHED)), war


def test_whoever_fights_is_at_war_and_likes_its_enemy_less():
    belligerents = 0
    for war in wars(CASES):
        peace = war.run()
        live(peace, 20)
        run, serial, events = fought(war, everybody_votes(kinds.YES), days=20)
        world, crisis = run.space.world, crisis_of(run, serial)
        calm, now = (one.space.world.pairs["affinity"][:, war.attacker] for one in (peace, run))
        assert now[war.target] < calm[war.target] or calm[war.target] < -0.95, war
        for state in {*rows(events, kinds.E_ARRIVED, whom=war.target)["who"].tolist()}:
            if crisis is not None and crisis.stage == kinds.CRISIS_OPEN and call(fighters_sent, world, crisis, state)[0] > 0.0:
                assert call(at_war_with, world, state, war.attacker), war
                assert now[state] < calm[state] - 0.1 or calm[state] < -0.85, war
                belligerents += 1
    assert belligerents > CASES / 4


def test_a_member_that_was_just_refused_seldom_sends_troops():
    def senders(grievance):
        count = 0
        for war in wars(CASES):
            others = [state for state in members_of(war.run()) if state not in (leader_of(war.run()), war.target)]

            def aggrieve(run, others=others):
                run.space.world.seats["grievance"][focus_of(run), others] = grievance

            events = fought(war, ask_for_troops, aggrieve, days=25)[2]
            count += len({*rows(events, kinds.E_ARRIVED, whom=war.target)["who"].tolist()} & {*others})
        return count

    content = senders(0.0)
    assert content > 20 and senders(0.6) < content / 3


def test_the_rapid_reaction_force_goes_first_unless_the_charter_denies_it_that_task():
    def without_task(run):
        world, focus = run.space.world, focus_of(run)
        world.powers["measures"][focus, call(power_in, world, focus, law.ATTACK)] &= ~(1 << kinds.RAPID_REACTION_FORCE)

    led = 0
    for war in wars(CASES):
        run, _, events = fought(war, everybody_votes(kinds.YES))
        has_force = run.space.world.organisations["force_created"][focus_of(run)] and war.name == "real-timeline"
        has_leader = len(rows(events, kinds.E_ARRIVED, who=leader_of(run), detail=kinds.COLLECTIVE_DEFENCE)) > 0
        if has_force and has_leader:
            assert rows(events, kinds.E_RAPID_FORCE_FIRST, who=war.target)["value"].sum() > 0.0, war
            assert not len(rows(fought(war, everybody_votes(kinds.YES), without_task)[2], kinds.E_RAPID_FORCE_FIRST)), war
            led += 1
    assert led >= 5


def test_distance_never_helps_an_attacker_and_a_great_power_reaches_further():
    for war in wars(CASES):
        run = war.run()
        world, roads, troops = run.space.world, own_table(run, "roads"), {}
        for is_great in (0, 1):
            world.states["great_power"][war.attacker] = is_great
            for distance, is_neighbour in ((500, 1), (500, 0), (3000, 0), (10_000, 0)):
                roads[war.attacker, war.target] = distance, is_neighbour
                troops.setdefault(is_great, []).append(call(deliverable, world, run.setting, war.attacker, war.target, 0.0))
        army = world.states["active_military"][war.attacker]
        assert (
            (np.diff(troops[0]) < 0).all() and troops[0][0] == army and troops[0][-1] < 0.02 * army < 0.2 * army < troops[1][-1]
        )
        run, serial, _ = fought(war, stay_silent, days=1)
        sides = run.space.world.theatre_sides[crisis_of(run, serial).theatre]
        assert sides["start"][CHALLENGER] <= call(deliverable, run.space.world, run.setting, war.attacker, war.target, 0.0) + 1, (
            war
        )


def test_a_large_army_has_to_gather_before_it_ends_an_incursion():
    is_beaten = []
    for war in wars(CASES):
        war = war._replace(target=leader_of(war.run()))

        def as_small_neighbour(run, war=war):
            own_table(run, "roads")["neighbours"][war.attacker, war.target] = 1
            run.space.world.states["active_military"][[war.attacker, war.target]] = 25_000, 900_000
            for field in ("gdp", "population", "readiness"):  # a rabble may well be routed in days
                run.space.world.states[field][war.attacker] = run.space.world.states[field][war.target]

        run, serial, _ = fought(war, stay_silent, as_small_neighbour, days=1)
        holder = run.space.world.theatre_sides[crisis_of(run, serial).theatre, HOLDER]
        assert holder["men"] <= 25_000 < holder["distant"], war
        is_beaten.append(len(rows(live(run, 9, stay_silent), kinds.E_OUTCOME, subject=serial, detail=HELD_OUT)) > 0)
    assert np.mean(is_beaten) < 0.2


def test_a_weaker_busier_or_collapsed_state_is_never_likelier_to_start_its_recorded_war():
    start, tested = start_of("real-timeline"), 0
    recorded = start.setting.recorded
    for event in np.flatnonzero((recorded["risk"] == history.WAR) & (recorded["attackers"] > 10_000)).tolist():
        run, attacker = Run(start, 1), int(recorded["first"][event])
        list(run.live(int(start.setting.script["at"][event])))
        morning = run.space.content()
        assert call(means_for, run.space.world, run.setting, event) > 0.9, start.names.events[event]
        for field, factors in (("active_military", (0.7, 0.3)), ("stability", (0.3, 0.1))):
            means = []
            for factor in factors:
                run.space.take(morning)
                run.space.world.states[field][attacker] *= factor
                means.append(call(means_for, run.space.world, run.setting, event))
            assert 1.0 > means[0] > means[1] and means[1] < 0.25, (start.names.events[event], field)
        for size in (0.5, 4):
            run.space.take(morning)
            invader, armies = start.names.state("CHN"), run.space.world.states["active_military"]
            armies[invader] = size * armies[attacker]
            War("real-timeline", 1, morning, invader, attacker, 0.9).begin(run)
            assert call(means_for, run.space.world, run.setting, event) < 0.25, (start.names.events[event], size)
        tested += 1
    assert tested >= 3


def test_an_alliance_has_no_leader_while_that_state_is_outside_it():
    senders = {True: 0, False: 0}
    for war in wars(CASES):
        leader = leader_of(war.run())
        for has_left in senders:

            def leave(run, has_left=has_left, leader=leader):
                if has_left:
                    call(set_status, run.space.world, focus_of(run), leader, kinds.LEFT, kinds.E_LEFT)

            run, _, events = fought(war, ask_for_troops, leave, days=25)
            senders[has_left] += len({*rows(events, kinds.E_ARRIVED, organisation=focus_of(run))["who"].tolist()} - {leader})
            if has_left:
                assert leader_of(run) == -1 and not len(rows(events, kinds.E_TROOPS_SENT, organisation=focus_of(run))), war
                call(set_status, run.space.world, focus_of(run), leader, kinds.MEMBER, kinds.E_JOINED)
                assert leader_of(run) == leader
    assert senders[True] < senders[False] / 3


WRITTEN = """
format: 6
extends: {world}
events:
  mine:
    at: {day}
    crisis: {{kind: aggression, target: {target}, by: {attacker}, intensity: 0.8, clarity: 0.8, delimited: true{more}}}
"""


@pytest.mark.extended
@pytest.mark.parametrize("name", ["real-timeline", "preserved-ussr", "siberia"])
@pytest.mark.parametrize("has_end", [False, True], ids=["open end", "written end"])
def test_an_authors_war_estranges_as_a_generated_one_does(name, has_end):
    war = next(one for one in wars(CASES, seed=1) if one.name == name)._replace(intensity=0.8)
    day, states = war.run().day, start_of(name).names.states
    more = f", ends: frozen_line, until: {date.fromordinal(day + 60)}" if has_end else ""
    text = WRITTEN.format(
        world=name, day=date.fromordinal(day), target=states[war.target], attacker=states[war.attacker], more=more
    )
    written = Run(build(load_text(text)), war.seed)
    list(written.live(day))
    generated, changes = war.run(), []
    war.begin(generated)
    for run in (written, generated):
        before = float(run.space.world.pairs["affinity"][war.target, war.attacker])
        live(run, 1)
        changes.append(run.space.world.pairs["affinity"][war.target, war.attacker] - before)
    assert changes[0] == pytest.approx(changes[1], abs=0.02) and changes[0] < -0.1
    crises = written.space.world.crises
    (crisis,) = crises[(crises["opened"] == day) & (crises["aggressor"] == war.attacker)].view(np.recarray)
    assert call(is_fixed, written.setting, crisis) == has_end  # otherwise its attacker reviews it, as a generated one


@pytest.mark.extended
@pytest.mark.parametrize("men", [5_000, 25_000, 60_000])
def test_a_government_answers_the_rising_that_it_faces(men):
    text = "format: 6\nextends: real-timeline\nevents:\n  mine: {at: 2019-05-01, crisis: %s}\n"
    start = build(load_text(text % f"{{kind: insurgency, target: RUS, men: {men}, aim: power}}"))
    run = Run(start, 1)
    list(run.live(date(2019, 5, 2).toordinal()))
    sides = run.space.world.theatre_sides[run.space.world.theatres["event"] == start.names.event("mine")][0]
    assert sides["start"][HOLDER] >= 2 * men == 2 * sides["start"][CHALLENGER]


@pytest.mark.extended
@pytest.mark.parametrize("attacker", ["RUS", "USA"])
def test_a_beaten_democracy_stays_one_and_does_not_turn_to_its_attacker(attacker):
    start = start_of("real-timeline")
    enemy, state = start.names.state(attacker), start.names.state("MDA")
    for seed in range(20):
        run = Run(start, seed)
        world = run.space.world
        world.feuds["last_attack"][:, state] = 0  # the run begins with the war in Transnistria
        world.governments["regime"][state], world.feuds["last_attack"][enemy, state] = history.DEMOCRACY, run.day
        world.governments["lost_on"][state], world.governments["lost_by"][state] = run.day, history.BY_DEFEAT
        before = float(world.pairs["affinity"][state, enemy])
        call(succeed, world, run.setting, state, kinds.OUSTED, -1)
        assert world.pairs["affinity"][state, enemy] < before and world.governments["regime"][state] == history.DEMOCRACY
