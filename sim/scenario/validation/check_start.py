"""Check the day on which a scenario's runs begin, and the state that it offers to play."""

from datetime import timedelta

from sim.scenario.validation.context import ValidationContext


def check_start(review: ValidationContext) -> None:
    """Check that `start` lies within the span and the record, and that `play` exists on the first day."""
    scenario, start = review.scenario, review.scenario.start
    if start is not None:
        ends = [scenario.span.last, *([scenario.diverges] if scenario.diverges and scenario.diverges != start else [])]
        ends += [scenario.reference.until + timedelta(days=1)] if scenario.reference else []
        if not scenario.span.first < start <= min(ends):
            is_recorded = min(ends) == scenario.span.last < start <= min(ends[1:], default=start)
            hint = f"write a day from {scenario.span.first + timedelta(days=1)} to {min(ends)}"
            hint += ", or a later `span: {to: DAY}`" if is_recorded else ""
            review.error("outside-record", ("start",), f"there is no recorded course that leads to {start}", hint)
            return
    entry = scenario.states.get(scenario.play or "")
    if entry is not None and entry.appears is not None and entry.appears > scenario.first_day:
        message = f"{scenario.play} does not exist on {scenario.first_day}"
        review.error("absent-state", ("play",), message, f"play another state, or write `start: {entry.appears}`")
