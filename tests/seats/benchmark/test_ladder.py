"""The featured starts reward skill: idling does not win the first, and those with summits rank the baselines."""

from functools import cache

import pytest

from sim.seats.benchmark.agents import Agent
from sim.seats.benchmark.games import Task, play
from sim.seats.benchmark.suites import Case, Suite
from sim.seats.benchmark.summary import Estimate

STARTS = (("ceasefire", "ARM"), ("two-presidents", "KAZ"), ("first-among-equals", "RUS"))
CASES = Suite("summits", ("armenia-2020", "kazakhstan-2021", "russia-2020"), STARTS, 100, 30_001).cases


@cache
def score(player: str, case: Case) -> float:
    return play(Task(Agent(player), case)).score


def lead(better: str, worse: str, games: int) -> Estimate:
    return Estimate.of([score(better, case) - score(worse, case) for case in CASES[:games]])


@pytest.mark.extended
def test_armenias_calendar_of_summits_is_not_won_by_idling():
    """The bound allows for the sample: the mean must not lie clearly above half of the points."""
    cases = [case for case in CASES if case.scenario == "armenia-2020"][:12]
    idle = Estimate.of([score("autopilot", case) for case in cases])
    assert idle.mean - idle.margin <= 50 and idle.mean < 55


@pytest.mark.extended
def test_judgement_beats_passing():
    assert lead("judgement", "autopilot", 24).mean > 0


@pytest.mark.release
@pytest.mark.parametrize(("worse", "better"), [("random", "autopilot"), ("autopilot", "judgement"), ("judgement", "planner")])
def test_each_baseline_leads_the_one_below_by_more_than_its_interval(worse, better):
    found = lead(better, worse, len(CASES))
    assert found.mean > found.margin
