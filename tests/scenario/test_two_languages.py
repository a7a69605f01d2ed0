"""Texts of the cards in two languages stand beside one another: what a stray comma or a slipped line shifts is found."""

from collections.abc import Iterator, Mapping

import pytest

from sim.game.cards.generic_cards import CARD_TEXTS
from sim.scenario.load import load
from sim.scenario.models.goals import GOAL_TEXTS
from sim.scenario.reader.discovery import shipped
from sim.utils.language.translation import names_in
from sim.utils.placeholders import measure_text

pytestmark = pytest.mark.extended

ENDS = tuple(".!?…»”")
SHORT = 16
"""Letters below which a length says nothing."""
SHORTEST, LONGEST = 0.35, 1.8
"""Russian letters for each English one: what lies outside says something else."""


def pairs(node: object, path: tuple[str, ...] = ()) -> Iterator[tuple[str, str, str]]:
    """Every text below a node with where it stands, in English and in Russian."""
    if isinstance(node, Mapping) and set(node) == {"en", "ru"}:
        yield ".".join(path), node["en"], node["ru"]
    elif isinstance(node, Mapping):
        for key, value in node.items():
            yield from pairs(value, (*path, str(key)))
    elif isinstance(node, list):
        for place, value in enumerate(node):
            yield from pairs(value, (*path, str(place)))


def shifted(card: object) -> list[str]:
    """The texts of a card whose Russian belongs to another one, with why it looks so."""
    found, said = [], dict[str, str]()
    for where, english, russian in pairs(card):
        if english.endswith(ENDS) != russian.endswith(ENDS):
            found.append(f"{where}: one is a sentence, the other is none")
        if len(english) >= SHORT and not SHORTEST <= measure_text(russian) / len(english) <= LONGEST:
            found.append(f"{where}: {len(english)} letters and {len(russian)}")
        if said.setdefault(russian, english).casefold() != english.casefold() and len(russian) >= SHORT:
            found.append(f"{where}: {russian!r} stands for {said[russian]!r} too")
    return found


def misplaced(entries: Mapping[str, object]) -> list[str]:
    return [f"{name}.{fault}" for name, entry in entries.items() for fault in shifted(entry)]


def test_the_generic_cards_and_goals_are_there_in_russian():
    for source in (CARD_TEXTS, GOAL_TEXTS):
        for file in source.files:
            entries = source.read(file)
            texts = dict(read_by_players(entries))
            assert texts
            assert [where for where, text in texts.items() if "ru" not in text] == []
            assert source is GOAL_TEXTS or misplaced(entries) == []


def test_texts_that_slipped_by_one_are_found():
    card = {
        "title": {"en": "Switch it on, and speak to them first", "ru": "Включить"},
        "button": {"en": "Switch it on", "ru": "но сперва выступить самому"},
        "works": {"en": "You spoke, then the telephones rang.", "ru": "Включить"},
    }
    assert [fault.partition(":")[0] for fault in shifted(card)] == ["title", "works", "works"]


FOR_RESEARCHERS = ("measures", "expect")
"""Parts of a world whose texts stand in tables of results, which are in English."""


def read_by_players(node: object, path: tuple[str, ...] = ()) -> Iterator[tuple[str, Mapping[str, str]]]:
    """Every text of a world that a player may read, with where it stands."""
    if isinstance(node, Mapping) and node and set(node) <= {"en", "ru"} and all(isinstance(text, str) for text in node.values()):
        yield ".".join(path), node
    elif isinstance(node, Mapping):
        for key, value in node.items():
            yield from read_by_players(value, (*path, str(key)))
    elif isinstance(node, list | tuple):
        for place, value in enumerate(node):
            yield from read_by_players(value, (*path, str(place)))


@pytest.mark.parametrize("world", shipped())
def test_whatever_a_player_reads_of_a_world_is_there_in_russian(world):
    """Titles, briefings, aims, cards and bookmarks have words of their own; places and states may have theirs from the names."""
    known, scenario = names_in("ru"), load(world).scenario
    played = {key: value for key, value in scenario.model_dump().items() if key not in FOR_RESEARCHERS}
    played["events"] = {name: event for name, event in played["events"].items() if event["when"] != "false"}
    english = {where: text["en"] for where, text in read_by_players(played) if "ru" not in text and text["en"] not in known}
    assert english == {}
    assert misplaced(played["bookmarks"]) + misplaced(played["cards"]) == []
    assert {place for mark in scenario.bookmarks.values() for place in mark.places} <= known.keys()
