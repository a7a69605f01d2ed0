"""Without a view of its own, a scenario's map fits its states anywhere on Earth."""

import json

import numpy as np
import pytest

from sim.gui.article_map import WIDTH, View
from sim.gui.map.framing import ASPECT, framing_of
from sim.gui.map.projections import EARTH, in_domain, place_on
from sim.scenario.load import load_text, without_cards

REGIONS = {
    "gulf": ({"SAU": (46.7, 24.7), "OMN": (58.4, 23.6)}, 6000),
    "baltic": ({"EST": (24.7, 59.4), "LTU": (25.3, 54.7)}, 2500),
    "southern-cone": ({"ARG": (-58.4, -34.6), "CHL": (-70.7, -33.4)}, 13000),
    "date-line": ({"FJI": (178.4, -18.1), "COK": (-159.8, -21.2)}, 6000),
    "bering-strait": ({"AAA": (177.5, 64.7), "BBB": (-165.4, 64.5)}, 3000),
    "one-spot": ({"AAA": (0.0, 0.0), "BBB": (0.0, 0.0)}, 2000),
}


def scenario_of(members, **entry):
    figures = {"population": 10**6, "gdp": 10**10, "active_military": 10**4}
    states = {
        id: {"name": id, "capital": {"name": id, "longitude": x, "latitude": y}, **figures}
        for id, (x, y) in (members | {"USA": (-77.0, 38.9)}).items()
    }
    head = {"format": 3, "id": "w", "title": "W", "span": {"from": "2000-01-01", "to": "2001-01-01"}, "focus": "P"}
    pact = {"name": "Pact", "members": {id: {} for id in members}}
    return load_text(json.dumps(head | {"states": states, "organisations": {"P": pact}, "map": entry})).scenario


def assert_shown(framing, places, widest):
    kind, centre, width = framing
    assert 0 < width < widest
    for place in places:
        across, up = np.abs(np.subtract(place_on(kind, place), place_on(kind, centre))) * EARTH
        assert across < width / 2 and up < width / 2 / ASPECT
        assert kind.domain.west < in_domain(kind, place[0]) < kind.domain.east and kind.domain.south < place[1]


@pytest.mark.parametrize("region", REGIONS)
def test_the_view_fits_the_members_and_leaves_out_a_distant_patron(region):
    members, widest = REGIONS[region]
    assert_shown(framing_of(scenario_of(members)), members.values(), widest)


@pytest.mark.parametrize("entry", [
    {"extent": {"west": 170, "south": -30, "east": -150, "north": -10}},
    {"longitude": -170, "latitude": -20},
    {"latitude": -20},
    {"projection": "equirectangular"},
])  # fmt: skip
def test_what_a_map_leaves_unsaid_follows_from_the_rest(entry):
    members = REGIONS["date-line"][0]
    assert_shown(framing_of(scenario_of(members, **entry)), members.values(), 10000)


def test_the_real_timeline_keeps_its_wall_map():
    kind, centre, width = framing_of(without_cards("real-timeline"))
    assert (kind.name, centre, width) == ("Albers 68/38/66", (68, 50), 9600)


def test_an_article_shows_both_sides_of_the_date_line_together():
    places = np.array([*REGIONS["date-line"][0].values()])
    west, east = (View(places).pixels(place[None])[0, 0] for place in places)
    assert 0 < west < east < WIDTH
