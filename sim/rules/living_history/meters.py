"""Threat, Home and Trust: three of the model's own probabilities, on scales from 0 to 100.

They use the chances before conditioning on the record (`sim.rules.living_history.record`). If the record has an event with
probability p0, the event happens with probability p0 * min(1, p / p0) + (1 - p0) * max(0, (p - p0) / (1 - p0)), which is p. So p
is the true chance for anyone who has not read the script, and reveals no date in it. A scripted scenario gets the same estimates.

The three `..._meter` functions leave the world unchanged. The others may overwrite free rows
(`sim.rules.living_history.borrowed_rows`).
"""

from sim.rules.compiler import entry, rarely_called, rule
from sim.rules.judgement.terms import is_war
from sim.rules.living_history.attack import assess, assess_allies, attack_chance
from sim.rules.living_history.borrowed_rows import borrow_rows, return_rows
from sim.rules.living_history.deterrence import chance_of_help
from sim.rules.living_history.governments import chance_at_home, uprising_chance
from sim.rules.living_history.outbreaks import may_attack
from sim.rules.living_history.successions import election_defeat_chance
from sim.rules.vocab import history, kinds
from sim.rules.vocab.arithmetic import exp, log, logistic
from sim.rules.world.disputes import dispute_between
from sim.rules.world.queries import appeal_organisation, can_attack
from sim.rules.world.row_types import SettingRows, WorldRows

FULL = 100.0
MIDDLE_RISK = 0.05
"""The yearly risk at which Threat and Home read 50."""
STEEPNESS = 0.6
"""Near the middle, twice the odds are ten points. Yearly risks are mostly a few per cent, and a linear scale would hide them."""
CERTAIN = 0.999
"""The highest probability that is converted to a rate."""


@rule
def points_of(risk: float) -> float:
    """Return a yearly risk on the scale of Threat, from 0 to 100. Home is 100 less this."""
    if risk <= 0.0:
        return 0.0
    risk = min(risk, CERTAIN)
    return FULL * logistic(STEEPNESS * log(risk * (1.0 - MIDDLE_RISK) / ((1.0 - risk) * MIDDLE_RISK)))


@rule
def rate_of(chance: float) -> float:
    """Return the rate that gives a chance within a year. The rates of independent risks add up."""
    return -log(1.0 - min(chance, CERTAIN))


@rule
def war_chance(world: WorldRows, setting: SettingRows, attacker: int, target: int, deterred: int) -> float:
    """Return the yearly chance that one state invades another. With `deterred` 0, it ignores the target's allies."""
    if attacker == target:
        return 0.0
    dispute = dispute_between(world, attacker, target)
    if not may_attack(world, setting, attacker, target, dispute) or not can_attack(
        world, setting, attacker, kinds.AGGRESSION, 1.0
    ):
        return 0.0
    assess(world, setting, attacker, target, dispute)
    if deterred == 1:
        assess_allies(world, setting, attacker, target, dispute, event=-1)
    return attack_chance(world.situation[0], setting, history.WAR)


@rule
def protest_chance(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return a state's yearly chance of a mass uprising."""
    fall, rising = chance_at_home(world, setting, state, history.FALL), chance_at_home(world, setting, state, history.RISING)
    return uprising_chance(setting, fall, rising, chance_at_home(world, setting, state, history.COUP))


@rule
def danger_of(world: WorldRows, row: int, state: int) -> float:
    """Return the risk that a crisis counts as in a state's Threat: the square of its intensity, if it is fighting there.

    The square keeps a skirmish small beside a war.
    """
    crisis = world.crises[row]
    is_violent = kinds.AGGRESSION <= crisis.kind <= kinds.TERROR or crisis.kind == kinds.COUP
    if crisis.stage != kinds.CRISIS_OPEN or crisis.target != state or not is_violent:
        return 0.0
    return crisis.intensity * crisis.intensity


@rule
def threat_risk(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the chance of an invasion, a mass uprising or an armed rising within a year, with the fighting under way."""
    rate = rate_of(protest_chance(world, setting, state)) + rate_of(chance_at_home(world, setting, state, history.RISING))
    for attacker in range(world.states.shape[0]):
        rate += rate_of(war_chance(world, setting, attacker, state, deterred=1))
    for crisis in range(world.now[0].crises_used):
        rate += rate_of(danger_of(world, crisis, state))
    return 1.0 - exp(-rate)


@rule
def toppling_chance(world: WorldRows, setting: SettingRows, row: int, state: int) -> float:
    """Return the rough chance that an open crisis ends a state's government: its kind's usual share, times its intensity."""
    p, crisis = setting.parameters[0], world.crises[row]
    if crisis.stage != kinds.CRISIS_OPEN or crisis.target != state:
        return 0.0
    if crisis.kind == kinds.COUP:
        return p.coup_holds
    if crisis.kind == kinds.UNREST:
        return p.protest_topples * crisis.intensity
    is_armed = crisis.kind == kinds.INSURGENCY or crisis.kind == kinds.AGGRESSION
    return p.rising_topples * crisis.intensity if is_armed else 0.0


@rule
def home_risk(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the chance that a government is overthrown or voted out within a year, or ends in a scenario's own way."""
    safe = (1.0 - chance_at_home(world, setting, state, history.FALL)) * (1.0 - election_defeat_chance(world, setting, state))
    for crisis in range(world.now[0].crises_used):
        safe *= 1.0 - toppling_chance(world, setting, crisis, state)
    for risk in range(world.office_risks.shape[0]):
        if world.office_risks[risk].state == state:
            safe *= 1.0 - world.office_risks[risk].chance
    return 1.0 - safe


@rule
def help_chance(world: WorldRows, setting: SettingRows, attacker: int, state: int) -> float:
    """Return the chance that allies vote for troops and send them against an attack on the land that their treaty covers.

    `attacker` is -1 for armed groups.
    """
    dispute = dispute_between(world, attacker, state) if attacker >= 0 else -1
    return chance_of_help(world, setting, attacker, state, dispute, covered=1)


@rule
def attack_rate(world: WorldRows, setting: SettingRows, attacker: int, state: int) -> float:
    """Return the yearly rate of attacks by a state, or by armed groups (-1), with their fighting under way.

    It ignores deterrence. Otherwise more help against one attacker would give more weight to those against whom none comes.
    """
    is_state = attacker >= 0
    rate = rate_of(
        war_chance(world, setting, attacker, state, deterred=0)
        if is_state
        else chance_at_home(world, setting, state, history.RISING)
    )
    for row in range(world.now[0].crises_used):
        crisis = world.crises[row]
        if (is_war(crisis.kind) and crisis.aggressor == attacker) if is_state else crisis.kind == kinds.INSURGENCY:
            rate += rate_of(danger_of(world, row, state))
    return rate


@rule
def help_if_attacked(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return the mean `help_chance` over all attackers, weighted by `attack_rate`. If there is none, armed groups are assumed.

    A single likeliest attacker would make the reading jump whenever two nearly equal risks changed places.
    """
    total, helped = 0.0, 0.0
    for attacker in range(-1, world.states.shape[0]):
        rate = attack_rate(world, setting, attacker, state)
        if rate > 0.0:
            total, helped = total + rate, helped + rate * help_chance(world, setting, attacker, state)
    return helped / total if total > 0.0 else help_chance(world, setting, -1, state)


@rarely_called
@entry
def threat_meter(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return a state's Threat: `threat_risk` in points; 0 if the state does not exist."""
    if world.states[state].present == 0:
        return 0.0
    borrow_rows(world)
    risk = threat_risk(world, setting, state)
    return_rows(world)
    return points_of(risk)


@rarely_called
@entry
def home_meter(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return a state's Home: 100 less `home_risk` in points; 0 if the state does not exist."""
    return FULL - points_of(home_risk(world, setting, state)) if world.states[state].present == 1 else 0.0


@rarely_called
@entry
def trust_meter(world: WorldRows, setting: SettingRows, state: int) -> float:
    """Return a state's Trust: `help_if_attacked` in per cent; 0 without an alliance."""
    if world.states[state].present == 0 or appeal_organisation(world, state) < 0:
        return 0.0
    borrow_rows(world)
    chance = help_if_attacked(world, setting, state)
    return_rows(world)
    return FULL * chance


@rarely_called
@entry
def all_meters(world: WorldRows, setting: SettingRows, state: int) -> tuple[float, float, float]:
    """Return a state's Threat, Home and Trust."""
    return threat_meter(world, setting, state), home_meter(world, setting, state), trust_meter(world, setting, state)
