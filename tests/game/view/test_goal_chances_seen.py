"""A goal's chance looks as far ahead as the goal."""

from sim.game.session import Game
from sim.game.view.seat import SeatView

SCENARIO = """
format: 3
id: distant-goal
title: A distant goal
span: {from: 2000-01-01, to: 2009-12-31}
focus: PACT
states:
  BIG: {name: Bigland, capital: {name: Bigton, latitude: 55, longitude: 37},
        population: 9.0e+7, gdp: 9.0e+11, active_military: 600000}
  MID: {name: Midland, capital: {name: Midtown, latitude: 50, longitude: 40},
        population: 8.0e+6, gdp: 2.0e+10, active_military: 4000}
organisations:
  PACT: {name: The Pact, leading: BIG, members: {BIG: {}, MID: {}}}
flags: {shut: false}
events:
  border-shut: {title: The border is shut, at: 2006-06-01, do: [{set: {flag: shut, to: true}}]}
bookmarks:
  start:
    day: 2000-01-01
    until: 2006-12-31
    evening: 2006-12-31
    title: The start
    line: It begins.
    story: It begins today.
    seats:
      MID:
        line: You govern Midland.
        aims:
          open: {title: Open, text: The border is open., day: 2006-12-31, condition: not flag(shut), won: Open., lost: Shut.}
          shut: {title: Shut, text: The border is shut., day: 2006-12-31, condition: flag(shut), won: Shut., lost: Open.}
"""


def test_a_goal_more_than_five_years_away_gets_its_true_chance(tmp_path):
    path = tmp_path / "distant.yaml"
    path.write_text(SCENARIO, encoding="utf-8")
    game = Game.start(str(path), 1, {"MID": "person"}, bookmark="start")
    situation = SeatView(game, "MID").situation
    odds = game.foresight.goal_odds("MID")
    odds.ticket.result(120)
    game.close()
    assert {goal.name: goal.holds for goal in situation.goals()} == {"open": True, "shut": False}
    assert odds.chances() == {"open": 0.0, "shut": 1.0}
