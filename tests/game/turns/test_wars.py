"""A war that is left to the General Staff asks about allies, reserves and terms, and its forecasts are those of the game."""

from datetime import date
from pathlib import Path

import pytest
import yaml
from calendar_game import ENEMIES, FIVE, FRIENDS

from sim.game import KINDS
from sim.game.core.standing_orders import TAKEN_OVER
from sim.game.turns.baselines import planner
from sim.game.turns.questions import STAFF_KINDS, WAR_KINDS
from sim.game.turns.table import Table
from sim.game.view.seat import SeatView
from sim.rules.orders.order import Order
from sim.rules.orders.troop_orders import theatre_of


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


def commands(table: Table) -> list[tuple[str, str]]:
    return [(entry["option"], entry["by"]) for entry in table.game.branch.entries if entry["kind"] == "command"]


def test_a_calendar_asks_three_things_and_the_staff_fights_as_the_computer_does():
    table, idle = at_the_appeal(ENEMIES), Table.start(FIVE, "CEL", "eve", 1, ("hand", "card", "decision"), overrides=[ENEMIES])
    assert table.schedule.ask == set(STAFF_KINDS)
    assert [move.id for move in table.question.moves] == ["pass", "appeal:collective_defence", "appeal:statement", "appeal:none"]
    asked = [kind for kind in rest_of(table, "reserves:none", "terms:fight") if kind != "hand"]
    assert asked == ["decision", "reserves", "terms", "decision"]  # the last is the second appeal, after a lost town
    rest_of(idle)
    assert SeatView(table.game, "CEL").calendar.outcomes() == SeatView(idle.game, "CEL").calendar.outcomes()


def test_other_starts_keep_their_questions():
    assert Table.start(FIVE, "ARD").schedule.ask == set(KINDS)
    assert "fight" in (asked := rest_of(at_the_appeal(ask=KINDS))) and set(asked).isdisjoint(WAR_KINDS)


def test_the_appeal_shows_the_chance_of_the_calendar_and_the_planner_asks_friends_for_troops():
    table = at_the_appeal(FRIENDS, "events.war.crisis.delimited=false", "events.war.crisis.clarity=0.6")
    calendar, troops = SeatView(table.game, "CEL").calendar, table.question.move("appeal:collective_defence")
    assert troops.facts["chance"] == round(calendar.chance_at_crisis(), 3)
    alone, helped = SeatView(table.game, "CEL").wars.rehearse("appeal", calendar.crisis()).result()[troops.id].stakes
    assert troops.facts["outlook"]["security"] == round(alone + calendar.chance_at_crisis() * (helped - alone), 1)
    assert helped > alone + 20 and f"{alone:.0f} after a refusal and {helped:.0f} with allied troops" in troops.text
    assert planner(table) is troops
    assert "Expected: security" in troops.text and "Expected" not in troops.description.plain


def test_a_call_up_costs_what_it_says_and_is_not_asked_again_after_loading(tmp_path):
    table = at_the_appeal(ENEMIES)
    table.play("pass")
    game, crisis, move = table.game, table.question.turn.subject, table.question.move("reserves:all")
    spared = table.clone()
    text = move.text
    table.play(move)
    table.save(tmp_path / "war.article4")
    assert Table.load(tmp_path / "war.article4").question.kind == "terms"
    for one in (game, spared.game):
        one.pass_time(answers=False)
    assert game.space.world.theatre_sides["reserve"][theatre_of(game.space, crisis), 0] < 1.0
    without, after = (one.space.world.states["readiness"][game.names.state("CEL")] for one in (spared.game, game))
    assert without > after and f"readiness at home by {100 * (without - after):.0f}." in text


def test_an_offer_of_terms_is_renewed_in_every_turn_until_it_is_withdrawn():
    table = at_the_appeal(ENEMIES)
    while table.question.kind != "terms":
        table.play("pass")
    game, crisis = table.game, table.question.turn.subject
    table.play("terms:offer")
    table.schedule.pass_time(game.day + 1)
    rest_of(persisting := table.clone())
    assert commands(persisting)[:2] == [("talks", "person"), ("talks", "policy")]
    stay, withdraw = SeatView(game, "CEL").wars.options("terms", crisis)
    assert stay.id == "terms:offer" and game.give(withdraw.order) is None
    rest_of(table)
    assert commands(table) == [("talks", "person"), ("staff", "person")]


def test_a_player_who_takes_command_is_given_the_turns_instead():
    table = at_the_appeal(ENEMIES, ask=(*KINDS, *WAR_KINDS))
    table.play("pass")
    assert table.question.kind == "reserves"
    assert table.game.give(Order("CEL", "command", TAKEN_OVER, table.question.turn.subject)) is None
    table.refresh()
    assert table.question.kind == "fight"


def test_a_player_is_asked_about_the_enemys_offer_and_accepting_it_ends_the_fight():
    table = Table.start(FIVE, ["CEL", "FEN"], seed=1, ask=WAR_KINDS, overrides=[ENEMIES, "states.FEN.playable=true"])
    crisis = table.question.turn.subject
    table.play("pass")
    assert table.game.give(Order("FEN", "command", "talks", crisis)) is None
    table.refresh()
    assert (table.question.seat, table.question.kind) == ("CEL", "terms")
    assert table.question.move("terms:offer").text.startswith("Accept their terms")
    day, refusing = table.game.day, table.clone()
    rest_of(table, "terms:offer")
    rest_of(refusing, "terms:fight")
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
