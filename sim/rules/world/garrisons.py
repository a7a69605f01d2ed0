"""Garrisons: whose strength they count in, whom they defend where they stand, and how they change hands.

A state's `active_military` is its own army plus the garrisons that it commands, so a change of command conserves troops.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.world.chronicle import log_event
from sim.rules.world.military.belligerents import at_war_with
from sim.rules.world.queries import allied
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def own_army(world: WorldRows, state: int) -> float:
    """Return a state's forces without the garrisons that it commands."""
    return max(0.0, world.states[state].active_military - world.resources[state].troops_commanded)


@rule
def garrisoned(world: WorldRows, commander: int, host: int) -> float:
    """Return the troops that one state commands in garrisons in another, or anywhere if `host` is -1."""
    total = 0.0
    for garrison in range(world.garrisons.shape[0]):
        record = world.garrisons[garrison]
        if record.commander == commander and (host < 0 or record.location == host):
            total += record.troops
    return total


@rule
def recount(world: WorldRows, state: int) -> None:
    """Bring a state's forces into line with the garrisons that it commands. Do nothing for -1."""
    if state >= 0:
        own, commanded = own_army(world, state), garrisoned(world, state, -1)
        world.resources[state].troops_commanded, world.states[state].active_military = commanded, own + commanded


@rule
def change_command(world: WorldRows, garrison: int, commander: int) -> None:
    """Put a garrison under another state, which then also owes its pay and makes the deduction from its contribution."""
    record = world.garrisons[garrison]
    former = record.commander
    if former != commander:
        if record.budget >= 0:
            world.budget_shares[record.budget, former].contribution += record.deducted
            owed = world.budget_shares[record.budget, commander]
            record.deducted = min(owed.contribution, record.deduction * ratio(record.troops, record.establishment))
            owed.contribution -= record.deducted
        record.commander, record.payer, record.paid_by_other = commander, commander, 0.0
        recount(world, former)
        recount(world, commander)
        if record.troops > 0.0:
            log_event(world, kinds.E_GARRISON_CHANGED, who=commander, whom=former, subject=garrison, value=record.troops)


@rule
def resize_garrison(world: WorldRows, garrison: int, troops: float) -> None:
    """Set a garrison's troops. Its pay changes in proportion, but is kept for a disbanded one, which may be formed again."""
    record = world.garrisons[garrison]
    if troops > 0.0 and record.troops > 0.0:
        record.pay *= troops / record.troops
    record.troops = troops
    if troops <= 0.0:
        record.back_pay = 0.0
    recount(world, record.commander)


@rarely_called
@rule
def pass_garrisons(world: WorldRows, state: int, heir: int) -> None:
    """Pass an ending state's garrisons to its heir, or without one (-1) to their hosts. Those left with neither disband."""
    for garrison in range(world.garrisons.shape[0]):
        record = world.garrisons[garrison]
        if record.location == state:
            record.location = heir if heir >= 0 else record.commander
        if record.commander == state:
            successor = heir if heir >= 0 else record.location
            if successor == state:
                resize_garrison(world, garrison, 0.0)
            else:
                change_command(world, garrison, successor)
        if record.payer == state:
            record.payer = record.commander


@rarely_called
@rule
def garrisons_at_home(world: WorldRows, setting: SettingRows, state: int) -> tuple[float, float]:
    """Return the garrison troops that would defend a government at home, and those that back pay has turned against it.

    They are those that stand in the state under its own or a friend's command. A government without territory has all of its own.
    """
    loyal, disaffected = 0.0, 0.0
    for garrison in range(setting.resource_counts[0].garrisons):
        record = world.garrisons[garrison]
        commander = record.commander
        if record.location == state or (commander == state and setting.traits[state].is_landless == 1):
            is_close = allied(world, commander, state) or world.pairs[commander, state].affinity > 0.0
            if commander == state or (is_close and not at_war_with(world, commander, state)):
                anger = share(ratio(record.back_pay, record.patience))
                loyal += (1.0 - anger) * record.troops
                disaffected += anger * record.troops
    return loyal, disaffected


@rule
def loyal_army(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the troops on which a government can rely against a rising."""
    return own_army(world, state) + garrisons_at_home(world, setting, state)[0]


@rule
def army_at_home(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the troops that could take part in a coup, on either side."""
    loyal, disaffected = garrisons_at_home(world, setting, state)
    return own_army(world, state) + loyal + disaffected


@rule
def loyal_share(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the share of a state's troops at home that back pay has not turned against it; 1 for no state (-1)."""
    if state < 0:
        return 1.0
    return 1.0 - ratio(garrisons_at_home(world, setting, state)[1], army_at_home(world, setting, state))


@rule
def coup_tilt(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the share of a coup's troops that garrisons move to the plotters (positive) or to the government (negative).

    Without garrisons the army splits evenly, so the whole army on one side moves half of it.
    """
    loyal, disaffected = garrisons_at_home(world, setting, state)
    return 0.5 * ratio(disaffected - loyal, army_at_home(world, setting, state))
