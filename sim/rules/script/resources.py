"""Keep routes, lift, stocks, budgets and garrisons in line with the scenario's conditions and effects."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.script.interpreter import truth, value
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import clamp
from sim.rules.world.budgets import assess_budget
from sim.rules.world.campaigns.assignments import follow_promise, record_shipments
from sim.rules.world.chronicle import log_event
from sim.rules.world.garrisons import change_command, resize_garrison
from sim.rules.world.lift import assign_lift
from sim.rules.world.military.belligerents import at_war_with
from sim.rules.world.queries import has_ended
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.stocks import review_stock


@rule
def is_blockaded(world: WorldRows, setting: SettingRows, route: int) -> bool:
    """Return True if a state that controls a passage of a route is at war with a state at one of its ends."""
    carrier = setting.route_definitions[route].carrier
    for keeper in range(world.states.shape[0]):
        if setting.route_states[route, keeper].is_passed == 1:
            for end in range(world.states.shape[0]):
                if (end == carrier or setting.route_states[route, end].is_end == 1) and at_war_with(world, keeper, end):
                    return True
    return False


@rule
def review_route(world: WorldRows, setting: SettingRows, route: int) -> None:
    """Open or close a route. How it stands on the first day is no news."""
    record, definition = world.routes[route], setting.route_definitions[route]
    is_open = 1 if truth(world, setting, definition.condition) and not is_blockaded(world, setting, route) else 0
    if is_open != record.is_open and world.now[0].day > world.now[0].first_day:
        log_event(world, kinds.E_ROUTE_OPENED if is_open == 1 else kinds.E_ROUTE_CLOSED, who=definition.carrier, subject=route)
    record.is_open = is_open


@rule
def review_terms(world: WorldRows, setting: SettingRows, budget: int) -> None:
    """Update a budget's goodwill and the orders that its conditions allow. Where nobody may withhold, all pay."""
    record, definition = world.budgets[budget], setting.budget_definitions[budget]
    record.goodwill = clamp(value(world, setting, definition.goodwill), -1.0, 1.0) if definition.goodwill > 0 else 0.0
    record.may_hand_over = 1 if truth(world, setting, definition.may_hand_over) else 0
    record.may_withhold = 1 if truth(world, setting, definition.may_withhold) else 0
    if record.may_withhold == 0:
        for state in range(world.states.shape[0]):
            world.budget_shares[budget, state].withheld = 0.0


@rarely_called
@rule
def review_resources(world: WorldRows, setting: SettingRows) -> None:
    """Open and close routes, assign lift, and update what conditions can read about stocks, budgets and garrisons."""
    counts = setting.resource_counts[0]
    for stock in range(counts.stocks):
        review_stock(world, setting, stock)
    for route in range(counts.routes):
        review_route(world, setting, route)
    for supply in range(counts.supplies):
        definition = setting.supply_definitions[supply]
        is_active = world.states[definition.sender].present == 1 and truth(world, setting, definition.condition)
        world.supplies[supply].is_active = 1 if is_active else 0
        is_assignable = is_active and definition.assignable > 0 and truth(world, setting, definition.assignable)
        world.supplies[supply].is_assignable = 1 if is_assignable and world.states[definition.receiver].present == 1 else 0
        follow_promise(world, supply)
    assign_lift(world, setting)
    for supply in range(counts.supplies if world.now[0].day == world.now[0].first_day else 0):
        record_shipments(world, setting, supply, 0, world.shipments.shape[1])  # the year before the run was like its first day
    for budget in range(counts.budgets):
        review_terms(world, setting, budget)
        assess_budget(world, setting, budget)
    for state in range(world.states.shape[0]):
        world.resources[state].most_back_pay = 0.0
    for garrison in range(counts.garrisons):
        record = world.garrisons[garrison]
        if record.troops > 0.0:
            commander = world.resources[record.commander]
            commander.most_back_pay = max(commander.most_back_pay, record.back_pay)


@rarely_called
@rule
def review_quiet_week(world: WorldRows, setting: SettingRows) -> None:
    """Do `review_resources` for a Monday without events. Sums of payments cannot have changed, unless withholding has ended."""
    counts = setting.resource_counts[0]
    if counts.stocks + counts.routes + counts.supplies > 0:
        review_resources(world, setting)
        return
    for budget in range(counts.budgets):
        record = world.budgets[budget]
        could_withhold = record.may_withhold
        review_terms(world, setting, budget)
        record.balance = world.states[setting.budget_definitions[budget].payer].treasury
        if record.may_withhold != could_withhold:
            review_resources(world, setting)


@rarely_called
@rule
def change_garrison(world: WorldRows, setting: SettingRows, line: int, troops: float) -> None:
    """Apply `garrison`: give a garrison another strength, location, commander or payer."""
    step, location = setting.instructions[line], setting.instructions[line + 1].a
    record = world.garrisons[step.a]
    if troops >= 0.0:
        resize_garrison(world, step.a, troops)
    if location >= 0 and location != record.location and not has_ended(world, location):
        record.location = location
        log_event(world, kinds.E_GARRISON_MOVED, who=record.commander, whom=location, subject=step.a, value=record.troops)
    if step.b >= 0:
        change_command(world, step.a, step.b)
    if step.c >= 0 and step.c != record.payer:
        record.payer, record.paid_by_other = step.c, 0.0
        log_event(world, kinds.E_GARRISON_PAID, who=step.c, whom=record.commander, subject=step.a)
