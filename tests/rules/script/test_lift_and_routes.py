"""Lift is shared between supply lines and forces, over routes that can close."""

import pytest
from resource_world import ARMY, RESOURCE_SUBJECTS, SEA, Run

from sim.rules.compiler import call
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.chronicle import schedule_wakeup
from sim.rules.world.pools import open_deployment

SHUT = "{set: {flag: shut, to: true}}"
FLOOD = "  flood: {at: 2000-01-05, crisis: {kind: disaster, target: ISL, intensity: 0.9, until: 2000-09-01, decay: 0}}\n"
BIG, ISL = 0, 1


def send(run: Run, troops: float) -> int:
    """Let BIG send troops to the flood in ISL today, and return the force."""
    world = run.world
    serial, today = int(world.crises[0].serial), int(world.now[0].day)
    force = call(open_deployment, world, 0, kinds.RAPID_REACTION_FORCE, serial, -1, ISL, kinds.GUARD, troops, 300.0, 7)
    world.contingents[force, BIG].answer, world.contingents[force, BIG].troops = 1, troops
    world.deployments[force].stage = kinds.MOVING
    call(schedule_wakeup, world, today)
    run.until(today + 1)
    return force


def with_flood(effects: str = "", events: str = "", sea: str = SEA) -> Run:
    run = Run(sea, effects, FLOOD + events)
    run.world.charters["days"] = 60  # the council must not send a force of its own
    run.world.rungs["rung"][:, kinds.RAPID_REACTION_FORCE] = 0
    run.world.powers["measures"] = 0
    return run.until("2000-01-12")


def test_supplies_take_lift_and_keep_stocks_level():
    run = Run(SEA).until("2001-01-01")
    assert (run["lift_used(BIG)"], run["lift_free(BIG)"], run["supplied(cay-oil)"]) == (3, 1, 1)
    assert (run["stock(isla-fuel)"], run["stock(cay-fuel)"]) == (4, 2)


def test_a_closed_route_doubles_the_need_and_the_last_line_goes_without():
    run = Run(SEA, SHUT).until("2000-01-11")
    assert not run["route_open(canal)"]
    assert (run["lift_used(BIG)"], run["lift_wanted(BIG)"], run["supplied(isla-oil)"], run["supplied(cay-oil)"]) == (4, 6, 1, 0)
    assert run.until("2000-02-11")["stock(cay-fuel)"] == pytest.approx(1.0, abs=0.2)
    run.until("2000-06-01")
    assert run.told(kinds.E_ROUTE_CLOSED) == ["A route closes: The canal"]
    assert run.told(kinds.E_STOCK_EMPTY) == ["A stock runs out in Cay: Fuel"]
    assert run.told(kinds.E_STOCK_EMPTY, "ru") == ["В Cay иссякает запас «Fuel»"]  # noqa: RUF001


def test_a_war_with_the_controller_closes_the_route_until_it_ends():
    war = "  war: {at: 2000-02-01, crisis: {kind: border_clash, target: CAY, aggressor: PAN, until: 2000-03-01}}\n"
    run = Run(SEA, events=war)
    assert not run.until("2000-02-03")["route_open(canal)"]
    assert run.until("2000-04-01")["route_open(canal)"]


def test_effects_change_lift_supplies_and_stocks_at_once():
    run = Run(SEA, "{set: {lift: BIG, to: 2.5}}, {shift: {stock: isla-fuel, by: 9}}").until("2000-01-11")
    assert (run["lift_used(BIG)"], run["supplied(cay-oil)"], run["stock(isla-fuel)"]) == (2.5, 0.5, 4)
    assert Run(SEA, "{set: {supply: isla-oil, to: 0}}").until("2000-01-11")["lift_free(BIG)"] == 3


@pytest.mark.parametrize(("name", "subject"), RESOURCE_SUBJECTS.items())
def test_every_resource_can_be_set_and_shifted(name, subject):
    key = f"{name}: [{subject}]" if "," in subject else f"{name}: {subject}"
    first, last = (1.0, 0.75) if name == "withheld" else (3.0, 2.75)
    run = Run(SEA + ARMY, f"{{set: {{{key}, to: {first}}}}}, {{shift: {{{key}, by: -0.25}}}}").until("2000-01-11")
    assert run[f"{name}({subject})"] == last


def test_a_force_shrinks_to_the_free_lift_and_frees_it_when_it_is_home():
    run = with_flood()
    force = send(run, 9000.0)
    contingent = run.world.contingents[force, BIG]
    assert (contingent.route, contingent.troops, run["lift_free(BIG)"]) == (contingents.SEA, 3000, 0)
    assert 35 <= contingent.arrives - run.world.deployments[force].decided < 70
    assert run.told(kinds.E_LIFT_SHORT) == ["Bigland has transport for only 3,000 troops bound for Isla"]
    assert run.until("2001-06-01")["lift_free(BIG)"] == 1
    assert run["troops_abroad(BIG)"] == 0


@pytest.mark.parametrize(("effects", "days", "troops"), [("", 35, 3000), (f"{SHUT}, {{set: {{lift: BIG, to: 7}}}}", 70, 1500)])
def test_a_force_that_the_council_grants_goes_by_the_open_route(effects, days, troops):
    marines = "units: {marines: {organisation: PACT, owner: BIG, name: Marines, force: rapid_reaction_force, personnel: 20000}}\n"
    rising = "{kind: insurgency, target: ISL, intensity: 0.9, men: 8000, until: 2000-09-01, ends: held}"
    runs = (Run(SEA + marines, effects, f"  rising: {{at: 2000-01-15, crisis: {rising}}}\n", seed=seed) for seed in range(1, 20))
    run = next(run for run in runs if run.until("2000-02-01")["granted(rising) == 'rapid_reaction_force'"])
    force, contingent = run.world.deployments[0], run.world.contingents[0, BIG]
    assert (contingent.route, contingent.troops, run["lift_free(BIG)"]) == (contingents.SEA, troops, 0)
    assert days <= contingent.arrives - force.decided <= days + 7
    assert run.until(int(contingent.arrives) - 1)["troops_sent(BIG, ISL)"] == 0
    assert run.until(int(contingent.arrives) + 1).told(kinds.E_ARRIVED) == [f"{troops:,} troops of Bigland arrive in Isla"]
    assert (run.until("2001-06-01")["deployed(PACT)"], run["lift_free(BIG)"]) == (0, 1)


def test_a_force_waits_for_lift():
    run = with_flood("{set: {lift: BIG, to: 3}}", "  ships: {at: 2000-03-01, do: [{shift: {lift: BIG, by: 2}}]}\n")
    force = send(run, 4000.0)
    assert run.until("2000-03-01").world.contingents[force, BIG].arrives == NEVER
    assert run["lift_wanted(BIG)"] > run["lift(BIG)"]
    assert run.until("2000-06-01")["troops_sent(BIG, ISL)"] == 4000
    assert len(run.told(kinds.E_LIFT_AWAITED)) == 1


def test_a_force_that_never_finds_lift_stands_down_with_the_crisis():
    run = with_flood("{set: {lift: BIG, to: 3}}")
    force = send(run, 4000.0)
    assert run.until("2000-10-01").world.deployments[force].serial == 0
    assert run.told(kinds.E_ARRIVED) == []


def test_a_force_under_way_is_diverted_and_keeps_its_lift_before_supplies():
    run = with_flood(events=f"  closure: {{at: 2000-01-20, do: [{SHUT}]}}\n")
    contingent = run.world.contingents[send(run, 3000.0), BIG]
    planned = int(contingent.arrives)
    run.until("2000-01-21")
    assert contingent.arrives == planned + 35
    assert (run["lift_used(BIG)"], run["supplied(isla-oil)"]) == (4, 0.5)


def test_nothing_crosses_while_every_route_is_closed():
    closure = f"  closure: {{at: 2000-01-20, do: [{SHUT}]}}\n"
    run = with_flood(events=closure, sea=SEA.replace("lift_factor: 2", 'condition: "not flag(shut)"'))
    send(run, 3000.0)
    assert run.until("2000-08-01").told(kinds.E_ARRIVED) == []
    assert run["lift_used(BIG)"] == 0
