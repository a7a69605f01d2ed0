"""Attrition in one turn: casualties, civilian deaths, recruits and rest, and each side's strength for the next assault."""

from sim.rules.compiler import entry, rule
from sim.rules.fights.axes import is_engaged
from sim.rules.fights.battle import EVEN, believed_troops, power_of, present, troops_by
from sim.rules.vocab import contingents, kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import clamp, ratio, share, square_root
from sim.rules.vocab.calendar import WEEK
from sim.rules.world.crises.rounds import has_rounds
from sim.rules.world.layout import World
from sim.rules.world.row_types import FormationRow, SettingRows, TheatreSideRow, WorldRows
from sim.rules.world.troops import side_helped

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
def relieve_garrison(world: WorldRows, theatre: int) -> None:
    """Let each allied guard at the helped side's garrison free one of its soldiers for the other formations, until he leaves."""
    contest = world.theatres[theatre]
    first, guards = words.FIRST[side_helped(contest)], 0.0
    garrison = world.formations[theatre, first]
    for index in range(words.FIRST[2], words.FIRST[3]):
        guest = world.formations[theatre, index]
        is_guard = guest.guest == 1 and guest.garrison == 1 and guest.opposes == 0 and guest.caveat != contingents.NO_COMBAT
        if is_guard and guest.place == garrison.place:
            guards += troops_by(guest, world.now[0].day)
    if guards == contest.relieved:
        return
    second, third = world.formations[theatre, first + 1], world.formations[theatre, first + 2]
    freed = clamp(guards - contest.relieved, -2.0 * min(second.men, third.men), garrison.men)
    contest.relieved = contest.relieved + freed if freed > 0.0 else min(guards, contest.relieved)
    garrison.men, second.men, third.men = garrison.men - freed, second.men + 0.5 * freed, third.men + 0.5 * freed


@rule
def update_will_for_help(world, setting, theatre, side, sent):
    """Shift will when outside help changes: more help raises a side's will and lowers its opponent's, and vice versa."""
    record, other = world.theatre_sides[theatre, side], world.theatre_sides[theatre, 1 - side]
    part = ratio(sent, sent + other.power)
    change = setting.parameters[0].will_help * (part - record.help)
    record.help = part
    record.will += change
    other.will -= 0.5 * change
    record.moved_by_allies, other.moved_by_allies = record.moved_by_allies + change, other.moved_by_allies - 0.5 * change


@rule
def promise_of(world: WorldRows, setting: SettingRows, theatre: int, formation: FormationRow) -> float:
    """Return the perceived power of an allied formation. Troops that are still to come count by the alliance's credibility."""
    today = world.now[0].day
    if formation.guest == 0 or formation.promised > today or formation.caveat == contingents.NO_COMBAT:
        return 0.0
    return formation.skill * believed_troops(setting, formation, today, world.theatres[theatre].shield)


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
def is_between_armies(world: WorldRows, theatre: int) -> bool:
    """Return True for a war between states. Rebels, crowds and border patrols fight among civilians."""
    return world.theatre_sides[theatre, words.CHALLENGER].state >= 0 and world.theatres[theatre].aim != words.CLASH


@rule
def lethality(world: WorldRows, setting: SettingRows, theatre: int) -> float:
    """Return the factor on soldiers' losses. Armies have the artillery to kill more, and expect to lose as many more."""
    return setting.parameters[0].war_losses if is_between_armies(world, theatre) else 1.0


@rule
def count_soldiers_lost(world: WorldRows, theatre: int, state: int, dead: float) -> None:
    """Add the soldiers killed in a theatre to their state's setbacks."""
    world.setbacks[state].soldiers_lost += dead
    if world.theatres[theatre].crisis == world.main_fight[0].crisis:
        world.setbacks[state].fight_soldiers_lost += dead


@rule
def record_losses(world: WorldRows, setting: SettingRows, theatre: int, formation: FormationRow, lost: float) -> None:
    """Count the dead among a formation's losses, and the civilians who die with them."""
    contest, place = world.theatres[theatre], world.theatre_places[theatre, formation.stood]
    dead = KILLED * lost
    formation.lost += lost
    contest.dead += dead
    spared = ratio(PROTECTION, PROTECTION + place.watch)
    p = setting.parameters[0]
    contest.civilians += (
        dead * (p.war_civilian_losses if is_between_armies(world, theatre) else p.civilian_losses) * place.people * spared
    )
    if formation.guest == 1 and formation.stationed == 0:
        contest.own_dead += dead if formation.opposes == 0 else 0.0
    elif formation.owner >= 0:  # a force's dead are shared among its contingents (`report_losses`)
        count_soldiers_lost(world, theatre, formation.owner, dead)


@rule
def apply_casualties(world, setting, theatre, formation, days):
    """Record a formation's casualties and the associated civilian deaths. Return the troops lost."""
    contest, place = world.theatres[theatre], world.theatre_places[theatre, formation.stood]
    if contest.is_front == 1 and not is_engaged(formation, place):
        return 0.0
    toll = ratio(place.toll1, place.men1) if formation.side == words.CHALLENGER else ratio(place.toll0, place.men0)
    if toll == 0.0 and not is_pogrom(contest):
        return 0.0  # no losses at this location
    part = toll * BETWEEN_THE_LINES if formation.task == words.SEPARATE else toll
    most = days * DAILY_LOSS * square_root(CORPS / max(1.0, formation.men))
    lost = present(formation) * min(MOST_LOST, lethality(world, setting, theatre) * min(most, contest.fire * part))
    record_losses(world, setting, theatre, formation, lost)
    if formation.side == words.CHALLENGER and is_pogrom(contest):
        spared = ratio(PROTECTION, PROTECTION + place.watch)
        contest.civilians += HUNTED * days * contest.level * contest.level * formation.men * place.people * spared
    return lost


@rule
def recruit(contest, side, fed, days):
    """Take a turn's recruits from a side's reserve and return their number. `fed` scales it for supply.

    In a war with rounds nobody comes without a decision, and the recruits go into the reserve.
    """
    if has_rounds(contest):
        side.reserve += side.flow * side.start * days / WEEK * fed
        return 0.0
    fresh = min(side.reserve, side.flow * side.start * days / WEEK * fed)
    side.reserve -= fresh
    return fresh


@rule
def bring_up(setting: SettingRows, side: TheatreSideRow, days: float) -> float:
    """Take a turn's reinforcements from the troops that stand elsewhere in the country, and return their number."""
    fresh = min(side.distant, setting.parameters[0].reinforcement * days)
    side.distant -= fresh
    return fresh


@rule
def effort_of(world, theatre, formation):
    """Return an assault's effort, from 0 to 1. An easy victory costs little readiness; an even fight costs the most."""
    place = world.theatre_places[theatre, formation.stood]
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
    unoccupied = 1.0 - ratio(contest.taken, contest.wanted) if contest.is_front == 1 else 1.0  # lost land sends no recruits
    fresh0 = recruit(contest, holder, unoccupied * (aid if is_holders else 1.0), days) + bring_up(setting, holder, days)
    fresh1 = recruit(contest, challenger, contest.fed * (1.0 if is_holders else aid), days)
    share0, share1 = fresh0 / max(1, standing(world, theatre, 0)), fresh1 / max(1, standing(world, theatre, 1))
    help0, help1 = 0.0, 0.0
    for index in range(words.FORMATIONS):
        formation = world.formations[theatre, index]
        if formation.men <= 0.0:
            continue
        if formation.side == words.CHALLENGER:
            help1 += promise_of(world, setting, theatre, formation)
        else:
            help0 += promise_of(world, setting, theatre, formation)
        if formation.arrives > world.now[0].day:
            continue
        lost = apply_casualties(world, setting, theatre, formation, days)
        rested = formation.ready + formation.tempo * days
        if formation.task == words.ASSAULT:
            rested -= p.assault_wear * effort_of(world, theatre, formation) * (days / WEEK if contest.is_front == 1 else 1.0)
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
            if formation.garrison == 0:
                side.strike += power_of(setting, formation)
    update_will_for_help(world, setting, theatre, words.HOLDER, help0)
    update_will_for_help(world, setting, theatre, words.CHALLENGER, help1)
