"""Code a state's own attributes: stability from wealth and history, readiness from military spending, and democracy."""

import math
from collections.abc import Iterator
from datetime import date

from assets.recipe.coding.coded import Coded, Series, SumTerm, coded, summed
from assets.recipe.coding.dates import first_day, years_of
from assets.recipe.coding.pairs import latest_known_year
from assets.recipe.coding.record import CodingSources


def democracy(record: CodingSources, state: str) -> Series:
    """Return the V-Dem electoral democracy index, with each figure dated to the first day of its year."""
    half_range = record.rule["democracy"]["half_range"]
    series = record.regimes[state]["vdem_polyarchy"]
    return {_within(record, date(year, 1, 1)): coded(value, half_range, "V-Dem polyarchy") for year, value in series.items()}


def _within(record: CodingSources, day: date) -> date:
    """Return the day, or the scenario's first day if that is later."""
    return max(day, record.beginning)


def stability(record: CodingSources, state: str) -> Series:
    """Return the government's stability at each knot, based only on earlier events."""
    rule = record.rule["stability"]
    return {
        knot: summed(_stability_terms(record, state, knot), rule["half_range"], rule["least"], rule["most"])
        for knot in record.knots("states")
    }


def _stability_terms(record: CodingSources, state: str, knot: date) -> Iterator[SumTerm]:
    """Yield the stability terms: base, wealth, armed conflict, fallen governments and protests."""
    rule = record.rule["stability"]
    yield SumTerm("base", rule["base"])
    yield from _wealth(record, state, knot)
    yield from _fighting(record, state, knot)
    for kinds, name in (("fallen_kinds", "fallen"), ("protest_kinds", "protest")):
        count = _events(record, state, knot, rule[kinds])
        yield SumTerm(f"{count} {name}", max(rule[f"{name}_most"], rule[name] * count))


def _wealth(record: CodingSources, state: str, knot: date) -> Iterator[SumTerm]:
    """Yield the term for log10 GDP per capita at the latest snapshot."""
    rule = record.rule["stability"]
    snapshots = record.states[state]["snapshots"]
    a_head = {year: snapshot["gdp_usd"] / snapshot["population"] for year, snapshot in snapshots.items() if snapshot["gdp_usd"]}
    year = latest_known_year(a_head, knot, 1)
    if year is not None:
        yield SumTerm(f"wealth {year}", rule["wealth"] * math.log10(a_head[year] / rule["wealth_middle"]))


def _fighting(record: CodingSources, state: str, knot: date) -> Iterator[SumTerm]:
    """Yield a term for war or armed conflict on the state's territory in the preceding years (at the first knot, to 1992)."""
    rule = record.rule["stability"]
    last = knot.year if knot.year == 1992 else knot.year - 1
    past = set(range(last - rule["years_conflict"] + 1, last + 1))
    conflicts = record.regimes[state]["ucdp_conflicts_1990_2024"]
    if any(years_of(conflict["war_years"]) & past for conflict in conflicts):
        yield SumTerm("war", rule["war"])
    elif any(years_of(conflict["years"]) & past for conflict in conflicts):
        yield SumTerm("armed conflict", rule["conflict"])


def _events(record: CodingSources, state: str, knot: date, kinds: list[str]) -> int:
    """Count the events of these kinds in the years before the knot."""
    listed = record.regimes[state].get("events", {}).get("list", [])
    since = date(knot.year - record.rule["stability"]["years_event"], knot.month, knot.day)
    return sum(event["kind"] in kinds and since <= first_day(event["date"]) < knot for event in listed)


def readiness(record: CodingSources, state: str) -> Series:
    """Return the deployable share of the forces, from the military burden or, where data are too sparse, by judgement."""
    rule = record.rule["readiness"]
    series = record.regimes[state]["military_spending_pct_gdp"]
    judged = rule["judged"].get(state)
    if judged is not None:
        return {record.beginning: coded(judged["value"], rule["half_range"], f"judgement: {judged['why']}")}
    years = {knot: latest_known_year(series, knot, 1) for knot in record.knots("readiness")}
    return {knot: _ready(record, series, year) for knot, year in years.items() if year is not None}


def _ready(record: CodingSources, series: dict[int, float], year: int) -> Coded:
    """Return the readiness implied by one year's military burden."""
    rule = record.rule["readiness"]
    value = min(rule["most"], rule["base"] + rule["burden"] * series[year])
    return coded(value, rule["half_range"], f"military burden {year}: {series[year]:g} % of GDP")
