"""The terms of a vote that depend on an enemy's army: whether help could win, what fighting would cost, and what is at stake.

A member can vote yes and stay at home, so its vote carries only a bounded fear of being drawn in. The price and the stake belong
to whoever would fight: each contingent, and the vote of the leading power, without which no force exists. The price follows
Altfeld and Bueno de Mesquita (Choosing Sides in Wars, 1979), and the stake Huth and Russett (What Makes Deterrence Work?, 1984).
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.judgement.position import is_truce
from sim.rules.judgement.terms import is_troops, is_war
from sim.rules.vocab import deeds
from sim.rules.vocab.arithmetic import clamp, log, ratio, share
from sim.rules.world.crises.stakes import stake_in_war
from sim.rules.world.military.at_hand import defenders_in, might_of, might_of_allies, stands_by
from sim.rules.world.military.reach import invaders_in, relief_from_allies
from sim.rules.world.pools import crisis_slot
from sim.rules.world.queries import strength
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows


@rule
def foe_of(crisis: CrisisRow, instrument: int) -> int:
    """Return the state whose army the help would face: the aggressor, the target if troops oppose its government, or -1."""
    if is_war(crisis.kind):
        return crisis.aggressor
    if is_troops(instrument) and crisis.against == 1:
        return crisis.target
    return -1


@rule
def prospects(
    world: WorldRows, setting: SettingRows, organisation: int, voter: int, crisis: CrisisRow, instrument: int, weight: float
) -> float:
    """The chance of winning with the alliance, scaled by the chance of losing alone. Futile or needless help gains no support.

    Troops must match both the enemy's army, with all that the members have, and its invading force, with what arrives in time.
    """
    enemy = foe_of(crisis, instrument)
    if enemy < 0 or enemy == voter or voter == crisis.target:
        return 0.0
    foe, allies = strength(world, enemy), might_of_allies(world, setting, organisation, crisis.target, enemy)
    own = defenders_in(world, setting, crisis) if enemy != crisis.target else 0.0
    alone, together = ratio(own, own + foe), ratio(own + allies, own + allies + foe)
    if is_troops(instrument) and is_war(crisis.kind):
        in_time = own + relief_from_allies(world, setting, organisation, crisis.target, enemy)
        together = min(together, ratio(in_time, in_time + invaders_in(world, setting, crisis)))
    return setting.parameters[0].vote_prospects * weight * (1.0 - alone) * (2.0 * together - 1.0)


@rule
def entrapment(world: WorldRows, setting: SettingRows, voter: int, crisis: CrisisRow, instrument: int, weight: float) -> float:
    """Fear of being drawn into another state's war, which grows with the enemy's share of both strengths."""
    enemy = foe_of(crisis, instrument)
    if enemy < 0 or enemy == voter or voter == crisis.target:
        return 0.0
    foe = strength(world, enemy)
    return -setting.parameters[0].vote_entrapment * weight * crisis.intensity * ratio(foe, foe + strength(world, voter))


@rule
def weariness(world: WorldRows, setting: SettingRows, voter: int, crisis: CrisisRow) -> float:
    """Opposition to a new mandate in a war that has cost more and gained less than expected. One that has left is against."""
    index = crisis_slot(world, crisis.serial) if crisis.theatre >= 0 else -1
    if index < 0 or world.theatres[crisis.theatre].is_front == 0:
        return 0.0
    position = world.positions[index, voter]
    return -setting.parameters[0].vote_weariness * max(position.weariness, 1.0 if position.deed == deeds.LEFT_EARLY else 0.0)


@rule
def would_fight(world: WorldRows, crisis: CrisisRow, instrument: int, state: int) -> bool:
    """Return True if a third state's troops would face another state's army in this measure, and not watch a truce."""
    is_third = state != crisis.target and state != crisis.aggressor
    return is_war(crisis.kind) and crisis.aggressor >= 0 and is_troops(instrument) and is_third and not is_truce(world, crisis)


@rule
def great_power_risk(world: WorldRows, state: int, crisis: CrisisRow) -> float:
    """Return how far a war means facing a great power: 1 against one, and for a lesser state a half against the ally of one."""
    if world.states[crisis.aggressor].great_power == 1 or world.states[state].great_power == 1:
        return float(world.states[crisis.aggressor].great_power)
    for other in range(world.states.shape[0]):
        if world.states[other].great_power == 1 and stands_by(world, other, crisis.aggressor, crisis.target):
            return 0.5
    return 0.0


@rule
def danger_of(world: WorldRows, setting: SettingRows, organisation: int, state: int, crisis: CrisisRow, enemies: float) -> float:
    """Return how dangerous it is to fight a side with so many ready troops. It has no upper bound.

    A state's own army counts only up to `war_army`, so no size makes a real war cheap. Only the leading power counts on the other
    members. Fighting power is the square of numbers, so a weak enemy costs almost nothing.
    """
    p = setting.parameters[0]
    side = clamp(strength(world, state), 1.0, p.war_army)
    if world.organisations[organisation].leading == state:
        allies = might_of_allies(world, setting, organisation, crisis.target, crisis.aggressor)
        side += max(0.0, allies - might_of(world, setting, state, crisis.target))
    rank = 1.0 + (p.great_power_danger - 1.0) * great_power_risk(world, state, crisis)
    return rank * 0.5 * log(1.0 + enemies * enemies / (side * side))


@rarely_called
@rule
def stake_and_price(
    world: WorldRows, setting: SettingRows, organisation: int, state: int, crisis: CrisisRow, weight: float
) -> tuple[float, float]:
    """Return the two motives of a state that `would_fight`: what its stake adds to solidarity, and its whole entrapment.

    A stake above the usual one is a reason to come. One below it is a reason to stay at home, as far as the enemy is serious. Any
    stake discounts the danger, but never below the fear of a member that only votes.
    """
    p, enemy = setting.parameters[0], crisis.aggressor
    foe, stake = strength(world, enemy), stake_in_war(world, setting, organisation, state, crisis)
    enemies = foe + might_of_allies(world, setting, -1, enemy, crisis.target)
    danger = danger_of(world, setting, organisation, state, crisis, enemies=enemies) * (1.0 - stake)
    price = p.vote_entrapment * weight * max(danger, ratio(foe, foe + strength(world, state)))
    usual = p.stake_of_leader if world.organisations[organisation].leading == state else p.stake_of_member
    size = share(enemies / p.war_army)
    price += p.vote_stake * size * size * max(0.0, usual - stake)
    return p.vote_stake * crisis.intensity * max(0.0, stake - usual), -crisis.intensity * price
