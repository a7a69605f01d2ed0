"""A seat's view of the council: sealed ballots, and the stakes of a vote in the text."""

import pytest

from sim.game.core.players import LOOK_AHEAD, PERSON
from sim.game.forecasting import vote_stakes
from sim.game.session import Game
from sim.game.turns.table import Table
from sim.game.view import council as council_module
from sim.game.view.seat import SeatView
from sim.rules.orders.order import Order
from sim.seats.explanation import explain
from sim.seats.session import SeatSession


def read_everything(game, seat, serial):
    """Return all that a seat can learn about a motion."""
    council = SeatView(game, seat).council
    others = [voter.state for voter in council.motion(serial).voters]
    queries = [council.stakes(serial)]
    queries += [council.offers(serial, state) for state in others[:2]]
    queries += [council.support(council.proposals()[0].order)]
    return [
        council.aims(serial).result().tolist(), council.motion(serial), council.rough_odds(serial), council.task(serial),
        council.goal_bearing(serial), council.actions(), council.deals(), council.price_list(serial).offers,
        [council.wants(state, serial) for state in others], [query.result() for query in queries],
        council.watch().result().values.tolist(), explain(game, seat, serial, True), game.motion(serial, seat),
        game.fight_stakes(serial, seat),
    ]  # fmt: skip


@pytest.mark.parametrize("computer", [{}, pytest.param({"DUN": LOOK_AHEAD, "ESK": LOOK_AHEAD}, marks=pytest.mark.extended)])
def test_nothing_depends_on_the_ballot_of_another_player(monkeypatch, computer):
    monkeypatch.setattr(council_module, "BRANCHES", 2)
    game = Game.start("tutorial", 2, {"VAL": PERSON, "BRE": PERSON, **computer})
    while not all(any(one.kind == "vote" for one in game.waiting(seat)) for seat in ("VAL", "BRE")):
        game.advance(answers=False)
    vote, views, spectators = next(one for one in game.waiting("BRE") if one.kind == "vote"), [], []
    for choice in (None, "no", "yes"):
        copy = Table(game).clone().game
        assert choice is None or copy.give(Order("BRE", "vote", choice, vote.subject, organisation=vote.organisation)) is None
        views.append(read_everything(copy, "VAL", vote.subject))
        spectators.append(copy.motion(vote.subject).chance)
        copy.close()
    assert spectators[1] < spectators[2], "the ballot matters"
    for unvoted, after_no, after_yes in zip(*views, strict=True):
        assert unvoted == after_no == after_yes


@pytest.fixture(scope="module")
def at_vote():
    table = Table.start("real-timeline", "KAZ", "bloody-january", seed=1)
    while table.question.kind != "vote":
        table.play("pass")
    return table


def test_the_stakes_are_computed_only_for_a_text_with_numbers(at_vote, monkeypatch):
    table, calls, compare = at_vote.clone(), [], vote_stakes.compare_events
    monkeypatch.setattr(vote_stakes, "compare_events", lambda *arguments: calls.append(1) or compare(*arguments))
    assert table.question.facts["motion"] and "At stake" not in SeatSession(table, numbers=False).view().text
    assert not calls
    assert "Order returns to Almaty: " in table.question.stakes
    assert table.question.stakes in table.question.text and table.question.stakes in SeatSession(table).view().text
    assert len(calls) == 1


def test_rollouts_stop_early_only_if_no_event_can_matter(at_vote, monkeypatch):
    council, serial, counts = SeatView(at_vote.game, "KAZ").council, at_vote.question.turn.subject, []
    monkeypatch.setattr(vote_stakes, "ROLLOUTS", 12)
    monkeypatch.setattr(vote_stakes, "BATCH", 4)
    share = vote_stakes.share
    monkeypatch.setattr(vote_stakes, "share", lambda hits, count: counts.append(count) or share(hits, count))
    for worth, rollouts in ((0.05, 12), (5.0, 4)):
        monkeypatch.setattr(vote_stakes, "WORTH", worth)
        vote_stakes.compare_events(council.position(), serial, council.aims(serial).result())
        assert counts[-1] == rollouts
