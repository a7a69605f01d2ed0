"""The Siberia campaign: what its `expect` lines cannot say, because it takes a comparison, the record or a game."""

from datetime import date
from functools import cache

import pytest
from end_to_end.features.rows import day

from sim.experiments.drivers.batches import follow_record
from sim.game.core.bookmarks import last_day
from sim.game.review.card_contradictions import contradictions
from sim.game.turns.baselines import RandomPlayer
from sim.game.turns.table import Table
from sim.rules.engine.run import Run
from sim.scenario.build import Start, build
from sim.scenario.errors import ScenarioError
from sim.scenario.evaluate import Expression
from sim.scenario.load import load

pytestmark = pytest.mark.extended

BOOKMARK = "an-ocean-away"
ASKED = ("hand", "card", "decision", "vote")
SEATS = ("SIB", "CUB", "DOM", "NIC", "CRI")


@cache
def start(*overrides: str) -> Start:
    return build(load("siberia", overrides))


def share(begun: Start, condition: str, until: str, seeds: int) -> float:
    """The share of runs in which a condition holds on a day."""
    holds, count = Expression(begun.scenario, begun.names, condition).using(begun.setting), 0
    for seed in range(1, seeds + 1):
        run = Run(begun, seed)
        for _ in run.live(day(until)):
            pass
        assert run.fault is None
        count += holds.holds(run.space.world)
    return count / seeds


def test_the_record_follows_the_source() -> None:
    recorded = follow_record(start(), "siberia", "2011-10-01")
    for fact in (
        "members(CSTO) == 4 and flag(blocs-banned)",
        "status(CRI, CSTO) == 'observer' and status(ETH, CSTO) == 'partner'",
        "base_open(nueva-gerona)",
        "fired(hand-over) and 122 < days_since(hand-over) < 154",  # in May
        "heads(DOM, CSTO)",
    ):
        assert Expression(recorded.scenario, recorded.names, fact).holds(recorded.space.world), fact


def test_allied_troops_decide_the_war_in_nicaragua() -> None:
    fell = "outcome(rebels-nicaragua) == 'government_fallen'"
    helped = start("choices.rebel-answer=dig-in")
    alone = start(
        "choices.rebel-answer=dig-in", "organisations.CSTO.charter.in_case_of.attack=aid", "choices.nicaraguan-demand=trust"
    )
    assert share(alone, "granted(rebels-nicaragua) >= 'peacekeepers'", "2010-07-01", 20) == 0.0
    assert share(alone, fell, "2011-12-01", 100) > share(helped, fell, "2011-12-01", 100) + 0.15
    assert share(helped, "crisis_open(rebels-nicaragua)", "2011-12-01", 40) == 0.0


def test_two_brigades_overseas_double_the_wars_in_manchuria() -> None:
    at_home, overseas = (
        share(start("choices.command=cuban", f"variables.brigades-overseas={brigades}"), "fired(manchuria)", "2017-01-01", 120)
        for brigades in (0, 2)
    )
    assert overseas >= 2 * at_home > 0.0


def test_peace_with_china_takes_convoys_and_saves_no_oil() -> None:
    effects = start().scenario.cards["an-envoy-in-yellow"].answers["share"].works.do
    assert "cuba-oil" not in repr(effects)
    paid, stopped = (start("flags.chinese-pact=true", f"choices.tribute-raised={answer}") for answer in ("pay", "stop"))
    assert share(paid, "supplied(emperor-oil) == 1 and supply(emperor-oil) == 2", "2013-06-01", 3) == 1.0
    assert share(stopped, "supplied(emperor-oil) == 0 and not flag(chinese-pact)", "2013-06-01", 3) == 1.0


def test_an_evening_covers_the_whole_campaign() -> None:
    scenario = start().scenario
    assert last_day(scenario, scenario.bookmarks[BOOKMARK], "evening") == scenario.span.last == date(2020, 12, 31)
    with pytest.raises(ScenarioError, match="before the hour's"):
        load("siberia", [f"bookmarks.{BOOKMARK}.evening=2011-01-01"])


@pytest.mark.parametrize("seat", SEATS)
def test_each_seat_plays_its_own_cards_to_a_named_ending(seat: str) -> None:
    for seed in range(3, 13):  # a government that falls early has seen too few cards to count
        table = Table.start("siberia", seat, bookmark=BOOKMARK, seed=seed, length="evening", ask=ASKED)
        table.play_out(RandomPlayer(seed))
        game = table.game
        assert not list(contradictions(game))
        if game.today.year >= 2016:
            break
    dealt = game.cabinet.ledger.times
    own = sum(times for name, times in dealt.items() if name in game.scenario.cards or name.startswith("asked-choose"))
    assert own > sum(dealt.values()) / 2
    assert game.named_ending is not None
