"""Who would come if a state were attacked: the council's own law and votes, applied to an imagined attack.

Nothing is drawn or logged. The imagined crisis and motion occupy free rows for the time of the calculation.
"""

from sim.charter.charter_12_decisions import note_bars
from sim.charter.powers import claim_needed, measure_refusal, owes_help
from sim.compiler import rarely_called, rule
from sim.judgement.appeal import utility_of_asking
from sim.judgement.contribution import contribution_utility, fights_at_home
from sim.judgement.headcount import chance_of_adoption
from sim.judgement.request import chance_of_seeking_troops, troops_on_ladder
from sim.judgement.vote import leader_leaning, weigh
from sim.vocab import deals, kinds, law
from sim.vocab.arithmetic import logistic
from sim.vocab.calendar import NEVER
from sim.world.pools import IMAGINED, clear_vote
from sim.world.queries import allied, appeal_organisation, is_in_voting_body, is_member, protects, strength
from sim.world.row_types import SettingRows, WorldRows

WAR_INTENSITY = 0.7
"""The intensity of the imagined war: the middle of the range of generated wars."""
FOREIGN_HAND_IN_RISING = 0.3
"""The evidence of foreign involvement in a generated armed rising."""


@rule
def allies_strength(world: WorldRows, attacker: int, target: int) -> float:
    """Return the strength of the other members of the organisations that protect the target, without the attacker."""
    first, total = appeal_organisation(world, target), 0.0
    if first < 0:
        return 0.0
    for state in range(world.states.shape[0]):
        if state != attacker and state != target and (is_member(world, first, state) or allied(world, target, state)):
            total += strength(world, state)
    return total


@rule
def imagine_attack(
    world: WorldRows, attacker: int, target: int, intensity: float, clarity: float, delimited: int, covered: int
) -> int:
    """Open an attack in a free row and return its index, or -1 if there is none. `forget_attack` must follow.

    Attacker -1 is armed groups. `delimited` and `covered` are 1 if the attack crosses an agreed border, and is on territory that
    treaties cover.
    """
    now = world.now[0]
    if now.crises_used >= world.crises.shape[0]:
        return -1
    crisis = world.crises[now.crises_used]
    crisis.serial, crisis.stage = IMAGINED, kinds.CRISIS_OPEN
    crisis.kind = kinds.AGGRESSION if attacker >= 0 else kinds.INSURGENCY
    crisis.target, crisis.aggressor = target, attacker
    crisis.intensity, crisis.peak, crisis.clarity = intensity, intensity, clarity
    crisis.external = 1.0 if attacker >= 0 else FOREIGN_HAND_IN_RISING
    crisis.delimited, crisis.treaty_territory, crisis.opened, crisis.reviewed = delimited, covered, now.day, now.day
    crisis.event, crisis.dispute, crisis.ground, crisis.theatre, crisis.until = -1, -1, -1, -1, NEVER
    crisis.appeal, crisis.appeals, crisis.granted, crisis.host_consents = kinds.APPEAL_ASKED, 1, kinds.NO_INSTRUMENT, 1
    crisis.self_inflicted, crisis.mandated, crisis.against, crisis.outcome = 0, 0, 0, 0
    now.crises_used += 1
    return now.crises_used - 1


@rule
def forget_attack(world: WorldRows, crisis: int) -> None:
    """Free the row of an imagined attack."""
    world.now[0].crises_used -= 1
    world.crises[crisis].serial, world.crises[crisis].stage = 0, kinds.CRISIS_FREE


@rule
def chance_of_vote(world: WorldRows, setting: SettingRows, crisis: int, measure: int, claim: int) -> float:
    """Return the chance that the council adopts a measure, or upholds a `claim`; 0 if it has no room for another motion."""
    now, record = world.now[0], world.crises[crisis]
    motion = now.proposals_used
    if motion >= world.proposals.shape[0]:
        return 0.0
    proposal = world.proposals[motion]
    proposal.serial, proposal.organisation, proposal.matter = IMAGINED, record.organisation, kinds.USE_OF_FORCE
    proposal.instrument, proposal.sought, proposal.crisis = measure, measure, IMAGINED
    proposal.target, proposal.proposer, proposal.subject = record.target, record.target, -1
    proposal.value, proposal.burden, proposal.attempt, proposal.business = 0.0, 1.0, 0, deals.NO_BUSINESS
    proposal.claim = claim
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
    deployment.organisation, deployment.host, deployment.crisis = organisation, target, IMAGINED
    for state in range(world.states.shape[0]):
        world.contingents[force, state].asked = 0.0
    return logistic(contribution_utility(world, setting, force, leading))


@rule
def chance_of_any_force(world: WorldRows, setting: SettingRows, crisis: int) -> float:
    """Return the chance that the council adopts the troops that are sought or a lesser kind, under the case as it stands.

    The strongest lawful kind is weighed last, so that its votes stay in the free row.
    """
    record, refused = world.crises[crisis], 1.0
    record.owed = 1 if owes_help(world, record.organisation, crisis) else 0
    for measure in range(kinds.PEACEKEEPERS, record.sought + 1):
        reason, _ = measure_refusal(world, record.organisation, crisis, measure)
        if reason == kinds.NO_REASON:
            refused *= 1.0 - chance_of_vote(world, setting, crisis, measure, law.NO_FUNCTION)
    return 1.0 - refused


@rarely_called
@rule
def chance_of_troops(world: WorldRows, setting: SettingRows, crisis: int, organisation: int) -> float:
    """Return the chance that an organisation sends troops if the target of an imagined attack asks for them today.

    It follows the council's own path: a ruling if the case needs one, a vote on each lawful force, and the leading power's
    contingent.
    """
    record = world.crises[crisis]
    record.organisation, record.ruling = organisation, law.UNRULED
    wanted = kinds.COLLECTIVE_DEFENCE if record.aggressor >= 0 else kinds.RAPID_REACTION_FORCE
    record.sought = troops_on_ladder(world, crisis, wanted)
    chance, claim = chance_of_any_force(world, setting, crisis), claim_needed(world, organisation, crisis, record.sought)
    if claim != law.NO_FUNCTION:
        upheld = chance_of_vote(world, setting, crisis, record.sought, claim)
        record.ruling = law.UPHELD
        chance += upheld * (chance_of_any_force(world, setting, crisis) - chance)
    return chance * chance_of_lead(world, setting, organisation, record.aggressor, record.target) if chance > 0.0 else 0.0


@rule
def chance_from_any_ally(world: WorldRows, setting: SettingRows, crisis: int, is_asked: bool) -> float:
    """Return the chance that any of the target's protectors sends troops, and forget the imagined attack; 0 for index -1.

    Unless `is_asked`, this includes the chance that the target asks for them at all.
    """
    if crisis < 0:
        return 0.0
    record, refused = world.crises[crisis], 1.0
    for organisation in range(world.organisations.shape[0]):
        if protects(world, organisation, record.target):
            chance = chance_of_troops(world, setting, crisis, organisation)
            if chance > 0.0 and not is_asked:
                record.ruling = law.UNRULED
                chance *= chance_of_seeking_troops(world, setting, crisis)
                chance *= logistic(utility_of_asking(world, setting, crisis, record.sought))
            refused *= 1.0 - chance
    forget_attack(world, crisis)
    return 1.0 - refused


@rule
def imagine_usual_attack(world: WorldRows, setting: SettingRows, attacker: int, target: int, dispute: int, covered: int) -> int:
    """Call `imagine_attack` for a typical war. `dispute` is the index of the two states' open dispute, or -1."""
    p, delimited = setting.parameters[0], world.disputes[dispute].delimited if dispute >= 0 else 1
    clarity = p.drawn_clarity if delimited == 1 else p.disputed_clarity
    return imagine_attack(world, attacker, target, WAR_INTENSITY, clarity=clarity, delimited=delimited, covered=covered)


@rule
def chance_of_help(world: WorldRows, setting: SettingRows, attacker: int, target: int, dispute: int, covered: int) -> float:
    """Return the chance that troops come if the target of a typical attack asks for them."""
    crisis = imagine_usual_attack(world, setting, attacker, target, dispute, covered=covered)
    return chance_from_any_ally(world, setting, crisis, is_asked=True)


@rule
def belief_in_help(
    world: WorldRows, setting: SettingRows, attacker: int, target: int, intensity: float, clarity: float, delimited: int,
    covered: int,
) -> float:  # fmt: skip
    """Return an attacker's belief that its target will ask for troops and get them, in an attack with these facts."""
    crisis = imagine_attack(world, attacker, target, intensity, clarity=clarity, delimited=delimited, covered=covered)
    return chance_from_any_ally(world, setting, crisis, is_asked=False)
