"""A calendar's crisis asks about allies and plans, and its forecasts are those of the game."""

from datetime import date
from pathlib import Path

import pytest
import yaml
from calendar_game import ENEMIES, FIVE, FRIENDS

from sim.game.turns.baselines import planner
from sim.game.turns.questions import Turn
from sim.game.turns.table import Table
from sim.game.view.seat import SeatView
from sim.rules.orders.order import Order


@pytest.fixture(autouse=True)
def few_rehearsals(monkeypatch):
    monkeypatch.setattr("sim.game.forecasting.crisis_outcomes.DRAWS", 4)


def at_the_appeal(*overrides: str, ask=None) -> Table:
    table = Table.start(FIVE, "CEL", "eve", 1, ask, overrides=overrides)
    while table.question.answers[-1].category != "appeal":
        table.play("pass")
    return table


def rest_of(table: Table, *moves: str) -> list[str]:
    """Play to the end with the listed moves where they are legal, and return the kinds of question."""
    asked = []
    while (question := table.question) is not None:
        asked.append(question.kind)
        table.play(next((move.id for move in question.answers if move.id in moves), "pass"))
    return asked


def test_after_a_pass_the_staff_fights_as_the_computer_does():
    table, idle = at_the_appeal(ENEMIES), Table.start(FIVE, "CEL", "eve", 1, ("hand", "card", "decision"), overrides=[ENEMIES])
    assert [move.id for move in table.question.moves] == ["pass", "appeal:collective_defence", "appeal:statement", "appeal:none"]
    table.schedule.wars.asks_every_turn = True
    assert [kind for kind in rest_of(table) if kind != "hand"] == ["decision", "plan"]
    rest_of(idle)
    assert SeatView(table.game, "CEL").calendar.outcomes() == SeatView(idle.game, "CEL").calendar.outcomes()


def test_the_appeal_shows_the_chance_of_the_calendar_and_the_planner_asks_friends_for_troops():
    table = at_the_appeal(FRIENDS, "events.war.crisis.delimited=false", "events.war.crisis.clarity=0.6")
    calendar, troops = SeatView(table.game, "CEL").calendar, table.question.move("appeal:collective_defence")
    assert troops.facts["chance"] == round(calendar.chance_at_crisis(), 3)
    alone, helped = SeatView(table.game, "CEL").wars.rehearse(calendar.crisis()).result()[troops.id].stakes
    assert troops.facts["outlook"]["security"] == round(alone + calendar.chance_at_crisis() * (helped - alone), 1)
    assert helped > alone + 20 and f"allied troops: {helped:.0f}; Security after a refusal: {alone:.0f}" in troops.text
    assert planner(table) is troops
    assert "Security" in troops.text and "Security" not in troops.description.plain


def test_a_player_is_asked_about_the_enemys_offer_and_accepting_it_ends_the_fight():
    table = Table.start(FIVE, ["CEL", "FEN"], seed=1, ask=["plan"], overrides=[ENEMIES, "states.FEN.playable=true"])
    table.schedule.wars.asks_every_turn = True
    crisis = table.question.turn.subject
    assert table.game.give(Order("FEN", "command", "talks", crisis)) is None
    table.schedule.close(Turn("FEN", "plan", crisis))
    table.refresh()
    assert (table.question.seat, table.question.facts["war"]["topic"]) == ("CEL", "terms")
    day, refusing = table.game.day, table.clone()
    rest_of(table, "plan:accept")
    rest_of(refusing)
    accepted, refused = (
        next(event.day for event in one.game.events if (event.kind, event.subject) == ("crisis decided", crisis))
        for one in (table, refusing)
    )
    assert accepted == day < refused


def test_the_appeal_against_rebels_goes_to_the_alliance_whose_odds_were_shown(tmp_path):
    world = yaml.safe_load(Path(FIVE).read_text(encoding="utf-8"))
    charter = {"ladder": ["statement", "peacekeepers"], "in_case_of": {"otherwise": "peacekeepers"}}
    world["organisations"]["CLUB"] = {"name": "The Club", "kind": "union", "members": {"ARD": {}, "CEL": {}}, "charter": charter}
    world["events"]["war"]["crisis"] = {"kind": "insurgency", "target": "CEL", "intensity": 0.6, "external": 0.2}
    del world["events"]["leak"]
    world["events"]["corps"] = {"at": date(2000, 1, 2), "do": [{"force": {"organisation": "CLUB", "kind": "peacekeepers"}}]}
    (path := tmp_path / "rising.yaml").write_text(yaml.safe_dump(world, sort_keys=False), encoding="utf-8")
    table = Table.start(str(path), "CEL", "eve", 1, ("decision",))
    while not (appeals := [one for one in table.game.waiting("CEL") if one.kind == "appeal"]):
        table.play("pass")
    assert [one.organisation for one in appeals] == ["PACT"]
