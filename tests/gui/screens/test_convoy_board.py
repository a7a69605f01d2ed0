"""Siberia's convoys for a player: the board and the map in the window, and the moves of a program."""

from datetime import date
from itertools import pairwise

import numpy as np
import pytest
from gui.stage import Stage

from sim.game.session import Game
from sim.game.storage.saves import load, save
from sim.game.turns.table import IllegalMove, Table
from sim.game.view.convoys import Convoys
from sim.gui.map.arcs import course_on
from sim.gui.map.atlas import atlas
from sim.gui.map.framing import framing_of
from sim.gui.map.marker_anchors import owned
from sim.gui.map.marker_data import Deployment, Marks
from sim.gui.map.projected_atlas import rings_of
from sim.gui.map.projections import place_on, projection, unwrapped
from sim.gui.map.sea_lanes import by_sea, course_of, with_sea_lanes
from sim.gui.screens.flow.game_screen import GameScreen
from sim.scenario.load import load as load_scenario

pytestmark = pytest.mark.extended

PORT = 0.8
"""Degrees around a port or canal within which a course may touch land."""


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def siberia(seat: str = "SIB", *overrides: str) -> Game:
    return Game.start("siberia", 1, {seat: "person"}, overrides=overrides)


@pytest.mark.release
def test_a_program_assigns_convoys_and_a_save_replays_it(tmp_path):
    table = Table.start("siberia", "SIB", "an-ocean-away", 1)
    assert "Oil for Cuba: months until empty: 10" in table.question.move("assign:cuba-oil:1").text
    table.play("assign:cuba-oil:1")
    table.play("reserve:2")
    convoys = table.question.facts["convoys"]
    assert (convoys["reserved"], convoys["idle"], convoys["lines"][1]["assigned"]) == (2, 0, 1)
    assert "Oil for Cuba: 1 assigned, 1 sailing, 2 promised" in table.question.text
    with pytest.raises(IllegalMove):
        table.play("assign:cuba-oil:2")
    while table.question.day < date(2010, 3, 1):
        table.play("pass")
    loaded = load(save(table.game, tmp_path / "game"))
    assert Convoys(loaded, "SIB").fleet() == Convoys(table.game, "SIB").fleet()


def test_the_board_previews_a_draft_and_gives_its_orders():
    game = siberia()
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 720), reduced_motion=True)
    stage.key("y")
    cuba, dominica = (f"actions.assign.line.{game.names.supplies.index(line)}" for line in ("cuba-oil", "dominican-oil"))
    stage.click("actions.convoys.cuba-oil")
    assert stage.ui.place_of(f"{cuba}.4") is None, "only one convoy is idle"
    assert "Oil convoys: 4 → 5" in stage.note(f"{cuba}.3").text and "Cuba resents the cut" in stage.note(f"{cuba}.1").text
    stage.click(f"{cuba}.1")
    assert Convoys(game, "SIB").fleet().count("cuba-oil") == 2, "a preview changes nothing"
    for id in ("sure.do", "actions.tab.convoys", "actions.convoys.dominican-oil", f"{dominica}.3", "sure.do"):
        stage.click(id)
    assert [*map(Convoys(game, "SIB").fleet().count, ("cuba-oil", "dominican-oil"))] == [1, 3]
    assert "at sea until" in stage.note("actions.convoys.dominican-oil").text


def test_only_the_sender_has_orders_and_only_receivers_see_its_fleet():
    game = siberia("CUB")
    assert Convoys(game, "CUB").fleet().state == "SIB" and not [*Convoys(game, "CUB").choices()]
    assert Convoys(game, "CRI").fleet() is None


def test_the_map_shows_the_detour_and_troops_on_their_route():
    game = siberia("SIB", "flags.canal-closed=true")
    seen, routes = Convoys(game, "SIB"), game.scenario.routes
    marks = with_sea_lanes(Marks(flags=dict.fromkeys(game.names.states, "")), seen)
    assert [(one.title, one.is_open) for one in marks.passages] == [("The Panama Canal: closed", False)]
    assert course_of(routes["horn"], "SIB", "CUB") in {convoy.course for convoy in marks.convoys}
    planned = by_sea(Deployment("0-SIB", "", "", (93.0, 56.0), (-85.8, 11.4), -1.0), seen, "NIC")
    assert (planned.icon, planned.course[:-1]) == ("ship", course_of(routes["pacific"], "SIB", "NIC"))


def test_a_pacific_map_has_all_land_once_and_the_americas_in_the_east():
    kind, held = framing_of(load_scenario("siberia").scenario).kind, atlas()
    assert place_on(kind, (140.0, 49.0))[0] < 0.0 < place_on(kind, (-80.0, 9.0))[0]

    def area(rings):
        lines = (rings.line(number).astype(float) for number in range(len(rings)))
        return sum(abs(np.dot(one[:-1, 0], one[1:, 1]) - np.dot(one[1:, 0], one[:-1, 1])) for one in lines)

    assert area(rings_of(held, kind)) == pytest.approx(area(rings_of(held, projection("natural_earth"))), rel=0.002)


@pytest.mark.release
def test_sea_routes_stay_in_the_water():
    flat, land = projection("equirectangular", middle=180.0, west=0.0), ("land",) * len(atlas().pieces)
    routes = load_scenario("siberia").scenario.routes
    for name, route in routes.items():
        for end in route.to if name != "railway" else ():
            course = course_of(route, route.carrier, end)
            corners = np.column_stack(flat.inverse(*course_on(flat, course).T))
            points = np.concatenate([np.linspace(*leg, 12) for leg in pairwise(corners)])
            ports = np.array([course[0], course[-1], route.passage or course[0]])
            ports[:, 0] %= 360.0
            points = points[np.abs(points[:, None] - ports).max(axis=2).min(axis=1) > PORT]
            points[:, 0] = unwrapped(points[:, 0])
            for point in points:  # one by one, so that only the coasts near it are tested
                assert not owned(land, "land", point[None], ())[0], (name, end, point)
