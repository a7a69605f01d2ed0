"""The terms of a vote. Each is one motive in logits, positive in favour; their sum is the utility of voting yes.

`sim.rules.vocab.motives` lists the terms; those of a war are in `war_terms`. The random-utility form follows
discrete-choice models of voting in international organisations (Bailey, Strezhnev and Voeten, 2017, use the same logit for ideal
points). The weights are named parameters.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import history, kinds, law
from sim.rules.vocab.arithmetic import clamp, ratio
from sim.rules.vocab.theatre import RAID
from sim.rules.world.pools import IMAGINED, is_caused_by_government
from sim.rules.world.queries import is_member, noes_tolerated, strength
from sim.rules.world.row_types import CrisisRow, SettingRows, WorldRows

A_FRIEND = 0.5
"""Affinity for the leading power at or above which a government does not fear being sanctioned next."""


@rule
def weight_of(setting, matter, instrument):
    """Return how demanding a motion is, from about 0 to 1, by its instrument or, if it has none, by its matter."""
    p = setting.parameters[0]
    if matter == kinds.MEMBERSHIP or matter == kinds.PROCEDURE or matter == kinds.SUSPENDING:
        return p.weight_membership
    if matter == kinds.SANCTIONS:
        return p.weight_sanctions
    if matter == kinds.AMENDMENT:
        return p.weight_amendment
    if matter == kinds.RECOGNITION:
        return p.weight_recognition
    if matter == kinds.FOREIGN_BASE:
        return p.weight_foreign_base
    if instrument == kinds.STATEMENT:
        return p.weight_statement
    if instrument == kinds.MISSION:
        return p.weight_mission
    if instrument == kinds.MATERIAL_AID:
        return p.weight_material_aid
    if instrument == kinds.PEACEKEEPERS:
        return p.weight_peacekeepers
    if instrument == kinds.RAPID_REACTION_FORCE:
        return p.weight_rapid_reaction_force
    if instrument == kinds.COLLECTIVE_DEFENCE:
        return p.weight_collective_defence
    return p.weight_consultation


@rule
def is_internal(kind):
    """Return True for a crisis between a state and its own population."""
    return kind == kinds.UNREST


@rule
def is_nonstate(kind):
    """Return True for a crisis caused by non-state actors."""
    return kind == kinds.INSURGENCY or kind == kinds.TERROR or kind == kinds.TRAFFICKING


@rule
def is_home_affair(kind):
    """Return True for internal violence or a seizure of power, whether or not foreign actors are involved."""
    return kind == kinds.UNREST or kind == kinds.INSURGENCY or kind == kinds.TERROR or is_caused_by_government(kind)


@rule
def is_troops(instrument):
    """Return True if a measure sends troops."""
    return kinds.PEACEKEEPERS <= instrument <= kinds.COLLECTIVE_DEFENCE


@rule
def is_war(kind):
    """Return True for an armed conflict between two states."""
    return kind == kinds.AGGRESSION or kind == kinds.BORDER_CLASH


@rule
def outside_fear(world, organisation, state):
    """Return the greatest threat that a state perceives from any non-member, from 0 to 1."""
    worst = 0.0
    for other in range(world.states.shape[0]):
        if world.pairs[state, other].threat > worst and other != state and not is_member(world, organisation, other):
            worst = world.pairs[state, other].threat
    return worst


@rule
def habit(setting, weight):
    """Baseline tendency to agree, which decreases as the motion demands more."""
    p = setting.parameters[0]
    return p.vote_habit - p.vote_habit_rung * weight


@rule
def solidarity(world, setting, voter, state, served):
    """Affinity for the state concerned, scaled by its benefit from the motion. The voter's own case has a fixed weight."""
    p = setting.parameters[0]
    if state < 0:
        return 0.0
    if state == voter:
        return p.vote_own_case * served
    return p.vote_solidarity * world.pairs[voter, state].affinity * served


@rule
def threatens_a_government(world, crisis):
    """Return True for unrest aimed at the government. Looting and communal violence set no precedent for other governments."""
    return crisis.theatre < 0 or world.theatres[crisis.theatre].aim != RAID


@rule
def shared_threat(world, setting, voter, crisis):
    """Fear of the same aggressor, of nearby armed groups, or of an uprising spreading.

    A voter that fears uprisings favours suppressing one, and opposes help that would side with it.
    """
    p = setting.parameters[0]
    if is_internal(crisis.kind) and threatens_a_government(world, crisis):
        fear = p.vote_contagion * (1.0 - world.states[voter].democracy) * crisis.intensity
        return -fear if crisis.against == 1 else fear
    if is_nonstate(crisis.kind) or is_internal(crisis.kind):
        if crisis.treaty_territory == 0:
            return 0.0  # the armed groups are far from all members
        near = 1.0 / (1.0 + setting.roads[voter, crisis.target].distance / p.distance_scale)
        return p.vote_shared_threat * near * (1.0 - world.states[voter].stability) * 2.0
    if crisis.aggressor < 0:
        return 0.0
    threat = world.pairs[voter, crisis.aggressor].threat
    if voter == crisis.stationed_by and crisis.kind == kinds.AGGRESSION:  # its own troops stand in the attacker's way
        threat += (1.0 - threat) * ratio(crisis.stationed, crisis.stationed + strength(world, crisis.aggressor))
    return p.vote_shared_threat * threat


@rule
def patrons_pull(world, setting, voter, leading, leaning):
    """The leading power's leaning (-1 to 1), scaled by the voter's dependence on it. Zero for the leading power itself."""
    if leading < 0 or leading == voter:
        return 0.0
    reward = world.pairs[voter, leading].pressure
    dependence = world.pairs[voter, leading].dependence
    return setting.parameters[0].vote_patrons_pull * leaning * clamp(dependence + max(0.0, reward), 0.0, 1.0)


@rule
def ties_to_aggressor(world, setting, voter, crisis, weight):
    """Friendship and trade with the aggressor. A fixed penalty applies if the voter is the aggressor."""
    p = setting.parameters[0]
    if crisis.aggressor < 0 or voter == crisis.target:
        return 0.0
    if crisis.aggressor == voter:
        return -p.vote_own_case
    pair = world.pairs[voter, crisis.aggressor]
    friendship = p.vote_ties_to_aggressor * max(0.0, pair.affinity)
    return -(friendship + p.vote_trade_with_aggressor * pair.dependence) * (p.vote_ties_unweighed + weight)


@rule
def named_in_text(world, setting, voter, named, shortfall, weight):
    """Friendship and trade with the state a statement names, scaled by its bluntness. Largest for that state itself."""
    if named < 0:
        return 0.0
    p = setting.parameters[0]
    plainness = clamp(1.0 - shortfall, 0.0, 1.0)
    if named == voter:
        return -p.vote_own_case * plainness
    pair = world.pairs[voter, named]
    friendship = p.vote_ties_to_aggressor * max(0.0, pair.affinity)
    return -(friendship + p.vote_trade_with_aggressor * pair.dependence) * (p.vote_ties_unweighed + weight) * plainness


@rule
def fear_of_named(world, setting, voter, named, shortfall):
    """Fear of the state that a statement names, which favours a blunter text."""
    if named < 0 or named == voter:
        return 0.0
    return setting.parameters[0].vote_shared_threat * world.pairs[voter, named].threat * clamp(1.0 - shortfall, 0.0, 1.0)


@rule
def sovereignty(world, setting, voter, leading, matter, subject, crisis_kind, external, weight):
    """Fear of a precedent: intervention in a purely domestic crisis, redrawn borders, or an unfriendly base on allied territory.

    Troops sent into one member could later be sent into any other, except a great power. Sanctions on a government outside a
    crisis could be turned on the voter next, unless it is a friend of the leading power.
    """
    p = setting.parameters[0]
    if (matter == kinds.SANCTIONS or matter == kinds.SUSPENDING) and crisis_kind == kinds.NO_CRISIS:
        if leading < 0 or voter == leading:
            return 0.0
        return -p.vote_next_in_line * max(0.0, A_FRIEND - world.pairs[voter, leading].affinity)
    if matter == kinds.RECOGNITION:
        return 0.0 if voter == subject else -p.vote_recognition_precedent * weight  # the requesting state accepts the precedent
    if matter == kinds.FOREIGN_BASE and subject >= 0:
        holder = world.bases[subject].holder
        if holder >= 0:
            return p.vote_rival_base * min(0.0, world.pairs[voter, holder].affinity)
    if matter == kinds.USE_OF_FORCE and is_internal(crisis_kind):
        if world.states[voter].great_power == 1:
            return 0.0
        return -p.vote_sovereignty * weight * (1.0 - external)
    if matter == kinds.AID and is_home_affair(crisis_kind):
        return -p.vote_meddling * weight * (1.0 - external)
    return 0.0


@rule
def cost(world, setting, voter, target, weight, burden):
    """Distance to the target, scaled by the troops and goods that the motion requires.

    With living history, a great power's distance counts only up to `great_power_reach`. Otherwise the weight, which was fitted on
    Eurasian distances, would keep the United States from defending any ally, and no attacker would be deterred by it.
    """
    if target < 0 or target == voter:
        return 0.0
    p = setting.parameters[0]
    distance = setting.roads[voter, target].distance
    if setting.history[0].mode != history.SCRIPTED and world.states[voter].great_power == 1:
        distance = min(distance, p.great_power_reach)
    return -p.vote_cost * weight * burden * distance / p.distance_scale


@rule
def price(setting, part, burden):
    """The voter's financial cost. There is no common fund, so it would pay `part` (0 to 1) of the bill."""
    return -setting.parameters[0].vote_price * part * burden


@rule
def idle(setting, crisis, leading, instrument, weight):
    """Penalty for troops to police the leading power, which has more than all contributors together."""
    is_idle = crisis.target == leading and is_troops(instrument) and not is_war(crisis.kind)
    return -setting.parameters[0].vote_idle * weight if is_idle else 0.0


@rule
def can_block(world, organisation, matter, voter):
    """Return True if this member's no blocks a motion: under consensus or unanimity, by veto, or as the sole decider."""
    procedure = world.procedures[organisation, matter]
    if procedure.rule == kinds.LEADING_POWER:
        return world.organisations[organisation].leading == voter
    named = procedure.veto == voter or (world.seats[organisation, voter].vetoes >> matter) & 1 == 1
    if noes_tolerated(world, organisation, matter) > 0:
        return named or world.organisations[organisation].leading == voter
    return procedure.rule <= kinds.UNANIMITY or named


@rule
def anticipation(world, setting, organisation, matter, voter, leaning):
    """Anticipation of the voting rule.

    A voter that cannot block a motion follows the leading power, since being outvoted has a cost and no benefit. Where an
    abstention would block it, a voter without objections votes yes.
    """
    if world.procedures[organisation, matter].rule == kinds.UNANIMITY:
        return setting.parameters[0].vote_plainly
    if can_block(world, organisation, matter, voter):
        return 0.0
    return setting.parameters[0].vote_anticipation * leaning


@rule
def resolve(setting, matter, voter, leading):
    """Return the multiplier on a voter's terms, normally 1.

    It is higher for the leading power on the use of force. No force exists without its troops, so it votes more decisively either
    way.
    """
    return 1.0 + setting.parameters[0].vote_resolve if matter == kinds.USE_OF_FORCE and voter == leading else 1.0


@rule
def overstretch(world, setting, voter, weight, burden):
    """Forces and attention tied down by the voter's own wars."""
    return -setting.parameters[0].vote_overstretch * world.states[voter].engaged * weight * burden


@rule
def home_opinion(world, setting, organisation, voter, weight):
    """Domestic public opinion of the organisation, which matters more as the motion demands more."""
    support = world.seats[organisation, voter].opinion
    return setting.parameters[0].vote_opinion * (support - 0.5) * (0.5 + weight)


@rule
def new_evidence(setting: SettingRows, crisis: CrisisRow) -> float:
    """Return what a lost town adds to the case of a second appeal in a war. A ruling sees it in the crisis's scale."""
    return setting.parameters[0].lost_town_evidence if crisis.second_appeal > 0 and is_war(crisis.kind) else 0.0


@rule
def legality(world, setting, crisis, instrument, weight):
    """Strength of the legal case: clear facts, treaty territory, an agreed border, and no provocation by the target.

    Troops for a member also need a case for which the charter allows troops. Where it allows them in a border war, the missing
    border is no objection, and the case is never weaker than the claim of an attack would have been.
    """
    p = setting.parameters[0]
    quality = 2.0 * (crisis.clarity + new_evidence(setting, crisis)) - 1.0
    if crisis.treaty_territory == 0:
        quality -= p.legality_off_territory
    is_unsettled = crisis.delimited == 0 and crisis.ruling != law.UPHELD
    is_covered = is_unsettled and is_war(crisis.kind) and crisis.owed == 1 and is_troops(instrument)
    is_disputed = is_unsettled and not is_covered
    if is_disputed:
        quality -= p.legality_undelimited
    if crisis.self_inflicted == 1:
        quality -= p.legality_self_inflicted
    is_weak = crisis.treaty_territory == 0 or is_disputed or crisis.self_inflicted == 1
    is_promised = crisis.owed == 1 or not is_member(world, crisis.organisation, crisis.target)
    if is_troops(instrument) and not is_promised and not is_weak:
        quality -= p.legality_uncovered
    strength_of_case = p.vote_legality * clamp(quality, -1.0, 1.0) * (p.vote_legality_unweighed + weight)
    return max(strength_of_case, merits(world, setting, crisis)) if is_covered else strength_of_case


@rule
def merits(world: WorldRows, setting: SettingRows, crisis: CrisisRow) -> float:
    """Legality in a ruling: how far the facts bear out the graver case.

    Scale tells an armed attack from a border incident, and the evidence of a foreign hand tells meddling from a revolt.
    """
    p = setting.parameters[0]
    margin = crisis.peak - p.ruling_scale
    if not is_war(crisis.kind):
        margin = crisis.external - world.charters[crisis.organisation].evidence
    quality = 2.0 * margin - (p.legality_self_inflicted if crisis.self_inflicted == 1 else 0.0)
    return p.vote_legality * clamp(quality, -1.0, 1.0) * (p.vote_legality_unweighed + 1.0)


@rule
def commitment(world: WorldRows, setting: SettingRows, organisation: int, voter: int, crisis: CrisisRow) -> float:
    """The cost of refusing help after voting in public that it is owed. This is why members weigh a ruling like the troops.

    A public no binds as a public yes does, and members that abstained are free. An attacker counts all as committed.
    """
    if crisis.ruling != law.UPHELD or crisis.organisation != organisation:
        return 0.0
    if crisis.serial != IMAGINED and world.seats[organisation, voter].upheld == -crisis.serial:
        return -setting.parameters[0].ruling_commitment
    is_committed = crisis.serial == IMAGINED or world.seats[organisation, voter].upheld == crisis.serial
    return setting.parameters[0].ruling_commitment if is_committed else 0.0


@rule
def is_attack_on_member(world: WorldRows, organisation: int, crisis: CrisisRow) -> bool:
    """Return True if an outside state attacks a member on treaty territory, where an alliance's own habits apply."""
    is_from_outside = is_war(crisis.kind) and crisis.aggressor >= 0 and not is_member(world, organisation, crisis.aggressor)
    return is_from_outside and crisis.treaty_territory == 1 and is_member(world, organisation, crisis.target)


@rule
def credibility(world, setting, organisation, voter, crisis):
    """Fear of being abandoned in turn, which grows with the intensity of the crisis and the voter's need for allies.

    It is scaled by the alliance's credibility and by the voter's fear of an outside power. It applies in full to the leading
    power, whose reputation is at stake.
    """
    p = setting.parameters[0]
    own_need = 1.0
    if voter != world.organisations[organisation].leading:
        own_need = p.abandonment_floor + (1.0 - p.abandonment_floor) * outside_fear(world, organisation, voter)
    return p.vote_credibility * world.organisations[organisation].credibility * crisis.intensity * own_need


@rule
def reciprocity(world, setting, organisation, voter, state, served, lobbied):
    """Debts to and grievances against the state concerned, grievance against the organisation, and lobbying on this vote."""
    p = setting.parameters[0]
    total = p.vote_lobbying * lobbied
    if state >= 0 and state != voter:
        pair = world.pairs[voter, state]
        total += (p.vote_reciprocity * pair.debt - p.vote_grievance * pair.grievance) * served
        total -= p.vote_disaffection * world.seats[organisation, voter].grievance
    return total
