"""No text of a shipped scenario contradicts its world: in 200 runs of each, and in 200 games spread over the suggested seats."""

from collections import Counter
from itertools import cycle, islice

import pytest
from run_audit import run_contradictions

from sim.game.review.card_contradictions import contradictions
from sim.game.review.event_contradictions import FactChecker
from sim.game.session import Game
from sim.game.turns.baselines import RandomPlayer
from sim.game.turns.table import Table
from sim.rules.orders.card_actions import KIND, Act
from sim.scenario.build import build
from sim.scenario.load import load
from sim.scenario.reader.discovery import shipped

pytestmark = pytest.mark.extended

RUNS = GAMES = 200
QUESTIONS = ("hand", "card", "decision", "vote")
CAMPAIGNS = ("siberia", "preserved-ussr")
release = pytest.mark.release


def play(world: str, bookmark: str, seat: str, seed: int) -> tuple[Game, int]:
    """Answer at random to the end of an evening. Return the game and the number of questions."""
    table, player, asked = Table.start(world, seat, bookmark, seed=seed, length="evening", ask=QUESTIONS), RandomPlayer(seed), []
    table.play_out(lambda one: asked.append(one.question.kind) or player(one))
    return table.game, len(asked)


def repeated_cards(game: Game) -> list[tuple[str, str, str]]:
    """The written cards that were dealt twice in the same words and about the same state."""
    acts = (Act.of(entry) for entry in game.branch.entries if entry["kind"] == KIND)
    dealt = Counter((act.card, act.answer, act.whom) for act in acts if act.part == "dealt" and act.card in game.cabinet.dealable)
    return [card for card, times in dealt.items() if times > 1 and card[0] in game.cabinet.own]


def suggested_seats(world: str) -> list[tuple[str, str]]:
    return [(name, seat) for name, bookmark in load(world).scenario.bookmarks.items() for seat in bookmark.seats]


@pytest.mark.parametrize(
    ("world", "runs"),
    [*((world, 3) for world in CAMPAIGNS), *(pytest.param(world, RUNS, marks=release) for world in shipped())],
)
def test_runs_meet_no_contradiction(world: str, runs: int) -> None:
    checker = FactChecker(build(load(world)))
    assert [f"seed {seed}: {one}" for seed in range(1, runs + 1) for one in run_contradictions(checker, seed)] == []


@release
def test_games_meet_no_contradiction_and_no_written_card_twice() -> None:
    written = {(world, *seat) for world in shipped() for seat in suggested_seats(world)}
    inherited = {(world, *seat) for world in shipped() if world != "real-timeline" for seat in suggested_seats("real-timeline")}
    seats = sorted(written - inherited)
    assert len(seats) <= GAMES
    found = []
    for seed, (world, bookmark, seat) in enumerate(islice(cycle(seats), GAMES), start=1):
        game, _ = play(world, bookmark, seat, seed)
        found += [f"{world} {bookmark} {seat} {seed}: {one}" for one in (*repeated_cards(game), *contradictions(game))]
    assert found == []


@pytest.mark.parametrize(
    ("world", "seat", "seed"),
    [
        ("siberia", "DOM", 1),  # it stays outside the treaty
        *(
            pytest.param(world, seat, seed, marks=release)
            for world, seats in (("siberia", "SIB CUB NIC DOM CRI"), ("preserved-ussr", "UNI RUS KAZ UZB UKR ARM"))
            for seat in seats.split()
            for seed in (2, 3, 4)
        ),
    ],
)
def test_a_campaign_seat_has_something_true_and_new_to_decide(world: str, seat: str, seed: int) -> None:
    ((bookmark, _), *_) = suggested_seats(world)
    game, questions = play(world, bookmark, seat, seed)
    years = (game.day - game.first_day) / 365.25
    assert questions >= min(20, 2 * years) and not repeated_cards(game)
    assert [str(one) for one in contradictions(game)] == []
