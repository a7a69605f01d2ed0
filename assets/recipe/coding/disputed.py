"""Code the declared disputes: their rate of armed clashes relative to the base rate, and their tension."""

from typing import Any, NamedTuple

from assets.recipe.coding.coded import Coded
from assets.recipe.coding.dates import first_day, last_day, years_of
from assets.recipe.coding.dispute_matching import Dispute, Pair
from assets.recipe.coding.pairs import open_disputes
from assets.recipe.coding.record import CodingSources


class Declared(NamedTuple):
    """A dispute as the scenario declares it."""

    dispute: Dispute
    severity: float
    tension: float
    are_rivals: bool
    source: str


def declared(record: CodingSources) -> list[Declared]:
    """Return every listed dispute over territory or passage."""
    listed = [_from_its_origin(dispute) for dispute in record.disputes if dispute.kind != "policy"]
    quiet = [
        Dispute(
            one["id"], tuple(one["between"]), "border", one["over"], first_day(one["since"]), last_day(one.get("until")),
            {"delimited": False, "is_quiet": True} | one,
        )
        for one in record.rule["disputes"]["quiet"]
    ]  # fmt: skip
    return [_declared(record, dispute) for dispute in (*listed, *quiet)]


def _from_its_origin(dispute: Dispute) -> Dispute:
    """Return a dispute from the day on which it arose, where the record dates it by its war."""
    origin = dispute.listed.get("arose")
    return dispute._replace(since=first_day(origin["day"]), over=origin["over"]) if origin else dispute


def _declared(record: CodingSources, dispute: Dispute) -> Declared:
    """Return a dispute with its severity and tension."""
    onsets = record.dyad(dispute.between)["mid_1992_2014"].get("use_of_force_onsets", 0)
    origin = "background" if "is_quiet" in dispute.listed else "states.yaml disputes"
    source = f"{origin}; dyads.yaml: {onsets} disputes with force begun 1992 to 2014"
    if "why" in dispute.listed:
        source += f"; judgement: {dispute.listed['why']}"
    return Declared(dispute, severity(record, onsets), tension(record, dispute), begins_in_rivalry(record, dispute), source)


def severity(record: CodingSources, onsets: int) -> float:
    """Return the pair's rate of disputes involving force, as a multiple of the base rate.

    This is the posterior mean of a Poisson rate, under a gamma prior with shape 1 and the base rate as its mean, divided by the
    base rate: (1 + onsets) / (1 + base rate * years). A pair with no clashes gets about 0.5.
    """
    rule = record.rule["disputes"]
    common: Any = record.hazards
    for step in rule["base_rate"]:
        common = common[step]
    return round((1.0 + onsets) / (1.0 + common["rate"] * rule["years"]), 2)


def tension(record: CodingSources, dispute: Dispute) -> float:
    """Return a dispute's initial tension, which is raised by fighting in 1992 and by an ongoing rivalry."""
    rule = record.rule["disputes"]
    total = rule["tension"]
    if fought_in_1992(record, dispute.between):
        total += rule["tension_fighting"]
    if begins_in_rivalry(record, dispute):
        total += rule["tension_rivalry"]
    return round(total, 2)


def begins_in_rivalry(record: CodingSources, dispute: Dispute) -> bool:
    """True when the two are strategic rivals in the dispute's first year. A later rivalry may be the result of its war."""
    start = max(dispute.since, record.beginning).year
    return any(start in years_of([rivalry["years"]]) for rivalry in record.dyad(dispute.between).get("rivalry", []))


def fought_in_1992(record: CodingSources, pair: Pair) -> bool:
    """True when the rule lists the pair among those that fought in 1992."""
    return any(set(listed) == set(pair) for listed in record.rule["grievance"]["fighting_in_1992"])


def grievance(record: CodingSources, pair: Pair) -> Coded | None:
    """Return the grievance between two states on the first day, or None."""
    rule = record.rule["grievance"]
    held = [dispute for dispute in open_disputes(record, pair, record.beginning) if dispute.kind != "policy"]
    if not held:
        return None
    kind = "fighting" if fought_in_1992(record, pair) else held[0].kind
    return Coded(rule[kind], rule[kind], rule[kind], f"{kind}: {held[0].over}")
