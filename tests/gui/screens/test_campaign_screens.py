"""A campaign on screen: its story is told, its motions are named, and its maps show something."""

from datetime import date
from itertools import islice

import pytest
from gui.scene import prompts, seated
from gui.stage import Stage

from sim.game.session import Game
from sim.game.storage.saves import save
from sim.game.turns.questions import CARD, DECISION
from sim.game.turns.schedule import Schedule
from sim.gui.headlines import headlines
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screenshot import ScreenshotRequest, render_screen
from sim.gui.screenshot_games import advance_to
from sim.narration.theatres import SITES, place_name
from sim.rules.vocab import kinds
from sim.rules.world.law import procedure_clause
from sim.scenario.models.battlefields import LAYOUTS, OF_TOWNS

pytestmark = pytest.mark.extended


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def campaign(seat: str, until: date | None = None) -> Game:
    game = Game.start("siberia", 2, {seat: "person"}, bookmark="an-ocean-away", overrides=("choices.command=cuban",))
    if until is not None:
        advance_to(game, until)
    return game


def on_stage(game: Game) -> Stage:
    return Stage(lambda app: GameScreen(app, game), size=(1280, 720), reduced_motion=True)


def test_each_part_of_the_story_is_told_once():
    game = campaign("CUB", date(2010, 10, 5))
    told = [one.text for one in headlines(game.events, game.scenario, game.names, "CUB")]
    assert "Tuleyev visits Managua" in told
    assert told.count("Rebels of Nicoya cross into Nicaragua") == 1 and "Armed men from Nicoya enter Nicaragua" not in told
    assert sum(one.startswith("Three thousand rebels gather in Nicoya. Nicaragua decides: ") for one in told) == 1
    assert "Three thousand rebels gather in Nicoya" not in told, "it is told with the choice"
    assert not any("Cuba decides" in one for one in told) and "Cedar and Palm 2010" not in told


def test_the_story_is_told_beside_the_next_card():
    stage, screen = seated(campaign("CRI", date(2010, 1, 5)))
    told = [block.detail for prompt in islice(prompts(stage, screen), 6) for block in prompt.pages[0].stage.tally]
    assert any("Tuleyev visits" in text for text in told)
    stage.app.close()


def test_a_turning_point_shows_what_its_author_says_of_each_option():
    stage, screen = seated(campaign("SIB", date(2009, 12, 21)))
    details = " ".join(tile.caption.effects[0].text for tile in screen.round.prompt.pages[0].tiles)
    assert "A contract with the South will be a breach." in details and "Members may buy southern oil" in details
    stage.app.close()


@pytest.mark.parametrize("seat", ["CUB", "DOM", "NIC"])
def test_a_founder_is_asked_to_sign_and_not_to_apply(seat):
    game = campaign(seat, date(2010, 2, 2))
    schedule = Schedule(game, (CARD, DECISION))
    while not (asked := [one for one in game.waiting(seat) if one.kind == "membership"]):
        assert game.today < date(2010, 2, 12)
        schedule.pass_time(game.day + 1)
    assert game.cabinet.ask(asked[0]) == "asked-membership-founding"
    assert game.cabinet.take("asked-membership-founding", "sign") is None
    advance_to(game, date(2010, 2, 20))
    assert any(one.kind == "signed" and one.who == seat for one in game.events)


def test_a_motion_on_a_clause_goes_by_its_text():
    game, text = campaign("SIB", date(2010, 11, 2)), "amendment: a Cuban general commands the joint force"
    while not (rows := [row for row in game.space.world.proposals if row.serial in game.motions()]):
        assert game.today < date(2010, 11, 20)
        advance_to(game, date.fromordinal(game.day + 1))
    assert game.motion_title(rows[0]) == text
    advance_to(game, date(2010, 11, 25))
    assert [one.motion for one in game.rulings].count(text) == 1 and game.rulings[0].motion != text


def test_the_islands_troops_are_not_flown_in_from_siberia():
    game = campaign("SIB", date(2010, 5, 18))
    sent = game.space.world.contingents[game.space.world.deployments["serial"] > 0]
    sent = sent[sent["troops"] > 0]
    assert len(sent) >= 2 and (sent["lifter"] < 0).all()


def test_generated_battlefields_have_russian_names():
    named = {feature.kind.replace("_", " ") for layout in LAYOUTS.values() for feature in layout if feature.kind not in OF_TOWNS}
    assert named | {"road", "bridge"} == set(SITES)  # wars in earlier saves have these two
    places = {1: {"en": "pass at Malakal"}, 2: {"en": "Malakal"}}
    assert [place_name(places, one, "ru", {"Malakal": "Малакаль"}) for one in places] == ["перевал у Малакаля", "Малакаль"]


def test_a_screenshot_of_a_save_shows_the_council_and_its_warning_about_a_goal(tmp_path):
    game = Game.start("real-timeline", 1, {"KAZ": "person", "RUS": "person"}, bookmark="bloody-january")
    rule = procedure_clause(kinds.USE_OF_FORCE, "rule")
    order = next(one.order for one in game.proposals("RUS") if one.order.kind == "amend" and one.order.subject == rule)
    assert game.give(order) is None
    save(game, tmp_path / "game.article4")
    panel = f"council:{max(game.motions())}"
    app = render_screen(ScreenshotRequest("real-timeline", panel=panel, save=tmp_path / "game.article4", size=(1280, 720)))
    assert "It harms a goal of yours" in app.ui.texts()
    app.close()
