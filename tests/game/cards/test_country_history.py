"""Cards remember what was done in this game: who came, who died, what was answered; and nobody hears the same words twice."""

import pytest
from game.cards.written_cards import candidates

from sim.game import KINDS
from sim.game.cards.country_history import Past, past_of
from sim.game.cards.dealing import wording
from sim.game.cards.generic_cards import ASKED
from sim.game.core.position import next_month
from sim.game.session import Game
from sim.game.turns.baselines import autopilot
from sim.game.turns.questions import PLAN
from sim.game.turns.table import Table
from sim.rules.orders.card_actions import KIND
from sim.rules.vocab.cards import LEFT
from sim.scenario.migration.upgrade_past import combine_guards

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


def holds(game, condition=None, **past):
    condition = condition or combine_guards({"past": past}, None, None)
    card = game.cabinet.cards["names-of-the-dead"].model_copy(update={"when": condition})
    return game.cabinet.script.holds("names-of-the-dead", "", card=card)


def test_a_country_knows_who_came_and_how_many_died(called, monkeypatch):
    past = called.cabinet.past
    assert past.called and "RUS" in past.came and "UZB" not in past.came
    assert past.dead > 20
    assert holds(called, came=["RUS"], dead=past.dead) and not holds(called, dead=past.dead + 1)
    assert not holds(called, stayed_away=["RUS"]) and holds(called, stayed_away=["UZB"])
    monkeypatch.setattr(called.cabinet.script.history, "read_past", lambda state: Past(False, frozenset(), 0))
    assert not holds(called, stayed_away=["RUS"]), "who was not called did not stay away"


def test_who_came_knows_where_he_has_been(called):
    russia = past_of(called, called.names.state("RUS"))
    assert russia.sent == {"KAZ"} and holds(called, "troops_came(RUS, KAZ) and not troops_came(RUS, KGZ)")


def test_history_functions_combine_like_any_others(called):
    assert holds(called, "answered(the-order, left) or (answered(the-order, hold) and not asked_for_troops(leader))")
    assert holds(called, f"count(states, troops_came(it, me)) == {len(called.cabinet.past.came)}")
    assert holds(called, "not (left_alliance(me) or denied_troops(me) or defeated(me) or just_lost(me)) and just_held(me)")


def test_what_was_answered_comes_back(called):
    cabinet = called.cabinet
    dealt = {name for name, _ in candidates(cabinet)} | set(cabinet.ledger.hand)
    assert {"an-empty-desk-in-taraz", "names-of-the-dead"} <= dealt
    assert not {"nobody-came", "the-order"} & dealt


def test_an_ally_that_did_not_come_is_told_so(called, monkeypatch):
    cabinet, card = called.cabinet, called.cabinet.cards["a-word-on-the-war"]
    assert wording(cabinet, "a-word-on-the-war", "RUS") == "variants 0" and "january" not in cabinet.answers("a-word-on-the-war")
    assert "In January you called us" in card.worded("variants 0").speaker.line["en"]
    monkeypatch.setattr(cabinet.script.history, "read_past", lambda state: NOBODY)
    monkeypatch.setattr(called, "_cache", {})
    assert wording(cabinet, "a-word-on-the-war", "RUS") == "variants 1" and "january" in cabinet.answers("a-word-on-the-war")


def test_the_dead_are_those_of_this_game(called):
    cabinet = called.cabinet
    cabinet.put("names-of-the-dead")
    card = next(card for card in cabinet.hand if card.name == "names-of-the-dead")
    assert card.say(card.entry.text).startswith(f"{cabinet.past.dead} people died")


def test_nobody_answers_the_same_words_twice_in_an_hour():
    table = Table.start("real-timeline", "KAZ", "bloody-january", 4, tuple(kind for kind in KINDS if kind != PLAN))
    table.play_out(autopilot)
    game = table.game
    heard, became = set(), {}
    for one in (entry for entry in game.branch.entries if entry["kind"] == KIND and entry["card"]):
        words = one["card"], one["answer"]
        if one["part"] == "dealt" and one["card"] in game.cabinet.own and not one["card"].startswith(ASKED):
            assert words not in heard or became[one["card"]] == LEFT, "only what was left comes back"
            heard.add(words)
        elif one["part"] in ("taken", LEFT):
            became[one["card"]] = one["part"]
    assert heard
