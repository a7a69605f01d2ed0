"""Generated wars: morale while help is decided, a patron that outstays its mandate, and forecasts of both."""

from functools import cache

import numpy as np
import pytest
from rules.fights.generated_wars import leader_of, live, members_of, own_table, wars
from rules.fights.test_course_of_wars import ask_for_troops, crisis_of, everybody_votes, fought, rows
from rules.fights.test_own_help_told import write
from rules.script.resource_world import SEA, Run

from sim.game import Table
from sim.game.forecasting.crisis_outcomes import Fight
from sim.rules.engine.council_days import FREE, LONGEST, answer_ahead, renew_ahead
from sim.rules.fights.briefing import brief
from sim.rules.fights.order_preview import KEPT
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.theatre import HOLDER

CASES = 40
DIP = 0.05
"""A fall and recovery of backing beyond what losses and changes of credibility explain."""


def theatre_of(run, serial):
    crisis = crisis_of(run, serial)
    return -1 if crisis is None else crisis.theatre


def answers(run, patron_votes=kinds.YES, helps=1):
    """Return the answers of a council in which all but the patron vote against troops."""

    def answer(decision):
        if decision["kind"] == kinds.VOTE:
            motions = run.space.world.proposals
            if motions["matter"][motions["serial"] == decision["subject"]][0] != kinds.USE_OF_FORCE:
                return kinds.YES
            return patron_votes if decision["state"] == leader_of(run) else kinds.NO
        return helps if decision["kind"] == kinds.OWN_HELP else ask_for_troops(decision)

    return answer


def grant_lawful_troops(decision):
    if decision["kind"] == kinds.APPEAL:
        return max((troops for troops in kinds.TROOPS if decision["legal"] >> troops & 1), default=None)
    return {kinds.VOTE: kinds.YES, kinds.CONSENT: 1}.get(decision["kind"])


def surprises(run, serial, answer, days=16):
    """Return each day's backing less the expected one, until the fight ends or a lost place reopens the answer."""
    daily = [0.0]
    for _ in range(days):
        run.space.world.theatres["next_turn"] = run.space.world.now["theatre_due"] = run.day  # a turn may fall on any day
        live(run, 1, answer)
        if theatre_of(run, serial) >= 0 and crisis_of(run, serial).places_lost == 0:
            daily.append(run.space.world.theatres["surprise"][theatre_of(run, serial)])
    return np.array(daily)


@pytest.mark.parametrize(
    ("kind", "is_vetoed"),
    [(kinds.AGGRESSION, False), (kinds.AGGRESSION, True), (kinds.INSURGENCY, False), (kinds.UNREST, False)],
)
def test_help_that_is_coming_never_reads_as_a_refusal(kind, is_vetoed):
    moved = 0
    for war in wars(CASES):
        run = war.run()
        daily = surprises(run, war.begin(run, kind), answers(run) if is_vetoed else grant_lawful_troops)
        disappointment = np.minimum(daily, 0.0)
        assert (disappointment - np.minimum.accumulate(disappointment)).max() < DIP, (war, daily)
        moved += daily.any()
    assert moved >= 5


def test_a_refusal_by_council_and_patron_still_lowers_morale():
    refused = 0
    for war in wars(CASES):
        run = war.run()
        refused += surprises(run, war.begin(run), answers(run, helps=0))[-1] < 0.0
    assert refused >= CASES / 4


@cache
def mandates():
    """Return (war, crisis's serial, force) for wars on the morning on which a mandate with the patron's troops runs out."""
    cases = []
    for war in wars(2 * CASES):
        run, serial, _ = fought(war, everybody_votes(kinds.YES), days=8)
        world = run.space.world
        is_its = (world.deployments["crisis"] == serial) & (world.deployments["organisation"] >= 0)
        for force in np.flatnonzero(is_its & (world.contingents["troops"][:, leader_of(run)] > 0.0))[:1]:
            if theatre_of(run, serial) >= 0:
                world.deployments["mandate_until"][force] = world.now["wake"] = run.day
                contest = world.theatres[theatre_of(run, serial)]
                contest["next_turn"] = contest["next_step"] = run.day + 20  # so that only the mandate changes troops
                cases.append((war._replace(morning=run.space.content()), serial, force))
    return cases


def guests(run, serial):
    formations = run.space.world.formations[theatre_of(run, serial)]
    return formations[formations["deployment"] > 0]


def test_a_willing_patron_stays_where_it_stands():
    stayed = 0
    for war, serial, force in mandates():
        run = war.run()
        world, patron, theatre = run.space.world, leader_of(run), theatre_of(run, serial)
        before, contingent = world.formations[theatre].copy(), world.contingents[force, patron].copy()
        abroad, is_its = world.states["troops_abroad"][patron], before["deployment"] == world.deployments["serial"][force]
        events = live(run, 6, answers(run))
        if len(rows(events, kinds.E_LIFT_SHORT)):  # more have sailed in the meantime
            continue
        if not len(rows(events, kinds.E_TROOPS_STAY, subject=serial)) or theatre_of(run, serial) < 0:
            continue
        told = sum(rows(events, kind, subject=serial)["value"].sum() for kind in (kinds.E_TROOPS_STAY, kinds.E_TROOPS_SENT))
        assert told == pytest.approx(contingent["troops"], abs=1.0) and len(rows(events, kinds.E_LEAVING, who=war.target)), war
        assert world.states["troops_abroad"][patron] == pytest.approx(abroad), war
        brief(world, run.setting, theatre, world.crises["serial"].tolist().index(serial))
        assert {*guests(run, serial)["owner"]} == {patron}, war
        for row in np.flatnonzero(is_its & (before["owner"] == patron)):
            for field in ("men", "lost", "place", "stood", "marched", "depth", "arrives", "complete", "caveat", "ready"):
                assert world.formations[field][theatre, row] == pytest.approx(before[field][row]), (war, field)
            stayed += 1
    assert stayed >= len(mandates()) / 3 > 3


@pytest.mark.parametrize(("vote", "helps", "own_help"), [(kinds.NO, 1, 1.0), (kinds.YES, 0, 1.0), (kinds.YES, 1, 0.0)])
def test_an_unwilling_or_unable_patron_leaves_with_the_force(vote, helps, own_help):
    lapsed = 0
    for war, _, _ in mandates():
        run = war.run()
        own_table(run, "parameters")["own_help"] = own_help
        events = live(run, 6, answers(run, vote, helps))
        assert not len(rows(events, kinds.E_TROOPS_STAY)), war
        for day in rows(events, kinds.E_MANDATE_NOT_RENEWED, who=war.target)["day"]:
            assert rows(events, kinds.E_LEAVING, who=war.target)["day"][0] <= day + (helps == 0), war
            lapsed += 1
    assert lapsed >= len(mandates()) / 2


def test_a_forecast_with_the_runs_seed_foresees_who_stays():
    stayed = 0
    for war, serial, _ in mandates():
        run, ahead = war.run(), war.run()
        for one in (run, ahead):  # the other members have reason to refuse
            others = [state for state in members_of(one) if state not in (leader_of(one), war.target)]
            one.space.world.pairs["affinity"][others, war.target] = -1.0
            one.space.world.pairs["affinity"][others, war.attacker] = 1.0
            one.space.world.seats["grievance"][:, others] = 1.0
            own_table(one, "parameters")["patron_price"] = 0.0  # the host's reply would depend on the days in between
        renew_ahead(ahead.space.world, ahead.setting, ahead.space.world.crises["serial"].tolist().index(serial))
        if len(rows(live(run, 6), kinds.E_TROOPS_STAY, subject=serial)):
            foreseen = guests(ahead, serial)
            assert {*foreseen["owner"][foreseen["leaves"] == NEVER]} == {leader_of(run)}, war
            stayed += 1
    assert stayed >= 3


def test_a_forecast_counts_the_troops_that_the_patron_has_yet_to_send():
    came, gains = 0, []
    for war in wars(CASES):
        run, serial, _ = fought(war, lambda _: None, days=1)
        world = run.space.world
        world.decisions["option"][(world.decisions["kind"] == kinds.APPEAL) & (world.decisions["subject"] == serial)] = 0
        ahead, alone = (war._replace(morning=run.space.content()).run() for _ in range(2))
        if not len(rows(live(run, 3), kinds.E_TROOPS_SENT, subject=serial)):
            continue
        if world.voyages["waiting"].any():  # troops without ships have no day of arrival in the run either
            continue
        own_table(alone, "parameters")["own_help"] = 0.0
        kept = [Fight(one.space, one.setting, serial, HOLDER, 1).rollouts(20)[:, KEPT].mean() for one in (ahead, alone)]
        gains.append(kept[0] - kept[1])
        crisis = ahead.space.world.crises["serial"].tolist().index(serial)
        answer_ahead(ahead.space.world, ahead.setting, crisis, FREE, np.zeros((LONGEST, 2)))
        came += leader_of(run) in guests(ahead, serial)["owner"]
    assert came >= 0.9 * len(gains) > 5 and np.mean(gains) > 0.0


@pytest.mark.parametrize("lift", [3, 9], ids=["waiting for ships", "at sea"])
def test_a_long_voyage_is_no_refusal(lift):
    marines = "units: {marines: {organisation: PACT, owner: BIG, name: Marines, force: rapid_reaction_force, personnel: 20000}}\n"
    rising = "  rising: {at: 2000-01-15, crisis: {kind: insurgency, target: ISL, intensity: 0.9, men: 8000, until: 2000-09-01}}\n"
    runs = (Run(SEA + marines, f"{{set: {{lift: BIG, to: {lift}}}}}", rising, seed=seed) for seed in range(1, 20))
    run = next(run for run in runs if run.until("2000-02-01")["granted(rising) == 'rapid_reaction_force'"])
    contest, contingent = run.world.theatres[0], run.world.contingents[0, 0]
    assert contingent.route == contingents.SEA and (contingent.arrives == NEVER) == (lift == 3)
    assert contest.expected > 2 * DIP and contest.surprise > -DIP


def test_a_patron_may_keep_only_some_of_its_troops():
    kept = 0
    for war, serial, force in mandates():
        run = war.run()
        world, patron = run.space.world, leader_of(run)
        elsewhere = world.states["troops_abroad"][patron] - world.contingents["troops"][:, patron].sum()

        company = min(100.0, 0.5 * world.contingents["troops"][force, patron])

        def keep_a_company(decision, run=run, company=company):
            if decision["kind"] == kinds.OWN_HELP:
                decision["value"] = company
            return answers(run)(decision)

        for troops in rows(live(run, 6, keep_a_company), kinds.E_TROOPS_STAY, subject=serial)["value"]:
            assert troops == company and world.deployments["stage"][force] == kinds.WITHDRAWING, war
            assert world.states["troops_abroad"][patron] == pytest.approx(
                elsewhere + world.contingents["troops"][:, patron].sum()
            )
            kept += 1
    assert kept > 3


@pytest.mark.extended
@pytest.mark.parametrize("option", ["yes", "no"])
def test_a_player_decides_whether_to_stay(option, tmp_path):
    table = Table.start(write(tmp_path), "RUS", ask=("decision",))
    game = table.game
    for _ in range(20):  # the others grant troops for a week, and refuse to renew
        world = game.space.world
        if world.deployments["awaited_decision"].any():
            break
        is_councils = (world.deployments["serial"] > 0) & (world.deployments["organisation"] >= 0)
        is_new = is_councils & (world.deployments["stage"] == kinds.MOBILISING)
        world.deployments["mandate_until"][is_new] = game.day + 7
        for decision in world.decisions[: world.now["decisions_used"][0]]:
            chosen = answers(game)(decision) if decision["serial"] > 0 and is_councils.any() else grant_lawful_troops(decision)
            if chosen is not None:
                decision["option"], decision["chosen_by"] = chosen, kinds.BY_PERSON
        game.pass_time(game.day + 1, answers=False)
    table = Table(game, ("decision",))
    assert table.question.briefs[0].text.startswith("The mandate of the CSTO in Belarus has lapsed")
    assert [brief.ask for brief in table.question.briefs] == ["Do your troops stay?"]
    table.play(f"own_help:{option}")
    game.pass_time(game.day + 2, answers=False)
    assert any(event.kind == "troops stay" for event in game.events) == (option == "yes")
