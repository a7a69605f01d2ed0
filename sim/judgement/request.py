"""Which measure a state in a crisis asks for: the one that fits its own view of the crisis, on its own charter's ladder."""

from sim.compiler import rule
from sim.judgement.terms import is_attack_on_member, is_home_affair, is_troops, is_war
from sim.vocab import kinds
from sim.vocab.arithmetic import clamp, log
from sim.vocab.theatre import LAND
from sim.world.crises.appeals import is_losing_rising
from sim.world.crises.cases import measures_in_crisis
from sim.world.queries import has_measure
from sim.world.rng import L_APPEAL, random_uniform
from sim.world.row_types import CrisisRow, SettingRows, TheatreRow, WorldRows

TRUCE = 0.1
"""Maximum level of fire at which a truce is considered to hold."""
ALARM = 1
"""RNG step of a government's view of its crisis."""
NEARLY = 1e-6
"""How close to 0 or 1 a quantile is taken to be, so that its log odds stay finite."""
BISECTIONS = 8
"""Halvings with which the chance of a request for troops is found, to within 0.002."""


@rule
def is_truce(contest: TheatreRow) -> bool:
    """Return True for a territorial conflict with almost no firing, which calls for an interposition force."""
    return contest.aim == LAND and contest.fire <= TRUCE


@rule
def needs_only_words(world: WorldRows, crisis: CrisisRow) -> bool:
    """Return True for a leading power under attack, unless the attacker has the larger army."""
    if world.organisations[crisis.organisation].leading != crisis.target or not is_war(crisis.kind) or crisis.self_inflicted == 1:
        return False
    return crisis.aggressor < 0 or world.states[crisis.aggressor].active_military <= world.states[crisis.target].active_military


@rule
def polices_itself(world: WorldRows, crisis: CrisisRow) -> bool:
    """Return True for a leading power in a mainly domestic crisis. It accepts troops only against an attack from abroad."""
    is_domestic = not is_war(crisis.kind) and crisis.external < 0.5
    return is_domestic and world.organisations[crisis.organisation].leading == crisis.target


@rule
def sought_by_target(world: WorldRows, setting: SettingRows, crisis: int) -> int:
    """Return the measure that the target would request. How alarmed it is, is drawn once per crisis."""
    record = world.crises[crisis]
    u = random_uniform(world.now[0].seed, L_APPEAL, record.occasion, world.states[record.target].number, ALARM)
    return sought_at(world, setting, crisis, u)


@rule
def sought_at(world: WorldRows, setting: SettingRows, crisis: int, quantile: float) -> int:
    """Return the measure that the target would request if its alarm is at this quantile, from 0 to 1."""
    p, record = setting.parameters[0], world.crises[crisis]
    if record.theatre >= 0 and record.kind == kinds.INSURGENCY and is_truce(world.theatres[record.theatre]):
        return kinds.PEACEKEEPERS
    u = clamp(quantile, NEARLY, 1.0 - NEARLY)
    alarm = log(u / (1.0 - u))
    if is_attack_on_member(world, record.organisation, record):  # where asking is the custom, nobody understates an attack
        alarm += world.organisations[record.organisation].appeal_habit
    gravity = record.intensity + p.sought_noise * alarm
    if is_losing_rising(world, setting, record):  # nor does a government that is about to fall
        alarm, gravity = max(alarm, 0.0), max(gravity, p.sought_force_intensity)
    wanted = wanted_instrument(setting, record, gravity)
    if needs_only_words(world, record):
        wanted = kinds.STATEMENT
    elif is_troops(wanted) and polices_itself(world, record):
        wanted = kinds.MATERIAL_AID
    elif is_troops(wanted):
        wanted = troops_on_ladder(world, crisis, wanted)
    for _ in range(int(abs(p.sought_step * alarm) + 0.5)):
        neighbour = neighbour_on_ladder(world, record, wanted, 1 if alarm > 0.0 else -1)
        if is_troops(neighbour) or not is_troops(wanted):  # one that still sees a need for troops asks for some kind of them
            wanted = neighbour
    return wanted


@rule
def chance_of_seeking_troops(world: WorldRows, setting: SettingRows, crisis: int) -> float:
    """Return the probability that the target's request is for troops, as others see it who do not know its alarm."""
    low, high = 0.0, 1.0
    for _ in range(BISECTIONS):
        middle = 0.5 * (low + high)
        if is_troops(sought_at(world, setting, crisis, middle)):
            high = middle
        else:
            low = middle
    return 1.0 if low == 0.0 else 1.0 - high


@rule
def wanted_instrument(setting: SettingRows, crisis: CrisisRow, gravity: float) -> int:
    """Return the measure that fits a crisis of this gravity, whether or not the organisation has it."""
    p = setting.parameters[0]
    if crisis.kind == kinds.AGGRESSION:
        return kinds.COLLECTIVE_DEFENCE if gravity >= p.sought_defence_intensity else kinds.MATERIAL_AID
    if crisis.kind == kinds.BORDER_CLASH:
        return kinds.MISSION if gravity >= p.sought_mission_intensity else kinds.CONSULTATION
    if crisis.kind == kinds.UNREST:
        return kinds.PEACEKEEPERS if gravity >= p.sought_force_intensity else kinds.MATERIAL_AID
    if crisis.kind == kinds.INSURGENCY or crisis.kind == kinds.TERROR or crisis.kind == kinds.DISASTER:
        return kinds.RAPID_REACTION_FORCE if gravity >= p.sought_force_intensity else kinds.MATERIAL_AID
    if crisis.kind == kinds.TRAFFICKING:
        return kinds.RAPID_REACTION_FORCE if gravity >= p.sought_force_intensity else kinds.MISSION
    return kinds.STATEMENT


@rule
def troops_on_ladder(world: WorldRows, crisis: int, wanted: int) -> int:
    """Return the kind of troops nearest to `wanted` that the charter has and could allow in a crisis; else `wanted` itself.

    A government claims collective defence against an army or an armed rising. Against a crowd or terrorists it asks for that only
    where the law already allows it.
    """
    record = world.crises[crisis]
    if record.treaty_territory == 0:
        return wanted
    lawful, claimable = measures_in_crisis(world, record.organisation, crisis)
    if not is_war(record.kind) and record.kind != kinds.INSURGENCY:
        claimable &= ~(1 << kinds.COLLECTIVE_DEFENCE)
    usable, found = of_use(record.kind, lawful | claimable), kinds.NO_INSTRUMENT
    for measure in range(kinds.PEACEKEEPERS, kinds.COLLECTIVE_DEFENCE + 1):
        if (usable >> measure) & 1 == 1 and has_measure(world, record.organisation, measure):
            if found == kinds.NO_INSTRUMENT or abs(measure - wanted) < abs(found - wanted):
                found = measure
    return wanted if found == kinds.NO_INSTRUMENT else found


@rule
def neighbour_on_ladder(world: WorldRows, crisis: CrisisRow, measure: int, way: int) -> int:
    """Return the next measure of help above (`way` 1) or below (-1) on the charter's ladder, or `measure` at its end.

    Alarm alone makes a state ask for troops only against violence, and for collective defence only against another state.
    A state that `polices_itself` asks for none.
    """
    here, found, nearest = world.rungs[crisis.organisation, measure].rung, measure, len(kinds.INSTRUMENTS)
    for other in range(kinds.CONSULTATION, kinds.COLLECTIVE_DEFENCE + 1):
        gap = way * (world.rungs[crisis.organisation, other].rung - here if here > 0 else other - measure)
        fits = not is_troops(other) or is_war(crisis.kind) or (is_home_affair(crisis.kind) and other != kinds.COLLECTIVE_DEFENCE)
        fits = fits and not (is_troops(other) and polices_itself(world, crisis))
        if 0 < gap < nearest and fits and has_measure(world, crisis.organisation, other):
            found, nearest = other, gap
    return found


@rule
def available_instrument(wanted: int, legal: int) -> int:
    """Return the highest measure at or below `wanted` in the bit mask `legal`, or 0 if there is none."""
    for instrument in range(wanted, 0, -1):
        if (legal >> instrument) & 1 == 1:
            return instrument
    return kinds.NO_INSTRUMENT


@rule
def of_use(kind: int, legal: int) -> int:
    """Return the bit mask `legal` without peacekeepers and collective defence if the crisis is a disaster or trafficking."""
    if kind == kinds.DISASTER or kind == kinds.TRAFFICKING:
        return legal & ~((1 << kinds.PEACEKEEPERS) | (1 << kinds.COLLECTIVE_DEFENCE))
    return legal
