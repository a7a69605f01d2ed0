"""Check the overrides of a scenario's expectations, which only `article4 check --expect` runs."""

from copy import deepcopy

from sim.scenario.errors import Diagnostic
from sim.scenario.lint.context import LintContext
from sim.scenario.lint.finding import CERTAIN
from sim.scenario.merging.override import overridden
from sim.scenario.reader.merged_source import MergedSource
from sim.scenario.validation.check_resources import check_choices
from sim.scenario.validation.context import ValidationContext
from sim.scenario.validation.references import reference_errors


def overrides_of_expectations(view: LintContext) -> None:
    """Report invalid `set` overrides in expectations."""
    for name, expect in view.scenario.expect.items():
        for index, text in enumerate(expect.set):
            changed = MergedSource(deepcopy(view.written.data), dict(view.written.origins))
            for fault in overridden(changed, [text]) or _forced_choice_errors(view, changed):
                path = ("expect", name, "set", index)
                view.tell(fault.key, path, fault.message, fault.suggestion, confidence=CERTAIN, severity="error")


def _forced_choice_errors(view: LintContext, changed: MergedSource) -> list[Diagnostic]:
    """Return the errors in the choices that an override has forced."""
    forced = changed.data.get("choices")
    written = forced.items() if isinstance(forced, dict) else ()
    added = {event: str(option) for event, option in written if view.scenario.choices.get(event) != option}
    review = ValidationContext(view.scenario.model_copy(update={"choices": added}), changed)
    check_choices(review)
    return review.faults + [fault for fault in reference_errors(changed) if fault.path[:1] == ("choices",)] if added else []
