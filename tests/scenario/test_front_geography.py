"""A war that names no places has distinct real towns, from a border or coast inland."""

import json
from datetime import date
from functools import cache
from itertools import combinations, product

import numpy as np
import pytest
import shapely

from sim.authoring.checks.check import report_text
from sim.narration.theatres import place_name, place_names
from sim.rules.vocab import theatre
from sim.rules.world.buffer import empty_setting
from sim.rules.world.parameters import SETTING
from sim.rules.world.rng_keys import hash_id
from sim.scenario.geography.atlas import shipped_atlas
from sim.scenario.geography.base_sites import base_site, towns
from sim.scenario.geography.border_cutting import cut
from sim.scenario.geography.land_claims import LandClaims
from sim.scenario.load import examine_text, load_text
from sim.scenario.models.battlefields import sites_of
from sim.scenario.models.crises import CrisisEffect
from sim.scenario.models.fronts import Country, km_between
from sim.scenario.tables.grounds import fill_grounds
from sim.scenario.validation.sizes import sizes
from sim.utils.language.translation import names_in

pytestmark = pytest.mark.extended

CODES = ("POL", "LTU", "LVA", "EST", "FIN", "ROU", "JPN", "MNG", "IND", "PAK", "SYR", "ISR")
NEIGHBOURS = "states: " + json.dumps({code: {"opinion": 0.2} for code in CODES})
MAPPED = {
    "real": ("real-timeline",),
    "neighbours": ("real-timeline", NEIGHBOURS),
    "union": ("preserved-ussr",),
    "siberia": ("siberia",),
}
WORLDS = MAPPED | {name: (name,) for name in ("tutorial", "ecowas", "nato")}
WAR = "events: {war: {at: 2001-02-01, crisis: {kind: aggression, target: VAL, by: FOY, places: {%s}}}}"
CIRCLE = WAR % "tail: {kind: town, behind: a}, a: {kind: town, behind: b}, b: {kind: town, behind: a}"


def text_of(parent, lines=""):
    return f"format: 7\nextends: {parent}\n{lines}\n"


@cache
def loaded(*parts):
    examined = examine_text(text_of(*parts), "mine.yaml")
    assert examined.loaded, examined.faults
    return examined.loaded


def setting_of(world):
    setting = empty_setting(SETTING, sizes(world.scenario, world.script))[1]
    fill_grounds(setting, world.scenario, world.names, world.script.grounds)
    return setting


def invasion(world, target, by, **keys):
    return sites_of(world.scenario, CrisisEffect(kind="aggression", target=target, by=by, **keys))


@pytest.mark.parametrize("name", WORLDS)
def test_every_pair_of_states_has_a_well_formed_front(name):
    world = loaded(*WORLDS[name])
    setting, called = setting_of(world), place_names(world.scenario)
    for (row, target), (column, enemy) in product(enumerate(world.scenario.states), repeat=2):
        ground = setting.fronts["ground"][row, column]
        places = setting.ground_places[ground][setting.ground_places["worth"][ground] > 0]
        points, pair = [*zip(places["longitude"], places["latitude"], strict=True)], (enemy, target)
        assert points == [site.at for site in invasion(world, target, enemy)], pair
        assert all(km_between(*two) >= 5 for two in combinations(points, 2)), pair
        assert (places["km"] >= 1).all() and (places["km"] <= 450).all() and (places["status"] == -1).all(), pair
        assert [use for use in places["use"] if use] == [theatre.LANDING] and places["worth"].sum() == pytest.approx(1), pair
        assert (places["behind"] < np.arange(len(places))).all(), pair
        worths = np.bincount(np.cumsum(places["behind"] < 0) - 1, places["worth"] * places["wanted"])
        assert len(worths) <= 2 and (worths[0] > worths[1:]).all(), pair
        assert not setting.ground_places["km"][ground + 1 : ground + theatre.LAYOUTS].any(), pair
        for number in places["number"] if name in MAPPED else ():
            assert not place_name(called, int(number), "ru", names_in("ru"))[0].isascii(), called[number]


@pytest.mark.parametrize("name", ["neighbours", "union", "siberia"])
def test_every_border_has_axes_that_begin_at_it_and_stay_in_the_country(name):
    scenario = loaded(*MAPPED[name]).scenario
    atlas = cut(scenario.map.regions).atlas if scenario.map.regions else shipped_atlas()
    owners = LandClaims(scenario.map, atlas).on(date(2013, 1, 1).toordinal())[0]
    rings = [shapely.Polygon(atlas.lines.points[atlas.rings.line(ring)]) for ring in range(len(atlas.rings))]
    lands = {
        state: [ring for ring, piece in zip(rings, atlas.ring_piece, strict=True) if owners[piece] == state]
        for state in scenario.states
    }

    def km_to(state, at):
        return min(km_between(*line.coords) for line in shapely.shortest_line(shapely.Point(at), lands[state]))

    wrong = []
    for target, state in scenario.states.items():
        country = Country(scenario.states, target)
        neighbours = {id for id, other in scenario.states.items() if id in state.neighbours or target in other.neighbours}
        assert neighbours <= state.approaches.keys(), target
        for side, axes in country.approaches.items() if lands[target] else ():
            for axis in axes:
                points = np.array([country.towns[town].at for town in axis.towns])
                if side in neighbours and lands[side] and not abs(km_to(side, points[0]) - axis.km) <= 35:
                    wrong.append((side, axis, km_to(side, points[0])))
                if axis.km > 130 or max(km_to(target, at) for at in (*points, *(points[1:] + points[:-1]) / 2)) > 15:
                    wrong.append((side, axis))
    assert not wrong


@pytest.mark.parametrize(
    ("enemy", "target", "names"),
    [
        ("AFG", "TJK", "Panj Kurgan-Tyube Dushanbe Farkhor Kulob"), ("GEO", "RUS", "Vladikavkaz"), ("RUS", "KGZ", "Kant"),
        ("USA", "RUS", "Ust-Luga"), ("TUR", "RUS", "Novorossiysk"), ("IRN", "RUS", "Derbent"), ("DEU", "BLR", "Brest"),
        ("UKR", "KAZ", "Petropavl"), ("RUS", "ARM", "Alaverdi"),
    ],
)  # fmt: skip
def test_an_invader_comes_from_its_own_side(enemy, target, names):
    assert " ".join(site.name["en"] for site in invasion(loaded("real-timeline"), target, enemy)).startswith(names)


def test_a_group_comes_from_its_base_or_else_from_its_sponsor():
    world = loaded("real-timeline", "actors: {A: {name: A, men: 9, base: CHN, sponsor: UZB}, B: {name: B, men: 9, sponsor: UZB}}")
    assert [invasion(world, "TJK", group)[0].name["en"] for group in "AB"] == ["Murghab", "Tursunzoda"]


def test_only_a_fight_for_land_has_links():
    assert {(site.behind, site.km) for site in invasion(loaded("real-timeline"), "TJK", "AFG", aim="raid")} == {(-1, 0)}


@pytest.mark.parametrize(("year", "capitals"), [(1995, 0), (2015, 1)])
def test_astana_is_no_capital_before_the_government_moves_there(year, capitals):
    world = loaded("real-timeline", f"events: {{war: {{at: {year}-05-01, crisis: {{kind: aggression, target: KAZ, by: RUS}}}}}}")
    row = world.script.grounds.index(world.scenario.events["war"].crisis)
    assert (setting_of(world).ground_places["kind"][row] == theatre.CAPITAL).sum() == capitals


def test_a_state_without_towns_is_fought_for_at_its_capital():
    (site,) = invasion(loaded("tutorial", "remove: [states.COS.towns]"), "COS", "BRE")
    assert site.kind == "capital" and site.landing and 1 < site.km <= 150


def test_a_variant_may_remove_a_town_of_an_inherited_axis():
    parts = "real-timeline", "remove: [states.BLR.towns.vitebsk]"
    assert [site.name["en"] for site in invasion(loaded(*parts), "BLR", "RUS") if site.behind < 0] == ["Orsha", "Lepel"]
    assert not report_text(text_of(*parts), "mine.yaml").findings


def test_the_places_of_a_war_in_an_old_save_keep_their_names():
    called = place_names(loaded("real-timeline").scenario, "TJK")
    assert all("Panj" in called[hash_id(f"panj-{kind}")]["en"] for kind in ("road", "pass", "bridge", "town", "city"))


def test_written_links_have_their_length_and_a_circle_is_opened():
    line = WAR % "a: {kind: town, at: [26, 60]}, b: {kind: town, at: [26, 61], behind: a}, c: {kind: town, behind: b, km: 7}"
    for lines, links in ((line, [(-1, 0), (0, 111), (1, 7)]), (CIRCLE, [(1, 0), (-1, 0), (1, 0)])):
        scenario = loaded("tutorial", lines).scenario
        assert [(site.behind, site.km) for site in sites_of(scenario, scenario.events["war"].crisis)] == links


def test_a_base_stands_at_the_town_in_its_name_unless_that_is_abroad():
    base = "{name: %s, host: ARM, holder: RUS, since: 2000-01-01, personnel: 9%s}"
    lines = (
        f"bases: {{a: {base % ('Yerevan and Gyumri', '')}, b: {base % ('Osh', '')}, c: {base % ('Gyumri', ', at: [45, 40]')}}}"
    )
    scenario = loaded("real-timeline", lines).scenario
    assert [base_site(scenario, name) for name in "abc"] == [towns()["Gyumri"], scenario.states["ARM"].capital.at, (45, 40)]


@pytest.mark.parametrize(
    ("lines", "cause", "remedy"),
    [
        (CIRCLE, "a is behind b, which is behind a", "remove `behind`"),
        (CIRCLE.replace("crisis:", "do: [{crisis:")[:-2] + "}]}}", "a is behind b", "remove `behind`"),
        (WAR % "a: {kind: town, km: -1}", "km", "0"),
        ("states: {VAL: {towns: {rivermouth: {terrain: ruged}}}}", "terrain", "rugged"),
        ("states: {VAL: {approaches: {BRE: [{km: 0, via: [capital]}]}}}", "km", "1"),
        ("states: {VAL: {approaches: {BRE: [{km: 5, via: [rivermoth]}]}}}", "has no town", "rivermouth"),
        ("states: {VAL: {approaches: {Sea: [{km: 5, via: [capital]}]}}}", "another state", "sea"),
        ("states: {VAL: {approaches: {BRE: [{km: 5, via: [capital, the-valleys]}]}}}", "ends at the capital", "from the border"),
        ("states: {VAL: {approaches: {BRE: [{km: 5, via: [the-valleys, the-valleys]}]}}}", "earlier town", "remove"),
        ("states: {VAL: {approaches: {BRE: [&a {km: 5, via: [capital]}, *a, *a]}}}", "two axes", "remove"),
    ],
)
def test_a_mistake_gets_one_message_with_its_line_cause_and_remedy(lines, cause, remedy):
    (fault,) = (finding.fault for finding in report_text(text_of("tutorial", lines), "mine.yaml").findings)
    assert fault.place.line == 3 and cause in fault.message and remedy in (fault.suggestion or fault.message)


def test_an_older_variant_keeps_its_own_places_in_a_war_whose_places_are_now_written_out():
    text = "format: 6\nextends: ukraine-intervention\nevents:\n  kursk_2024: {crisis: {places: {lgov: {kind: town}}}}\n"
    events = load_text(text).scenario.events
    assert [*events["kursk_2024"].crisis.places] == ["lgov"] and len(events["invasion_2022"].crisis.places) == theatre.PLACES
