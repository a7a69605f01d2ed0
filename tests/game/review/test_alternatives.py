"""A game is compared with the record and with its ministers' game, and each difference is traced to a decision."""

from datetime import date

import pytest

from sim.game.review.alternatives import Alternatives, leave_to_ministers, match_fights, outcome_of, play_on_from
from sim.game.session import Game
from sim.game.storage.copies import copy_of
from sim.narration import facts
from sim.rules.orders.order import Order

pytestmark = pytest.mark.extended

ARMENIA = (facts.SEAT, "CSTO", "ARM")
END = date(2023, 12, 1)


def armenia():
    return Game.start("real-timeline", 3, {"ARM": "person"}, bookmark="bloody-january")


@pytest.fixture(scope="module")
def walkout():
    """Armenia spends a little on its army, gives notice, and spends a little more."""
    game = armenia()
    orders = (
        (date(2022, 3, 10), Order("ARM", "budget", "do", value=0.01)),
        (date(2022, 4, 10), Order("ARM", "membership", "give_notice", organisation="CSTO")),
        (date(2022, 5, 10), Order("ARM", "budget", "do", value=0.01)),
    )
    for day, order in orders:
        leave_to_ministers(game, day)
        assert game.give(order) is None
    leave_to_ministers(game, END)
    return game


def test_a_game_without_decisions_is_its_ministers_game():
    game, other = armenia(), armenia()
    leave_to_ministers(game, END)
    other.pass_time(date(2022, 7, 9), answers=False)
    leave_to_ministers(other, END)
    compared = Alternatives(game)
    assert not compared.decisions and not any(one.is_yours for one in compared.differences())
    assert outcome_of(other).facts == compared.ministers.facts


def test_a_difference_is_traced_to_the_decision_that_made_it(walkout):
    digest, compared = walkout.digest(), Alternatives(walkout)
    assert len(compared.decisions) == 3
    assert (compared.yours.value(ARMENIA), compared.record.value(ARMENIA)) == (None, "member")
    assert (ARMENIA, True, True) in compared.differences()
    assert compared.cause(ARMENIA).entry["option"] == "give_notice"
    assert compared.cause((facts.SEAT, "CSTO", "RUS")) is None
    assert walkout.digest() == digest and len(walkout.branches) == 1


def test_playing_on_starts_just_before_the_decision(walkout):
    game = copy_of(walkout)
    play_on_from(game, Alternatives(game).cause(ARMENIA))
    assert game.today == date(2022, 4, 10) and game.branch.number == 1
    assert game.give(Order("ARM", "membership", "give_notice", organisation="CSTO")) is None


def test_the_record_has_the_deployment_of_2022_and_no_invented_numbers(walkout):
    record = Alternatives(walkout).record.facts
    assert [key for key in record if key[0] == facts.FORCE] == [(facts.FORCE, "CSTO", "KAZ", "2022", "1")]
    assert not [key for key in record if key[0] == facts.CLAUSE]
    assert all(fact.size == 0.0 for fact in record.values())
    fights = {fact.event: fact.value for key, fact in record.items() if key[0] == facts.FIGHT}
    assert (fights["armenia_sept_2022"], fights["karabakh_2023"]) == ("frozen_line", "territory_lost")


def test_an_invented_world_has_no_record():
    game = Game.start("tutorial", 1, {"VAL": "person"})
    game.pass_time(game.day + 30, answers=False)
    assert Alternatives(game).record is None


def test_a_variant_with_its_own_events_is_not_compared_with_its_parents_record():
    game = Game.start("preserved-ussr-federation", 1, {"KAZ": "person"})
    game.pass_time(game.day + 30, answers=False)
    assert Alternatives(game).record is None


def test_the_war_with_which_a_bookmark_begins_is_compared_with_the_record():
    game = Game.start("real-timeline", 3, {"ARM": "person"}, bookmark="forty-four-days")
    leave_to_ministers(game, date(2021, 3, 1))
    alternatives = Alternatives(game)
    key = ("fight", "aggression", "ARM", "AZE", "2020", "1")
    assert key in [difference.key for difference in alternatives.differences()]
    assert alternatives.yours.facts[key].size > 1000
    assert alternatives.record.value(key) == "territory_lost"


def test_a_scenario_fight_in_another_year_is_the_same_fight():
    early, late, other = ((facts.FIGHT, "insurgency", "TJK", "AFG", year, "1") for year in ("1992", "1993", "1999"))
    war, rising = facts.Fact("held", event="tajik-war"), facts.Fact("held")
    assert match_fights({late: war, other: rising}, {early: war}) == {early: war, other: rising}
