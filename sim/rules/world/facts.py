"""Facts about troops, places, members and the charter that conditions and goals ask about."""

from sim.rules.compiler import rule
from sim.rules.vocab import deals, kinds
from sim.rules.vocab import theatre as words
from sim.rules.world.pools import crisis_slot
from sim.rules.world.queries import power_in
from sim.rules.world.row_types import WorldRows

TROOP_MEASURES = sum(1 << measure for measure in kinds.TROOPS)
"""The bits of the measures that send troops."""


@rule
def troops_allowed(world: WorldRows, organisation: int, case: int) -> bool:
    """Return whether a charter allows a measure with troops in a case, given as an index of `law.CASES`."""
    return world.powers[organisation, power_in(world, organisation, case + 1)].measures & TROOP_MEASURES != 0


@rule
def by_ballot(world: WorldRows, organisation: int, matter: int) -> bool:
    """Return whether a majority decides a matter, so that a member can be outvoted."""
    chosen = world.procedures[organisation, matter].rule
    return chosen >= kinds.SIMPLE_MAJORITY and chosen != kinds.LEADING_POWER


@rule
def troops_in(world: WorldRows, force: int, state: int, host: int) -> float:
    """Return a state's contingent in a force if its first troops have reached `host`, else 0."""
    deployment, contingent = world.deployments[force], world.contingents[force, state]
    is_there = deployment.serial > 0 and deployment.host == host and deployment.stage != kinds.GONE
    return contingent.troops if is_there and contingent.answer == 1 and contingent.arrives <= world.now[0].day else 0.0


@rule
def is_invading(world: WorldRows, force: int) -> bool:
    """Return True for an expedition that fights the government of its host, or for the host's occupier."""
    deployment = world.deployments[force]
    if deployment.organisation >= 0:
        return False
    crisis = crisis_slot(world, deployment.crisis)
    is_occupiers_war = crisis >= 0 and world.crises[crisis].target != deployment.host
    return deployment.side == (words.HOLDER if is_occupiers_war else words.CHALLENGER)


@rule
def troops_sent(world: WorldRows, state: int, host: int) -> float:
    """Return the troops that a state has in collective forces in a host state today. Those still on their way do not count."""
    troops = 0.0
    for force in range(world.now[0].deployments_used):
        troops += troops_in(world, force, state, host)
    return troops


@rule
def troops_hosted(world: WorldRows, host: int) -> float:
    """Return the foreign troops of collective forces and friendly expeditions in a state today."""
    troops = 0.0
    for state in range(world.states.shape[0]):
        for force in range(world.now[0].deployments_used):
            guests = troops_in(world, force, state, host)
            if guests > 0.0 and state != host and not is_invading(world, force):
                troops += guests
    return troops


@rule
def departures(world: WorldRows, organisation: int) -> int:
    """Return how many states have left, been expelled, given notice or frozen their membership since the run or game began."""
    now = world.now[0]
    count, began = 0, max(now.first_day + 1, max(now.counted_from, world.goal_clock[0].began))  # an older save has only the last
    for state in range(world.states.shape[0]):
        seat = world.seats[organisation, state]
        is_out = seat.status == kinds.LEFT or seat.status == kinds.EXPELLED
        if seat.since >= began and (is_out or seat.status == kinds.LEAVING or seat.status == kinds.FROZEN):
            count += 1
    return count


@rule
def interest_in(world: WorldRows, state: int, kind: int, subject: int) -> float:
    """Return the logits that a government's interests give to one subject of a kind (`sim.rules.vocab.deals.TERMS`)."""
    total = 0.0
    for interest_slot in range(world.interests.shape[1]):
        interest = world.interests[state, interest_slot]
        if interest.kind == deals.NOTHING:
            break
        total += interest.weight if interest.kind == kind and interest.subject == subject else 0.0
    return total


@rule
def named_place(world: WorldRows, theatre: int, index: int) -> int:
    """Return the row of `places` for a location of a theatre, or -1. One that a crisis does not name is known by its position."""
    site, found = world.theatre_places[theatre, index], -1
    number, longitude, is_town = site.number, site.longitude, words.CAPITAL <= site.kind <= words.TOWN
    for location in range(world.places.shape[0] if number != 0 else 0):
        named = world.places[location]
        if named.number == number:
            return named.same_as
        if named.longitude == longitude and named.latitude == site.latitude and named.is_town == 1 and is_town:
            found = named.same_as
    return found


@rule
def status_in_fight(world: WorldRows, location: int) -> int:
    """Return a named place's status (`theatre.STATUSES`) in a fight that is still on, or -1 if there is none over it."""
    status, place = -1, world.places[location].same_as
    for theatre in range(world.theatres.shape[0]):
        for row in range(place, world.places.shape[0] if world.theatres[theatre].crisis > 0 else 0):
            named = world.places[row]
            if named.same_as == place:
                for index in range(words.PLACES):
                    site = world.theatre_places[theatre, index]
                    is_alike = site.number == named.number or site.longitude == named.longitude  # which saves most searches
                    if is_alike and named_place(world, theatre, index) == place:
                        status = site.status
    return status


@rule
def place_held(world: WorldRows, location: int) -> bool:
    """Return False if a challenger holds or contests a named place today, during a fight or since its end."""
    status = status_in_fight(world, location)
    return status == words.HELD if status >= 0 else world.places[world.places[location].same_as].lost == 0
