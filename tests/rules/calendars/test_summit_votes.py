"""Motions at summits, and the dissent that they can write into the charter (clause 12.13)."""

from itertools import product
from math import prod

import numpy as np
import pytest
from calendar_game import ALLIES, ENEMIES, FRIENDS, Play, leans

from sim.game.view.seat import SeatView
from sim.rules.engine.calendar_forecasts import read_outlook


def dissent(play: Play) -> int:
    return int(play.game.space.world.charters["dissent"][0])


def test_an_adopted_motion_warms_every_member_and_cannot_be_tabled_again():
    play = Play(FRIENDS).answer("summit:table:observers")
    assert play.stances() == dict.fromkeys(ALLIES, 10.8) and play.view.outcomes().office == 70
    assert play.reach("summit").moves() == ["summit:nothing", "summit:table:one-veto"]


def test_the_veto_is_narrowed_one_step_at_a_time():
    play = Play(FRIENDS).reach("summit")
    assert "summit:table:two-vetoes" not in play.moves()
    assert dissent(play.answer("summit:table:one-veto")) == 1
    assert dissent(play.answer("summit:table:two-vetoes")) == 2


def test_the_words_of_the_voting_rule_follow_the_amended_charter():
    play = Play(FRIENDS)
    seen = SeatView(play.game, "CEL").wars
    assert seen.voting_rule().is_blocked_by_any_no and "nobody objects" in seen.voting_rule().text
    for motion, tolerated, words in (("one-veto", 1, "one no"), ("two-vetoes", 2, "two noes")):
        play.answer(f"summit:table:{motion}")
        rule = seen.voting_rule()
        assert (rule.tolerated, rule.vetoes, rule.is_blocked_by_any_no) == (tolerated, ("ARD",), False)
        assert f"despite {words}" in rule.text and "Ardia has a veto" in rule.text and "nobody objects" not in rule.text


def test_one_no_defeats_a_motion_costs_office_and_releases_only_that_members_pledge():
    play = Play(leans(ARD=10, BOR=-10, DUN=10, EST=10), "calendar.motions.one-veto.ease=-4", seed=2)
    play.answer("visit:pledge:BOR", "visit:pledge:DUN", "summit:table:one-veto")
    assert dissent(play) == 0 and play.view.outcomes().office == 66
    assert (play.statuses()["side"], play.statuses()["river"]) == ("released", "owed")
    assert play.reach("call").view.call()[0].id == "river"


def test_tabling_nothing_costs_nothing():
    play = Play(ENEMIES).answer("visit:pledge:BOR", "summit:nothing")
    assert play.view.outcomes().office == 70 and play.statuses()["side"] == "owed"


def test_one_member_other_than_the_leading_power_defends_its_veto():
    play = Play("calendar.motions.observers.ease=0").reach("summit")
    votes = {answer.subject: answer.votes for answer in play.view.answers()}
    cooler = [ally for ally in ALLIES if votes["one-veto"][ally].yes < votes["observers"][ally].yes]
    assert cooler == [play.game.names.states[play.game.space.world.calendar["defender"][0]]] != ["ARD"]


@pytest.mark.parametrize("tolerated", [0, 1, 2])
def test_the_chance_of_the_ruling_is_the_sum_over_all_votes_that_carry_it(tolerated):
    game = Play(f"organisations.PACT.charter.dissent={tolerated}", leans(ARD=3, BOR=2, DUN=2, EST=1)).reach("visit").game
    odds = np.zeros((len(game.names.states), 2))
    ruling, _ = read_outlook(game.space.fork().world, game.setting, odds)
    chances_of_no = [odds[game.names.state(voter), 1] for voter in (*ALLIES, "CEL")]  # the leading power is the first
    carrying = (noes for noes in product((0, 1), repeat=5) if not noes[0] and sum(noes) <= tolerated)
    total = sum(prod(chance if no else 1 - chance for chance, no in zip(chances_of_no, noes, strict=True)) for noes in carrying)
    assert 0.01 < total < 0.99 and ruling == pytest.approx(total)
