"""The geography of a front. Places that are linked by `behind` form axes, which lead from the border to the rear.

Each place stands for a *sector*: the road to it, and then the town. The *line* is where the two sides meet on an axis. A
position in a sector is a *depth*, which is measured from the far side of the town towards the border.
"""

from sim.rules.compiler import rule
from sim.rules.fights.marches import squared_distance
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import ratio, share, square_root
from sim.rules.world.row_types import FormationRow, TheatrePlaceRow, WorldRows

TOWN_KM = 10.0
"""The depth of a town with its outskirts. A side has to fight through all of it to take or retake the town. An assumption."""
CONTACT_KM = 1.0
"""The distance from the line within which troops take part in the fighting."""
ROAD_WORTH = 0.2
"""The share of a sector's worth that lies outside its town, in a game's scores. A judgement: people and trade are in the town."""


@rule
def length_of(place: TheatrePlaceRow) -> float:
    """Return the length of a sector in km."""
    return place.km + TOWN_KM


@rule
def depth_held(place: TheatrePlaceRow) -> float:
    """Return the km of a sector that the holder still has."""
    return (1.0 - place.gained) * length_of(place)


@rule
def is_besieged(place: TheatrePlaceRow) -> bool:
    """Return True if the invader has reached a sector's town."""
    return place.status != words.HELD and depth_held(place) <= TOWN_KM + CONTACT_KM


@rule
def km_between(world: WorldRows, theatre: int, first: int, second: int) -> float:
    """Return the distance between two places in a straight line."""
    return square_root(squared_distance(world.theatre_places[theatre, first], world.theatre_places[theatre, second]))


@rule
def km_from_border(world: WorldRows, theatre: int, index: int) -> float:
    """Return the length of the road from the border to the line in a sector, which ends at the town."""
    place = world.theatre_places[theatre, index]
    km, before = min(place.km, place.gained * length_of(place)), place.behind
    for _ in range(words.PLACES):
        if before < 0:
            break
        km, before = km + world.theatre_places[theatre, before].km, world.theatre_places[theatre, before].behind
    return km


@rule
def next_inland(world: WorldRows, theatre: int, index: int, goal: int) -> int:
    """Return the place directly behind `index` on the way to `goal`, or -1 if the goal does not lie behind it."""
    for _ in range(words.PLACES):
        if goal < 0 or world.theatre_places[theatre, goal].behind == index:
            return goal
        goal = world.theatre_places[theatre, goal].behind
    return -1


@rule
def next_invaded(world: WorldRows, theatre: int, index: int) -> int:
    """Return a sector directly behind `index` that the invader has entered, or -1. At a fork, the main axis comes first."""
    main = next_inland(world, theatre, index, world.theatres[theatre].objective)
    if main >= 0 and world.theatre_places[theatre, main].status != words.HELD:
        return main
    for other in range(words.PLACES):
        place = world.theatre_places[theatre, other]
        if place.behind == index and place.status != words.HELD:
            return other
    return -1


@rule
def line_through(world: WorldRows, theatre: int, index: int) -> int:
    """Return the sector in which the line crosses a place's axis. On an axis without invaders it is the one at the border."""
    for _ in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.behind < 0 or (place.status != words.HELD and world.theatre_places[theatre, place.behind].has_fallen == 1):
            break
        index = place.behind
    for _ in range(words.PLACES):
        onward = next_invaded(world, theatre, index) if world.theatre_places[theatre, index].has_fallen == 1 else -1
        if onward < 0:
            break
        index = onward
    return index


@rule
def is_on_line(world: WorldRows, theatre: int, index: int) -> bool:
    """Return True if the two sides meet in a sector."""
    return world.theatre_places[theatre, index].status != words.HELD and line_through(world, theatre, index) == index


@rule
def main_line(world: WorldRows, theatre: int) -> int:
    """Return the sector of the main battle: that on the main axis or, once this is clear, one on another."""
    main = line_through(world, theatre, world.theatres[theatre].objective)
    if world.theatre_places[theatre, main].status == words.HELD:
        for index in range(words.PLACES):
            if is_on_line(world, theatre, index):
                return index
    return main


@rule
def flank_line(world: WorldRows, theatre: int, main: int) -> int:
    """Return another sector than `main` in which the invader has ground left to take, or else `main`."""
    for index in range(words.PLACES):
        if index != main and world.theatre_places[theatre, index].gained < 1.0 and is_on_line(world, theatre, index):
            return index
    return main


@rule
def entry_of(world: WorldRows, theatre: int, side: int) -> int:
    """Return where new troops join a side: the holder's at an airport or port behind the line, or else at the objective."""
    if side == words.CHALLENGER:
        return main_line(world, theatre)
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.use == words.LANDING and place.worth > 0.0 and place.status == words.HELD:
            return index
    return world.theatres[theatre].objective


@rule
def is_engaged(formation: FormationRow, place: TheatrePlaceRow) -> bool:
    """Return True if a formation has reached the line in its sector, `place`."""
    if place.status == words.HELD or formation.marched > 0.0:
        return False
    return formation.side == words.CHALLENGER or formation.depth + CONTACT_KM >= depth_held(place)


@rule
def fallen_places(world: WorldRows, theatre: int) -> int:
    """Return the places that the invader holds, as one bit for each."""
    fallen = 0
    for index in range(words.PLACES):
        fallen |= world.theatre_places[theatre, index].has_fallen << index
    return fallen


@rule
def worth_occupied(world: WorldRows, theatre: int) -> float:
    """Return the share of a front's stake that lies behind the invader's line, as a game's scores count it."""
    occupied = 0.0
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.wanted == 1 and place.gained > 0.0:
            town = 0.5 * (share(1.0 - depth_held(place) / TOWN_KM) + place.has_fallen)  # half for its streets, half for its fall
            occupied += place.worth * (ROAD_WORTH * place.gained + (1.0 - ROAD_WORTH) * town)
    return share(ratio(occupied, world.theatres[theatre].wanted))


@rule
def has_lost_capital(world: WorldRows, theatre: int) -> bool:
    """Return True on a front whose objective is the capital and has fallen. Help then comes too late."""
    if world.theatres[theatre].is_front == 0:
        return False
    objective = world.theatre_places[theatre, world.theatres[theatre].objective]
    return objective.has_fallen == 1 and objective.kind == words.CAPITAL
