"""Goals are facts of the world: the engine sets and judges them, governments pursue them, and `check` finds impossible ones."""

from datetime import date

import pytest

from sim.authoring.checks.passes.goals import goals_that_never_hold
from sim.game.forecasting.goal_chances import GoalOdds
from sim.game.forecasting.rollouts import Rollouts
from sim.game.session import Game
from sim.game.storage import saves
from sim.rules.vocab import deals, kinds
from sim.rules.world.law import NUMBER
from sim.scenario.load import examine, load

pytestmark = pytest.mark.extended

WORLD = """
format: 2
id: goals
title: A giant and two small allies
span: {from: 1990-01-01, to: 1999-12-31}
focus: PACT
states:
  RUS: {name: Giant, capital: {name: Moscow, latitude: 55.7, longitude: 37.6}, neighbours: [POL], population: 288000000,
        gdp: 1500000000000, active_military: 3990000, stability: 0.9}
  POL: {name: Poland, capital: {name: Warsaw, latitude: 52.2, longitude: 21.0}, population: 38000000, gdp: 66000000000,
        active_military: 312000, stability: 0.9, towns: {gdansk: {name: Gdansk, at: [18.6, 54.4]}}}
  BGR: {name: Bulgaria, capital: {name: Sofia, latitude: 42.7, longitude: 23.3}, population: 8700000, gdp: 21000000000,
        active_military: 129000, stability: 0.9}
organisations:
  PACT: {name: The Pact, leading: RUS, members: {RUS: {}, POL: {}, BGR: {}}}
flags: {lamp: false}
events:
  lit: {at: 1991-03-01, do: [set: {flag: lamp, to: true}]}
  out: {at: 1991-05-01, do: [set: {flag: lamp, to: false}]}
  coup: {at: 1991-07-01, do: [leader: {state: BGR, how: deposed}]}
  raid:
    at: 1991-08-01
    crisis: {kind: aggression, target: POL, aggressor: RUS, aim: land, intensity: 0.6, until: 1991-08-20, ends: frozen_line,
             places: {bridge: {kind: bridge, at: [23, 52], status: lost}, rear: {kind: town, at: [20, 52], kept: true}}}
bookmarks:
  winter:
    day: 1991-01-01
    until: 1991-12-31
    title: Winter
    line: It is cold.
    story: It is very cold.
    seats:
      BGR:
        line: Watch.
        aims:
          AIMS
      RUS:
        line: Lead.
        aims:
          vote: {title: A ballot, day: 1991-12-01, condition: "by_ballot(PACT, use_of_force) and not member(BGR, PACT)",
                 won: Yes., lost: No.}
      POL:
        line: Wait.
        aims:
          lamp: {title: Lamp, day: 1991-04-01, condition: flag(lamp), won: Lit., lost: Dark., weight: 3}
          late: {title: Late, day: 1991-06-01, condition: flag(lamp), won: Lit., lost: Dark.}
"""


def written(tmp_path, *aims):
    path = tmp_path / "goals.yaml"
    rows = [f"g{place}: {{title: Goal, won: Won., lost: Lost., {aim}}}" for place, aim in enumerate(aims)]
    path.write_text(WORLD.replace("AIMS", "\n          ".join(rows)), encoding="utf-8")
    return str(path)


def started(tmp_path, *aims, length="hour"):
    path = written(tmp_path, *aims or ["day: 1991-12-01, condition: 'true'"])
    return Game.start(path, 1, {"POL": "person"}, bookmark="winter", length=length)


def test_each_way_of_judging(tmp_path):
    game = started(
        tmp_path,
        "day: 1991-04-01, condition: flag(lamp)",
        "day: 1991-06-01, condition: flag(lamp)",
        "by: 1991-06-01, condition: flag(lamp)",
        "day: 1991-06-01, always: true, condition: not flag(lamp)",
        "day: 1991-02-20, always: true, condition: not flag(lamp)",
        "day: 1991-06-01, level: home, at_least: 1",
    )
    game.pass_time(date(1991, 6, 10), answers=False)
    assert [(goal.result, str(goal.decided)) for goal in game.goals("BGR")] == [
        ("won", "1991-04-01"), ("lost", "1991-06-01"), ("won", "1991-03-04"), ("lost", "1991-03-04"), ("won", "1991-02-20"),
        ("won", "1991-06-01"),
    ]  # fmt: skip


def test_the_score_is_weighted_and_survives_rewinding_and_saving(tmp_path):
    game = started(tmp_path)
    assert game.score("POL") == 0.0
    game.pass_time(date(1991, 3, 10), answers=False)
    assert game.score("POL") == 100.0 and all(goal.is_open and goal.holds for goal in game.goals("POL"))
    game.pass_time(date(1991, 6, 10), answers=False)
    assert game.score("POL") == 75.0
    assert [(one.aim, one.room >= 0) for one in game.cabinet.ledger.reached] == [("lamp", True), ("late", False)]
    saves.save(game, tmp_path / "game.article4")
    assert saves.load(tmp_path / "game.article4").goals("POL") == game.goals("POL")
    game.rewind(date(1991, 2, 1))
    assert [goal.result for goal in game.goals("POL")] == ["open", "open"] and not game.cabinet.ledger.reached


def test_setbacks_and_places_outlast_the_fight(tmp_path):
    facts = ("overthrown(BGR)", "overthrown(RUS)", "place_held(bridge)", "place_held(gdansk)")
    facts += ("soldiers_lost(POL) > 0", "soldiers_lost(BGR) > 0")
    game = Game.start(written(tmp_path, *(f"day: 1991-09-01, condition: {fact}" for fact in facts)), 1, {"RUS": "person"},
                      bookmark="winter")  # fmt: skip
    assert [goal.holds for goal in game.goals("BGR")] == [False, False, True, True, False, False]
    game.pass_time(date(1991, 9, 2), answers=False)
    assert [goal.is_won for goal in game.goals("BGR")] == [True, False, False, True, True, False]


def test_states_without_written_goals_and_later_years_get_generic_ones(tmp_path):
    game = Game.start(written(tmp_path, "day: 1991-12-01, condition: 'true'"), 1, {})
    assert [goal.name.split()[0] for goal in game.goals("RUS")] == ["nobody-leaves", "no-coffins", "stay-in-office"]
    game.pass_time(game.last_day + 1, answers=False)
    goals = game.goals("BGR")
    assert [goal.day.year for goal in goals] == [1992] * 3 + [1994] * 3 + [1999] * 3 and not any(goal.is_open for goal in goals)
    assert [goal.result for goal in goals if goal.name.startswith("stay-in-office")] == ["lost"], "it is not set once impossible"
    with pytest.raises(ValueError, match="there is no state 'XYZ'"):
        game.goals("XYZ")


def test_open_goals_are_interests_of_every_seat(tmp_path):
    game = started(tmp_path, "day: 1991-02-01, condition: 'not (troops_hosted(POL) > 0 or clause(PACT, days) > 2)'")

    def interests(state):
        return [row for row in game.space.world.interests[game.names.state(state)].tolist() if row[0]]

    ballot = (deals.CLAUSE, NUMBER["council.use_of_force.rule"], float(kinds.SIMPLE_MAJORITY), 2.0)
    assert interests("RUS") == [ballot, (deals.MEMBER, game.names.state("BGR"), 0.0, -2.0)]
    assert interests("BGR") == [(deals.HELP, game.names.state("POL"), 0.0, -2.0), (deals.CLAUSE, NUMBER["days"], 2.0, 2.0)]
    game.pass_time(date(1991, 2, 2), answers=False)
    assert interests("BGR") == []


@pytest.mark.parametrize(
    ("condition", "weights"),
    [
        ("flag(lamp) or not member(POL, PACT)", []),
        ("not member(POL, PACT) or not member(RUS, PACT) or flag(lamp)", []),
        ("not member(POL, PACT) or not member(RUS, PACT)", [-2.0, -2.0]),
        ("not (flag(lamp) or not member(POL, PACT))", [2.0]),
    ],
)
def test_a_duty_that_ends_with_a_membership_is_no_wish_to_end_it(tmp_path, condition, weights):
    game = started(tmp_path, f"day: 1991-02-01, condition: '{condition}'")
    interests = game.space.world.interests[game.names.state("BGR")]
    assert interests["weight"][interests["kind"] == deals.MEMBER].tolist() == weights


def test_chances_are_blind_to_the_script_and_follow_a_changed_world(tmp_path):
    game = started(tmp_path)
    plain = GoalOdds(Rollouts.of(game, "goals", None, branch=0), game.goals("POL"), 8).run()
    assert plain.chances() == {"lamp": 0.0, "late": 0.0}, "the event that lights the lamp is hidden"
    lit = game.space.fork()
    lit.world.variables["value"][0] = 1.0
    changed = GoalOdds(Rollouts.of(game, "goals", lit, branch=0), game.goals("POL"), 8).run()
    assert changed.chances() == {"lamp": 1.0, "late": 1.0}
    assert changed.scores().tolist() == [100.0] * 8


@pytest.mark.parametrize(
    ("aim", "cause"),
    [
        ("day: 1991-12-01, condition: 'member(POL, PACT) and not member(POL, PACT)'", "its condition is never true"),
        ("by: 1991-06-01, condition: fired(coup)", "it cannot be true by 1991-06-01"),
        ("day: 1991-06-01, condition: year > 1991", "it cannot be true on 1991-06-01"),
        ("day: 1990-06-01, condition: flag(lamp)", "before its bookmark begins on 1991-01-01"),
        ("by: 1991-08-01, condition: fired(coup)", None),
    ],
)
def test_a_goal_that_can_never_hold_gets_one_message(tmp_path, aim, cause):
    view = examine(written(tmp_path, aim)).lint_context()
    goals_that_never_hold(view)
    assert [cause in str(finding.fault.message) for finding in view.findings] == [True] * (cause is not None)


@pytest.mark.parametrize(
    "world", ["real-timeline", "present", "ukraine-intervention", "nato", "ecowas", "fourteen-votes", "siberia", "preserved-ussr"]
)
def test_shipped_seats_have_facts_as_goals(world):
    scenario = load(world).scenario
    for mark in scenario.bookmarks.values():
        days = (mark.until, scenario.span.last)  # a campaign's goals are judged on the last day of a game of any length
        for seat in mark.seats.values():
            facts = [aim for aim in seat.aims.values() if aim.condition and aim.text and "_meter" not in aim.condition]
            assert len(facts) >= 2
            assert all(mark.day < aim.day <= mark.until or aim.day in days for aim in seat.aims.values())


def test_the_chance_of_a_goal_allows_for_the_scenarios_own_events():
    """The Siberian alliance is founded by events. Without them its members' goals would show as hopeless."""
    game = Game.start("siberia", 1, {"SIB": "person"}, bookmark="an-ocean-away")
    odds = game.foresight.goal_odds("SIB")
    odds.ticket.result(120)
    game.close()
    alliance = next(goal for goal in game.goals("SIB") if "members(" in goal.entry.condition)
    assert 0.1 < odds.chances()[alliance.name] < 0.9
