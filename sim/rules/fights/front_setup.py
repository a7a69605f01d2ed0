"""The first day of a front: its objective, the line, and where everybody stands."""

from sim.rules.compiler import rarely_called, rule
from sim.rules.fights.axes import TOWN_KM, depth_held, entry_of, length_of, line_through, next_inland
from sim.rules.fights.marches import squared_distance
from sim.rules.fights.prospects import COMMITTED_A_DAY
from sim.rules.vocab import kinds
from sim.rules.vocab import theatre as words
from sim.rules.vocab.arithmetic import square_root
from sim.rules.vocab.calendar import WEEK
from sim.rules.world.row_types import SettingRows, WorldRows

PREPARED = 0.3
"""The entrenchment with which a town at the border begins a war. An army that falls back gives it up. An assumption."""


@rule
def is_linked(world: WorldRows, theatre: int) -> bool:
    """Return True if a road leads to one of a theatre's places, from another or from the border."""
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.worth > 0.0 and (place.behind >= 0 or place.km > 0.0):
            return True
    return False


@rule
def find_objective(world: WorldRows, theatre: int) -> int:
    """Return the last wanted place of the most valuable axis, or the capital if it lies on the way; -1 if none is wanted."""
    best, objective = 0.0, -1
    for end in range(words.PLACES):
        worth = 0.0
        for index in range(words.PLACES):
            place = world.theatre_places[theatre, index]
            if place.wanted == 1 and (index == end or next_inland(world, theatre, index, end) >= 0):
                worth += place.worth
        if worth > best and world.theatre_places[theatre, end].wanted == 1 and world.theatre_places[theatre, end].worth > 0.0:
            best, objective = worth, end
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.kind == words.CAPITAL and place.wanted == 1 and next_inland(world, theatre, index, objective) >= 0:
            return index
    return objective


@rule
def is_sought(world: WorldRows, theatre: int, index: int) -> bool:
    """Return True if the invader wants a place, or has to pass through it."""
    if world.theatre_places[theatre, index].wanted == 1 and world.theatre_places[theatre, index].worth > 0.0:
        return True
    for other in range(words.PLACES):
        place = world.theatre_places[theatre, other]
        if place.wanted == 1 and place.worth > 0.0 and next_inland(world, theatre, index, other) >= 0:
            return True
    return False


@rule
def is_next_target(world: WorldRows, theatre: int, index: int) -> bool:
    """Return True for a sector that the invader seeks and that begins at the border, or behind one that it holds in full."""
    before = world.theatre_places[theatre, index].behind
    return (before < 0 or world.theatre_places[theatre, before].gained >= 1.0) and is_sought(world, theatre, index)


@rule
def is_onslaught(world: WorldRows, theatre: int) -> bool:
    """Return True in a war's first week, while a large invading army is still entering the battle, and in a wave's first week.

    A wave that only holds the line of an offered ceasefire makes none.
    """
    today, contest, invader = world.now[0].day, world.theatres[theatre], world.theatre_sides[theatre, words.CHALLENGER]
    is_wave = invader.called_on <= today < invader.called_on + WEEK and contest.has_ceasefire == 0
    return is_wave or today - contest.opened < WEEK or (today - contest.opened) * COMMITTED_A_DAY < invader.start


@rule
def is_gathering(world: WorldRows, setting: SettingRows, theatre: int) -> bool:
    """Return True while a holder with troops elsewhere in the country only defends. They need the same notice as an ally's."""
    days = world.now[0].day - world.theatres[theatre].opened
    return world.theatre_sides[theatre, words.HOLDER].distant > 0.0 and days < setting.parameters[0].notice_of_others


@rule
def cross_border(world: WorldRows, theatre: int) -> None:
    """Begin the fight in every sector that the invader can enter."""
    for index in range(words.PLACES):
        if world.theatre_places[theatre, index].status == words.HELD and is_next_target(world, theatre, index):
            world.theatre_places[theatre, index].status = words.CONTESTED


@rule
def draw_line(world: WorldRows, setting: SettingRows, theatre: int, ground: int) -> None:
    """Put the line at the border, or where the scenario's `status` has it: in the middle of a contested town."""
    for index in range(words.PLACES):
        place, written = world.theatre_places[theatre, index], setting.ground_places[ground, index].status
        place.status = written if written >= 0 and place.kind != words.NO_PLACE else words.HELD
        if place.status == words.LOST:
            place.gained, place.has_fallen = 1.0, 1
        elif place.status == words.CONTESTED:
            place.gained = 1.0 - 0.5 * TOWN_KM / length_of(place)
    for index in range(words.PLACES):
        place = world.theatre_places[theatre, index]
        if place.has_fallen == 1 and place.behind >= 0 and world.theatre_places[theatre, place.behind].has_fallen == 0:
            place.behind, place.km = -1, 0.0  # a bridgehead behind the holder's line begins an axis of its own
        if setting.ground_places[ground, index].status < 0 and is_next_target(world, theatre, index):
            place.status = words.CONTESTED
        if place.behind < 0 and place.gained == 0.0:
            place.dug = PREPARED


@rarely_called
@rule
def open_front(world: WorldRows, setting: SettingRows, theatre: int, ground: int) -> None:
    """Make a front of a fight for land over linked places.

    Each side has a third of its troops on the second axis, if there is one. The holder's stand in their towns, and another third
    of them at the objective.
    """
    contest = world.theatres[theatre]
    if contest.aim != words.LAND or not is_linked(world, theatre) or find_objective(world, theatre) < 0:
        return
    draw_line(world, setting, theatre, ground)
    contest.is_front, contest.objective = 1, find_objective(world, theatre)
    contest.next_step, contest.moved_on, contest.staff_plan = contest.next_turn, contest.opened, words.FORWARD
    main = flank = line_through(world, theatre, contest.objective)
    for index in range(words.PLACES):
        if flank == main and world.theatre_places[theatre, index].has_fallen == 0 and is_next_target(world, theatre, index):
            flank = line_through(world, theatre, index)
    for index in range(words.FIRST[2]):
        formation = world.formations[theatre, index]
        formation.place = contest.objective if index == 0 else flank if index % words.EACH_SIDE == 2 else main
        formation.stood, formation.garrison = formation.place, 0
        held = depth_held(world.theatre_places[theatre, formation.stood])
        formation.depth = held if formation.side == words.CHALLENGER else min(held, TOWN_KM)


@rarely_called
@rule
def station_of(world: WorldRows, theatre: int, owner: int) -> tuple[int, float]:
    """Return the holder's place nearest to an ally's largest base in the country, and the km from there.

    Without a base, its troops are in the rear.
    """
    km = 0.0
    host, largest, nearest = world.theatre_sides[theatre, words.HOLDER].state, 0.0, entry_of(world, theatre, words.HOLDER)
    for row in range(world.bases.shape[0]):
        base = world.bases[row]
        holder = base.holder if base.holder >= -1 else world.organisations[-2 - base.holder].leading
        if base.host == host and holder == owner and base.status == kinds.BASE_OPEN and base.personnel * base.combat > largest:
            largest = base.personnel * base.combat
            for index in range(words.PLACES):
                place = world.theatre_places[theatre, index]
                is_nearer = squared_distance(base, place) < squared_distance(base, world.theatre_places[theatre, nearest])
                if place.worth > 0.0 and place.has_fallen == 0 and is_nearer:
                    nearest = index
            km = square_root(squared_distance(base, world.theatre_places[theatre, nearest]))
    return nearest, km
