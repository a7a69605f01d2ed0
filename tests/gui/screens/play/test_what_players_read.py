"""Each player is told what concerns it, once, under the names of the day, and with the reason for a surprising figure."""

from datetime import date
from types import SimpleNamespace

import pytest
from gui.games import game_on
from gui.scene import blank_maps, seated  # noqa: F401
from gui.stage import Stage

from sim.game.review.alternatives import decisions_in
from sim.game.review.calendar_review import CalendarReview
from sim.game.session import Game
from sim.game.storage import saves
from sim.game.view.seat import SeatView
from sim.gui.screens.flow.ending_briefs import calendar_brief
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.gui.screens.flow.routes import map_screen
from sim.gui.screens.play.meter_news import record_meters, shifts_between
from sim.gui.settings import Settings
from sim.rules.vocab import kinds

pytestmark = pytest.mark.extended


def campaign(*seats):
    return Game.start("real-timeline", 3, dict.fromkeys(seats, "person"), bookmark="bloody-january", length="campaign")


def test_every_player_at_one_screen_is_briefed():
    stage = Stage(OpeningScreen)
    stage.click("opening.free")
    stage.click("opening.world.real-timeline")
    stage.until(lambda: stage.ui.place_of("opening.begin") is not None)
    picker = stage.app.top
    picker.chosen, picker.seat, picker.is_shared, picker.beside = "bloody-january", "KAZ", True, {"ARM"}
    stage.click("opening.begin")
    briefing = stage.app.top
    briefing.thread.join()
    assert briefing.start.state == "KAZ" and stage.has("Next player")
    stage.click("briefing.begin")
    assert all(stage.has(aim.title["en"]) for aim in briefing.start.mark.seats["ARM"].aims.values())
    assert stage.has("Begin") and not briefing.is_accepted
    stage.app.close()


def test_a_save_made_in_the_past_opens_in_the_seat_that_made_it(tmp_path):
    game = campaign("ARM", "RUS")
    game.pass_time(game.day + 2, answers=False)
    game.rewind(game.first_day)
    stage, screen = seated(game)
    screen.view.take_seat(second := game.seats.people[1])
    path = saves.save(screen.game, tmp_path / "past")
    stage.app.close()
    stage, screen = seated(saves.load(path), is_loaded=True)
    assert screen.view.seat == screen.game.at_table == second and stage.has("Play on from here")
    stage.app.close()


def test_the_voting_history_names_a_council_as_on_the_day_of_the_vote():
    stage = Stage(lambda app: map_screen(app, game_on("2003-03-03", "RUS")))
    stage.app.top.view.open("history", "votes")
    stage.ui.memory["history.words"] = "1999-"
    stage.step()
    bodies = {note.text.partition(":")[0] for note in stage.ui.notes if note.id.startswith("history.list.")}
    assert "Collective Security Treaty" in bodies and "CSTO" not in bodies
    stage.app.close()


def test_an_answer_to_a_card_is_listed_without_the_orders_that_it_gave():
    for answer in ("call", "alone"):
        game = campaign("KAZ")
        game.cabinet.deal_cards()
        assert game.cabinet.take("the-airport-is-gone", answer) is None
        entries = game.branch.entries
        assert any(entry["kind"] == "appeal" for entry in entries)
        assert [point.entry.get("answer") for point in decisions_in(game)] == [answer]


def test_an_ending_says_once_that_the_council_voted_troops(monkeypatch):
    game = Game.start("armenia-2021", 1, {"ARM": "person"}, bookmark="one-brigade")
    game.pass_time(game.last_day + 1, answers=False)
    review = CalendarReview(game, "ARM")
    review.force = SimpleNamespace(passed=True)
    name, entry = next((name, one) for name, one in game.scenario.endings.items() if "council voted" in one.text["en"])
    for ending in (SimpleNamespace(name=name, title=entry.title, text=entry.text), None):
        monkeypatch.setattr(Game, "named_ending", ending)
        brief = calendar_brief(game, review, Settings())
        assert f"{brief.text} {brief.note}".count("The council voted") == 1


def test_broken_morale_and_a_rise_of_home_after_a_defeat_are_explained():
    game = campaign("ARM")
    game.pass_time(date(2023, 9, 20), answers=False)
    before, world = record_meters(game, "ARM"), game.space.world
    (war,) = world.crises[
        (world.crises["event"] == game.names.event("karabakh_2023")) & (world.crises["stage"] == kinds.CRISIS_OPEN)
    ]
    world.theatre_sides["will"][war["theatre"], 0] = 0.0
    assert "a larger army breaks" in str(SeatView(game, "ARM").fights.battlefield(int(war["serial"])).morale)
    game.pass_time(date(2023, 9, 23), answers=False)
    (home,) = (one for one in shifts_between(game, before, record_meters(game, "ARM")) if one.level == "home")
    assert home.after > home.before and home.cause.startswith("Won or lost")
