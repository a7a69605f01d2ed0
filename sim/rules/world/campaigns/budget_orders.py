"""Changing a transfer and withholding a contribution: when each is possible and what follows, for players and the computer.

Taking a gain back costs more than the gain gave, so nothing is won by going to and fro.
"""

from sim.rules.compiler import entry, rule
from sim.rules.vocab import finance, kinds
from sim.rules.world.budgets import contribution_of, move_support, net_payment, takes_part
from sim.rules.world.campaigns.garrison_orders import move_legitimacy, offend
from sim.rules.world.chronicle import log_event
from sim.rules.world.row_types import SettingRows, WorldRows


@entry
def budget_obstacle(world: WorldRows, setting: SettingRows, state: int, budget: int, option: int, whom: int) -> int:
    """Return why a state cannot give an order for a budget, or `NO_OBSTACLE`. `whom` is the recipient of a transfer."""
    holder, today = setting.budget_definitions[budget].payer, world.now[0].day
    if option == finance.RAISE_TRANSFER or option == finance.CUT_TRANSFER:
        if state != holder:
            return finance.NOT_HELD
        row = world.budget_shares[budget, whom]
        if whom == holder or row.step <= 0.0 or not takes_part(world, setting, budget, whom):
            return finance.NO_SHARE
        if option == finance.CUT_TRANSFER and row.transfer <= 0.0:
            return finance.NO_TRANSFER
        if today < row.transfer_fixed_until:
            return finance.RECENTLY_CHANGED
        return finance.UNFUNDED if option == finance.RAISE_TRANSFER and world.budgets[budget].funded < 1.0 else 0
    row = world.budget_shares[budget, state]
    if state == holder or row.contribution <= 0.0 or not takes_part(world, setting, budget, state):
        return finance.NO_CONTRIBUTION
    if option == finance.RESUME:
        return finance.NO_OBSTACLE if row.withheld > 0.0 else finance.NOT_WITHHELD
    if world.budgets[budget].may_withhold == 0:
        return finance.WITHHOLDING_BARRED
    if row.withheld >= 1.0:
        return finance.ALREADY_WITHHELD
    return finance.RECENTLY_CHANGED if today < row.payment_fixed_until else finance.NO_OBSTACLE


@rule
def largest_payer(world: WorldRows, setting: SettingRows, budget: int) -> int:
    """Return the state whose contribution exceeds its transfer by most, or -1 if none does."""
    found, most = -1, 0.0
    for state in range(world.states.shape[0]):
        net = net_payment(world, setting, budget, state)
        if net > most:
            found, most = state, net
    return found


@rule
def change_transfer(world: WorldRows, setting: SettingRows, budget: int, whom: int, option: int) -> None:
    """Raise or cut a transfer by its step. The largest net payer feels the opposite of the recipient."""
    p, row = setting.parameters[0], world.budget_shares[budget, whom]
    holder, payer = setting.budget_definitions[budget].payer, largest_payer(world, setting, budget)
    is_raised = option == finance.RAISE_TRANSFER
    change = row.step if is_raised else -min(row.step, row.transfer)
    steps = change / row.step
    row.transfer += change
    row.transfer_fixed_until = world.now[0].day + int(p.finance_interval)
    move_support(world, setting, budget, whom, steps * p.finance_support * (1.0 if is_raised else p.finance_loss_aversion))
    if payer >= 0 and payer != whom:
        move_support(world, setting, budget, payer, -steps * p.finance_envy)
    if not is_raised:
        move_legitimacy(world, whom, steps * p.finance_legitimacy)
    kind = kinds.E_TRANSFER_RAISED if is_raised else kinds.E_TRANSFER_CUT
    log_event(world, kind, who=holder, whom=whom, subject=budget, value=row.transfer)


@rule
def change_payment(world: WorldRows, setting: SettingRows, budget: int, state: int, option: int) -> None:
    """Let a state withhold its contribution, which is popular at home, or pay it again."""
    p, row, holder = setting.parameters[0], world.budget_shares[budget, state], setting.budget_definitions[budget].payer
    row.payment_fixed_until = world.now[0].day + int(p.finance_interval)
    if option == finance.WITHHOLD:
        move_legitimacy(world, state, (1.0 - row.withheld) * p.finance_legitimacy)
        move_support(world, setting, budget, state, -p.finance_support)
        offend(world, setting, holder, state)
        row.withheld = 1.0
        log_event(
            world,
            kinds.E_CONTRIBUTION_WITHHELD,
            who=state,
            whom=holder,
            subject=budget,
            value=contribution_of(world, budget, state),
        )
    else:
        move_legitimacy(world, state, -row.withheld * p.finance_legitimacy * p.finance_loss_aversion)
        row.withheld = 0.0
        log_event(
            world,
            kinds.E_CONTRIBUTION_RESUMED,
            who=state,
            whom=holder,
            subject=budget,
            value=contribution_of(world, budget, state),
        )


@rule
def order_budget(world: WorldRows, setting: SettingRows, state: int, budget: int, option: int, whom: int) -> None:
    """Pay for an order that is possible and affordable, and carry it out."""
    world.states[state].influence = max(0.0, world.states[state].influence - setting.parameters[0].finance_influence)
    if option == finance.RAISE_TRANSFER or option == finance.CUT_TRANSFER:
        change_transfer(world, setting, budget, whom, option)
    else:
        change_payment(world, setting, budget, state, option)
