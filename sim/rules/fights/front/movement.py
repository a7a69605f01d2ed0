"""Marches on a front: along the road on an axis, across country between axes, and never past the line."""

from sim.rules.compiler import rule
from sim.rules.fights.axes import TOWN_KM, depth_held, entry_of, km_between, length_of, line_through, next_inland
from sim.rules.fights.battle import troops_by
from sim.rules.vocab import contingents
from sim.rules.vocab import theatre as words
from sim.rules.world.row_types import FormationRow, SettingRows, WorldRows


@rule
def own_sector(world: WorldRows, theatre: int, side: int, index: int) -> int:
    """Return the sector nearest to `index` in which a side can stand. The invader's troops are always on the line."""
    if side == words.CHALLENGER or world.theatre_places[theatre, index].has_fallen == 1:
        return line_through(world, theatre, index)
    return index


@rule
def follow_line(world: WorldRows, theatre: int, formation: FormationRow) -> None:
    """Move the invader's troops with the line, and push back those of the holder that it has passed."""
    sector = own_sector(world, theatre, formation.side, formation.stood)
    held = depth_held(world.theatre_places[theatre, sector])
    is_carried = formation.side == words.CHALLENGER or sector != formation.stood
    formation.depth = held if is_carried else min(formation.depth, held)
    formation.place = sector if formation.place == formation.stood else formation.place
    formation.stood = sector


@rule
def post_of(world: WorldRows, theatre: int, formation: FormationRow) -> float:
    """Return the depth at which a formation is to stand in the sector of its goal: on the line, or else in the town."""
    place = world.theatre_places[theatre, formation.place]
    if formation.caveat == contingents.NO_COMBAT:
        return 0.0
    stays_in_town = place.status == words.HELD or formation.task == words.REST or formation.task >= words.EVACUATE
    return min(TOWN_KM, depth_held(place)) if stays_in_town else depth_held(place)


@rule
def walk_to(formation: FormationRow, depth: float, km: float) -> float:
    """Move a formation by up to `km` towards a depth in its sector. Return the km left, which are negative if it falls short."""
    left = km - abs(depth - formation.depth)
    formation.depth = depth if left >= 0.0 else formation.depth + (km if depth > formation.depth else -km)
    return left


@rule
def cross_country(world: WorldRows, theatre: int, formation: FormationRow, km: float) -> float:
    """Move a formation by up to `km` towards its goal on another axis. Return the km left, as `walk_to` does."""
    formation.marched += km
    left = formation.marched - km_between(world, theatre, formation.stood, formation.place)
    if left >= 0.0:
        formation.stood, formation.marched, formation.depth = formation.place, 0.0, 0.0
    return min(left, km)


@rule
def march(world: WorldRows, theatre: int, formation: FormationRow, km: float) -> None:
    """Move a formation by up to `km` towards its goal. One that attacks has the line as its goal."""
    if formation.task == words.ASSAULT:
        formation.place = line_through(world, theatre, formation.place)
    formation.place = own_sector(world, theatre, formation.side, formation.place)
    for _ in range(words.PLACES + 2):
        here, is_there = world.theatre_places[theatre, formation.stood], formation.stood == formation.place
        inland = -1 if is_there else next_inland(world, theatre, formation.stood, formation.place)
        if not is_there and inland < 0 and next_inland(world, theatre, formation.place, formation.stood) < 0:
            km = cross_country(world, theatre, formation, km)
        elif formation.marched > 0.0:  # it was called back on its way to another axis
            km, formation.marched = km - formation.marched, max(0.0, formation.marched - km)
        elif is_there:
            walk_to(formation, post_of(world, theatre, formation), km)
            return
        elif inland >= 0:
            km = walk_to(formation, 0.0, km)
            if km >= 0.0:
                formation.stood, formation.depth = inland, length_of(world.theatre_places[theatre, inland])
        else:
            km = walk_to(formation, depth_held(here), km)
            if km >= 0.0:
                formation.stood, formation.depth = here.behind, 0.0
        if km <= 0.0:
            return


@rule
def days_from_landing(world: WorldRows, setting: SettingRows, theatre: int, guest: FormationRow) -> int:
    """Return the days for which an ally's later troops march from the landing place to where its first ones stand."""
    if guest.side == words.CHALLENGER:
        return 0
    km = km_between(world, theatre, entry_of(world, theatre, words.HOLDER), guest.stood) + guest.depth
    return int(km / setting.parameters[0].march_speed)


@rule
def move_troops(world: WorldRows, setting: SettingRows, theatre: int) -> None:
    """Let every formation that has arrived make a day's march, and count the allies who have caught up with theirs."""
    today = world.now[0].day
    for index in range(words.FORMATIONS):
        formation = world.formations[theatre, index]
        if formation.men <= 0.0 or formation.arrives > today:
            continue
        if formation.arrives == today and formation.by_road > today and formation.deployment > 0:  # by air, where it is safe
            formation.place = formation.stood = entry_of(world, theatre, formation.side)
        follow_line(world, theatre, formation)
        if formation.arrives < today:  # the first day is spent on unloading, or on leaving the barracks
            march(world, theatre, formation, setting.parameters[0].march_speed)
        if formation.guest == 1:
            landed_by = max(formation.arrives, today - days_from_landing(world, setting, theatre, formation))
            formation.en_route = 1.0 - troops_by(formation, landed_by) / formation.men
