"""When risks are weighed: once a year each, on a random day.

The data count at most one event a year for each state or directed pair. So on 1 January each risk gets a random number and a day,
and on that day the event happens if its chance, in the world as it then is, exceeds the number. Nothing is evaluated in between.
"""

from sim.rules.compiler import rule
from sim.rules.living_history import coefficients
from sim.rules.living_history.course import follow_patron, has_record, review_course
from sim.rules.living_history.governments import income_of, price_level
from sim.rules.living_history.new_governments import follow_democracy_index
from sim.rules.living_history.outbreaks import consider_attack, consider_upheaval
from sim.rules.living_history.settlements import consider_settlement
from sim.rules.living_history.successions import consider_exit
from sim.rules.vocab import history
from sim.rules.vocab.calendar import NEVER, ordinal, year_of
from sim.rules.world.alignment import habituate
from sim.rules.world.disputes import dispute_between
from sim.rules.world.rng import L_OPENING, derive_key, partial_key, uniform_for_key
from sim.rules.world.row_types import OpeningRow, SettingRows, WorldRows
from sim.rules.world.tables.setting import T_GDP

DAYS = 365
LOW_DIGITS = 1099511627776.0
CEILINGS = (0.0, 0.15, 0.0, 0.0, 0.5, 0.3, 0.3, 0.45, 0.3, 0.25)
"""The highest yearly chance of each risk, which few states or pairs in the data reach. An opening with a higher number is not
listed, which saves most of the work. Attacks between two states with a dispute have no ceiling."""


@rule
def add_opening(world: WorldRows, key: int, risk: int, first: int, second: int, ceiling: float) -> None:
    """Draw this year's number and day for a risk. `key` is the year's RNG key for that risk."""
    now = world.now[0]
    who, whom = world.states[first].number, world.states[second if second >= 0 else first].number
    draw = uniform_for_key(key, who, whom)
    if draw >= ceiling:
        return
    # The low digits of the number choose the day: they are independent of whether it is small.
    day = now.history_year + int(draw * LOW_DIGITS) % DAYS
    if day >= now.day and now.openings_used < world.openings.shape[0]:
        opening = world.openings[now.openings_used]
        opening.day, opening.risk, opening.first, opening.second, opening.draw = day, risk, first, second, draw
        now.openings_used += 1


@rule
def remove_opening(world: WorldRows, opening: OpeningRow) -> None:
    """Overwrite an opening with the last in the list, which keeps the daily search short."""
    world.now[0].openings_used -= 1
    last = world.openings[world.now[0].openings_used]
    opening.day, opening.risk, opening.draw = last.day, last.risk, last.draw
    opening.first, opening.second = last.first, last.second


@rule
def add_disputed(world: WorldRows, setting: SettingRows, key: int, first: int, second: int) -> None:
    """List the opening of an attack between two states with a dispute, unless it is listed for their border."""
    draw = uniform_for_key(key, world.states[first].number, world.states[second].number)
    if setting.roads[first, second].neighbours == 0 or draw >= CEILINGS[history.FORCE]:
        add_opening(world, key, history.FORCE, first=first, second=second, ceiling=1.0)


@rule
def draw_openings(world: WorldRows, setting: SettingRows, year: int) -> None:
    """List the year's openings: five for each state, an attack each way at each border or open dispute, and its end."""
    now = world.now[0]
    now.openings_used, now.history_seed = 0, now.seed
    for risk in range(history.FALL, history.DEATH + 1):
        key = partial_key(now.seed, L_OPENING, derive_key(year, risk, 0))
        for state in range(world.states.shape[0]):
            add_opening(world, key, risk, first=state, second=-1, ceiling=CEILINGS[risk])
    key = partial_key(now.seed, L_OPENING, derive_key(year, history.FORCE, 0))
    for first in range(world.states.shape[0]):
        for second in range(world.states.shape[0]):
            if setting.roads[first, second].neighbours == 1:
                add_opening(world, key, history.FORCE, first=first, second=second, ceiling=CEILINGS[history.FORCE])
    for dispute in range(world.disputes.shape[0]):
        record = world.disputes[dispute]
        if record.first >= 0 and dispute_between(world, record.first, record.second) == dispute:
            add_disputed(world, setting, key, record.first, record.second)
            add_disputed(world, setting, key, record.second, record.first)
            peace = partial_key(now.seed, L_OPENING, derive_key(year, history.SETTLEMENT, 0))
            ceiling = CEILINGS[history.SETTLEMENT]
            add_opening(world, peace, history.SETTLEMENT, first=record.first, second=record.second, ceiling=ceiling)


@rule
def update_states(world: WorldRows, year: int, retention: float) -> None:
    """Let the past fade by `retention`, and note each state's income and growth."""
    prices = price_level(year)
    for state in range(world.states.shape[0]):
        government, record = world.governments[state], world.states[state]
        if government.prices == 0.0 or world.stretches[state, T_GDP].until < NEVER:
            government.prices = prices  # after its last dated value GDP stays flat, which must not read as a recession
        income = income_of(record, government.prices)
        government.growth = 100.0 * (income / government.income - 1.0) if government.income > 0.0 else 0.0
        government.income = income
        government.fall_heat *= retention
        government.rising_heat *= retention
        government.coup_heat *= retention
        for other in range(world.states.shape[0]):
            world.feuds[state, other].heat *= retention


@rule
def review_governments(world: WorldRows, setting: SettingRows, year: int) -> None:
    """Let others get used to each state, and check whether it is still on its recorded course."""
    for state in range(world.states.shape[0]):
        if world.states[state].present == 0:
            continue
        habituate(world, setting, state)
        if not has_record(world, setting):
            follow_democracy_index(world, state)
        elif world.governments[state].on_course == 1:
            follow_patron(world, setting, state, setting.history[0].first_patron, year)
            follow_patron(world, setting, state, setting.history[0].second_patron, year)
        world.governments[state].last_democracy = world.states[state].democracy
        review_course(world, setting, state)


@rule
def consider_opening(world: WorldRows, setting: SettingRows, opening: OpeningRow) -> None:
    """Weigh one risk in today's world."""
    if world.states[opening.first].present == 0:
        return
    if opening.risk == history.FORCE:
        consider_attack(world, setting, opening)
    elif opening.risk == history.SETTLEMENT:
        consider_settlement(world, setting, opening)
    elif opening.risk >= history.SUCCESSION:
        consider_exit(world, setting, opening)
    else:
        consider_upheaval(world, setting, opening)


@rule
def find_due_opening(world: WorldRows, first: int, earliest: int) -> tuple[int, int]:
    """Return the next due row from `first` on, or the list's end, and `earliest` lowered to the days of the rows passed."""
    now = world.now[0]
    for row in range(first, now.openings_used):
        if world.openings[row].day <= now.day:
            return row, earliest
        earliest = min(earliest, world.openings[row].day)
    return now.openings_used, earliest


@rule
def weigh_due(world: WorldRows, setting: SettingRows) -> bool:
    """Begin a new year if one is due, and weigh today's openings. Return whether anything came of them."""
    now = world.now[0]
    written = now.chronicle_written
    if now.day >= now.history_year + DAYS and now.history_year < ordinal(year_of(now.day), 1, 1):
        is_first, year = now.history_year == 0, year_of(now.day)
        now.history_year = ordinal(year, 1, 1)
        update_states(world, year, 1.0 if is_first else coefficients.HEAT_RETENTION)
        review_governments(world, setting, year)
        draw_openings(world, setting, year)
    elif now.history_seed != now.seed:  # a forecast must not know what this year holds for the run that it was copied from
        draw_openings(world, setting, year_of(now.day))
    row, due = find_due_opening(world, 0, NEVER)
    while row < now.openings_used:
        if setting.history[0].mode == history.LIVING:
            consider_opening(world, setting, world.openings[row])
        remove_opening(world, world.openings[row])
        row, due = find_due_opening(world, row, due)
    if due == NEVER:
        due = ordinal(year_of(now.day) + 1, 1, 1)
    now.history_due = due
    return now.chronicle_written > written
