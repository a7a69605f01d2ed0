"""The principals' rounds, as properties of generated wars and on a front whose odds are set."""

from datetime import date
from functools import cache

import numpy as np
import pytest
from rules.fights.fronts import first_morning, road_war, roll_out, set_odds
from rules.fights.generated_wars import live, opened, own_table, start_of, wars
from rules.fights.rollouts import COLUMNS, foresee

from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.fights.commands import send_reserves, take_lead
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.crises.rounds import LULL
from sim.rules.world.journeys import staging_state

ROUND = 14


def events_of(war, **parameters):
    """Return the chronicle of a generated war on a front, up to its outcome; None if it has no front."""
    run, theatre = opened(war)
    for name, value in parameters.items():
        own_table(run, "parameters")[name] = value
    contest, events = run.space.world.theatres[theatre], []
    serial, day = int(contest["crisis"]), run.day - 1
    while contest["is_front"] and contest["crisis"] == serial and run.day < day + 2000:
        events += [drained.events for drained in run.live(run.day + 60)]
    if not events:
        return None
    events = np.concatenate(events)
    events["day"] -= day
    return events[events["subject"] == serial]


@cache
def fought(**parameters):
    return [events for war in wars(120, seed=11) if (events := events_of(war, **parameters)) is not None]


def rows(events, kind):
    return events[events["kind"] == kind]


def lengths(chronicles):
    ends = np.concatenate([rows(events, kinds.E_OUTCOME) for events in chronicles])
    return ends["day"][ends["value"] >= 1000]


def test_every_war_ends_and_their_lengths_spread():
    assert all(len(rows(events, kinds.E_OUTCOME)) == 1 for events in fought())
    short, long = np.quantile(lengths(fought()), (0.25, 0.75))
    assert short <= 45
    assert long >= 3 * short


def test_a_wave_is_announced_with_its_date_and_a_range_that_holds():
    waves = 0
    for events in fought():
        for wave in rows(events, kinds.E_WAVE_ARRIVED):
            (notice,) = (one for one in rows(events, kinds.E_WAVE_GATHERS) if one["day"] == wave["day"] - ROUND)
            assert notice["value"] <= wave["value"] <= words.WAVE_RANGE * notice["value"]
            waves += 1
    assert waves >= 20


def test_without_waves_no_invader_grows():
    assert not any(len(rows(events, kinds.E_WAVE_ARRIVED)) for events in fought(war_wave=0.0))


def test_sides_that_reckon_correctly_fight_less():
    assert lengths(fought(war_hope=1.0)).sum() < 0.9 * lengths(fought()).sum()


def test_an_invader_seldom_takes_back_its_offer():
    offers = [len(rows(events, kinds.E_CEASEFIRE_OFFERED)) for events in fought()]
    assert np.mean(np.array(offers) > 2) <= 0.02


def test_some_defenders_give_in():
    ends = [(rows(events, kinds.E_OUTCOME)[0], rows(events, kinds.E_YIELDED)) for events in fought()]
    assert {int(end["detail"]) for end, yielded in ends if end["who"] in yielded["who"]} == {words.TERRITORY_LOST}


def test_a_far_stronger_invader_sometimes_stops_short():
    assert 0.1 <= np.mean(roll_out(first_morning(road_war()), 0, 6.0)["outcome"] == words.FROZEN_LINE) <= 0.4


@pytest.mark.parametrize(
    ("odds", "outcomes"), [(0.2, (words.HELD_OUT, words.SETTLED)), (12.0, (words.TERRITORY_LOST, words.FROZEN_LINE))]
)
def test_a_one_sided_war_is_short(odds, outcomes):
    found = roll_out(first_morning(road_war()), 0, odds)
    assert np.isin(found["outcome"], outcomes).all()
    assert np.median(found["days"]) <= 45


def led_deadlock():
    """Return a run of an even war in which players lead both sides, and its tables."""
    run = first_morning(road_war())
    world = run.space.world
    set_odds(world, 0, 1.0)
    for state in world.theatre_sides["state"][0].tolist():
        call(take_lead, world, 0, state, True)
    return run, world


def test_ministers_decide_nothing_for_a_player_and_a_war_without_attacks_ends():
    run, world = led_deadlock()
    events = live(run, 400)
    assert not np.isin(events["kind"], (kinds.E_CALLED_UP, kinds.E_WAVE_GATHERS, kinds.E_CEASEFIRE_OFFERED)).any()
    assert rows(events, kinds.E_OUTCOME)["day"][0] <= world.theatres["attacked_on"][0] + (LULL + 1) * ROUND + 1


def test_a_players_wave_takes_as_long_as_a_computers():
    run, world = led_deadlock()
    before, day = world.theatre_sides["men"][0, words.CHALLENGER], run.day
    call(send_reserves, world, run.setting, 0, words.CHALLENGER, 5000.0)
    live(run, 1)
    assert world.theatre_sides["men"][0, words.CHALLENGER] <= before
    assert rows(live(run, ROUND), kinds.E_WAVE_ARRIVED)[["day", "value"]].tolist() == [(day + ROUND, 5000.0)]


def test_a_patron_adds_to_its_troops_and_they_join_one_force():
    raised = 0
    for war in wars(120, seed=11):
        run, theatre = opened(war)
        own_table(run, "parameters")["patron_price"] = 0.0
        serial = int(run.space.world.theatres["crisis"][theatre])
        sent = rows(np.concatenate([one.events for one in run.live(run.day + 90)]), kinds.E_TROOPS_SENT)
        forces = run.space.world.deployments
        if (times := np.count_nonzero(sent["subject"] == serial)) >= 2 and (forces["crisis"] == serial).any():
            raised += np.count_nonzero((forces["crisis"] == serial) & (forces["organisation"] < 0)) < times
    assert raised >= 2


def test_a_patron_without_a_road_gathers_in_an_allied_neighbour():
    start = start_of("real-timeline")
    run = Run(start, 1)
    list(run.live(date(2015, 1, 1).toordinal()))
    russia, kyrgyzstan, kazakhstan, armenia = map(start.names.state, ("RUS", "KGZ", "KAZ", "ARM"))
    assert call(staging_state, run.space.world, run.setting, russia, kyrgyzstan) in (kazakhstan, start.names.state("TJK"))
    assert call(staging_state, run.space.world, run.setting, russia, armenia) == -1


def test_a_forecast_knows_that_an_invader_has_stopped_with_a_limited_aim():
    def is_lost(world):
        return world.theatres["outcome"][0] or world.theatre_places["has_fallen"][0, world.theatres["objective"][0]]

    for seed in range(40):
        run = first_morning(road_war(), seed)
        world = run.space.world
        set_odds(world, 0, 6.0)
        call(take_lead, world, 0, int(world.theatre_sides["state"][0, words.HOLDER]), True)
        live(run, ROUND)
        if world.theatre_sides["reason"][0, words.CHALLENGER] == words.HAS_AIM and not is_lost(world):
            break
    assert not is_lost(world)
    lives = np.zeros((100, len(COLUMNS)))
    foresee(world, run.setting, 0, 1, 3650, 1.0, lives)
    assert words.TERRITORY_LOST not in lives[:, COLUMNS.index("outcome")]
