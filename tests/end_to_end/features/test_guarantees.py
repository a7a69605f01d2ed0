"""A member that is invaded can invoke its guarantee, and the unchanged timeline keeps its course in Crimea."""

import pytest
from bench.measures.guarantees import GUARANTEES, build_guarantee, count_responses
from end_to_end.features.branching import share
from end_to_end.features.rows import day, event, lives, state

from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words

pytestmark = pytest.mark.extended

UKRAINE, GEORGIA, SIBERIA = GUARANTEES[1:]


@pytest.mark.parametrize("guarantee", [UKRAINE, GEORGIA, SIBERIA], ids=["Ukraine", "Georgia", "Siberia"])
def test_an_invaded_member_appeals_and_often_gets_troops(guarantee):
    shares = count_responses(guarantee, 400 if guarantee is SIBERIA else 100)  # Siberia's arrivals are near the bound
    assert shares.attacked >= 0.15 and shares.appealed >= 0.75
    in_time = 1 / 3 if guarantee is SIBERIA else 0.5  # Manchuria often falls in three weeks, and the ships take five
    assert shares.granted >= 0.5 and shares.arrived > in_time * shares.granted


def test_crimea_is_seized_almost_without_a_shot_and_annexed_on_its_day():
    seized = [life for life in lives(40) if life.world.events["fired"][event("crimea_2014")]]
    assert len(seized) > 30
    for life in seized:
        (end,) = [row for row in life.told(kinds.E_OUTCOME, "UKR", "RUS", None) if row["day"] == day("2014-03-18")]
        assert end["detail"] == words.FROZEN_LINE and end["value"] < 25
        assert life.world.events["fired"][event("sevastopol_2014")]
    assert share(life.world.events["fired"][event("ukraine_2022")] for life in seized) > 0.85


def test_a_russia_that_is_turned_back_in_crimea_annexes_nothing_and_starts_no_war_in_the_donbas():
    start, repelled = build_guarantee(UKRAINE), 0
    for seed in range(1, 31):
        run = Run(start, seed)
        decisions = run.space.world.decisions
        for today in range(day("2014-02-27"), day("2014-03-18")):
            list(run.live(today))
            decisions["option"][(decisions["kind"] == kinds.ESCALATE) & (decisions["organisation"] >= 0)] = kinds.STAND_DOWN
        run.finish()
        events = run.space.world.events
        if events["outcome"][start.names.event("crimea_2014")] == words.HELD_OUT:
            repelled += 1
            assert not any(events["fired"][start.names.event(name)] for name in ("sevastopol_2014", "donbas_2014"))
    assert repelled > 0


def test_nato_s_european_members_stay_out_of_the_recorded_history():
    newcomers = [state(name) for name in ("GBR", "FRA", "DEU")]
    assert not any(row["who"] in newcomers for life in lives(40) for row in life.told(kinds.E_CRISIS_OPENED, organisation=None))
