"""The world of West Africa: an alliance that polices the governments of its own members, written without a line of Python."""

from datetime import date

import pytest

from sim.rules.engine.run import Run
from sim.rules.vocab import kinds
from sim.scenario.build import build
from sim.scenario.load import load

SEEDS = range(1, 6)


@pytest.fixture(scope="module")
def lives():
    """The names of the world, and what ECOWAS decided in each of a few lives."""
    start = build(load("ecowas"))
    names, found = start.names, []
    for seed in SEEDS:
        run = Run(start, seed)
        _, rulings = run.finish()
        assert run.fault is None
        found.append([one.ruling for one in rulings if names.organisations[one.ruling.organisation] == "ECOWAS"])
    return names, found


def test_a_coup_is_answered_with_suspension_and_not_with_solidarity(lives):
    names, found = lives
    voted = [one for life in found for one in life if one.matter == kinds.SUSPENDING]
    assert len(voted) >= 2 * len(SEEDS), "each life has its coups"
    assert sum(one.verdict == kinds.ADOPTED for one in voted) > len(voted) / 2
    assert {names.states[one.target] for one in voted} <= {"MLI", "GIN", "BFA", "NER", "LBR", "SLE", "GNB", "CIV", "GMB", "TGO"}


def test_its_rulings_cite_its_own_protocols(lives):
    names, found = lives
    cited = {names.article(one.organisation, int(one.article), int(one.day)) for life in found for one in life if one.article}
    assert len(cited) >= 3 and not any("Treaty 4" in article or "Charter" in article for article in cited), cited


def test_help_against_a_palace_is_not_refused_because_the_palace_lost_its_chair(lives):
    names, found = lives
    second = [
        one
        for life in found
        for one in life
        if one.target == names.state("CIV") and one.matter == kinds.USE_OF_FORCE and 20101201 < stamp(int(one.day)) < 20110501
    ]
    assert second and not any(one.reason == kinds.PARTICIPATION_FROZEN for one in second)


def stamp(day: int) -> int:
    """A day as a number that can be read: 20110104."""
    return int(f"{date.fromordinal(day):%Y%m%d}")
