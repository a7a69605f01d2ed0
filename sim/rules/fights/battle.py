"""Combat in one turn: deployment, assaults, and each side's losses at each location."""

from sim.rules.compiler import rule
from sim.rules.fights.insurgency import is_rebel_terrain
from sim.rules.fights.positional_war import exchange_fire, is_positional, is_war_in_turns, man_line
from sim.rules.vocab import contingents
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.military.flows import flow_after
from sim.rules.world.rng import uniform_for_key
from sim.rules.world.row_types import FormationRow, SettingRows, TheatreSideRow, WorldRows

DRAW_ASSAULT = 0
"""First RNG index, within a turn, for assaults. The indices used by `plans` follow."""
DIGGING = 0.1
"""Entrenchment added by each turn in which a location does not change hands."""
UNSUPPORTED = 0.7
"""Power multiplier for an ordered attack away from the staff's artillery target. An assumption."""
TOKEN = 0.01
"""The share of the opposing numbers below which troops are a token presence."""
EVEN = 4.0
"""Normalises an even fight to 1, since the product of two half shares is a quarter."""


@rule
def clear_place(place):
    """Reset a location's forces and losses for a new turn."""
    place.guests = 0.0
    place.guard0 = 0.0
    place.guard1 = 0.0
    place.strike0 = 0.0
    place.strike1 = 0.0
    place.between = 0.0
    place.watch = 0.0
    place.men0 = 0.0
    place.men1 = 0.0
    place.toll0 = 0.0
    place.toll1 = 0.0


@rule
def present(formation: FormationRow) -> float:
    """Return the troops of an arrived formation that are in the theatre in this turn."""
    return formation.men * (1.0 - formation.en_route)


@rule
def troops_by(formation: FormationRow, day: int) -> float:
    """Return the troops of a formation that are in the theatre on a day, if it takes no more losses."""
    if day < formation.arrives:
        return 0.0
    if day >= formation.complete or formation.complete == NEVER:
        return formation.men
    return formation.men * share(flow_after(formation, day - formation.arrives) / (formation.men + formation.lost))


@rule
def believed_troops(setting: SettingRows, guest: FormationRow, today: int, belief: float) -> float:
    """Return the allied troops that both sides reckon with: those present, and the share `belief` of those who will be soon."""
    there, wait = troops_by(guest, today), setting.parameters[0].promise_days
    soon = 0.5 * (troops_by(guest, today + int(0.5 * wait)) + troops_by(guest, today + int(wait + 0.5 * wait)))
    return there + belief * (soon - there)


@rule
def power_of(setting, formation):
    """Return a formation's combat power: troops times skill, reduced by fatigue."""
    tired = setting.parameters[0].tired_worth
    return present(formation) * formation.skill * (tired + (1.0 - tired) * formation.ready)


@rule
def take_position(setting, formation, place, guns):
    """Add a formation's power to its location according to its task.

    `guns` multiplies that power: for artillery support or, on a front, for will and distance.
    """
    p = setting.parameters[0]
    power = power_of(setting, formation) * guns
    if formation.side == words.CHALLENGER:
        place.men1 += present(formation)
        if formation.task == words.ASSAULT:
            place.strike1 += power
        else:
            place.guard1 += power
    else:
        place.men0 += present(formation)
        if formation.task == words.SEPARATE:
            place.between += power
        elif formation.task == words.ASSAULT:
            place.strike0 += power
        elif formation.task == words.PATROL:
            place.guard0 += p.patrol_guard * power
            place.watch += present(formation)
        elif formation.task == words.GUARD or formation.task == words.REST:
            place.guard0 += power
        else:  # evacuation, relief and training defend poorly
            place.guard0 += p.relief_guard * power
    is_ally = formation.guest == 1 and formation.opposes == 0
    if is_ally and formation.caveat != contingents.NO_COMBAT:  # others neither deter nor relieve a garrison
        place.guests += present(formation)


@rule
def support_of(world, theatre, formation):
    """Return a formation's artillery multiplier. The staff aims its guns at one location per turn."""
    if formation.ordered == 0 or formation.task != words.ASSAULT:
        return 1.0
    target = world.theatre_sides[theatre, min(formation.side, 1)].target
    return 1.0 if target < 0 or target == formation.place else UNSUPPORTED


@rule
def clear_places(world: WorldRows, setting: SettingRows, theatre: int) -> None:
    """Reset the forces at every location, and note whether the challenger's supplies get through."""
    gates, shut = 0, 0
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.use == words.GATE and place.worth > 0.0:
            gates += 1
            shut += 1 if place.status == words.HELD else 0
        clear_place(place)
    world.theatres[theatre].fed = setting.parameters[0].smuggled if gates > 0 and shut == gates else 1.0


@rule
def gather(world, setting, theatre):
    """Compute each side's power at each location. Marching costs readiness."""
    clear_places(world, setting, theatre)
    for index in range(words.FORMATIONS):
        formation = world.formations[theatre, index]
        if formation.men > 0.0 and formation.arrives <= world.now[0].day:
            formation.en_route = 1.0 - troops_by(formation, world.now[0].day) / formation.men if formation.guest == 1 else 0.0
            guns = support_of(world, theatre, formation)
            if formation.place != formation.stood:
                formation.ready, formation.stood = share(formation.ready - setting.parameters[0].march_wear), formation.place
            take_position(setting, formation, world.theatre_places[theatre, formation.place], guns)
    rear_guard = setting.parameters[0].rear_guard * world.theatre_sides[theatre, words.CHALLENGER].power
    for index in range(words.PLACES if world.theatres[theatre].aim == words.LAND else 0):
        place = world.theatre_places[theatre, index]
        if place.status == words.LOST:  # so that no platoon retakes it
            place.guard1 = max(place.guard1, rear_guard)
    if is_positional(world, theatre):
        man_line(world, theatre)


@rule
def chance(setting, cover, attack, defence):
    """Return an assault's probability of success: 0.5 at odds `assault_even` on open ground, 0.9 at three times that."""
    needed = setting.parameters[0].assault_even * cover * defence
    return ratio(attack * attack, attack * attack + needed * needed)


@rule
def cover_of(setting, place):
    """Return a location's defensive multiplier, including entrenchment."""
    return place.cover * (1.0 + setting.parameters[0].fortification * place.dug)


@rule
def all_in(world, theatre):
    """Return how fully the holder is committed, from 0 to 1: 1 in a fight for power, else the share of its army engaged."""
    contest, holder = world.theatres[theatre], world.theatre_sides[theatre, words.HOLDER]
    if contest.aim == words.POWER:
        return 1.0
    if contest.aim != words.LAND or holder.state < 0 or world.theatre_sides[theatre, words.CHALLENGER].state < 0:
        return 0.0
    return share(ratio(holder.start, world.states[holder.state].active_military))


@rule
def win_ground(side: TheatreSideRow, will: float) -> None:
    """Add to a side's will for a location that it has won, or a negative amount for a defeat."""
    side.will, side.moved_by_ground = side.will + will, side.moved_by_ground + will


@rule
def assault(world, setting, theatre, key, index, attacker, attack, defence):
    """Resolve one assault. Success shifts the location's status by one step, or all the way if the defence is overrun.

    Each side's losses scale with the other's power, and the weaker side limits the fighting. The more the holder has lost, the
    more will the next loss costs it, because troops abandon a cause that looks lost.
    """
    p = setting.parameters[0]
    place = world.theatre_places[theatre, index]
    both, cover = attack + defence, cover_of(setting, place)
    fought = EVEN * p.fight_losses * ratio(attack * defence, both * both)
    if attacker == words.HOLDER:
        place.toll0 += fought * defence * cover
        place.toll1 += fought * attack
    else:
        place.toll1 += fought * defence * cover
        place.toll0 += fought * attack
    stake, odds = p.will_place * place.worth, chance(setting, cover, attack, defence)
    if uniform_for_key(key, DRAW_ASSAULT + index, attacker) < odds:
        contest, is_overrun = world.theatres[theatre], odds > p.assault_overruns
        if attacker == words.HOLDER:  # regulars can be overrun; guerrillas return
            is_overrun = is_overrun and world.theatre_sides[theatre, words.CHALLENGER].state >= 0
            place.status = words.HELD if is_overrun else place.status + 1
        else:
            place.status = words.LOST if is_overrun else place.status - 1
            stake *= 1.0 + p.will_domino * all_in(world, theatre) * ratio(contest.taken, contest.wanted)
        place.dug = 0.0
        win_ground(world.theatre_sides[theatre, 1 - attacker], -stake)
        win_ground(world.theatre_sides[theatre, attacker], 0.5 * stake)
    else:
        win_ground(world.theatre_sides[theatre, attacker], -p.will_repulsed * stake)


@rule
def is_unopposed(men: float, enemies: float) -> bool:
    """Return True if the enemy at a location is too small to dispute it."""
    return men > 0.0 and enemies < TOKEN * men


@rule
def walk_in(world, setting, theatre, index, side):
    """Give a contested location to the only side that still has troops there."""
    place = world.theatre_places[theatre, index]
    place.status = words.HELD if side == words.HOLDER else words.LOST
    place.dug = 0.0
    stake = 0.5 * setting.parameters[0].will_place * place.worth  # half of what an assault wins
    win_ground(world.theatre_sides[theatre, 1 - side], -stake)
    win_ground(world.theatre_sides[theatre, side], 0.5 * stake)


@rule
def skirmish(setting, place):
    """Apply minor losses where both sides are present without an assault. Interposed troops reduce them."""
    p = setting.parameters[0]
    calm = ratio(1.0, 1.0 + p.separation * ratio(place.between, place.guard0 + place.guard1 + 1.0))
    place.toll0 += p.skirmish_losses * p.fight_losses * calm * place.guard1
    place.toll1 += p.skirmish_losses * p.fight_losses * calm * place.guard0


@rule
def is_kept(contest, place):
    """Return True for a location that historically never changed hands, while the crisis is bound to its recorded end."""
    return place.kept == 1 and contest.until < NEVER


@rule
def fight_for(world, setting, theatre, key, index):
    """Resolve one location's combat for this turn. Return the number of assaults on it."""
    place, assaults = world.theatre_places[theatre, index], 0
    if place.strike1 > 0.0 and place.status > words.LOST:
        defence = place.guard0 + place.strike0 + place.between
        attack = place.strike1 + 0.5 * place.guard1
        assault(world, setting, theatre, key, index, attacker=words.CHALLENGER, attack=attack, defence=defence)
        assaults += 1
    if place.strike0 > 0.0 and place.status < words.HELD:
        defence = place.guard1 + place.strike1 + place.between
        attack = place.strike0 + 0.5 * place.guard0
        assault(world, setting, theatre, key, index, attacker=words.HOLDER, attack=attack, defence=defence)
        assaults += 1
    elif place.status == words.CONTESTED:
        kept = is_kept(world.theatres[theatre], place)
        if is_unopposed(place.men1, place.men0) and not kept:
            walk_in(world, setting, theatre, index, words.CHALLENGER)
        elif is_unopposed(place.men0, place.men1) and not kept and not is_rebel_terrain(world.theatres[theatre], place):
            walk_in(world, setting, theatre, index, words.HOLDER)
        else:
            skirmish(setting, place)
    return assaults


@rule
def fight(world, setting, theatre, key):
    """Carry out the previous turn's plans at every location. Return the number of assaults.

    In a war with a recorded end date, and in a positional war, both sides entrench wherever the front does not move.
    """
    assaults, is_digging = 0, world.theatres[theatre].until < NEVER or is_positional(world, theatre)
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.worth > 0.0:
            if is_digging:
                place.dug = share(place.dug + DIGGING)
            assaults += fight_for(world, setting, theatre, key, index)
    if world.theatres[theatre].turn >= words.WEEKLY and is_war_in_turns(world, theatre):
        exchange_fire(world, setting, theatre)
    return assaults
