"""The consistency checks of a scenario, with one function per check.

Checks assume a valid structure: `schema` defines what a file may contain, and `references` verifies the ids that it names.
A scenario with warnings can still be built; `sim.scenario.treatment` decides whether it runs.
"""

from collections.abc import Callable

from sim.rules.world.rng_keys import hash_id
from sim.scenario.errors import Diagnostic
from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.check_borders import check_borders, check_embedded_size
from sim.scenario.validation.check_calendars import check_calendar
from sim.scenario.validation.check_cards import check_card_triggers
from sim.scenario.validation.check_clauses import check_clauses, check_office_risks
from sim.scenario.validation.check_events import check_chains, check_crises, check_dates, check_hazards, check_triggers
from sim.scenario.validation.check_geography import check_geography
from sim.scenario.validation.check_lands import check_bases, check_disputes, check_neighbours, check_series, check_units
from sim.scenario.validation.check_meanings import check_births
from sim.scenario.validation.check_objectives import check_story
from sim.scenario.validation.check_organisations import (
    check_beginnings,
    check_focus,
    check_instruments,
    check_offices,
    check_other_alliances,
    check_procedures,
    check_seats,
    check_terms,
)
from sim.scenario.validation.check_resources import check_choices, check_indicators, check_supplies, check_territory
from sim.scenario.validation.check_start import check_start
from sim.scenario.validation.check_states import check_states
from sim.scenario.validation.context import ValidationContext
from sim.scenario.validation.risks import check_history
from sim.scenario.validation.sizes import MAX_BYTES, bytes_needed

NUMBERED = (("states", "organisations"), ("events",), ("disputes",), ("units",), ("bases",), ("hazards",))
"""Sections whose ids become RNG keys. Ids within one group must have distinct stable numbers."""


def check_numbers(review: ValidationContext) -> None:
    """Check that no two ids have the same stable number, which would give them the same random draws."""
    for group in NUMBERED:
        seen: dict[int, tuple[str, str]] = {}
        for section in group:
            for name in getattr(review.scenario, section):
                other = seen.setdefault(hash_id(name), (section, name))
                if other[1] != name:
                    message = f"has the same stable hash as {other[1]}, so the two would share random numbers: rename one"
                    review.error("number-collision", (section, name), message, at_key=True)


def check_variables(review: ValidationContext) -> None:
    """Check that no name is both a flag and a variable."""
    for name in review.scenario.variables:
        if name in review.scenario.flags:
            review.error("duplicate-key", ("variables", name), "is also the name of a flag", at_key=True)


def check_capacity(review: ValidationContext) -> None:
    """Check that the pools are large enough to be useful and that the world state stays within `MAX_BYTES`."""
    capacity = review.scenario.capacity
    path: KeyPath = ("capacity",)
    if capacity.rulings <= capacity.proposals:
        message = f"must be greater than proposals ({capacity.proposals}): all of them may be ruled on in one day"
        review.error("capacity", (*path, "rulings"), message)
    needed = bytes_needed(review.scenario)
    if needed > MAX_BYTES:
        message = f"the world state would need {needed // 1000000} MB; the limit is {MAX_BYTES // 1000000} MB"
        review.error("too-large", (), message, "use fewer states, fewer dates in a series or smaller pools")


CHECKS: tuple[Callable[[ValidationContext], None], ...] = (
    check_focus,
    check_numbers,
    check_variables,
    check_capacity,
    check_series,
    check_neighbours,
    check_disputes,
    check_bases,
    check_units,
    check_supplies,
    check_territory,
    check_choices,
    check_indicators,
    check_clauses,
    check_office_risks,
    check_beginnings,
    check_seats,
    check_offices,
    check_other_alliances,
    check_terms,
    check_instruments,
    check_procedures,
    check_dates,
    check_start,
    check_triggers,
    check_card_triggers,
    check_chains,
    check_crises,
    check_hazards,
    check_states,
    check_births,
    check_history,
    check_story,
    check_calendar,
    check_borders,
    check_geography,
    check_embedded_size,
)
"""All checks, in the order in which their diagnostics are listed."""


def consistency_errors(review: ValidationContext) -> list[Diagnostic]:
    """Run all checks and return their diagnostics."""
    for check_one in CHECKS:
        check_one(review)
    return review.faults
