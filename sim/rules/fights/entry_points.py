"""Airports and ports, through which arms and airborne troops arrive. Capturing them all blocks or diverts outside help."""

from sim.rules.compiler import rule
from sim.rules.fights.allied_forces import is_here
from sim.rules.fights.marches import NEXT_DOOR, is_within
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.chronicle import schedule_wakeup
from sim.rules.world.journeys import arrival_without_airhead
from sim.rules.world.row_types import FormationRow, SettingRows, WorldRows
from sim.rules.world.troops import side_helped


@rule
def has_own_airport(world: WorldRows, theatre: int, index: int) -> bool:
    """Return True for a capital that is far from the theatre's airports and ports, and so has one that is not fought over."""
    capital = world.theatre_places[theatre, index]
    if capital.kind != words.CAPITAL:
        return False
    for other in range(words.PLACES):
        place = world.theatre_places[theatre, other]
        if place.use == words.LANDING and place.worth > 0.0 and is_within(capital, place, NEXT_DOOR):
            return False
    return True


@rule
def is_cut_off(world: WorldRows, theatre: int) -> bool:
    """Return True if a theatre has airports or ports, and the government's enemy holds all of them and any other airhead."""
    if side_helped(world.theatres[theatre]) != words.HOLDER:
        return False  # a force opposing the government needs no runway
    landings = 0
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.use == words.LANDING and place.worth > 0.0:
            if place.status > words.LOST:
                return False
            landings += 1
    if landings == 0:
        return False
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.worth > 0.0 and place.status > words.LOST and has_own_airport(world, theatre, index):
            return False
    return True


@rule
def is_stranded(world: WorldRows, theatre: int, guest: FormationRow) -> bool:
    """Return True for allies with neither an airhead nor a road. Their arrival is put off every day, so nobody waits for it."""
    return guest.arrives > world.now[0].day and guest.by_road >= NEVER and is_cut_off(world, theatre)


@rule
def delayed(arrives: int, by_road: int, today: int, days: int) -> int:
    """Return the arrival of troops that find no airhead for the next `days`: by road, or by air afterwards if that is sooner."""
    if not today <= arrives <= today + days:
        return arrives
    return max(arrives, min(by_road, today + days + 1))


@rule
def hold_back(world: WorldRows, setting: SettingRows, theatre: int, days: int) -> None:
    """Delay or divert the airborne contingents that are due before the next turn while there is nowhere to land."""
    if not is_cut_off(world, theatre):
        return
    today = world.now[0].day
    for force in range(world.now[0].deployments_used):
        deployment = world.deployments[force]
        if is_here(world.theatres[theatre], deployment) and deployment.arrives < NEVER and deployment.side == words.HOLDER:
            first = NEVER
            for state in range(world.states.shape[0]):
                contingent = world.contingents[force, state]
                if contingent.answer == 1 and contingent.troops > 0.0:
                    if contingent.arrives >= today:
                        by_road = arrival_without_airhead(world, setting, force, state)
                        delay = delayed(contingent.arrives, by_road, today, days) - contingent.arrives
                        contingent.arrives, contingent.complete = contingent.arrives + delay, contingent.complete + delay
                        schedule_wakeup(world, contingent.arrives)
                    first = min(first, contingent.arrives)
            if deployment.stage == kinds.MOVING:
                deployment.arrives = first
