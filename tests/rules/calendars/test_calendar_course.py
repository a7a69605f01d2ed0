"""A calendar from its first day to its close: the crisis, the score, the computer's play, and saves."""

import math
from datetime import date

import pytest
from calendar_game import ENEMIES, FIVE, FRIENDS, WITH_RIVAL, Play, leans

from sim.game.session import Game
from sim.game.storage import saves
from sim.game.turns.table import Table
from sim.game.view.calendar import Calendar
from sim.rules.compiler import call
from sim.rules.engine.run import Run
from sim.rules.fights.setbacks import share_lost
from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import theatre_of
from sim.rules.vocab import calendars, kinds, theatre
from sim.scenario.build import build
from sim.scenario.load import load


@pytest.fixture(scope="module")
def alone():
    return Play(ENEMIES).finish()


def test_the_game_ends_with_the_crisis_and_scores_the_mean_of_the_three_outcomes(alone):
    assert alone.game.is_calendar_over and date(2000, 12, 4) < alone.game.today <= date(2001, 3, 2)
    assert alone.table.score("CEL") == pytest.approx(alone.view.outcomes().score, abs=0.05)


def test_a_defeat_costs_office(alone):
    security, office, independence = alone.view.outcomes()
    assert security < 70 and (office, independence) == pytest.approx((70 - 0.4 * (70 - security), 60))


def test_a_rejected_ruling_costs_office_once():
    law = "organisations.PACT.charter.in_case_of={attack: defence, border: statement, otherwise: statement}"
    play = Play(ENEMIES, law, "events.war.crisis.delimited=false")
    security, office, _ = play.finish().view.outcomes()
    assert office == pytest.approx(70 - 0.4 * (70 - security) - 4)


def test_calling_up_reserves_costs_office():
    offices = []
    for part in (0.0, 0.25, 1.0):
        table = Table.start(FIVE, "CEL", "eve", seed=1, ask=["plan"], overrides=[FRIENDS])
        table.schedule.wars.asks_every_turn = True
        game, crisis = table.game, table.question.turn.subject
        men = int(part * game.space.world.theatre_sides["reserve"][theatre_of(game.space, crisis), 0])
        assert not men or game.give(Order("CEL", "command", "reinforce", crisis, float(men))) is None
        table.refresh()
        table.play("pass")
        assert table.question is None
        offices.append(Calendar(table.game, "CEL").outcomes().office)
    assert offices == pytest.approx([70, 67, 58], abs=0.5)


def test_allies_who_come_save_security(alone):
    helped = Play(FRIENDS).finish()
    assert alone.view.chance_at_crisis() < 0.01 and helped.view.chance_at_crisis() > 0.99
    assert helped.view.outcomes().security > alone.view.outcomes().security + 20


def test_troops_that_were_sent_away_are_missed():
    before = Play("events.war.crisis.men=6000").answer("visit:pledge:EST").reach("call")
    at_home = before.view.stakes().result().alone.security
    assert before.answer("call:keep").view.stakes().result().alone.security < at_home


def test_the_calendar_closes_on_its_last_day_while_the_fight_goes_on():
    play = Play(ENEMIES, "calendar.crisis.until=2000-12-05").finish()
    assert play.game.is_calendar_over and play.game.today <= date(2000, 12, 6)


def test_the_computer_follows_a_calendar_that_nobody_plays():
    start, seen, digests = (
        build(load(FIVE, [WITH_RIVAL, leans(ARD=1, BOR=1, DUN=1, EST=1), "parameters.calendar_resolve=60"])),
        set(),
        [],
    )
    for seed in (1, 2, 3, 1):
        run = Run(start, seed)
        events, _ = run.finish()
        assert run.fault is None and run.space.world.calendar["stage"][0] == calendars.CLOSED
        assert (events["kind"] == kinds.E_CALENDAR_CLOSED).sum() == 1
        seen |= set(events["kind"].tolist())
        digests.append(run.space.digest())
    assert {kinds.E_PLEDGED, kinds.E_ASK_TAKEN, kinds.E_PLEDGE_KEPT, kinds.E_SUMMIT_VOTE} <= seen
    assert digests[0] == digests[3] != digests[1]


def test_a_computer_player_leaves_its_calendar_to_the_rule_of_thumb():
    statuses = []
    for level in ("judgement", "objectives"):
        game = Game.start(
            FIVE, 1, {"CEL": level}, overrides=[leans(ARD=1, BOR=1, DUN=1, EST=1), "parameters.calendar_resolve=60"]
        )
        game.advance(date(2000, 3, 10))
        statuses.append(game.space.world.asks["status"].tolist())
    assert statuses[0] == statuses[1] and calendars.OWED in statuses[0]


def test_looking_ahead_changes_nothing():
    play = Play(WITH_RIVAL).reach("visit")
    digest = play.game.digest()
    assert [answer.id for answer in play.view.answers()] == [*play.view.plan().result()] == play.moves()
    assert play.view.advice() in play.moves() and play.view.stakes().result() is not None
    assert play.game.digest() == digest


@pytest.mark.parametrize("kind", ["visit", "summit", "call"])
def test_a_save_opens_at_its_question_and_plays_on_alike(kind, tmp_path):
    play = Play(WITH_RIVAL).answer("visit:pledge:ARD").reach(kind)
    path = play.table.save(tmp_path / "five.article4")
    loaded, last = Table.load(path), play.moves()[-1]
    assert saves.replay(path).digest == play.game.digest()
    assert [move.id for move in loaded.question.moves] == [move.id for move in play.table.question.moves]
    for table in (loaded, play.table):
        table.play(last)
        table.play_out(lambda _: "pass")
    assert loaded.game.digest() == play.game.digest()


def test_a_rewound_pledge_is_forgotten():
    play = Play().answer("visit:stay").reach("visit")
    day, before = play.game.today, (play.statuses(), play.stances(), play.view.outcomes(), play.view.decision())
    play.answer("visit:pledge:ARD", "call:keep").game.rewind(day)
    assert (play.statuses(), play.stances(), play.view.outcomes(), play.view.decision()) == before


def test_a_reluctant_state_does_not_veto_its_own_appeal():
    play = Play(FRIENDS, "parameters.vote_habit=-1", "parameters.vote_solidarity=0").reach("visit")
    allies = math.prod(1.0 - odds.no for odds in play.view.outlook().odds.values())
    assert play.view.outlook().ruling == pytest.approx(allies, abs=0.005)


@pytest.mark.parametrize(("aim", "lost"), [(theatre.POWER, 0.5), (theatre.LAND, 0.0)])
def test_sharing_power_costs_what_the_challenger_held(alone, aim, lost):
    world = alone.game.space.fork().world
    world.theatres["aim"][0], world.theatres["outcome"][0] = aim, theatre.SETTLED
    places = world.theatre_places[0]
    places["wanted"], places["worth"], places["status"] = 0, 1.0, theatre.HELD
    places["wanted"][:2], places["status"][0] = 1, theatre.LOST
    assert call(share_lost, world, 0) == lost
