"""What moves threat, home and trust has names, and these add up to the change."""

from datetime import date

import numpy as np
import pytest
from bench.habits import played

from sim.game.cards.ledger import CardResult
from sim.game.cards.meter_causes import CARD, LEFT, Cause, causes, of_level, since
from sim.game.session import Game
from sim.gui.screens.cards.results import went_well
from sim.gui.screens.common.cause_text import cause_words, last_month
from sim.vocab.cards import LEVELS


@pytest.fixture(scope="module")
def game():
    """Half a year in which the worst trouble is looked after, so that no level ends at 0 or 100."""
    game = Game.start("real-timeline", 5, {"KAZ": "person"}, bookmark="bloody-january")
    for month in range(2, 8):
        game.cabinet.deal()
        played(game.cabinet)
        game.cabinet.close()
        game.pass_time(date(2022, month, 1), answers=False)
    return game


def test_the_causes_of_every_month_add_up_to_its_change(game):
    past = game.cabinet.ledger.past
    assert len(past) == 7 and causes(game.cabinet, 0) == []
    for month in range(1, len(past)):
        found = causes(game.cabinet, month)
        summed = [sum(cause.by for cause in found if cause.level == level) for level in LEVELS]
        assert summed == pytest.approx(np.array(past[month][1]) - np.array(past[month - 1][1]), abs=1e-9)


def test_answers_and_what_ministers_did_are_told_by_their_cards(game):
    found = [cause for month in range(1, 7) for cause in causes(game.cabinet, month)]
    assert {cause.sort for cause in found} >= {CARD, LEFT, "world", "wears", "luck"}
    assert all((cause.card in game.cabinet.cards) == (cause.sort in (CARD, LEFT)) for cause in found)


def test_since_last_month_is_what_the_bar_shows(game):
    ledger, found = game.cabinet.ledger, since(game.cabinet)
    for place, level in enumerate(LEVELS):
        moved = ledger.levels[place] - ledger.past[-2][1][place]
        assert sum(cause.by for cause in of_level(found, level)) == pytest.approx(moved, abs=1e-9)


def test_the_desk_names_what_moved_a_level_with_shares_that_add_up(game):
    for month in range(1, 7):
        for moved in last_month(game.cabinet, month):
            assert sum(by for _, by in moved.shares()) == sum(by for _, by in moved.shares(1)) == moved.by
            assert not [words for words, _ in moved.shares() if "{" in words or "…" in words]


def test_a_card_is_named_with_the_state_that_it_was_about(game):
    loan = Cause(CARD, "home", 3.0, "loan", "CHN", game.cabinet.cards["loan"].title)
    assert cause_words(game.cabinet, loan) == "“China offers a loan”"


def test_an_answer_brings_what_it_promised_when_it_was_given():
    game = Game.start("real-timeline", 5, {"KAZ": "person"}, bookmark="bloody-january")
    cabinet, promised = game.cabinet, {}
    for month in (2, 3, 4):
        cabinet.deal()
        for _ in range(cabinet.attention):  # the second of a sort is worth less: that is to be seen on the card
            offers = [
                (card, offer) for card in cabinet.hand for offer in card.offers if not offer.refusal and not offer.entry.order
            ]
            card, offer = min(offers, key=lambda one: (one[1].entry.act != "talk", one[1].entry.days))
            assert cabinet.take(card.name, offer.name) is None
            promised[card.name] = offer
        game.pass_time(date(2022, month, 1), answers=False)
    told = [one for one in cabinet.ledger.told if one.card in promised and one.part in ("works", "fails")]
    assert len(told) > 3 and any(promised[one.card].is_worn for one in told)
    for one in told:
        offer = promised[one.card]
        assert one.moves == pytest.approx(offer.works if one.part == "works" else offer.fails)
        assert (one.worth, one.like) == (offer.worth, offer.like), "why it was less is told where the result is"
        assert bool(one.like) == (one.worth < 1.0)


def test_a_new_government_that_is_welcome_is_good_news():
    assert went_well(CardResult(1, "asked-to-follow", "followed", {}, "", (0.0, 28.0, 0.0), {}, -3))
    assert not went_well(CardResult(1, "loan", "fails", {}, "", (0.0, 28.0, 0.0), {}))
