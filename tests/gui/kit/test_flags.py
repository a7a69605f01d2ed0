"""Flags: a country of today has its own; a state that nobody has drawn one for has a plain shield, never made-up stripes."""

import re
from datetime import date
from pathlib import Path

import pygame
import pytest
from project.gate.cases import variants_for_release

from sim.gui.kit.shapes import flag
from sim.gui.map.atlas import atlas
from sim.scenario.geography.map_regions import lands
from sim.scenario.load import load
from sim.scenario.reader.discovery import shipped
from sim.utils.countries.flags import flag_code

FLAGS = Path(__file__).resolve().parents[3] / "assets" / "flags"


@variants_for_release
@pytest.mark.parametrize("world", shipped())
def test_every_real_state_has_its_flag(world):
    scenario = load(world).scenario
    real = [name for name in scenario.states if name in atlas().pieces and name not in scenario.map.shown_as]
    assert [name for name in real if not (FLAGS / f"{flag_code(name)}.svg").is_file()] == []


def test_every_country_of_the_map_has_its_flag():
    found = lands()
    assert found is not None
    assert [id for id in {*found.owners} if not (FLAGS / f"{flag_code(id)}.svg").is_file()] == []


def test_who_draws_no_flag_gets_a_shield_of_one_colour():
    pygame.font.init()
    image = flag("NOR1", 60)
    seen = {tuple(image.get_at((x, y))) for x in range(80) for y in range(60) if image.get_at((x, y)).a == 255}
    field = (86, 100, 116, 255)
    assert field in seen and all(max(colour[:3]) - min(colour[:3]) <= 40 for colour in seen)  # greys: its letters and their edges
    assert flag("<svg><broken", 60).get_size() == (80, 60)


def test_a_flag_is_that_of_its_day():
    assert [flag_code("GEO", day=date(year, 4, 1)) for year in (1999, 2008)] == ["ge-1990", "ge"]
    assert flag_code("BLR", day=date(1992, 9, 1)) == "by-1991" and flag_code("BLR") == "by"
    assert (FLAGS / "ge-1990.svg").is_file() and (FLAGS / "by-1991.svg").is_file()


def test_no_flag_names_a_colour_that_its_reader_does_not_know():
    """SDL draws such a part in grey, as once the lower half of Ukraine's flag."""
    known = {"none", "red", "green", "blue", "yellow", "cyan", "magenta", "black", "grey", "gray", "white"}
    for file in FLAGS.glob("*.svg"):
        named = set(re.findall(r'(?:fill|stroke)="([a-zA-Z]+)"', file.read_text(encoding="utf-8")))
        assert named <= known | {"currentColor"}, file.name


def test_who_comes_from_elsewhere_has_not_the_flag_of_the_player():
    """A lessor from Dublin speaks for no state of the world, and is no Russian."""
    cards = load("real-timeline").scenario.cards
    own = {name: card.speaker.flag for name, card in cards.items() if card.speaker.flag is not None}
    assert own["an-aeroplane-one-may-not-keep"] == "ie"
    assert [name for name, code in own.items() if not (FLAGS / f"{code}.svg").is_file()] == []
    abroad = re.compile(r"\b(from|of) (Brussels|Vienna|Paris|Strasbourg|New York|Tokyo|Zurich|Dublin|Hamburg)\b")
    called = {name: card.speaker for name, card in cards.items() if abroad.search((card.speaker.called or {}).get("en", ""))}
    assert "an-aeroplane-one-may-not-keep" in called and all(speaker.flag or speaker.of for speaker in called.values())
