"""Code the affinity of two governments.

Similar UN voting, shared ties, garrisons and agreement in key votes raise it. Rivalry, disputes and armed conflict lower it.
"""

from collections.abc import Iterator
from datetime import date, timedelta
from typing import Any

from assets.recipe.coding.coded import Series, SumTerm, plain_sum, summed
from assets.recipe.coding.dates import first_day, last_day, years_of
from assets.recipe.coding.dispute_matching import Pair
from assets.recipe.coding.pairs import garrison, latest_known_year, open_disputes
from assets.recipe.coding.record import CodingSources

UN_LAG = 1
"""Publication lag in years: the votes of an autumn session are known from the next January."""


def affinity(record: CodingSources, pair: Pair) -> Series:
    """Return the affinity of a pair at each knot, from -1 to 1."""
    rule = record.rule["affinity"]
    thin = bool(set(pair) & set(rule["thin"])) or not record.dyads[pair]["un_ideal_point_distance"]
    half_range = rule["half_range_thin"] if thin else rule["half_range"]
    return {knot: summed(_terms(record, pair, knot), half_range, -rule["most"], rule["most"]) for knot in record.knots("pairs")}


def _terms(record: CodingSources, pair: Pair, knot: date) -> Iterator[SumTerm]:
    """Yield all affinity terms of a pair, using only data known at the knot."""
    yield from _voting(record, pair, knot)
    yield from _ties(record, pair, knot)
    yield from _garrisons(record, pair, knot)
    yield from _key_votes(record, pair, knot)
    yield from _rivalry(record, pair, knot)
    yield from _disputes(record, pair, knot)
    yield from _fights(record, pair, knot)


def _voting(record: CodingSources, pair: Pair, knot: date) -> Iterator[SumTerm]:
    """Yield the term for the closeness of ideal points in the UN General Assembly."""
    rule = record.rule["affinity"]
    distances = record.dyads[pair]["un_ideal_point_distance"]
    session = latest_known_year(distances, knot, UN_LAG)
    if session is not None:
        closeness = max(-1.0, 1.0 - distances[session] / rule["voting_scale"])
        yield SumTerm(f"UN {session}", rule["voting"] * closeness)


def _ties(record: CodingSources, pair: Pair, knot: date) -> Iterator[SumTerm]:
    """Yield the terms for shared organisations and treaties, excluding the alliance being modelled."""
    yield from _common_groups(record, pair, knot)
    yield from _treaties(record, pair, knot)
    for tie in record.rule["further_ties"]:
        if set(pair) <= set(tie["between"]) and tie.get("of", pair[0]) in pair and _holds(tie, knot):
            yield SumTerm(tie["name"], tie["weight"])
    neutrality = record.dyads[pair].get("alliance", {}).get("atop_1992_2018", {}).get("neutral", [])
    if knot.year - 1 in years_of(neutrality) or (knot.year == 1992 and 1992 in years_of(neutrality)):
        yield SumTerm("neutrality pact", record.rule["affinity"]["neutrality"])


def _holds(line: dict[str, Any], day: date) -> bool:
    """Return whether a dated entry is in effect on a day."""
    return first_day(line["since"]) <= day <= last_day(line.get("until"))


def _alliances(record: CodingSources, state: str, day: date) -> list[str]:
    """Return the names of a state's alliances on a day."""
    return [line["name"] for line in record.states[state]["alliances"] if _holds(line, day)]


def _common_groups(record: CodingSources, pair: Pair, knot: date) -> Iterator[SumTerm]:
    """Yield a term for each group in the rule's list to which both states belong."""
    first, second = (_alliances(record, state, knot) for state in pair)
    for group, entry in record.rule["ties"]["groups"].items():
        if set(entry["names"]) & set(first) and set(entry["names"]) & set(second):
            yield SumTerm(group, entry["weight"])


def _treaties(record: CodingSources, pair: Pair, knot: date) -> Iterator[SumTerm]:
    """Yield the terms for bilateral treaties, counted once even if both states' records list them."""
    known_treaties = record.rule["ties"]["pairs"]
    for state, other in (pair, pair[::-1]):
        names = [name for name in _alliances(record, state, knot) if known_treaties.get(name, {}).get("with") == other]
        if names:
            yield from (SumTerm(name, known_treaties[name]["weight"]) for name in names)
            return


def _garrisons(record: CodingSources, pair: Pair, knot: date) -> Iterator[SumTerm]:
    """Yield a term if one state has a base in the other's territory."""
    for host, holder in (pair, pair[::-1]):
        what = garrison(record, host, holder, knot)
        if what is not None:
            yield SumTerm(f"{what} in {host}", record.rule["affinity"]["garrison"])
            return


def _key_votes(record: CodingSources, pair: Pair, knot: date) -> Iterator[SumTerm]:
    """Yield the term for agreement in the key votes taken before the knot."""
    votes = [vote for vote in record.dyad_file["key_votes"] if first_day(vote["date"]) < knot]
    if votes:
        agreement = plain_sum(_agreement(vote, pair) for vote in votes) / len(votes)
        yield SumTerm(f"{len(votes)} key votes", record.rule["affinity"]["key_votes"] * agreement)


def _agreement(vote: dict[str, Any], pair: Pair) -> float:
    """Return 1 if both states voted for or both against, -1 if they voted on opposite sides, otherwise 0."""
    sides = [("in_favour", "against"), ("against", "in_favour")]
    for mine, opposed in sides:
        if pair[0] in vote[mine]:
            return 1.0 if pair[1] in vote[mine] else -1.0 if pair[1] in vote[opposed] else 0.0
    return 0.0


def _rivalry(record: CodingSources, pair: Pair, knot: date) -> Iterator[SumTerm]:
    """Yield a term for a strategic rivalry in the previous year (for the first knot, in 1992 itself)."""
    year = (knot - timedelta(days=365)).year if knot.year > 1992 else 1992
    if any(year in years_of([rivalry["years"]]) for rivalry in record.dyads[pair].get("rivalry", [])):
        yield SumTerm("rivalry", record.rule["affinity"]["rivalry"])


def _disputes(record: CodingSources, pair: Pair, knot: date) -> Iterator[SumTerm]:
    """Yield a term for each open dispute, weighted by its kind."""
    rule = record.rule["affinity"]
    for dispute in open_disputes(record, pair, knot):
        weight = rule["dispute_border"] if dispute.kind == "border" else rule["dispute_contested"]
        yield SumTerm(f"dispute over {dispute.over}", weight)


def _fights(record: CodingSources, pair: Pair, knot: date) -> Iterator[SumTerm]:
    """Yield the terms for militarised disputes and wars in the preceding years."""
    rule = record.rule["affinity"]
    past = range(knot.year - rule["militarised_years"], knot.year)
    onsets = record.dyads[pair]["mid_1992_2014"].get("onset_years", [])
    count = sum(year in past for year in onsets)
    yield SumTerm(f"{count} militarised disputes", max(rule["militarised_most"], rule["militarised"] * count))
    for war in record.dyads[pair].get("cow_interstate_war", []):
        if years_of(war["years"]) & set(past):
            yield SumTerm("war", rule["war"])
