"""Check states, pairs, disputes, bases and units: ranges, neighbours and dates."""

from datetime import date
from typing import Any

from sim.scenario.errors import did_you_mean, quote
from sim.scenario.models.common import Series, first_day_of
from sim.scenario.models.series import MAX_KNOTS, numbers_in
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.context import ValidationContext

STATE_RANGES: tuple[tuple[str, float, float], ...] = (
    ("population", 0.0, 1e11),
    ("gdp", 0.0, 1e16),
    ("active_military", 0.0, 1e9),
    ("democracy", 0.0, 1.0),
    ("stability", 0.0, 1.0),
    ("readiness", 0.0, 1.0),
    ("opinion", 0.0, 1.0),
)
PAIR_RANGES = (("affinity", -1.0, 1.0), ("dependence", 0.0, 1.0), ("dependence_back", 0.0, 1.0))
SEATS_UNDER = {"found": "signatories", "sign": "states"}
"""Effects that name several states, with the key that lists them."""
SEATED = {"found", "sign", "join", "invite"}
"""Effects through which a state can become a member."""


def check_series(review: ValidationContext) -> None:
    """Check that every coded number is in range, and that no series repeats a day or has too many dates."""
    for name, state in review.scenario.states.items():
        for quantity, low, high in STATE_RANGES:
            _check_one_series(review, ("states", name, quantity), getattr(state, quantity), low, high)
    for name, pair in review.scenario.pairs.items():
        for quantity, low, high in PAIR_RANGES:
            _check_one_series(review, ("pairs", name, quantity), getattr(pair, quantity), low, high)
    for name, event in review.scenario.events.items():
        if event.crisis is not None:
            _check_one_series(review, ("events", name, "crisis", "intensity"), event.crisis.intensity, 0.0, 1.0)


def _check_one_series(review: ValidationContext, path: KeyPath, series: Series, low: float, high: float) -> None:
    """Check one series, reporting only its first error."""
    for inside, number in numbers_in(series):
        if not low <= number <= high:
            of_ten = f"{number:g} of 10 is {number / 10:g}, " if number <= 10 else ""
            share = f"shares range from 0 to 1: {of_ten}{number:g} of 100 is {number / 100:g}"
            hint = share if (low, high) == (0, 1) and 1 < number <= 100 else None
            review.error("out-of-range", path + inside, f"must be a number from {low:g} to {high:g}, not {number:g}", hint)
            return
    if not isinstance(series, dict):
        return
    if len(series) > MAX_KNOTS:
        review.error("too-many-dates", path, f"has {len(series)} dates; at most {MAX_KNOTS} are allowed", at_key=True)
        return
    seen: dict[date, str] = {}
    for moment in series:
        first = seen.setdefault(first_day_of(moment), moment)
        if first != moment:
            review.error("duplicate-date", (*path, moment), f'is the same day as "{first}"', at_key=True)
            return


def check_neighbours(review: ValidationContext) -> None:
    """Check that each land border joins two different states and is not repeated. Either of them may declare it."""
    states = review.scenario.states
    for name, state in states.items():
        for index, neighbour in enumerate(state.neighbours):
            path: KeyPath = ("states", name, "neighbours", index)
            if neighbour == name:
                review.error("self-neighbour", path, f"{name} cannot be its own neighbour")
            elif neighbour in state.neighbours[:index]:
                review.warn("repeated-neighbour", path, f"{neighbour} is listed twice")


def check_disputes(review: ValidationContext) -> None:
    """Check that a dispute is between two different states and does not overlap another between the same pair."""
    disputes = review.scenario.disputes
    for index, (name, dispute) in enumerate(disputes.items()):
        first, second = dispute.between
        if first == second:
            review.error("self-dispute", ("disputes", name, "between"), f"{first} cannot have a dispute with itself")
            continue
        check_period(review, ("disputes", name), dispute.since, dispute.until)
        if dispute.piece is not None and dispute.piece not in review.scenario.map.pieces:  # a variant may have replaced the map
            remedy = did_you_mean(dispute.piece, review.scenario.map.pieces) or "declare it under `map.pieces`"
            review.warn("unknown-piece", ("disputes", name, "piece"), f"there is no piece {quote(dispute.piece)} to win", remedy)
        for earlier in list(disputes)[:index]:
            other = disputes[earlier]
            if set(other.between) == {first, second} and _overlap(dispute.since, dispute.until, other.since, other.until):
                message = f"involves the same states at the same time as {earlier}: merge them into one dispute with one severity"
                review.error("duplicate-dispute", ("disputes", name), message, at_key=True)
                break


def check_bases(review: ValidationContext) -> None:
    """Check that a base is on foreign territory, refers only to a declared map piece, and opens before it closes."""
    for name, base in review.scenario.bases.items():
        path: KeyPath = ("bases", name)
        if base.host == base.holder:
            review.error("base-at-home", (*path, "holder"), f"{base.holder} cannot hold a foreign base on its own territory")
        if base.holder in review.scenario.states and base.holder in review.scenario.organisations:
            review.error("ambiguous-holder", (*path, "holder"), f"{base.holder} is both a state and an organisation")
        if base.piece is not None and base.piece not in review.scenario.map.pieces:
            remedy = did_you_mean(base.piece, review.scenario.map.pieces) or "declare it under `map.pieces`"
            review.error("unknown-piece", (*path, "piece"), f"there is no piece {quote(base.piece)}", remedy)
        check_period(review, path, base.since, base.until)


def check_units(review: ValidationContext) -> None:
    """Check a unit's period, and that its owner is or may become a member of its organisation.

    A state that an event invites or makes to sign or join may have a unit from the start; the unit is inactive until it joins.
    """
    coming = _may_come(review)
    for name, unit in review.scenario.units.items():
        check_period(review, ("units", name), unit.since, unit.until)
        organisation = review.scenario.organisations.get(unit.organisation)
        if organisation is None or unit.owner in organisation.members or (unit.organisation, unit.owner) in coming:
            continue
        if unit.owner in review.scenario.states:
            message = (
                f"{unit.owner} is not a member of {unit.organisation} on the first day, and no event asks it to sign or join"
            )
            review.warn("unit-of-outsider", ("units", name, "owner"), message)


def _may_come(review: ValidationContext) -> set[tuple[str, str]]:
    """Return the (organisation, state) pairs for which an event invites or makes the state sign or join."""
    found = set()
    waiting: list[Any] = [review.written.value(("events",))]
    while waiting:
        here = waiting.pop()
        if isinstance(here, list):
            waiting += here
        elif isinstance(here, dict):
            waiting += here.values()
            for key in SEATED & here.keys():
                body = here[key] if isinstance(here[key], dict) else {}
                states = body.get(SEATS_UNDER.get(key, "state"))
                for state in states if isinstance(states, list) else [states]:
                    found.add((str(body.get("organisation")), str(state)))
    return found


def check_period(review: ValidationContext, path: KeyPath, since: date | None, until: date | None) -> None:
    """Check that a period ends after it begins and overlaps the span."""
    span = review.scenario.span
    if since is not None and until is not None and until <= since:
        review.error("backward-period", (*path, "until"), f"{until} is not after the start, {since}")
    elif since is not None and since > span.last:
        review.warn("beyond-span", (*path, "since"), f"{since} is after the span, which ends on {span.last}")
    elif until is not None and until < span.first:
        review.warn("beyond-span", (*path, "until"), f"{until} is before the span, which begins on {span.first}")


def _overlap(since: date | None, until: date | None, other_since: date | None, other_until: date | None) -> bool:
    """Return whether two periods overlap. A missing date leaves that end open."""
    begins = max(since or date.min, other_since or date.min)
    ends = min(until or date.max, other_until or date.max)
    return begins < ends
