"""Pass what an ending state has to its heir, or end it: memberships, offices, bases, units, disputes, land and clients."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.bases import set_base
from sim.rules.world.chronicle import log_event
from sim.rules.world.disputes import dispute_between
from sim.rules.world.memberships import awaits_a_date, review_leader, set_status
from sim.rules.world.pools import close_decision
from sim.rules.world.queries import belongs, is_member
from sim.rules.world.row_types import WorldRows

EVERY_MATTER = (1 << len(kinds.MATTERS)) - 1
"""The value of `seats.vetoes` for a veto on all matters."""


@rule
def pass_memberships(world: WorldRows, state: int, heir: int) -> None:
    """End a state's memberships and offices. `heir`, unless -1, takes the seats that it lacks and may hold."""
    is_free = heir >= 0 and may_enter_alliances(world, state, heir)
    for organisation in range(world.organisations.shape[0]):
        seat = world.seats[organisation, state]
        is_allowed = is_free or (heir >= 0 and world.organisations[organisation].kind != kinds.ALLIANCE)
        if is_allowed and belongs(world, organisation, state) and not belongs(world, organisation, heir):
            if not is_unwelcome(world, organisation, heir):
                take_seat(world, organisation, state, heir)
        successor = heir if heir >= 0 and belongs(world, organisation, heir) else -1
        if successor >= 0 and belongs(world, organisation, state):
            inherited = world.seats[organisation, successor]
            inherited.dues_share = min(1.0, inherited.dues_share + seat.dues_share)
            is_permanent = world.organisations[organisation].kind == kinds.ARBITER and world.states[state].great_power == 1
            inherited.vetoes |= EVERY_MATTER if is_permanent else seat.vetoes
        world.now[0].seats_awaited -= awaits_a_date(seat.status)
        seat.status, seat.since, seat.leaves_on = kinds.ENDED, world.now[0].day, NEVER
        seat.dues_share, seat.vetoes, seat.sits_in = 0.0, 0, 0
        pass_offices(world, organisation, state, successor)


@rule
def is_unwelcome(world: WorldRows, organisation: int, heir: int) -> bool:
    """Return True for an heir that has a dispute with most members of an organisation, other than an arbiter."""
    members, opponents = 0, 0
    for member in range(world.states.shape[0]):
        if is_member(world, organisation, member):
            members += 1
            opponents += dispute_between(world, heir, member) >= 0
    return 2 * opponents > members and world.organisations[organisation].kind != kinds.ARBITER


@rule
def may_enter_alliances(world: WorldRows, state: int, heir: int) -> bool:
    """Return False for an heir that is neutral or has an alliance of its own, as West Germany had in 1990."""
    for organisation in range(world.organisations.shape[0]):
        is_its_own = belongs(world, organisation, heir) and not belongs(world, organisation, state)
        if is_its_own and world.organisations[organisation].kind == kinds.ALLIANCE:
            return False
    return world.states[heir].neutral == 0


@rule
def take_seat(world: WorldRows, organisation: int, state: int, heir: int) -> None:
    """Let an heir continue a membership with its rights and debts, and with its open votes and renewal."""
    old, new = world.seats[organisation, state], world.seats[organisation, heir]
    set_status(world, organisation, heir, old.status, kinds.E_SEAT_INHERITED)
    new.joined, new.leaves_on, new.weight, new.sits_in = world.now[0].day, old.leaves_on, old.weight, old.sits_in
    new.pays, new.arrears, new.vote_lost = old.pays, old.arrears, old.vote_lost
    new.signed_force, new.case_by_case, new.dues_share = old.signed_force, old.case_by_case, 0.0
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.organisation == organisation:
            if decision.state == state and (decision.kind == kinds.VOTE or decision.kind == kinds.RENEW):
                decision.state, decision.option, decision.chosen_by = heir, -1, kinds.BY_NOBODY
            elif decision.state == heir and (decision.kind == kinds.CHANGE_MEMBERSHIP or decision.kind == kinds.SIGN_TREATY):
                close_decision(world, question)  # it no longer has to apply or sign


@rule
def next_member(world: WorldRows, organisation: int, after: int) -> int:
    """Return the next full member after a state in the order of rotation, or -1."""
    count = world.states.shape[0]
    for step in range(1, count):
        if world.seats[organisation, (after + step) % count].status == kinds.MEMBER:
            return (after + step) % count
    return -1


@rule
def pass_offices(world: WorldRows, organisation: int, state: int, successor: int) -> None:
    """Give the lead and the vetoes to `successor` (-1 for none), and the offices to it or else to the next member in turn."""
    group = world.organisations[organisation]
    group.leading = successor if group.leading == state else group.leading
    group.absent_leader = successor if group.absent_leader == state else group.absent_leader
    review_leader(world, organisation)
    for matter in range(world.procedures.shape[1]):
        if world.procedures[organisation, matter].veto == state:
            world.procedures[organisation, matter].veto = successor
    is_seated = successor >= 0 and world.seats[organisation, successor].status == kinds.MEMBER
    holder = successor if is_seated else next_member(world, organisation, state)
    if group.chair == state:
        group.chair = holder
        if holder >= 0:
            months = world.charters[organisation].chair_months
            log_event(world, kinds.E_CHAIR, who=holder, organisation=organisation, detail=group.rotation, value=months)
    if group.secretary == state:
        group.secretary = holder
        if holder >= 0:
            years = world.charters[organisation].secretary_years
            log_event(world, kinds.E_SECRETARY, who=holder, organisation=organisation, value=years)


@rule
def pass_bases(world: WorldRows, state: int, heir: int) -> None:
    """Pass the bases that a state hosts or holds to its heir. Close them if it has none, or if they would not be foreign."""
    for base in range(world.bases.shape[0]):
        record = world.bases[base]
        if record.host == state or record.holder == state:
            if heir < 0 or record.host == heir or record.holder == heir:
                close_for_good(world, base, heir < 0)
            elif record.host == state:
                record.host = heir
            else:
                record.holder = heir


@rule
def close_for_good(world: WorldRows, base: int, is_news: bool) -> None:
    """Close a base, and cancel its dates and any request for it. It is no news if it merely ceases to be foreign."""
    record = world.bases[base]
    if record.status == kinds.BASE_OPEN and is_news:
        set_base(world, base, kinds.BASE_CLOSED)
    record.status, record.since, record.until = kinds.BASE_CLOSED, NEVER, NEVER
    for question in range(world.now[0].decisions_used):
        decision = world.decisions[question]
        if decision.serial > 0 and decision.kind == kinds.CONSENT and decision.organisation < 0 and decision.subject == base:
            close_decision(world, question)


@rule
def pass_units(world: WorldRows, state: int, heir: int) -> None:
    """Pass a state's units to its heir if that is a member of their organisation, and otherwise disband them."""
    for index in range(world.units.shape[0]):
        unit = world.units[index]
        unit.home = heir if unit.home == state else unit.home
        if unit.owner == state and heir >= 0 and is_member(world, unit.organisation, heir):
            unit.owner = heir
        elif unit.owner == state:
            unit.until = min(unit.until, world.now[0].day - 1)


@rule
def pass_claims(world: WorldRows, state: int, heir: int) -> None:
    """Pass a state's disputes, transferred land and armed groups to its heir (-1 for none)."""
    for dispute in range(world.disputes.shape[0]):
        record = world.disputes[dispute]
        if record.first == state or record.second == state:
            if heir < 0 or record.first == heir or record.second == heir:
                record.until = min(record.until, world.now[0].day - 1)
            elif record.first == state:
                record.first = heir
            else:
                record.second = heir
    for index in range(world.pieces.shape[0]):
        piece = world.pieces[index]
        piece.owner = heir if piece.owner == state else piece.owner
        piece.control = heir if piece.control == state else piece.control
    for actor in range(world.actors.shape[0]):
        group = world.actors[actor]
        group.sponsor = heir if group.sponsor == state else group.sponsor
        group.refuge = heir if group.refuge == state else group.refuge


@rule
def end_relations(world: WorldRows, state: int) -> None:
    """Clear the pressure, fear, grievances and debts between a state and all others."""
    for other in range(world.states.shape[0]):
        there, back = world.pairs[state, other], world.pairs[other, state]
        there.pressure, there.threat, there.grievance, there.debt = 0.0, 0.0, 0.0, 0.0
        back.pressure, back.threat, back.grievance, back.debt = 0.0, 0.0, 0.0, 0.0
