"""Capitals, towns and battlefields have the names of the day."""

from datetime import date

import pytest

from sim.game.cards.subjects import spot_in
from sim.game.core.setup import start_of
from sim.game.session import Game
from sim.gui.place_names import capitals_on
from sim.scenario.load import examine_text

pytestmark = pytest.mark.extended


@pytest.mark.parametrize(
    ("world", "day", "name", "longitude"),
    [
        ("real-timeline", "1992-05-15", "Alma-Ata", 77),
        ("real-timeline", "1997-12-09", "Almaty", 77),
        ("real-timeline", "1997-12-10", "Akmola", 71),
        ("real-timeline", "2010-06-10", "Astana", 71),
        ("real-timeline", "2022-01-05", "Nur-Sultan", 71),
        ("preserved-ussr", "2022-01-05", "Alma-Ata", 77),
    ],
)
def test_the_map_shows_the_capital_of_the_day(world, day, name, longitude):
    shown, place = capitals_on(start_of(world, (), "scripted", False).scenario, date.fromisoformat(day))["KAZ"]
    assert (shown, round(place[0])) == (name, longitude)


def test_cards_and_battlefields_follow_the_date():
    game = Game.start("real-timeline", 1, {"KAZ": "person"}, bookmark="six-signatures")
    assert spot_in(game.cabinet, "KAZ", "capital").name == "Alma-Ata"
    game = Game.start("preserved-ussr", 1, {"KAZ": "person"}, bookmark="the-union-that-stayed")
    early = {name["en"] for name in game.place_names.values()}
    assert {"Tselinograd", "airport at Tselinograd"} <= early and "Akmola" not in early
    while game.today < date(1992, 7, 7):
        game.pass_time(date(1992, 7, 7), answers=False)
    assert {"en": "Akmola", "ru": "Акмола"} in game.place_names.values()
    assert "airport at Akmola" in {name["en"] for name in game.place_names.values()}


def test_a_variant_that_renames_a_capital_inherits_no_dated_names_for_it():
    found = examine_text("format: 3\nid: mine\ntitle: Mine\nextends: real-timeline\nstates: {KAZ: {capital: {name: Karaotkel}}}\n"
                         "remove: [bookmarks, cards]\n")  # fmt: skip
    assert found.loaded is not None, found.faults
    assert {capitals_on(found.loaded.scenario, date(year, 1, 1))["KAZ"][0] for year in (1993, 2020)} == {"Karaotkel"}
