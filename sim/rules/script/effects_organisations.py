"""Effects on an organisation: its law, existence, forces, exercises and sessions."""

from sim.rules.charter.appeals import appeal_by_motion, are_troops_moved, offer
from sim.rules.charter.powers import claim_needed
from sim.rules.charter.treaty_11_term_and_renewal import is_asked
from sim.rules.compiler import rule
from sim.rules.script.clauses import table_scripted_clause
from sim.rules.script.interpreter import open_crisis_of
from sim.rules.script.occasions import occasion_of
from sim.rules.script.opcodes import (
    AMEND,
    CREATE,
    ENTER_INTO_FORCE,
    EXERCISE,
    FORCE,
    OFFICE,
    PROPOSE,
    PROPOSE_AMENDMENT,
    RENEWAL,
    VACANCY,
    YES_OR_NO,
)
from sim.rules.vocab import kinds, law
from sim.rules.vocab.arithmetic import logistic, share
from sim.rules.vocab.calendar import NEVER, add_months, add_years
from sim.rules.world.chronicle import log_event, schedule_wakeup
from sim.rules.world.law import FIRST_DECLARED, amend, value_of_clause
from sim.rules.world.pools import open_decision, open_proposal
from sim.rules.world.queries import in_force, is_boycotting, is_member, member_count
from sim.rules.world.rng import L_ATTENDANCE, random_uniform
from sim.rules.world.row_types import InstructionRow, WorldRows

SECRETARY = 1
"""The office of the secretary general; 0 is the chair."""


@rule
def change_organisation(world, setting, line, event, amount):
    """Dispatch an effect on an organisation. All effects except `create` require it to exist."""
    step = setting.instructions[line]
    organisation = step.a
    group = world.organisations[organisation]
    today = world.now[0].day
    if step.op == CREATE:
        if group.present == 0:
            group.present = 1
            log_event(world, kinds.E_CREATED, organisation=organisation, subject=event)
    elif group.present == 0:
        return
    elif step.op == ENTER_INTO_FORCE:
        if group.in_force > today:
            group.in_force = today
            log_event(world, kinds.E_IN_FORCE, organisation=organisation, subject=event)
    elif step.op == AMEND:
        amend(world, organisation, step.b, step.x)
    elif step.op == FORCE:
        create_force(world, organisation, step.b)
    elif step.op == OFFICE:
        fill_office(world, organisation, step.b, step.c)
    elif step.op == PROPOSE:
        propose(world, setting, line, event)
    elif in_force(world, organisation):
        apply_in_force_effect(world, setting, line, event, amount)


@rule
def apply_in_force_effect(world, setting, line, event, amount):
    """Apply an effect that requires a treaty in force: renewal, amendment motion, exercise, vacancy or session."""
    step = setting.instructions[line]
    organisation = step.a
    if step.op == RENEWAL:
        ask_for_renewal(world, organisation)
    elif step.op == PROPOSE_AMENDMENT:
        propose_amendment(world, setting, line, event)
    elif step.op == EXERCISE:
        hold_exercise(world, setting, step, event, amount)
    elif step.op == VACANCY:
        leave_vacant(world, setting, organisation, step.b)
    else:
        tomorrow = world.now[0].day + 1
        world.organisations[organisation].next_session = tomorrow
        schedule_wakeup(world, tomorrow)


@rule
def leave_vacant(world, setting, organisation, office):
    """Apply `vacancy`: the chair rotates tomorrow, or the chairing state supplies a new secretary general.

    An early vacancy costs some cohesion. Without a chair, no successor is appointed yet.
    """
    group, today = world.organisations[organisation], world.now[0].day
    group.cohesion = share(group.cohesion - setting.parameters[0].vacancy_cohesion)
    if office == SECRETARY and group.chair >= 0:
        group.secretary = group.chair
        group.secretary_until = NEVER  # the charter fixes the new term
        log_event(world, kinds.E_SECRETARY, who=group.chair, organisation=organisation)
    elif office != SECRETARY:
        group.chair_until = today + 1
    schedule_wakeup(world, today + 1)


@rule
def create_force(world, organisation, instrument):
    """Apply `force`: create peacekeepers or a rapid reaction force, which activates that rung of the ladder."""
    group = world.organisations[organisation]
    if instrument == kinds.PEACEKEEPERS:
        group.peacekeepers_created = 1
    else:
        group.force_created = 1
    log_event(world, kinds.E_FORCE_CREATED, organisation=organisation, detail=instrument)


@rule
def ask_for_renewal(world, organisation):
    """Apply `renewal`: ask every member by tomorrow whether it stays, unless already asked. The current term continues."""
    if is_asked(world, organisation):
        return
    tomorrow = world.now[0].day + 1
    for state in range(world.states.shape[0]):
        if is_member(world, organisation, state):
            open_decision(
                world, state, kind=kinds.RENEW, subject=tomorrow, organisation=organisation, deadline=tomorrow, legal=YES_OR_NO
            )


@rule
def propose_amendment(world, setting, line, event):
    """Apply `propose_amendment` or `propose_clause`: a member tables new values for clauses, as one motion.

    The motion leaves out what is already law, unless all of it is.
    """
    step = setting.instructions[line]
    organisation, proposer, last = step.a, step.c, line + int(step.y)
    occasion = occasion_of(world, setting, event, step.b, proposer)
    if step.b >= FIRST_DECLARED:
        table_scripted_clause(world, setting, step.b - FIRST_DECLARED, int(step.x), proposer, occasion=occasion)
        return
    if not is_member(world, organisation, proposer):
        return
    first = line
    while first <= last and is_law(world, organisation, setting.instructions[first]):
        first += 1
    head, none = setting.instructions[first if first <= last else line], kinds.NO_INSTRUMENT
    motion = open_proposal(
        world, organisation, matter=kinds.AMENDMENT, instrument=none, sought=none, crisis=0, target=-1, proposer=proposer,
        subject=head.b, value=head.x, deadline=world.now[0].day + max(1, int(world.charters[organisation].days)),
        occasion=occasion, attempt=0,
    )  # fmt: skip
    for further in range(first + 1, last + 1 if motion >= 0 else 0):
        if not is_law(world, organisation, setting.instructions[further]):
            rider = world.riders[motion, world.proposals[motion].riders]
            rider.clause, rider.value = setting.instructions[further].b, setting.instructions[further].x
            world.proposals[motion].riders += 1


@rule
def is_law(world: WorldRows, organisation: int, change: InstructionRow) -> bool:
    """Return True if a clause already has the value that a row of an amendment gives it."""
    return value_of_clause(world, organisation, change.b) == change.x


@rule
def hold_exercise(world, setting, step, event, amount):
    """Apply `exercise`: hold an exercise if the host is willing and has not recently fought a member.

    Attendance raises interoperability, and absences are logged. The leading power plans and pays for it, and always attends.
    """
    p = setting.parameters[0]
    organisation, host = step.a, step.b
    occasion = occasion_of(world, setting, event, 0, host)
    is_willing = takes_part(world, setting, organisation, state=host, host=host, occasion=occasion, habit=p.exercise_host_habit)
    if not is_willing or has_fought_member(world, setting, organisation, host):
        log_event(world, kinds.E_EXERCISE_CANCELLED, who=host, organisation=organisation, subject=event, value=amount)
        return
    attending = 1
    for state in range(world.states.shape[0]):
        if state != host and is_member(world, organisation, state):
            if takes_part(world, setting, organisation, state, host, occasion=occasion, habit=p.exercise_habit):
                attending += 1
            else:
                log_event(world, kinds.E_EXERCISE_BOYCOTTED, who=state, whom=host, organisation=organisation, subject=event)
    log_event(world, kinds.E_EXERCISE, who=host, organisation=organisation, subject=event, detail=attending, value=amount)
    group = world.organisations[organisation]
    members = max(1, member_count(world, organisation))
    group.interoperability = share(group.interoperability + p.exercise_gain * attending / members)


@rule
def has_fought_member(world, setting, organisation, host):
    """Return True if a conflict between the host and another member began recently. Ended crises are found via their events."""
    since = world.now[0].day - int(setting.parameters[0].exercise_truce)
    for crisis in range(world.now[0].crises_used):
        record = world.crises[crisis]
        if record.serial > 0 and record.opened >= since:
            if is_fight_of(world, organisation, host, record.kind, record.target, aggressor=record.aggressor):
                return True
    for number in range(world.events.shape[0]):
        event = world.events[number]
        if event.last_day >= since and event.fired > 0 and setting.script[number].is_crisis == 1:
            opening = setting.instructions[setting.script[number].effects]
            if is_fight_of(world, organisation, host, kind=opening.a, target=opening.b, aggressor=opening.c):
                return True
    return False


@rule
def is_fight_of(world, organisation, host, kind, target, aggressor):
    """Return True for an armed conflict between the host and another member."""
    if aggressor < 0 or not (kind == kinds.AGGRESSION or kind == kinds.BORDER_CLASH):
        return False
    other = aggressor if target == host else target
    return (target == host or aggressor == host) and is_member(world, organisation, other)


@rule
def takes_part(world, setting, organisation, state, host, occasion, habit):
    """Return whether a state attends an exercise, by a logit of habit, affinity, distance, grievance and boycott.

    A state that is aggrieved enough to force refusals onto the record hosts none.
    A player-controlled state attends unless the player has ordered a boycott or a freeze.
    """
    if world.states[state].occupied == 1:
        return False
    if world.states[state].played == 1:
        return world.states[state].present == 1 and not is_boycotting(world, organisation, state)
    p = setting.parameters[0]
    seat = world.seats[organisation, state]
    if state == world.organisations[organisation].leading and seat.status == kinds.MEMBER:
        return True
    if state == host and seat.grievance >= p.record_grievance:
        return False
    utility = habit - p.exercise_grievance * seat.grievance
    if host != state:
        utility += p.exercise_affinity * world.pairs[state, host].affinity
        utility -= p.exercise_distance * setting.roads[state, host].distance / p.distance_scale
    if seat.boycott_until > world.now[0].day:
        utility -= p.exercise_boycott * seat.boycott
    u = random_uniform(
        world.now[0].seed, L_ATTENDANCE, occasion, world.states[state].number, world.organisations[organisation].number
    )
    return seat.status != kinds.FROZEN and world.states[state].present == 1 and u < logistic(utility)


@rule
def fill_office(world, organisation, office, state):
    """Apply `office`: give the chair or the post of secretary general to a state for a full term. An incumbent stays."""
    group = world.organisations[organisation]
    if office == SECRETARY:
        group.secretary_until = add_years(world.now[0].day, max(1, int(world.charters[organisation].secretary_years)))
        if group.secretary == state:
            return
        group.secretary = state
        log_event(
            world, kinds.E_SECRETARY, who=state, organisation=organisation, value=world.charters[organisation].secretary_years
        )
    else:
        group.chair_until = add_months(world.now[0].day, max(1, int(world.charters[organisation].chair_months)))
        if group.chair == state:
            return
        group.chair = state
        group.rotation += 1
        log_event(
            world,
            kinds.E_CHAIR,
            who=state,
            organisation=organisation,
            detail=group.rotation,
            value=world.charters[organisation].chair_months,
        )


@rule
def why_not_taken_up(world, organisation, proposer, crisis):
    """Return the reason a council cannot consider a member's motion, or `NO_REASON`. `crisis` is an index or -1."""
    if not in_force(world, organisation):
        return kinds.NOT_IN_FORCE
    if not is_member(world, organisation, proposer):
        return kinds.NOT_A_MEMBER
    if crisis >= 0 and world.crises[crisis].organisation >= 0 and world.crises[crisis].organisation != organisation:
        return kinds.HEARD_ELSEWHERE
    return kinds.NO_REASON


@rule
def propose(world, setting, line, event):
    """Apply `propose`: a member tables a motion written by the author, such as the text of a statement.

    A motion on a crisis requires an open crisis of its event that no other organisation is handling; otherwise it is dropped, and
    a competing organisation is logged. Its target is that of the crisis unless the author names another. The target's own motion
    for help counts as its appeal. Troops that are already before the council are not moved again, and troops that need a ruling
    wait for one.
    """
    step, more = setting.instructions[line], setting.instructions[line + 1]
    organisation, about = step.a, more.a
    crisis = open_crisis_of(world, more.c, 0) if more.c >= 0 else -1
    reason = why_not_taken_up(world, organisation, step.c, crisis)
    if reason == kinds.HEARD_ELSEWHERE:
        record = world.crises[crisis]
        log_event(
            world,
            kinds.E_INADMISSIBLE,
            who=record.target,
            whom=record.aggressor,
            organisation=organisation,
            crisis=record.serial,
            detail=reason,
        )
    if reason != kinds.NO_REASON or (more.c >= 0 and crisis < 0):
        return
    serial, occasion = 0, occasion_of(world, setting, event, step.b, step.c)
    deadline = world.now[0].day + max(1, int(world.charters[organisation].days))
    instrument = int(more.x)
    if crisis >= 0:
        serial = world.crises[crisis].serial
        world.crises[crisis].organisation = organisation
        if about < 0:
            about = world.crises[crisis].target
        if step.x == 1.0 and are_troops_moved(world, serial, instrument):
            return
        if step.c == world.crises[crisis].target and kinds.CONSULTATION <= instrument <= kinds.COLLECTIVE_DEFENCE:
            appeal_by_motion(world, crisis, instrument)
        if claim_needed(world, organisation, crisis, instrument) != law.NO_FUNCTION:
            offer(world, setting, crisis, instrument, deadline - world.now[0].day)
            return
    motion = open_proposal(
        world,
        organisation,
        matter=step.b,
        instrument=instrument,
        sought=instrument,
        crisis=serial,
        target=about,
        proposer=step.c,
        subject=more.b,
        value=step.y,
        deadline=deadline,
        occasion=occasion,
        attempt=0,
    )
    if motion >= 0:
        world.proposals[motion].burden = step.x
