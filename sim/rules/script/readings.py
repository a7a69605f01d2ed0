"""Readings: the numbers that a scenario records for each run, namely its measures and the players' objectives.

A reading is taken on a date, accumulated over all weeks or days, or taken at the end. Accumulated values are in the world state,
so saves include them. Computing the final values does not change the state.
"""

from sim.rules.compiler import entry, rarely_called, rule
from sim.rules.compiler.ffi import Reals
from sim.rules.script.goals import judge_goals
from sim.rules.script.interpreter import value
from sim.rules.vocab.readings import ALWAYS, AT_DAY, BY_DAY, FIRST, HIGHEST, LOWEST, MEAN, NOT_YET, ON_ANY_DAY, ON_EVERY_DAY
from sim.rules.vocab.readings import WAYS as WAYS
from sim.rules.world.layout import Setting, World
from sim.rules.world.row_types import SettingRows, WorldRows


@rule
def take_dated(world, setting):
    """Take the readings whose date has come, and judge the goals of a game."""
    now = world.now[0]
    if now.reading_due > now.day:
        return
    now.reading_due = judge_goals(world, setting)
    for number in range(setting.asked.shape[0]):
        asked, reading = setting.asked[number], world.readings[number]
        if asked.way == AT_DAY and reading.taken == 0:
            if asked.day <= now.day:
                reading.value = value(world, setting, asked.first)
                reading.taken = 1
            else:
                now.reading_due = min(now.reading_due, asked.day)


@rarely_called
@rule
def take_daily(world: WorldRows, setting: SettingRows) -> None:
    """Settle the readings over all days that the present state decides."""
    for number in range(setting.asked.shape[0]):
        asked, reading = setting.asked[number], world.readings[number]
        if (asked.way == ON_ANY_DAY or asked.way == ON_EVERY_DAY) and reading.taken == 0:
            found = value(world, setting, asked.first)
            if (found != 0.0) == (asked.way == ON_ANY_DAY):
                reading.value, reading.taken = found, 1
                world.now[0].daily_readings -= 1


@rule
def days_into_run(world: WorldRows) -> float:
    """Return the days since the run began."""
    return float(world.now[0].day - world.now[0].counted_from)


@rule
def take_weekly(world, setting, number):
    """Update a weekly reading. Return True if it must be updated next week even if nothing changes."""
    asked, reading = setting.asked[number], world.readings[number]
    today = world.now[0].day
    if reading.taken == 1 or today > asked.day:
        return False
    found = value(world, setting, asked.first)
    if asked.way == FIRST:
        reading.taken = 1 if found != 0.0 else 0
        reading.value = days_into_run(world) if found != 0.0 else NOT_YET
        return False
    if asked.way == BY_DAY or asked.way == ALWAYS:
        reading.value = 1.0 if found != 0.0 else 0.0
        reading.taken = 1 if (found != 0.0) == (asked.way == BY_DAY) else 0
        return False
    if asked.way == MEAN:
        reading.value += found
    elif asked.way == LOWEST and reading.weeks > 0:
        reading.value = min(found, reading.value)
    elif asked.way == HIGHEST and reading.weeks > 0:
        reading.value = max(found, reading.value)
    else:
        reading.value = found
    reading.weeks += 1
    return True


@rule
def reading_now(world, setting, number):
    """Return the value a reading would have if the run ended now, leaving the world unchanged."""
    asked, reading = setting.asked[number], world.readings[number]
    if asked.first == 0 or (reading.taken == 1 and asked.way != ALWAYS):
        return reading.value
    found = value(world, setting, asked.first)
    if asked.way == MEAN:
        return (reading.value + found) / (reading.weeks + 1)
    if asked.way == LOWEST:
        return min(found, reading.value) if reading.weeks > 0 else found
    if asked.way == HIGHEST:
        return max(found, reading.value) if reading.weeks > 0 else found
    if asked.way == FIRST:
        return days_into_run(world) if found != 0.0 else NOT_YET
    if asked.way == BY_DAY and world.now[0].day > asked.day:
        return 0.0
    if asked.way == ALWAYS and (reading.taken == 1 or world.now[0].day > asked.day):
        return 1.0 - float(reading.taken)
    return found


@entry
def value_now(world: World, setting: Setting, first: int) -> float:
    """Evaluate the expression starting at instruction `first`, leaving the world unchanged. Booleans are 1 or 0."""
    return value(world, setting, first)


@entry
def readings_now(world: World, setting: Setting, into: Reals) -> None:
    """Write the value each reading would have if the run ended now into `into`, in the order of `setting.asked`."""
    for number in range(setting.asked.shape[0]):
        into[number] = reading_now(world, setting, number)
