"""A state assigns its lift by orders, and its ministers by a rule of thumb."""

import pytest
from resource_world import SEA, Run, errors
from test_lift_and_routes import BIG, SHUT, send, with_flood

from sim.rules.orders.order_log import Desk, Orders
from sim.rules.vocab import kinds

OPEN = SEA.replace("delivers: 0.5}", "delivers: 0.5, assignable: true}").replace(
    "delivers: 1}", 'delivers: 1, assignable: "stock_use(cay-fuel) > 0"}'
)
FRONT = OPEN + "  front: {name: Front, from: BIG, lift: 1}\n"
"""All four units of lift are taken."""
ISLA, CAY, FIXED = range(3)


def give(run: Run, option: str, line: int, units: float = 0.0, state: str = "BIG") -> str:
    """Give an order, and return its refusal or "". A refused order must change nothing."""
    desk, before = Desk(run.space, run.setting, run.start.names, Orders()), run.space.buffer.copy()
    refusal = desk.order(state, "assign", line, option, units)
    assert len(desk.log) == (refusal is None) == (run.space.buffer != before).any()
    return refusal.text if refusal else ""


def test_an_order_moves_lift_at_once_and_the_stock_follows():
    run = Run(OPEN).until("2000-01-11")
    assert give(run, "line", ISLA, 1) == give(run, "line", CAY, 3) == ""
    assert (run["assigned(isla-oil)"], run["supply(isla-oil)"], run["lift_free(BIG)"]) == (1, 2, 0)
    run.until("2000-05-11")
    assert (run["stock(isla-fuel)"], run["stock(cay-fuel)"]) == (pytest.approx(2.0, abs=0.1), 4)
    assert run["grievance(ISL, BIG)"] == pytest.approx(4 * 0.04, abs=0.02) and run["grievance(CAY, BIG)"] == 0
    assert run.told(kinds.E_LIFT_WITHDRAWN) == ["Bigland cuts its convoys to Isla, leaving 1"]


@pytest.mark.parametrize(
    ("order", "message"),
    [
        (("line", ISLA, 1, "ISL"), "another state sends this supply line"),
        (("line", FIXED, 0), "a fixed commitment"),
        (("line", 3, 0), "there is no supply line with the number 3"),
        (("line", ISLA, 3), "convoys needed: 1, idle: 0"),
        (("line", ISLA, 1e300), "convoys needed"),
        (("line", ISLA, -1), "whole numbers from 0"),
        (("line", ISLA, 1.5), "whole numbers from 0"),
        (("ministers", ISLA), "would change nothing"),
        (("troops", 0, 1), "convoys that can be kept for troops: 0, not 1"),
        (("troops", 0, 1, "CAY"), "this state has no convoys"),
    ],
)
def test_an_impossible_order_gets_one_message(order, message):
    assert message in give(Run(FRONT), *order)


def test_an_order_stands_for_one_voyage_and_a_year_is_counted_as_a_whole():
    run = Run(OPEN).until("2001-01-01")
    assert (give(run, "line", ISLA, 0), run["shipped(isla-oil)"]) == ("", 2)
    for order in (("line", ISLA, 2), ("ministers", ISLA)):
        assert "can be changed from 2001-02-05" in give(run.until("2001-02-04"), *order)
    assert run.until("2001-02-05")["shipped(isla-oil)"] == pytest.approx(2 - 2 * 5 / 52)
    assert give(run, "line", ISLA, 2) == ""
    assert run.until("2002-03-01")["shipped(isla-oil)"] == 2


def test_a_long_route_needs_more_lift_for_each_unit():
    run = Run(OPEN, f"{SHUT}, {{set: {{lift: BIG, to: 7}}}}").until("2000-01-11")
    assert "convoys needed: 2, idle: 1" in give(run, "line", CAY, 2)


def test_ministers_send_idle_lift_to_an_ally_that_runs_dry_and_take_it_back():
    run = Run(OPEN, "{set: {supply: cay-oil, to: 0}}, {set: {stock_use: cay-fuel, to: 0.5}}").until("2000-05-01")
    assert run["assigned(cay-oil)"] == 1 and run["stock(cay-fuel)"] > 1
    assert run.until("2000-10-01")["assigned(cay-oil)"] == 0
    assert run.until("2003-01-01").told(kinds.E_STOCK_EMPTY) == []


@pytest.mark.parametrize("order", [("line", CAY, 0), ("troops", 0, 2)])
def test_ministers_respect_a_players_line_and_reserve(order):
    run = Run(OPEN.replace("lift: 1, stock", "lift: 0, stock"))
    assert give(run, *order) == ""
    assert (run.until("2001-01-01")["stock(cay-fuel)"], run["lift_free(BIG)"]) == (0, 2)


def test_ministers_find_lift_for_troops_and_give_it_back():
    run = with_flood(sea=FRONT)
    force = send(run, 3000.0)
    assert run.world.contingents[force, BIG].troops == 0
    assert (run.until("2000-01-18")["assigned(isla-oil)"], run.world.contingents[force, BIG].troops) == (1, 3000)
    assert (run.until("2001-06-01")["assigned(isla-oil)"], run["troops_abroad(BIG)"]) == (2, 0)


def test_troops_wait_if_the_player_keeps_the_lines_and_sail_in_a_reserve():
    run = with_flood(sea=FRONT)
    assert give(run, "line", ISLA, 2) == give(run, "line", CAY, 1) == ""
    force = send(run, 3000.0)
    assert run.until("2000-03-01").world.contingents[force, BIG].troops == 0
    assert give(run, "line", CAY, 0) == give(run, "troops", 0, 1) == ""
    assert (run.until("2000-03-08").world.contingents[force, BIG].troops, run["supplied(isla-oil)"]) == (3000, 1)


def test_an_effect_overrides_an_assignment():
    run = Run(OPEN, "{shift: {supply: isla-oil, by: -1}}, {set: {stock_use: cay-fuel, to: 0}}")
    assert give(run, "line", ISLA, 1) == give(run, "line", CAY, 2) == ""
    assert (run.until("2000-01-11")["assigned(isla-oil)"], run["assigned(cay-oil)"]) == (1, 1)
    assert "takes no convoys at present" in give(run.until("2000-03-01"), "line", CAY, 0)


@pytest.mark.parametrize(
    ("sections", "message"),
    [
        (SEA + "  front: {name: Front, from: BIG, lift: 1, assignable: true}\n", "add `to` and `stock`"),
        (OPEN.replace("stock_use(cay-fuel)", "stock_use(coal)"), "coal"),
        (SEA.replace("days: 70", "days: 70, waypoints: [[0, 0]], branches: {PAN: [[1, 1]]}"), "does not lead to PAN"),
        (SEA.replace("days: 70", "days: 70, passage: [0, 0]"), "only a route with `waypoints`"),
    ],
)
def test_a_faulty_declaration_gets_one_error(sections, message):
    (error,) = errors(sections)
    assert message in error
