"""A game with cards on the screen: from the opening over a month by keyboard to the ending, and back to where it turned."""

from datetime import date

import pygame
import pytest
from gui.games import THREE_CARDS, leave_fights
from gui.stage import Stage, presses
from gui.test_layout import inside, lying_on_another

from sim.game.session import Game
from sim.gui import screenshot
from sim.gui.screens.flow.game_screen import GameScreen
from sim.gui.screens.flow.main_menu import OpeningScreen
from sim.report.events import ChronicleEvent


@pytest.fixture(autouse=True)
def own_home(tmp_path, monkeypatch):
    """No save and no setting of anybody else's."""
    monkeypatch.setenv("ARTICLE4_HOME", str(tmp_path))


def dealt(stage: Stage) -> GameScreen:
    """The game screen once its cards are on the table."""
    screen = stage.app.top
    assert isinstance(screen, GameScreen) and screen.table is not None
    stage.until(lambda: bool(screen.table.hand()))
    return screen


def test_the_opening_begins_a_game_and_a_month_is_played_by_keyboard():
    stage = Stage(OpeningScreen)
    stage.click("opening.free")
    stage.until(lambda: stage.app.top.scenario is not None)
    stage.app.top.seed = "3"
    for title in ("Six Signatures", "Bloody January", "An Ocean Away"):
        assert stage.has(title)
    stage.click("opening.mark.six-signatures")
    assert stage.has("Begin as Armenia")
    stage.key("return")
    stage.until(lambda: isinstance(stage.app.top, GameScreen))
    screen = dealt(stage)
    cabinet, day = screen.table.cabinet, screen.view.game.day
    count = len(screen.table.hand())
    assert stage.has(f"{count} matter")
    stage.key(str(count))
    stage.key("return")
    card = screen.table.event.card
    assert card == screen.table.hand()[-1].name
    stage.key("2")
    stage.key("return")
    assert cabinet.ledger.settled[card].part == "taken"
    assert not stage.has(f"{count} matter")
    stage.key("space")
    assert cabinet.ledger.is_closed and len(cabinet.ledger.settled) == count, "ministers settle the rest"
    stage.until(lambda: screen.view.game.day > day or bool(screen.view.asked_card) or screen.view.fight_waits)
    stage.app.close()


def test_what_a_card_says_is_all_there_is_to_know(monkeypatch):
    game = Game.start(THREE_CARDS, 3, {"VAL": "person"}, bookmark="spring")
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 720))
    screen = dealt(stage)
    cards = {card.name: card for card in screen.table.hand()}
    assert all(stage.ui.place_of(f"top.{name}") for name in ("influence", "threat", "home", "trust", "treasury"))
    assert stage.has("Valden is a member.") and stage.has("true today"), "a goal says what it needs"
    for card in screen.table.hand():
        assert stage.has(card.say(card.entry.title))
    screen.table.event.open(cards["border"])
    stage.step(count=3)
    said = " ".join(stage.ui.texts())
    for word in ("costs", "by", "chance", "nothing", "certain", "%", "Threat"):
        assert word in said
    assert "Option" not in said and "{" not in said
    for key in ("9", "4", "space"):  # neither an answer that there is not nor the clock starts the month behind an open card
        stage.key(key)
    stage.step(count=10, seconds=0.2)
    assert screen.view.game.day == game.first_day and screen.table.event.card and not screen.table.cabinet.ledger.is_closed
    stage.key("escape")
    assert screen.table.event.card == ""

    long = f"{'The council has met, and has heard everybody. ' * 4}Then it went home."
    before = ChronicleEvent(1, game.day, "exercise cancelled", "forces", "COS", None, None, 0, 0, 0.0, long, False)
    monkeypatch.setattr(screen.view, "events", lambda: [before])
    screen.table.event.open(cards["loan"])
    stage.step(count=3)
    assert "went home." in " ".join(stage.ui.texts()), "what came before is told to its last word"


def test_other_worlds_are_one_step_away_and_so_is_the_way_back():
    stage = Stage(OpeningScreen)
    stage.click("opening.free")
    stage.until(lambda: stage.app.top.scenario is not None)
    stage.until(lambda: "siberia" in stage.app.top.read)
    stage.click("opening.world.siberia")
    assert stage.has("Begin as Nicaragua")
    stage.click("opening.worlds")
    assert stage.has("Choose a scenario")
    stage.click("opening.world.real-timeline")
    assert stage.has("Begin as Kazakhstan")
    stage.app.close()


def test_the_screens_are_drawn_without_a_window():
    shown = screenshot.render_screen(
        screenshot.ScreenshotRequest("real-timeline", 3, panel="card:six-signatures", size=(1280, 720))
    )
    assert "Decides your first aim" in shown.ui.dump() or "YOUR ANSWER" in shown.ui.dump()
    shown.close()
    with pytest.raises(ValueError, match="no bookmark"):
        screenshot.render_screen(screenshot.ScreenshotRequest("tutorial", panel="table:winter"))


def test_the_cards_of_another_world_are_reached_from_the_list_of_worlds():
    stage = Stage(OpeningScreen)
    stage.click("opening.free")
    stage.click("opening.worlds")
    stage.until(lambda: "ecowas" in stage.app.top.listed.loaded)
    stage.step(count=2)
    stage.click("opening.all.ecowas")
    stage.until(lambda: stage.ui.place_of("opening.begin") is not None)
    assert stage.has("A Telephone in Conakry") and stage.has("Begin as Sierra Leone")
    stage.key("return")
    stage.until(lambda: isinstance(stage.app.top, GameScreen))
    assert stage.app.top.view.game.setup.scenario == "ecowas"


@pytest.mark.parametrize("size", [(1600, 900), (1280, 720), (900, 520)])
def test_no_card_covers_the_button_that_starts_the_month_and_no_line_of_it_another(size):
    game = Game.start("real-timeline", 3, {"ARM": "person"}, bookmark="forty-four-days")
    stage = Stage(lambda app: GameScreen(app, game), size=size, reduced_motion=True)
    table = dealt(stage).table
    stage.step(count=3)
    hand = table.hand()
    start = stage.ui.place_of("table.start")
    cards = [stage.ui.place_of(f"table.card.{place}") for place in range(len(hand))]
    assert all(start.bottom <= card.y for card in cards)
    first = next(place for place, note in enumerate(stage.ui.notes) if note.id == "table.card.0")
    drawn = stage.ui.notes[first:]  # what was drawn before lies below the cards
    assert [pair for card in cards for pair in lying_on_another(inside(drawn, card))] == []
    is_dealt = any(card.name.startswith("asked-appeal") for card in hand)
    stage.click("table.start")
    assert is_dealt or table.view.asked_card.startswith("asked-appeal"), "nobody has to look for the call for help"
    stage.app.close()


def test_two_people_share_the_screen_month_by_month():
    """Each has a hand of his own; the month begins when both have planned it, and nobody sees the other's cards."""
    stage = Stage(OpeningScreen, size=(1280, 800), reduced_motion=True)
    stage.click("opening.free")
    stage.until(lambda: stage.app.top.scenario is not None)
    stage.app.top.seed = "3"
    stage.click("opening.mark.bloody-january")
    stage.click("opening.shared")
    stage.click("opening.seat.RUS")
    assert stage.has("Begin as Kazakhstan and Russia")
    stage.key("return")
    stage.until(lambda: isinstance(stage.app.top, GameScreen))
    screen = dealt(stage)
    leave_fights(stage)  # the unrest of that morning is not what is looked at here
    view, first = screen.view, screen.table
    day, mine = view.game.day, {card.say(card.entry.title) for card in first.hand()}
    stage.key("space")
    assert view.handing is None and stage.has("You have not answered anything."), "a month is not thrown away by one key"
    stage.key("space")
    assert view.handing == "RUS" and stage.has("Hand over to") and not any(map(stage.has, mine))
    stage.click("handover.go")
    assert dealt(stage).table is not first and view.seat == "RUS" and view.game.day == day
    assert mine != {card.say(card.entry.title) for card in screen.table.hand()}
    stage.click("table.start")
    stage.until(lambda: view.game.day > day)
    stage.app.close()


def test_the_day_of_an_aim_is_a_scene_and_then_the_months_cards():
    game = Game.start("real-timeline", 3, {"KAZ": "person"}, bookmark="bloody-january")
    game.pass_time(date(2022, 4, 1), answers=False)
    assert [one.aim for one in game.cabinet.ledger.reached], "an aim falls due on this morning"
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 800), reduced_motion=True)
    view = stage.app.top.view
    assert view.dialog is not None and view.dialog[0] == "aim" and stage.has("April 2022")
    stage.step(presses(pygame.K_SPACE))
    assert view.dialog is not None, "it has just come up: the key was meant for what was there before"
    stage.step(seconds=0.6)
    stage.key("space")
    stage.step(count=3)
    assert view.dialog is None
    stage.until(lambda: stage.ui.place_of("table.start") is not None and game.cabinet.ledger.is_dealt)
    stage.app.close()


def test_what_happens_without_a_question_is_notified():
    game = Game.start("real-timeline", 3, {"KAZ": "person"}, bookmark="bloody-january")
    game.pass_time(date(2022, 10, 1), answers=False)
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 800))
    view = stage.app.top.view
    view.messages.clear()
    view.note([event for event in game.events if event.date == date(2022, 2, 24)], False)
    told = " ".join(message.text for message in view.messages)
    assert "Russia invades Ukraine" in told and "ends" not in told, "a smaller fight that goes on in a larger one has not ended"
    stage.app.close()


def test_no_day_passes_while_a_card_waits_for_its_answer():
    game = Game.start("real-timeline", 3, {"KAZ": "person"}, bookmark="bloody-january")
    game.cabinet.deal()
    game.cabinet.close()
    stage = Stage(lambda app: GameScreen(app, game), size=(1280, 800), reduced_motion=True)
    view, day = stage.app.top.view, game.day
    game.cabinet.put("three-buttons-in-new-york")
    view.asked_card = "three-buttons-in-new-york"
    stage.step(count=4, seconds=0.3)
    assert stage.has("Three buttons in New York")
    stage.key("space")
    stage.step(count=20, seconds=0.2)
    assert game.day == day and stage.has("This needs your answer. Esc leaves it to your ministers.")
    assert stage.has("Three buttons in New York")
    stage.key("escape")
    stage.step(count=20, seconds=0.2)
    assert game.day == day and view.paused and not view.asked_card, "who has closed it looks around before time goes on"
    stage.app.close()


def test_a_vote_waits_for_the_cards_of_the_month():
    game = Game.start("real-timeline", 1, {"KGZ": "person"}, bookmark="who-renews")
    game.pass_time(date(1999, 9, 1), answers=False)
    if game.cabinet.ledger.fallen is not None:  # nobody has answered anything since April
        assert game.cabinet.follow() is None
    stage = Stage(lambda app: GameScreen(app, game), reduced_motion=True)
    view = dealt(stage).view
    motion = next(iter(view.motions()))
    assert game.cabinet.is_open
    view.call_vote(motion)
    assert game.today == date(1999, 9, 1) and game.cabinet.is_open and motion in view.to_be_counted


def test_a_card_that_comes_once_is_neither_signed_nor_closed_by_one_key():
    game = Game.start("real-timeline", 3, {"ARM": "person"}, bookmark="forty-four-days")
    game.pass_time(date(2020, 10, 10), answers=False)
    stage = Stage(lambda app: GameScreen(app, game), reduced_motion=True)
    view = stage.app.top.view
    game.cabinet.close()
    view.asked_card = "a-ceasefire-at-noon"
    game.cabinet.put(view.asked_card)
    for key in ("space", "return", "escape"):
        stage.step(count=8, seconds=0.1)
        stage.key(key)
        assert view.asked_card == "a-ceasefire-at-noon" and game.today == date(2020, 10, 10)
        assert "a-ceasefire-at-noon" not in game.cabinet.ledger.settled
    stage.key("escape")
    stage.step(count=2)
    assert "a-ceasefire-at-noon" in game.cabinet.ledger.settled, "ministers have decided"
