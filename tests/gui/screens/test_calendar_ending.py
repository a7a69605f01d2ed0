"""The ending of a game with a calendar says what happened in the model, also when the government falls."""

from functools import cache

import pytest
from gui.stage import Stage

from sim.game.review.alternatives import leave_to_ministers
from sim.game.review.calendar_review import crisis_day
from sim.game.session import Game
from sim.game.turns.copies import copy_of
from sim.game.view.calendar import Calendar
from sim.gui.kit.painter import CUT
from sim.gui.screens.flow.calendar_ending import CalendarEnding
from sim.gui.screens.flow.downfall import Downfall, ending_of
from sim.gui.screens.flow.epilogue import Epilogue
from sim.vocab import history

SEAT = "ARM"


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def new_game() -> Game:
    return Game.start("armenia-2020", 3, {SEAT: "person"}, bookmark="ceasefire")


@cache
def eve_of_crisis() -> Game:
    """A game in which every visit has made a pledge, and the advice has answered the rest."""
    game = new_game()
    while game.day < crisis_day(game):
        calendar = Calendar(game, SEAT)
        while orders := calendar.orders():
            id = next((id for id in orders if id.startswith("visit:pledge")), None) or calendar.advice()
            assert game.give(orders[id][0]) is None
        game.pass_time(crisis_day(game))
    return game


def depose(game: Game) -> None:
    government = game.space.world.governments[game.names.state(SEAT)]
    government["lost_on"], government["lost_by"] = game.day, history.BY_COUP
    game.pass_time(answers=False)


def shown(game: Game, **settings) -> Stage:
    stage = Stage(lambda app: ending_of(app, game), size=(1280, 720), **settings)
    if isinstance(stage.app.top, CalendarEnding):
        stage.app.top.wait()
        stage.step()
    return stage


def test_the_ending_shows_outcomes_votes_and_pledges_beside_an_idle_game():
    game, idle = copy_of(eve_of_crisis()), new_game()
    morning = Calendar(game, SEAT)
    expected, chance = morning.expected_outcomes(morning.stakes().result()), morning.outlook().troops
    for one in (game, idle):
        leave_to_ministers(one, one.last_day + 1)
    digest, stage, calendar = game.digest(), shown(game), Calendar(game, SEAT)
    ending = stage.app.top
    assert game.digest() == digest and not ending.error
    for name, yours in calendar.outcomes()._asdict().items():
        assert stage.note(f"ending.{name}").text == f"{name.title()}: {yours:.0f}"
        assert stage.has(f"Without you: {getattr(Calendar(idle, SEAT).outcomes(), name):.0f}")
    assert ending.ministers.score == idle.score(SEAT) != game.score(SEAT)
    assert ending.expected.troops == pytest.approx(chance, abs=0.02)
    assert ending.expected.outcomes == pytest.approx(expected, abs=1.5)
    assert stage.has(game.named_ending.title["en"]) and not stage.has("missed")
    pledges = [ask for ally in ending.review.allies for ask in ally.pledges]
    assert len(pledges) == sum(event.kind == "pledge made" for event in game.events) > 0
    for status in ("kept", "broken"):
        assert stage.ui.texts().count(f"Pledge {status}") == sum(ask.status == status for ask in calendar.asks())
    ruling = next(one for one in game.rulings if one.claim and one.day >= crisis_day(game) and one.target == SEAT)
    votes = {vote.state: vote.choice for vote in ruling.votes if vote.state != SEAT}
    assert {ally.state: ally.ruling for ally in ending.review.allies} == votes
    assert any(ally.has_sent for ally in ending.review.allies) == stage.has("The council voted to send troops.")
    assert not [note.text for note in stage.ui.notes if note.state == CUT]
    stage.click("ending.history")
    assert isinstance(stage.app.top, Epilogue) and stage.has(f"{calendar.outcomes().office:.0f} of 100 points")
    stage.app.close()


def test_a_fall_in_the_crisis_costs_office_and_nothing_else():
    game = copy_of(eve_of_crisis())
    game.pass_time(answers=False)
    depose(game)
    stage, outcomes = shown(game), Calendar(game, SEAT).outcomes()
    assert stage.has("Your government fell in the crisis") and stage.note("ending.office").text == "Office: 0"
    assert stage.app.top.review.yours.score == pytest.approx(outcomes.score) and min(outcomes.security, outcomes.independence) > 0


def test_a_fall_before_the_crisis_has_no_named_ending_and_no_score():
    game = new_game()
    depose(game)
    stage = shown(game)
    assert isinstance(stage.app.top, Downfall) and game.named_ending is None
    stage.click("downfall.aims")
    stage.app.top.wait()
    assert stage.has("nothing counts") and stage.note("ending.security").text == "Security: 0" and stage.app.top.expected is None
