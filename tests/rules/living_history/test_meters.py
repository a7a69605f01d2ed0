"""Threat, Home and Trust are the model's own chances, and a government falls by the same rules whoever leads it."""

from datetime import date

import numpy as np
import pytest
from rules.living_history.what_ifs import on, variant

from sim.game.session import Game
from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.living_history import meters
from sim.rules.living_history.governments import chance_at_home
from sim.rules.living_history.successions import election_defeat_chance
from sim.rules.orders.meter_effects import apply_points
from sim.rules.orders.meter_readings import read_meters, risk_of
from sim.rules.vocab import deals, history, kinds
from sim.scenario.build import build
from sim.scenario.load import load

DAY = date(2019, 6, 1)


def run_until(start, day=DAY, seed=1):
    run = Run(start, seed)
    for _ in run.live(day.toordinal()):
        pass
    return run.space


@pytest.fixture(scope="module")
def start():
    return build(load("real-timeline"))


@pytest.fixture
def space(start):
    return run_until(start)


def read(start, space, state):
    return read_meters(space.world, start.setting, start.names.state(state))


@pytest.mark.parametrize("scenario", ["real-timeline", "nato", "tutorial"])
def test_every_state_has_meters_and_reading_them_changes_nothing(scenario):
    start = build(load(scenario))
    span = start.scenario.span
    for space in (Run(start, 1).space, run_until(start, span.first + (span.last - span.first) / 2)):
        digest = space.digest()
        for state, present in zip(start.names.states, space.world.states["present"], strict=True):
            threat, home, trust = read(start, space, state)
            assert (0.0 < threat < 100.0 and 0.0 < home < 100.0) if present else (threat, home) == (0.0, 0.0)
            assert 0.0 <= trust <= 100.0
        assert space.digest() == digest


def test_the_scale_can_be_read_backwards():
    assert call(meters.points_of, meters.MIDDLE_RISK) == pytest.approx(50.0)
    for risk in (0.002, 0.05, 0.4):
        assert risk_of(call(meters.points_of, risk)) == pytest.approx(risk)


@pytest.mark.extended
def test_threat_does_not_reveal_a_recorded_war(start):
    without = build(variant(on("2020-09-01", "cancel: {event: karabakh_2020}")))
    eve = date(2020, 9, 20)
    assert read(without, run_until(without, eve), "ARM") == read(start, run_until(start, eve), "ARM")
    assert read(start, run_until(start, date(2020, 10, 5)), "ARM").threat > read(start, run_until(start, eve), "ARM").threat + 15


def test_what_is_left_in_a_free_row_does_not_move_trust(start, space):
    before = read(start, space, "KAZ")
    space.world.proposals["business"][space.world.proposals["serial"] == 0] = deals.AMENDMENT
    assert read(start, space, "KAZ") == before


@pytest.mark.extended
def test_a_settled_dispute_lowers_threat(start, space):
    settled = build(variant(on("2019-05-01", "settle: {between: [ARM, AZE]}")))
    assert read(settled, run_until(settled), "ARM").threat < read(start, space, "ARM").threat - 3


def test_leaving_the_alliance_ends_trust_and_deterrence(start, space):
    before = read(start, space, "TJK")
    space.world.seats["status"][:, start.names.state("TJK")] = kinds.LEFT
    after = read(start, space, "TJK")
    assert before.trust > 10.0 and after.trust == 0.0 and after.threat > before.threat


def test_an_allys_grudge_lowers_trust(start, space):
    before = read(start, space, "ARM").trust
    space.world.pairs["grievance"][start.names.state("KAZ"), start.names.state("ARM")] = 1.0
    assert read(start, space, "ARM").trust < before - 3


@pytest.mark.parametrize("risk", [history.FALL, history.RISING, history.COUP])
@pytest.mark.parametrize("column", ["legitimacy", "stability"])
def test_lost_legitimacy_and_stability_raise_the_risks_at_home(start, space, column, risk):
    state = start.names.state("KAZ")
    before, home = call(chance_at_home, space.world, start.setting, state, risk), read(start, space, "KAZ").home
    space.world.states[column][state] -= 0.2
    assert call(chance_at_home, space.world, start.setting, state, risk) > 1.3 * before
    assert read(start, space, "KAZ").home < home - 3


def test_without_shocks_legitimacy_stays_at_its_usual_level(start):
    world = run_until(start, date(1996, 1, 1)).world
    state = start.names.state("BLR")
    assert world.states["legitimacy"][state] == world.governments["usual_legitimacy"][state]
    assert world.states["legitimacy"][state] != start.space.world.states["legitimacy"][state]


@pytest.mark.parametrize("state", ["ARM", "BLR"])
def test_a_cards_points_move_their_meter_a_little(start, space, state):
    index = start.names.state(state)
    before = read_meters(space.world, start.setting, index)
    for place in range(3):
        for sign in (1.0, -1.0):
            points = tuple(10.0 * sign * (one == place) for one in range(3))
            world = space.fork().world
            apply_points(world, index, -1, points)
            assert 0.0 < sign * read_meters(world, start.setting, index).since(before)[place] < 6.0


def test_a_played_government_falls_like_any_other():
    start, losses = build(load("real-timeline"), crises="drawn"), set()
    for seed in range(1, 7):
        run = Run(start, seed)
        run.space.world.states["played"] = 1
        rows = run.finish()[0]
        assert run.fault is None
        losses |= set(rows["detail"][rows["kind"] == kinds.E_LEADER].tolist())
        attacks = (rows["kind"] == kinds.E_RISK_WEIGHED) & (rows["subject"] < 0) & (rows["detail"] <= history.WAR)
        assert not attacks.any(), "attacks are the player's decision"
        assert np.isin(run.space.world.governments["lost_by"], range(1, len(history.LOSSES))).any()
    assert losses >= {kinds.DIED, kinds.TERM_ENDED, kinds.OUSTED, kinds.DEPOSED, kinds.VOTED_OUT}


def test_a_recorded_democratic_leader_is_voted_out_only_for_discontent(start, space):
    world, state = space.world, start.names.state("ARM")
    world.governments["regime"][state] = history.DEMOCRACY
    world.states["legitimacy"][state] = world.governments["usual_legitimacy"][state]
    assert call(election_defeat_chance, world, start.setting, state) == pytest.approx(0.0, abs=1e-12)
    world.states["legitimacy"][state] -= 0.3
    assert call(election_defeat_chance, world, start.setting, state) > 0.1


@pytest.mark.extended
def test_an_election_in_the_first_months_of_a_game_is_not_lost():
    game = Game.start("present", 1, {"ARM": "person"}, bookmark="the-empty-chair")
    world, armenia = game.space.fork().world, game.names.state("ARM")
    assert 0 < world.governments["next_election"][armenia] - game.day < 100
    assert call(election_defeat_chance, world, game.setting, armenia) < 0.05
    world.now["game_began"] = 0
    assert call(election_defeat_chance, world, game.setting, armenia) > 0.1


def test_home_does_not_know_that_the_record_keeps_a_government(start, space):
    world, state = space.world, start.names.state("ARM")
    world.governments["regime"][state], world.governments["term_years"][state] = history.DEMOCRACY, 5
    world.governments["next_election"][state] = world.now["day"][0] + 200
    chances = []
    for mode in (kinds.SCRIPTED, kinds.DRAWN):
        world.now["crises_mode"] = mode
        chances.append(call(election_defeat_chance, world, start.setting, state))
    assert chances[0] == chances[1] > 0.1
