"""The map view: picking agrees with the polygons, names do not touch, the camera keeps its place, signs are widgets."""

import itertools
from dataclasses import replace

import numpy as np
import pygame
import pytest
from map_scene import ground, marks, shown

from sim.gui.map import bases
from sim.gui.map.atlas import atlas
from sim.gui.map.base_layer import ALLIED, COAST, FRONT, INNER, INTERNATIONAL
from sim.gui.map.camera import Camera, extent_of
from sim.gui.map.projections import Albers, NaturalEarth
from sim.gui.map.render import NOWHERE

pytestmark = pytest.mark.extended

VIEWS = [(Albers(), 9600.0), (Albers(), 2500.0), (NaturalEarth(), 0.0)]


@pytest.fixture(scope="module")
def eurasia():
    app, screen = shown(Albers())
    yield app, screen
    app.close()


@pytest.fixture(scope="module")
def polygons() -> dict[str, list[tuple[float, float, np.ndarray]]]:
    """The rings of each piece in degrees, each after its lowest and highest latitude."""
    held = atlas()
    found = {piece: [] for piece in held.pieces}
    for number, piece in enumerate(held.ring_piece):
        ring = held.lines.points[held.rings.line(number)]
        found[held.pieces[piece]].append((float(ring[:, 1].min()), float(ring[:, 1].max()), ring))
    return found


def piece_by_polygons(polygons: dict[str, list[tuple[float, float, np.ndarray]]], longitude: float, latitude: float) -> str:
    """The piece at a place by ray casting. The ray runs along a parallel: it meets no ring that lies north or south of it."""
    met = {piece: [ring for south, north, ring in rings if south <= latitude <= north] for piece, rings in polygons.items()}
    return next((piece for piece, rings in met.items() if bases.inside(rings, longitude, latitude)), "")


def test_picking_agrees_with_the_polygons(eurasia, polygons):
    app, screen = eurasia
    view, random = screen.map, np.random.default_rng(4)
    differ = []
    for _ in range(150):
        x, y = float(random.uniform(2, 1278)), float(random.uniform(2, 718))
        piece = view.piece_at(app.ui, app.ui.screen, (x, y))
        plane = view.camera.to_plane(int(x) + 0.5, int(y) + 0.5)
        longitude, latitude = (float(value) for value in view.kind.inverse(*plane))
        picked = atlas().pieces[piece] if piece != NOWHERE else ""
        if picked != piece_by_polygons(polygons, longitude, latitude):
            differ.append((picked, longitude, latitude))
    assert len(differ) <= 5, differ  # a pixel on a border or of an islet may go either way


def test_a_capital_is_picked_as_its_state(eurasia):
    app, screen = eurasia
    for state, (_, place) in {"KAZ": ("", (71.4, 51.1)), "UZB": ("", (66.0, 41.0)), "RUS": ("", (60.0, 56.8))}.items():
        point = screen.map.screen_of(app.ui, app.ui.screen, place)
        assert screen.map.state_at(app.ui, app.ui.screen, point) == state


def test_zoom_keeps_what_is_under_the_cursor():
    camera = Camera(0.1, 0.2, 900.0, 1280, 720)
    before = camera.to_plane(300, 200)
    after = camera.zoomed(1.7, 300, 200).to_plane(300, 200)
    assert after == pytest.approx(before)


@pytest.mark.parametrize("kind", [Albers(), NaturalEarth()], ids=lambda kind: kind.name)
def test_the_camera_stays_on_the_map(kind):
    extent = extent_of(kind)
    for scale in (1.0, 500.0, 1e9):
        for x, y in ((-50.0, 50.0), (50.0, -50.0)):
            camera = Camera(x, y, scale, 1600, 900).within(extent)
            left, top = camera.to_plane(0, 0)
            right, low = camera.to_plane(1600, 900)
            assert extent.left - 1e-9 <= left and right <= extent.right + 1e-9
            assert extent.low - 1e-9 <= low and top <= extent.top + 1e-9


def test_the_wheel_zooms_and_a_drag_pans(eurasia):
    app, screen = eurasia
    start = screen.map.camera
    at = (640, 400)
    app.frame([pygame.event.Event(pygame.MOUSEMOTION, pos=at, rel=(0, 0), buttons=(0, 0, 0))], 20.0)
    app.frame([], 20.1)
    app.frame([pygame.event.Event(pygame.MOUSEWHEEL, x=0, y=1, precise_y=1.0, flipped=False)], 20.2)
    near = screen.map.camera
    assert near.scale > start.scale
    assert near.to_plane(*at) == pytest.approx(start.to_plane(*at), abs=1e-9)
    app.frame([pygame.event.Event(pygame.MOUSEBUTTONDOWN, pos=at, button=1)], 20.3)
    app.frame([pygame.event.Event(pygame.MOUSEMOTION, pos=(700, 440), rel=(60, 40), buttons=(1, 0, 0))], 20.4)
    app.frame([pygame.event.Event(pygame.MOUSEBUTTONUP, pos=(700, 440), button=1)], 20.5)
    assert screen.map.camera.to_plane(700, 440) == pytest.approx(near.to_plane(*at), abs=1e-9)
    assert not screen.pointed.clicked, "a drag is no click"
    screen.map.camera = start
    app.settle(2)


def test_signs_are_widgets_of_the_dump(eurasia):
    app, _ = eurasia
    dump = app.ui.dump()
    for id in ("map.crisis:4", "map.deployment:7-RUS", "map.base:gyumri", "map.force:KAZ"):
        assert f"#{id} " in dump
    assert "Border clash, Tajikistan 72" in dump and "KAZAKHSTAN" in dump


def test_a_click_on_a_crisis_names_it(eurasia):
    app, screen = eurasia
    x, y = app.ui.place_of("map.crisis:4").centre
    for number, kind in enumerate((pygame.MOUSEMOTION, pygame.MOUSEBUTTONDOWN, pygame.MOUSEBUTTONUP)):
        extra = {"rel": (0, 0), "buttons": (0, 0, 0)} if kind == pygame.MOUSEMOTION else {"button": 1}
        app.frame([pygame.event.Event(kind, pos=(int(x), int(y)), **extra)], 30.0 + number / 10)
    assert screen.pointed.mark == "crisis:4" and screen.pointed.clicked


def test_lines_are_classed_by_their_two_sides():
    held, land = atlas(), ground()
    place = {piece: number for number, piece in enumerate(held.pieces)}
    assert land.line_class(place["KAZ"], -1) == COAST
    assert land.line_class(place["RU-OMS"], place["RU-NVS"]) == INNER
    assert land.line_class(place["KAZ"], place["RU-OMS"]) == ALLIED
    assert land.line_class(place["KAZ"], place["CHN"]) == INTERNATIONAL
    assert land.line_class(place["ARM"], place["AZE"]) == FRONT
    assert land.line_class(place["UA-CRIMEA"], place["UKR"]) == INTERNATIONAL, "held by another: a border in fact"


def test_equal_grounds_ask_for_no_new_picture(eurasia):
    app, screen = eurasia
    screen.settling = True
    app.settle(1)
    screen.settling = False
    picture = screen.map.drawn.picture
    screen.land, screen.signs = ground(), marks()
    app.settle(3)
    assert screen.map.worker.idle and screen.map.drawn.picture is picture


@pytest.mark.parametrize(("kind", "width"), VIEWS, ids=["wall", "near", "world"])
def test_names_do_not_touch(kind, width):
    app, screen = shown(kind, width, size=(1600, 900))
    try:
        camera, boxes = screen.map.camera, []
        for label, _ in screen.map.drawn.labels:
            x, y = camera.to_screen(label.x, label.y)
            boxes.append((label.text, x - label.wide / 2, y - label.high / 2, x + label.wide / 2, y + label.high / 2))
        assert len(boxes) >= 4
        for a, b in itertools.combinations(boxes, 2):
            apart = a[3] <= b[1] or b[3] <= a[1] or a[4] <= b[2] or b[4] <= a[2]
            assert apart, (a, b)
    finally:
        app.close()


def test_who_comes_back_from_a_fight_finds_the_usual_colours_at_once():
    """A fight has two colours, and a busy worker takes seconds for a picture: the last usual one serves until then."""
    app, screen = shown(Albers())
    usual = screen.land
    screen.land = replace(usual, looks=usual.looks[:2], allied=frozenset())
    screen.settling = True
    app.settle(2)
    assert screen.map.drawn.look.ground == screen.land
    screen.settling = False
    screen.land = usual
    app.settle(1)
    drawn = screen.map.drawn
    assert drawn.look.ground == usual and drawn.backdrop.ground == usual and drawn.picture.ground == usual
    app.close()
