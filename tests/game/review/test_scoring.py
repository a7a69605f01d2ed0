"""A player who gives no orders changes no major event, an order does, and the scenario's objectives count."""

import re
from datetime import date
from pathlib import Path

import pytest

from sim.game.core.objectives import GENERAL, general, mean_of_general, objectives_of
from sim.game.core.setup import GameStart, Setup
from sim.game.review.scoring import changes
from sim.game.session import Game
from sim.rules.compiler import call
from sim.rules.engine import branches
from sim.rules.engine.branches import RESERVE, RESERVE_MONEY
from sim.rules.orders.order import Order
from sim.scenario.build import build
from sim.scenario.evaluate import read_out
from sim.scenario.load import load, load_text

SIX = Path(__file__).resolve().parents[2] / "worlds" / "six.yaml"
END = date(2004, 1, 1)


def game(**orders: str) -> Game:
    """Borland until 2004, with one order on the first of June 2001 where one is given."""
    one = Game.start(str(SIX), seed=2, governors={"BOR": "person"})
    one.pass_time(date(2001, 6, 1), answers=False)
    if orders:
        assert one.give(Order("BOR", **orders)) is None
    one.pass_time(END, answers=False)
    return one


def score_objectives(one: Game) -> dict[str, float]:
    """Borland's general objectives so far."""
    history, index = one.history, one.names.state("BOR")
    return general(lambda column: history.state(column, index), history.organisation("credibility", one.snapshot.focus))


@pytest.fixture(scope="module")
def autopilot():
    one = Game.start(str(SIX), seed=2)
    one.pass_time(END, answers=False)
    return one


def test_who_gives_no_orders_gets_what_the_autopilot_gets(autopilot):
    assert mean_of_general(score_objectives(game())) == pytest.approx(mean_of_general(score_objectives(autopilot)), abs=0.01)
    assert objectives_of(autopilot.scenario, "BOR") == GENERAL


def test_leaving_is_told_as_yours_and_costs_what_it_costs(autopilot):
    one = game(kind="membership", option="give_notice", organisation="PACT")
    differences = changes(one.events, autopilot.events)
    assert any(change.is_yours and change.event.kind == "notice of withdrawal" for change in differences)
    assert mean_of_general(score_objectives(one)) != mean_of_general(score_objectives(autopilot))
    assert differences == sorted(differences, key=lambda change: (change.event.day, not change.is_yours))


def test_scores_lie_between_0_and_1(autopilot):
    scores = score_objectives(autopilot)
    assert all(0.0 <= score <= 1.0 for score in scores.values())
    assert 0.0 < mean_of_general(scores) < 1.0


def test_a_reserve_counts_and_a_hoard_does_not():
    """Who has four votes' influence and three months' money has a free hand; more of either is worth nothing."""
    world = game().space.world

    def at_hand(influence: float, months: float) -> float:
        world.states["influence"][0] = influence
        world.states["treasury"][0] = months / 3.0 * RESERVE_MONEY * world.states["gdp"][0] / 1e6
        return float(call(branches.at_hand, world, 0))

    enough = at_hand(RESERVE, 3.0)
    assert enough == pytest.approx(1.0) == at_hand(4.0 * RESERVE, 3.0) == at_hand(RESERVE, 60.0)
    assert 0.0 == at_hand(0.0, 0.0) < at_hand(0.0, 3.0) < at_hand(0.5 * RESERVE, 3.0) < enough
    assert at_hand(RESERVE, 1.0) < enough


@pytest.mark.parametrize("world", ["real-timeline", "preserved-ussr", "siberia"])
def test_what_nobody_decides_is_no_objective(world):
    """A score that keeps its documented course whoever governs would be the same for every strategy: not what is played for."""
    scenario = load(world).scenario
    scores = [one.score for state in scenario.states.values() for one in state.objectives.values() if one.score is not None]
    assert scores
    assert not [score for score in scores if re.fullmatch(r"(stability|gdp|democracy|population)\(\w+\)", score)]


OBJECTIVES = """    playable: true
    objectives:
      calm: {title: {en: "Stay calm"}, score: "stability(CEL)", weight: 2}
      inside: {title: {en: "Stay in"}, condition: "member(CEL, PACT)", always: true}
"""


def test_the_objectives_of_the_scenario_count_with_their_weights():
    text = SIX.read_text(encoding="utf-8").replace("    opinion: 0.55\n    playable: true\n", "    opinion: 0.55\n" + OBJECTIVES)
    start = build(load_text(text))
    one = Game(GameStart(Setup("six", 3, {"CEL": "person"}), start))
    one.pass_time(END, answers=False)
    names = [objective.name for objective in objectives_of(one.scenario, "CEL")]
    assert names == ["calm", "inside", "free_hand"] and not objectives_of(one.scenario, "CEL")[0].is_general
    assert [objective.weight for objective in objectives_of(one.scenario, "CEL")] == [2.0, 1.0, 2.0]
    scores = read_out(start, one.space.world).objectives["CEL"]
    assert scores == {"calm": pytest.approx(one.snapshot.state("stability", "CEL")), "inside": 1.0}
    assert one.reading_place("CEL", "inside") == one.reading_place("CEL", "calm") + 1
    with pytest.raises(ValueError, match="no objective 'glory'"):
        one.reading_place("CEL", "glory")
