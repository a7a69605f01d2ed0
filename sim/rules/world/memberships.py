"""Update memberships, opinion and relations. All status changes go through here, so that each is logged and dated."""

from sim.rules.compiler import rule
from sim.rules.vocab import history, kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.chronicle import log_event
from sim.rules.world.forces import leave_forces
from sim.rules.world.queries import in_force, is_member
from sim.rules.world.row_types import WorldRows
from sim.rules.world.tables.quantities import LEAST_SUPPORT, MOST_SUPPORT
from sim.rules.world.yearly_counters import this_year


@rule
def awaits_a_date(status):
    """Return 1 for a status that changes on its own date (ratification or the end of a notice), else 0."""
    return 1 if status == kinds.SIGNATORY or status == kinds.LEAVING else 0


@rule
def count_awaited(world):
    """Count the memberships awaiting a date at the start of a run. `set_status` maintains the count afterwards."""
    awaited = 0
    for organisation in range(world.organisations.shape[0]):
        for state in range(world.states.shape[0]):
            awaited += awaits_a_date(world.seats[organisation, state].status)
    world.now[0].seats_awaited = awaited


@rule
def review_leader(world: WorldRows, organisation: int) -> None:
    """Leave an organisation without a leading power while that state is outside it, and restore it when it returns.

    A signatory is on its way in. The lead of a state that has ceased to exist passes with its estate.
    """
    group = world.organisations[organisation]
    leader = group.leading if group.leading >= 0 else group.absent_leader
    if leader >= 0 and world.seats[organisation, leader].status != kinds.ENDED:
        is_in = is_member(world, organisation, leader) or world.seats[organisation, leader].status == kinds.SIGNATORY
        is_absent = not is_in and in_force(world, organisation)
        group.leading, group.absent_leader = (-1, leader) if is_absent else (leader, -1)


@rule
def set_status(world, organisation, state, status, event):
    """Change a membership status as of today and log it as `event` (`kinds.EVENT_KINDS`)."""
    seat = world.seats[organisation, state]
    before = seat.status
    if before == status or before == kinds.ENDED:
        return
    was_member, seat.status = is_member(world, organisation, state), status
    if was_member and not is_member(world, organisation, state) and status != kinds.ENDED and organisation == world.now[0].focus:
        world.years[this_year(world)].members_lost += 1
    seat.since = world.now[0].day
    world.now[0].seats_awaited += awaits_a_date(status) - awaits_a_date(before)
    if status == kinds.MEMBER and before != kinds.FROZEN and before != kinds.LEAVING:
        seat.joined = world.now[0].day
        seat.pays = 1
        seat.arrears = 0.0
        seat.vote_lost = 0
        seat.breaches = 0
    if status == kinds.LEFT or status == kinds.EXPELLED:
        seat.attachment = 0.0
    if status != kinds.LEAVING:
        seat.leaves_on = NEVER
    review_leader(world, organisation)
    log_event(world, event, who=state, organisation=organisation, subject=before, detail=status, value=seat.opinion)
    if was_member and not is_member(world, organisation, state) and status != kinds.ENDED:
        leave_forces(world, organisation, state)


@rule
def raise_grievance(world, organisation, state, amount):
    """Add `amount`, which may be negative, to a member's grievance against an organisation, clamped to 0..1.

    A loyalist government takes less offence.
    """
    if amount > 0.0 and organisation == world.now[0].focus:
        amount *= 1.0 - history.FORGIVEN * max(0.0, history.LOYALTY[world.governments[state].character])
    seat = world.seats[organisation, state]
    seat.grievance = min(1.0, max(0.0, seat.grievance + amount))


@rule
def move_opinion(world, organisation, state, amount):
    """Add `amount` to domestic support for an organisation, clamped to the range in the register."""
    seat = world.seats[organisation, state]
    seat.opinion = min(MOST_SUPPORT, max(LEAST_SUPPORT, seat.opinion + amount))


@rule
def move_affinity(world, first, second, amount):
    """Add `amount` to the affinity of a pair in both directions, clamped to -1..1."""
    value = min(1.0, max(-1.0, world.pairs[first, second].affinity + amount))
    world.pairs[first, second].affinity = value
    world.pairs[second, first].affinity = value


@rule
def fades(world, first, second):
    """Return True if a pair has a grievance, debt or pressure left to decay."""
    pair = world.pairs[first, second]
    return pair.grievance != 0.0 or pair.debt != 0.0 or pair.pressure != 0.0


@rule
def is_behind(entry, first, second):
    """Return True if `entry` sorts after the pair (`first`, `second`)."""
    return entry.first > first or (entry.first == first and entry.second > second)


@rule
def register_for_decay(world, first, second):
    """Add a pair to the sorted list for monthly decay. Call this after writing its grievance, debt or pressure."""
    now = world.now[0]
    if world.pairs[first, second].pressure < 0.0:
        now.pressed = 1
    entry, end = 0, now.pairs_fading
    while entry < end:
        middle = (entry + end) // 2
        entry, end = (entry, middle) if is_behind(world.fading[middle], first, second) else (middle + 1, end)
    is_listed = entry > 0 and world.fading[entry - 1].first == first and world.fading[entry - 1].second == second
    if is_listed or not fades(world, first, second):
        return
    for later in range(now.pairs_fading, entry, -1):
        world.fading[later].first, world.fading[later].second = world.fading[later - 1].first, world.fading[later - 1].second
    world.fading[entry].first, world.fading[entry].second = first, second
    now.pairs_fading += 1


@rule
def build_decay_list(world):
    """Build the list of decaying pairs at the start of a run."""
    world.now[0].pairs_fading = 0
    for first in range(world.states.shape[0]):
        for second in range(world.states.shape[0]):
            if fades(world, first, second):
                register_for_decay(world, first, second)


@rule
def move_credibility(world, organisation, amount):
    """Add `amount` to an organisation's credibility, clamped to 0..1."""
    group = world.organisations[organisation]
    group.credibility = min(1.0, max(0.0, group.credibility + amount))
