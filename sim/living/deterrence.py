"""Who would come if a state were attacked: the council's own law and votes, applied to an imagined attack.

Nothing is drawn or logged. The imagined crisis and motion occupy free rows for the time of the calculation.
"""

from sim.charter.charter_12_decisions import note_bars
from sim.charter.powers import measure_refusal, owes_help
from sim.compiler import rule
from sim.judgement.contribution import contribution_utility, fights_at_home
from sim.judgement.headcount import chance_of_adoption
from sim.judgement.vote import leader_leaning, weigh
from sim.vocab import deals, kinds
from sim.vocab.arithmetic import logistic, ratio
from sim.vocab.calendar import NEVER
from sim.world.pools import IMAGINED, clear_vote
from sim.world.queries import appeal_organisation, is_in_voting_body, is_member, strength
from sim.world.row_types import CrisisRow, SettingRows, WorldRows

WAR_INTENSITY = 0.7
"""The intensity of the imagined war: the middle of the range of generated wars."""
FOREIGN_HAND_IN_RISING = 0.3
"""The evidence of foreign involvement in a generated armed rising."""


@rule
def allies_strength(world: WorldRows, attacker: int, target: int) -> float:
    """Return the strength of the other members of the organisation that protects the target, without the attacker."""
    organisation, total = appeal_organisation(world, target), 0.0
    if organisation < 0:
        return 0.0
    for state in range(world.states.shape[0]):
        if state != attacker and state != target and is_member(world, organisation, state):
            total += strength(world, state)
    return total


@rule
def imagine_crisis(crisis: CrisisRow, organisation: int, attacker: int, target: int) -> None:
    """Fill a free row with a war in which the target has asked for troops. Attacker -1 is armed groups from abroad."""
    crisis.serial, crisis.stage = IMAGINED, kinds.CRISIS_OPEN
    crisis.kind = kinds.AGGRESSION if attacker >= 0 else kinds.INSURGENCY
    crisis.target, crisis.aggressor, crisis.organisation = target, attacker, organisation
    crisis.intensity, crisis.peak, crisis.external = WAR_INTENSITY, WAR_INTENSITY, 1.0
    crisis.event, crisis.dispute, crisis.ground, crisis.theatre, crisis.until = -1, -1, -1, -1, NEVER
    crisis.appeal, crisis.appeals, crisis.granted, crisis.host_consents = kinds.APPEAL_ASKED, 1, kinds.NO_INSTRUMENT, 1
    crisis.self_inflicted, crisis.mandated, crisis.against, crisis.outcome = 0, 0, 0, 0


@rule
def strongest_lawful_force(world: WorldRows, organisation: int, crisis: int) -> int:
    """Return the strongest measure with troops that the charter allows in a crisis, or `NO_INSTRUMENT`."""
    for measure in range(kinds.COLLECTIVE_DEFENCE, kinds.MATERIAL_AID, -1):
        reason, _ = measure_refusal(world, organisation, crisis, measure)
        if reason == kinds.NO_REASON:
            return measure
    return kinds.NO_INSTRUMENT


@rule
def chance_of_vote(world: WorldRows, setting: SettingRows, crisis: int, measure: int) -> float:
    """Return the chance that the council adopts a measure for the imagined crisis; 0 if it has no room for another motion."""
    now, record = world.now[0], world.crises[crisis]
    motion = now.proposals_used
    if motion >= world.proposals.shape[0]:
        return 0.0
    proposal = world.proposals[motion]
    proposal.serial, proposal.organisation, proposal.matter = IMAGINED, record.organisation, kinds.USE_OF_FORCE
    proposal.instrument, proposal.sought, proposal.crisis = measure, measure, IMAGINED
    proposal.target, proposal.proposer, proposal.subject = record.target, record.target, -1
    proposal.value, proposal.burden, proposal.attempt, proposal.business = 0.0, 1.0, 0, deals.NO_BUSINESS
    proposal.organ = world.procedures[record.organisation, kinds.USE_OF_FORCE].organ
    for state in range(world.states.shape[0]):
        clear_vote(world.votes[motion, state])
    note_bars(world, motion)
    lead, leading = leader_leaning(world, setting, motion), world.organisations[record.organisation].leading
    for state in range(world.states.shape[0]):
        if is_in_voting_body(world, motion, state):
            weigh(world, setting, motion, state, 0.0 if state == leading else lead)
    chance = chance_of_adoption(world, setting, motion)
    proposal.serial = 0
    return chance


@rule
def chance_of_lead(world: WorldRows, setting: SettingRows, organisation: int, attacker: int, target: int) -> float:
    """Return the chance that the leading power contributes to an adopted force; 1 if there is none or it is a party."""
    leading, force = world.organisations[organisation].leading, world.now[0].deployments_used
    if leading < 0 or leading in (target, attacker) or force >= world.deployments.shape[0]:
        return 1.0
    if fights_at_home(world, leading):
        return 0.0
    deployment = world.deployments[force]
    deployment.organisation, deployment.host, deployment.crisis = organisation, target, 0
    for state in range(world.states.shape[0]):
        world.contingents[force, state].asked = 0.0
    return logistic(contribution_utility(world, setting, force, leading))


@rule
def chance_of_troops(world: WorldRows, setting: SettingRows, attacker: int, target: int, delimited: int, covered: int) -> float:
    """Return the chance that the target's organisation would send troops against the attacker, under today's law and relations.

    `delimited` and `covered` are 1 if the war would be across an agreed border, and on territory that the treaty covers.
    For armed groups, `delimited` is 1 if they plainly come from abroad.
    """
    now, organisation = world.now[0], appeal_organisation(world, target)
    crisis = now.crises_used
    if organisation < 0 or crisis >= world.crises.shape[0]:
        return 0.0
    record, p = world.crises[crisis], setting.parameters[0]
    imagine_crisis(record, organisation, attacker, target)
    record.opened, record.reviewed = now.day, now.day
    record.delimited, record.treaty_territory = delimited, covered
    record.clarity = p.drawn_clarity if record.delimited == 1 else p.disputed_clarity
    if attacker < 0 and delimited == 0:
        record.delimited, record.external = 1, FOREIGN_HAND_IN_RISING
    now.crises_used += 1
    record.owed = 1 if owes_help(world, organisation, crisis) else 0
    measure, chance = strongest_lawful_force(world, organisation, crisis), 0.0
    if measure != kinds.NO_INSTRUMENT:
        record.sought = measure
        chance = chance_of_vote(world, setting, crisis, measure)
    now.crises_used -= 1
    record.serial, record.stage = 0, kinds.CRISIS_FREE
    return chance * chance_of_lead(world, setting, organisation, attacker, target)


@rule
def chance_of_help(world: WorldRows, setting: SettingRows, attacker: int, target: int, dispute: int, covered: int) -> float:
    """Return `chance_of_troops` where nobody knows beforehand how the allies would read the attack.

    `dispute` is the index of the two states' open dispute, or -1. If its border is not delimited, the allies may see a border
    quarrel instead of an aggression. They may likewise see a domestic affair in an attack by armed groups.
    """
    chance = chance_of_troops(world, setting, attacker, target, delimited=1, covered=covered)
    if attacker < 0 or (dispute >= 0 and world.disputes[dispute].delimited == 0):
        as_quarrel = chance_of_troops(world, setting, attacker, target, delimited=0, covered=covered)
        chance = as_quarrel + setting.parameters[0].deterrence_plain_reading * (chance - as_quarrel)
    return chance


@rule
def belief_in_help(world: WorldRows, setting: SettingRows, attacker: int, target: int, dispute: int, covered: int) -> float:
    """Return the attacker's belief that troops would come: `chance_of_help`, corrected by the organisation's track record."""
    organisation = appeal_organisation(world, target)
    if organisation < 0:
        return 0.0
    p, record = setting.parameters[0], world.track_records[organisation]
    chance = chance_of_help(world, setting, attacker, target, dispute, covered=covered)
    return ratio(p.deterrence_charter_cases * chance + record.came, p.deterrence_charter_cases + record.asked)
