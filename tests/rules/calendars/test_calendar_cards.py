"""A calendar's cards move what it scores, and show exactly that."""

import re

import pytest
from calendar_game import FIVE_WITH_CARDS, leans

from sim.game import Table, judgement
from sim.game.view.calendar_cards import CalendarCards
from sim.seats import SeatSession


def at_card(*overrides: str) -> Table:
    table = Table.start(FIVE_WITH_CARDS, "CEL", "eve", ask=("hand", "card", "decision"), overrides=overrides)
    table.play("visit:pledge:ARD")
    return table


def test_an_answer_prints_what_it_does_and_nothing_of_the_meters():
    table = at_card(leans(ARD=-2, BOR=10, DUN=10, EST=10), "cards.march.answers.ban.costs={influence: 3}")
    seen, text, move = CalendarCards(table.game, "CEL"), table.question.text, table.question.move("march:ban")
    assert re.fullmatch(r"Ban it\. Office\s.1\. Warmer: Ardia\. .*help for you: \d+\s% → \d+\s%.*; Office: 70 → 69\.", move.text)
    assert "If you pass: It rains. Office\u00a0\N{MINUS SIGN}2." in text and "If it fails: Office\u00a0\N{MINUS SIGN}4." in text
    influence, printed = table.game.cabinet.funds.influence, move.facts["outlook"]
    table.play(move)
    assert printed["stances"] == {"ARD": 3.0} and seen.outcomes().office == printed["after"]["office"] == 69
    assert seen.outlook().troops == pytest.approx(printed["after"]["troops"], abs=0.001)
    assert table.game.cabinet.funds.influence == influence


def test_judgement_weighs_the_bill_against_the_chance_of_troops():
    assert judgement(at_card()).id == "march:ban"
    assert judgement(at_card("parameters.calendar_resolve=0", "cards.march.answers.allow.chance=0.9")).id == "march:allow"


@pytest.mark.parametrize(("call", "dealt"), [("call:keep", {"march", "square"}), ("call:break", {"march"})])
def test_cards_follow_the_pledges_and_neither_generic_nor_late_ones_come(call, dealt):
    table = at_card()
    table.play_out(lambda table: call if table.question.move(call) else "pass")
    assert {name for name in table.game.cabinet.ledger.dealt if not name.startswith("asked-")} == dealt


def test_a_text_seat_is_told_how_far_a_graded_goal_was_met():
    session, told = SeatSession(at_card()), []
    while session.table.question is not None:
        session.play("pass")
        told.append(session.view().text)
    assert "Goal missed" not in "".join(told) and re.search(r"Office: \d+ of 100\.", told[-1])


def test_a_start_that_differs_only_in_a_card_is_not_taken_from_the_cache():
    conditions = [at_card(*edit).game.scenario.cards["square"].when for edit in ((), ("cards.square.if=office(me) < 9",), ())]
    assert conditions == ["pledge_kept(base)", "office(me) < 9", "pledge_kept(base)"]
