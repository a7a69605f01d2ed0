"""Fill the tables of lift, routes, stocks, supply lines, budgets and garrisons. Placeholder rows belong to no state."""

import numpy as np

from sim.rules.world.layout import Setting, World
from sim.rules.world.tables.quantities import RESOURCE_SORTS
from sim.scenario.bytecode.compile_script import Script
from sim.scenario.models.name_index import Names
from sim.scenario.models.schema import Scenario
from sim.scenario.tables.law import NOBODY

TRANSFER_STEP = 0.15
"""An order changes a transfer by this share of the state's contribution and transfer on the first day."""


def fill_resources(world: World, setting: Setting, scenario: Scenario, names: Names, script: Script) -> None:
    """Fill the static and the mutable tables for the first day. Lift is assigned when a run begins."""
    counts = [len(getattr(scenario, key)) for key in RESOURCE_SORTS.values()]
    lift = [state.lift for state in scenario.states.values()]
    setting.resource_counts[0] = (any(counts) or any(lift) or script.changes_lift(), *counts)
    world.resources["lift"] = world.resources["lift_free"] = lift
    for index, (name, route) in enumerate(scenario.routes.items()):
        condition = script.conditions.get(("routes", name), 0)
        setting.route_definitions[index] = (names.state(route.carrier), route.lift_factor, route.carries, condition)
        setting.route_states["is_end"][index, [*map(names.state, route.to)]] = 1
        setting.route_states["is_passed"][index, [*map(names.state, route.through)]] = 1
        world.routes[index] = (route.days, 1)
    for index, stock in enumerate(scenario.stocks.values()):
        setting.stock_definitions[index] = (names.state(stock.state),)
        world.stocks[index] = (stock.amount, stock.capacity, stock.use, stock.amount <= 0.0)
    for index, (name, line) in enumerate(scenario.supplies.items()):
        ends, condition = (names.state(line.sender), names.state(line.to)), script.conditions.get(("supplies", name), 0)
        assignment = (script.conditions.get(("assignable", name), 0), line.resentment)
        setting.supply_definitions[index] = (*ends, names.place("stocks", line.stock), line.delivers, condition, *assignment)
        row = world.supplies[index]
        row.lift = row.assigned = row.promised = line.lift
    _fill_budgets(world, setting, scenario, names, script)
    _fill_garrisons(world, scenario, names)


def _fill_budgets(world: World, setting: Setting, scenario: Scenario, names: Names, script: Script) -> None:
    for index, (name, budget) in enumerate(scenario.budgets.items()):
        terms = (script.conditions.get((key, name), 0) for key in ("goodwill", "may_withhold", "may_hand_over"))
        setting.budget_definitions[index] = (names.state(budget.payer), names.organisation(budget.organisation), *terms)
        world.states["treasury"][names.state(budget.payer)] = budget.balance
        row = world.budgets[index]
        row.balance, row.revenue, row.spending, row.funded = budget.balance, budget.revenue, budget.spending, 1.0
        for column, amounts in (("contribution", budget.contributions), ("transfer", budget.transfers)):
            for state, amount in amounts.items():
                world.budget_shares[column][index, names.state(state)] = amount
        shares, row.may_withhold, row.may_hand_over = world.budget_shares[index], 1, 1
        shares["step"] = np.ceil(TRANSFER_STEP * (shares["contribution"] + shares["transfer"]))


def _fill_garrisons(world: World, scenario: Scenario, names: Names) -> None:
    world.garrisons["location"] = world.garrisons["commander"] = world.garrisons["payer"] = world.garrisons["budget"] = NOBODY
    world.garrisons["rank"] = np.arange(len(world.garrisons))
    holders = {budget.payer: index for index, budget in enumerate(scenario.budgets.values())}
    for index, garrison in enumerate(scenario.garrisons.values()):
        row, commander = world.garrisons[index], names.state(garrison.commander)
        row.location, row.commander = names.state(garrison.location), commander
        row.payer = names.state(garrison.payer or garrison.commander)
        row.troops, row.pay, row.patience = garrison.troops, garrison.pay, garrison.patience
        row.establishment, row.deduction = garrison.troops, garrison.deduction
        row.budget = holders.get(garrison.payer or garrison.commander, NOBODY)
        world.resources["troops_commanded"][commander] += garrison.troops
        world.states["active_military"][commander] += garrison.troops
