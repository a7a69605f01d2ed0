"""The effects of granting or refusing help on credibility, grievance, opinion, boldness, debts and reputation.

They are applied once per final answer to an appeal. A refusal counts in proportion to the intensity and clarity of the case, and
harms credibility less if the treaty imposed no obligation. The refused state's grievance ignores that legal distinction; it
depends on who the enemy was and whose territory was affected.
"""

from sim.rules.compiler import rule
from sim.rules.dynamics.escalation import is_attack
from sim.rules.dynamics.own_help import awaits_patron, has_come_alone
from sim.rules.dynamics.rupture import split_alliances
from sim.rules.dynamics.second_appeal import note_refusal, reconsider
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import clamp, ratio, share
from sim.rules.vocab.theatre import GOVERNMENT_FALLEN
from sim.rules.world.crises.appeals import is_before_council, next_alliance
from sim.rules.world.crises.memory import remember_answers
from sim.rules.world.memberships import move_affinity, move_credibility, move_opinion, raise_grievance
from sim.rules.world.pools import end_crisis, free_ended_crises, is_referred_to, open_appeal
from sim.rules.world.queries import is_member


@rule
def binds(world, crisis):
    """Return True if help was an obligation: the charter allows troops in this case, on the member's own territory."""
    return crisis.owed == 1


@rule
def stake(setting, crisis):
    """Return the weight of an answer, from 0 to 1: the peak intensity, discounted for disasters, trafficking and pressure."""
    soft = crisis.kind == kinds.DISASTER or crisis.kind == kinds.TRAFFICKING or crisis.kind == kinds.PRESSURE
    return crisis.peak * setting.parameters[0].soft_stake if soft else crisis.peak


@rule
def judge_alliance(world, setting, crisis, lost, worth):
    """Update the alliance's credibility and its public support after an answer.

    Credibility moves in proportion to the surprise: help raises low credibility most, and a refusal lowers high credibility most.
    A refusal counts less if the treaty imposed no obligation.
    """
    p = setting.parameters[0]
    record = world.crises[crisis]
    weight = stake(setting, record)
    duty = record.clarity if binds(world, record) else record.clarity * p.domestic_duty
    believed = world.organisations[record.organisation].credibility
    won = p.credibility_kept * worth * (1.0 - believed)
    move_credibility(world, record.organisation, weight * (won - p.credibility_refused * lost * duty * believed))
    change = weight * (p.helped_opinion * worth - p.refused_opinion * lost)
    for state in range(world.states.shape[0]):
        if state == record.target:
            move_opinion(world, record.organisation, state, change)
        elif is_member(world, record.organisation, state):
            move_opinion(world, record.organisation, state, change * p.watching_opinion)


@rule
def claim(setting, crisis):
    """Return how strongly a refused state feels betrayed, from 0 to 1.

    It is highest for an external attack on member territory, and lower for internal crises and for territory outside the treaty.
    """
    p = setting.parameters[0]
    part = p.claim_at_home + (1.0 - p.claim_at_home) * crisis.external
    return part if crisis.treaty_territory == 1 else part * p.claim_off_territory


@rule
def judge_by_parties(world, setting, crisis, lost, worth):
    """Update the target's grievance and affinity, and the attacker's boldness, after an answer."""
    p = setting.parameters[0]
    record = world.crises[crisis]
    weight = stake(setting, record)
    # a successor government bears no grudge
    missed = 0.0 if record.outcome == GOVERNMENT_FALLEN else lost * claim(setting, record)
    grievance = weight * (p.refused_grievance * missed - p.helped_relief * worth)
    raise_grievance(world, record.organisation, record.target, grievance)
    leading = world.organisations[record.organisation].leading
    if leading >= 0 and has_come_alone(world, crisis, leading):  # neither side holds the council's answer against it
        missed, lost = 0.0, 0.0
    if leading >= 0 and leading != record.target:
        move_affinity(world, record.target, leading, weight * (p.helped_affinity * worth - p.refused_affinity * missed))
    if record.aggressor >= 0:
        attacker = world.states[record.aggressor]
        change = weight * (p.refused_boldness * lost - p.helped_boldness * worth)
        attacker.boldness = clamp(attacker.boldness + change, -1.0, 1.0)


@rule
def settle_answer(world, setting, crisis):
    """Apply all consequences of the final answer to an appeal.

    `lost` is the shortfall, from 0 (met in full) to 1 (nothing). It is measured against the request or, for an attack, against
    what its intensity requires, because a state that expects little asks for little. `worth` is the value of the rung granted,
    from 0 to 1, scaled by how far it met the need. A rung's value is the square of its height, so statements count for little.
    """
    record = world.crises[crisis]
    needed = float(max(record.sought, kinds.STATEMENT))
    if is_attack(record.kind):
        needed = max(needed, record.peak * float(kinds.COLLECTIVE_DEFENCE))
    granted = float(record.granted) if record.granted > kinds.CONSULTATION else 0.0  # a procedure, not an answer
    lost = share(ratio(needed * needed - granted * granted, needed * needed))
    worth = granted * granted / float(kinds.COLLECTIVE_DEFENCE * kinds.COLLECTIVE_DEFENCE) * (1.0 - lost)
    judge_alliance(world, setting, crisis, lost, worth)
    if record.against == 0:  # otherwise the outcome decides whom the state thanks (`sim.rules.fights.consequences`)
        judge_by_parties(world, setting, crisis, lost, worth)
        remember_answers(world, setting, crisis)
        note_refusal(world, setting, record)


@rule
def apply_no_appeal_aftermath(world, setting, crisis):
    """Lower credibility and raise the target's grievance when a member is attacked from outside and does not appeal."""
    record = world.crises[crisis]
    if not is_attack(record.kind) or record.organisation < 0 or record.aggressor < 0:
        return
    if not is_member(world, record.organisation, record.aggressor):
        p = setting.parameters[0]
        move_credibility(world, record.organisation, -p.credibility_silent * record.peak * record.clarity)
        if record.target != world.organisations[record.organisation].leading:
            raise_grievance(world, record.organisation, record.target, p.silent_grievance * record.peak * claim(setting, record))


@rule
def awaits_troops(world, serial):
    """Return True while members are still deciding on troops for a crisis, so the force may yet be cancelled."""
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.crisis == serial and deployment.stage == kinds.MOBILISING:
            return True
    return False


@rule
def settle_crisis(world, setting, crisis):
    """Apply a crisis's aftermath if its appeal is concluded. Return True if nothing remains to be applied."""
    record = world.crises[crisis]
    if record.appeal == kinds.APPEAL_ANSWERED:
        if awaits_troops(world, record.serial) or awaits_patron(world, setting, crisis):
            return False
        settle_answer(world, setting, crisis)
    elif record.appeal == kinds.APPEAL_NOT_ASKED:
        if awaits_patron(world, setting, crisis):
            return False
        apply_no_appeal_aftermath(world, setting, crisis)
    elif record.appeal != kinds.APPEAL_NONE:
        # Asked and not yet answered: wait, unless it has ended and nothing about it is pending.
        return record.stage == kinds.CRISIS_ENDED and not is_referred_to(world, record.serial)
    return True


@rule
def settle(world, setting):
    """End crises whose end date has come, apply the aftermath of answered appeals, and free finished crises.

    A target that has one alliance's answer turns to its next, and one that has every answer may ask again.
    """
    today = world.now[0].day
    over = False
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.serial > 0:
            if record.stage == kinds.CRISIS_OPEN and record.until <= today:
                end_crisis(world, crisis)
            if record.settled == 0 and settle_crisis(world, setting, crisis):
                record.settled = 1
                split_alliances(world, setting, record)
            alliance = next_alliance(world, record) if record.settled == 1 else -1
            if alliance >= 0 and not is_before_council(world, record.serial):
                record.asked_below = alliance + 1
                open_appeal(world, crisis, alliance)
            elif record.settled == 1 and record.theatre >= 0 and record.stage == kinds.CRISIS_OPEN:
                reconsider(world, setting, crisis)
            over = over or record.stage == kinds.CRISIS_ENDED
    if over:
        free_ended_crises(world)
