"""Budgets pay garrisons, which count for their commander and follow whoever pays."""

import pytest
from resource_world import ARMY, Run

from sim.rules.compiler import call
from sim.rules.living_history.governments import chance_at_home
from sim.rules.vocab import history, kinds, theatre

WITHHOLD = "{set: {withheld: [BIG, union], to: 1}}"


def all_troops(run: Run) -> float:
    return float(run.world.states["active_military"][run.world.states["present"] == 1].sum())


def test_a_balanced_budget_pays_and_garrisons_count_for_their_commander():
    run = Run(ARMY).until("2001-02-02")
    assert [run[f"{one}(union)"] for one in ("income", "outlays", "funded", "balance")] == [100, 100, 1, 0]
    assert (run["active_military(UNI)"], run["garrisoned(UNI, ISL)"], run["most_back_pay(UNI)"]) == (130000, 40000, 0)


def test_an_unpaid_garrison_goes_over_to_its_host_and_troops_are_conserved():
    run = Run(ARMY, WITHHOLD).without_ministers()
    before = all_troops(run)
    run.until("2000-03-02")
    assert (run["funded(union)"], run["back_pay(south)"]) == (0.2, 2)
    assert run["back_pay(north)"] == pytest.approx(2 * (1 - 16 / 50))
    assert run.told(kinds.E_BUDGET_SHORT) == ["Union can pay only 20 % of the month's outlays (Union budget)"]
    assert run.until("2000-04-02")["commands(ISL, south) and pays(ISL, south) and commands(UNI, north)"]
    assert run.told(kinds.E_GARRISON_CHANGED) == ["Isla takes command of Southern Army from Union (40,000 troops)"]
    assert run.until("2002-01-02")["active_military(ISL)"] == 60000
    assert all_troops(run) == before


def test_a_garrison_obeys_the_state_that_has_paid_it_long_enough():
    run = Run(ARMY, "{garrison: {id: south, payer: BIG}}").without_ministers()
    assert run.until("2000-03-02")["commands(UNI, south) and balance(union) == 60"]
    assert run.until("2000-04-02")["commands(BIG, south)"]


def test_a_surplus_pays_off_back_pay():
    run = Run(ARMY, "{set: {back_pay: south, to: 2}}, {set: {balance: union, to: 45}}").until("2000-02-02")
    assert (run["back_pay(south)"], run["balance(union)"]) == (0.5, 0)


def test_a_state_that_leaves_stops_paying():
    assert Run(ARMY, "{leave: {state: CAY, organisation: PACT}}").until("2000-01-11")["income(union)"] == 80


def test_money_is_conserved_between_budgets():
    own = ARMY.replace("budgets:\n", "budgets:\n  big: {name: Own, payer: BIG, balance: 100}\n")
    run = Run(own.replace("contributions:", "balance: 500, contributions:")).until("2000-03-02")
    assert run["balance(big)"] == 0
    assert run["balance(union)"] == 500 + 100 + 2 * 20 - 2 * 100


@pytest.mark.parametrize(
    "effect",
    [
        "{merge: {state: UNI, into: BIG}}",
        "{dissolve: {state: UNI}}",
        "{merge: {state: ISL, into: CAY}}",
        "{garrison: {id: north, commander: BIG}}, {split: {state: BIG, into: {NEW: 0.25}}}",
    ],
)
def test_mergers_and_splits_conserve_troops(effect):
    run = Run(ARMY, effect)
    before = all_troops(run)
    assert all_troops(run.until("2000-01-11")) == pytest.approx(before)
    assert all_troops(run.until("2001-01-02")) == pytest.approx(before)
    assert run.world.states["present"][run.world.garrisons["commander"]].all()


def sides(kind: str, effects: str, more: str = "") -> tuple[float, float]:
    crisis = f"  trouble: {{at: 2000-01-11, crisis: {{kind: {kind}, target: ISL, intensity: 0.7{more}}}}}\n"
    found = Run(ARMY, effects, crisis).until("2000-01-12").world.theatre_sides[0]
    return tuple(float(found[side].start) for side in (theatre.HOLDER, theatre.CHALLENGER))


def test_garrisons_decide_coups_and_risings_where_they_stand():
    paid, unpaid = "{set: {back_pay: south, to: 0}}", "{set: {back_pay: south, to: 3}}"
    away = "{garrison: {id: south, location: CAY}}"
    odds = [plotters / loyalists for plotters, loyalists in (sides("coup", one) for one in (paid, away, unpaid))]
    assert odds[0] < 0.7 * odds[1] and odds[2] > 1.4 * odds[1]
    assert sides("insurgency", paid)[0] > sides("insurgency", unpaid)[0]


def test_back_pay_keeps_its_share_of_the_written_defenders_in_barracks():
    paid, unpaid = (sides("insurgency", f"{{set: {{back_pay: south, to: {months}}}}}", ", holders: 900")[0] for months in (0, 3))
    assert paid == 900 and unpaid == pytest.approx(900 * 20000 / 60000)


def test_a_government_without_territory_has_no_risings():
    hazards = "hazards: {riots: {kind: unrest, rate: 20}}\n"
    run = Run(ARMY + hazards)
    run.world.now["crises_mode"] = kinds.BOTH
    run.until("2000-07-01")
    targets = {run.start.names.states[row["who"]] for row in run.rows if row["kind"] == kinds.E_CRISIS_OPENED}
    assert targets == {"BIG", "ISL", "CAY"}
    assert call(chance_at_home, run.world, run.setting, run.start.names.state("UNI"), history.RISING) == 0
    assert run["threat_meter(UNI)"] == 0
