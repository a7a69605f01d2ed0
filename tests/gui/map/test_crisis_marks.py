"""A crisis is marked in the country where it is: in every shipped world, however many there are at once."""

from datetime import date, timedelta

import numpy as np
import pytest
from project.gate.cases import MULTI_FILE_SCENARIOS

from sim.game.core.snapshot import Snapshot
from sim.game.session import Game
from sim.gui.map.adapter import FIGHTS, border_between, crisis_location, marks, scene_of_the_fight, with_places
from sim.gui.map.marker_anchors import far, land_at, owned, spot_in
from sim.gui.map.modes import ModeResult
from sim.gui.map.territory import Territory
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.vocab.theatre import STATUSES
from sim.scenario.geography.base_sites import towns

pytestmark = pytest.mark.extended

NOTHING = ModeResult({}, (), {})


def capitals_of(game: Game) -> dict:
    """The capitals by state, as the screen has them."""
    entries = game.scenario.states.items()
    return {code: ("", (entry.capital.longitude, entry.capital.latitude)) for code, entry in entries}


def crises_of(game: Game) -> tuple:
    """The marks of today's crises, as the screen has them."""
    territory = Territory(game.scenario.map, game.names.states)
    return marks(game.snapshot, territory, NOTHING, capitals_of(game), placed=with_places(game.scenario)).crises


@pytest.mark.parametrize("world", MULTI_FILE_SCENARIOS)
def test_marks_of_many_crises_stand_in_the_land_of_the_state_in_trouble(world):
    """Four at once in every state, two of them fights with a neighbour: as crowded as it gets."""
    game = Game.start(world, 1, {})
    territory, capitals = Territory(game.scenario.map, game.names.states), capitals_of(game)
    owners = territory.on(game.day)[0]
    for place, state in enumerate(game.names.states):
        if state not in owners:
            continue
        space, count = game.space.fork(), len(game.names.states)
        crises = space.world.crises
        crises["stage"] = 0
        for row, kind in enumerate((kinds.UNREST, kinds.BORDER_CLASH, kinds.AGGRESSION, kinds.DISASTER)):
            crises["serial"][row], crises["stage"][row], crises["target"][row] = row + 1, kinds.CRISIS_OPEN, place
            crises["event"][row], crises["treaty_territory"][row], crises["kind"][row] = -1, 1, kind
            crises["aggressor"][row] = (place + row) % count if row in (1, 2) else -1
        found = [one.at for one in marks(Snapshot(space, game.names), territory, NOTHING, capitals).crises]
        assert owned(owners, state, np.array(found), territory.regions).all(), (state, found)
        assert len(set(found)) == 4, "each has a place of its own"


@pytest.mark.parametrize(
    ("day", "event", "land"),
    [
        ("1994-03-01", "karabakh_1992_94", "AZE"),
        ("2008-08-10", "georgia_war_2008", "GEO"),
        ("2010-06-12", "kyrgyz_june_2010", "KGZ"),
        ("2020-10-05", "karabakh_2020", "AZE"),
        ("2021-05-14", "syunik_2021", "ARM"),
        ("2022-01-06", "kazakhstan_2022", "KAZ"),
        ("2022-02-25", "ukraine_2022", "UKR"),
        ("2022-09-14", "armenia_sept_2022", "ARM"),
        ("2024-08-20", "kursk_2024", "RUS"),
    ],
)
def test_the_crises_of_the_record_are_where_they_were(day, event, land):
    game = Game.start("real-timeline", 2 if event == "georgia_war_2008" else 1, {})
    game.advance(date.fromisoformat(day), answers=False)
    territory = Territory(game.scenario.map, game.names.states)
    crises = game.snapshot.world.crises
    serials = crises["serial"][(crises["event"] == game.names.event(event)) & (crises["stage"] == kinds.CRISIS_OPEN)]
    assert len(serials), "choose a seed under which it comes about"
    found = {one.id: one.at for one in crises_of(game)}
    assert land_at(territory.on(game.day)[0], found[str(int(serials[0]))]) == land


@pytest.mark.parametrize(
    ("world", "day", "event", "town", "within"),
    [
        ("real-timeline", "2022-01-05", "kazakhstan_2022", (76.9, 43.2), 0.5),  # Almaty, a thousand km from the capital
        ("real-timeline", "2023-06-24", "wagner_2023", (39.2, 51.7), 0.5),  # Voronezh
        ("nato", "2016-07-16", "ankara-2016", (32.9, 39.9), 1.5),  # parliament and palace
    ],
)
def test_a_crisis_is_marked_at_the_places_that_its_author_has_named(world, day, event, town, within):
    game = Game.start(world, 1, {})
    game.advance(date.fromisoformat(day), answers=False)
    title = game.names.text("events", game.names.event(event))
    (at,) = (one.at for one in crises_of(game) if one.title == title)
    assert far(np.array([at]), town)[0] < within


@pytest.mark.parametrize(
    ("statuses", "place"), [("contested contested held", 1), ("held held contested", 2), ("lost held held", 0), ("held " * 3, 1)]
)
def test_the_mark_is_where_most_is_being_fought_for_else_where_most_is_lost_else_where_most_is_at_stake(statuses, place):
    places = Game.start("tutorial").space.fork().world.theatre_places[0]
    assert scene_of_the_fight(places) is None
    places["worth"][:3], places["longitude"][:3], places["latitude"][:3] = (0.3, 0.5, 0.2), (0, 1, 2), 40
    places["status"][:3] = [STATUSES.index(status) for status in statuses.split()]
    assert scene_of_the_fight(places) == (place, 40)


def test_a_drawn_fight_is_marked_at_the_border_with_its_enemy():
    """Not at its places: the nearest town that a world has may be far from that border."""
    game, seen = Game.start("real-timeline", 1, {}, crises="drawn"), set()
    territory, states = Territory(game.scenario.map, game.names.states), game.names.states
    for days in range(0, 11_000, 60):
        game.advance(date(1992, 6, 1) + timedelta(days), answers=False)
        rows = game.snapshot.world.crises
        for row in rows[(rows["stage"] == kinds.CRISIS_OPEN) & np.isin(rows["kind"], FIGHTS) & (rows["aggressor"] >= 0)]:
            pair = states[row["target"]], states[row["aggressor"]]
            if row["theatre"] >= 0 and game.snapshot.world.theatres["is_front"][row["theatre"]]:
                continue  # a front is marked where it stands
            if row["event"] < 0 and pair not in seen and (border := border_between(territory.on(game.day)[0], *pair)):
                seen.add(pair)
                (at,) = (one.at for one in crises_of(game) if one.id == str(row["serial"]))
                assert far(np.array([at]), border)[0] < 1.5, pair
    assert len(seen) >= 3, "choose a seed with more fights"


def test_a_drawn_rising_is_marked_in_the_region_where_it_is_fought():
    game = Game.start("real-timeline", 1, {}, crises="drawn")
    seen = set()
    for days in range(0, 11_000, 60):
        game.advance(date(1992, 6, 1) + timedelta(days), answers=False)
        world = game.snapshot.world
        rows = world.crises[(world.crises["stage"] == kinds.CRISIS_OPEN) & (world.crises["kind"] == kinds.INSURGENCY)]
        for row in rows[(rows["event"] < 0) & (rows["theatre"] >= 0)]:
            (at,) = (one.at for one in crises_of(game) if one.id == str(row["serial"]))
            assert far(np.array([at]), scene_of_the_fight(world.theatre_places[row["theatre"]]))[0] < 1.5
            seen.add(int(row["target"]))
    assert len(seen) >= 3, "choose a seed with more risings"


def test_troops_fly_to_where_their_crisis_is_marked():
    game = Game.start("real-timeline", 2, {})
    game.advance(date(2022, 1, 8), answers=False)
    territory = Territory(game.scenario.map, game.names.states)
    found = marks(game.snapshot, territory, NOTHING, capitals_of(game), placed=with_places(game.scenario))
    assert {one.goal for one in found.deployments} == {one.at for one in found.crises if "Kazakhstan" in one.title}
    assert found.deployments, "choose a seed under which troops are on their way"
    assert "plane" in {one.icon for one in found.deployments} <= {"plane", "truck"}
    game.space.world.contingents["arrives"] = NEVER  # pledged, but not dispatched
    assert marks(game.snapshot, territory, NOTHING, capitals_of(game), placed=with_places(game.scenario)).deployments


def test_a_place_that_only_a_neighbour_has_is_not_believed_at_home():
    owners = Territory(Game.start("real-timeline").scenario.map, ("KGZ", "UZB")).on(date(2001, 1, 1).toordinal())[0]
    bishkek = (74.59, 42.87)
    assert crisis_location(owners, "Bombs in the neighbourhood of Tashkent", "KGZ", "", bishkek, True) == ("KGZ", bishkek)
    assert crisis_location(owners, "Osh burns", "KGZ", "", bishkek, True) == ("KGZ", towns()["Osh"])


def test_a_wanted_place_is_kept_where_it_is_free():
    owners = Territory(Game.start("real-timeline").scenario.map, ("KGZ",)).on(date(2001, 1, 1).toordinal())[0]
    valley = towns()["Suusamyr"]
    assert spot_in(owners, "KGZ", valley) == valley
    other = spot_in(owners, "KGZ", valley, (valley,))
    assert other != valley and far(np.array([other]), valley)[0] < 2.0
    assert spot_in(owners, "nobody", valley) == valley
