"""The money and influence available for foreign policy, and the cost of pressure to both sides."""

from sim.rules.compiler import entry, rule
from sim.rules.dynamics.decay import MONTH
from sim.rules.vocab.arithmetic import clamp, ratio
from sim.rules.world.budgets import budget_of
from sim.rules.world.memberships import move_affinity
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.units import men_kept, share_of_leader, yearly_cost
from sim.rules.world.yearly_counters import this_year

MILLION = 1.0e6
"""USD in a million USD."""


@entry
def monthly_budget(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return a state's monthly income for foreign policy in million USD, which is the unit of money on cards."""
    return setting.parameters[0].treasury_share * world.states[state].gdp / MILLION * MONTH


@rule
def economic_size(world: WorldRows, state: int) -> float:
    """Return a state's GDP as a share of that of the leading power of the organisation in focus, at most 1; 0 without one."""
    leading = world.organisations[world.now[0].focus].leading
    return clamp(ratio(world.states[state].gdp, world.states[leading].gdp), 0.0, 1.0) if leading >= 0 else 0.0


@rule
def influence_income(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the influence that a state gains in a month. The chair of the organisation in focus gains more."""
    p = setting.parameters[0]
    regained = (p.influence_regain + p.influence_of_size * economic_size(world, state)) * MONTH
    return regained + (p.influence_of_chair * MONTH if world.organisations[world.now[0].focus].chair == state else 0.0)


@rule
def influence_cap(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the influence beyond which a state's income is lost."""
    p = setting.parameters[0]
    return p.influence_small + (p.influence_most - p.influence_small) * economic_size(world, state)


@rule
def initialise_budgets(world, setting):
    """Initialise unset treasury and influence on the first day, to half of the amount a state can hold."""
    p = setting.parameters[0]
    for state in range(world.states.shape[0]):
        record = world.states[state]
        if record.treasury == 0.0 and budget_of(setting, state) < 0:
            record.treasury = 0.5 * p.treasury_years * p.treasury_share * record.gdp / MILLION
        if record.influence == 0.0:
            record.influence = 0.5 * p.influence_small


@rule
def add_monthly_income(world, setting, state):
    """Add a month's income to treasury and influence, up to their caps. Both grow with the size of the economy.

    Unspent amounts decay: funds return to the general budget and favours are forgotten. The treasury of a state that holds
    a budget is that budget's cash, which has its own income.
    """
    p = setting.parameters[0]
    record = world.states[state]
    if budget_of(setting, state) < 0:
        yearly = p.treasury_share * record.gdp / MILLION
        money = record.treasury * world.retention[0].treasury
        record.treasury = clamp(money + yearly * MONTH, 0.0, max(money, p.treasury_years * yearly))
    regained, most = influence_income(world, setting, state), influence_cap(world, setting, state)
    points = record.influence * world.retention[0].influence
    record.influence = clamp(points + regained, 0.0, max(points, most))


@rule
def carry_pressure(world, setting, state, by):
    """Apply a month of pressure (negative) or reward (positive) from `by` to a state's money, stability and affinity.

    The economic effect scales with the state's dependence on the sender. Both pressure and rewards cost the sender money too.
    """
    p = setting.parameters[0]
    pair = world.pairs[state, by]
    record, presser = world.states[state], world.states[by]
    bite = pair.pressure * pair.dependence * MONTH
    money = p.pressure_damage * bite * record.gdp / MILLION
    record.treasury = max(0.0, record.treasury + money)
    presser.treasury = max(0.0, presser.treasury - p.pressure_price * abs(money))
    record.stability = clamp(record.stability + p.pressure_unrest * bite, 0.0, 1.0)
    move_affinity(world, state, by, p.pressure_wear * pair.pressure * MONTH)


@rule
def sell_at_a_discount(world, setting, state):
    """Charge the leading power a month of revenue lost by selling arms to a focus member at domestic prices."""
    focus = world.now[0].focus
    group = world.organisations[focus]
    if group.arms_discount > 0.0 and group.leading >= 0 and state != group.leading and is_member(world, focus, state):
        forgone = setting.parameters[0].discount_price * group.arms_discount * world.states[state].gdp / MILLION * MONTH
        seller = world.states[group.leading]
        seller.treasury = max(0.0, seller.treasury - forgone)


@rule
def pay_for_units(world: WorldRows, setting: SettingRows, years: float) -> None:
    """Charge a period's cost of each assigned unit to its owner and, by the charter's share, to the leading power."""
    of_focus = 0.0
    for index in range(world.units.shape[0]):
        unit = world.units[index]
        men = men_kept(world, unit)
        if men > 0.0:
            cost, borne = years * yearly_cost(world, setting, unit, men), share_of_leader(world, unit.organisation)
            owner = world.states[unit.owner]
            owner.treasury = max(0.0, owner.treasury - (1.0 - borne) * cost)
            if borne > 0.0:
                leader = world.states[world.organisations[unit.organisation].leading]
                leader.treasury = max(0.0, leader.treasury - borne * cost)
            of_focus += cost if unit.organisation == world.now[0].focus else 0.0
    if of_focus > 0.0:
        world.years[this_year(world)].unit_cost += of_focus


@rule
def monthly(world, setting):
    """Add each state's monthly income and charge the leading power for arms discounts."""
    for state in range(world.states.shape[0]):
        if world.states[state].present == 1:
            add_monthly_income(world, setting, state)
            sell_at_a_discount(world, setting, state)
