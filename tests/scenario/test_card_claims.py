"""Results that name something which they do not do."""

import pytest
from game.cards.written_cards import card_with

from sim.scenario.load import load
from sim.scenario.presumptions import unsupported_claims
from sim.scenario.reader.discovery import shipped

ENLIST = {"enlist": {"of": "war", "men": 2000}}
SHIFT = {"shift": {"legitimacy": "me", "by": 0.1}}


def messages(says: str, effect: dict) -> list[str]:
    return [claim.message for claim in unsupported_claims(card_with({"works": {"says": says, "do": [effect]}}))]


@pytest.mark.parametrize(
    ("says", "backing"),
    [
        ("2,000 reservists have joined the fighting.", ENLIST),
        ("The base at Rivas is closed.", {"base": {"base": "rivas", "state": "close"}}),
        ("You have left the alliance.", {"leave": {"organisation": "alliance", "state": "me"}}),
        ("The ceasefire is signed.", {"ceasefire": {"between": ["me", "whom"]}}),
        ("The province is yours.", {"cede": {"piece": "hills", "to": "me"}}),
        ("You received 40 million dollars.", {"shift": {"treasury": "me", "by": 40}}),
        ("The council has agreed.", {"set": {"flag": "agreed", "to": True}}),
    ],
)
def test_a_claim_needs_its_effect(says, backing):
    assert len(messages(says, SHIFT)) == 1 and messages(says, backing) == []


def test_the_number_of_men_must_be_that_of_the_effect():
    assert messages("5,000 reservists have joined the fighting.", ENLIST) == [
        "the result speaks of 5,000 men, but its effect has 2,000"
    ]


@pytest.mark.extended
@pytest.mark.parametrize("world", shipped())
def test_shipped_cards_claim_nothing_that_they_do_not_do(world):
    assert [(name, claim) for name, card in load(world).scenario.cards.items() for claim in unsupported_claims(card)] == []
