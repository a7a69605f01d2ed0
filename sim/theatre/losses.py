"""Attrition in one turn: casualties, civilian deaths, recruits and rest, and each side's strength for the next assault."""

from sim.compiler import entry, rule
from sim.theatre.battle import EVEN, power_of, present
from sim.vocab import contingents, kinds
from sim.vocab import theatre as words
from sim.vocab.arithmetic import ratio, share, square_root
from sim.vocab.calendar import WEEK
from sim.world.layout import World
from sim.world.troops import side_helped

KILLED = 0.35
"""Share of losses that are killed. The rest are wounded or flee."""
MOST_LOST = 0.5
"""Maximum share of a formation lost in one turn."""
CORPS, DAILY_LOSS = 50_000.0, 0.01
"""The size of a corps, and the maximum share of it lost per day of battle.

Smaller forces lose a larger share (Dupuy, Attrition, 1990). It is assumed to scale with the inverse square root of size, giving
2% for a division and 8% for a battalion. Without this cap an army would lose in a day what it should in a month.
"""
BETWEEN_THE_LINES = 0.3
"""Loss rate of interposed troops, relative to that of the other troops at the location."""
SUPPLIED = 1.5
"""Multiplier on the recruits of the side that receives material aid."""
GRAVE = 0.45
"""Intensity at or above which lawlessness becomes a pogrom."""
HUNTED = 0.012
"""Civilians killed per day by each participant in a pogrom, at full intensity and exposure.

An assumption, based on about 450 dead in Osh and Jalal-Abad over four days in June 2010.
"""
PROTECTION = 500.0
"""Number of patrolling troops that halves civilian deaths."""


@rule
def is_free(world, theatre, formation):
    """Return True if a formation may leave its location: it is not a garrison, or allied troops have relieved it."""
    if formation.garrison == 0:
        return True
    relieved = world.theatre_places[theatre, formation.place].guests > 0.0
    return formation.guest == 0 and formation.side == side_helped(world.theatres[theatre]) and relieved


@rule
def update_will_for_help(world, setting, theatre, side, sent):
    """Shift will when outside help changes: more help raises a side's will and lowers its opponent's, and vice versa."""
    record, other = world.theatre_sides[theatre, side], world.theatre_sides[theatre, 1 - side]
    part = ratio(sent, sent + other.power)
    change = setting.parameters[0].will_help * (part - record.help)
    record.help = part
    record.will += change
    other.will -= 0.5 * change


@rule
def promise_of(world, theatre, formation):
    """Return the perceived power of an allied formation. Until it arrives, this is scaled by the alliance's credibility."""
    today = world.now[0].day
    if formation.guest == 0 or formation.promised > today or formation.caveat == contingents.NO_COMBAT:
        return 0.0
    believed = 1.0 if formation.arrives <= today else world.theatres[theatre].shield
    return formation.men * formation.skill * believed


@rule
def is_pogrom(contest):
    """Return True for intense unrest in which a crowd attacks its neighbours and seeks neither territory nor power."""
    return contest.kind == kinds.UNREST and contest.aim == words.RAID and contest.level >= GRAVE


@entry
def theatre_is_pogrom(world: World, theatre: int) -> bool:
    """Return `is_pogrom` for a theatre index; the entry point for Python callers."""
    return is_pogrom(world.theatres[theatre])


@rule
def aid_of(contest):
    """Return the multiplier from material aid for the side that receives it."""
    return SUPPLIED if contest.supplied == 1 else 1.0


@rule
def apply_casualties(world, setting, theatre, formation, days):
    """Record a formation's casualties and the associated civilian deaths. Return the troops lost."""
    contest, place = world.theatres[theatre], world.theatre_places[theatre, formation.place]
    toll = ratio(place.toll1, place.men1) if formation.side == words.CHALLENGER else ratio(place.toll0, place.men0)
    if toll == 0.0 and not is_pogrom(contest):
        return 0.0  # no losses at this location
    part = toll * BETWEEN_THE_LINES if formation.task == words.SEPARATE else toll
    most = min(MOST_LOST, days * DAILY_LOSS * square_root(CORPS / max(1.0, formation.men)))
    lost = present(formation) * min(most, contest.fire * part)
    dead = KILLED * lost
    formation.lost += lost
    contest.dead += dead
    spared = ratio(PROTECTION, PROTECTION + place.watch)
    contest.civilians += dead * setting.parameters[0].civilian_losses * place.people * spared
    if formation.guest == 1:
        contest.own_dead += dead if formation.opposes == 0 else 0.0
    elif formation.owner >= 0:  # a guest's dead are shared among its contingents (`report_losses`)
        world.setbacks[formation.owner].soldiers_lost += dead
    if formation.side == words.CHALLENGER and is_pogrom(contest):
        contest.civilians += HUNTED * days * contest.level * contest.level * formation.men * place.people * spared
    return lost


@rule
def recruit(side, fed, days):
    """Take a turn's recruits from a side's reserve and return their number. `fed` scales it for supply."""
    fresh = min(side.reserve, side.flow * side.start * days / WEEK * fed)
    side.reserve -= fresh
    return fresh


@rule
def effort_of(world, theatre, formation):
    """Return an assault's effort, from 0 to 1. An easy victory costs little readiness; an even fight costs the most."""
    place = world.theatre_places[theatre, formation.place]
    if formation.side == words.CHALLENGER:
        own, met = place.strike1, place.guard0 + place.strike0 + place.between
    else:
        own, met = place.strike0, place.guard1 + place.strike1 + place.between
    return EVEN * ratio(own * met, (own + met) * (own + met)) if own > met else 1.0


@rule
def standing(world, theatre, side):
    """Return the number of a side's own formations that still have troops. Recruits are divided among them."""
    count = 0
    for index in range(words.FIRST[side], words.FIRST[side + 1]):
        count += 1 if world.formations[theatre, index].men > 0.0 else 0
    return count


@rule
def reckon(world, setting, theatre, days):
    """Apply casualties, recruits and rest, and total each side's strength for the next assault."""
    p = setting.parameters[0]
    holder, challenger = world.theatre_sides[theatre, 0], world.theatre_sides[theatre, 1]
    for side in range(2):
        record = world.theatre_sides[theatre, side]
        record.men, record.strike, record.power, record.allied = 0.0, 0.0, 0.0, 0.0
    contest = world.theatres[theatre]
    aid = aid_of(contest)
    is_holders = side_helped(contest) == words.HOLDER
    fresh0 = recruit(holder, aid if is_holders else 1.0, days)
    fresh1 = recruit(challenger, contest.fed * (1.0 if is_holders else aid), days)
    share0, share1 = fresh0 / max(1, standing(world, theatre, 0)), fresh1 / max(1, standing(world, theatre, 1))
    help0, help1 = 0.0, 0.0
    for index in range(words.FORMATIONS):
        formation = world.formations[theatre, index]
        if formation.men <= 0.0:
            continue
        if formation.side == words.CHALLENGER:
            help1 += promise_of(world, theatre, formation)
        else:
            help0 += promise_of(world, theatre, formation)
        if formation.arrives > world.now[0].day:
            continue
        lost = apply_casualties(world, setting, theatre, formation, days)
        rested = formation.ready + formation.tempo * days
        if formation.task == words.ASSAULT:
            rested -= p.assault_wear * effort_of(world, theatre, formation)
        formation.ready = share(rested)
        side = world.theatre_sides[theatre, min(formation.side, 1)]
        formation.men -= lost
        if formation.guest == 0:
            side.lost += lost
            if index < words.FIRST[2]:
                formation.men += share1 if formation.side == words.CHALLENGER else share0
            side.men += formation.men
            side.power += formation.men * formation.skill
        elif formation.may_assault == 1 or (contest.kind == kinds.UNREST and formation.caveat != contingents.NO_COMBAT):
            # Guards free the police for the streets, but they do not defeat an army or rebels.
            side.allied += present(formation) * formation.skill
        if formation.ready >= p.assault_ready and (formation.guest == 0 or formation.may_assault == 1):
            if is_free(world, theatre, formation):
                side.strike += power_of(setting, formation)
    update_will_for_help(world, setting, theatre, words.HOLDER, help0)
    update_will_for_help(world, setting, theatre, words.CHALLENGER, help1)
