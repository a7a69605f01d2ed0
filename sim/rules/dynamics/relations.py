"""Relations between states: decay of grievances and debts, threat perception, outside patrons and alliance cohesion."""

from sim.rules.compiler import rule
from sim.rules.dynamics.decay import MONTH
from sim.rules.dynamics.economy import carry_pressure
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import clamp, ratio, share
from sim.rules.world.memberships import move_affinity
from sim.rules.world.military.means import share_lacking
from sim.rules.world.queries import is_member, strength


@rule
def fade(world, setting):
    """Decay bilateral grievances, debts and pressure, and apply the effects of the pressure that remains."""
    retention = world.retention[0]
    world.now[0].pressed = 0
    for entry in range(world.now[0].pairs_fading):
        first, second = world.fading[entry].first, world.fading[entry].second
        pair = world.pairs[first, second]
        pair.grievance *= retention.pair_grievance
        pair.debt *= retention.debt
        pair.deed_worth *= retention.debt
        if pair.pressure != 0.0:
            carry_pressure(world, setting, first, second)
            pair.pressure *= retention.pressure
            if abs(pair.pressure) < setting.parameters[0].pressure_floor:
                pair.pressure = 0.0
            elif pair.pressure < 0.0:
                world.now[0].pressed = 1


@rule
def fear_each_other(world, setting, first, second, own):
    """Set two states' fear of each other, from 0 to 1: hostility times proximity times the other's share of their strength.

    It is 0 between friends. Neighbours have full proximity. `own` is the strength of `first`.
    """
    p = setting.parameters[0]
    there, back = world.pairs[first, second], world.pairs[second, first]
    road, other = setting.roads[first, second], strength(world, second)
    near, far = (1.0, 1.0) if road.neighbours == 1 else (p.fear_distance, p.fear_distance + road.distance)
    # One division and no branch, as this is among the commonest steps of a run.
    per_soldier = ratio(max(0.0, p.hostile_below - there.affinity) * near, (1.0 + p.hostile_below) * far * (own + other))
    there.threat, back.threat = min(1.0, per_soldier * other), min(1.0, per_soldier * own)  # rounding can pass 1


@rule
def fear(world, setting):
    """Recompute every state's fear of every other from strength and hostility, open disputes and ongoing attacks."""
    p = setting.parameters[0]
    for first in range(world.states.shape[0]):
        own = strength(world, first)
        for second in range(first):
            fear_each_other(world, setting, first, second, own)
    today = world.now[0].day
    for dispute in range(world.disputes.shape[0]):
        row = world.disputes[dispute]
        if row.first < 0:
            break
        if row.since <= today <= row.until:
            add_threat(world, row.first, row.second, p.fear_of_dispute * row.tension)
            add_threat(world, row.second, row.first, p.fear_of_dispute * row.tension)
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.stage == kinds.CRISIS_OPEN and record.aggressor >= 0:
            add_threat(world, record.target, record.aggressor, p.fear_of_attack * record.intensity)


@rule
def add_threat(world, first, second, amount):
    """Add to the first state's fear of the second, clamped to 0..1."""
    pair = world.pairs[first, second]
    pair.threat = share(pair.threat + amount)


@rule
def patron_of(world, organisation, state):
    """Return (patron, pull) for the non-member that attracts a state most; the patron is -1 if there is none.

    Pull, from 0 to 1, is affinity times weight. Weight compares the patron's GDP with the leading power's and is 0.5 for an
    equal.
    """
    leading = world.organisations[organisation].leading
    yardstick = world.states[leading].gdp if leading >= 0 else world.states[state].gdp
    patron, pull = -1, 0.0
    for other in range(world.states.shape[0]):
        affinity = world.pairs[state, other].affinity
        if is_member(world, organisation, other) or affinity <= pull or other == state:  # a weight is at most 1
            continue
        if world.states[other].present == 1:
            attraction = affinity * ratio(world.states[other].gdp, world.states[other].gdp + yardstick)
            patron, pull = other if attraction > pull else patron, max(pull, attraction)
    return patron, pull


@rule
def update_outside_patrons(world, setting, years):
    """Update each state's pull towards an outside patron. Members at odds with the leading power move closer to theirs."""
    focus = world.now[0].focus
    leading = world.organisations[focus].leading
    part = setting.parameters[0].balancing_rate * years
    for state in range(world.states.shape[0]):
        if world.states[state].present == 0:
            continue
        patron, pull = patron_of(world, focus, state)
        world.states[state].outside_patron = pull
        if patron >= 0 and leading >= 0 and state != leading and is_member(world, focus, state):
            pair = world.pairs[state, leading]
            strain = share(pair.grievance + max(0.0, -pair.pressure) + share_lacking(world, leading))
            move_affinity(world, state, patron, part * strain * (1.0 - world.pairs[state, patron].affinity))


@rule
def cohesion_of_members(world, setting, organisation):
    """Return the cohesion implied by members' affinities, boycotts and grievances, from 0 to 1; 0 with fewer than two."""
    p = setting.parameters[0]
    ties, pairs, absence, grievance, members = 0.0, 0.0, 0.0, 0.0, 0.0
    for first in range(world.states.shape[0]):
        if is_member(world, organisation, first):
            seat = world.seats[organisation, first]
            of_first = 0.0  # a sum of its own, which need not wait for the others
            for second in range(first):
                if is_member(world, organisation, second):
                    of_first += world.pairs[first, second].affinity
            ties, pairs, members = ties + 0.5 * (members + of_first), pairs + members, members + 1.0
            absence += seat.boycott
            grievance += seat.grievance
    lost = p.cohesion_boycott * ratio(absence, members) + p.cohesion_grievance * ratio(grievance, members)
    return share(ratio(ties, pairs) - lost)


@rule
def update_cohesion(world, setting):
    """Move cohesion and credibility towards their resting levels, and decay interoperability.

    Resting credibility depends on cohesion, interoperability and joint air defence, and falls as the leading power's forces are
    tied down or lost. One that has left counts as wholly tied down.
    """
    p = setting.parameters[0]
    group = world.organisations[world.now[0].focus]
    if group.present == 0:
        return
    group.interoperability *= world.retention[0].skill
    group.cohesion += p.cohesion_pull * MONTH * (cohesion_of_members(world, setting, world.now[0].focus) - group.cohesion)
    worth = p.credibility_base + p.credibility_of_cohesion * group.cohesion
    worth += p.credibility_of_command * group.interoperability + p.credibility_of_air_defence * group.air_defence
    if group.leading >= 0:
        worth *= 1.0 - p.credibility_overstretch * share_lacking(world, group.leading)
    elif group.absent_leader >= 0:
        worth *= 1.0 - p.credibility_overstretch
    group.credibility = clamp(group.credibility + p.credibility_pull * MONTH * (worth - group.credibility), 0.0, 1.0)
