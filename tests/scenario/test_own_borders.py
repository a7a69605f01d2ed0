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
from sim.scenario.geography.feature_matching import StateMatcher
from sim.scenario.geography.outline_shapes import land_of
from sim.scenario.load import examine, examine_text, load, load_text
from sim.scenario.reader import pictures
from sim.scenario.reader.geojson import Feature

pytestmark = pytest.mark.extended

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
NAMES_THE_MAP = "map: {borders: borders.geojson}\n"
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
        (feature([[6, 49], [7, 50], [8, 51]], id="LINE"), "bad-border", "enclose no area"),
        (feature(box(-40, 30, -39, 31), id="SEA"), "bad-border", "encloses no land"),
        (feature(box(1e6, 6e6, 2e6, 7e6), id="METRES"), "bad-border", "WGS 84"),
        (feature(box(6, 49, 7, 50), id="W", name="West\0"), "bad-border", "U+0000"),
        (feature(box(6, 49, 7, 50)), "bad-border", "no id"),
        (feature(box(6, 49, 7, 50), id="DDR"), "bad-border", "already used in line 2"),
        (feature(box(6, 49, 7, 50), id="W", within="DEUT"), "unknown-land", "DEU"),
        (feature(box(6, 49, 7, 50), id="W", owner=3), "wrong-type", "owner"),
        (feature(box(6, 49, 7, 50), name="Gaul", within="DEU"), "bad-border", "no id"),
        ({"properties": {"id": "L"}, "geometry": {"type": "LineString"}}, "bad-border", "LineString"),
    ],
)
def test_a_bad_feature_is_reported_at_its_line(tmp_path, second, key, words):
    assert errors(write(tmp_path, EAST, second)) == [(key, "borders.geojson", 3)]
    assert words in examine(tmp_path).faults[0].render()


def test_outlines_are_repaired_with_a_warning_only_where_the_repair_is_a_guess(tmp_path):
    inlet = [[16, 51], [20, 51], [20, 53], [18.00002, 53], [18.00002, 52], [18.00001, 52], [18.00001, 53], [16, 53]]
    write(tmp_path, feature(inlet, id="DDR"), feature([[6, 49], [9, 52], [9, 49], [6, 52]], id="BOW", within="DEU"))
    (warning,) = examine(tmp_path).faults
    assert "self-intersection at 7.5 50.5" in warning.message and warning.place.line == 3
    assert owners_at(tmp_path, POZNAN, BONN, (8.8, 50.5)) == ["DDR", "BOW", "BOW"]


@pytest.mark.parametrize(("west", "east"), [(170, -160), (-160, 170), (170, 200), (-190, -160)])
def test_an_outline_crosses_the_180th_meridian_the_short_way(tmp_path, west, east):
    write(tmp_path, feature(box(west, 60, east, 71), id="DDR"))
    assert owners_at(tmp_path, (172, 67), (184, 67), (-163, 65.3), (-105, 63)) == ["DDR", "DDR", "DDR", "CAN"]


COARSE_EAST = [[11, 50.4], [12.3, 50.4], [14.8, 51.1], [14.5, 52.5], [14, 52.9], [14.1, 53.6], [13, 54.2], [11, 53.8]]
BALTIC_COAST, RUEGEN, ODER, KIEL = (11.8, 54.08), (13.4, 54.42), (14.25, 53.3), (10.0, 54.25)


@pytest.mark.parametrize("properties", [{"id": "DDR", "within": "DEU"}, {"NAME": "East Germany"}])
def test_a_coarse_outline_takes_the_strips_along_its_coast_and_border_but_not_its_hole(tmp_path, properties):
    east = feature(COARSE_EAST, **properties)
    east["geometry"]["coordinates"].append(box(13.1, 52.4, 13.35, 52.6))
    assert owners_at(write(tmp_path, east), BALTIC_COAST, RUEGEN, ODER, KIEL, (13.2, 52.5)) == ["DDR"] * 3 + ["DEU"] * 2


@pytest.mark.parametrize(
    "properties",
    [{"NAME": "EAST GERMANY", "id": 7}, {"cntry_name": "German Democratic Republic"}, {"ISO_A3": "-99", "ADM0_A3": "DDR"},
     {"gwcode": 265.0}, {"NAME": "Saxony", "SUBJECTO": "GDR"}],
)  # fmt: skip
def test_a_published_feature_is_matched_by_name_or_code_and_the_rest_get_one_note(tmp_path, properties):
    others = feature(box(0, 45, 4, 48), NAME="Gaul"), feature(box(20, 0, 21, 1), NAME=None), {"geometry": None}
    loaded = load(write(tmp_path, feature(COARSE_EAST, **properties), *others))
    assert loaded.written.notes == ("map.borders: 1 of 3 features are used; land goes to DDR; skipped: Gaul",)
    assert not loaded.warnings and owners_at(tmp_path, BERLIN, BONN, (2, 47)) == ["DDR", "DEU", "FRA"]


@pytest.mark.parametrize("naming", [{"id": "DDR"}, {"NAME": "East Germany"}, {"id": 7, "ADM0_A3": "DDR"}], ids=str)
@pytest.mark.parametrize(
    "column",
    [{"owner": 3}, {"OWNER": "Land Registry"}, {"owner": "admin"}, {"owner": {"uid": 1}}, {"within": True}, {"within": "yes"},
     {"within": [4, 5]}, {"name": 17, "NAME_EN": "East Germany"}, {"ID": 12, "within": "DEU"}],
    ids=str,
)  # fmt: skip
def test_columns_of_other_programs_do_not_stop_a_feature_that_names_its_state(tmp_path, naming, column):
    assert owners_at(write(tmp_path, feature(COARSE_EAST, **naming, **column)), BERLIN, BONN) == ["DDR", "DEU"]
    assert not load(tmp_path).warnings


def test_a_foreign_column_is_ignored_throughout_a_published_map_of_inherited_states(tmp_path):
    features = feature(COARSE_EAST, NAME="East Germany", within="no"), feature(box(0, 45, 4, 48), NAME="Gaul", within="no")
    write(tmp_path, *features, world="format: 3\nid: mod\ntitle: Mod\nextends: base.yaml\n" + NAMES_THE_MAP)
    (tmp_path / "base.yaml").write_text(WORLD.replace(NAMES_THE_MAP, ""))
    assert owners_at(tmp_path, BERLIN, (2, 47)) == ["DDR", "FRA"]


@pytest.mark.parametrize("column", [{"within": "DEUT"}, {"within": "Germany"}, {"owner": "pol"}], ids=str)
def test_an_ignored_value_that_may_be_a_mistyped_id_gets_a_warning(tmp_path, column):
    (warning,) = load(write(tmp_path, feature(COARSE_EAST, id="DDR", **column))).warnings
    assert (warning.key, warning.place.line) == ("foreign-column", 2)


def test_the_owner_of_a_piece_may_be_a_new_country(tmp_path):
    loaded = load(write(tmp_path, EAST, feature(box(2, 46, 4, 48), id="FRA", owner="GAUL")))
    assert loaded.scenario.map.borders["FRA"].owner == "GAUL" and not loaded.warnings


def coarse(piece, **properties):
    """A country as a small-scale map would show it, spilling over its borders and straits."""
    shape = land_of(atlas().place(piece)).buffer(0.1).simplify(0.12)
    return {"properties": properties, "geometry": shape.__geo_interface__}


def test_whole_countries_of_a_published_map_keep_their_ids_and_take_no_slivers(tmp_path):
    entry = load(write(tmp_path, *(coarse(piece, NAME="East Germany") for piece in ("CZE", "SVK", "TUR")))).scenario.map
    assert entry.shown_as == {"DDR": ["CZE", "SVK", "TUR"]} and not entry.borders


def test_a_mod_matches_a_published_map_to_inherited_states_and_can_draw_over_it(tmp_path):
    city = feature(box(13, 52.2, 13.8, 52.8), id="CITY", within="DEU")
    write(
        tmp_path,
        feature(COARSE_EAST, NAME="GDR"),
        city,
        world="format: 3\nid: mod\ntitle: Mod\nextends: base.yaml\n" + NAMES_THE_MAP,
    )
    (tmp_path / "base.yaml").write_text(WORLD.replace(NAMES_THE_MAP, ""))
    assert owners_at(tmp_path, BERLIN, BALTIC_COAST, BONN) == ["CITY", "DDR", "DEU"]
    packed = pack_world(str(tmp_path), tmp_path / "mod.article4world")
    saved = GameStart(Setup(str(tmp_path))).scenario_text.decode()
    assert load(packed.file).scenario.map == load(tmp_path).scenario.map == load_text(saved).scenario.map


def test_a_former_name_goes_to_the_former_state():
    matcher = StateMatcher({"RUS": ("Russia",), "SUN": ("Soviet Union",)})
    features = (Feature(None, (("name", name),), "", None) for name in ("USSR", "Russian Federation", "Belarus"))
    assert list(map(matcher.state_of, features)) == ["SUN", "RUS", None]


@pytest.mark.parametrize(
    ("one", "words"),
    [
        (feature(COARSE_EAST, NAME="Gaul"), "the file has Gaul"),
        (feature(COARSE_EAST, NAME="GDR"), "repeated-outline"),
        (feature(box(1e6, 6e6, 2e6, 7e6), NAME="GDR"), "WGS 84"),
        ({"properties": {"NAME": "GDR"}, "geometry": {"type": "LineString"}}, "no polygons"),
    ],
)
def test_an_unsuitable_published_map_gets_one_message(tmp_path, one, words):
    (fault,) = examine(write(tmp_path, one, one)).faults
    assert words in fault.render()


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
