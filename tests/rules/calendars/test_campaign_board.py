"""A campaign's own things in a calendar: pledges show what they do to them, and they change the announced fight."""

import pytest
from calendar_game import FIVE_WITH_CARDS

from sim.game import Table
from sim.game.view.calendar import Calendar
from sim.game.view.finances import Finances
from sim.rules.orders.order import Order
from sim.rules.world.law import FIRST_DECLARED

PRESIDENCY = ("union-presidency-1993", "UNI", "nine-months-pay")
GRAIN = ("variables={grain: 5}", "indicators={grain: {label: Grain, expression: variable(grain), unit: t}}")


def test_a_pledge_shows_what_keeping_it_does_to_an_indicator():
    spends = "calendar.asks.base.do=[{shift: {variable: grain, by: -2}}]"
    table = Table.start(FIVE_WITH_CARDS, "CEL", "eve", ask=("decision",), overrides=(*GRAIN, spends))
    assert "Grain\u00a0\N{MINUS SIGN}2 t" in table.question.move("visit:pledge:ARD").text
    table.play("visit:pledge:ARD")
    assert table.game.indicators("CEL")[0].value == 5
    table.play_out(lambda table: "call:keep" if table.question.move("call:keep") else "pass")
    assert table.game.indicators("CEL")[0].value == 3


def test_a_card_shows_what_it_does_to_an_indicator():
    earns = "cards.march.answers.ban.works.do=[{shift: {office: me, by: -1}}, {shift: {variable: grain, by: 1.5}}]"
    table = Table.start(FIVE_WITH_CARDS, "CEL", "eve", ask=("hand", "card", "decision"), overrides=(*GRAIN, earns))
    table.play("visit:stay")
    assert "Grain\u00a0+1.5 t" in table.question.move("march:ban").text


def test_a_clause_cannot_be_tabled_between_summits():
    game = Table.start(*PRESIDENCY).game
    refusal = game.try_order(Order("UNI", "amend", "table_amendment", FIRST_DECLARED, 2.0, None, "USS"))
    assert refusal is not None and "only at its visits and summits" in refusal.text


def test_troops_that_need_no_ruling_are_shown_with_one_chance():
    outlook = Calendar(Table.start(*PRESIDENCY).game, "UNI").outlook()
    assert 0.01 < outlook.ruling == pytest.approx(outlook.troops)


def test_a_cut_transfer_costs_the_chance_that_the_ledger_shows():
    game = Table.start(*PRESIDENCY).game
    cut = Order("UNI", "finance", "cut_transfer", 0, whom="UZB")
    first = Finances(game, "UNI").preview(cut)[0]
    assert first.text.startswith("chance of the ruling") and first.sign == -1


def test_paying_russia_first_shows_its_gain_and_turns_the_other_hosts():
    tables = [Table.start(*PRESIDENCY, ask=("decision",)) for _ in range(2)]
    game, idle = (table.game for table in tables)
    order = Order("UNI", "garrison", "pay_first", game.names.garrisons.index("russian-districts"))
    assert {effect.sign for effect in Finances(game, "UNI").preview(order)} >= {1, -1}
    assert game.give(order) is None
    event = game.names.events.index("turkestan-unpaid")
    for table in tables:
        while table.game.today.month < 6:
            table.play("pass")
    assert game.space.world.events["fired"][event] > idle.space.world.events["fired"][event]


@pytest.mark.extended
@pytest.mark.parametrize(("option", "bill", "kremlin"), [("advance_pay", 8, 1), ("take_pay", 16, -1)])
def test_kazakhstan_can_pay_the_unions_army_at_the_price_that_the_ledger_shows(option, bill, kremlin):
    overrides = ("events.last-on-the-payroll.do=[{set: {back_pay: steppe-army, to: 3}}]",)
    game = Table.start("union-kazakhstan-1995", "KAZ", "the-north", overrides=overrides).game
    order = Order("KAZ", "garrison", option, game.names.garrisons.index("steppe-army"))
    ruling, office, *_ = Finances(game, "KAZ").preview(order)
    assert (ruling.sign, office.text) == (kremlin, f"office \N{MINUS SIGN}{bill}")
    assert game.try_order(order) is None
