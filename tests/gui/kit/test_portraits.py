"""Portraits: every feature shows, and a state has the face of whoever leads it."""

from datetime import date
from typing import Any, get_args

import pygame
import pytest

from sim.game.session import Game
from sim.gui.kit.portrait_drawing import Mood, portrait_asset
from sim.gui.kit.portraits import face_key, portrait, read_face
from sim.gui.leader_portraits import Incumbent, incumbent_in, leader_portrait
from sim.gui.portrait_choice import TRADES, government_under, local_face
from sim.rules.vocab.cards import OFFICES
from sim.scenario.models.portraits import PortraitEntry
from sim.scenario.models.schema import Scenario
from sim.utils.language.grammar import Person

pytestmark = pytest.mark.extended

MEMBERS = ("RUS", "BLR", "ARM", "KAZ", "KGZ", "TJK")


def pixels(face: str) -> bytes:
    return pygame.image.tobytes(portrait(face, (90, 160, 230), 36, is_close=True), "RGBA")


@pytest.fixture(scope="module")
def scenario() -> Scenario:
    return Game.start("real-timeline", 1, {}).scenario


def test_every_value_of_every_feature_changes_a_small_portrait():
    others: dict[str, Any] = {"age": (30, 50, 70), "grey_at": (50, 90), "moustache": (False, True)}
    for key, field in PortraitEntry.model_json_schema()["properties"].items():
        values = others.get(key) or field.get("anyOf", [field])[0]["enum"]
        assert len({pixels(face_key(PortraitEntry.model_validate({key: value}))) for value in values}) == len(values), key


def test_moods_differ_and_an_unknown_one_is_refused():
    assert len({pixels(face_key(PortraitEntry(beard="long"), mood)) for mood in get_args(Mood)}) == 5
    with pytest.raises(ValueError, match="use one of neutral"):
        face_key(PortraitEntry(), "cross")  # type: ignore[arg-type]


def test_every_speaker_has_a_face_that_suits_the_country(scenario):
    speakers = {*OFFICES, *TRADES, *portrait_asset("people")["speakers"]}
    assert len({pixels(speaker) for speaker in speakers}) == len(speakers)
    declared = scenario.model_copy(update={"portraits": {"NRD": PortraitEntry(skin="tan")}})
    for state, skins in {"NGA": {"brown", "dark"}, "ZWE": {"brown", "dark"}, "NRD": {"tan"}}.items():
        assert {read_face(local_face(declared, speaker, state))[0].skin for speaker in speakers} == skins


@pytest.mark.parametrize("day", [date(2000, 1, 24), date(2020, 1, 1), date(2022, 12, 31)])
def test_the_members_leaders_are_declared_and_differ_in_several_features(scenario, day):
    game = Game.start("real-timeline", 7, {})
    game.advance(day, answers=False)
    people = [scenario.portraits[(game.leader_name(state) or {})["en"]] for state in MEMBERS]
    assert all(len(set(one) - set(other)) >= 4 for place, one in enumerate(people) for other in people[:place])


def incumbent(game, state):
    return incumbent_in(game.space.world, game.scenario, game.names.state(state), game.leader_name(state))


def government_in(game, state, mood="neutral"):
    return government_under(game.scenario, state, incumbent(game, state), mood)


def test_the_face_follows_a_succession():
    game = Game.start("real-timeline", 7, {})
    first = government_in(game, "AZE")
    game.pass_time(date(1992, 6, 20), answers=False)
    assert (incumbent(game, "AZE").name or {})["en"] == "Abulfaz Elchibey"
    assert government_in(game, "AZE")[0] != first[0]
    assert read_face(government_in(game, "AZE", "angry")[0])[1] == "angry"


def test_undeclared_leaders_are_distinct_and_fit_their_name_and_regime(scenario):
    states = [state for region in portrait_asset("people")["regions"] for state in region["states"]]
    assert len({leader_portrait(scenario, state, Incumbent(None, 60)) for state in states}) == len(states)
    woman = leader_portrait(scenario, "ARM", Incumbent({"en": Person("Anahit Lalayan", "f")}, 50))
    assert (woman.sex, woman.beard, woman.moustache) == ("female", "none", False)
    assert leader_portrait(scenario, "ARM", Incumbent(None, 50, is_soldier=True)).dress == "uniform"


def test_an_entry_for_a_state_serves_the_leaders_without_their_own(scenario):
    changed = scenario.model_copy(update={"portraits": scenario.portraits | {"KGZ": PortraitEntry(hat="kalpak")}})
    assert leader_portrait(changed, "KGZ", Incumbent(None, 50)).hat == "kalpak"
    assert leader_portrait(changed, "KGZ", Incumbent({"en": "Askar Akayev"}, 50)).hat == "none"
