"""A government that has lost office has an ending of its own, from which one plays on, or goes on as whoever followed."""

from datetime import date
from itertools import combinations

import pytest
from gui.scene import assert_readable, seated, to_the_question
from gui.stage import Stage, presses

from sim.game.session import Game
from sim.gui.kit.painter import overlap
from sim.gui.screens.flow.ending import Ending, ending_of
from sim.gui.screens.flow.ending_fall import why_words
from sim.gui.screens.flow.routes import game_screen
from sim.gui.screens.play.screen import PlayScreen

pytestmark = pytest.mark.extended


def doomed(tmp_path, *seats: str) -> Game:
    """A game in which Armenia's government is voted out on 10 February 2022."""
    path = tmp_path / "fall.yaml"
    event = "events:\n  vote: {at: 2022-02-10, do: [{leader_exit: {state: ARM, how: voted_out}}]}\n"
    aims = "{stay: {title: Stay in office, day: 2022-06-01, condition: not overthrown(ARM), won: You did., lost: You did not.}}"
    mark = (
        "bookmarks:\n  winter: {day: 2022-02-01, until: 2022-06-30, title: Winter, line: An election., story: It is close.,\n"
        f"    more: false, seats: {{ARM: {{line: You govern., aims: {aims}}}}}}}\n"
    )
    card = (
        "cards:\n  tax: {bookmark: winter, seats: [ARM], opens: true, place: capital, speaker: {office: minister},\n"
        "    title: A new tax, text: The budget is short., stake: Who pays,\n"
        "    leave: {says: People are angry., home: -9},\n"
        "    answers: {scrap: {title: Scrap it, works: {says: Good., home: 2}},\n"
        "      keep: {title: Keep it, works: {says: Fine., trust: 2}}}}\n"
    )
    path.write_text(f"format: 3\nid: fall\ntitle: Fall\nextends: real-timeline\n{event}{mark}{card}", encoding="utf-8")
    return Game.start(str(path), 1, dict.fromkeys(seats, "person"), bookmark="winter")


def test_one_of_several_players_sees_the_fall_once_and_the_others_play_on(tmp_path):
    game = doomed(tmp_path, "ARM", "RUS")
    stage, _ = seated(game)
    game.pass_time(date(2022, 2, 11), answers=False)
    stage.step(count=3)
    assert (stage.app.top.page, stage.app.top.seat) == ("fall", "ARM")
    assert_readable(stage)
    stage.click("ending.leave")
    stage.step(count=3)
    assert isinstance(stage.app.top, PlayScreen) and not game.is_over
    stage.app.close()


def test_who_has_lost_office_is_told_why_and_plays_on_from_where_it_turned_or_as_his_successor(tmp_path):
    game = doomed(tmp_path, "ARM")
    cabinet, stage = game.cabinet, Stage(lambda app: game_screen(app, game), size=(900, 520))
    game.pass_time(game.last_day, answers=False)
    to_the_question(stage, stage.app.top, check=lambda stage: None)
    stage.step(count=3)
    ending = stage.app.top
    assert isinstance(ending, Ending) and ending.page == "fall", "it comes up by itself"
    lost, fall = game.day, cabinet.ledger.fallen
    assert stage.has("You have been voted out") and stage.has("A new tax") and stage.has("Home stood at")
    notes = [note for note in stage.ui.notes if note.kind == "text"]
    pairs = [
        (one.text, other.text) for one, other in combinations(notes, 2) if overlap(one.box.inset(2, 3), other.box.inset(2, 3))
    ]
    assert not pairs
    stage.step(presses(ord("1")))
    assert game.day == lost, "a digit that was meant for the last question rewinds nothing"
    assert "Home stood" not in why_words(cabinet, fall._replace(cause="defeat")), "Home has no part in that fall"

    stage.click("ending.result")
    ending.wait()
    stage.click("ending.fall")
    stage.click(f"play.answer.{game.first_day}")
    assert (game.day, game.is_over, cabinet.is_open) == (game.first_day, False, True)
    assert "tax" in cabinet.ledger.hand, "the card is on the table again"

    game.switch(0)
    assert (game.day, game.is_over) == (lost, True)
    stage.app.push(ending_of(stage.app, game))
    stage.step(count=2)
    stage.click("ending.follow")
    assert isinstance(stage.app.top, PlayScreen) and game.day > lost and cabinet.ledger.falls == [fall]
    stage.app.close()
