"""A save from before the meters were read from the world shows its own past, is converted once, and plays on."""

from datetime import date, timedelta
from pathlib import Path

import pytest

from sim.game.cards.catalog import WORD
from sim.game.cards.generic_cards import generic_cards
from sim.game.storage import saves
from sim.rules.orders.card_actions import CHANGES, Act
from sim.rules.orders.order_log import Orders
from sim.rules.vocab.cards import ASKED

pytestmark = pytest.mark.extended

SAVE = Path(__file__).parents[1] / "revision-2-tutorial.article4"
"""Written by commit 4e6dd08f on 1 June 2001. A promise to Costra, postponed twice, is on the table."""
RELEASED = Path(__file__).parents[2] / "released/e06bd7f/saves/cards-osh.article4"


@pytest.fixture
def game():
    return saves.load(SAVE)


def results(game):
    return [(goal.name, goal.result) for goal in game.goals("VAL")][:3]


def test_the_saved_day_shows_what_was_recorded(game):
    ledger = game.cabinet.ledger
    assert ledger.levels == pytest.approx((53.551706, 46.542415, 40.504287), abs=1e-6)
    assert (ledger.money, ledger.left) == (pytest.approx(10.0), 6)
    assert results(game) == [("quiet-sound", "won"), ("warm-houses", "won"), ("a-treaty-that-counts", "lost")]
    assert "{" not in game.cabinet.hand[0].say(game.cabinet.hand[0].entry.text)


def test_playing_on_reads_the_world_and_keeps_the_past(game, tmp_path):
    before, decided = game.cabinet.ledger.copy(), results(game)
    game.advance(game.today + timedelta(days=70), answers=False)
    again = saves.replay(saves.save(game, tmp_path / "again.article4")).game
    for one in (game, again):
        ledger = one.cabinet.ledger
        assert ledger.levels == one.meters("VAL") != before.levels
        assert (ledger.past[: len(before.past)], ledger.told[: len(before.told)]) == (before.past, before.told)
        assert results(one) == decided
    again.rewind(date(2001, 6, 1))
    assert again.cabinet.ledger.levels == before.levels


def test_a_pending_promise_becomes_one_deal(game, tmp_path):
    game.rewind(date(2001, 5, 1))
    game.branch_here()
    for one in (game, saves.load(saves.save(game, tmp_path / "again.article4"))):
        (deal,) = one.deals("VAL")
        assert (deal.giver, deal.taker, deal.give, deal.give_status) == ("VAL", "COS", "support", "owed")
        assert deal.due == date(2001, 6, 3)
        one.advance(date(2001, 7, 5), answers=False)
        assert next(later for later in one.deals("VAL") if later.number == deal.number).give_status != "owed"
        assert one.cabinet.ledger.promises == []


@pytest.mark.parametrize("answer", ["favour", "season", "break"])
def test_a_promise_on_the_table_is_settled_by_its_card(game, answer):
    assert game.deals("VAL") == []
    assert game.cabinet.take(WORD, answer) is None
    game.advance(date(2001, 7, 2), answers=False)
    (told,) = [one for one in game.cabinet.ledger.told if one.card == WORD and one.day >= date(2001, 6, 1).toordinal()]
    assert told.text == game.cabinet.cards[WORD].answers[answer].works.says


def test_an_old_generic_card_whose_id_was_reused_is_shown_but_not_dealt_again(tmp_path):
    game = saves.load(RELEASED)
    for one in (game, saves.load(saves.save(game, tmp_path / "again.article4"))):
        cabinet = one.cabinet
        saved = one.beginning.begun.cards[cabinet.state]
        asked = [name for name in saved if name.startswith(ASKED) or cabinet.cards[name].is_by_itself]
        reused = [name for name in saved if name in generic_cards() and name not in asked]
        assert reused
        assert all(cabinet.cards[name] == saved[name] and name not in cabinet.dealable for name in reused)
        assert cabinet.dealable.keys() & generic_cards().keys()


def test_an_order_log_with_the_old_card_acts_is_read(game):
    entries = [entry for entry in game.branch.entries if entry["kind"] == "card"]
    assert any(entry["trust"] for entry in entries) and not any(key in entry for entry in entries for key in CHANGES)
    log = Orders.from_json(Orders("", entries).to_json())
    assert log.entries == entries
    assert all(Act.of(entry).changes == Act.of(entry).moves for entry in log)
