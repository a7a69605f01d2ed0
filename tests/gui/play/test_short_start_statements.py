"""What a short start says at one moment agrees with what it says at the others."""

import pytest
from gui.scene import assert_readable, blank_maps, prompts, seated  # noqa: F401

from sim.game.session import Game
from sim.game.view.appeals import Appeals
from sim.gui.screens.flow.featured_starts import featured_starts, start_in, tutorial_start

pytestmark = pytest.mark.extended


@pytest.mark.parametrize(("ballot", "appeal"), [("vote:yes", ""), ("vote:abstain", "appeal:none")])
@pytest.mark.parametrize("start", [tutorial_start(), *featured_starts()], ids=lambda one: one.world.id)
def test_the_briefing_the_visits_the_votes_and_the_ending_agree(start, ballot, appeal):
    game = Game.start(start.world.id, 1, {start.state: "person"}, bookmark=start.bookmark)
    assert start.safe == start_in(game.scenario, start.bookmark, start.state).safe == game.setting.parameters["calendar_safe"][0]
    stage, screen = seated(game)

    def check(_):
        seats = screen.round.beats[screen.beat].stage.seats
        abstainers = [one.name for one in seats if one.stance and one.stance.label == "Abstains"]
        assert not any(f"follows {name}" in one.reason for one in seats for name in abstainers)

    for prompt in prompts(stage, screen, check):
        tiles = {tile.id: tile.caption for tile in prompt.pages[0].tiles}
        first = next(iter(tiles))
        if first.startswith("visit"):
            fit = f"{round(Appeals(game, start.state).position().brigade.fit, -1):,.0f}"
            assert all(dict(one.figures)["Fit men in your brigade"].startswith(fit) for one in tiles.values())
        elif first.startswith("appeal"):
            assert_readable(stage)
            shown = dict(tiles[first].figures)["Score, as the fight has begun"]
        elif prompt.plans and game.day <= prompt.plans.fight.theatre["opened"] + 1:
            assert prompt.plans.fight.answer == ("unasked" if appeal else "open")
        screen.answer(next(id for id in (ballot, appeal, first) if id in tiles))
    stage.app.top.wait()
    stage.step()
    assert_readable(stage)
    expected = stage.app.top.comparison.steps[-1]
    assert (expected.remark or f"{expected.score:.0f}").startswith(shown)
    stage.app.close()
