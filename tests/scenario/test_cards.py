"""Cards are valid, and their answers act on the world."""

import re
from functools import cache

import pytest
from game.cards.written_cards import card_with, does
from pydantic import ValidationError

from sim.game.cards.generic_cards import generic_cards
from sim.gui.portrait_choice import face_of
from sim.rules.vocab.cards import ASKED
from sim.scenario.bytecode.compile_cards import compile_cards
from sim.scenario.errors import ScenarioError
from sim.scenario.load import load
from sim.scenario.models.cards import CardEntry
from sim.scenario.reader.discovery import shipped

pytestmark = pytest.mark.extended


@cache
def cards() -> dict[str, CardEntry]:
    """Every card that is ever dealt."""
    found = {name: card for name, card in generic_cards().items() if not name.startswith(ASKED)}
    for world in shipped():
        found |= {f"{world} {name}": card for name, card in load(world).scenario.cards.items()}
    return found


def test_a_card_that_only_moves_meters_is_marked_as_minor():
    idle = [name for name, card in cards().items() if not card.minor and not any(one.is_real for one in card.answers.values())]
    assert [name for name in idle if not name.startswith("tutorial")] == []


def card(**changed) -> dict:
    """A sound card, changed."""
    mine = {
        "title": "Mine it",
        "icon": "arms",
        "costs": {"treasury": 1},
        "days": 3,
        "works": {"says": "It is mined.", "threat": -8},
    }
    wait = {"title": "Wait", "icon": "law", "costs": {}, "days": 3, "works": {"says": "You waited.", "home": 1}}
    plain = {
        "bookmark": "b", "seats": ["A"], "meter": "threat", "place": "P", "speaker": {"office": "envoy"}, "title": "A bridge",
        "text": "It shakes.", "stake": "A bridge", "answers": {"mine": mine, "wait": wait},
        "leave": {"says": "It fell.", "threat": 3},
    }  # fmt: skip
    return plain | changed


@pytest.mark.parametrize(
    ("changed", "said"),
    [
        ({"leave": {"says": "It fell.", "threat": 3, "answer": "wait"}}, "give either an outcome"),
        ({"leave": {"says": "It stood.", "home": 2}}, "leaving the card is as good in every respect"),
        ({"answers": {"wait": card()["answers"]["wait"], "sleep": card()["answers"]["wait"]}}, "is dominated"),
    ],
)
def test_a_card_that_offers_no_choice_is_refused(changed, said):
    assert CardEntry.model_validate(card()).leave.moves == (3.0, 0.0, 0.0)
    with pytest.raises(ValidationError, match=said):
        CardEntry.model_validate(card(**changed))


def shift(*states: str) -> dict:
    """An answer that changes the relations of two states."""
    return does({"shift": {"affinity": list(states), "by": 0.1}})


@pytest.mark.parametrize(
    ("name", "answer", "keys", "said"),
    [
        ("test", shift("me", "RUS"), {"if": "answered(test, some)"}, "has no answer"),
        ("test", shift("me", "RUS"), {"if": "answered(unpaid, all)"}, "there is no card"),
        ("asked-membership-test", shift("me", "RUS"), {}, "gives no `order` of that kind"),
        ("test", shift("me", "whom"), {}, "name a state or a role"),
        ("test", shift("me", "whom"), {"whom": "rivall"}, "there is no state or role"),
        ("test", shift("me", "RUS"), {"speaker": {"office": "envoy", "of": "RSU"}}, "there is no state"),
        ("test", {"order": {"kind": "pay", "option": "aid"}}, {}, "name a state or a role"),
        ("test", {"order": {"kind": "choose", "of": "kazakhstan_2022", "option": "go"}}, {}, "offers no choice"),
    ],
)
def test_a_card_that_names_what_does_not_exist_is_refused(name, answer, keys, said):
    loaded = load("real-timeline")
    with pytest.raises(ScenarioError, match=said):
        compile_cards(loaded.scenario.model_copy(update={"cards": {name: card_with(answer, **keys)}}), loaded.names)


def test_an_order_with_an_unknown_option_is_refused():
    with pytest.raises(ValidationError, match="write one of price_discount, aid"):
        card_with({"order": {"kind": "pay", "option": "gold"}})


def test_only_the_story_of_a_card_tells_numbers_and_names_of_this_game():
    """What is told later, when the day has passed, knows only whom it was about."""
    for name, card in cards().items():
        words = [card.title, *(one.title for one in (*card.variants, *card.again)), card.leave.says]
        words += [way.says for answer in card.answers.values() for way in (answer.works, answer.fails) if way is not None]
        gaps = {gap for text in words for said in (text or {}).values() for gap in re.findall(r"{(\w*)}", said)}
        assert gaps <= {"whom"}, name


WOMEN = {"woman", "old woman", "girl", "president", "minister of energy"}
"""Portraits of women."""
EITHER = {"глава", "староста", "судья", "коллега", "старейшина", "мужчина"}
"""Russian words that look like a woman's and are anybody's."""


def test_a_face_fits_its_caption_in_both_languages():
    wrong = []
    for name, card in cards().items():
        called, face = card.speaker.called or {}, face_of(card.speaker)
        words = set(re.findall(r"\w+", called.get("en", "").lower()))
        is_hers = bool(words & {"woman", "mother", "grandmother", "wife", "widow", "nurse", "milkmaid", "headmistress"})
        is_his = bool(words & {"man", "father", "grandfather", "schoolboy", "shepherd", "postman", "general", "colonel"})
        russian = [word for word in re.findall(r"\w+", called.get("ru", "").lower())[:1] if word not in EITHER]
        is_hers |= any(word[-1] in "ая" or word in ("мать", "дочь") for word in russian)
        if (is_hers and face not in WOMEN) or (is_his and face in WOMEN):
            wrong.append((name, called, face))
    assert not wrong
