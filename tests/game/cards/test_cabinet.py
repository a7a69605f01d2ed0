"""A government that is dealt cards: the month, its prices, what ministers do, promises, and a game lived again from its acts."""

from datetime import date

import pytest
from bench.habits import played

from sim.game.cards.dealing import HAND
from sim.game.cards.generic_cards import generic_cards
from sim.game.core.position import next_month
from sim.game.session import Game
from sim.game.storage import saves
from sim.game.storage.autosaves import dealt_lately
from sim.rules.vocab import cards as words

pytestmark = pytest.mark.extended


def begun(state: str = "KAZ", seed: int = 3) -> Game:
    """A game on the morning of 5 January 2022."""
    return Game.start("real-timeline", seed, {state: "person"}, bookmark="bloody-january")


@pytest.fixture(scope="module")
def looked() -> Game:
    """The first morning, dealt. It is only read."""
    game = begun()
    game.cabinet.deal()
    return game


def test_the_world_is_as_recorded_until_the_day(looked):
    assert looked.today == date(2022, 1, 5)
    assert looked.last_day == date(2023, 12, 31).toordinal()
    assert [looked.names.events[int(row["event"])] for row in looked.snapshot.world.crises if row["stage"] == 1][-1] == (
        "kazakhstan_2022"
    )
    assert [one.kind for one in looked.waiting("KAZ")] == ["appeal"]


def test_a_hand_has_prices_dates_and_chances(looked):
    hand = looked.cabinet.hand
    assert 1 <= len(hand) <= HAND
    assert "the-airport-is-gone" in [card.name for card in hand]
    for card in hand:
        assert len({offer.name for offer in card.offers}) >= 2
        for offer in card.offers:
            assert offer.day >= looked.today
            assert 0 < offer.chance <= 1


def test_what_is_left_is_settled_by_ministers_when_the_month_begins():
    game = begun()
    cabinet = game.cabinet
    hand = cabinet.deal()
    game.advance(next_month(game.day), answers=False)
    told = [one for one in cabinet.ledger.told if one.part == "left" and one.day == game.first_day]
    assert [one.card for one in told] == [card.name for card in hand]
    assert cabinet.is_open and not cabinet.ledger.is_dealt


def test_a_played_game_is_lived_again_from_its_save(tmp_path):
    game = begun(seed=8)
    for _ in range(4):
        game.cabinet.deal()
        played(game.cabinet)
        game.pass_time(next_month(game.day), answers=False)
    loaded = saves.load(saves.save(game, tmp_path / "one.article4"))
    assert loaded.digest() == game.digest()
    assert loaded.cabinet.ledger == game.cabinet.ledger
    seen = dealt_lately(tmp_path)
    assert set(seen) == game.cabinet.ledger.dealt.keys()
    second = Game.start("real-timeline", 9, {"RUS": "person"}, bookmark="five-days-in-august", known=seen)
    assert saves.load(saves.save(second, tmp_path / "two.article4")).setup.known == seen
    turn = game.cabinet.ledger.turns[1]
    game.rewind(turn.day)
    assert game.cabinet.ledger.turns == [] or game.cabinet.ledger.turns[-1].day < turn.day
    game.cabinet.deal()
    assert game.branch.number == 1, "another answer on a day that was lived is another branch"


def test_a_bookmark_that_does_not_exist_is_named():
    with pytest.raises(ValueError, match="no bookmark 'winter'; it has six-signatures"):
        Game.start("real-timeline", 1, {"KAZ": "person"}, bookmark="winter")


def test_two_governments_share_a_game_each_with_its_own_cards_and_purse(tmp_path):
    game = Game.start("real-timeline", 3, {"KAZ": "person", "RUS": "person"}, bookmark="bloody-january")
    mine, other = game.cabinets["KAZ"], game.cabinets["RUS"]
    assert game.cabinet is mine
    mine.deal()
    other.deal()
    assert {card.name for card in mine.hand} != {card.name for card in other.hand}
    before = other.ledger.influence, other.ledger.money
    played(mine)
    assert (other.ledger.influence, other.ledger.money) == before and other.ledger.taken == 0
    assert other.ledger.levels == game.meters("RUS") != mine.ledger.levels
    mine.close()
    assert other.is_open and not mine.is_open
    played(other)
    other.close()
    game.pass_time(next_month(game.day), answers=False)
    assert mine.is_open and other.is_open
    loaded = saves.load(saves.save(game, tmp_path / "two.article4"))
    assert [one.ledger for one in loaded.cabinets.values()] == [mine.ledger, other.ledger]


def test_the_cards_of_every_world_speak_of_somebody():
    for name, card in generic_cards().items():
        assert card.speaker.office in words.OFFICES, name
        assert card.speaker.line is not None, name


def test_a_state_in_a_card_has_its_article():
    cabinet = Game.start("real-timeline", 1, {"KAZ": "person"}, bookmark="bloody-january").cabinet
    card = cabinet.dealt("cool-ally", "USA")
    assert card.say(card.entry.title) == "The United States keeps its distance"
    assert card.say("Ask {whom}.") == "Ask the United States."
