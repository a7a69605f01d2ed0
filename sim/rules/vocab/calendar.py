"""Integer calendar arithmetic. A day is a proleptic Gregorian ordinal, as from `datetime.date.toordinal()`."""

from sim.rules.compiler import rule

DAYS_IN_YEAR = 365.2425
WEEK = 7
NEVER = 4_000_000
"""A day that is never reached (in the year 10952), used for open-ended dates."""
DAYS_IN_MONTH = round(DAYS_IN_YEAR / 12, 2)
"""The mean length of a month, for displaying a number of days as months."""
YEARS_IN_WEEK = WEEK / DAYS_IN_YEAR
HIGHEST_RATE = 365.0
"""Maximum annual rate of a hazard after multipliers: once a day."""


@rule
def civil(day):
    """Return the (year, month, day of the month) of a day ordinal."""
    quarters = 4 * (day + 305) + 3  # quarter days since 1 March of year 0, in which centuries and years are whole numbers
    in_century = max(0, quarters % 146097) | 3  # `max` spares the divisions below their tests of the sign
    year, day_of_year = 100 * (quarters // 146097) + in_century // 1461, in_century % 1461 // 4
    shifted, month_day = (5 * day_of_year + 2) // 153, (5 * day_of_year + 2) % 153 // 5 + 1
    month = shifted + 3
    if month > 12:
        month = month - 12
        year = year + 1
    return year, month, month_day


@rule
def ordinal(year, month, month_day):
    """Return the day ordinal of a date."""
    shifted_year = year
    shifted_month = month - 3
    if month <= 2:
        shifted_year = year - 1
        shifted_month = month + 9
    era = shifted_year // 400
    year_of_era = shifted_year - era * 400
    day_of_year = (153 * shifted_month + 2) // 5 + month_day - 1
    day_of_era = year_of_era * 365 + year_of_era // 4 - year_of_era // 100 + day_of_year
    return era * 146097 + day_of_era - 305


@rule
def year_of(day):
    """Return the year of a day ordinal."""
    year, _, _ = civil(day)
    return year


@rule
def week_of(day):
    """Return the number of a day's week (Monday to Sunday) since 1 January of year 1. It keys weekly random numbers."""
    return (day - 1) // 7


@rule
def is_week_start(day):
    """Return True on Mondays, when the weekly processes run."""
    return (day - 1) % 7 == 0


@rule
def next_week_start(day):
    """Return the first Monday after a day."""
    return ((day - 1) // 7 + 1) * 7 + 1


@rule
def is_new_year(day):
    """Return True on 1 January."""
    _, month, month_day = civil(day)
    return month == 1 and month_day == 1


@rule
def month_start_from(day):
    """Return the first day of a month that is on or after `day`."""
    year, month, month_day = civil(day)
    if month_day == 1:
        return day
    return ordinal(year, month + 1, 1) if month < 12 else ordinal(year + 1, 1, 1)


@rule
def add_months(day, months):
    """Return the same day of the month `months` later. Days after the 28th become the 28th."""
    year, month, month_day = civil(day)
    count = year * 12 + (month - 1) + months
    if month_day > 28:
        month_day = 28
    return ordinal(count // 12, count % 12 + 1, month_day)


@rule
def add_years(day, years):
    """Return the same date `years` later, as in `add_months`."""
    return add_months(day, 12 * years)
