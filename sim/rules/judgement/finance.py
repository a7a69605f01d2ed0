"""The computer's rule of thumb for garrisons and budgets. It gives the orders that a player can, at the same prices."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.judgement.initiatives import BUDGET_STEP, strikes, weekly_rng_key
from sim.rules.vocab import finance
from sim.rules.world.budgets import assess_budget, budget_of, net_payment, support_of, takes_part
from sim.rules.world.campaigns.budget_orders import budget_obstacle, largest_payer, order_budget
from sim.rules.world.campaigns.garrison_orders import garrison_bill, garrison_obstacle, order_garrison
from sim.rules.world.rng import L_PRESSURE, uniform_for_key
from sim.rules.world.row_types import SettingRows, WorldRows

FINANCE_STEP, GARRISON_STEP, SIDE_STEP = BUDGET_STEP + 1, BUDGET_STEP + 2, BUDGET_STEP + 3
"""RNG steps: whether a government acts on a budget, whether on a garrison, and which side it then takes."""


@rule
def can_act(world: WorldRows, setting: SettingRows, state: int) -> bool:
    """Return True if the computer governs a state, and it has the influence for an order."""
    record = world.states[state]
    return record.present == 1 and record.played == 0 and record.influence >= setting.parameters[0].finance_influence


@rule
def draw(world: WorldRows, step: int, state: int, about: int) -> float:
    """Return a state's uniform number of this month for one step and one garrison or budget."""
    return uniform_for_key(weekly_rng_key(world, L_PRESSURE, step), world.states[state].number, about)


@rule
def is_possible(world: WorldRows, setting: SettingRows, state: int, garrison: int, option: int) -> bool:
    """Return True if a state can give and pay for an order for a garrison."""
    if garrison_obstacle(world, setting, state, garrison, option) != finance.NO_OBSTACLE:
        return False
    return garrison_bill(world, setting, state, garrison, option) <= world.states[state].treasury


@rule
def try_garrison(world: WorldRows, setting: SettingRows, state: int, garrison: int, option: int) -> bool:
    """Give an order for a garrison if that is possible, and return whether it was."""
    if not is_possible(world, setting, state, garrison, option):
        return False
    order_garrison(world, setting, state, garrison, option)
    return True


@rule
def save_money(world: WorldRows, setting: SettingRows, budget: int) -> None:
    """Cut the transfer of a state that withholds, or else of the most contented; failing that, reduce the dearest garrison."""
    holder = setting.budget_definitions[budget].payer
    whom, best = -1, setting.parameters[0].finance_content
    for state in range(world.states.shape[0]):
        if budget_obstacle(world, setting, holder, budget, finance.CUT_TRANSFER, whom=state) == finance.NO_OBSTACLE:
            ease = support_of(world, setting, budget, state) + world.budget_shares[budget, state].withheld
            if ease > best:
                whom, best = state, ease
    if whom >= 0:
        order_budget(world, setting, holder, budget, finance.CUT_TRANSFER, whom=whom)
        return
    dearest, most = -1, 0.0
    for garrison in range(setting.resource_counts[0].garrisons):
        if world.garrisons[garrison].pay > most and is_possible(world, setting, holder, garrison, finance.REDUCE):
            dearest, most = garrison, world.garrisons[garrison].pay
    if dearest >= 0:
        order_garrison(world, setting, holder, dearest, finance.REDUCE)


@rule
def spend_surplus(world: WorldRows, setting: SettingRows, budget: int, surplus: float) -> None:
    """Raise the transfer of the least contented state that pays its share, if the monthly surplus covers that."""
    holder = setting.budget_definitions[budget].payer
    whom, least = -1, setting.parameters[0].finance_content
    for state in range(world.states.shape[0]):
        row = world.budget_shares[budget, state]
        if row.step <= surplus and row.withheld == 0.0 and support_of(world, setting, budget, state) < least:
            if budget_obstacle(world, setting, holder, budget, finance.RAISE_TRANSFER, whom=state) == finance.NO_OBSTACLE:
                whom, least = state, support_of(world, setting, budget, state)
    if whom >= 0:
        order_budget(world, setting, holder, budget, finance.RAISE_TRANSFER, whom=whom)


@rule
def manage_budget(world: WorldRows, setting: SettingRows, budget: int) -> None:
    """Let a budget's holder save when its cash is running out, and spend a surplus on support."""
    p, record, holder = setting.parameters[0], world.budgets[budget], setting.budget_definitions[budget].payer
    if can_act(world, setting, holder) and strikes(draw(world, FINANCE_STEP, holder, budget), p.finance_rate):
        assess_budget(world, setting, budget)
        surplus = record.income - record.outlays
        if world.states[holder].treasury + p.finance_horizon * surplus < 0.0:
            save_money(world, setting, budget)
        elif surplus > 0.0:
            spend_surplus(world, setting, budget, surplus)


@rule
def review_payment(world: WorldRows, setting: SettingRows, budget: int, state: int) -> None:
    """Let an estranged net payer withhold its contribution, and a contented one end its own refusal."""
    p, row, support = setting.parameters[0], world.budget_shares[budget, state], support_of(world, setting, budget, state)
    if support < p.finance_estranged and net_payment(world, setting, budget, state) > 0.0:
        option = finance.WITHHOLD
    elif support >= p.finance_content and row.withheld > 0.0 and world.now[0].day >= row.payment_fixed_until > 0:
        option = finance.RESUME
    else:
        return
    if can_act(world, setting, state) and strikes(draw(world, FINANCE_STEP, state, budget), p.finance_rate):
        if budget_obstacle(world, setting, state, budget, option, whom=state) == finance.NO_OBSTACLE:
            order_budget(world, setting, state, budget, option, whom=state)


@rule
def acts_on(world: WorldRows, setting: SettingRows, state: int, garrison: int) -> bool:
    """Return True if a computer government turns to an unpaid garrison this month."""
    return can_act(world, setting, state) and strikes(
        draw(world, GARRISON_STEP, state, garrison), setting.parameters[0].garrison_rate
    )


@rule
def contest_garrison(world: WorldRows, setting: SettingRows, garrison: int, budget: int) -> None:
    """Let the states around a garrison act, when the budget that should pay it has used up half of its patience.

    The host advances the pay with a probability equal to its support, and otherwise takes it over, as an estranged largest payer
    does too. The commander keeps a garrison in a member of its organisation by paying it first, and gives up any other.
    """
    record = world.garrisons[garrison]
    host, rival, commander = record.location, largest_payer(world, setting, budget), record.commander
    if acts_on(world, setting, host, garrison):
        is_loyal = draw(world, SIDE_STEP, host, garrison) < support_of(world, setting, budget, host)
        if try_garrison(world, setting, host, garrison, finance.ADVANCE_PAY if is_loyal else finance.TAKE_PAY):
            return
    if rival >= 0 and support_of(world, setting, budget, rival) < setting.parameters[0].finance_estranged:
        if acts_on(world, setting, rival, garrison) and try_garrison(world, setting, rival, garrison, finance.TAKE_PAY):
            return
    if record.back_pay + 1.0 >= record.patience and acts_on(world, setting, commander, garrison):
        is_kept = takes_part(world, setting, budget, host)
        try_garrison(world, setting, commander, garrison, finance.PAY_FIRST if is_kept else finance.HAND_OVER)


@rarely_called
@rule
def manage_finances(world: WorldRows, setting: SettingRows) -> None:
    """Let computer governments give this month's orders for budgets and garrisons."""
    for budget in range(setting.resource_counts[0].budgets):
        if world.states[setting.budget_definitions[budget].payer].present == 1:
            manage_budget(world, setting, budget)
            for state in range(world.states.shape[0]):
                if world.budget_shares[budget, state].contribution > 0.0:
                    review_payment(world, setting, budget, state)
    for garrison in range(setting.resource_counts[0].garrisons):
        record = world.garrisons[garrison]
        if record.troops > 0.0 and 2.0 * record.back_pay >= record.patience and budget_of(setting, record.payer) >= 0:
            contest_garrison(world, setting, garrison, budget_of(setting, record.payer))
