"""Orders for garrisons and budgets, as players and computer governments give them."""

import pytest
from resource_world import ARMY, Run

from sim.rules.orders.order_log import Desk, Orders
from sim.rules.vocab import kinds

RICH = ARMY.replace("contributions:", "balance: 500, contributions:")
UNPAID = "{set: {back_pay: south, to: 2}}"


def give(run: Run, state: str, option: str, garrison: str = "", whom: str | None = None) -> str:
    """Give an order with influence to spare, and return its refusal or "". A refused order must change nothing."""
    names = run.start.names
    run.world.states["influence"][names.state(state)] = 100.0
    desk, before = Desk(run.space, run.setting, names, Orders()), run.space.buffer.copy()
    kind, subject = ("garrison", names.garrisons.index(garrison)) if garrison else ("finance", 0)
    refusal = desk.order(state, kind, subject, option, whom=whom)
    assert len(desk.log) == (refusal is None) == (run.space.buffer != before).any()
    return refusal.text if refusal else ""


def played(sections: str, effects: str = "") -> Run:
    """A run on 11 January 2000 in which no computer government gives orders."""
    return Run(sections, effects).without_ministers().until("2000-01-11")


@pytest.mark.parametrize("option", ["pay_first", "reduce", "hand_over"])
def test_only_the_commander_gives_orders_to_a_garrison(option):
    assert give(played(RICH), "BIG", option, "south").startswith("this state does not command the garrison")


def test_the_holder_has_one_purse():
    run = played(RICH, "{shift: {balance: union, by: -100}}, {shift: {treasury: UNI, by: -50}}").until("2000-02-02")
    assert run["balance(union)"] == run["treasury(UNI)"] == 350


def test_a_reduction_costs_severance_saves_pay_and_cannot_be_repeated_at_once():
    run = played(RICH)
    assert not give(run, "UNI", "reduce", "south")
    assert (run["garrison_troops(south)"], run["outlays(union)"], run["balance(union)"]) == (30000, 92.5, 410)
    assert "fixed until 2001-01-1" in give(run, "UNI", "reduce", "south")
    assert "million USD" in give(played(ARMY), "UNI", "reduce", "south")


def test_the_garrison_that_is_paid_first_stays_loyal():
    run = played(ARMY.replace("BIG: 80, CAY: 20", "BIG: 50"))
    assert not give(run, "UNI", "pay_first", "south")
    run.until("2000-06-02")
    assert run["commands(UNI, south) and back_pay(south) == 0 and back_pay(north) > 3"]


def test_a_host_deducts_for_a_garrison_until_it_goes_back():
    sections = ARMY.replace("pay: 50", "pay: 50, deduction: 35")
    run = played(sections)
    assert not give(run, "UNI", "hand_over", "north")
    assert run["commands(BIG, north) and contribution(BIG, union) == 45"]
    there_and_back = "{garrison: {id: north, commander: BIG}}, {garrison: {id: north, commander: UNI}}"
    assert played(sections, there_and_back)["contribution(BIG, union)"] == 80


def test_a_host_wins_an_unpaid_garrison_by_paying_it():
    assert "only with 2 months of back pay" in give(played(ARMY), "ISL", "take_pay", "south")
    run = played(ARMY, UNPAID)
    assert give(run, "CAY", "take_pay", "south").startswith("only its host")
    assert not give(run, "ISL", "take_pay", "south")
    assert run["pays(ISL, south) and commands(UNI, south) and grievance(UNI, ISL) > 0"]
    assert run.until("2000-04-02")["commands(ISL, south)"]


def test_raising_and_then_cutting_a_transfer_loses_support():
    run = played(RICH)
    seat = run.world.seats[0, run.start.names.state("ISL")]
    before = float(seat["opinion"])
    assert not give(run, "UNI", "raise_transfer", whom="ISL") and run["transfer(ISL, union)"] == 23
    assert "fixed until" in give(run, "UNI", "cut_transfer", whom="ISL")
    run.world.budget_shares["transfer_fixed_until"] = 0
    assert not give(run, "UNI", "cut_transfer", whom="ISL") and run["transfer(ISL, union)"] == 20
    assert seat["opinion"] < before


def test_the_terms_in_force_bar_withholding_and_end_it():
    run = Run(ARMY.replace("contributions:", 'may_withhold: "not flag(shut)", contributions:'), "{set: {flag: shut, to: true}}")
    assert not give(run.until("2000-01-05"), "BIG", "withhold") and run["income(union)"] == 20
    assert run.until("2000-01-20")["income(union)"] == 100
    assert "do not allow" in give(run, "BIG", "withhold")


def test_only_computer_governments_save_by_themselves():
    deficit = RICH.replace("balance: 500", "balance: 500, spending: 40")
    computer = Run(deficit).until("2003-12-02")
    assert computer.told(kinds.E_TRANSFER_CUT) + computer.told(kinds.E_GARRISON_REDUCED)
    player = played(deficit).until("2003-12-02")
    assert not player.told(kinds.E_TRANSFER_CUT) + player.told(kinds.E_GARRISON_REDUCED)
