"""Code one state's dependence on another from trade, remittances, gas, arms, loans and garrisons."""

from collections.abc import Iterator
from datetime import date

from assets.recipe.coding.coded import Series, SumTerm, summed
from assets.recipe.coding.dates import first_day, last_day
from assets.recipe.coding.pairs import garrison, latest_known_year
from assets.recipe.coding.record import CodingSources

WINDOW_ENDS = {1993: 1994, 2000: 2001, 2005: 2006, 2010: 2011, 2014: 2014}
"""Maps the year under which a trade window is filed to the window's last year."""


def dependence(record: CodingSources, first: str, second: str) -> Series:
    """Return the first state's dependence on the second at each knot, from 0 to 1."""
    rule = record.rule["dependence"]
    return {
        knot: summed(_terms(record, first, second, knot), rule["half_range"], 0.0, rule["most"]) for knot in record.knots("pairs")
    }


def _terms(record: CodingSources, first: str, second: str, knot: date) -> Iterator[SumTerm]:
    """Yield all terms of the first state's dependence on the second, using only data known at the knot."""
    yield from _trade(record, first, second, knot)
    yield from _remittances(record, first, second, knot)
    yield from _supplies(record, first, second, knot)
    if garrison(record, first, second, knot) is not None:
        yield SumTerm("garrison", record.rule["dependence"]["garrison"])


def _trade(record: CodingSources, first: str, second: str, knot: date) -> Iterator[SumTerm]:
    """Yield the term for the second state's share of the first state's trade."""
    dyad = record.dyad((first, second))
    side = "share_of_first_pct" if dyad["pair"][0] == first else "share_of_second_pct"
    shares = dyad.get("trade", {}).get(side)
    by_end = {WINDOW_ENDS[year]: share for year, share in (shares or {}).items()}
    year = latest_known_year(by_end, knot, 1)
    if year is not None:
        yield SumTerm(f"trade to {year} {by_end[year]:g} %", record.rule["dependence"]["trade"] * by_end[year] / 100.0)


def _remittances(record: CodingSources, first: str, second: str, knot: date) -> Iterator[SumTerm]:
    """Yield the term for remittances from the second state. There is none before the series begins."""
    rule = record.rule["dependence"]
    series = record.regimes[first].get("remittances_received_pct_gdp", {})
    past = [year for year in sorted(series) if date(year + 1, 1, 1) <= knot]
    from_russia = record.rule["remittances_from_russia"].get(first)
    if second == "RUS" and from_russia and past:
        amount = rule["remittances"] * from_russia["share"] * series[past[-1]] / 100.0
        yield SumTerm(f"remittances {past[-1]}", min(rule["remittances_most"], amount))


def _supplies(record: CodingSources, first: str, second: str, knot: date) -> Iterator[SumTerm]:
    """Yield the terms for gas, arms and loans from the second state."""
    for supply in record.rule["supplies"]:
        holds = first_day(supply["since"]) <= knot <= last_day(supply.get("until"))
        if supply["of"] == first and supply["on"] == second and holds:
            yield SumTerm(supply["kind"], record.rule["dependence"][supply["kind"]] * supply["share"])
