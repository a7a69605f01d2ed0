"""Decide which measures an organisation's law allows in a crisis, and under which conditions.

For each legal case (`sim.rules.vocab.law.POWERS`), a charter lists the permitted measures (`powers`). It also defines their order
on the ladder (`rungs`). Anything not listed is forbidden.
"""

from sim.rules.charter.charter_19_membership import is_frozen_in_law
from sim.rules.charter.charter_20_suspension import is_suspended
from sim.rules.charter.charter_21_observers_and_partners import is_friend
from sim.rules.charter.treaty_04_collective_defence import open_claim
from sim.rules.charter.treaty_06_use_of_force import is_off_member_land
from sim.rules.compiler import rule
from sim.rules.vocab import kinds, law
from sim.rules.world.crises.cases import case_of, is_futile
from sim.rules.world.pools import declines_troops, is_caused_by_government
from sim.rules.world.queries import has_measure, in_force, is_dormant, is_member, power_in
from sim.rules.world.row_types import WorldRows

BEYOND = (
    kinds.NO_REASON, kinds.NO_SUCH_INSTRUMENT, kinds.BORDER_INCIDENT, kinds.QUARREL_BETWEEN_MEMBERS, kinds.DOMESTIC_AFFAIR,
    kinds.DOMESTIC_AFFAIR, kinds.DOMESTIC_AFFAIR, kinds.NO_ARMED_ATTACK, kinds.NO_ARMED_ATTACK, kinds.NO_ARMED_ATTACK,
    kinds.OFF_TERRITORY, kinds.DOMESTIC_AFFAIR, kinds.DOMESTIC_AFFAIR, kinds.NO_SUCH_INSTRUMENT,
)  # fmt: skip
"""The reason for refusing a measure that a case does not allow, indexed by case."""


@rule
def is_troops(measure):
    """Return True if a measure sends troops."""
    return kinds.PEACEKEEPERS <= measure <= kinds.COLLECTIVE_DEFENCE


@rule
def standing_refusal(world, organisation, state, measure):
    """Return (reason, legal function) if a state's membership status excludes a measure, else zeros."""
    if is_suspended(world, organisation, state):
        return kinds.PARTICIPATION_FROZEN, law.SUSPENSION
    if is_frozen_in_law(world, organisation, state):
        return kinds.PARTICIPATION_FROZEN, law.EXIT
    if is_member(world, organisation, state):
        return kinds.NO_REASON, law.NO_FUNCTION
    if not is_friend(world, organisation, state):
        return kinds.NOT_A_MEMBER, law.REQUEST
    charter = world.charters[organisation]
    may = charter.observers_may if world.seats[organisation, state].status == kinds.OBSERVER else charter.partners_may
    if (may >> measure) & 1 == 0:
        return kinds.NOT_A_MEMBER, law.FRIENDS
    return kinds.NO_REASON, law.NO_FUNCTION


@rule
def has_rival_authority(world, crisis):
    """Return True if help would go against the sitting government, because a rival authority speaks for the state."""
    record = world.crises[crisis]
    return record.theatre >= 0 and world.theatres[record.theatre].against == 1 and not is_caused_by_government(record.kind)


@rule
def beyond(case, measure, measures, self_inflicted):
    """Return (reason, legal function) for a measure that its case does not allow. Clauses 4.5, 4.8, RR.1."""
    if case == law.ABROAD:
        return (kinds.TARGET_IS_AGGRESSOR if self_inflicted == 1 else kinds.OFF_TERRITORY), law.ATTACK
    task = case == law.MEDDLING or law.TERROR <= case <= law.DISASTER or (measures >> kinds.PEACEKEEPERS) & 1 == 1
    if measure == kinds.RAPID_REACTION_FORCE and task:
        return kinds.TASK_NOT_OF_THE_FORCE, law.LADDER
    return BEYOND[case], case


@rule
def has_asked(world, organisation, crisis, measure):
    """Return True if the target appealed to this organisation or accepted its offer of this measure. Clause PK.1."""
    record = world.crises[crisis]
    accepted = record.host_consents == 1 and record.sought == kinds.PEACEKEEPERS and measure == kinds.PEACEKEEPERS
    return record.organisation == organisation and (record.appeal == kinds.APPEAL_ASKED or accepted)


@rule
def measure_refusal(world, organisation, crisis, measure):
    """Return (reason, legal function) if a measure is unlawful in a crisis, else zeros.

    The checks run in a fixed order: the target's membership status, whether the measure is on the ladder, whether it was
    requested, whether the case allows it, and mandate and consent. Consultations and statements need no request, mandate or
    consent. Clauses 1.2, 2.3, 2.4, 4.2, 4.4, 4.5, 4.8, 6.2, 7.1, 21.3, PK.1, PK.2, PK.3, RR.1.
    """
    record = world.crises[crisis]
    if not in_force(world, organisation):
        return kinds.NOT_IN_FORCE, law.TERM
    if is_dormant(world, organisation):
        return kinds.TOO_FEW_MEMBERS, law.TERM
    abroad = is_troops(measure) and is_off_member_land(world, organisation, crisis)
    case = law.ABROAD if abroad else case_of(world, organisation, crisis)
    power = world.powers[organisation, power_in(world, organisation, case)]
    reason, function = standing_refusal(world, organisation, record.target, measure)
    if function == law.SUSPENSION and (is_caused_by_government(record.kind) or has_rival_authority(world, crisis)):
        reason, function = kinds.NO_REASON, law.NO_FUNCTION
    if reason == kinds.PARTICIPATION_FROZEN or (reason != kinds.NO_REASON and not abroad):
        return reason, function
    if not has_measure(world, organisation, measure):
        return kinds.NO_SUCH_INSTRUMENT, law.LADDER
    needs = world.charters[organisation].needs if power.needs == law.NEEDS_AS_USUAL else power.needs
    if measure <= kinds.STATEMENT:
        needs = 0
    asked = has_asked(world, organisation, crisis, measure)
    if needs & law.NEEDS_REQUEST != 0 and not asked and not is_caused_by_government(record.kind):
        return kinds.NO_REQUEST, law.REQUEST
    if (power.measures >> measure) & 1 == 0:
        if abroad and reason != kinds.NO_REASON:
            return reason, function
        return beyond(case, measure, power.measures, record.self_inflicted)
    if needs & law.NEEDS_MANDATE != 0 and record.mandated == 0:
        return kinds.NO_MANDATE, law.MANDATE
    if needs & law.NEEDS_CONSENT != 0 and record.host_consents == 0 and not (abroad and asked):  # a request implies consent
        return kinds.NO_HOST_CONSENT, law.CONSENT
    return kinds.NO_REASON, law.NO_FUNCTION


@rule
def claim_needed(world: WorldRows, organisation: int, crisis: int, measure: int) -> int:
    """Return the graver case that a ruling must establish to make troops lawful; 0 if no ruling would. Clause 4.11."""
    claim = open_claim(world, organisation, crisis)
    if claim == law.NO_FUNCTION or not is_troops(measure):
        return law.NO_FUNCTION
    record = world.crises[crisis]
    reason, _ = measure_refusal(world, organisation, crisis, measure)
    record.ruling = law.UPHELD
    reason_if_upheld, _ = measure_refusal(world, organisation, crisis, measure)
    record.ruling = law.UNRULED
    return claim if reason != kinds.NO_REASON and reason_if_upheld == kinds.NO_REASON else law.NO_FUNCTION


@rule
def can_stop_troops(world: WorldRows, organisation: int, state: int) -> bool:
    """Return True for the leading power, a state with a veto on force, and the chair, which tables unrequested motions."""
    group = world.organisations[organisation]
    has_veto = (world.seats[organisation, state].vetoes >> kinds.USE_OF_FORCE) & 1 == 1
    has_veto = has_veto or state == world.procedures[organisation, kinds.USE_OF_FORCE].veto
    return has_veto or state == group.leading or state == group.chair


@rule
def unasked_measure(world, organisation, crisis):
    """Return the strongest help that a council may consider for a member that has not appealed, or NO_INSTRUMENT.

    Any member may propose it, and so may an official with the right of proposal. Nobody proposes troops for a government
    that declines them and can stop them, or more for it than it would have asked for. Measures against it have no such limit.
    """
    record = world.crises[crisis]
    no_troops = declines_troops(record) and can_stop_troops(world, organisation, record.target)
    is_limited = record.against == 0 and record.needed != kinds.NO_INSTRUMENT and not is_troops(record.needed)
    found, place = kinds.NO_INSTRUMENT, 0
    for measure in range(kinds.MISSION, kinds.ENVOYS_RECALLED):
        rung = world.rungs[organisation, measure].rung
        equivalent = measure if measure <= kinds.COLLECTIVE_DEFENCE else kinds.MISSION  # mediation and awards
        is_needed = (not is_limited or equivalent <= record.needed) and not is_futile(record.kind, measure)
        if rung > place and is_needed and not (no_troops and is_troops(measure)):
            reason, _ = measure_refusal(world, organisation, crisis, measure)
            if reason == kinds.NO_REASON:
                found, place = measure, rung
    return found


@rule
def unrequested_measures(world, organisation, crisis):
    """Return a bit mask of the measures that officials may take without a request, such as an award or a statement."""
    may, lawful = 0, 0
    for organ in range(world.organs.shape[1]):
        may |= world.organs[organisation, organ].may
    for measure in range(1, kinds.ENVOYS_RECALLED):
        if (may >> measure) & 1 == 1:
            reason, _ = measure_refusal(world, organisation, crisis, measure)
            if reason == kinds.NO_REASON or (reason == kinds.NO_REQUEST and is_offered(world, organisation, crisis, measure)):
                lawful |= 1 << measure
    return lawful


@rule
def is_offered(world, organisation, crisis, measure):
    """Return True for mediation that the charter allows in this case. Mediation can be offered without a request."""
    power = world.powers[organisation, power_in(world, organisation, case_of(world, organisation, crisis))]
    return measure == kinds.MEDIATION and (power.measures >> measure) & 1 == 1


@rule
def censures(world, organisation, crisis):
    """Return a bit mask of the lawful measures against a government in a crisis."""
    lawful = 0
    for measure in range(kinds.ENVOYS_RECALLED, kinds.EXPULSION + 1):
        reason, _ = measure_refusal(world, organisation, crisis, measure)
        if reason == kinds.NO_REASON:
            lawful |= 1 << measure
    return lawful


@rule
def owes_help(world, organisation, crisis):
    """Return True if the charter allows troops for a member in this case on its own territory, which makes help an obligation."""
    record, case = world.crises[crisis], case_of(world, organisation, crisis)
    if record.self_inflicted == 1 or record.treaty_territory == 0 or not is_member(world, organisation, record.target):
        return False
    troops = (1 << kinds.PEACEKEEPERS) | (1 << kinds.RAPID_REACTION_FORCE) | (1 << kinds.COLLECTIVE_DEFENCE)
    return world.powers[organisation, power_in(world, organisation, case)].measures & troops != 0
