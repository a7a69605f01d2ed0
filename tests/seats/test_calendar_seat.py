"""A start with a calendar, as a text seat reads it and as the baselines play it."""

import json
import re

import pytest
from calendar_game import ENEMIES, Play

from sim.game import Table, judgement, planner
from sim.game.view.calendar import Calendar
from sim.seats import SeatSession

pytestmark = pytest.mark.extended

SEAT = "ARM"


@pytest.fixture(scope="module")
def opening() -> Table:
    return Table.start("armenia-2020", SEAT, "ceasefire", 1, ("decision",), overrides=["parameters.calendar_call=1"])


def play_until(table: Table, prefix: str) -> Table:
    """Follow `judgement` until a move with this prefix is offered."""
    while not any(move.id.startswith(prefix) for move in table.question.answers):
        table.play(judgement(table))
    return table


def test_a_pledge_prints_its_bill_and_the_odds_that_follow_it(opening):
    table = opening.clone()
    session = SeatSession(table)
    view = session.view()
    before = view.facts["calendar"]
    pledge = next(move for move in view.facts["moves"] if move["id"] == f"visit:pledge:{before['courted']}")
    old, new = (pledge["outlook"][when] for when in ("before", "after"))
    assert {"meters", "goals", "score", "influence"} <= json.loads(json.dumps(view.facts)).keys()
    assert old["ruling"] == before["outlook"]["ruling"] < new["ruling"]
    assert re.search(r"If called: .* ruling: \d+\s% → \d+\s%", pledge["text"]) and pledge["text"] in view.text
    assert (before["visits_left"], before["rival"], before["summit"]) == (6, None, None)
    assert table.question.move(pledge["id"]).numbers.items() <= pledge.items()
    session.play(pledge["id"])
    view = session.view()
    after = view.facts["calendar"]
    assert [(ask["id"], ask["bill"]) for ask in after["asks"] if ask["status"] == "owed"] == [(pledge["ask"], pledge["bill"])]
    assert after["visits_left"] == 5 and after["rival"] is None
    session.play("visit:stay")
    view = session.view()
    rival = view.facts["calendar"]["rival"]
    assert rival["whom"] == after["courted"] and rival["text"] in view.text


def test_a_call_shows_its_scene_and_keeping_costs_what_it_printed(opening):
    table = play_until(opening.clone(), "call:")
    facts, calendar = table.question.facts, Calendar(table.game, SEAT)
    assert calendar.call()[1] == facts["call"]["text"] and facts["call"]["text"] in table.question.text
    printed = table.question.move("call:keep").facts["outlook"]["after"]
    table.play("call:keep")
    assert calendar.outcomes() == pytest.approx([printed[name] for name in ("security", "office", "independence")], abs=0.06)
    assert calendar.outlook().ruling == pytest.approx(printed["ruling"], abs=0.001)


def test_the_last_summit_is_reported_with_those_who_blocked_it():
    table = Play(ENEMIES).table
    while table.question.move("summit:nothing") is None:
        table.play("pass")
    move = min((one for one in table.question.answers if "chance" in one.facts), key=lambda one: one.facts["chance"])
    (session := SeatSession(table)).play(move.id)
    summit = table.question.facts["calendar"]["summit"]
    assert (summit["motion"], summit["passed"]) == (move.facts["motion"], False) and summit["against"]
    assert any("rejects" in item["text"] for item in session.view().facts["news"]), session.view().text


def test_without_numbers_bills_stay_and_chances_go(opening):
    view = SeatSession(opening.clone(), numbers=False).view()
    assert "If called: Office" in view.text and "→" not in view.text and not re.search(r"(ruling|troops|Yes) \d", view.text)
    assert "outlook" not in json.dumps(view.facts)


def test_masking_covers_the_allies_and_the_rival(opening):
    session = SeatSession(opening.clone(), names="masked")
    assert session.play(session.view().moves[-1]).is_legal
    view = session.view()
    assert not re.search(r"(?i)russia|baku|minsk|bishkek|\bRUS\b", view.text + json.dumps(view.facts))


def test_russian_has_the_same_moves_and_numbers(opening):
    english, russian = (SeatSession(opening.clone(), language=language).view() for language in ("en", "ru"))
    assert [move.get("outlook") for move in english.facts["moves"]] == [move.get("outlook") for move in russian.facts["moves"]]
    assert english.moves == russian.moves and not re.search("Bill if|Pledge|ruling|Security|At stake|asks for", russian.text)


def test_the_baselines_follow_the_advice_and_the_plan_and_appeal_for_troops(opening):
    table = opening.clone()
    calendar = Calendar(table.game, SEAT)
    values = calendar.plan().result()
    assert judgement(table).id == calendar.advice() and values[planner(table).id] == max(values.values())
    while table.question is not None and calendar.stage == "open":
        table.play(judgement(table))  # without any chance of troops, the planner would spare itself the refusal
    assert judgement(table).option == planner(table).option == calendar.entry.crisis.measure
    session = SeatSession(table.play_out(judgement))
    outcomes = session.view().facts["calendar"]["outcomes"]
    assert sum(outcomes.values()) / 3 == pytest.approx(session.score(), abs=0.1)
