"""Collective forces as the screen tells them: who is away is not ready at home, and two forces at once are two bars."""

import pytest
from gui.games import stage_on

from sim.game.session import Game
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended


def test_units_of_a_contingent_are_with_the_force_until_it_is_home():
    game = Game.start("tutorial", 2, {})
    seen = False
    while not game.is_over:
        game.advance(game.day + 7, answers=False)
        world, away = game.snapshot.world, game.snapshot.units_away()
        for force in game.snapshot.open_rows("deployments"):
            row = world.deployments[force]
            sent = {s for s in range(len(world.states)) if row["troops"] > 0 and world.contingents["answer"][force, s] == 1}
            theirs = {int(world.units["owner"][unit]) for unit, where in away.items() if where == force}
            assert theirs <= sent
            seen |= bool(theirs) and int(row["stage"]) == kinds.IN_PLACE
        if not len(game.snapshot.open_rows("deployments")):
            assert not away
        if seen and not away:
            return
    raise AssertionError("no force came home")


def test_the_counter_of_units_covers_no_crisis(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    stage = stage_on("2022-01-06", size=(1600, 900), reduced_motion=True)
    stage.app.top.ground.wait()
    stage.step(count=4)
    boxes = {target.id: target.box for target in stage.ui.targets if target.id.startswith(("map.crisis", "map.force"))}
    crises = [box for id, box in boxes.items() if id.startswith("map.crisis")]
    counters = [box for id, box in boxes.items() if id.startswith("map.force")]
    assert len(crises) > 1 and len(counters) > 3
    assert not [1 for one in crises for other in counters if one.common(other).w > 0 and one.common(other).h > 0]
    stage.app.close()
