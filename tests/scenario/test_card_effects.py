"""What a card tells of the world happens in it: who reads that the guns have stopped finds no war on the map."""

import re
from datetime import date
from functools import cache

import pytest

from sim.game.cards.generic_cards import generic_cards
from sim.game.session import Game
from sim.rules.orders.order import Order
from sim.rules.vocab import theatre as words
from sim.scenario.load import load
from sim.scenario.models.cards import CardEntry
from sim.scenario.reader.discovery import shipped

pytestmark = pytest.mark.extended

CLAIMS = {
    r"at_war\(|crisis_open\(": (
        r"\b(guns|shooting|war|army|Baku|Kyiv) (has |have )?(stopped|fell silent|is over)|it was quiet|hills are quiet",
        {"ceasefire", "end_crisis"},
    ),
    r"deployed\(|guests": (r"\bThey (left|stay|flew home)\b", {"guests"}),
}  # fmt: skip
"""By what a card's condition is about, words that claim something of it, and the effects one of which has to do it."""


@cache
def cards() -> dict[str, CardEntry]:
    """Every card of every world."""
    return generic_cards() | {f"{world} {name}": card for world in shipped() for name, card in load(world).scenario.cards.items()}


def test_what_is_claimed_of_the_world_is_done_in_it():
    idle, kept = [], 0
    for name, card in cards().items():
        ways = [way for one in card.answers.values() for way in (one.works, one.fails) if way is not None]
        asks = card.guard + " guests" * ("hosts_allies(me)" in card.guard.split(" and "))
        for about, (claim, effects) in CLAIMS.items():
            for way in ways if re.search(about, asks) else ():
                does = bool({effect.key() for effect in way.do} & effects)
                is_claimed = re.search(claim, way.says["en"]) is not None
                kept += is_claimed and does
                idle += [(name, way.says["en"])] if is_claimed and not does else []
    assert not idle
    assert kept >= 5, "the words are those that cards use"


def test_what_tells_of_the_invasion_asks_for_the_invasion():
    """Russia and Ukraine are at war since 2014: who has prevented the invasion would read of its dead."""
    told = [card for card in cards().values() if re.search(r"(?<!not )at_war\(RUS, UKR\)", card.when or "")]
    assert all("ukraine_2022" in card.when or "no-order" in card.when for card in told)


def test_russia_reads_of_its_war_only_where_there_is_one():
    """Whoever never gave the order reads of no front, no sanctions and no company that is needed elsewhere."""
    begun, told = date(2022, 2, 25), re.compile(r"\b(another war|the war|your war|front|trench|sanctions)\b")
    asked = {
        name: card for name, card in load("real-timeline").scenario.cards.items()
        if "RUS" in card.seats and (card.since or card.comes or date.min) >= begun and told.search(card.text["en"])
    }  # fmt: skip
    assert asked
    assert not [name for name, card in asked.items() if not re.search("ukraine_2022|no-order|wagner_2023", card.when or "")]


@pytest.mark.parametrize(
    ("answer", "goes_on"), [("sign", False), ("wait", True)], ids=["who signs has peace", "who does not goes on fighting"]
)
def test_a_signature_ends_the_war(answer, goes_on):
    game = Game.start("real-timeline", 1, {"ARM": "person"}, bookmark="forty-four-days")
    cabinet, card = game.cabinet, "nine-points-at-midnight"
    game.pass_time(cabinet.cards[card].comes, answers=False)
    assert game.give(Order("ARM", "command", "lead", int(game.space.world.theatres["crisis"].max()))) is None
    cabinet.put(card)
    assert cabinet.take(card, answer) is None
    game.pass_time(game.day + 3, answers=False)
    ends = [words.OUTCOMES[event.detail] for event in game.events if event.kind == "crisis decided" and event.who == "ARM"]
    assert ends == ([] if goes_on else ["territory_lost"]), "what is signed away is lost, wherever the troops stand"


def test_a_card_comes_up_on_its_day_and_ministers_settle_what_nobody_answers():
    game = Game.start("real-timeline", 1, {"ARM": "person"}, bookmark="forty-four-days")
    game.pass_time(game.cabinet.cards["a-ceasefire-at-noon"].comes, answers=False)
    assert "a-ceasefire-at-noon" not in game.cabinet.ledger.hand, "there is still time to answer it"
    before = game.cabinet.ledger.taken
    game.pass_time(game.day + 1, answers=False)
    ledger = game.cabinet.ledger
    assert ledger.answers["a-ceasefire-at-noon"] == "left" and ledger.taken == before
