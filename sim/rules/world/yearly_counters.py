"""Counters for the current year's statistics. All of them refer to the focus organisation."""

from sim.rules.compiler import rule
from sim.rules.vocab import kinds
from sim.rules.vocab.calendar import ordinal, year_of
from sim.rules.world.queries import is_member
from sim.rules.world.row_types import WorldRows


@rule
def this_year(world):
    """Return the index of the current year's row, creating it on first use."""
    now = world.now[0]
    year = year_of(now.day)
    if now.year_count > 0 and (world.years[now.year_count - 1].year == year or now.year_count == world.years.shape[0]):
        return now.year_count - 1
    world.years[now.year_count].year = year
    now.year_count += 1
    return now.year_count - 1


@rule
def count_crisis(world, target):
    """Count a new crisis if its target is a member."""
    if is_member(world, world.now[0].focus, target):
        world.years[this_year(world)].crises += 1


@rule
def count_answer(world, organisation, granted):
    """Count an answered appeal by the measure granted (`kinds.INSTRUMENTS`).

    A consultation is only a procedure, so it counts as a refusal. Sanctions are neither help nor a refusal, and have no counter.
    """
    if organisation != world.now[0].focus:
        return
    row = world.years[this_year(world)]
    row.appeals += 1
    if granted >= kinds.ENVOYS_RECALLED:
        return
    if kinds.PEACEKEEPERS <= granted <= kinds.COLLECTIVE_DEFENCE:
        row.granted_force += 1
    elif granted == kinds.MATERIAL_AID:
        row.granted_aid += 1
    elif granted == kinds.MISSION:
        row.granted_mission += 1
    elif granted in (kinds.STATEMENT, kinds.MEDIATION, kinds.AWARD):
        row.granted_words += 1
    else:
        row.refused += 1


@rule
def count_days(world: WorldRows, force: int, last: int) -> None:
    """Add the days of this year, up to `last`, for which a force of the focus organisation was in place."""
    deployment = world.deployments[force]
    first = max(deployment.arrives, ordinal(year_of(world.now[0].day), 1, 1))
    if first <= last and deployment.organisation == world.now[0].focus:
        world.years[this_year(world)].deployment_days += float(last - first + 1)


@rule
def count_cost(world: WorldRows, force: int, millions: float) -> None:
    """Add to a force's cost, and to the year's if the focus organisation has sent it or a patron defends a member with it."""
    deployment, focus = world.deployments[force], world.now[0].focus
    deployment.cost += millions
    is_own_help = deployment.organisation < 0 and deployment.instrument == kinds.COLLECTIVE_DEFENCE
    if deployment.organisation == focus or (is_own_help and is_member(world, focus, deployment.host)):
        world.years[this_year(world)].deployment_cost += millions
