"""Masking hides a game's names and years, and masked move ids can be played."""

import json
import re

import pytest

from sim.game.turns.baselines import judgement
from sim.game.turns.table import Table
from sim.seats.masking import Mask

ASK = ("hand", "card", "decision", "vote")


def january(seed: int = 1) -> Table:
    return Table.start("real-timeline", "KAZ", "bloody-january", seed, ASK)


@pytest.fixture(scope="module")
def mask() -> Mask:
    return Mask(january().game)


def test_a_state_its_code_people_and_capital_share_a_number(mask):
    number = mask.text("RUS").removeprefix("S")
    expected = "State-# (S#), State-# officers, State-# people and Capital-#'s price".replace("#", number)
    assert mask.text("Russia (RUS), Russian officers, Russians and Moscow's price") == expected
    assert mask.text("Kazakhstan") == mask.text("Kazakh") != mask.text("Russia")


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Lukashenko meets Vladimir Putin in Almaty.", "Name-# meets Name-# Name-# in Place-#."),
        ("The CSTO, the Union State of Russia and Belarus", "The O#, the Organisation-#"),
        ("Ask the United States about South Ossetia", "Ask the State-# about Place-#"),
        ("George W. Bush and the West watch Rubezh-2004", "Name-# Name-#. Name-# and the Name-# watch Name-#-Y82"),
        ("UA-DONETSK is held by the United Tajik Opposition", "Place-# is held by the Name-#"),
        ("A call from Zanzibar", "A call from Name-#"),
        ("Threat 90, Home 19. Article 4 in January, 9 million USD", "Threat 90, Home 19. Article 4 in January, 9 million USD"),
    ],
)
def test_names_are_replaced_and_ordinary_words_stay(mask, text, expected):
    assert re.sub(r"(?<=[-O])\d+", "#", mask.text(text)) == expected


def test_years_keep_their_distance_and_amounts_are_not_years(mask):
    assert mask.text("2022-01-05: as in 1992, by 2023.") == "Y100-01-05: as in Y70, by Y101."
    amounts = "2000 men, 1992 enemy troops, 2010 million USD, 12,2000, 0.1999, contribute:troops:2000"
    assert mask.text(amounts) == amounts


def test_numbers_depend_on_the_seed_and_on_nothing_else(mask):
    states = "RUS KAZ ARM BLR KGZ TJK"
    assert Mask(january().game).text(states) == mask.text(states) != Mask(january(2).game).text(states)


def test_ids_that_name_the_same_state_stay_different_and_real_names_are_not_moves(mask):
    ids = ["ask:russia", "ask:russian", "ask:RUS", "ask:rus"]
    masked = [mask.move_id(id) for id in ids]
    assert len(set(masked)) == len(ids) and "rus" not in " ".join(masked).lower()
    assert [mask.unmask(id) for id in masked] == ids
    assert mask.unmask("lobby:RUS") is None
    assert mask.unmask("nonsense") == "nonsense"


def test_a_masked_game_shows_no_state_and_plays_the_same():
    table = january()
    mask, names = Mask(table.game), table.game.names
    real = [*names.states, *names.organisations, *(names.words("states", id) for id in names.states), "Almaty", "Moscow", "2022"]
    for _ in range(15):
        question = table.question
        text, facts = mask.text(question.text), mask.data(question.facts)
        assert not re.findall(rf"\b(?:{'|'.join(real)})\b", text + json.dumps(facts))
        for move, shown in zip(question.moves, facts["moves"], strict=True):
            assert f"- {shown['id']}: " in text and mask.unmask(shown["id"]) == move.id
        table.play(judgement(table))
