"""Whoever leaves his alliance reads beforehand what it means, and is treated otherwise afterwards."""

from datetime import date

import pytest

from sim.game.cards.catalog import SEAT
from sim.game.cards.dealing import candidates
from sim.game.cards.generic_cards import cards_of, generic_cards
from sim.game.cards.hand import DealtCard
from sim.game.cards.membership_feedback import Coming, what_parts
from sim.game.session import Game
from sim.game.storage import saves


def put_to(game: Game, kind: str) -> DealtCard:
    """The card on which the engine asks for a decision, once somebody has looked ahead."""
    cabinet = game.cabinet
    while not any(one.kind == kind for one in game.waiting()):
        game.pass_time(game.day + 1, answers=False)
    name = cabinet.ask(next(one for one in game.waiting() if one.kind == kind))
    cabinet.look_ahead(20, name).run()
    return next(card for card in cabinet.hand if card.name == name)


@pytest.fixture(scope="module")
def left() -> Game:
    """June 1999: Uzbekistan has not signed for another term, and has applied to GUAM. It is only read."""
    game = Game.start("real-timeline", 3, {"UZB": "person"}, bookmark="who-renews")
    card = put_to(game, "renew")
    assert card.name == "asked-renew-tashkent", "an author's own words come before those of every world"
    assert all(offer.odds for offer in card.offers), "what it does to the aims"
    assert all(offer.entry.later for offer in card.offers), "and what comes of it later"
    assert not any(offer.is_worn for offer in card.offers), "nobody decides on a treaty for the second time in a month"
    assert game.cabinet.take(card.name, "silence") is None
    invitation = put_to(game, "membership")
    assert game.cabinet.take(invitation.name, "smile") is None
    for day in (
        date(1999, 4, 30),
        date(1999, 5, 1),
        date(1999, 6, 1),
        date(1999, 6, 2),
    ):
        # as time passes on a screen, by days: news is heard on the next morning
        game.pass_time(day, answers=False)
    return game


def test_the_desk_knows_who_has_left(left):
    cabinet = left.cabinet
    assert cabinet.past.left and not cabinet.past.member
    about_allies = {name for name, card in generic_cards().items() if card.past and (card.past.member or card.past.left is False)}
    outside = {name for name, card in generic_cards().items() if card.past and card.past.left}
    may_come = {name for name, _ in candidates(cabinet)}
    came = outside & cabinet.ledger.dealt.keys()
    assert len(about_allies) > 12 and not about_allies & may_come, "no former ally asks for a summit or a song"
    assert len(outside & may_come | came) >= 8
    assert came, "the first of them come with the next month"


def test_what_came_of_an_application_is_told(left):
    told = {one.answer: one for one in left.cabinet.ledger.told if one.card == SEAT}
    assert list(told) == ["joined-others"], "leaving and applying were told by the cards on which they were decided"


def test_who_has_left_is_not_charged_for_it_once_more_in_june():
    game = Game.start("real-timeline", 3, {"GEO": "person"}, bookmark="who-renews")
    assert game.cabinet.take(put_to(game, "renew").name, "silence") is None
    for day in (date(1999, 5, 1), date(1999, 6, 1), date(1999, 6, 2)):
        game.pass_time(day, answers=False)
    assert game.cabinet.past.left and not [one for one in game.cabinet.ledger.told if one.card == SEAT]


def test_numbers_are_told_only_where_a_seat_changes_them():
    assert what_parts(Coming(0.0, 0.01), Coming(0.0, 0.01)) == ("nobody",)
    assert what_parts(Coming(0.6, 0.5), Coming(0.59, 0.5)) == ("either",)
    assert what_parts(Coming(0.6, 0.3), Coming(0.1, 0.3)) == ("attacked",)
    assert what_parts(Coming(0.6, 0.3), Coming(0.1, 0.0)) == ("attacked", "rising")


def test_ministers_who_leave_tell_so_too():
    game = Game.start("real-timeline", 3, {"GEO": "person"}, bookmark="who-renews")
    for day in (date(1999, 5, 1), date(1999, 5, 2)):
        game.pass_time(day, answers=False)
    cabinet = game.cabinet
    assert cabinet.past.left, "as on record"
    assert any(one.answer == "left" for one in cabinet.ledger.told if one.card == SEAT)


def test_nobody_is_sent_a_bill_that_he_has_paid():
    game = Game.start("real-timeline", 1, {"KAZ": "person"}, bookmark="bloody-january")
    cabinet, seats = game.cabinet, game.space.world.seats
    focus = int(game.space.world.now["focus"][0])
    assert seats["arrears"][focus, cabinet.place] == 0.0 and "the-dues" not in {name for name, _ in candidates(cabinet)}
    seats["arrears"][focus, cabinet.place] = 1.0
    assert "the-dues" in {name for name, _ in candidates(cabinet)}
    cabinet.put("the-dues")
    assert cabinet.take("the-dues", "full") is None
    game.pass_time(game.day + 8, answers=False)
    assert seats["arrears"][focus, cabinet.place] < 0.1, "what was paid on a card is paid"


def test_a_leading_power_gets_no_letter_from_itself():
    about = {name for name in generic_cards() if name not in cards_of("RUS", "CSTO", "")}
    assert about == {"a-new-price-list"}
    renewal, mine = cards_of("RUS", "CSTO", "")["asked-renew"], cards_of("UZB", "CSTO", "RUS")["asked-renew"]
    assert not renewal.answers["pocket"].works.do and mine.answers["pocket"].works.do, "who leaves loses a friend"


def test_a_saved_game_comes_back_with_all_that_was_decided_on_its_way(left, tmp_path):
    saves.save(left, tmp_path / "left.article4")
    again = saves.load(tmp_path / "left.article4")
    assert (again.digest(), again.cabinet.ledger, again.cabinet.past) == (left.digest(), left.cabinet.ledger, left.cabinet.past)
