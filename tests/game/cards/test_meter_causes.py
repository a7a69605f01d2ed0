"""The causes of Threat, Home and Trust add up to the readings and to their changes."""

import math
from datetime import date

import numpy as np
import pytest

from sim.game.cards.meter_causes import UNEXPLAINED, _between, at_start_of, of_level, since
from sim.game.core.meters import causes_of_change, explain_meters
from sim.game.session import Game
from sim.game.view.meters import MeterChange
from sim.game.view.situation import (
    Situation,
)
from sim.gui.screens.common.meter_tooltips import meter_tip
from sim.rules.compiler import call
from sim.rules.vocab.cards import LEVELS
from sim.rules.world.disputes import dispute_between

pytestmark = pytest.mark.extended


@pytest.fixture(scope="module")
def game():
    """Armenia through the war of 2020, under whatever government."""
    game = Game.start("real-timeline", 5, {"ARM": "person"}, bookmark="forty-four-days")
    while game.today < date(2021, 4, 10):
        game.cabinet.follow()
        game.pass_time(date(2021, 4, 10), answers=False)
    return game


def causes(cabinet, month):
    """The causes of the changes during the month before month `month` of the game."""
    past = cabinet.ledger.past
    return _between(past[month - 1][1], at_start_of(cabinet, month - 1), past[month][1], at_start_of(cabinet, month))


def sums(found):
    return [sum(cause.by for cause in of_level(found, level)) for level in LEVELS]


def test_the_causes_add_up_to_the_readings_of_every_state(game):
    digest = game.digest()
    for state in game.names.states:
        assert sums(game.meter_causes(state)) == pytest.approx(game.meters(state), abs=1e-6), state
    assert game.digest() == digest


def test_the_causes_of_every_month_add_up_to_its_change(game):
    past = game.cabinet.ledger.past
    assert len(past) == 8
    for month in range(1, len(past)):
        found = causes(game.cabinet, month)
        assert sums(found) == pytest.approx(np.array(past[month][1]) - np.array(past[month - 1][1]), abs=1e-6)
        assert all(cause.sort != UNEXPLAINED for cause in found)


def test_the_end_of_the_war_is_the_main_cause_of_the_fall_in_threat(game):
    found = [cause for month in range(1, 8) for cause in of_level(causes(game.cabinet, month), "threat")]
    assert min(found, key=lambda cause: cause.by)[1:3] == ("fighting", "aggression")


def test_since_last_month_is_what_the_bar_shows(game):
    ledger = game.cabinet.ledger
    assert sums(since(game.cabinet)) == pytest.approx(ledger.levels.since(ledger.past[-2][1]), abs=1e-6)


def test_the_rounded_shares_add_up(game):
    past = game.cabinet.ledger.past
    for month in range(1, 8):
        for level, old, new in zip(LEVELS, past[month - 1][1], past[month][1], strict=True):
            moved = MeterChange.of(game.names, level, round(new) - round(old), causes(game.cabinet, month))
            assert sum(by for _, by in moved.shares()) == moved.by
            assert not [words for words, _ in moved.shares() if "{" in words]
    for level, reading in zip(LEVELS, game.meters("ARM"), strict=True):
        tip = meter_tip(Situation(game, "ARM"), level)
        assert sum(int(row.value.replace("\N{MINUS SIGN}", "-")) for row in tip.rows if row.value) == round(reading)
        assert all(row.tip().rows for row in tip.rows if row.tip is not None)


def test_the_trust_ledger_holds_the_terms_of_each_allys_vote(game):
    ledger = game.trust_ledger("ARM")
    assert (ledger.attacker, ledger.chance) == ("AZE", ledger.dangers["AZE"].help)
    assert 100 * sum(one.share * one.help for one in ledger.dangers.values()) == pytest.approx(game.meters("ARM").trust)
    assert {ally.state for ally in ledger.allies} == set(game.snapshot.members()) - {"ARM"}
    for ally in ledger.allies:
        assert ally.yes == pytest.approx(1.0 / (1.0 + math.exp(-sum(ally.terms.values()))))
    assert ledger.upheld == pytest.approx(math.prod(1.0 - ally.blocks for ally in ledger.allies), rel=0.02)
    assert ledger.chance == pytest.approx(ledger.upheld * ledger.sends) and ledger.chance < ledger.plain
    assert not game.trust_ledger("TKM").allies


def test_the_chance_of_help_does_not_jump_when_another_attacker_becomes_the_likeliest(game):
    space, seen = game.space.fork(), []
    dispute = call(dispute_between, space.world, game.names.state("AZE"), game.names.state("ARM"))
    for severity in np.geomspace(1e-4, 10.0, 60):
        space.world.disputes["severity"][dispute] = severity
        seen.append(explain_meters(space, game.setting, game.names, "ARM")[2])
    readings = [one.reading for one in seen]
    assert len({one.ledger.attacker for one in seen}) > 1 and np.ptp(readings) > 10
    assert np.abs(np.diff(readings)).max() < np.ptp(readings) / 8
    largest, *_ = causes_of_change(seen[0], seen[-1])
    assert (largest.sort, largest.about) == ("attacker", "AZE")


def test_a_government_without_territory_has_causes_too():
    game = Game.start("preserved-ussr", 1, {"UNI": "person"}, bookmark="the-union-that-stayed")
    while game.today < date(1992, 2, 2):
        game.pass_time(date(1992, 2, 2), answers=False)
    for state in game.names.states:
        assert sums(game.meter_causes(state)) == pytest.approx(game.meters(state), abs=1e-6), state
    assert not of_level(causes(game.cabinet, 1), "home")
    assert Situation(game, game.at_table).recent_change("home").by == 0
