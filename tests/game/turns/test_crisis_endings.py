"""A featured start names a defeat after a refusal otherwise than one in which the player never asked."""

import pytest

from sim.game.review.alternatives import leave_to_ministers
from sim.game.review.calendar_review import crisis_day, helpers_of
from sim.game.session import Game
from sim.game.view.seat import SeatView

STARTS = [
    ("armenia-2020", "ceasefire", "ARM", "alone", "private-war"),
    ("kazakhstan-2021", "two-presidents", "KAZ", "old-guard-returns", "internal-affair"),
    ("russia-2020", "first-among-equals", "RUS", "first-among-nobody", "too-proud"),
    ("siberia-2012", "the-spare-convoy", "SIB", "lights-on", "too-proud"),
    ("nicaragua-2012", "before-the-rains", "NIC", "family-quarrel", "no-call"),
]
SEEDS = 6


def defeats(scenario: str, bookmark: str, seat: str, answer: int) -> list[str]:
    """Return the endings of the games that are lost without allied troops after this answer to the appeal."""
    endings = []
    for seed in range(SEEDS):
        game = Game.start(scenario, seed, {seat: "person"}, bookmark=bookmark)
        leave_to_ministers(game, crisis_day(game))
        seen = SeatView(game, seat)
        while seen.wars.appeal() is None:
            game.pass_time(game.day + 1, answers=False)
        assert game.give(seen.wars.requests(seen.calendar.crisis())[answer].order) is None
        leave_to_ministers(game, game.last_day + 1)
        if seen.calendar.outcomes().security < 50 and not helpers_of(game, seat):
            endings.append(game.named_ending.name)
    return endings


@pytest.mark.parametrize(("scenario", "bookmark", "seat", "refused", "unasked"), STARTS)
@pytest.mark.extended
def test_a_refusal_and_no_appeal_have_their_own_endings(scenario, bookmark, seat, refused, unasked):
    assert set(defeats(scenario, bookmark, seat, 0)) == {refused}
    assert set(defeats(scenario, bookmark, seat, -1)) == {unasked}
