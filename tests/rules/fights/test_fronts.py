"""Properties of fronts in generated wars of the three worlds, followed day by day."""

from functools import cache
from itertools import pairwise
from typing import NamedTuple

import numpy as np
import pytest
from rules.fights.fronts import roll_out
from rules.fights.generated_wars import live, opened, wars

from sim.rules.compiler import call
from sim.rules.fights.axes import TOWN_KM, entry_of
from sim.rules.fights.prospects import is_border_village
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER

pytestmark = pytest.mark.extended
CASES, LONGEST = 120, 1460  # days; an ally that replaces its losses keeps the longest of these wars going for over two years
ADVANCE, MARCH = 30.0, 80.0


class Evening(NamedTuple):
    day: int
    front: np.void
    places: np.ndarray
    troops: np.ndarray
    landing: int


@cache
def histories():
    """Return each war with its finished run, its theatre and its evenings."""
    result = []
    for war in wars(CASES, seed=2):
        (run, row), evenings = opened(war), []
        world = run.space.world
        for _ in range(LONGEST):
            tables = (np.array(table)[row] for table in (world.theatres, world.theatre_places, world.formations))
            evenings.append(Evening(run.day - 1, *tables, call(entry_of, world, row, words.HOLDER)))
            if world.theatres["outcome"][row]:
                break
            live(run, 1)
        result.append((war, run, row, evenings))
    return result


def days():
    return ((war, *pair) for war, _, _, evenings in histories() for pair in pairwise(evenings))


def axis_of(places, index):
    return [] if index < 0 else [*axis_of(places, places["behind"][index]), index]


def km_inland(evening, unit):
    return (evening.places["km"][axis_of(evening.places, unit["stood"])] + TOWN_KM).sum() - unit["depth"]


def test_every_war_begins_at_the_border_and_ends():
    for war, _, _, (first, *_, last) in histories():
        assert first.front["is_front"] and not first.places["gained"].any(), war
        assert (first.places["behind"][first.troops["stood"][words.FIRST[1] : words.FIRST[2]]] < 0).all(), war
        assert last.front["outcome"], war
    assert {evenings[-1].front["outcome"] for *_, evenings in histories()} == {1, 2, 3, 4}


def test_nothing_is_reached_before_the_place_in_front_of_it_has_fallen():
    for war, _, today in days():
        inland = today.places[(today.places["behind"] >= 0) & (today.places["gained"] > 0)]
        assert today.places["has_fallen"][inland["behind"]].all(), war


def test_the_line_moves_only_by_an_attack_and_at_its_pace():
    for war, yesterday, today in days():
        km = (today.places["gained"] - yesterday.places["gained"]) * (today.places["km"] + TOWN_KM)
        assert abs(km).max() <= ADVANCE, war
        assert today.places["strike1"][km > 0].all() and today.places["strike0"][km < 0].all(), war


def test_allies_land_in_the_rear_and_nobody_outruns_a_march():
    landed = 0
    for war, yesterday, today in days():
        for before, unit in zip(yesterday.troops, today.troops, strict=True):
            if unit["side"] == words.CHALLENGER or not unit["men"] or unit["arrives"] > today.day:
                continue
            if unit["deployment"] and unit["arrives"] == today.day and unit["by_road"] > unit["arrives"]:
                assert unit["stood"] in (yesterday.landing, today.landing) or today.places["has_fallen"][today.landing], war
                landed += 1
            elif before["men"] and before["arrives"] < today.day and before["owner"] == unit["owner"]:
                if unit["stood"] in axis_of(today.places, before["stood"]) and not before["marched"]:
                    assert km_inland(yesterday, before) - km_inland(today, unit) <= MARCH + 1e-6, war
    assert landed > CASES / 4


def test_an_invader_pauses_for_the_council_only_at_its_objective():
    advances = 0
    for war, yesterday, today in days():
        if today.front["standoff"] in (words.FROZEN_LINE, words.TERRITORY_LOST):
            assert today.places["has_fallen"][today.front["objective"]], war
        advances += today.front["reacts_on"] == NEVER and today.front["deepest"] > yesterday.front["deepest"]
    assert advances > CASES / 4


def test_an_invader_gives_back_towns_only_for_a_reason():
    for war, run, row, (*_, last) in histories():
        world, outcome = run.space.world, last.front["outcome"]
        lost = world.setbacks["ground_lost"][war.target]
        if outcome in (words.HELD_OUT, words.SETTLED):
            is_deterred = last.front["standoff"] == words.HELD_OUT
            has_yielded = world.theatre_sides["course"][row, words.CHALLENGER] == words.YIELDS
            has_reason = is_deterred or has_yielded or call(is_border_village, world, row)
            assert lost == 0.0 and (has_reason or not last.places["has_fallen"].any()), war
        else:
            assert lost == pytest.approx(last.front["taken"] / last.front["wanted"]) and lost > 0.0, war
            has_given_in = world.theatre_sides["course"][row, words.HOLDER] == words.YIELDS
            assert (outcome == words.TERRITORY_LOST) == (has_given_in or last.places["has_fallen"][last.front["objective"]]), war


def test_a_government_gives_in_only_with_the_enemy_at_its_capital():
    beaten = [
        (war, last)
        for war, run, row, (*_, last) in histories()
        if run.space.world.theatre_sides["course"][row, words.HOLDER] == words.YIELDS
    ]
    assert beaten
    for war, last in beaten:
        capital = last.places[last.front["objective"]]
        assert capital["kind"] == words.CAPITAL and (1.0 - capital["gained"]) * (capital["km"] + TOWN_KM) < 2.0 * TOWN_KM, war


def test_allies_that_are_still_landing_keep_the_war_open_and_retake_towns():
    retaken = 0
    for war, _, _, evenings in histories():
        last, objective = evenings[-1], evenings[-1].places[evenings[-1].front["objective"]]
        allies = last.troops[(last.troops["may_assault"] == 1) & (last.troops["side"] == words.HOLDER)]
        is_landing = allies["men"].sum() >= last.front["need"] > 0 and (allies["complete"] > last.day).any()
        if is_landing and not (objective["kind"] == words.CAPITAL and objective["has_fallen"]):
            assert last.front["outcome"] in (words.HELD_OUT, words.SETTLED), war
        retaken += len(allies) > 0 and (np.diff([one.places["has_fallen"] for one in evenings], axis=0) < 0).any()
    assert retaken >= 5


def test_stationed_troops_start_at_the_town_nearest_to_their_base():
    tested = 0
    for war, run, _, (first, second, *_) in histories():
        unit, bases = second.troops[-1], run.space.world.bases
        is_own = (bases["holder"] == unit["owner"]) | (bases["holder"] < -1)  # or the alliance's
        bases = bases[(bases["host"] == war.target) & is_own & (bases["status"] == kinds.BASE_OPEN)]
        if unit["stationed"] and (bases["personnel"] * bases["combat"]).any():
            base, places = bases[np.argmax(bases["personnel"] * bases["combat"])], first.places[first.places["worth"] > 0]
            east = (places["longitude"] - base["longitude"]) * np.cos(np.radians(base["latitude"]))
            km = words.KM_A_DEGREE * np.hypot(east, places["latitude"] - base["latitude"])
            assert km[unit["stood"]] <= km.min() + 1.0, war
            assert unit["arrives"] - second.day == pytest.approx(km.min() / MARCH, abs=1.1), war
            tested += 1
    assert tested >= 10


@cache
def real_fronts(count=30):
    return [opened(war) for war in wars(count, seed=3)]


@cache
def averages(odds, help=0.0, day=0, plan=words.NO_PLAN, fronts=30):
    """Return the share of the ground kept, of the objectives lost and of the wars that cost no land, over many fronts."""
    results = [roll_out(run, row, odds, help, day, plan, runs=20) for run, row in real_fronts(fronts)]
    kept, outcomes = (np.array([one[column] for one in results]) for column in ("kept", "outcome"))
    return kept.mean(), (outcomes == words.TERRITORY_LOST).mean(), np.isin(outcomes, (words.HELD_OUT, words.SETTLED)).mean()


@pytest.mark.parametrize("odds", [1.5, 2.5, 4])
@pytest.mark.parametrize(
    "helps", [[(size, 7) for size in (0, 0.1, 0.3, 0.8, 1.5)], [(0.8, day) for day in (60, 30, 14, 3)]], ids=["more", "earlier"]
)
def test_more_or_earlier_help_does_no_worse(odds, helps):
    kept, defeats, _ = np.array([averages(odds, *help) for help in helps]).T
    assert np.diff(kept).min() > -0.02 and np.diff(defeats).max() < 0.02, (kept, defeats)
    assert odds < 2 or kept[-1] > kept[0] + 0.1, kept


def test_each_plan_is_clearly_the_better_one_somewhere_and_the_staff_finds_it():
    # The line pays only against an enemy that is no stronger: about 13 points at these odds, with an error of 5 on 30 fronts.
    forward, back, staff = (averages(0.9, plan=plan, fronts=180)[2] for plan in (words.FORWARD, words.FALL_BACK, words.NO_PLAN))
    assert min(forward, staff) > back + 0.1
    forward, back, staff = (averages(3, 0.5, 14, plan)[1] for plan in (words.FORWARD, words.FALL_BACK, words.NO_PLAN))
    assert max(back, staff) < forward - 0.2
