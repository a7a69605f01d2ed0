"""Lookups shared by the affinity and dependence coding: open disputes, garrisons and the latest known figure."""

from datetime import date

from assets.recipe.coding.dates import first_day, last_day
from assets.recipe.coding.dispute_matching import Dispute, Pair
from assets.recipe.coding.record import CodingSources

BEGINNING = 1996
"""A series that starts in or before this year is extended back to May 1992, when most series have no data yet."""


def open_disputes(record: CodingSources, pair: Pair, day: date) -> list[Dispute]:
    """Return the disputes of a pair that are open on a day."""
    mine = [dispute for dispute in record.disputes if set(dispute.between) == set(pair)]
    return [dispute for dispute in mine if dispute.since <= day <= dispute.until]


def garrison(record: CodingSources, host: str, holder: str, day: date) -> str | None:
    """Return the holder's agreed military presence in the host state on a day, or None. An open dispute rules it out."""
    if open_disputes(record, (host, holder), day):
        return None
    for presence in record.states[host]["foreign_presence"]:
        names = presence["holder"].split("/")
        if holder in names and first_day(presence["since"]) <= day <= last_day(presence["until"]):
            return presence["what"]
    return None


def latest_known_year(series: dict[int, float] | None, knot: date, lag: int) -> int | None:
    """Return the latest year whose figure was available at the knot, `lag` years after that year began, or None.

    If no figure was available yet but the series starts in or before `BEGINNING`, its first figure is used for the scenario's
    first months. This is the only look-ahead, and `CODING.md` documents it.
    """
    years = [year for year in sorted(series or {}) if date(year + lag, 1, 1) <= knot]
    if years:
        return years[-1]
    return min((year for year in series or {} if year <= BEGINNING), default=None)
