"""The ending of a game with a calendar says what happened in the model, also when the government falls."""

from functools import cache
from statistics import fmean
from types import SimpleNamespace

import pytest
from gui.stage import Stage

from sim.game.cards.ledger import CardResult
from sim.game.review.alternatives import leave_to_ministers
from sim.game.review.calendar_review import crisis_day, helpers_of
from sim.game.session import Game
from sim.game.turns.copies import copy_of, reseeded_opening
from sim.game.view.calendar import Calendar
from sim.game.view.seat import SeatView
from sim.gui.i18n import choose, translate
from sim.gui.kit.painter import CUT
from sim.gui.screens.cards.results import Results
from sim.gui.screens.flow.calendar_ending import CalendarEnding
from sim.gui.screens.flow.calendar_ending_allies import GRANTED_WORDS
from sim.gui.screens.flow.downfall import Downfall, ending_of
from sim.gui.screens.flow.epilogue import Epilogue
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.war.account import TERMS_WORDS
from sim.gui.screens.war.places import whole_parts
from sim.gui.settings import StartRecord, won_on
from sim.vocab import history
from sim.vocab.number_format import percent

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
    if isinstance(stage.app.top, CalendarEnding):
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
    expected = wars.rehearse("appeal", morning.crisis()).result()["appeal:collective_defence"].outcomes
    for one in (game, *idle):
        leave_to_ministers(one, one.last_day + 1)
    digest, stage, calendar = game.digest(), shown(game), Calendar(game, SEAT)
    ending = stage.app.top
    assert game.digest() == digest and not ending.error
    for name, yours in calendar.outcomes()._asdict().items():
        assert stage.note(f"ending.{name}").text == f"{name.title()}: {yours:.0f}"
        assert stage.has(f"Without you: {fmean(getattr(Calendar(one, SEAT).outcomes(), name) for one in idle):.0f}")
    scores, helped = [one.score(SEAT) for one in idle], fmean(bool(helpers_of(one, SEAT)) for one in idle)
    assert len(set(scores)) == 3 and stage.note("ending.score.ministers").text == f"Without you: {fmean(scores):.0f}"
    assert stage.has(f"troops came in {percent(helped)} of 3 games")
    assert stage.note("ending.score.yours").text == f"Your score: {game.score(SEAT):.0f}"
    assert ending.expected.troops == pytest.approx(chance, abs=0.02)
    assert ending.expected.outcomes == expected
    called = {state for state, ally in calendar.allies().items() if ally.has_spoken}
    assert called and called == {ally.state for ally in ending.review.allies if ally.call is not None}
    assert sum(map(stage.ui.texts().count, ("Paid on the last night", "On the last night"))) == len(called)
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
    stage.app.top.wait()
    stage.step()
    assert stage.has("Ministers, with your seed") and not stage.has("Without you:") and not stage.has("AS RECORDED")
    stage.key("escape")
    assert stage.app.top is ending
    stage.app.close()


@pytest.mark.parametrize("language", ["en", "ru"])
def test_a_fight_without_allies_is_accounted_for_before_the_ending(language):
    game = copy_of(eve_of_crisis())
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 720), language=language)
    screen, seen = stage.app.top, SeatView(game, SEAT)
    while seen.wars.appeal() is None:
        game.pass_time(game.day + 1, answers=False)
    crisis = seen.calendar.crisis()
    assert game.give(seen.wars.options("appeal", crisis)[1].order) is None  # observers
    assert game.give(seen.wars.options("terms", crisis)[1].order) is None
    leave_to_ministers(game, game.last_day + 1)
    stage.until(lambda: isinstance(stage.app.top, CalendarEnding) and not stage.app.top.thread.is_alive())
    ending, security = stage.app.top, seen.calendar.outcomes().security
    account = ending.account.account
    assert account.loss.ground > 0 and account.loss.dead > 0
    assert not account.has_called_up and not account.is_rejected
    assert sum(account.loss) + security == pytest.approx(100) and screen.view.dialog is None
    assert stage.has(translate("Why security is {n}", n=round(security))) and stage.has(translate(TERMS_WORDS[account.terms]))
    assert not [note.text for note in stage.ui.notes if note.state == CUT]
    stage.key("return")
    assert ending.review.force is None and stage.has(translate(GRANTED_WORDS[ending.review.lesser.instrument]))
    stage.click("ending.history")
    stage.click("epilogue.tree")
    assert stage.app.top is screen
    stage.key("escape")
    stage.key("escape")
    assert isinstance(stage.app.top, CalendarEnding)
    stage.app.close()
    choose("en")


def test_a_fight_that_outlasts_the_government_is_counted_as_it_stands():
    game = copy_of(eve_of_crisis())
    game.pass_time(game.day + 2, answers=False)
    depose(game)
    stage = shown(game)
    stage.key("escape")
    assert stage.has("The government falls") and stage.has("is counted as it stands")
    stage.app.close()


def test_a_fight_does_not_repeat_the_results_of_old_cards():
    game = copy_of(eve_of_crisis())
    results = Results(SimpleNamespace(game=game, seen=SeatView(game, SEAT)), None, game.cabinets[SEAT])
    old, new = (CardResult(day, "card", "works", {}, "", (0.0, 0.0, 0.0), {}) for day in (game.day - 30, game.day))
    game.cabinets[SEAT].ledger.told += [old, new]
    assert results.take_fresh() == [new] and not results.take_fresh()


def test_rounded_shares_add_up():
    assert whole_parts([0.4, 0.1, 0.3, 0.1], 100) == [45, 11, 33, 11] and whole_parts([0.0, 0.0], 0) == [0, 0]


def test_the_ministers_games_share_the_players_opening_and_nothing_else():
    opening, other = new_game(), reseeded_opening(eve_of_crisis(), 0)
    assert other.setup.seed == other.space.world.now["seed"][0] != opening.setup.seed
    other.space.world.now["seed"] = opening.setup.seed
    assert other.digest() == opening.digest()


@pytest.mark.parametrize(("button", "language"), [("ending.same", "en"), ("ending.again", "ru")])
def test_a_finished_game_is_recorded_and_leads_to_the_next(button, language):
    game, key = copy_of(eve_of_crisis()), won_on("armenia-2020", "ceasefire", SEAT)
    records = {key: StartRecord(best=1.0, endings=["thankless", "since-removed"])}
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 720), records=records, language=language)
    leave_to_ministers(game, game.last_day + 1)
    stage.until(lambda: isinstance(stage.app.top, CalendarEnding) and not stage.app.top.thread.is_alive())
    stage.click("account.on")
    reached = game.named_ending.name
    assert stage.app.settings.records[key] == StartRecord(best=game.score(SEAT), endings=["thankless", "since-removed", reached])
    states = [stage.note(f"ending.named.{name}").text.rpartition(": ")[2] for name in game.scenario.endings]
    assert states.count(translate("Still to be found")) == 5 and not [one.text for one in stage.ui.notes if one.state == CUT]
    stage.click(button)
    stage.until(lambda: isinstance(stage.app.top, GameScreen))
    again = stage.app.top.game
    assert again.day == game.first_day and (again.digest() == new_game().digest()) == (button == "ending.same")
    stage.app.pop()
    stage.step()
    assert stage.has(translate("Endings: {n} of {all}", n=2, all=7))
    stage.app.close()
    choose("en")


def test_a_fall_in_the_crisis_costs_office_and_nothing_else():
    game = copy_of(eve_of_crisis())
    game.pass_time(answers=False)
    depose(game)
    stage, outcomes = shown(game), Calendar(game, SEAT).outcomes()
    assert "Your government fell in the crisis" in " ".join(stage.ui.texts())  # wherever the line breaks
    assert stage.note("ending.office").text == "Office: 0"
    assert stage.app.top.review.yours.score == pytest.approx(outcomes.score) and min(outcomes.security, outcomes.independence) > 0


def test_a_fall_before_the_crisis_has_no_named_ending_and_no_score():
    game = new_game()
    depose(game)
    stage = shown(game)
    assert isinstance(stage.app.top, Downfall) and game.named_ending is None
    stage.click("downfall.aims")
    stage.app.top.wait()
    assert stage.has("nothing counts") and stage.note("ending.security").text == "Security: 0" and stage.app.top.expected is None
