"""The default lengths of a game follow the dates of its bookmark and its scenario."""

from datetime import date

import pytest

from sim.game.core.bookmarks import LENGTHS, last_day
from sim.scenario.models.bookmarks import BookmarkEntry
from sim.scenario.models.schema import Scenario, Span


@pytest.mark.parametrize("years", [(2001, 2004, 2030), (2006, 2013, 2030), (2006, 2009, 2009), (2001, 2002, 2002), (2006,) * 3])
def test_an_evening_lies_between_the_hour_and_the_end_of_the_span(years):
    days = [date(year, 12, 31) for year in years]
    scenario = Scenario.model_construct(span=Span.model_construct(first=date(2000, 1, 1), last=days[2]))
    bookmark = BookmarkEntry.model_construct(day=date(2000, 1, 1), until=days[0])
    assert [last_day(scenario, bookmark, length) for length in LENGTHS] == days
