"""A government that thinks of leaving its alliance is told what membership is worth."""

from sim.game.cards.membership_feedback import Coming, prepare_who_comes, what_parts
from sim.game.session import Game
from sim.rules.vocab import kinds


def test_numbers_are_told_only_where_a_seat_changes_them():
    assert what_parts(Coming(0.0, 0.01), Coming(0.0, 0.01)) == ("nobody",)
    assert what_parts(Coming(0.6, 0.5), Coming(0.59, 0.5)) == ("either",)
    assert what_parts(Coming(0.6, 0.3), Coming(0.1, 0.3)) == ("attacked",)
    assert what_parts(Coming(0.6, 0.3), Coming(0.1, 0.0)) == ("attacked", "rising")


def test_troops_come_to_a_member_more_often_than_to_a_state_that_has_left():
    game = Game.start("real-timeline", 1, {"KGZ": "person"}, bookmark="bloody-january")
    inside, outside = (prepare_who_comes(game, "KGZ", "CSTO", status)() for status in (kinds.MEMBER, kinds.LEFT))
    assert max(inside) > max(outside)
