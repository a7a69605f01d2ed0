"""What a short start says at one moment agrees with what it says at the others."""

import re

import pytest
from gui.scene import assert_readable, blank_maps, prompts, seated  # noqa: F401

from sim.game import Table
from sim.game.review.calendar_review import CalendarReview
from sim.game.review.crisis_account import account_of
from sim.game.session import Game
from sim.game.view.appeals import Appeals
from sim.gui.kit.painter import CUT
from sim.gui.screens.flow.ending_briefs import calendar_brief
from sim.gui.screens.flow.featured_starts import featured_starts, start_in, tutorial_start
from sim.gui.screens.play.news import account_news
from sim.gui.settings import Settings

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


@pytest.mark.parametrize("seed", [1, 2, 4, 5])
@pytest.mark.parametrize("start", featured_starts(), ids=lambda one: one.world.id)
def test_the_account_adds_up_and_the_ending_names_what_stays_lost(start, seed):
    game = Table.start(start.world.id, start.state, start.bookmark, seed).play_out(lambda _: "pass").game
    account, review = account_of(game, start.state), CalendarReview(game, start.state)
    security = account_news(Appeals(game, start.state), account, 0.0).readings[0]
    assert sum(map(int, re.findall(r"\d+", f"{security.result} {security.detail}"))) == 100
    text = calendar_brief(game, review, Settings()).text
    lost = [place.name for place, fate in zip(account.seen.places, account.fates, strict=True) if fate == "lost"]
    listed = " and ".join(filter(None, (", ".join(lost[:-1]), *lost[-1:])))
    assert (f"keep {listed}." if lost else "stays lost") in text and "fallen short" not in text
    assert "No ally sent" not in text or not any(ally.has_sent for ally in review.allies)


@pytest.mark.parametrize("start", [tutorial_start(), *featured_starts()], ids=lambda one: one.world.id)
def test_an_aim_names_lives_only_where_they_count(start):
    game = Game.start(start.world.id, 1, {start.state: "person"}, bookmark=start.bookmark)
    halving = game.setting.parameters["security_dead"][0] * game.space.world.states["population"][game.names.state(start.state)]
    points_per_thousand_dead = 100 * 1000 / (1000 + halving)
    assert ("life" in str(start.mark.seats[start.state].aims["security"].text)) == (points_per_thousand_dead >= 4)


@pytest.mark.parametrize("language", ["en", "ru"])
def test_an_ending_has_room_for_a_whole_province(language):
    stage, screen = seated(Game.start("russia-2021", 6, {"RUS": "person"}, bookmark="last-free-brigade"), language=language)
    list(prompts(stage, screen, lambda _: None))
    stage.app.top.wait()
    stage.step()
    assert not [note.text for note in stage.ui.notes if note.state == CUT]
    assert stage.has("Veydelevka" if language == "en" else "Вейделевка")
    stage.app.close()
