"""Budgets that other states pay into, and the garrisons that they pay or fail to pay.

A budget's cash is the treasury of its holder, so a state has one purse; `balance` is a copy of it for conditions.
Money is conserved between budgets. A state without a budget pays and receives outside the model, and always pays in full.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.world.chronicle import log_event
from sim.rules.world.garrisons import change_command
from sim.rules.world.memberships import move_affinity, move_opinion
from sim.rules.world.military.means import economy_against_series
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import SettingRows, WorldRows

ROUNDING = 1e-9
"""Shares and months that differ by less than this count as equal."""


@rule
def budget_of(setting: SettingRows, state: int) -> int:
    """Return the budget that a state holds, or -1."""
    for budget in range(setting.resource_counts[0].budgets):
        if setting.budget_definitions[budget].payer == state:
            return budget
    return -1


@rule
def takes_part(world: WorldRows, setting: SettingRows, budget: int, state: int) -> bool:
    """Return True if a state and the holder of a budget exist, and the state is in the budget's organisation, if it has one."""
    definition = setting.budget_definitions[budget]
    if world.states[state].present == 0 or world.states[definition.payer].present == 0:
        return False
    return definition.organisation < 0 or is_member(world, definition.organisation, state)


@rule
def contribution_of(world: WorldRows, budget: int, state: int) -> float:
    """Return a state's monthly contribution before any withholding. It grows and shrinks with the state's economy."""
    return world.budget_shares[budget, state].contribution * economy_against_series(world, state)


@rule
def revenue_of(world: WorldRows, setting: SettingRows, budget: int) -> float:
    """Return a budget's own monthly revenue. It grows and shrinks with the holder's economy."""
    return world.budgets[budget].revenue * economy_against_series(world, setting.budget_definitions[budget].payer)


@rule
def contribution_due(world: WorldRows, setting: SettingRows, budget: int, state: int) -> float:
    """Return what a state means to pay into a budget this month."""
    row = world.budget_shares[budget, state]
    is_owed = row.contribution > 0.0 and takes_part(world, setting, budget, state)
    return contribution_of(world, budget, state) * (1.0 - row.withheld) if is_owed else 0.0


@rule
def transfer_due(world: WorldRows, setting: SettingRows, budget: int, state: int) -> float:
    """Return what a budget owes a state this month."""
    owed = world.budget_shares[budget, state].transfer
    return owed if owed > 0.0 and takes_part(world, setting, budget, state) else 0.0


@rule
def net_payment(world: WorldRows, setting: SettingRows, budget: int, state: int) -> float:
    """Return what a state owes a budget each month less its transfer, whether or not it withholds."""
    row = world.budget_shares[budget, state]
    is_owed = row.contribution > 0.0 and takes_part(world, setting, budget, state)
    return contribution_of(world, budget, state) - row.transfer if is_owed else 0.0


@rule
def support_of(world: WorldRows, setting: SettingRows, budget: int, state: int) -> float:
    """Return a state's support for a budget's organisation, from 0 to 1. Without one, it is its affinity with the holder."""
    definition = setting.budget_definitions[budget]
    if definition.organisation < 0:
        return share(0.5 + 0.5 * world.pairs[state, definition.payer].affinity + world.budgets[budget].goodwill)
    return share(world.seats[definition.organisation, state].opinion + world.budgets[budget].goodwill)


@rule
def move_support(world: WorldRows, setting: SettingRows, budget: int, state: int, amount: float) -> None:
    """Add `amount` to what `support_of` returns."""
    definition = setting.budget_definitions[budget]
    if definition.organisation >= 0:
        move_opinion(world, definition.organisation, state, amount)
    elif state != definition.payer:
        move_affinity(world, state, definition.payer, 2.0 * amount)


@rule
def garrison_at(world: WorldRows, rank: int) -> int:
    """Return the garrison at a place in the order of pay."""
    for garrison in range(world.garrisons.shape[0]):
        if world.garrisons[garrison].rank == rank:
            return garrison
    return rank


@rule
def payroll(world: WorldRows, state: int) -> float:
    """Return the monthly pay that a state owes garrisons."""
    total = 0.0
    for garrison in range(world.garrisons.shape[0]):
        if world.garrisons[garrison].payer == state and world.garrisons[garrison].troops > 0.0:
            total += world.garrisons[garrison].pay
    return total


@rule
def flow_between(world: WorldRows, setting: SettingRows, source: int, target: int) -> float:
    """Return what one budget owes another this month, as a contribution and as a transfer."""
    definitions = setting.budget_definitions
    contribution = contribution_due(world, setting, target, definitions[source].payer)
    return contribution + transfer_due(world, setting, source, definitions[target].payer)


@rule
def outside_income(world: WorldRows, setting: SettingRows, budget: int) -> float:
    """Return a budget's monthly income from other sources than budgets."""
    total = revenue_of(world, setting, budget)
    for state in range(world.states.shape[0]):
        due = contribution_due(world, setting, budget, state)
        if due > 0.0 and budget_of(setting, state) < 0:
            total += due
    return total


@rarely_called
@rule
def assess_budget(world: WorldRows, setting: SettingRows, budget: int) -> None:
    """Update a budget's cash and its monthly income and outlays."""
    record = world.budgets[budget]
    record.balance = world.states[setting.budget_definitions[budget].payer].treasury
    record.income = outside_income(world, setting, budget)
    record.outlays = record.spending + payroll(world, setting.budget_definitions[budget].payer)
    for other in range(setting.resource_counts[0].budgets):
        record.income += world.budgets[other].funded * flow_between(world, setting, other, budget)
        record.outlays += contribution_due(world, setting, other, setting.budget_definitions[budget].payer)
    for state in range(world.states.shape[0]):
        record.outlays += transfer_due(world, setting, budget, state)


@rule
def pay_garrisons(world: WorldRows, state: int, money: float) -> None:
    """Pay a month's wages to the garrisons of a payer, in order, as far as `money` goes. The rest becomes back pay."""
    for rank in range(world.garrisons.shape[0]):
        record = world.garrisons[garrison_at(world, rank)]
        if record.payer == state and record.troops > 0.0:
            paid = min(money, record.pay)
            money -= paid
            unpaid = ratio(record.pay - paid, record.pay)
            record.back_pay += unpaid if unpaid > ROUNDING else 0.0
            record.paid_by_other = record.paid_by_other + 1.0 - unpaid if record.commander != state else 0.0


@rule
def pay_arrears(world: WorldRows, state: int, money: float) -> float:
    """Reduce the back pay of a payer's garrisons, in order, and return the money that is left."""
    for rank in range(world.garrisons.shape[0]):
        record = world.garrisons[garrison_at(world, rank)]
        if record.payer == state and record.back_pay > 0.0:
            owed = record.back_pay * record.pay
            record.back_pay = 0.0 if money >= owed else (owed - money) / record.pay
            money = max(0.0, money - owed)
    return money


@rule
def settle_budget(world: WorldRows, setting: SettingRows, budget: int) -> None:
    """Collect a month's income and pay all outlays in the same proportion. A surplus first goes to back pay."""
    record, payer = world.budgets[budget], setting.budget_definitions[budget].payer
    assess_budget(world, setting, budget)
    cash, before = record.balance + outside_income(world, setting, budget), record.funded
    record.funded = 1.0 if cash >= record.outlays * (1.0 - ROUNDING) else cash / record.outlays
    pay_garrisons(world, payer, record.funded * payroll(world, payer))
    world.states[payer].treasury = pay_arrears(world, payer, max(0.0, cash - record.outlays))
    for other in range(setting.resource_counts[0].budgets):
        holder = world.states[setting.budget_definitions[other].payer]
        holder.treasury += record.funded * flow_between(world, setting, budget, other)
    if record.funded < 1.0 <= before:
        log_event(world, kinds.E_BUDGET_SHORT, who=payer, subject=budget, value=record.funded)


@rule
def review_loyalty(world: WorldRows, garrison: int) -> None:
    """Let a garrison whose patience has run out follow the state that has paid it, or else its host."""
    record = world.garrisons[garrison]
    if record.payer != record.commander and record.paid_by_other >= record.patience - ROUNDING:
        change_command(world, garrison, record.payer)
    elif record.back_pay >= record.patience - ROUNDING and record.payer != record.location:
        if world.states[record.location].present == 1:
            change_command(world, garrison, record.location)
            record.payer, record.back_pay = record.location, 0.0


@rarely_called
@rule
def settle_budgets(world: WorldRows, setting: SettingRows) -> None:
    """Settle the month's budgets, pay the garrisons, and let unpaid ones change sides."""
    for budget in range(setting.resource_counts[0].budgets):
        if world.states[setting.budget_definitions[budget].payer].present == 1:
            settle_budget(world, setting, budget)
    for garrison in range(setting.resource_counts[0].garrisons):
        record = world.garrisons[garrison]
        if record.troops > 0.0 and world.states[record.payer].present == 1:
            if budget_of(setting, record.payer) < 0:
                record.back_pay = max(0.0, record.back_pay - 1.0)
                record.paid_by_other = record.paid_by_other + 1.0 if record.commander != record.payer else 0.0
            review_loyalty(world, garrison)
