"""A fight that a larger one between the same two swallows has not ended for anybody who reads the news."""

from datetime import date

import pytest

from sim.game.session import Game

pytestmark = pytest.mark.extended


def test_no_end_is_told_of_a_fight_that_goes_on_as_a_larger_one():
    game = Game.start("real-timeline", 7, {})
    game.pass_time(date(2022, 2, 26), answers=False)
    ended = {(one.who, one.whom): one.is_quiet for one in game.events if one.kind == "crisis ended" and one.date.year == 2022}
    assert ended == {("KAZ", None): False, ("UKR", "RUS"): True}
