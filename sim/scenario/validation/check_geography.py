"""Check a scenario's geography while it is loaded."""

from collections.abc import Callable
from functools import cache

from sim.scenario.errors import Diagnostic
from sim.scenario.models.schema import Scenario
from sim.scenario.reader.discovery import is_shipped_file
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.validation.check_fronts import check_approaches, check_front_towns, check_places
from sim.scenario.validation.check_positions import check_capitals, check_outlines, check_points
from sim.scenario.validation.context import ValidationContext
from sim.scenario.validation.geography_context import GeographyContext

CHECKS = (check_outlines, check_capitals, check_points, check_places, check_front_towns, check_approaches)
"""Positions come first, because a misplaced town explains what is wrong with its axis."""


def check_geography(review: ValidationContext) -> None:
    """Check the geography that the author writes. Shipped files are left to `article4 check`, and a save cannot be edited."""
    if not review.written.is_saved:
        review.faults += geography_warnings(review.scenario, review.written, cache(lambda file: not is_shipped_file(file)))


def geography_warnings(scenario: Scenario, written: MergedSource, is_examined_file: Callable[[str], bool]) -> list[Diagnostic]:
    """Return the warnings about the positions, places and axes that some of a scenario's files write."""
    review = GeographyContext(scenario, written, is_examined_file=is_examined_file)
    for check in CHECKS:
        check(review)
    return review.faults
