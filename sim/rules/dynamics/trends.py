"""Documented time series: each quantity's initial value and the path to which it reverts.

Events in a run, such as a refused appeal or a gas cut, move affinity, opinion and stability away from their documented series.
They revert at an annual rate, so shocks persist but fade. Population, GDP, forces, democracy and dependence follow the record
exactly. With `now.uncertain`, each series is shifted for the whole run by one random offset within its range.

Most lookups fall between the same two dates as the previous one. The current segment (a "stretch") is therefore cached in the
world state, and the dates are searched only when it ends.
"""

from sim.rules.compiler import always_inlined, rarely_called, rule
from sim.rules.dynamics import economy, relations
from sim.rules.vocab.arithmetic import clamp, share
from sim.rules.vocab.calendar import NEVER
from sim.rules.world.queries import is_member
from sim.rules.world.rng import L_CODING, random_uniform
from sim.rules.world.row_types import SettingRows, WorldRows
from sim.rules.world.tables import setting as layout_setting
from sim.rules.world.transfers import set_army, transferred

AFFINITY, DEPENDENCE = 0, 1
"""Indices of the two pair quantities in `setting.pair_courses`."""
PAIR_OCCASION = len(layout_setting.TREND_NAMES)
"""RNG occasion of affinity. The pair quantities are numbered after the state quantities."""


@rule
def last_knot(knots, day):
    """Return the index of the last knot on or before a day, or 0 if there is none. Unused knots are dated NEVER."""
    low, high = 0, knots.shape[0] - 1
    while low < high:
        middle = (low + high + 1) // 2
        if knots[middle].day <= day:
            low = middle
        else:
            high = middle - 1
    return low


@rule
def find_stretch(stretch, knots, day, push):
    """Store in `stretch` the segment of a series that contains a day. Series are linear between knots and flat outside.

    `push` (-1..1) shifts the series within its coding range.
    """
    knot = last_knot(knots, day)
    before = knots[knot]
    stretch.documented = 1 if before.day < NEVER else 0
    stretch.since = before.day
    stretch.value = before.value + push * before.spread
    stretch.slope = 0.0
    stretch.until = NEVER
    if before.day > day:
        stretch.until = before.day
    elif knot + 1 < knots.shape[0] and knots[knot + 1].day < NEVER:
        after = knots[knot + 1]
        stretch.until = after.day
        stretch.slope = (after.value + push * after.spread - stretch.value) / float(after.day - before.day)


@rule
def level(stretch, day):
    """Return the value of a series on a day within its cached segment."""
    return stretch.value + float(day - stretch.since) * stretch.slope + stretch.lasting


@rule
def coding_push(world, quantity, who, whom):
    """Return a quantity's position in its coding range for this run, from -1 to 1; 0 without coding uncertainty."""
    now = world.now[0]
    if now.uncertain & 1 == 0:
        return 0.0
    return 2.0 * random_uniform(now.seed, L_CODING, quantity, who, whom) - 1.0


@rarely_called
@rule
def advance_segment(world, setting, state, quantity):
    """Cache the segment that contains today for a state's quantity."""
    push = coding_push(world, quantity, world.states[state].number, 0)
    find_stretch(world.stretches[state, quantity], setting.trends[state, quantity], world.now[0].day, push)


@rule
def documented(world, setting, state, quantity, otherwise):
    """Return today's documented value of a state's quantity (`TREND_NAMES`), or `otherwise` if it has no series."""
    today = world.now[0].day
    stretch = world.stretches[state, quantity]
    if stretch.until <= today:
        advance_segment(world, setting, state, quantity)
    return level(stretch, today) if stretch.documented == 1 else otherwise


@rule
def documented_pair(world, setting, first, second, which, otherwise):
    """Return today's documented affinity (symmetric, -1..1) or dependence (0..1), or `otherwise` if there is no series."""
    course = setting.pair_courses[first, second, which].course
    return otherwise if course == 0 else level_of_course(world, setting, course - 1)


@rarely_called
@rule
def turn_to_next_of_pair(world, setting, course):
    """Cache the segment that contains today for a pair's series."""
    sides = setting.pair_places[course]
    push = pair_push(world, sides.first, sides.second, sides.quantity)
    find_stretch(world.pair_stretches[course], setting.pair_trends[course], world.now[0].day, push)


@always_inlined
@rule
def level_of_course(world, setting, course):
    """Return today's value of a pair's series: affinity in -1..1 or dependence in 0..1."""
    today = world.now[0].day
    sides, stretch = setting.pair_places[course], world.pair_stretches[course]
    if stretch.until <= today:
        turn_to_next_of_pair(world, setting, course)
    value = level(stretch, today)
    if stretch.bound_side != 0 and (value - stretch.lasting - stretch.bound) * stretch.bound_side < 0.0:
        value = stretch.bound + stretch.lasting
    return clamp(value, -1.0 if sides.quantity == AFFINITY else 0.0, 1.0)


@rule
def pair_push(world, first, second, which):
    """Return a pair quantity's position in its coding range. Affinity uses the same draw in both directions."""
    who, whom = world.states[first].number, world.states[second].number
    if which == AFFINITY:
        return coding_push(world, PAIR_OCCASION, min(who, whom), max(who, whom))
    return coding_push(world, PAIR_OCCASION + which, who, whom)


@rule
def size_today(world: WorldRows, setting: SettingRows, state: int, quantity: int) -> float:
    """Return a state's population, GDP or forces: its series, which every state has, after this run's lasting changes."""
    return transferred(world, state, quantity, documented(world, setting, state, quantity, 0.0))


@rule
def reload_state(world: WorldRows, setting: SettingRows, state: int) -> None:
    """Load a state's population, GDP, forces and democracy from their series."""
    record = world.states[state]
    record.population = size_today(world, setting, state, layout_setting.T_POPULATION)
    record.gdp = size_today(world, setting, state, layout_setting.T_GDP)
    set_army(world, state, size_today(world, setting, state, layout_setting.T_ACTIVE_MILITARY))
    record.democracy = share(documented(world, setting, state, layout_setting.T_DEMOCRACY, record.democracy))


@rule
def yearly(world, setting):
    """On 1 January, reload dependence, population, GDP, forces, democracy and non-members' opinion from their series."""
    read_dependence(world, setting)
    focus = world.now[0].focus
    for state in range(world.states.shape[0]):
        reload_state(world, setting, state)
        if not is_member(world, focus, state):
            seat = world.seats[focus, state]
            seat.opinion = share(documented(world, setting, state, layout_setting.T_SUPPORT, seat.opinion))


@rule
def read_dependence(world, setting):
    """Set dependence to its documented value."""
    for course in range(setting.pair_places.shape[0]):
        sides = setting.pair_places[course]
        if sides.quantity == DEPENDENCE:
            world.pairs[sides.first, sides.second].dependence = level_of_course(world, setting, course)


@rule
def pull_pairs(world, setting, part):
    """Move affinity `part` (0..1) of the way back to its documented series, in both directions."""
    for course in range(setting.pair_places.shape[0]):
        sides = setting.pair_places[course]
        if sides.quantity != AFFINITY:  # affinity series are sorted first
            return
        pair = world.pairs[sides.first, sides.second]
        pair.affinity += part * (level_of_course(world, setting, course) - pair.affinity)
        world.pairs[sides.second, sides.first].affinity = pair.affinity


@rule
def start(world, setting):
    """Initialise documented quantities, budgets, threat perception and outside patrons on the first day."""
    yearly(world, setting)
    for state in range(world.states.shape[0]):
        record = world.states[state]
        record.stability = share(documented(world, setting, state, layout_setting.T_STABILITY, record.stability))
        record.readiness = share(documented(world, setting, state, layout_setting.T_READINESS, record.readiness))
        seat = world.seats[world.now[0].focus, state]
        seat.opinion = share(documented(world, setting, state, layout_setting.T_SUPPORT, seat.opinion))
    pull_pairs(world, setting, 1.0)
    economy.initialise_budgets(world, setting)
    relations.fear(world, setting)
    relations.update_outside_patrons(world, setting, 0.0)
