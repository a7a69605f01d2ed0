"""Which measure a state in a crisis asks for: what it needs, given the answer that it expects, on its own charter's ladder."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.judgement.headcount import chance_of_force
from sim.rules.judgement.imagined import imagine_motion
from sim.rules.judgement.position import is_truce
from sim.rules.judgement.terms import is_attack_on_member, is_troops, is_war
from sim.rules.vocab import kinds, law
from sim.rules.vocab.arithmetic import ratio
from sim.rules.world.crises.appeals import is_losing_rising
from sim.rules.world.crises.cases import graver_case, is_futile, measures_in_crisis
from sim.rules.world.military.at_hand import defenders_in
from sim.rules.world.queries import has_measure, strength
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows


@rule
def shortfall(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> float:
    """Return how far an attacking state outnumbers the troops at hand, from -1 to 1; 0 without such an attacker."""
    if not is_war(crisis.kind) or crisis.aggressor < 0:
        return 0.0
    enemy, own = strength(world, crisis.aggressor), defenders_in(world, setting, crisis)
    return ratio(enemy - own, enemy + own)


@rule
def needs_only_words(world: WorldRows, crisis: CrisisRow) -> bool:
    """Return True for a leading power under attack, unless the attacker has the larger army.

    Its own wars elsewhere do not count: it would recall its troops before it asked its clients for theirs.
    """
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
    """Return the measure that the target would request. It counts heads only if the expected answer could change its request."""
    hopeful, hopeless = request_given(world, setting, crisis, 1.0), request_given(world, setting, crisis, 0.0)
    if hopeful == hopeless or not is_troops(hopeful):
        return hopeful
    return request_given(world, setting, crisis, expected_answer(world, setting, crisis, hopeful))


@rarely_called
@rule
def expected_answer(world: WorldRows, setting: SettingRows, crisis: int, troops: int) -> float:
    """Return the chance of these troops as the target sees it, which knows the members' motives but not their reluctance."""
    record = world.crises[crisis]
    lawful, claimable = measures_in_crisis(world, record.organisation, crisis)
    if record.treaty_territory == 0 or ((lawful | claimable) >> troops) & 1 == 0:
        return 0.0
    claim = law.NO_FUNCTION if (lawful >> troops) & 1 == 1 else graver_case(world, record.organisation, crisis)
    motion, owed, appeal = imagine_motion(world, crisis, troops, claim), record.owed, record.appeal
    if motion < 0:
        return 0.0
    record.owed, record.appeal = 1 if claim == law.NO_FUNCTION else owed, kinds.APPEAL_ASKED
    chance = chance_of_force(world, setting, motion, record.aggressor)
    record.owed, record.appeal = owed, appeal
    return chance


@rule
def request_given(world: WorldRows, setting: SettingRows, crisis: int, chance: float) -> int:
    """Return the target's request if troops would be granted with this chance.

    It asks for troops sooner if they would come, and later if it would be refused in public. A government that is about to fall,
    or that wants the refusal on record, does not mind a refusal.
    """
    p, record = setting.parameters[0], world.crises[crisis]
    if record.kind == kinds.INSURGENCY and is_truce(world, record):
        return kinds.PEACEKEEPERS
    if needs_only_words(world, record):
        return kinds.STATEMENT
    need = record.intensity + p.request_hope * chance + p.request_shortfall * shortfall(world, setting, record)
    if not (is_war(record.kind) and world.seats[record.organisation, record.target].grievance >= p.record_grievance):
        need -= p.request_rebuff * (1.0 - chance)
    if is_attack_on_member(world, record.organisation, record):  # where asking is the custom, nobody understates an attack
        need += p.request_custom * world.organisations[record.organisation].appeal_habit
    if is_losing_rising(world, setting, record):
        need = max(need, p.sought_force_intensity)
    wanted = wanted_instrument(setting, record, record.intensity if record.kind == kinds.BORDER_CLASH else need)
    if not is_troops(wanted):
        return wanted
    return kinds.MATERIAL_AID if polices_itself(world, record) else troops_on_ladder(world, crisis, wanted)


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
def troops_to_seek(world: WorldRows, setting: SettingRows, crisis: int) -> int:
    """Return the kind of troops for which a target asks when nothing less will do."""
    wanted = wanted_instrument(setting, world.crises[crisis], 1.0)
    return troops_on_ladder(world, crisis, wanted if is_troops(wanted) else kinds.COLLECTIVE_DEFENCE)


@rule
def available_instrument(wanted: int, legal: int) -> int:
    """Return the highest measure at or below `wanted` in the bit mask `legal`, or 0 if there is none."""
    for instrument in range(wanted, 0, -1):
        if (legal >> instrument) & 1 == 1:
            return instrument
    return kinds.NO_INSTRUMENT


@rule
def of_use(kind: int, legal: int) -> int:
    """Return the bit mask `legal` without a futile mission. In a disaster or trafficking, only a rapid force is of use."""
    if is_futile(kind, kinds.MISSION):
        legal &= ~(1 << kinds.MISSION)
    if kind == kinds.DISASTER or kind == kinds.TRAFFICKING:
        return legal & ~((1 << kinds.PEACEKEEPERS) | (1 << kinds.COLLECTIVE_DEFENCE))
    return legal
