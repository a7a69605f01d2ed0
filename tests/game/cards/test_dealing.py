"""Which cards are dealt: those whose facts hold, at most three a month, and never to fill a hand."""

import re
from collections import Counter
from datetime import date

import pytest
from game.cards.written_cards import add, candidates, card_with, does, january

from sim.game.cards import dealing
from sim.game.cards.generic_cards import generic_cards
from sim.game.cards.roles import Roles
from sim.game.core.bookmarks import FIRST_DAY
from sim.game.core.position import next_month
from sim.game.session import Game
from sim.rules.orders.card_actions import Act
from sim.rules.vocab.cards import ASKED, ORDERS, asked_kind
from sim.scenario.bytecode.compile_cards import compile_cards
from sim.scenario.load import load
from sim.scenario.presumptions import unsupported_claims

pytestmark = pytest.mark.extended

ARM = does({"shift": {"readiness": "me", "by": 0.1}})
TRIFLE = {"works": {"says": "Done.", "home": 2}}


def dealt(cabinet) -> list[str]:
    return [name for name, _ in dealing.chosen(cabinet)]


def test_at_most_three_cards_come_and_none_without_a_reason():
    cabinet = january("ARM").cabinet
    cabinet.dealable.clear()
    add(cabinet, card_with(ARM, rate=1.0, when="not member(me, alliance)"), "false")
    assert dealt(cabinet) == []
    for number in range(5):
        add(cabinet, card_with(ARM, rate=1.0), f"true-{number}")
    add(cabinet, card_with(ARM, opens=True), "opening")
    assert len(dealt(cabinet)) == 3 and dealt(cabinet)[0] == "opening"


def test_a_role_binds_the_first_state_for_which_the_condition_holds():
    cabinet = january("ARM").cabinet
    add(cabinet, card_with(ARM, whom="ally", when="leads(whom, alliance)"))
    assert cabinet.find_subject("test") == "RUS"


def test_roles_are_read_from_the_world():
    game = january("ARM")
    roles = Roles(game.space.world, game.setting, game.names.state("ARM"))
    found = {role: [game.names.states[one] for one in roles.states(role)] for role in ("ally", "rival", "neighbour", "guest")}
    assert set(found["ally"]) == {"RUS", "BLR", "KAZ", "KGZ", "TJK"} and found["rival"][0] == "AZE"
    assert "AZE" not in found["neighbour"] and found["guest"] == ["RUS"]


def test_no_card_speaks_for_another_player_or_for_a_state_that_does_not_exist():
    game = january("ARM", "RUS")
    cabinet = game.cabinets["ARM"]
    add(cabinet, card_with(ARM, whom="leader", speaker={"office": "envoy", "of": "whom"}), "player")
    add(cabinet, card_with(ARM, speaker={"office": "envoy", "of": "KGZ"}), "gone")
    assert cabinet.find_subject("player") is None and cabinet.find_subject("gone") == "KGZ"
    game.space.world.states["present"][game.names.state("KGZ")] = 0
    assert cabinet.find_subject("gone") is None


def test_no_peacetime_card_comes_during_a_war_at_home():
    game = Game.start("real-timeline", 5, {"ARM": "person"}, bookmark="forty-four-days")
    game.pass_time(date(2020, 10, 1), answers=False)
    cabinet = game.cabinet
    possible = [cabinet.cards[name] for name, _ in candidates(cabinet)]
    assert cabinet.past.fight == "on" and possible and not any(card.calm or card.minor for card in possible)


def test_a_card_is_not_dealt_without_what_it_presumes():
    cabinet = january().cabinet
    cabinet.dealable.clear()
    add(cabinet, card_with(ARM, rate=1.0, presumes="fact(allies)"), "true")
    add(cabinet, card_with(ARM, rate=1.0, presumes="not fact(allies)"), "false")
    assert dealt(cabinet) == ["true"]


def test_a_card_says_each_of_its_wordings_once():
    cabinet = january().cabinet
    cabinet.dealable.clear()
    add(cabinet, card_with(ARM, again=[{"text": "Another test."}]))
    said = []
    while not dealing.is_repetition(cabinet, "test", ""):
        said.append(dealing.wording(cabinet, "test", ""))
        assert cabinet.game.note_act(Act(cabinet.state, "test", said[-1], "dealt")) is None
    assert said == ["", "again 0"]


def test_a_minor_card_waits_until_enough_real_answers_were_dealt():
    cabinet = january("ARM").cabinet
    cabinet.dealable.clear()
    add(cabinet, card_with(TRIFLE, minor=True, rate=1.0), "minor")
    assert dealt(cabinet) == []
    for name in ("one", "two"):
        add(cabinet, card_with(ARM, once=True), name)
        cabinet.put(name)
    assert dealt(cabinet) == ["minor"]


@pytest.mark.parametrize(("world", "state"), [("present", "KGZ"), ("nato", "POL"), ("ecowas", "GHA")])
def test_a_state_without_written_cards_has_decisions_and_quiet_months(world, state):
    game = Game.start(world, 1, {state: "person"}, bookmark=FIRST_DAY)
    hands = []
    while len(hands) < 24 and not game.is_over:
        hands.append(game.cabinet.deal())
        game.pass_time(next_month(game.day), answers=False)
    sizes = Counter(map(len, hands))
    assert sizes[0] and max(sizes) <= dealing.HAND and sum(map(len, hands)) >= len(hands) / 6
    for card in (card for hand in hands for card in hand):
        assert "{" not in card.say(card.entry.title) + card.say(card.entry.text)


def test_generic_cards_are_valid_real_and_translated():
    cards = {
        name: card
        for name, card in generic_cards().items()
        if not name.startswith(ASKED) or (card.leave.answer is None and asked_kind(name) in ORDERS)
    }
    loaded = load("real-timeline")
    compile_cards(
        loaded.scenario, loaded.names, more={name: card for name, card in cards.items() if "base" not in (card.when or "")}
    )
    for name, card in cards.items():
        assert all(answer.is_real for answer in card.answers.values()) and not list(unsupported_claims(card)), name
        assert set(card.title) == set(card.text) == {"en", "ru"}, name
        assert not re.search(r"\b(sea|harbour|mountains?|desert|steppe|coast|navy)\b", card.text["en"]), name
