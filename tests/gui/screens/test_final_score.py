"""The ending says what happened in the model, also when the government falls."""

from functools import cache
from statistics import fmean

import numpy as np
import pytest
from gui.scene import blank_maps, seated, to_the_question  # noqa: F401
from gui.stage import Stage

from sim.game import Table, judgement
from sim.game.review.alternatives import Alternatives, leave_to_ministers
from sim.game.review.calendar_review import crisis_day
from sim.game.review.crisis_account import account_of
from sim.game.session import Game
from sim.game.storage.copies import copy_of, reseeded_opening, restarted
from sim.game.view.calendar import Calendar
from sim.game.view.seat import SeatView
from sim.gui.i18n import choose, translate
from sim.gui.kit.painter import CUT
from sim.gui.screens.flow.ending import Ending, ending_of
from sim.gui.screens.flow.ending_briefs import GRANTED_WORDS
from sim.gui.screens.play.news import TERMS
from sim.gui.screens.play.screen import PlayScreen
from sim.gui.settings import StartRecord, won_on
from sim.rules.orders.order import Order
from sim.rules.vocab import history

pytestmark = pytest.mark.extended

SEAT = "ARM"


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))
    monkeypatch.setattr("sim.game.review.calendar_review.MINISTERS_GAMES", 3)
    monkeypatch.setattr("sim.game.forecasting.crisis_outcomes.DRAWS", 4)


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
    if isinstance(stage.app.top, Ending):
        stage.app.top.wait()
        stage.step()
    return stage


def test_the_ending_shows_outcomes_votes_and_pledges_beside_the_ministers_games():
    game = copy_of(eve_of_crisis())
    idle = [reseeded_opening(game, sample) for sample in range(3)]
    morning = Calendar(game, SEAT)
    chance, wars = morning.outlook().troops, SeatView(game, SEAT).wars
    while wars.appeal() is None:
        game.pass_time(game.day + 1, answers=False)
    expected = wars.rehearse(morning.crisis()).result()["appeal:collective_defence"].outcomes
    for one in (game, *idle):
        leave_to_ministers(one, one.last_day + 1)
    digest, stage, calendar = game.digest(), shown(game), Calendar(game, SEAT)
    ending = stage.app.top
    assert game.digest() == digest
    for name, yours in calendar.outcomes()._asdict().items():
        assert stage.note(f"play.gauge.{name}").text == f"{name.title()}: {yours:.0f}"
    scores = [one.score(SEAT) for one in idle]
    assert len(set(scores)) == 3 and stage.note("ending.score.ministers").text == f"Without you: {fmean(scores):.0f}"
    assert stage.note("ending.score.yours").text == f"Your score: {game.score(SEAT):.0f}"
    assert ending.review.expectation() == (pytest.approx(chance, abs=0.02), expected, None)
    assert stage.note("ending.score.expected").text.endswith(f": {expected.score:.0f}")
    tips = "\n".join(seat.tip.note.removeprefix(seat.reason) for seat in ending.stage.seats)
    called = {state for state in calendar.allies() if game.space.world.outcomes["has_spoken"][game.names.state(state)]}
    assert called and called == {ally.state for ally in ending.review.allies if ally.call is not None}
    assert tips.lower().count("on the last night") == len(called)
    assert stage.has(game.named_ending.title["en"]) and not stage.has("missed")
    pledges = [ask for ally in ending.review.allies for ask in ally.pledges]
    assert len(pledges) == sum(event.kind == "pledge made" for event in game.events) > 0
    for status in ("kept", "broken"):
        assert tips.count(f"Pledge {status}") == sum(ask.status == status for ask in calendar.asks())
    ruling = next(one for one in game.rulings if one.claim and one.day >= crisis_day(game) and one.target == SEAT)
    votes = {vote.state: vote.choice for vote in ruling.votes if vote.state != SEAT}
    assert {ally.state: ally.ruling for ally in ending.review.allies} == votes
    assert any(ally.has_sent for ally in ending.review.allies) == stage.has("The council voted to send troops.")
    assert not [note.text for note in stage.ui.notes if note.state == CUT]
    stage.click("ending.history")
    stage.app.top.wait()
    stage.step()
    assert stage.has("Your ministers") and not stage.has("Without you") and not stage.has("As recorded")
    stage.key("escape")
    assert stage.app.top is ending and ending.page == "score"
    stage.app.close()


@pytest.mark.parametrize("language", ["en", "ru"])
def test_a_fight_without_allies_is_accounted_for_before_the_ending(language):
    game = copy_of(eve_of_crisis())
    stage, screen = seated(game, language=language)
    seen = SeatView(game, SEAT)
    assert screen.round.prompt.question.move("appeal:mission") is not None
    assert game.give(Order(SEAT, "command", "talks", seen.calendar.crisis())) is None
    screen.answer("appeal:mission")
    leave_to_ministers(game, game.last_day + 1)
    account, security = account_of(game, SEAT), seen.calendar.outcomes().security
    last = to_the_question(stage, screen)[-1].stage
    assert account.loss.ground > 0 and account.loss.dead > 0 and sum(account.loss) + security == pytest.approx(100)
    assert translate(TERMS[account.terms]) in last.card.text and last.tally[0].result == f"{security:.0f}"
    assert f"{account.loss.ground:.0f} {translate('for lost ground')}" in last.tally[0].detail
    stage.until(lambda: isinstance(stage.app.top, Ending) and not stage.app.top.is_busy)
    ending = stage.app.top
    assert ending.review.force is None and translate(GRANTED_WORDS[ending.review.lesser.instrument]) in ending.stage.card.note
    stage.app.close()
    choose("en")


def test_a_fight_that_outlasts_the_government_is_counted_as_it_stands():
    game = copy_of(eve_of_crisis())
    stage, screen = seated(game)
    depose(game)
    assert "counts the front as it stands" in to_the_question(stage, screen)[-1].stage.card.text
    stage.app.close()


def test_the_ministers_games_share_the_players_opening_and_nothing_else():
    opening, other = new_game(), reseeded_opening(eve_of_crisis(), 0)
    assert other.setup.seed == other.space.world.now["seed"][0] != opening.setup.seed
    other.space.world.now["seed"] = opening.setup.seed
    assert other.digest() == opening.digest()


@pytest.mark.parametrize(("button", "language"), [("ending.same", "en"), ("ending.again", "ru")])
def test_a_finished_game_is_recorded_and_leads_to_the_next(button, language):
    game, key = copy_of(eve_of_crisis()), won_on("armenia-2020", "ceasefire", SEAT)
    records = {key: StartRecord(best=1.0, endings=["thankless", "since-removed"])}
    leave_to_ministers(game, game.last_day + 1)
    stage, _ = seated(game, records=records, language=language)
    stage.until(lambda: isinstance(stage.app.top, Ending) and not stage.app.top.is_busy)
    reached = game.named_ending.name
    assert stage.app.settings.records[key] == StartRecord(best=game.score(SEAT), endings=["thankless", "since-removed", reached])
    assert stage.has(translate("{n} of {all}", n=2, all=7)) and not [one.text for one in stage.ui.notes if one.state == CUT]
    stage.click(button)
    stage.until(lambda: isinstance(stage.app.top, PlayScreen))
    again = stage.app.top.game
    assert again.day == game.first_day and (again.setup == new_game().setup) == (button == "ending.same")
    stage.app.close()
    choose("en")


def test_a_fall_in_the_crisis_costs_office_and_nothing_else():
    game = copy_of(eve_of_crisis())
    game.pass_time(answers=False)
    depose(game)
    stage, outcomes = shown(game), Calendar(game, SEAT).outcomes()
    assert "Your government fell in the crisis" in " ".join(stage.ui.texts())  # wherever the line breaks
    assert stage.note("play.gauge.office").text == "Office: 0"
    assert stage.app.top.review.yours.score == pytest.approx(outcomes.score) and min(outcomes.security, outcomes.independence) > 0


def test_a_fall_before_the_crisis_has_no_named_ending_and_no_score():
    game = new_game()
    depose(game)
    stage = shown(game)
    assert stage.app.top.page == "fall" and game.named_ending is None
    stage.click("ending.result")
    stage.app.top.wait()
    stage.step()
    assert "nothing counts" in stage.app.top.stage.card.text and stage.note("play.gauge.security").text == "Security: 0"
    assert not stage.has("Expected as the crisis began")


def test_a_short_start_shows_what_the_players_choices_earned_before_the_last_vote():
    expected = {}
    for move in ("vote:yes", "vote:abstain"):
        table = Table.start("first-appeal", SEAT, "one-good-turn", 1)
        table.play(move)
        stage = shown(table.play_out(lambda table: "pass").game)
        expected[move] = {step.id: step.score for step in stage.app.top.comparison.steps}
        assert stage.has("Your diplomacy left you better placed.") == (move == "vote:yes")
        stage.app.close()
    assert expected["vote:yes"]["idle"] == expected["vote:abstain"]["idle"] == expected["vote:abstain"]["expected"]


def test_a_campaign_ends_with_its_goals_beside_the_same_game_under_ministers():
    game = Game.start("real-timeline", 2, {"KAZ": "person"}, bookmark="bloody-january")
    leave_to_ministers(game, game.last_day + 1)
    stage, goals = shown(game), game.goals("KAZ")
    assert stage.note("ending.score.ministers").text == f"Without you: {game.score('KAZ'):.0f}"
    assert stage.has(f"{sum(goal.is_won for goal in goals)} of {len(goals)}") and stage.has("scored about the same")
    stage.click("ending.history")
    stage.app.top.wait()
    stage.step()
    assert stage.has("Your ministers would have made the same history.")
    stage.app.close()


def test_histories_are_compared_on_one_day_however_long_their_crises_last():
    lengths = set()
    for seed in range(1, 30):
        game = Table.start("armenia-2020", SEAT, "ceasefire", seed).play_out(judgement).game
        alternatives, idle = Alternatives(game), restarted(game, seed)
        leave_to_ministers(idle, idle.last_day + 1)
        lengths.add(np.sign(idle.day - game.day))
        assert alternatives.ministers.snapshot.day == game.day and alternatives.ministers.scores[SEAT] == idle.score(SEAT)
        assert not [one.key for one in alternatives.differences() if one.is_yours and "onetsk" in str(one.key)]
        if seed >= 6 and {-1, 1} <= lengths:
            break
    assert {-1, 1} <= lengths
