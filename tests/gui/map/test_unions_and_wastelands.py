"""A scenario's union is drawn as one country with its members of the day, and its wastelands without borders."""

from datetime import date

import numpy as np
import pytest

from sim.authoring.checks.check import report_text
from sim.game.session import Game
from sim.gui.map import base_layer
from sim.gui.map.adapter import base_layer_of
from sim.gui.map.blocs import LEGEND_ROOM, united_in, with_union, with_wastelands
from sim.gui.map.camera import Camera
from sim.gui.map.labels import REPUBLIC_SIZE, place_labels
from sim.gui.map.modes import MODES
from sim.gui.map.render import land_colours
from sim.gui.map.territory import Territory
from sim.gui.map.territory_styles import ALLIED_UNION, UNION, WASTELAND
from sim.scenario.load import load

STATE = "capital: {name: Town, latitude: 50, longitude: 20}, population: 1000000, gdp: 1000000000, active_military: 8000"
WORLD = f"""format: 3
id: lands
title: Lands
span: {{from: 2000-01-01, to: 2000-12-31}}
focus: PACT
states:
  POL: {{name: Poland, {STATE}}}
  CZE: {{name: Czechia, {STATE}}}
  SVK: {{name: Slovakia, {STATE}}}
  HUN: {{name: Hungary, {STATE}}}
organisations:
  PACT: {{name: The Pact, leading: POL, members: {{POL: {{}}, HUN: {{}}}}, charter: {{ladder: [statement]}}}}
  ONE: {{name: The Union, kind: union, members: {{POL: {{}}, CZE: {{}}, SVK: {{}}}}, charter: {{ladder: [statement]}}}}
events:
  exit: {{at: 2000-02-01, do: [leave: {{organisation: ONE, state: SVK}}]}}
map:
  union: ONE
  lands:
    WEST: {{name: Western wastes, pieces: [FRA, BEL], wasteland: true}}
    SOUTH: {{name: Southern wastes, pieces: [ESP], wasteland: true}}
    ALPS: {{name: The Alps, pieces: [CHE, AUT]}}
"""


@pytest.fixture
def game(tmp_path):
    (tmp_path / "scenario.yaml").write_text(WORLD, encoding="utf-8")
    return Game.start(str(tmp_path))


def drawn(game):
    """Return the membership mode's result, the base layer, and the index of a piece by its id."""
    snapshot, entry = game.snapshot, game.scenario.map
    territory = Territory(entry, game.names.states)
    reading = with_wastelands(with_union(MODES[0].read(snapshot, "standard", None), united_in(snapshot, entry.union)), entry)
    return reading, base_layer_of(snapshot, territory, reading, "standard"), territory.atlas.place


def test_the_border_and_colour_of_a_union_follow_its_members(game):
    reading, ground, place = drawn(game)
    assert ground.line_class(place("CZE"), place("SVK")) == base_layer.REPUBLIC
    assert ground.line_class(place("SVK"), place("HUN")) == base_layer.UNION_BORDER
    assert [tuple(land_colours(ground)[place(state)]) for state in ("CZE", "SVK")] == [UNION.colour] * 2
    assert (reading.looks["POL"].colour, reading.looks["POL"].title) == (ALLIED_UNION.colour, "Member")
    game.advance(date(2000, 2, 3))
    reading, ground, place = drawn(game)
    assert ground.line_class(place("CZE"), place("SVK")) == base_layer.UNION_BORDER
    assert reading.looks["SVK"].key == "outside"


def test_wastelands_have_no_inner_borders_and_other_lands_are_one_country(game):
    _, ground, place = drawn(game)
    assert ground.look("WEST") == WASTELAND and ground.look("ALPS") == ground.plain
    assert {ground.line_class(place("FRA"), place(other)) for other in ("BEL", "ESP")} == {base_layer.ERASED}
    assert ground.line_class(place("FRA"), place("CHE")) == base_layer.INTERNATIONAL
    assert ground.line_class(place("CHE"), place("AUT")) == base_layer.INNER


def test_the_legend_has_room_for_every_style_in_use(game):
    reading = drawn(game)[0]
    assert len(reading.legend) <= LEGEND_ROOM
    assert {look.key for look in reading.looks.values()} <= {look.key for look in reading.legend}


def test_the_name_of_a_union_spans_its_members_and_an_invented_country_is_named():
    pieces = np.zeros((900, 400), np.int16)
    pieces[450:], pieces[:40, 340:] = 1, 2
    pieces[100:140, 300:340] = 3
    names = {"A": "West", "B": "East", "C": "Known country", "D": "Made-up country", base_layer.THE_UNION: "The whole union"}
    both, camera = frozenset("AB"), Camera(0.0, 0.0, 1.0, 900, 400)
    union, *others = place_labels(
        pieces, tuple("ABCD"), names, both, camera, 1.0, lambda text, size: 0.6 * size * len(text), (), both, frozenset("D")
    )
    assert union.text == "THE WHOLE UNION" and union.wide > 450
    assert {label.state for label in others} == {"A", "B", "D"} and max(label.size for label in others) <= REPUBLIC_SIZE


@pytest.mark.parametrize(
    ("right", "wrong", "said"),
    [("union: ONE", "union: ONCE", "ONCE"), ("[ESP]", "[SPAIN]", "has no piece"), ("[ESP]", "[BEL]", "both WEST and SOUTH")],
)
def test_mistakes_are_reported(right, wrong, said):
    assert any(said in one.fault.message for one in report_text(WORLD.replace(right, wrong), "world.yaml").findings)


def test_the_campaigns_look_like_their_worlds():
    union, siberia = Game.start("preserved-ussr"), load("siberia").scenario
    united = drawn(union)[1].united
    assert {"RUS", "KAZ", "AZE"} <= united and "UKR" not in united
    owners = set(Territory(siberia.map, tuple(siberia.states)).on(siberia.span.first.toordinal())[0])
    assert owners.isdisjoint({"USA", "CAN", "RUS", "CHN", "DEU", "FRA", "GBR", "UKR"}) and {"PUS", "NORDIC", "IMC"} <= owners
