"""The council: sessions and chair.

13.1 The council is the highest body; a motion is counted on its day, whether or not a session is held. The day of a member's
     amendment is that of the next session.
13.2 It meets in a yearly session in the stated month, with the chair as its host; another member that boycotts the organisation
     stays away.
13.3 The chair is held by the members in turn, in the order of the table of states, each for the stated time.
13.4 A state that has left, is suspended or frozen, or has given notice is skipped; a chair in that position is replaced at once.
13.5 An extraordinary session, which members may request, is held on any day; the yearly one follows in its month.
13.6 A motion comes to the vote after the stated time to consider it (a request: three days, as Armenia recalled in May 2021).
13.7 The proposer or the chair may have a vote postponed. Not modelled here: it is an order that a government gives, at a cost.
13.8 Foreign and defence ministers, secretaries of security councils and a permanent council advise and carry out (Charter 11,
     14 to 16). Not modelled: the council alone decides here.

Source: Charter, Article 13; record of chairs since 2007. The real order is that of the Russian alphabet. The real chair passed at
the session until 2023 and with the calendar year since; here it passes after its stated term. Skipping chairs that are not in
good standing is an assumption. One page mentions two sessions a year and that two members can call another; it may be based on
older rules.
"""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab.arithmetic import ratio
from sim.rules.vocab.calendar import NEVER, add_months, civil, ordinal
from sim.rules.world.chronicle import log_event
from sim.rules.world.queries import in_force, is_boycotting, is_dormant, is_member


@rule
def next_in_turn(world, organisation, after):
    """Return the next full member after a state in table order, or -1 if there is none. Clauses 13.3, 13.4."""
    count = world.states.shape[0]
    for step in range(1, count + 1):
        state = (after + step) % count
        if world.seats[organisation, state].status == kinds.MEMBER:
            return state
    return -1


@rule
def keeps_council(world, organisation):
    """Return True if an organisation is in force and either has a chair or is the focus organisation. Part of clause 13.1."""
    group = world.organisations[organisation]
    has_council = in_force(world, organisation) and (organisation == world.now[0].focus or group.chair >= 0)
    return has_council and not is_dormant(world, organisation)


@rule
def update_chair(world, organisation):
    """Rotate the chair when its term ends or its holder is no longer a full member. Clauses 13.3, 13.4."""
    group, today = world.organisations[organisation], world.now[0].day
    if world.charters[organisation].chair_months == 0.0:
        return  # this charter has no rotating chair
    months = max(1, int(world.charters[organisation].chair_months))
    vacant = group.chair < 0 or world.seats[organisation, group.chair].status != kinds.MEMBER
    if not vacant and not is_set(group.chair_until):
        group.chair_until = add_months(today, months)
    if vacant or group.chair_until <= today:
        successor = next_in_turn(world, organisation, group.chair)
        group.chair_until = add_months(today, months)
        if successor >= 0 and successor != group.chair:
            group.chair = successor
            group.rotation += 1
            log_event(world, kinds.E_CHAIR, who=successor, organisation=organisation, detail=group.rotation, value=float(months))


@rule
def is_set(day):
    """Return True if a date is set, meaning neither 0 nor NEVER."""
    return 0 < day < NEVER


@rule
def session_after(world, setting, organisation):
    """Return the day of the first annual session after today. Clause 13.2."""
    year, _, _ = civil(world.now[0].day)
    month, month_day = world.charters[organisation].session_month, int(setting.parameters[0].session_month_day)
    session = ordinal(year, month, month_day)
    return session if session > world.now[0].day else ordinal(year + 1, month, month_day)


@rule
def coming_session(world, setting, organisation):
    """Return the day of the first session, annual or extraordinary, after today. Clauses 13.1, 13.5."""
    planned = world.organisations[organisation].next_session
    return planned if is_set(planned) and planned > world.now[0].day else session_after(world, setting, organisation)


@rule
def hold_due_session(world, setting, organisation):
    """Hold an annual or extraordinary session if one is due, and log the members that boycott it. Clauses 13.2, 13.5."""
    group, today = world.organisations[organisation], world.now[0].day
    if is_set(group.next_session) and group.next_session <= today:
        members, present = 0, 0
        for state in range(world.states.shape[0]):
            if is_member(world, organisation, state):
                members += 1
                seat = world.seats[organisation, state]
                if state != group.chair and is_boycotting(world, organisation, state):
                    log_event(
                        world,
                        kinds.E_SESSION_BOYCOTTED,
                        who=state,
                        organisation=organisation,
                        detail=seat.status,
                        value=seat.boycott,
                    )
                else:
                    present += 1
        log_event(
            world,
            kinds.E_SESSION,
            who=group.chair,
            organisation=organisation,
            detail=members,
            value=ratio(float(present), float(members)),
        )
        group.next_session = NEVER
    if not is_set(group.next_session):
        group.next_session = session_after(world, setting, organisation)
