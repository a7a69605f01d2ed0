"""Who would come if a state were attacked: the council's own law and votes, applied to an imagined attack.

Nothing is drawn or logged. The imagined crisis and motion occupy free rows for the time of the calculation.
"""

from sim.rules.charter.charter_12_decisions import note_bars
from sim.rules.charter.powers import claim_needed, is_troops, measure_refusal, owes_help
from sim.rules.compiler import rarely_called, rule
from sim.rules.judgement.appeal import utility_of_asking
from sim.rules.judgement.headcount import chance_of_force
from sim.rules.judgement.imagined import imagine_motion, weigh_troops
from sim.rules.judgement.request import request_given, troops_on_ladder
from sim.rules.vocab import kinds, law
from sim.rules.vocab.arithmetic import logistic
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.crises.patrons import able_patron, is_invasion
from sim.rules.world.military.at_hand import note_troops_at_onset
from sim.rules.world.military.belligerents import fights_at_home
from sim.rules.world.pools import IMAGINED
from sim.rules.world.queries import protects
from sim.rules.world.row_types import SettingRows, WorldRows

WAR_INTENSITY = 0.7
"""The intensity of the imagined war: the middle of the range of generated wars."""
FOREIGN_HAND_IN_RISING = 0.3
"""The evidence of foreign involvement in a generated armed rising."""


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
    note_troops_at_onset(world, crisis)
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
    motion = imagine_motion(world, crisis, measure, claim)
    if motion < 0:
        return 0.0
    note_bars(world, motion)
    return chance_of_force(world, setting, motion, world.crises[crisis].aggressor)


@rule
def chance_of_lead(world: WorldRows, setting: SettingRows, organisation: int, attacker: int, target: int) -> float:
    """Return 0 if the leading power has no troops to spare for a force that it votes for, else 1."""
    leading = world.organisations[organisation].leading
    return 0.0 if leading >= 0 and leading != target and leading != attacker and fights_at_home(world, leading) else 1.0


@rule
def chance_of_any_force(world: WorldRows, setting: SettingRows, crisis: int) -> float:
    """Return the chance that the council adopts troops under the case as it stands. Those that upheld a claim adopt them."""
    record = world.crises[crisis]
    record.owed = 1 if owes_help(world, record.organisation, crisis) else 0
    for measure in range(record.sought, kinds.PEACEKEEPERS - 1, -1):
        reason, _ = measure_refusal(world, record.organisation, crisis, measure)
        if reason == kinds.NO_REASON:
            return 1.0 if record.ruling == law.UPHELD else chance_of_vote(world, setting, crisis, measure, law.NO_FUNCTION)
    return 0.0


@rarely_called
@rule
def chance_of_troops(world: WorldRows, setting: SettingRows, crisis: int, organisation: int) -> float:
    """Return the chance that an organisation sends troops if the target of an imagined attack asks for them today."""
    record = world.crises[crisis]
    record.organisation, record.ruling = organisation, law.UNRULED
    wanted = kinds.COLLECTIVE_DEFENCE if record.aggressor >= 0 else kinds.RAPID_REACTION_FORCE
    record.sought = troops_on_ladder(world, crisis, wanted)
    return chance_of_request(world, setting, crisis)


@rule
def chance_of_request(world: WorldRows, setting: SettingRows, crisis: int) -> float:
    """Return the chance of the troops that an imagined crisis has as `sought`.

    It follows the council's own path: a ruling if the case needs one, the vote, and the leading power's contingent.
    """
    record = world.crises[crisis]
    organisation = record.organisation
    chance, claim = chance_of_any_force(world, setting, crisis), claim_needed(world, organisation, crisis, record.sought)
    if claim != law.NO_FUNCTION:
        upheld = chance_of_vote(world, setting, crisis, record.sought, claim)
        record.ruling = law.UPHELD
        chance += upheld * (chance_of_any_force(world, setting, crisis) - chance)
    return chance * chance_of_lead(world, setting, organisation, record.aggressor, record.target) if chance > 0.0 else 0.0


@rule
def chance_of_own_help(world: WorldRows, setting: SettingRows, crisis: int) -> float:
    """Return the chance that the leading power would come on its own in an imagined attack, whatever its council does."""
    record = world.crises[crisis]
    patron = able_patron(world, setting, record) if is_invasion(setting, record) else -1
    row = weigh_troops(world, setting, crisis, patron, 0.0) if patron >= 0 else -1
    return world.votes[row, patron].probability if row >= 0 else 0.0


@rule
def chance_from_any_ally(world: WorldRows, setting: SettingRows, crisis: int, is_asked: bool) -> float:
    """Return the chance that any of the target's protectors sends troops, and forget the imagined attack; 0 for index -1.

    If `is_asked`, that is the councils' answer to a request. Otherwise it is what an attacker expects: the target may not ask,
    and a patron may come all the same. No council sends troops without its leading power, so the larger chance holds.
    """
    if crisis < 0:
        return 0.0
    record, refused = world.crises[crisis], 1.0
    for organisation in range(world.organisations.shape[0]):
        if protects(world, organisation, record.target):
            chance = chance_of_troops(world, setting, crisis, organisation)
            if not is_asked:
                record.ruling = law.UNRULED
                if chance > 0.0:
                    chance *= 1.0 if is_troops(request_given(world, setting, crisis, chance)) else 0.0
                    chance *= logistic(utility_of_asking(world, setting, crisis, record.sought))
                chance = max(chance, chance_of_own_help(world, setting, crisis))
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
    """Return an attacker's belief that allied troops will come to its target, in an attack with these facts."""
    crisis = imagine_attack(world, attacker, target, intensity, clarity=clarity, delimited=delimited, covered=covered)
    return chance_from_any_ally(world, setting, crisis, is_asked=False)
