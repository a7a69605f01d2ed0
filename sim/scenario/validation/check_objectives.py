"""Check the dates of objectives and measures, and that states with objectives are playable."""

from datetime import date

from sim.scenario.reader.document import KeyPath
from sim.scenario.validation.context import ValidationContext


def check_story(review: ValidationContext) -> None:
    """Check that readings are taken within the span, and that a state with objectives is playable."""
    for name, measure in review.scenario.measures.items():
        _check_day(review, ("measures", name, "at"), measure.when)
    for name, question in review.scenario.questions.items():
        _check_day(review, ("questions", name, "at"), question.when)
    for state, entry in review.scenario.states.items():
        for name, objective in entry.objectives.items():
            path: KeyPath = ("states", state, "goals", name)
            _check_day(review, (*path, "by"), objective.by)
            _check_day(review, (*path, "at"), objective.at)
        if entry.objectives and not entry.playable:
            review.warn(
                "not-playable", ("states", state, "goals"), "this state is not playable: write playable: true", at_key=True
            )


def _check_day(review: ValidationContext, path: KeyPath, day: date | str | None) -> None:
    """Check that an evaluation date lies within the span."""
    span = review.scenario.span
    if isinstance(day, date) and not span.first <= day <= span.last:
        review.error("outside-span", path, f"{day} is outside the span, {span.first} to {span.last}")
