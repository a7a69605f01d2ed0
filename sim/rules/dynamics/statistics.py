"""Yearly statistics of the focus organisation in `world.years`. Rows are updated as things happen and closed on 31 December."""

from sim.rules.compiler import rule
from sim.rules.dynamics import opinion
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import ordinal, year_of
from sim.rules.world.queries import member_count
from sim.rules.world.yearly_counters import count_days, this_year


@rule
def start(world):
    """Open the first year."""
    this_year(world)
    world.now[0].close_due = next_close(world, world.now[0].day)


@rule
def next_close(world, day):
    """Return the first day from `day` on that closes a year: 31 December or the scenario's last day."""
    close = ordinal(year_of(day), 12, 31)
    if day <= world.now[0].last_day < close:
        return world.now[0].last_day
    return close


@rule
def count_deployment(world, force):
    """Count a departing force if the focus organisation sent it."""
    if world.deployments[force].organisation == world.now[0].focus:
        world.years[this_year(world)].deployments += 1


@rule
def note_troops(world):
    """Update the year's peak of the troops that have arrived with the focus organisation's present forces."""
    out = 0.0
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if deployment.serial > 0 and deployment.organisation == world.now[0].focus:
            out += deployment.peak
    row = world.years[this_year(world)]
    row.troops_peak = max(row.troops_peak, out)


@rule
def close_year(world):
    """Record the year-end values of the organisation, its memberships and deployed forces, and log the polls."""
    year = this_year(world)
    row = world.years[year]
    focus = world.now[0].focus
    group = world.organisations[focus]
    row.credibility = group.credibility
    row.cohesion = group.cohesion
    row.interoperability = group.interoperability
    row.members = member_count(world, focus)
    for force in range(world.now[0].deployments_used):
        if world.deployments[force].serial > 0 and world.deployments[force].stage == kinds.IN_PLACE:
            count_days(world, force, world.now[0].day)
    note_troops(world)
    for state in range(world.states.shape[0]):
        seat, kept = world.seats[focus, state], world.year_seats[year, state]
        kept.status = seat.status
        kept.opinion = seat.opinion
        kept.grievance = seat.grievance
        kept.stability = world.states[state].stability
    opinion.poll(world)


@rule
def note(world):
    """On the last day of a year, or of the scenario, close the year's row."""
    now = world.now[0]
    if now.close_due == now.day:
        close_year(world)
        now.close_due = next_close(world, now.day + 1)
