"""A scenario's own borders and pictures: how they are read, cut out of the atlas, refused, packed and saved."""

import io
import itertools
import json
from pathlib import Path

import numpy as np
import pytest
from PIL import Image

from sim.authoring.pack import pack_world
from sim.game.core.setup import GameStart, Setup
from sim.gui.kit import scenes, shapes
from sim.gui.map.atlas import SEA, atlas
from sim.gui.map.marker_anchors import land_at
from sim.gui.map.territory import Territory
from sim.scenario.load import examine, examine_text, load, load_text
from sim.scenario.reader import pictures

WORLD = """format: 3
id: two
title: Two
span: {from: 1990-01-01, to: 1991-12-31}
focus: PACT
map: {borders: borders.geojson}
states:
  DDR:
    name: East Germany
    capital: {name: Berlin, latitude: 52.5, longitude: 13.4}
    population: 16000000
    gdp: 160000000000
    active_military: 170000
    flag: {picture: art/flag.png}
organisations:
  PACT: {name: The Pact, members: {DDR: {}}, charter: {ladder: [statement], in_case_of: {otherwise: statement}}}
bookmarks:
  start:
    day: 1990-01-01
    until: 1990-12-31
    title: Start
    line: A line
    story: A story
    scene: art/scene.png
    seats:
      DDR: {line: Hold on, aims: {stay: {title: Stay, day: 1990-12-01, condition: "member(DDR, PACT)", won: In, lost: Out}}}
"""
BERLIN, BONN, POZNAN = (13.4, 52.5), (7.1, 50.7), (16.9, 52.4)


def box(west, south, east, north):
    return [[west, south], [east, south], [east, north], [west, north], [west, south]]


def feature(ring, **properties):
    return {"type": "Feature", "properties": properties, "geometry": {"type": "Polygon", "coordinates": [ring]}}


EAST = feature(box(10.5, 50, 18, 55), id="DDR", within="DEU")


def write(folder: Path, *features, world=WORLD) -> Path:
    """Write the scenario, with one feature on each line of its borders from line 2 on."""
    (folder / "art").mkdir(parents=True, exist_ok=True)
    Image.new("RGB", (40, 30), (200, 0, 0)).save(folder / "art" / "flag.png")
    noise = np.random.default_rng(1).integers(0, 255, (500, 800, 3), np.uint8)  # too large for one YAML value
    Image.fromarray(noise).save(folder / "art" / "scene.png")
    lines = ",\n".join(map(json.dumps, features or [EAST]))
    (folder / "borders.geojson").write_text(f'{{"type": "FeatureCollection", "features": [\n{lines}\n]}}')
    (folder / "scenario.yaml").write_text(world)
    return folder


def owners_at(folder, *places):
    scenario = load(folder).scenario
    owners = Territory(scenario.map, tuple(scenario.states)).on(1)[0]
    return [land_at(owners, place, scenario.map.regions) for place in places]


def errors(folder):
    return [(one.key, Path(one.place.file).name, one.place.line) for one in examine(folder).faults if one.severity == "error"]


def test_a_region_takes_land_only_from_the_countries_that_it_is_within(tmp_path):
    assert owners_at(write(tmp_path), BERLIN, BONN, POZNAN, (14.5, 54.8)) == ["DDR", "DEU", "POL", ""]


def test_an_edited_file_is_read_again_and_a_known_id_gains_land(tmp_path):
    load(write(tmp_path))
    write(tmp_path, feature(box(12, 52, 16, 53), id="POL", within=["DEU"]))
    assert owners_at(tmp_path, BERLIN, BONN, POZNAN) == ["POL", "DEU", "POL"]


def test_the_cut_atlas_has_each_border_once_with_the_right_sides(tmp_path):
    enclave = feature(box(8, 49, 9, 50), id="ENC")
    across = feature(box(-179, 60, -150, 72), id="BERING")
    cape = feature(box(20, -35, 25, -28), id="CAPE")
    regions = load(write(tmp_path, EAST, enclave, across, cape)).scenario.map.regions
    held = atlas(regions)
    grid = [tuple(point) for point in np.rint(held.lines.points * 1e4).astype(int).tolist()]
    left = {}
    for ring, piece in enumerate(held.ring_piece):
        for step in itertools.pairwise(grid[index] for index in held.rings.line(ring)):
            assert left.setdefault(step, piece) == piece
    for line, sides in enumerate(held.sides.tolist()):
        for a, b in itertools.pairwise(grid[held.lines.start[line] : held.lines.start[line + 1]]):
            for step, side in zip(((a, b), (b, a)), sides, strict=True):
                if left.pop(step, SEA) != side:  # a new border ends on this step of a neighbour, whose ring is unchanged
                    (x, y), (dx, dy) = np.mean(step, axis=0), np.subtract(step[1], step[0]) / np.hypot(*np.subtract(a, b))
                    assert land_at(held.pieces, ((x - 2 * dy) / 1e4, (y + 2 * dx) / 1e4), regions) == held.pieces[side]
    assert len(left) < 10 and all(piece < len(atlas().pieces) for piece in left.values())
    chukotka, alaska, lesotho = (184.0, 67.0), (-160.0, 66.0), (28.2, -29.6)
    assert owners_at(tmp_path, chukotka, alaska, lesotho, (8.5, 49.5)) == ["BERING", "BERING", "LSO", "ENC"]


@pytest.mark.parametrize(
    ("second", "key", "words"),
    [
        (feature(box(9, 51, 12, 53), id="MID"), "overlapping-borders", "overlaps DDR"),
        (feature([[6, 49], [9, 52], [9, 49], [6, 52]], id="BOW"), "bad-border", "self-intersection at 7.5 50.5"),
        (feature(box(-40, 30, -39, 31), id="SEA"), "bad-border", "encloses no land"),
        (feature(box(1e6, 6e6, 2e6, 7e6), id="METRES"), "bad-border", "WGS 84"),
        (feature(box(6, 49, 7, 50), id="W", name="West\0"), "bad-border", "U+0000"),
        (feature(box(6, 49, 7, 50)), "bad-border", "no id"),
        (feature(box(6, 49, 7, 50), id="DDR"), "bad-border", "already used in line 2"),
        (feature(box(6, 49, 7, 50), id="W", within="DEUT"), "unknown-land", "DEU"),
        ({"properties": {"id": "L"}, "geometry": {"type": "LineString"}}, "bad-border", "LineString"),
    ],
)
def test_a_bad_feature_is_reported_at_its_line(tmp_path, second, key, words):
    assert errors(write(tmp_path, EAST, second)) == [(key, "borders.geojson", 3)]
    assert words in examine(tmp_path).faults[0].render()


def test_neighbours_may_share_a_border_and_overlap_at_sea(tmp_path):
    west = feature([[5, 47], [10.5, 47], [10.5, 54.9], [12, 54.99], [5, 56]], id="WEST", within="DEU")
    assert owners_at(write(tmp_path, EAST, west), BERLIN, BONN) == ["DDR", "WEST"]


@pytest.mark.parametrize("format", ["PNG", "WEBP"])
def test_a_picture_with_damaged_exif_data_is_refused_with_the_cause(format):
    Image.new("RGB", (8, 6)).save(content := io.BytesIO(), format, exif=b"Exif\0\0not a TIFF header")
    with pytest.raises(pictures.InvalidPicture, match="EXIF metadata is damaged"):
        pictures.embedded(content.getvalue(), pictures.FLAG)


def test_damaged_and_huge_pictures_are_reported_together(tmp_path):
    write(tmp_path)
    scene = tmp_path / "art" / "scene.png"
    scene.write_bytes(scene.read_bytes()[:5000])
    Image.new("1", (6000, 6000)).save(tmp_path / "art" / "flag.png")
    assert sorted(errors(tmp_path)) == [("bad-picture", "scenario.yaml", 14), ("bad-picture", "scenario.yaml", 24)]


@pytest.mark.parametrize("name", ["../outside.png", "art/../../outside.png", "/outside.png", "C:\\outside.png", "link.png"])
def test_a_path_may_not_leave_the_folder(tmp_path, name):
    folder = write(tmp_path / "world", world=WORLD.replace("art/scene.png", name))
    Image.new("RGB", (4, 3)).save(tmp_path / "outside.png")
    (folder / "link.png").symlink_to(tmp_path / "outside.png")
    (fault,) = examine(folder).faults
    assert "outside the scenario's folder" in fault.message and fault.place.line == 24


def test_a_scenario_given_as_text_reads_no_files(tmp_path, monkeypatch):
    monkeypatch.chdir(write(tmp_path))
    assert {fault.key for fault in examine_text(WORLD, "scenario.yaml").faults} == {"bad-attachment"}


def test_borders_and_pictures_travel_in_packs_and_saves(tmp_path):
    scenario = load(write(tmp_path / "world")).scenario
    packed = pack_world(str(tmp_path / "world"), tmp_path / "two.article4world")
    assert packed.files == ("art/flag.png", "art/scene.png", "borders.geojson", "scenario.yaml")
    saved = GameStart(Setup(str(tmp_path / "world"))).scenario_text.decode()
    assert load(packed.file).scenario == scenario == load_text(saved).scenario
    assert scenes.picture(scenario.bookmarks["start"].scene).get_size() == (800, 500)
    assert shapes.flag(scenario.states["DDR"].flag.as_svg(), 30).get_at((20, 15))[:3] == pytest.approx((200, 0, 0), abs=3)


def test_a_photograph_is_turned_upright_and_reduced(tmp_path):
    write(tmp_path, world=WORLD.replace("scene.png", "photo.JPG"))
    exif, out = Image.Exif(), io.BytesIO()
    exif[0x0112] = 6  # taken with the camera on its side
    Image.new("CMYK", (2560, 1920)).save(out, "JPEG", exif=exif)
    (tmp_path / "art" / "photo.JPG").write_bytes(out.getvalue())
    assert scenes.picture(load(tmp_path).scenario.bookmarks["start"].scene).get_size() == (960, 1280)


def test_more_than_a_save_can_hold_is_refused(tmp_path, monkeypatch):
    monkeypatch.setattr("sim.scenario.validation.check_borders.MAX_EMBEDDED", 100_000)
    assert errors(write(tmp_path)) == [("too-large", "scenario.yaml", 19)]
