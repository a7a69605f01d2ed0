"""A crisis that names no places is fought where one would look for it: towards its enemy, and in one part of the country."""

from datetime import date, timedelta
from itertools import combinations

import pytest
from project.gate.cases import MULTI_FILE_SCENARIOS

from sim.game.session import Game
from sim.narration.theatres import place_name, place_names
from sim.rules.vocab import kinds
from sim.scenario.load import load
from sim.scenario.models.battlefields import (
    LAYOUTS,
    REGION,
    SCENE,
    default_sites,
    distance_degrees,
    rising_scene,
    scene_in,
    sites_of,
)
from sim.scenario.models.crises import CrisisEffect


def towns_fought_at(kind: str, target: str, enemy: str | None, *overrides: str) -> list[str]:
    """The town of each place of such a crisis in the real timeline."""
    crisis = CrisisEffect(kind=kind, target=target, aggressor=enemy, intensity=0.5)
    return [site.name["en"].rpartition(" at ")[2] for site in sites_of(load("real-timeline", overrides).scenario, crisis)]


@pytest.mark.parametrize(
    ("target", "enemy", "first"),
    [
        ("RUS", "GEO", "Vladikavkaz"), ("RUS", "UKR", "Sudzha"), ("RUS", "CHN", "Blagoveshchensk"), ("GEO", "RUS", "Tskhinvali"),
        ("KGZ", "TJK", "Batken"), ("KGZ", "UZB", "Osh"), ("TJK", "KGZ", "Isfara"), ("TJK", "AFG", "Panj"),
        ("UZB", "AFG", "Termez"), ("UZB", "KGZ", "Andijan"), ("ARM", "AZE", "Sisian"), ("ARM", "TUR", "Gyumri"),
    ],
)  # fmt: skip
@pytest.mark.parametrize("kind", ["border_clash", "insurgency"])
def test_an_enemy_comes_by_the_town_that_is_nearest_to_him(kind, target, enemy, first):
    assert towns_fought_at(kind, target, enemy)[0] == first


def test_a_rising_begins_at_the_restive_town_else_far_from_the_capital():
    assert towns_fought_at("insurgency", "RUS", None)[0] == "Makhachkala"
    assert towns_fought_at("insurgency", "RUS", None, "states.RUS.towns.makhachkala.restive=false")[0] == "Blagoveshchensk"


def test_unrest_is_in_the_capital_and_the_largest_town_whoever_stirs_it():
    assert set(towns_fought_at("unrest", "RUS", "GEO")) == {"Moscow", "Saint Petersburg"}


@pytest.mark.parametrize("world", MULTI_FILE_SCENARIOS)
def test_the_places_of_a_scene_lie_together(world):
    states = load(world).scenario.states
    for name, state in states.items():
        for scene in {scene_in(states, name, enemy) for enemy in states}:
            for layout in LAYOUTS.values():
                sites = zip(layout, default_sites(name, state, layout, scene), strict=True)
                there = [site.at for feature, site in sites if feature.where == SCENE]
                assert all(distance_degrees(*two) <= 2.1 * REGION for two in combinations(there, 2)), name


@pytest.mark.extended
def test_a_drawn_fight_has_the_places_that_a_scripted_one_would_have():
    game, seen = Game.start("real-timeline", 1, {}, crises="drawn"), set()
    states, called = game.names.states, place_names(game.scenario)
    for days in range(0, 11_000, 30):
        game.advance(date(1992, 6, 1) + timedelta(days), answers=False)
        world = game.snapshot.world
        for row in world.crises[(world.crises["stage"] == kinds.CRISIS_OPEN) & (world.crises["theatre"] >= 0)]:
            if row["event"] < 0:
                enemy = states[row["aggressor"]] if row["aggressor"] >= 0 else None
                what = kinds.CRISIS_KINDS[row["kind"]], states[row["target"]], enemy
                places = world.theatre_places[row["theatre"]]
                fought = [place_name(called, int(one["number"]), "en").rpartition(" at ")[2] for one in places if one["worth"]]
                expected = towns_fought_at(*what)
                if enemy is None and what[0] in ("insurgency", "terror"):
                    state = game.scenario.states[what[1]]
                    sites = default_sites(what[1], state, LAYOUTS[3], rising_scene(state, int(row["opened"])))
                    expected = [site.name["en"].rpartition(" at ")[2] for site in sites]
                assert fought == expected, what
                seen.add(what)
    assert len({what for what in seen if what[2]}) >= 4, "choose a seed with more fights"
