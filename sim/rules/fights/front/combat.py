"""A day's combat on a front: odds buy kilometres, both sides take losses, and towns change hands.

All constants are assumptions. `docs/validation.md` compares the resulting pace with that of recorded battles.
"""

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.axes import (
    TOWN_KM,
    depth_held,
    is_besieged,
    is_engaged,
    km_from_border,
    length_of,
    next_inland,
    worth_occupied,
)
from sim.rules.fights.battle import (
    DIGGING,
    DRAW_ASSAULT,
    EVEN,
    clear_places,
    power_of,
    present,
    take_position,
    win_ground,
)
from sim.rules.fights.front_setup import is_sought
from sim.rules.fights.losses import record_losses
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share
from sim.rules.vocab.calendar import WEEK
from sim.rules.world.rng import uniform_for_key
from sim.rules.world.row_types import FormationRow, SettingRows, TheatrePlaceRow, TheatreSideRow, WorldRows

OVERSTRETCH_KM = 600.0
"""The advance after which half of an invader's troops guard the land behind them."""
SLIPS_AWAY = 0.75
"""The share of the fighting that a rearguard avoids by giving ground."""
OVERRUN = 0.3
"""The largest share that is lost of the troops that stand their ground in a town when it falls."""
HIT_IN_ROUT = 0.3
"""The share of those who are killed or wounded. The others are captured or scatter."""
GIVEN_UP = 0.5
"""The blow to an army's will from a town that it leaves by plan, relative to one that it loses."""
IN_STREETS = 0.4
"""The pace of an attack through a town, relative to that on the road."""
OCCUPIER_DIGS = 0.04
"""The entrenchment that an invader adds each day to a captured town. A third of the holder's army adds `DIGGING` to its own."""
STRAGGLERS = 0.0005
"""The share of the troops on the line that a side loses for each km that it is pushed back."""
ALL_OUT, ALL_OUT_LOSSES = 0.5, 1.0
"""The shares that an all-out attack adds to its power and to its own losses. Only a government's order makes one."""
FORTUNE = 0.5
"""The range over which chance varies an attack's power from one turn to the next, as a share of that power."""


@rule
def spirit_of(setting: SettingRows, side: TheatreSideRow) -> float:
    """Return the share of its power that its will leaves to an army."""
    return share(setting.parameters[0].broken_power + share(side.will))


@rule
def share_at_front(world: WorldRows, theatre: int, index: int) -> float:
    """Return the share of the invader's troops that it can bring to the line in a sector."""
    return OVERSTRETCH_KM / (OVERSTRETCH_KM + km_from_border(world, theatre, index))


@rule
def fitness_of(world: WorldRows, setting: SettingRows, theatre: int, formation: FormationRow) -> float:
    """Return the factor that will and distance put on a formation's power. Allies do not share their host's despair."""
    fitness = 1.0 if formation.guest == 1 else spirit_of(setting, world.theatre_sides[theatre, formation.side])
    return fitness * share_at_front(world, theatre, formation.stood) if formation.side == words.CHALLENGER else fitness


@rule
def fighting_power(world: WorldRows, setting: SettingRows, theatre: int, formation: FormationRow) -> float:
    """Return a formation's power where it stands."""
    return power_of(setting, formation) * fitness_of(world, setting, theatre, formation)


@rule
def form_line(world: WorldRows, setting: SettingRows, theatre: int) -> None:
    """Total each side's power in each sector. Troops that wait in a town fortify it, and so does its occupier."""
    clear_places(world, setting, theatre)
    third = world.theatre_sides[theatre, words.HOLDER].start / words.EACH_SIDE
    for index in range(words.FORMATIONS):
        formation = world.formations[theatre, index]
        if formation.men <= 0.0 or formation.arrives > world.now[0].day or formation.marched > 0.0:
            continue
        place = world.theatre_places[theatre, formation.stood]
        is_fighting = is_engaged(formation, place)
        if is_fighting or place.status == words.HELD:
            take_position(setting, formation, place, fitness_of(world, setting, theatre, formation))
        if not is_fighting and formation.side == words.HOLDER and formation.stood == formation.place and place.has_fallen == 0:
            if formation.task <= words.GUARD and formation.depth <= TOWN_KM:
                place.dug = share(place.dug + DIGGING * share(ratio(present(formation), third)))
    garrison = setting.parameters[0].rear_guard * world.theatre_sides[theatre, words.CHALLENGER].power
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.gained > 0.0 and place.men1 == 0.0:  # so that no platoon retakes it
            place.guard1 = garrison
        if place.has_fallen == 1 and place.gained >= 1.0:
            place.dug = share(place.dug + OCCUPIER_DIGS)


@rule
def terrain_of(place: TheatrePlaceRow) -> float:
    """Return the defender's multiplier in the field. It has half of a place's cover, since terrain mainly slows an attack."""
    return 0.5 * (1.0 + place.cover)


@rule
def cover_against(setting: SettingRows, place: TheatrePlaceRow, attacker: int) -> float:
    """Return the defender's multiplier on the line. Fortifications count in a town, for the side that has it."""
    is_fortified = is_besieged(place) and (place.has_fallen == 1) == (attacker == words.HOLDER)
    return terrain_of(place) * (1.0 + setting.parameters[0].fortification * place.dug if is_fortified else 1.0)


@rule
def power_against(place: TheatrePlaceRow, attacker: int) -> float:
    """Return the power that a side's attack meets on the line, before cover."""
    return place.between + (place.guard0 + place.strike0 if attacker == words.CHALLENGER else place.guard1 + place.strike1)


@rule
def with_support(strike: float, guard: float) -> float:
    """Return the power of an attack. Troops that only guard add half of theirs by fire, up to that of the attackers."""
    return strike + min(strike, 0.5 * guard)


@rule
def pace_at(setting: SettingRows, odds: float) -> float:
    """Return the km a day that an attack gains over open ground: 2 at even odds, 15 at three to one and 25 at ten to one."""
    p = setting.parameters[0]
    edge = share(ratio(odds - p.assault_even, odds))
    return p.advance_speed * edge * edge * edge


@rule
def power_ordered(world: WorldRows, setting: SettingRows, theatre: int, side: int, index: int) -> float:
    """Return the power that attacks for a side in a sector by its government's order."""
    power = 0.0
    for row in range(words.FORMATIONS):
        formation = world.formations[theatre, row]
        if formation.ordered > 0 and formation.task == words.ASSAULT and formation.side == side and formation.stood == index:
            if formation.arrives <= world.now[0].day and is_engaged(formation, world.theatre_places[theatre, index]):
                power += fighting_power(world, setting, theatre, formation)
    return power


@rule
def attack(setting: SettingRows, place: TheatrePlaceRow, attacker: int, fortune: float, ordered: float) -> float:
    """Add the losses of a side's attack to a sector, and return the km that it gains. A week of it costs one assault.

    It is all-out in so far as a third of its power is `ordered` to lead it.
    """
    is_invader = attacker == words.CHALLENGER
    power = with_support(place.strike1, place.guard1) if is_invader else with_support(place.strike0, place.guard0)
    defence, cover = power_against(place, attacker), cover_against(setting, place, attacker)
    fought = EVEN * setting.parameters[0].fight_losses * ratio(power * defence, (power + defence) * (power + defence)) / WEEK
    fought *= 1.0 - SLIPS_AWAY * ratio(place.watch, place.men0) if is_invader else 1.0
    effort = share(ratio(words.EACH_SIDE * ordered, power))
    power *= 1.0 + ALL_OUT * effort
    suffered, dealt = fought * defence * cover * (1.0 + ALL_OUT_LOSSES * effort), fought * power / cover
    place.toll0 += dealt if is_invader else suffered
    place.toll1 += suffered if is_invader else dealt
    km = pace_at(setting, fortune * power / (1.0 + cover * defence)) / place.cover
    return km * IN_STREETS if is_besieged(place) else km


@rule
def fight_on_line(world: WorldRows, setting: SettingRows, theatre: int, key: int, index: int) -> float:
    """Fight for a day in a sector. Return the km that the invader gains, which are negative if it is pushed back."""
    p, place, km = setting.parameters[0], world.theatre_places[theatre, index], 0.0
    if place.strike1 > 0.0:
        fortune = 1.0 + FORTUNE * (uniform_for_key(key, DRAW_ASSAULT + index, 1) - 0.5)
        km += attack(setting, place, words.CHALLENGER, fortune, power_ordered(world, setting, theatre, words.CHALLENGER, index))
    if place.strike0 > 0.0:
        fortune = 1.0 + FORTUNE * (uniform_for_key(key, DRAW_ASSAULT + index, 0) - 0.5)
        km -= attack(setting, place, words.HOLDER, fortune, power_ordered(world, setting, theatre, words.HOLDER, index))
    if place.strike0 == 0.0 and place.strike1 == 0.0:
        calm = 1.0 / (1.0 + p.separation * place.between / (place.guard0 + place.guard1 + 1.0))
        place.toll0 = place.toll1 = p.skirmish_losses * p.fight_losses * calm * min(place.guard0, place.guard1) / WEEK
    # An advance halts before a town, so that it meets those who wait there.
    km = km if is_besieged(place) else min(km, depth_held(place) - TOWN_KM)
    place.toll0 += STRAGGLERS * max(0.0, km) * place.men0
    place.toll1 += STRAGGLERS * max(0.0, -km) * place.men1
    return km


@rarely_called
@rule
def change_hands(world: WorldRows, setting: SettingRows, theatre: int, index: int, winner: int) -> None:
    """Give a town to a side, which moves both sides' will. Losers that stood their ground there scatter, by the odds."""
    place, loser = world.theatre_places[theatre, index], world.theatre_sides[theatre, 1 - winner]
    rout = share(
        1.0 - ratio(cover_against(setting, place, winner) * power_against(place, winner), power_against(place, 1 - winner))
    )
    for row in range(words.FORMATIONS):
        formation = world.formations[theatre, row]
        if formation.side == 1 - winner and formation.guest == 0 and formation.task != words.PATROL:
            if formation.stood == index and formation.arrives <= world.now[0].day and is_engaged(formation, place):
                gone = OVERRUN * rout * formation.men
                record_losses(world, setting, theatre, formation, HIT_IN_ROUT * gone)
                loser.lost, loser.men, formation.men = loser.lost + HIT_IN_ROUT * gone, loser.men - gone, formation.men - gone
    stake = 2.0 * setting.parameters[0].will_place * place.worth  # elsewhere, two assaults take a place
    rally = world.theatres[theatre].rally
    win_ground(loser, -stake * (GIVEN_UP if winner == words.CHALLENGER and rally >= 0 and rally != index else 1.0))
    win_ground(world.theatre_sides[theatre, winner], stake)
    world.theatres[theatre].captured_on = world.now[0].day
    place.has_fallen, place.dug = 1 if winner == words.CHALLENGER else 0, 0.0
    place.status = words.LOST if winner == words.CHALLENGER else words.CONTESTED


@rule
def move_line(world: WorldRows, setting: SettingRows, theatre: int, index: int, km: float) -> None:
    """Move the line in a sector inland by `km`, or back if they are negative. It goes on into the next sector tomorrow."""
    contest, place = world.theatres[theatre], world.theatre_places[theatre, index]
    gained = share(place.gained + km / length_of(place))
    contest.moved_on = world.now[0].day if gained != place.gained else contest.moved_on
    contest.regained_on = world.now[0].day if gained < place.gained else contest.regained_on
    place.gained = gained
    contest.deepest = max(contest.deepest, km_from_border(world, theatre, index))
    contest.most_occupied = max(contest.most_occupied, worth_occupied(world, theatre))
    if place.has_fallen == 0 and gained >= 1.0:
        change_hands(world, setting, theatre, index, words.CHALLENGER)
    elif place.has_fallen == 1 and depth_held(place) >= TOWN_KM:
        change_hands(world, setting, theatre, index, words.HOLDER)
    for row in range(words.PLACES if gained <= 0.0 or gained >= 1.0 else 0):
        other = world.theatre_places[theatre, row]
        if gained <= 0.0 and (row == index or next_inland(world, theatre, index, row) >= 0):
            other.status, other.gained = words.HELD, 0.0  # invaders further inland are cut off, and leave too
        elif gained >= 1.0 and other.behind == index and other.status == words.HELD and is_sought(world, theatre, row):
            other.status = words.CONTESTED
