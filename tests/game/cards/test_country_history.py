"""Cards remember what was done in this game: who came, who died, what was answered; and nobody hears the same words twice."""

import pytest
from bench.habits import lived
from game.cards.written_cards import candidates

from sim.game.cards.cabinet import Cabinet
from sim.game.cards.country_history import Past, past_of
from sim.game.cards.dealing import wording
from sim.game.cards.generic_cards import ASKED
from sim.game.core.position import next_month
from sim.game.session import Game
from sim.orders.card_actions import KIND
from sim.scenario.models.cards import PastEntry
from sim.vocab.cards import LEFT

NOBODY = Past(True, frozenset(), 0)


@pytest.fixture(scope="module")
def called() -> Game:
    """February 2022, after Kazakhstan has called for peacekeepers and given the order to shoot. It is only read."""
    game = Game.start("real-timeline", 3, {"KAZ": "person"}, bookmark="bloody-january")
    game.cabinet.deal()
    assert game.cabinet.take("the-airport-is-gone", "call") is None
    assert game.cabinet.take("the-order", "hold") is None
    game.pass_time(next_month(game.day), answers=False)
    game.cabinet.deal()
    return game


def test_a_country_knows_who_came_and_how_many_died(called):
    past = called.cabinet.past
    assert past.called and "RUS" in past.came and "UZB" not in past.came
    assert past.dead > 20
    assert past.has(PastEntry(came=["RUS"], dead=past.dead), {}) and not past.has(PastEntry(dead=past.dead + 1), {})
    assert not past.has(PastEntry(stayed_away=["RUS"]), {}) and NOBODY.has(PastEntry(stayed_away=["RUS"]), {})
    assert not Past(False, frozenset(), 0).has(PastEntry(stayed_away=["RUS"]), {}), "who was not called did not stay away"


def test_who_came_knows_where_he_has_been(called):
    russia = past_of(called, called.names.state("RUS"))
    assert russia.has(PastEntry(sent=["KAZ"]), {}) and not russia.has(PastEntry(sent=["KAZ", "KGZ"]), {})


def test_what_was_answered_comes_back(called):
    cabinet = called.cabinet
    dealt = {name for name, _ in candidates(cabinet)} | set(cabinet.ledger.hand)
    assert {"an-empty-desk-in-taraz", "names-of-the-dead"} <= dealt
    assert not {"nobody-came", "the-order"} & dealt


def test_an_ally_that_did_not_come_is_told_so(called, monkeypatch):
    cabinet, card = called.cabinet, called.cabinet.cards["a-word-on-the-war"]
    assert wording(cabinet, "a-word-on-the-war", "RUS") == "variants 0" and "january" not in cabinet.answers("a-word-on-the-war")
    assert "In January you called us" in card.worded("variants 0").speaker.line["en"]
    monkeypatch.setattr(Cabinet, "past", NOBODY)
    monkeypatch.setattr(called, "_cache", {})
    assert wording(cabinet, "a-word-on-the-war", "RUS") == "variants 1" and "january" in cabinet.answers("a-word-on-the-war")


def test_the_dead_are_those_of_this_game(called):
    cabinet = called.cabinet
    cabinet.put("names-of-the-dead")
    card = next(card for card in cabinet.hand if card.name == "names-of-the-dead")
    assert card.say(card.entry.text).startswith(f"{cabinet.past.dead} people died")


def test_nobody_answers_the_same_words_twice_in_an_hour():
    game = lived("bloody-january", "KAZ", "autopilot", 4)
    heard, became = set(), {}
    for one in (entry for entry in game.course.entries if entry["kind"] == KIND and entry["card"]):
        words = one["card"], one["answer"]
        if one["part"] == "dealt" and one["card"] in game.cabinet.own and not one["card"].startswith(ASKED):
            assert words not in heard or became[one["card"]] == LEFT, "only what was left comes back"
            heard.add(words)
        elif one["part"] in ("taken", LEFT):
            became[one["card"]] = one["part"]
    assert heard
