"""What a state can do about a garrison: when each order is possible, its price and its effects, for players and the computer."""

from sim.rules.compiler import entry, rule
from sim.rules.vocab import finance, kinds
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.world.budgets import ROUNDING, budget_of, move_support, net_payment
from sim.rules.world.chronicle import log_event
from sim.rules.world.deals import add_favour
from sim.rules.world.garrisons import change_command, resize_garrison
from sim.rules.world.memberships import move_credibility, register_for_decay
from sim.rules.world.military.belligerents import at_war_with
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def move_legitimacy(world: WorldRows, state: int, amount: float) -> None:
    """Add `amount` to a government's legitimacy, within 0 to 1."""
    world.states[state].legitimacy = share(world.states[state].legitimacy + amount)


@rule
def offend(world: WorldRows, setting: SettingRows, state: int, by: int) -> None:
    """Raise a state's grievance against another that has acted against its garrison or budget."""
    if state != by:
        world.pairs[state, by].grievance = share(world.pairs[state, by].grievance + setting.parameters[0].finance_grievance)
        register_for_decay(world, state, by)


@entry
def troops_discharged(world: WorldRows, setting: SettingRows, garrison: int) -> float:
    """Return the troops that a reduction of a garrison would discharge."""
    p, record = setting.parameters[0], world.garrisons[garrison]
    return max(0.0, min(p.garrison_cut * record.establishment, record.troops - p.garrison_least * record.establishment))


@rule
def has_claim(world: WorldRows, setting: SettingRows, state: int, garrison: int) -> bool:
    """Return True if a state hosts a garrison, or pays the budget of its payer more than the garrison costs."""
    record = world.garrisons[garrison]
    budget = budget_of(setting, record.payer)
    return record.location == state or (budget >= 0 and net_payment(world, setting, budget, state) > record.pay)


@rule
def is_paid_first(world: WorldRows, garrison: int) -> bool:
    """Return True if no other garrison of the same payer is paid before this one."""
    record = world.garrisons[garrison]
    for number in range(world.garrisons.shape[0]):
        other = world.garrisons[number]
        if other.payer == record.payer and other.troops > 0.0 and other.rank < record.rank:
            return False
    return True


@entry
def garrison_obstacle(world: WorldRows, setting: SettingRows, state: int, garrison: int, option: int) -> int:
    """Return why a state cannot give an order for a garrison, whatever its price, or `NO_OBSTACLE`."""
    p, record = setting.parameters[0], world.garrisons[garrison]
    if record.troops <= 0.0:
        return finance.DISBANDED
    if option == finance.TAKE_PAY or option == finance.ADVANCE_PAY:
        if record.payer == state:
            return finance.ALREADY_PAID
        if record.commander == state:
            return finance.NO_OBSTACLE if option == finance.TAKE_PAY else finance.NO_CLAIM
        if not has_claim(world, setting, state, garrison):
            return finance.NO_CLAIM
        return finance.NOT_IN_ARREARS if record.back_pay < p.garrison_open_after - ROUNDING else finance.NO_OBSTACLE
    if record.commander != state:
        return finance.NOT_COMMANDED
    if option == finance.HAND_OVER:
        if record.location == state or world.states[record.location].present == 0 or at_war_with(world, state, record.location):
            return finance.NO_HOST
        return finance.HAND_OVER_BARRED if record.budget >= 0 and world.budgets[record.budget].may_hand_over == 0 else 0
    if record.payer != state or budget_of(setting, state) < 0:
        return finance.NOT_PAID_FROM_BUDGET
    if option == finance.PAY_FIRST:
        return finance.ALREADY_FIRST if is_paid_first(world, garrison) else finance.NO_OBSTACLE
    if troops_discharged(world, setting, garrison) < 1.0:
        return finance.AT_LEAST_STRENGTH
    return finance.RECENTLY_REDUCED if world.now[0].day < record.fixed_until else finance.NO_OBSTACLE


@entry
def garrison_bill(world: WorldRows, setting: SettingRows, state: int, garrison: int, option: int) -> float:
    """Return the million USD that an order costs at once. A state without a budget pays with its legitimacy instead."""
    record = world.garrisons[garrison]
    if option == finance.REDUCE:
        saved = record.pay * ratio(troops_discharged(world, setting, garrison), record.troops)
        return saved * (setting.parameters[0].garrison_severance + record.back_pay)
    if (option == finance.TAKE_PAY or option == finance.ADVANCE_PAY) and budget_of(setting, state) >= 0:
        return record.back_pay * record.pay
    return 0.0


@rule
def pay_first(world: WorldRows, garrison: int) -> None:
    """Move a garrison to the head of the payroll."""
    record = world.garrisons[garrison]
    for other in range(world.garrisons.shape[0]):
        if world.garrisons[other].rank < record.rank:
            world.garrisons[other].rank += 1
    record.rank = 0
    log_event(world, kinds.E_GARRISON_PREFERRED, who=record.payer, subject=garrison)


@rule
def reduce_garrison(world: WorldRows, setting: SettingRows, garrison: int) -> None:
    """Discharge part of a garrison. Its host resents the unemployed soldiers, and those who remain lose patience."""
    p, record = setting.parameters[0], world.garrisons[garrison]
    discharged, commander = troops_discharged(world, setting, garrison), record.commander
    move_legitimacy(world, commander, -p.garrison_prestige * ratio(discharged, world.resources[commander].troops_commanded))
    resentment = p.garrison_discharge * ratio(discharged, world.states[record.location].population)
    move_support(world, setting, budget_of(setting, commander), record.location, -resentment)
    record.patience = max(1.0, record.patience * (1.0 - discharged / record.troops))
    record.fixed_until = world.now[0].day + int(p.finance_interval)
    resize_garrison(world, garrison, record.troops - discharged)
    log_event(world, kinds.E_GARRISON_REDUCED, who=commander, whom=record.location, subject=garrison, value=discharged)


@rule
def hand_over(world: WorldRows, setting: SettingRows, garrison: int) -> None:
    """Give a garrison to its host, which is pleased. Its commander and the budget's organisation look weaker."""
    p, record = setting.parameters[0], world.garrisons[garrison]
    commander, budget = record.commander, budget_of(setting, record.commander)
    loss = p.garrison_prestige * ratio(record.troops, world.resources[commander].troops_commanded)
    move_legitimacy(world, commander, -loss - p.finance_legitimacy)
    if budget >= 0 and setting.budget_definitions[budget].organisation >= 0:
        move_credibility(world, setting.budget_definitions[budget].organisation, -loss)
        if record.back_pay < 1.0:  # nobody is grateful for a debt
            move_support(world, setting, budget, record.location, p.finance_support)
    change_command(world, garrison, record.location)


@rule
def pay_for_another(world: WorldRows, setting: SettingRows, state: int, garrison: int, option: int) -> None:
    """Clear a garrison's back pay, either as a favour to its payer or to pay it from now on and so win it."""
    p, record = setting.parameters[0], world.garrisons[garrison]
    if budget_of(setting, state) < 0:
        move_legitimacy(world, state, -p.finance_legitimacy)
    record.back_pay = 0.0
    if option == finance.ADVANCE_PAY:
        add_favour(world, record.payer, state, p.garrison_favour)
        register_for_decay(world, record.payer, state)
        log_event(world, kinds.E_PAY_ADVANCED, who=state, whom=record.payer, subject=garrison)
        return
    offend(world, setting, record.payer, state)
    if record.commander != state and record.location != record.payer:
        offend(world, setting, record.location, state)
    record.payer, record.paid_by_other = state, 0.0
    log_event(world, kinds.E_GARRISON_PAID, who=state, whom=record.commander, subject=garrison)


@rule
def order_garrison(world: WorldRows, setting: SettingRows, state: int, garrison: int, option: int) -> None:
    """Pay for an order that is possible and affordable, and carry it out."""
    government = world.states[state]
    government.treasury = max(0.0, government.treasury - garrison_bill(world, setting, state, garrison, option))
    government.influence = max(0.0, government.influence - setting.parameters[0].finance_influence)
    if option == finance.PAY_FIRST:
        pay_first(world, garrison)
    elif option == finance.REDUCE:
        reduce_garrison(world, setting, garrison)
    elif option == finance.HAND_OVER:
        hand_over(world, setting, garrison)
    else:
        pay_for_another(world, setting, state, garrison, option)
