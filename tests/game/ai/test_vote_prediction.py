"""The chance of a vote is that of the state that votes: its aims are asked, shown among its reasons, and come true."""

import pytest
from bench.bench_calibration import BANDS, bands, game_by_computer, shown_in

from sim.game.ai.vote_prediction import REHEARSALS, Rehearsal, aims_on
from sim.game.core.players import JUDGEMENT, LOOK_AHEAD
from sim.game.storage.copies import copy_of
from sim.narration.positions.motives import AIMS
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended

SEED = 1
"""A game with motions."""
LOBBIED = 60.0
"""Influence points spent against every motion, enough to turn a state's other reasons."""


def votes_by_order(game, serial, state):
    """A few rehearsals may all find a clear gain where the state itself finds none, and then leaves the vote to its ministers."""
    copy = copy_of(game)
    copy.advance(answers=False)
    return any((one["kind"], one["state"], one["subject"]) == ("vote", state, serial) for one in copy.branch.entries)


@pytest.fixture(scope="module")
def settled():
    """A game on a morning on which the aims of a state are about to settle its vote against its other reasons."""
    for seed in (1, 3):
        game = game_by_computer("tutorial", seed, LOOK_AHEAD)
        while not game.is_over:
            game.space.world.votes["lobbied"][:, game.names.state("DUN")] = -LOBBIED  # by itself it happens too rarely
            for serial in game.motions():
                motion = game.motion(serial)
                for voter in motion.voters if motion.deadline == game.today and motion.refusal is None else ():
                    others = voter.utility - dict(voter.terms).get(AIMS, 0.0)
                    is_settled = (others > 2.0 and voter.no == 1.0) or (others < -2.0 and voter.yes == 1.0)
                    if is_settled and votes_by_order(game, serial, voter.state):
                        return game, serial, voter.state, "no" if voter.no == 1.0 else "yes"
            game.advance(answers=False)
    raise AssertionError("no vote of these games is settled by aims")


def test_aims_that_settle_a_vote_are_its_strongest_reason_before_and_after(settled):
    game, serial, state, choice = settled
    is_yes = choice == "yes"
    voter = next(voter for voter in game.motion(serial).voters if voter.state == state)
    assert voter.terms[0][0] == AIMS and (voter.terms[0][1] > 0.0) == is_yes and voter.intends == choice
    assert sum(value for _, value in voter.terms) == pytest.approx(voter.utility)
    while serial in game.motions():
        rulings = game.advance(answers=False).rulings
    vote = next(vote for ruling in rulings if ruling.serial == serial for vote in ruling.votes if vote.state == state)
    assert (vote.choice, vote.chosen_by, vote.probability) == (choice, "policy", float(is_yes))
    assert vote.terms[0][0] == AIMS and AIMS in vote.flip
    assert sum(value for _, value in vote.terms) == pytest.approx(vote.utility)


def test_asking_changes_nothing_and_is_answered_alike():
    game = game_by_computer("tutorial", SEED, LOOK_AHEAD)
    while not game.motions():
        game.advance(answers=False)
    serial, before, given = game.motions()[0], game.digest(), len(game.branch.entries)
    aims = aims_on(Rehearsal(game), game.levels, serial)
    assert (aims == aims_on(Rehearsal(game), game.levels, serial)).all() and (aims == game.aims(serial)).all()
    assert game.digest() == before and len(game.branch.entries) == given
    shares = aims * REHEARSALS
    assert shares == pytest.approx(shares.round()) and (aims.sum(axis=1) <= 1.0 + 1e-9).all()
    assert not aims[:, [kinds.NO_CHOICE, kinds.ABSENT, kinds.BARRED]].any()


def test_without_such_states_nobody_is_asked():
    game = game_by_computer("tutorial", 2, JUDGEMENT)
    while not game.motions():
        game.advance(answers=False)
    assert not game.levels and not game.aims(game.motions()[0]).any()
    assert all(AIMS not in dict(voter.terms) for voter in game.motion(game.motions()[0]).voters)


def test_of_votes_shown_as_90_to_100_percent_so_many_come_and_so_in_every_band():
    """Over many seeds and motions: the share that came, with its interval, reaches into the band in which it was shown."""
    games = [shown_in("tutorial", seed, LOOK_AHEAD) for seed in range(1, 11)]
    votes = [one for found, _ in games for one in found]
    found = bands(votes)
    assert len(votes) > 140 and (found[0].low, found[-1].high) == (BANDS[0], BANDS[-1])
    assert all(band.is_true for band in found), found
    by_aims = bands(one for one in votes if one.by == "policy")
    assert by_aims and all(band.is_true for band in by_aims), by_aims
    assert all(band.is_true for band in bands(one for _, motions in games for one in motions))
