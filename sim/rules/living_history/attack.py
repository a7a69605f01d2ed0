"""The chance that one state attacks another in a year, as a sum of named motives.

There are three questions: whether force is used, and if so whether there are deaths and whether it is a war.
"""

from sim.rules.compiler import always_inlined, rarely_called, rule
from sim.rules.living_history import coefficients
from sim.rules.living_history.deterrence import belief_in_help, chance_from_any_ally, imagine_usual_attack
from sim.rules.living_history.governments import has_conflict
from sim.rules.vocab import history, kinds, questions
from sim.rules.vocab.arithmetic import log, logistic, ratio, share
from sim.rules.vocab.calendar import DAYS_IN_YEAR
from sim.rules.world.alignment import estrangement
from sim.rules.world.chronicle import log_event
from sim.rules.world.consultation import noted
from sim.rules.world.military.at_hand import guests_at_hand, might_of_allies, own_defenders
from sim.rules.world.military.belligerents import free_for_war
from sim.rules.world.military.means import economy_left
from sim.rules.world.queries import appeal_organisation, strength
from sim.rules.world.row_types import DisputeRow, ParameterRow, SettingRows, SituationRow, WorldRows
from sim.rules.world.succession import has_installed

LONGEST_PEACE = 50.0
"""Years. The data stop counting there."""
CAUTION = 1.5
"""What a fresh and heavy defeat takes from the log-odds that the loser's next use of force is a war. An assumption."""
DETERRENT = 3.0
"""What a great power's bomb, or the lack of a common border, takes from the log-odds that force costs lives. An assumption."""
FRIENDSHIP = 3.0
"""What a unit of affinity takes from the log-odds that a state uses force where no land is in dispute. Likewise."""
COLLAPSED = 0.5
"""The share of its usual stability below which a state keeps part of its army at home. An assumption."""


@rule
def free_strength(world: WorldRows, setting: SettingRows, attacker: int, target: int) -> float:
    """Return the ready troops that a state's other wars leave it for an attack."""
    return strength(world, attacker) * free_for_war(world, setting, attacker, target)


@rule
def means_for(world: WorldRows, setting: SettingRows, event: int) -> float:
    """Return the factor on the chance of a recorded war for an attacker that lacks the army or economy that it really had.

    It is the square of the share that is left, as fighting power is, and 1 within `record_near` of the record. A state that has
    collapsed needs that army at home, and none attacks a government that it has installed.
    """
    recorded = setting.recorded[event]
    if recorded.risk != history.WAR or recorded.attackers <= 0.0 or setting.history[0].mode != history.LIVING:
        return 1.0
    if has_installed(world, recorded.first, recorded.second):
        return 0.0
    army = free_strength(world, setting, recorded.first, recorded.second)
    order = COLLAPSED * world.governments[recorded.first].usual_stability
    if world.states[recorded.first].stability < order:
        army *= world.states[recorded.first].stability / order
    left = share(setting.parameters[0].record_near * min(army / recorded.attackers, economy_left(world, recorded.first)))
    return left * left


@always_inlined
@rule
def hardness_towards(world: WorldRows, attacker: int, target: int) -> float:
    """Return the hardness of a government's character. A loyalist and the leader of the alliance hardly turn on each other."""
    leading, hardness = world.organisations[world.now[0].focus].leading, history.HARDNESS[world.governments[attacker].character]
    if leading != attacker and leading != target:
        return hardness
    follower = world.governments[target if leading == attacker else attacker]
    return hardness - history.DEFERENCE * max(0.0, history.LOYALTY[follower.character])


@rule
def weight_of_claim(dispute: DisputeRow) -> float:
    """Return how far a dispute counts as a territorial rivalry, for which the weights were fitted. A line on a map is none."""
    if dispute.claim == history.UNSTATED:
        return share(dispute.severity * dispute.severity)
    return 1.0 if dispute.claim == history.TO_LAND else 0.0


@rule
def assess(world: WorldRows, setting: SettingRows, attacker: int, target: int, dispute: int) -> None:
    """Write what an attack depends on into `world.situation`, except the target's allies (`assess_allies`)."""
    situation, today = world.situation[0], world.now[0].day
    borders = setting.roads[attacker, target].neighbours
    own, other = free_strength(world, setting, attacker, target), own_defenders(world, setting, target, attacker)
    situation.land_border = float(borders)
    situation.sea_border = 1.0 if borders == 0 and dispute >= 0 else 0.0
    situation.great_powers = float(world.states[attacker].great_power + world.states[target].great_power)
    situation.rivals = float(world.disputes[dispute].rivals) if dispute >= 0 else 0.0
    situation.disputed = 1.0 if dispute >= 0 else 0.0
    situation.gravity = ratio(world.disputes[dispute].severity, 1.0 + world.disputes[dispute].severity) if dispute >= 0 else 0.0
    situation.power_share = ratio(own, own + other)
    situation.tension = world.disputes[dispute].tension - world.disputes[dispute].usual_tension if dispute >= 0 else 0.0
    if world.feuds.shape[0] == world.states.shape[0]:
        last = max(world.feuds[attacker, target].last_attack, world.feuds[target, attacker].last_attack)
        situation.heat = world.feuds[attacker, target].heat
        situation.peace_years = min(LONGEST_PEACE, float(today - last) / DAYS_IN_YEAR)
    else:  # a scripted scenario keeps no feuds, and its meters assume those of a first day
        situation.heat, situation.peace_years = 0.0, 0.0 if dispute >= 0 else float(history.PEACE_BEFORE)
    situation.democracy = min(world.states[attacker].democracy, world.states[target].democracy)
    situation.hardness = hardness_towards(world, attacker, target)
    situation.defeat = world.states[attacker].defeat
    situation.own_conflict = 1.0 if has_conflict(world, attacker) else 0.0
    has_fallen = float(today - world.governments[target].last_fall) < 2.0 * DAYS_IN_YEAR
    situation.turmoil = 1.0 if has_fallen or has_conflict(world, target) else 0.0
    situation.estrangement, situation.allies_share, situation.belief = 0.0, 0.0, 0.0
    situation.deterrent, situation.friendship = 0.0, 0.0
    if setting.history[0].version >= history.WITH_PATRONS:
        situation.estrangement = estrangement(world, setting, attacker, target)
        situation.disputed = weight_of_claim(world.disputes[dispute]) if dispute >= 0 else 0.0
    if setting.history[0].version >= history.WITH_FRIENDS:
        situation.deterrent = float(world.states[target].great_power + (1 - borders))
        situation.friendship = max(0.0, world.pairs[attacker, target].affinity) * (1.0 - situation.disputed)


@rule
def assess_allies(world: WorldRows, setting: SettingRows, attacker: int, target: int, dispute: int, event: int) -> None:
    """Add the target's allies to `world.situation`. This simulates the council, so callers avoid it where they can.

    `event` is the recorded event that plans the attack, or -1 for a typical war over the two states' dispute.
    """
    situation, organisation = world.situation[0], appeal_organisation(world, target)
    covered = 1 if dispute < 0 or world.disputes[dispute].off_territory == 0 else 0
    is_planned = event >= 0 and setting.recorded[event].intensity > 0.0
    if event >= 0:
        covered = max(0 if is_planned else covered, setting.recorded[event].on_territory)
    own, guests = free_strength(world, setting, attacker, target), guests_at_hand(world, setting, target, attacker, covered)
    defenders, allies = own_defenders(world, setting, target, attacker), 0.0
    if organisation >= 0:
        allies = might_of_allies(world, setting, organisation, target, attacker)
        allies = max(allies, might_of_allies(world, setting, -1, target, attacker))
    situation.power_share = ratio(own, own + defenders + guests)
    situation.allies_share, situation.belief = ratio(max(allies, guests), max(allies, guests) + own + defenders), 0.0
    if allies > 0.0 and is_planned:
        plan = setting.recorded[event]
        situation.belief = belief_in_help(
            world, setting, attacker, target, intensity=plan.intensity, clarity=plan.clarity, delimited=plan.delimited,
            covered=covered,
        )  # fmt: skip
    elif allies > 0.0:
        crisis = imagine_usual_attack(world, setting, attacker, target, dispute, covered=covered)
        situation.belief = chance_from_any_ally(world, setting, crisis, is_asked=False)
    situation.belief += (1.0 - situation.belief) * ratio(guests, guests + own)  # those who stand there fight without a vote


@rule
def counted_feud(p: ParameterRow, heat: float) -> float:
    """Return the measure of earlier attacks that the feud's fitted weight multiplies."""
    return log(1.0 + min(heat, p.feud_cap))


@rule
def stakes_term(p: ParameterRow, gravity: float, tension: float, power_share: float) -> float:
    """Return what a dispute adds to the log-odds of using force, for an attacker with this share of both strengths."""
    means = power_share / p.stakes_power_share if power_share < p.stakes_power_share else 1.0
    return means * p.attack_dispute * gravity + p.attack_tension * tension


@rule
def deterrence_term(p: ParameterRow, allies_share: float, belief: float) -> float:
    """Return what the target's allies add to the log-odds that force becomes war."""
    return -p.deterrence_weight * allies_share * min(2.0, belief / p.deterrence_usual_belief)


@rule
def fitted_weight(question: int, motive: int) -> float:
    """Return a motive's fitted weight in a question."""
    return coefficients.ATTACK_WEIGHTS[(question - history.FORCE) * coefficients.MOTIVES + motive]


@always_inlined
@rule
def motives_of(situation: SituationRow, setting: SettingRows, question: int) -> tuple[float, ...]:
    """Return what each motive, from `HABIT` on, adds to the log-odds of `FORCE`, or of `CLASH` or `WAR` given it."""
    p, is_current = setting.parameters[0], setting.history[0].version >= history.WITH_PATRONS
    reach = fitted_weight(question, history.REACH) * situation.land_border
    stakes = fitted_weight(question, history.STAKES) * situation.disputed
    prospects = fitted_weight(question, history.PROSPECTS) * situation.power_share
    feud, peace = fitted_weight(question, history.FEUD), fitted_weight(question, history.PEACE)
    restraint = fitted_weight(question, history.RESTRAINT) * situation.democracy
    deterrence, estranged, hard = 0.0, 0.0, 0.0
    if question == history.FORCE:
        reach += coefficients.SEA_REACH * situation.sea_border
        stakes += stakes_term(p, situation.gravity, situation.tension, situation.power_share if is_current else 1.0)
        if is_current:
            weakness = share(1.0 - situation.power_share / coefficients.HOPELESS_SHARE)
            prospects += coefficients.HOPELESS * situation.land_border * weakness
        restraint -= FRIENDSHIP * situation.friendship
        estranged, hard = p.estrangement_force, p.character_force
    else:
        prospects -= DETERRENT * situation.deterrent
    if question == history.WAR:
        stakes += p.war_dispute * situation.gravity
        prospects -= CAUTION * situation.defeat
        deterrence, estranged = deterrence_term(p, situation.allies_share, situation.belief), p.estrangement_war
    return (
        fitted_weight(question, history.HABIT),
        reach,
        fitted_weight(question, history.RANK) * situation.great_powers,
        fitted_weight(question, history.ENMITY) * situation.rivals,
        stakes,
        prospects,
        feud * counted_feud(p, situation.heat) if feud != 0.0 else 0.0,
        peace * log(1.0 + situation.peace_years) if peace != 0.0 else 0.0,
        restraint,
        fitted_weight(question, history.SPILLOVER) * situation.own_conflict,
        fitted_weight(question, history.OPENING) * situation.turmoil,
        deterrence,
        estranged * situation.estrangement,
        hard * situation.hardness,
    )


@rarely_called
@rule
def motive_of(situation: SituationRow, setting: SettingRows, question: int, motive: int) -> float:
    """Return one of `motives_of`."""
    return motives_of(situation, setting, question)[motive]


@always_inlined
@rule
def answer_to(situation: SituationRow, setting: SettingRows, question: int) -> float:
    """Return the probability of yes to a question: `FORCE`, or `CLASH` or `WAR` given force."""
    total = 0.0
    for term in motives_of(situation, setting, question):
        total += term
    return logistic(total)


@rule
def attack_chance(situation: SituationRow, setting: SettingRows, risk: int) -> float:
    """Return the yearly chance of an attack that is at least as grave as `risk` (`FORCE`, `CLASH` or `WAR`)."""
    force = answer_to(situation, setting, history.FORCE)
    if risk == history.FORCE:
        return force
    war = answer_to(situation, setting, history.WAR)
    return force * (war if risk == history.WAR else max(war, answer_to(situation, setting, history.CLASH)))


@rule
def note_attack_motives(world: WorldRows, setting: SettingRows) -> None:
    """Record the assessed attack's motives for using force, and what deters it from war, in the current question."""
    situation = world.situation[0]
    noted(world, questions.HABIT, motive_of(situation, setting, history.FORCE, history.HABIT))
    for term in range(history.REACH, history.DETERRENCE):
        noted(world, questions.REACH + term - history.REACH, motive_of(situation, setting, history.FORCE, term))
    noted(world, questions.ESTRANGEMENT, motive_of(situation, setting, history.FORCE, history.ESTRANGEMENT))
    noted(world, questions.CHARACTER, motive_of(situation, setting, history.FORCE, history.CHARACTER))
    noted(world, questions.DETERRENCE, motive_of(situation, setting, history.WAR, history.DETERRENCE))


@rule
def log_motives(world: WorldRows, setting: SettingRows, attacker: int, target: int, risk: int, event: int) -> None:
    """Log the assessed attack's chance, its motives and the belief in help, for `article4 explain`. `event` is -1 if generated.

    A motive's value adds its terms for the use of force and, for a clash or war, for that step as well.
    """
    situation = world.situation[0]
    chance = attack_chance(situation, setting, risk)
    log_event(world, kinds.E_RISK_WEIGHED, who=attacker, whom=target, subject=event, detail=risk, value=chance)
    for motive in range(history.CHARACTER + 1):
        term = motive_of(situation, setting, history.FORCE, motive)
        if risk != history.FORCE:
            term += motive_of(situation, setting, risk, motive)
        if term != 0.0:
            log_event(world, kinds.E_ATTACK_MOTIVE, who=attacker, whom=target, subject=event, detail=motive, value=term)
    if situation.allies_share > 0.0:
        log_event(world, kinds.E_HELP_EXPECTED, who=attacker, whom=target, subject=event, value=situation.belief)
