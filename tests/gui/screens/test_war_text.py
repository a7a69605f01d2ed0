"""A war is not passed over in silence: at the end of a game, on the day of an aim, and beside what was reached meanwhile."""

from datetime import date

import pytest
from gui.stage import Stage

from sim.game.review.epilogue import deadliest_war
from sim.game.session import Game
from sim.gui.screens.flow.ending import Ending
from sim.gui.screens.flow.ending_briefs import headline_words


def lived_until(seat: str, day: date) -> Game:
    game = Game.start("real-timeline", 7, {seat: "person"}, bookmark="bloody-january")
    game.pass_time(day, answers=False)
    return game


@pytest.fixture(scope="module")
def russia():
    return lived_until("RUS", date(2022, 5, 1))


def test_the_end_of_a_game_is_called_after_its_war(russia):
    cabinet = russia.cabinet
    war = deadliest_war(russia, cabinet.state_index)
    assert russia.names.states[war.on] == "UKR" and war.dead > 20_000
    headline, words = headline_words(russia, "RUS")
    assert headline == "Your war in Ukraine" and f"{round(war.dead):,} people have died" in words
    stage = Stage()
    stage.app.push(Ending(stage.app, russia))
    stage.step()
    assert stage.has("Your war in Ukraine")


def test_where_there_was_no_war_an_aim_gives_the_end_its_name():
    game = lived_until("KAZ", date(2024, 1, 1))
    named = next(goal for goal in game.goals("KAZ") if goal.headline is not None)
    assert deadliest_war(game, game.cabinet.state_index) is None
    assert headline_words(game, "KAZ")[0] == (named.headline if named.is_won else named.missed)["en"]
